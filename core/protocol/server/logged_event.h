// Builds the trace event that reports a logged transaction.
#pragma once

#include "trace/trace.h"

#include <string_view>

namespace zk::server {

// Describes an encoded transaction. A multi is described by the first path that it contains. If the bytes
// cannot be decoded, the event has only the zxid. This function decodes the whole transaction, so call it
// only while the event has a listener.
trace::Logged loggedEvent(Zxid zxid, std::string_view txn);

} // namespace zk::server
