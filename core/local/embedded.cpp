// Configurations are written first, so that whoever starts a server meanwhile gives it the new one.
#include "local/embedded.h"

#include "base/path.h"
#include "lab/files.h"
#include "lab/members.h"
#include "local/file_budget.h"
#include "net/sockets.h"

#include <filesystem>

#include <algorithm>

namespace zk::local {

using ensemble::Verb;

namespace {

std::set<Sid> sidsOf(const std::vector<lab::Server>& servers) {
    std::set<Sid> sids;
    for (const lab::Server& server : servers)
        sids.insert(server.sid());
    return sids;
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
    return whole;
}

void EmbeddedEnsemble::change(std::function<Sentence()> work, std::function<void(Sentence)> done) {
    changes_.post([this, work = std::move(work), done = std::move(done)] {
        done(rollout_.closed() ? Core::tr("The ensemble is shutting down.") : work());
    });
}

void EmbeddedEnsemble::addServer(bool observer, std::function<void(Sentence)> done) {
    change([this, observer] { return add(observer); }, std::move(done));
}

void EmbeddedEnsemble::removeServer(Sid sid, std::function<void(Sentence)> done) {
    change([this, sid] { return remove(sid); }, std::move(done));
}

void EmbeddedEnsemble::moveClientPorts(std::uint16_t first, std::function<void(Sentence)> done) {
    change([this, first] { return move(first); }, std::move(done));
}

// One that is paused would wake up as it was configured before.
Sentence EmbeddedEnsemble::sleeper() const {
    for (const ensemble::ServerView& server : view().servers)
        if (server.state == trace::ServerState::Paused)
            return Core::tr("Server %1 is paused. Resume or stop it first.", server.sid);
    return {};
}

// Why the members cannot change now; empty where they can.
Sentence EmbeddedEnsemble::hindrance(const Servers& before, const Servers& after) const {
    if (Sentence paused = sleeper(); !paused.empty()) return paused;
    if (rollout_.running().empty())
        return lab::quorumOf(before).voters() == lab::quorumOf(after).voters()
                   ? Sentence()
                   : lab::missingHistory(*disk_, before, after);
    std::set<Sid> serving = rollout_.serving();
    const Quorum now = lab::quorumOf(before), then = lab::quorumOf(after);
    if (!now.contains(serving))
        return Core::tr(
            "Cannot add or remove a server while the ensemble has no quorum. Start more servers first.");
    for (const Sid sid : then.voters())
        if (!now.isVoter(sid)) serving.insert(sid); // it starts with the change
    if (then.contains(serving)) return {};
    return Core::tr("This change would leave the ensemble with no quorum. Start more servers first.");
}

// Those that are there already go on.
void EmbeddedEnsemble::take(const Servers& servers) {
    const auto changed = [this] {
        rollout_.changed();
        observers_.changed();
    };
    Members members;
    for (const lab::Server& server : servers) {
        auto member = std::static_pointer_cast<LabMember>(find(server.sid()));
        if (member)
            member->configure(server);
        else if (makeMember_)
            member = makeMember_(server, *ports_, observers_, changed);
        else
            member = std::make_shared<HostedServer>(server, *ports_, memory_, observers_, changed);
        members.push_back(std::move(member));
    }
    setMembers(std::move(members));
    changed();
}

Sentence EmbeddedEnsemble::add(bool observer) {
    const auto before = lab::readLayout(*disk_, directory_);
    if (!before) return before.error().sentence();
    if (const auto fits =
            checkFileBudget(before->size() + 1, rollout_.running().size(), makeMember_ && !memory_);
        !fits)
        return fits.error().sentence();
    const auto after = lab::withAnother(directory_, *before, observer, net::portIsFree);
    if (!after) return after.error().sentence();
    if (Sentence problem = hindrance(*before, *after); !problem.empty()) return problem;
    const bool runs = !rollout_.running().empty();
    const Sid added = after->back().sid();
    Sentence problem;
    if (const auto saved = lab::saveLayout(*disk_, *after); !saved) problem = saved.error().sentence();
    if (problem.empty()) take(*after);
    if (problem.empty() && runs) problem = rollout_.act(Verb::Start, added);
    if (!problem.empty()) { // nobody has noticed yet
        (void)lab::saveLayout(*disk_, *before);
        take(*before);
        (void)removeFiles(after->back());
        return problem;
    }
    if (!runs) return {};
    return rollout_.renew(sidsOf(*after), lab::quorumOf(*before), lab::quorumOf(*after));
}

Sentence EmbeddedEnsemble::remove(Sid sid) {
    const auto before = lab::readLayout(*disk_, directory_);
    if (!before) return before.error().sentence();
    const auto after = lab::withoutServer(*before, sid);
    if (!after) return after.error().sentence();
    if (Sentence problem = hindrance(*before, *after); !problem.empty()) return problem;
    if (const auto saved = lab::saveLayout(*disk_, *after); !saved) {
        (void)lab::saveLayout(*disk_, *before);
        return saved.error().sentence();
    }
    if (!rollout_.running().empty()) {
        // Members that do not know it any more would not follow it.
        const auto member = find(sid);
        if (member && member->view().state == trace::ServerState::Leading)
            (void)rollout_.act(Verb::Stop, sid);
        if (Sentence problem = rollout_.renew(sidsOf(*after), lab::quorumOf(*before), lab::quorumOf(*after));
            !problem.empty())
            return problem; // its data may be needed
        (void)rollout_.act(Verb::Stop, sid);
    }
    take(*after);
    const auto gone = std::find_if(before->begin(), before->end(),
                                   [&](const lab::Server& server) { return server.sid() == sid; });
    const auto removed = removeFiles(*gone);
    return removed ? Sentence() : removed.error().sentence();
}

Result<void> EmbeddedEnsemble::removeFiles(const lab::Server& server) const {
    if (!memory_) return lab::removeServerFiles(server.directory);
    host::VolatileDisk(*memory_).removeBelow(server.directory);
    return {};
}

Sentence EmbeddedEnsemble::move(std::uint16_t first) {
    if (Sentence paused = sleeper(); !paused.empty()) return paused;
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
    if (const auto saved = lab::saveLayout(*disk_, *after); !saved) return saved.error().sentence();
    take(*after);
    return rollout_.renew(moved, lab::quorumOf(*after), lab::quorumOf(*after), crossing);
}

} // namespace zk::local
