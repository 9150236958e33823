// OverviewLayout computes where the clients, the servers and their values are in the overview of a lesson.
// The clients come first, then the server with the largest ID, which usually leads, and then the others. They
// run from left to right, or from top to bottom in a tall area. It is a value type, and lengths are in units.
#pragma once

#include "ensemble/server_key.h"

#include <QPolygonF>
#include <QRectF>

#include <cstddef>
#include <vector>

namespace viv {

class OverviewLayout {
  public:
    static constexpr std::size_t kMaxClients = 4, kMaxRows = 3;

    // `servers` must not be empty, and must have at most kMaxOverviewServers elements.
    OverviewLayout(const QRectF& area, std::vector<zk::ensemble::ServerKey> servers, std::size_t clients);

    QRectF disc(zk::ensemble::ServerKey key) const;
    QRectF client(std::size_t index) const;
    // Returns the box of one of `count` rows of text next to a server.
    QRectF row(zk::ensemble::ServerKey key, std::size_t index, std::size_t count) const;
    // These return a line from the edge of the first to the edge of the second.
    QPolygonF link(zk::ensemble::ServerKey from, zk::ensemble::ServerKey to) const;
    QPolygonF connection(std::size_t index, zk::ensemble::ServerKey server) const;

  private:
    // Converts a distance along the diagram, and one across it from its middle, to a point.
    QPointF at(double along, double across) const;
    double sideOf(zk::ensemble::ServerKey key) const;
    QPointF edgeOf(zk::ensemble::ServerKey key, QPointF towards) const;

    QRectF area_;
    std::vector<zk::ensemble::ServerKey> servers_;
    std::size_t clients_;
    bool isTall_;
    double length_, breadth_, radius_;
};

// Returns the centre of a label on a route. The label is just clear of the route's start if `way` is 0, and
// of its end if `way` is 1.
QPointF centreOnRoute(const QPolygonF& route, QSizeF label, double way);

} // namespace viv
