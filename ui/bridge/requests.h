// Acts on one znode, carried out on a session. Each returns at once; its answer comes on the GUI thread while
// the receiver lives. The client library refuses every write of a locked session, these too.
#pragma once

#include "client/create.h"
#include "ui/bridge/acts.h"
#include "ui/bridge/session.h"

namespace viv {

// See subtrees/quota.h.
void readQuota(Session& session, const std::string& path, QObject* receiver, Session::Done<Quota> done);

// The identities that the server knows this connection by.
void whoAmI(Session& session, QObject* receiver, Session::Done<std::vector<zk::jute::ClientInfo>> done);

} // namespace viv
