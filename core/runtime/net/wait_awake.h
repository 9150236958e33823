// Waiting awake: a thread that expects something within microseconds looks for it again and again, because to
// sleep and be woken takes longer than that. So the server's thread awaits a sync and the next request of a
// client that asks one thing after the other, and the disk thread the next batch.
//
// Whether that is worth it, Promptness tells of each of them: what did not come soon the last times is not
// looked for, so an idle server sleeps, and a client that takes its time costs nothing. Between two looks
// others may run; where they take the processor for long, this machine has none to spare, and the thread
// sleeps like any other for a while. Each thread that waits so has one WaitAwake.
#pragma once

#include "net/clock.h"

#include <algorithm>
#include <thread>

namespace zk::net {

// How soon is soon, and so how long it is looked for awake at the most: the answer of a sync,
inline constexpr Duration kSyncAwake = std::chrono::microseconds(600);
// the next request behind an answer, or the next batch behind the last.
inline constexpr Duration kNextAwake = std::chrono::microseconds(400);

// How promptly one thing comes each time that it is awaited.
class Promptness {
  public:
    explicit Promptness(Duration soon) : soon_(soon) {}

    // It is awaited from now on. Where it has been before, for longer than soon, that was in vain.
    void await(Instant at) {
        if (since_ != Instant() && at - since_ > soon_) prompt_ = 0;
        since_ = at;
    }
    // It has come; what nobody awaits tells nothing.
    void came(Instant at) {
        if (since_ == Instant()) return;
        prompt_ = at - since_ <= soon_ ? std::min(prompt_ + 1, kProof) : 0;
        since_ = {};
    }
    // Until when to look for it awake; in the past where it is not awaited, or is to be slept for.
    Instant awakeUntil() const {
        return since_ != Instant() && prompt_ == kProof ? since_ + soon_ : Instant();
    }

    static constexpr int kProof = 4; // times in a row that it must have come soon

  private:
    Duration soon_;
    Instant since_{};
    int prompt_ = 0;
};

// How long a thread sleeps like any other, once its processor was taken away. That happens on an idle machine
// too, several times a second; on a busy one it happens again at once, and each such rest is longer.
class Rest {
  public:
    // The processor was gone from one moment to the other.
    void takenAway(Instant from, Instant to) {
        length_ = from - until_ < kShortest ? std::min(length_ * 4, kLongest) : kShortest;
        until_ = to + length_;
    }
    Instant until() const { return until_; }

    static constexpr Duration kShortest = std::chrono::milliseconds(5), kLongest = std::chrono::seconds(1);

  private:
    Duration length_ = kShortest;
    Instant until_{};
};

class WaitAwake {
  public:
    // True as soon as `isThere()`; false at `until`, at once where there is a single processor or none to
    // spare.
    template <class Look>
    bool wait(Instant until, Look isThere) {
        static const bool canSpare = std::thread::hardware_concurrency() > 1;
        if (!canSpare || until == Instant()) return false;
        Instant at = now();
        if (at < rest_.until()) return false;
        while (at < until) {
            if (isThere()) return true;
            std::this_thread::yield();
            const Instant then = now();
            if (then - at > kTakenAway) {
                rest_.takenAway(at, then);
                return false;
            }
            at = then;
        }
        return false;
    }

  private:
    static constexpr Duration kTakenAway = std::chrono::microseconds(500);
    Rest rest_;
};

} // namespace zk::net
