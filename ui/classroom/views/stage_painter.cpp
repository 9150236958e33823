#include "ui/classroom/views/stage_painter.h"

#include "ui/bridge/text.h"
#include "ui/classroom/models/words.h"
#include "ui/classroom/views/tally.h"
#include "ui/common/models/state_look.h"

#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <cmath>
#include <map>
#include <numbers>
#include <set>

namespace viv {

using zk::trace::ServerState;

namespace {

constexpr double kDot = 3.5;
constexpr double kRingWidth = 4, kLane = 9; // kLane offsets a message to its direction's side of the link.
constexpr double kLostAt = 0.35;            // The fraction of its route at which a lost message drops.
constexpr std::size_t kCrowd = 14;          // With more messages in flight, envelopes are drawn smaller.
// The area of a small envelope, and the fraction of the ring's area that envelopes may cover before they are
// drawn as dots.
constexpr double kPaper = 600, kCovered = 0.2;

using Look = Envelope::Look;

QFont sized(QFont font, double factor, bool bold = false) {
    font.setPointSizeF(font.pointSizeF() * factor);
    font.setBold(bold);
    return font;
}

void write(QPainter& painter, QPointF centre, const QString& text, const QFont& font, const QColor& colour) {
    painter.setFont(font);
    painter.setPen(colour);
    const QFontMetricsF metrics(font);
    const double width = metrics.horizontalAdvance(text) + 2;
    painter.drawText(
        QRectF(centre.x() - width / 2, centre.y() - metrics.height() / 2, width, metrics.height()),
        Qt::AlignCenter, text);
}

// Returns the message's route: its link, shortened so that the envelope is readable next to either server.
QLineF routeOf(const Ring& ring, const Recording::Message& message) {
    const QLineF link = ring.link(message.from, message.to);
    if (link.length() < 1) return link;
    const double room = std::min(ring.disc() * 0.75 / link.length(), 0.3);
    return {link.pointAt(room), link.pointAt(1 - room)};
}

QPointF asideOf(const QLineF& line) {
    return QPointF(-line.dy(), line.dx()) / line.length() * kLane;
}

// Returns how far a lost message has dropped, from 0 to 1.
double fallenBy(const Recording::Flight& flight) {
    return flight.lost ? std::max(0.0, (flight.way - kLostAt) / (1 - kLostAt)) : 0;
}

QFont fontOf(Look look, const StagePicture& picture) {
    return sized(picture.font, look == Look::Whole ? 1 : 0.82, true);
}

double flapOf(Look look, double height) {
    return look == Look::Whole ? height * 0.85 : 0;
}

QSizeF sizeOf(Look look, const Recording::Message& message, const StagePicture& picture) {
    if (look == Look::Dot) return {2 * kDot, 2 * kDot};
    const QFontMetricsF metrics(fontOf(look, picture));
    const double height = metrics.height() + 4;
    const QString text = letterOf(picture.recording.events()[message.sending]).brief;
    return {metrics.horizontalAdvance(text) + flapOf(look, height) + 12, height};
}

// Moves an envelope up or down to the nearest free position. Leaves it in place if there is none nearby.
QRectF besideOthers(const QRectF& paper, const std::vector<Envelope>& others) {
    for (int pixels = 0; pixels <= int(3 * paper.height()); pixels += 2)
        for (const int side : {-1, 1}) {
            const QRectF moved = paper.translated(0, side * pixels), wide = moved.adjusted(-1, -1, 1, 1);
            if (std::ranges::none_of(others,
                                     [&](const Envelope& each) { return each.paper.intersects(wide); }))
                return moved;
        }
    return paper;
}

class Stage {
  public:
    Stage(QPainter& painter, const Ring& ring, const StagePicture& picture)
        : painter_(painter), ring_(ring), picture_(picture), theme_(picture.theme),
          scene_(picture.recording.sceneAt(picture.moment)) {}

    void links();
    void messages();
    void servers();
    void clients();
    void majority();

  private:
    void cross(QPointF at);
    void server(Sid sid, const SceneServer& server);
    void wait(QPointF centre, const Wait& wait, double radius, double width, const QColor& colour);
    void envelope(const Envelope& envelope);
    void trail(const Envelope& envelope);

