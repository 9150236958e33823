#include "ui/connections/views/authenticate_dialog.h"

#include "tree/acl.h"
#include "ui/bridge/login_name.h"
#include "ui/bridge/text.h"
#include "ui/common/views/secret_field.h"
#include "ui/common/views/style.h"
#include "ui/connections/views/login.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {

// The server's digest algorithm is unknown, so this tries the three that ZooKeeper documents.
static bool listsCredentials(const std::vector<zk::jute::Acl>& acl, const std::string& credentials) {
    for (const char* algorithm : {"SHA1", "SHA-256", "SHA3-256"}) {
        const zk::jute::Id id{"digest", zk::tree::digestId(credentials, algorithm)};
        if (std::ranges::find(acl, id, &zk::jute::Acl::id) != acl.end()) return true;
    }
    return false;
}

AuthenticateDialog::AuthenticateDialog(Session& session, const QString& path, QWidget* parent)
    : QDialog(parent), session_(&session), path_(path.toStdString()),
      remember_(new QCheckBox(tr("&Remember"), this)), user_(new QLineEdit(this)),
      password_(new QLineEdit(this)), problem_(new QLabel(this)),
      yes_(new QPushButton(tr("&Authenticate"), this)) {
    setWindowTitle(tr("Authenticate"));
    setObjectName(QStringLiteral("authenticate"));
    setAttribute(Qt::WA_DeleteOnClose);
    setMinimumWidth(420);
    const zk::client::Options& options = session.options();
    QString reason = tr("Enter the name and password of a digest user who has access to %1. A Kerberos or "
                        "SASL password does not work here.")
                         .arg(path);
    if (!options.tls && !options.tunnel) reason += u'\n' + tr("The password is sent unencrypted.");
    auto* why = new QLabel(reason, this);
    why->setWordWrap(true);
    user_->setObjectName(QStringLiteral("user"));
    password_->setObjectName(QStringLiteral("password"));
    setSecret(*password_);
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
    auto* digestPage = new QWidget(this);
    makeDialogColumn(*this)->addWidget(digestPage);
    auto* column = makeInnerColumn(digestPage, layout()->spacing());
    column->addWidget(why);
    column->addLayout(form);
    column->addWidget(problem_);
    column->addLayout(buttons);
    setTabOrder(password_, remember_);
    setTabOrder(remember_, no);
    setTabOrder(no, yes_);

    setUpRemember();

    const auto& identities = session.options().identities;
    const auto digest = std::ranges::find(identities, "digest", &zk::client::Identity::scheme);
    if (digest != identities.end()) user_->setText(fromUtf8(digest->auth).section(u':', 0, 0));
    (user_->text().isEmpty() ? user_ : password_)->setFocus();

    if (options.sasl && digest == identities.end()) layout()->addWidget(makeSaslPage(*digestPage));
}

// Until the user clicks it, Remember is selected only for a user whose password is stored. A temporary login,
// for example as the superuser, is therefore not saved by default.
void AuthenticateDialog::setUpRemember() {
    const Login* const login = Login::of(*session_);
    remember_->setObjectName(QStringLiteral("remember"));
    remember_->setToolTip(tr("Add this user to the saved connection, and store or replace the password in "
                             "the system keychain"));
    remember_->setVisible(login != nullptr && login->canRemember());
    if (login == nullptr) return;

    const auto following = connect(user_, &QLineEdit::textChanged, login, [this, login](const QString& user) {
        remember_->setChecked(login->keepsPasswordOf(user));
    });
    connect(remember_, &QCheckBox::clicked, this, [following] { disconnect(following); });
}

