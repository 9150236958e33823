// AuthenticateDialog: another identity for a session that is open, where an ACL has kept it out. It stays
// open until the server has taken the identity, and says what the server says against it.
#pragma once

#include <QDialog>
#include <QPointer>

#include "ui/bridge/session.h"
#include "ui/common/views/form_lock.h"

class QCheckBox;
class QLabel;
class QLineEdit;
class QPushButton;

namespace viv {

class AuthenticateDialog : public QDialog {
    Q_OBJECT

  public:
    AuthenticateDialog(Session& session, const QString& path, QWidget* parent = nullptr);

  private:
    void setUpRemember();
    QWidget* makeSaslPage(QWidget& digestPage);
    void authenticate();
    void send(bool wasDenied);
    void rememberIfItWorks(bool wasDenied);
    void rememberAndClose();
    std::string credentials() const;
    void showProblem(const QString& text);

    QPointer<Session> session_;
    const std::string path_;
    QCheckBox* remember_;
    QLineEdit *user_, *password_;
    QLabel* problem_;
    QPushButton* yes_;
    FormLock formLock_;
};

} // namespace viv
