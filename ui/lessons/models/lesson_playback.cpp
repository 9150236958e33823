#include "ui/lessons/models/lesson_playback.h"

#include "base/error_message.h"
#include "lesson/exercise.h"
#include "ui/bridge/background_task.h"

#include <QPointer>
#include <QTimer>

#include <algorithm>
#include <chrono>
#include <iterator>
#include <utility>

namespace viv {

using zk::lesson::Lesson;
using zk::lesson::Player;
using zk::lesson::StepResult;
using zk::lesson::TranscriptLine;

namespace {
constexpr std::size_t kMaxDeferredMoves = 32;
constexpr std::chrono::milliseconds kGoalCheckInterval{100};
} // namespace

LessonPlayback::LessonPlayback(Lesson lesson, ClassroomEnsemble& ensemble, zk::ensemble::Stage::Opened on,
                               std::size_t from)
    : lesson_(std::move(lesson)), ensemble_(ensemble),
      player_(std::make_shared<Player>(lesson_.seats, lesson_.seed, std::move(on))),
      answered_(lesson_.steps.size()), from_(isAttempt() ? lesson_.steps.size() - 1 : from) {
    connect(&ensemble_, &ClassroomEnsemble::userTookOver, this, [this] {
        player_->cancel();
        suspendedAt_ = ensemble_.playback().moment();
        if (shown().view == zk::lesson::View::Overview) ensemble_.playback().setSlowness(shown().slower);
        ensemble_.playback().setPace(Playback::Pace::Reading);
        Q_EMIT changed();
    });
    connect(&ensemble_, &ClassroomEnsemble::aboutToAct, this, [this] {
        hasExperiment_ = true;
        ensemble_.playback().play();
    });
    connect(&ensemble_.playback(), &Playback::moved, this, &LessonPlayback::follow);
    if (ensemble_.isLive()) {
        connect(&ensemble_.recording(), &Recording::changed, this, &LessonPlayback::showPresent);
        auto* const goalCheck = new QTimer(this);
        connect(goalCheck, &QTimer::timeout, this, &LessonPlayback::checkGoalBetweenTurns);
        goalCheck->start(kGoalCheckInterval);
    }
    enter(0);
}

LessonPlayback::~LessonPlayback() {
    player_->cancel();
}

void LessonPlayback::startExperiment() {
    if (isSuspended()) return;
    ensemble_.takeOver();
    ensemble_.playback().pause();
    hasExperiment_ = false;
}

// --- Steps ---

void LessonPlayback::enter(std::size_t step) {
    step_ = step;
    questionShown_ = false;
    if (step < played_.size()) return play();
    if (stepRunning_) return;

    stepRunning_ = true;
    BackgroundTask::run(
        this,
        [player = player_, step = lesson_.steps[step],
         atEnd = isLast() ? lesson_.atEnd : std::vector<zk::lesson::Condition>()] {
            StepResult played = player->play(step);
            if (!played.problem) played.problem = zk::errorMessage(player->check(atEnd));
            return played;
        },
        [this](StepResult played) { receiveStepResult(std::move(played)); });
    Q_EMIT changed();
}

void LessonPlayback::receiveStepResult(StepResult played) {
    if (ensemble_.isLive()) {
        played.isSetUp = true; // The slide shows the present, so nothing travels.
        played_.push_back(std::move(played));
        ensemble_.setOnScreen(true); // Extends the recording to the end of the turn.
        stepRunning_ = false;
        return continueAttempt();
    }

    std::vector<Recording::Link> links;
    for (const StepResult::Link& each : played.links)
        links.push_back({each.at, each.link.from, each.link.to, each.cut});

    const Instant until = played.until;
    played_.push_back(std::move(played));
    ensemble_.catchUp(until, links, [this, alive = QPointer(this)] {
        if (!alive) return;
        stepRunning_ = false;
        if (isAttempt()) return continueAttempt();
        if (step_ >= from_) {
            play();
            return runDeferred();
        }

        answered_[step_].revealed = true;
        ensemble_.playback().seek(played_[step_].until);
        done_ = step_ + 1;
        enter(step_ + 1);
    });
}

// The overview gives each movement the same time on screen, however long it really took.
double LessonPlayback::slownessOfStep() const {
    using Seconds = std::chrono::duration<double>;
    const StepResult& step = played_[step_];
    const Seconds length = step.until - step.from;
    const bool hasOwnSpeed = shown().view != zk::lesson::View::Overview && !shown().turn;
    if (hasOwnSpeed || length == Seconds::zero()) return shown().slower;

    const bool isLong = shown().turn ? shown().actions.empty() : length >= Seconds(1);
    const bool travels = !shown().messages.empty() || !step.transcript.empty() || isLong;
    return Seconds(travels ? 2.4 : 0.8) / length;
}

// Plays the current step from its start, at the step's speed. A set-up is shown finished.
void LessonPlayback::play() {
    Playback& playback = ensemble_.playback();
    if (played_[step_].isSetUp) {
        showEnd(step_);
        return Q_EMIT changed();
    }

    playback.seek(played_[step_].from); // Seeks first, because each of these calls triggers follow().
    playback.setSlowness(slownessOfStep());
    playback.play();
    follow();
    Q_EMIT changed();
}

// Pauses playback at the end of a step. If the user seeks outside the step, selects the step at that time.
void LessonPlayback::follow() {
    if (stepRunning_ || isSuspended() || ensemble_.isLive()) return;

    Playback& playback = ensemble_.playback();
    const StepResult& now = played_[step_];
    if (playback.isPlaying() && !playback.isSeeking() && playback.moment() >= now.until) {
        playback.pause();
        if (playback.moment() > now.until) return playback.seek(now.until); // Seeking calls follow() again.
    } else if (playback.moment() < now.from || playback.moment() > now.until) {
        const auto other = std::ranges::find_if(
            played_, [&](const StepResult& each) { return playback.moment() <= each.until; });
        step_ = std::size_t(std::min(other, played_.end() - 1) - played_.begin());
        questionShown_ = false;
    }

    if (isOver())
        done_ = std::max(done_, step_ + 1);
    else
        questionShown_ = false;

    const Shown shown{step_, clientOutput().size(), isOver(), znodeChangesShown()};
    if (shown != std::exchange(shownLast_, shown)) Q_EMIT changed();
}

bool LessonPlayback::isOver() const {
    return step_ < played_.size() && !stepRunning_ && ensemble_.playback().moment() >= played_[step_].until;
}

bool LessonPlayback::isFinished() const {
    return isLast() && isOver() && !isSuspended() &&
           (!isQuestionDue() || (questionShown_ && answered().revealed));
}

bool LessonPlayback::isSecret(std::size_t step) const {
    const std::size_t latest = std::max(step_, played_.empty() ? 0 : played_.size() - 1);
    for (std::size_t each = latest; each < step; ++each)
        if (lesson_.steps[each].question && !answered_[each].revealed) return true;
    return false;
}

zk::Sentence LessonPlayback::problem() const {
    return step_ < played_.size() ? played_[step_].problem : zk::Sentence();
}

std::vector<TranscriptLine> LessonPlayback::clientOutput() const {
    std::vector<TranscriptLine> all;
    if (step_ < played_.size())
        std::ranges::copy_if(
            played_[step_].transcript, std::back_inserter(all),
            [now = ensemble_.playback().moment()](const TranscriptLine& each) { return each.at <= now; });
    return all;
}

std::size_t LessonPlayback::znodeChangesShown() const {
    std::size_t count = 0;
    for (std::size_t step = 0; !isSuspended() && step <= step_ && step < played_.size(); ++step) {
        const auto& changes = played_[step].znodeChanges;
        const auto moment = std::max(ensemble_.playback().moment(), played_[step].from);
        count +=
            step < step_
                ? changes.size()
                : std::size_t(std::ranges::upper_bound(changes, moment, {}, &zk::lesson::ZnodeChange::at) -
                              changes.begin());
    }
    return count;
}

void LessonPlayback::goForward() {
    if (isSuspended() || (isAttempt() && stepRunning_) || defer(true)) return;
    if (!isOver()) {
        showEnd(step_);
    } else if (isQuestionDue() && !questionShown_) {
        questionShown_ = true;
        counted_ = 0;
        replacesCount_ = true;
        Q_EMIT changed();
    } else if (isQuestionDue() && !answered().revealed) {
        reveal();
    } else if (!isLast()) {
        enter(step_ + 1);
    }
}

void LessonPlayback::goBack() {
    if (isSuspended() || isAttempt() || defer(false)) return;
    if (showsQuestion()) {
        Answered& current = answered_[step_];
        questionShown_ = std::exchange(current.revealed, false);
        current.chosen.reset();
    } else if (step_ > 0) {
        showEnd(step_ - 1);
        questionShown_ = isQuestionDue();
        counted_ = 0;
    }
    Q_EMIT changed();
}

// Pauses on the last frame of a step that has run.
void LessonPlayback::showEnd(std::size_t step) {
    Playback& playback = ensemble_.playback();
    playback.pause();
    step_ = step;
    playback.seek(played_[step].until);
    playback.setSlowness(slownessOfStep());
    follow();
}

// Queues a move and returns true if a step is running in the background.
bool LessonPlayback::defer(bool forwards) {
    if (stepRunning_ && deferred_.size() < kMaxDeferredMoves) deferred_.push_back(forwards);
    return stepRunning_;
}

void LessonPlayback::runDeferred() {
    while (!stepRunning_ && !deferred_.empty()) {
        const bool forwards = deferred_.front();
        deferred_.pop_front();
        if (forwards)
            goForward();
        else
            goBack();
    }
}

void LessonPlayback::show(std::size_t step) {
    if (!stepRunning_ && !isSuspended() && step < played_.size()) enter(step);
}

// --- An attempt ---

zk::Result<void> LessonPlayback::act(const std::string& line) {
    if (hasMetAllGoals()) return {};
    if (auto added = zk::lesson::addTurn(lesson_, line); !added) return added;

    answered_.resize(lesson_.steps.size());
    hint_.reset();
    if (!stepRunning_) continueAttempt();
    return {};
}

// Animates the latest turn if it is new, and skips to the end of any other.
void LessonPlayback::continueAttempt() {
    if (hasMetAllGoals()) lesson_.steps.resize(played_.size()); // Drops the actions that were typed ahead.
    if (isLast() && step_ > from_ && !ensemble_.isLive()) return play();

    if (ensemble_.isLive())
        showPresent();
    else
        showEnd(played_.size() - 1);
    if (!isLast()) return enter(step_ + 1);
    Q_EMIT changed();
}

// The wait becomes part of the attempt, so that playing the attempt again waits for the same goal.
void LessonPlayback::checkGoalBetweenTurns() {
    if (stepRunning_ || isSuspended()) return;
    if (player_->hasSettledGoal(lesson_.exercise.value().goals)) (void)act(std::string(zk::lesson::kWait));
}

bool LessonPlayback::hasMetAllGoals() const {
    return !played_.empty() && played_.back().goalsMet == lesson_.exercise.value().goals.size();
}

// Playback::follow() would interrupt the exercise with a replay of each election.
void LessonPlayback::showPresent() {
    ensemble_.playback().pause();
    ensemble_.playback().seek(ensemble_.recording().end());
}

std::size_t LessonPlayback::goalsMet() const {
    if (isOver()) return played_[step_].goalsMet;
    return step_ > 0 ? played_[step_ - 1].goalsMet : 0;
}

void LessonPlayback::showNextHint() {
    const std::size_t count = lesson_.exercise.value().hints.size();
    if (count == 0) return;
    hint_ = hintsShown_++ % count;
    Q_EMIT changed();
}

// --- The step's question ---

void LessonPlayback::answer(std::size_t choice) {
    if (!isQuestionDue() || answered().revealed || choice >= shown().question.value().answers.size()) return;
    answered_[step_].chosen = choice;
    reveal();
}

void LessonPlayback::reveal() {
    answered_[step_].revealed = true;
    questionShown_ = isQuestionDue();
    Q_EMIT changed();
}

void LessonPlayback::setCountsHands(bool counts) {
    if (std::exchange(countsHands_, counts) != counts) Q_EMIT changed();
}

void LessonPlayback::countHands(std::size_t choice, int hands) {
    answered_[step_].hands[choice] = std::clamp(hands, 0, kMaxHands);
    Q_EMIT changed();
}

void LessonPlayback::countNext(std::size_t answer) {
    counted_ = answer % shown().question.value().answers.size();
    replacesCount_ = true;
    Q_EMIT changed();
}

void LessonPlayback::typeDigit(int digit) {
    const int typed =
        (std::exchange(replacesCount_, false) ? 0 : answered_[step_].hands[counted_] * 10) + digit;
    if (typed <= kMaxHands) countHands(counted_, typed);
}

void LessonPlayback::eraseDigit() {
    replacesCount_ = false;
    countHands(counted_, answered_[step_].hands[counted_] / 10);
}

} // namespace viv
