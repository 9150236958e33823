#include "ui/operate/models/member_change.h"

#include "ui/bridge/error_text.h"
#include "ui/bridge/guarded.h"
#include "ui/bridge/text.h"
#include "ui/labs/models/open_lab.h"

#include <algorithm>
#include <utility>

namespace viv {
namespace {

// A read fails if the connection is lost, which happens when the leader changes.
constexpr int kConfigurationReadAttempts = 5;

std::optional<zk::ensemble::MemberStates::State> previewStateOf(zk::health::State polled) {
    using State = zk::ensemble::MemberStates::State;
    if (polled == zk::health::State::Unknown) return std::nullopt;
    if (polled == zk::health::State::NotServing || polled == zk::health::State::Standalone)
        return State::Unsynchronised;
    return zk::health::isServing(polled) ? State::Serving : State::Down;
}

// Returns the state of server `sid`, given the server that responds at its address.
std::optional<zk::ensemble::MemberStates::State> joinerStateOf(const zk::health::Member& found, zk::Sid sid) {
    using State = zk::ensemble::MemberStates::State;
    const auto state = previewStateOf(found.state);
    if (state != State::Serving) return state;

    if (found.id && found.id != sid) return State::OtherServer;
    if (found.state == zk::health::State::Leading) return State::Unsynchronised; // It leads another ensemble.
    return found.id ? State::Serving : State::Unidentified;
}

} // namespace

MemberChange::MemberChange(EnsembleHealth& health, QObject* parent)
    : QObject(parent), health_(health), isLab_(health.lab() != nullptr) {
    connect(&health, &EnsembleHealth::updated, this, &MemberChange::update);
    connect(&health.session(), &Session::lockChanged, this, &MemberChange::changed);
    connect(&health.session(), &Session::statusChanged, this, &MemberChange::changed);
    connect(&health.session(), &Session::identified, this, [this] {
        if (!std::exchange(needsAuthentication_, false)) return;
        failure_.clear();
        if (!current_) load();
        Q_EMIT changed();
    });
    if (isLab_) connect(health.lab(), &OpenLab::changed, this, &MemberChange::loadLab);
}

const zk::config::Members& MemberChange::members() const {
    static const zk::config::Members none;
    return current_ ? current_->members : none;
}

std::optional<zk::Sid> MemberChange::firstServerDown() const {
    const zk::ensemble::MemberStates known = states();
    for (const auto& [sid, state] : known.servers)
        if (state == zk::ensemble::MemberStates::State::Down && servers_.contains(sid)) return sid;
    return std::nullopt;
}

void MemberChange::load() {
    if (isLab_) return loadLab();
    read(kConfigurationReadAttempts, [this](zk::Result<zk::ensemble::Configuration> configuration) {
        receiveConfiguration(std::move(configuration));
    });
}

void MemberChange::loadLab() {
    if (applying_ || health_.lab() == nullptr) return;

    zk::ensemble::Configuration configuration;
    std::map<zk::Sid, zk::config::Server> all;
    for (const zk::ensemble::ServerView& server : health_.lab()->servers().servers()) {
        all[server.sid] = {server.sid,
                           {server.host, server.quorumPort},
                           {server.host, server.electionPort},
                           server.observer ? zk::config::Role::Observer : zk::config::Role::Participant,
                           zk::config::Endpoint{server.host, server.clientPort}};
        if (server.isMember) configuration.members.servers[server.sid] = all[server.sid];
        if (server.group) configuration.members.groups[server.sid] = *server.group;
    }

    const bool differs = all != servers_;
    current_ = std::move(configuration);
    servers_ = std::move(all);
    if (differs) Q_EMIT loaded();
    update();
}

void MemberChange::read(int attemptsLeft, std::function<void(zk::Result<zk::ensemble::Configuration>)> done) {
    const auto received = guarded(
        this, [this, attemptsLeft, done = std::move(done)](zk::Result<zk::ensemble::Configuration> result) {
            if (!result && attemptsLeft > 1 &&
                zk::client::is(result.error(), zk::jute::ErrorCode::ConnectionLoss))
                return read(attemptsLeft - 1, done);
            done(std::move(result));
        });
    health_.session().use(
        [received](zk::client::Client& client) { zk::ensemble::readConfiguration(client, received); });
}

void MemberChange::receiveConfiguration(zk::Result<zk::ensemble::Configuration> configuration) {
    if (configuration) {
        current_ = std::move(*configuration);
        servers_ = current_->members.servers;
        Q_EMIT loaded();
        return update();
    }

    const zk::Error& error = configuration.error();
    current_.reset();
    preview_.reset();
    needsAuthentication_ = zk::client::is(error, zk::jute::ErrorCode::NoAuth);
    invalid_ =
        zk::client::is(error, zk::jute::ErrorCode::NoNode)
            ? tr("This server has no /zookeeper/config. Changing the members requires ZooKeeper 3.5 or "
                 "later.")
            : tr("Cannot read /zookeeper/config: %1").arg(fromCore(error.sentence()));
    Q_EMIT changed();
}

void MemberChange::setEdit(const Edit& edit) {
    if (applying_ || (edit.kind == edit_.kind && edit.server == edit_.server)) return;
    edit_ = edit;
    if (!needsAuthentication_) failure_.clear();
    update();
}

void MemberChange::checkJoiner(const std::optional<zk::client::Address>& address) {
    joinerMonitor_.reset();
    joiner_ = {};
    const int generation = ++joinerGeneration_;
    if (!address) return update();

    // The monitor learns the server's ID from a session. No password is sent, because any program may be
    // there.
    zk::health::MonitorOptions options = health_.options();
    options.connection.connect.servers = options.addedMembers = {*address};
    options.connection.identities.clear();
    options.connection.sasl.reset();
    options.membership.reset();
    options.adminPort.reset();
    options.survey = false;
    options.interval = std::chrono::seconds(1);

    const auto take = [this, generation,
                       address = *address](const std::shared_ptr<const zk::health::Report>& report) {
        if (generation != joinerGeneration_) return;
        const auto found = std::ranges::find(report->members, address, &zk::health::Member::address);
        joiner_ = found != report->members.end() ? *found : zk::health::Member();
        update();
    };
    joinerMonitor_ = health_.service().start(std::move(options), guarded(this, take));
    update();
}

bool MemberChange::isJoinerReady() const {
    return joinerStateOf(joiner_, edit_.server.sid) == zk::ensemble::MemberStates::State::Serving;
}

QString MemberChange::joinerSettings(std::uint16_t securePort) const {
    if (!current_ || !preview_) return {};
    return fromUtf8(zk::ensemble::joinerSettings(*current_, edit_.server, securePort));
}

zk::ensemble::MemberStates MemberChange::labStates() const {
    using State = zk::ensemble::MemberStates::State;
    zk::ensemble::MemberStates states{.isLab = true};
    if (health_.lab() == nullptr) return states;

    bool running = false;
    for (const zk::ensemble::ServerView& server : health_.lab()->servers().servers()) {
        if (server.inferred) continue;
        running = running || zk::ensemble::isRunning(server.state);
        State& state = states.servers[server.sid];
        if (!zk::ensemble::isRunning(server.state))
            state = State::Down;
        else if (server.serving && zk::ensemble::isAwake(server.state))
            state = State::Serving;
        else
            state = State::Unsynchronised;
        if (server.state == zk::trace::ServerState::Leading) states.leader = server.sid;
    }

    if (edit_.kind == Edit::Kind::Add)
        states.servers[edit_.server.sid] = running ? State::Serving : State::Down;
    return states;
}

zk::ensemble::MemberStates MemberChange::states() const {
    if (isLab_) return labStates();
    zk::ensemble::MemberStates states;
    for (const zk::health::Member& member : health_.report()->members) {
        const auto state = previewStateOf(member.state);
        if (!member.id || member.outsider || !state) continue;
        states.servers[*member.id] = *state;
        if (member.state == zk::health::State::Leading) states.leader = member.id;
    }

    const auto joiner = joinerStateOf(joiner_, edit_.server.sid);
    states.otherId = joiner_.id.value_or(0);
    if (joiner && !members().servers.contains(edit_.server.sid)) states.servers[edit_.server.sid] = *joiner;
    return states;
}

void MemberChange::update() {
    if (!current_ || applying_) return;
    const zk::config::Members& before = current_->members;
    auto preview = zk::ensemble::previewQuorum(before, edit_.appliedTo(before), states());
    if (preview && !isLab_) {
        if (auto request = zk::ensemble::requestFor(*current_, edit_))
            request_ = std::move(*request);
        else
            preview = request.error();
    }
    invalid_ = preview ? QString() : fromCore(preview.error().sentence());
    preview_ = preview ? std::optional(std::move(*preview)) : std::nullopt;
    Q_EMIT changed();
}

// Fails if no change can be sent at the moment.
zk::Result<void> MemberChange::checkAvailable() const {
    // A lab changes its members itself, so only the lock of its tab matters.
    const std::optional<Obstacle> obstacle = health_.session().whyNot(Need::Write);
    if (obstacle && (!isLab_ || health_.session().readOnly())) return translatedError(obstacle->text());
    if (!isLab_) return {};

    const OpenLab* lab = health_.lab();
    if (lab != nullptr && lab->ensemble() != nullptr && !lab->isClosed()) return {};
    return translatedError(tr("The lab has been closed."));
}

QString MemberChange::problem() const {
    if (applying_) return {};
    const QString now = invalid_.isEmpty() ? errorText(checkAvailable()) : invalid_;
    return oneAfterTheOther({failure_, now});
}

bool MemberChange::canApply() const {
    return preview_ && !applying_ && checkAvailable();
}

void MemberChange::apply() {
    if (!canApply()) return;

    applying_ = true;
    needsAuthentication_ = false;
    failure_.clear();
    Q_EMIT changed();
    if (isLab_) return applyToLab();

    const auto done = guarded(this, [this](const zk::Result<zk::ensemble::Configuration>& result) {
        if (result)
            finish({});
        else
            refused(result.error());
    });
    health_.session().use(
        [request = request_, version = members().version, done](zk::client::Client& client) {
            zk::ensemble::reconfigure(client, request, version, done);
        });
}

void MemberChange::applyToLab() {
    LiveEnsemble& lab = *health_.lab()->ensemble();
    const auto refusals =
        connect(&lab, &LiveEnsemble::refused, this, [this](const QString& why) { failure_ = why; });
    const auto done = guarded(this, [this, refusals](bool worked) {
        disconnect(refusals);
        finish(worked ? QString() : failure_);
        if (!worked) loadLab();
    });
    if (edit_.kind == Edit::Kind::Add)
        lab.act(zk::ensemble::Verb::AddServer, edit_.server.role == zk::config::Role::Observer, done);
    else
        lab.act(zk::ensemble::Verb::RemoveServer, edit_.server.sid, done);
}

void MemberChange::refused(const zk::Error& error) {
    using zk::jute::ErrorCode;
    const QString failure = fromCore(zk::ensemble::explainReconfigError(error));
    const bool lost = zk::client::is(error, ErrorCode::ConnectionLoss);
    needsAuthentication_ = zk::client::is(error, ErrorCode::NoAuth);
    if (!lost && !zk::client::is(error, ErrorCode::BadVersion)) return finish(failure);
    // A change of the leader or of our server's role closes the connection, often before the response.
    read(kConfigurationReadAttempts, [this, lost, failure](zk::Result<zk::ensemble::Configuration> now) {
        if (lost && now && edit_.isAppliedIn(now->members)) return finish({});
        applying_ = false;
        receiveConfiguration(std::move(now));
        finish(failure);
    });
}

void MemberChange::finish(const QString& failure) {
    applying_ = false;
    failure_ = failure;
    if (failure.isEmpty())
        Q_EMIT applied();
    else
        Q_EMIT changed();
}

} // namespace viv
