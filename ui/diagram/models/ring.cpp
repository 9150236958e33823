#include "ui/diagram/models/ring.h"

#include "ui/diagram/models/server_style.h"

#include <QPolygonF>

#include <algorithm>
#include <cmath>
#include <numbers>

namespace viv {

namespace {

constexpr int kLargestDisc = 56, kSmallestDisc = 32;

// Returns evenly spaced points on a unit circle, clockwise from `turn` degrees after the top.
QPolygonF pointsOnCircle(std::size_t count, double turn) {
    if (count == 2) return QPolygonF() << QPointF(-1, 0) << QPointF(1, 0);
    QPolygonF points;
    for (std::size_t each = 0; each < count; ++each) {
        const double angle = 2 * std::numbers::pi * (double(each) / double(count) + turn / 360);
        points << QPointF(std::sin(angle), -std::cos(angle));
    }
    return points;
}

} // namespace

Ring::Ring(const QRectF& area, const ElectionScene& scene, double turn) : centre_(area.center()) {
    std::vector<ServerKey> servers;
    for (const auto& [key, server] : scene.servers)
        servers.push_back(key);

    for (int radius = kLargestDisc; radius >= kSmallestDisc; --radius) {
        radius_ = radius;
        if (arrange(area, servers, turn)) return;
    }
}

double Ring::minimumHeight(std::size_t servers) {
    return 90 + 36 * double(servers);
}

// Places the servers. Returns true if there is room for an arrow between neighbours.
bool Ring::arrange(const QRectF& area, const std::vector<ServerKey>& servers, double turn) {
    const QRectF badge = voteBadgeOf({-radius_, -radius_, 2 * radius_, 2 * radius_});
    const double margin = radius_ + kTimerMargin, side = std::max(margin, badge.right());
    const QRectF room = area.adjusted(side, margin, -side, -std::max(margin, badge.bottom()));
    const QPolygonF points = pointsOnCircle(servers.size(), turn);
    const QRectF extent = points.boundingRect();
    const double scaleX =
        extent.width() > 0.01 ? std::min(room.width(), 1.7 * room.height()) / extent.width() : 0;
    const double scaleY =
        extent.height() > 0.01 ? std::min(room.height(), 1.2 * room.width()) / extent.height() : 0;

    const double distance = radius_ * (servers.size() <= 6 ? 3.5 : 2.6);
    centres_.clear();
    for (std::size_t each = 0; each < servers.size(); ++each) {
        const QPointF offset = points[qsizetype(each)] - extent.center();
        centres_[servers[each]] = room.center() + QPointF(offset.x() * scaleX, offset.y() * scaleY);
    }

    for (auto one = centres_.begin(); one != centres_.end(); ++one)
        for (auto other = centres_.begin(); other != one; ++other)
            if (QLineF(one->second, other->second).length() < distance ||
                bounds(one->first).intersects(bounds(other->first)))
                return false;
    return true;
}

QRectF Ring::body(ServerKey key) const {
    return {centres_.at(key) - QPointF(radius_, radius_), QSizeF(2 * radius_, 2 * radius_)};
}

QRectF Ring::badge(ServerKey key) const {
    return voteBadgeOf(body(key));
}

QPointF Ring::outside(ServerKey key) const {
    const QPointF centre = centres_.at(key);
    return centre +
           QPointF(centre.x() > centre_.x() + 1 ? 1 : -1, centre.y() > centre_.y() ? 1 : -1) * radius_;
}

// Returns the point at which the line towards another server leaves a server's disc, or also its badge.
QPointF Ring::edge(ServerKey key, ServerKey towards, bool avoidsBadge) const {
    const QLineF line(centres_.at(key), centres_.at(towards));
    const double length = std::max(line.length(), 1.0);
    double distance = radius_ + 2;
    while (avoidsBadge && distance < length / 2 && badge(key).contains(line.pointAt(distance / length)))
        distance += 2;
    return line.pointAt(std::min(distance / length, 0.5));
}

QLineF Ring::link(ServerKey from, ServerKey to) const {
    return {edge(from, to, false), edge(to, from, false)};
}

QLineF Ring::route(ServerKey from, ServerKey to) const {
    return {edge(from, to, true), edge(to, from, true)};
}

} // namespace viv
