#include "health/tracker_series.h"

#include <algorithm>

namespace zk::health::rules {

void Series::add(Instant at, double value) {
    if (!points_.empty() && at - points_.back().at < period_) {
        points_.back().value = std::min(points_.back().value, value);
        return;
    }
    if (points_.size() == kPoints) points_.erase(points_.begin());
    points_.push_back({at, value});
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
    for (std::size_t index = 0; index < points_.size(); ++index) {
        std::optional<double>& lowest = floors[index * floors.size() / points_.size()];
        lowest = std::min(lowest.value_or(points_[index].value), points_[index].value);
    }
    const double total = *floors.back() - *floors.front();
    const double seconds = inSeconds(points_.back().at - points_.front().at);
    if (total <= 0 || seconds <= 0) return std::nullopt;
    for (std::size_t quarter = 1; quarter < floors.size(); ++quarter)
        if (*floors[quarter] - *floors[quarter - 1] < total / 10) return std::nullopt;
    return Growth{*floors.front(), points_.back().value, seconds};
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
