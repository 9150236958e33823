// Playback holds the playback position in a recording, and moves it continuously at a chosen speed or in
// single steps. Idle periods are fast-forwarded. Elections and writes can also be replayed in captioned
// steps, which wait for the user or last long enough to be read.
//
// Playback of a live ensemble stays at the present. After an election or a write, it replays that and
// returns to the present. A simulated ensemble advances only on request, so Playback emits eventsNeeded()
// when it requires more events.
#pragma once

#include "ui/replay/models/recording.h"

#include <QElapsedTimer>
#include <QTimer>

#include <map>
#include <span>

namespace viv {

class Playback : public QObject {
    Q_OBJECT

  public:
    enum class Step {
        Message, // A message arrives.
        State,   // A server changes its state.
        Round,   // An election starts or is decided.
        Caption, // A step of a replay ends. Each has a caption.
    };
    enum class Pace {
        Continuous, // Time passes at the selected speed, without captions.
        Reading,    // Each step lasts long enough to read its caption.
        Manual,     // Each step lasts until step() is called.
    };
    // Returns the available slowdown factors. A factor below 1 is faster than real time.
    static std::span<const double> speeds();
    static constexpr int kFrameMs = 16;
    // A simulation is kept this far ahead of the playback position.
    static constexpr Duration kAhead = std::chrono::milliseconds(1000);
    // A gap of this length between events counts as an idle period.
    static constexpr Duration kIdleGap = std::chrono::milliseconds(20);
    // After this long without an event, stepping gives up and fast-forwarding stops.
    static constexpr Duration kLongestStep = std::chrono::seconds(60);

    explicit Playback(Recording& recording, QObject* parent = nullptr);

    Instant moment() const { return moment_; }
    // Returns the latest time that has been shown. A simulation runs ahead of this time, and views must not
    // reveal the later events. For a finished recording, returns the end of the recording.
    Instant seen() const { return recording_.isOver() ? recording_.end() : seen_; }
    bool isPlaying() const { return state_ != State::Paused; }
    double slowness() const { return slowness_; }
    Pace pace() const { return pace_; }
    // Returns true while playback shows the present of a live ensemble.
    bool isFollowing() const { return state_ == State::Following; }
    // These return the replay at the playback position and its step, or null. There is a step only while
    // playback moves by such steps. The pointers are valid until the recording changes.
    const Replay* replay() const;
    const ReplayStep* replayStep() const;
    // Returns the share of that step's animation that has passed, from 0 to 1.
    double stepProgress() const;
    // Returns true while playback fast-forwards through an idle period, ignoring the selected speed.
    bool isSkipping() const { return skipping_; }
    // Converts screen time to recording time at the current speed.
    Duration span(Duration onScreen) const;

    void play();
    void pause();
    // Sets the speed, and selects Pace::Continuous.
    void setSlowness(double times);
    void setPace(Pace pace);
    // Jumps to the present of a live ensemble. The elections that have begun so far are not replayed.
    void follow();
    // These go to a step of one of the recording's replays.
    void playFrom(const ReplayStep& first);
    void pauseAt(const ReplayStep& step);
    void seek(Instant moment);
    // Pauses at the end of the recording, all of which then counts as seen.
    void pauseAtEnd();
    // Returns true while moved() is being emitted because of seek(), rather than by playing.
    bool isSeeking() const { return isSeeking_; }
    // Moves to the next or previous event of this kind. At the end of the recording, emits eventsNeeded().
    void step(Step what, bool forwards);
    // Advances playback as if this much real time had passed.
    void advance(Duration passed);

  Q_SIGNALS:
    void moved();
    // Playback started, paused, changed its speed or its step, or left the present or returned to it.
    void changed();
    void skippingChanged();
    // Requests that the simulation run up to this time.
    void eventsNeeded(zk::Instant until);

  private:
    enum class State {
        Paused,
        Replaying, // The playback advances through recorded events.
        Following, // The playback shows the present of a live ensemble.
    };

    bool isStep(std::size_t event, Step what) const;
    const ReplayStep* adjacentStep(bool forwards) const;
    const ReplayStep* firstUnseenStep(const Replay& replay) const;
    bool enterUpcomingStep(Instant until);
    void finishReplay();
    void rewindSeenSteps(Instant moment);
    void stepByCaption(bool forwards);
    void enter(const ReplayStep& step);
    void advanceStep(Duration passed);
    void leaveSteps();
    void showPresent();
    bool startNewReplay();
    void show(Instant moment);
    Instant last() const;
    void run();
    void setSkipping(bool skipping);
    void requestMoreEvents();
    void continueStep();
    Instant fastForwarded(Instant to, Duration passed) const;

    Recording& recording_;
    QTimer frames_;
    QElapsedTimer clock_;
    Instant moment_{}, seen_{};
    double slowness_ = 100;
    Pace pace_ = Pace::Continuous;
    Duration stepShownFor_{}, readingTime_{};
    Instant write_ = zk::kNever;      // The ReplayStep::write of the replay that is shown.
    std::optional<Instant> step_;     // The start of the step that is shown.
    std::optional<Instant> replayed_; // A time in the election after which a live ensemble is followed again.
    // The start of the latest step that has been shown, by ReplayStep::write.
    std::map<Instant, Instant> replayedUntil_;
    Instant skippedUntil_ = Instant::min();   // The user has moved past the steps up to this time.
    Instant dismissedUntil_ = Instant::min(); // Replays that began by this time do not interrupt the present.
    bool isLive_ = false;
    State state_ = State::Paused;
    bool isSeeking_ = false, skipping_ = false;
    std::optional<Step> awaited_; // A step that is waiting for the simulation to advance.
};

} // namespace viv
