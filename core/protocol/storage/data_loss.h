// Decides whether a server's directories prove that it has lost data. The server's start and `viv inspect
// check` both use findDataLoss(), so they reach the same result and give the same remedy.
//
// A standalone server that has lost data refuses to start. A member starts without its data, and does not
// vote until a leader has sent it a snapshot and an epoch. It changes no file until it reaches a leader, and
// then first creates the file `rejoining`, which keeps the proof while the other files are replaced. That
// file contains its format's version, 1.
#pragma once

#include "storage/sync_mark.h"

#include <optional>
#include <string>
#include <string_view>

namespace zk::storage {

inline constexpr std::string_view kRejoiningName = "rejoining";
// Returns the path of the file `rejoining`.
std::string rejoiningPath(const std::string& snapDir);

// The files that show what a server once had.
struct LossEvidence {
    SyncMarks marks;
    bool isRejoining = false;
};
// Reads the evidence in these version-2 directories. If the server may be running, call this before reading
// its logs. It may block, and fails with Errc::Io.
Result<LossEvidence> readLossEvidence(Disk& disk, const std::string& snapDir, const std::string& logDir);

// What the newest logs and snapshots of a directory contain.
struct HistoryEnd {
    std::optional<Zxid> record;   // The last valid record before any damage.
    bool isTorn = false;          // True if invalid bytes follow that record.
    std::optional<Zxid> snapshot; // The highest zxid in a snapshot's name.
};

struct DataLoss {
    Sentence problem, remedy;
};
// Returns the loss that the evidence proves, if any. Only a member of an ensemble uses its epoch files.
std::optional<DataLoss> findDataLoss(const LossEvidence& evidence, const HistoryEnd& end, bool isMember);

// Returns a warning if the files are a copy that ends before its mark, which is not a loss.
Sentence describeEarlyCopy(const LossEvidence& evidence, const HistoryEnd& end);

// Describes what a member does after it has lost data, and what to do if it finds no leader.
Sentence describeRejoin();

} // namespace zk::storage
