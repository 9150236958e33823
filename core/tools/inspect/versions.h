// Finds what happened to znodes over time: the versions of one znode, deleted znodes, and later changes.
#pragma once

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

struct Deletion {
    std::string path;
    Zxid zxid;
    WallTime time;
    SessionId session = 0;
    std::size_t znodes = 1; // The count includes the descendants that were deleted with the znode.
    // The last zxid at which the subtree was still complete. A recursive delete takes many transactions.
    Zxid lastIntact;
    bool ephemeral = false; // True if the znode is known to have been deleted with its session.
    bool recreated = false; // True if the path was created again later.
};
// Returns the latest deletions whose path contains `text`, ignoring case, newest first. Znodes that were
// deleted along with a matching ancestor are not listed separately. A descendant counts as deleted along with
// it if the same session deleted it, with pauses of at most 10 seconds and no other write to the subtree.
// Logs from before 3.6 do not name the ephemeral znodes of a closed session, so those are not found.
Result<std::vector<Deletion>> findDeleted(const DataDirectory& directory, std::string_view text,
                                          std::size_t limit, const OnProgress& progress = {});
// Returns the deletion of the znode, if that is the last thing that happened to it up to `zxid`.
Result<std::optional<Deletion>> deletionBefore(const DataDirectory& directory, const std::string& path,
                                               Zxid zxid, const OnProgress& progress = {});

// Describes what happened to the znodes of a past tree between its zxid and the end of the logs. A znode that
// was deleted and created again counts as changed, and one that was created and deleted again is ignored.
class LaterChanges {
  public:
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
