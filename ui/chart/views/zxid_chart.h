// ZxidChart shows the progress, lag or commit rate of an ensemble's servers in a HistoryPlot, with buttons to
// choose the metric and the time range, to pause it, and to present it on the full screen. In a low widget,
// one menu replaces the buttons. The plot scales with the widget's font. It does no work while it is hidden.
// GUI thread only.
#pragma once

#include <QPointer>
#include <QTimer>
#include <QWidget>

#include "health/chart.h"
#include "ui/chart/models/chart_range.h"
#include "ui/labs/models/open_lab.h"
#include "ui/monitoring/models/ensemble_health.h"

class QButtonGroup;
class QComboBox;
class QLabel;
class QPushButton;
class QToolButton;

namespace viv {

class HistoryPlot;

// Works like health::chartKeys(), but names the members without an ID and a port by their hosts, and gives
// them colours that no ID has.
std::vector<zk::health::ChartKey> chartKeysOf(const zk::health::MetricHistory& history,
                                              const std::vector<zk::health::Member>& members = {});

class ZxidChart : public QWidget {
    Q_OBJECT

  public:
    explicit ZxidChart(QWidget* parent = nullptr);

    // Shows `lab` or, if that is null, the polls of `health`. Both may be null. Showing another
    // ensemble ends a pause.
    void follow(OpenLab* lab, EnsembleHealth* health);
    // Shows the history that `source` returns for the selected range. Call invalidate() when that changes.
    // A member without an ID and a port is named by its host.
    void setSource(std::function<zk::health::MetricHistory(std::chrono::seconds)> source);
    // Reloads the chart soon. Frequent calls are combined.
    void invalidate();
    HistoryPlot& plot() const { return *plot_; }
    // These return the metric and the time range that the user has selected.
    zk::health::Metric selectedMetric() const;
    const ChartRange& range() const { return range_; }
    // If `activatable` is true, the chart offers to replay each election. The default is false.
    void setElectionsActivatable(bool activatable);
    // Makes this chart the panel of a slide: it has short labels, and a menu instead of the buttons.
    void makeCompact();
    // Freezes the chart, so that it can be zoomed and scrolled, or returns to the present.
    void setPaused(bool paused);
    // Shows the plot alone on the full screen with large text, or returns it to this widget.
    void setPresented(bool presented);

  Q_SIGNALS:
    // Emitted when the user clicks an election's band or label, or presses Enter on it. `during` is a time at
    // which the servers were voting, on the clock of the events.
    void electionActivated(zk::Instant during);

  protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void makeTools();
    void addRanges();
    void addCommands();
    void makeCorner();
    void fitControls();

    void zoom(bool in, double anchor);
    void onSampled();
    void reload();
    void display(zk::health::MetricHistory history);

    QPointer<OpenLab> lab_;
    QPointer<EnsembleHealth> health_;
    std::function<zk::health::MetricHistory(std::chrono::seconds)> source_;
    ChartRange range_;
    // These two keep the data of a paused chart: that of a lab, or that of `source_` for increasing ranges.
    std::optional<zk::health::ZxidRecorder> pausedLab_;
    std::vector<zk::health::MetricHistory> pausedSource_;
    QWidget *tools_, *canvas_,
        *corner_; // The canvas has the plot and the corner. It is a window while presented.
    HistoryPlot* plot_;
    QButtonGroup* metrics_; // The ID of each button is its Metric.
    QComboBox* ranges_;
    QLabel* idle_;
    QPushButton* load_;
    QToolButton *pause_, *menu_, *leave_;
    QTimer pace_;
    bool isCompact_ = false;
    zk::Instant reloaded_;
};

} // namespace viv
