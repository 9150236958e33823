#include "health/tracker_series.h"

#include <algorithm>
#include <utility>

namespace zk::health::rules {

// A rise sets a new recent high, at a quarter of the mean speed or more. Jitter and a trickle do not count.
bool Series::isRise(Instant at, double value) const {
    if (points_.empty() || at <= points_.front().at) return true;
    double high = points_.back().highest;
    for (std::size_t index = points_.size() * 3 / 4; index < points_.size(); ++index)
        high = std::max(high, points_[index].highest);
    const double meanSpeed = (value - points_.front().value) / inSeconds(at - points_.front().at);
    return value > high && value - high >= meanSpeed * inSeconds(at - addedAt_) / 4;
}

void Series::add(Instant at, double value) {
    if (points_.empty()) roseAt_ = at;
    const Duration pause = isRise(at, value) ? at - std::exchange(roseAt_, at) : Duration::zero();
    addedAt_ = at;
    if (points_.empty() || at - points_.back().at >= period_) {
        if (points_.size() == kPoints) points_.erase(points_.begin());
        points_.push_back({at, value, value});
    }
    Point& point = points_.back();
    point.value = std::min(point.value, value);
    point.highest = std::max(point.highest, value);
    point.longestPause = std::max(point.longestPause, pause);
}

std::optional<double> Series::median(std::size_t ignored) const {
    if (points_.size() <= ignored) return std::nullopt;
    std::vector<double> values;
    for (std::size_t index = 0; index < points_.size() - ignored; ++index)
        values.push_back(points_[index].value);
    const auto middle = values.begin() + static_cast<std::ptrdiff_t>((values.size() - 1) / 2);
    std::nth_element(values.begin(), middle, values.end());
    return *middle;
}

std::optional<Growth> Series::growth(std::size_t minPoints) const {
    if (points_.size() < minPoints) return std::nullopt;

    std::array<std::optional<double>, 4> floors;
    Duration longestPause{};
    for (std::size_t index = 0; index < points_.size(); ++index) {
        const std::size_t quarter = index * floors.size() / points_.size();
        floors[quarter] = std::min(floors[quarter].value_or(points_[index].value), points_[index].value);
        // The first quarter may include the idle time before the growth began.
        if (quarter > 0) longestPause = std::max(longestPause, points_[index].longestPause);
    }
    if (addedAt_ - roseAt_ > longestPause * 3 / 2) return std::nullopt;

    const double total = floors.back().value() - floors.front().value();
    const double seconds = inSeconds(points_.back().at - points_.front().at);
    if (total <= 0 || seconds <= 0) return std::nullopt;
    for (std::size_t quarter = 1; quarter < floors.size(); ++quarter)
        if (floors[quarter].value() - floors[quarter - 1].value() < total / 10) return std::nullopt;
    return Growth{floors.front().value(), points_.back().value, seconds};
}

void Trend::add(Instant at, double value) {
    for (Series& scale : scales_)
        scale.add(at, value);
}

void Trend::clear() {
    for (Series& scale : scales_)
        scale.clear();
}

std::vector<Growth> Trend::growths(std::size_t minPoints) const {
    std::vector<Growth> all;
    for (const Series& scale : scales_)
        if (const auto found = scale.growth(minPoints)) all.push_back(*found);
    return all;
}

std::optional<double> Trend::rate() const {
    const std::vector<Growth> all = growths(8);
    return all.empty() ? std::nullopt : std::optional(all.front().perSecond());
}

} // namespace zk::health::rules
