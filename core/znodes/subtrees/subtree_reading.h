// Lists and reads whole subtrees while other clients may be changing them. A descendant that disappears in
// the meantime is not an error, and requests are repeated after a lost connection.
//
// Call the functions on the client's thread. No callback runs after the client has been destroyed.
#pragma once

#include "subtrees/subtree_contents.h"

namespace zk::subtrees {

// The limits of subtrees that are read into memory. The second is the total size of the values.
inline constexpr std::size_t kMaxReadZnodes = 500'000;
inline constexpr std::int64_t kMaxReadBytes = std::int64_t{256} << 20;

// The options and callbacks of listZnodes().
struct ZnodeListing {
    scheduling::Stopped stopped = {};
    std::size_t maxZnodes = kMaxReadZnodes;
    bool recursive = true;         // If false, only the roots are listed.
    bool includesReserved = false; // If true, listing "/" includes the server's own /zookeeper.
    // Called for each znode after its parent. The stat is empty if the ACL denies listing the znode.
    std::function<void(const std::string& path, const std::optional<jute::Stat>& stat)> found = {};
    // If set, this is called directly after `found` whenever the ACL costs no additional time.
    std::function<void(const std::vector<jute::Acl>& acl)> aclRead = {};
    // These read values during the listing, as in Walk.
    std::function<bool(const std::string& path)> wantsValue = {};
    std::function<void(const std::string& path, const Result<client::Data>& data)> valueRead = {};
};
// Lists the roots and their descendants. Fails with NoNode if there is one root and it does not exist, and
// with the errors that isTooLarge() and isCancelled() recognise.
void listZnodes(client::Client& client, const std::vector<std::string>& roots, ZnodeListing listing,
                acts::OnFinished<void> done);

// The options of readSubtrees().
struct SubtreeReading {
    scheduling::Stopped stopped = {};
    bool recursive = true;   // If false, only the roots are read, and they may be each other's descendants.
    bool valuesOnly = false; // If true, no ACL is read, so the admin permission is not needed.
    // If set, this is called for each znode. `read` is 0 until all znodes have been listed.
    std::function<void(std::size_t listed, std::size_t read)> progressed = {};
    bool keepsHiddenAcls = false; // If true, a znode is not skipped if the server hides its ACL's digests.
};
// Reads the roots and their descendants. Whatever cannot be copied is listed in the result. It fails in the
// same ways as listZnodes().
void readSubtrees(client::Client& client, std::vector<std::string> roots, SubtreeReading reading,
                  acts::OnFinished<SubtreeContents> done);

// Reads the ACLs of the znodes, and calls back with those that everyone may read. A znode whose ACL cannot be
// read counts as protected.
void findPublicZnodes(client::Client& client, std::vector<std::string> paths,
                      std::function<void(PathSet)> done);

// Like acts::readImage(), but it reads the ACL first, so that the scheduler knows the size of the value.
void readImageOfUnknownSize(scheduling::BulkClient& client, const std::string& path,
                            client::Callback<acts::Image> done);

} // namespace zk::subtrees
