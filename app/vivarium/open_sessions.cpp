#include "vivarium/open_sessions.h"

#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/changes/models/drafts.h"
#include "ui/common/models/shared_file.h"
#include "ui/common/views/notice_bar.h"
#include "ui/connections/views/login.h"
#include "vivarium/console.h"
#include "vivarium/production_check.h"

#include <QDeadlineTimer>

namespace viv {

static const QString kRecentKey = QStringLiteral("recent");
static constexpr int kMaxRecent = 10;
static constexpr std::chrono::seconds kContextTimeout{10};

void OpenSessions::attachTo(ConsoleWindow& window) {
    window_ = &window;
    window.browse().setRecent(console_.settings().file().value(kRecentKey).toStringList());
    connect(&window.connector(), &Connector::ready, this, &OpenSessions::onEntered);
    for (const auto& session : all_)
        if (Login* const login = Login::of(*session)) window.connector().adopt(*login);
}

Connection OpenSessions::newConnection(const QString& hosts) const {
    Connection one;
    one.hosts = hosts;
    one.timeoutSeconds = console_.settings().value(Choice::SessionTimeout).toInt();
    return one;
}

void OpenSessions::onEntered(const zk::client::Options& options, const Connection& connection, Login* login) {
    QStringList recent;
    changeShared(console_.settings().file(), [&] {
        recent = console_.settings().file().value(kRecentKey).toStringList();
        recent.removeAll(connection.hosts);
        recent.prepend(connection.hosts);
        console_.settings().file().setValue(kRecentKey, QStringList(recent.mid(0, kMaxRecent)));
    });
    window_->browse().setRecent(recent);

    Connection named = connection;
    if (named.name.isEmpty()) {
        named.namedAfter.clear();
        const Connection recognised = console_.saved().recognised(named);
        named.name = recognised.name;
        named.namedAfter = recognised.namedAfter;
    }

    // The user may turn off the lock of a production ensemble, but cannot open it as another kind.
    const Care known = console_.saved().careOf(connection);
    const bool hidesProduction =
        known.first == Connection::Kind::Production && connection.kind != known.first;
    connectWithCare(options, named, hidesProduction ? Care() : known, login);
}

void OpenSessions::connectToHosts(const QString& hosts, const std::optional<zk::SaslOptions>& sasl) {
    const Connection connection = console_.saved().recognised(newConnection(hosts));
    if (auto options = optionsOf(connection)) {
        options->sasl = sasl;
        connectWithCare(*options, connection, console_.saved().careOf(connection));
    } else
        window_->say(tr("Cannot connect to “%1”: %2").arg(hosts, fromCore(options.error().sentence())))
            ->until(&window_->connector(), &Connector::ready);
}

// `shown` is the protection that the user knew about. Resolving the host names may reveal that the servers
// belong to a saved connection with stricter settings.
void OpenSessions::connectWithCare(const zk::client::Options& options, const Connection& connection,
                                   Care shown, Login* login) {
    console_.saved().lookUp(connection, [=, this, alive = QPointer(login)] {
        if (console_.isClosing()) return;
        if (console_.saved().careOf(connection) <= shown) return connectTo(options, connection, alive);

        const Connection* known = console_.saved().sharingServers(connection);
        Connection careful = connection;
        careful.raiseProtectionTo(*known);
        zk::client::Options locked = options;
        locked.readOnly = locked.acceptReadOnly = careful.readOnly;
        connectTo(locked, careful, alive);

        window_->notices().say(tr("These servers belong to the saved connection “%1” (%2), so its safety "
                                  "settings also apply here.")
                                   .arg(known->name, kindWord(known->kind).toLower()),
                               window_->session());
    });
}

// Everything in a tab connects with the session's options, so a Docker target is pinned to its engine first.
void OpenSessions::connectTo(const zk::client::Options& options, const Connection& connection, Login* login) {
    const auto target = zk::client::targetOf(options.connect.servers);
    const bool isDocker = target && target->platform == zk::client::Target::Platform::Docker;
    if (!isDocker || !console_.finder()) return openTab(options, connection, login);

    BackgroundTask::run(
        this,
        [finder = console_.finder(), wanted = *target] {
            const QDeadlineTimer deadline(kContextTimeout);
            return finder->pinned(wanted, [&] { return !deadline.hasExpired(); });
        },
        [=, this, alive = QPointer(login)](const zk::client::Target& pinned) {
            zk::client::Options onEngine = options;
            onEngine.connect.servers.front().host = toString(pinned);
            if (!console_.isClosing()) openTab(onEngine, connection, alive);
        });
}

void OpenSessions::openTab(const zk::client::Options& options, const Connection& connection, Login* login) {
    Session* const session = add(std::make_unique<Session>(dialer_, options));
    if (login != nullptr) login->attach(*session);
    console_.histories().store(*session, connection);
    window_->browse().addSession(session, connection);
    new ProductionCheck(console_, *session);
    Q_EMIT opened(session, connection);
}

void OpenSessions::close(Session* session) {
    Drafts::of(*session).flush();
    window_->connections().remove(session);
    if (console_.monitored()) console_.monitored()->remove(session);
    std::erase_if(all_, [session](const auto& each) { return each.get() == session; });
}

void OpenSessions::closeAll() {
    while (!all_.empty())
        close(all_.back().get());
}

std::set<zk::SessionId> OpenSessions::ids() const {
    std::set<zk::SessionId> found;
    for (const auto& tab : all_) {
        found.insert(tab->status().session);
        for (const Session* further : tab->findChildren<Session*>())
            found.insert(further->status().session);
        if (const EnsembleHealth* monitor = console_.healthOf(tab.get()))
            for (const zk::health::SessionInfo& each : *monitor->report()->sessions)
                if (each.isMonitor) found.insert(each.id);
    }
    found.erase(0);
    return found;
}

std::vector<ClassroomModel::Remote> OpenSessions::remotes() const {
    std::vector<ClassroomModel::Remote> found;
    if (console_.monitored() == nullptr) return found;
    for (const auto& session : all_) {
        const QString title = window_->connections().titleOf(session.get()); // Empty while the tab closes.
        if (zk::client::targetOf(session->options().connect.servers)) continue;
        if (!title.isEmpty() && !session->options().tunnel &&
            console_.openLabs().of(session.get()) == nullptr)
            found.push_back({title, session.get()});
    }
    return found;
}

} // namespace viv
