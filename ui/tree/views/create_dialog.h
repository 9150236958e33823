// CreateDialog: a new znode below another: its name, mode, value and ACL. A name with slashes makes the
// parents that are missing. Stays open until the server has said yes; what the server says against it is
// shown in place.
#pragma once

#include <QDialog>
#include <QPointer>

#include "ui/bridge/requests.h"

class QButtonGroup;
class QComboBox;
class QGridLayout;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;
class QSpinBox;

namespace viv {

class CreateDialog : public QDialog {
    Q_OBJECT

  public:
    CreateDialog(Session& session, std::string parentPath, QWidget* parent = nullptr);

  Q_SIGNALS:
    void created(const std::string& path);

  private:
    zk::jute::CreateMode mode() const;
    std::string path() const;
    zk::client::CreateOp op() const;
    QGridLayout* makeModes();
    void judge();
    void create();
    void keep();
    void refuse(const QString& sentence);

    QPointer<Session> session_;
    const std::string parentPath_;
    QLineEdit* name_;
    QButtonGroup* modes_;
    QSpinBox* ttl_;
    QComboBox* acl_;
    QPlainTextEdit* value_;
    QLabel *preview_, *problem_;
    QPushButton *create_, *keep_;
};

} // namespace viv
