// Combines the lines of servers that have equal values.
#include "health/chart.h"

#include <algorithm>
#include <tuple>

namespace zk::health {
namespace {

// Returns the epoch of the member's last point at or before this time, if the member was in sync then.
std::optional<std::int64_t> epochInSync(const MemberHistory& member, WallTime time) {
    const auto next =
        std::ranges::upper_bound(member.points, time.ms, {}, [](const auto& each) { return each.time.ms; });
    if (next == member.points.begin() || !isInSync(member, *std::prev(next))) return std::nullopt;
    return std::prev(next)->zxid.value_or(Zxid()).epoch();
}

// Servers that are in sync differ only by the transactions in flight, so all get the lowest of their values.
// That holds only within an epoch: the last zxid of an earlier one may never have reached the other servers.
void equaliseRunsInSync(const MetricHistory& history, std::vector<ChartRun>& runs) {
    std::map<std::pair<std::int64_t, std::int64_t>, std::vector<ChartPoint*>> byTimeAndEpoch;
    for (ChartRun& run : runs)
        for (ChartPoint& point : run.points)
            if (const auto epoch = epochInSync(history.members[run.member], point.time))
                byTimeAndEpoch[{point.time.ms, *epoch}].push_back(&point);
    for (const auto& [key, points] : byTimeAndEpoch) {
        const double lowest = std::ranges::min(points, {}, &ChartPoint::value)->value;
        for (ChartPoint* point : points)
            point->value = lowest;
    }
}

// The servers whose lines have one straight segment in common.
struct SegmentOwners {
    std::size_t first = 0;
    bool shared = false, halted = true;
};

} // namespace

std::vector<ChartRun> sharedRuns(const MetricHistory& history, std::vector<ChartRun> runs) {
    if (history.recorded) equaliseRunsInSync(history, runs);

    std::map<std::tuple<std::int64_t, double, std::int64_t, double>, SegmentOwners> segments;
    for (const ChartRun& run : runs)
        for (std::size_t end = std::min<std::size_t>(1, run.points.size() - 1); end < run.points.size();
             ++end) {
            const ChartPoint from = run.points[end == 0 ? 0 : end - 1], to = run.points[end];
            SegmentOwners& owners =
                segments
                    .try_emplace({from.time.ms, from.value, to.time.ms, to.value}, SegmentOwners{run.member})
                    .first->second;

            // Polled servers are sampled at different times, so their segments are rarely identical.
            const MemberHistory& member = history.members[run.member];
            owners.shared = owners.shared || owners.first != run.member ||
                            (!history.recorded && history.members.size() > 1 &&
                             epochInSync(member, from.time) && epochInSync(member, to.time));
            owners.halted = owners.halted && run.halted;
        }

    std::vector<ChartRun> joined;
    for (const auto& segment : segments) {
        const auto [fromMs, fromValue, toMs, toValue] = segment.first;
        const SegmentOwners& owners = segment.second;
        const ChartPoint from{{fromMs}, fromValue}, to{{toMs}, toValue};

        const auto continued = std::find_if(joined.rbegin(), joined.rend(), [&](const ChartRun& run) {
            return run.points.back().time.ms == from.time.ms && run.points.back().value == from.value &&
                   run.member == owners.first && run.shared == owners.shared && run.halted == owners.halted;
        });
        ChartRun& run =
            continued != joined.rend()
                ? *continued
                : joined.emplace_back(ChartRun{owners.first, {from}, owners.halted, owners.shared});
        if (toMs != fromMs || toValue != fromValue) run.points.push_back(to);
    }
    return joined;
}

} // namespace zk::health
