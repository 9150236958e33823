// Ring computes where the servers and their links are in a diagram. The result depends only on the area, the
// order of the servers and the width of their numbers, so servers do not move when their state changes. It
// is a value type. All lengths are in units (see frame.h).
#pragma once

#include "base/ids.h"

#include <QLineF>
#include <QRectF>

#include <map>
#include <vector>

namespace viv {

using zk::Sid;

class Ring {
  public:
    // The shape of a server. Ring chooses the first one that fits.
    enum class Form {
        Disc,      // A circle with the ID, the zxid and the epoch. The state is above or below it.
        Card,      // A box with the ID and the zxid, the state, and the epoch.
        SmallCard, // A card without the epoch.
    };
    static constexpr double kTimerMargin = 10; // The room around a disc for a timer's ring.

    // The first server is at the top, and the others follow clockwise. `numberWidth` is the width of the
    // widest zxid or epoch. Servers do not overlap if the area is at least minimumHeight() high and three
    // cards wide.
    Ring(const QRectF& area, const std::vector<Sid>& servers, double numberWidth);
    static double minimumHeight(std::size_t servers);

    Form form() const { return form_; }
    // These functions require one of the ring's servers. body() returns its disc or card, and bounds() also
    // includes the timer and the state.
    QRectF body(Sid sid) const;
    QRectF bounds(Sid sid) const { return bounds_.at(sid); }
    // Returns the strip of bounds() that faces away from the centre. The state of a disc is drawn there.
    QRectF stateBox(Sid sid) const;
    // Returns the line from the edge of one server to the edge of the other.
    QLineF link(Sid from, Sid to) const;

  private:
    bool arrange(const QRectF& area, const std::vector<Sid>& servers, QSizeF size, double evenness,
                 double gap);
    bool hasStateAbove(Sid sid) const { return bounds(sid).center().y() < centre_.y() - 1; }
    QPointF anchor(Sid sid) const;
    QPointF edge(Sid sid, QPointF towards) const;

    Form form_ = Form::Disc;
    double radius_ = 0; // The radius of a disc.
    QPointF centre_;
    std::map<Sid, QRectF> bounds_;
};

} // namespace viv
