// OwnEnsemble is the exercise in which a student starts three servers by hand. It decides from polls which
// goals have been met, and names the likely mistake if the next one is not. It performs no I/O. Use each
// object on one thread at a time.
#pragma once

#include "base/sentence.h"
#include "health/local_server.h"

#include <array>
#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace zk::lesson {

class OwnEnsemble {
  public:
    using Servers = std::array<health::LocalServer, 3>;
    using Names = std::array<std::string, 3>; // Each is a client port or the path of a zoo.cfg.
    static constexpr std::string_view kName = "own-ensemble", kTitle = "Run your own ensemble";
    static constexpr std::size_t kGoalCount = 5;
    static constexpr std::chrono::milliseconds kPollInterval{250};

    // Returns the goal with this zero-based index.
    static Sentence goalText(std::size_t goal);
    // Polls each server, and fails with the first error. The files are read each time, because the student
    // may have corrected them.
    static Result<Servers> poll(const Names& names, const health::PollLocalServer& pollOne);

    // Takes the result of a poll. An error becomes the advice. If the ports have changed, these are other
    // servers, so the exercise starts again.
    void observe(const Result<Servers>& polled);
    // Returns the number of goals that have been met, in order.
    std::size_t goalsMet() const { return goalsMet_; }
    bool isSolved() const { return goalsMet_ == kGoalCount; }
    // Returns what to do next, what is probably wrong, why polling cannot decide the next goal, or why the
    // solution has worked.
    Sentence advice() const;
    // Returns the latest advice that has lasted for two polls, so that an election or a start is not reported
    // as a mistake. It is empty at first, and after each goal except the last.
    const Sentence& steadyAdvice() const { return steadyAdvice_; }

  private:
    void advance(const Servers& servers);
    bool meetsNextGoal() const;
    std::optional<std::size_t> otherLeader() const;

    Servers servers_{};
    Sentence pollError_, steadyAdvice_;
    std::size_t goalsMet_ = 0;
    std::size_t leader_ = 0;    // The index of the leader that the student must stop.
    bool missedChange_ = false; // The leader has changed, although no poll has found it stopped.
};

} // namespace zk::lesson
