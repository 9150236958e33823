#include "ui/connections/views/authenticate_dialog.h"

#include "ui/bridge/text.h"
#include "ui/common/views/style.h"
#include "ui/connections/views/login.h"

#include <QCheckBox>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {

AuthenticateDialog::AuthenticateDialog(Session& session, const QString& path, QWidget* parent)
    : QDialog(parent), session_(&session), path_(path.toStdString()),
      remember_(new QCheckBox(tr("&Remember"), this)), user_(new QLineEdit(this)),
      password_(new QLineEdit(this)), problem_(new QLabel(this)),
      yes_(new QPushButton(tr("&Authenticate"), this)) {
    setWindowTitle(tr("Authenticate"));
    setObjectName(QStringLiteral("authenticate"));
    setAttribute(Qt::WA_DeleteOnClose);
    setMinimumWidth(420);
    auto* why =
        new QLabel(tr("If the ACL of %1 restricts access, enter the name and password of a user that it "
                      "lists. The credentials are valid for this session.")
                       .arg(path),
                   this);
    why->setWordWrap(true);
    user_->setObjectName(QStringLiteral("user"));
    password_->setObjectName(QStringLiteral("password"));
    password_->setEchoMode(QLineEdit::Password);
    makeProblemText(*problem_);
    problem_->hide();
    auto* form = new QFormLayout;
    form->setHorizontalSpacing(12);
    form->setVerticalSpacing(8);
    form->addRow(tr("&User"), user_);
    form->addRow(tr("&Password"), password_);
    makePrimary(*yes_);
    yes_->setObjectName(QStringLiteral("yes"));
    yes_->setDefault(true);
    yes_->setEnabled(false);
    auto* no = new QPushButton(tr("Cancel"), this);
    no->setAutoDefault(false);
    connect(user_, &QLineEdit::textChanged, this,
            [this](const QString& text) { yes_->setEnabled(!text.isEmpty()); });
    connect(yes_, &QPushButton::clicked, this, &AuthenticateDialog::authenticate);
    connect(no, &QPushButton::clicked, this, &QDialog::reject);
    auto* buttons = new QHBoxLayout;
    buttons->addWidget(remember_);
    buttons->addStretch(1);
    buttons->addWidget(no);
    buttons->addWidget(yes_);
    setTabOrder(password_, remember_);
    setTabOrder(remember_, no);
    setTabOrder(no, yes_);
    auto* column = makeDialogColumn(*this);
    column->addWidget(why);
    column->addLayout(form);
    column->addWidget(problem_);
    column->addLayout(buttons);

    const Login* const login = Login::of(session);
    remember_->setObjectName(QStringLiteral("remember"));
    remember_->setToolTip(tr("Add this user to the saved connection, and store or replace the password in "
                             "the system keychain"));
    remember_->setVisible(login != nullptr && login->canRemember());

    const auto& identities = session.options().identities;
    const auto digest = std::ranges::find(identities, "digest", &zk::client::Identity::scheme);
    if (digest != identities.end()) user_->setText(fromUtf8(digest->auth).section(u':', 0, 0));
    (user_->text().isEmpty() ? user_ : password_)->setFocus();
}

void AuthenticateDialog::authenticate() {
    if (!session_) return reject();
    formLock_.lock({user_, password_, remember_});
    yes_->setEnabled(false);
    const zk::client::Identity identity{"digest",
                                        (user_->text() + QLatin1Char(':') + password_->text()).toStdString()};
    const auto done = [this, user = user_->text(),
                       password = password_->text()](const zk::Result<void>& result) {
        if (!result)
            return showProblem(
                tr("The server rejected these credentials: %1").arg(fromCore(result.error().sentence())));
        if (remember_->isChecked() && session_) return rememberIfItWorks(user, password);
        accept();
    };
    session_->authenticate(identity, this, done);
}

// A server accepts any digest password. Only access to the znode shows that it is the right one.
void AuthenticateDialog::rememberIfItWorks(const QString& user, const QString& password) {
    session_->data(path_, false, this, [=, this](const zk::Result<zk::client::Data>& data) {
        if (!data)
            return showProblem(tr("The password was not stored, because %1 cannot be read: %2")
                                   .arg(fromUtf8(path_), fromCore(data.error().sentence())));
        if (Login* const login = session_ ? Login::of(*session_) : nullptr)
            login->rememberIdentity(user, password);
        accept();
    });
}

void AuthenticateDialog::showProblem(const QString& text) {
    problem_->setText(text);
    problem_->show();
    yes_->setEnabled(true);
    formLock_.unlock();
}

} // namespace viv
