// One side of a comparison (compare.h). It reads znodes from a server or from a file in the same way.
#pragma once

#include "subtrees/subtree_contents.h"

namespace zk::queries {

// What has been read of a znode.
struct ComparedZnode {
    enum class Part { Acl, Value, Children };
    enum class Status {
        Missing,
        Present,
        Implied,  // An export file contains descendants of the znode, but not the znode itself.
        Denied,   // The ACL does not allow the request.
        TooLarge, // The response exceeds the client's limit.
    };
    Status status = Status::Missing; // The result of the last read.

    // These three are read together. In a file, the stat has only the value's length, the type, and a
    // numChildren of 0 or 1, and the ACL and the sequence counter may be missing.
    jute::Stat stat = {};
    std::vector<jute::Acl> acl = {};
    std::optional<std::int64_t> counter = {};

    Buffer value = {};
    // Holds the sorted names, each followed by a slash. This takes far less memory than one string per name.
    std::string children = {};
};

struct CompareSide {
    std::string root;
    // It is null for a subtree on the server. Its znodes must be in tree order.
    std::shared_ptr<const subtrees::SubtreeContents> file = nullptr;

    // Returns the absolute form of a path that is relative to the root, such as "" or "/a/b".
    std::string pathOf(std::string_view relative) const;
    // Reads one part of the znode at a relative path into `znode`, which must exist until `done` is called.
    // Read the ACL first. Fails with any error that the status cannot express. For a file, it calls `done`
    // before it returns. Call it on the client's thread.
    void read(scheduling::BulkClient& client, std::string_view relative, ComparedZnode::Part part,
              ComparedZnode& znode, const client::Callback<void>& done) const;
};

} // namespace zk::queries
