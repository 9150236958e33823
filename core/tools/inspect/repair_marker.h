// A repaired copy has no logs, like a backup that has lost them. The file "repaired" in its version-2
// directory distinguishes the two. It describes the other files, so that it becomes invalid when a server
// starts on the copy, and may then write logs elsewhere. Servers ignore the file.
//
// The first line is the format's version, 1. Each further line has the name of a file, its size in bytes and
// its modification time in seconds since 1970. Any other content counts as no marker. The functions block.
#pragma once

#include "storage/disk.h"

#include <string>

namespace zk::inspect {

// Writes the marker into a directory whose other files are complete. Fails with storage::Errc::Io.
Result<void> writeRepairMarker(storage::Disk& disk, const std::string& directory);
// Returns true if the directory has a marker, and its files have not changed since that was written.
bool hasValidRepairMarker(const std::string& directory);

} // namespace zk::inspect
