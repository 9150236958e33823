// DiagramView is the interactive view of the classroom's diagram. A click or the arrow keys select a server,
// and the context menu lists the actions on it. Dragging across links cuts or restores them. A click on an
// answer chooses it. The zxid chart is a child widget that takes the place of the panel.
#pragma once

#include "ui/lessons/models/lesson_playback.h"
#include "ui/slides/models/slide.h"
#include "ui/slides/views/painted_widget.h"

#include <QLineF>
#include <QPixmap>
#include <QPointer>
#include <QTimer>

class QPushButton;

namespace viv {

class ZxidChart;

class DiagramView : public PaintedWidget {
    Q_OBJECT

  public:
    explicit DiagramView(QWidget* parent = nullptr);
    // Shows an ensemble. Null clears the view.
    void show(ClassroomEnsemble* ensemble);
    // Sets the lesson that runs on the ensemble, or null. A lesson starts without a selected server.
    void follow(LessonPlayback* lesson);
    ClassroomEnsemble* ensemble() const { return ensemble_; }
    LessonPlayback* lesson() const { return lesson_; }
    // Returns true if there is a lesson and it is not suspended.
    bool followsLesson() const { return lesson_ && !lesson_->isSuspended(); }

    // Returns the ID of the selected server, or nothing if no server is selected or its ID is unknown.
    std::optional<Sid> chosen() const;
    // Returns true if this server is selected.
    bool isChosen(ServerKey key) const { return chosen_ == key; }
    // Selects a server, or clears the selection.
    void choose(std::optional<ServerKey> key);
    // Selects the next server if `step` is 1, or the previous one if it is -1.
    void chooseNext(int step);

    View view() const { return view_; }
    // Returns false for View::Clients outside a lesson, because only lessons have named clients, and for
    // View::Overview in a lesson that does not use it or with too many servers. Outside lessons and
    // presentations, TimelineView replaces View::Timeline.
    bool offers(View view) const;
    // Switches the view. In a lesson, the next step selects its own view again.
    void setView(View view);
    void showNextView();

    // The owner provides the chart's data. A live ensemble opens on the chart.
    ZxidChart& chart() const { return *chart_; }
    // Returns false during a step of a replay, whose panel must match its caption.
    bool offersChart() const;
    bool showsChart() const { return showsChart_; }
    void showChart(bool shown);

    // While `presenting` is true, the slide has the text size of a projector, and includes the user's notes.
    void setPresenting(bool presenting);
    // Limits the diagram to the top of the view, so that the rest can be taken away without changing it.
    void setHeightLimit(int pixels);
    // Lays out the frame again, and repaints if it has changed.
    void refresh();
    const Frame& frame() const { return frame_; }
    // Converts a point of the frame to widget coordinates.
    QPoint toWidget(QPointF point) const { return (point * scale_).toPoint(); }

    struct Status {
        QString ensemble{};    // See statusOf().
        QString explanation{}; // See statusExplanation().
        QString playback{};    // The time source and the speed, which a lesson omits, or skipped time.
        QString replay{};      // What is shown instead of a live ensemble's present, or an empty string.
        bool operator==(const Status&) const = default;
    };
    const Status& status() const { return status_; }

    QSize sizeHint() const override { return {640, 460}; }
    QSize minimumSizeHint() const override { return {320, 120}; }

  Q_SIGNALS:
    void choiceChanged();
    void viewChanged();
    void statusChanged();
    void menuRequested(const QPoint& at);
    void messageRequested(std::size_t message); // An index into Recording::messages().

  protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    QString explain(QPointF place) const override;
    QPointF selectionPoint() const override; // The position of the selected server.

  private:
    void followPlayback();
    void followStep();
    bool isMoving() const;
    bool wantsChart() const;
    void display(Frame frame, bool isRescaled);
    void advancePulses();
    void placeChildren();
    void paintWithCache(QPainter& painter, const Theme& theme);
    void replayElection();
    QString playbackText() const;
    QString replayText() const;
    QSizeF diagramArea() const;
    double windowScale() const;
    Frame layOut(const DiagramInput& input);
    const FrameItem* itemAt(QPointF position) const { return frame_.itemAt(position / scale_); }
    void announceCaption(const DiagramInput& input);
    void chooseAnswer(std::size_t answer);
    void cutAcross(const QLineF& line);

    QPointer<ClassroomEnsemble> ensemble_;
    QPointer<LessonPlayback> lesson_;
    bool presenting_ = false;
    std::optional<ServerKey> chosen_;
    bool isChosenByUser_ = false; // A presentation does not mark the server that is selected by default.
    View view_ = View::Votes;
    std::optional<View> chosenView_;  // Overrides the view of the lesson's step.
    std::size_t step_ = 0;            // The step to which chosenView_ applies.
    QStringList announced_;           // The parts of the caption that have been announced.
    std::optional<QLineF> stroke_;    // The line that the user is dragging, in widget coordinates.
    std::optional<bool> chartChoice_; // This is empty until the user chooses a view.
    bool showsChart_ = false;
    ZxidChart* chart_;
    QPushButton* replay_;
    QTimer clock_;  // Advances the ages of a live ensemble while its recording does not grow.
    QTimer pulses_; // Moves the pulses of the frame.
    Frame frame_;
    QPixmap withoutPulses_; // The rest of a live ensemble's frame. It is null if it must be painted again.
    int heightLimit_ = QWIDGETSIZE_MAX;
    double scale_ = 1; // The number of pixels in a unit of the frame.
    Status status_;
    // The state for which the frame was laid out.
    ElectionScene scene_;
    std::size_t events_ = 0;
    bool moving_ = false;
};

} // namespace viv
