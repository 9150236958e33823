// Handles the mouse and the keyboard of a HistoryPlot.
#include "ui/chart/views/history_plot.h"

#include <QApplication>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QWheelEvent>

#include <algorithm>
#include <cmath>

namespace viv {

bool HistoryPlot::canActivate(const zk::health::HistoryNote& note) const {
    return activatable_ && note.voted != zk::kNever;
}

// Returns the election whose label is at this position, or else the nearest band within a few pixels.
const zk::health::HistoryNote* HistoryPlot::electionAt(QPointF position) const {
    constexpr double kReach = 4;
    for (const Label& label : marks_.labels)
        if (label.note && label.box.contains(position))
            return canActivate(notes_[*label.note]) ? &notes_[*label.note] : nullptr;
    const Band* nearest = nullptr;
    const auto distance = [&](const Band& band) { return std::abs(band.box.center().x() - position.x()); };
    for (const Band& band : marks_.bands)
        if (canActivate(notes_[band.note]) && band.box.adjusted(-kReach, 0, kReach, 0).contains(position) &&
            (nearest == nullptr || distance(band) < distance(*nearest)))
            nearest = &band;
    return nearest != nullptr ? &notes_[nearest->note] : nullptr;
}

// Returns the election at the selected time, or the latest one if no time is selected.
const zk::health::HistoryNote* HistoryPlot::currentElection() const {
    if (selected_) {
        const zk::health::HistoryNote* const note = selectedNote();
        return note != nullptr && canActivate(*note) ? note : nullptr;
    }
    const auto last =
        std::find_if(notes_.rbegin(), notes_.rend(), [&](auto& note) { return canActivate(note); });
    return last != notes_.rend() ? &*last : nullptr;
}

void HistoryPlot::selectElection(bool later) {
    std::optional<std::int64_t> found;
    const std::int64_t current = selected_ ? selected_->ms : INT64_MAX;
    for (const zk::health::HistoryNote& note : notes_) {
        const auto next = std::ranges::upper_bound(periods_, note.from.ms);
        const std::int64_t period = next == periods_.begin() ? *next : *std::prev(next);
        if (!note.member && (later ? period > current && !found : period < current)) found = period;
    }
    if (found) Q_EMIT selectionRequested(zk::WallTime{*found});
}

void HistoryPlot::selectAtPointer() {
    constexpr double kReach = 24; // In pixels.
    if (!pointer_) return;
    viewport()->setCursor(electionAt(*pointer_) != nullptr ? Qt::PointingHandCursor : Qt::ArrowCursor);
    std::optional<zk::WallTime> nearest;
    double distance = kReach;
    // The values would hide the label of an election while the user points at it.
    const bool isOnLabel =
        activatable_ && !marks_.bands.empty() && pointer_->y() < marks_.bands.front().box.top();
    for (const std::int64_t ms : periods_)
        if (const double away = std::abs(xOf({ms}) - pointer_->x()); away <= distance && !isOnLabel) {
            distance = away;
            nearest = zk::WallTime{ms};
        }
    if (nearest.has_value() != selected_.has_value() || (nearest && nearest->ms != selected_->ms))
        Q_EMIT selectionRequested(nearest);
}

// The chart scrolls, so the election is determined when the button is pressed.
void HistoryPlot::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) return event->ignore();
    const zk::health::HistoryNote* const note = electionAt(event->position());
    press_ = {event->position().x(), note != nullptr ? note->voted : zk::kNever};
}

void HistoryPlot::mouseMoveEvent(QMouseEvent* event) {
    pointer_ = event->position();
    if (navigable_ && press_ && event->buttons().testFlag(Qt::LeftButton)) {
        const double moved = pointer_->x() - press_->x;
        if (press_->dragged || std::abs(moved) >= QApplication::startDragDistance()) {
            press_ = {pointer_->x(), zk::kNever, true};
            Q_EMIT scrollRequested(-moved / area_.width());
        }
    }
    selectAtPointer();
}

