// Whether a change may go beyond the quota that it counts into. Judged by the numbers of what has been
// applied, as Apache does: of requests that are on their way at the same time, all may pass.
#include "server/prepare.h"
#include "tree/path.h"

namespace zk::server {

namespace {

Sentence describeExcess(std::string_view path, bool isCount, bool isHard, std::int64_t used,
                        std::int64_t limit) {
    if (isCount)
        return isHard ? Core::tr("quota exceeded on %1: znode count %2, hard limit %3", path, used, limit)
                      : Core::tr("quota exceeded on %1: znode count %2, soft limit %3", path, used, limit);
    return isHard ? Core::tr("quota exceeded on %1: byte count %2, hard limit %3", path, used, limit)
                  : Core::tr("quota exceeded on %1: byte count %2, soft limit %3", path, used, limit);
}

} // namespace

using jute::ErrorCode;

ErrorCode Preparer::checkQuota(std::string_view path, std::int64_t count, std::int64_t bytes) {
    if (!config_.enforceQuota) return ErrorCode::Ok;
    const std::string_view of = outstanding_.tree().quotaOf(path);
    if (of.empty()) return ErrorCode::Ok;
    // Without its numbers a quota limits nothing.
    if (outstanding_.tree().find(tree::quotaStatsPath(of)) == nullptr) return ErrorCode::Ok;
    const tree::QuotaNumbers limits = outstanding_.tree().quotaNumbers(tree::quotaLimitsPath(of));
    const tree::QuotaNumbers now = outstanding_.tree().quotaNumbers(tree::quotaStatsPath(of));
    const auto exceeds = [&](bool isCount, std::int64_t change, std::int64_t present, std::int64_t soft,
                             std::int64_t hard) {
        const std::int64_t limit = hard > -1 ? hard : soft;
        if (change == 0 || limit < 0 || present + change <= limit) return false;
        const Sentence sentence = describeExcess(of, isCount, hard > -1, present + change, limit);
        excesses_.push_back({sentence, std::string(path), hard > -1});
        return hard > -1;
    };
    const bool refused = exceeds(true, count, now.count(), limits.count(), limits.countHardLimit()) ||
                         exceeds(false, bytes, now.bytes(), limits.bytes(), limits.byteHardLimit());
    return refused ? ErrorCode::QuotaExceeded : ErrorCode::Ok;
}

} // namespace zk::server
