#include "lab/members.h"

#include "base/error_message.h"
#include "lab/member_list.h"
#include "lab/secured.h"
#include "storage/store.h"

#include <algorithm>
#include <utility>

namespace zk::lab {

namespace {

Error invalidChange(Sentence text) {
    return {config::Errc::Contradiction, std::move(text)};
}

config::Server memberOf(Sid sid, bool observer) {
    const auto role = observer ? config::Role::Observer : config::Role::Participant;
    return {sid, {kHost, 0}, {kHost, 0}, role, std::nullopt};
}

// Returns a new server that has all settings of `model` except its ID and its paths. The ports are copied.
Server serverLike(const std::string& lab, Sid sid, const config::ServerConfig& model) {
    Server server = newServer(lab, sid, 0);
    const config::ServerConfig own = std::exchange(server.config, model);
    server.config.file = own.file;
    server.config.self = own.self;
    server.config.dataDir = own.dataDir;
    server.config.dataLogDir = own.dataLogDir;
    server.config.audit.file = own.audit.file;
    return server;
}

} // namespace

Result<std::vector<Server>> withNewServer(const std::string& lab, std::vector<Server> servers, bool observer,
                                          const PortIsFree& isFree) {
    if (servers.size() >= kMostServers)
        return invalidChange(Core::tr("A lab can have at most %1 servers.", kMostServers));
    config::ServerConfig& first = servers.front().config;
    if (!first.groups.empty())
        return invalidChange(Core::tr("Cannot add a server to a lab that uses voting groups. Edit %1 and the "
                                      "other servers' configuration files manually.",
                                      servers.front().configFile));

    // Servers keep their ids, so the new one gets the highest id, whatever its role.
    config::Members list = membersOf(servers);
    std::map<Sid, config::Server>& members = list.servers;
    if (members.empty()) members[servers.front().sid()] = memberOf(servers.front().sid(), false);
    const Sid sid = std::max(servers.back().sid(), members.rbegin()->first) + 1;
    members[sid] = memberOf(sid, observer);

    Ports ports(isFree);
    for (const auto& [each, member] : members) {
        ports.keep(member.quorum.port);
        ports.keep(member.election.port);
    }
    for (const Server& server : servers) {
        ports.keep(server.config.client.port);
        ports.keep(viewOf(server).quorumPort);
        ports.keep(viewOf(server).electionPort);
        if (server.config.secureClient) ports.keep(server.config.secureClient->port);
    }

    const config::ServerConfig& previous = servers.back().config;
    Server added = serverLike(lab, sid, previous);
    const bool wasStandalone = previous.standalone();
    const auto takeNext = [&](config::Endpoint& at) {
        at.port = ports.allocate(static_cast<std::uint16_t>(at.port + 1));
    };
    if (added.config.plainClients) takeNext(added.config.client);
    if (added.config.secureClient) takeNext(*added.config.secureClient);
    if (added.config.admin.enabled && added.config.admin.at.port != 0) takeNext(added.config.admin.at);
    if (added.config.prometheus.enabled && added.config.prometheus.at.port != 0)
        takeNext(added.config.prometheus.at);

    const ensemble::ServerView last = viewOf(servers.back());
    std::uint16_t quorum = last.quorumPort == 0 ? kQuorumPort - 1 : last.quorumPort,
                  election = last.electionPort == 0 ? kElectionPort - 1 : last.electionPort;
    // Only the lab on the usual client port takes the usual ports, so that two labs can grow at the same
    // time.
    const bool anyPorts = wasStandalone && clientEndpoint(first).port != kClientPort;
    const auto takeAfter = [&](std::uint16_t port) {
        return ports.allocate(anyPorts ? std::uint16_t{0} : static_cast<std::uint16_t>(port + 1));
    };
    for (auto& [each, member] : members) {
        if (member.quorum.port == 0) member.quorum.port = quorum = takeAfter(quorum);
        if (member.election.port == 0) member.election.port = election = takeAfter(election);
    }

    servers.push_back(std::move(added));
    assignMembers(servers, std::move(list));
    for (Server& server : servers)
        if (wasStandalone) updatePeerProtection(server.config);
    return servers;
}

Result<std::vector<Server>> withoutServer(std::vector<Server> servers, Sid sid) {
    config::Members members = membersOf(servers);
    const std::size_t erasedServers =
        std::erase_if(servers, [sid](const Server& one) { return one.sid() == sid; });
    const std::size_t erasedMembers = members.servers.erase(sid);
    if (erasedServers == 0 && erasedMembers == 0)
        return Error{storage::Errc::Missing, Core::tr("There is no server %1.", sid)};

    if (servers.empty())
        return invalidChange(Core::tr("Cannot remove the only server of a lab. Delete the lab instead."));
    if (std::all_of(servers.begin(), servers.end(), [](const Server& one) { return one.observer(); }))
        return invalidChange(Core::tr(
            "Cannot remove server %1: it is the only voting server, and an observer cannot become leader.",
            sid));

    members.groups.erase(sid);
    members.weights.erase(sid);
    assignMembers(servers, std::move(members));
    return servers;
}

std::vector<Server> standaloneIfSingle(std::vector<Server> servers) {
    if (servers.size() != 1 || servers.front().config.servers.size() != 1) return servers;
    assignMembers(servers, {}); // The server keeps its id.
    servers.front().config.standaloneEnabled = true;
    updatePeerProtection(servers.front().config);
    return servers;
}

Result<std::vector<Server>> withClientPorts(std::vector<Server> servers, std::uint16_t first) {
    if (first == 0 || first + servers.size() - 1 > kLastPort)
        return invalidChange(
            Core::tr("Client ports must be between 1 and %1. Choose another starting port.", kLastPort));
    for (std::size_t index = 0; index < servers.size(); ++index)
        clientEndpoint(servers[index].config).port = static_cast<std::uint16_t>(first + index);
    updateClientPorts(servers);
    return servers;
}

Result<void> saveLayout(storage::Disk& disk, const std::vector<Server>& servers) {
    for (const Server& server : servers)
        if (auto saved = saveServer(disk, server); !saved) return saved;
    return {};
}

Quorum quorumOf(const std::vector<Server>& servers) {
    const config::Members members = membersOf(servers);
    return members.servers.empty() ? Quorum({servers.front().sid()}) : members.quorum();
}

Result<void> checkInSync(storage::Disk& disk, const std::vector<Server>& before,
                         const std::vector<Server>& after) {
    std::map<Sid, Zxid> reached;
    Zxid furthest;
    for (const Server& server : before) {
        if (server.observer()) continue;
        storage::StoreOptions options;
        options.dataDir = server.config.dataDir;
        options.dataLogDir = server.config.dataLogDir;
        const auto store = storage::Store::open(disk, options);
        const auto last = store ? (*store)->lastLogged() : Result<Zxid>(store.error());
        if (!last) return last.error();

        reached[server.sid()] = *last;
        furthest = std::max(furthest, *last);
    }

    std::set<Sid> behind;
    for (const Server& server : after)
        if (reached[server.sid()] < furthest) behind.insert(server.sid());
    if (!quorumOf(after).contains(behind)) return {};
    return makeError(
        Core::tr("The lab's servers are not in sync, so this change could lose data. Start the lab, then "
                 "add or remove servers while it is running."));
}

} // namespace zk::lab
