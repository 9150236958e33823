#include "tracking/observation.h"

namespace zk::tracking {

TrackedChange::Kind TrackedChange::kind() const {
    if (!version) return Kind::Deleted;
    if (version->isUnreadable) return Kind::Unreadable;
    if (!before) return Kind::Created;
    return isSameZnode(before->stat, version->stat) ? Kind::Changed : Kind::Recreated;
}

std::optional<std::pair<std::int32_t, std::int32_t>> TrackedChange::missedVersions() const {
    const Kind is = kind();
    if (is == Kind::Unreadable) return {};

    const bool continues = before && (is == Kind::Changed || is == Kind::Deleted);
    const std::int64_t first = continues ? std::int64_t{before->stat.version} + 1 : 0;
    const std::int64_t end = version ? version->stat.version : first + unreadWrites;
    if (first >= end) return {};
    return std::pair(static_cast<std::int32_t>(first), static_cast<std::int32_t>(end - 1));
}

} // namespace zk::tracking
