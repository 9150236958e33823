#include "queries/activity_counts.h"

#include <algorithm>
#include <numeric>
#include <tuple>
#include <utility>

namespace zk::queries {
namespace {

bool endsInSequenceNumber(std::string_view path) {
    constexpr std::size_t kDigits = 10;
    return path.size() > kDigits && std::ranges::all_of(path.substr(path.size() - kDigits),
                                                        [](char each) { return each >= '0' && each <= '9'; });
}

// Returns the key of the group that contains a znode or a group. The group of the root, "//", contains
// itself.
std::string activityGroupOf(std::string_view key) {
    if (key.size() > 1 && key.ends_with('/')) key.remove_suffix(1);
    const std::size_t slash = key.rfind('/');
    return slash == 0 || slash == std::string_view::npos ? std::string("//")
                                                         : std::string(key.substr(0, slash + 1));
}

} // namespace

void ActivityCounts::add(jute::EventType type, const std::string& path) {
    // A merge frees no room if the paths have different parents, so it may have to be repeated.
    if (entries_.size() >= kEntriesKept)
        while (entries_.size() > kEntriesKept * 3 / 4)
            mergeQuietHalf();

    Counts& counts = endsInSequenceNumber(path) ? entries_[activityGroupOf(path)] : entries_[path];
    if (type == jute::EventType::Created)
        ++counts.created;
    else if (type == jute::EventType::Deleted)
        ++counts.deleted;
    else
        ++counts.changed;
    ++counts.inPeriod;
}

void ActivityCounts::endPeriod(double seconds) {
    const std::size_t slot = periods_++ % kPeriodsAveraged;
    seconds_[slot] = seconds;
    const double duration = std::accumulate(seconds_.begin(), seconds_.end(), 0.0);
    for (auto& [key, counts] : entries_) {
        counts.recent[slot] = static_cast<double>(std::exchange(counts.inPeriod, 0));
        counts.perSecond = std::accumulate(counts.recent.begin(), counts.recent.end(), 0.0) / duration;
    }
}

std::vector<BusyPath> ActivityCounts::busiest(std::size_t limit) const {
    using Entry = const std::pair<const std::string, Counts>*;
    std::vector<Entry> all;
    for (const auto& entry : entries_)
        all.push_back(&entry);

    const auto rank = [](Entry entry) {
        const Counts& counts = entry->second;
        return std::tuple(-counts.perSecond, -(counts.created + counts.changed + counts.deleted),
                          std::string_view(entry->first));
    };
    limit = std::min(limit, all.size());
    std::partial_sort(all.begin(), all.begin() + static_cast<std::ptrdiff_t>(limit), all.end(),
                      [&](Entry left, Entry right) { return rank(left) < rank(right); });

    std::vector<BusyPath> found;
    for (std::size_t index = 0; index < limit; ++index) {
        const auto& [key, counts] = *all[index];
        const bool isGroup = key.size() > 1 && key.ends_with('/');
        found.push_back({key.substr(0, key.size() - (isGroup ? 1 : 0)), isGroup, counts.created,
                         counts.changed, counts.deleted, counts.perSecond});
    }
    return found;
}

void ActivityCounts::mergeQuietHalf() {
    std::vector<std::pair<std::int64_t, std::string>> totals;
    for (const auto& [key, counts] : entries_)
        totals.emplace_back(counts.created + counts.changed + counts.deleted, key);
    const auto middle = totals.begin() + static_cast<std::ptrdiff_t>(totals.size() / 2);
    std::nth_element(totals.begin(), middle, totals.end(),
                     [](const auto& left, const auto& right) { return left.first < right.first; });

    // All are removed before any is added, so that nothing moves up by more than one level.
    std::vector<std::pair<std::string, Counts>> quiet;
    for (auto each = totals.begin(); each != middle; ++each)
        quiet.emplace_back(activityGroupOf(each->second), entries_.extract(each->second).mapped());

    for (const auto& [key, counts] : quiet) {
        Counts& group = entries_[key];
        group.created += counts.created;
        group.changed += counts.changed;
        group.deleted += counts.deleted;
        group.inPeriod += counts.inPeriod;
        std::ranges::transform(group.recent, counts.recent, group.recent.begin(), std::plus());
        group.perSecond += counts.perSecond;
    }
}

} // namespace zk::queries
