#include "ui/chart/models/chart_range.h"

#include <algorithm>
#include <cmath>

namespace viv {

void ChartRange::setLength(std::chrono::seconds length) {
    length_ = length;
    if (pausedAt_) place(to_.ms, length.count() * 1000);
}

void ChartRange::setShown(zk::WallTime from, zk::WallTime to) {
    if (pausedAt_) return;
    from_ = from;
    to_ = to;
}

void ChartRange::setPaused(bool paused) {
    if (paused != pausedAt_.has_value()) pausedAt_ = paused ? std::optional(to_) : std::nullopt;
}

void ChartRange::zoom(bool in, double anchor) {
    const std::int64_t shownMs = to_.ms - from_.ms;
    // Zooming in starts from what is shown, so that the first step has a visible effect.
    const std::int64_t current =
        (in || pausedAt_) && shownMs > 0 ? std::min(shownMs / 1000, length_.count()) : length_.count();
    const auto next =
        in ? std::ranges::lower_bound(kLengths, current) : std::ranges::upper_bound(kLengths, current);
    if (next == (in ? kLengths.begin() : kLengths.end())) return;
    length_ = std::chrono::seconds(in ? *std::prev(next) : *next);
    const std::int64_t spanMs = length_.count() * 1000;
    if (pausedAt_) place(to_.ms - std::llround((1 - anchor) * double(shownMs - spanMs)), spanMs);
}

void ChartRange::scroll(double share) {
    const std::int64_t spanMs = to_.ms - from_.ms;
    if (pausedAt_) place(to_.ms + std::llround(share * double(spanMs)), spanMs);
}

void ChartRange::place(std::int64_t toMs, std::int64_t spanMs) {
    const std::int64_t last = pausedAt_.value_or(to_).ms;
    to_ = {std::min(last, std::max(toMs, last - std::int64_t(kLengths.back()) * 1000 + spanMs))};
    from_ = {to_.ms - spanMs};
}

} // namespace viv
