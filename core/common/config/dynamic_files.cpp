#include "config/dynamic_files.h"

#include "base/characters.h"
#include "base/text_file.h"
#include "config/parser.h"

#include <algorithm>

namespace zk::config {

namespace {

std::vector<std::string_view> splitLines(std::string_view text) {
    std::vector<std::string_view> lines;
    while (!text.empty()) {
        lines.push_back(text.substr(0, text.find('\n')));
        text.remove_prefix(std::min(lines.back().size() + 1, text.size()));
    }
    return lines;
}

bool continuesOnNextLine(std::string_view line) {
    return (line.size() - (line.find_last_not_of('\\') + 1)) % 2 == 1;
}

// Apache ZooKeeper reads the file as ISO 8859-1, so other characters must be written as \uXXXX. Characters
// that need more than 16 bits are left as they are.
std::string escapePath(const std::string& path) {
    const std::string value = escapeValue(path);
    if (!isUtf8(value)) return value;
    std::string out;
    for (std::size_t at = 0; at < value.size(); ++at) {
        const auto first = static_cast<unsigned char>(value[at]);
        if (first < 0xC0 || first >= 0xF0) {
            out += value[at];
            continue;
        }
        unsigned code = first & (first < 0xE0 ? 0x1FU : 0x0FU);
        for (int left = first < 0xE0 ? 1 : 2; left > 0; --left)
            code = code << 6 | (static_cast<unsigned char>(value[++at]) & 0x3FU);
        out += "\\u" + versionText(0x10000 + code).substr(1);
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
    std::vector<std::string_view> lines = splitLines(all);
    if (!withVersion) lines.pop_back();
    std::ranges::sort(lines);
    std::string out;
    for (const std::string_view line : lines)
        out.append(out.empty() ? "" : "\n").append(line);
    return out;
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
        if (isOfMembers(key) || key == "version" || key == "dynamicConfigFile" || key == "peerType" ||
            (lineHasClient && (key == "clientPort" || key == "clientPortAddress")) ||
            (isOnlyVoter && key == "standaloneEnabled"))
            removed.insert(property.line);
    }
    const std::string decoded = decodeText(staticText);
    std::string out;
    int number = 0;
    bool skipping = false, unfinished = false;
    for (const std::string_view line : splitLines(decoded)) {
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
