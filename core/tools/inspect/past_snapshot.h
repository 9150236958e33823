// Reads a snapshot znode by znode, as far as it is intact. Private to tools/inspect.
#pragma once

#include "inspect/files.h"
#include "inspect/progress.h"
#include "storage/store.h"
#include "tree/data_tree.h"

namespace zk::inspect {

// The ACL ID of world:anyone with all permissions. It is not listed in a snapshot's table of ACLs.
inline constexpr std::int64_t kOpenAclId = -1;
// These bytes follow the last znode of a snapshot: the path "/" with its length prefix.
inline constexpr std::string_view kEndOfZnodes{"\0\0\0\1/", 5};

struct SnapshotZnode {
    std::string_view path; // Empty for the root.
    std::optional<std::string_view> value;
    std::int64_t aclId = kOpenAclId;
    tree::StatPersisted stat = {};
};
// Appends the record of a znode to a snapshot's body.
void appendSnapshotZnode(std::string& out, const SnapshotZnode& znode);

// Receives the records of a snapshot. All views are valid only during the call.
class SnapshotVisitor {
  public:
    virtual ~SnapshotVisitor() = default;
    // Receives the bytes of each record that precedes the znodes.
    virtual void header(std::string_view /*record*/) {}
    virtual void acl(std::int64_t id, std::vector<jute::Acl> list) = 0;
    virtual void znode(const SnapshotZnode& znode, std::string_view record) = 0;
};
// Reads the whole file. If it is damaged, the visitor has received the records before the error was noticed.
Result<storage::StoredSnapshot> visitSnapshot(const DataFile& file, SnapshotVisitor& visitor,
                                              const OnProgress& progress);

struct SnapshotTree {
    std::unique_ptr<tree::DataTree> tree; // Null if no znode could be read.
    Sentence damage;                      // Empty if the file is intact.
    // The latest zxid and time in the Stat of any znode, except those below /zookeeper.
    Zxid newestZxid;
    std::int64_t newestMs = 0;
    std::optional<std::uint64_t> digest; // The digest of the server's tree when it finished the snapshot.
    Zxid digestZxid;
    std::vector<std::string> withoutAcl; // The znodes whose ACL is not in the snapshot.
};
// Loads all znodes except those for which `skip` returns true, and their descendants. `zxid` becomes the
// tree's last zxid. The only error is cancelled().
Result<SnapshotTree> loadSnapshotTree(const DataFile& file, Zxid zxid,
                                      const std::function<bool(const tree::StatPersisted&)>& skip,
                                      const OnProgress& progress);

// Returns the zxid at which the server finished the snapshot, if the last bytes of the file contain it. No
// checksum is verified, so the result is only a hint.
std::optional<Zxid> peekDigestZxid(const DataFile& file);

// Returns the name of the file without its directory.
std::string snapshotFileName(const DataFile& file);

} // namespace zk::inspect
