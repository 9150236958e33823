#include "local/embedded.h"

#include "base/assert.h"
#include "base/error_message.h"
#include "base/path.h"
#include "config/server_line.h"
#include "lab/member_list.h"
#include "lab/running_labs.h"
#include "lab/setup.h"
#include "net/clock.h"
#include "net/interfaces.h"

#include <filesystem>

#include <algorithm>

namespace zk::local {

namespace {

constexpr Duration kDirectoryCheckInterval = std::chrono::milliseconds(500);

// The lab cannot tell whether such a member runs.
ensemble::ServerView externalView(const config::Server& member) {
    ensemble::ServerView view;
    view.sid = member.sid;
    view.observer = member.role == config::Role::Observer;
    view.inferred = true;
    view.host = member.quorum.host;
    view.clientPort = member.client ? member.client->port : std::uint16_t{0};
    view.quorumPort = member.quorum.port;
    view.electionPort = member.election.port;
    view.problem =
        Core::tr("A client added this server (%1). The lab does not run it, and its state is unknown.",
                 config::text(member.quorum));
    return view;
}

} // namespace

EmbeddedEnsemble::EmbeddedEnsemble(std::string directory, const Servers& servers, lab::ClientAccess access,
                                   std::unique_ptr<HeldPorts> ports, MakeMember makeMember,
                                   std::optional<host::VolatileDisk> memory)
    : Group(memory ? "memory" : pathOf(directory).filename().string(), memory ? std::string() : directory),
      directory_(std::move(directory)), access_(std::move(access)), ports_(std::move(ports)),
      memory_(std::move(memory)), disk_(openDisk(memory_)), makeMember_(std::move(makeMember)) {
    take(servers);
}

EmbeddedEnsemble::~EmbeddedEnsemble() {
    rollout_.close();
    changes_.finish();
    worker_.finish();
    (void)checkDirectory();
    end();
}

ensemble::EnsembleView EmbeddedEnsemble::view() const {
    ensemble::EnsembleView whole = Group::view();
    access_.addTo(whole);
    whole.faults = faults_.active();

    std::vector<lab::SetupState> setups;
    forEachMember([&](const ensemble::Member& member) {
        const auto server = std::ranges::find(whole.servers, member.sid(), &ensemble::ServerView::sid);
        if (server == whole.servers.end()) return;
        setups.push_back(static_cast<const LabMember&>(member).setupState(server->state));
        server->pendingKeys = setups.back().pendingKeys();
    });
    whole.setup = lab::setupOf(setups);

    const std::lock_guard lock(mutex_);
    if (whole.setup.listenAddress == certified_.listenAddress)
        whole.setup.remoteHosts = certified_.remoteHosts;
    if (directoryProblem_)
        for (ensemble::ServerView& server : whole.servers)
            server.problem = directoryProblem_;
    for (const ensemble::ServerView& server : external_)
        whole.servers.insert(
            std::ranges::upper_bound(whole.servers, server.sid, {}, &ensemble::ServerView::sid), server);
    return whole;
}

void EmbeddedEnsemble::act(ensemble::Verb verb, std::int64_t operand, std::function<void(Sentence)> done) {
    if (const auto owned = checkDirectory(); !owned)
        return post([owned, done] { done(errorMessage(owned)); });
    Group::act(verb, operand, std::move(done));
}

void EmbeddedEnsemble::actOnAll(ensemble::Verb verb, std::function<void(Sentence)> done) {
    if (const auto owned = checkDirectory(); !owned)
        return post([owned, done] { done(errorMessage(owned)); });

    const auto isRunning = [](const ensemble::ServerView& server) { return ensemble::isRunning(server.state); };
    if (verb != ensemble::Verb::Wipe || std::ranges::any_of(view().servers, isRunning))
        return Group::actOnAll(verb, std::move(done));
    Group::actOnAll(verb, [this, done = std::move(done)](const Sentence& problem) {
        problem ? done(problem) : faults_.noteReset(done);
    });
}

void EmbeddedEnsemble::actOnLink(ensemble::LinkVerb verb, Sid from, Sid to,
                                 std::function<void(Sentence)> done) {
    Group::actOnLink(verb, from, to, std::move(done));
    rollout_.changed();
}

void EmbeddedEnsemble::guardDirectory(lab::Pass pass) {
    if (!lab::ownsDirectory(pass)) return; // The file system does not support the check.
    const std::lock_guard lock(mutex_);
    guarded_ = std::move(pass);
    post([this] { scheduleDirectoryCheck(); });
}

void EmbeddedEnsemble::scheduleDirectoryCheck() {
    directoryTimer_.at(net::now() + kDirectoryCheckInterval, [this] {
        (void)checkDirectory();
        scheduleDirectoryCheck();
    });
}

Result<void> EmbeddedEnsemble::checkDirectory() {
    std::unique_lock lock(mutex_);
    const auto pass = guarded_;
    lock.unlock();
    Sentence problem;
    if (pass && !lab::ownsDirectory(*pass))
        problem =
            Core::tr("The directory %1 was deleted, moved or replaced, so the lab's servers were halted. "
                     "Stop the lab, and then start it again.",
                     directory_);
    lock.lock();
    const bool hasChanged = std::exchange(directoryProblem_, problem) != problem;
    lock.unlock();
    if (problem) Group::actOnAll(ensemble::Verb::Crash, [](const Sentence&) {});
    if (hasChanged) observers_.changed();
    return toResult(problem);
}

void EmbeddedEnsemble::configure(ensemble::LabChange wanted, std::function<void(Sentence)> done) {
    changes_.post([this, wanted = std::move(wanted), done = std::move(done)] {
        if (rollout_.closed()) return done(Core::tr("The lab is shutting down."));
        if (const auto owned = checkDirectory(); !owned) return done(owned.error().sentence());
        done(errorMessage(change(wanted)));
    });
}

void EmbeddedEnsemble::changeLab(ensemble::Verb verb, std::int64_t operand,
                                 std::function<void(Sentence)> done) {
    if (verb == ensemble::Verb::MovePorts)
        return configure({.clientPort = static_cast<std::uint16_t>(operand)}, std::move(done));
    changes_.post([this, verb, operand, done = std::move(done)] {
        if (rollout_.closed()) return done(Core::tr("The lab is shutting down."));
        switch (verb) {
        case ensemble::Verb::AddServer: return done(errorMessage(add(operand != 0)));
        case ensemble::Verb::RemoveServer: return done(errorMessage(remove(operand)));
        default: ZK_ASSERT(false);
        }
    });
}

// One that is paused would wake up as it was configured before.
Result<void> EmbeddedEnsemble::checkNonePaused() const {
    for (const ensemble::ServerView& server : view().servers)
        if (server.state == trace::ServerState::Paused)
            return makeError(Core::tr("Server %1 is paused. Resume or stop it first.", server.sid));
    return {};
}

// Those that are there already go on.
void EmbeddedEnsemble::take(const Servers& servers) {
    const auto changed = [this] {
        rollout_.changed();
        observers_.changed();
        scheduleFollow();
    };
    Members members;
    LabFaults::Servers faultTargets;
    for (const lab::Server& server : servers) {
        auto member = labMember(server.sid());
        if (member)
            member->configure(server);
        else if (makeMember_)
            member = makeMember_(server, *ports_, observers_, changed);
        else
            member = std::make_shared<HostedServer>(server, *ports_, memory_, observers_, changed);
        faultTargets[server.sid()] = member;
        members.push_back(std::move(member));
    }
    faults_.setServers(std::move(faultTargets));
    setMembers(std::move(members));
    // An unchanged address keeps its hosts, because the certificate was issued for those.
    ensemble::LabSetup setup = lab::setupOf(servers, net::interfaceAddresses());
    {
        const std::lock_guard lock(mutex_);
        if (setup.listenAddress != certified_.listenAddress) certified_ = std::move(setup);
        external_.clear();
        for (const config::Server& member : lab::externalMembers(servers))
            external_.push_back(externalView(member));
    }
    changed();
}

} // namespace zk::local
