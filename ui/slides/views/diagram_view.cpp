#include "ui/slides/views/diagram_view.h"

#include "ui/bridge/text.h"
#include "ui/chart/views/zxid_chart.h"
#include "ui/common/views/announcement.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/style.h"
#include "ui/diagram/models/diagram_caption.h"
#include "ui/diagram/models/frame_painter.h"
#include "ui/diagram/models/pulses.h"
#include "ui/replay/models/live_caption.h"
#include "ui/replay/models/protocol_text.h"
#include "ui/replay/models/replay_text.h"

#include <QContextMenuEvent>
#include <QFontInfo>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QPushButton>
#include <QToolTip>

#include <algorithm>
#include <utility>

namespace viv {

namespace {

constexpr Duration kMessageSeenFor = std::chrono::milliseconds(250); // The minimum screen time of a message.
// In a view with more room than this many units, the diagram grows up to kLargestDiagramText times the font.
constexpr QSizeF kSpaciousDiagram(1040, 500);
constexpr double kLargestDiagramText = 1.6;
constexpr int kPulseFrameMs = 33;

// The first shape of a link is the line between its servers.
bool strokeCrosses(const QLineF& stroke, const FrameItem& link) {
    const QPolygonF& ends = link.shapes.front().points;
    return stroke.intersects({ends.front(), ends.back()}) == QLineF::BoundedIntersection;
}

} // namespace

DiagramView::DiagramView(QWidget* parent)
    : PaintedWidget(parent), chart_(new ZxidChart(this)), replay_(new QPushButton(tr("Replay"), this)) {
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("Ensemble view"));
    setMouseTracking(true);
    setAttribute(Qt::WA_OpaquePaintEvent);

    chart_->makeCompact();
    chart_->hide();
    replay_->setObjectName(QStringLiteral("replayElection"));
    replay_->setToolTip(tr("Replay the election of this leader"));
    replay_->setFocusPolicy(Qt::TabFocus);
    makePrimary(*replay_);
    replay_->hide();
    connect(replay_, &QPushButton::clicked, this, &DiagramView::replayElection);

    clock_.setSingleShot(true);
    connect(&clock_, &QTimer::timeout, this, &DiagramView::refresh);
    pulses_.setInterval(kPulseFrameMs);
    connect(&pulses_, &QTimer::timeout, this, &DiagramView::advancePulses);
}

void DiagramView::show(ClassroomEnsemble* ensemble) {
    if (ensemble_) ensemble_->playback().disconnect(this);
    ensemble_ = ensemble;
    chosen_.reset();
    isChosenByUser_ = false;
    if (ensemble != nullptr) {
        connect(&ensemble->playback(), &Playback::moved, this, &DiagramView::followPlayback);
        connect(&ensemble->playback(), &Playback::skippingChanged, this, &DiagramView::refresh);
        connect(&ensemble->playback(), &Playback::changed, this, &DiagramView::refresh);
        const auto& servers = ensemble->scene().servers;
        if (!servers.empty() && !lesson_) chosen_ = servers.begin()->first;
    }
    refresh();
    Q_EMIT choiceChanged();
}

void DiagramView::follow(LessonPlayback* lesson) {
    if (lesson == lesson_) return;
    if (lesson_) lesson_->disconnect(this);
    lesson_ = lesson;
    announced_.clear();
    chosenView_.reset();
    chartChoice_.reset();
    chosen_.reset();
    if (lesson != nullptr) connect(lesson, &LessonPlayback::changed, this, &DiagramView::followStep);
    refresh();
    Q_EMIT choiceChanged();
}

void DiagramView::followStep() {
    if (!lesson_->isBusy() && std::exchange(step_, lesson_->step()) != lesson_->step()) {
        chosenView_.reset();
        chartChoice_.reset();
        QToolTip::hideText();
    }
    refresh();
}

// A step's title appears before its text, so only the new parts are announced.
void DiagramView::announceCaption(const DiagramInput& input) {
    const bool showsPreviousStep = lesson_ && lesson_->isBusy();
    if (!isVisible() || showsPreviousStep) return;

    QStringList parts = input.lesson ? captionPartsOf(*input.lesson) : QStringList();
    const QStringList before = std::exchange(announced_, parts);
    parts.removeIf([&before](const QString& part) { return part.isEmpty() || before.contains(part); });
    parts.removeDuplicates();
    announce(*this, parts.join(u'\n'));
}

