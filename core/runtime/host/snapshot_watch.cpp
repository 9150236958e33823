#include "host/snapshot_watch.h"

#include "host/run.h"
#include "storage/txn_log.h"

#include <chrono>
#include <optional>

namespace zk::host {

namespace {

constexpr std::chrono::seconds kSnapshotCheckInterval{2};
// Each attempt begins a new log, so a failing disk is tried less often.
constexpr std::chrono::seconds kSnapshotRetryInterval{30};

} // namespace

SnapshotWatch::SnapshotWatch(net::Loop& loop, Run& run, const std::string& dataDir)
    : loop_(loop), run_(run), snapDir_(dataDir + "/version-2"), timer_(loop) {
    checkAfter(kSnapshotCheckInterval);
}

void SnapshotWatch::checkAfter(Duration wait) {
    timer_.at(net::now() + wait, [this] { check(); });
}

void SnapshotWatch::check() {
    // Until a member serves, its tree may be incomplete, or contain uncommitted changes.
    if (!run_.peek().serving()) return checkAfter(kSnapshotCheckInterval);

    thread_.post([this, alive = std::weak_ptr(alive_)] {
        loop_.post([this, alive, isMissing = lacksSnapshot()] {
            if (alive.expired()) return;
            if (isMissing && run_.peek().serving()) return replaceSnapshot();
            checkAfter(kSnapshotCheckInterval);
        });
    });
}

bool SnapshotWatch::lacksSnapshot() const {
    const auto snapshots = storage::filesNamed(*disk_, snapDir_, "snapshot");
    if (!snapshots || !snapshots->empty()) return false;

    const auto exists = disk_->exists(snapDir_);
    return exists && *exists;
}

void SnapshotWatch::replaceSnapshot() {
    run_.log(trace::Severity::Warning,
             Core::tr("%1 contains no snapshot, and the server needs one to restart; writing a new one. If a "
                      "job deletes old files, make it keep the newest snapshot",
                      snapDir_));

    run_.node().takeSnapshot([this, alive = std::weak_ptr(alive_)](std::optional<Zxid> zxid) {
        if (alive.expired()) return;
        checkAfter(zxid ? kSnapshotCheckInterval : kSnapshotRetryInterval);
    });
}

} // namespace zk::host
