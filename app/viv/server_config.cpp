#include "server_config.h"
#include "base/path.h"

#include "config/environment.h"
#include "config/keys.h"
#include "host/config_file.h"

#include <filesystem>
#include <iostream>
#include <optional>

namespace zk::viv {

namespace {

// Returns the first zoo.cfg that exists, searching in the same order as zkServer.sh.
std::optional<std::string> usualConfig() {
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
        const auto found = usualConfig();
        if (!found)
            return Error{boost::system::errc::make_error_code(boost::system::errc::invalid_argument),
                         Core::tr("No zoo.cfg was found in $ZOOCFGDIR, $ZK_HOME/conf, $ZOOKEEPER_HOME/conf "
                                  "or ./conf. Pass the path of the file after the command.")};
        file = *found;
        std::cerr << "Using config: " << file << "\n";
    }
    return file;
}

} // namespace

config::Outside outsideOf(const ServerArguments& arguments, const std::string& file) {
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
    auto parsed = host::loadConfig(*file, outsideOf(arguments, *file));
    if (parsed && !arguments.jaas.empty() && parsed->config.jaasFile != arguments.jaas)
        return Error{
            config::Errc::Contradiction,
            Core::tr("--jaas %1 conflicts with java.security.auth.login.config in %2. Remove one of them.",
                     arguments.jaas, *file)};
    return parsed;
}

Result<config::Parsed> readConfigToFindServer(const ServerArguments& arguments) {
    const auto file = chooseConfig(arguments);
    if (!file) return file.error();
    config::Outside outside = outsideOf(arguments, *file);
    outside.starts = false;
    if (auto parsed = host::loadConfig(*file, outside)) return parsed;
    std::erase_if(outside.definitions, [](const config::Property& each) { return !each.file.empty(); });
    return host::loadConfig(*file, outside);
}

int noConfig(const Error& error) {
    std::cerr << error.message() << "\n";
    return error.code == boost::system::errc::invalid_argument ? 2 : 1;
}

} // namespace zk::viv