// Playback moves 60 times a second even if the ensemble is idle, so this avoids needless layouts.
void DiagramView::followPlayback() {
    const bool moved = std::exchange(moving_, isMoving()); // One more layout is needed after motion ends.
    if (moved || moving_ || ensemble_->isPolled() ||
        ensemble_->recording().countAt(ensemble_->playback().moment()) != events_ ||
        ensemble_->scene() != scene_ || playbackText() != status_.playback || replayText() != status_.replay)
        refresh();
}

bool DiagramView::isMoving() const {
    const Playback& playback = ensemble_->playback();
    if (view_ == View::Timeline || followsLesson() || playback.replayStep() != nullptr) return true;
    const Instant moment = playback.moment();
    const ElectionScene& scene = ensemble_->scene();
    return scene.waitsAt(moment) ||
           !ensemble_->recording().inFlight(moment, playback.span(kMessageSeenFor)).empty();
}

// --- Selection and view ---

std::optional<Sid> DiagramView::chosen() const {
    return ensemble_ && chosen_ ? ensemble_->recording().firstScene().idOf(*chosen_) : std::nullopt;
}

void DiagramView::choose(std::optional<ServerKey> key) {
    const bool wasChosenByUser = std::exchange(isChosenByUser_, true);
    if (key == chosen_ && wasChosenByUser) return;
    chosen_ = key;
    refresh();
    Q_EMIT choiceChanged();
}

void DiagramView::chooseNext(int step) {
    std::vector<ServerKey> all;
    if (ensemble_)
        for (const auto& [sid, server] : ensemble_->scene().servers)
            all.push_back(sid);
    if (all.empty()) return;
    const auto at =
        std::ranges::find(all, chosen_.value_or(step > 0 ? all.back() : all.front())) - all.begin();
    const auto count = std::ptrdiff_t(all.size());
    choose(all[std::size_t((at + step + count) % count)]);
}

bool DiagramView::offers(View view) const {
    if (view == View::Timeline) return followsLesson() || presenting_;
    if (view == View::Overview && followsLesson())
        return std::ranges::count(lesson_->lesson().steps, view, &zk::lesson::Step::view) > 0;
    if (view == View::Overview)
        return ensemble_ && ensemble_->scene().servers.size() <= zk::lesson::kMaxOverviewServers;
    return view != View::Clients ||
           (lesson_ && ensemble_ && ensemble_->isSimulated()); // Only a simulation reports its znodes.
}

void DiagramView::setView(View view) {
    if (!offers(view)) return;
    chosenView_ = view;
    if (offersChart() || view == View::Overview) chartChoice_ = false;
    refresh();
}

void DiagramView::showNextView() {
    if (showsChart_) return setView(View::Votes);
    for (int next = int(view_) + 1; next <= int(View::Overview); ++next)
        if (offers(View(next))) return setView(View(next));
    if (offersChart() && ensemble_->isLive()) return showChart(true);
    setView(View::Votes);
}

bool DiagramView::offersChart() const {
    return ensemble_ && ensemble_->playback().replayStep() == nullptr;
}

bool DiagramView::wantsChart() const {
    return offersChart() && chartChoice_.value_or(!lesson_ && ensemble_->isLive() &&
                                                  ensemble_->playback().replay() == nullptr);
}

void DiagramView::showChart(bool shown) {
    chartChoice_ = shown;
    if (shown && !followsLesson()) chosenView_.reset(); // The next replay then shows the votes.
    refresh();
}

void DiagramView::replayElection() {
    if (!ensemble_) return;
    setFocus(); // The button is about to disappear.
    const Instant moment = ensemble_->playback().moment();
    if (const Replay* const election = liveCaptionOf(ensemble_->recording(), moment, moment).election)
        ensemble_->playback().playFrom(election->steps.front());
}

// --- Layout and painting ---

void DiagramView::setPresenting(bool presenting) {
    presenting_ = presenting;
    refresh();
}

void DiagramView::setHeightLimit(int pixels) {
    if (std::exchange(heightLimit_, pixels) != pixels) refresh();
}

QSizeF DiagramView::diagramArea() const {
    return size().boundedTo({width(), heightLimit_});
}