    QPainter& painter_;
    const Ring& ring_;
    const StagePicture& picture_;
    const Theme& theme_;
    const ElectionScene& scene_;
};

void Stage::cross(QPointF at) {
    constexpr double kReach = 5;
    painter_.setPen(QPen(theme_.crashed, 2, Qt::SolidLine, Qt::RoundCap));
    painter_.drawLine(at + QPointF(-kReach, -kReach), at + QPointF(kReach, kReach));
    painter_.drawLine(at + QPointF(kReach, -kReach), at + QPointF(-kReach, kReach));
}

// A link is solid if both servers are running and connected. A cross marks a cut link: in the middle if both
// directions are cut, and otherwise next to the server that receives nothing.
void Stage::links() {
    for (const auto& [one, first] : scene_.servers)
        for (const auto& [other, second] : scene_.servers) {
            if (other <= one) continue;
            const QLineF line = ring_.link(one, other);
            const bool whole = first.isUp() && second.isUp() && scene_.joined(one, other);
            painter_.setPen(QPen(theme_.line, 1.25, whole ? Qt::SolidLine : Qt::CustomDashLine));
            if (!whole) {
                QPen dashed = painter_.pen();
                dashed.setDashPattern({2, 5});
                painter_.setPen(dashed);
            }
            painter_.drawLine(line);
            const bool deafOther = scene_.cuts.contains({one, other}),
                       deafOne = scene_.cuts.contains({other, one});
            if (deafOne && deafOther)
                cross(line.center());
            else if (deafOther || deafOne)
                cross(line.pointAt(deafOther ? 0.85 : 0.15));
        }
}

// Draws the remaining time of a timer as a shrinking arc.
void Stage::wait(QPointF centre, const Wait& wait, double radius, double width, const QColor& colour) {
    if (!wait.runsAt(picture_.moment)) return;
    const auto seconds = [](Duration span) { return std::chrono::duration<double>(span).count(); };
    const double left = seconds(wait.until - picture_.moment) / seconds(wait.until - wait.from);
    painter_.setPen(QPen(colour, width, Qt::SolidLine, Qt::RoundCap));
    painter_.setBrush(Qt::NoBrush);
    painter_.drawArc(QRectF(centre.x() - radius, centre.y() - radius, 2 * radius, 2 * radius), 90 * 16,
                     -int(left * 360 * 16));
}

void Stage::server(Sid sid, const SceneServer& server) {
    const QPointF centre = ring_.of(sid);
    const double radius = ring_.disc();
    const QColor colour = theme_.state(server.state);
    const bool chosen = picture_.chosen == sid;
    QPen edge(chosen ? theme_.accent : theme_.line, chosen && picture_.hasFocus ? 3 : chosen ? 2 : 1.5);
    if (server.observer || server.inferred) edge.setStyle(Qt::DashLine);
    painter_.setPen(edge);
    painter_.setBrush(chosen ? theme_.hover : theme_.ground);
    painter_.drawEllipse(centre, radius, radius);
    wait(centre, server.notice, radius - kRingWidth - 1, 1.5, mixed(theme_.ground, colour, 0.55));
    wait(centre, server.lastWait, radius, kRingWidth, colour);
    wait(centre, server.patience, radius, kRingWidth, theme_.crashed);

    const double sign = radius * 0.42;
    paintState(painter_, QRectF(centre.x() - sign / 2, centre.y() - radius * 0.62, sign, sign), server.state,
               server.inferred, theme_);
    const double big = std::clamp(radius / 30, 0.9, 1.5);
    write(painter_, centre + QPointF(0, radius * 0.12), QString::number(sid), sized(picture_.font, big, true),
          theme_.text);
    if (radius > 30)
        write(painter_, centre + QPointF(0, radius * 0.58), zxidText(server.zxid),
              sized(picture_.fixed, 0.82), theme_.quiet);

    const QFont wordFont = sized(picture_.font, 0.9, true), phaseFont = sized(picture_.font, 0.82);
    const double height = QFontMetricsF(wordFont).height();
    const double side = ring_.isAtTop(sid) ? -1 : 1;
    const QPointF word = centre + QPointF(0, side * (radius + kRingWidth / 2 + height * 0.65));
    const QString state = stateWord(server.state);
    // The label has an opaque background, so that it stays readable when a message passes under it.
    const QSizeF size(QFontMetricsF(wordFont).horizontalAdvance(state) + 4, height);
    painter_.fillRect(QRectF(word - QPointF(size.width() / 2, size.height() / 2), size), theme_.ground);
    write(painter_, word, state, wordFont, colour);
    const bool onItsWay = server.phase == Phase::Discovery || server.phase == Phase::Synchronisation;
    if (onItsWay)
        write(painter_, word + QPointF(0, side * height * 0.9), Words::of(server.phase), phaseFont,
              theme_.quiet);
}

void Stage::servers() {
    for (const auto& [sid, each] : scene_.servers)
        server(sid, each);
}

// Draws disconnected clients with their remaining session time. For each server, only the session that
// expires first is drawn.
void Stage::clients() {
    std::map<Sid, Wait> first;
    for (const auto& [id, session] : scene_.sessions) {
        if (!session.left.runsAt(picture_.moment) || !scene_.servers.contains(session.server)) continue;
        const auto [found, isNew] = first.try_emplace(session.server, session.left);
        if (!isNew && session.left.until < found->second.until) found->second = session.left;
    }
    for (const auto& [sid, left] : first) {
        const QPointF at = clientOf(ring_, sid);
        painter_.setPen(Qt::NoPen);
        painter_.setBrush(theme_.ground);
        painter_.drawEllipse(at, kClient + 2, kClient + 2);
        painter_.setBrush(theme_.quiet);
        painter_.drawEllipse(at, kClient / 2, kClient / 2);
        wait(at, left, kClient, 2.5, theme_.crashed);
    }
}

void Stage::envelope(const Envelope& envelope) {
    const auto& [flight, look, paper] = envelope;
    const zk::trace::Event& sending = picture_.recording.events()[flight.message->sending];
    QColor colour = flight.lost ? theme_.crashed : colourOf(matterOf(sending), theme_);
    if (const double fallen = fallenBy(flight); fallen > 0 && !picture_.still)
        colour.setAlphaF(float(1 - fallen * 0.85));
    if (look == Look::Dot) {
        painter_.setPen(Qt::NoPen);
        painter_.setBrush(colour);
        painter_.drawEllipse(paper);
        return;
    }
    const double flap = flapOf(look, paper.height());
    painter_.setPen(QPen(colour, 1.5));
    painter_.setBrush(theme_.ground);
    painter_.drawRoundedRect(paper, 4, 4);
    const QPointF corner = paper.topLeft() + QPointF(4, 4);
    const QPointF fold[] = {corner, corner + QPointF(flap / 2, flap * 0.36), corner + QPointF(flap, 0)};
    painter_.setPen(QPen(colour, 1.25));
    if (flap > 0) painter_.drawPolyline(fold, 3);
    painter_.setFont(fontOf(look, picture_));
    painter_.setPen(flight.lost ? colour : theme_.text);
    painter_.drawText(paper.adjusted(flap + 4, 0, -4, 0), Qt::AlignCenter, letterOf(sending).brief);
}

// Draws a trail that shows where the message comes from.
void Stage::trail(const Envelope& envelope) {
    const Recording::Message& message = *envelope.flight.message;
    const QLineF line = routeOf(ring_, message);
    const double way = picture_.still ? 0.5 : envelope.flight.way;
    QColor colour = colourOf(matterOf(picture_.recording.events()[message.sending]), theme_);
    colour.setAlphaF(0.45F);
    painter_.setPen(QPen(colour, 2, Qt::SolidLine, Qt::RoundCap));
    painter_.drawLine(line.pointAt(std::max(0.0, way - 0.16)) + asideOf(line), envelope.paper.center());
}

void Stage::messages() {
    const auto all = envelopesOf(ring_, picture_);
    for (const Envelope& each : all)
        if (!each.flight.lost) trail(each);
    for (const Envelope& each : all)
        envelope(each);
}

// Draws the number of running servers, the quorum, and the votes of the leading candidate.
void Stage::majority() {
    const int voters = scene_.voters();
    const std::set<Sid> running = scene_.running();
    if (voters < 2 || ring_.radius() < ring_.disc() * 1.8) return;
    constexpr double kPiece = 17, kRow = 14, kBar = 6;
    const QPointF centre = ring_.middle();
    const QFont small = sized(picture_.font, 0.9), large = sized(picture_.font, 1.9, true);
    const double line = QFontMetricsF(small).height(), tall = QFontMetricsF(large).height();
    const QString count = Words::tr("%1 / %2").arg(running.size()).arg(voters);
    const auto [leader, votes] = scene_.front();
    const auto shares = scene_.shares(votes);
    const double bars = kRow * double(shares.size());
    const QString text = Words::front(scene_);
    const double width = std::max({QFontMetricsF(large).horizontalAdvance(count),
                                   QFontMetricsF(small).horizontalAdvance(text), kPiece * voters}) +
                         16;
    painter_.setPen(Qt::NoPen);
    QColor ground = theme_.ground;
    ground.setAlphaF(0.88F);
    painter_.setBrush(ground);
    painter_.drawRoundedRect(
        QRectF(centre.x() - width / 2, centre.y() - tall / 2 - line, width, tall + 2 * line + bars + 4), 6,
        6);
    write(painter_, centre - QPointF(0, tall / 2 + line * 0.4), Words::tr("running"), small, theme_.quiet);
    write(painter_, centre, count, large, scene_.isMajority(running) ? theme_.text : theme_.crashed);

    const bool decided =
        scene_.servers.contains(leader) && scene_.servers.at(leader).state == ServerState::Leading;
    double top = centre.y() + tall / 2 + 4;
    for (const Share& share : shares) {
        const double all = std::min(kPiece * double(share.all), width - 16);
        paintShare(painter_, QRectF(centre.x() - all / 2, top, all, kBar), scene_, share, votes,
                   decided ? theme_.leading : theme_.looking, theme_);
        top += kRow;
    }
    write(painter_, QPointF(centre.x(), top - 2 + line / 2), text, small, theme_.quiet);
}

} // namespace

Ring ringOf(const ElectionScene& scene, const QRectF& area) {
    std::vector<Sid> all;
    for (const auto& [sid, server] : scene.servers)
        all.push_back(sid);
    return {area, std::move(all)};
}

QPointF placeOf(const Ring& ring, const Recording::Flight& flight, bool still) {
    const QLineF line = routeOf(ring, *flight.message);
    if (line.length() < 1) return line.p1();
    const double way = still ? 0.5 : flight.lost ? std::min(flight.way, kLostAt) : flight.way;
    const double fallen = still ? 0 : fallenBy(flight);
    return line.pointAt(way) + asideOf(line) + QPointF(0, fallen * fallen * ring.disc() * 1.2);
}

std::vector<Envelope> envelopesOf(const Ring& ring, const StagePicture& picture) {
    const auto& servers = picture.recording.sceneAt(picture.moment).servers;
    const auto flights = picture.recording.inFlight(picture.moment, picture.shortest);
    const double room = std::numbers::pi * ring.radius() * ring.radius();
    const Look usual = flights.size() <= kCrowd                             ? Look::Whole
                       : double(flights.size()) * kPaper <= room * kCovered ? Look::Small
                                                                            : Look::Dot;
    std::vector<Envelope> all;
    for (const Recording::Flight& flight : flights) {
        const Recording::Message& message = *flight.message;
        if (!servers.contains(message.from) || !servers.contains(message.to)) continue;
        // The animation lasts longer than the real latency. A message is skipped if it has already arrived
        // and its receiver has stopped since.
        const bool arrived = message.receiving != Recording::kNone && message.received <= picture.moment;
        if ((arrived && !servers.at(message.to).isUp()) || routeOf(ring, message).length() < 1) continue;
        const Look look = usual == Look::Whole && flight.lost ? Look::Small : usual;
        QRectF paper({}, sizeOf(look, message, picture));
        paper.moveCenter(placeOf(ring, flight, picture.still));
        const bool yields = (picture.rests || picture.still) && look != Look::Dot;
        all.push_back({flight, look, yields ? besideOthers(paper, all) : paper});
    }
    std::ranges::reverse(all);
    return all;
}

QPointF clientOf(const Ring& ring, Sid server) {
    const QPointF at = ring.of(server);
    const double side = at.x() < ring.centre().x() - 1 ? -1 : 1;
    return at + QPointF(side, -1) * (ring.disc() * 0.71 + kClient);
}

void paintStage(QPainter& painter, const Ring& ring, const StagePicture& picture) {
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    Stage stage(painter, ring, picture);
    stage.links();
    stage.majority();
    stage.messages(); // Messages may cover the summary, which the vote panel repeats.
    stage.servers();
    stage.clients();
    painter.restore();
}

} // namespace viv
