// Access rights of a service's files on Windows. Paths are in UTF-8. The functions may be called on any
// thread.
#pragma once

#include "base/result.h"

#include <string>

namespace zk::viv {

// Gives the LocalService account read access to a file, and keeps the file's other permissions.
Result<void> letServiceRead(const std::string& file);

// Creates a data folder if necessary, and limits access to LocalService, SYSTEM and the administrators. If
// the folder also holds other files, their rights are kept, and only the subfolder with the znodes is
// restricted.
Result<void> protectDataFolder(const std::string& folder);

// These return true if the ACL of a file or folder lets all local users read it, or modify it.
bool allUsersCanRead(const std::string& path);
bool allUsersCanModify(const std::string& path);

} // namespace zk::viv
