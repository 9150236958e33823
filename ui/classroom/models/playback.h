// Playback holds the playback position in a recording, and moves it continuously at a chosen speed or in
// single steps. Idle periods are fast-forwarded.
//
// For a live ensemble, playback lags behind real time so that events can be shown slowly. A simulated
// ensemble advances only on request, so Playback emits needed() when it requires more events.
#pragma once

#include "ui/classroom/models/recording.h"

#include <QElapsedTimer>
#include <QTimer>

#include <span>

namespace viv {

class Playback : public QObject {
    Q_OBJECT

  public:
    enum class Step {
        Message, // A message arrives.
        State,   // A server changes its state.
        Round,   // An election starts or is decided.
    };
    // Returns the available slowdown factors. A factor below 1 is faster than real time.
    static std::span<const double> speeds();
    static constexpr int kFrameMs = 16;
    // A simulation is kept this far ahead of the playback position.
    static constexpr Duration kAhead = std::chrono::milliseconds(1000);
    // A gap of this length between events counts as an idle period.
    static constexpr Duration kQuiet = std::chrono::milliseconds(20);
    // After this long without an event, stepping gives up and fast-forwarding stops.
    static constexpr Duration kLongestStep = std::chrono::seconds(60);

    explicit Playback(Recording& recording, QObject* parent = nullptr);

    Instant moment() const { return moment_; }
    // Returns the latest time that has been shown. A simulation runs ahead of this time, and views must not
    // reveal the later events. For a finished recording, returns the end of the recording.
    Instant seen() const { return recording_.isOver() ? recording_.end() : seen_; }
    bool plays() const { return plays_; }
    double slowness() const { return slowness_; }
    // Returns how far playback is behind the end of the recording. This is not measured against the clock,
    // so it does not grow while the ensemble is idle.
    Duration behind() const { return std::max(Duration(0), recording_.end() - moment_); }
    bool follows() const { return follows_; }
    // Returns true while playback fast-forwards through an idle period, ignoring the selected speed.
    bool isSkipping() const { return skipping_; }
    // Converts screen time to recording time at the current speed.
    Duration span(Duration onScreen) const;

    void play();
    void pause();
    void setSlowness(double times);
    // Sets whether playback keeps up with new events of a live ensemble. Enabling this jumps to the present.
    void setFollows(bool follows);
    void seek(Instant moment);
    // Pauses at the end of the recording, all of which then counts as seen.
    void pauseAtEnd();
    // Returns true while moved() is being emitted because of seek(), rather than by playing.
    bool seeks() const { return seeks_; }
    // Moves to the next or previous event of this kind. At the end of the recording, emits needed().
    void step(Step what, bool forwards);
    // Advances playback as if this much real time had passed.
    void advance(Duration passed);

  Q_SIGNALS:
    void moved();
    void changed(); // Playback started, paused or changed its speed.
    void skippingChanged();
    // Requests that the simulation run up to this time.
    void needed(zk::Instant until);

  private:
    bool isStep(std::size_t event, Step what) const;
    void show(Instant moment);
    Instant last() const;
    void run();
    void setSkipping(bool skipping);
    void askForMore();
    void goOn();
    Instant quickened(Instant to, Duration passed) const;

    Recording& recording_;
    QTimer frames_;
    QElapsedTimer clock_;
    Instant moment_{}, seen_{};
    double slowness_ = 100;
    bool plays_ = false, follows_ = false, seeks_ = false, skipping_ = false;
    std::optional<Step> awaited_; // A step that is waiting for the simulation to advance.
};

} // namespace viv
