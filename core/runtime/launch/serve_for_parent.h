// The child side of ProcessServer: this program, started again with one server's zoo.cfg. It opens a control
// port, through which the parent starts the server. When the last client detaches from the port, the server
// stops and the process exits.
//
//     PROGRAM serve-for-parent ZOO_CFG     prints "serves PORT TOKEN", or an error message
#pragma once

#include "base/result.h"

#include <cstdint>
#include <optional>
#include <string>

namespace zk::launch {

inline constexpr const char* kServeForParent = "serve-for-parent";

// Call this first in main(). If the program was started with serve-for-parent, runs the server and returns
// the exit status. Otherwise returns nullopt immediately.
std::optional<int> serveForParent(int argc, char** argv);

// The port and token that the parent needs to attach to the child's control port.
struct ChildEndpoint {
    std::uint16_t port = 0;
    std::string token;
};
// Parses the first line that the child printed. Fails with Malformed and the child's error message.
Result<ChildEndpoint> parseChildEndpoint(const std::string& printed);

} // namespace zk::launch
