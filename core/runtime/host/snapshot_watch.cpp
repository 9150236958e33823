#include "host/snapshot_watch.h"

#include "host/run.h"
#include "storage/txn_log.h"

#include <chrono>
#include <optional>
#include <utility>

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

    thread_.post([this, alive = std::weak_ptr(alive_)] {
        loop_.post([this, alive, warning = findDeletion()] {
            if (alive.expired()) return;
            if (warning && run_.peek().serving()) return replaceSnapshot(warning);
            checkAfter(kSnapshotCheckInterval);
        });
    });
}

bool SnapshotWatch::lacksFiles(const std::string& directory, std::string_view kind) const {
    const auto files = storage::filesNamed(*disk_, directory, kind);
    if (!files || !files->empty()) return false;

    const auto exists = disk_->exists(directory);
    return exists && *exists;
}

// Returns the warning to log, or nothing if the files exist.
Sentence SnapshotWatch::findDeletion() {
    const bool lacksLogs = lacksFiles(logDir_, "log"), hadLogs = std::exchange(hadLogs_, !lacksLogs);
    if (lacksFiles(snapDir_, "snapshot"))
        return Core::tr(
            "%1 contains no snapshot, and the server needs one to restart; writing a new one. If a "
            "job deletes old files, make it keep the newest snapshot",
            snapDir_);
    if (hadLogs && lacksLogs)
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
