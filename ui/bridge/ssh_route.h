// The definition of an SSH route. An address identifies a server only together with its route, because a
// gateway may lead each port or user to another network, in which the same address is another server.
#pragma once

#include "base/characters.h"

#include <string>

namespace viv {

// Returns a text such as " through jo@jump port 2201", to be appended to addresses. It is part of stored
// keys, so it must not change. Port 0 is not the same as 22, because ssh's configuration may set another
// port.
inline std::string sshRouteSuffix(const std::string& host, const std::string& user, int port) {
    const std::string account = (user.empty() ? "" : user + "@") + zk::lowered(host);
    return " through " + account + (port == 0 ? "" : " port " + std::to_string(port));
}

} // namespace viv
