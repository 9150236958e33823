#include "ui/classroom/views/happened_view.h"

#include "ui/bridge/text.h"
#include "ui/classroom/models/meanings.h"
#include "ui/classroom/views/letter_dialog.h"

#include <QAction>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QMenu>
#include <QMouseEvent>
#include <QToolTip>
#include <QWheelEvent>

#include <algorithm>
#include <cmath>

namespace viv {

namespace {

constexpr double kGutter = 60, kTallestLane = 38;
constexpr double kLeastSpan = 1, kUsualSpan = 40, kMostSpan = 1e7;
// How far before the visible range to search for messages.
constexpr Duration kEarliest = std::chrono::seconds(2);
constexpr double kNear = 5; // The tolerance for hit tests, in pixels.

} // namespace

HappenedView::HappenedView(QWidget* parent) : Picture(parent) {
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setAccessibleName(tr("Timeline"));
}

void HappenedView::show(StagedEnsemble* staged) {
    if (staged_) {
        staged_->playback().disconnect(this);
        staged_->recording().disconnect(this);
    }
    staged_ = staged;
    if (staged != nullptr) {
        left_ = 0;
        span_ = kUsualSpan;
        Q_EMIT looked(left_, span_);
        connect(&staged->playback(), &Playback::moved, this, &HappenedView::follow);
        connect(&staged->recording(), &Recording::changed, this, &HappenedView::stale);
        follow();
    }
    stale();
}

void HappenedView::setShown(Matter matter, bool shown) {
    if (shown)
        hidden_.erase(matter);
    else
        hidden_.insert(matter);
    stale();
}

void HappenedView::setShown(Sid server, bool shown) {
    if (shown)
        away_.erase(server);
    else
        away_.insert(server);
    stale();
}

// Includes the servers that were added or removed during the recording.
std::set<Sid> HappenedView::everyServer() const {
    std::set<Sid> all;
    if (!staged_) return all;
    for (const auto& [sid, server] : staged_->scene().servers)
        all.insert(sid);
    for (const auto& [sid, changes] : staged_->recording().changes())
        all.insert(sid);
    return all;
}

void HappenedView::listServers(QMenu& menu) {
    menu.clear();
    for (const Sid sid : everyServer()) {
        auto* each = menu.addAction(tr("Server &%1").arg(sid));
        each->setCheckable(true);
        each->setChecked(isShown(sid));
        connect(each, &QAction::toggled, this, [this, sid](bool on) {
            setShown(sid, on);
            Q_EMIT serverChosen(sid, on);
        });
    }
}

void HappenedView::stale() {
    drawn_ = {};
    under_.reset();
    lanes_.clear();
    for (const Sid sid : everyServer())
        if (isShown(sid)) lanes_.push_back(sid);
    update();
}

// --- Geometry ---

QRectF HappenedView::plot() const {
    return area().adjusted(kGutter, 4, -kMargin, -kAxis);
}

double HappenedView::xOf(Instant moment, const QRectF& within) const {
    return within.left() + within.width() * (staged_->recording().axis().at(moment) - left_) / span_;
}

Instant HappenedView::momentAt(double x) const {
    const double share = (x - plot().left()) / std::max(1.0, plot().width());
    return staged_->recording().axis().momentAt(left_ + span_ * share);
}

std::pair<Instant, Instant> HappenedView::inSight() const {
    const EventAxis& axis = staged_->recording().axis();
    return {axis.momentAt(left_), axis.momentAt(left_ + span_)};
}

double HappenedView::laneOf(Sid sid, const QRectF& within) const {
    const auto at = std::ranges::find(lanes_, sid) - lanes_.begin();
    const double height =
        std::min(kTallestLane, within.height() / double(std::max<std::size_t>(1, lanes_.size())));
    return within.top() + height * (double(at) + 0.5);
}

void HappenedView::look(double left, double span) {
    span = std::clamp(span, kLeastSpan, kMostSpan);
    left = std::max(left, 0.0);
    if (left == left_ && span == span_) return;
    left_ = left;
    span_ = span;
    stale();
    Q_EMIT looked(left, span);
}

// Scrolls to keep the playback position visible, with more room for the past than for the future.
void HappenedView::showPlaybackPosition() {
    if (!staged_) return;
    const double place = staged_->recording().axis().at(staged_->playback().moment());
    if (place < left_ || place > left_ + span_ * 0.92) look(place - span_ * 2 / 3, span_);
}

void HappenedView::follow() {
    if (followsPlayback_) showPlaybackPosition();
    update();
}

void HappenedView::forEachInSight(const std::function<void(const Message&)>& use) const {
    const auto& messages = staged_->recording().messages();
    const auto& events = staged_->recording().events();
    const auto [from, to] = inSight();
    auto next = std::ranges::lower_bound(messages, from - kEarliest, {}, &Message::sent);
    for (; next != messages.end() && next->sent <= to; ++next) {
        const bool arrives = next->receiving != Recording::kNone;
        if ((arrives && next->received < from) || (!arrives && next->sent < from)) continue;
        if (hidden_.contains(matterOf(events[next->sending]))) continue;
        if (!isShown(next->from) || !isShown(next->to)) continue;
        use(*next);
    }
}

void HappenedView::forEachLogged(const std::function<void(const zk::trace::Event&, QPointF)>& use) const {
    const Recording& recording = staged_->recording();
    const auto [from, to] = inSight();
    const std::size_t first = recording.countAt(from), last = recording.countAt(to);
    if (hidden_.contains(Matter::Transactions) || last - first > kManyLines) return;
    for (std::size_t each = first; each < last; ++each) {
        const zk::trace::Event& logged = recording.events()[each];
        if (logged.is<zk::trace::Logged>() && isShown(logged.server))
            use(logged, {xOf(logged.at), laneOf(logged.server)});
    }
}

// A message that is lost or still in flight is a short line that does not reach the receiver.
QLineF HappenedView::lineOf(const Message& message) const {
    const QRectF within = plot(); // It is computed once, because a frame can have 10,000 lines.
    const QPointF from(xOf(message.sent, within), laneOf(message.from, within));
    const double lane = laneOf(message.to, within);
    if (message.receiving != Recording::kNone) return {from, QPointF(xOf(message.received, within), lane)};
    const double reach = lane > from.y() ? 12 : -12;
    return {from, from + QPointF(10, reach)};
}

std::optional<std::size_t> HappenedView::messageAt(QPointF point) const {
    const Message* found = nullptr;
    double nearest = kNear;
    forEachInSight([&](const Message& message) {
        const QLineF line = lineOf(message);
        if (line.length() < 1 || message.sent > staged_->playback().seen()) return;
        const QPointF along = QPointF(line.dx(), line.dy()) / line.length(), to = point - line.p1();
        const double way = std::clamp(QPointF::dotProduct(to, along), 0.0, line.length());
        const double distance = QLineF(line.p1() + along * way, point).length();
        if (distance < nearest) nearest = distance, found = &message;
    });
    if (found == nullptr) return {};
    return std::size_t(found - staged_->recording().messages().data());
}

std::optional<std::size_t> HappenedView::lastArrived() const {
    const Recording& recording = staged_->recording();
    const Instant moment = staged_->playback().moment();
    const Message* last = nullptr;
    forEachInSight([&](const Message& message) {
        if (message.receiving == Recording::kNone || message.received > moment) return;
        if (last == nullptr || message.receiving > last->receiving) last = &message;
    });
    if (last == nullptr) return {};
    return std::size_t(last - recording.messages().data());
}

void HappenedView::open(std::size_t message) {
    staged_->playback().pause();
    (new LetterDialog(*staged_, message, this))->QDialog::open();
}

// --- Navigation ---

// A message under the pointer has its own box, so it gets no tooltip as well.
bool HappenedView::event(QEvent* event) {
    if (event->type() == QEvent::ToolTip && staged_ && under_) return true;
    return Picture::event(event);
}

void HappenedView::resizeEvent(QResizeEvent*) {
    stale();
}

void HappenedView::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange) stale();
}

