// HeldPorts reserves the ports of servers that have not started yet, by listening on them. It may be used
// from any thread.
//
// A stopped server must refuse connections, so its TCP ports cannot stay open. To keep other labs away from
// them, this object also binds the same port numbers for UDP during its whole lifetime.
#pragma once

#include "config/config.h"
#include "lab/ports.h"
#include "net/sockets.h"

#include <map>
#include <mutex>

namespace zk::local {

class HeldPorts {
  public:
    // Returns a function like portIsFree() that also reserves each free port. It must not outlive this
    // object.
    lab::PortIsFree finder() {
        return [this](const std::string& host, std::uint16_t port) { return hold(host, port); };
    }
    // Keeps other labs away from the port, without listening on it. Returns false if the port is in use or
    // another lab has claimed it.
    bool claim(const std::string& host, std::uint16_t port);
    // Gives up all claims except those on the `count` ports from `first`.
    void keepOnlyClaims(std::uint16_t first, int count);
    // Releases the server's ports so that it can bind them.
    void release(const config::ServerConfig& server);

  private:
    bool hold(const std::string& host, std::uint16_t port);

    struct Claim;
    std::mutex mutex_;
    net::Loop loop_; // The loop never runs, because early connections need no response.
    std::map<std::uint16_t, std::unique_ptr<net::Listener>> held_;
    std::map<std::uint16_t, std::shared_ptr<Claim>> claimed_;
};

} // namespace zk::local
