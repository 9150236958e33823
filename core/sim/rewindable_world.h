// RewindableWorld: a World that can go back to an earlier moment. A World is no thing to copy, but the same
// acts at the same points give the same events. So everything that is done to it, by clients too, is written
// down, and to go back is to play that anew, unheard, up to the moment.
//
// What befalls one server is its own affair here: one that breaks a promise is crashed, and the others go on.
// One thread owns it.
#pragma once

#include "ensemble/ensemble.h"
#include "sim/world.h"

namespace zk::sim {

class RewindableWorld : public ClientSide {
  public:
    // `listener` is told every event of every server, transactions included: each once.
    RewindableWorld(WorldOptions options, std::function<void(const trace::Event&)> listener);

    Instant now() const { return world_->scheduler().now(); }
    // Lets the next thing happen, if there is one at or before `limit`; otherwise that is now, and it returns
    // false.
    bool step(Instant limit);
    // What came after the moment has not happened. To be called without any clients' sessions.
    void returnTo(Instant moment);

    // An empty string, or a sentence that says what is wrong.
    Sentence act(ensemble::Verb verb, Sid sid);
    // From now on these links are cut and no others.
    void cut(const ensemble::Links& links);
    const ensemble::Links& cuts() const { return cuts_; }

    const std::vector<ensemble::ServerView>& servers() const { return servers_; }
    // Null where it does not run, or is paused.
    std::optional<admin::NodeStatus> status(Sid sid) const;
    ensemble::Timeline::Znodes znodes() const;
    // Has anything but the zxids of the servers changed since takeChanged()?
    bool changed() const { return changed_; }
    bool takeChanged() { return std::exchange(changed_, false); }

    // --- ClientSide ---
    Scheduler& scheduler() override { return clients_; }
    ClientId connectClient(Sid sid, ClientEnd end) override;
    void sendClient(ClientId client, std::string bytes) override;
    void closeClient(ClientId client) override;

  private:
    struct Act {
        std::uint64_t events; // that had happened before it
        Instant at;
        std::function<void()> what;
    };

    void begin();
    void play(std::function<void()> what);
    bool stepWorld(Instant limit);
    void carryOut(ensemble::Verb verb, Sid sid);
    void workAtRest(server::AtRest what, Sid sid);
    void look();
    void hear(const trace::Event& event);
    void tell(Sid sid, trace::ServerState state, Sentence why);
    ensemble::ServerView& server(Sid sid) { return servers_[static_cast<std::size_t>(sid - 1)]; }

    const WorldOptions options_;
    const std::function<void(const trace::Event&)> listener_;
    std::unique_ptr<World> world_;
    std::vector<ensemble::ServerView> servers_; // server N at N - 1
    ensemble::Links cuts_;
    std::uint64_t events_ = 0; // that have happened in the World
    std::vector<Act> acts_;
    Scheduler
        clients_; // of the clients' alarms, and of what reaches them: the World itself is as it is without
    ClientId lastClient_ = 0;              // that has connected
    bool changed_ = false, again_ = false; // the latter: what happens has been told
};

} // namespace zk::sim
