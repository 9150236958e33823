// Looking is the state of an ensemble member that has no leader. Role runs the election. This state keeps the
// links of learners that connect early, and serves read-only clients if the election takes long.
#pragma once

#include "server/state.h"

namespace zk::server {

class Looking final : public State {
  public:
    explicit Looking(const StateContext& context);

    void tick() override;
    Instant wakeAt() const override;
    void leave() override;
    void linkAccepted(LinkId link) override;
    void linkReceived(LinkId link, std::string_view bytes) override { port_.bufferEarlyInput(link, bytes); }
    void openSession(SessionId session, std::int32_t timeoutMs, std::uint64_t connection) override;
    void closeReadOnlySession(SessionId session) override;

  private:
    Instant earlyUntil_ = kNever; // Learners that connected early are disconnected at this time.
    Instant readersAt_ = kNever;  // Read-only mode starts at this time.
    // Set in read-only mode. The sessions are local to this server and end when a leader is found.
    std::optional<Sessions> readers_;
};

} // namespace zk::server
