// The files and directories that a zoo.cfg names: Parser's part for dynamicConfigFile, myid, dataDir,
// dataLogDir.
#include "base/characters.h"
#include "base/path.h"
#include "base/text_file.h"
#include "config/parser.h"
#include "config/plain_text.h"

#include <filesystem>

namespace zk::config {

namespace {

// What is around or behind a directory's name that is hardly meant to be of it, with what to write; null:
// nothing.
std::optional<Sentence> slipIn(const std::string& name) {
    if (const auto remark = remarkIn(name); remark != std::string::npos)
        return Core::tr("a remark stands on a line of its own, which begins with #; write %1",
                        name.substr(0, remark));
    if (name.starts_with('"') || name.starts_with('\''))
        return Core::tr("write the name without quotation marks");
    if (name == "~" || name.starts_with("~/") || name.starts_with("~\\") || name.starts_with('%') ||
        name.starts_with('$') || name.find("${") != std::string::npos)
        return Core::tr("~ and environment variables are not expanded; write the full path");
    return lookAlikeAround(name);
}

} // namespace

Parser::Done Parser::takeDynamicFile() {
    const auto named = lines_.find("dynamicConfigFile");
    if (named == lines_.end()) return {};
    const std::string path = named->second.value;
    for (const auto& [key, property] : lines_)
        if (isOfMembers(property.key))
            return contradiction(key, Core::tr("%1 must stand in the dynamicConfigFile, %2; move it there, "
                                               "or remove the line dynamicConfigFile",
                                               key, path));
    const auto text = disk_.read(path);
    if (!text)
        return Error{Errc::Missing,
                     Core::tr("%1: there is no file %2; correct dynamicConfigFile, or remove it and write "
                              "the servers into this file%3",
                              where(named->second), path,
                              (pathOf(path).has_root_directory()
                                   ? Sentence()
                                   : Core::tr(" (the name counts from where the server is started)")))};
    auto properties = readProperties(*text, path);
    if (!properties) return properties.error();
    for (Property& property : *properties) {
        property.file = path;
        if (property.key == "version")
            return bad(property,
                       Core::tr("cannot stand here: the version is the ending of this file's name"));
        if (!isOfMembers(property.key))
            return bad(
                property,
                Core::tr("cannot stand here, but only server, group and weight lines; move it to %1", file_));
    }
    // An ending may be a word.
    if (readVersion(path.substr(path.rfind('.') + 1), parsed_.config.version)) parsed_.config.version = 0;
    return take(*properties);
}

// Like Apache ZooKeeper, this takes the whole value as the name, even if it looks like a mistake.
Parser::Done Parser::readDirectory(const Property& property, std::string ServerConfig::* to) {
    const std::string& name = property.value;
    std::string& directory = parsed_.config.*to;
    if (name.empty()) return bad(property, Core::tr("names no directory; write its path"));
    directory = name;
    if (!disk_.exists) return {};
    const auto remark = remarkIn(name); // unless a directory above it is called "old #1"
    const auto end = remark == std::string::npos ? remark : name.find('/', remark);
    if (const auto slip = slipIn(name);
        slip && (end == std::string::npos || !disk_.exists(name.substr(0, end))))
        warn(property,
             Core::tr("%1: %2. Using a directory with the literal name \"%3\"", property.key, *slip, name));
    if (property.notUtf8.empty()) {
        findWhatApacheLeft(property, directory);
    } else if (disk_.exists(property.notUtf8 + "/version-2") && !disk_.exists(name + "/version-2")) {
        // Version 0.1 used the bytes as the name.
        directory = property.notUtf8;
        warn(property, Core::tr("%1: using the existing directory whose name has the same bytes instead",
                                property.key));
    }
    return {};
}

// Apache's server reads this file in Latin-1, so its data lies under another name than "données".
void Parser::findWhatApacheLeft(const Property& property, std::string& directory) {
    const std::string apaches = readAsLatin1(property.inJava.empty() ? directory : property.inJava);
    if (apaches == directory || !disk_.exists(apaches + "/version-2")) return;
    const bool both = disk_.exists(directory + "/version-2");
    parsed_.warnings.push_back(Core::tr(
        "%1: Apache ZooKeeper reads this name as %2, and there is data there%3", where(property), apaches,
        (both ? Core::tr("; this server uses %1, which has data too", directory)
              : Core::tr(", which this server uses"))));
    if (!both) directory = apaches;
}

Parser::Done Parser::findSelf() {
    ServerConfig& config = parsed_.config;
    const std::string path = config.dataDir + (config.dataDir.ends_with('/') ? "myid" : "/myid");
    const auto text = disk_.read(path);
    if (!text)
        return Error{
            Errc::Missing,
            Core::tr("%1 is missing; write into it which of the servers in %2 this one is, such as %3", path,
                     file_, config.servers.begin()->first)};
    std::string plain = decodeText(*text);
    plain.erase(0, plain.find_first_not_of(" \t\n"));
    plain.resize(std::min(plain.find('\n'), plain.size())); // Apache ZooKeeper reads only one line.
    plain.resize(plain.find_last_not_of(" \t") + 1);
    const auto sid = wholeNumber(plain);
    if (!sid || *sid < 0) {
        const auto sign = lookAlike(plain);
        return Error{Errc::BadValue,
                     Core::tr("%1 must hold nothing but the number of this server, from 0 up%2", path,
                              (sign ? Core::tr(": %1", *sign) : Sentence()))};
    }
    if (!config.servers.contains(*sid))
        return Error{
            Errc::Contradiction,
            Core::tr("%1 says that this is server %2, but %3 has no line server.%2; correct one of the two",
                     path, *sid, file_)};
    config.self = *sid;
    return {};
}

} // namespace zk::config
