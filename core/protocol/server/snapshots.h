// Snapshots schedules and writes snapshots of the tree, and notifies the callers that wait for one.
//
// A snapshot is written in pieces while the server keeps serving. The driver may write the pieces in
// the background, so that the log does not wait for them.
#pragma once

#include "server/history.h"

#include <functional>

namespace zk::server {

class Snapshots {
  public:
    // Receives the snapshot's zxid once it is durable, or nothing if it failed or was abandoned.
    using Done = std::function<void(std::optional<Zxid>)>;

    Snapshots(Common& common, TxnHistory& history) : common_(common), history_(history) {}

    void start();
    // Purges old snapshots and logs when the purge interval has passed.
    void tick();
    Instant wakeAt() const { return purgeAt_; }

    // Starts a snapshot if enough has been applied since the last one. Call it only while serving.
    void beginIfDue();
    // Starts the first snapshot of this run if the tree has changed since the loaded one. Each start begins a
    // new log, so a job that keeps the newest files would otherwise delete needed ones. Call it only while
    // serving.
    void beginFirstIfDue();
    // Writes a snapshot, after the one in progress if there is one. Call it only while serving.
    void write(Done done);
    // Called when the server stops serving. Cancels the snapshots that have not started yet.
    void cancelPending();
    // Abandons the snapshot in progress, because the tree is being replaced.
    void abandon();
    // Called when the driver starts or finishes background writes. See Performed::snapshotPending.
    void backgroundBegun() { ++inBackground_; }
    void backgroundDone();
    // Returns true if the snapshot that began last was started by write().
    bool isRequested() const { return isRequested_; }
    // Called instead of backgroundDone() if the writes have failed. Every unfinished snapshot fails.
    void backgroundFailed();

  private:
    void begin();
    void writePiece();
    // Runs `then` once everything that is queued now has been written, in the background too.
    void afterWritten(std::function<void()> then);
    void chooseThreshold();
    static void notify(std::vector<Done> callbacks, std::optional<Zxid> zxid);

    Common& common_;
    TxnHistory& history_;
    std::shared_ptr<tree::View> view_; // The snapshot in progress, or null.
    Instant since_{};                  // The snapshot in progress started at this time.
    std::vector<Done> waiting_, next_; // Callbacks for this snapshot and the next.
    bool isRequested_ = false;
    std::size_t inBackground_ = 0, failures_ = 0;
    std::vector<std::function<void()>> afterBackground_;
    TxnHistory::Volume threshold_;
    Instant purgeAt_ = kNever;
};

} // namespace zk::server
