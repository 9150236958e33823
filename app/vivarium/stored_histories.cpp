#include "vivarium/stored_histories.h"

#include "client/target.h"
#include "ui/bridge/text.h"
#include "ui/browser/views/browser.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/changes/models/drafts.h"
#include "ui/changes/models/history_keys.h"
#include "ui/changes/models/journal.h"
#include "ui/common/views/notice_bar.h"
#include "undo/history_copy.h"
#include "vivarium/console.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>
#include <QTimer>
#include <algorithm>
#include <utility>
#include <vector>

namespace viv {

static constexpr std::string_view kLabKeyPrefix = "lab:";

static void storeChanges(Session& session, HistoryFolder& folder, const std::string& key) {
    Drafts::of(session).storeIn(folder, key);
    Journal::of(session).storeIn(folder, key);
}

// Returns options that hold only the servers and the tunnel. They are empty if the hosts are invalid.
static zk::client::Options routeOf(const Connection& connection) {
    zk::client::Options route;
    const auto hosts = zk::client::parseServers(connection.hosts.toStdString());
    if (!hosts) return route;

    route.connect = *hosts;
    if (connection.tunnel.on) {
        route.tunnel.emplace();
        route.tunnel->host = connection.tunnel.host.toStdString();
        route.tunnel->port = std::uint16_t(connection.tunnel.port);
        route.tunnel->user = connection.tunnel.user.toStdString();
    }
    return route;
}

static std::vector<zk::client::Options> routesOf(const Connections& saved) {
    std::vector<zk::client::Options> routes;
    for (int row = 0; row < saved.rowCount(); ++row)
        routes.push_back(routeOf(saved.at(row)));
    return routes;
}

static std::vector<Connection> snapshotOf(const Connections& saved) {
    std::vector<Connection> all;
    for (int row = 0; row < saved.rowCount(); ++row)
        all.push_back(saved.at(row));
    return all;
}

static bool hasHistory(StoredHistories& histories, const std::string& key) {
    if (key.empty()) return false;
    if (!QDir(fromUtf8(zk::undo::ChangeHistory(histories.folder().path(), key).folder())).isEmpty())
        return true;
    return histories.monitored() != nullptr && !QDir(histories.monitored()->directoryOf(key)).isEmpty();
}

static HistoryKeys keysOf(Console& console, StoredHistories& histories) {
    return {console.settings().file(),
            [&histories](const std::string& key) { return hasHistory(histories, key); }};
}

// Shows a notice if a saved connection has been edited, and no longer leads to the history of `former`.
// The history does not follow it: ZooKeeper has no cluster ID, and a restored backup even has the same zxids,
// so nothing proves that an undo would reach the same ensemble.
static void reportHistoryLeftBehind(Console& console, const Connection& former) {
    const auto hasMoved = [&console, former] {
        const Connection* const now = console.saved().find(former.id);
        return now != nullptr && routeKeyOf(routeOf(*now)) != routeKeyOf(routeOf(former));
    };
    if (!hasMoved()) return;
    StoredHistories& histories = console.histories();
    if (!hasHistory(histories, keysOf(console, histories).keyOf(routeOf(former)))) return;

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
                   .arg(former.name, fromUtf8(routeKeyOf(routeOf(former)))),
               StoredHistories::tr("Open previous settings…"),
               [&console, unsaved] { console.window().askToConnectTo(unsaved); })
        ->until(&console.saved(), &Connections::changed, [hasMoved] { return !hasMoved(); })
        ->until(&tabs, &ConnectionTabs::currentChanged, showsOtherConnection);
}

// Adds the changes, drafts and operation logs of a shared history to the session's own. The original stays,
// because the other routes may need it too.
static void copySharedHistory(Console& console, Session& session, const std::string& sharedKey) {
    const std::string key = Journal::of(session).key();
    if (key.empty()) return;
    if (Drafts::of(session).rowCount() > 0) {
        console.window().notices().say(
            StoredHistories::tr("The earlier history could replace your unsaved edits. Save or discard them, "
                                "and reopen the connection."),
            &session);
        return;
    }

    const auto copied = guarded(&session, [&console, &session, key](const std::error_code& error) {
        if (error) {
            console.window().notices().say(
                StoredHistories::tr(
                    "Cannot copy the earlier history: %1. Reopen the connection to try again.")
                    .arg(QString::fromLocal8Bit(error.message().c_str())),
                &session);
            return;
        }
        if (Journal::of(session).key() != key) return;

        keysOf(console, console.histories()).markSharedCopied(session.options());
        Drafts::of(session).stopStoring();
        Journal::of(session).stopStoring();
        storeChanges(session, console.histories().folder(), key);
    });

    HistoryFolder& folder = console.histories().folder();
    const zk::undo::ChangeHistory from(folder.path(), sharedKey), to(folder.path(), key);
    folder.post([from, to, copied] { copied(zk::undo::copyHistory(from, to)); });
}

