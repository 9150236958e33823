// MarkFlusher makes the sync marks (storage/sync_mark.h) durable about a second after the log has changed, so
// that they are at most that far behind after a power failure. It syncs on a thread of its own, and no
// request waits for it. Use it on the loop's thread.
#pragma once

#include "host/file_thread.h"
#include "net/sockets.h"
#include "storage/disk.h"

#include <atomic>
#include <string>

namespace zk::host {

class MarkFlusher {
  public:
    // `disk` must outlive this object. The other two arguments are the version-2 directories.
    MarkFlusher(net::Loop& loop, storage::Disk& disk, std::string snapDir, std::string logDir);

    // Schedules a flush, unless one is scheduled already.
    void markChanged();

  private:
    void flush();

    storage::Disk& disk_;
    const std::string snapDir_, logDir_;
    net::Timer timer_;
    bool isScheduled_ = false;
    std::atomic<bool> isFlushing_ = false;
    FileThread thread_; // It is last, because its job uses the other members.
};

} // namespace zk::host
