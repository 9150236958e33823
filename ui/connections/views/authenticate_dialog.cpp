#include "ui/connections/views/authenticate_dialog.h"

#include "ui/bridge/text.h"
#include "ui/common/views/style.h"

#include <QFormLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace viv {

AuthenticateDialog::AuthenticateDialog(Session& session, const QString& path, QWidget* parent)
    : QDialog(parent), session_(&session), user_(new QLineEdit(this)), password_(new QLineEdit(this)),
      problem_(new QLabel(this)), yes_(new QPushButton(tr("&Authenticate"), this)) {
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
    buttons->addStretch(1);
    buttons->addWidget(no);
    buttons->addWidget(yes_);
    setTabOrder(no, yes_);
    auto* column = makeDialogColumn(*this);
    column->addWidget(why);
    column->addLayout(form);
    column->addWidget(problem_);
    column->addLayout(buttons);
}

void AuthenticateDialog::authenticate() {
    if (!session_) return reject();
    yes_->setEnabled(false);
    const zk::client::Identity identity{"digest",
                                        (user_->text() + QLatin1Char(':') + password_->text()).toStdString()};
    session_->authenticate(identity, this, [this](const zk::Result<void>& result) {
        if (result) return accept();
        problem_->setText(
            tr("The server rejected these credentials: %1").arg(fromCore(result.error().sentence())));
        problem_->show();
        yes_->setEnabled(true);
    });
}

} // namespace viv
