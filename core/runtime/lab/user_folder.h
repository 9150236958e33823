// The per-user data directory, which holds labs and the list of running servers.
#pragma once

#include <string>

namespace zk::lab {

// Returns "vivarium" under XDG_DATA_HOME, LOCALAPPDATA or ~/.local/share. The directory may not exist yet.
// The result is empty if the user has no home directory.
std::string userFolder();
// Returns the directory of formats/export_records.h. It is empty if userFolder() is.
std::string exportRecordsFolder();

// Returns the home directory of the user's account, which is used if HOME is not set, or an empty string.
std::string accountHome();

} // namespace zk::lab
