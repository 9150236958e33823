// Ring computes the positions of the servers and links in the ensemble view. Painting and hit testing share
// this geometry.
#pragma once

#include "base/ids.h"

#include <QLineF>
#include <QRectF>

#include <optional>
#include <utility>
#include <vector>

namespace viv {

using zk::Sid;

class Ring {
  public:
    // The first server is at the top, and the others follow clockwise.
    Ring(const QRectF& area, std::vector<Sid> servers);

    QPointF centre() const { return centre_; }
    // Returns the position of the quorum summary: the centre or, with two servers, a point next to their
    // link.
    QPointF middle() const { return centre_ + QPointF(servers_.size() == 2 ? radius_ * 0.7 : 0, 0); }
    double disc() const { return disc_; } // The radius of a server's disc.
    double radius() const { return radius_; }
    QPointF of(Sid sid) const;
    bool isAtTop(Sid sid) const; // If true, the label is drawn above the server.
    // Returns the line from the edge of one disc to the edge of the other.
    QLineF link(Sid from, Sid to) const;
    std::optional<Sid> serverAt(QPointF point) const;
    // Returns the links that the line crosses.
    std::vector<std::pair<Sid, Sid>> crossed(const QLineF& line) const;

  private:
    std::vector<Sid> servers_;
    QPointF centre_;
    double radius_ = 0, disc_ = 0;
};

} // namespace viv
