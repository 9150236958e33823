#include "queries/activity_values.h"

#include <utility>

namespace zk::queries {

void ActivityValues::store(const std::string& path, SharedValue value) {
    erase(path);
    bytes_ += path.size() + value->bytes.size();
    const auto added = entries_.emplace(entries_.end(), path, CachedValue{std::move(value), true});
    index_.emplace(added->first, added);
    while (entries_.size() > kZnodesKept || bytes_ > kBytesKept)
        erase(entries_.front().first);
}

ActivityValues::CachedValue ActivityValues::invalidate(const std::string& path) {
    const auto found = index_.find(path);
    if (found == index_.end()) return {};
    CachedValue& known = found->second->second;
    return {known.value, std::exchange(known.isCurrent, false)};
}

void ActivityValues::invalidateAll() {
    for (auto& [path, known] : entries_)
        known.isCurrent = false;
}

void ActivityValues::erase(const std::string& path) {
    const auto found = index_.find(path);
    if (found == index_.end()) return;
    const Entries::iterator entry = found->second;
    bytes_ -= path.size() + entry->second.value->bytes.size();
    index_.erase(found);
    entries_.erase(entry);
}

} // namespace zk::queries
