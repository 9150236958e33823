// ChartRange is the span of time that the zxid chart shows. It ends at the present, unless it is paused.
// A paused range can be scrolled back through the 15 minutes before the pause.
#pragma once

#include "base/time.h"

#include <array>
#include <optional>

namespace viv {

class ChartRange {
  public:
    // The lengths between which zoom() switches, in seconds.
    static constexpr std::array kLengths{2, 4, 8, 20, 60, 300, 900};

    std::chrono::seconds length() const { return length_; }
    // Keeps the end of the range in place.
    void setLength(std::chrono::seconds length);
    // Records the span that the chart shows now, which is shorter than length() while the record is young.
    void setShown(zk::WallTime from, zk::WallTime to);

    // Returns the time of the pause, or nothing if the range follows the present.
    std::optional<zk::WallTime> pausedAt() const { return pausedAt_; }
    // Pauses at the end of the shown span, or returns to the present.
    void setPaused(bool paused);
    // These two return the ends of a paused range.
    zk::WallTime from() const { return from_; }
    zk::WallTime to() const { return to_; }

    // Switches to the next shorter or longer length, if there is one. A paused range keeps the time at
    // `anchor` in place, which is 0 for its start and 1 for its end.
    void zoom(bool in, double anchor);
    // Moves a paused range by this share of its span. A negative share moves it into the past.
    void scroll(double share);

  private:
    void place(std::int64_t toMs, std::int64_t spanMs);

    std::chrono::seconds length_{60};
    zk::WallTime from_, to_;
    std::optional<zk::WallTime> pausedAt_;
};

} // namespace viv
