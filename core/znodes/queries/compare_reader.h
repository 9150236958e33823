// A comparison (compare.h) reads each of its two sides by sending batches of queries and receiving batches of
// replies. Both are plain values, so the two sides may be read on different threads.
#pragma once

#include "subtrees/subtree_contents.h"

namespace zk::queries {

// Asks for one property of a znode. It corresponds to one request to a server.
struct ZnodeQuery {
    enum class Property { Acl, Value, Children };
    std::string path;
    Property property = Property::Acl;
    std::int32_t valueBytes = -1; // The expected size of the value, or -1 if it is unknown.
};

// The response to a query. Only the stat and the requested property are set.
struct ZnodeReply {
    enum class Status {
        Missing,
        Present,
        Implied,  // An export file contains descendants of the znode, but not the znode itself.
        Denied,   // The ACL does not allow the request.
        TooLarge, // The response exceeds the client's limit.
    };
    Status status = Status::Missing;
    // For an export file, the stat has only the value's length, the type, and a numChildren of 0 or 1.
    jute::Stat stat;
    std::vector<jute::Acl> acl;
    Buffer value;
    // Holds the sorted names, each followed by a slash. This takes far less memory than one string per name.
    std::string children;
    std::optional<std::int64_t> counter = {}; // The sequence counter. A file may not record it.
    const jute::Dialect* dialect = &jute::kZooKeeperDialect; // It is that of the server that has responded.
};

using ZnodeQueries = std::vector<ZnodeQuery>;
using ZnodeReplies = std::vector<ZnodeReply>;

// Answers a batch with one reply per query, in the same order. It calls `done` at most once, on the calling
// thread, and may do so before it returns. An error ends the comparison.
using SideReader = std::function<void(ZnodeQueries queries, client::Callback<ZnodeReplies> done)>;

// Sends the queries through the scheduler. After a lost connection, a query is repeated up to
// kLossRetries times. Fails with the first error that a reply's status cannot express. Call it on the
// client's thread.
void queryServer(client::Client& client, ZnodeQueries queries, client::Callback<ZnodeReplies> done,
                 scheduling::Stopped stopped = {});

// Answers the queries from an export file, whose znodes must be in tree order. May be called on any thread.
ZnodeReplies queryFile(const subtrees::SubtreeContents& file, const ZnodeQueries& queries);

} // namespace zk::queries
