// The result of one poll of a server on this machine. See examine::pollLocalServer().
#pragma once

#include "base/result.h"
#include "config/config.h"
#include "health/sample.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

namespace zk::health {

struct LocalServer {
    std::uint16_t port = 0; // The client port.
    // Down means that nothing listens on the port, and Unknown that the response was not that of ZooKeeper.
    State state = State::Down;
    std::optional<config::ServerConfig> config{}; // It is empty if the zoo.cfg or its myid is unknown.
};

// Polls the server with this client port or zoo.cfg. It blocks, and may be called on any thread.
using PollLocalServer = std::function<Result<LocalServer>(const std::string& portOrFile)>;

} // namespace zk::health
