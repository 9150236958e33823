// A server closes the connection, without a response, if a request exceeds its jute.maxbuffer. A client
// cannot read that setting, so a large value is always attempted, and these functions explain the failure.
// They may be called on any thread.
#pragma once

#include "client/client.h"

namespace zk::writes {

// Returns true if a request that writes a value of this size exceeds the default jute.maxbuffer.
bool exceedsDefaultLimit(std::string_view path, std::size_t valueBytes);
// Returns a message that names the size, the limit and the remedy. It starts in lower case.
Sentence oversizedValueText(std::size_t valueBytes);
// Returns the error of a write. If the connection was lost and the value is oversized, it explains that.
Error explainOversizedWrite(Error error, std::string_view path, std::size_t valueBytes);

} // namespace zk::writes
