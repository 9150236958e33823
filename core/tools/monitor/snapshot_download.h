// Downloads a snapshot with the AdminServer command `snapshot`, which exists since ZooKeeper 3.9. The
// response has the headers last_zxid and snapshot_size, and its body is the server's snapshot file.
#pragma once

#include "health/monitor.h"
#include "net/route.h"

namespace zk::monitor {

// Implements health::SnapshotDownloader. It runs its own loop, and its own tunnel, on the calling thread.
Result<void> downloadSnapshot(const health::SnapshotRequest& request, const net::Tunnels& tunnels,
                              const health::OnDownloaded& progress);

} // namespace zk::monitor
