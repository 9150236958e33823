// Compares a tree with the digests in the logs while they are replayed. The server's recovery and the check
// of a data directory share these rules.
#pragma once

#include "base/ids.h"
#include "storage/disk.h"

#include <optional>
#include <string>

namespace zk::server {

// While a fuzzy snapshot is replayed, the digests differ for a while even in a healthy directory. A mismatch
// therefore counts only if it lasts until the last digest.
class DigestTrail {
  public:
    // `snapshot` is the zxid of the tree before the replay.
    explicit DigestTrail(Zxid snapshot) : previous_(snapshot) {}

    // Records whether the tree had the expected digest at `zxid`. Call it in the order of the zxids.
    void record(Zxid zxid, bool matches);

    // Returns the zxid from which all recorded digests differ, or nothing if the last one matches.
    std::optional<Zxid> mismatch() const { return mismatch_; }
    // Returns true if the mismatch starts with a new epoch and a new log in `logDirectory`, and that log's
    // header names no preceding transaction, as in Apache ZooKeeper's logs. The zxids cannot show that the
    // end of the previous epoch is missing, so the digest is the only evidence. The function reads from the
    // disk.
    bool showsLostLog(storage::Disk& disk, const std::string& logDirectory) const;

  private:
    Zxid previous_; // The last zxid that was recorded before the mismatch.
    std::optional<Zxid> mismatch_;
};

} // namespace zk::server
