// Playback: which moment of a recording is shown, and how it moves: by itself, slower or faster than it was,
// or in steps, forwards and back.
//
// Time in which nothing happens runs quicker. A live ensemble is followed: the picture comes behind, as slow
// as it takes to see what happens. A simulated one has no more time than it was given: needed() asks for it.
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
        Message, // one arrives
        State,   // a server becomes something else
        Round,   // an election begins, or is decided
    };
    // How many times slower than it was; below 1: faster.
    static std::span<const double> speeds();
    static constexpr int kFrameMs = 16;
    // So far beyond what is shown a simulated ensemble is asked to be.
    static constexpr Duration kAhead = std::chrono::milliseconds(1000);
    // Servers that say nothing for so long are silent.
    static constexpr Duration kQuiet = std::chrono::milliseconds(20);
    // Where a step finds nothing for so long it ends, and time no longer runs quicker.
    static constexpr Duration kLongestStep = std::chrono::seconds(60);

    explicit Playback(Recording& recording, QObject* parent = nullptr);

    Instant moment() const { return moment_; }
    // The latest moment that has been shown: a simulated ensemble is ahead of it, and that is not told. A
    // recording that is over is known to its end.
    Instant seen() const { return recording_.isOver() ? recording_.end() : seen_; }
    bool plays() const { return plays_; }
    double slowness() const { return slowness_; }
    // Of the recording, and not of the clock, so that it is nothing while an ensemble rests.
    Duration behind() const { return std::max(Duration(0), recording_.end() - moment_); }
    bool follows() const { return follows_; }
    // The time that passes in the recording while a person's eye has `onScreen` of it.
    Duration span(Duration onScreen) const;

    void play();
    void pause();
    void setSlowness(double times);
    // Of a live ensemble: plays whatever comes from now on.
    void setFollows(bool follows);
    void seek(Instant moment);
    // moved() tells of a seek(), and not of time that has passed.
    bool seeks() const { return seeks_; }
    // To the next such moment, or the one before; at the end of what is known needed() asks for more.
    void step(Step what, bool forwards);
    // As if so much time had passed on the clock.
    void advance(Duration passed);

  Q_SIGNALS:
    void moved();
    void changed(); // it plays or not, or at another speed
    // More of a simulated ensemble's time, up to this moment.
    void needed(zk::Instant until);

  private:
    bool isStep(std::size_t event, Step what) const;
    void show(Instant moment);
    Instant last() const;
    void run();
    void askForMore();
    void goOn();
    Instant quickened(Instant to, Duration passed) const;

    Recording& recording_;
    QTimer frames_;
    QElapsedTimer clock_;
    Instant moment_{}, seen_{};
    double slowness_ = 100;
    bool plays_ = false, follows_ = false, seeks_ = false;
    std::optional<Step> awaited_; // a step that needs more time than there has been
};

} // namespace viv