void HistoryPlot::mouseReleaseEvent(QMouseEvent*) {
    const auto press = std::exchange(press_, std::nullopt);
    if (press && press->election != zk::kNever) Q_EMIT electionActivated(press->election);
}

void HistoryPlot::wheelEvent(QWheelEvent* event) {
    if (!navigable_ || event->modifiers() != Qt::NoModifier) return event->ignore();
    event->accept();
    wheel_ += event->angleDelta().y(); // A touchpad sends fractions of a step.
    const int steps = wheel_ / QWheelEvent::DefaultDeltasPerStep;
    wheel_ %= QWheelEvent::DefaultDeltasPerStep;
    if (steps != 0)
        Q_EMIT zoomRequested(steps > 0,
                             std::clamp((event->position().x() - area_.left()) / area_.width(), 0.0, 1.0));
}

void HistoryPlot::leaveEvent(QEvent* event) {
    QChartView::leaveEvent(event);
    pointer_.reset();
    if (selected_) Q_EMIT selectionRequested(std::nullopt);
}

void HistoryPlot::focusOutEvent(QFocusEvent* event) {
    QChartView::focusOutEvent(event);
    if (selected_) Q_EMIT selectionRequested(std::nullopt);
}

// While the plot has the focus, these keys are not shortcuts of the page around it.
bool HistoryPlot::event(QEvent* event) {
    if (event->type() == QEvent::ShortcutOverride && navigable_) {
        const auto* const press = static_cast<QKeyEvent*>(event);
        const QList<int> keys = {Qt::Key_Up,   Qt::Key_Down,  Qt::Key_Return, Qt::Key_Enter,
                                 Qt::Key_Plus, Qt::Key_Equal, Qt::Key_Minus};
        if (keys.contains(press->key()) &&
            !press->modifiers().testAnyFlags(Qt::ControlModifier | Qt::AltModifier)) {
            event->accept();
            return true;
        }
    }
    return QChartView::event(event);
}

bool HistoryPlot::navigate(const QKeyEvent& event) {
    const int key = event.key();
    const bool isShifted = event.modifiers().testFlag(Qt::ShiftModifier);
    if (key == Qt::Key_Space)
        Q_EMIT pauseRequested();
    else if (key == Qt::Key_Plus || key == Qt::Key_Equal || key == Qt::Key_Minus)
        Q_EMIT zoomRequested(key != Qt::Key_Minus,
                             selected_ ? (xOf(*selected_) - area_.left()) / area_.width() : 1);
    else if (isShifted && (key == Qt::Key_Left || key == Qt::Key_Right))
        Q_EMIT scrollRequested(key == Qt::Key_Left ? -0.25 : 0.25);
    else
        return false;
    return true;
}

void HistoryPlot::keyPressEvent(QKeyEvent* event) {
    if (event->modifiers().testFlag(Qt::AltModifier)) return event->ignore();
    if (navigable_ && navigate(*event)) return;
    if (periods_.empty()) return event->ignore();
    pointer_.reset();
    const std::ptrdiff_t count = std::ssize(periods_);
    std::ptrdiff_t index =
        selected_ ? std::ranges::lower_bound(periods_, selected_->ms) - periods_.begin() : count;
    switch (event->key()) {
    case Qt::Key_Left: --index; break;
    case Qt::Key_Right: ++index; break;
    case Qt::Key_PageUp: index -= count / 10 + 1; break;
    case Qt::Key_PageDown: index += count / 10 + 1; break;
    case Qt::Key_Home: index = 0; break;
    case Qt::Key_End: index = count; break;
    case Qt::Key_Up:
    case Qt::Key_Down: return navigable_ ? selectElection(event->key() == Qt::Key_Down) : event->ignore();
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (const auto* const note = currentElection()) return Q_EMIT electionActivated(note->voted);
        return event->ignore();
    case Qt::Key_Escape: Q_EMIT selectionRequested(std::nullopt); return;
    default: return event->ignore();
    }
    Q_EMIT selectionRequested(
        zk::WallTime{periods_[std::size_t(std::clamp<std::ptrdiff_t>(index, 0, count - 1))]});
}

} // namespace viv
