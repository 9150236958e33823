#include "vivarium/earlier_histories.h"

#include "ui/bridge/guarded.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/drafts.h"
#include "ui/changes/models/journal.h"
#include "ui/common/models/shared_file.h"
#include "ui/common/views/notice_bar.h"
#include "undo/history_copy.h"
#include "vivarium/console.h"

#include <QCryptographicHash>
#include <QDir>
#include <QPointer>

#include <map>
#include <set>

namespace viv {
namespace {

constexpr QLatin1String kEarlierTunnelWord(" via ");

// Returns an empty string for a direct route, whose key has not changed.
std::string earlierKeyOf(const Route& route) {
    const auto& ssh = route.ssh();
    return ssh ? route.hosts() + kEarlierTunnelWord.data() + ssh->host : std::string();
}

// Returns the name of the setting that holds the new key of an earlier history. The setting is empty if the
// history was shared. "v1" is the version of the format.
QString ownerSettingOf(const std::string& earlierKey) {
    const QByteArray hash =
        QCryptographicHash::hash(QByteArray::fromStdString(earlierKey), QCryptographicHash::Sha256);
    return QStringLiteral("historyRoutes/v1/") + QString::fromLatin1(hash.left(16).toHex());
}

QString copiedSettingOf(const std::string& key) {
    return ownerSettingOf(key) + QStringLiteral("-copied");
}

QDir undoFolderOf(StoredHistories& histories, const std::string& key) {
    return {fromUtf8(zk::undo::ChangeHistory(histories.folder().path(), key).folder())};
}

} // namespace

void EarlierHistories::rename(const std::vector<Route>& routes) {
    std::map<std::string, std::set<std::string>> candidates;
    for (const Route& route : routes)
        if (histories_.has(earlierKeyOf(route))) candidates[earlierKeyOf(route)].insert(route.key());

    QSettings& settings = console_.settings().file();
    for (const auto& [earlierKey, keys] : candidates) {
        const QString setting = ownerSettingOf(earlierKey);
        // If a saved connection is unreadable, a shared history could seem to have a single owner.
        if (!settings.contains(setting) && !settings.contains(kSettingsProblemKey)) {
            const bool hasOneOwner = keys.size() == 1 && !histories_.has(*keys.begin());
            setShared(settings, setting, hasOneOwner ? fromUtf8(*keys.begin()) : QStringLiteral(""));
        }

        const std::string owner = settings.value(setting).toString().toStdString();
        if (!owner.empty()) renameFolders(earlierKey, owner);
    }
}

// If a folder cannot be renamed, its history is offered like a shared one.
void EarlierHistories::renameFolders(const std::string& from, const std::string& to) {
    const auto renameFolder = [](const QString& source, const QString& target) {
        QDir().rmdir(target); // This succeeds only if it is empty.
        QDir().rename(source, target);
    };

    // The records of downloaded folders are in a subdirectory that is also named after the key.
    const QDir source = undoFolderOf(histories_, from), target = undoFolderOf(histories_, to);
    const QString records = source.filePath(QStringLiteral("folders/"));
    renameFolder(records + source.dirName(), records + target.dirName());

    renameFolder(source.path(), target.path());
    if (const MonitoredEnsembles* monitored = histories_.monitored())
        renameFolder(monitored->directoryOf(from), monitored->directoryOf(to));
}

std::string EarlierHistories::sharedKeyOf(const Route& route) const {
    const std::string earlierKey = earlierKeyOf(route);
    const std::string owner =
        console_.settings().file().value(ownerSettingOf(earlierKey)).toString().toStdString();
    return owner.empty() || owner == route.key() ? earlierKey : std::string();
}

std::string EarlierHistories::currentKeyOf(const std::string& key) const {
    const QString owner = console_.settings().file().value(ownerSettingOf(key)).toString();
    if (!owner.isEmpty()) return owner.toStdString();

    // A shared history is offered to a tunnel with any SSH user and port.
    const QString text = fromUtf8(key), sshHost = text.section(kEarlierTunnelWord, -1);
    const Route route(text.section(kEarlierTunnelWord, 0, -2), Route::Ssh{sshHost.toStdString(), {}});
    return text.contains(kEarlierTunnelWord) && earlierKeyOf(route) == key ? route.key() : key;
}

// Only the user knows whose a shared history is.
void EarlierHistories::offerShared(Session& session) {
    const Route route(session.options());
    const std::string sharedKey = sharedKeyOf(route);
    if (sharedKey.empty() || undoFolderOf(histories_, sharedKey).isEmpty()) return;
    if (console_.settings().file().contains(copiedSettingOf(route.key()))) return;

    console_.window().notices().offer(
        StoredHistories::tr("An earlier version stored one undo history, with any unsaved edits, for all "
                            "connections to %1. It may include changes to another ensemble.")
            .arg(fromUtf8(sharedKey)),
        StoredHistories::tr("Open history here"),
        [this, sharedKey, alive = QPointer(&session)] {
            if (alive) copyShared(*alive, sharedKey);
        },
        &session);
}

// Adds the changes, drafts and operation logs of a shared history to the session's own. The original stays,
// because the other routes may need it too.
void EarlierHistories::copyShared(Session& session, const std::string& sharedKey) {
    const std::string key = Journal::of(session).key();
    if (key.empty()) return;
    if (Drafts::of(session).count() > 0) {
        console_.window().notices().say(
            StoredHistories::tr("The earlier history could replace your unsaved edits. Save or discard them, "
                                "and reopen the connection."),
            &session);
        return;
    }

    const auto copied = guarded(&session, [this, &session, key](const std::error_code& error) {
        if (error) {
            console_.window().notices().say(
                StoredHistories::tr(
                    "Cannot copy the earlier history: %1. Reopen the connection to try again.")
                    .arg(QString::fromLocal8Bit(error.message().c_str())),
                &session);
            return;
        }
        if (Journal::of(session).key() != key) return;

        setShared(console_.settings().file(), copiedSettingOf(key), true);
        Drafts::of(session).stopStoring();
        Journal::of(session).stopStoring();
        Drafts::of(session).storeIn(histories_.folder(), key);
        Journal::of(session).storeIn(histories_.folder(), key);
    });

    HistoryFolder& folder = histories_.folder();
    const zk::undo::ChangeHistory from(folder.path(), sharedKey), to(folder.path(), key);
    folder.post([from, to, copied] { copied(zk::undo::copyHistory(from, to)); });
}

} // namespace viv
