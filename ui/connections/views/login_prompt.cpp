#include "ui/connections/views/login_prompt.h"

#include "ui/common/views/buttons.h"
#include "ui/common/views/secret_field.h"
#include "ui/common/views/style.h"

#include <QApplication>
#include <QCheckBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {

LoginPrompt::Field LoginPrompt::fieldFor(const QString& name) {
    if (name == keyPassword()) return {name, tr("Key password")};
    if (name == trustStorePassword()) return {name, tr("Trust store password")};

    const QString user = name.section(u'/', 1);
    if (name == saslPasswordOf(user)) return {name, tr("SASL password of %1").arg(user)};
    return {name, tr("Password of %1").arg(user)};
}

LoginPrompt::LoginPrompt(const Connection& connection, const QString& reason,
                         const std::vector<Field>& fields, bool offersRemember, QWidget* parent)
    : QDialog(parent), remember_(new QCheckBox(tr("&Remember"))) {
    setObjectName(QStringLiteral("loginPrompt"));
    setAttribute(Qt::WA_DeleteOnClose);
    setMinimumWidth(440);
    setWindowTitle(tr("Log in to %1").arg(connection.name.isEmpty() ? connection.hosts : connection.name));

    // A server accepts any digest password, so the user would not notice one that went to the wrong server.
    const QString hosts = QString(connection.hosts).replace(u',', QStringLiteral(", "));
    auto* target =
        new QLabel(connection.name.isEmpty()
                       ? hosts
                       : tr("%1 (%2) at %3").arg(connection.name, kindWord(connection.kind), hosts));
    target->setObjectName(QStringLiteral("loginTarget"));
    makeQuiet(*target);
    auto* why = new QLabel(reason);
    why->setObjectName(QStringLiteral("loginReason"));

    auto* column = makeDialogColumn(*this);
    for (QLabel* label : {target, why}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
        column->addWidget(label);
    }

    auto* form = new QFormLayout;
    form->setSpacing(8);
    form->setFieldGrowthPolicy(QFormLayout::ExpandingFieldsGrow);
    form->setRowWrapPolicy(QFormLayout::WrapLongRows);
    column->addLayout(form);
    for (const Field& field : fields) {
        auto* edit = fields_[field.name] = new QLineEdit;
        edit->setObjectName(QStringLiteral("secret"));
        setSecret(*edit);
        edit->setAccessibleName(field.label);
        form->addRow(new QLabel(field.label), edit);
    }

    auto* last = new QHBoxLayout;
    column->addLayout(last);
    last->addWidget(remember_);
    remember_->setObjectName(QStringLiteral("remember"));
    remember_->setToolTip(tr("Store the password in the system keychain after it has worked"));
    remember_->setChecked(offersRemember && connection.keepSecrets);
    remember_->setVisible(offersRemember);

    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel);
    last->addWidget(buttons, 1);
    QPushButton* const logIn = addAcceptButton(*buttons, tr("Log in"), "accept");
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);

    const auto isMissing = [this](const Field& field) {
        return !field.mayBeEmpty && fields_[field.name]->text().isEmpty();
    };
    const auto check = [=] { logIn->setEnabled(std::ranges::none_of(fields, isMissing)); };
    for (QLineEdit* edit : std::as_const(fields_))
        connect(edit, &QLineEdit::textChanged, this, check);
    check();

    // On some desktops, Enter would toggle the check box instead of logging in.
    const auto focusField = [=, this] {
        const auto missing = std::ranges::find_if(fields, isMissing);
        fields_[missing != fields.end() ? missing->name : fields.back().name]->setFocus();
    };
    connect(remember_, &QCheckBox::clicked, this, focusField);
    focusField();

    // Several connections may prompt at once. Qt does not activate the next prompt when this one closes.
    const auto activateNext = [] {
        if (QWidget* const next = QApplication::activeModalWidget()) next->activateWindow();
    };
    connect(this, &QDialog::finished, qApp, activateNext, Qt::QueuedConnection);
}

Secrets LoginPrompt::secrets() const {
    Secrets entered;
    for (const auto& [name, edit] : fields_.asKeyValueRange())
        entered.byName[name] = edit->text();
    return entered;
}

bool LoginPrompt::remembers() const {
    return remember_->isChecked();
}

} // namespace viv
