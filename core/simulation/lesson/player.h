// Player runs a lesson on a simulated or real ensemble. It performs the actions of a step, and then lets time
// pass until the step's conditions are met. Simulated time does not advance between steps.
//
// Use a Player from one thread. Its calls block.
#pragma once

#include "base/result.h"
#include "ensemble/scriptable.h"
#include "lesson/clients.h"
#include "lesson/lesson.h"
#include "lesson/znodes.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace zk::lesson {

// The result of a step, apart from the events that the servers report themselves.
struct StepResult {
    Instant from{}, until{};
    std::vector<TranscriptLine> transcript; // The clients' commands and output.
    // The changes since the previous step ended, in order. Only a simulated ensemble reports them.
    std::vector<ZnodeChange> znodeChanges;
    std::vector<ClientChange> clientChanges; // These cover the same period. See clientsAt().
    bool isSetUp = false; // This is the first step, and it has brought the ensemble into service.
    struct Link {
        Instant at{};
        ensemble::Link link;
        bool cut = false;
    };
    std::vector<Link> links;
    std::size_t goalsMet = 0; // The number of the exercise's goals that this turn and earlier ones have met.
    Sentence problem; // This names the failed action or the unmet conditions, and is empty on success.
};

class Player {
  public:
    // The ensemble must have the lesson's servers, and all of them must be stopped.
    Player(const ServerCounts& seats, std::uint64_t seed, ensemble::Stage::Opened on);
    // Closes the sessions of the remaining clients.
    ~Player();

    StepResult play(const Step& step);
    // Fails unless all conditions are met, with an error that lists the unmet ones. Conditions on
    // clients apply to their output in the whole lesson.
    Result<void> check(const std::vector<Condition>& conditions);
    // Returns true if the next goal has held at each call for longer than kActionTime. Real servers keep
    // running between turns, so poll this then, and play a wait to award the goal. It does not block.
    bool hasSettledGoal(const std::vector<Goal>& goals);
    // Cancels the step in progress, which soon returns with an error. May be called from any thread.
    void cancel();

  private:
    class StepMonitor;
    struct Client;

    Instant now() const;
    void advance();
    void advanceUntil(Instant end, Duration slice, Instant earliest = kNever);
    Result<void> perform(const Action::OnServers& action, StepResult& played);
    Result<void> perform(const Action::OnLinks& action, StepResult& played);
    Result<void> perform(const Action::ByClient& action, StepResult& played);
    Result<void> perform(const Action::OnClient& action, StepResult& played);
    client::Options optionsFor(const Action::ByClient& action) const;
    Client& connect(const Action::ByClient& action);
    void awaitStartedServers();
    Result<void> await(const Step& step);
    bool meetsNextGoal(const std::vector<Goal>& goals);
    bool awardGoals(const std::vector<Goal>& goals);
    void finishTurn(const Turn& turn);

    const std::uint64_t seed_;
    const ensemble::Stage::Opened on_;
    ensemble::Scriptable* const simulation_; // This is null for real servers.
    const std::shared_ptr<StepMonitor> monitor_;
    ensemble::Subscription events_, transactions_;
    std::map<std::string, std::shared_ptr<Client>> clients_;
    Znodes znodes_;                         // This is the latest sample.
    std::vector<ZnodeChange> znodeChanges_; // play() has not returned these changes yet.
    std::size_t goalsMet_ = 0;              // See StepResult::goalsMet.
    Instant goalUnmetAt_{};                 // The latest time at which the next goal did not hold.
    bool hasPlayed_ = false;                // At least one step has run.
    bool precise_ = false;                  // This is Step::precise of the latest step.
    bool awaitsResponse_ = true;            // The current client action waits for its response.
};

// The result of each step of a lesson, up to and including the first step that failed.
struct LessonResult {
    std::vector<StepResult> steps;
    Sentence problem; // This names the error and its step, and is empty on success.
};
LessonResult play(const Lesson& lesson, ensemble::Stage::Opened on);

} // namespace zk::lesson
