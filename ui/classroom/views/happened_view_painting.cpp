// The painting code of HappenedView.
#include "ui/classroom/views/happened_view.h"

#include "ui/bridge/text.h"
#include "ui/classroom/models/causes.h"
#include "ui/classroom/models/diagram.h"
#include "ui/common/models/state_look.h"
#include "ui/common/views/style.h"

#include <QPainter>

#include <algorithm>
#include <cmath>
#include <map>
#include <vector>

namespace viv {

using zk::trace::ServerState;
using zk::trace::StateChanged;

namespace {

constexpr double kLife = 5;

double ms(Duration span) {
    return std::chrono::duration<double, std::milli>(span).count();
}

void arrow(QPainter& painter, const QLineF& line) {
    constexpr double kLength = 6, kWidth = 2.6;
    if (line.length() < 2 * kLength) return;
    const QPointF along = QPointF(line.dx(), line.dy()) / line.length(), across(-along.y(), along.x());
    const QPointF head[] = {line.p2(), line.p2() - along * kLength + across * kWidth,
                            line.p2() - along * kLength - across * kWidth};
    painter.drawPolygon(head, 3);
}

} // namespace

// Draws a grid line at each event that has room for a time label.
void HappenedView::drawTime(QPainter& painter) {
    constexpr double kApart = 96;
    const Recording& recording = staged_->recording();
    times_.clear();
    painter.setPen(themeOf(*this).line);
    double free = plot().left();
    while (free < plot().right()) {
        const std::size_t next = recording.countAt(momentAt(free) - Duration(1));
        if (next == recording.events().size()) break;
        const Instant at = recording.events()[next].at;
        const double x = std::max(free, xOf(at));
        if (x > plot().right()) break;
        painter.drawLine(QPointF(x, plot().top()), QPointF(x, plot().bottom()));
        times_.emplace_back(x, Words::time(at - recording.start()));
        free = x + kApart;
    }
}

// Shades the idle periods, in which time is compressed.
void HappenedView::drawSilences(QPainter& painter) const {
    const Recording& recording = staged_->recording();
    const auto [from, to] = inSight();
    const std::size_t first = recording.countAt(from), last = recording.countAt(to);
    if (last - first > kManyLines) return;
    for (std::size_t next = first; next <= last && next < recording.events().size(); ++next) {
        const Instant before = next == 0 ? recording.start() : recording.events()[next - 1].at;
        const Instant then = recording.events()[next].at;
        if (then - before <= EventAxis::kWhole) continue;
        const double left = xOf(before), right = xOf(then);
        painter.fillRect(QRectF(left + 3, plot().top(), right - left - 6, plot().height()),
                         themeOf(*this).raised);
    }
}

// Draws each server's line in the colour of its state. The line is thin and dotted while the server is down.
void HappenedView::drawLives(QPainter& painter) const {
    const Theme& theme = themeOf(*this);
    const Recording& recording = staged_->recording();
    const auto [first, last] = inSight();
    const std::map<Sid, SceneServer>& before = recording.sceneAt(first).servers;
    const auto life = [&](Sid sid, ServerState state, double from, double to) {
        const bool down = !zk::ensemble::isRunning(state);
        QPen pen(down ? theme.line : theme.state(state), down ? 1.2 : kLife,
                 down ? Qt::DotLine : Qt::SolidLine, Qt::FlatCap);
        painter.setPen(pen);
        painter.drawLine(QPointF(from, laneOf(sid)), QPointF(to, laneOf(sid)));
    };
    for (const Sid sid : lanes_) {
        ServerState state = before.contains(sid) ? before.at(sid).state : ServerState::Stopped;
        double from = plot().left();
        const auto changes = recording.changes().find(sid);
        if (changes != recording.changes().end())
            for (const std::size_t each : changes->second) {
                const zk::trace::Event& event = recording.events()[each];
                if (event.at <= first || event.at > last) continue;
                life(sid, state, from, xOf(event.at));
                from = xOf(event.at);
                state = event.as<StateChanged>()->state;
                if (state == ServerState::Crashed)
                    paintState(painter, QRectF(from - 6, laneOf(sid) - 6, 12, 12), state, false, theme);
            }
        life(sid, state, from, plot().right());
    }
}

void HappenedView::drawMessages(QPainter& painter) const {
    const Theme& theme = themeOf(*this);
    const auto& events = staged_->recording().events();
    std::map<Matter, QList<QLineF>> arriving;
    QList<QLineF> lost;
    std::size_t count = 0;
    forEachInSight([&](const Message& message) {
        const QLineF line = lineOf(message);
        (staged_->recording().isLost(message) ? lost : arriving[matterOf(events[message.sending])])
            .push_back(line);
        ++count;
    });
    const bool many = count > kManyLines;
    painter.setRenderHint(QPainter::Antialiasing, !many);
    for (const auto& [matter, lines] : arriving) {
        const QColor colour = colourOf(matter, theme);
        painter.setPen(QPen(colour, many ? 0 : 1.2));
        painter.setBrush(colour);
        painter.drawLines(lines);
        if (many) continue;
        painter.setPen(Qt::NoPen);
        for (const QLineF& line : lines)
            arrow(painter, line);
    }
    painter.setPen(QPen(theme.crashed, many ? 0 : 1.2, Qt::DotLine));
    painter.drawLines(lost);
}

// Labels the arrows that are wide enough, so more labels appear as the user zooms in.
void HappenedView::drawLabels(QPainter& painter) const {
    constexpr std::size_t kMostLabels = 100;
    const Theme& theme = themeOf(*this);
    painter.setFont(scaled(baseFont(), 0.8));
    const QFontMetricsF metrics(painter.font());
    const double laneHeight = lanes_.empty() ? 0 : 2 * (laneOf(lanes_.front()) - plot().top());
    if (laneHeight < metrics.height() + 2 * kLife) return;
    std::vector<QRectF> taken;
    forEachInSight([&](const Message& message) {
        const QLineF line = lineOf(message);
        if (line.dx() < 2 * metrics.height() || taken.size() == kMostLabels) return;
        const zk::trace::Event& sending = staged_->recording().events()[message.sending];
        const QString label = messageLabel(sending);
        QRectF box(QPointF(), metrics.size(0, label) + QSizeF(4, 0));
        // The label is between the sender's line and the next one, so that it covers neither.
        const double lanes = std::abs(line.dy()) / laneHeight;
        box.moveCenter(line.pointAt(0.5 / std::max(1.0, lanes)));
        const auto overlaps = [&box](const QRectF& other) { return other.intersects(box); };
        if (box.width() > 2 * line.dx() || std::ranges::any_of(taken, overlaps)) return;
        taken.push_back(box);
        painter.fillRect(box, theme.ground);
        painter.setPen(colourOf(matterOf(sending), theme));
        painter.drawText(box, Qt::AlignCenter, label);
    });
}

void HappenedView::drawLogged(QPainter& painter) const {
    const Theme& theme = themeOf(*this);
    painter.setPen(QPen(theme.text, 1.2));
    painter.setBrush(theme.ground);
    forEachLogged([&painter](const zk::trace::Event&, QPointF mark) {
        painter.drawRect(QRectF(mark - QPointF(3, 3), QSizeF(6, 6)));
    });
}

// Marks the times at which a leader starts serving in a new epoch.
void HappenedView::drawEpochs(QPainter& painter) const {
    const Theme& theme = themeOf(*this);
    const auto& events = staged_->recording().events();
    const auto [from, to] = inSight();
    const std::size_t first = staged_->recording().countAt(from), last = staged_->recording().countAt(to);
    if (last - first > kManyLines) return;
    painter.setFont(scaled(baseFont(), 0.86));
    std::int64_t epoch = 0; // The current epoch. Servers that join it later get no mark.
    for (const auto& [sid, server] : staged_->recording().sceneAt(from).servers)
        if (server.phase == Phase::Broadcast) epoch = std::max(epoch, server.epoch);
    for (std::size_t each = first; each < last; ++each) {
        const auto* const serving = events[each].as<zk::trace::Serving>();
        if (serving == nullptr || serving->epoch == epoch) continue;
        epoch = serving->epoch;
        const double x = xOf(events[each].at);
        painter.setPen(QPen(theme.leading, 1.4));
        painter.drawLine(QPointF(x, plot().top()), QPointF(x, plot().bottom()));
        const QString text = tr("epoch %1").arg(epoch);
        const QRectF place(QPointF(x + 4, plot().top()), QFontMetricsF(painter.font()).size(0, text));
        painter.fillRect(place, theme.ground); // The label overlaps the first server's line.
        painter.drawText(place, Qt::AlignLeft, text);
    }
}

// Marks each cut or restored link with a dashed line from the receiver's lane halfway to the sender's.
void HappenedView::drawCuts(QPainter& painter) const {
    const Theme& theme = themeOf(*this);
    for (const Recording::Link& link : staged_->recording().links()) {
        if (!isShown(link.from) || !isShown(link.to)) continue;
        const double x = xOf(link.at);
        if (x < plot().left() || x > plot().right()) continue;
        const QPointF deaf(x, laneOf(link.to)), other(x, laneOf(link.from));
        painter.setPen(QPen(link.cut ? theme.crashed : theme.leading, 1.4, Qt::DashLine));
        painter.drawLine(deaf, (deaf + other) / 2);
    }
}

void HappenedView::draw() {
    const double ratio = devicePixelRatioF();
    drawn_ = QPixmap(size() * ratio);
    drawn_.setDevicePixelRatio(ratio * zoom());
    drawn_.fill(themeOf(*this).ground);
    QPainter painter(&drawn_);
    painter.setClipRect(plot());
    drawSilences(painter);
    painter.setClipping(false);
    drawTime(painter);
    painter.setClipping(true);
    drawLives(painter);
    drawCuts(painter);
    drawMessages(painter);
    drawLabels(painter);
    drawLogged(painter);
    drawEpochs(painter);
}

// Highlights the message, its cause and its effects.
void HappenedView::drawCauses(QPainter& painter, std::size_t message) const {
    const Theme& theme = themeOf(*this);
    const Recording& recording = staged_->recording();
    const auto line = [&](std::size_t of, const QColor& colour, double width) {
        const Message& one = recording.messages()[of];
        if (!isShown(one.from) || !isShown(one.to) || one.sent > staged_->playback().seen()) return;
        painter.setPen(QPen(colour, width));
        painter.setBrush(colour);
        painter.drawLine(lineOf(one));
        painter.setPen(Qt::NoPen);
        arrow(painter, lineOf(one));
    };
    for (const std::size_t effect : effectsOf(recording, message))
        line(effect, theme.accent, 2);
    if (const auto cause = causeOf(recording, message)) line(*cause, theme.accent, 3);
    line(message, theme.text, 2.4);
}

// Draws a box with the message's content next to its arrow.
void HappenedView::drawLetter(QPainter& painter, const Message& message) const {
    const Theme& theme = themeOf(*this);
    const zk::trace::Event& sending = staged_->recording().events()[message.sending];
    const QPointF middle = lineOf(message).center();
    const QString title =
        tr("Server %1 to %2: %3").arg(message.from).arg(message.to).arg(messageLabel(sending));
    QString when = tr("Still in flight");
    if (staged_->recording().isLost(message))
        when = tr("Never received");
    else if (message.received <= staged_->playback().seen())
        when = tr("Latency: %1 ms").arg(ms(message.received - message.sent), 0, 'f', 2);
    const QFont plain = baseFont();
    const QFont bold = inBold(plain);
    const QString whole = letterOf(sending).whole;
    const double height = QFontMetricsF(plain).height() + 2;
    const double breadth =
        std::max({QFontMetricsF(bold).horizontalAdvance(title), QFontMetricsF(plain).horizontalAdvance(whole),
                  QFontMetricsF(plain).horizontalAdvance(when)}) +
        24;
    QRectF box(middle.x() + 14, middle.y() + 12, breadth, 3 * height + 12);
    if (box.right() > area().width() - 4) box.moveRight(middle.x() - 14);
    if (box.bottom() > area().height() - 2) box.moveBottom(area().height() - 2);
    if (box.left() < 4) box.moveLeft(4);
    painter.setPen(QPen(theme.text, 1.25));
    painter.setBrush(theme.ground);
    painter.drawRoundedRect(box, 6, 6);
    QRectF text = box.adjusted(12, 6, -12, 0);
    text.setHeight(height);
    painter.setFont(bold);
    painter.drawText(text, Qt::AlignVCenter, title);
    painter.setFont(plain);
    painter.drawText(text.translated(0, height), Qt::AlignVCenter, whole);
    painter.setPen(theme.quiet);
    painter.drawText(text.translated(0, 2 * height), Qt::AlignVCenter, when);
}

void HappenedView::drawNames(QPainter& painter) const {
    const Theme& theme = themeOf(*this);
    const auto& servers = staged_->scene().servers;
    const QFont bold = inBold(baseFont());
    for (const Sid sid : lanes_) {
        const double lane = laneOf(sid);
        if (const auto member = servers.find(sid); member != servers.end())
            paintState(painter, QRectF(kMargin, lane - 6, 12, 12), member->second.state,
                       member->second.inferred, theme);
        painter.setPen(theme.text);
        painter.setFont(bold);
        painter.drawText(QRectF(kMargin + 18, lane - 12, 30, 24), Qt::AlignVCenter, QString::number(sid));
    }
}

void HappenedView::drawMoment(QPainter& painter) const {
    const Theme& theme = themeOf(*this);
    const double x = xOf(staged_->playback().moment());
    if (x < plot().left() || x > plot().right()) return;
    painter.setPen(QPen(theme.accent, 2));
    painter.drawLine(QPointF(x, plot().top()), QPointF(x, plot().bottom()));
    const QPointF head[] = {{x - 6, plot().top() - 4}, {x + 6, plot().top() - 4}, {x, plot().top() + 5}};
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme.accent);
    painter.drawPolygon(head, 3);
}

