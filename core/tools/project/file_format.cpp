#include "project/file_format.h"

#include "base/error_message.h"
#include "base/join.h"
#include "base/path.h"
#include "config/keys.h"
#include "project/project_file.h"
#include "project/project_lab.h"
#include "storage/disk.h"

#include <boost/json/serialize.hpp>
#include <boost/json/value.hpp>

namespace zk::project {

namespace {

constexpr const char* kExampleAfterName = R"(
# The number of voting servers, and of observers.
servers: 3
# observers: 0

# The client port of the first server. By default, the lab gets free ports from 2181 on.
# With a fixed port, only one checkout of the project can run its lab at a time.
# clientPort: 2181

# Require TLS or a SASL login. "viv ensemble client-settings" prints the credentials.
# tls: true
# sasl: true

# Keys of zoo.cfg.
# settings:
#   extendedTypesEnabled: true
#   maxClientCnxns: 0

# Export files and folders to import into a new lab, as PATH or PATH=/ZNODE.
# import:
#   - zookeeper/seed=/app
)";

// Returns the members of a JSON object, each on a line of its own.
std::string memberLines(const boost::json::object& members, const std::string& indentation) {
    std::vector<std::string> lines;
    for (const auto& member : members)
        lines.push_back(indentation + "\"" + std::string(member.key()) +
                        "\": " + boost::json::serialize(member.value()));
    return joinWith(lines, ",\n");
}

boost::json::object keySchemas() {
    boost::json::object keys;
    keys["version"] = {{"description", "Version of the file's format"}, {"const", kFormatVersion}};
    keys["name"] = {
        {"description", "Start of a new lab's name. Default: the name of the project's directory"},
        {"type", "string"},
        {"pattern", R"(^([A-Za-z0-9]|[^\x00-\x7f])([A-Za-z0-9._-]|[^\x00-\x7f])*$)"},
        {"maxLength", kMaxNameLength}};

    for (const NumberOption& option : numberOptions()) {
        keys[option.key] = {{"description", option.help},
                            {"type", "integer"},
                            {"minimum", option.least},
                            {"maximum", option.most}};
        if (option.usual) keys[option.key].as_object()["default"] = *option.usual;
    }
    for (const SwitchOption& option : switchOptions())
        keys[option.key] = {{"description", option.help}, {"type", "boolean"}, {"default", false}};

    keys["import"] = {{"description", "Export files and folders in the project, as PATH or PATH=/ZNODE"},
                      {"type", boost::json::array{"array", "string", "null"}},
                      {"items", boost::json::object{{"type", "string"}}}};
    return keys;
}

boost::json::object settingSchemas() {
    boost::json::object settings;
    for (const std::string_view name : safeSettings())
        settings[std::string(name)] = {{"description", config::findKey(name)->help.english()},
                                       {"type", boost::json::array{"string", "number", "boolean"}}};
    return settings;
}

} // namespace

Result<std::string> createProjectFile(const std::string& directory) {
    std::error_code ignored;
    const std::filesystem::path project = std::filesystem::weakly_canonical(pathOf(directory), ignored);
    std::string file = pathText(project / kProjectFile);
    if (isSharedDirectory(project))
        return makeError(Core::tr("%1 cannot be a project, because all users share it. Use a subdirectory.",
                                  pathText(project)));
    if (std::filesystem::exists(std::filesystem::symlink_status(pathOf(file), ignored)))
        return makeError(Core::tr("%1 already exists, and was not changed.", file));

    const std::string text =
        "# The ZooKeeper lab of this project. To start it, run \"viv ensemble up\". Every key is optional.\n"
        "version: " +
        std::to_string(kFormatVersion) + "\nname: \"" + defaultName(pathText(project)) + "\"\n" +
        kExampleAfterName;
    if (const auto written = storage::replaceFile(*storage::systemDisk(), file, text); !written)
        return written.error();
    return file;
}

std::string projectSchema() {
    return R"({
  "$schema": "http://json-schema.org/draft-07/schema#",
  "title": "vivarium.yaml",
  "type": ["object", "null"],
  "additionalProperties": false,
  "properties": {
)" + memberLines(keySchemas(), "    ") +
           R"(,
    "settings": {
      "description": "Keys of zoo.cfg",
      "type": ["object", "null"],
      "additionalProperties": false,
      "properties": {
)" + memberLines(settingSchemas(), "        ") +
           "\n      }\n    }\n  }\n}\n";
}

} // namespace zk::project
