#include "ui/slides/models/slide_walk.h"

#include "lesson/exercise.h"
#include "ui/bridge/error_text.h"
#include "ui/bridge/guarded.h"
#include "ui/bridge/text.h"
#include "ui/diagram/models/lesson_language.h"
#include "ui/replay/models/replay_text.h"
#include "ui/slides/models/turn_text.h"

#include <algorithm>
#include <utility>

namespace viv {

namespace {
constexpr int kBusyTickWeight = 3; // An idle tick has the weight 1.
// The length of a tick doubles after this many, which bounds the work for a very long step.
constexpr std::size_t kTicksPerLength = 2500;
} // namespace

SlideWalk::SlideWalk(zk::ensemble::Stage& stage, zk::lesson::Lesson lesson)
    : lesson_(std::move(lesson)), stage_(&stage) {}

SlideWalk::SlideWalk(const zk::recording::Recorded& recorded, QString title, double slowness, View view)
    : ensemble_(std::make_unique<ClassroomEnsemble>(recorded)), title_(std::move(title)), view_(view) {
    ensemble_->playback().setSlowness(slowness);
    const Recording& recording = ensemble_->recording();
    starts_.push_back(recording.start());
    for (const Recording::Note& note : recording.notes())
        if (note.at > starts_.back() && note.at <= recording.end()) starts_.push_back(note.at);
}

SlideWalk::SlideWalk(const Recording& source, const std::vector<const Replay*>& replays, QString title,
                     View view)
    : title_(std::move(title)), view_(view) {
    replayed_.restore(source.contents(source.end()));
    for (const Replay* const replay : replays)
        replays_.push_back(*replay);
    for (const Replay& replay : replays_)
        for (const ReplayStep& step : replay.steps)
            replaySteps_.emplace_back(&replay, &step);
}

SlideWalk::~SlideWalk() {
    cancel();
}

void SlideWalk::start(const Sampling& sampling) {
    sampling_ = sampling;
    connect(&pace_, &QTimer::timeout, this, &SlideWalk::proceed);
    if (!isLesson()) return pace_.start();
    awaitsStep_ = true;
    openLesson(lesson_.value());
}

// A file with only an exercise has no steps before the task.
std::size_t SlideWalk::lessonStepCount() const {
    const zk::lesson::Lesson& lesson = lesson_.value();
    const std::size_t steps = lesson.isAttempt() ? 0 : lesson.steps.size();
    if (!includesExercise_ || !lesson.exercise) return std::max<std::size_t>(steps, 1);
    return steps + 1 + lesson.exercise->solution.size();
}

// An exercise runs on a new simulation, which replaces that of the lesson.
void SlideWalk::openLesson(zk::lesson::Lesson lesson) {
    play_.reset();
    ensemble_.reset();
    const zk::ensemble::SimulationOptions options = lesson.simulation();
    stage_->openSimulation(options, guarded(this, [this, lesson = std::move(lesson)](const auto& opened) {
                               beginLesson(lesson, opened);
                           }));
}

void SlideWalk::beginLesson(const zk::lesson::Lesson& lesson,
                            const zk::Result<zk::ensemble::Stage::Opened>& opened) {
    if (!opened) return finish(zk::makeError(opened.error().sentence()));

    simulation_ = std::make_unique<LiveEnsemble>(opened->ensemble, false);
    ensemble_ = std::make_unique<ClassroomEnsemble>(*simulation_, opened->dialer,
                                                    ClassroomEnsemble::TimeSource::External);
    play_ = std::make_unique<LessonPlayback>(lesson, *ensemble_, *opened);
    connect(play_.get(), &LessonPlayback::changed, this, &SlideWalk::awaitStep);
}

void SlideWalk::cancel() {
    pace_.stop();
    awaitsStep_ = false;
}

void SlideWalk::finish(const zk::Result<void>& result) {
    cancel();
    Q_EMIT finished(result);
}

// Resumes the walk when the lesson's step has run. An attempt runs its whole set-up at once.
void SlideWalk::awaitStep() {
    if (!awaitsStep_ || play()->isBusy() || (play()->isAttempt() && !play()->isLast())) return;
    awaitsStep_ = false;
    pace_.start();
}

void SlideWalk::visitReplayStep() {
    if (step_ == replaySteps_.size()) return finish({});
    latest_ = {.kind = Stop::Kind::End, .step = step_, .moment = replaySteps_[step_].second->until};
    ++step_;
    Q_EMIT progressed(int(100 * step_ / replaySteps_.size()));
    Q_EMIT reached(latest_);
}

void SlideWalk::proceed() {
    if (isReplay()) return visitReplayStep();
    if (planned_ == 0) {
        if (isLesson())
            planLessonStep();
        else
            planRecordingStep();
        return;
    }

    if (stops_.empty()) {
        if (isLesson()) return continueLesson();
        planned_ = 0;
        if (++step_ == starts_.size()) finish({});
        return;
    }

    latest_ = stops_.front();
    stops_.pop_front();
    ensemble().playback().seek(latest_.moment);

    const double steps = double(step_ + 1) - double(stops_.size()) / double(planned_);
    Q_EMIT progressed(int(100 * steps / double(isLesson() ? lessonStepCount() : starts_.size())));
    Q_EMIT reached(latest_);
}

void SlideWalk::planLessonStep() {
    ensemble().playback().pause();
    if (const zk::Sentence problem = play()->problem())
        return finish(translatedError(tr("Cannot export the lesson “%1” because step %2 failed. %3")
                                          .arg(slide().title, countText(step_ + 1), fromCore(problem))));
    const zk::lesson::StepResult& played = play()->played()[play()->step()];
    const bool isTask = play()->isAttempt() && solutionText().isEmpty();
    plan(played.isSetUp || isTask ? played.until : played.from, played.until, sampling_.mostPerStep);
}

void SlideWalk::planRecordingStep() {
    const Recording& recording = ensemble().recording();
    const Instant from = starts_[step_];
    const Instant until = step_ + 1 < starts_.size() ? starts_[step_ + 1] - Duration(1) : recording.end();
    const EventAxis& axis = recording.axis();
    const double share = (axis.at(until) - axis.at(from)) / std::max(axis.at(recording.end()), 1e-9);
    plan(from, until, std::max(1, int(share * sampling_.mostPerRecording)));
}

// Plays the step in ticks, as the window would, and then picks at most `most` of them at equal weights.
void SlideWalk::plan(Instant from, Instant until, int most) {
    Playback& playback = ensemble().playback();
    const Recording& recording = ensemble().recording();
    playback.seek(from);
    const Duration shortest = diagramInput().shortest;

    std::vector<std::pair<Stop, int>> ticks;
    ScreenTime played{}, length = sampling_.interval;
    int total = 0;
    for (Instant moment = from; moment < until; moment = playback.moment()) {
        const bool busy = recording.countAt(moment) != recording.countAt(moment - shortest) ||
                          !recording.inFlight(moment, shortest).empty();
        ticks.emplace_back(Stop{.step = step_, .start = played, .moment = moment},
                           busy ? kBusyTickWeight : 1);
        total += ticks.back().second;

        if (ticks.size() % kTicksPerLength == 0) length *= 2;
        playback.advance(length);
        played += length;
    }

    const auto append = [this](const Stop& stop) {
        if (!stops_.empty()) stops_.back().duration = stop.start - stops_.back().start;
        stops_.push_back(stop);
    };

    const double stride = std::max(double(kBusyTickWeight), double(total) / most);
    double weight = 0;
    for (const auto& [tick, tickWeight] : ticks) {
        weight += tickWeight;
        if (weight > stride * double(stops_.size())) append(tick);
    }
    append({.kind = Stop::Kind::End, .step = step_, .start = played, .moment = until});
    planned_ = stops_.size();
}

// Shows the question, reveals the answer or starts the next step.
void SlideWalk::continueLesson() {
    if (play()->isFinished()) return continueExercise();
    play()->goForward();
    if (play()->step() == step_) {
        latest_.kind = play()->isUnanswered() ? Stop::Kind::Question : Stop::Kind::Answer;
        return Q_EMIT reached(latest_);
    }
    awaitNextStep();
}

// Starts the task or the next line of its solution, or ends the walk.
void SlideWalk::continueExercise() {
    const zk::lesson::Lesson& lesson = lesson_.value();
    if (!includesExercise_ || !lesson.exercise) return finish({});
    if (!play()->isAttempt()) {
        awaitNextStep();
        return openLesson(zk::lesson::beginAttempt(lesson));
    }

    const std::vector<std::string>& solution = lesson.exercise->solution;
    if (solution.empty() || play()->isSolved()) return finish({});
    const std::size_t next = zk::lesson::linesOf(play()->lesson()).size();
    if (next == solution.size())
        return finish(translatedError(
            tr("Cannot export the lesson “%1” because its solution does not meet all goals. For details, run "
               "viv lesson check.")
                .arg(title())));

    awaitNextStep();
    if (const auto added = play()->act(solution[next]); !added) finish(added);
}

void SlideWalk::awaitNextStep() {
    ++step_;
    planned_ = 0;
    pace_.stop();
    awaitsStep_ = true;
}

DiagramInput SlideWalk::diagramInput() const {
    if (isReplay()) {
        const auto [replay, step] = replaySteps_[latest_.step];
        return {.recording = replayed_,
                .moment = step->until,
                .view = view_,
                .since = replay->from(),
                .replay = replay,
                .step = step};
    }

    DiagramInput input = diagramInputOf(ensemble(), play());
    if (!isLesson()) input.view = view_;
    return input;
}

QString SlideWalk::solutionText() const {
    if (!isLesson()) return {};
    const zk::lesson::Step& step = play()->shown();
    return step.turn && !step.turn->line.empty() ? turnText(step) : QString();
}

QString SlideWalk::title() const {
    if (lesson_) return plainTextOf(lesson_->title);
    if (replays_.size() == 1) return ReplayText::titleOf(replays_.front());
    return title_.isEmpty() ? tr("Leader election") : title_;
}

Slide SlideWalk::slide() const {
    if (isReplay()) {
        const DiagramInput input = diagramInput();
        Slide shown{.title = ReplayText::titleOf(*input.replay), .status = statusOf(input)};
        if (!replayed_.notes().empty()) shown.note = noteForReplay(replayed_, input.moment, input.replay);
        return shown;
    }

    Slide shown = slideOf(ensemble(), play());
    shown.title = title();
    return shown;
}

} // namespace viv
