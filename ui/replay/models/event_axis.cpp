#include "ui/replay/models/event_axis.h"

#include <algorithm>
#include <cmath>

namespace viv {

namespace {

constexpr double kTenfold = 2; // The length added when an idle period is ten times as long.

double uncompressedMs() {
    return std::chrono::duration<double, std::milli>(EventAxis::kUncompressed).count();
}

double lengthOf(zk::Duration silence) {
    const double ms = std::chrono::duration<double, std::milli>(silence).count();
    return ms <= uncompressedMs() ? ms : uncompressedMs() + kTenfold * std::log10(ms / uncompressedMs());
}

zk::Duration idleTimeOf(double length) {
    const double ms = length <= uncompressedMs()
                          ? length
                          : uncompressedMs() * std::pow(10, (length - uncompressedMs()) / kTenfold);
    return std::chrono::duration_cast<zk::Duration>(
        std::chrono::duration<double, std::milli>(std::min(ms, 1e10)));
}

} // namespace

void EventAxis::add(Instant event) {
    const Knot last = before(knots_.size());
    knots_.push_back({event, last.place + lengthOf(event - last.at)});
}

std::size_t EventAxis::nextAfter(Instant moment) const {
    return std::size_t(std::ranges::upper_bound(knots_, moment, {}, &Knot::at) - knots_.begin());
}

// Interpolates linearly between two events.
double EventAxis::at(Instant moment) const {
    const std::size_t next = nextAfter(moment);
    const Knot from = before(next);
    if (next == knots_.size()) return from.place + lengthOf(std::max(zk::Duration(0), moment - from.at));
    const Knot& to = knots_[next];
    const double share = double((moment - from.at).count()) / double((to.at - from.at).count());
    return from.place + (to.place - from.place) * std::max(0.0, share);
}

zk::Instant EventAxis::momentAt(double place) const {
    const auto next = std::size_t(std::ranges::upper_bound(knots_, place, {}, &Knot::place) - knots_.begin());
    const Knot from = before(next);
    if (next == knots_.size()) return from.at + idleTimeOf(std::max(0.0, place - from.place));
    const Knot& to = knots_[next];
    const double share = std::max(0.0, (place - from.place) / (to.place - from.place));
    return from.at + std::chrono::duration_cast<zk::Duration>((to.at - from.at) * share);
}

} // namespace viv
