#include "config/reconfig.h"

#include "base/address.h"
#include "base/parse.h"
#include "config/parser.h"

#include <algorithm>

namespace zk::config {

namespace {

// Together with kMostMembers, this limit keeps the member list small enough for a vote.
constexpr std::size_t kLongestHostName = 255;

Error invalidChange(const Sentence& why) {
    return {Errc::BadValue, why};
}

std::vector<Endpoint> endpointsOf(const Server& server) {
    std::vector<Endpoint> endpoints{server.quorum, server.election};
    if (server.client) endpoints.push_back(*server.client);
    return endpoints;
}

// Like Apache ZooKeeper, this ignores wildcard and loopback addresses, which differ from machine to machine.
Result<void> checkAddressesAreFree(const Server& joiner, const Members& members) {
    for (const Endpoint& wanted : endpointsOf(joiner)) {
        const std::string host = lowered(wanted.host);
        if (isWildcard(host) || isLoopback(host)) continue;
        for (const auto& [sid, other] : members.servers)
            for (const Endpoint& used : endpointsOf(other))
                if (sid != joiner.sid && used.port == wanted.port && lowered(used.host) == host)
                    return invalidChange(
                        Core::tr("server %1 cannot use the address %2, because server %3 uses it", joiner.sid,
                                 text(wanted), sid));
    }
    return {};
}

Result<Server> parseJoiner(std::string_view line) {
    const std::vector<std::string_view> parts = listItems(line, '=');
    const auto sid = parts.size() == 2 ? wholeNumber(parts[0].substr(parts[0].rfind('.') + 1)) : std::nullopt;
    if (!sid || *sid < 0)
        return invalidChange(Core::tr("\"%1\" is not a valid server line; the format is "
                                      "server.N=host:quorumPort:electionPort;clientPort",
                                      line));
    const auto server = parseServerLine(*sid, parts[1]);
    if (!server) return invalidChange(Core::tr("%1: %2", line, server.error()));
    if (!server->client)
        return invalidChange(
            Core::tr("the line of server %1 has no client port; append one, such as ;2181", *sid));
    return *server;
}

Result<Members> changeIncrementally(Members members, const MemberChange& change) {
    if (!members.groups.empty())
        return invalidChange(Core::tr(
            "servers cannot be added or removed one by one, because the ensemble uses groups; give the full "
            "list of members instead"));

    for (const std::string_view item : listItems(change.leaving, ',')) {
        const auto sid = wholeNumber(item);
        if (!sid) return Error{Errc::Unreadable, Core::tr("\"%1\" is not a valid server id", item)};
        members.servers.erase(*sid);
    }

    for (const std::string_view line : listItems(change.joining, ',')) {
        const auto server = parseJoiner(line);
        if (!server) return server.error();
        if (const auto free = checkAddressesAreFree(*server, members); !free) return free.error();
        members.servers[server->sid] = *server;
        if (members.servers.size() > kMostMembers) break; // checkMembers() reports it.
    }
    return members;
}

Result<Members> parseFullList(std::string list) {
    std::ranges::replace(list, ',', '\n');
    const auto properties = readProperties(list, "ensemble membership");
    if (!properties) return properties.error();

    for (const Property& property : *properties) {
        if (property.key != "version" && !isOfMembers(property.key))
            return invalidChange(
                Core::tr("unknown key %1; a list of members can contain only server.N, group.N and weight.N",
                         property.key));
        if (property.value.find('|') != std::string::npos)
            return invalidChange(
                Core::tr("multiple addresses per server are not supported; specify only one"));
    }

    auto members = parseMembers(list);
    if (!members || (members->groups.empty() && members->weights.empty())) return members;

    const Quorum voters = members->quorum();
    for (const Sid sid : voters.voters())
        if (!members->groups.contains(sid))
            return invalidChange(Core::tr("server %1 is not in any group; if groups are "
                                          "defined, every participant must belong to one",
                                          sid));
    for (const auto& [sid, group] : members->groups)
        if (!members->servers.contains(sid))
            return invalidChange(Core::tr("the group contains server %1, which is not defined; add a "
                                          "server.%1 line, or remove the server from the group",
                                          sid));

    // Apache servers would count the weight of an observer, which can never be reached.
    const auto doesNotVote = [&](const auto& entry) { return !voters.isVoter(entry.first); };
    std::erase_if(members->groups, doesNotVote);
    std::erase_if(members->weights, doesNotVote);
    return members;
}

// Every server must be able to write the list to a file, and to start from that file.
Result<void> checkServer(const Server& server) {
    const auto isInvalid = [](char c) {
        return c <= ' ' || c > '~' || std::string_view("\\=,;|[]").find(c) != std::string_view::npos;
    };
    std::set<std::uint16_t> ports;
    for (const Endpoint& endpoint : endpointsOf(server)) {
        if (endpoint.host.size() > kLongestHostName || std::ranges::any_of(endpoint.host, isInvalid))
            return invalidChange(Core::tr("the line of server %1 has an invalid host name", server.sid));
        if (!ports.insert(endpoint.port).second)
            return invalidChange(
                Core::tr("server %1 uses port %2 twice; its quorum, election and client ports must differ",
                         server.sid, endpoint.port));
    }
    return {};
}

Result<void> checkMembers(const Members& members, bool standaloneEnabled) {
    if (members.servers.size() > kMostMembers)
        return invalidChange(Core::tr("an ensemble can have at most %1 members", kMostMembers));
    for (const auto& [sid, server] : members.servers)
        if (auto checked = checkServer(server); !checked) return checked;
    const std::size_t voters = members.quorum().voters().size();
    if (voters == 0) return invalidChange(Core::tr("at least one participant must remain"));
    if (voters == 1 && standaloneEnabled)
        return invalidChange(Core::tr(
            "at least two participants must remain, unless the servers have standaloneEnabled=false"));
    return {};
}

} // namespace

Result<Members> changedMembers(const Members& current, const MemberChange& change, bool standaloneEnabled) {
    auto members = change.members ? parseFullList(*change.members) : changeIncrementally(current, change);
    if (!members) return members;
    if (const auto checked = checkMembers(*members, standaloneEnabled); !checked) return checked.error();
    members->version = current.version;
    return members;
}

} // namespace zk::config
