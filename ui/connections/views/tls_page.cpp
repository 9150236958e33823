#include "ui/connections/views/tls_page.h"

#include "ui/common/views/file_field.h"
#include "ui/common/views/secret_field.h"
#include "ui/common/views/style.h"

#include <QCheckBox>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace viv {

TlsPage::TlsPage(QWidget* parent)
    : QWidget(parent), on_(new QCheckBox(tr("Use T&LS"), this)),
      verifyHost_(new QCheckBox(tr("Verify that the certificate matches the &host name"), this)),
      trust_(new FileField(
          tr("Trusted CA certificates"), tr("default: the system's trusted CAs"),
          tr("Certificates and stores (*.pem *.crt *.cer *.p12 *.pfx *.jks *.keystore *.truststore)"), this)),
      certificate_(new FileField(
          tr("Client certificate"), tr("only if the server requires one"),
          tr("Certificates and stores (*.pem *.crt *.cer *.p12 *.pfx *.jks *.keystore *.truststore)"), this)),
      key_(new FileField(tr("Client key"), tr("default: read from the certificate file"),
                         tr("Keys (*.pem *.key)"), this)),
      password_(new QLineEdit(this)), trustPassword_(new QLineEdit(this)), warning_(new QLabel(this)),
      files_(new QPushButton(tr("View certificate &files\u2026"), this)),
      server_(new QPushButton(tr("View ser&ver certificate\u2026"), this)) {
    on_->setObjectName(QStringLiteral("tlsOn"));
    verifyHost_->setObjectName(QStringLiteral("verifyHost"));
    password_->setObjectName(QStringLiteral("keyPassword"));
    setSecret(*password_);
    password_->setPlaceholderText(tr("only if the key is encrypted"));
    password_->setAccessibleName(tr("Key password"));
    trustPassword_->setObjectName(QStringLiteral("trustPassword"));
    setSecret(*trustPassword_);
    trustPassword_->setPlaceholderText(tr("PKCS12, JKS"));
    trustPassword_->setAccessibleName(tr("Trust store password"));
    files_->setObjectName(QStringLiteral("filesCertificates"));
    server_->setObjectName(QStringLiteral("serverCertificate"));
    warning_->setObjectName(QStringLiteral("verifyWarning"));
    warning_->setText(tr("Without host name verification, anyone with a certificate from the same authority "
                         "can impersonate the server and read what you send, including passwords."));
    makeProblemText(*warning_);
    verifyHost_->setChecked(true);
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    buttons->addWidget(files_);
    buttons->addWidget(server_);
    buttons->addStretch(1);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 12, 0, 0);
    column->setSpacing(12);
    column->addWidget(on_);
    column->addLayout(makeForm());
    column->addWidget(verifyHost_);
    setTabOrder(trustPassword_, verifyHost_);
    column->addWidget(warning_);
    column->addLayout(buttons);
    column->addStretch(1);
    for (QCheckBox* box : {on_, verifyHost_})
        connect(box, &QCheckBox::toggled, this, &TlsPage::judge);
    for (FileField* field : {trust_, certificate_, key_})
        connect(field, &FileField::changed, this, &TlsPage::judge);
    for (QLineEdit* field : {password_, trustPassword_})
        connect(field, &QLineEdit::textChanged, this, &TlsPage::judge);
    connect(files_, &QPushButton::clicked, this, &TlsPage::filesAsked);
    connect(server_, &QPushButton::clicked, this, &TlsPage::serverAsked);
    judge();
}

QFormLayout* TlsPage::makeForm() {
    auto* form = new QFormLayout;
    form->setHorizontalSpacing(12);
    form->setVerticalSpacing(8);
    form->setFieldGrowthPolicy(QFormLayout::ExpandingFieldsGrow);
    form->addRow(tr("T&rusted CAs"), trust_);
    form->addRow(tr("C&ertificate"), certificate_);
    form->addRow(tr("Key (PE&M)"), key_);
    for (FileField* field : {trust_, certificate_})
        field->setToolTip(tr("A file in PEM, PKCS12 or JKS format"));
    // Both passwords share a row, so that the dialog fits a small screen.
    auto* label = new QLabel(tr("Trust store pass&word"), this);
    label->setBuddy(trustPassword_);
    auto* passwords = new QHBoxLayout;
    passwords->setSpacing(12);
    passwords->addWidget(password_, 3);
    passwords->addWidget(label);
    passwords->addWidget(trustPassword_, 2);
    form->addRow(tr("Key &password"), passwords);
    static_cast<QLabel*>(form->labelForField(passwords))->setBuddy(password_);
    return form;
}

void TlsPage::judge() {
    const bool on = on_->isChecked();
    trustPassword_->setEnabled(on && !trust_->path().isEmpty());
    for (QWidget* each : {static_cast<QWidget*>(trust_), static_cast<QWidget*>(certificate_),
                          static_cast<QWidget*>(key_), static_cast<QWidget*>(password_),
                          static_cast<QWidget*>(verifyHost_), static_cast<QWidget*>(server_)})
        each->setEnabled(on);
    files_->setEnabled(on && !(trust_->path().isEmpty() && certificate_->path().isEmpty()));
    warning_->setVisible(on && !verifyHost_->isChecked());
    Q_EMIT changed();
}

void TlsPage::show(const Connection::Tls& tls, const Secrets& secrets) {
    on_->setChecked(tls.on);
    trust_->setPath(tls.trust);
    certificate_->setPath(tls.certificate);
    key_->setPath(tls.key);
    verifyHost_->setChecked(tls.verifyHost);
    password_->setText(secrets.of(keyPassword()));
    trustPassword_->setText(secrets.of(trustStorePassword()));
}

Connection::Tls TlsPage::tls() const {
    return {on_->isChecked(), trust_->path(), certificate_->path(), key_->path(), verifyHost_->isChecked()};
}

void TlsPage::into(Secrets& secrets) const {
    if (!password_->text().isEmpty()) secrets.byName[keyPassword()] = password_->text();
    if (!trust_->path().isEmpty()) secrets.byName[trustStorePassword()] = trustPassword_->text();
}

QWidget* TlsPage::passwordField(const QString& name) const {
    return name == keyPassword() ? password_ : trustPassword_;
}

} // namespace viv
