// The lines that a process which hosts servers logs on SIGQUIT, in place of a JVM's thread dump.
#pragma once

#include "admin/status.h"
#include "viv/common/server_log.h"

#include <optional>
#include <string>

namespace zk::viv {

// Logs that the state was requested. If no report follows, the server's thread is blocked.
void logStateRequest(ServerLog& log);
// Logs one line with the state of a server, after `prefix`. `status` is empty if the server does not run.
void logState(ServerLog& log, const std::string& prefix, const std::optional<admin::NodeStatus>& status);

} // namespace zk::viv
