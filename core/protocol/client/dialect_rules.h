// The consequences of a server's dialect (jute/dialect.h) for the values and ACLs that a client writes. The
// functions may be called on any thread.
#pragma once

#include "client/client.h"

namespace zk::client {

// Returns true if a server with this dialect cannot distinguish the two values.
bool isSameValue(const Buffer& one, const Buffer& other, const jute::Dialect& dialect);

// Fails with BadArguments if a server with this dialect may accept the ACL, but store a different one.
Result<void> checkAclIsStored(const std::vector<jute::Acl>& acl, const jute::Dialect& dialect);

// Applies checkAclIsStored() to each ACL in an encoded request. A malformed request is left to the server.
Result<void> checkAclsAreStored(jute::OpCode op, std::string_view body, const jute::Dialect& dialect);

} // namespace zk::client
