#include "ui/classroom/views/stage_view.h"

#include "ui/bridge/text.h"
#include "ui/classroom/models/meanings.h"
#include "ui/common/models/state_look.h"
#include "ui/common/views/style.h"

#include <QContextMenuEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>

#include <algorithm>
#include <cmath>
#include <utility>

namespace viv {

namespace {
constexpr Duration kSeenFor = std::chrono::milliseconds(250); // The minimum screen time of a message.
constexpr int kAround = 16;
constexpr double kBeside = 6; // The tolerance for hit tests on links and messages.
} // namespace

StageView::StageView(QWidget* parent) : Picture(parent) {
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("Ensemble view"));
    setMouseTracking(true);
}

void StageView::show(StagedEnsemble* staged) {
    if (staged_) staged_->playback().disconnect(this);
    staged_ = staged;
    chosen_.reset();
    if (staged != nullptr) {
        connect(&staged->playback(), &Playback::moved, this, &StageView::follow);
        connect(&staged->playback(), &Playback::changed, this, [this] { update(); });
        const auto& servers = staged->scene().servers;
        if (!servers.empty()) chosen_ = servers.begin()->first;
    }
    moving_ = true; // Forces a repaint on the first move.
    describe();
    update();
    Q_EMIT choiceChanged();
}

// Repaints only if something visible has changed, which is often not the case.
void StageView::follow() {
    const bool changed = staged_->scene() != shown_;
    if (changed) {
        shown_ = staged_->scene();
        describe();
    }
    const bool moved = std::exchange(moving_, isMoving()); // One more repaint is needed after motion ends.
    const QString before = std::exchange(time_, time());
    if (changed || moved || moving_ || time_ != before) update();
}

bool StageView::isMoving() const {
    const Playback& playback = staged_->playback();
    const Instant moment = playback.moment();
    const ElectionScene& scene = staged_->scene();
    return scene.waitsAt(moment) ||
           std::ranges::any_of(scene.servers,
                               [moment](const auto& each) { return each.second.notice.runsAt(moment); }) ||
           !staged_->recording().inFlight(moment, playback.span(kSeenFor)).empty();
}

Ring StageView::ring() const {
    const double head = 2.0 * QFontMetricsF(baseFont()).height();
    return ringOf(staged_->scene(), area().adjusted(kAround, head, -kAround, -kAround / 2.0));
}

// Updates the description for screen readers.
void StageView::describe() {
    QStringList all;
    if (staged_)
        for (const auto& [sid, server] : staged_->scene().servers)
            all += tr("%1 %2").arg(sid).arg(stateWord(server.state));
    const QString told = all.join(QStringLiteral(", "));
    if (told != accessibleDescription()) setAccessibleDescription(told);
}

void StageView::choose(std::optional<Sid> sid) {
    if (sid == chosen_) return;
    chosen_ = sid;
    update();
    Q_EMIT choiceChanged();
}

void StageView::chooseNext(int step) {
    std::vector<Sid> all;
    for (const auto& [sid, server] : staged_->scene().servers)
        all.push_back(sid);
    if (all.empty()) return;
    const auto at = std::ranges::find(all, chosen_.value_or(all.back())) - all.begin();
    const auto count = std::ptrdiff_t(all.size());
    choose(all[std::size_t((at + step + count) % count)]);
}

// --- Painting ---

Phase StageView::phaseOf(const ElectionScene& scene) {
    const Prediction standing = scene.predict();
    if (standing.kind == Prediction::Kind::Leads) return scene.servers.at(standing.leader).phase;
    const bool elects = std::ranges::any_of(scene.servers, [](const auto& each) {
        return !each.second.observer && each.second.isUp() && each.second.phase == Phase::Election;
    });
    return elects ? Phase::Election : Phase::Down;
}