void HappenedView::mousePressEvent(QMouseEvent* event) {
    if (staged_ && event->button() == Qt::LeftButton)
        staged_->playback().seek(momentAt(inside(event->position()).x()));
}

void HappenedView::mouseDoubleClickEvent(QMouseEvent* event) {
    if (!staged_) return;
    if (const auto message = messageAt(inside(event->position()))) open(*message);
}

void HappenedView::mouseMoveEvent(QMouseEvent* event) {
    if (!staged_) return;
    const QPointF place = inside(event->position());
    if (event->buttons() & Qt::LeftButton) return staged_->playback().seek(momentAt(place.x()));
    const auto under = explainLogged(place).isEmpty() ? messageAt(place) : std::nullopt;
    if (under == under_) return;
    under_ = under;
    if (under) QToolTip::hideText();
    update();
}

void HappenedView::leaveEvent(QEvent*) {
    under_.reset();
    update();
}

// Scrolls the timeline. With Ctrl, zooms around the pointer.
void HappenedView::wheelEvent(QWheelEvent* event) {
    if (!staged_) return;
    const QPoint turned = event->angleDelta();
    const double steps = double(turned.x() != 0 ? turned.x() : turned.y()) / 120;
    if (!(event->modifiers() & Qt::ControlModifier)) return look(left_ - span_ * steps / 10, span_);
    const double factor = std::pow(0.8, steps);
    const double share = (inside(event->position()).x() - plot().left()) / std::max(1.0, plot().width());
    look(left_ + span_ * share * (1 - factor), span_ * factor);
}

