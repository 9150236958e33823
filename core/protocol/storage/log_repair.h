// Decides whether the end of the logs may be repaired, and keeps whatever is removed from a log.
//
// The logs are repaired only if their damage can be one interrupted write at their end, after the sync mark.
// Removed bytes are first copied to a separate file (see discarded_files.h).
// The functions may block, and belong to the log's thread.
#pragma once

#include "storage/store_files.h"
#include "storage/sync_mark.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace zk::storage {

// Returns true for the name of the sync mark, or of a file with discarded bytes.
bool isLogCompanion(std::string_view name);

// What the newest logs and snapshots of a directory contain.
struct HistoryEnd {
    std::optional<Zxid> record;   // The last valid record before any damage.
    bool isTorn = false;          // True if invalid bytes follow that record.
    std::optional<Zxid> snapshot; // The highest zxid in a snapshot's name.
};
// Returns true if the files lack a transaction that the mark proves to have been durable.
bool lacksSyncedRecords(const HistoryEnd& end, const SyncMark& mark);

// Removes an interrupted write and any logs without records from the end of the logs, and describes each step
// in `warnings`. Returns the last record that remains. Errors: Corrupt, in which case no file has been
// changed; Io.
Result<std::optional<Zxid>> repairLogs(Disk& disk, const StoreFiles& files, const SyncMark& mark,
                                       std::vector<Sentence>& warnings);

// Durably removes the records of a log from `offset` on, which a leader has told the server to discard, and
// describes them in `warnings`. If no record remains, it deletes the log.
Result<void> discardRecords(Disk& disk, const std::string& path, std::uint64_t offset,
                            std::vector<Sentence>& warnings);

} // namespace zk::storage
