// ActivityValues remembers the last known values of znodes in bounded memory, so that a change can be shown
// with its old value. It performs no I/O. Use it on one thread.
#pragma once

#include "jute/client_records.h"

#include <list>
#include <memory>
#include <string>
#include <string_view>
#include <unordered_map>

namespace zk::queries {

// A value as it was read. It is immutable, and may be shared between threads.
struct ObservedValue {
    static constexpr std::size_t kBytesKept = 1 << 20;

    std::string bytes; // Holds at most kBytesKept bytes of the value. The full length is in `stat`.
    jute::Stat stat;
    bool isNull = false; // Distinguishes a null value from an empty one.
};
using SharedValue = std::shared_ptr<const ObservedValue>;

class ActivityValues {
  public:
    // Beyond these limits, the values that were read longest ago are dropped.
    static constexpr std::size_t kZnodesKept = 20'000, kBytesKept = 32 << 20;

    struct CachedValue {
        SharedValue value;      // Null if it is unknown.
        bool isCurrent = false; // False if the znode may have changed since the value was read.
    };

    void store(const std::string& path, SharedValue value);
    // Returns what was known about the znode, and notes that it has changed.
    CachedValue invalidate(const std::string& path);
    void invalidateAll();
    void erase(const std::string& path);

  private:
    using Entries = std::list<std::pair<std::string, CachedValue>>;

    Entries entries_;                                               // The oldest is first.
    std::unordered_map<std::string_view, Entries::iterator> index_; // The keys point into `entries_`.
    std::size_t bytes_ = 0;
};

} // namespace zk::queries
