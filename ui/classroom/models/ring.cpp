#include "ui/classroom/models/ring.h"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace viv {

namespace {
constexpr double kLargestDisc = 46, kSmallestDisc = 18;
constexpr double kShare = 0.62;   // A server disc's diameter, as a fraction of the distance to its neighbour.
constexpr double kOfStage = 0.25; // The largest disc, as a fraction of the view. Leaves room for messages.
constexpr double kWords = 26;     // Room for the labels above and below the ring.
} // namespace

Ring::Ring(const QRectF& area, std::vector<Sid> servers)
    : servers_(std::move(servers)), centre_(area.center()) {
    const double half = std::min(area.width(), area.height()) / 2 - kWords;
    const auto count = double(std::max<std::size_t>(servers_.size(), 2));
    const double apart =
        std::sin(std::numbers::pi / count); // Half the distance between neighbours, in radii.
    disc_ = std::clamp(half * std::min(apart * kShare / (1 + apart * kShare), kOfStage), kSmallestDisc,
                       kLargestDisc);
    radius_ = std::max(half - disc_, 0.0);
}

QPointF Ring::of(Sid sid) const {
    if (servers_.size() < 2) return centre_;
    const auto at = std::ranges::find(servers_, sid) - servers_.begin();
    const double angle = 2 * std::numbers::pi * double(at) / double(servers_.size()) - std::numbers::pi / 2;
    return centre_ + QPointF(std::cos(angle), std::sin(angle)) * radius_;
}

bool Ring::isAtTop(Sid sid) const {
    return servers_.size() > 1 && of(sid).y() < centre_.y() - radius_ * 0.25;
}

QLineF Ring::link(Sid from, Sid to) const {
    QLineF line(of(from), of(to));
    const double length = line.length();
    if (length <= 2 * disc_) return {line.center(), line.center()};
    return {line.pointAt(disc_ / length), line.pointAt(1 - disc_ / length)};
}

std::optional<Sid> Ring::serverAt(QPointF point) const {
    for (const Sid sid : servers_)
        if (QLineF(of(sid), point).length() <= disc_) return sid;
    return {};
}

std::vector<std::pair<Sid, Sid>> Ring::crossed(const QLineF& line) const {
    std::vector<std::pair<Sid, Sid>> all;
    for (std::size_t one = 0; one < servers_.size(); ++one)
        for (std::size_t other = one + 1; other < servers_.size(); ++other)
            if (link(servers_[one], servers_[other]).intersects(line, nullptr) == QLineF::BoundedIntersection)
                all.emplace_back(servers_[one], servers_[other]);
    return all;
}

} // namespace viv
