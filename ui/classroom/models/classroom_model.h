// ClassroomModel owns what the classroom shows: the ensemble, its recording and the lesson, if there is one.
// The ensemble is simulated, or belongs to a lab or a connection, or comes from a file. Every open lab is
// recorded, even if it is not shown, so that its recent elections can be replayed. A connection is recorded
// only while it is shown, and keeps its recording until it is closed.
//
// The model outlives the widgets, so the window can be recreated without interrupting a lesson. Use it on the
// GUI thread only.
#pragma once

#include "ui/labs/models/open_lab.h"
#include "ui/lessons/models/lesson_playback.h"
#include "ui/replay/models/classroom_ensemble.h"

#include <QPointer>

#include <functional>
#include <memory>
#include <vector>

namespace viv {

class ClassroomModel : public QObject {
    Q_OBJECT

  public:
    // A source is an ensemble or a recording that the classroom can show.
    struct Source {
        enum class Kind { Simulated, Lab, Remote, Recording } kind = Kind::Simulated;
        QString name{};
        QPointer<OpenLab> lab{};     // This is set only for a lab.
        QPointer<Session> session{}; // This is set only for a remote ensemble.
        std::shared_ptr<ClassroomEnsemble>
            ensemble{}; // This is set once a lab has opened or a connection is shown.
    };
    // An open connection to an ensemble that is not a lab.
    struct Remote {
        QString name;
        Session* session = nullptr;
    };
    // The reason why nothing is shown. Refused means that the simulation could not be opened.
    enum class Problem { None, Closed, LabNotOpen, Refused };

    // Both arguments must outlive the model. If `monitors` is null, remote ensembles cannot be shown.
    explicit ClassroomModel(zk::ensemble::Stage& stage, zk::health::MonitorService* monitors = nullptr);
    ~ClassroomModel() override;

    zk::ensemble::Stage& stage() const { return stage_; }

    // Returns the simulated ensemble, the labs, the remote ensembles and the last recording, in this order.
    const std::vector<Source>& sources() const { return sources_; }
    // Returns the index of the selected source.
    int current() const { return current_; }
    // Sets the labs and connections that are open. If the selected one has closed, the classroom becomes
    // empty. `front` is the lab of the current tab, or null.
    void setLabs(const std::vector<OpenLab*>& labs, const std::vector<Remote>& remotes = {},
                 OpenLab* front = nullptr);
    // Shows a source. Choosing the simulated ensemble starts a new simulation, which opens asynchronously.
    void choose(int index);
    // Shows this lab, if it is one of the sources.
    void choose(const OpenLab& lab);
    // Returns the lab that is shown, or null if another source is.
    OpenLab* lab() const { return ensemble_ ? sources_[std::size_t(current_)].lab.data() : nullptr; }

    // The size of a simulation without a lesson. Setting it starts a new simulation.
    int voters() const { return voters_; }
    int observers() const { return observers_; }
    void setSize(int voters, int observers);

    // Opens a simulation for the lesson and plays it from step `from`. `place` labels it ("Lesson 2 of 32").
    void teach(const zk::lesson::Lesson& lesson, const QString& place, std::size_t from = 0);
    // Opens new servers and plays an attempt at the current lesson's exercise on them. Real servers run in
    // this process, and keep their data in memory. If they cannot be opened, emits actionRefused().
    enum class Servers { Simulated, Real };
    void attempt(zk::lesson::Lesson attempt, Servers servers);
    Servers attemptServers() const {
        return ensemble_ && ensemble_->isLive() ? Servers::Real : Servers::Simulated;
    }
    // Starts the first built-in lesson whose name is not in `finished`, or the very first if all are.
    void teachFirst(const QStringList& finished = {});
    // Shows a recording. It replaces the previous recording in the list of sources.
    void replay(const zk::recording::Recorded& recorded, const QString& name);

    // A view calls these when it appears and disappears. Unless the user has chosen something other than a
    // lab, the first view shows the lab of the current tab, or any lab, or else a simulation. While there is
    // no view, playback is paused.
    void addViewer();
    void removeViewer();

    // Returns the ensemble that is shown, or null if there is none.
    ClassroomEnsemble* ensemble() const { return ensemble_.get(); }
    // Returns the last opened recording if another source is shown, or null. It may have unsaved notes.
    ClassroomEnsemble* hiddenRecording() const { return hiddenRecording_.get(); }
    // Returns the lesson that is being played, or null if there is none.
    LessonPlayback* lesson() const { return lesson_.get(); }
    const QString& lessonLabel() const { return lessonLabel_; }
    Problem problem() const { return problem_; }
    // Returns the error that caused Problem::Refused.
    const zk::Sentence& refusal() const { return refusal_; }

  Q_SIGNALS:
    void sourcesChanged();
    void currentChanged();
    // These two are emitted while the previous ensemble or lesson still exists, so that views can detach.
    void ensembleChanged();
    void lessonChanged();
    // The ensemble refused an action.
    void actionRefused(const QString& message);

  private:
    using Opened = zk::ensemble::Stage::Opened;

    void select(int index);
    void simulate();
    void open(const zk::ensemble::SimulationOptions& options, ClassroomEnsemble::TimeSource time,
              const std::function<void(const Opened& opened)>& begin);
    void showOwned(const Opened& opened, ClassroomEnsemble::TimeSource time);
    std::shared_ptr<ClassroomEnsemble> record(OpenLab& lab, const std::vector<Source>& before);
    void watch(Source& source);
    void chooseFirstLab();
    void setLesson(std::unique_ptr<LessonPlayback> lesson, const QString& place);
    void setEnsemble(std::shared_ptr<ClassroomEnsemble> ensemble,
                     std::unique_ptr<LiveEnsemble> owned = nullptr);
    void clear(Problem problem);
    void updateOnScreen();

    zk::ensemble::Stage& stage_;
    zk::health::MonitorService* const monitors_;
    std::vector<Source> sources_{Source{}};
    int current_ = 0;
    int voters_ = 5, observers_ = 0;
    std::unique_ptr<LiveEnsemble> owned_; // This is null unless the model has opened the ensemble.
    std::shared_ptr<ClassroomEnsemble> ensemble_;
    std::shared_ptr<ClassroomEnsemble> hiddenRecording_;
    std::unique_ptr<LessonPlayback> lesson_; // Refers to ensemble_.
    QString lessonLabel_;
    Problem problem_ = Problem::None;
    zk::Sentence refusal_;
    int requests_ = 0; // Counts source changes, to drop a simulation that finishes opening after a later one.
    int viewers_ = 0;
    QPointer<OpenLab> front_;
    bool frontIsNew_ = false; // True if the user has changed tabs since the classroom was last shown.
    bool prefersLab_ = true;  // False while the user's latest choice is not a lab.
};

} // namespace viv
