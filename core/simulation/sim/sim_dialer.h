// Client sessions on a simulated ensemble. They implement the Dialer interface, so that the console can
// browse and edit the simulated tree.
//
// Virtual time is normally stopped. A client request advances it until the response arrives, which takes a
// few milliseconds.
#pragma once

#include "ensemble/ensemble.h"
#include "ensemble/scriptable.h"
#include "sim/rewindable_world.h"
#include "sim/scripted_session.h"
#include "sim/session.h"
#include "sim/worker.h"

#include <atomic>
#include <map>

namespace zk::sim {

// Use SimClients only on the ensemble's thread.
class SimClients {
  public:
    // `step` runs the next event if it is due at or before the given time.
    SimClients(RewindableWorld& world, std::function<bool(Instant)> step)
        : world_(world), step_(std::move(step)) {}

    void dial(std::uint64_t id, client::Options options, std::function<void(const client::Status&)> onStatus);
    void use(std::uint64_t id, const std::function<void(client::Client&)>& work);
    void close(std::uint64_t id);

    // These implement Scriptable::Connection. use() and close() also accept the IDs of such clients.
    void dialScripted(std::uint64_t id, client::Options options,
                      std::function<void(const client::Status&)> onStatus);
    ScriptedSession& scripted(std::uint64_t id) const { return *scripted_.at(id); }

    using Histories = std::map<std::uint64_t, ScriptedSession::History>;
    Histories histories() const;
    // Calls `rewindWorld`, and returns the scripted clients to their state at the world's new time in these
    // histories. All other clients are notified that their sessions have expired.
    void rewind(const std::function<void()>& rewindWorld, Histories histories);

    // Calls ScriptedSession::unpin() for every scripted client.
    void unpin();

    // Returns a new client ID. This function may be called from any thread.
    std::uint64_t nextId() { return ++lastId_; }

  private:
    SimSession* find(std::uint64_t id) const;
    void send(std::uint64_t id, const std::function<void(client::Client&)>& work);
    void await(SimSession& session, const std::function<bool()>& answered);

    RewindableWorld& world_;
    const std::function<bool(Instant)> step_;
    std::map<std::uint64_t, std::unique_ptr<SimSession>> sessions_;
    // A closed client remains, because a rewind can open it again.
    std::map<std::uint64_t, std::unique_ptr<ScriptedSession>> scripted_;
    std::atomic<std::uint64_t> lastId_ = 0;
};

// `clients` must stay alive until the worker has finished. The dialer and its connections may outlive it.
std::unique_ptr<ensemble::Dialer> makeSimDialer(std::shared_ptr<Worker> worker, SimClients& clients);
// Implements Scriptable::dialScripted(), with the same requirement.
std::shared_ptr<ensemble::Scriptable::Connection>
dialScriptedClient(const std::shared_ptr<Worker>& worker, SimClients& clients, client::Options options,
                   std::function<void(const client::Status&)> onStatus);

} // namespace zk::sim
