#include "host/mark_flusher.h"

#include "net/clock.h"
#include "storage/sync_mark.h"

#include <chrono>
#include <utility>

namespace zk::host {

MarkFlusher::MarkFlusher(net::Loop& loop, storage::Disk& disk, std::string snapDir, std::string logDir)
    : disk_(disk), snapDir_(std::move(snapDir)), logDir_(std::move(logDir)), timer_(loop) {}

void MarkFlusher::markChanged() {
    if (std::exchange(isScheduled_, true)) return;
    timer_.at(net::now() + std::chrono::seconds(1), [this] { flush(); });
}

void MarkFlusher::flush() {
    isScheduled_ = false;
    if (isFlushing_.exchange(true)) return markChanged();

    thread_.post([this] {
        // An older mark is still true, and the log's own writes report a failing disk.
        (void)storage::flushSyncMarks(disk_, snapDir_, logDir_);
        isFlushing_ = false;
    });
}

} // namespace zk::host
