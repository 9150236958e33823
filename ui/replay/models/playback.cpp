#include "ui/replay/models/playback.h"

#include "ui/replay/models/replay_text.h"

#include <QScopedValueRollback>

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

namespace viv {

using zk::trace::ElectionDecided;
using zk::trace::Event;
using zk::trace::PacketReceived;
using zk::trace::ServerState;
using zk::trace::Started;
using zk::trace::StateChanged;
using zk::trace::VoteReceived;

namespace {
// Screen time for the last message to finish its animation.
constexpr Duration kTail = std::chrono::milliseconds(600);
constexpr Duration kWaitOnScreen = std::chrono::milliseconds(1200);
constexpr Duration kStepAnimation = std::chrono::milliseconds(1200);
// If more elections than this wait for their replay, the older ones are skipped.
constexpr std::size_t kMaxWaitingElections = 2;
} // namespace

std::span<const double> Playback::speeds() {
    static constexpr std::array kAll{1000.0, 300.0, 100.0, 30.0, 10.0, 3.0, 1.0, 0.1};
    return kAll;
}

Playback::Playback(Recording& recording, QObject* parent)
    : QObject(parent), recording_(recording), moment_(recording.end()), seen_(moment_) {
    frames_.setInterval(kFrameMs);
    frames_.setTimerType(Qt::PreciseTimer);
    connect(&frames_, &QTimer::timeout, this,
            [this] { advance(std::chrono::nanoseconds(clock_.nsecsElapsed())); });
    connect(&recording_, &Recording::changed, this, &Playback::continueStep);
}

Duration Playback::span(Duration onScreen) const {
    return isFollowing() ? onScreen : std::chrono::duration_cast<Duration>(onScreen / slowness_);
}

void Playback::play() {
    if (isPlaying()) return;
    state_ = State::Replaying;
    if (recording_.isOver() && moment_ == recording_.end() && !step_) seek(recording_.start());
    run();
    requestMoreEvents();
    Q_EMIT changed();
}

// Starts the frame timer. The present of a live ensemble needs none, because it moves with the recording.
void Playback::run() {
    if (state_ != State::Replaying || frames_.isActive()) return;
    clock_.start();
    frames_.start();
}

void Playback::pause() {
    awaited_.reset();
    if (!isPlaying()) return;
    state_ = State::Paused;
    frames_.stop();
    setSkipping(false);
    Q_EMIT changed();
}

void Playback::pauseAtEnd() {
    pause();
    seek(recording_.end());
}

void Playback::setSkipping(bool skipping) {
    if (std::exchange(skipping_, skipping) != skipping) Q_EMIT skippingChanged();
}

void Playback::setSlowness(double times) {
    if (times == slowness_ && pace_ == Pace::Continuous) return;
    slowness_ = times;
    pace_ = Pace::Continuous;
    run();
    step_.reset();
    Q_EMIT changed();
    Q_EMIT moved(); // The positions of messages in flight depend on the speed.
}

void Playback::setPace(Pace pace) {
    if (pace == Pace::Continuous) return setSlowness(slowness_);
    if (std::exchange(pace_, pace) == Pace::Continuous && !step_) rewindSeenSteps(moment_);
    stepShownFor_ = std::min(stepShownFor_, kStepAnimation);
    run();
    Q_EMIT changed();
}

// Returns the last playable time. For a live ensemble, this includes time for the last message's animation.
Instant Playback::last() const {
    return recording_.end() + (isLive_ ? span(kTail) : Duration(0));
}

void Playback::seek(Instant moment) {
    awaited_.reset();
    leaveSteps();
    const QScopedValueRollback isSeeking(isSeeking_, true);
    show(std::clamp(moment, recording_.start(), recording_.end()));
    rewindSeenSteps(moment_);
    requestMoreEvents();
}

void Playback::show(Instant moment) {
    if (moment == moment_) return;
    moment_ = moment;
    seen_ = std::max(seen_, moment);
    Q_EMIT moved();
}

void Playback::requestMoreEvents() {
    if (!isLive_ && recording_.end() - moment_ < kAhead) Q_EMIT eventsNeeded(moment_ + 2 * kAhead);
}

// Handles a recording that has grown or shrunk.
void Playback::continueStep() {
    seen_ = std::min(seen_, last()); // The simulation may have been rewound.
    if (isFollowing()) return showPresent();
    if (const ReplayStep* const step = replayStep()) {
        if (!step->isWait()) show(step->until); // Another server may have joined the step.
        Q_EMIT changed();
    } else if (moment_ > last() || moment_ < recording_.start()) {
        leaveSteps();
        show(std::clamp(moment_, recording_.start(), last()));
    } else {
        Q_EMIT moved();
    }
    run();
    if (awaited_) step(*awaited_, true);
}

// Fast-forwards through idle periods. An election timeout takes about a second on screen. If no further event
// is known, there may never be one, so playback returns to the selected speed after kLongestStep. A change to
// a link is not an event, but it also ends an idle period.
Instant Playback::fastForwarded(Instant to, Duration passed) const {
    const auto& events = recording_.events();
    const auto& links = recording_.links();
    const std::size_t next = recording_.countAt(moment_);
    const auto link = std::ranges::upper_bound(links, moment_, {}, &Recording::Link::at);

    Instant before = next > 0 ? events[next - 1].at : recording_.start();
    if (link != links.begin()) before = std::max(before, std::prev(link)->at);

    Instant then = next < events.size() ? events[next].at : zk::kNever;
    if (link != links.end()) then = std::min(then, link->at);
    if (then == zk::kNever) {
        if (moment_ - before > kLongestStep) return to;
        then = recording_.end();
    }

    const Duration silence = then - before;
    if (silence < kIdleGap || (next > 0 && moment_ - before < span(kTail))) return to;

    const double share = std::chrono::duration<double>(passed) / kWaitOnScreen;
    const Instant quick = moment_ + std::chrono::duration_cast<Duration>(silence * share);
    const Instant wakes = then - kIdleGap / 4;
    return std::max(to, std::min(quick, wakes));
}

void Playback::advance(Duration passed) {
    clock_.start();
    if (isFollowing()) return;
    if (step_ && pace_ != Pace::Continuous) return advanceStep(passed);
    if (step_) leaveSteps();

    const Instant usual = moment_ + span(passed), quick = fastForwarded(usual, passed);
    // Between replays, only notes are worth the wait.
    if (pace_ != Pace::Continuous &&
        enterUpcomingStep(isLive_ || !recording_.notes().empty() ? quick : zk::kNever))
        return;

    setSkipping(isPlaying() && quick > usual);
    show(std::min(quick, last()));

    if (isLive_) {
        const Replay* const replayed = replayed_ ? replay() : nullptr;
        const Instant until = replayed != nullptr ? replayed->until() : recording_.lastActivity();
        if (moment_ < until + span(kTail)) return;
        replayedUntil_[write_] = std::max(replayedUntil_[write_], until);
        return showPresent();
    }

    if (recording_.isOver() && moment_ == recording_.end()) pause();
    requestMoreEvents();
}

bool Playback::isStep(std::size_t event, Step what) const {
    const Event& one = recording_.events()[event];
    switch (what) {
    case Step::Message: return one.is<VoteReceived, PacketReceived>();
    case Step::State: return one.is<StateChanged, Started>();
    case Step::Round:
        if (const auto* const changed = one.as<StateChanged>()) return changed->state == ServerState::Looking;
        return one.is<ElectionDecided>() && one.as<ElectionDecided>()->vote.leader == one.server;
    case Step::Caption: break;
    }
    return false;
}

void Playback::step(Step what, bool forwards) {
    // Polled servers have no replays, but each change of their states has a caption.
    if (what == Step::Caption && ProtocolText::isPolled(recording_.firstScene()) &&
        recording_.replays().empty())
        what = Step::State;
    if (what == Step::Caption) return stepByCaption(forwards);

    const auto& events = recording_.events();
    leaveSteps();
    pause();

    std::size_t at = recording_.countAt(moment_);
    if (forwards) {
        while (at < events.size() && !isStep(at, what))
            ++at;
        if (at < events.size()) {
            rewindSeenSteps(events[at].at);
            return show(events[at].at);
        }

        const Instant end = recording_.end();
        if (isLive_) return follow();
        if (recording_.isOver() || end - moment_ > kLongestStep) return show(end);
        awaited_ = what;
        Q_EMIT eventsNeeded(end + kAhead);
        return;
    }

    while (at > 0 && events[at - 1].at == moment_)
        --at;
    while (at > 0 && !isStep(at - 1, what))
        --at;

    show(at > 0 ? events[at - 1].at : recording_.start());
    rewindSeenSteps(moment_);
    requestMoreEvents();
}

// --- The steps of replays ---

const Replay* Playback::replay() const {
    if (isFollowing()) return nullptr;
    if (write_ != zk::kNever) return recording_.writeAt(write_);
    return recording_.electionAt(step_.value_or(replayed_.value_or(moment_)));
}

const ReplayStep* Playback::replayStep() const {
    const Replay* const shown = step_ ? replay() : nullptr;
    if (shown == nullptr) return nullptr;
    return &*std::prev(std::ranges::upper_bound(shown->steps, step_.value(), {}, &ReplayStep::from));
}

double Playback::stepProgress() const {
    return std::min(1.0, std::chrono::duration<double>(stepShownFor_) / kStepAnimation);
}

// Makes exactly the steps before this time count as seen.
void Playback::rewindSeenSteps(Instant moment) {
    replayedUntil_.clear();
    skippedUntil_ = moment - Duration(1);
}

const ReplayStep* Playback::firstUnseenStep(const Replay& replay) const {
    const auto shown = replayedUntil_.find(replay.steps.front().write);
    const Instant seen =
        shown != replayedUntil_.end() ? std::max(shown->second, skippedUntil_) : skippedUntil_;
    const auto next = std::ranges::upper_bound(replay.steps, seen, {}, &ReplayStep::from);
    if (next == replay.steps.end()) return nullptr;

    // A client loses its connection long after its write. That must not lead back from a later replay.
    const bool hasMovedOn =
        std::ranges::any_of(replayedUntil_, [&](const auto& each) { return each.second > next->from; });
    return next->kind == ReplayStep::Kind::NoResponse && hasMovedOn ? nullptr : &*next;
}

// Shows the first unseen step that starts by this time. Returns false if there is none.
bool Playback::enterUpcomingStep(Instant until) {
    for (const Replay* const each : recording_.replays()) {
        const ReplayStep* const next = firstUnseenStep(*each);
        if (next == nullptr || next->from > until) continue;
        if (each->began <= dismissedUntil_ && next->from < moment_) continue;
        enter(*next);
        return true;
    }
    return false;
}

// Returns the step after or before the playback position in the list of replays, or null.
const ReplayStep* Playback::adjacentStep(bool forwards) const {
    std::vector<const ReplayStep*> steps;
    for (const Replay* const each : recording_.replays())
        for (const ReplayStep& step : each->steps)
            steps.push_back(&step);
    if (!forwards) std::ranges::reverse(steps);

    auto found = std::ranges::find(steps, replayStep());
    if (found != steps.end())
        ++found;
    else
        found = std::ranges::find_if(steps, [&](const ReplayStep* step) {
            return (!isFollowing() && step->from >= moment_) == forwards;
        });
    return found == steps.end() ? nullptr : *found;
}

// During playback, the clock runs through a wait. Any other step shows its result at once.
void Playback::enter(const ReplayStep& step) {
    if (isFollowing()) state_ = State::Replaying;
    step_ = replayed_ = step.from;
    write_ = step.write;
    readingTime_ = {};
    stepShownFor_ = isPlaying() ? Duration(0) : kStepAnimation;
    replayedUntil_[write_] = std::max(replayedUntil_[write_], write_ == zk::kNever ? step.until : step.from);

    setSkipping(false);
    show(step.isWait() && isPlaying() ? step.from : step.until);
    run();
    Q_EMIT changed();
    requestMoreEvents();
}

void Playback::advanceStep(Duration passed) {
    const ReplayStep* const step = replayStep();
    if (step == nullptr) return finishReplay();

    const bool wasMoving = stepShownFor_ < kStepAnimation;
    if (readingTime_ == Duration(0)) readingTime_ = ReplayText::readingTime(recording_, *replay(), *step);
    stepShownFor_ += passed;
    if (pace_ == Pace::Reading && stepShownFor_ >= readingTime_)
        return step == &replay()->steps.back() ? finishReplay() : enter(*std::next(step));

    if (wasMoving && step->isWait())
        show(step->from + std::chrono::duration_cast<Duration>((step->until - step->from) * stepProgress()));
    else if (wasMoving)
        Q_EMIT moved();
    else if (pace_ == Pace::Manual)
        frames_.stop();
}

void Playback::finishReplay() {
    if (isLive_) return showPresent();
    leaveSteps();
    show(recording_.isOver() ? std::min(moment_ + Duration(1), recording_.end()) : seen_ + Duration(1));
}

// Leaves the present, or the election that is being replayed.
void Playback::leaveSteps() {
    const bool changes = isFollowing() || step_;
    if (isFollowing()) state_ = State::Replaying;
    step_.reset();
    replayed_.reset();
    write_ = zk::kNever;
    run();
    if (changes) Q_EMIT changed();
}

void Playback::pauseAt(const ReplayStep& step) {
    pause();
    enter(step);
}

void Playback::stepByCaption(bool forwards) {
    if (const ReplayStep* const found = adjacentStep(forwards)) {
        if (pace_ != Pace::Manual) return pauseAt(*found);
        state_ = State::Replaying;
        return enter(*found);
    }
    if (!forwards || recording_.isOver()) return;

    // A simulation must run on to produce its next step.
    finishReplay();
    play();
}

void Playback::playFrom(const ReplayStep& first) {
    awaited_.reset();
    if (!isPlaying()) state_ = State::Replaying;
    if (!isLive_) rewindSeenSteps(first.from);
    enter(first);
    if (pace_ == Pace::Continuous) {
        step_.reset();
        show(first.from);
        Q_EMIT changed();
    }
    run();
}

// --- The present ---

void Playback::follow() {
    isLive_ = true;
    dismissedUntil_ = recording_.end();
    showPresent();
}

void Playback::showPresent() {
    if (startNewReplay()) return;
    const bool changes = !isFollowing();
    state_ = State::Following;
    step_.reset();
    replayed_.reset();
    write_ = zk::kNever;
    frames_.stop();
    setSkipping(false);
    moment_ = seen_ = recording_.end();
    Q_EMIT moved();
    if (changes) Q_EMIT changed();
}

// Replays the steps of recent elections and writes that have not been shown. Returns false if there are none.
bool Playback::startNewReplay() {
    const std::vector<Replay>& elections = recording_.elections();
    const Instant oldest = elections.size() > kMaxWaitingElections
                               ? elections[elections.size() - kMaxWaitingElections].began
                               : Instant::min();

    for (const Replay* const each : recording_.replays()) {
        const ReplayStep* const next = firstUnseenStep(*each);
        // A dismissed write returns if it commits after all, for example because links were restored in time.
        const bool isDue = each->write ? each->until() > dismissedUntil_
                                       : each->began > dismissedUntil_ && each->began >= oldest;
        if (next == nullptr || !isDue) continue;
        playFrom(*next);
        return true;
    }
    return false;
}

} // namespace viv
