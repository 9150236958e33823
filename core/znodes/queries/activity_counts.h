// ActivityCounts counts the changes of each path in bounded memory, to find the busiest ones. It performs no
// I/O. Use it on one thread.
#pragma once

#include "jute/client_records.h"

#include <array>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace zk::queries {

// The changes of one znode, or of a group of znodes.
struct BusyPath {
    std::string path;
    // If true, the numbers are those of znodes below `path` that are not counted separately.
    bool isGroup = false;
    std::int64_t created = 0, changed = 0, deleted = 0;
    double perSecond = 0; // The average of the last ActivityCounts::kPeriodsAveraged periods.

    std::int64_t total() const { return created + changed + deleted; }
};

class ActivityCounts {
  public:
    // At this number of entries, the less busy half are merged into groups under their parents.
    static constexpr std::size_t kEntriesKept = 4'000;
    static constexpr std::size_t kPeriodsAveraged = 10;

    // Counts a Created, DataChanged or Deleted event. Sequential znodes are grouped under their parent.
    void add(jute::EventType type, const std::string& path);
    // Ends a period of this length, and updates the rates.
    void endPeriod(double seconds);
    // Returns at most `limit` entries, sorted by their rate and then by their total.
    std::vector<BusyPath> busiest(std::size_t limit) const;

  private:
    using PerPeriod = std::array<double, kPeriodsAveraged>; // A ring buffer.
    struct Counts {
        std::int64_t created = 0, changed = 0, deleted = 0, inPeriod = 0;
        PerPeriod recent{};
        double perSecond = 0;
    };
    void mergeQuietHalf();

    std::unordered_map<std::string, Counts> entries_; // The key of a group is its path followed by a slash.
    PerPeriod seconds_{};
    std::size_t periods_ = 0;
};

} // namespace zk::queries
