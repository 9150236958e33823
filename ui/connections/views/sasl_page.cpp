#include "ui/connections/views/sasl_page.h"

#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/common/views/file_choice.h"
#include "ui/common/views/file_field.h"
#include "ui/common/views/keyboard.h"
#include "ui/common/views/secret_field.h"
#include "ui/common/views/style.h"
#include "ui/connections/models/jaas_import.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFileInfo>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include <utility>

namespace viv {

SaslPage::SaslPage(QWidget* parent)
    : QWidget(parent), form_(new QFormLayout), method_(new QComboBox(this)), section_(new QComboBox(this)),
      user_(new QLineEdit(this)), password_(new QLineEdit(this)), principal_(new QLineEdit(this)),
      ticketCache_(new QLineEdit(this)), service_(new QLineEdit(this)), realm_(new QLineEdit(this)),
      keyTab_(new FileField(tr("Keytab file"), {}, tr("Keytabs (*.keytab *.kt)"), this)),
      canonicalize_(new QCheckBox(tr("Use the servers' can&onical host names from DNS"), this)),
      imported_(new QLabel(this)), hint_(new QLabel(this)) {
    describeFields();
    makeForm();

    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 12, 0, 0);
    column->setSpacing(12);
    column->addLayout(form_);
    column->addWidget(hint_);
    column->addStretch(1);

    connect(method_, &QComboBox::currentIndexChanged, this, &SaslPage::refresh);
    connect(section_, &QComboBox::currentIndexChanged, this, &SaslPage::applySection);
    for (QLineEdit* field : {user_, password_, principal_, ticketCache_, service_, realm_})
        connect(field, &QLineEdit::textChanged, this, &SaslPage::changed);
    // The realm in a server principal overrides the realm field.
    connect(service_, &QLineEdit::textChanged, this,
            [this](const QString& service) { realm_->setEnabled(!service.contains(u'@')); });
    connect(keyTab_, &FileField::changed, this, &SaslPage::changed);
    connect(canonicalize_, &QCheckBox::toggled, this, &SaslPage::changed);

    refresh();
}

void SaslPage::describeFields() {
    const auto describe = [](QWidget* field, const char* objectName, const QString& accessibleName) {
        field->setObjectName(QString::fromLatin1(objectName));
        field->setAccessibleName(accessibleName);
    };
    describe(method_, "saslMethod", tr("SASL method"));
    describe(section_, "jaasSection", tr("JAAS section"));
    describe(user_, "saslUser", tr("SASL user name"));
    describe(password_, "saslPassword", tr("SASL password"));
    describe(principal_, "saslPrincipal", tr("Kerberos principal"));
    describe(ticketCache_, "saslTicketCache", tr("Ticket cache"));
    describe(service_, "saslService", tr("Service name or server principal"));
    describe(realm_, "saslRealm", tr("Server realm"));

    method_->addItems({tr("No SASL"), tr("Password (DIGEST-MD5)"), tr("Kerberos with the ticket cache"),
                       tr("Kerberos with a keytab")});
    setSecret(*password_);
    ticketCache_->setPlaceholderText(tr("default: the cache that kinit uses"));
    service_->setPlaceholderText(tr("default: zookeeper; or a whole server principal"));
    service_->setToolTip(tr("With a service name, each server must have the principal SERVICE/HOST.\n"
                            "A text that contains / or @ is the principal of all servers."));
    realm_->setPlaceholderText(tr("only if it differs from your own realm"));

    canonicalize_->setChecked(true);
    canonicalize_->setToolTip(tr("Turn this off if the servers' principals contain the host names as you "
                                 "typed them."));

    imported_->setObjectName(QStringLiteral("jaasResult"));
    imported_->setWordWrap(true);
    imported_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    hint_->setWordWrap(true);
    makeQuiet(*hint_);
}

void SaslPage::makeForm() {
    auto* choose = new QPushButton(tr("Import &JAAS file\u2026"), this);
    choose->setObjectName(QStringLiteral("importJaas"));
    choose->setAutoDefault(false);
    connect(choose, &QPushButton::clicked, this, &SaslPage::chooseFile);

    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(method_, 1);
    row->addWidget(choose);

    form_->setHorizontalSpacing(12);
    form_->setVerticalSpacing(8);
    form_->setFieldGrowthPolicy(QFormLayout::ExpandingFieldsGrow);

    form_->addRow(tr("&Method"), row);
    static_cast<QLabel*>(form_->labelForField(row))->setBuddy(method_);
    form_->addRow(tr("JAAS se&ction"), section_);
    form_->addRow(imported_);
    form_->addRow(tr("User &name"), user_);
    form_->addRow(tr("&Password"), password_);
    form_->addRow(tr("Keytab &file"), keyTab_);
    form_->addRow(tr("&Principal"), principal_);
    form_->addRow(tr("Ticket cac&he"), ticketCache_);
    form_->addRow(tr("Ser&vice"), service_);
    form_->addRow(tr("Server &realm"), realm_);
    form_->addRow(QString(), canonicalize_);

    form_->setRowVisible(section_, false);
    form_->setRowVisible(imported_, false);
    chainTabOrder({method_, choose, section_, user_, password_, keyTab_, principal_, ticketCache_, service_,
                   realm_, canonicalize_});
}

