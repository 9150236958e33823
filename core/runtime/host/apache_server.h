// Apache ZooKeeper does not lock its directories, so a server must look for its process instead. Two servers
// that share a directory overwrite each other's logs.
#pragma once

#include "config/config.h"

namespace zk::host {

// Fails with storage::Errc::Locked if a Java process of this machine uses the data or the logs of this
// configuration. Only Linux can detect that, and only root sees the processes of other users. It blocks, and
// may be called on any thread.
Result<void> checkNoApacheServer(const config::ServerConfig& config);

} // namespace zk::host
