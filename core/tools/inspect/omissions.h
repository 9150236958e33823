// Describes the evidence that a data directory lacks, for the verdicts of the check, the repair, the
// comparison and the searches. The functions do not block for long, and may be called on any thread.
#pragma once

#include "base/verdict.h"
#include "inspect/directory.h"
#include "inspect/moment.h"

namespace zk::inspect {

// The IDs of the omissions that callers react to.
inline constexpr const char* kNoLogs = "no-logs";
inline constexpr const char* kLogsEndEarly = "logs-end-early";
inline constexpr const char* kUnreadableFiles = "unreadable-files";

// Returns an omission if there are no logs, unless the files are a repaired copy. The logs are then often in
// a dataLogDir that the user did not name.
std::optional<Verdict::Omission> missingLogs(const Files& files);
// Returns an omission if there are no snapshots, which suggests that the user named only a dataLogDir.
std::optional<Verdict::Omission> missingSnapshots(const Files& files);
// Returns the omission for logs that end before `reached`, which is a zxid that a snapshot shows.
Verdict::Omission logsEndingBefore(Zxid reached);
// Returns an omission if the sync mark shows that the server had written more than the files contain.
std::optional<Verdict::Omission> lostSyncedWrites(const DataDirectory& directory);
// Returns the omission for transactions that are missing between others.
Verdict::Omission damagedLogs();
// Returns the omission for a newest log that ends within a record, and not as it would after a crash.
Verdict::Omission logCutShort();

// Returns a verdict whose outcome is CannotTell if the logs may lack a transaction in the range, and
// otherwise NoneFound. A range without a start begins with the oldest log, because servers purge older ones.
// The function does not read the disk.
Verdict logVerdict(const DataDirectory& directory, const TypedRange& range = {});

// A file that exists, but that this process cannot open. The server's user may still be able to.
struct InaccessibleFile {
    std::string path;
    Sentence error;
};
// Tries to open each snapshot, log and epoch file and the sync mark, and returns those that fail.
std::vector<InaccessibleFile> inaccessibleFiles(const Files& files);
// Returns the omission for that many inaccessible files.
Verdict::Omission inaccessibleFilesOmission(const Files& files, std::size_t count);

} // namespace zk::inspect
