// Creates a znode whose ACL was read earlier, and may be out of date. GUI thread only.
#pragma once

#include "client/create.h"
#include "ui/bridge/session.h"

namespace viv {

// Like createWithParents() in recording_client.h, but plan/creation_acl.h decides the ACL just before the
// write. If it reports an error, nothing is written.
WriteHandle createWithCurrentAcl(Session& session, zk::client::CreateOp op, QObject* receiver,
                                 Session::Done<zk::client::CreatedWithParents> done);

} // namespace viv
