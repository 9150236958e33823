// ExportedChart draws the zxid chart into the frames of an export. It lays the chart out with a hidden
// HistoryPlot, and converts the result to shapes, so every export format can show it. GUI thread only.
#pragma once

#include "ui/chart/views/history_plot.h"
#include "ui/diagram/models/diagram.h"
#include "ui/replay/models/recorded_zxids.h"

#include <chrono>
#include <optional>

namespace viv {

class ZxidChart;

class ExportedChart {
  public:
    // Copies the data, the metric and the time range of the window's chart.
    explicit ExportedChart(const ZxidChart& shown);

    // Draws the data that the window showed. If the frame has no place for the chart, it remains unchanged.
    void addTo(Frame& frame);
    // Draws the input's recording up to its moment instead. Every call must pass the same, unchanged
    // recording.
    void addTo(Frame& frame, const DiagramInput& input);

  private:
    HistoryPlot plot_;
    std::shared_ptr<const zk::health::MetricHistory> history_;
    const zk::health::Metric metric_;
    const std::chrono::seconds range_;
    std::optional<RecordedZxids> recorded_;
};

} // namespace viv
