// What a World keeps of each of its machines, for tests that look inside or change one while its server is
// down, and of client connections.
#pragma once

#include "server/background_duties.h"
#include "sim/world.h"

#include <deque>

namespace zk::sim {

// One simulated machine: its disk outlives the server process that runs on it.
struct World::Machine : trace::Sink {
    Machine(Sid id, World& owner) : sid(id), world(owner) {}

    void event(const trace::Event& event) override {
        if (event.is<trace::Serving>()) hasLostData = false;
        if (world.listener_) world.listener_(event);
    }
    bool wantsTransactions() const override { return true; }

    Sid sid;
    World& world;
    std::set<Sid> voters; // that its zoo.cfg lists
    config::ServerConfig config;
    // The addresses that the server has for its peers. Its own entry has the ports that it listens on.
    std::map<Sid, config::Server> addresses;
    std::map<Sid, config::Endpoint> pendingElection; // The server also tries these election addresses.
    std::unique_ptr<storage::MemoryDisk> disk = std::make_unique<storage::MemoryDisk>();
    std::unique_ptr<storage::Disk> seen; // what the server has for its disk, where it is not that one itself
    std::unique_ptr<storage::Store> store;
    std::unique_ptr<server::Node> node;
    std::uint64_t life = 0; // counts starts; what was under way for an earlier life is void
    bool paused = false;
    bool diskFails = false;                                 // or has failed: this server may give up
    bool hasLostData = false; // It is true from Nemesis::deleteData() until the server serves again.
    std::chrono::milliseconds clockError{0};                // of its calendar
    std::vector<std::function<void(server::Node&)>> putOff; // while paused
    std::vector<server::StoreDuty> batch;                   // on its way to the disk
    std::uint64_t batchNumber = 0;                          // of that one, or of the last
    bool diskHeld = false;                                  // the disk does nothing unless by workDisk()
    server::LinkId pausedLink = 0;                          // The server does not read from this link.
    Duration diskDelay{};                                   // See World::setDiskDelay().
    Instant delayedSince = kNever;                          // When the batch would normally have completed.
    Instant wakeAt = kNever;
    std::uint64_t nextLink = 1ULL << 63;

    // These model the thread that writes routine snapshots. It runs separately only while the disk is slow.
    server::BatchClassifier classifier;
    server::BatchKind batchKind = server::BatchKind::LogOnly;
    std::deque<std::vector<server::StoreDuty>> background;
    Instant backgroundSince = kNever; // When work on the first entry of `background` began.
};

// The kernel's buffers for a client connection. Sizes are in bytes.
struct ClientSocket {
    std::size_t capacity = 0;
    std::size_t inFlight = 0; // Sent by the client, but not yet in `input`.
    std::string input;        // Not yet read by the server. Any excess over the capacity blocks the client.
    std::uint64_t read = 0;   // Read by the server so far.
    std::size_t unread = 0;   // Written by the server, but not yet read by the client.
    bool full = false;        // True while the server waits for the socket to become writable.
    bool closedByClient = false;
};

struct World::ClientPipe {
    ClientId id = 0;
    Sid sid = 0;
    std::uint64_t life = 0;
    server::ClientLink link;
    std::string inbox; // reached the server and not taken by it yet
    Instant lastToServer{}, lastToClient{};
    std::optional<ClientSocket> socket; // If it is empty, the buffers are unlimited.
    bool reads = true;
    bool gone = false; // the server's side is over
};

} // namespace zk::sim