void SaslPage::refresh() {
    const int method = method_->currentIndex();
    const bool isKerberos = method == TicketCache || method == KeyTab;

    for (QWidget* field : {user_, password_})
        form_->setRowVisible(field, method == Password);
    for (QWidget* field : std::initializer_list<QWidget*>{principal_, service_, realm_, canonicalize_})
        form_->setRowVisible(field, isKerberos);
    form_->setRowVisible(ticketCache_, method == TicketCache);
    form_->setRowVisible(keyTab_, method == KeyTab);

    principal_->setPlaceholderText(method == KeyTab ? tr("default: the first principal in the keytab")
                                                    : tr("default: the principal of your ticket"));
    hint_->setText(
        method == NoSasl
            ? tr("Select a method if the servers require SASL, as they often do for Hadoop, HBase "
                 "and Kafka. If your applications use a JAAS file, you can import its login.")
            : tr("The password is not sent to the server. SASL does not encrypt the connection, so "
                 "use TLS or an SSH tunnel on untrusted networks."));
    hint_->setVisible(!isKerberos);

    Q_EMIT changed();
}

void SaslPage::setLogin(const Connection::Sasl& sasl, const Secrets& secrets) {
    user_->setText(sasl.user);
    password_->setText(secrets.of(saslPasswordOf(sasl.user)));
    principal_->setText(sasl.principal);
    keyTab_->setPath(sasl.keyTab);
    ticketCache_->setText(sasl.ticketCache);
    service_->setText(sasl.service);
    realm_->setText(sasl.serverRealm);
    canonicalize_->setChecked(sasl.canonicalizeHost);

    if (sasl.method == Connection::Sasl::Method::None)
        method_->setCurrentIndex(NoSasl);
    else if (sasl.method == Connection::Sasl::Method::Password)
        method_->setCurrentIndex(Password);
    else
        method_->setCurrentIndex(sasl.keyTab.isEmpty() ? TicketCache : KeyTab);
}

Connection::Sasl SaslPage::login() const {
    const int method = method_->currentIndex();
    if (method == NoSasl) return {};
    if (method == Password)
        return {.method = Connection::Sasl::Method::Password, .user = user_->text().trimmed()};
    return {.method = Connection::Sasl::Method::Kerberos,
            .principal = principal_->text().trimmed(),
            .keyTab = method == KeyTab ? keyTab_->path() : QString(),
            .ticketCache = method == TicketCache ? ticketCache_->text().trimmed() : QString(),
            .service = service_->text().trimmed(),
            .serverRealm = realm_->text().trimmed(),
            .canonicalizeHost = canonicalize_->isChecked()};
}

void SaslPage::addPasswordTo(Secrets& secrets) const {
    if (method_->currentIndex() == Password) secrets.byName[saslPasswordOf(login().user)] = password_->text();
}

bool SaslPage::lacksKeyTab() const {
    return method_->currentIndex() == KeyTab && keyTab_->path().isEmpty();
}

bool SaslPage::lacksPassword() const {
    return method_->currentIndex() == Password && (login().user.isEmpty() || password_->text().isEmpty());
}

void SaslPage::focusLogin() {
    if (method_->currentIndex() != Password) return method_->setFocus();
    QLineEdit* const field = user_->text().isEmpty() ? user_ : password_;
    field->setFocus();
    field->selectAll();
}

void SaslPage::chooseFile() {
    chooseFiles(*this,
                {FileRequest::Kind::File, tr("Import a JAAS file"),
                 tr("JAAS files (*.conf *.config *.jaas);;All files (*)"), importedFile_},
                [this](const QString& file) { importFile(file); });
}

void SaslPage::importFile(const QString& file) {
    report(tr("Reading %1\u2026").arg(QFileInfo(file).fileName()), false);
    BackgroundTask::run(
        this, [path = file.toStdString()] { return importJaas(path); },
        [this, file, number = ++imports_](zk::Result<JaasImport> result) {
            if (number == imports_) takeImport(file, std::move(result));
        });
}

void SaslPage::takeImport(const QString& file, zk::Result<JaasImport> result) {
    importedFile_ = file;
    import_ = std::make_shared<JaasImport>(result ? std::move(*result) : JaasImport());
    {
        const QSignalBlocker blocker(section_);
        section_->clear();
        for (const JaasImport::Section& section : import_->sections)
            section_->addItem(fromUtf8(section.name));
        section_->setCurrentIndex(int(import_->suggested));
    }
    form_->setRowVisible(section_, import_->sections.size() > 1);
    if (!result) return report(tr("Nothing was imported: %1").arg(fromCore(result.error().sentence())), true);
    applySection();
}

void SaslPage::applySection() {
    const JaasImport::Section& section = import_->sections.at(std::size_t(section_->currentIndex()));
    if (!section.login)
        return report(tr("Nothing was imported: %1").arg(fromCore(section.login.error().sentence())), true);

    // A JAAS file does not describe the servers, so the fields about them keep their values.
    Connection::Sasl sasl = saslSettingsOf(section.login->options);
    sasl.service = service_->text();
    sasl.serverRealm = realm_->text();
    sasl.canonicalizeHost = canonicalize_->isChecked();

    Secrets secrets;
    secrets.byName[saslPasswordOf(sasl.user)] = fromUtf8(section.login->options.login.password);
    setLogin(sasl, secrets);

    QStringList lines{tr("Imported the section “%1” from %2.")
                          .arg(fromUtf8(section.name), QFileInfo(importedFile_).fileName())};
    for (const zk::Sentence& warning : section.login->warnings)
        lines += tr("Warning: %1").arg(fromCore(warning));
    report(lines.join(u'\n'), false);
}

void SaslPage::report(const QString& text, bool isError) {
    imported_->setText(text);
    markAsProblem(*imported_, isError);
    form_->setRowVisible(imported_, true);
}

} // namespace viv