// A digest identity never matches a sasl entry, and a protected znode does not reveal its ACL. This page
// therefore replaces the password field until the user chooses the digest scheme.
QWidget* AuthenticateDialog::makeSaslPage(QWidget& digestPage) {
    const QString name = saslNameOf(session_->options());
    auto* page = new QWidget(this);
    auto* why = new QLabel(
        name.isEmpty()
            ? tr("This session is logged in with the Kerberos ticket cache. To access %1 as another "
                 "principal, run kinit and open the connection again.")
                  .arg(fromUtf8(path_))
            : tr("This session is logged in with SASL as %1. To access %2 as another SASL user, connect "
                 "with that user's login.")
                  .arg(name, fromUtf8(path_)));
    why->setTextFormat(Qt::PlainText);
    why->setWordWrap(true);

    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    auto* column = makeInnerColumn(page, layout()->spacing());
    column->addWidget(why);
    column->addWidget(buttons);

    QPushButton* const useDigest = buttons->addButton(tr("Use a &digest user"), QDialogButtonBox::ActionRole);
    useDigest->setObjectName(QStringLiteral("useDigest"));
    connect(useDigest, &QPushButton::clicked, this, [this, page, &digestPage] {
        digestPage.show();
        user_->setFocus();
        page->hide();
        yes_->setDefault(true);
    });

    QPushButton* first = buttons->button(QDialogButtonBox::Cancel);
    if (Login* const login = Login::of(*session_)) {
        first = buttons->addButton(tr("Edit &login\u2026"), QDialogButtonBox::ActionRole);
        first->setObjectName(QStringLiteral("editLogin"));
        connect(first, &QPushButton::clicked, this, &QDialog::reject);
        connect(first, &QPushButton::clicked, login, &Login::editRequested);
    }

    digestPage.hide();
    first->setFocus();
    return page;
}

void AuthenticateDialog::authenticate() {
    if (!session_) return reject();
    formLock_.lock({user_, password_, remember_});
    yes_->setEnabled(false);
    if (!remember_->isChecked()) return send(false);

    session_->data(path_, false, this, [this](const zk::Result<zk::client::Data>& data) {
        send(!data && zk::client::is(data.error(), zk::jute::ErrorCode::NoAuth));
    });
}

std::string AuthenticateDialog::credentials() const {
    return (user_->text() + QLatin1Char(':') + password_->text()).toStdString();
}

// `wasDenied` is true if the session is known to have no access to the znode without the new identity.
void AuthenticateDialog::send(bool wasDenied) {
    if (!session_) return reject();
    session_->authenticate(
        {"digest", credentials()}, this, [this, wasDenied](const zk::Result<void>& result) {
            if (!result)
                return showProblem(
                    tr("The server rejected these credentials: %1").arg(fromCore(result.error().sentence())));
            if (remember_->isChecked() && session_) return rememberIfItWorks(wasDenied);
            accept();
        });
}

// A server accepts any digest password, and a session keeps its earlier identities. A password is therefore
// verified only if it has opened a znode that was denied before, or if the znode's ACL lists its hash.
void AuthenticateDialog::rememberIfItWorks(bool wasDenied) {
    if (wasDenied)
        return session_->data(path_, false, this, [this](const zk::Result<zk::client::Data>& data) {
            if (data) return rememberAndClose();
            showProblem(tr("The password was not stored, because %1 cannot be read: %2")
                            .arg(fromUtf8(path_), fromCore(data.error().sentence())));
        });

    session_->acl(path_, this, [this](const zk::Result<zk::client::AclAndStat>& read) {
        if (read && listsCredentials(read->acl, credentials())) return rememberAndClose();
        showProblem(tr("The password was not stored, because %1 does not prove that it is correct. Check the "
                       "password, or authenticate on a znode that only this user can read.")
                        .arg(fromUtf8(path_)));
    });
}

void AuthenticateDialog::rememberAndClose() {
    if (Login* const login = session_ ? Login::of(*session_) : nullptr)
        login->rememberIdentity(user_->text(), password_->text());
    accept();
}

void AuthenticateDialog::showProblem(const QString& text) {
    problem_->setText(text);
    problem_->show();
    yes_->setEnabled(true);
    formLock_.unlock();
    password_->setFocus();
    password_->selectAll();
}

} // namespace viv
