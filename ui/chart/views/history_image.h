// Draws the charts of a History as an image for export. GUI thread only.
#pragma once

#include <QImage>

#include "health/chart.h"

namespace viv {

// Returns an image in the current theme with the title, the time range, a legend and one chart per metric.
// `keys` has one entry for each member of the history.
QImage historyImage(const QString& title, const std::shared_ptr<const zk::health::MetricHistory>& history,
                    const std::vector<zk::health::ChartKey>& keys,
                    const std::vector<zk::health::Metric>& metrics);

} // namespace viv
