// Reconfigurer acts as the operator of a simulated ensemble: it sends random reconfig requests, and checks
// their results.
//
// It adds and removes servers, including the leader, and changes their roles and ports. Removed servers keep
// running, so they can be added again. One thread owns it, together with its World.
#pragma once

#include "sim/session.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace zk::sim {

class Reconfigurer {
  public:
    // `onRequest` receives a description of each request at the moment when it is sent.
    Reconfigurer(World& world, Rng rng, std::function<void(const std::string&)> onRequest);

    void start();
    // Sends no more requests, and leaves its session to expire. From then on, it repairs the servers that
    // missed so many changes that they cannot reach any voter: a member is restarted with the current
    // configuration, and any other server is stopped. If there is no leader, it first waits for a minute.
    void stop();

    // Returns the number of changes that were acknowledged.
    std::size_t changes() const { return changes_; }
    // Returns a sentence for each wrong response. If the ensemble has `recovered`, it also compares the
    // members on all servers.
    std::vector<std::string> violations(bool recovered) const;

  private:
    void step();
    void send(const config::Members& current, Sid leader);
    void completed(const Result<std::string>& response, const std::optional<config::Members>& expected);
    config::Members chooseMembers(const config::Members& current, Sid leader);
    void changeServer(config::Members& members, Sid sid);
    void repairWithoutLeader();
    void repairIfStranded(Sid sid, const config::Members& current);

    World& world_;
    Rng rng_;
    const std::function<void(const std::string&)> onRequest_;
    std::map<Sid, config::Server> lines_; // Holds the latest server.N line of each server.
    int nextPort_ = 10000;
    std::optional<Instant> stoppedAt_;
    config::Members acknowledged_; // This is the newest member list that a response contained.
    std::size_t changes_ = 0;
    std::vector<std::string> complaints_;
    std::optional<SimSession> session_;
};

} // namespace zk::sim