void DiagramView::refresh() {
    const View viewBefore = view_;
    const double scaleBefore = scale_;
    const bool showedChart = std::exchange(showsChart_, wantsChart());
    const Status statusBefore = std::exchange(status_, {});

    Frame frame;
    if (ensemble_) {
        DiagramInput input = diagramInputOf(*ensemble_, lesson_);
        if (chosenView_ && offers(*chosenView_)) input.view = *chosenView_;
        if (showsChart_) input.view = View::Votes; // The chart needs the same room.
        input.showsChart = showsChart_;
        input.hasPanelButtons = presenting_ && !followsLesson();
        if (isChosenByUser_ || !presenting_) input.selected = chosen_;
        input.reducedMotion = !moves(*this);

        view_ = input.view;
        status_ = {statusOf(input), statusExplanation(input), playbackText(), replayText()};
        frame = layOut(input);
        announceCaption(input);
        if (!input.reducedMotion) movePulses(frame, LiveEnsemble::now());
        scene_ = ensemble_->scene();
        events_ = ensemble_->recording().countAt(input.moment);
        moving_ = isMoving();
    }

    if (frame != frame_ || scale_ != scaleBefore) display(std::move(frame), scale_ != scaleBefore);

    if (ensemble_ && ensemble_->playback().isFollowing())
        clock_.start(std::chrono::seconds(1));
    else
        clock_.stop();

    if (!moves(*this) || std::ranges::none_of(frame_.items, isPulse))
        pulses_.stop();
    else if (!pulses_.isActive())
        pulses_.start();

    if (view_ != viewBefore || showsChart_ != showedChart) Q_EMIT viewChanged();
    if (status_ != statusBefore) Q_EMIT statusChanged();
}

// Repaints only the places that the dots leave and enter.
void DiagramView::advancePulses() {
    const auto repaintDots = [this] {
        for (const FrameItem& item : frame_.items) {
            if (!isPulse(item) || item.shapes.back().box.isEmpty()) continue;
            const QRectF dot = item.shapes.back().box.adjusted(-2, -2, 2, 2);
            update(QRect(toWidget(dot.topLeft()), toWidget(dot.bottomRight())));
        }
    };
    repaintDots();
    movePulses(frame_, LiveEnsemble::now());
    repaintDots();
}

// Repaints only the items that have changed, so that a moving pulse does not repaint the chart.
void DiagramView::display(Frame frame, bool isRescaled) {
    const Frame before = std::exchange(frame_, std::move(frame));
    if (frame_.description != accessibleDescription()) setAccessibleDescription(frame_.description);
    placeChildren();
    if (isRescaled || std::ranges::none_of(frame_.items, isPulse) ||
        before.items.size() != frame_.items.size()) {
        withoutPulses_ = {};
        return update();
    }

    for (std::size_t index = 0; index < frame_.items.size(); ++index) {
        // The tooltip of a server changes with every write, but its shapes do not.
        if (frame_.items[index].shapes == before.items[index].shapes) continue;
        if (!isPulse(frame_.items[index]) || !isPulse(before.items[index])) withoutPulses_ = {};

        // An item's bounds do not include its strokes, the timer around a server, or a pulse that has moved.
        constexpr double kOverhang = 10;
        for (const QRectF& bounds : {before.items[index].bounds, frame_.items[index].bounds}) {
            const QRectF changed = bounds.adjusted(-kOverhang, -kOverhang, kOverhang, kOverhang);
            update(QRect(toWidget(changed.topLeft()), toWidget(changed.bottomRight())));
        }
    }
}

// Puts the chart and the button on the items that keep their places free, with text of the frame's size.
void DiagramView::placeChildren() {
    const double factor = kSmallestText * scale_ / std::max(1, QFontInfo(font()).pixelSize());
    for (const auto& [child, key] : {std::pair<QWidget*, const char*>(chart_, "chart"),
                                     std::pair<QWidget*, const char*>(replay_, "replay")}) {
        const auto item = std::ranges::find(frame_.items, QString::fromLatin1(key), &FrameItem::key);
        if (item != frame_.items.end()) {
            if (const QFont wanted = scaled(font(), factor); child->font() != wanted) child->setFont(wanted);
            child->setGeometry(QRect(toWidget(item->bounds.topLeft()), toWidget(item->bounds.bottomRight())));
        } else if (child->isAncestorOf(window()->focusWidget())) {
            setFocus();
        }
        child->setVisible(item != frame_.items.end());
    }
}

