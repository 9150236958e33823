// LessonPlayback is the state of a lesson in the classroom: the current step, whether playback has reached
// the end of that step, the clients' output up to the playback position, and the students' answers.
//
// When a step starts, it runs in the background in simulated time. The result is then played back at the
// step's speed, so the user can revisit any earlier step without affecting the servers. If the user acts on
// the ensemble, the lesson stops controlling it, and playback continues with captioned replays; see
// isSuspended(). Use this class on the GUI thread only.
#pragma once

#include "lesson/player.h"
#include "ui/replay/models/classroom_ensemble.h"

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace viv {

class LessonPlayback : public QObject {
    Q_OBJECT

  public:
    // `on` is the ensemble that `ensemble` shows. It must have the lesson's servers, all stopped. `ensemble`
    // must use TimeSource::External and outlive this object. `from` is the first step to show. An attempt
    // opens after its last turn instead, and only an attempt may run on real servers.
    LessonPlayback(zk::lesson::Lesson lesson, ClassroomEnsemble& ensemble, zk::ensemble::Stage::Opened on,
                   std::size_t from = 0);
    ~LessonPlayback() override;

    const zk::lesson::Lesson& lesson() const { return lesson_; }
    Playback& playback() const { return ensemble_.playback(); }
    std::size_t step() const { return step_; }
    const zk::lesson::Step& shown() const { return lesson_.steps[step_]; }
    // Returns the results of the steps that have run so far.
    const std::vector<zk::lesson::StepResult>& played() const { return played_; }
    // Returns true while the current step runs in the background. It cannot be shown until then.
    bool isBusy() const { return stepRunning_ && !isSuspended(); }
    // Returns true if the step has been played to its end at least once.
    bool isDone(std::size_t step) const { return step < done_; }
    // Returns true if the step's title must be hidden, because it could reveal the answer to an open
    // question.
    bool isSecret(std::size_t step) const;
    // Returns true if playback has reached the end of the current step.
    bool isOver() const;
    bool isLast() const { return step_ + 1 == lesson_.steps.size(); }
    // Returns true at the last stop of the last step, where goForward() does nothing.
    bool isFinished() const;
    // Returns true if the user has left the lesson by acting on the ensemble.
    bool isSuspended() const { return !ensemble_.isDrivenExternally(); }
    // Returns the playback position at which that happened.
    Instant suspendedAt() const { return suspendedAt_; }
    // Returns true if the user has changed the ensemble since then, so that leaving would discard something.
    bool hasExperiment() const { return hasExperiment_; }
    // Suspends the lesson without changing anything. Playback stays paused until the user acts.
    void startExperiment();
    // Returns the error of the current step, or an empty message if it succeeded.
    zk::Sentence problem() const;
    // Returns the clients' commands and output in this step, up to the playback position.
    std::vector<zk::lesson::TranscriptLine> clientOutput() const;

    // Moves to the next stop: the end of the step, its question, the answer, and then the next step, which
    // starts to play. While isBusy() is true, this call and goBack() are queued.
    void goForward();
    // Moves to the previous stop, which is always a finished frame. Leaving an answer hides it again.
    void goBack();
    // Replays a step that has already run.
    void show(std::size_t step);

    // --- An attempt at the lesson's exercise (see lesson/exercise.h) ---
    bool isAttempt() const { return lesson_.isAttempt(); }
    // Adds a turn, and plays it after those that are still running. Fails like addTurn(). Does nothing once
    // all goals have been met.
    zk::Result<void> act(const std::string& line);
    // Returns the number of check marks. Those of a turn appear when its playback ends.
    std::size_t goalsMet() const;
    bool isSolved() const { return isAttempt() && goalsMet() == lesson_.exercise.value().goals.size(); }
    // Returns the index of the hint that is shown. An action hides it.
    std::optional<std::size_t> hint() const { return hint_; }
    // Shows the next hint. The first one follows the last.
    void showNextHint();

    // --- The step's question ---
    struct Answered {
        bool revealed = false;
        std::optional<std::size_t> chosen; // This is empty if the answer was revealed without a choice.
        std::map<std::size_t, int> hands;  // The number of raised hands for each answer.
    };
    // Returns true if the step has a question and playback has reached the end of the step.
    bool isQuestionDue() const { return shown().question && isOver(); }
    const Answered& answered() const { return answered_[step_]; }
    // Returns true if goForward() has moved past the step's caption to its question or its answer.
    bool showsQuestion() const { return questionShown_ && isQuestionDue() && !isSuspended(); }
    // Returns true if the step has a question that is still unanswered.
    bool isUnanswered() const { return shown().question && !answered().revealed && !isSuspended(); }
    // These two show the question with its correct answer.
    void answer(std::size_t choice);
    void reveal();
    static constexpr int kMaxHands = 999;
    // Returns true if the teacher enters the number of raised hands for each answer.
    bool countsHands() const { return countsHands_; }
    void setCountsHands(bool counts);
    // Sets the number of raised hands for an answer. It is limited to kMaxHands.
    void countHands(std::size_t choice, int hands);
    // Returns true while hands are counted for an open question.
    bool isCounting() const { return countsHands_ && showsQuestion() && !answered().revealed; }
    // Returns the answer whose count is being typed.
    std::size_t countedAnswer() const { return counted_; }
    // These three require isCounting(). The index of the answer wraps around. The first digit that is typed
    // after countNext() replaces the answer's count.
    void countNext(std::size_t answer);
    void typeDigit(int digit);
    void eraseDigit();

  Q_SIGNALS:
    // This is emitted when the step, its completion, an answer, the clients' output or the znodes change.
    void changed();

  private:
    // Returns how many of the znode changes have happened at the moment that is shown.
    std::size_t znodeChangesShown() const;
    void enter(std::size_t step);
    void receiveStepResult(zk::lesson::StepResult played);
    void continueAttempt();
    void checkGoalBetweenTurns();
    bool hasMetAllGoals() const;
    void showPresent();
    void play();
    void showEnd(std::size_t step);
    bool defer(bool forwards);
    void runDeferred();
    void follow();
    double slownessOfStep() const;

    zk::lesson::Lesson lesson_; // Only the steps of an attempt change.
    ClassroomEnsemble& ensemble_;
    const std::shared_ptr<zk::lesson::Player> player_;
    std::vector<zk::lesson::StepResult> played_; // One entry for each step that has run.
    std::vector<Answered> answered_;
    const std::size_t from_;
    std::size_t step_ = 0, done_ = 0;
    Instant suspendedAt_{};
    bool hasExperiment_ = false;
    bool stepRunning_ = false;  // A step is running in the background.
    std::deque<bool> deferred_; // The calls of goForward() (true) and goBack() that wait for that step.
    bool questionShown_ = false, countsHands_ = false;
    std::size_t counted_ = 0, hintsShown_ = 0;
    std::optional<std::size_t> hint_;
    bool replacesCount_ = true; // No digit has been typed for the counted answer yet.
    struct Shown {              // The state at the last changed() signal.
        std::size_t step = 0, said = 0;
        bool over = false;
        std::size_t znodeChanges = 0;
        bool operator==(const Shown&) const = default;
    } shownLast_;
};

} // namespace viv
