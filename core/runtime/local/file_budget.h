// Checks that a lab fits within the process's open-file limit. All its servers share that limit, and each
// pair of servers has a connection with both ends in the process.
#pragma once

#include "base/result.h"

#include <cstddef>

namespace zk::local {

// Fails, with advice, if this process cannot host `servers` servers, of which it hosts `hosted` already. If
// `ownProcesses` is true, each server runs in a process of its own. May be called on any thread.
Result<void> checkFileBudget(std::size_t servers, std::size_t hosted, bool ownProcesses);

} // namespace zk::local
