// The EmbeddedEnsemble functions that change a lab's settings, its address and its client ports.
#include "local/embedded.h"

#include "ensemble/lab_settings.h"
#include "lab/member_list.h"
#include "lab/members.h"
#include "lab/setup.h"
#include "net/interfaces.h"
#include "net/sockets.h"

#include <algorithm>

namespace zk::local {

namespace {

// Returns the reason why the server could not open its client port, or an empty message.
Sentence portProblem(const lab::Server& server) {
    const config::Endpoint& client = lab::clientEndpoint(server.config);
    net::Loop loop;
    const auto opened = net::Listener::openWithLoopback(loop, client.host, client.port, 1,
                                                        Core::tr("client port of server %1", server.sid()));
    return opened ? Sentence() : opened.error().sentence();
}

// Returns the servers whose files differ. Both lists have the same servers.
std::set<Sid> changedServers(const std::vector<lab::Server>& before, const std::vector<lab::Server>& after) {
    std::set<Sid> changed;
    for (std::size_t index = 0; index < after.size(); ++index)
        if (config::write(before[index].config) != config::write(after[index].config))
            changed.insert(after[index].sid());
    return changed;
}

} // namespace

Result<void> certifyLab(const std::vector<lab::Server>& servers) {
    return lab::certifyHosts(*storage::privateDisk(), servers,
                             lab::setupOf(servers, net::interfaceAddresses()));
}

Result<void> checkListenAddress(const std::optional<std::string>& address) {
    if (!address) return {};
    const auto parsed = ensemble::parseListenAddress(*address);
    if (!parsed) return parsed.error();
    if (net::portIsFree(*parsed, 0)) return {};
    return Error{config::Errc::BadValue,
                 Core::tr("%1 is not an address of this machine. To listen on all of its addresses, specify "
                          "0.0.0.0.",
                          *address)};
}

Sentence EmbeddedEnsemble::change(const ensemble::LabChange& wanted) {
    if (Sentence paused = sleeper()) return paused;
    if (const auto local = checkListenAddress(wanted.listenAddress); !local) return local.error().sentence();
    follow();
    const auto before = lab::readLayout(*disk_, directory_);
    if (!before) return before.error().sentence();
    if (before->empty()) return Core::tr("The lab in %1 no longer exists.", directory_);
    const auto after = lab::withChange(*disk_, *before, wanted);
    if (!after) return after.error().sentence();
    const std::set<Sid> running = rollout_.running();
    for (const lab::Server& server : *after) {
        const auto hasPort = [&](const lab::Server& other) {
            return lab::clientEndpoint(other.config).port == lab::clientEndpoint(server.config).port;
        };
        const auto holder = std::ranges::find_if(*before, hasPort);
        if (!wanted.clientPort || (holder != before->end() && running.contains(holder->sid()))) continue;
        ports_->release(holder != before->end() ? holder->config : server.config);
        if (Sentence problem = portProblem(server)) return problem;
    }
    if (const auto certified = certifyLab(*after); !certified) return certified.error().sentence();
    Sentence problem = restartWith(*before, *after);
    if (!problem || rollout_.running() == running || rollout_.closed()) return problem;
    // A server cannot start with the new configuration, so the lab returns to the one that worked.
    if (const auto saved = lab::saveLayout(*disk_, *before); !saved) return problem;
    take(*before);
    const std::set<Sid> survivors = rollout_.running();
    for (const Sid sid : running)
        if (!survivors.contains(sid)) (void)rollout_.act(ensemble::Verb::Start, sid);
    if (const Sentence again = restartWith(*after, *before)) return ensemble::joined(problem, again);
    return ensemble::joined(problem, Core::tr("The previous configuration was restored."));
}

// The files are written first, so that a server that is started in the meantime gets the new configuration.
Sentence EmbeddedEnsemble::restartWith(const Servers& before, const Servers& after) {
    const std::set<Sid> changed = changedServers(before, after), running = rollout_.running();
    const Quorum quorum = lab::quorumOf(after);
    // If a client has put the ports into the member list, a running server would hand the old ones back.
    if (lab::membersOf(after) != lab::membersOf(before)) {
        const Sentence problem = rollout_.whileStopped([&] { return rewrite(before, after); });
        return problem || !quorum.contains(rollout_.running()) ? problem : rollout_.awaitServing(changed);
    }
    bool crossing = false; // True if a server gets the port that another one is using.
    for (const ensemble::ServerView& now : view().servers)
        for (const lab::Server& server : after)
            if (running.contains(now.sid) && now.sid != server.sid() &&
                now.clientPort == lab::clientEndpoint(server.config).port)
                crossing = true;
    if (const auto saved = lab::saveLayout(*disk_, after); !saved) return saved.error().sentence();
    take(after);
    return rollout_.restartServers(changed, quorum, crossing);
}

} // namespace zk::local
