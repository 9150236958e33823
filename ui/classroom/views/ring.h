// Ring: where the servers of a stage stand, and the links between them. Only geometry: whoever paints and
// whoever asks what lies under the pointer get the same answer.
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
    // The first server stands at the top, the others follow clockwise.
    Ring(const QRectF& area, std::vector<Sid> servers);

    QPointF centre() const { return centre_; }
    // Where the majority stands: in the centre, but beside the only link of two servers.
    QPointF middle() const { return centre_ + QPointF(servers_.size() == 2 ? radius_ * 0.7 : 0, 0); }
    double disc() const { return disc_; } // the radius of a server
    double radius() const { return radius_; }
    QPointF of(Sid sid) const;
    bool isAtTop(Sid sid) const; // its word stands above it
    // From the edge of one to the edge of the other.
    QLineF link(Sid from, Sid to) const;
    std::optional<Sid> serverAt(QPointF point) const;
    // The links that a line goes across.
    std::vector<std::pair<Sid, Sid>> crossed(const QLineF& line) const;

  private:
    std::vector<Sid> servers_;
    QPointF centre_;
    double radius_ = 0, disc_ = 0;
};

} // namespace viv
