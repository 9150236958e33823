// Computes the members that a reconfig request asks for. The leader uses it to prepare the transaction, and
// the console to show a preview. The functions keep no state and may be called on any thread.
#pragma once

#include "config/config.h"

namespace zk::config {

// The arguments of a reconfig request, each a comma-separated list. If `members` is set, it replaces all
// members, and the other two are ignored.
struct MemberChange {
    std::string joining = {}; // Lines such as "server.4=host:2888:3888:participant;2181".
    std::string leaving = {}; // Server ids.
    std::optional<std::string> members = {};
};

// Returns the members after the change, with the version of `current`. It fails in the cases in which Apache
// ZooKeeper responds with BadArguments, with a message that says why. If `standaloneEnabled` is true, at
// least two voters must remain; otherwise one is enough. The code is Errc::Unreadable if Apache responds
// with MarshallingError instead, as it does for a server id that is not a number.
Result<Members> changedMembers(const Members& current, const MemberChange& change, bool standaloneEnabled);

} // namespace zk::config
