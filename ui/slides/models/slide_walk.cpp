#include "ui/slides/models/slide_walk.h"

#include "ui/bridge/error_text.h"
#include "ui/bridge/guarded.h"
#include "ui/bridge/text.h"
#include "ui/diagram/models/lesson_language.h"
#include "ui/replay/models/replay_text.h"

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
    stage_->openSimulation(lesson_.value().simulation(),
                           guarded(this, [this](const auto& opened) { beginLesson(opened); }));
}

void SlideWalk::beginLesson(const zk::Result<zk::ensemble::Stage::Opened>& opened) {
    if (!opened) return finish(zk::makeError(opened.error().sentence()));

    simulation_ = std::make_unique<LiveEnsemble>(opened->ensemble, false);
    ensemble_ = std::make_unique<ClassroomEnsemble>(*simulation_, opened->dialer,
                                                    ClassroomEnsemble::TimeSource::External);
    play_ = std::make_unique<LessonPlayback>(lesson_.value(), *ensemble_, *opened);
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

// Resumes the walk when the lesson's step has run.
void SlideWalk::awaitStep() {
    if (!awaitsStep_ || play()->isBusy()) return;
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
    Q_EMIT progressed(int(100 * steps / double(isLesson() ? lesson_.value().steps.size() : starts_.size())));
    Q_EMIT reached(latest_);
}

void SlideWalk::planLessonStep() {
    ensemble().playback().pause();
    if (const zk::Sentence problem = play()->problem())
        return finish(translatedError(tr("Cannot export the lesson “%1” because step %2 failed. %3")
                                          .arg(slide().title, countText(step_ + 1), fromCore(problem))));
    const zk::lesson::StepResult& played = play()->played()[step_];
    plan(played.isSetUp ? played.until : played.from, played.until, sampling_.mostPerStep);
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
    if (play()->isFinished()) return finish({});
    play()->goForward();
    if (play()->step() == step_) {
        latest_.kind = play()->isUnanswered() ? Stop::Kind::Question : Stop::Kind::Answer;
        return Q_EMIT reached(latest_);
    }
    step_ = play()->step();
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
