// ClassroomPage contains the slide with the bars around it, and the timeline of messages. It shows a
// simulated ensemble with or without a lesson, an open lab or connection, or a recording.
#pragma once

#include "ui/classroom/models/classroom_model.h"
#include "ui/window/views/workspace.h"

#include <QPointer>
#include <QWidget>

#include <functional>
#include <optional>
#include <vector>

class QAction;
class QComboBox;
class QLabel;
class QSpinBox;
class QSplitter;
class QStackedWidget;

namespace viv {

class TimelineComparison;
class ExerciseBar;
class FaultBar;
class TimelineView;
class LessonMenu;
class ConnectionTabs;
class LessonBar;
class OpenLab;
class Presenter;
class PresenterBar;
class Question;
class SuccessMessage;
class RecordingMenu;
class EnsembleActions;
class DiagramView;
class TimeBar;
class ViewBar;
class ZxidChart;

class ClassroomPage : public QWidget, public Workspace {
    Q_OBJECT

  public:
    // The model must outlive the widget.
    explicit ClassroomPage(ClassroomModel& model, QWidget* parent = nullptr);
    ~ClassroomPage() override;

    QWidget& content() override { return *this; }
    bool usesCurrentConnection() const override { return false; }
    // While a remote ensemble is shown, displays the banner with the problems of its connection.
    void showProblemsOf(ConnectionTabs& tabs);
    ClassroomModel& model() { return model_; }
    // Copies the position in the list of lessons from the classroom page of a previous window.
    void takeOver(const ClassroomPage& former);
    // Sets the labs whose active faults are listed in presentation mode, which covers the window's own list.
    void setLabs(const std::vector<OpenLab*>& labs);
    // Returns the ensemble that is shown, or null if there is none.
    ClassroomEnsemble* ensemble() const { return model_.ensemble(); }
    DiagramView& view() { return *view_; }
    // Returns the prompt in which actions on the visible ensemble are confirmed.
    Question& question();
    RecordingMenu& recordingMenu() { return *recordingMenu_; }
    TimelineComparison& comparison() { return *comparison_; }
    // Returns the current lesson, or null if there is none.
    LessonPlayback* lesson() const { return model_.lesson(); }

    // If a lesson is open, replaces it with this lab, after a confirmation if that would discard an
    // experiment or notes. A hidden page does so when it appears, unless something else has been chosen by
    // then.
    void leaveLessonFor(OpenLab* lab);
    // Shows a lab and replays its election at this time, or else its last one. The page must be visible.
    void replayElection(const OpenLab& lab, std::optional<Instant> during = {});
    // Returns true if the user sees this page, in the window or as a presentation.
    bool isOnScreen() const { return viewing_; }

  Q_SIGNALS:
    void noticeRequested(const QString& sentence);
    // Emitted when the page appears or disappears, or shows another ensemble.
    void shownChanged();

  protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

  private:
    QWidget* makeHead();
    LessonMenu* makeLessonMenu(QWidget* head);
    RecordingMenu* makeRecordingMenu();
    QWidget* makePresentButton(QWidget* head);
    QWidget* makeFaultArea();
    void makePresenter();
    void makeLessonBar();
    void makeExerciseBar();
    bool showsAttempt() const { return lesson() != nullptr && lesson()->isAttempt(); }
    QString lessonTitle() const;
    void offerActions();
    QWidget* makeWorkArea();
    QWidget* makeFilters();
    void fillMoreMenu();
    void addShortcuts();
    void followModel();
    void showSources();
    void showCurrent();
    void showEnsemble();
    void showLesson();
    void replaceEnsemble(const std::function<void()>& replace);
    void arrange();
    void shareHeight(bool hasLowerPart);
    bool hasUndrawnFaults() const;
    void showMessages(bool shown);
    void takeFocus();
    void setViewing(bool viewing);
    void present(ClassroomEnsemble* ensemble);
    void showChartOf(ClassroomEnsemble* shown);
    void showLabChart(OpenLab& lab, ClassroomEnsemble& shown);
    void compare(const zk::recording::Recorded& other, const QString& name);
    void step(bool forwards);
    void leaveLesson();

    ClassroomModel& model_;
    QWidget* bannerArea_; // Presentation mode hides this area, because the banner shows addresses.
    QPointer<QWidget> banner_;
    QWidget* head_;
    QComboBox* which_;
    QSpinBox *voters_, *observers_;
    QStackedWidget* place_; // Shows the views, or the reason why there is no ensemble.
    QLabel* empty_;
    LessonMenu* lessons_;
    LessonBar* lessonBar_ = nullptr;
    ExerciseBar* exerciseBar_ = nullptr;
    DiagramView* view_;
    EnsembleActions* actions_;
    RecordingMenu* recordingMenu_;
    Presenter* presenter_;
    PresenterBar* presenterBar_;
    QSplitter* work_;
    int sharedHeight_ = 0; // The height of the window when `work_` was last divided.
    std::vector<QPointer<OpenLab>> labs_;
    QPointer<OpenLab> requestedLab_; // The lab that replaces the lesson when the page appears.
    ViewBar* viewBar_;
    QWidget* messages_; // Contains the timeline with its filters, and the comparison.
    QAction* showMessages_ = nullptr;
    TimelineView* timeline_;
    TimelineComparison* comparison_;
    TimeBar* time_;
    ZxidChart* chart_;
    std::unique_ptr<QObject> chartLink_; // Owns the connections from the ensemble to the chart.
    QWidget* faultArea_; // Only presentation mode shows this area. An empty bar in it hides itself.
    FaultBar* faults_;
    SuccessMessage* done_;
    std::optional<bool> wantsMessages_; // This is empty until the user shows or hides the timeline.
    bool presenting_ = false;
    bool viewing_ = false; // The model counts this widget as a viewer.
};

} // namespace viv
