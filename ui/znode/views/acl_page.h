// AclPage: a znode's ACL: who may do what, what this connection may do by it, and changing it: entry by
// entry, by presets, for the znode alone or for all below it too. What is written stands on the ACL that was
// read; where somebody else was quicker, both are shown and brought together. What was changed and not
// applied stays as a draft of the session when another znode is opened.
#pragma once

#include <QPointer>
#include <QWidget>

#include "ui/bridge/requests.h"
#include "ui/value/views/conflict_dialog.h"
#include "ui/znode/models/acl_model.h"

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QToolButton;

namespace viv {

class Table;

class AclPage : public QWidget {
    Q_OBJECT

  public:
    explicit AclPage(QWidget* parent = nullptr);

    void setSession(Session* session);
    // As it was read; an error: why it could not be.
    void show(const std::string& path, const zk::Result<zk::client::AclAndStat>& read);
    // It belongs to another znode now: nothing is applied before that one's ACL is shown.
    void freeze();
    // Whose ACL stands there; empty until it has been read.
    const std::string& path() const { return path_; }
    AclModel& model() { return *model_; }
    // As it was read; while it is being changed, what the change stands on.
    const std::vector<zk::jute::Acl>& readAcl() const { return read_.acl; }
    bool modified() const { return model_->acl() != read_.acl; }
    // ACLs that were changed and not applied.
    int unsaved() const;
    // What the form holds.
    zk::jute::Acl entry() const;
    void setEntry(const zk::jute::Acl& entry);

  public Q_SLOTS:
    void apply();
    void applyBelow();
    void generateDigest();

  Q_SIGNALS:
    void said(const QString& sentence);
    void changed(const std::string& path);
    void unsavedChanged();

  private:
    QWidget* makeForm();
    QLayout* makeIdRow(QWidget* place);
    QWidget* makeButtons();
    std::vector<zk::jute::Id> identities() const;
    void showPermissions();
    void askWho();
    void enable();
    void take(const QString& refusal, const std::function<void()>& change);
    void write();
    void onConflict();
    void onChoice(ConflictDialog::Choice choice, const std::string& merged,
                  const zk::client::AclAndStat& theirs);

    QPointer<Session> session_;
    std::string path_;
    zk::client::AclAndStat read_;
    std::vector<zk::jute::ClientInfo> told_;
    AclModel* model_;
    Table* table_;
    QLabel *mine_, *problem_, *lockOut_;
    QComboBox* scheme_;
    QLineEdit* id_;
    std::vector<std::pair<QCheckBox*, std::int32_t>> permissions_;
    QToolButton* presets_;
    QPushButton *add_, *replace_, *remove_, *generate_, *apply_, *below_, *discard_, *me_;
};

} // namespace viv
