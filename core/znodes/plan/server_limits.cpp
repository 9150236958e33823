#include "plan/server_limits.h"

#include "tree/path.h"
#include "writes/request_limit.h"

namespace zk::plan {
namespace {

// Returns the size of the row's value after its action.
std::int64_t bytesAfter(const Row& row) {
    if (row.action == Action::Delete) return 0;
    if (row.goal == Goal::SetAcl) return row.seen.bytes;
    return row.value() ? static_cast<std::int64_t>(row.value()->size()) : 0;
}

// Apache counts only the writes that it has applied, so writes that are in flight can exceed a hard limit.
Sentence quotaWarning(const Plan& plan, const std::string& path, const subtrees::Quota& quota) {
    // Deletions are applied last, so they lower the final usage, but not the peak.
    std::int64_t znodes = 0, bytes = 0, deletedZnodes = 0, deletedBytes = 0;
    for (const Row& row : plan.rows) {
        if (!row.isApplied() || !tree::isAtOrBelow(row.path, path)) continue;
        if (row.action == Action::Delete) {
            ++deletedZnodes;
            deletedBytes += row.seen.bytes;
        } else {
            znodes += row.seen.presence == Presence::Missing;
            bytes += bytesAfter(row) - row.seen.bytes;
        }
    }

    // A subtree that is already over its quota gets a warning only if the plan adds to it.
    const auto exceeds = [](std::int64_t used, std::int64_t added, std::int64_t limit) {
        return limit >= 0 && added > 0 && used + added > limit;
    };
    const auto excessAfter = [&](std::int64_t freedZnodes, std::int64_t freedBytes) -> Sentence {
        if (exceeds(quota.count, znodes - freedZnodes, quota.limits.hardCount))
            return Core::tr("%1 would have %2 znodes, but its hard quota is %3.", path,
                            quota.count + znodes - freedZnodes, quota.limits.hardCount);
        if (exceeds(quota.bytes, bytes - freedBytes, quota.limits.hardBytes))
            return Core::tr("%1 would have %2 bytes, but its hard quota is %3.", path,
                            quota.bytes + bytes - freedBytes, quota.limits.hardBytes);
        return {};
    };

    if (const Sentence atEnd = excessAfter(deletedZnodes, deletedBytes))
        return Core::tr("%1 If the servers enforce quotas, some writes will fail, and others may exceed the "
                        "quota. Raise the quota first.",
                        atEnd);
    if (const Sentence atPeak = excessAfter(0, 0))
        return Core::tr("%1 The deletions would make room, but they are applied last. If the servers enforce "
                        "quotas, some writes will fail. Raise the quota, or delete those znodes first.",
                        atPeak);
    return {};
}

} // namespace

std::vector<Sentence> quotaWarnings(const Plan& plan) {
    std::vector<Sentence> warnings;
    for (const auto& [path, quota] : plan.quotas) {
        if (quota.limits.hardCount < 0 && quota.limits.hardBytes < 0) continue;
        if (Sentence warning = quotaWarning(plan, path, quota)) warnings.push_back(std::move(warning));
    }
    return warnings;
}

std::vector<Sentence> oversizedValueWarnings(const Plan& plan) {
    constexpr std::size_t kListed = 3;
    std::vector<Sentence> warnings;
    std::size_t count = 0;
    for (const Row& row : plan.rows) {
        if (!row.isApplied() || row.goal != Goal::Write) continue;
        const auto bytes = static_cast<std::size_t>(bytesAfter(row));
        if (writes::exceedsDefaultLimit(row.path, bytes) && ++count <= kListed)
            warnings.push_back(
                Core::tr("Writing %1 will probably fail: %2", row.path, writes::oversizedValueText(bytes)));
    }

    if (count > kListed) warnings.push_back(Core::tr("Values that exceed this limit: %1.", count));
    return warnings;
}

} // namespace zk::plan
