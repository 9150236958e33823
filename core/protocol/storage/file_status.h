// Facts about files on the system's disk that MinGW's std::filesystem gets wrong: it counts one link for each
// file, and rounds times to seconds. Each system's disk_*.cpp implements these functions. They may block, and
// can be called from any thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace zk::storage {

// Returns true if the file has another name, as in a backup made by cp -al. Returns false if the file cannot
// be examined.
bool hasOtherLinks(const std::string& path);

// Returns the time of the last write in the system's own unit and epoch, which is suitable only for comparing
// files. Returns nothing if the file cannot be examined.
std::optional<std::int64_t> lastWriteTicks(const std::string& path);

} // namespace zk::storage
