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
constexpr Duration kWaitOnScreen = std::chrono::milliseconds(1200), kLongestWait = std::chrono::seconds(1);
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
    connect(&recording_, &Recording::changed, this, &Playback::goOn);
}

Duration Playback::span(Duration onScreen) const {
    return std::chrono::duration_cast<Duration>(onScreen / slowness_);
}

void Playback::play() {
    if (plays_) return;
    plays_ = true;
    if (recording_.isOver() && moment_ == recording_.end()) show(recording_.start());
    run();
    askForMore();
    Q_EMIT changed();
}

// Starts the frame timer. The timer stops whenever playback has caught up with a live ensemble.
void Playback::run() {
    if (!plays_ || frames_.isActive()) return;
    clock_.start();
    frames_.start();
}

void Playback::pause() {
    awaited_.reset();
    if (!plays_) return;
    plays_ = false;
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
    if (times == slowness_) return;
    slowness_ = times;
    Q_EMIT changed();
    Q_EMIT moved(); // The positions of messages in flight depend on the speed.
}

void Playback::setFollows(bool follows) {
    if (follows == follows_) return;
    follows_ = follows;
    if (follows) {
        show(recording_.end());
        play();
    }
    Q_EMIT changed();
}

// Returns the last playable time. When following, this includes time for the last message's animation.
Instant Playback::last() const {
    return recording_.end() + (follows_ ? span(kTail) : Duration(0));
}

void Playback::seek(Instant moment) {
    awaited_.reset();
    setFollows(false);
    const QScopedValueRollback seeks(seeks_, true);
    show(std::clamp(moment, recording_.start(), recording_.end()));
    askForMore();
}

void Playback::show(Instant moment) {
    if (moment == moment_) return;
    moment_ = moment;
    seen_ = std::max(seen_, moment);
    Q_EMIT moved();
}

void Playback::askForMore() {
    if (!follows_ && recording_.end() - moment_ < kAhead) Q_EMIT needed(moment_ + 2 * kAhead);
}

// Handles a recording that has grown or shrunk.
void Playback::goOn() {
    seen_ = std::min(seen_, last()); // The simulation may have been rewound.
    if (moment_ > last() || moment_ < recording_.start())
        show(std::clamp(moment_, recording_.start(), last()));
    else
        Q_EMIT moved();
    run();
    if (awaited_) step(*awaited_, true);
}

// Fast-forwards through idle periods. An election timeout takes about a second on screen, and longer idle
// periods of a live ensemble are skipped. If no further event is known, there may never be one, so playback
// returns to the selected speed after kLongestStep. A change to a link is not an event, but it also ends an
// idle period.
Instant Playback::quickened(Instant to, Duration passed) const {
    const auto& events = recording_.events();
    const auto& links = recording_.links();
    const std::size_t next = recording_.countAt(moment_);
    const auto link = std::ranges::upper_bound(links, moment_, {}, &Recording::Link::at);
    Instant before = next > 0 ? events[next - 1].at : recording_.start();
    if (link != links.begin()) before = std::max(before, std::prev(link)->at);
    Instant then = next < events.size() ? events[next].at : zk::kNever;
    if (link != links.end()) then = std::min(then, link->at);
    if (then == zk::kNever) {
        if (follows_) return moment_ - before < span(kTail) ? to : std::max(to, recording_.end());
        if (moment_ - before > kLongestStep) return to;
        then = recording_.end();
    }
    const Duration silence = then - before;
    if (silence < kQuiet || (next > 0 && moment_ - before < span(kTail))) return to;
    const double share = std::chrono::duration<double>(passed) / kWaitOnScreen;
    const Instant quick = moment_ + std::chrono::duration_cast<Duration>(silence * share);
    const Instant wakes = then - kQuiet / 4;
    return std::max(to, follows_ && silence > kLongestWait ? wakes : std::min(quick, wakes));
}

void Playback::advance(Duration passed) {
    clock_.start();
    const Instant usual = moment_ + span(passed), quick = quickened(usual, passed);
    // A live ensemble that is followed has no idle time to skip, apart from the lag of playback.
    setSkipping(plays_ && !follows_ && quick > usual);
    show(std::min(quick, last()));
    if (follows_ && moment_ == last()) frames_.stop();
    if (recording_.isOver() && moment_ == recording_.end()) pause();
    askForMore();
}

bool Playback::isStep(std::size_t event, Step what) const {
    const Event& one = recording_.events()[event];
    switch (what) {
    case Step::Message: return one.is<VoteReceived, PacketReceived>();
    case Step::State: return one.is<StateChanged, Started>();
    case Step::Round:
        if (const auto* const changed = one.as<StateChanged>()) return changed->state == ServerState::Looking;
        return one.is<ElectionDecided>() && one.as<ElectionDecided>()->vote.leader == one.server;
    }
    return false;
}

void Playback::step(Step what, bool forwards) {
    const auto& events = recording_.events();
    setFollows(false);
    pause();
    std::size_t at = recording_.countAt(moment_);
    if (forwards) {
        while (at < events.size() && !isStep(at, what))
            ++at;
        if (at < events.size()) return show(events[at].at);
        const Instant end = recording_.end();
        if (recording_.isOver() || end - moment_ > kLongestStep) return show(end);
        awaited_ = what;
        Q_EMIT needed(end + kAhead);
        return;
    }
    while (at > 0 && events[at - 1].at == moment_)
        --at;
    while (at > 0 && !isStep(at - 1, what))
        --at;
    show(at > 0 ? events[at - 1].at : recording_.start());
    askForMore();
}

} // namespace viv
