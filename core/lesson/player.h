// Player: plays a lesson on an ensemble, a simulated one or one of real servers: does what a step says, and
// lets time go on until its conditions hold. The time of a simulated ensemble stands still in between.
//
// One thread plays, and waits in these calls.
#pragma once

#include "lesson/lesson.h"
#include "lesson/znodes.h"

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace zk::lesson {

// What came of a step, but for what the servers tell by themselves.
struct Played {
    Instant from{}, until{};
    std::vector<Said> said; // by and to clients
    // The changes since the previous step ended, in order. Only a simulated ensemble reports them.
    std::vector<ZnodeChange> znodeChanges;
    struct Link {
        Instant at{};
        ensemble::Link link;
        bool cut = false;
    };
    std::vector<Link> links;
    Sentence problem; // what was refused, or did not become true; empty: all went as it should
};

class Player {
  public:
    // The ensemble has the lesson's servers, none of which runs.
    Player(const Seats& seats, std::uint64_t seed, ensemble::Stage::Opened on);
    // Clients that are left end their sessions.
    ~Player();

    Played play(const Step& step);
    // What of this does not hold now; empty: all of it does. Clients are asked what they were told in the
    // whole lesson.
    Sentence check(const std::vector<Condition>& conditions);
    // Any thread: what is under way ends soon, and says so.
    void giveUp();

  private:
    class Watch;

    Instant now() const;
    void pass();
    Sentence carryOut(const Act::OnServers& act, Played& played);
    Sentence carryOut(const Act::OnLinks& act, Played& played);
    Sentence carryOut(const Act::OfClient& act, Played& played);
    ensemble::Dialer::Connection& client(const Act::OfClient& act);
    Sentence await(const Step& step);

    const std::uint64_t seed_;
    const ensemble::Stage::Opened on_;
    const std::shared_ptr<Watch> watch_;
    ensemble::Subscription events_, transactions_;
    std::map<std::string, std::shared_ptr<ensemble::Dialer::Connection>> clients_;
    Znodes znodes_;                         // As last seen.
    std::vector<ZnodeChange> znodeChanges_; // Not yet returned with a step.
    bool hasPlayed_ = false;                // a step
};

// The whole lesson: of each step what came of it, up to one that failed.
struct Story {
    std::vector<Played> steps;
    Sentence problem; // with the step in which it came about; empty: everything held
};
Story play(const Lesson& lesson, ensemble::Stage::Opened on);

} // namespace zk::lesson
