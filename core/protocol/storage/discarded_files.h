// Keeps what recovery and synchronisation remove, in files that `viv inspect` can read and servers ignore.
//
// The files are named discarded.log.ZXID.N and discarded.snapshot.ZXID.N, and are never purged. Each function
// that creates one returns its path once it is durable. The functions may block, and may fail with Errc::Io.
#pragma once

#include "storage/disk.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace zk::storage {

// Returns true for the name of a file that one of the functions below has created.
bool isDiscardedName(std::string_view name);
// Returns the sorted paths of the discarded logs in a directory, or none if it cannot be listed.
std::vector<std::string> discardedLogs(Disk& disk, const std::string& directory);

// Copies the bytes of a log between two offsets to a new log.
Result<std::string> keepLogBytes(Disk& disk, const std::string& log, std::uint64_t from, std::uint64_t to);

// Renames a snapshot or a log, so that no server reads it.
Result<std::string> discardFile(Disk& disk, const std::string& original);

// Copies a snapshot that the file `replacement` is about to overwrite. Returns nothing if the snapshot does
// not exist, or if both files have the same contents.
Result<std::optional<std::string>> keepReplacedSnapshot(Disk& disk, const std::string& snapshot,
                                                        const std::string& replacement);

} // namespace zk::storage
