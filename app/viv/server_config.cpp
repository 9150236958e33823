#include "server_config.h"
#include "base/path.h"

#include "host/config_file.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <optional>
#include <sstream>

namespace zk::viv {

namespace {

std::string variable(const char* name) {
    const char* const value = std::getenv(name);
    return value ? value : "";
}

// The first that is there, in the order in which zkServer.sh looks.
std::optional<std::string> usualConfig() {
    std::vector<std::string> places;
    if (const std::string folder = variable("ZOOCFGDIR"); !folder.empty())
        places.push_back(folder + "/zoo.cfg");
    for (const char* const home : {"ZK_HOME", "ZOOKEEPER_HOME"})
        if (const std::string folder = variable(home); !folder.empty())
            places.push_back(folder + "/conf/zoo.cfg");
    places.emplace_back("conf/zoo.cfg");
    std::error_code none;
    for (const std::string& place : places)
        if (std::filesystem::exists(pathOf(place), none))
            return std::filesystem::absolute(pathOf(place), none).string();
    return std::nullopt;
}

// Those of the JVM's flags that are ZooKeeper's; the others (-Xmx) mean nothing here. What is defined already
// goes before them.
void addDefinitions(std::vector<std::string>& definitions, const char* flags) {
    std::istringstream words(variable(flags));
    for (std::string word; words >> word;) {
        if (!word.starts_with("-Dzookeeper.") && !word.starts_with("-Djute.")) continue;
        const std::string name = word.substr(2, word.find('=') - 1); // with the sign behind it
        if (std::none_of(definitions.begin(), definitions.end(),
                         [&](const std::string& one) { return one.starts_with(name); }))
            definitions.push_back(word.substr(2));
    }
}

} // namespace

std::vector<std::string> definitionsOf(const ServerArguments& arguments) {
    std::vector<std::string> definitions = arguments.definitions;
    addDefinitions(definitions, "JVMFLAGS");
    addDefinitions(definitions, "SERVER_JVMFLAGS");
    return definitions;
}

Result<config::Parsed> readConfig(const ServerArguments& arguments) {
    std::string file = arguments.config;
    if (file.empty()) {
        const auto found = usualConfig();
        if (!found)
            return Error{boost::system::errc::make_error_code(boost::system::errc::invalid_argument),
                         Core::tr("Which zoo.cfg? Name it behind the command. Without a name it is taken "
                                  "from ZOOCFGDIR, from the folder conf of ZK_HOME, or from conf/zoo.cfg "
                                  "here, and none of them is there.")};
        file = *found;
        std::cerr << "Using config: " << file << "\n";
    }
    return host::loadConfig(file, definitionsOf(arguments));
}

int noConfig(const Error& error) {
    std::cerr << error.message() << "\n";
    return error.code == boost::system::errc::invalid_argument ? 2 : 1;
}

} // namespace zk::viv
