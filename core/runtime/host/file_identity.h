// Detects that a path refers to a different file than before, for example after logrotate has replaced it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace zk::host {

// Distinguishes a file that is open from every other file.
struct FileIdentity {
    std::uint64_t device = 0, number = 0;

    bool operator==(const FileIdentity&) const = default;
};

// Returns the identity of the file at `path`, after following symbolic links, or nothing if the file cannot
// be examined. It may block on the disk.
std::optional<FileIdentity> identityOf(const std::string& path);

} // namespace zk::host
