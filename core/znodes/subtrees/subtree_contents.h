// A SubtreeContents is an in-memory copy of one or more subtrees, with their values, ACLs and types. It is
// independent of any server, and can be written to another path (plan/producers.h) or to a file.
//
// It omits ephemeral znodes, ZooKeeper's own znodes (/zookeeper), and unreadable znodes with their
// descendants.
#pragma once

#include "acts/failure.h"
#include "acts/image.h"
#include "subtrees/walk.h"

#include <set>

namespace zk::subtrees {

// A znode or a file that was skipped.
struct Omission {
    std::string path;
    Sentence reason;
    bool expected = false; // True for what is never copied, such as an ephemeral znode.
};

struct SubtreeContents {
    std::vector<std::string> roots;
    acts::Images znodes;                  // Each parent precedes its children.
    std::size_t ephemerals = 0;           // The number of ephemeral znodes that were skipped.
    std::vector<acts::Failure> unread;    // The znodes that could not be read.
    std::size_t leftOut = 0;              // The number of skipped znodes, excluding ephemeral ones.
    std::vector<Omission> omissions = {}; // Lists everything that was skipped, in tree order.
    bool hasHiddenAcls = false;           // True if reading only the values would skip fewer znodes.
    bool valuesOnly = false; // True if the ACLs were not read. An empty ACL means "not specified".
    std::vector<std::string> quotas = {}; // The znodes that have a quota. Quotas are never copied.
    // If set, this returns true for a name that the source cannot contain, such as a hidden file in a folder.
    std::function<bool(std::string_view name)> excludesName = {};
    bool isFolder = false; // True if it was read from a folder, where null and empty values look the same.
    // The chroot to which the paths are relative. It is "" for full paths, and not set if it is unknown.
    std::optional<std::string> chroot = {};
    bool lacksCounters = false; // True if it does not record sequence counters that it may need.
    const jute::Dialect* dialect = &jute::kZooKeeperDialect; // That of the server from which it was read.
};

// Returns a warning that names the quotas which a copy or an export omits, or an empty message.
Sentence omittedQuotasWarning(const SubtreeContents& contents);

// Returns a warning if the server has not revealed all sequence counters, or an empty message. An export then
// records none of them.
Sentence unknownCountersWarning(const SubtreeContents& contents);

// Returns an image that specifies neither a value nor an ACL. Writing it creates the znode if it is missing,
// and never changes an existing one.
inline acts::Image placeholderAt(std::string path) {
    acts::Image image{std::move(path), {}, {}, {}};
    image.stat.dataLength = -1;
    return image;
}
// Returns true for an image from placeholderAt().
inline bool isPlaceholder(const acts::Image& image) {
    return image.stat.dataLength < 0;
}

using PathSet = std::set<std::string, std::less<>>;
// Returns the absolute paths of the omissions. Those of a folder are stored relative to its only root.
PathSet omittedPaths(const SubtreeContents& contents);
// Returns true if the set contains the path itself or one of its ancestors.
bool containsAncestor(const PathSet& paths, std::string_view path);
// Returns the paths sorted, without duplicates and without descendants of other paths in the list.
std::vector<std::string> withoutDescendants(std::vector<std::string> paths);

// Returns the znodes with each root moved to its target. `targets` has the order of the roots.
acts::Images placedAt(SubtreeContents branch, const std::vector<std::string>& targets);
// Returns the path of each root as a child of `parent`. If a copy would have the path of its source, "-copy"
// is appended to its name, followed by a number if that name exists too.
std::vector<std::string> targetsBelow(const std::string& parent, const std::vector<std::string>& roots,
                                      bool sameTree,
                                      const std::function<bool(const std::string& path)>& exists);
// Returns the deepest common ancestor of the paths. A path counts as its own ancestor.
std::string commonParent(const std::vector<std::string>& paths);
std::vector<std::string> movedFrom(const std::string& place, const std::vector<std::string>& paths,
                                   const std::string& to);
// Returns true if moving the branch from `place` to `to` would put one of its znodes into /zookeeper.
bool reachesReserved(const SubtreeContents& branch, const std::string& place, const std::string& to);

} // namespace zk::subtrees
