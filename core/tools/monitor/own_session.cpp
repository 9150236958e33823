#include "monitor/own_session.h"

#include "net/clock.h"

#include <algorithm>

namespace zk::monitor {

namespace {

using enum health::Timing::Request;

constexpr Duration kCloseTimeout = std::chrono::seconds(1);
constexpr Duration kFirstReopenDelay = std::chrono::milliseconds(250),
                   kLongestReopenDelay = std::chrono::minutes(1);

} // namespace

void ClosingSessions::close(std::unique_ptr<net::Transport> transport, Duration handshakeWait) {
    if (!transport || !transport->handshake()) return;

    const auto entry = transports_.insert(transports_.end(), std::move(transport));
    const auto closed = [this, entry] {
        transports_.erase(entry);
        if (transports_.empty() && emptied_) std::exchange(emptied_, nullptr)();
    };
    (*entry)->awaitHandshake(handshakeWait, [entry, closed] { (*entry)->close(kCloseTimeout, closed); });
}

void ClosingSessions::whenEmpty(std::function<void()> done) {
    if (transports_.empty()) return done();
    emptied_ = std::move(done);
}

// Returns a callback that runs `work` in a later turn, unless the transport has been closed by then. A
// transport must not be used or destroyed in its own callbacks.
template <class Work>
auto OwnSession::deferred(Work work) {
    return [loop = &access_.loop(), alive = std::weak_ptr(alive_), work](const auto&... values) {
        loop->post([alive, work, values...] {
            if (!alive.expired()) work(values...);
        });
    };
}

OwnSession::OwnSession(Access& access, ClosingSessions& closing, std::chrono::seconds timeout, Events events,
                       std::optional<client::Address> member)
    : access_(access), closing_(closing), timeout_(timeout), events_(std::move(events)),
      member_(std::move(member)), reopenDelay_(kFirstReopenDelay), reopen_(access.loop()) {
    open();
}

OwnSession::~OwnSession() {
    close();
}

void OwnSession::open() {
    client::Options options = access_.connection();
    survey_ = std::make_unique<health::Survey>(std::exchange(options.connect.chroot, {}));
    if (member_) options.connect.servers = {*member_};
    if (member_ && access_.isTarget()) {
        options.tunnel.emplace(); // A transport uses the route for a single pod only if it has a tunnel.
        if (options.sasl) options.sasl->canonicalizeHost = false;
    }

    options.sessionTimeout = timeout_;
    // Read-only servers are not accepted. Apache keeps counting each connection whose session it then
    // refuses, so the retries would exhaust maxClientCnxns.
    options.acceptReadOnly = false;
    options.readOnly = true;
    options.expiresByItself = true; // Servers that lost their data would refuse the old session for ever.
    alive_ = std::make_shared<bool>(true);
    transport_ = std::make_unique<net::Transport>(
        access_.loop(), std::move(options),
        deferred([this](const client::Status& status) { statusChanged(status); }),
        [route = access_.sessionRoute()](net::Loop&, const TunnelOptions&,
                                         const std::vector<client::Address>&) { return route; },
        access_.mayDial);
}

void OwnSession::close() {
    alive_.reset();
    survey_.reset();
    watching_ = false;
    surveyState_ = SurveyState::Idle;
    server_.reset();
    serverId_.reset();
    syncSentAt_.reset();
    closing_.close(std::move(transport_), access_.handshakeWait);
}

void OwnSession::statusChanged(const client::Status& status) {
    server_ = status.server;
    if (server_) {
        if (std::exchange(id_, status.session) == status.session) return readConfiguration();

        if (access_.sessionOpened) access_.sessionOpened(id_);
        creator_ = *server_;
        if (const auto& handshake = transport_->handshake(); handshake && handshake->receivedAt)
            events_.timed({OpenSession, handshake->server, *handshake->receivedAt - handshake->sentAt});
        return readConfiguration();
    }

    if (surveyState_ == SurveyState::Running) surveyState_ = SurveyState::Interrupted;
    serverList_.clear();
    serverId_.reset();
    creator_ = {}; // Behind a load balancer, the same address may lead to another server next time.
    if (status.state == client::SessionState::Connecting) {
        if (status.failedAttempts < (member_ ? 1 : access_.connection().connect.servers.size())) return;
    } else {
        close();
        if (status.state == client::SessionState::AuthFailed) {
            hasWorked_ = false;
            authProblem_ = status.authProblem;
        } else {
            reopen_.at(net::now() + reopenDelay_, [this] { open(); });
            reopenDelay_ = std::min(2 * reopenDelay_, kLongestReopenDelay);
        }
    }

    if (!hasWorked_) problem_ = status.lastError;
    const auto notify = events_.unavailable;
    notify();
}

// The znode is read after every connection, because a restart with another zoo.cfg triggers no watch.
void OwnSession::readConfiguration() {
    client::Watcher watcher;
    if (!watching_ && !member_)
        watcher = deferred([this](const client::WatchEvent&) {
            watching_ = false;
            readConfiguration();
        });
    transport_->use([&](client::Client& client) {
        client.getData(std::string(jute::kZooKeeperDialect.configPath), watcher,
                       deferred([this](const Result<client::Data>& data) {
                           watching_ = watching_ || data.has_value();
                           configurationRead(data, jute::kZooKeeperDialect);
                       }));
    });
}

void OwnSession::configurationRead(const Result<client::Data>& data, const jute::Dialect& dialect) {
    const auto failedWith = [&](jute::ErrorCode code) { return !data && client::is(data.error(), code); };
    if (failedWith(jute::ErrorCode::NoNode) && dialect.configPath != jute::kKeeperDialect.configPath)
        return transport_->use([this](client::Client& client) {
            client.getData(std::string(jute::kKeeperDialect.configPath), {},
                           deferred([this](const Result<client::Data>& next) {
                               configurationRead(next, jute::kKeeperDialect);
                           }));
        });

    // After other errors, the status changes and the znode is read again.
    const bool isFinal = data || failedWith(jute::ErrorCode::NoNode) || failedWith(jute::ErrorCode::NoAuth);
    if (!server_ || !isFinal) return;

    if (!firstZxid_) firstZxid_ = status().lastZxid;
    hasWorked_ = true;
    problem_ = {};
    reopenDelay_ = kFirstReopenDelay;

    const auto lines = health::parseSettings(data ? data->bytes.value_or("") : "");
    // The top byte of a session's ID is the ID of the server that created it.
    const auto serverId = static_cast<Sid>(static_cast<std::uint64_t>(id_) >> 56);
    if (data && dialect.membersHaveOwnServerLists) {
        serverList_ = lines;
        serverList_["serverId"] = std::to_string(serverId);
    }

    serverId_ = dialect.sessionIdNamesServer && *server_ == creator_ ? std::optional(serverId) : std::nullopt;
    const client::Address source = *server_;
    const auto notify = events_.connected;
    notify(health::configuredServers(lines), source, serverId_);
}

void OwnSession::sync() {
    if (!server_ || syncSentAt_) return;
    syncSentAt_ = net::now();
    const auto ended = deferred([this, server = server_.value()](const Result<void>& result) {
        const Duration took = net::now() - std::exchange(syncSentAt_, std::nullopt).value();
        if (result) events_.timed({Sync, server, took});
    });
    transport_->use([&](client::Client& client) { client.sync("/", ended); });
}

std::optional<health::Timing> OwnSession::waitingRequest() const {
    if (server_ && syncSentAt_) return health::Timing{Sync, *server_, net::now() - *syncSentAt_, false};
    if (!transport_ || status().session != 0) return std::nullopt;

    const auto& handshake = transport_->handshake();
    if (!handshake || handshake->receivedAt) return std::nullopt;
    return health::Timing{OpenSession, handshake->server, net::now() - handshake->sentAt, false};
}

std::optional<client::Address> OwnSession::connectedSince(Instant time) const {
    if (!transport_) return std::nullopt;
    const auto& handshake = transport_->handshake();
    return handshake && handshake->sentAt <= time ? std::optional(handshake->server) : std::nullopt;
}

void OwnSession::survey(const std::vector<std::string>& paths) {
    if (!server_ || surveyState_ != SurveyState::Idle) return;
    surveyState_ = SurveyState::Running;
    survey_->include(paths);
    // A lost connection fails the requests first and changes the status afterwards. The second deferral lets
    // statusChanged() run first, so that the incomplete result is dropped.
    const auto ended = deferred([this](const std::vector<health::ZnodeSize>& znodes) {
        const bool isComplete = std::exchange(surveyState_, SurveyState::Idle) == SurveyState::Running;
        if (!isComplete) return;

        coverage_ = survey_->coverage();
        const auto notify = events_.surveyed;
        notify(znodes);
    });
    transport_->use([&](client::Client& client) { survey_->run(client, net::now(), deferred(ended)); });
}

} // namespace zk::monitor
