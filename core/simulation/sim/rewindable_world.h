// RewindableWorld is a World that can return to an earlier time. A World cannot be copied, but it is
// deterministic. This class therefore records every operation, including those of clients, and rewinds by
// replaying them on a new World without reporting the events again.
//
// A server that fails an assertion is marked as crashed, and the others continue. Use it from one thread.
#pragma once

#include "base/result.h"
#include "ensemble/ensemble.h"
#include "ensemble/scriptable.h"
#include "sim/world.h"

namespace zk::sim {

class RewindableWorld : public ClientSide {
  public:
    // `listener` receives every event of every server exactly once, including transactions.
    RewindableWorld(WorldOptions options, std::function<void(const trace::Event&)> listener);

    Instant now() const { return world_->scheduler().now(); }
    // Runs the next event if it is due at or before `limit`. Otherwise advances the clock to `limit` and
    // returns false.
    bool step(Instant limit);
    // Rewinds to `moment` and discards everything after it. No client session may be open, unless it uses
    // connectPermanently().
    void returnTo(Instant moment);
    // Returns a function that restores the history up to `moment`, even after a rewind has discarded it.
    // That function has the same precondition as returnTo().
    std::function<void()> saveHistory(Instant moment);

    // Performs an operation on a server. Fails if the server's state or data does not allow it.
    Result<void> act(ensemble::Verb verb, Sid sid);
    // Replaces the set of links that are cut.
    void cut(const ensemble::Links& links);
    const ensemble::Links& cuts() const { return cuts_; }

    const std::vector<ensemble::ServerView>& servers() const { return servers_; }
    // Returns nothing if the server is not running or is paused.
    std::optional<admin::NodeStatus> status(Sid sid) const;
    // See Scriptable::readTree() and Scriptable::readWrites().
    ensemble::Scriptable::Znodes znodes(std::optional<Sid> of = {}) const;
    std::vector<ensemble::LoggedWrite> writes() const;
    // Returns true if anything other than the servers' zxids has changed since takeChanged().
    bool changed() const { return changed_; }
    bool takeChanged() { return std::exchange(changed_, false); }

    // --- ClientSide ---
    Scheduler& scheduler() override { return clients_; }
    ClientId connectClient(Sid sid, ClientEnd end) override;
    void sendClient(ClientId client, std::string bytes) override;
    void closeClient(ClientId client) override;

    // Works like connectClient(), but a rewind does not close the connection. `end` receives nothing while
    // the history is replayed.
    ClientId connectPermanently(Sid sid, ClientEnd end);

  private:
    struct Operation {
        std::uint64_t events; // The number of World events before this operation.
        Instant at;
        std::function<void()> what;
    };

    void begin();
    ClientEnd deferred(ClientEnd end);
    void recordWrite(Zxid zxid, const std::string& bytes);
    void replayTo(Instant moment);
    void perform(std::function<void()> what);
    bool stepWorld(Instant limit);
    void runCommand(ensemble::Verb verb, Sid sid);
    void workAtRest(server::AtRest what, Sid sid);
    void refreshServers();
    void handleEvent(const trace::Event& event);
    void reportState(Sid sid, trace::ServerState state, Sentence why);
    ensemble::ServerView& server(Sid sid) { return servers_[static_cast<std::size_t>(sid - 1)]; }

    const WorldOptions options_;
    const std::function<void(const trace::Event&)> listener_;
    std::unique_ptr<World> world_;
    std::vector<ensemble::ServerView> servers_; // Server N is at index N - 1.
    ensemble::Links cuts_;
    std::uint64_t events_ = 0; // The number of World events so far.
    std::vector<Operation> operations_;
    // Schedules client timers and deliveries separately, so that the World can be replayed without clients.
    Scheduler clients_;
    std::vector<ClientId> temporaryClients_; // A rewind closes these connections.
    std::map<std::pair<Zxid, SessionId>, std::vector<ensemble::LoggedWrite>> writes_;
    bool changed_ = false, replaying_ = false;
};

} // namespace zk::sim
