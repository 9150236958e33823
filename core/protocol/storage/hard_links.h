// Detects hard links. Each system's disk_*.cpp implements this, because MinGW's
// std::filesystem::hard_link_count() always returns 1.
#pragma once

#include <string>

namespace zk::storage {

// Returns true if the file has another name on the system's disk, as in a backup made by cp -al. Returns
// false if the file cannot be examined. It may block, and can be called from any thread.
bool hasOtherLinks(const std::string& path);

} // namespace zk::storage
