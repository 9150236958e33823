// Determines who can read a file on this system's disk. The function blocks, and may be called on any thread.
#pragma once

#include <string>

namespace zk::storage {

// Returns true if the file belongs to another user, or if its mode lets its group or everyone read it.
// Returns false if it does not exist. Access control lists are not examined, so the result is always false on
// Windows.
bool isReadableByOthers(const std::string& path);

} // namespace zk::storage
