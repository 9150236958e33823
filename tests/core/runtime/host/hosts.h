// A standalone server on a Host, with blocking calls.
#pragma once

#include "fixture.h"

namespace zk::host {

inline config::ServerConfig standalone(const Directory& directory) {
    config::ServerConfig config;
    config.dataDir = directory / "data";
    config.client = {"127.0.0.1", 0};
    config.preallocateKilobytes = 64;
    config.tickTime = 500ms;
    return config;
}

struct Server {
    explicit Server(config::ServerConfig with) : config(std::move(with)) {}
    std::string start() {
        return outcome([&](auto done) { host.start(config, done); });
    }
    std::string stop() {
        return outcome([&](auto done) { host.stop(done); });
    }
    std::string kill() {
        return outcome([&](auto done) { host.kill(done); });
    }
    std::uint16_t port() { return host.view().clientPort; }

    config::ServerConfig config;
    Record record;
    Host host{1, record};
};

} // namespace zk::host
