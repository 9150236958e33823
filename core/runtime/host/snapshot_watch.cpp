#include "host/snapshot_watch.h"

#include "host/run.h"
#include "storage/sync_mark.h"
#include "storage/txn_log.h"

#include <chrono>
#include <optional>

namespace zk::host {

namespace {

constexpr std::chrono::seconds kSnapshotCheckInterval{2};
// Each attempt begins a new log, so a failing disk is tried less often.
constexpr std::chrono::seconds kSnapshotRetryInterval{30};

} // namespace

SnapshotWatch::SnapshotWatch(net::Loop& loop, Run& run, const std::string& dataDir,
                             const std::string& dataLogDir)
    : loop_(loop), run_(run), snapDir_(dataDir + "/version-2"),
      logDir_(dataLogDir.empty() ? snapDir_ : dataLogDir + "/version-2"), timer_(loop) {
    checkAfter(kSnapshotCheckInterval);
}

void SnapshotWatch::checkAfter(Duration wait) {
    timer_.at(net::now() + wait, [this] { check(); });
}

void SnapshotWatch::check() {
    // Until a member serves, its tree may be incomplete, or contain uncommitted changes.
    if (!run_.peek().serving()) return checkAfter(kSnapshotCheckInterval);

    thread_.post([this, alive = std::weak_ptr(alive_), applied = run_.peek().lastZxid()] {
        loop_.post([this, alive, warning = findDeletion(applied)] {
            if (alive.expired()) return;
            if (warning && run_.peek().serving()) return replaceSnapshot(warning);
            checkAfter(kSnapshotCheckInterval);
        });
    });
}

Sentence SnapshotWatch::findDeletion(Zxid applied) const {
    // The marks are read first, so that every transaction that they name was in a file before the listing.
    const auto marks = storage::readSyncMarks(*disk_, snapDir_, logDir_);
    const auto logs = storage::filesNamed(*disk_, logDir_, "log");
    const auto snapshots = storage::filesNamed(*disk_, snapDir_, "snapshot");
    const auto hasSnapDir = disk_->exists(snapDir_), hasLogDir = disk_->exists(logDir_);
    const bool isReadable =
        marks && logs && snapshots && hasSnapDir && *hasSnapDir && hasLogDir && *hasLogDir;
    if (!isReadable) return {};

    if (snapshots->empty())
        return Core::tr(
            "%1 contains no snapshot, and the server needs one to restart; writing a new one. If a "
            "job deletes old files, make it keep the newest snapshot",
            snapDir_);

    // A follower may apply a transaction before it has logged it, so the tree counts only without a mark.
    const Zxid logged = marks->first.exists ? marks->lastZxid() : applied;
    if (logs->empty() && snapshots->back().zxid < logged)
        return Core::tr("%1 no longer contains a transaction log; writing a snapshot. If a job deletes old "
                        "files, make it keep the newest log",
                        logDir_);
    return {};
}

void SnapshotWatch::replaceSnapshot(const Sentence& warning) {
    run_.log(trace::Severity::Warning, warning);
    run_.node().takeSnapshot([this, alive = std::weak_ptr(alive_)](std::optional<Zxid> zxid) {
        if (alive.expired()) return;
        checkAfter(zxid ? kSnapshotCheckInterval : kSnapshotRetryInterval);
    });
}

} // namespace zk::host
