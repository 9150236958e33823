// SlideWalk plays a lesson, a recording or its replays off screen, and stops at sampled moments so that an
// export can lay out the slide there. It visits one moment per event loop iteration, so the window stays
// responsive. Use it on the GUI thread only.
#pragma once

#include "ui/bridge/result_signal.h"
#include "ui/lessons/models/lesson_playback.h"
#include "ui/slides/models/slide.h"

#include <QTimer>

#include <chrono>
#include <deque>
#include <memory>
#include <optional>
#include <vector>

namespace viv {

class SlideWalk : public QObject {
    Q_OBJECT

  public:
    using ScreenTime = std::chrono::milliseconds;

    // Idle periods are sampled at a third of the rate. If there would be too many samples, the rate is lower.
    struct Sampling {
        ScreenTime interval{};
        int mostPerStep = 0;      // The limit for each step of a lesson.
        int mostPerRecording = 0; // The limit for a whole recording, apart from two samples for each note.
    };
    // Each step has any number of Playing stops and one End. Question and Answer follow if it has a question.
    struct Stop {
        enum class Kind { Playing, End, Question, Answer };
        Kind kind = Kind::Playing;
        std::size_t step = 0;
        ScreenTime start{};    // The playing time since the start of the step.
        ScreenTime duration{}; // The playing time until the next stop.
        Instant moment{};
    };

    // Plays a lesson on a simulation of its own. The stage must outlive this object.
    SlideWalk(zk::ensemble::Stage& stage, zk::lesson::Lesson lesson);
    // Plays a recording, in which each note starts a step. An empty title selects the default.
    SlideWalk(const zk::recording::Recorded& recorded, QString title, double slowness, View view);
    // Stops once at each step of these replays of `source`. There must be at least one. The walk has its own
    // copy of everything, so `source` may change afterwards.
    SlideWalk(const Recording& source, const std::vector<const Replay*>& replays, QString title, View view);
    ~SlideWalk() override;

    // Makes the walk continue after a lesson's steps: one step shows the task of its exercise, and one more
    // follows for each line of the solution. Call it before start().
    void includeExercise() { includesExercise_ = true; }
    void start(const Sampling& sampling);
    // Ends the walk early, without emitting finished(). It may be called while reached() is being emitted.
    void cancel();
    bool isLesson() const { return lesson_.has_value(); }
    bool isReplay() const { return !replays_.empty(); }
    // Returns the number of steps in all replays of the walk.
    std::size_t replayStepCount() const { return replaySteps_.size(); }
    // Returns the title of the whole export.
    QString title() const;

    // These describe the latest stop, in the current language.
    DiagramInput diagramInput() const;
    Slide slide() const;
    // Returns the action of a step of the solution, or an empty string for any other step.
    QString solutionText() const;

  Q_SIGNALS:
    void reached(const viv::SlideWalk::Stop& stop);
    void progressed(int percent);
    // Emitted when the walk has reached the end, or has failed.
    void finished(const zk::Result<void>& result);

  private:
    ClassroomEnsemble& ensemble() const { return *ensemble_; }
    LessonPlayback* play() const { return play_.get(); }
    std::size_t lessonStepCount() const;
    void openLesson(zk::lesson::Lesson lesson);
    void beginLesson(const zk::lesson::Lesson& lesson, const zk::Result<zk::ensemble::Stage::Opened>& opened);
    void awaitStep();
    void proceed();
    void visitReplayStep();
    void planLessonStep();
    void planRecordingStep();
    void plan(Instant from, Instant until, int most);
    void continueLesson();
    void continueExercise();
    void awaitNextStep();
    void finish(const zk::Result<void>& result);

    const std::optional<zk::lesson::Lesson> lesson_;
    zk::ensemble::Stage* const stage_ = nullptr;  // This is set only for a lesson.
    std::unique_ptr<LiveEnsemble> simulation_;    // This is set once a lesson has started.
    std::unique_ptr<ClassroomEnsemble> ensemble_; // This is not set for replays.
    std::unique_ptr<LessonPlayback> play_;
    const QString title_;
    const View view_ = View::Votes;
    Recording replayed_; // This and the next two members are used only for replays.
    std::vector<Replay> replays_;
    std::vector<std::pair<const Replay*, const ReplayStep*>> replaySteps_;
    std::vector<Instant> starts_; // The start of each step of a recording.
    Sampling sampling_;
    QTimer pace_;
    std::deque<Stop> stops_; // The remaining stops of the step.
    Stop latest_;
    std::size_t step_ = 0;
    std::size_t planned_ = 0; // The number of stops that were planned for the step, or 0 before that.
    bool awaitsStep_ = false; // The lesson's step is running in the background.
    bool includesExercise_ = false;
};

} // namespace viv
