// TreeNode and TreeLevel: the znodes that a TreeModel knows, made for levels of a million: a node is small,
// and the room for its children exists only where they were asked for. arrange() is the work that such a
// level takes, listing, order and filter, as a function of values that any thread can run.
//
// A level's rows stand in its order, so finding one is a binary search and no row carries a number. While a
// level is busy, someone is arranging it elsewhere: nothing changes its rows or frees its nodes until that is
// done.
#pragma once

#include "base/ids.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace viv {

struct TreeLevel;

enum class TreeOrder { Name, NameBackwards, Sequence, Modified, Size, Children };
// Sequence: by the ten digits at the end, those without any first. Names that differ are never equal in any
// order. The last three are the server's to know: their names stand as by Name, and a level's ranks say more.
bool before(TreeOrder order, std::string_view a, std::string_view b);
inline bool isByStat(TreeOrder order) {
    return order >= TreeOrder::Modified;
}

struct TreeNode {
    TreeNode* parent = nullptr;
    std::string name; // "/" for the root
    std::unique_ptr<TreeLevel> level;
    std::int32_t children = -1; // as last told; -1: not known yet
    bool ephemeral : 1 = false, container : 1 = false, ttl : 1 = false, quota : 1 = false;
    bool isProtected : 1 = false; // its ACL keeps us out
    bool stale : 1 = false;       // its level changed while it was collapsed
    bool expanded : 1 = false, marked : 1 = false, pinned : 1 = false;

    TreeNode(TreeNode* parentNode, std::string nodeName);
    TreeNode(TreeNode&&) noexcept;
    ~TreeNode();
    std::string path() const;
};

// Nodes that were made together. It never grows, so they stay where they are, and it goes when all of them
// have gone.
struct TreeBlock {
    static constexpr std::size_t kMany = 4096,
                                 kFew = 64; // nodes at most: where many are made at once, or few
    std::vector<TreeNode> nodes;
    std::size_t gone = 0;
};
using TreeRows = std::vector<TreeNode*>;
using TreeRanks = std::unordered_map<const TreeNode*, std::int64_t>; // the highest stands first
using TreePlaces = std::unordered_map<const TreeNode*, int>;         // the row of each

struct TreeLevel {
    enum class State { Asking, Announced, Loading, Loaded };
    State state = State::Asking;
    std::string problem;       // a sentence, where it could not be read again
    std::int32_t expected = 0; // names that are coming, or would come if that was wanted
    zk::Zxid pzxid;            // of the listing: when a child came or went last
    std::int32_t listed = 0;   // The number of children in that listing.
    std::uint32_t ticket = 0;  // of this level: work for one that was at the same path before is dropped
    bool busy = false;         // is being arranged elsewhere
    bool wanted = false;       // somebody has said yes to a very large one
    std::optional<std::vector<std::string>> newer;                  // listed while it was busy
    TreeOrder order = TreeOrder::Name, nextOrder = TreeOrder::Name; // as the rows stand, and as they are to
    std::string filter, nextFilter;                                 // of the names; empty: all are shown
    std::shared_ptr<TreeRows> all = std::make_shared<TreeRows>();
    std::shared_ptr<TreeRows> matching;                           // null: all
    std::map<const TreeNode*, std::shared_ptr<TreeBlock>> blocks; // by their first node

    // Of an order by stat: what is known of the children so far, and where that has put them.
    std::shared_ptr<const TreeRanks> ranks;
    std::shared_ptr<const TreePlaces> places;
    bool ranksOld = false; // all of them are to be asked for again

    std::set<TreeNode*> branches; // children whose own were asked for: few, however many there are

    const TreeRows& rows() const { return matching ? *matching : *all; }
    TreeNode* find(std::string_view name) const; // among all
    int rowOf(const TreeNode& node) const;       // -1: the filter hides it
    void add(std::vector<std::shared_ptr<TreeBlock>> fresh);
    void drop(const TreeRows& gone);
};

// What rows must do to become others in the same order: ranges, in the order in which they are applied.
struct LevelChange {
    struct Removal {
        std::size_t first, count;
    };
    struct Insertion {
        std::size_t row, from, count; // the new rows [from, from + count) go in at row
    };
    std::vector<Removal> removals;     // from the back to the front
    std::vector<Insertion> insertions; // from the front to the back, after the removals
    std::size_t ranges() const { return removals.size() + insertions.size(); }
};
// Nothing, where it takes more ranges than these.
std::optional<LevelChange> changeBetween(const TreeRows& rows, const TreeRows& next, TreeOrder order,
                                         std::size_t rangesAtMost);

struct Arranging {
    TreeNode* parent = nullptr; // only handed on to new nodes
    std::shared_ptr<const TreeRows> all, shown;
    std::shared_ptr<const TreeRanks> ranks;        // null: none are known, or none are wanted
    std::vector<std::shared_ptr<TreeBlock>> alive; // whatever happens to the level, what is read here stays
    TreeOrder wasIn = TreeOrder::Name, order = TreeOrder::Name;
    std::string filter;
    std::optional<std::vector<std::string>> names; // a new listing, in any order
    std::size_t sorted = 0; // of the names: so many at the beginning stand in order already
};
struct Arranged {
    std::shared_ptr<TreeRows> all, matching;
    std::shared_ptr<const TreePlaces> places;
    std::vector<std::shared_ptr<TreeBlock>> fresh;
    TreeRows gone;
    std::optional<LevelChange>
        change; // of the rows shown; none where they are too many or the order is another
};
// Ranges at most: more are one new arrangement.
std::size_t rangesAtMost(std::size_t rows);
Arranged arrange(Arranging work);
// Of a first listing: brings its first names to the front, in order. For showing something while the rest is
// sorted.
void sortFirst(std::vector<std::string>& names, std::size_t count, TreeOrder order);

// Returns true if the name or its decoded form contains the filter, or matches its wildcards as a whole. Case
// is ignored unless the filter has a capital letter.
bool passesNameFilter(std::string_view name, std::string_view filter);
// Ten digits at the end of a name, and no more: probably a sequential znode; nothing in a Stat says so for
// sure.
bool looksSequential(std::string_view name);

} // namespace viv
