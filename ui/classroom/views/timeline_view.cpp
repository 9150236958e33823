#include "ui/classroom/views/timeline_view.h"

#include "ui/classroom/views/message_dialog.h"
#include "ui/common/views/style.h"
#include "ui/diagram/models/diagram_panels.h"
#include "ui/diagram/models/frame_painter.h"
#include "ui/slides/models/slide.h"

#include <QAction>
#include <QFontInfo>
#include <QKeyEvent>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QWheelEvent>

#include <algorithm>
#include <cstdlib>
#include <set>
#include <utility>

namespace viv {

namespace {

constexpr std::size_t kMinTimelineMessages = 2, kUsualTimelineMessages = 32, kMaxTimelineMessages = 1024;
constexpr double kLaneViewMargin = 20, kMinTimelineHeight = 220; // These are in the units of a frame.

} // namespace

TimelineView::TimelineView(QWidget* parent)
    : PaintedWidget(parent), filter_{.maxMessages = kUsualTimelineMessages} {
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("Timeline"));
}

void TimelineView::show(ClassroomEnsemble* ensemble) {
    if (ensemble_) ensemble_->playback().disconnect(this);
    ensemble_ = ensemble;
    if (ensemble != nullptr)
        for (const auto signal : {&Playback::moved, &Playback::changed})
            connect(&ensemble->playback(), signal, this, [this] { update(); });
    update();
}

// --- The filter ---

void TimelineView::setFilter(const TimelineFilter& filter) {
    if (std::exchange(filter_, filter) == filter) return;
    update();
    Q_EMIT filterChanged(filter_);
}

void TimelineView::setShown(MessageCategory category, bool shown) {
    TimelineFilter next = filter_;
    if (shown)
        next.hiddenCategories.erase(category);
    else
        next.hiddenCategories.insert(category);
    setFilter(next);
}

// The menu includes the servers that were added or removed during the recording.
void TimelineView::listServers(QMenu& menu) {
    menu.clear();
    if (!ensemble_) return;

    std::set<ServerKey> all;
    for (const auto& [key, server] : ensemble_->scene().servers)
        all.insert(key);
    for (const auto& [key, changes] : ensemble_->recording().changes())
        all.insert(key);

    for (const ServerKey key : all) {
        QAction* const item =
            menu.addAction(tr("Server &%1").arg(nameOf(ensemble_->scene(), key)), this, [this, key] {
                TimelineFilter next = filter_;
                if (next.hiddenServers.erase(key) == 0) next.hiddenServers.insert(key);
                setFilter(next);
            });
        item->setCheckable(true);
        item->setChecked(!filter_.hiddenServers.contains(key));
    }
}

void TimelineView::changeRange(bool narrower) {
    TimelineFilter next = filter_;
    next.maxMessages = std::clamp(narrower ? next.maxMessages / 2 : next.maxMessages * 2,
                                  kMinTimelineMessages, kMaxTimelineMessages);
    setFilter(next);
}

// --- Painting ---

Frame TimelineView::frame() const {
    if (!ensemble_ || size().isEmpty()) return Canvas({1, 1}).releaseFrame();

    DiagramInput input = diagramInputOf(*ensemble_, nullptr);
    input.timeline = filter_;
    const double scale = std::min({double(std::max(1, QFontInfo(font()).pixelSize())) / kSmallestText,
                                   width() / (minimumTimelineSize(input).width() + 2 * kLaneViewMargin),
                                   height() / kMinTimelineHeight});

    const QRectF whole({}, QSizeF(size()) / scale);
    Canvas canvas(whole.size());
    drawTimeline(canvas, input, whole.adjusted(kLaneViewMargin, 2, -kLaneViewMargin, -2));
    return canvas.releaseFrame();
}

void TimelineView::paintEvent(QPaintEvent*) {
    const Theme& theme = themeOf(*this);
    QPainter painter(this);
    painter.fillRect(rect(), theme.ground);

    const Frame shown = frame();
    const double scale = width() / shown.size.width();
    painter.save();
    painter.scale(scale, scale);
    paintFrame(painter, shown, theme);
    painter.restore();

    if (!hasFocus()) return;
    painter.setPen(theme.accent);
    painter.drawRect(rect().adjusted(0, 0, -1, -1));
}

// --- Input ---

// Returns the item at a position in the widget, or an empty item.
FrameItem TimelineView::itemAt(QPointF position) const {
    const Frame shown = frame();
    const FrameItem* const item = shown.itemAt(position * shown.size.width() / std::max(1, width()));
    return item != nullptr ? *item : FrameItem();
}

QString TimelineView::explain(QPointF place) const {
    return itemAt(toScaled(place)).explanation;
}

void TimelineView::open(std::size_t message) {
    ensemble_->playback().pause();
    (new MessageDialog(*ensemble_, message, this))->QDialog::open();
}

void TimelineView::openLastReceived() {
    const Recording& recording = ensemble_->recording();
    const Recording::Message* last = nullptr;
    for (const Recording::Message& message : recording.messages()) {
        if (message.received > ensemble_->playback().moment() || !filter_.shows(recording, message)) continue;
        if (last == nullptr || message.receiving > last->receiving) last = &message;
    }
    if (last != nullptr) open(std::size_t(last - recording.messages().data()));
}

void TimelineView::mouseDoubleClickEvent(QMouseEvent* event) {
    if (const auto message = itemAt(event->position()).index) open(*message);
}

void TimelineView::wheelEvent(QWheelEvent* event) {
    wheelAngle_ += event->angleDelta().x() + event->angleDelta().y();
    if (std::abs(wheelAngle_) < QWheelEvent::DefaultDeltasPerStep) return;

    const bool isUpwards = std::exchange(wheelAngle_, 0) > 0;
    if (event->modifiers() & Qt::ControlModifier) return changeRange(isUpwards);
    if (ensemble_) ensemble_->playback().step(Playback::Step::Message, !isUpwards);
}

void TimelineView::keyPressEvent(QKeyEvent* event) {
    if (!ensemble_) return PaintedWidget::keyPressEvent(event);

    switch (event->key()) {
    case Qt::Key_Left:
    case Qt::Key_Up: return ensemble_->playback().step(Playback::Step::Message, false);
    case Qt::Key_Right:
    case Qt::Key_Down: return ensemble_->playback().step(Playback::Step::Message, true);
    case Qt::Key_Plus: return changeRange(true);
    case Qt::Key_Minus: return changeRange(false);
    case Qt::Key_Return:
    case Qt::Key_Enter: return openLastReceived();
    default: PaintedWidget::keyPressEvent(event);
    }
}

} // namespace viv
