#include "ensemble/reconfiguration.h"

#include "base/address.h"
#include "base/characters.h"
#include "base/parse.h"
#include "config/server_line.h"

#include <algorithm>

namespace zk::ensemble {

namespace {

Error invalidEdit(Sentence text) {
    return {config::Errc::BadValue, std::move(text)};
}

std::string serverLinePrefix(Sid sid) {
    return "server." + std::to_string(sid) + "=";
}

std::string serverLineOf(const config::Server& server) {
    return serverLinePrefix(server.sid) + config::text(server);
}

// Changes only the role, so that a line keeps all of its addresses.
std::string lineWithRole(std::string line, config::Role role) {
    const std::size_t end = std::min(line.find(';'), line.size());
    std::size_t start = end;
    for (const std::string_view word : {":participant", ":observer"})
        if (std::string_view(line).substr(0, end).ends_with(word)) start = end - word.size();
    return line.replace(start, end - start, role == config::Role::Observer ? ":observer" : ":participant");
}

// Other characters could end the line or the list of a request.
bool isValidMemberHost(std::string_view host) {
    return !host.empty() && std::ranges::all_of(host, [](char c) {
        return isLetterOrDigit(c) || std::string_view(".-_:%").find(c) != std::string_view::npos;
    });
}

Result<void> checkEdit(const config::Members& current, const MemberEdit& edit) {
    const Sid sid = edit.server.sid;
    if (edit.kind != MemberEdit::Kind::Add) {
        if (current.servers.contains(sid)) return {};
        return invalidEdit(Core::tr("Server %1 is not a member of the ensemble.", sid));
    }

    if (current.servers.contains(sid))
        return invalidEdit(Core::tr("Server %1 is already a member. Choose another ID.", sid));
    if (!isValidMemberHost(edit.server.quorum.host))
        return invalidEdit(Core::tr("Enter the host name or IP address of the new server, without a port."));
    return {};
}

// Returns true if both servers would listen on the same client address of the same machine.
bool shareClientAddress(const config::Server& left, const config::Server& right) {
    if (!left.client || !right.client || left.client->port != right.client->port) return false;

    const std::string &address = left.client->host, &other = right.client->host;
    const bool haveSameHost = lowered(left.quorum.host) == lowered(right.quorum.host);
    if (isWildcard(address) || isWildcard(other)) return haveSameHost;
    if (lowered(address) != lowered(other)) return false;

    // Each machine has its own loopback addresses.
    const bool areOnOneMachine =
        haveSameHost || isLoopback(left.quorum.host) || isLoopback(right.quorum.host);
    return areOnOneMachine || !isLoopback(address);
}

// The leader accepts some duplicate addresses, and the new server then closes its client port.
Result<void> checkClientAddressIsFree(const config::Members& current, const config::Server& joiner) {
    for (const auto& [sid, member] : current.servers)
        if (shareClientAddress(joiner, member))
            return invalidEdit(Core::tr(
                "Server %1 already uses this client address. Choose another host or client port.", sid));
    return {};
}

// An incremental request needs a client port in each new line, and does not support groups. In those cases,
// the request lists all members instead.
config::MemberChange uncheckedRequest(const Configuration& current, const MemberEdit& edit) {
    const Sid sid = edit.server.sid;
    const config::Members after = edit.appliedTo(current.members);
    if (!current.members.groups.empty()) {
        std::string list = config::quorumText(after);
        list.resize(std::min(list.rfind("\nversion="), list.size()));
        std::ranges::replace(list, '\n', ',');
        return {.members = std::move(list)};
    }
    if (edit.kind == MemberEdit::Kind::Remove) return {.leaving = std::to_string(sid)};

    std::string others, own = serverLineOf(edit.server);
    for (const std::string& line : current.lines) {
        if (line.starts_with(serverLinePrefix(sid)))
            own = lineWithRole(line, edit.server.role);
        else
            others += line + ",";
    }

    if (after.servers.at(sid).client) return {.joining = std::move(own)};
    return {.members = others + own};
}

client::Callback<std::string> toConfiguration(client::Callback<Configuration> done) {
    return [done = std::move(done)](const Result<std::string>& body) {
        if (!body) return done(body.error());
        const auto response = jute::decode<jute::GetDataResponse>(*body);
        if (!response) return done(response.error());
        done(parseConfiguration(response->data.value_or("")));
    };
}

} // namespace

Result<Configuration> parseConfiguration(std::string_view text) {
    auto members = config::parseMembers(text);
    if (!members) return members.error();
    Configuration parsed{{}, std::move(*members)};
    for (const std::string_view line : splitAt(text, '\n'))
        if (line.starts_with("server.")) parsed.lines.emplace_back(line);
    return parsed;
}

bool MemberEdit::isAppliedIn(const config::Members& members) const {
    const auto found = members.servers.find(server.sid);
    if (found == members.servers.end()) return kind == Kind::Remove;
    return kind != Kind::Remove && found->second.role == server.role &&
           (kind == Kind::ChangeRole || found->second.quorum.port == server.quorum.port);
}

config::Members MemberEdit::appliedTo(config::Members members) const {
    if (kind == Kind::Add) members.servers[server.sid] = server;
    if (kind == Kind::ChangeRole && members.servers.contains(server.sid))
        members.servers[server.sid].role = server.role;
    if (kind == Kind::Remove) {
        members.servers.erase(server.sid);
        members.groups.erase(server.sid);
        members.weights.erase(server.sid);
    }
    return members;
}

Result<config::MemberChange> requestFor(const Configuration& current, const MemberEdit& edit) {
    if (const auto valid = checkEdit(current.members, edit); !valid) return valid.error();
    config::MemberChange change = uncheckedRequest(current, edit);
    if (const auto valid = config::changedMembers(current.members, change, false); !valid)
        return invalidEdit(Core::tr("The change is invalid: %1", valid.error()));

    if (edit.kind == MemberEdit::Kind::Add)
        if (const auto free = checkClientAddressIsFree(current.members, edit.server); !free)
            return free.error();
    return change;
}

std::string joinerSettings(const Configuration& current, const config::Server& joiner,
                           std::uint16_t securePort) {
    std::string text = "reconfigEnabled=true\nstandaloneEnabled=false\n";
    if (securePort != 0) text += "secureClientPort=" + std::to_string(securePort) + "\n";
    for (const std::string& line : current.lines)
        text += line + "\n";
    return text + serverLineOf(joiner) + "\n";
}

void readConfiguration(client::Client& client, client::Callback<Configuration> done) {
    client.sync("/", [](const Result<void>&) {}); // The server handles the read after it.
    client.request(jute::OpCode::GetData, jute::encode(jute::ReadRequest{"/zookeeper/config", false}),
                   toConfiguration(std::move(done)));
}

void reconfigure(client::Client& client, const config::MemberChange& change, std::uint64_t version,
                 client::Callback<Configuration> done) {
    std::string body;
    jute::Writer out(body);
    for (const std::string& list : {change.joining, change.leaving})
        jute::write(out, list.empty() ? Buffer() : Buffer(list));
    jute::write(out, Buffer(change.members));
    out.i64(static_cast<std::int64_t>(version));
    client.request(jute::OpCode::Reconfig, std::move(body), toConfiguration(std::move(done)));
}

Sentence explainReconfigError(const Error& error) {
    using jute::ErrorCode;
    switch (client::toErrorCode(error)) {
    case ErrorCode::ReconfigDisabled:
        return Core::tr(
            "Reconfiguration is disabled. Add reconfigEnabled=true to the zoo.cfg of every server, "
            "and restart the servers one at a time.");
    case ErrorCode::NoAuth:
        return Core::tr("This connection may not change /zookeeper/config. Authenticate as a superuser "
                        "(superDigest, superUser or X509AuthenticationProvider.superUser on the servers), or "
                        "ask a superuser to grant you write permission on that znode.");
    case ErrorCode::NewConfigNoQuorum:
        return Core::tr("Too few of the new voters are connected to the leader to form a quorum. Start the "
                        "missing servers, wait until they are FOLLOWING, and try again.");
    case ErrorCode::BadVersion:
        return Core::tr(
            "The members were changed by another client after the preview, so this change was not "
            "made. Review the current members and try again.");
    case ErrorCode::ReconfigInProgress:
        return Core::tr("Another reconfiguration is in progress. Wait until it has finished, and try again.");
    case ErrorCode::Unimplemented:
        return Core::tr("This server does not support reconfiguration. If it is standalone, add "
                        "standaloneEnabled=false, reconfigEnabled=true and a server.N line for it to its "
                        "zoo.cfg, and restart it.");
    case ErrorCode::BadArguments:
        return Core::tr(
            "The leader rejected the new member list; its log has the reason. An ensemble needs at "
            "least two voters, unless its servers have standaloneEnabled=false.");
    case ErrorCode::ConnectionLoss:
    case ErrorCode::OperationTimeout:
        return Core::tr("The ensemble did not confirm the change, but it may still take effect. Check the "
                        "members before you try again.");
    default: return Core::tr("Cannot change the members: %1", error);
    }
}

} // namespace zk::ensemble
