// Snapshots: when a server writes one of its tree, the one that is being written, and who waits for it.
//
// A snapshot is written while the server serves on, a piece at a time. The driver may write the pieces in
// the background, so that the log does not wait for them.
#pragma once

#include "server/history.h"

#include <functional>

namespace zk::server {

class Snapshots {
  public:
    // Told the snapshot's zxid once it is durable; null where it was given up.
    using Told = std::function<void(std::optional<Zxid>)>;

    Snapshots(Common& common, History& history) : common_(common), history_(history) {}

    void start();
    // Old snapshots and logs are removed when their time has come.
    void tick();
    Instant wakeAt() const { return purgeAt_; }

    // Begins one where enough was applied since the last. Call only while the server serves.
    void beginIfDue();
    // Writes one of the tree as it is now, behind the one that is being written. As above.
    void write(Told told);
    // The server serves no longer: none begins, and who waits for one to begin is told so.
    void stopBeginning();
    // The tree goes: what is being written of it is given up.
    void abandon();
    // The driver has moved duties to the background, or has finished them. See Performed::snapshotPending.
    void backgroundBegun() { ++inBackground_; }
    void backgroundDone();

  private:
    void begin();
    void writePiece();
    // Runs `then` once everything that is queued now has been written, in the background too.
    void afterWritten(std::function<void()> then);
    void chooseThreshold();
    static void tell(std::vector<Told> whom, std::optional<Zxid> zxid);

    Common& common_;
    History& history_;
    std::shared_ptr<tree::View> view_; // being written; null: none is
    Instant since_{};                  // when that was begun
    std::vector<Told> waiting_, next_; // for that one, and for the one after it
    std::size_t inBackground_ = 0;
    std::vector<std::function<void()>> afterBackground_;
    History::Volume threshold_;
    Instant purgeAt_ = kNever;
};

} // namespace zk::server
