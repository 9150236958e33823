// Bounded time series, from which the rules derive baselines and forecasts.
#pragma once

#include "base/time.h"

#include <array>
#include <optional>
#include <vector>

namespace zk::health::rules {

inline double inSeconds(Duration duration) {
    return std::chrono::duration<double>(duration).count();
}

// A steady increase of a value.
struct Growth {
    double from = 0, to = 0;
    double seconds = 0;

    double perSecond() const { return (to - from) / seconds; }
};

// The latest kPoints points of a value. Each point is the lowest value in its period, so that short peaks do
// not look like growth.
class Series {
  public:
    static constexpr std::size_t kPoints = 60;

    // Each point covers `polls` polls, which are `interval` apart.
    Series(Duration interval, int polls) : period_(interval * polls - interval / 2) {}

    void add(Instant at, double value);
    void clear() { points_.clear(); }
    std::size_t size() const { return points_.size(); }
    // Returns the value `age` points before the latest one. Precondition: age < size().
    double before(std::size_t age) const { return points_[points_.size() - 1 - age].value; }
    // Returns the median of all points except the latest `ignored`, or nothing if there are none.
    std::optional<double> median(std::size_t ignored) const;
    // Returns the growth if there are at least `minPoints` points (4 or more), and the lowest value of each
    // quarter of them is clearly above that of the previous quarter. A step or a sawtooth is not growth,
    // and neither is a rise that has now paused for clearly longer than it ever did.
    std::optional<Growth> growth(std::size_t minPoints) const;

  private:
    struct Point {
        Instant at;
        double value = 0, highest = 0;
        Duration longestPause{}; // The longest time without a rise that ended in this period.
    };
    bool isRise(Instant at, double value) const;

    Duration period_;
    Instant addedAt_, roseAt_;
    std::vector<Point> points_;
};

// One value at three resolutions. With polls 5 s apart, they cover a day, an hour and five minutes.
class Trend {
  public:
    explicit Trend(Duration interval) : scales_{{{interval, 288}, {interval, 12}, {interval, 1}}} {}

    void add(Instant at, double value);
    void clear();
    // Returns the growth at each resolution that shows one, the longest period first.
    std::vector<Growth> growths(std::size_t minPoints) const;
    // Returns the increase per second over the longest period of steady growth, or nothing if there is none.
    std::optional<double> rate() const;

  private:
    std::array<Series, 3> scales_;
};

} // namespace zk::health::rules