QString DiagramView::playbackText() const {
    const Playback& playback = ensemble_->playback();
    if (ensemble_->isPolled()) return tr("Polled every second; votes and messages not visible");
    if (lesson_ && view_ == View::Overview) return {};
    if (followsLesson() && playback.isSkipping())
        return tr("Skipping idle time"); // Otherwise the time bar shows it.
    if (followsLesson()) return {};
    if (ensemble_->isLive()) return playback.isFollowing() ? tr("Live") : QString();
    if (playback.replayStep() != nullptr) return ReplayText::titleOf(*playback.replay());
    if (!playback.isPlaying()) return ensemble_->isSimulated() ? tr("Paused") : tr("Replay, paused");
    if (playback.pace() != Playback::Pace::Continuous)
        return ensemble_->isSimulated() ? tr("Simulated") : tr("Replay");
    return (ensemble_->isSimulated() ? tr("Simulated, speed %1") : tr("Replay, speed %1"))
        .arg(ProtocolText::speed(playback.slowness()));
}

QString DiagramView::replayText() const {
    const Playback& playback = ensemble_->playback();
    if (lesson_ || !ensemble_->isLive() || playback.isFollowing()) return {};
    if (const Replay* const election = playback.replay()) {
        const bool isLatest = ensemble_->replays().back() == election;
        return oneAfterTheOther(
            {ReplayText::bannerOf(*election), isLatest ? QString() : tr("Another replay follows.")});
    }
    return playback.isPlaying() ? tr("Replaying earlier events.")
                                : tr("Playback is paused, but the servers are not.");
}

// The smallest text of the diagram has the size of the view's font, unless the view is very large or small.
double DiagramView::windowScale() const {
    const double usual = double(std::max(1, QFontInfo(font()).pixelSize())) / kSmallestText;
    const double fitting =
        std::min(width() / kSpaciousDiagram.width(), diagramArea().height() / kSpaciousDiagram.height());
    return std::clamp(fitting, usual, usual * kLargestDiagramText);
}

// The bars around the view have the title and the status, so the slide has no header.
Frame DiagramView::layOut(const DiagramInput& input) {
    if (size().isEmpty()) return {};

    Slide slide;
    if (presenting_ && !input.recording.notes().empty()) slide.note = slideOf(*ensemble_, lesson_).note;
    const QSizeF area = presenting_ ? size() : diagramArea();
    Frame frame =
        layOutSlide(slide, input, presenting_ ? projectedSize(slide, input, area) : area / windowScale());
    scale_ = std::min(area.width() / frame.size.width(), area.height() / frame.size.height());
    return frame;
}

// Pulses move for a whole class, and rasterising the servers near them again would cost most of the time.
void DiagramView::paintWithCache(QPainter& painter, const Theme& theme) {
    const double ratio = devicePixelRatioF();
    if (withoutPulses_.size() != size() * ratio) {
        withoutPulses_ = QPixmap(size() * ratio);
        withoutPulses_.setDevicePixelRatio(ratio);
        withoutPulses_.fill(theme.ground);
        QPainter cache(&withoutPulses_);
        cache.scale(scale_, scale_);
        for (const FrameItem& item : frame_.items)
            if (!isPulse(item)) paintFrameItem(cache, item, theme);
    }

    painter.drawPixmap(0, 0, withoutPulses_);
    painter.scale(scale_, scale_);
    for (const FrameItem& item : frame_.items)
        if (isPulse(item)) paintFrameItem(painter, item, theme);
}

void DiagramView::paintEvent(QPaintEvent*) {
    const Theme& theme = themeOf(*this);
    QPainter painter(this);
    painter.fillRect(rect(), theme.ground);

    painter.save();
    if (std::ranges::any_of(frame_.items, isPulse)) {
        paintWithCache(painter, theme);
    } else {
        painter.scale(scale_, scale_);
        paintFrame(painter, frame_, theme);
    }
    painter.restore();

    const bool showsFocus = !presenting_ && hasFocus() && window()->testAttribute(Qt::WA_KeyboardFocusChange);
    if (showsFocus) {
        painter.setPen(theme.accent);
        painter.drawRect(rect().adjusted(0, 0, -1, -1));
    }

    if (stroke_) {
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(QPen(theme.crashed, 3 * scale_, Qt::DashLine));
        painter.drawLine(*stroke_);
    }
}

