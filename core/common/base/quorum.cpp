#include "base/quorum.h"

#include <algorithm>
#include <utility>

namespace zk {

Quorum::Quorum(std::set<Sid> voters) : Quorum(std::move(voters), {}, {}) {}

Quorum::Quorum(std::set<Sid> voters, std::map<Sid, std::int64_t> weights, std::map<Sid, std::int64_t> groups)
    : voters_(voters), rules_{{std::move(voters), std::move(weights), std::move(groups)}} {}

Quorum::Quorum(const Quorum& one, const Quorum& other) : voters_(one.voters_), rules_(one.rules_) {
    voters_.insert(other.voters_.begin(), other.voters_.end());
    rules_.insert(rules_.end(), other.rules_.begin(), other.rules_.end());
}

std::int64_t Quorum::weight(Sid sid) const {
    std::int64_t most = 0;
    for (const Rule& rule : rules_)
        most = std::max(most, rule.weight(sid));
    return most;
}

bool Quorum::contains(const std::set<Sid>& servers) const {
    return !rules_.empty() &&
           std::all_of(rules_.begin(), rules_.end(), [&](const Rule& rule) { return rule.isMetBy(servers); });
}

std::int64_t Quorum::Rule::weight(Sid sid) const {
    if (!voters.contains(sid)) return 0;
    const auto found = weights.find(sid);
    return found == weights.end() ? 1 : found->second;
}

bool Quorum::Rule::isMetBy(const std::set<Sid>& servers) const {
    if (groups.empty()) {
        const auto present =
            std::count_if(servers.begin(), servers.end(), [this](Sid sid) { return voters.contains(sid); });
        return static_cast<std::size_t>(present) > voters.size() / 2;
    }
    std::map<std::int64_t, std::pair<std::int64_t, std::int64_t>>
        sums; // group -> weight present, weight in all
    for (const Sid sid : voters) {
        const auto group = groups.find(sid);
        auto& [present, all] = sums[group == groups.end() ? -1 : group->second];
        all += weight(sid);
        if (servers.contains(sid)) present += weight(sid);
    }
    std::size_t won = 0, counted = 0;
    for (const auto& [group, sum] : sums) {
        if (sum.second == 0) continue;
        ++counted;
        if (sum.first > sum.second / 2) ++won;
    }
    return counted > 0 && won > counted / 2;
}

} // namespace zk
