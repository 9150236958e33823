// TimelineView shows the latest messages up to the playback position, in the sequence diagram that slides
// also use. The wheel and the arrow keys move by one message, and plus and minus change how many messages
// are shown. A double click or Enter opens the details of a message.
#pragma once

#include "ui/diagram/models/diagram.h"
#include "ui/replay/models/classroom_ensemble.h"
#include "ui/slides/views/painted_widget.h"

#include <QPointer>

class QMenu;

namespace viv {

class TimelineView : public PaintedWidget {
    Q_OBJECT

  public:
    explicit TimelineView(QWidget* parent = nullptr);
    // Shows an ensemble. Null clears the view.
    void show(ClassroomEnsemble* ensemble);

    const TimelineFilter& filter() const { return filter_; }
    void setFilter(const TimelineFilter& filter);
    void setShown(MessageCategory category, bool shown);
    // Fills the menu with a checkable item that shows or hides each server.
    void listServers(QMenu& menu);

    // Opens the details of a message, given its index into Recording::messages().
    void open(std::size_t message);
    // Lays out what the view shows now.
    Frame frame() const;

    QSize sizeHint() const override { return QSize(900, 240) * zoom(); }
    QSize minimumSizeHint() const override { return QSize(320, 120) * zoom(); }

  Q_SIGNALS:
    void filterChanged(const viv::TimelineFilter& filter);

  protected:
    void paintEvent(QPaintEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    QString explain(QPointF place) const override;

  private:
    FrameItem itemAt(QPointF position) const;
    void changeRange(bool narrower);
    void openLastReceived();

    QPointer<ClassroomEnsemble> ensemble_;
    TimelineFilter filter_;
    int wheelAngle_ = 0; // The rotation that has not made a whole step yet, in eighths of a degree.
};

} // namespace viv
