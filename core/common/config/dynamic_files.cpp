#include "config/dynamic_files.h"

#include "base/address.h"
#include "base/characters.h"
#include "base/join.h"
#include "base/parse.h"
#include "base/text_file.h"
#include "config/parser.h"
#include "config/plain_text.h"

#include <algorithm>

namespace zk::config {

namespace {

// Apache ZooKeeper reads the file as ISO 8859-1, so other characters must be written as \uXXXX. Characters
// that need more than 16 bits are left as they are.
std::string escapePath(const std::string& path) {
    std::string value = escapeValue(path);
    if (!isUtf8(value)) return value;
    std::string out;
    for (std::string_view rest = value; !rest.empty();) {
        const Character one = firstCharacter(rest);
        if (one.code < 0x80 || one.code > 0xFFFF)
            out += rest.substr(0, one.bytes);
        else
            out += "\\u" + versionText(0x10000 + one.code).substr(1);
        rest.remove_prefix(one.bytes);
    }
    return out;
}

} // namespace

std::string dynamicFileName(const std::string& staticFile, std::uint64_t version) {
    return staticFile + ".dynamic." + versionText(version);
}

std::string pendingFileName(const std::string& staticFile) {
    return staticFile + ".dynamic.next";
}

std::string dynamicFileText(const Members& members, bool withVersion) {
    const std::string all = quorumText(members);
    std::vector<std::string_view> lines = listItems(all, '\n');
    if (!withVersion) lines.pop_back();
    std::ranges::sort(lines);
    return joinWith(lines, "\n");
}

Result<std::string> withDynamicFile(std::string_view staticText, const std::string& dynamicFile,
                                    const Members& members, Sid self, const std::optional<Endpoint>& client) {
    const auto properties = readProperties(staticText, "zoo.cfg");
    if (!properties) return properties.error();

    const bool lineHasClient = members.servers.at(self).client.has_value();
    // With a single voter, the server would otherwise restart as a standalone server.
    const bool isOnlyVoter = members.quorum().voters().size() == 1;
    bool hasClient = lineHasClient;
    std::set<int> removed;
    for (const Property& property : *properties) {
        const std::string_view key = withoutPrefix(property.key);
        hasClient = hasClient || key == "clientPort";
        const bool describesMembers =
            isOfMembers(key) || key == "version" || key == "dynamicConfigFile" || key == "peerType";
        const bool isSuperseded = (lineHasClient && (key == "clientPort" || key == "clientPortAddress")) ||
                                  (isOnlyVoter && key == "standaloneEnabled");
        if (describesMembers || isSuperseded) removed.insert(property.line);
    }

    const std::string decoded = decodeText(staticText);
    std::string out;
    int number = 0;
    bool skipping = false, unfinished = false;
    for (std::string_view rest = decoded; !rest.empty();) {
        const std::string_view line = takeUntil(rest, '\n');
        ++number;
        if (skipping || removed.contains(number)) {
            skipping = continuesOnNextLine(line);
            continue;
        }
        out.append(line).append("\n");
        unfinished = continuesOnNextLine(line);
    }
    if (unfinished) out += "\n";

    if (!hasClient && client) {
        out += "clientPort=" + std::to_string(client->port) + "\n";
        if (!isWildcard(client->host)) out += "clientPortAddress=" + client->host + "\n";
    }
    if (isOnlyVoter) out += "standaloneEnabled=false\n";
    return out + "dynamicConfigFile=" + escapePath(dynamicFile) + "\n";
}

} // namespace zk::config
