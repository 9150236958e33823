// Three charts of an ensemble's stored history, with one line per member and the elections marked.
#pragma once

#include <QWidget>

#include "ui/operate/models/ensemble_health.h"

namespace viv {

class HistoryCharts : public QWidget {
    Q_OBJECT

  public:
    explicit HistoryCharts(EnsembleHealth& health, QWidget* parent = nullptr);

    // Shows the history of this much time up to now, at most a week. The default is one hour.
    void setRange(std::chrono::seconds range);
    // Each of these asks for a file name and saves what the charts show. saveReport() writes one HTML file
    // that also has the findings, members and events.
    void exportImage();
    void exportCsv();
    void saveReport();

  Q_SIGNALS:
    void saved(const QString& message);
    void failed(const QString& message);
};

} // namespace viv
