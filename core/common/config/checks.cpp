// Do the lines of a zoo.cfg agree with one another and with myid?
#include "base/address.h"
#include "config/parser.h"
#include "config/server_line.h"

#include <algorithm>

namespace zk::config {

Parser::Done Parser::checkRequired() {
    if (!has("dataDir") && misspeltDataDir_) return *misspeltDataDir_;
    if (!has("dataDir"))
        return missing(Core::tr("dataDir is missing; add a line such as dataDir=/var/lib/zookeeper"));
    if (has("clientPortAddress") && !has("clientPort"))
        return contradiction(
            "clientPortAddress",
            Core::tr("clientPortAddress is set, but clientPort is not; add clientPort=2181"));
    if (parsed_.config.standalone()) {
        if (!has("clientPort")) goWithoutClientPort();
        return {};
    }
    for (const char* key : {"initLimit", "syncLimit"}) {
        if (!has(key) && invalid_.contains(key)) return invalid_.at(key).first;
        if (!has(key))
            return missing(Core::tr("%1 is required for an ensemble; add a line such as %1=%2", key,
                                    key[0] == 'i' ? 10 : 5));
    }
    return {};
}

void Parser::goWithoutClientPort() {
    parsed_.config.plainClients = false;
    if (has("secureClientPort")) return;
    const auto self = parsed_.config.self;
    parsed_.warnings.push_back(
        self ? Core::tr("%1: no client port is set, so clients cannot connect; add a line such as "
                        "clientPort=2181, or append ;2181 to the server.%2 line",
                        file_, *self)
             : Core::tr(
                   "%1: no client port is set, so clients cannot connect; add a line such as clientPort=2181",
                   file_));
}

Parser::Done Parser::checkTimeouts() {
    const ServerConfig& config = parsed_.config;
    if (config.minTimeout() <= config.maxTimeout()) return {};
    return contradiction(
        has("minSessionTimeout") ? "minSessionTimeout" : "maxSessionTimeout",
        Core::tr("the minimum session timeout (%1 ms) is greater than the maximum (%2 ms); change "
                 "minSessionTimeout or maxSessionTimeout, which default to 2 and 20 times tickTime",
                 config.minTimeout().count(), config.maxTimeout().count()));
}

Parser::Done Parser::checkServers() {
    ServerConfig& config = parsed_.config;
    if (peerType_ == Role::Observer && config.standalone())
        warn("peerType",
             Core::tr(
                 "peerType=observer is ignored, because no servers are listed; this server runs standalone"));
    if (config.standalone()) return {};
    if (config.servers.size() > kMostMembers)
        return contradiction(serverKey(config.servers.rbegin()->first),
                             Core::tr("the configuration lists %1 servers, but an ensemble can have at most %2 members; remove some server.N lines", config.servers.size(), kMostMembers));

    const auto participants =
        std::count_if(config.servers.begin(), config.servers.end(),
                      [](const auto& entry) { return entry.second.role == Role::Participant; });
    const Sid first = config.servers.begin()->first;
    if (participants == 0)
        return contradiction(
            serverKey(first),
            Core::tr("all listed servers are observers; make at least one of them a participant"));
    // A copied number would silently turn the members of an ensemble into standalone servers.
    if (participants == 1 && repeatedServer_) return *repeatedServer_;
    if (participants == 1 && config.standaloneEnabled) {
        if (config.servers.size() > 1)
            return contradiction(
                serverKey(first),
                Core::tr("a single participant runs standalone, and a standalone server cannot have "
                         "observers; add standaloneEnabled=false, or add more participants"));
        warn(serverKey(first), Core::tr("only one server is listed, so it runs standalone; to run it as an "
                                        "ensemble, add standaloneEnabled=false"));
        if (!has("clientPort") && config.servers.begin()->second.client) {
            config.client = *config.servers.begin()->second.client;
            lines_["clientPort"] = lines_[serverKey(first)];
        }
        config.servers.clear();
        config.weights.clear();
        config.groups.clear();
        return {};
    }
    if (participants % 2 == 0 && advisesOnSize_)
        warn(serverKey(first), Core::tr("an ensemble of %1 participants tolerates no more failures than an "
                                        "ensemble of %2; use an odd number of participants",
                                        participants, participants - 1));
    return {};
}

// A member that loses its list of servers would accept writes that the rest of its ensemble never sees.
Parser::Done Parser::checkStandalone() {
    const ServerConfig& config = parsed_.config;
    if (!config.standalone()) return {};
    const auto dynamic = lines_.find("dynamicConfigFile");
    const std::string list = dynamic == lines_.end() ? file_ : dynamic->second.value;
    if (!config.standaloneEnabled)
        return contradiction("standaloneEnabled",
                             Core::tr("standaloneEnabled=false requires at least one server.N line, but %1 "
                                      "has none; add the ensemble's servers to that file",
                                      list));
    if (disk_.exists && disk_.exists(config.dataDir + "/version-2/currentEpoch"))
        warn("dataDir", Core::tr("this server runs standalone, but its data comes from a member of an "
                                 "ensemble; if that ensemble still exists, stop this server and list all "
                                 "members in %1",
                                 list));
    else if (dynamic != lines_.end())
        warn("dynamicConfigFile",
             Core::tr("the dynamic configuration file %1 defines no ensemble, so this server runs "
                      "standalone; to join an ensemble, add its server.N lines to that file",
                      list));
    return {};
}

Parser::Done Parser::checkGroups() {
    ServerConfig& config = parsed_.config;
    for (const auto& [sid, weight] : std::map(config.weights)) {
        const std::string key = "weight." + std::to_string(sid);
        if (!config.servers.contains(sid)) {
            warn(key, Core::tr("%1 is ignored, because there is no server %2", key, sid));
            config.weights.erase(sid);
            continue;
        }
        if (config.groups.empty())
            return contradiction(
                key,
                Core::tr(
                    "weights apply only to servers in groups; add group.N lines, or remove the weights"));
    }
    for (const auto& [sid, group] : config.groups)
        if (!config.servers.contains(sid))
            return contradiction("group." + std::to_string(group),
                                 Core::tr("the group contains server %1, which is not defined; add a "
                                          "server.%1 line, or remove the server from the group",
                                          sid));
    if (config.groups.empty()) return {};
    for (const auto& [sid, server] : config.servers)
        if (server.role == Role::Participant && !config.groups.contains(sid))
            return contradiction(serverKey(sid), Core::tr("server %1 is not in any group; if groups are "
                                                          "defined, every participant must belong to one",
                                                          sid));
    return {};
}

Parser::Done Parser::checkPorts() {
    const ServerConfig& config = parsed_.config;
    std::map<std::pair<std::string, std::uint16_t>, std::pair<Sid, Sentence>> owners;
    for (const auto& [sid, server] : config.servers) {
        const std::string host =
            lowered(server.quorum.host == "localhost" ? "127.0.0.1" : server.quorum.host);
        std::vector<std::pair<std::uint16_t, Sentence>> ports = {
            {server.quorum.port, Core::tr("the quorum port of server %1", sid)},
            {server.election.port, Core::tr("the election port of server %1", sid)}};
        const Sentence clientPort = Core::tr("the client port of server %1", sid);
        if (server.client)
            ports.emplace_back(server.client->port, clientPort);
        else if (config.self == sid && has("clientPort") && config.client.port != 0)
            ports.emplace_back(config.client.port, clientPort);
        if (config.self == sid && config.secureClient && config.secureClient->port != 0)
            ports.emplace_back(config.secureClient->port,
                               Core::tr("the secure client port of server %1", sid));
        for (const auto& [port, owner] : ports) {
            const auto [before, isNew] = owners.emplace(std::pair(host, port), std::pair(sid, owner));
            if (isNew) continue;
            const Sentence clash = Core::tr("port %1 on %2 is used as both %3 and %4; change one of them",
                                            port, server.quorum.host, before->second.second, owner);
            if (before->second.first == sid) return contradiction(serverKey(sid), clash);
            warn(serverKey(sid), clash);
        }
    }
    return {};
}

Parser::Done Parser::checkTls() {
    ServerConfig& config = parsed_.config;
    if (has("secureClientPortAddress") && !has("secureClientPort"))
        return contradiction(
            "secureClientPortAddress",
            Core::tr(
                "secureClientPortAddress is set, but secureClientPort is not; add secureClientPort=2281"));
    const bool spoken = config.secureClient || config.portUnification;
    if (!spoken && !config.tls.keyStore.location.empty())
        warn("ssl.keyStore.location",
             Core::tr("a key store is set, but no port uses TLS; add secureClientPort=2281"));
    if (!spoken) return {};
    config.x509Logins = true;
    const char* const why = config.secureClient ? "secureClientPort" : "client.portUnification";
    if (config.tls.keyStore.location.empty())
        return contradiction(why, Core::tr("TLS requires a private key and a certificate; set "
                                           "ssl.keyStore.location to a PEM, PKCS12 or JKS file"));
    if (config.tls.clientAuth != ClientAuth::None && config.tls.trustStore.location.empty())
        return contradiction(
            why,
            Core::tr("client certificates cannot be verified without a trust store; set "
                     "ssl.trustStore.location to a file of CA certificates, or set ssl.clientAuth=none"));
    if (config.plainClients && config.secureClient && config.client.port != 0 &&
        config.client.port == config.secureClient->port)
        return contradiction("secureClientPort",
                             Core::tr("secureClientPort and clientPort are the same port; change one of "
                                      "them, or replace secureClientPort with client.portUnification=true"));
    return {};
}

Parser::Done Parser::checkSelf() {
    ServerConfig& config = parsed_.config;
    const Server& self = config.servers.at(*config.self);
    constexpr Sid kMostWithExtendedTypes = 254;
    if (config.extendedTypes && self.sid > kMostWithExtendedTypes)
        return contradiction("extendedTypesEnabled",
                             Core::tr("extendedTypesEnabled requires a server id of at most %1, but this "
                                      "server's id is %2. Its session ids would be mistaken for TTLs; change "
                                      "the server id, or remove extendedTypesEnabled",
                                      kMostWithExtendedTypes, self.sid));
    if (peerType_ && *peerType_ != self.role)
        warn("peerType",
             Core::tr("peerType is ignored, because the server.%1 line sets the role to %2", self.sid,
                      std::string_view(self.role == Role::Observer ? "observer" : "participant")));
    if (!has("clientPort")) {
        if (self.client)
            config.client = *self.client;
        else
            goWithoutClientPort();
        return {};
    }
    if (!self.client) return {};
    const bool sameHost = isWildcard(config.client.host) || config.client.host == self.client->host;
    if (!sameHost || config.client.port != self.client->port)
        return contradiction("clientPort", Core::tr("the client address or port differs from the one in the "
                                                    "server.%1 line; remove clientPort and clientPortAddress",
                                                    self.sid));
    if (!isWildcard(self.client->host)) config.client = *self.client;
    return {};
}

Parser::Done Parser::checkProtection() {
    const ServerConfig& config = parsed_.config;
    const auto whyUnused = [&](ProtectedPart part) -> Sentence {
        const bool usesTls = config.secureClient || config.portUnification;
        if (part == ProtectedPart::Tls && !usesTls) return Core::tr("no port uses TLS");
        if (part == ProtectedPart::Plaintext && usesTls) return Core::tr("a port already uses TLS");
        if (part == ProtectedPart::Admin && !config.admin.enabled)
            return Core::tr("the AdminServer is disabled");
        if (part == ProtectedPart::Metrics && !config.prometheus.enabled)
            return Core::tr("the Prometheus metrics provider is disabled");
        if (part == ProtectedPart::QuorumTls && config.admin.usesTls()) return {};
        if ((part == ProtectedPart::Ensemble || part == ProtectedPart::QuorumTls) && config.standalone())
            return Core::tr("this server runs standalone");
        if (part == ProtectedPart::QuorumTls && !config.peers.useTls && !config.peers.portUnification)
            return Core::tr("the servers do not use TLS");
        return {};
    };
    for (const auto& [part, what] : unhonoured_) {
        const Sentence why = whyUnused(part);
        if (!why)
            return Error{
                Errc::BadValue,
                Core::tr("%1. The server will not start, because it cannot apply this security setting",
                         what)};
        parsed_.warnings.push_back(Core::tr("%1. The setting is ignored, because %2", what, why));
    }
    return {};
}

Result<Parsed> Parser::finish(const Outside& outside) {
    advisesOnSize_ = outside.advisesOnSize;
    for (const auto check :
         {&Parser::checkServers, &Parser::checkRequired, &Parser::checkTimeouts, &Parser::checkGroups})
        if (auto done = (this->*check)(); !done) return done.error();
    if (!parsed_.config.standalone()) {
        if (auto done = findSelf(); !done) return done.error();
        if (auto done = checkSelf(); !done) return done.error();
    }
    for (const auto check :
         {&Parser::checkStandalone, &Parser::checkProtection, &Parser::checkTls, &Parser::checkPorts,
          &Parser::checkEnforcement, &Parser::checkQuorumSwitches, &Parser::checkAdminTls}) {
        const Done done = (this->*check)();
        if (!done && outside.starts) return done.error();
        if (!done) parsed_.warnings.push_back(done.error().sentence());
    }
    if (outside.starts)
        if (auto done = readLogins(outside.javaProperties); !done) return done.error();
    return std::move(parsed_);
}

} // namespace zk::config