// Offers a history that an earlier release stored for several routes. Only the user knows whose it is.
static void offerSharedHistory(Console& console, Session& session) {
    const HistoryKeys keys = keysOf(console, console.histories());
    const std::string sharedKey = keys.sharedKeyOf(session.options());
    if (sharedKey.empty() || keys.isSharedCopied(session.options())) return;
    const zk::undo::ChangeHistory shared(console.histories().folder().path(), sharedKey);
    if (QDir(fromUtf8(shared.folder())).isEmpty()) return;

    console.window().notices().offer(
        StoredHistories::tr("An earlier version stored one undo history, with any unsaved edits, for all "
                            "connections to %1. It may include changes to another ensemble.")
            .arg(fromUtf8(sharedKey)),
        StoredHistories::tr("Open history here"),
        [&console, sharedKey, alive = QPointer(&session)] {
            if (alive) copySharedHistory(console, *alive, sharedKey);
        },
        &session);
}

StoredHistories::StoredHistories(Console& console, zk::ensemble::Dialer& dialer,
                                 zk::health::MonitorService* monitors, Keychain* keychain)
    : console_(console), dialer_(dialer), saved_(console.saved()),
      history_(QFileInfo(console.settings().path()).absolutePath() + QStringLiteral("/history"), keychain) {
    if (monitors != nullptr)
        monitored_ = std::make_unique<MonitoredEnsembles>(
            *monitors, QFileInfo(console.settings().path()).absolutePath() + QStringLiteral("/health"));
    keysOf(console_, *this).assignEarlierHistories(routesOf(saved_));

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

void StoredHistories::erase(const std::string& key) {
    if (monitored_) monitored_->moveHistory(key, {});
    history_.post([history = zk::undo::ChangeHistory(history_.path(), key)] { history.erase(); });
}

// If a saved connection turns the history off, that also applies to other connections to the same servers.
void StoredHistories::store(Session& session, const Connection& connection) {
    HistoryKeys keys = keysOf(console_, *this);
    keys.assignEarlierHistories({session.options()}); // The saved connections have had theirs since startup.
    // The session's target is pinned, but its history belongs to the target as the connection has it.
    const zk::client::Options entered = routeOf(connection);
    const std::string key =
        keys.keyOf(zk::client::targetOf(entered.connect.servers) ? entered : session.options());

    const Connection* own = saved_.find(connection.labelId());
    const Connection* sharing = saved_.sharingServers(connection);
    bool keeps =
        (own == nullptr ? connection : *own).keepHistory && (sharing == nullptr || sharing->keepHistory);
    for (int row = 0; row < saved_.rowCount(); ++row)
        if (!saved_.at(row).keepHistory && keys.keyOf(routeOf(saved_.at(row))) == key) keeps = false;

    if (monitored_) monitored_->put(session, dialer_, keeps ? key : std::string());
    if (keeps && Journal::of(session).key().empty()) // The notice needs the tab, which is added next.
        QTimer::singleShot(0, &session, [this, &session] { offerSharedHistory(console_, session); });
    if (keeps) return storeChanges(session, history_, key);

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
    const HistoryKeys keys = keysOf(console_, *this);
    std::map<std::string, QString> names;
    for (int row = 0; row < saved_.rowCount(); ++row)
        names.emplace(keys.keyOf(routeOf(saved_.at(row))), saved_.at(row).name);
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

    const HistoryKeys keys = keysOf(console_, *this);
    for (int row = 0; row < saved_.rowCount(); ++row) {
        if (saved_.at(row).keepHistory) continue;
        const zk::client::Options route = routeOf(saved_.at(row));
        erase(keys.keyOf(route));
        if (const std::string shared = keys.sharedKeyOf(route); !shared.empty()) erase(shared);
    }
}

void StoredHistories::open() {
    applySettings();
    if (monitored_) monitored_->removeUnused();
    const auto found = guarded(this, [this](const Operation& operation) {
        const QString where = tr("%1: %2").arg(fromUtf8(operation.connection), rootsText(operation.roots));
        reportInterruption(operation.place, interruptionText(operation, where));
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
    const HistoryKeys keys = keysOf(console_, *this);

    // The key of a host named "lab" looks like a lab's key, so check the saved connections first.
    for (int row = 0; row < saved_.rowCount(); ++row)
        if (keys.keyOf(routeOf(saved_.at(row))) == key)
            return console_.window().connector().open(saved_.at(row));

    if (key.starts_with(kLabKeyPrefix)) {
        console_.openLabs().open(OpenLab::existingAt(key.substr(kLabKeyPrefix.size())));
        return;
    }

    static const QRegularExpression kRoute(QStringLiteral(
        R"(^(?<hosts>.*?)(?: (?:via|through (?<user>.*)@|through) ?(?<ssh>\S+)(?: port (?<port>\d+))?)?$)"));
    const QRegularExpressionMatch route = kRoute.match(fromUtf8(keys.routeOf(key)));

    Connection unsaved = saved_.recognised(console_.sessions().newConnection(route.captured(u"hosts")));
    unsaved.name.clear();
    unsaved.tunnel.host = route.captured(u"ssh");
    unsaved.tunnel.user = route.captured(u"user");
    unsaved.tunnel.port = route.captured(u"port").toInt();
    unsaved.tunnel.on = !unsaved.tunnel.host.isEmpty();
    console_.window().askToConnectTo(unsaved);
}

} // namespace viv
