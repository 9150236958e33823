// ActivityCounts counts the changes of each path in bounded memory, to find the busiest ones. It performs no
// I/O. Use it on one thread.
#pragma once

#include "jute/client_records.h"

#include <array>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace zk::queries {

// The changes of one znode, or of a group of znodes.
struct BusyPath {
    enum class Scope {
        Znode,     // The changes of the znode's value. They are also included in the Children of its parent.
        Children,  // Every creation, change and deletion of a child of `path`.
        Remainder, // The changes below `path` whose Children entries were merged to save memory.
    };

    std::string path;
    Scope scope = Scope::Znode;
    std::int64_t created = 0, changed = 0, deleted = 0;
    double perSecond = 0; // The average of the last ActivityCounts::kPeriodsAveraged periods.

    std::int64_t total() const { return created + changed + deleted; }
};

class ActivityCounts {
  public:
    // Half of the entries are for single znodes, and half for groups. At either limit, the less busy znodes
    // are dropped, or the less busy groups are merged into the Remainder of their parents.
    static constexpr std::size_t kEntriesKept = 4'000;
    static constexpr std::size_t kPeriodsAveraged = 10;

    // `root` is the root of the watched subtree. It is counted as a Znode only, because the changes of its
    // siblings are unknown.
    explicit ActivityCounts(std::string root = "/") : root_(std::move(root)) {}

    // Counts a Created, DataChanged or Deleted event.
    void add(jute::EventType type, const std::string& path);
    // Ends a period of this length, and updates the rates.
    void endPeriod(double seconds);
    // Returns at most `limit` entries, sorted by their rate and then by their total. The Children of a
    // parent are omitted if they only repeat the entry of one child.
    std::vector<BusyPath> busiest(std::size_t limit) const;

  private:
    using PerPeriod = std::array<double, kPeriodsAveraged>; // A ring buffer.
    struct Counts {
        std::int64_t created = 0, changed = 0, deleted = 0, inPeriod = 0;
        PerPeriod recent{};
        double perSecond = 0;

        std::int64_t total() const { return created + changed + deleted; }
        void count(jute::EventType type);
        void merge(const Counts& other);
    };
    using Key = std::pair<std::string, BusyPath::Scope>;
    using Entries = std::map<Key, Counts>;

    static Entries extractQuietHalf(Entries& entries);
    void makeRoom();

    std::string root_;
    Entries znodes_, groups_;
    PerPeriod seconds_{};
    std::size_t periods_ = 0;
};

} // namespace zk::queries
