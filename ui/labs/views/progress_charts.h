// The charts of the bottom panel: how far each server lags behind the leader, with its state as a band and
// elections as shaded spans, and commits per second. Both draw the Progress that they are told to; they
// replace their points at most ten times a second, and only while somebody sees them.
#pragma once

#include <QtCharts/QChartView>
#include <QtCharts/QLineSeries>
#include <QtCharts/QValueAxis>

#include "ui/common/models/theme.h"
#include "ui/labs/models/progress.h"

#include <map>
#include <set>

namespace viv {

class ProgressChart : public QChartView {
    Q_OBJECT

  public:
    // `emptyText`: what stands there while there is nothing to draw.
    ProgressChart(const QString& accessibleName, const QString& emptyText, QWidget* parent);
    // It outlives what is drawn of it.
    void draw(const Progress& progress);

  protected:
    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void drawForeground(QPainter* painter, const QRectF& rect) override;
    QSize sizeHint() const override { return {480, 200}; }
    // New points into the series; returns the highest y.
    virtual double fill() = 0;
    virtual void colour(const Theme& theme) = 0;

    const Progress& progress() const { return *progress_; }
    double edge() const { return now_ - span_; }
    QLineSeries* addLine();
    // Returns the x coordinate of a moment in an area of the scene that spans the time axis.
    double xOf(double seconds, const QRectF& area) const;
    QRectF plot() const;

    QValueAxis *seconds_, *height_;
    double now_ = 0; // the moment at the right edge: of the points, and of what is painted beside them
    double span_ = Progress::kWindowSeconds;

  private:
    void refresh();
    void recolour();
    void sampled();

    const Progress* progress_ = nullptr;
    const QString emptyText_;
    int skipped_ = 0;
};

class ZxidChart : public ProgressChart {
    Q_OBJECT

  public:
    explicit ZxidChart(QWidget* parent = nullptr);

  protected:
    double fill() override;
    void colour(const Theme& theme) override;
    void drawForeground(QPainter* painter, const QRectF& rect) override;

  private:
    void layOut();
    QRectF bandArea() const;
    void drawLagLabels(QPainter& painter, const Theme& theme) const;
    void drawElections(QPainter& painter, const Theme& theme) const;
    void drawBands(QPainter& painter, const Theme& theme) const;
    void drawKey(QPainter& painter, QPointF at, const std::set<zk::trace::ServerState>& shown,
                 const Theme& theme) const;

    std::map<zk::Sid, QLineSeries*> series_;
    bool sideBySide_ = false; // The bands are beside the plot instead of below it, because the panel is low.
    int textRow_ = 0;         // The height of a line of labels, in pixels.
};

class CommitsChart : public ProgressChart {
    Q_OBJECT

  public:
    explicit CommitsChart(QWidget* parent = nullptr);

  protected:
    double fill() override;
    void colour(const Theme& theme) override;

  private:
    QLineSeries* line_;
};

} // namespace viv
