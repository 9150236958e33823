// TimelineView is the classroom's timeline, a space-time diagram. Each server is a line in the colours of its
// states, and messages are arrows between the lines. A square marks a write to the log. Hovering over a
// message highlights its cause and its effects. A double click or Enter opens its details. Idle periods are
// compressed. Only the visible range is processed, so long recordings stay fast.
#pragma once

#include "ui/classroom/models/classroom_ensemble.h"
#include "ui/classroom/models/protocol_text.h"
#include "ui/classroom/views/painted_widget.h"

#include <QPixmap>
#include <QPointer>

#include <functional>
#include <set>

class QMenu;

namespace viv {

class TimelineView : public PaintedWidget {
    Q_OBJECT

  public:
    explicit TimelineView(QWidget* parent = nullptr);
    void show(ClassroomEnsemble* ensemble);
    void setShown(MessageCategory category, bool shown);
    // Sets the visible range, in units of the recording's axis.
    void setVisibleRange(double left, double span);
    // Scrolls to the playback position if it is out of view. This happens automatically during playback,
    // unless it is turned off with setFollowsPlayback().
    void showPlaybackPosition();
    void setFollowsPlayback(bool follows) { followsPlayback_ = follows; }
    void setShown(Sid server, bool shown);
    bool isShown(Sid server) const { return !hiddenServers_.contains(server); }
    // Fills the menu with a checkable item that shows or hides each server.
    void listServers(QMenu& menu);
    // Opens the details of a message.
    void open(std::size_t message);
    QSize sizeHint() const override { return QSize(900, 240) * zoom(); }
    QSize minimumSizeHint() const override { return QSize(320, 120) * zoom(); }

  Q_SIGNALS:
    void visibleRangeChanged(double left, double span);
    void serverChosen(zk::Sid server, bool shown); // An item from listServers() was toggled.

  protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    QString explain(QPointF place) const override;

  private:
    using Message = Recording::Message;
    static constexpr std::size_t kManyLines = 1200;   // Above this count, details are omitted for speed.
    static constexpr double kMargin = 16, kAxis = 22; // The side margins, and the height of the time labels.

    double xOf(Instant moment) const { return xOf(moment, plot()); }
    Instant momentAt(double x) const;
    double laneOf(Sid sid) const { return laneOf(sid, plot()); }
    QRectF plot() const;
    void follow();
    std::pair<Instant, Instant> visibleTimes() const;
    std::set<Sid> everyServer() const;
    void invalidate();
    // Calls `use` for each visible message.
    void forEachVisibleMessage(const std::function<void(const Message&)>& use) const;
    // Calls `use` for each visible event that appends to a log, with the position of its mark.
    void forEachLogged(const std::function<void(const zk::trace::Event&, QPointF)>& use) const;
    QString explainLogged(QPointF place) const;
    double xOf(Instant moment, const QRectF& within) const;
    double laneOf(Sid sid, const QRectF& within) const;
    QLineF lineOf(const Message& message) const;
    std::optional<std::size_t> messageAt(QPointF point) const;
    std::optional<std::size_t> lastArrived() const; // Ignores messages after the playback position.

    void draw();
    void drawTime(QPainter& painter);
    void drawIdlePeriods(QPainter& painter) const;
    void drawLanes(QPainter& painter) const;
    void drawMessages(QPainter& painter) const;
    void drawLabels(QPainter& painter) const;
    void drawLogged(QPainter& painter) const;
    void drawEpochs(QPainter& painter) const;
    void drawCuts(QPainter& painter) const;
    void drawMoment(QPainter& painter) const;
    void drawNames(QPainter& painter) const;
    void drawCauses(QPainter& painter, std::size_t message) const;
    void drawMessageDetails(QPainter& painter, const Message& message) const;

    QPointer<ClassroomEnsemble> ensemble_;
    std::vector<Sid> lanes_;
    std::set<MessageCategory> hidden_;
    std::set<Sid> hiddenServers_;                   // The hidden servers.
    double left_ = 0, span_ = 0;                    // The visible range on the recording's axis.
    QPixmap drawn_;                                 // A cache of the static part of the diagram.
    std::vector<std::pair<double, QString>> times_; // The position and text of each time label.
    std::optional<std::size_t> hovered_;            // The message under the pointer.
    bool followsPlayback_ = true;
};

} // namespace viv
