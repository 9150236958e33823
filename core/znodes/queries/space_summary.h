// A SpaceSummary is the bounded result of a SpaceScan. It has the subtrees with the most znodes and the most
// bytes, those closest to the root, the largest values and the largest child lists. The other znodes count
// only in the totals of their ancestors. A summary may be read on any thread.
#pragma once

#include "base/verdict.h"
#include "queries/space_scan.h"

namespace zk::queries {

// Growth is the increase of a measurement since an earlier scan.
struct Growth {
    enum class Kind {
        Unknown, // One of the scans did not keep the znode, or could not measure all of it.
        Exact,   // The amount is exact. A new znode counts as having grown from zero.
        AtLeast, // The earlier scan did not keep the znode, so it was smaller than all that were kept.
    };
    Kind kind = Kind::Unknown;
    std::int64_t amount = 0;
    bool operator==(const Growth&) const = default;
};

struct SpaceSummary {
    enum class Figure { Znodes, SubtreeBytes, OwnBytes, Children };

    // Each of the three rankings (by znodes, by bytes and by depth) keeps at most this many subtrees.
    static constexpr std::size_t kSubtrees = 2000;
    // At most this many of the largest values are kept, and as many of the largest child lists.
    static constexpr std::size_t kLargest = 200;
    // The paths in each ranking may take this many bytes in total. Fewer znodes are kept if paths are long.
    static constexpr std::size_t kPathBytes = 1024 * 1024;

    std::string root;
    WallTime time;               // The scan ended at this time.
    bool complete = false;       // False if the scan was cancelled or failed.
    std::int64_t unreadable = 0; // The znodes whose children could not be listed.
    // The order is tree::inTreeOrder, so the root is first. The list is empty if the root was not measured.
    std::vector<ZnodeUsage> znodes;
    // Holds upper bounds for the sizes of the znodes that were not kept. Its path and ephemerals are unused.
    ZnodeUsage omitted;

    // Returns the znode, or null if it was not kept.
    const ZnodeUsage* find(std::string_view path) const;
    // Returns those children of a znode that were kept.
    std::vector<const ZnodeUsage*> childrenOf(std::string_view path) const;
    // Each of these returns at most kLargest znodes, largest first. Empty values and lists are left out.
    std::vector<const ZnodeUsage*> largestValues() const;
    std::vector<const ZnodeUsage*> largestLists() const;
    // These return the verdicts of the two lists above, for use if the list is empty.
    Verdict noValuesVerdict() const;
    Verdict noChildrenVerdict() const;
    // Compares a measurement of a znode in a later scan with this one. Both scans must be complete.
    Growth growthTo(const ZnodeUsage& later, Figure figure) const;
};

// Builds a summary from the output of a SpaceScan. Use it on one thread.
class SpaceCollector {
  public:
    void add(const ZnodeUsage& znode, std::size_t depth);
    // Returns a summary whose `znodes` and `omitted` are set. The caller fills in the other fields.
    SpaceSummary summary() const;

  private:
    // Keeps the znodes with the highest ranks. If ranks are equal, the shorter path wins, so an ancestor is
    // never dropped before a descendant of the same size.
    class Ranking {
      public:
        using Rank = std::pair<std::int64_t, std::int64_t>;
        explicit Ranking(std::size_t limit) : limit_(limit) {}
        void add(Rank rank, const ZnodeUsage& znode);
        void appendTo(std::vector<ZnodeUsage>& znodes) const;
        // Returns the first part of the highest rank that was dropped, or 0.
        std::int64_t highestDropped() const { return dropped_ ? dropped_->rank.first : 0; }

      private:
        struct Entry {
            Rank rank;
            ZnodeUsage znode;
        };
        static bool outranks(Rank rank, const ZnodeUsage& znode, const Entry& other);

        std::size_t limit_, pathBytes_ = 0;
        std::vector<Entry> heap_; // The lowest rank is first.
        std::optional<Entry> dropped_;
    };

    Ranking byZnodes_{SpaceSummary::kSubtrees}, byBytes_{SpaceSummary::kSubtrees};
    Ranking byDepth_{SpaceSummary::kSubtrees};
    Ranking values_{SpaceSummary::kLargest}, lists_{SpaceSummary::kLargest};
};

} // namespace zk::queries
