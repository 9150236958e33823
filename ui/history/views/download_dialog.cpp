#include "ui/history/views/download_dialog.h"

#include "ui/bridge/text.h"
#include "ui/common/models/zoom.h"
#include "ui/common/views/file_field.h"
#include "ui/common/views/secret_field.h"
#include "ui/monitoring/views/monitor_settings_dialog.h"

#include <QComboBox>
#include <QDateTime>
#include <QDialogButtonBox>
#include <QDir>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QSpinBox>
#include <QStandardPaths>

namespace viv {

static constexpr int kUsualAdminPort = 8080;

// Returns a new directory name such as "zk1.example.org-20260301-201407".
static QString newSnapshotDirectory(const QString& folder, QString host) {
    static const QRegularExpression kUnsafe(QStringLiteral("[^\\w.-]"));
    const QString name = host.replace(kUnsafe, QStringLiteral("_")) +
                         QDateTime::currentDateTime().toString(QStringLiteral("-yyyyMMdd-HHmmss"));
    const QDir parent(folder);
    QString unused = name;
    for (int number = 2; parent.exists(unused); ++number)
        unused = name + QLatin1Char('-') + QString::number(number);
    return parent.absoluteFilePath(unused);
}

DownloadDialog::DownloadDialog(const std::vector<EnsembleHealth*>& connections,
                               zk::health::SnapshotDownloader downloader, QWidget* parent)
    : DirectoryForm(
          tr("Download a snapshot"),
          tr("The server writes a new snapshot and sends it through its AdminServer, which requires "
             "ZooKeeper 3.9.4 or later. A snapshot has the current tree, but no earlier states."),
          tr("&Download and open"), parent),
      connections_(connections.begin(), connections.end()), downloader_(std::move(downloader)),
      connection_(new QComboBox(this)), host_(new QComboBox(this)), port_(new QSpinBox(this)),
      scheme_(makeAdminSchemeBox(this)), method_(new QComboBox(this)), user_(new QLineEdit(this)),
      password_(new QLineEdit(this)),
      folder_(new FileField(tr("Directory for the snapshot"), QString(), {}, this)),
      openCopy_(buttons().addButton(tr("Open a copy of the data directory…"), QDialogButtonBox::ActionRole)) {
    for (const EnsembleHealth* each : connections)
        connection_->addItem(each->session().name());
    port_->setObjectName(QStringLiteral("adminPort"));
    port_->setRange(1, 65535);
    port_->setButtonSymbols(QAbstractSpinBox::NoButtons);
    port_->setFixedWidth(zoomed(80));
    method_->addItem(tr("User and password (digest)"), QStringLiteral("digest"));
    method_->addItem(tr("Client certificate (x509)"), QStringLiteral("x509"));
    method_->addItem(tr("IP address (ip)"), QStringLiteral("ip"));
    user_->setObjectName(QStringLiteral("adminUser"));
    password_->setObjectName(QStringLiteral("adminPassword"));
    setSecret(*password_);
    folder_->setObjectName(QStringLiteral("snapshotFolder"));
    folder_->setPath(
        QDir::toNativeSeparators(QStandardPaths::writableLocation(QStandardPaths::DownloadLocation)));

    form().addRow(tr("&Connection"), connection_);
    form().addRow(tr("&Server"), host_);
    form().addRow(tr("AdminServer p&ort"), port_);
    form().addRow(tr("AdminServer sc&heme"), scheme_);
    form().addRow(tr("&Authentication"), method_);
    form().addRow(tr("&User"), user_);
    form().addRow(tr("&Password"), password_);
    transport_ = addNote();
    form().addRow(tr("Save &in"), folder_);
    addNote(
        tr("The snapshot contains all znodes, whatever their ACLs. It is saved in a new subdirectory that "
           "only you can read."));

    connect(connection_, &QComboBox::currentIndexChanged, this, &DownloadDialog::showConnection);
    openCopy_->setObjectName(QStringLiteral("openCopy"));
    openCopy_->setAutoDefault(false);
    connect(openCopy_, &QPushButton::clicked, this, [this] {
        reject();
        Q_EMIT directoryRequested();
    });
    connect(scheme_, &QComboBox::currentIndexChanged, this, &DownloadDialog::showTransport);
    connect(method_, &QComboBox::currentIndexChanged, this, &DownloadDialog::showAuthentication);
    connect(user_, &QLineEdit::textChanged, this, &DownloadDialog::showAuthentication);
    connect(folder_, &FileField::changed, this, &DownloadDialog::showAuthentication);
    showConnection();
}

EnsembleHealth* DownloadDialog::chosenConnection() const {
    return connections_[std::size_t(connection_->currentIndex())];
}

bool DownloadDialog::usesPassword() const {
    return method_->currentIndex() == 0;
}

void DownloadDialog::showConnection() {
    host_->clear();
    user_->clear();
    password_->clear(); // It must not be sent to another ensemble.

    if (const EnsembleHealth* health = chosenConnection()) {
        const zk::client::Options& options = health->options().connection;
        QStringList hosts;
        for (const zk::client::Address& server : options.connect.servers)
            if (server.port != 0) hosts += fromUtf8(server.host); // A target is not a host.
        for (const zk::health::Member& member : health->report()->members)
            hosts += fromUtf8(member.address.host);
        hosts.removeDuplicates();
        host_->addItems(hosts);

        port_->setValue(health->options().adminPort.value_or(kUsualAdminPort));
        if (!options.identities.empty() && options.identities.front().scheme == "digest") {
            const QString credentials = fromUtf8(options.identities.front().auth);
            user_->setText(credentials.section(QLatin1Char(':'), 0, 0));
            password_->setText(credentials.section(QLatin1Char(':'), 1));
        }
        scheme_->setCurrentIndex(int(health->settings().adminTransport.scheme));
    }

    showTransport();
    showAuthentication();
}

// The chosen connection must be open.
zk::health::AdminTransport DownloadDialog::adminTransport() const {
    return {zk::health::AdminTransport::Scheme(scheme_->currentIndex()),
            chosenConnection()->settings().adminTransport.trustFile};
}

void DownloadDialog::showTransport() {
    if (chosenConnection() == nullptr) return;
    const zk::client::Options& options = chosenConnection()->options().connection;
    QString note;
    if (adminTransport().usesHttps(options))
        note = tr("The request uses HTTPS. You can set the trusted certificates in the monitoring settings.");
    else if (options.tunnel)
        note = tr("The request uses the connection's SSH tunnel.");
    else
        note = tr("The request uses HTTP, so the password and the snapshot are sent unencrypted.");
    setNote(*transport_, note);
}

void DownloadDialog::showAuthentication() {
    user_->setEnabled(usesPassword());
    password_->setEnabled(usesPassword());
    setReady(host_->count() > 0 && !folder_->path().isEmpty() &&
             (!usesPassword() || !user_->text().isEmpty()));
}

void DownloadDialog::submit() {
    if (chosenConnection() == nullptr) return showProblem(tr("The connection has been closed."));

    zk::health::SnapshotRequest request;
    request.connection = chosenConnection()->options().connection;
    request.server = {host_->currentText().toStdString(), std::uint16_t(port_->value())};
    request.transport = adminTransport();

    request.authorization = method_->currentData().toString().toStdString();
    if (usesPassword())
        request.authorization += " " + user_->text().toStdString() + ":" + password_->text().toStdString();
    request.directory = newSnapshotDirectory(folder_->expandedPath(), host_->currentText()).toStdString();

    task().start(
        [request, download = downloader_](const zk::inspect::OnProgress& report) {
            return download(request, [&report](std::uint64_t bytes, std::uint64_t total) {
                return report({total == 0
                                   ? zk::Core::tr("Waiting for the server to write the snapshot")
                                   : zk::Core::tr("Downloading: %1 of %2 MB", bytes >> 20, total >> 20),
                               bytes, total});
            });
        },
        [this, directory = request.directory](const zk::Result<void>& result) {
            if (!result) return showProblem(fromCore(result.error().sentence()));
            accept();
            Q_EMIT downloaded({directory});
        });
}

} // namespace viv
