// Three charts of an ensemble's stored history, with one line per member and the elections marked.
#pragma once

#include <QWidget>

#include "ui/monitoring/models/ensemble_health.h"

#include <array>

class QToolButton;

namespace viv {

class HistoryPlot;

class HistoryCharts : public QWidget {
    Q_OBJECT

  public:
    explicit HistoryCharts(EnsembleHealth& health, QWidget* parent = nullptr);

    // Sets how far back the charts reach, up to one week. The default is one hour.
    void setRange(std::chrono::seconds range);
    // Each of these asks for a file name and saves what the charts show. saveReport() writes one HTML file
    // that also has the findings, members and events.
    void exportImage();
    void exportCsv();
    void saveReport();
    // These write to the given file in the background, and then emit saved() or failed(). Only this user can
    // read the file.
    void exportImageTo(const QString& file);
    void exportCsvTo(const QString& file);
    void saveReportTo(const QString& file);

    // Selects the metric of the chart at `position`, which is 0, 1 or 2.
    void setMetric(std::size_t position, zk::health::Metric shown);

  Q_SIGNALS:
    void saved(const QString& message);
    void failed(const QString& message);
    // Emitted when the charts have received new data.
    void loaded();

  protected:
    void showEvent(QShowEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

  private:
    struct Column {
        zk::health::Metric metric{};
        QToolButton* title = nullptr;
        HistoryPlot* plot = nullptr;
    };

    QToolButton* makeTitle(std::size_t position);
    zk::WallTime now() const;
    QString ensembleName() const;
    void query(std::size_t maxPoints, std::function<void(zk::health::MetricHistory)> done);
    void takeReport();
    void reload();
    void display(const Column& column);
    void askForFile(const QString& title, const QString& filter, const QString& suffix,
                    void (HistoryCharts::*save)(const QString&));
    bool canExport(const zk::health::MetricHistory& history);
    // Calls `content` and writes its result, both in the background.
    void write(const QString& file, std::function<QByteArray()> content);

    EnsembleHealth& health_;
    std::array<Column, 3> columns_;
    std::chrono::seconds range_ = std::chrono::hours(1);
    std::shared_ptr<const zk::health::MetricHistory> history_;
    bool loading_ = false, outdated_ = false; // If outdated_ is true, another load follows the current one.
};

} // namespace viv
