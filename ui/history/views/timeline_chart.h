// TimelineChart draws a WriteTimeline, and lets the user choose a moment in it with the mouse or the
// keyboard. GUI thread only.
#pragma once

#include <QTimer>
#include <QWidget>

#include "ui/history/models/write_timeline.h"

namespace viv {

class TimelineChart : public QWidget {
    Q_OBJECT

  public:
    struct Label {
        QRect place;
        QString text;
        enum class Kind { Moment, Tick, Marker } kind = Kind::Tick;
        std::size_t marker = 0; // The index in WriteTimeline::markers(), if it labels a marker.
    };

    // The timeline must outlive the chart.
    explicit TimelineChart(WriteTimeline& timeline, QWidget* parent = nullptr);

    // Moves the cursor, and the range too if the cursor would be outside it. No signal is emitted.
    void setMoment(zk::Zxid zxid);
    // Zooms around the cursor if it is in the range, and otherwise around the middle.
    void zoom(double factor);
    // Returns the labels that are drawn. They never overlap: the less important ones are left out.
    std::vector<Label> labels() const;
    int xOf(std::int64_t ms) const;

  Q_SIGNALS:
    // Emitted at the end of a drag, or after a pause in the key presses.
    void momentChosen(zk::Zxid zxid);
    // Emitted when the user chooses a burst of deletions. `zxid` is the last zxid before the burst.
    void burstChosen(zk::Zxid zxid, const std::string& path);

  protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;

  private:
    QRect plot() const;
    std::int64_t msAt(int x) const;
    QFont labelFont(bool bold) const;
    QString momentText() const;
    std::optional<int> cursorX() const;
    std::optional<WriteTimeline::Marker> markerAt(QPoint point) const;
    QString toolTipAt(QPoint point) const;
    void choose(const WriteTimeline::Marker& marker);
    void dragTo(int x);
    void paintBars(QPainter& painter) const;
    void paintMarkers(QPainter& painter) const;
    void paintLabels(QPainter& painter) const;

    WriteTimeline& timeline_;
    zk::Zxid moment_;
    std::optional<int> dragX_;
    std::optional<WriteTimeline::Marker> pressedMarker_; // A click chooses this marker, but a drag does not.
    QPoint pressed_;
    QTimer keyPause_;
};

} // namespace viv