void HappenedView::paintEvent(QPaintEvent*) {
    const Theme& theme = themeOf(*this);
    QPainter painter(this);
    painter.fillRect(rect(), theme.ground);
    if (!staged_) return;
    painter.scale(zoom(), zoom());
    if (drawn_.isNull()) draw();
    painter.drawPixmap(0, 0, drawn_);
    // Hides the part that has not been played yet.
    const double future = std::clamp(xOf(staged_->playback().seen()), plot().left(), plot().right() + 1);
    painter.fillRect(QRectF(QPointF(future, plot().top()), area().bottomRight()), theme.ground);
    painter.setPen(theme.quiet);
    painter.setFont(scaled(baseFont(), 0.86));
    for (const auto& [x, time] : times_)
        if (x <= future)
            painter.drawText(QRectF(x - 50, plot().bottom() + 2, 100, kAxis), Qt::AlignHCenter | Qt::AlignTop,
                             time);
    painter.setRenderHint(QPainter::Antialiasing);
    drawNames(painter);
    drawMoment(painter);
    const auto& messages = staged_->recording().messages();
    if (under_ && *under_ < messages.size()) {
        drawCauses(painter, *under_);
        drawLetter(painter, messages[*under_]);
    }
    if (!hasFocus()) return;
    painter.setPen(theme.accent);
    painter.setBrush(Qt::NoBrush);
    painter.drawRect(area().adjusted(0.5, 0.5, -0.5, -0.5));
}

} // namespace viv
