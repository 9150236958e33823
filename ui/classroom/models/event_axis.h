// EventAxis: a scale on which moments stand as far apart as they are for an eye that follows events. Messages
// take a millisecond and waits two hundred: on a true scale one sees either. Here the first milliseconds
// between two events count whole, and the rest of a silence little: 200 ms are as long as 7, a minute as long
// as 12.
#pragma once

#include "base/time.h"

#include <cstddef>
#include <vector>

namespace viv {

class EventAxis {
  public:
    using Instant = zk::Instant;

    // A silence shorter than this has its true length.
    static constexpr zk::Duration kWhole = std::chrono::milliseconds(3);

    explicit EventAxis(Instant start = {}) : start_(start) {}
    // Events are added in order of time.
    void add(Instant event);
    // Forgets all but the first so many of them.
    void keep(std::size_t events) { knots_.resize(events); }

    // Where a moment stands: 0 at the start, and 1 further for each millisecond that counts.
    double at(Instant moment) const;
    Instant momentAt(double place) const;

  private:
    struct Knot {
        Instant at;
        double place;
    };
    // The last event up to there, or the start.
    Knot before(std::size_t next) const { return next == 0 ? Knot{start_, 0} : knots_[next - 1]; }
    std::size_t nextAfter(Instant moment) const;

    Instant start_;
    std::vector<Knot> knots_;
};

} // namespace viv
