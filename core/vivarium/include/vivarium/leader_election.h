// Elects one leader among the participants at a path. When the leader leaves, the next oldest one takes over.
// <vivarium/recipes.h> has the rules for threads, timeouts and destruction.
#pragma once

#include <vivarium/client.h>

namespace vivarium {

// Each object is one participant. If another client deletes its znode, it joins again as the newest one.
class LeaderElection {
  public:
    // Joins the election, and returns once isLeader() is known. `id` appears in participants().
    LeaderElection(Client& client, const std::string& path, const std::string& id);
    // Leaves the election.
    ~LeaderElection();
    LeaderElection(const LeaderElection&) = delete;
    LeaderElection& operator=(const LeaderElection&) = delete;

    // Returns true if this participant is the leader. While the client is disconnected, the leadership is in
    // doubt and the result is false. It becomes true again if the client reconnects in time.
    bool isLeader() const;
    // Waits until this participant is the leader.
    void awaitLeadership() const;
    // Like awaitLeadership(), but returns false if `timeout` elapses first. The participant does not leave.
    bool tryAwaitLeadership(std::chrono::milliseconds timeout) const;
    // Calls `callback` with the value of isLeader(), and again after each change. Replaces any previous
    // callback.
    void onChange(std::function<void(bool isLeader)> callback);
    // Calls `callback` once if the participant has left permanently, for example because the session has
    // expired.
    void onError(std::function<void(const Error&)> callback);
    // Returns the IDs of all participants in order, starting with the leader.
    std::vector<std::string> participants() const;

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

} // namespace vivarium
