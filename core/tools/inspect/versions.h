// Finds what happened to znodes over time: the versions of one znode, deleted znodes, and later changes.
#pragma once

#include "base/verdict.h"
#include "inspect/moment.h"
#include "inspect/past_tree.h"

namespace zk::inspect {

// A Version is the state of a znode after one change.
struct Version {
    enum class Change {
        Snapshot, // The state in the oldest snapshot. The change that led to it is no longer in the logs.
        Created,
        ValueSet,
        AclSet,
        Deleted,
        Expired, // The znode was deleted with its session, or as an empty container or expired TTL znode.
    };
    Change change = Change::Created;
    Zxid zxid;
    WallTime time;
    SessionId session = 0; // The ID is 0 if the session is unknown.
    // Null if the value is unknown or the znode was deleted. Versions with the same value share it.
    std::shared_ptr<const Buffer> value;
    std::optional<std::vector<jute::Acl>> acl; // Empty if it is unknown.
    std::int32_t version = 0;                  // The version of the value.
    bool ephemeral = false;
    bool afterGap = false; // True if transactions are missing between the previous version and this one.
};

struct Versions {
    std::vector<Version> list; // The oldest version is first.
    std::size_t omitted = 0;   // The approximate number of older versions that exceeded the limits.
};
struct VersionLimits {
    std::size_t versions = 10'000, bytes = 64 << 20;
    std::optional<Zxid> upTo = {}; // Later versions are ignored.
};
// Returns the newest versions of a znode, across deletions and new creations of the same path. It reads at
// most one intact snapshot, and builds no tree. Fails if the path is not valid.
Result<Versions> versionsOf(const DataDirectory& directory, const std::string& path,
                            VersionLimits limits = {}, const OnProgress& progress = {});
// Returns CannotTell if the files may lack a version in the range, and otherwise NoneFound.
Verdict historyVerdict(const DataDirectory& directory, const TypedRange& range, const Versions& versions);

// The deletion of a znode and its descendants.
struct Deletion {
    std::string path;
    Zxid zxid;
    WallTime time;
    SessionId session = 0;
    std::size_t znodes = 1; // The count includes the descendants that were deleted with the znode.
    // The last zxid before the whole deletion, which takes many transactions if it is recursive.
    Zxid lastIntact;
    bool ephemeral = false; // True if the znode is known to have been deleted with its session.
    bool recreated = false; // True if the path was created again later.

    struct Ancestor {
        std::string path;
        std::size_t znodes = 0;
    };
    // The root of the recursive delete that included this znode, unless that is the znode itself.
    std::optional<Ancestor> deletedWith = {};
    std::size_t olderSiblings = 0; // See DeletionLimits::collapsesSiblings.
};
// Selects the deletions that findDeleted() returns.
struct DeletionLimits {
    std::size_t latest = 0; // The number of newest deletions.
    // The number of deletions that are listed whatever their age: exact matches of a name or path, followed
    // by the largest subtrees.
    std::size_t notable = 0;
    // If true, the newest of a parent's sequential znodes represents the others, and counts them.
    bool collapsesSiblings = false;
};
// The value of DeletionLimits::notable that the programs use.
inline constexpr std::size_t kNotableDeletions = 20;
// Returns the deletions whose path contains `text`, ignoring case: the notable ones, and then the others,
// newest first. Znodes that were deleted along with a matching ancestor are not listed separately;
// deletion_search.h has the rules. Logs from before 3.6 do not name the ephemeral znodes of a closed session,
// so those are not found.
Result<std::vector<Deletion>> findDeleted(const DataDirectory& directory, std::string_view text,
                                          DeletionLimits limits, const OnProgress& progress = {});
// Returns the verdict of a search in which findDeleted() returned this many deletions.
Verdict deletionVerdict(const DataDirectory& directory, std::size_t found);
// Returns the deletion of the znode, if that is the last thing that happened to it up to `zxid`.
Result<std::optional<Deletion>> deletionBefore(const DataDirectory& directory, const std::string& path,
                                               Zxid zxid, const OnProgress& progress = {});

// An earlier state of a subtree, with znodes that a past tree lacks.
struct FullerTree {
    Zxid zxid;
    std::size_t missing = 0; // The number of its znodes that the past tree lacks.
};
// Returns an earlier state if the subtree lost znodes in the ten minutes before `past`, which may therefore
// be in the middle of a deletion. It ignores expired znodes, and the ordinary turnover of queues and locks.
Result<std::optional<FullerTree>> findFullerTree(const PastTree& past, const std::string& path,
                                                 const OnProgress& progress = {});
// Returns the warning to show before that subtree is restored.
Sentence missingZnodesWarning(const FullerTree& fuller, const std::string& path);

// Describes what happened to the znodes of a past tree between its zxid and the end of the logs. A znode that
// was deleted and created again counts as changed, and one that was created and deleted again is ignored.
class LaterChanges {
  public:
    // Fails unless the logs cover the whole period up to the directory's last zxid, because a znode without a
    // mark would appear to be unchanged.
    static Result<std::shared_ptr<const LaterChanges>> of(std::shared_ptr<const PastTree> tree,
                                                          const OnProgress& progress = {});
    struct Mark {
        bool deleted = false, changed = false;          // These describe the znode itself.
        std::size_t deletedBelow = 0, changedBelow = 0; // `changedBelow` includes znodes that were created.
    };
    Mark markOf(std::string_view path) const;

  private:
    struct Marks;
    LaterChanges() = default;

    std::shared_ptr<const PastTree> tree_;
    std::shared_ptr<const Marks> marks_;
};

} // namespace zk::inspect
