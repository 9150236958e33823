#include "health/quorum_rule.h"

#include <algorithm>

namespace zk::health {

namespace {

// Returns the size of the smallest subset of `ids` that meets the condition, or ids.size() + 1 if none does.
// The search is exponential, so with more than 11 IDs it may stop early, and then returns a lower bound.
template <class Condition>
std::size_t smallestSubsetThat(const std::set<Sid>& ids, Condition condition) {
    constexpr std::size_t kMostSubsets = 2048;
    std::size_t tried = 0;
    for (std::size_t size = 0; size <= ids.size(); ++size) {
        std::vector<char> isChosen(ids.size());
        std::fill_n(isChosen.begin(), size, 1);
        do {
            std::set<Sid> subset;
            auto chosen = isChosen.begin();
            for (const Sid id : ids)
                if (*chosen++ != 0) subset.insert(id);
            if (++tried > kMostSubsets || condition(subset)) return size;
        } while (std::ranges::prev_permutation(isChosen).found);
    }
    return ids.size() + 1;
}

std::set<Sid> idsExcept(std::set<Sid> ids, const std::set<Sid>& removed) {
    for (const Sid id : removed)
        ids.erase(id);
    return ids;
}

} // namespace

VoterSet VoterSet::without(const VoterSet& removed) const {
    return {count - std::min(count, removed.count),
            removed.ids.size() <= removed.count ? idsExcept(ids, removed.ids) : ids};
}

QuorumRule::QuorumRule(zk::Quorum groups)
    : voters_(groups.voters().size()),
      smallest_(
          smallestSubsetThat(groups.voters(), [&groups](const auto& ids) { return groups.contains(ids); })) {
    groups_ = std::move(groups);
}

bool QuorumRule::isMetBy(const VoterSet& voters) const {
    return voters.count >= smallest_ && (!groups_ || groups_->contains(voters.ids));
}

std::size_t QuorumRule::toleratedFailures(const VoterSet& voters) const {
    if (!isMetBy(voters)) return 0;
    const std::size_t spare = voters.count - smallest_;
    if (!groups_) return spare;

    const auto endsQuorum = [&](const std::set<Sid>& failed) {
        return !groups_.value().contains(idsExcept(voters.ids, failed));
    };
    return std::min(spare, smallestSubsetThat(voters.ids, endsQuorum) - 1);
}

} // namespace zk::health
