#include "server/saved_members.h"

#include "base/parse.h"
#include "config/dynamic_files.h"
#include "storage/txn_log.h"

#include <algorithm>

namespace zk::server {

namespace {

constexpr std::string_view kMembershipFormat = "format=1\n";

std::string membershipFile(const config::ServerConfig& config) {
    return config.dataDir + "/version-2/membership";
}

std::string prefixedLines(std::string_view prefix, const config::Members& members) {
    std::string out(prefix);
    for (const char c : config::quorumText(members))
        out.append(1, c).append(c == '\n' ? prefix : "");
    return out + "\n";
}

Result<config::Members> membersWithPrefix(std::string_view prefix, std::string_view text) {
    std::string lines;
    while (!text.empty()) {
        const std::string_view line = takeUntil(text, '\n');
        if (line.starts_with(prefix)) lines.append(line.substr(prefix.size())).append("\n");
    }
    return config::parseMembers(lines);
}

// The new file gets the permissions of zoo.cfg, because it may hold the same passwords.
Result<void> replaceConfigFile(storage::Disk& disk, const std::string& path, std::string_view text,
                               const std::string& zooCfg) {
    return storage::replaceFile(disk, path, text, {.permissions = {.like = zooCfg}});
}

Result<void> writeCommittedFiles(storage::Disk& disk, const config::ServerConfig& config,
                                 const SavedMembers& members, Sid self) {
    const auto before = storage::readFile(disk, config.file);
    if (!before) return before.error();
    const std::string dynamic = config::dynamicFileName(config.file, members.committed.version);
    const auto after = config::withDynamicFile(*before, dynamic, members.committed, self, members.client);
    if (!after) return after.error();
    if (*after == *before) return {};

    const std::string lines = config::dynamicFileText(members.committed, false);
    if (auto done = replaceConfigFile(disk, dynamic, lines, config.file); !done) return done;

    const auto properties = config::readProperties(*before, config.file);
    const auto isReference = [](const config::Property& one) { return one.key == "dynamicConfigFile"; };
    if (properties && std::ranges::none_of(*properties, isReference))
        if (auto done = replaceConfigFile(disk, config.file + ".bak", *before, config.file); !done)
            return done;

    return replaceConfigFile(disk, config.file, *after, config.file);
}

} // namespace

Result<std::optional<SavedMembers>> readSavedMembers(storage::Disk& disk,
                                                     const config::ServerConfig& config) {
    const std::string file = membershipFile(config);
    const auto text = storage::readFile(disk, file);
    if (!text && text.error().code == storage::Errc::Missing) return std::optional<SavedMembers>();
    if (!text) return text.error();

    auto configured = membersWithPrefix("configured.", *text);
    auto committed = membersWithPrefix("committed.", *text);
    auto pending = membersWithPrefix("pending.", *text);
    if (!text->starts_with(kMembershipFormat) || !configured || !committed || !pending ||
        committed->servers.empty())
        return Error{storage::Errc::Corrupt,
                     Core::tr("%1 is damaged, or was written by a newer version of Vivarium; %2", file,
                              storage::damageRemedy())};

    SavedMembers saved{std::move(*configured), std::move(*committed), {}, {}};
    if (!pending->servers.empty()) saved.pending = std::move(*pending);
    return std::optional(std::move(saved));
}

Result<void> writeSavedMembers(storage::Disk& disk, const config::ServerConfig& config,
                               const SavedMembers& members) {
    std::string text = std::string(kMembershipFormat) + prefixedLines("configured.", members.configured) +
                       prefixedLines("committed.", members.committed);
    if (members.pending) text += prefixedLines("pending.", *members.pending);
    return storage::replaceFile(disk, membershipFile(config), text);
}

Result<void> writeDynamicFiles(storage::Disk& disk, const config::ServerConfig& config,
                               const SavedMembers& members) {
    if (!config.reconfigEnabled || !config.writesConfigFiles || config.file.empty()) return {};
    const Sid self = config.self.value_or(0);

    // No server starts from a list that lacks it. Such a server keeps its zoo.cfg, and stores the newest list
    // as a pending one, so that the outdated list alone cannot elect a leader.
    const bool isNewer = members.committed.version > config.version;
    const bool isListed = members.committed.servers.contains(self);
    if (isNewer && isListed)
        if (auto done = writeCommittedFiles(disk, config, members, self); !done) return done;

    const std::string next = config::pendingFileName(config.file);
    if (members.pending || !isListed)
        return replaceConfigFile(disk, next,
                                 config::dynamicFileText(members.pending.value_or(members.committed), true),
                                 config.file);

    const auto exists = disk.exists(next);
    if (!exists) return exists.error();
    if (!*exists) return {};
    if (auto done = disk.remove(next); !done) return done;
    return disk.syncDirectory(storage::parentOf(next));
}

} // namespace zk::server
