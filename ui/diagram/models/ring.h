// Ring computes where the servers and their links are in a diagram. The result depends only on the area and
// the order of the servers, so servers do not move when their state changes. It is a value type. All lengths
// are in units (see frame.h).
#pragma once

#include "ensemble/election_scene.h"

#include <QLineF>
#include <QRectF>

#include <map>
#include <vector>

namespace viv {

using zk::ensemble::ElectionScene;
using zk::ensemble::ServerKey;

class Ring {
  public:
    static constexpr double kTimerMargin = 8; // The room around a disc for a timer's ring.

    // Each server is a disc. The first is `turn` degrees clockwise from the top, and the others follow
    // clockwise. They do not overlap if the area is at least minimumHeight() high and wide.
    Ring(const QRectF& area, const ElectionScene& scene, double turn = 0);
    static double minimumHeight(std::size_t servers);

    // These functions require one of the ring's servers. body() returns its disc, badge() the place of its
    // vote, and bounds() both.
    QRectF body(ServerKey key) const;
    QRectF badge(ServerKey key) const;
    QRectF bounds(ServerKey key) const { return body(key).united(badge(key)); }
    // Returns a point next to the server, on the side that faces away from the centre.
    QPointF outside(ServerKey key) const;
    // Returns the line from the edge of one server to the edge of the other.
    QLineF link(ServerKey from, ServerKey to) const;
    // Returns the part of that line that no badge covers.
    QLineF route(ServerKey from, ServerKey to) const;

  private:
    bool arrange(const QRectF& area, const std::vector<ServerKey>& servers, double turn);
    QPointF edge(ServerKey key, ServerKey towards, bool avoidsBadge) const;

    double radius_ = 0;
    QPointF centre_;
    std::map<ServerKey, QPointF> centres_;
};

} // namespace viv