void HappenedView::keyPressEvent(QKeyEvent* event) {
    if (!staged_) return QWidget::keyPressEvent(event);
    const double place = staged_->recording().axis().at(staged_->playback().moment());
    const auto nearer = [&](double span) { look(place - span / 4, span); };
    switch (event->key()) {
    case Qt::Key_Left: return staged_->playback().step(Playback::Step::Message, false);
    case Qt::Key_Right: return staged_->playback().step(Playback::Step::Message, true);
    case Qt::Key_Plus: return nearer(span_ / 2);
    case Qt::Key_Minus: return nearer(span_ * 2);
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (const auto message = lastArrived()) open(*message);
        return;
    default: QWidget::keyPressEvent(event);
    }
}

QString HappenedView::explainLogged(QPointF place) const {
    QString text;
    double nearest = kNear;
    forEachLogged([&](const zk::trace::Event& found, QPointF mark) {
        const double distance = QLineF(mark, place).length();
        if (distance >= nearest || found.at > staged_->playback().seen()) return;
        nearest = distance;
        const auto& logged = *found.as<zk::trace::Logged>();
        text = tr("Server %1 appended transaction %2 to its log: %3")
                   .arg(QString::number(found.server), zxidText(logged.zxid),
                        fromUtf8(logged.operation + ' ' + logged.path).trimmed());
    });
    return text;
}

QString HappenedView::explain(QPointF place) const {
    using Thing = Meanings::InHistory;
    if (!staged_ || !plot().contains(place)) return {};
    const Recording& recording = staged_->recording();
    if (QString logged = explainLogged(place); !logged.isEmpty()) return logged;
    if (const auto message = messageAt(place))
        return Meanings::of(matterOf(recording.events()[recording.messages()[*message].sending]));
    if (std::abs(xOf(staged_->playback().moment()) - place.x()) < kNear) return Meanings::of(Thing::Moment);
    for (const Recording::Link& link : recording.links())
        if (std::abs(xOf(link.at) - place.x()) < kNear) return Meanings::of(Thing::Cut);
    const auto& events = recording.events();
    const std::size_t last = recording.countAt(momentAt(place.x() + kNear));
    for (std::size_t each = recording.countAt(momentAt(place.x() - kNear)); each < last; ++each)
        if (events[each].is<zk::trace::Serving>()) return Meanings::of(Thing::NewEpoch);
    for (const Sid sid : lanes_)
        if (std::abs(laneOf(sid) - place.y()) < kNear) return Meanings::of(Thing::Life);
    const std::size_t next = recording.countAt(momentAt(place.x()));
    if (next == events.size()) return {};
    const Instant before = next == 0 ? recording.start() : events[next - 1].at;
    return events[next].at - before > EventAxis::kWhole ? Meanings::of(Thing::Silence) : QString();
}

} // namespace viv
