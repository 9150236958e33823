// SnapshotWatch makes a serving server write a new snapshot if all its snapshots or all its logs have been
// deleted, as by a job that purges files by age. A restart would otherwise lose data. It lists the
// directories every two seconds on a thread of its own, and no request waits for it. Use it on the loop's
// thread.
#pragma once

#include "base/ids.h"
#include "base/sentence.h"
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
    // `loop` and `run` must outlive this object. The directories are on the system's disk, and `dataLogDir`
    // may be empty.
    SnapshotWatch(net::Loop& loop, Run& run, const std::string& dataDir, const std::string& dataLogDir);

  private:
    void checkAfter(Duration wait);
    void check();
    // Returns the warning to log, or nothing if a restart would find the files that it needs. `applied` is
    // the tree's last zxid. It runs on `thread_`. A directory that is missing or cannot be listed does not
    // count as emptied.
    Sentence findDeletion(Zxid applied) const;
    void replaceSnapshot(const Sentence& warning);

    net::Loop& loop_;
    Run& run_;
    const std::string snapDir_, logDir_;
    const std::unique_ptr<storage::Disk> disk_ = storage::systemDisk();
    const std::shared_ptr<bool> alive_ = std::make_shared<bool>(); // Callbacks can outlive this object.
    net::Timer timer_;
    FileThread thread_; // It is last, because its job uses the other members.
};

} // namespace zk::host
