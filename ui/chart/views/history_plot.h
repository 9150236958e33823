// HistoryPlot draws one metric of a History, with a line for each member and a band for each election. The
// pointer and the arrow keys select a time, for which the plot shows the members' values. Plots of
// zxids, lags and writes also have a lane with each member's states, and there members with equal
// values share one line, which has their leader's colour. Labs and the classroom use it too. Text and lines
// scale with the widget's font.
#pragma once

#include <QDeadlineTimer>
#include <QtCharts/QChartView>

#include "ui/chart/views/history_plot_layout.h"

class QLineSeries;
class QValueAxis;

namespace viv {

// Returns the pen of a member's line.
QPen historyPen(const zk::health::ChartKey& key, const Theme& theme);
// Returns the colour of an election's band.
QColor historyElectionColour(const Theme& theme);

class HistoryPlot : public QChartView {
    Q_OBJECT

  public:
    // A series of Qt Charts cannot have gaps, and each one is expensive. If the lines have more parts than
    // this, the shortest parts are painted directly.
    static constexpr std::size_t kMaxSeries = 32;

    struct Line {
        QPolygonF points;
        QPen pen;
    };

    explicit HistoryPlot(QWidget* parent = nullptr);

    // `keys` has one entry for each member of the history.
    void display(std::shared_ptr<const zk::health::MetricHistory> history,
                 std::vector<zk::health::ChartKey> keys, zk::health::Metric shown);
    // Shows only the lanes of the members' phases, without a metric.
    void displayStates(std::shared_ptr<const zk::health::MetricHistory> history);
    // Shows the values of the period that starts at this time, or hides them.
    void select(std::optional<zk::WallTime> time);
    // Pass false for an exported chart. The right end of its time axis is not labelled "now".
    void setLive(bool live) { data_.live = live; }
    // If `activatable` is true, the user can activate the elections whose exact times are known.
    void setElectionsActivatable(bool activatable);
    // If `navigable` is true, the plot emits the three signals that change its time range.
    void setNavigable(bool navigable) { navigable_ = navigable; }
    // Marks the next displayed history as paused at this time, from which its time axis then counts back.
    void setPausedAt(std::optional<zk::WallTime> time) { data_.pausedAt = time; }
    // Shortens the labels around the lines, for a plot with large text. Call this before display().
    void setCompact(bool compact) { data_.compact = compact; }
    // Keeps an area in the bottom right corner free, and a right margin of at least its width.
    void reserveCorner(QSize size);

    // Returns the displayed history, which is null before the first display().
    const std::shared_ptr<const zk::health::MetricHistory>& history() const { return data_.history; }
    // These two return what the plot draws, apart from the selection.
    const HistoryPlotLayout::Marks& marks() const { return layout_.marks(); }
    const std::vector<Line>& lines() const { return drawn_; }
    // Returns true if the plot has an election to click, and the pointer has moved over the plot in the last
    // two seconds. A new history would then move the election away from the pointer.
    bool isBeingAimedAt() const;

    QSize sizeHint() const override { return {320, 150}; }
    QSize minimumSizeHint() const override { return {160, 110}; }

  Q_SIGNALS:
    // Emitted when the user selects a time or clears the selection.
    void selectionRequested(std::optional<zk::WallTime> time);
    // Emitted when the user activates an election, with a time at which the servers were voting.
    void electionActivated(zk::Instant during);
    void pauseRequested();
    // `anchor` is the position that should stay in place, from 0 at the left end of the time axis to 1.
    void zoomRequested(bool in, double anchor);
    // `share` is a part of the displayed time range. A negative one scrolls into the past.
    void scrollRequested(double share);

  protected:
    bool event(QEvent* event) override;
    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    void drawBackground(QPainter* painter, const QRectF& exposed) override;
    void drawForeground(QPainter* painter, const QRectF& exposed) override;

  private:
    // One member's line in the box of selected values.
    struct Reading {
        std::size_t member;
        QString name, value;
    };

    // The state of the left mouse button while it is down.
    struct Press {
        double x = 0;
        zk::Instant election = zk::kNever; // Releasing the button activates this election.
        bool dragged = false;
    };

    QFont labelFont() const;
    void layOut();
    void fillSeries();
    QPen penOf(const zk::health::ChartRun& run) const;
    const zk::health::HistoryNote* selectedNote() const;
    QString selectedTimeText() const;
    std::vector<Reading> readings() const;
    void drawSelection(QPainter& painter, const Theme& theme) const;

    const zk::health::HistoryNote* electionAt(QPointF position) const;
    const zk::health::HistoryNote* currentElection() const;
    void selectElection(bool later);
    void selectAtPointer();
    bool navigate(const QKeyEvent& event);

    HistoryPlotData data_;
    HistoryPlotLayout layout_{data_};
    QValueAxis *timeAxis_, *valueAxis_;
    std::vector<QLineSeries*> series_; // Series n shows line n of `drawn_`.
    zk::health::Metric metric_{};
    std::vector<zk::health::ChartRun> runs_; // The runs of `data_.lines` after sharing, longest first.
    std::vector<Line> drawn_;                // Line n shows run n.
    std::vector<std::int64_t> periods_;      // The sorted times at which any member has a point.
    std::optional<zk::WallTime> selected_;
    std::optional<Press> press_;
    int wheel_ = 0;                  // The rotation since the last zoom step, in eighths of a degree.
    std::optional<QPointF> pointer_; // Set while the pointer determines the selection.
    QDeadlineTimer aiming_;
    bool navigable_ = false;
};

} // namespace viv
