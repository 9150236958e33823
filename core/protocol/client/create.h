// Creates a znode in any of the seven modes, optionally with its missing ancestors.
#pragma once

#include "client/client.h"

namespace zk::client {

// `op.ttl` is used only by the TTL modes.
void create(Client& client, CreateOp op, Callback<Created> done);

struct CreatedWithParents {
    std::vector<Created> made; // The ancestors that were created, topmost first.
    Created znode;
};
// Missing ancestors are created as persistent znodes with the same ACL. Their value is empty, or null if the
// znode's own value is null.
void createWithParents(Client& client, CreateOp op, Callback<CreatedWithParents> done);

} // namespace zk::client
