#include "local/embedded.h"

#include "base/assert.h"
#include "base/path.h"
#include "config/server_line.h"
#include "lab/member_list.h"
#include "lab/members.h"
#include "net/sockets.h"

#include <filesystem>

#include <algorithm>

namespace zk::local {

namespace {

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

// Why nobody can listen there; empty where a server could.
Sentence portProblem(const lab::Server& server) {
    const config::Endpoint& client = lab::clientEndpoint(server.config);
    net::Loop loop;
    const auto opened = net::Listener::open(loop, client.host, client.port, 1,
                                            Core::tr("client port of server %1", server.sid()));
    return opened ? Sentence() : opened.error().sentence();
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
    end();
}

ensemble::EnsembleView EmbeddedEnsemble::view() const {
    ensemble::EnsembleView whole = Group::view();
    access_.addTo(whole);
    whole.faults = faults_.active();
    const std::lock_guard lock(externalMutex_);
    for (const ensemble::ServerView& server : external_)
        whole.servers.insert(
            std::ranges::upper_bound(whole.servers, server.sid, {}, &ensemble::ServerView::sid), server);
    return whole;
}

void EmbeddedEnsemble::changeLab(ensemble::Verb verb, std::int64_t operand,
                                 std::function<void(Sentence)> done) {
    changes_.post([this, verb, operand, done = std::move(done)] {
        if (rollout_.closed()) return done(Core::tr("The ensemble is shutting down."));
        switch (verb) {
        case ensemble::Verb::AddServer: return done(add(operand != 0));
        case ensemble::Verb::RemoveServer: return done(remove(operand));
        case ensemble::Verb::MovePorts: return done(move(static_cast<std::uint16_t>(operand)));
        default: ZK_ASSERT(false);
        }
    });
}

// One that is paused would wake up as it was configured before.
Sentence EmbeddedEnsemble::sleeper() const {
    for (const ensemble::ServerView& server : view().servers)
        if (server.state == trace::ServerState::Paused)
            return Core::tr("Server %1 is paused. Resume or stop it first.", server.sid);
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
        auto member = std::static_pointer_cast<LabMember>(find(server.sid()));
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
    {
        const std::lock_guard lock(externalMutex_);
        external_.clear();
        for (const config::Server& member : lab::externalMembers(servers))
            external_.push_back(externalView(member));
    }
    changed();
}

// The files are written first, so that a server that is started in the meantime gets its new port.
Sentence EmbeddedEnsemble::move(std::uint16_t first) {
    if (Sentence paused = sleeper(); !paused.empty()) return paused;
    follow();
    const auto before = lab::readLayout(*disk_, directory_);
    if (!before) return before.error().sentence();
    const auto after = lab::withClientPorts(*before, first);
    if (!after) return after.error().sentence();
    std::map<std::uint16_t, Sid> bound;
    for (const ensemble::ServerView& server : view().servers)
        if (rollout_.running().contains(server.sid)) bound[server.clientPort] = server.sid;
    std::set<Sid> moved;
    bool crossing = false; // one gets the port that another has now
    for (const lab::Server& server : *after) {
        const std::uint16_t port = lab::clientEndpoint(server.config).port;
        const auto has = bound.find(port);
        if (has != bound.end() && has->second == server.sid()) continue;
        moved.insert(server.sid());
        crossing = crossing || has != bound.end();
        if (has != bound.end()) continue;
        if (Sentence problem = portProblem(server); !problem.empty()) return problem;
    }
    const Quorum quorum = lab::quorumOf(*after);
    // If a client has put the ports into the member list, a running server would hand the old ones back.
    if (lab::membersOf(*after) != lab::membersOf(*before)) {
        const Sentence problem = rollout_.whileStopped([&] { return rewrite(*before, *after); });
        return problem || !quorum.contains(rollout_.running()) ? problem : rollout_.awaitServing(moved);
    }
    if (const auto saved = lab::saveLayout(*disk_, *after); !saved) return saved.error().sentence();
    take(*after);
    return rollout_.renew(moved, quorum, crossing);
}

} // namespace zk::local
