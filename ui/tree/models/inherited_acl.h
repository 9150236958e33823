// Finds the ACL that a new znode gets by default. ZooKeeper does not inherit ACLs, so without this a child of
// a protected znode would be open to everyone. GUI thread only.
#pragma once

#include "ui/bridge/session.h"

namespace viv {

// Reads the ACL of `parent`, or of its nearest existing ancestor if it does not exist. Fails with NoAuth if
// the connection may not read the ACL. Also fails with NoAuth if the server hides the password digests,
// because a copy of the ACL without them would lock those users out.
void readInheritedAcl(Session& session, const std::string& parent, QObject* receiver,
                      Session::Done<std::vector<zk::jute::Acl>> done);

} // namespace viv
