// What only the file system knows of a server's data: sizes, and when the newest snapshot was written.
#pragma once

#include "admin/status.h"
#include "net/background_read.h"

namespace zk::host {

// Fills dataDirSize, logDirSize and lastSnapshot from version-2 of both directories (`logDir` empty: the
// same). What is not on the disk of this system, as with a lab in memory, stays as it is.
void fillDataStatus(admin::NodeStatus& status, const std::string& dataDir, const std::string& logDir);

// Does the same on another thread. While the volume hangs, it reports the last known values.
class DataStatus {
  public:
    void fill(admin::NodeStatus& status, const std::string& dataDir, const std::string& logDir);

  private:
    admin::NodeStatus known_;
    net::BackgroundRead<admin::NodeStatus> reading_;
};

} // namespace zk::host
