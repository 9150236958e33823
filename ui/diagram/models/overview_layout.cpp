#include "ui/diagram/models/overview_layout.h"

#include "ui/diagram/models/label_space.h"

#include <QLineF>

#include <algorithm>
#include <cmath>
#include <utility>

namespace viv {

using zk::ensemble::ServerKey;

namespace {

constexpr QSizeF kOverviewClient(176, 80), kOverviewRow(112, 32);
constexpr double kOverviewGap = 6;
constexpr double kOverviewMargin = 14; // The room around a disc for its timer and its badge.

// Returns how far the centre of a label must be from the end of a line to keep clear of what is there.
double clearanceOf(const QLineF& line, QSizeF label) {
    const QLineF unit = line.unitVector();
    return (std::abs(unit.dx()) * label.width() + std::abs(unit.dy()) * label.height()) / 2 + 16;
}

} // namespace

OverviewLayout::OverviewLayout(const QRectF& area, std::vector<ServerKey> servers, std::size_t clients)
    : area_(area), servers_(std::move(servers)), clients_(clients), isTall_(area.height() > area.width()),
      length_(std::max(area.width(), area.height())), breadth_(std::min(area.width(), area.height())),
      radius_(std::clamp(breadth_ * 0.155, 40.0, 72.0)) {}

QPointF OverviewLayout::at(double along, double across) const {
    return isTall_ ? QPointF(area_.center().x() + across, area_.top() + along)
                   : QPointF(area_.left() + along, area_.center().y() + across);
}

// Returns 0 for the server in the middle, and -1 or 1 for the others.
double OverviewLayout::sideOf(ServerKey key) const {
    if (key == servers_.back()) return 0;
    return key == servers_.front() ? -1 : 1;
}

QRectF OverviewLayout::disc(ServerKey key) const {
    const double side = sideOf(key);
    const double rows = isTall_ ? kMaxRows * (kOverviewRow.height() + kOverviewGap) : kOverviewRow.width();
    const double along =
        side == 0 ? length_ * (isTall_ ? 0.4 : 0.48) : length_ - rows - radius_ - 2 * kOverviewMargin;
    return centredAt(at(along, side * (breadth_ / 2 - radius_ - kOverviewMargin)),
                     QSizeF(radius_, radius_) * 2);
}

QRectF OverviewLayout::client(std::size_t index) const {
    const double across = isTall_ ? kOverviewClient.width() : kOverviewClient.height();
    const double pitch = std::min(breadth_ / double(clients_), 2.2 * across);
    QSizeF size = kOverviewClient;
    (isTall_ ? size.rwidth() : size.rheight()) = std::min(across, pitch - kOverviewGap);

    const double along = (isTall_ ? size.height() : size.width()) / 2 + kOverviewGap;
    return centredAt(at(along, pitch * (double(index) - double(clients_ - 1) / 2)), size);
}

QRectF OverviewLayout::row(ServerKey key, std::size_t index, std::size_t count) const {
    const QRectF server = disc(key);
    const double pitch = kOverviewRow.height() + kOverviewGap;
    const bool isBelow = (sideOf(key) == 0) != isTall_;
    if (isBelow)
        return {QPointF(server.center().x() - kOverviewRow.width() / 2,
                        server.bottom() + kOverviewMargin + pitch * double(index)),
                kOverviewRow};
    return centredAt({server.right() + kOverviewMargin + kOverviewRow.width() / 2,
                      server.center().y() + pitch * (double(index) - double(count - 1) / 2)},
                     kOverviewRow);
}

QPointF OverviewLayout::edgeOf(ServerKey key, QPointF towards) const {
    QLineF radius(disc(key).center(), towards);
    radius.setLength(radius_);
    return radius.p2();
}

QPolygonF OverviewLayout::link(ServerKey from, ServerKey to) const {
    return QPolygonF() << edgeOf(from, disc(to).center()) << edgeOf(to, disc(from).center());
}

// A connection to an outer server bends around the server in the middle and its values.
QPolygonF OverviewLayout::connection(std::size_t index, ServerKey server) const {
    const QRectF box = client(index);
    QPolygonF route;
    route << (isTall_ ? QPointF(box.center().x(), box.bottom()) : QPointF(box.right(), box.center().y()));
    const double side = sideOf(server);
    if (side == 0) return route << edgeOf(server, route.back());

    const QPointF diagonal = at(-1, side) - at(0, 0);
    const QPointF end = edgeOf(server, disc(server).center() + diagonal), bend = at(length_ * 0.33, 0);
    return route << (isTall_ ? QPointF(end.x(), bend.y()) : QPointF(bend.x(), end.y())) << end;
}

QPointF centreOnRoute(const QPolygonF& route, QSizeF label, double way) {
    std::vector<QLineF> legs;
    double length = 0;
    for (qsizetype point = 1; point < route.size(); ++point)
        length += legs.emplace_back(route[point - 1], route[point]).length();

    // A bent route leaves its client at a steep angle, so a label needs more distance to clear the box.
    const double extra = legs.size() > 1 ? 26 : 0;
    const double first = std::min(clearanceOf(legs.front(), label) + extra, length / 2);
    const double last = std::max(length - clearanceOf(legs.back(), label) - extra, length / 2);
    double distance = first + way * (last - first);
    for (const QLineF& leg : legs) {
        if (distance <= leg.length()) return leg.pointAt(distance / leg.length());
        distance -= leg.length();
    }
    return route.back();
}

} // namespace viv
