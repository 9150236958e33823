// HeldPorts: free ports that were given to servers which have yet to start. Until then they are listened on,
// so that nobody else takes them meanwhile. Any thread.
//
// A server that is down must refuse connections, so its ports cannot be listened on. That other labs leave
// them alone, each is claimed for as long as this lives: its number is bound for UDP, where nothing is read.
#pragma once

#include "config/config.h"
#include "lab/ports.h"
#include "net/sockets.h"

#include <map>
#include <mutex>

namespace zk::local {

class HeldPorts {
  public:
    // As portIsFree(), and a port that is free is held from then on. Lives no longer than this.
    lab::PortIsFree finder() {
        return [this](const std::string& host, std::uint16_t port) { return hold(host, port); };
    }
    // Gives up the ports of that server, which binds them itself now.
    void release(const config::ServerConfig& server);

  private:
    bool hold(const std::string& host, std::uint16_t port);

    struct Claim;
    std::mutex mutex_;
    net::Loop loop_; // which nobody runs: there is nothing to say to who connects before the server
    std::map<std::uint16_t, std::unique_ptr<net::Listener>> held_;
    std::map<std::uint16_t, std::shared_ptr<Claim>> claimed_;
};

} // namespace zk::local
