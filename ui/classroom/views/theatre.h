// Theatre is the classroom page. It contains the ensemble view, the votes, the timeline and the playback
// controls. It shows a simulated ensemble with or without a lesson, an open lab or connection, or a
// recording.
#pragma once

#include "ui/classroom/models/classroom_model.h"

#include <QWidget>

class QComboBox;
class QLabel;
class QSpinBox;
class QStackedWidget;

namespace viv {

class Comparison;
class HappenedView;
class LessonMenu;
class LessonPanel;
class Presenter;
class QuietMessage;
class RecordMenu;
class StageActs;
class StageView;
class TimeBar;
class VotePanel;
class ZnodePanel;

class Theatre : public QWidget {
    Q_OBJECT

  public:
    // The model must outlive the widget.
    explicit Theatre(ClassroomModel& model, QWidget* parent = nullptr);
    ~Theatre() override;

    ClassroomModel& model() { return model_; }
    // Copies the position in the list of lessons from the classroom page of a previous window.
    void takeOver(const Theatre& former);
    // Returns the ensemble that is shown, or null if there is none.
    StagedEnsemble* staged() const { return model_.staged(); }
    StageView& view() { return *view_; }
    RecordMenu& records() { return *records_; }
    Comparison& comparison() { return *comparison_; }
    // Returns the current lesson, or null if there is none.
    LessonPlay* lesson() const { return model_.lesson(); }

  Q_SIGNALS:
    void said(const QString& sentence);

  protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

  private:
    QWidget* makeHead();
    RecordMenu* makeRecords(QWidget* head);
    QWidget* makePresenter(QWidget* head);
    QWidget* makeFilters();
    QWidget* makeSide();
    void followModel();
    void showSources();
    void showCurrent();
    void showEnsemble();
    void showLesson();
    void setViewing(bool viewing);
    void present(StagedEnsemble* staged);
    void compare(const zk::recording::Recorded& other, const QString& name);
    void step(bool forwards);

    ClassroomModel& model_;
    QComboBox* which_;
    QSpinBox *voters_, *observers_;
    QStackedWidget* place_; // Shows the views, or the reason why there is no ensemble.
    QLabel* empty_;
    LessonMenu* lessons_;
    LessonPanel* panel_;
    StageView* view_;
    StageActs* acts_;
    RecordMenu* records_;
    Presenter* presenter_;
    VotePanel* votes_;
    ZnodePanel* znodes_; // Below the votes.
    HappenedView* happened_;
    Comparison* comparison_; // Below the timeline.
    TimeBar* time_;
    QuietMessage* done_;
    bool viewing_ = false; // True while the model counts this widget as a viewer.
};

} // namespace viv