QString StageView::headline(const ElectionScene& scene) {
    std::int64_t round = 0, epoch = 0;
    for (const auto& [sid, server] : scene.servers) {
        epoch = std::max(epoch, server.epoch);
        if (server.isUp() && server.phase == Phase::Election && server.vote)
            round = std::max(round, server.vote->round);
    }
    switch (phaseOf(scene)) {
    case Phase::Down: return scene.running().empty() ? tr("Stopped") : tr("No leader");
    case Phase::Election: return tr("Election, round %1").arg(round);
    case Phase::Discovery: return tr("Discovery, new epoch");
    case Phase::Synchronisation: return tr("Synchronisation, epoch %1").arg(epoch);
    case Phase::Broadcast: break;
    }
    return tr("Broadcast, epoch %1").arg(epoch);
}

// Returns the caption that describes the time source and the speed.
QString StageView::time() const {
    const Playback& playback = staged_->playback();
    if (staged_->isOnlyWatched()) return tr("Polled every second; votes and messages not visible");
    return staged_->isSimulated() ? tr("Simulated, speed %1").arg(Words::speed(playback.slowness()))
           : !staged_->isLive()   ? tr("Recorded, speed %1").arg(Words::speed(playback.slowness()))
           : playback.behind() > Duration(0) ? tr("Live, delayed by %1").arg(Words::time(playback.behind()))
                                             : tr("Live, speed %1").arg(Words::speed(playback.slowness()));
}

StagePicture StageView::picture() const {
    const Playback& playback = staged_->playback();
    return {.recording = staged_->recording(),
            .moment = playback.moment(),
            .shortest = playback.span(kSeenFor),
            .theme = themeOf(*this),
            .font = baseFont(),
            .fixed = fixedFont(),
            .chosen = chosen_,
            .hasFocus = hasFocus(),
            .still = !moves(*this),
            .rests = !playback.plays() && !animated_};
}

void StageView::paintEvent(QPaintEvent*) {
    const Theme& theme = themeOf(*this);
    QPainter painter(this);
    painter.fillRect(rect(), theme.ground);
    if (!staged_) return;
    painter.scale(zoom(), zoom());
    paintStage(painter, ring(), picture());
    const QRectF head = area().adjusted(kAround, 10, -kAround, 0);
    QFont bold = scaled(baseFont(), 0.92);
    painter.setPen(theme.quiet);
    painter.setFont(bold);
    painter.drawText(head, Qt::AlignRight | Qt::AlignTop, time());
    bold.setBold(true);
    painter.setFont(bold);
    painter.drawText(head, Qt::AlignLeft | Qt::AlignTop, headline(staged_->scene()));
    if (stroke_) {
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(QPen(theme.crashed, 2, Qt::DashLine));
        painter.drawLine(*stroke_);
    }
}

// --- Input ---

void StageView::mousePressEvent(QMouseEvent* event) {
    if (!staged_) return;
    const QPointF place = inside(event->position());
    if (const auto sid = ring().serverAt(place)) return choose(sid);
    if (event->button() == Qt::LeftButton && staged_->takesActs()) stroke_ = QLineF(place, place);
}

void StageView::mouseMoveEvent(QMouseEvent* event) {
    if (!stroke_) return;
    stroke_->setP2(inside(event->position()));
    update();
}

void StageView::mouseReleaseEvent(QMouseEvent*) {
    if (!stroke_) return;
    const QLineF line = *stroke_;
    stroke_.reset();
    update();
    if (staged_) cutAcross(line);
}

// Cuts the links that the line crosses. If all of them are already cut, restores them.
void StageView::cutAcross(const QLineF& line) {
    const auto links = ring().crossed(line);
    const ElectionScene& scene = staged_->scene();
    const bool cut =
        std::ranges::any_of(links, [&](const auto& link) { return scene.joined(link.first, link.second); });
    if (!links.empty()) staged_->setLinks({links.begin(), links.end()}, cut);
}

void StageView::keyPressEvent(QKeyEvent* event) {
    if (!staged_) return QWidget::keyPressEvent(event);
    switch (event->key()) {
    case Qt::Key_Right:
    case Qt::Key_Down: return chooseNext(1);
    case Qt::Key_Left:
    case Qt::Key_Up: return chooseNext(-1);
    case Qt::Key_Return:
    case Qt::Key_Enter: return Q_EMIT menuRequested(mapToGlobal(outside(selectionPoint())));
    default: QWidget::keyPressEvent(event);
    }
}

