// ZxidChart shows the progress, lag or commit rate of an ensemble's servers in a HistoryPlot, with buttons to
// choose the metric and the time range. It does no work while it is hidden. GUI thread only.
#pragma once

#include <QPointer>
#include <QTimer>
#include <QWidget>

#include "ui/labs/models/open_lab.h"
#include "ui/operate/models/ensemble_health.h"

class QButtonGroup;
class QComboBox;
class QLabel;
class QPushButton;

namespace viv {

class HistoryPlot;

class ZxidChart : public QWidget {
    Q_OBJECT

  public:
    explicit ZxidChart(QWidget* parent = nullptr);

    // Shows `lab` or, if that is null, the polls of `health`. Both may be null.
    void follow(OpenLab* lab, EnsembleHealth* health);
    // Shows the history that `source` returns for the selected range. Call invalidate() when that changes.
    void setSource(std::function<zk::health::MetricHistory(std::chrono::seconds)> source);
    // Reloads the chart soon. Frequent calls are combined.
    void invalidate();
    HistoryPlot& plot() const { return *plot_; }
    // If `activatable` is true, the chart offers to replay each election. The default is false.
    void setElectionsActivatable(bool activatable);
    // Outlines the election that contains this time, or removes the outline.
    void highlightElection(std::optional<zk::Instant> during);

  Q_SIGNALS:
    // Emitted when the user clicks an election's band or label, or presses Enter on it. `during` is a time at
    // which the servers were voting, on the clock of the events.
    void electionActivated(zk::Instant during);

  protected:
    void showEvent(QShowEvent* event) override;

  private:
    QWidget* makeTools();
    std::chrono::seconds range() const;
    void onSampled();
    void reload();
    void display(zk::health::MetricHistory history);

    QPointer<OpenLab> lab_;
    QPointer<EnsembleHealth> health_;
    std::function<zk::health::MetricHistory(std::chrono::seconds)> source_;
    HistoryPlot* plot_;
    QButtonGroup* metrics_; // The ID of each button is its Metric.
    QComboBox* ranges_;
    QLabel* idle_;
    QPushButton* load_;
    QTimer pace_;
    zk::Instant reloaded_;
};

} // namespace viv
