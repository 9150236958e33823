// Finds the ACL that a new znode gets by default. GUI thread only.
#pragma once

#include "ui/bridge/session.h"

namespace viv {

// Calls plan::readInheritedAcl() on the session's thread.
void readInheritedAcl(Session& session, const std::string& parent, QObject* receiver,
                      Session::Done<std::vector<zk::jute::Acl>> done);

} // namespace viv