void StageView::contextMenuEvent(QContextMenuEvent* event) {
    if (staged_) Q_EMIT menuRequested(event->globalPos());
}

// --- Explanations ---

QPointF StageView::selectionPoint() const {
    return staged_ && chosen_ ? ring().of(*chosen_) : area().center();
}

QString StageView::explain(QPointF place) const {
    if (!staged_) return {};
    const Ring at = ring();
    const Instant moment = staged_->playback().moment();
    for (const auto& [id, session] : staged_->scene().sessions)
        if (session.left.runsAt(moment) && QLineF(clientOf(at, session.server), place).length() <= kClient)
            return Meanings::of(Meanings::OnStage::Session);
    if (const auto sid = at.serverAt(place)) return explainServer(*sid);
    if (const QString message = explainMessage(place); !message.isEmpty()) return message;
    if (QLineF(at.middle(), place).length() < at.radius() / 3)
        return Meanings::of(Meanings::OnStage::Majority);
    if (const QString link = explainLink(place); !link.isEmpty()) return link;
    if (place.y() > 2 * QFontMetricsF(baseFont()).height()) return {};
    return place.x() <= area().width() / 2 ? Meanings::of(phaseOf(staged_->scene()))
           : staged_->isOnlyWatched()      ? Meanings::of(Meanings::OnStage::Inferred)
                                           : Meanings::of(Meanings::OnStage::Time);
}

// Returns the server's status, followed by an explanation of it.
QString StageView::explainServer(Sid sid) const {
    const SceneServer& server = staged_->scene().servers.at(sid);
    const Instant moment = staged_->playback().moment();
    QStringList lines = {tr("Server %1, %2").arg(sid).arg(stateWord(server.state)),
                         tr("epoch %1   zxid %2").arg(server.epoch).arg(zxidText(server.zxid))};
    if (server.notice.runsAt(moment) && !server.lastWait.runsAt(moment))
        lines += tr("This server resends its vote in %1. The interval doubles each time.")
                     .arg(Words::time(server.notice.until - moment));
    if (const QString why = Words::whyChanged(server); !why.isEmpty()) lines += why;
    if (server.inferred) lines += Meanings::of(Meanings::OnStage::Inferred);
    // A remote server that does not respond may still be running, so its state is not explained.
    if (server.inferred && !zk::ensemble::isRunning(server.state)) return lines.join(QLatin1Char('\n'));
    lines += QString();
    lines += server.lastWait.runsAt(moment)   ? Meanings::of(Meanings::OnStage::LastWait)
             : server.patience.runsAt(moment) ? Meanings::of(Meanings::OnStage::SyncTimeout)
                                              : Meanings::of(server.state);
    return lines.join(QLatin1Char('\n'));
}

QString StageView::explainMessage(QPointF place) const {
    const auto all = envelopesOf(ring(), picture());
    for (auto each = all.rbegin(); each != all.rend(); ++each) {
        if (!each->paper.adjusted(-kBeside, -2, kBeside, 2).contains(place)) continue;
        const Recording::Flight& flight = each->flight;
        const Recording::Message& message = *flight.message;
        const auto& sending = staged_->recording().events()[message.sending];
        return QStringLiteral("%1\n%2\n\n%3")
            .arg(tr("From server %1 to server %2").arg(message.from).arg(message.to), letterOf(sending).whole,
                 flight.lost ? Meanings::of(Meanings::OnStage::LostMessage)
                             : Meanings::of(matterOf(sending)));
    }
    return {};
}

QString StageView::explainLink(QPointF place) const {
    const QPointF reach(kBeside, kBeside);
    const auto near = ring().crossed({place - reach, place + reach});
    const auto nearAcross =
        ring().crossed({place + QPointF(-kBeside, kBeside), place + QPointF(kBeside, -kBeside)});
    if (near.empty() && nearAcross.empty()) return {};
    const auto [one, other] = near.empty() ? nearAcross.front() : near.front();
    return Meanings::of(staged_->scene().joined(one, other) ? Meanings::OnStage::Link
                                                            : Meanings::OnStage::CutLink);
}

} // namespace viv
