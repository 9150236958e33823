#include "lab/layout.h"

#include "base/address.h"
#include "base/parse.h"
#include "config/rewrite.h"
#include "ensemble/lab_settings.h"
#include "lab/member_list.h"
#include "lab/relocation.h"
#include "lab/secured.h"
#include "lab/setup.h"
#include "lab/ttl_check.h"

#include <algorithm>

namespace zk::lab {

namespace {

constexpr std::string_view kPrefix = "server"; // of a server's directory: server1, server2

std::string directoryOf(const std::string& lab, Sid sid) {
    return lab + "/" + std::string(kPrefix) + std::to_string(sid);
}

Result<Server> readServer(storage::Disk& disk, const std::string& directory, Sid sid) {
    Server server;
    server.directory = directory;
    server.configFile = directory + "/zoo.cfg";
    const auto text = storage::readFile(disk, server.configFile);
    if (!text) return text.error();
    const Relocation relocation(disk, directory);
    const auto named = [&](const std::string& path) -> std::optional<std::string> {
        auto read = storage::readFile(disk, relocation.input(path));
        if (!read) return std::nullopt;
        return std::move(*read);
    };
    // Parse as for a start. Otherwise a security setting that cannot be applied would be lost in a rewrite.
    auto parsed = config::parse(*text, server.configFile, named, {.advisesOnSize = false});
    if (!parsed) return parsed.error();
    server.config = std::move(parsed->config);
    server.warnings = std::move(parsed->warnings);
    server.config.self = server.config.self.value_or(sid);
    server.moved = relocation.isNeeded();
    if (const auto applied = relocation.apply(server.config); !applied) return applied.error();
    return server;
}

std::vector<Server> made(const std::string& lab, const ensemble::LabOptions& options) {
    std::vector<Server> servers;
    const int count = std::max(1, options.servers) + options.observers;
    for (Sid sid = 1; sid <= count; ++sid)
        servers.push_back(newServer(lab, sid, options.tickTimeMs));
    std::map<Sid, config::Server> all;
    for (const Server& server : servers) {
        config::Server& one = all[server.sid()];
        one.sid = server.sid();
        one.quorum.host = one.election.host = kHost;
        if (server.sid() > options.servers) one.role = config::Role::Observer;
    }
    for (Server& server : servers) {
        if (count > 1) server.config.servers = all;
        protect(server.config, lab, {options.tls, options.sasl});
    }
    return servers;
}

// Does some process use this server's data now? Then its configuration is not to be touched.
bool isUsed(storage::Disk& disk, const Server& server) {
    const auto lock = disk.lock(server.config.dataDir);
    return !lock && lock.error().code == storage::Errc::Locked;
}

// What this lab's configurations should say of their ports. `clientPort` as in LabOptions.
void choosePorts(std::vector<Server>& servers, std::optional<std::uint16_t> clientPort,
                 const ensemble::LabOptions& options, const PortIsFree& isFree) {
    Ports ports(isFree);
    for (std::size_t index = 0; index < servers.size(); ++index) {
        std::uint16_t& port = clientEndpoint(servers[index].config).port;
        if (clientPort == 0 || (!clientPort && port == 0))
            port = ports.allocate(port);
        else
            port = ports.keep(clientPort ? static_cast<std::uint16_t>(*clientPort + index) : port);
    }
    updateClientPorts(servers);
    config::Members members = membersOf(servers);
    for (const config::Server& external : externalMembers(servers))
        ports.keep(external.quorum.port), ports.keep(external.election.port);
    std::uint16_t step = 0;
    const auto usual = [&](std::uint16_t port, std::optional<std::uint16_t> asked, std::uint16_t first) {
        if (port != 0) return port;
        const bool any = asked == 0 || (!asked && clientPort == 0);
        return any ? std::uint16_t{0} : static_cast<std::uint16_t>(asked.value_or(first) + step);
    };
    for (Server& server : servers) {
        auto& lines = server.isMember ? members.servers : server.config.servers;
        const auto found = lines.find(server.sid());
        if (found == lines.end()) continue;
        config::Server& line = found->second;
        line.quorum.port = ports.allocate(usual(line.quorum.port, options.quorumPort, kQuorumPort));
        line.election.port = ports.allocate(usual(line.election.port, options.electionPort, kElectionPort));
        ++step;
    }
    assignMembers(servers, std::move(members));
}

// Updates the server's zoo.cfg, whose paths refer to the lab in `lab`.
Result<void> saveConfig(storage::Disk& disk, const Server& server, const std::string& lab) {
    const auto old = storage::readFile(disk, server.configFile);
    if (!old && old.error().code != storage::Errc::Missing) return old.error();

    const std::string text = config::rewrite(old ? *old : "", server.config);
    return storage::replaceFile(disk, server.configFile, withLabDirectory(text, lab));
}

Error contradiction(Sentence text) {
    return {config::Errc::Contradiction, std::move(text)};
}

} // namespace

Server newServer(const std::string& lab, Sid sid, int tickTimeMs) {
    Server server;
    server.directory = directoryOf(lab, sid);
    server.configFile = server.directory + "/zoo.cfg";
    config::ServerConfig& config = server.config;
    static const config::ServerConfig kDefaults = [] {
        std::string text = "dataDir=data\nclientPort=0\n";
        for (const auto& [key, value] : ensemble::labDefaults())
            text += key + "=" + value + "\n";
        return config::parse(text, {}, [](const std::string&) { return std::optional<std::string>(); })
            ->config;
    }();
    config = kDefaults;
    config.file = server.configFile;
    config.self = sid;
    config.dataDir = dataDirectory(server.directory);
    config.client.host = kHost;
    config.tickTime = std::chrono::milliseconds(tickTimeMs);
    return server;
}

ensemble::ServerView viewOf(const Server& server) {
    ensemble::ServerView view;
    view.sid = server.sid();
    view.observer = server.observer();
    view.isMember = server.isMember;
    const config::ServerConfig& config = server.config;
    if (const auto weight = config.weights.find(view.sid); weight != config.weights.end())
        view.weight = weight->second;
    if (const auto group = config.groups.find(view.sid); group != config.groups.end())
        view.group = group->second;
    if (!config.standalone()) view.silence = config.tickTime * config.syncLimit;
    view.host = isWildcard(clientEndpoint(config).host) ? kHost : clientEndpoint(config).host;
    view.clientPort = clientEndpoint(config).port;
    if (const auto self = server.config.servers.find(view.sid); self != server.config.servers.end()) {
        view.quorumPort = self->second.quorum.port;
        view.electionPort = self->second.election.port;
    }
    view.directory = server.directory;
    return view;
}

Result<void> saveServer(storage::Disk& disk, const Server& server) {
    if (auto made = disk.makeDirectories(server.config.dataDir); !made) return made;
    const std::string myid = server.config.dataDir + "/myid";
    const std::string id = std::to_string(server.sid()) + "\n";
    if (const auto now = storage::readFile(disk, myid); !now || *now != id)
        if (auto written = storage::replaceFile(disk, myid, id); !written) return written;
    return saveConfig(disk, server, storage::parentOf(server.directory));
}

std::optional<Sid> sidOfDirectory(std::string_view name) {
    if (!name.starts_with(kPrefix)) return std::nullopt;
    const auto sid = parseInteger<Sid>(name.substr(kPrefix.size()));
    return sid >= 0 ? sid : std::nullopt;
}

bool isDynamicConfigName(std::string_view name) {
    constexpr std::string_view kStart = "zoo.cfg.dynamic.";
    if (!name.starts_with(kStart) || name.size() == kStart.size()) return false;
    name.remove_prefix(kStart.size());
    return name == "next" || name.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

std::string dataDirectory(const std::string& serverDirectory) {
    return serverDirectory + "/data";
}

Result<std::vector<Server>> readLayout(storage::Disk& disk, const std::string& lab) {
    const auto names = disk.list(lab);
    if (!names) return names.error();
    std::vector<Server> servers;
    for (const std::string& name : *names) {
        const auto sid = sidOfDirectory(name);
        const std::string directory = lab + "/" + name;
        if (!sid || !isKnownToExist(disk, directory + "/zoo.cfg")) continue;
        auto server = readServer(disk, directory, *sid);
        if (!server) return server.error();
        servers.push_back(std::move(*server));
    }
    std::sort(servers.begin(), servers.end(), [](const auto& a, const auto& b) { return a.sid() < b.sid(); });
    const config::Members members = membersOf(servers);
    for (Server& server : servers)
        server.isMember = members.servers.empty() || members.servers.contains(server.sid());
    return servers;
}

Result<void> moveLayout(storage::Disk& disk, const std::string& at, const std::string& directory,
                        bool otherPorts) {
    auto servers = readLayout(disk, at);
    if (!servers) return servers.error();
    for (Server& server : *servers) {
        rebasePaths(server.config, at, directory);
        server.config.dataDir = dataDirectory(directory + server.directory.substr(at.size()));
        relocateCredentials(server.config, directory);
        if (otherPorts) clientEndpoint(server.config).port = 0;
    }
    updateClientPorts(*servers);
    for (const Server& server : *servers)
        if (auto saved = saveConfig(disk, server, directory); !saved) return saved;
    return {};
}

Result<std::vector<Server>> openLayout(storage::Disk& disk, const std::string& directory,
                                       const ensemble::LabOptions& options, const PortIsFree& isFree) {
    auto found = readLayout(disk, directory);
    if (!found) return found.error();
    const bool isNew = found->empty();
    if (isNew && options.mustExist)
        return Error{storage::Errc::Missing, Core::tr("The lab in %1 no longer exists.", directory)};
    const Protection wanted{options.tls, options.sasl};
    if (!isNew)
        if (auto secured = checkProtection(directory, *found, wanted); !secured) return secured.error();
    const auto clientPort = isNew ? options.clientPort.value_or(kClientPort) : options.clientPort;
    std::vector<Server> servers = isNew ? made(directory, options) : std::move(*found);
    if (servers.size() > kMostServers)
        return contradiction(
            Core::tr("A lab can have at most %1 servers. Specify a smaller number.", kMostServers));
    const auto beyond = [&](std::optional<std::uint16_t> first) {
        return first.value_or(0) + servers.size() - 1 > kLastPort;
    };
    if (beyond(clientPort))
        return contradiction(
            Core::tr("The client ports would exceed %1. Choose a lower starting port.", kLastPort));
    if (beyond(options.quorumPort))
        return contradiction(
            Core::tr("The quorum ports would exceed %1. Choose a lower starting port.", kLastPort));
    if (beyond(options.electionPort))
        return contradiction(
            Core::tr("The election ports would exceed %1. Choose a lower starting port.", kLastPort));
    const ensemble::LabChange change{options.settings, options.listenAddress};
    if (!isNew && std::ranges::any_of(servers, [&](const auto& one) { return isUsed(disk, one); })) {
        if (change == ensemble::LabChange()) return servers;
        return contradiction(Core::tr("Cannot change the lab in %1, because another process runs one of its "
                                      "servers. Stop that process first.",
                                      directory));
    }
    if (isNew)
        if (auto created = createCredentials(disk, directory, wanted); !created) return created.error();
    std::vector<std::string> before;
    for (const Server& server : servers)
        before.push_back(config::write(server.config));
    const config::Members members = membersOf(servers);
    choosePorts(servers, clientPort, options, isFree);
    auto changed = withChange(disk, servers, change);
    if (!changed) return changed.error();
    if (disablesTtl(servers, *changed))
        if (auto safe = checkStoredTtlZnodes(disk, *changed); !safe) return safe.error();
    servers = std::move(*changed);
    if (!isNew && membersOf(servers) != members) overrideStoredMembers(disk, servers);
    for (std::size_t index = 0; index < servers.size(); ++index) {
        if (!isNew && !servers[index].moved && before[index] == config::write(servers[index].config))
            continue;
        if (auto saved = saveServer(disk, servers[index]); !saved) return saved.error();
    }
    return servers;
}

} // namespace zk::lab
