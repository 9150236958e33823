// EventAxis is a nonlinear time axis that compresses idle periods. A message takes a millisecond and a
// timeout takes 200 ms, so a linear axis cannot show both. The first milliseconds between two events are
// drawn to scale, and the rest logarithmically: 200 ms takes the space of 7 ms, and a minute that of 12 ms.
#pragma once

#include "base/time.h"

#include <cstddef>
#include <vector>

namespace viv {

class EventAxis {
  public:
    using Instant = zk::Instant;

    // An idle period shorter than this is not compressed.
    static constexpr zk::Duration kUncompressed = std::chrono::milliseconds(3);

    explicit EventAxis(Instant start = {}) : start_(start) {}
    // Events must be added in chronological order.
    void add(Instant event);
    // Keeps the given number of events and discards the later ones.
    void keep(std::size_t events) { knots_.resize(events); }

    // Returns the position of a time. The start is at 0, and the unit is one uncompressed millisecond.
    double at(Instant moment) const;
    Instant momentAt(double place) const;

  private:
    struct Knot {
        Instant at;
        double place;
    };
    // Returns the knot before the index `next`, or the start if there is none.
    Knot before(std::size_t next) const { return next == 0 ? Knot{start_, 0} : knots_[next - 1]; }
    std::size_t nextAfter(Instant moment) const;

    Instant start_;
    std::vector<Knot> knots_;
};

} // namespace viv
