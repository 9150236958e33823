#include "queries/activity_counts.h"

#include "tree/path.h"

#include <algorithm>
#include <numeric>
#include <set>
#include <tuple>

namespace zk::queries {

void ActivityCounts::Counts::count(jute::EventType type) {
    if (type == jute::EventType::Created)
        ++created;
    else if (type == jute::EventType::Deleted)
        ++deleted;
    else
        ++changed;
    ++inPeriod;
}

void ActivityCounts::Counts::merge(const Counts& other) {
    created += other.created;
    changed += other.changed;
    deleted += other.deleted;
    inPeriod += other.inPeriod;
    std::ranges::transform(recent, other.recent, recent.begin(), std::plus());
    perSecond += other.perSecond;
}

void ActivityCounts::add(jute::EventType type, const std::string& path) {
    makeRoom();

    const bool isRoot = path == root_;
    if (isRoot || type == jute::EventType::DataChanged) znodes_[{path, BusyPath::Scope::Znode}].count(type);
    if (!isRoot) groups_[{std::string(tree::parentOf(path)), BusyPath::Scope::Children}].count(type);
}

void ActivityCounts::endPeriod(double seconds) {
    const std::size_t slot = periods_++ % kPeriodsAveraged;
    seconds_[slot] = seconds;
    const double duration = std::accumulate(seconds_.begin(), seconds_.end(), 0.0);

    for (Entries* entries : {&znodes_, &groups_})
        for (auto& [key, counts] : *entries) {
            counts.recent[slot] = static_cast<double>(std::exchange(counts.inPeriod, 0));
            counts.perSecond = std::accumulate(counts.recent.begin(), counts.recent.end(), 0.0) / duration;
        }
}

std::vector<BusyPath> ActivityCounts::busiest(std::size_t limit) const {
    std::set<Key> redundant;
    for (const auto& [key, counts] : znodes_) {
        if (key.first == root_) continue;
        const auto parent = groups_.find({std::string(tree::parentOf(key.first)), BusyPath::Scope::Children});
        if (parent != groups_.end() && parent->second.total() == counts.total())
            redundant.insert(parent->first);
    }

    std::vector<BusyPath> found;
    for (const Entries* entries : {&znodes_, &groups_})
        for (const auto& [key, counts] : *entries)
            if (!redundant.contains(key))
                found.push_back({key.first, key.second, counts.created, counts.changed, counts.deleted,
                                 counts.perSecond});

    std::ranges::sort(found, {}, [](const BusyPath& busy) {
        return std::tuple(-busy.perSecond, -busy.total(), std::string_view(busy.path), busy.scope);
    });
    found.resize(std::min(limit, found.size()));
    return found;
}

ActivityCounts::Entries ActivityCounts::extractQuietHalf(Entries& entries) {
    std::vector<Entries::iterator> all;
    for (auto each = entries.begin(); each != entries.end(); ++each)
        all.push_back(each);
    const auto middle = all.begin() + std::ssize(all) / 2;
    std::ranges::nth_element(all, middle, {}, [](Entries::iterator each) { return each->second.total(); });

    Entries quiet;
    for (auto each = all.begin(); each != middle; ++each)
        quiet.insert(entries.extract(*each));
    return quiet;
}

void ActivityCounts::makeRoom() {
    constexpr std::size_t kLimit = kEntriesKept / 2;
    if (znodes_.size() >= kLimit) extractQuietHalf(znodes_); // Their parents have counted their changes.
    if (groups_.size() < kLimit) return;

    // A merge frees no room if the groups have different parents, so it may have to be repeated.
    while (groups_.size() > kLimit * 3 / 4)
        for (const auto& [key, counts] : extractQuietHalf(groups_)) {
            const std::string parent = key.first == root_ ? root_ : std::string(tree::parentOf(key.first));
            groups_[{parent, BusyPath::Scope::Remainder}].merge(counts);
        }
}

} // namespace zk::queries
