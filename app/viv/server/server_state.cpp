#include "viv/server/server_state.h"

#include "viv/commands.h"

#include "admin/status.h"
#include "base/address.h"
#include "base/bytes.h"
#include "base/parse.h"
#include "base/path.h"
#include "examine/queries.h"
#include "explain/explain.h"
#include "host/apache_server.h"
#include "host/config_file.h"
#include "host/data_access.h"
#include "host/running_servers.h"
#include "sasl/exchange.h"
#include "storage/disk.h"

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <iostream>
#include <set>

namespace zk::viv {

using namespace std::chrono_literals;

namespace {

constexpr Duration kStatusTimeout = 3s;
constexpr Duration kMemberTimeout = 1s; // For connecting to another member of the ensemble.
constexpr std::string_view kLooking = "looking";

// The address at which to query a server, and the TLS options if it needs TLS.
struct StatusEndpoint {
    client::Address address;
    std::optional<TlsOptions> tls;
};

// Replaces a wildcard address with localhost.
client::Address connectableAddress(const config::Endpoint& at) {
    return {isWildcard(at.host) ? "localhost" : at.host, at.port};
}

// For TLS, uses the server's own key store and trust store, since viv runs on the server's machine. Host name
// verification is off, because the certificate need not cover the local name.
StatusEndpoint statusEndpointOf(const config::ServerConfig& config) {
    if (config.plainClients || !config.secureClient) return {connectableAddress(config.client), std::nullopt};
    TlsOptions tls = config.tls;
    tls.hostnameVerification = false;
    return {connectableAddress(*config.secureClient), std::move(tls)};
}

struct ModeResponse {
    std::string mode; // "leader", "looking"; empty: see `problem`
    std::string problem;
    bool isPortClosed = false;
};

ModeResponse queryMode(const StatusEndpoint& endpoint) {
    const examine::Probe::Outcome outcome =
        examine::queryServer(endpoint.address, endpoint.tls ? &*endpoint.tls : nullptr, kStatusTimeout);
    const auto lines = admin::parseSrvr(outcome.answer);
    if (const auto mode = lines.find("Mode"); mode != lines.end()) return {mode->second, {}};
    if (outcome.answer.starts_with("This ZooKeeper instance")) return {std::string(kLooking), {}};

    if (outcome.speaksPlainly())
        return {{},
                "The server is running, but does not allow the srvr command. Add srvr to "
                "4lw.commands.whitelist."};
    if (outcome.connected && outcome.silent)
        return {{},
                "The client port accepts connections, but the server does not respond. It may be paused, "
                "overloaded or still loading its data."};
    if (outcome.connected && outcome.answer.empty())
        return {{},
                "The client port accepts connections, but sent no response (" + outcome.fault.english() +
                    "). Check the TLS settings and maxClientCnxns, and read the server's log."};
    if (!outcome.connected)
        return {{},
                "Error contacting service. It is probably not running. (" + outcome.fault.english() + ")",
                true};
    return {{},
            "The port does not respond like a ZooKeeper client port: " +
                examine::whyNoSession(outcome).english()};
}

std::optional<host::RunningServer> registrationOf(const config::ServerConfig& config) {
    std::error_code unknown;
    for (const host::RunningServer& server : host::runningServers())
        if (std::filesystem::equivalent(pathOf(server.dataDir), pathOf(config.dataDir), unknown))
            return server;
    return std::nullopt;
}

struct ReportedCondition {
    admin::Condition condition;
    bool isSnapshotStuck = false;
};

// Asks the server if it allows mntr. Otherwise reads its registration, which may be half a second old.
ReportedCondition conditionOf(const config::ServerConfig& config, const StatusEndpoint& endpoint) {
    if (admin::isAllowed("mntr", config.whitelist)) {
        const TlsOptions* const tls = endpoint.tls ? &*endpoint.tls : nullptr;
        auto values =
            admin::parseMntr(examine::queryServer(endpoint.address, tls, kStatusTimeout, "mntr").answer);
        if (const auto stuck = values.find("zk_disk_write_stuck"); stuck != values.end()) {
            // Any other long write belongs to a snapshot, a purge or the audit log.
            const bool isStuck = stuck->second == "1";
            const std::chrono::milliseconds age(parseInteger(values["zk_disk_write_age_ms"]).value_or(0));
            return {{admin::parseNotServing(values["zk_not_serving_reason"]), isStuck},
                    !isStuck && age >= std::max<Duration>(config.tickTime, config.fsyncWarning)};
        }
    }

    const host::RunningServer registered = registrationOf(config).value_or(host::RunningServer());
    return {registered.condition, registered.isSnapshotStuck};
}

// Returns the mode of a server that responds to srvr that it is not serving.
std::string modeWithoutClients(const admin::Condition& condition) {
    using admin::NotServing;
    switch (condition.notServing.value_or(NotServing::Looking)) {
    case NotServing::FollowerBehind: return "follower";
    case NotServing::ObserverBehind: return "observer";
    case NotServing::LeaderServesNo: return "leader";
    default: return std::string(kLooking);
    }
}

// Returns the server's own reason, and what viv explain concludes from it.
std::string lastReasonText(const std::string& reason) {
    std::string text = "\nIt last started an election for this reason: " + withoutControls(reason) + ".";
    const auto explained = explain::explainLogs({explain::textInput({}, reason)});
    if (explained && !explained->findings.empty())
        text += "\n" + explained->findings.front().title.english() + ". " +
                explained->findings.front().remedy.english();
    return text;
}

// Explains why a server is not serving: "No leader yet: 1 of 3 voting servers reachable, quorum 2."
std::string whyLooking(const config::ServerConfig& config) {
    if (config.standalone()) return "The server is still loading its data.";
    const host::RunningServer registered = registrationOf(config).value_or(host::RunningServer());
    if (!registered.mistake.empty()) return "This server has not joined the ensemble. " + registered.mistake;

    const Quorum quorum = config.quorum();
    std::set<Sid> reachable(quorum.voters().begin(), quorum.voters().end());
    const std::size_t voters = reachable.size();
    std::string missing, failures;
    for (const auto& [sid, failure] : examine::unreachableVoters(config, kMemberTimeout)) {
        reachable.erase(sid);
        missing += fmt::format("{}server {} ({})", missing.empty() ? " Unreachable: " : ", ", sid,
                               config.servers.at(sid).election.host);
        failures += fmt::format("\n  Server {}: {}", sid, failure.english());
    }

    // If a quorum is reachable, the other servers may have a leader that this one does not know about.
    const bool hasQuorum = quorum.contains(reachable);
    std::string text =
        (hasQuorum ? "This server has not joined a leader: " : "No leader yet: ") +
        Core::tr("%1 of %2 voting {server|servers} reachable", reachable.size(), voters).english();
    const bool plain = config.groups.empty() && config.weights.empty();
    if (plain) text += ", quorum " + std::to_string(voters / 2 + 1);
    text += missing.empty() ? "." : "." + missing + "." + failures;

    if (hasQuorum)
        text += "\nThis is normal during an election. Otherwise check the others' status, because a server "
                "that has lost data does not vote.";

    if (!registered.reason.empty()) return text + lastReasonText(registered.reason);
    return hasQuorum ? text + "\nIf this lasts, run \"viv explain\" on the logs of all servers." : text;
}

std::string whyNotServing(const config::ServerConfig& config, const admin::Condition& condition) {
    using admin::NotServing;
    switch (condition.notServing.value_or(NotServing::Looking)) {
    case NotServing::WaitingForDisk:
        return "Waiting for its own disk: a write has not completed. Check the disk. The server rejoins by "
               "itself when the write completes.";
    case NotServing::FollowerBehind:
        return "Following, but too far behind: the server accepts no clients until it has caught up. Check "
               "its disk and its network connection. Writes may depend on it, so stop it only if the other "
               "voters form a quorum.";
    case NotServing::ObserverBehind:
        return "Observing, but too far behind: the server accepts no clients until it has caught up. Check "
               "its disk and its network connection.";
    case NotServing::LeaderServesNo: return "The leader accepts no clients, because it has leaderServes=no.";
    case NotServing::LostData:
        return "Waiting for a leader without voting, because this server has lost data. Start the other "
               "voters. "
               "If they cannot form a quorum without this server, follow the remedy in its log.";
    case NotServing::HigherEpoch:
        return whyLooking(config) +
               "\nIf the other servers have kept their data, this server has stored the epoch of an election "
               "that was abandoned. In that case, leave it running and restart the leader. With more than "
               "three voters, first stop followers until the leader has a bare quorum.";
    default: return whyLooking(config);
    }
}

std::string stateOf(const host::RunningServer& server) {
    StatusEndpoint endpoint{connectableAddress(server.client), std::nullopt};
    if (server.client.port == 0) {
        const auto parsed = host::loadConfig(server.configFile, {.starts = false});
        if (!parsed || !server.secureClient) return "running";
        endpoint = statusEndpointOf(parsed->config);
        endpoint.address.port = server.secureClient->port;
    }
    const ModeResponse answer = queryMode(endpoint);
    if (answer.mode == kLooking) return modeWithoutClients(server.condition);
    return answer.mode.empty() ? "running" : answer.mode;
}

std::uint16_t portOf(const host::RunningServer& server) {
    return server.client.port != 0 || !server.secureClient ? server.client.port : server.secureClient->port;
}

// Opens the key stores and keytabs that the server would open at startup.
Result<void> checkCredentials(const config::ServerConfig& config, std::vector<Sentence>& warnings) {
    const bool peersUseTls = !config.standalone() && (config.peers.useTls || config.peers.portUnification);
    for (const auto& [isUsed, options] :
         {std::pair(config.secureClient || config.portUnification, &config.tls),
          std::pair(peersUseTls, &config.peers.tls)}) {
        if (!isUsed) continue;
        const auto tls = net::TlsContext::make(*options, net::TlsContext::Side::Server);
        if (!tls) return tls.error();
        if ((*tls)->warning()) warnings.push_back((*tls)->warning());
    }
    for (const auto* const login : {&config.sasl.login, &config.peers.serverLogin})
        if (login->has_value())
            if (auto usable = sasl::checkAcceptor(**login); !usable) return usable;
    return {};
}

} // namespace

int printStatus(const ServerArguments& arguments) {
    const auto server = findServer(arguments);
    if (!server) return reportConfigError(server.error());
    const config::ServerConfig& config = server->config;
    if (server->problem && !config.plainClients && !config.secureClient)
        return reportConfigError(*server->problem);

    const StatusEndpoint endpoint = statusEndpointOf(config);
    std::cout << "Client port found: " << endpoint.address.port
              << ". Client address: " << endpoint.address.host
              << ". Client SSL: " << (endpoint.tls ? "true" : "false") << ".\n"
              << std::flush;

    const ModeResponse answer = queryMode(endpoint);
    const bool acceptsNoClients = answer.mode == kLooking;
    const auto [condition, isSnapshotStuck] =
        answer.mode.empty() ? ReportedCondition() : conditionOf(config, endpoint);
    if (answer.mode.empty())
        std::cerr << answer.problem << "\n";
    else
        std::cout << "Mode: " << (acceptsNoClients ? modeWithoutClients(condition) : answer.mode) << "\n"
                  << std::flush;

    if (const auto process = answer.isPortClosed ? storage::lockOwner(config.dataDir) : std::nullopt)
        std::cerr << "However, process " << *process
                  << " holds its data directory, so it may be starting or stopping. If this lasts, check the "
                     "disk.\n";

    if (condition.diskStuck && condition.notServing != admin::NotServing::WaitingForDisk)
        std::cerr << "Waiting for its own disk: a write has not completed, so this server acknowledges no "
                     "writes. Check the disk before you stop any other server.\n";
    if (isSnapshotStuck)
        std::cerr << "Waiting for its own disk: a snapshot, purge or audit log write has not completed. The "
                     "server's log names the disk. Check it before you stop any other server.\n";
    if (!server->problem) {
        if (acceptsNoClients) std::cerr << whyNotServing(config, condition) << "\n";
        printWarning(hostNameWarning(config));
    }
    warnIfInvalid(*server);
    return answer.mode.empty() || acceptsNoClients ? 1 : 0;
}

int printServers(const ServerArguments& arguments) {
    boost::json::array all;
    std::string text;
    for (const host::RunningServer& server : host::runningServers()) {
        const std::string state = stateOf(server);
        const std::string sid = server.sid ? std::to_string(*server.sid) : "-";
        text += fmt::format("{:>7}  {:>6}  {:>5}  {:<10}  {}  {}\n", server.process, sid, portOf(server),
                            state, server.dataDir, server.configFile);

        boost::json::object one{
            {"process", server.process},  {"sid", nullptr}, {"clientPort", server.client.port},
            {"secureClientPort", 0},      {"state", state}, {"dataDir", server.dataDir},
            {"config", server.configFile}};
        if (server.sid) one["sid"] = *server.sid;
        if (server.secureClient) one["secureClientPort"] = server.secureClient->port;
        all.push_back(std::move(one));
    }

    if (arguments.json)
        std::cout << boost::json::serialize(all) << "\n";
    else if (text.empty())
        std::cout << "None of your Vivarium servers is running on this machine.\n";
    else
        std::cout << "PROCESS  SERVER   PORT  STATE       DATA  CONFIG\n" << text;
    return 0;
}

int checkConfig(const ServerArguments& arguments) {
    auto parsed = readConfig(arguments);
    if (!parsed) return reportConfigError(parsed.error());
    config::ServerConfig& config = parsed->config;
    const Result<void> credentials = checkCredentials(config, parsed->warnings);

    for (std::string* const password :
         {&config.tls.keyStore.password, &config.tls.trustStore.password, &config.peers.tls.keyStore.password,
          &config.peers.tls.trustStore.password, &config.sasl.superPassword})
        if (!password->empty()) *password = "***";
    if (const auto colon = config.superDigest.find(':'); colon != std::string::npos)
        config.superDigest = config.superDigest.substr(0, colon + 1) + "***";
    std::cout << config::write(config) << std::flush;

    if (Sentence warning = hostNameWarning(config)) parsed->warnings.push_back(std::move(warning));
    for (const std::string& directory : std::set{config.dataDir, config.dataLogDir})
        if (Sentence warning = host::dataAccessWarning(directory))
            parsed->warnings.push_back(std::move(warning));
    if (const auto unused = host::checkNoApacheServer(config); !unused)
        parsed->warnings.push_back(unused.error().sentence());
    for (const Sentence& warning : parsed->warnings)
        std::cerr << "warning: " << warning.english() << "\n";

    const Result<void> usable = credentials ? checkAuditDirectory(config) : credentials;
    if (usable) return 0;
    std::cerr << usable.error().message() << "\n";
    return 1;
}

} // namespace zk::viv
