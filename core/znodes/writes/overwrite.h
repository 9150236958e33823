// Conditional writes that replace only the state that was read. Servers compare only versions, and the
// version of a recreated znode restarts at 0. Each write therefore checks the czxid first, and then sends the
// version.
#pragma once

#include "client/client.h"

#include <map>

namespace zk::writes {

// Checks that the znode still has this czxid. Fails with BadVersion if it was recreated, and with NoNode if
// it does not exist.
void checkSame(client::Client& client, const std::string& path, Zxid czxid, client::Callback<void> done);

// Identifies one state of a znode's value and ACL. A missing znode has a default Revision.
struct Revision {
    Zxid czxid = {};
    std::int32_t version = 0, aversion = 0;
    bool operator==(const Revision&) const = default;
};
using Revisions = std::map<std::string, Revision>; // The key is the path.
inline Revision revisionOf(const jute::Stat& stat) {
    return {stat.czxid, stat.version, stat.aversion};
}

// Returns true if both stats belong to the same znode and the same version of its value.
inline bool isSameValue(const jute::Stat& one, const jute::Stat& other) {
    return one.czxid == other.czxid && one.version == other.version;
}
// Like isSameValue(), but also compares the version of the ACL.
inline bool isUnchanged(const jute::Stat& one, const jute::Stat& other) {
    return isSameValue(one, other) && one.aversion == other.aversion;
}
// Returns the BadVersion error for a znode that was modified or recreated.
Error changedSince();
// Returns true if a write that failed with this error may have been applied anyway.
inline bool isInDoubt(const Error& error) {
    return client::is(error, jute::ErrorCode::ConnectionLoss);
}

// Replaces the value of the znode that was read with this stat. Fails with BadVersion if it has been modified
// or recreated since.
void setValueOf(client::Client& client, const std::string& path, Buffer bytes, const jute::Stat& read,
                client::Callback<jute::Stat> done);

} // namespace zk::writes
