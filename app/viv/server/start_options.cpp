#include "viv/server/start_options.h"

#include "base/path.h"
#include "base/text_file.h"
#include "config/environment.h"
#include "config/keys.h"
#include "sasl/jaas.h"
#include "storage/disk.h"
#include "viv/container/translation.h"

#include <boost/property_tree/json_parser.hpp>

#include <filesystem>
#include <iostream>
#include <map>
#include <set>
#include <sstream>

namespace zk::viv {
namespace {

constexpr int kStartOptionsVersion = 1;

std::string startOptionsFile(const config::ServerConfig& config) {
    return config.dataDir + "/viv-server.options";
}

// A restart may have another working directory.
std::string absoluteOptionPath(const std::string& path) {
    std::error_code unknown;
    return pathText(std::filesystem::absolute(pathOf(path), unknown));
}

// Returns the system properties of a start by their names. The value of a secret is empty.
std::map<std::string, std::string> storableProperties(const ServerArguments& arguments,
                                                      const config::ServerConfig& config) {
    std::map<std::string, std::string> properties;
    for (const config::Property& each : externalSettingsOf(arguments, config.file).definitions) {
        if (each.file == config::kContainerVariable) continue;

        const auto jaas = sasl::jaasPath(each.value);
        const bool namesJaasFile = each.key == config::kJaasProperty && jaas && !jaas->empty();
        properties[each.key] = namesJaasFile ? absoluteOptionPath(*jaas) : each.value;
        if (config::isSecret(each.key)) properties[each.key].clear();
    }
    return properties;
}

// Returns the names of the system properties that the command line sets.
std::set<std::string> propertiesOfOptions(const ServerArguments& arguments) {
    std::set<std::string> names;
    for (const std::string& text : arguments.definitions)
        names.insert(config::definition(text).key);
    if (!arguments.jaas.empty()) names.emplace(config::kJaasProperty);
    return names;
}

Result<boost::property_tree::ptree> readStartOptions(const std::string& file) {
    const auto text = readBytes(file, kSmallFileLimit);
    if (!text) return text.error();

    Error invalid{Errc::Malformed,
                  Sentence::data("The server was not restarted, because the options of its last start in " +
                                 file + " are invalid. Use \"viv server stop\" and \"viv server start\".")};
    try {
        boost::property_tree::ptree options;
        std::istringstream stream(*text);
        boost::property_tree::read_json(stream, options);
        if (options.get<int>("version") != kStartOptionsVersion) return invalid;
        return options;
    } catch (const boost::property_tree::ptree_error&) {
        return invalid;
    }
}

// The zoo.cfg may set a system property with or without its prefix.
bool isSetInFile(const config::ServerConfig& config, const std::string& property) {
    const auto settings = container::settingsIn(config.text);
    return settings.contains(property) || settings.contains(std::string(config::withoutPrefix(property)));
}

} // namespace

Result<void> saveStartOptions(const ServerArguments& arguments, const config::ServerConfig& config) {
    boost::property_tree::ptree options, properties, fromOptions;
    for (const auto& [name, value] : storableProperties(arguments, config))
        properties.push_back({name, boost::property_tree::ptree(value)});
    for (const std::string& name : propertiesOfOptions(arguments))
        fromOptions.push_back({name, boost::property_tree::ptree("true")});

    if (!fromOptions.empty()) options.put_child("fromOptions", fromOptions);
    if (!properties.empty()) options.put_child("properties", properties);
    if (!arguments.logFile.empty()) options.put("logFile", absoluteOptionPath(arguments.logFile));
    if (!arguments.pidFile.empty()) options.put("pidFile", absoluteOptionPath(arguments.pidFile));
    if (arguments.readinessLines) options.put("readinessLines", true);

    const std::string file = startOptionsFile(config);
    if (options.empty()) {
        const auto removed = storage::systemDisk()->remove(file);
        return removed || removed.error().code == storage::Errc::Missing ? Result<void>() : removed;
    }

    options.put("version", kStartOptionsVersion);
    std::ostringstream text;
    boost::property_tree::write_json(text, options);
    return storage::replaceFile(*storage::systemDisk(), file, text.str(), storage::kPrivateFile);
}

Result<ServerArguments> withStartOptions(ServerArguments given, const config::ServerConfig& config) {
    const std::string file = startOptionsFile(config);
    std::error_code unknown;
    if (!std::filesystem::exists(pathOf(file), unknown)) return given;
    const auto options = readStartOptions(file);
    if (!options) return options.error();

    std::string kept;
    const auto current = storableProperties(given, config);
    const std::set<std::string> repeated = propertiesOfOptions(given);
    const boost::property_tree::ptree none;
    const boost::property_tree::ptree& fromOptions = options->get_child("fromOptions", none);
    for (const auto& [name, value] : options->get_child("properties", none)) {
        // As at the start, an option overrides the environment.
        const bool overridesEnvironment = fromOptions.count(name) > 0 && !config::isSecret(name);
        const bool isReplaced = overridesEnvironment ? repeated.contains(name) : current.contains(name);
        if (isReplaced || isSetInFile(config, name)) continue;
        if (config::isSecret(name))
            return Error{config::Errc::Contradiction,
                         Sentence::data("The server was not restarted, because it was started with -D" +
                                        name +
                                        ", which is a secret and is not stored. Set it again. To remove it, "
                                        "use \"viv server stop\" and \"viv server start\".")};

        given.definitions.push_back(name + "=" + value.data());
        kept += " -D" + name;
    }

    const auto keepPath = [&](std::string& path, const char* key, const std::string& option) {
        if (!path.empty()) return;
        path = options->get(key, "");
        if (!path.empty()) kept += " " + option + " " + path;
    };
    keepPath(given.logFile, "logFile", "--log-file");
    keepPath(given.pidFile, "pidFile", "--pid-file");
    given.readinessLines = given.readinessLines || options->get("readinessLines", false);

    if (!kept.empty()) std::cerr << "Keeping the options of the last start:" << kept << "\n";
    return given;
}

} // namespace zk::viv
