// The console's part of the undo and health histories. It decides where each connection's are stored, and
// reports interrupted operations at startup. It asks for confirmation if closing would discard the only copy
// of deleted or overwritten data.
#include "vivarium/console.h"

#include "vivarium/lab_desk.h"

#include "client/target.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/journal.h"
#include "ui/common/views/notice_bar.h"
#include "ui/connections/views/connection_tabs.h"
#include "ui/operate/models/monitored_ensembles.h"
#include "ui/tree/views/browser.h"

#include <algorithm>

namespace viv {
namespace {

constexpr std::string_view kLabKeyPrefix = "lab:";

// Returns an empty string if the connection's hosts are invalid.
std::string historyKeyOf(const Connection& connection) {
    const auto hosts = zk::client::parseServers(connection.hosts.toStdString());
    if (!hosts) return {};
    return zk::undo::historyKey(*hosts,
                                connection.tunnel.on ? connection.tunnel.host.toStdString() : std::string());
}

void eraseHistory(HistoryFolder& folder, MonitoredEnsembles* monitored, const std::string& key) {
    if (monitored != nullptr) monitored->moveHistory(key, {});
    folder.post([history = zk::undo::ChangeHistory(folder.path(), key)] { history.erase(); });
}

QString historyLossWarning(const QString& connections, int changes) {
    return Console::tr("The undo history of %1 is not saved on disk. If you close now, you can no longer "
                       "restore the data that %Ln changes deleted or overwrote.",
                       nullptr, changes)
        .arg(connections);
}

} // namespace

// If a saved connection turns the history off, that also applies to other connections to the same servers.
void Console::storeHistory(Session& session, const Connection& connection) {
    const zk::client::Options& options = session.options();
    const std::string key =
        zk::undo::historyKey(options.connect, options.tunnel ? options.tunnel->host : std::string());
    const int own = saved_.rowOf(connection.name);
    const Connection* sharing = saved_.sharingServers(connection);
    bool keeps =
        (own < 0 ? connection : saved_.at(own)).keepHistory && (sharing == nullptr || sharing->keepHistory);
    for (int row = 0; row < saved_.rowCount(); ++row)
        if (!saved_.at(row).keepHistory && historyKeyOf(saved_.at(row)) == key) keeps = false;
    if (monitored_) monitored_->put(session, dialer_, keeps ? key : std::string());
    if (keeps) return Journal::of(session).storeIn(history_, key);
    Journal::of(session).stopStoring();
    eraseHistory(history_, monitored(), key);
}

void Console::storeHistory(OpenLab& lab) {
    if (lab.session() == nullptr) return;
    const std::string key = lab.isKept() ? std::string(kLabKeyPrefix) + lab.place().toStdString() : "";
    if (monitored_) monitored_->put(*lab.session(), lab.dialer(), key);
    if (lab.isKept()) Journal::of(*lab.session()).storeIn(history_, key);
}

void Console::findClients(const std::vector<zk::SessionId>& ids,
                          std::function<void(OpenDirectory::Clients)> done) {
    if (!monitored_) return done({});
    std::map<std::string, QString> names;
    for (int row = 0; row < saved_.rowCount(); ++row)
        names.emplace(historyKeyOf(saved_.at(row)), saved_.at(row).name);
    monitored_->findClients(ids, std::move(names), std::move(done));
}

void Console::moveLabHistory(const std::string& from, const std::string& to) {
    if (from == to) return;
    if (monitored_)
        monitored_->moveHistory(std::string(kLabKeyPrefix) + from,
                                to.empty() ? to : std::string(kLabKeyPrefix) + to);
    history_.post([home = history_.path(), from, to] {
        const zk::undo::ChangeHistory old(home, std::string(kLabKeyPrefix) + from);
        if (!to.empty()) {
            const zk::undo::ChangeHistory renamed(home, std::string(kLabKeyPrefix) + to);
            for (const zk::undo::Change& change : old.load())
                if (!renamed.save(change)) return;
        }
        old.erase();
    });
}

void Console::applyHistorySettings() {
    for (Browser* browser : window_->connections().browsers())
        if (std::ranges::find(open_, browser->session(), &OpenLab::session) == open_.end())
            storeHistory(*browser->session(), browser->connection());
    for (int row = 0; row < saved_.rowCount(); ++row)
        if (!saved_.at(row).keepHistory) eraseHistory(history_, monitored(), historyKeyOf(saved_.at(row)));
}

void Console::openHistoryFolder() {
    applyHistorySettings();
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
}

// Reports an interrupted operation if its connection is not open. An open connection's tab reports it itself.
void Console::reportInterruption(const std::string& key, const QString& sentence) {
    const auto isOpen = [this, key] {
        return std::ranges::any_of(sessions_,
                                   [&](const auto& each) { return Journal::of(*each).key() == key; });
    };
    if (closing_ || isOpen()) return;
    // The window shows only one notice at a time, so this notice repeats any problem with the settings.
    window_->notices()
        .offer(oneAfterTheOther(
                   {settings_.problem(), sentence, tr("Connect to finish or roll back the operation.")}),
               tr("Connect"), [this, key] { connectByKey(key); })
        ->until(&window_->connections(), &ConnectionTabs::currentChanged, isOpen);
}

void Console::connectByKey(const std::string& key) {
    // The key of a host named "lab" looks like a lab's key, so check the saved connections first.
    for (int row = 0; row < saved_.rowCount(); ++row)
        if (historyKeyOf(saved_.at(row)) == key) return window_->connector().open(saved_.at(row));
    if (key.starts_with(kLabKeyPrefix)) {
        const std::string place = key.substr(kLabKeyPrefix.size());
        zk::ensemble::LabOptions lab;
        (place.find('/') == std::string::npos ? lab.name : lab.directory) = place;
        lab.mustExist = true;
        return void(openLab(lab));
    }
    const QString separator = QStringLiteral(" via ");
    Connection unsaved = saved_.recognised(newConnection(fromUtf8(key).section(separator, 0, 0)));
    unsaved.name.clear();
    unsaved.tunnel.host = fromUtf8(key).section(separator, 1);
    unsaved.tunnel.on = !unsaved.tunnel.host.isEmpty();
    window_->askToConnectTo(unsaved);
}

void Console::closeTab(Session* session) {
    const auto closeNow = [this, session] {
        const auto at = std::ranges::find(open_, session, &OpenLab::session);
        OpenLab* const lab = at == open_.end() ? nullptr : at->get();
        closeSession(session);
        if (lab != nullptr) labs_->offerToClose(*lab);
    };
    const int copies = Journal::of(*session).onlyCopies();
    if (copies == 0) return closeNow();
    window_->notices().offer(historyLossWarning(session->name(), copies), tr("Close and discard the history"),
                             closeNow, session);
}

void Console::quitUnlessHistoryIsLost() {
    const auto quit = [this] { window_->confirmQuit([this] { askToClose(); }); };
    QStringList names;
    int copies = 0;
    for (const auto& each : sessions_) {
        const OpenLab* const owner = labOf(each.get());
        const int own = Journal::of(*each).onlyCopies();
        // A temporary lab loses all of its data anyway, and has its own warning.
        if (own == 0 || (owner != nullptr && owner->session() == each.get() && !owner->isKept())) continue;
        names += each->name();
        copies += own;
    }
    if (copies == 0) return quit();
    window_->notices().offer(historyLossWarning(listed(names), copies), tr("Quit and discard the history"),
                             quit);
}

} // namespace viv
