// Workload: simulated clients that write, read and watch, and tell a ClientObserver how they are served.
//
// A client owns a znode, its register, which only it writes, with rising numbers; below it stand its other
// znodes. It sends one to three requests in one piece and thinks once all are answered. It speaks the client
// protocol as bytes. Where its connection ends, it moves with its session to any server: at once, or only
// about when the session expires. It brings its watches along, and begins anew where the session is gone.
//
// A heavy client sends long pipelines with large values instead, and reads its responses slowly.
#pragma once

#include "sim/client_observer.h"
#include "sim/world.h"

#include <deque>
#include <set>
#include <string>
#include <vector>

namespace zk::sim {

// The number that a register's data holds; -1: none.
std::int64_t numberIn(std::string_view data);

class SimClient {
  public:
    static constexpr std::chrono::milliseconds kSession{4000}; // its timeout
    static constexpr std::size_t kLargestValue = 2000;         // In bytes, of a heavy client's register.
    static constexpr int kHeavyClients = 2;                    // The number of heavy clients in a run.

    // One of `clients`, which are numbered from 0: it reads the registers of all.
    SimClient(World& world, ClientObserver& witness, int number, int clients, Rng rng, bool heavy = false);

    void start() { connect(); }
    // Sends nothing new and closes its connection; its session is left to expire.
    void stop();
    // Starts again with a new session, sends one pipeline, and waits for all responses without a timeout.
    void startLastPipeline();
    // Returns true if that pipeline has been answered.
    bool isDone() const { return done_; }
    // Returns true if a server has closed the connection during that pipeline.
    bool wasDisconnected() const { return disconnectedInLast_; }

    std::size_t writes() const { return writes_; } // that were acknowledged
    static std::string registerOf(int client) { return "/client" + std::to_string(client); }

  private:
    void connect();
    void disconnected();
    void leave();
    void forgetSession();
    void received(std::string_view bytes);
    void handshake(std::string_view payload);
    void answered(std::string_view payload);
    void remember(const Request& request, const Response& answer);
    // Calls off whatever else was to happen, and lets this happen then.
    void next(Duration delay, void (SimClient::*what)());

    void ask();
    void askPipeline();
    void askSomething();
    void awaitResponse();
    void readSlowly(std::size_t bytes);
    void ping();
    std::string valueOf(std::int64_t number);
    void askForEphemeral();
    void askOther();
    void put(jute::OpCode op, const std::string& path, const std::string& body, bool watch = false);
    void create(const std::string& name, jute::CreateMode mode);

    World& world_;
    ClientObserver& witness_;
    const int number_, clients_;
    Rng rng_;
    const std::string path_;
    const bool heavy_;
    bool stopped_ = false;
    bool last_ = false, done_ = false, disconnectedInLast_ = false; // See startLastPipeline().

    ClientId connection_ = 0;
    bool greeted_ = false;       // the session is open on this connection
    std::string inbox_, outbox_; // the latter: requests that go in one piece
    std::deque<Request> asked_;  // without an answer
    std::int32_t xid_ = 0;
    std::uint64_t step_ = 0; // counts what was begun; what was to follow an older one is void

    SessionId session_ = 0;
    std::string password_ = std::string(jute::kPasswordSize, '\0');
    Zxid lastZxid_;
    std::set<std::string> watched_;
    std::vector<std::string> ephemerals_; // the latest, those of the session before included
    int ephemeral_ = 0;                   // counts those that were asked for

    bool made_ = false; // our znode exists
    std::int64_t sent_ = -1;
    std::size_t writes_ = 0;
};

} // namespace zk::sim
