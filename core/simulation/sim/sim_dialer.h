// Client sessions on a simulated ensemble. They implement the Dialer interface, so that the console can
// browse and edit the simulated tree.
//
// Virtual time is normally stopped. A client request advances it until the response arrives, which takes a
// few milliseconds.
#pragma once

#include "ensemble/ensemble.h"
#include "sim/session.h"
#include "sim/worker.h"

#include <map>

namespace zk::sim {

// Use SimClients only on the ensemble's thread.
class SimClients {
  public:
    // `step` runs the next event if it is due at or before the given time.
    SimClients(ClientSide& world, std::function<bool(Instant)> step)
        : world_(world), step_(std::move(step)) {}

    void dial(std::uint64_t id, client::Options options, std::function<void(const client::Status&)> onStatus);
    void use(std::uint64_t id, const std::function<void(client::Client&)>& work);
    void close(std::uint64_t id);
    // Notifies all clients that their sessions have expired.
    void expireAll();

  private:
    void await(SimSession& session, const std::function<bool()>& answered);

    ClientSide& world_;
    const std::function<bool(Instant)> step_;
    std::map<std::uint64_t, std::unique_ptr<SimSession>> sessions_;
};

// `clients` must stay alive until the worker has finished. The dialer and its connections may outlive it.
std::unique_ptr<ensemble::Dialer> makeSimDialer(std::shared_ptr<Worker> worker, SimClients& clients);

} // namespace zk::sim
