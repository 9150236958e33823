#include "ui/classroom/models/playback.h"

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
    return isFollowing_ ? onScreen : std::chrono::duration_cast<Duration>(onScreen / slowness_);
}

void Playback::play() {
    if (isPlaying_) return;
    isPlaying_ = true;
    if (recording_.isOver() && moment_ == recording_.end()) show(recording_.start());
    run();
    requestMoreEvents();
    Q_EMIT changed();
}

// Starts the frame timer. The present of a live ensemble needs none, because it moves with the recording.
void Playback::run() {
    if (!isPlaying_ || isFollowing_ || frames_.isActive()) return;
    clock_.start();
    frames_.start();
}

void Playback::pause() {
    awaited_.reset();
    if (!isPlaying_) return;
    isPlaying_ = isFollowing_ = false;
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
    if (times == slowness_ && stepTime_ == Duration(0)) return;
    slowness_ = times;
    stepTime_ = {};
    step_.reset();
    Q_EMIT changed();
    Q_EMIT moved(); // The positions of messages in flight depend on the speed.
}

void Playback::setStepTime(Duration time) {
    stepTime_ = time;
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
    if (isFollowing_) return showPresent();
    if (const ElectionStep* const step = electionStep()) {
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
    if (isFollowing_) return;
    if (step_ && stepTime_ > Duration(0)) return advanceStep(passed);
    if (step_) leaveSteps();
    const Instant usual = moment_ + span(passed), quick = fastForwarded(usual, passed);
    const ElectionStep* const next = stepTime_ > Duration(0) ? stepAfter(moment_ - Duration(1)) : nullptr;
    if (next != nullptr && next->from <= quick) return enter(*next);
    setSkipping(isPlaying_ && quick > usual);
    show(std::min(quick, last()));
    if (isLive_) {
        const Election* const replayed = replayed_ ? election() : nullptr;
        const Instant until = replayed != nullptr ? replayed->until() : recording_.lastActivity();
        if (moment_ < until + span(kTail)) return;
        replayedUntil_ = std::max(replayedUntil_, until);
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
    if (what == Step::Caption) return stepByCaption(forwards);
    const auto& events = recording_.events();
    leaveSteps();
    pause();
    std::size_t at = recording_.countAt(moment_);
    if (forwards) {
        while (at < events.size() && !isStep(at, what))
            ++at;
        if (at < events.size()) return show(events[at].at);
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
    requestMoreEvents();
}

// --- The steps of elections ---

const Election* Playback::election() const {
    if (isFollowing_) return nullptr;
    return recording_.electionAt(step_.value_or(replayed_.value_or(moment_)));
}

const ElectionStep* Playback::electionStep() const {
    const Election* const shown = step_ ? election() : nullptr;
    if (shown == nullptr) return nullptr;
    return &*std::prev(std::ranges::upper_bound(shown->steps, *step_, {}, &ElectionStep::from));
}

double Playback::stepProgress() const {
    if (stepTime_ == Duration(0)) return 1;
    return std::min(1.0, std::chrono::duration<double>(stepShownFor_) / stepTime_);
}

// Returns the first step of any election that starts after this time, or null.
const ElectionStep* Playback::stepAfter(Instant moment) const {
    for (const Election& election : recording_.elections())
        if (election.steps.back().from > moment)
            return &*std::ranges::upper_bound(election.steps, moment, {}, &ElectionStep::from);
    return nullptr;
}

// The clock runs through a wait. Any other step shows its result at once.
void Playback::enter(const ElectionStep& step) {
    isFollowing_ = false;
    step_ = replayed_ = step.from;
    stepShownFor_ = {};
    replayedUntil_ = std::max(replayedUntil_, step.from);
    setSkipping(false);
    show(step.isWait() ? step.from : step.until);
    Q_EMIT changed();
    requestMoreEvents();
}

void Playback::advanceStep(Duration passed) {
    const ElectionStep* const step = electionStep();
    const Duration excess = (stepShownFor_ += passed) - stepTime_;
    if (step != nullptr && excess < Duration(0)) {
        if (!step->isWait()) return Q_EMIT moved();
        return show(step->from +
                    std::chrono::duration_cast<Duration>((step->until - step->from) * stepProgress()));
    }
    if (step != nullptr && step != &election()->steps.back()) {
        enter(*std::next(step));
        stepShownFor_ = std::min(excess, stepTime_ / 4); // Late frames must not lengthen the replay.
        return;
    }
    if (isLive_) return showPresent();
    const Instant after = step != nullptr ? step->until + Duration(1) : moment_;
    leaveSteps();
    show(after);
}

// Leaves the present, or the election that is being replayed.
void Playback::leaveSteps() {
    const bool changes = isFollowing_ || step_;
    isFollowing_ = false;
    step_.reset();
    replayed_.reset();
    run();
    if (changes) Q_EMIT changed();
}

void Playback::pauseAt(const ElectionStep& step) {
    pause();
    enter(step);
}

void Playback::stepByCaption(bool forwards) {
    const ElectionStep* const shown = electionStep();
    const ElectionStep* found = nullptr;
    if (forwards) {
        found = stepAfter(shown != nullptr ? shown->from : moment_);
    } else {
        for (const Election& election : recording_.elections())
            for (const ElectionStep& step : election.steps)
                if (step.from < (shown != nullptr ? shown->from : moment_ + Duration(1))) found = &step;
    }
    if (found != nullptr) return pauseAt(*found);
    if (forwards && isLive_) return follow();
    if (forwards) step(Step::State, true);
}

void Playback::playFrom(const ElectionStep& first) {
    awaited_.reset();
    isPlaying_ = true;
    enter(first);
    if (stepTime_ == Duration(0)) {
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
    if (replayNewElections()) return;
    const bool changes = !isFollowing_;
    isPlaying_ = isFollowing_ = true;
    step_.reset();
    replayed_.reset();
    frames_.stop();
    setSkipping(false);
    moment_ = seen_ = recording_.end();
    Q_EMIT moved();
    if (changes) Q_EMIT changed();
}

// Starts the replay of whatever the latest elections have done that has not been shown. Returns false if
// there is nothing.
bool Playback::replayNewElections() {
    const std::vector<Election>& elections = recording_.elections();
    const std::size_t waiting = std::min(elections.size(), kMaxWaitingElections);
    for (const Election& election : std::span(elections).last(waiting)) {
        if (election.began <= dismissedUntil_ || election.steps.back().from <= replayedUntil_) continue;
        const auto next = std::ranges::upper_bound(election.steps, replayedUntil_, {}, &ElectionStep::from);
        playFrom(*next);
        return true;
    }
    return false;
}

} // namespace viv
