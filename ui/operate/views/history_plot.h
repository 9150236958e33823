// HistoryPlot draws one metric of a History, with a line for each member and a band for each election. The
// pointer and the arrow keys select a time, for which the plot shows the members' values. Plots of
// zxids, lags and writes also have a lane with each member's states. Labs and the classroom use it too.
#pragma once

#include <QtCharts/QChartView>

#include "health/chart.h"
#include "ui/common/models/theme.h"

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

    explicit HistoryPlot(QWidget* parent = nullptr);

    // `keys` has one entry for each member of the history.
    void display(std::shared_ptr<const zk::health::MetricHistory> history,
                 std::vector<zk::health::ChartKey> keys, zk::health::Metric shown);
    // Shows the values of the period that starts at this time, or hides them.
    void select(std::optional<zk::WallTime> time);
    // Pass false for an exported chart. The right end of its time axis is not labelled "now".
    void setLive(bool live) { live_ = live; }
    // If `activatable` is true, the user can activate the elections whose exact times are known.
    void setElectionsActivatable(bool activatable);
    // Outlines the election that contains this time, or removes the outline.
    void highlightElection(std::optional<zk::Instant> during);

    QSize sizeHint() const override { return {320, 150}; }
    QSize minimumSizeHint() const override { return {160, 110}; }

  Q_SIGNALS:
    // Emitted when the user selects a time or clears the selection.
    void selectionRequested(std::optional<zk::WallTime> time);
    // Emitted when the user activates an election, with a time at which the servers were voting.
    void electionActivated(zk::Instant during);

  protected:
    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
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

    QFont labelFont() const;
    void layOut();
    void fillSeries();
    void recolour();
    void selectAtPointer();
    QPen penOf(const zk::health::ChartRun& run) const;
    QString laneName(std::size_t member) const;
    QString laneText(zk::trace::ServerState state) const;
    QString endText(const zk::health::ChartEnd& end) const;
    QPointF positionOf(const zk::health::ChartPoint& point, std::size_t member) const;
    QPointF positionAt(std::size_t member, zk::WallTime time) const;
    double yOf(double value) const;
    double xOf(zk::WallTime time) const;
    QString selectedTimeText() const;
    std::vector<Reading> readings() const;
    void drawTimeAxis(QPainter& painter) const;
    void drawLanes(QPainter& painter, const Theme& theme) const;
    void drawNotes(QPainter& painter, const Theme& theme) const;
    void drawEnds(QPainter& painter, const Theme& theme) const;
    void drawSelection(QPainter& painter, const Theme& theme) const;

    QValueAxis *timeAxis_, *valueAxis_;
    std::vector<QLineSeries*> series_; // Series n shows run n of `lines_`.
    std::shared_ptr<const zk::health::MetricHistory> history_;
    std::vector<zk::health::ChartKey> keys_;
    zk::health::Metric metric_{};
    zk::health::Chart lines_;           // The chart's runs are sorted, longest first.
    std::vector<std::int64_t> periods_; // The sorted times at which any member has a point.
    std::optional<zk::WallTime> selected_;
    std::optional<double> pointerX_; // Set while the pointer determines the selection.
    std::vector<std::vector<zk::health::StatePhase>> lanes_; // Has one lane per member, or is empty.
    std::vector<zk::health::HistoryNote> notes_;
    std::vector<zk::health::ChartEnd> ends_;
    QRectF area_, laneArea_; // The lines are drawn in area_, and the lanes below them in laneArea_.
    std::optional<zk::Instant> highlighted_;
    bool live_ = true, activatable_ = false;
};

} // namespace viv
