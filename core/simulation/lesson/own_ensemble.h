// OwnEnsemble is the exercise in which a student starts three servers by hand. It decides from polls which
// goals have been met, and names the likely mistake if the next one is not. It performs no I/O. Use each
// object on one thread at a time.
#pragma once

#include "base/sentence.h"
#include "config/config.h"
#include "health/sample.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

namespace zk::lesson {

// What one poll has learned about one of the student's servers.
struct OwnServer {
    std::uint16_t port = 0; // The client port on this machine.
    // Down means that nothing listens on the port, and Unknown that the response was not that of ZooKeeper.
    health::State state = health::State::Down;
    std::optional<config::ServerConfig>
        config{}; // This is set if the student has named the server's zoo.cfg.
};

class OwnEnsemble {
  public:
    using Servers = std::array<OwnServer, 3>;
    static constexpr std::string_view kName = "own-ensemble", kTitle = "Run your own ensemble";
    static constexpr std::array<std::string_view, 5> kGoals{
        "Three servers respond.", "One server leads, and two follow.", "The leader is stopped.",
        "Another server takes over.", "The first leader returns as a follower."};

    // Takes the result of a poll. The servers must have the same order in each call.
    void observe(const Servers& servers);
    // Returns the number of goals that have been met, in order.
    std::size_t goalsMet() const { return goalsMet_; }
    // Returns what to do next, what is probably wrong, or why polling cannot decide the next goal. It is
    // empty once all goals have been met.
    Sentence advice() const;

  private:
    bool meetsNextGoal() const;
    std::optional<std::size_t> otherLeader() const;

    Servers servers_{};
    std::size_t goalsMet_ = 0;
    std::size_t leader_ = 0;    // The index of the leader that the student must stop.
    bool missedChange_ = false; // The leader has changed, although no poll has found it stopped.
};

} // namespace zk::lesson
