#include "ui/connections/views/identities_page.h"

#include "ui/common/views/buttons.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/keyboard.h"
#include "ui/common/views/secret_field.h"
#include "ui/common/views/style.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {

IdentitiesPage::IdentitiesPage(QWidget* parent)
    : QWidget(parent), column_(new QVBoxLayout), add_(new QToolButton(this)), hint_(nullptr) {
    auto* hint = new QLabel(tr("The connection authenticates as every user listed here. Without an identity, "
                               "it can access only znodes whose ACL requires no password."),
                            this);
    hint->setWordWrap(true);
    makeQuiet(*hint);
    hint_ = hint;
    auto* clear =
        new QLabel(tr("Without TLS or a tunnel, others on the network can read these passwords."), this);
    clear->setObjectName(QStringLiteral("inClear"));
    clear->setWordWrap(true);
    clear->hide();
    clear_ = clear;
    add_->setObjectName(QStringLiteral("addIdentity"));
    add_->setIcon(icon(QStringLiteral("add")));
    add_->setText(tr("&Add an identity"));
    add_->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    connect(add_, &QToolButton::clicked, this, [this] {
        add({}, {});
        rows_.back().user->setFocus();
        Q_EMIT changed();
    });
    column_->setSpacing(8);
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins(0, 12, 0, 0);
    whole->setSpacing(12);
    whole->addWidget(hint_);
    whole->addLayout(column_);
    whole->addWidget(clear_);
    whole->addWidget(add_, 0, Qt::AlignLeft);
    whole->addStretch(1);
}

void IdentitiesPage::add(const QString& user, const QString& password) {
    if (rows_.size() >= kAtMost) return;
    const int number = int(rows_.size()) + 1;
    auto* line = new QWidget(this);
    Row made{line, new QLineEdit(user, line), new QLineEdit(password, line)};
    made.user->setObjectName(QStringLiteral("user"));
    made.user->setPlaceholderText(tr("user"));
    made.user->setAccessibleName(tr("User name for identity %1").arg(number));
    made.password->setObjectName(QStringLiteral("password"));
    setSecret(*made.password);
    made.password->setPlaceholderText(tr("password"));
    made.password->setAccessibleName(tr("Password for identity %1").arg(number));
    auto* away = makeIconButton(QStringLiteral("close"), tr("Remove identity %1").arg(number), line);
    away->setObjectName(QStringLiteral("removeIdentity"));
    for (QLineEdit* field : {made.user, made.password})
        connect(field, &QLineEdit::textChanged, this, &IdentitiesPage::changed);
    connect(away, &QToolButton::clicked, this, [this, line] { remove(line); });
    auto* row = makeInnerRow(line, 8);
    auto* scheme = new QLabel(QStringLiteral("digest"), line);
    scheme->setFont(fixedFont());
    makeQuiet(*scheme);
    row->addWidget(scheme);
    row->addWidget(made.user, 1);
    row->addWidget(made.password, 1);
    row->addWidget(away);
    column_->addWidget(line);
    rows_.push_back(made);
    add_->setEnabled(rows_.size() < kAtMost);
    chainTabOrder({add_, made.user, made.password, away, add_}); // The row comes before the button.
}

void IdentitiesPage::remove(const QWidget* whole) {
    const auto at =
        std::find_if(rows_.begin(), rows_.end(), [&](const Row& row) { return row.whole == whole; });
    if (at == rows_.end()) return;
    at->whole->hide();
    at->whole->deleteLater();
    rows_.erase(at);
    add_->setEnabled(true);
    add_->setFocus();
    Q_EMIT changed();
}

void IdentitiesPage::show(const QStringList& users, const Secrets& secrets) {
    for (const Row& row : rows_)
        delete row.whole;
    rows_.clear();
    for (const QString& user : users)
        add(user, secrets.of(passwordOf(user)));
    Q_EMIT changed();
}

QStringList IdentitiesPage::users() const {
    QStringList all;
    for (const Row& row : rows_)
        if (!row.user->text().isEmpty()) all += row.user->text();
    return all;
}

void IdentitiesPage::into(Secrets& secrets) const {
    for (const Row& row : rows_)
        if (!row.user->text().isEmpty()) secrets.byName[passwordOf(row.user->text())] = row.password->text();
}

QString IdentitiesPage::problem() const {
    QStringList seen;
    for (const Row& row : rows_) {
        const QString user = row.user->text();
        if (user.isEmpty() && row.password->text().isEmpty()) continue;
        if (user.isEmpty() || row.password->text().isEmpty())
            return tr("A digest identity needs both a user and a password.");
        if (user.contains(QLatin1Char(':'))) return tr("A user name cannot contain a colon: %1").arg(user);
        if (seen.contains(user)) return tr("%1 is listed twice.").arg(user);
        seen += user;
    }
    return {};
}

void IdentitiesPage::setInClear(bool inClear) {
    clear_->setVisible(inClear && !rows_.empty());
}

QWidget* IdentitiesPage::firstEmpty() const {
    for (const Row& row : rows_)
        if (row.password->text().isEmpty()) return row.password;
    return nullptr;
}

} // namespace viv
