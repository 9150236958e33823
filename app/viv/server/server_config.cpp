#include "viv/server/server_config.h"
#include "base/path.h"

#include "base/address.h"
#include "base/text_file.h"
#include "config/environment.h"
#include "config/keys.h"
#include "examine/queries.h"
#include "host/config_file.h"
#include "host/running_servers.h"
#include "viv/container/translation.h"

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <optional>
#include <sstream>

namespace zk::viv {

namespace {

// Returns the first zoo.cfg that exists, searching in the same order as zkServer.sh.
std::optional<std::string> findDefaultConfig() {
    std::vector<std::string> places;
    if (const std::string folder = config::processVariable("ZOOCFGDIR"); !folder.empty())
        places.push_back(folder + "/zoo.cfg");
    for (const char* const home : {"ZK_HOME", "ZOOKEEPER_HOME"})
        if (const std::string folder = config::processVariable(home); !folder.empty())
            places.push_back(folder + "/conf/zoo.cfg");
    places.emplace_back("conf/zoo.cfg");
    std::error_code none;
    for (const std::string& place : places)
        if (std::filesystem::exists(pathOf(place), none))
            return std::filesystem::absolute(pathOf(place), none).string();
    return std::nullopt;
}

Result<std::string> chooseConfig(const ServerArguments& arguments) {
    std::string file = arguments.config;
    if (file.empty()) {
        const auto found = findDefaultConfig();
        if (!found)
            return Error{boost::system::errc::make_error_code(boost::system::errc::invalid_argument),
                         Core::tr("No zoo.cfg was found in $ZOOCFGDIR, $ZK_HOME/conf, $ZOOKEEPER_HOME/conf "
                                  "or ./conf. Pass the path of the file after the command.")};
        file = *found;
        std::cerr << "Using config: " << file << "\n";
    }
    return file;
}

// Nothing in the environment makes this function fail.
Result<config::Parsed> loadWithoutStarting(const ServerArguments& arguments, const std::string& file) {
    config::Outside outside = externalSettingsOf(arguments, file);
    outside.starts = false;
    if (auto parsed = host::loadConfig(file, outside)) return parsed;
    std::erase_if(outside.definitions, [](const config::Property& each) { return !each.file.empty(); });
    return host::loadConfig(file, outside);
}

// Reads the lines of an invalid zoo.cfg that say where its server is, and skips those that are invalid too.
// `dataDir` is used if the file has no valid line for it.
std::optional<config::ServerConfig> readLocation(const std::string& file, const std::string& dataDir) {
    const auto text = readTextFile(file, kSmallFileLimit);
    std::string accepted = dataDir.empty() ? "" : "dataDir=" + config::escapeValue(dataDir) + "\n";
    std::optional<config::ServerConfig> location;
    const auto accept = [&](const std::string& line) {
        const auto parsed =
            config::parse(accepted + line + "\n", file,
                          [](const std::string&) { return std::optional<std::string>(); }, {.starts = false});
        if (!parsed) return;
        accepted += line + "\n";
        location = parsed->config;
    };
    accept({});

    // A line is valid only after those that it depends on.
    for (const char* const key : {"dataDir", "clientPort", "clientPortAddress", "secureClientPort",
                                  "secureClientPortAddress", "ssl."}) {
        std::istringstream lines(text ? decodeText(*text) : std::string());
        for (std::string line; std::getline(lines, line);)
            if (line.find(key) != std::string::npos) accept(line);
    }
    return location;
}

// Returns the server that this user started with `file`. If there are several, it prefers the one in
// `dataDir`.
std::optional<host::RunningServer> findServerStartedWith(const std::string& file,
                                                         const std::string& dataDir) {
    std::error_code unknown;
    const std::filesystem::path directory = pathOf(dataDir);
    const auto whole =
        std::filesystem::weakly_canonical(std::filesystem::absolute(pathOf(file), unknown), unknown);
    // With a relative dataDir, each working directory can have a server of its own.
    const bool allowsOther = directory.is_absolute() || !std::filesystem::exists(directory, unknown);
    std::optional<host::RunningServer> found;
    for (host::RunningServer& server : host::runningServers()) {
        if (server.configFile != whole.string()) continue;
        if (std::filesystem::equivalent(pathOf(server.dataDir), directory, unknown)) return server;
        if (allowsOther) found = std::move(server);
    }
    return found;
}

// Returns true if the key is set in zoo.cfg or as a system property.
bool isSet(const config::ServerConfig& config, const std::string& key) {
    return config.properties.contains(key) || container::settingsIn(config.text).contains(key);
}

// Apache ZooKeeper enables the AdminServer by default, so its users set only the port.
void warnAboutUnusedAdminPort(config::Parsed& parsed) {
    const config::ServerConfig& config = parsed.config;
    if (config.admin.enabled || isSet(config, "admin.enableServer") || !isSet(config, "admin.serverPort"))
        return;
    parsed.warnings.push_back(
        Sentence::data("admin.serverPort has no effect, because the AdminServer is "
                       "disabled by default. To enable it, set admin.enableServer=true"));
}

// In the container image, the AdminServer listens on all addresses by default, because HTTP probes come from
// outside. It must not bypass the protection of the client port, though.
void exposeAdminServer(config::Parsed& parsed) {
    config::ServerConfig& config = parsed.config;
    if (!config.admin.enabled || isSet(config, "admin.serverAddress")) return;
    if (config.sasl.enforcedSchemes.empty() && (config.plainClients || !config.secureClient))
        config.admin.at.host = isWildcard(config.client.host) ? "0.0.0.0" : config.client.host;
    else
        parsed.warnings.push_back(
            Sentence::data("The AdminServer listens only on 127.0.0.1, because clients must "
                           "use authentication or TLS. For HTTP probes, set admin.serverAddress=0.0.0.0"));
}

} // namespace

config::Outside externalSettingsOf(const ServerArguments& arguments, const std::string& file) {
    config::Outside outside = config::serverEnvironment(file);
    for (const std::string& text : arguments.definitions)
        outside.definitions.push_back(config::definition(text));
    if (!arguments.jaas.empty())
        outside.definitions.push_back({std::string(config::kJaasProperty), arguments.jaas, 0, "--jaas"});
    return outside;
}

Result<config::Parsed> readConfig(const ServerArguments& arguments) {
    const auto file = chooseConfig(arguments);
    if (!file) return file.error();
    auto parsed = host::loadConfig(*file, externalSettingsOf(arguments, *file));
    if (parsed && !arguments.jaas.empty() && parsed->config.jaasFile != arguments.jaas)
        return Error{
            config::Errc::Contradiction,
            Core::tr("--jaas %1 conflicts with java.security.auth.login.config in %2. Remove one of them.",
                     arguments.jaas, *file)};
    if (parsed && config::runsInImage()) exposeAdminServer(*parsed);
    if (parsed) warnAboutUnusedAdminPort(*parsed);
    return parsed;
}

Result<FoundServer> findServer(const ServerArguments& arguments) {
    const auto file = chooseConfig(arguments);
    if (!file) return file.error();

    const auto parsed = loadWithoutStarting(arguments, *file);
    auto config = parsed ? parsed->config : readLocation(*file, {});
    const auto running = findServerStartedWith(*file, config ? config->dataDir : "");
    if (running && !config) config = readLocation(*file, running->dataDir);
    if (!config) return parsed.error();

    if (running) {
        config->dataDir = running->dataDir;
        config->client = running->client;
        config->plainClients = running->client.port != 0;
        config->secureClient = running->secureClient;
    }
    return FoundServer{std::move(*config), parsed ? std::nullopt : std::optional(parsed.error())};
}

Result<void> checkAuditDirectory(const config::ServerConfig& config) {
    if (!config.audit.enabled) return {};

    std::error_code unknown;
    const auto whole = [&](const std::string& path) {
        return std::filesystem::absolute(pathOf(path), unknown).lexically_normal();
    };
    const std::filesystem::path directory = whole(config.auditFile()).parent_path();
    const auto isCreatedWith = [&](const std::string& data) {
        return !data.empty() && std::ranges::mismatch(directory, whole(data)).in1 == directory.end();
    };
    const bool isMissing = !std::filesystem::exists(directory, unknown) && !unknown;
    if (!isMissing || isCreatedWith(config.dataDir) || isCreatedWith(config.dataLogDir)) return {};
    return Error{config::Errc::Contradiction,
                 Sentence::data("The directory of audit.file=" + config.audit.file +
                                " does not exist. Create it, or correct the setting.")};
}

Sentence hostNameWarning(const config::ServerConfig& config) {
    return examine::loopbackNameWarning(config, std::chrono::seconds(2));
}

void warnIfInvalid(const FoundServer& server) {
    if (server.problem)
        std::cerr << "Warning: the server cannot start again until its configuration is corrected: "
                  << server.problem->message() << "\n";
}

int configErrorStatus(const Error& error) {
    return error.code == boost::system::errc::invalid_argument ? 2 : 1;
}

int reportConfigError(const Error& error) {
    std::cerr << error.message() << "\n";
    return configErrorStatus(error);
}

} // namespace zk::viv
