// Decides whether the end of the logs may be repaired, and keeps whatever is removed from a log.
//
// The logs are repaired only if their damage can be one interrupted write at their end, after the sync mark.
// Removed bytes are first copied to a separate file (see discarded_files.h).
// The functions may block, and belong to the log's thread.
#pragma once

#include "storage/data_loss.h"
#include "storage/store_files.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace zk::storage {

// Returns true for the name of a file with evidence of a loss, or with discarded bytes.
bool isLogCompanion(std::string_view name);

// Removes an interrupted write and any logs without records from the end of the logs, and describes each step
// in `warnings`. Returns the last record that remains. Errors: Corrupt, if data is lost, in which case no
// file has been changed; Io.
Result<std::optional<Zxid>> repairLogs(Disk& disk, const StoreFiles& files, const LossEvidence& evidence,
                                       bool isMember, std::vector<Sentence>& warnings);

// Durably removes the records of a log from `offset` on, which a leader has told the server to discard, and
// describes them in `warnings`. If no record remains, it deletes the log.
Result<void> discardRecords(Disk& disk, const std::string& path, std::uint64_t offset,
                            std::vector<Sentence>& warnings);

} // namespace zk::storage
