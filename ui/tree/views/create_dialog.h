// CreateDialog: a new znode below another: its name, mode, value and ACL. A name with slashes makes the
// parents that are missing, and one that begins with a slash is an absolute path.
// Stays open until the server has said yes; what the server says against it is
// shown in place. The default ACL is the parent's.
#pragma once

#include <QDialog>
#include <QPointer>

#include "ui/bridge/requests.h"
#include "ui/common/views/form_lock.h"

class QComboBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;
class QSpinBox;

namespace viv {

class TtlOffer;

class CreateDialog : public QDialog {
    Q_OBJECT

  public:
    CreateDialog(Session& session, std::string parentPath, QWidget* parent = nullptr);

    // Closes the dialog, and withdraws the writes that have not been sent yet.
    void reject() override;

  Q_SIGNALS:
    // `isLeaf` is true if the znode has a value or is ephemeral, and thus is not meant to be a parent.
    void created(const std::string& path, bool isLeaf);

  protected:
    // Escape and the window's close button ask before they discard a value.
    void keyPressEvent(QKeyEvent* event) override;
    void closeEvent(QCloseEvent* event) override;

  private:
    zk::jute::CreateMode mode() const;
    std::string path() const;
    zk::client::CreateOp op() const;
    void addModes();
    QWidget* makeButtons();
    std::string directParent() const;
    void showInheritedAcl();
    void showPresets();
    // Calls submit(), after a warning if the value is invalid or has a mask in place of a secret.
    void confirm(void (CreateDialog::*then)(const zk::client::CreateOp&));
    // Calls `then` with the operation that the form describes, once its ACL is known.
    void submit(void (CreateDialog::*then)(const zk::client::CreateOp&));
    void confirmDiscard();
    void judge();
    void enableButtons();
    void create(const zk::client::CreateOp& op);
    void keep(const zk::client::CreateOp& op);
    void refuse(const QString& sentence);

    QPointer<Session> session_;
    const std::string parentPath_;
    std::string aclParent_;                   // The path whose ACL was requested last.
    std::vector<zk::jute::Acl> inheritedAcl_; // Its ACL, or empty if that is not known.
    std::vector<zk::jute::ClientInfo> reportedIdentities_;
    std::vector<zk::jute::Id> identities_; // The identities that the presets show.
    bool submitted_ = false;               // True while the dialog waits for the server.
    bool hasValidName_ = false;
    WriteHandle write_;
    FormLock formLock_;
    QLineEdit* name_;
    QFormLayout* form_;
    QComboBox* modes_;
    QSpinBox* ttl_;
    TtlOffer* ttlOffer_;
    QComboBox* acl_;
    QPlainTextEdit* value_;
    QLabel *preview_, *problem_;
    QPushButton *create_, *keep_;
};

} // namespace viv
