#include "monitor/ensemble_monitor.h"

#include "base/error_message.h"
#include "base/join.h"
#include "health/rules_wording.h"
#include "health/server_list.h"
#include "net/clock.h"

#include <algorithm>

namespace zk::monitor {

namespace {

constexpr std::uint64_t kSurveyPeriod = 6, kListingPeriod = 6, kProbePeriod = 12; // In ticks.
constexpr int kPollsOfARate = 2;
// A report and the discovery wait this long for silent members.
constexpr Duration kStragglerWait = std::chrono::seconds(1);
// A client waits for each server for its share of the session timeout. That share must cover a slow write, or
// the client would abandon the session. Without polls, nothing else notices a silent server, so it is short.
constexpr std::chrono::seconds kLongSessionTimeout{40}, kShortSessionTimeout{10};

bool hasCredentials(const client::Options& connection) {
    return connection.sasl || !connection.identities.empty();
}

Sentence notAMember(const client::Address& address, const health::Membership& membership) {
    const auto addressText = [](const health::MemberInfo& member) {
        return client::toString(member.address);
    };
    return Core::tr("%1 is not a member of this ensemble. Use one of these addresses: %2",
                    client::toString(address), joinWith(membership.members, ", ", addressText));
}

} // namespace

EnsembleMonitor::EnsembleMonitor(net::Loop& loop, net::Tunnels tunnels, ClosingSessions& closing,
                                 health::MonitorOptions options, health::MonitorService::OnReport onReport)
    : loop_(loop), tunnels_(std::move(tunnels)), closing_(closing), onReport_(std::move(onReport)),
      tick_(loop), exercise_(loop), report_(loop), discovery_(loop), listing_(loop) {
    configure(std::move(options));
}

void EnsembleMonitor::configure(health::MonitorOptions options) {
    const bool forgetsTrends =
        !tracker_ || options.interval != options_.interval || options.resets != options_.resets;
    options_ = std::move(options);
    if (forgetsTrends) {
        tracker_ = std::make_unique<health::Tracker>(
            isPolling() ? options_.interval : health::MonitorOptions().interval, options_.packetLimit);
        surveyed_ = false;
    }
    tracker_->setPacketLimit(options_.packetLimit);

    targets_.clear();
    if (!access_ || !access_->isFor(options_.connection)) {
        closeSessions();
        access_ = std::make_shared<Access>(loop_, options_.connection, tunnels_);
        roster_ = {};
        reported_.clear();
        configurationKnown_ = discovered_ = polledSinceDiscovery_ = podsListed_ = false;
        beginDiscovery();
    }

    if (followsPods() && !podsListed_) { // Nothing is polled or reported until the members are known.
        tick_.cancel();
        discovery_.cancel();
        return listPods();
    }

    // The same options may work now, for example after kinit.
    if (session_ && session_->hasFailedAuthentication()) session_.reset();
    std::erase_if(memberSessions_, [](const auto& each) { return each.second.hasFailedAuthentication(); });
    access_->timeout = options_.timeout;
    access_->handshakeWait = options_.isSingleCheck ? kLongSessionTimeout : std::chrono::seconds(2);
    access_->adminTransport = options_.adminTransport;
    access_->mayDial = options_.mayDial;
    access_->sessionOpened = options_.sessionOpened;
    updateRoster();
    if (!session_ || !options_.survey || !isPolling()) takeSurvey({});

    ticks_ = nextMoveTick_ = 0;
    nextTick_ = net::now();
    tick();
    if (options_.membership || !session_) endDiscovery();
}

void EnsembleMonitor::beginDiscovery() {
    firstReportAt_ = net::now() + (isPolling() ? kStragglerWait : options_.timeout);
    discoveryEndsAt_ = net::now() + options_.timeout;
    discovery_.at(discoveryEndsAt_, [this] { endDiscovery(); });
}

void EnsembleMonitor::listPods() {
    access_->route()->refresh([this](const Sentence& problem) {
        podsProblem_ = problem;
        listing_.at(net::now(), [this] {
            if (std::exchange(podsListed_, true)) return updateRoster();
            beginDiscovery();
            configure(options_);
        });
    });
}

// A listing may start a login plug-in, so only a failure justifies one for each poll.
bool EnsembleMonitor::hasFailedPod() const {
    const ensemble::Deployment* deployment = access_->route()->deployment();
    return podsProblem_ || deployment == nullptr ||
           !std::ranges::all_of(deployment->instances, &ensemble::Instance::ready) ||
           std::ranges::any_of(targets_, [](const auto& each) {
               return each.second.state && !health::isServing(*each.second.state);
           });
}

// Until a target can be listed, it is its own only member, and its polls report the cause.
void EnsembleMonitor::updateRoster() {
    const bool tls = options_.connection.tls.has_value();
    roster_.setAddresses(options_.connection.connect.servers, options_.addedMembers, tls);
    if (const auto* deployment = followsPods() ? access_->route()->deployment() : nullptr) {
        roster_.setPods(deployment->addresses(tls));
        if (!options_.adminPort) options_.adminPort = deployment->instances.front().adminPort;
    }
    applyPlan();
}

void EnsembleMonitor::describePods(health::Report& report) const {
    const ensemble::Deployment* deployment = access_->route()->deployment();
    if (deployment == nullptr) return;
    for (health::Member& member : report.members)
        for (const ensemble::Instance& each : deployment->instances)
            if (each.host == member.address.host)
                member.pod = podsProblem_ ? health::Pod{each.name, {}, {}}
                                          : health::Pod{each.name, each.ready, each.restarts};
    if (podsProblem_)
        report.gaps.push_back(health::gapInChecks(
            "outdated-members", Core::tr("The list of members may be outdated: %1.", podsProblem_), {}));
}

void EnsembleMonitor::applyPlan() {
    const health::Membership before = plan_.membership;
    plan_ = options_.membership ? health::Roster::Plan{*options_.membership, {}, 0} : roster_.plan();
    tracker_->setMembership(plan_.membership);
    if (plan_.membership != before && !roundOpen_) reportBy(net::now() + kStragglerWait);
    updateAccess(options_.adminPort);
    updateTargets();
}

void EnsembleMonitor::updateAccess(std::optional<std::uint16_t> adminPort) {
    access_->members = plan_.membership.members;
    // The sessions move to the new tunnel, so that the old ssh can end.
    if (access_->setServers(plan_.probes, adminPort)) closeSessions();
    updateSession();
}

// Only an address from the user can be a load balancer. All others name one server.
bool EnsembleMonitor::mayBeShared(const client::Address& address) const {
    return !options_.membership && (std::ranges::count(options_.connection.connect.servers, address) != 0 ||
                                    std::ranges::count(options_.addedMembers, address) != 0);
}

void EnsembleMonitor::updateTargets() {
    std::map<std::string, Target> old = std::exchange(targets_, {});
    const auto keep = [&](const client::Address& address, bool isMember) {
        const std::string name = client::toString(address);
        if (targets_.contains(name)) return;

        Target& target = targets_[name] = std::move(old[name]);
        if (!target.poller)
            target.poller =
                std::make_unique<Poller>(access_, address, options_.adminPort, mayBeShared(address));

        target.address = address;
        target.isMember = isMember;
        if (!isMember) target.state.reset();
        if (!target.polled || (isMember && isPolling() && !target.state)) poll(target);
    };

    for (const health::MemberInfo& member : plan_.membership.members)
        keep(member.address, true);
    for (const client::Address& probe : plan_.probes)
        keep(probe, false);

    std::erase_if(memberSessions_, [this](const auto& each) {
        return !isPolling() || !targets_.contains(each.first) || !targets_.at(each.first).isMember;
    });
}

void EnsembleMonitor::updateSession() {
    const bool needed = !options_.membership || (options_.survey && isPolling());
    if (!needed || options_.connection.connect.servers.empty()) return closeSessions();
    if (session_) return;

    OwnSession::Events events;
    events.connected = [this](std::vector<health::ConfiguredServer> servers, const client::Address& source,
                              std::optional<Sid> creator) {
        roster_.setConfiguration(std::move(servers), source, creator);
        applyPlan();
        configurationKnown();
        openMemberSessions();
        survey();
    };
    events.unavailable = [this] {
        configurationKnown();
        if (!surveyed_) takeSurvey({});
        if (isLoginRejected()) reportBy(net::now());
    };
    events.surveyed = [this](std::vector<health::ZnodeSize> znodes) {
        tracker_->excludeOwnRequests({health::Metric::Requests}, net::now());
        if (options_.survey) takeSurvey(std::move(znodes));
    };
    events.timed = [this](const health::Timing& timing) { takeTiming(timing); };

    // For a target, the share also has to cover the start of kubectl.
    const auto timeout = isPolling() || access_->isTarget() ? kLongSessionTimeout : kShortSessionTimeout;
    session_ = std::make_unique<OwnSession>(*access_, closing_, timeout, std::move(events));
}

void EnsembleMonitor::closeSessions() {
    memberSessions_.clear();
    session_.reset();
}

// Requests can be slow on a single member, so each one that serves gets its own session.
void EnsembleMonitor::openMemberSessions() {
    // The roster compares the probes' zxids with the next poll. Opening a session would change that zxid.
    const bool areMembersKnown = discovered_ && (plan_.probes.empty() || polledSinceDiscovery_);
    if (!session_ || !areMembersKnown) return;

    // The main session must have worked first, so that wrong credentials are not tried on every member.
    if (hasCredentials(options_.connection) && (session_->isOpening() || session_->problem())) return;

    OwnSession::Events events;
    events.connected = [](const auto&...) {};
    events.unavailable = [] {};
    events.timed = [this](const health::Timing& timing) { takeTiming(timing); };
    for (auto& [name, target] : targets_) {
        if (!target.state || !health::isServing(*target.state) || memberSessions_.contains(name)) continue;

        // If only the status is wanted, a session serves only to reveal the member's ID.
        const auto& members = plan_.membership.members;
        const auto member = std::ranges::find(members, target.address, &health::MemberInfo::address);
        if (options_.statusOnly && (member == members.end() || member->id)) continue;

        memberSessions_.try_emplace(name, *access_, closing_, kLongSessionTimeout, events, target.address);
        target.zxidBeforeSession = target.zxid;
        target.awaitedPolls = kPollsOfARate;
    }
}

void EnsembleMonitor::takeTiming(const health::Timing& timing) {
    using enum health::Metric;
    if (timing.request == health::Timing::Request::OpenSession)
        tracker_->excludeOwnRequests({Latency, Writes, Requests}, net::now());

    tracker_->addTiming(timing, options_.isSingleCheck);
    if (timing.isComplete && timing.took >= health::Timing::kSlow) reportBy(net::now());
}

// All members are polled at the same moment, so that their zxids can be compared.
void EnsembleMonitor::tick() {
    const Instant now = net::now();
    if (!isPolling()) {
        tick_.cancel();
        roundOpen_ = false;
        return reportBy(now);
    }

    if (followsPods() && (ticks_ % kListingPeriod == kListingPeriod - 1 || hasFailedPod())) listPods();
    for (auto& [name, target] : targets_)
        if (target.isMember || ticks_ % kProbePeriod == 0) poll(target);
    if (ticks_ % kSurveyPeriod == 0) survey();
    ++ticks_;

    // The syncs are sent between two polls, so that those do not count them as outstanding requests.
    exercise_.at(now + options_.interval / 2, [this] {
        sendSyncs();
        leaveSilentServer();
    });

    roundOpen_ = true;
    reportBy(now + std::min(options_.interval / 2, kStragglerWait));

    nextTick_ += options_.interval;
    if (nextTick_ <= now) nextTick_ = now + options_.interval; // The process was suspended.
    tick_.at(nextTick_, [this] { tick(); });
}

// A monitor must not add to the servers' logs in every poll.
void EnsembleMonitor::sendSyncs() {
    const auto logsSyncs = [](const health::Member& each) { return !each.dialect().syncIsUnlogged; };
    if (reported_.empty() || std::ranges::any_of(reported_, logsSyncs)) return;

    for (auto& [name, session] : memberSessions_)
        session.sync();
}

void EnsembleMonitor::leaveSilentServer() {
    using health::Member, health::State;
    if (!session_ || ticks_ < nextMoveTick_) return;

    // A Kerberos principal may exist only for the names that the user has given.
    const auto follower = std::ranges::find_if(reported_, [this](const Member& each) {
        return each.state == State::Following && !each.shared &&
               (!options_.connection.sasl ||
                std::ranges::count(options_.connection.connect.servers, each.address) != 0);
    });
    const auto current = std::ranges::find(reported_, session_->server(), &Member::address);
    const bool isSilent = current != reported_.end() && current->state == State::NotResponding;
    if (!isSilent || follower == reported_.end()) return;

    nextMoveTick_ = ticks_ + kProbePeriod;
    session_->moveTo(follower->address);
}

void EnsembleMonitor::poll(Target& target) {
    if (target.poller->busy() || (options_.membership && !isPolling())) return;
    const bool full = target.isMember && isPolling();
    const Poller::Depth depth = options_.statusOnly ? Poller::Depth::Status : Poller::Depth::Full;
    target.poller->poll(full ? depth : Poller::Depth::Identity,
                        [this, address = target.address, full, isLate = discovered_](health::Sample sample,
                                                                                     const std::string& ip) {
                            if (full && isLate) polledSinceDiscovery_ = true;
                            polled(address, full, std::move(sample), ip);
                        });
}

void EnsembleMonitor::polled(const client::Address& address, bool full, health::Sample sample,
                             const std::string& ip) {
    const std::string name = client::toString(address);
    Target& source = targets_.at(name);
    source.polled = true;
    source.zxid = sample.zxid;
    sample.ownConnections = ownConnectionsTo(address, sample.at);
    if (full) completeFromSession(source, sample);
    const bool changed = full && std::exchange(source.state, sample.state) != sample.state;
    const bool confirmsProbe = !isPolling() && !source.isMember && sample.zxid;

    // The plan is updated first, so that the tracker never sees one server under two names.
    if (!options_.membership && roster_.addSample(address, sample, ip)) applyPlan();
    if (const auto found = targets_.find(name); found != targets_.end() && found->second.isMember) {
        if (full)
            tracker_->addSample(address, std::move(sample));
        else if (isPolling())
            poll(found->second); // It became a member during the probe.
    }

    // The roster compares the zxid of a probe with the next ones of the members, so it needs another poll.
    if (confirmsProbe)
        for (auto& [other, target] : targets_)
            if (target.isMember) {
                target.polled = false;
                poll(target);
            }

    openMemberSessions();
    if (plan_.configured > 0) configurationKnown();
    endDiscoveryIfComplete();
    if (roundOpen_ ? !awaitsMember() : changed) reportBy(net::now());
}

// Supplies the server list of a member that does not allow `conf`, which is Apache's default.
void EnsembleMonitor::completeFromSession(Target& member, health::Sample& sample) {
    const std::optional<double> packets = std::exchange(member.packets, sample.metric("packets_received"));
    const bool serves = health::isServing(sample.state);
    const auto found = memberSessions_.find(client::toString(member.address));
    member.awaitedPolls = serves ? std::max(member.awaitedPolls - 1, 0) : 0;
    if (found == memberSessions_.end()) return;
    if (serves && found->second.isOpening()) member.awaitedPolls = kPollsOfARate;

    const bool isInEnsemble = serves && sample.state != health::State::Standalone && plan_.configured > 0;
    if (isInEnsemble && health::ServerList(sample.settings).empty())
        sample.configuration = found->second.serverList();

    // After a restart, the member may accept the login, or have another ID, which only a new session shows.
    const auto info = std::ranges::find(reported_, member.address, &health::Member::address);
    const bool needsNewId = info != reported_.end() && info->outsider && found->second.hasReconnected();
    const bool hasRestarted = !serves || member.packets < packets;
    if (needsNewId || (hasRestarted && found->second.hasFailedAuthentication())) memberSessions_.erase(found);
}

std::size_t EnsembleMonitor::ownConnectionsTo(const client::Address& member, Instant time) const {
    const auto own = memberSessions_.find(client::toString(member));
    const std::size_t count = own != memberSessions_.end() && own->second.connectedSince(time) ? 1 : 0;
    const auto dialled = session_ ? session_->connectedSince(time) : std::nullopt;
    if (!dialled) return count;

    // The main session may reach a member under another name, or through a load balancer.
    const auto& members = plan_.membership.members;
    auto reached = std::ranges::find(members, *dialled, &health::MemberInfo::address);
    if (reached == members.end() && session_->serverId())
        reached = std::ranges::find(members, session_->serverId(), &health::MemberInfo::id);
    if (reached == members.end() && members.size() == 1) reached = members.begin();
    return reached != members.end() && reached->address == member ? count + 1 : count;
}

bool EnsembleMonitor::awaitsMember() const {
    return std::ranges::any_of(
        targets_, [](const auto& each) { return each.second.isMember && each.second.poller->busy(); });
}

// A server that requires a login also refuses a session without credentials, which is only a gap.
bool EnsembleMonitor::isLoginRejected() const {
    return session_ && session_->hasFailedAuthentication() && hasCredentials(options_.connection);
}

Sentence EnsembleMonitor::loginProblem() const {
    if (isLoginRejected()) return session_->problem();

    for (const auto& [name, session] : memberSessions_)
        if (session.wasRejected() && hasCredentials(options_.connection)) return session.problem();
    return {};
}

void EnsembleMonitor::includeInSurvey(const std::vector<std::string>& paths) {
    for (const std::string& path : paths) {
        std::erase(included_, path);
        if (included_.size() == kMaxIncludedPaths) included_.erase(included_.begin());
        included_.push_back(path);
    }
    survey();
}

void EnsembleMonitor::survey() {
    if (session_ && options_.survey && isPolling()) session_->survey(included_);
}

void EnsembleMonitor::takeSurvey(std::vector<health::ZnodeSize> znodes) {
    tracker_->addSurvey(std::move(znodes), net::now());
    surveyed_ = true;
}

void EnsembleMonitor::configurationKnown() {
    if (!std::exchange(configurationKnown_, true) && !discovered_)
        discovery_.at(std::min(discoveryEndsAt_, net::now() + kStragglerWait), [this] { endDiscovery(); });
    endDiscoveryIfComplete();
}

void EnsembleMonitor::endDiscoveryIfComplete() {
    if (configurationKnown_ &&
        std::ranges::all_of(targets_, [](const auto& each) { return each.second.polled; }))
        endDiscovery();
}

void EnsembleMonitor::endDiscovery() {
    if (std::exchange(discovered_, true)) return;
    discovery_.cancel();
    openMemberSessions();
    if (!roundOpen_ || !awaitsMember()) reportBy(net::now());
    for (const auto& command : std::exchange(afterDiscovery_, {}))
        command();
}

// The first report waits briefly for the discovery, which may rename or merge members.
void EnsembleMonitor::reportBy(Instant when) {
    if (!discovered_) when = std::max(when, firstReportAt_);
    if (when >= reportAt_) return;
    reportAt_ = when;
    report_.at(when, [this] { publish(); });
}

void EnsembleMonitor::publish() {
    reportAt_ = kNever;
    roundOpen_ = false;
    const auto takeSession = [this](const OwnSession& session) {
        if (session.id() != 0) tracker_->setMonitorSession(session.id());
        if (session.isSurveying()) tracker_->excludeOwnRequests({health::Metric::Requests}, net::now());
        if (const auto waiting = session.waitingRequest()) takeTiming(*waiting);
    };
    if (session_) takeSession(*session_);
    for (const auto& [name, session] : memberSessions_)
        takeSession(session);
    tracker_->setLoginProblem(loginProblem());

    health::Report report = tracker_->report(net::now(), net::wallNow());
    reported_ = report.members;
    report.awaitsSession = (session_ && (session_->isOpening() || (isPolling() && !polledSinceDiscovery_))) ||
                           std::ranges::any_of(targets_, [](const auto& each) {
                               return each.second.isMember && each.second.awaitedPolls > 0;
                           });
    report.adminPort = options_.adminPort;
    if (followsPods()) describePods(report);
    if (isPolling() && discovered_) addGaps(report);
    addUntimedWrites(report);
    addUntimedMembers(report);
    if (isPolling() && options_.survey) describeSurvey(report);
    onReport_(std::make_shared<const health::Report>(std::move(report)));
}

void EnsembleMonitor::addUntimedMembers(health::Report& report) const {
    std::vector<std::string> names;
    for (const health::Member& member : report.members)
        if (health::isServing(member.state) && !member.timing) names.push_back(toString(member.address));
    if (names.empty() || !session_ || !report.quorum.exists || report.rounds < health::kRoundsOfACheck)
        return;

    const Sentence missing = Core::tr("No request was timed on %1.", health::rules::listText(names));
    report.gaps.insert(report.gaps.begin(), health::gapInChecks("not-timed", missing, {}));
}

// A server opens a local session without a transaction, so that is fast even if every write is slow.
void EnsembleMonitor::addUntimedWrites(health::Report& report) const {
    std::vector<std::string> names;
    for (const health::Member& member : report.members) {
        const std::string name = client::toString(member.address);
        const auto session = memberSessions_.find(name);
        if (!member.timing || session == memberSessions_.end()) continue;

        const auto before = targets_.at(name).zxidBeforeSession, after = session->second.firstZxid();
        const bool showsWrite = before && after > before;
        if (after && !showsWrite) names.push_back(name);
    }
    if (names.empty()) return;

    const Sentence missing =
        Core::tr("No write was timed on %1, because the zxid shows none for opening a session.",
                 health::rules::listText(names));
    report.gaps.insert(report.gaps.begin(), health::gapInChecks("not-timed", missing, {}));
}

void EnsembleMonitor::describeSurvey(health::Report& report) const {
    if (!session_ || !report.quorum.exists) return;
    const auto omit = [&report](const char* id, Sentence reason, Sentence remedy = {}) {
        report.unchecked.push_back(
            {id, std::move(reason), std::move(remedy), Verdict::Omission::Effect::NarrowsScope});
    };

    const health::SurveyCoverage& coverage = session_->surveyCoverage();
    if (!report.surveyed)
        omit("survey-unfinished", Core::tr("The sizes of znodes have not been checked yet."));
    if (coverage.isSample)
        omit("znode-limit",
             Core::tr("Sizes were checked in a sample of %1 {znode|znodes}.", coverage.measured));

    // A wrong chroot or password hides the tree, which must not look like a tree without problems.
    const bool isMostlyHidden = coverage.unlisted > 0 && coverage.measured <= coverage.unlisted + 1;
    if (coverage.lacksRoot)
        report.unchecked.push_back({"no-chroot",
                                    Core::tr("No sizes were checked, because the chroot does not exist."),
                                    Core::tr("Correct the chroot.")});
    else if (isMostlyHidden)
        report.unchecked.push_back(
            {"protected",
             Core::tr(
                 "Sizes were checked in only %1 {znode|znodes}, and not in %2 protected {subtree|subtrees}.",
                 coverage.measured, coverage.unlisted),
             Core::tr("Check the credentials. To check only the servers, run viv health with --no-survey.")});
    else if (coverage.unlisted > 0)
        omit("protected",
             Core::tr("Sizes were not checked in %1 protected {subtree|subtrees}.", coverage.unlisted));
}

void EnsembleMonitor::addGaps(health::Report& report) const {
    using enum Verdict::Omission::Effect;
    const auto add = [&report](const char* id, Sentence missing, Sentence remedy, bool affectsSessions,
                               Verdict::Omission::Effect effect) {
        report.gaps.push_back(
            health::gapInChecks(id, std::move(missing), std::move(remedy), affectsSessions, effect));
    };

    if (plan_.configured > plan_.membership.members.size())
        add(health::kMembersNotMonitored,
            Core::tr("Only %1 of the %2 servers in the ensemble's configuration can be monitored. The client "
                     "addresses of the others are unknown, or do not lead to them from this machine.",
                     plan_.membership.members.size(), plan_.configured),
            followsPods()
                ? Core::tr("Check whether pods or containers are missing, or are listed as another ensemble.")
                : Core::tr("Add the client address of every server to the connect string."),
            true, Inconclusive);

    const auto failed = std::ranges::find_if(targets_, [](const auto& each) {
        return each.second.isMember && !each.second.poller->adminProblem().empty();
    });
    if (failed != targets_.end())
        add("admin-server",
            Core::tr("The AdminServer of %1 cannot be used: %2.", failed->first,
                     failed->second.poller->adminProblem()),
            adminServerAdvice(options_.adminTransport, options_.connection),
            std::ranges::any_of(report.gaps, &health::Gap::affectsSessions), NarrowsScope);

    if (!session_ || !session_->problem() || !report.quorum.exists || isLoginRejected()) return;

    // Without a session, the monitor can neither time a request nor survey the tree.
    add("no-session",
        Core::tr("The monitor has no session, so it cannot check the sizes of znodes: %1",
                 session_->problem()),
        Core::tr("Check the connect string and the credentials."), false, Inconclusive);
}

void EnsembleMonitor::send(health::Command command, const std::optional<client::Address>& member,
                           const std::function<void(health::Reply)>& each,
                           const std::function<void()>& done) {
    if (!command.adminPort) command.adminPort = options_.adminPort;
    Sentence problem = errorMessage(checkCommand(command));
    if (broadcasts_.size() + afterDiscovery_.size() >= kMaxCommands)
        problem = Core::tr("Too many commands are in progress. Try again when they have finished.");

    std::vector<health::MemberInfo> members = plan_.membership.members;
    if (member) std::erase_if(members, [&](const auto& other) { return other.address != *member; });
    if (!problem && !discovered_ && (!member || members.empty()))
        return afterDiscovery_.push_back(
            [this, command, member, each, done] { send(command, member, each, done); });

    if (member && members.empty()) {
        members.emplace_back().address = *member;
        // An address from the connect string stays usable if its server is listed under another name.
        if (!problem && !targets_.contains(client::toString(*member)))
            problem = notAMember(*member, plan_.membership);
    }

    if (problem || members.empty()) {
        for (const health::MemberInfo& target : members)
            each({target, {}, problem, {}});
        return done();
    }

    if (command.adminPort != options_.adminPort) updateAccess(command.adminPort);
    const std::uint64_t id = ++lastBroadcast_;
    broadcasts_[id] =
        std::make_unique<Broadcast>(access_, std::move(command), members, each, [this, id, done] {
            broadcasts_.erase(id);
            done();
        });
}

} // namespace zk::monitor
