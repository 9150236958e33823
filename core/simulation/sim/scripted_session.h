// ScriptedSession is a simulated client that can be paused, and that survives a rewind of its world. A client
// is deterministic, so this class records its inputs, and rewinds by feeding them to a new client whose
// output is discarded. Use it on the thread of its world, which must outlive it.
#pragma once

#include "client/client.h"
#include "sim/rewindable_world.h"
#include "sim/scheduler.h"
#include "sim/session.h"

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace zk::sim {

class ScriptedSession : private ClientSide {
  public:
    struct Input {
        Instant at{};
        std::function<void()> apply;
    };
    // Everything that the client has received from outside. It is valid only for the session that returned
    // it.
    struct History {
        std::vector<Input> inputs;
        std::vector<ClientId> connections; // The result of each attempt to connect.
    };

    ScriptedSession(RewindableWorld& world, client::Options options,
                    std::function<void(const client::Status&)> onStatus);
    ~ScriptedSession() override;

    // Returns null after a rewind to a moment before the client started.
    SimSession* session() const { return session_.get(); }
    // Runs `work` with the client. While the client is paused, the work waits.
    void use(std::function<void(client::Client&)> work);
    // The client's clock stops during a pause, as that of a suspended virtual machine does.
    void setPaused(bool paused);
    // Lets a client that knows only one server connect to any server of the world from now on.
    void unpin();

    const History& history() const { return history_; }
    // Continues from this history at the current time of the world. Call it after each rewind of the world.
    void restore(History history);

  private:
    Scheduler& scheduler() override { return timers_; }
    ClientId connectClient(Sid sid, ClientEnd end) override;
    void sendClient(ClientId client, std::string bytes) override;
    void closeClient(ClientId client) override;

    void record(std::function<void()> apply);
    void receive(std::function<void()> input);
    void run(const Input& input);
    void runTimers();
    void scheduleWakeUp();

    RewindableWorld& world_;
    History history_;
    bool replaying_ = false;
    Instant wakeUp_ = kNever; // The world wakes the client at this time.

    // The inputs determine the members below.
    Instant now_{}; // The world's time of the latest input.
    Scheduler timers_;
    bool isPinned_ = false;
    Duration clockLag_{}; // The total length of the pauses so far.
    std::optional<Instant> pausedAt_;
    std::vector<std::function<void()>> held_; // These inputs arrived during the pause.
    std::vector<ClientEnd> ends_;             // One for each attempt to connect.
    std::unique_ptr<SimSession> session_;
};

} // namespace zk::sim
