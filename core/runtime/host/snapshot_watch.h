// SnapshotWatch makes a serving server write a new snapshot if all its snapshots have been deleted, as by a
// job that purges files by age. Without a snapshot, the server could not start again. It lists the directory
// every two seconds on a thread of its own, and no request waits for it. Use it on the loop's thread.
#pragma once

#include "host/file_thread.h"
#include "net/clock.h"
#include "net/sockets.h"
#include "storage/disk.h"

#include <memory>
#include <string>

namespace zk::host {

class Run;

class SnapshotWatch {
  public:
    // `loop` and `run` must outlive this object. `dataDir` is on the system's disk.
    SnapshotWatch(net::Loop& loop, Run& run, const std::string& dataDir);

  private:
    void checkAfter(Duration wait);
    void check();
    // Runs on `thread_`. Returns false if the directory is missing or cannot be listed.
    bool lacksSnapshot() const;
    void replaceSnapshot();

    net::Loop& loop_;
    Run& run_;
    const std::string snapDir_;
    const std::unique_ptr<storage::Disk> disk_ = storage::systemDisk();
    const std::shared_ptr<bool> alive_ = std::make_shared<bool>(); // Callbacks can outlive this object.
    net::Timer timer_;
    FileThread thread_; // It is last, because its job uses the other members.
};

} // namespace zk::host