void DiagramView::resizeEvent(QResizeEvent*) {
    refresh();
}

void DiagramView::changeEvent(QEvent* event) {
    PaintedWidget::changeEvent(event);
    withoutPulses_ = {}; // The theme may have changed.
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange) refresh();
}

// --- Input ---

void DiagramView::mousePressEvent(QMouseEvent* event) {
    if (!ensemble_) return;
    const FrameItem* const item = itemAt(event->position());
    if (item != nullptr && item->server && !item->peer) return choose(item->server);
    if (event->button() != Qt::LeftButton) return;
    if (item != nullptr && item->role == FrameItem::Role::Answer) return chooseAnswer(item->index.value());
    if (ensemble_->supportsActions()) stroke_ = QLineF(event->position(), event->position());
}

void DiagramView::chooseAnswer(std::size_t answer) {
    if (lesson_->isCounting())
        lesson_->countNext(answer);
    else
        lesson_->answer(answer);
}

void DiagramView::mouseMoveEvent(QMouseEvent* event) {
    if (!stroke_) return;
    stroke_->setP2(event->position());
    update();
}

void DiagramView::mouseReleaseEvent(QMouseEvent*) {
    if (!stroke_) return;
    const QLineF line(stroke_->p1() / scale_, stroke_->p2() / scale_);
    stroke_.reset();
    update();
    if (ensemble_) cutAcross(line);
}

void DiagramView::mouseDoubleClickEvent(QMouseEvent* event) {
    const FrameItem* const item = itemAt(event->position());
    if (item == nullptr || !item->index || item->role == FrameItem::Role::Answer)
        return mousePressEvent(event);
    Q_EMIT messageRequested(*item->index);
}

// Cuts the links that the line crosses. If all of them are already cut, restores them.
void DiagramView::cutAcross(const QLineF& line) {
    ClassroomEnsemble::Links links;
    const ElectionScene& scene = ensemble_->scene();
    for (const FrameItem& item : frame_.items) {
        if (!item.server || !item.peer || !strokeCrosses(line, item)) continue;
        const auto one = scene.idOf(*item.server), other = scene.idOf(*item.peer);
        if (one && other) links.emplace_back(*one, *other);
    }

    const zk::ensemble::Links cuts = ensemble_->cuts();
    const bool cut = std::ranges::any_of(links, [&](const auto& link) {
        return !cuts.contains({link.first, link.second}) && !cuts.contains({link.second, link.first});
    });
    if (!links.empty()) ensemble_->setLinks(links, cut);
}

void DiagramView::keyPressEvent(QKeyEvent* event) {
    if (!ensemble_ || event->modifiers() & (Qt::AltModifier | Qt::ControlModifier | Qt::MetaModifier))
        return PaintedWidget::keyPressEvent(event);
    switch (event->key()) {
    case Qt::Key_Right:
    case Qt::Key_Down: return chooseNext(1);
    case Qt::Key_Left:
    case Qt::Key_Up: return chooseNext(-1);
    case Qt::Key_V: return showNextView();
    case Qt::Key_Return:
    case Qt::Key_Enter: return Q_EMIT menuRequested(mapToGlobal(toScaled(selectionPoint())));
    default: PaintedWidget::keyPressEvent(event);
    }
}

void DiagramView::contextMenuEvent(QContextMenuEvent* event) {
    if (!ensemble_) return;
    const bool byMouse = event->reason() == QContextMenuEvent::Mouse;
    Q_EMIT menuRequested(byMouse ? event->globalPos() : mapToGlobal(toScaled(selectionPoint())));
}

// --- Explanations ---

// Without a selection, this is the first server or client.
QPointF DiagramView::selectionPoint() const {
    const auto found = std::ranges::find_if(frame_.items, [this](const FrameItem& item) {
        return item.role == FrameItem::Role::Client ||
               (item.role == FrameItem::Role::Server && (!chosen_ || item.server == chosen_));
    });
    return found == frame_.items.end() ? area().center() : toUnscaled(found->bounds.center() * scale_);
}

QString DiagramView::explain(QPointF place) const {
    const FrameItem* const item = itemAt(toScaled(place));
    return item == nullptr ? QString() : item->explanation;
}

} // namespace viv
