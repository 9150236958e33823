#include "vivarium/stored_histories.h"

#include "client/target.h"
#include "lab/user_folder.h"
#include "ui/bridge/text.h"
#include "ui/browser/views/browser.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/changes/models/drafts.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/models/known_folders.h"
#include "ui/common/views/notice_bar.h"
#include "ui/tracking/models/tracking.h"
#include "undo/history_copy.h"
#include "vivarium/console.h"

#include <QDir>
#include <QFileInfo>
#include <QTimer>
#include <algorithm>
#include <utility>
#include <vector>

namespace viv {

static constexpr std::string_view kLabKeyPrefix = "lab:";

static void storeChanges(Session& session, HistoryFolder& folder, const std::string& key) {
    Tracking::of(session).storeIn(folder, key);
    Drafts::of(session).storeIn(folder, key);
    Journal::of(session).storeIn(folder, key);
}

static std::vector<Connection> snapshotOf(const Connections& saved) {
    std::vector<Connection> all;
    for (int row = 0; row < saved.rowCount(); ++row)
        all.push_back(saved.at(row));
    return all;
}

// Shows a notice if a saved connection has been edited, and no longer leads to the history of `former`.
// The history does not follow it: ZooKeeper has no cluster ID, and a restored backup even has the same zxids,
// so nothing proves that an undo would reach the same ensemble.
static void reportHistoryLeftBehind(Console& console, const Connection& former) {
    const auto hasMoved = [&console, former] {
        const Connection* const now = console.saved().find(former.id);
        return now != nullptr && now->route().key() != former.route().key();
    };
    if (!hasMoved() || !console.histories().has(former.route().key())) return;

    const ConnectionTabs& tabs = console.window().connections();
    const auto showsOtherConnection = [&tabs, id = former.id] {
        return tabs.current().session() != nullptr && tabs.current().connection().id != id;
    };

    Connection unsaved = former; // It keeps the environment and the lock.
    unsaved.id.clear();
    unsaved.name.clear();
    console.window()
        .notices()
        .offer(StoredHistories::tr(
                   "The undo and monitoring history of “%1” stays with its previous settings, "
                   "because the new ones may lead to another ensemble. To see it, connect to %2.")
                   .arg(former.name, fromUtf8(former.route().key())),
               StoredHistories::tr("Open previous settings…"),
               [&console, unsaved] { console.window().askToConnectTo(unsaved); })
        ->until(&console.saved(), &Connections::changed, [hasMoved] { return !hasMoved(); })
        ->until(&tabs, &ConnectionTabs::currentChanged, showsOtherConnection);
}

StoredHistories::StoredHistories(Console& console, zk::ensemble::Dialer& dialer,
                                 zk::health::MonitorService* monitors, Keychain* keychain)
    : console_(console), dialer_(dialer), saved_(console.saved()),
      history_(QFileInfo(console.settings().path()).absolutePath() + QStringLiteral("/history"), keychain,
               zk::lab::exportRecordsFolder()),
      earlier_(console, *this) {
    if (monitors != nullptr)
        monitored_ = std::make_unique<MonitoredEnsembles>(
            *monitors, QFileInfo(console.settings().path()).absolutePath() + QStringLiteral("/health"));

    std::vector<Route> routes;
    for (int row = 0; row < saved_.rowCount(); ++row)
        routes.push_back(saved_.at(row).route());
    earlier_.rename(routes);

    connect(&history_.keys(), &EncryptionKeys::missing, this,
            [this](const Session* session, const QString& message) {
                console_.window()
                    .notices()
                    .offer(
                        message, tr("Try again"), [this] { history_.keys().retry(); }, session)
                    ->until(&history_.keys(), &EncryptionKeys::added);
            });
    connect(&saved_, &Connections::changed, this, &StoredHistories::applySettings);
    connect(&saved_, &Connections::changed, this, [this, before = snapshotOf(saved_)]() mutable {
        for (const Connection& former : std::exchange(before, snapshotOf(saved_)))
            reportHistoryLeftBehind(console_, former);
    });
}

bool StoredHistories::has(const std::string& key) const {
    if (key.empty()) return false;
    if (!QDir(fromUtf8(zk::undo::ChangeHistory(history_.path(), key).folder())).isEmpty()) return true;
    return monitored_ && !QDir(monitored_->directoryOf(key)).isEmpty();
}

void StoredHistories::erase(const std::string& key) {
    if (monitored_) monitored_->moveHistory(key, {});
    KnownFolders::eraseSharedRecords(history_, key);
    history_.post([history = zk::undo::ChangeHistory(history_.path(), key)] { history.erase(); });
}

// If a saved connection turns the history off, that also applies to other connections to the same servers.
void StoredHistories::store(Session& session, const Connection& connection) {
    // The session's target is pinned, but its history belongs to the target as the connection has it.
    const Route entered = connection.route();
    const Route route = zk::client::targetOf(entered.servers()) ? entered : Route(session.options());
    const std::string key = route.key();
    earlier_.rename({route}); // Those of the saved connections were renamed at startup.

    const Connection* own = saved_.find(connection.labelId());
    const Connection* sharing = saved_.sharingServers(connection);
    bool keeps =
        (own == nullptr ? connection : *own).keepHistory && (sharing == nullptr || sharing->keepHistory);
    for (int row = 0; row < saved_.rowCount(); ++row)
        if (!saved_.at(row).keepHistory && saved_.at(row).route().key() == key) keeps = false;

    if (monitored_) monitored_->put(session, dialer_, keeps ? key : std::string());
    if (keeps && Journal::of(session).key().empty()) // The notice needs the tab, which is added next.
        QTimer::singleShot(0, &session, [this, &session] { earlier_.offerShared(session); });
    if (keeps) return storeChanges(session, history_, key);

    Tracking::of(session).stopStoring();
    Drafts::of(session).stopStoring();
    Journal::of(session).stopStoring();
    erase(key);
}

void StoredHistories::store(OpenLab& lab) {
    if (lab.session() == nullptr) return;
    const std::string key = lab.isSaved() ? std::string(kLabKeyPrefix) + lab.place().toStdString() : "";
    if (monitored_) monitored_->put(*lab.session(), lab.dialer(), key);
    if (lab.isSaved()) storeChanges(*lab.session(), history_, key);
}

void StoredHistories::findClients(const std::vector<zk::SessionId>& ids,
                                  std::function<void(OpenDirectory::Clients)> done) {
    if (!monitored_) return done({});
    std::map<std::string, QString> names;
    for (int row = 0; row < saved_.rowCount(); ++row)
        names.emplace(saved_.at(row).route().key(), saved_.at(row).name);
    monitored_->findClients(ids, std::move(names), std::move(done));
}

void StoredHistories::moveLab(const std::string& from, const std::string& to) {
    if (from == to) return;
    if (monitored_)
        monitored_->moveHistory(std::string(kLabKeyPrefix) + from,
                                to.empty() ? to : std::string(kLabKeyPrefix) + to);

    history_.post([home = history_.path(), from, to] {
        const zk::undo::ChangeHistory old(home, std::string(kLabKeyPrefix) + from);
        if (to.empty()) return old.erase();
        (void)zk::undo::moveHistory(old, {home, std::string(kLabKeyPrefix) + to});
    });
}

void StoredHistories::applySettings() {
    for (Browser* browser : console_.window().connections().browsers())
        if (console_.openLabs().ownerOf(browser->session()) == nullptr)
            store(*browser->session(), browser->connection());

    for (int row = 0; row < saved_.rowCount(); ++row) {
        if (saved_.at(row).keepHistory) continue;
        const Route route = saved_.at(row).route();
        erase(route.key());
        if (const std::string shared = earlier_.sharedKeyOf(route); !shared.empty()) erase(shared);
    }
}

void StoredHistories::open() {
    applySettings();
    if (monitored_) monitored_->removeUnused();
    const auto found = guarded(this, [this](const Operation& operation) {
        const QString where = tr("%1: %2").arg(fromUtf8(operation.connection), rootsText(operation.roots));
        reportInterruption(earlier_.currentKeyOf(operation.place), interruptionText(operation, where));
    });
    history_.post([home = history_.path(), found] {
        zk::undo::pruneHistories(home, QDateTime::currentMSecsSinceEpoch());
        const std::vector<Operation> operations = zk::undo::OperationLog::findInterrupted(home);
        if (!operations.empty()) found(*std::ranges::max_element(operations, {}, &Operation::atMs));
    });
    history_.encryptEarlierRecords();
}

// Reports an interrupted operation if its connection is not open. An open connection's tab reports it itself.
void StoredHistories::reportInterruption(const std::string& key, const QString& sentence) {
    const auto isOpen = [this, key] {
        return std::ranges::any_of(console_.sessions().all(),
                                   [&](const auto& each) { return Journal::of(*each).key() == key; });
    };
    if (console_.isClosing() || isOpen()) return;
    // The window shows only one notice at a time, so this notice repeats any problem with the settings.
    console_.window()
        .notices()
        .offer(oneAfterTheOther({console_.settings().problem(), sentence,
                                 tr("Connect to finish or roll back the operation.")}),
               tr("Connect"), [this, key] { connectByKey(key); })
        ->until(&console_.window().connections(), &ConnectionTabs::currentChanged, isOpen);
}

void StoredHistories::connectByKey(const std::string& key) {
    // The key of a host named "lab" looks like a lab's key, so check the saved connections first.
    for (int row = 0; row < saved_.rowCount(); ++row)
        if (saved_.at(row).route().key() == key) return console_.window().connector().open(saved_.at(row));

    if (key.starts_with(kLabKeyPrefix)) {
        console_.openLabs().open(OpenLab::existingAt(key.substr(kLabKeyPrefix.size())));
        return;
    }

    const Route route = Route::fromKey(key);
    Connection unsaved = saved_.recognised(console_.sessions().newConnection(fromUtf8(route.hosts())));
    unsaved.name.clear();
    if (const auto& ssh = route.ssh())
        unsaved.tunnel = {true, fromUtf8(ssh->host), fromUtf8(ssh->user), {}, ssh->port};
    console_.window().askToConnectTo(unsaved);
}

} // namespace viv
