#include "ui/classroom/models/ring.h"

#include <QPolygonF>

#include <algorithm>
#include <cmath>
#include <numbers>

namespace viv {

namespace {

constexpr int kLargestDisc = 68, kSmallestDisc = 52;
constexpr double kServerCardWidth = 140, kServerCardHeight = 78, kSmallServerCardHeight = 52;
constexpr double kSmallServerCardGap = 3, kServerStateHeight = 24;

// Returns points on a unit circle, clockwise from the top. With an `evenness` of 0 their angles are evenly
// spaced, and with 1 their heights are, which suits wide shapes.
QPolygonF pointsOnCircle(std::size_t count, double evenness) {
    if (count == 2) return QPolygonF() << QPointF(-1, 0) << QPointF(1, 0);
    QPolygonF points;
    for (std::size_t each = 0; each < count; ++each) {
        const double down = 2 * double(std::min(each, count - each)) / double(count);
        const double y = std::lerp(-std::cos(down * std::numbers::pi), 2 * down - 1, evenness);
        const double x = std::sqrt(std::max(0.0, 1 - y * y));
        points << QPointF(2 * each > count ? -x : x, y);
    }
    return points;
}

} // namespace

Ring::Ring(const QRectF& area, const std::vector<Sid>& servers, double numberWidth) : centre_(area.center()) {
    // Discs leave about a quarter of the height free for the labels of messages.
    const double discsInHeight = servers.size() < 3 ? 3.5 : servers.size() == 3 ? 6.5 : 7.4;
    for (int radius = kLargestDisc; radius >= kSmallestDisc && servers.size() <= 6; radius -= 2) {
        radius_ = radius;
        if (radius_ * discsInHeight > area.height() || numberWidth > 1.6 * radius_) continue;
        const double side = 2 * (radius_ + kTimerMargin);
        if (arrange(area, servers, {std::max(side, kServerCardWidth), side + kServerStateHeight}, 0, 16))
            return;
    }
    const double width = std::max(kServerCardWidth, 58 + numberWidth);
    form_ = Form::Card;
    for (const double evenness : {0.0, 0.5, 1.0})
        if (arrange(area, servers, {width, kServerCardHeight}, evenness, evenness < 1 ? 28 : 8)) return;
    form_ = Form::SmallCard;
    if (!arrange(area, servers, {width, kSmallServerCardHeight}, 0.5, 28))
        arrange(area, servers, {width, kSmallServerCardHeight}, 1, 0);
}

double Ring::minimumHeight(std::size_t servers) {
    return double(servers / 2 + 1) * (kSmallServerCardHeight + kSmallServerCardGap) - kSmallServerCardGap;
}

// Places the servers. Returns true if they are at least `gap` apart.
bool Ring::arrange(const QRectF& area, const std::vector<Sid>& servers, QSizeF size, double evenness,
                   double gap) {
    const QPolygonF points = pointsOnCircle(servers.size(), evenness);
    const QRectF extent = points.boundingRect();
    const double width = std::min(area.width(), 1.7 * area.height()) - size.width();
    const double scaleX = extent.width() > 0.01 ? width / extent.width() : 0;
    const double scaleY = extent.height() > 0.01 ? (area.height() - size.height()) / extent.height() : 0;
    bool apart = true;
    bounds_.clear();
    for (std::size_t each = 0; each < servers.size(); ++each) {
        const QPointF offset = points[qsizetype(each)] - extent.center();
        QRectF placed({}, size);
        placed.moveCenter(centre_ + QPointF(offset.x() * scaleX, offset.y() * scaleY));
        for (const auto& [sid, other] : bounds_)
            apart = apart && !other.intersects(placed.adjusted(-gap, -gap, gap, gap));
        bounds_[servers[each]] = placed;
    }
    return apart;
}

QRectF Ring::body(Sid sid) const {
    if (form_ != Form::Disc) return bounds(sid);
    QRectF disc(0, 0, 2 * radius_, 2 * radius_);
    disc.moveCenter(bounds(sid).center() +
                    QPointF(0, (hasStateAbove(sid) ? 1 : -1) * kServerStateHeight / 2));
    return disc;
}

QRectF Ring::stateBox(Sid sid) const {
    const QRectF all = bounds(sid);
    return {all.left(), hasStateAbove(sid) ? all.top() : all.bottom() - kServerStateHeight, all.width(),
            kServerStateHeight};
}

// Returns the point at which a server's links aim. For a card it is near the inner edge, so that links do
// not pass behind the neighbouring cards.
QPointF Ring::anchor(Sid sid) const {
    if (form_ == Form::Disc) return body(sid).center();
    const QRectF inner = body(sid).adjusted(14, 14, -14, -14);
    const double x = std::clamp(centre_.x(), inner.left(), inner.right());
    const bool atSide = std::abs(x - centre_.x()) > inner.width() / 4;
    return {x, atSide ? inner.center().y() : std::clamp(centre_.y(), inner.top(), inner.bottom())};
}

// Returns the point at which the line from a server's anchor towards another point leaves its body.
QPointF Ring::edge(Sid sid, QPointF towards) const {
    const QLineF line(anchor(sid), towards);
    if (line.length() < 1) return towards;
    if (form_ == Form::Disc) return line.pointAt(std::min((radius_ + 2) / line.length(), 0.5));
    const QRectF card = body(sid).adjusted(-1, -1, 1, 1);
    double share = 0.5;
    if (line.dx() != 0)
        share = std::min(share, ((line.dx() > 0 ? card.right() : card.left()) - line.x1()) / line.dx());
    if (line.dy() != 0)
        share = std::min(share, ((line.dy() > 0 ? card.bottom() : card.top()) - line.y1()) / line.dy());
    return line.pointAt(share);
}

QLineF Ring::link(Sid from, Sid to) const {
    return {edge(from, anchor(to)), edge(to, anchor(from))};
}

} // namespace viv
