// Identifies a snapshot or a log by its contents, because a downloaded or copied file can have any name.
#pragma once

#include "inspect/files.h"

namespace zk::inspect {

enum class FileContents { Log, Snapshot, Archive, Other };

// Reads the start of a regular file. Archive means a tar, zip or gzip file that is not a snapshot.
Result<FileContents> identifyFile(const std::string& path);

// Returns the zxid of a log's first record, or 0 if that is damaged.
Zxid firstZxidInLog(const std::string& path);
// Returns the highest zxid in a snapshot's digest and znodes, as far as they can be read. It fails only if it
// is cancelled.
Result<Zxid> highestZxidInSnapshot(const std::string& path, const OnProgress& progress);

} // namespace zk::inspect
