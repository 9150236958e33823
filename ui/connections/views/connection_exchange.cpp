#include "ui/connections/views/connection_exchange.h"

#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/common/models/shared_file.h"
#include "ui/common/views/file_choice.h"
#include "ui/connections/views/connection_export_dialog.h"
#include "ui/connections/views/connection_import_dialog.h"
#include "ui/connections/views/connector.h"

#include <QDir>
#include <QFileInfo>
#include <QSaveFile>

namespace viv {

// The paths that are no longer offered. "v1" is the version of the format.
static constexpr QLatin1String kEndedOffersKey("connectionList/v1/offered");

ConnectionExchange::ConnectionExchange(QWidget& window, Connections& saved, QSettings& settings,
                                       Connector& connector)
    : QObject(&window), window_(window), saved_(saved), settings_(settings), connector_(connector) {}

// PrettyZoo's exports have no extension, so the dialog has no filter.
void ConnectionExchange::askToImport() {
    chooseFiles(window_,
                {FileRequest::Kind::File, tr("Import connections from Vivarium, PrettyZoo or ZooInspector")},
                [this](const QString& path) { importFile(path); });
}

void ConnectionExchange::importFile(const QString& path) {
    BackgroundTask::run(
        this, [path] { return readConnectionFile(path); },
        [this, path](const zk::Result<ConnectionFile>& file) {
            if (file) return review(*file, path);
            Q_EMIT failed(tr("Cannot import the connections: %1").arg(fromCore(file.error().sentence())));
        });
}

void ConnectionExchange::review(const ConnectionFile& file, const QString& path) {
    auto* dialog = new ConnectionImportDialog(file, saved_, connector_.keychain() != nullptr, &window_);
    connect(dialog, &QDialog::accepted, this, [this, dialog, path] {
        const auto reportKeychain = [this](const QString& cause) {
            Q_EMIT failed(tr("The connections were imported, but their passwords could not be stored: %1. "
                             "Enter them when you connect.")
                              .arg(cause));
        };
        Keychain* const keychain = dialog->storesPasswords() ? connector_.keychain() : nullptr;
        const int count = dialog->import().apply(keychain, this, reportKeychain);

        if (usualConnectionFiles().contains(path)) endOfferOf(path);
        Q_EMIT succeeded(count == 0 && keychain != nullptr ? tr("Imported the passwords.")
                                                           : tr("Imported %Ln connections.", nullptr, count));
    });
    dialog->open();
}

void ConnectionExchange::askToExport(const QStringList& ids) {
    auto* dialog = new ConnectionExportDialog(saved_, ids, &window_);
    connect(dialog, &QDialog::accepted, this, [this, dialog] {
        chooseFiles(window_,
                    {FileRequest::Kind::NewFile, tr("Export connections"), tr("JSON files (*.json)"),
                     QStringLiteral("connections.json"), QStringLiteral("json")},
                    [this, chosen = dialog->chosen()](const QString& path) { write(chosen, path); });
    });
    dialog->open();
}

void ConnectionExchange::write(const std::vector<Connection>& connections, const QString& path) {
    const auto save = [path, bytes = exportedConnections(connections)] {
        QSaveFile file(path);
        const bool isWritten = file.open(QIODevice::WriteOnly) && file.write(bytes) >= 0 && file.commit();
        return isWritten ? QString() : file.errorString();
    };

    BackgroundTask::run(this, save, [this, path, count = int(connections.size())](const QString& cause) {
        if (cause.isEmpty())
            Q_EMIT succeeded(
                tr("Exported %Ln connections to %1.", nullptr, count).arg(QFileInfo(path).fileName()));
        else
            Q_EMIT failed(tr("Cannot export the connections to %1: %2. Choose another location.")
                              .arg(QDir::toNativeSeparators(path), cause));
    });
}

void ConnectionExchange::findOffer() {
    const QStringList ended = settings_.value(kEndedOffersKey).toStringList();
    QStringList paths = usualConnectionFiles();
    paths.removeIf(
        [&ended](const QString& path) { return ended.contains(path) || !QFileInfo(path).isFile(); });
    offerFirstOf(paths);
}

// The user has not asked for these files, so an unreadable one is not reported.
void ConnectionExchange::offerFirstOf(QStringList paths) {
    offered_.clear();
    Q_EMIT offerChanged({});
    if (paths.isEmpty()) return;

    const QString path = paths.takeFirst();
    BackgroundTask::run(
        this, [path] { return readConnectionFile(path); },
        [this, path, paths](const zk::Result<ConnectionFile>& file) {
            if (!file || ConnectionImport(*file, saved_).chosenCount() == 0) return offerFirstOf(paths);

            offered_ = path;
            Q_EMIT offerChanged(
                tr("%1 has %Ln saved connections on this computer.", nullptr, int(file->entries.size()))
                    .arg(file->program));
        });
}

void ConnectionExchange::acceptOffer() {
    if (!offered_.isEmpty()) importFile(offered_);
}

void ConnectionExchange::declineOffer() {
    if (!offered_.isEmpty()) endOfferOf(offered_);
}

void ConnectionExchange::endOfferOf(const QString& path) {
    QStringList ended = settings_.value(kEndedOffersKey).toStringList();
    if (!ended.contains(path)) ended += path;
    setShared(settings_, kEndedOffersKey, ended);
    findOffer();
}

} // namespace viv
