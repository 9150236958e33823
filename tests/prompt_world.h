// Simulated servers without delays: whatever is due happens within one instant of virtual time. For tests of
// single servers and for the fuzz targets.
#pragma once

#include "config/config.h"
#include "election/election.h"
#include "sim/machine.h"
#include "zab/packet.h"

namespace zk::test {

// Returns options for an ensemble, or for a standalone server if `servers` is 0. Each server has its data in
// /dataN and otherwise the default configuration, which `adjust` may change.
inline sim::WorldOptions withoutDelays(int servers, std::function<void(config::ServerConfig&)> adjust = {}) {
    sim::WorldOptions options;
    options.servers = servers;
    options.network = {Duration(0), Duration(0), 0};
    options.syncMin = options.syncMax = options.clientDelay = Duration(0);
    options.losesUnsynced = true;
    options.configure = [adjust = std::move(adjust)](config::ServerConfig& made) {
        config::ServerConfig config;
        config.self = made.self;
        config.servers = std::move(made.servers);
        config.dataDir = "/data" + std::to_string(made.self.value_or(1));
        config.tickTime = std::chrono::seconds(2);
        config.whitelist = {"*"};
        config.preallocateKilobytes = 64;
        if (adjust) adjust(config);
        made = std::move(config);
    };
    return options;
}

// An ensemble member that the test controls. It sends exactly the given bytes and ignores its input. It has
// one quorum connection at a time.
class PlayedServer : private sim::NetworkEnds {
  public:
    // Construct this object before the other servers start. It must outlive the last step of `world`.
    PlayedServer(sim::World& world, Sid sid) : world_(world), sid_(sid) {
        world.network().attach(sid, *this);
    }

    void sayOnElectionPort(Sid to, std::string payload) {
        world_.network().sendElection(sid_, to, std::move(payload));
    }
    void vote(Sid to, Sid leader) {
        election::Notification notification;
        notification.vote = {leader, Zxid(), 1, 0};
        notification.config = config::quorumText(world_.machine(to).config);
        sayOnElectionPort(to, election::encode(notification));
    }
    void dial(Sid to) { world_.network().dial(sid_, ++link_, to); }
    // Sends on the connection that was opened or accepted last.
    void say(std::string_view bytes) { world_.network().send(sid_, link_, std::string(bytes)); }
    void say(jute::PacketType type, Zxid zxid, std::optional<std::string_view> data = {}) {
        std::string bytes;
        zab::appendPacket(bytes, type, zxid, data);
        say(bytes);
    }
    bool isConnected() const { return connected_; }

  private:
    std::vector<Sid> servers() const override { return {sid_}; }
    bool isUp(Sid) const override { return true; }
    std::uint64_t accepted(Sid, Sid) override {
        connected_ = true;
        return ++link_;
    }
    void connected(Sid, std::uint64_t) override { connected_ = true; }
    void received(Sid, std::uint64_t, std::string) override {}
    void writable(Sid, std::uint64_t) override {}
    void closed(Sid, std::uint64_t link, const Sentence&) override {
        if (link == link_) connected_ = false;
    }
    void electionMessage(Sid, Sid, std::string) override {}
    void electionUndelivered(Sid, Sid) override {}
    void electionConnected(Sid, Sid) override {}

    sim::World& world_;
    const Sid sid_;
    std::uint64_t link_ = 0;
    bool connected_ = false;
};

} // namespace zk::test
