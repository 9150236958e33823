#include "config/connect.h"

#include "base/address.h"
#include "base/characters.h"
#include "base/text_file.h"
#include "config/properties.h"
#include "config/server_line.h"

namespace zk::config {

namespace {

Error bad(const std::string& file, const Property& property, const Sentence& what) {
    return {Errc::BadValue, Core::tr("%1:%2: %3: %4", file, property.line, property.key, what)};
}

// `own` is the client address of the server that the file belongs to.
Result<ClientHosts> clientHostsOf(const std::vector<Server>& servers, const Endpoint& own,
                                  std::uint16_t securePort, const std::string& file) {
    ClientHosts hosts;
    for (const Server& server : servers) {
        Endpoint client = server.client.value_or(Endpoint{{}, own.port});
        if (client.port == 0)
            return Error{
                Errc::Missing,
                Core::tr(
                    "%1: no client port is set; add clientPort=2181, or append ;2181 to each server.N line",
                    file)};
        if (isWildcard(client.host)) client.host = server.quorum.host;
        if (isWildcard(client.host) && !isLoopback(own.host)) client.host = own.host;
        if (isWildcard(client.host)) {
            hosts.warning = Core::tr("Server %1 was omitted, because the file lists it as %2, which would "
                                     "connect to this computer. Enter that server's host name yourself.",
                                     server.sid, server.quorum.host);
            continue;
        }
        hosts.needsTls = hosts.needsTls || client.port == securePort;
        hosts.connectString += (hosts.connectString.empty() ? "" : ",") + text(client);
    }
    if (hosts.connectString.empty()) return Error{Errc::Missing, hosts.warning};
    return hosts;
}

} // namespace

Result<ClientHosts> connectStringOf(std::string_view text, const std::string& file) {
    const Error isNone{Errc::Missing, Core::tr("%1 is not a zoo.cfg file: it has no server.N lines and no "
                                               "clientPort; choose the file that ZooKeeper is started with",
                                               file)};
    if (decodeText(text).find('\0') != std::string::npos) return isNone;
    const auto properties = readProperties(text, file);
    if (!properties) return properties.error();
    constexpr std::string_view prefix = "server.";
    std::vector<Server> servers;
    Endpoint own, secure;
    std::string dynamicFile;
    for (const Property& property : *properties) {
        if (const auto character = lookAlikeAtName(property.key))
            return Error{Errc::Unreadable, Core::tr("%1:%2: %3", file, property.line, *character)};
        if (property.key == "dynamicConfigFile") dynamicFile = property.value;
        if (property.key == "clientPortAddress") own.host = property.value;
        if (property.key == "secureClientPortAddress") secure.host = property.value;
        if (property.key == "clientPort" || property.key == "secureClientPort") {
            const auto port = wholeNumber(property.value);
            if (!port || *port < 0 || *port > UINT16_MAX)
                return bad(file, property,
                           Core::tr("\"%1\" is not a valid port; use a number such as 2181", property.value));
            Endpoint& endpoint = property.key == "clientPort" ? own : secure;
            endpoint.port = static_cast<std::uint16_t>(*port);
        }
        if (!property.key.starts_with(prefix)) continue;
        const auto sid = wholeNumber(std::string_view(property.key).substr(prefix.size()));
        if (!sid)
            return bad(
                file, property,
                Core::tr("the key has no valid server id; use a line such as server.1=host:2888:3888"));
        auto server = parseServerLine(*sid, property.value);
        if (!server) return bad(file, property, server.error());
        servers.push_back(std::move(*server));
    }
    if (servers.empty() && !dynamicFile.empty())
        return Error{Errc::Missing, Core::tr("%1: the servers are listed in %2; choose that file instead",
                                             file, dynamicFile)};
    if (own.port == 0 && secure.port != 0) own = secure;
    if (servers.empty() && own.port == 0) return isNone;
    if (servers.empty()) servers.push_back({0, {"127.0.0.1", 0}, {}, Role::Participant, own});
    return clientHostsOf(servers, own, secure.port, file);
}

} // namespace zk::config
