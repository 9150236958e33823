// The per-user data directory, which holds labs and the list of running servers.
#pragma once

#include <string>

namespace zk::lab {

// Returns "vivarium" under XDG_DATA_HOME, LOCALAPPDATA or ~/.local/share. The directory may not exist yet.
std::string userFolder();

} // namespace zk::lab
