// The Parser functions for the files and directories that a zoo.cfg refers to: dynamicConfigFile, myid,
// dataDir and dataLogDir.
#include "base/characters.h"
#include "base/parse.h"
#include "base/path.h"
#include "base/text_file.h"
#include "config/dynamic_files.h"
#include "config/parser.h"
#include "config/plain_text.h"

#include <filesystem>

namespace zk::config {

namespace {

// Returns advice if a directory name seems to contain a mistake, such as quotation marks or a trailing
// comment.
std::optional<Sentence> likelyMistake(const std::string& name) {
    if (const auto comment = commentStart(name); comment != std::string::npos)
        return Core::tr("a comment must be on its own line, starting with #; change the value to %1",
                        name.substr(0, comment));
    if (name.starts_with('"') || name.starts_with('\''))
        return Core::tr("remove the quotation marks around the path");
    if (name == "~" || name.starts_with("~/") || name.starts_with("~\\") || name.starts_with('%') ||
        name.starts_with('$') || name.find("${") != std::string::npos)
        return Core::tr("~ and environment variables are not expanded; use the full path");
    return lookAlikeAround(name);
}

} // namespace

Parser::Done Parser::takeDynamicFile() {
    const auto named = lines_.find("dynamicConfigFile");
    if (named == lines_.end()) return {};

    const std::string path = named->second.value;
    for (const auto& [key, property] : lines_)
        if (isOfMembers(property.key))
            return contradiction(key, Core::tr("%1 must be in the dynamic configuration file %2; move it "
                                               "there, or remove the dynamicConfigFile line",
                                               key, path));

    const auto text = disk_.read(path);
    if (!text) {
        const Sentence problem = Core::tr("%1: the file %2 does not exist; correct dynamicConfigFile, or "
                                          "remove it and list the servers in this file",
                                          where(named->second), path);
        if (pathOf(path).has_root_directory()) return Error{Errc::Missing, problem};
        return Error{Errc::Missing,
                     Core::tr("%1. A relative path starts from the server's working directory", problem)};
    }

    auto properties = readProperties(*text, path);
    if (!properties) return properties.error();
    for (Property& property : *properties) {
        property.file = path;
        if (property.key == "version")
            return bad(property, Core::tr("the version cannot be set inside a dynamic configuration file; it "
                                          "is taken from the suffix of the file name"));
        if (!isOfMembers(property.key))
            return bad(property, Core::tr("a dynamic configuration file can contain only server.N, group.N "
                                          "and weight.N lines; move this line to %1",
                                          file_));
    }

    // The file's suffix may be a word instead of a version.
    if (readVersion(path.substr(path.rfind('.') + 1), parsed_.config.version)) parsed_.config.version = 0;
    if (parsed_.config.reconfigEnabled) readPendingFile();
    return take(*properties);
}

void Parser::readPendingFile() {
    const std::string path = pendingFileName(file_);
    const auto text = disk_.read(path);
    if (!text) return;
    if (auto members = parseMembers(*text))
        parsed_.config.pendingMembers = std::move(*members);
    else
        parsed_.warnings.push_back(
            Core::tr("%1 is ignored, because it is invalid: %2", path, members.error()));
}

// Like Apache ZooKeeper, this takes the whole value as the name, even if it looks like a mistake.
Parser::Done Parser::readDirectory(const Property& property, std::string ServerConfig::* to) {
    const std::string& name = property.value;
    std::string& directory = parsed_.config.*to;
    if (name.empty()) return bad(property, Core::tr("the value is empty; specify a directory"));
    directory = name;
    if (!disk_.exists) return {};

    const auto comment = commentStart(name); // It is not a comment if a parent directory is called "old #1".
    const auto end = comment == std::string::npos ? comment : name.find('/', comment);
    if (const auto mistake = likelyMistake(name);
        mistake && (end == std::string::npos || !disk_.exists(name.substr(0, end))))
        warn(property, Core::tr("%1: %2. Using a directory with the literal name \"%3\"", property.key,
                                *mistake, name));

    if (property.notUtf8.empty()) {
        findWhatApacheLeft(property, directory);
    } else if (disk_.exists(property.notUtf8 + "/version-2") && !disk_.exists(name + "/version-2")) {
        // An existing directory may be named with the raw bytes from zoo.cfg.
        directory = property.notUtf8;
        warn(property,
             Core::tr("%1: using the existing data directory, whose name is in the file's original encoding",
                      property.key));
    }
    return {};
}

// Apache ZooKeeper reads zoo.cfg as Latin-1, so it stores the data for a path such as "données" under a
// different name.
void Parser::findWhatApacheLeft(const Property& property, std::string& directory) {
    const std::string apaches = utf8FromLatin1(property.inJava.empty() ? directory : property.inJava);
    if (apaches == directory || !disk_.exists(apaches + "/version-2")) return;
    const bool both = disk_.exists(directory + "/version-2");
    parsed_.warnings.push_back(both ? Core::tr("%1: Apache ZooKeeper reads this path as %2. Both directories "
                                               "contain data; this server uses %3",
                                               where(property), apaches, directory)
                                    : Core::tr("%1: Apache ZooKeeper reads this path as %2. That directory "
                                               "contains data, so this server uses it",
                                               where(property), apaches));
    if (!both) directory = apaches;
}

Parser::Done Parser::findSelf() {
    ServerConfig& config = parsed_.config;
    const std::string path = config.dataDir + (config.dataDir.ends_with('/') ? "myid" : "/myid");
    const auto text = disk_.read(path);
    if (!text)
        return Error{
            Errc::Missing,
            Core::tr(
                "%1 is missing; create it with this server's id, which is the N of its server.N line in %2",
                path, file_)};

    const std::string decoded = decodeText(*text);
    if (decoded.find('\0') != std::string::npos) return Error{Errc::BadValue, notTextError(path).sentence()};

    std::string_view lines = trimmed(decoded);
    const std::string_view plain = trimmed(takeLine(lines)); // Apache ZooKeeper reads only one line.
    const auto sid = wholeNumber(plain);
    if (!sid || *sid < 0) {
        const auto character = lookAlike(plain);
        const Sentence problem =
            Core::tr("%1 must contain only this server's id, an integer of 0 or greater", path);
        return Error{Errc::BadValue, character ? Core::tr("%1: %2", problem, *character) : problem};
    }

    if (!config.servers.contains(*sid))
        return Error{
            Errc::Contradiction,
            Core::tr(
                "%1 contains the server id %2, but %3 has no server.%2 line; correct one of the two files",
                path, *sid, file_)};
    config.self = sid;
    return {};
}

} // namespace zk::config
