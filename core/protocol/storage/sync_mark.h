// The sync mark is the file lastSynced next to the logs. It names a transaction that is known to be durable.
//
// A log alone cannot show whether invalid bytes at its end are a write that a power failure interrupted, or
// damage to acknowledged records. The mark can: everything up to its zxid was once on the disk. It is
// rewritten after each sync of the log, but nobody waits until it is durable itself. It is therefore never
// ahead of the log, it is exact after a stop or a kill, and it may be behind after a power failure.
//
// Apache ZooKeeper and older releases ignore the file. They can shorten the log only for a new leader, which
// changes an epoch file, so the mark is outdated if one of those files has another epoch than the mark.
//
// If the logs have a directory of their own, that directory can be lost together with the mark, as when its
// volume is not mounted. The file separateLogs next to the snapshots therefore records that a mark exists.
// It contains its format's version, 1.
//
// The mark has 40 bytes: int "VVLS", int version 1, long zxid, long accepted epoch, long current epoch (-1
// for a missing file), int flags, and the Adler-32 of those as an int. Any other content counts as no
// evidence. All functions may block, and fail with Errc::Io. They belong to the log's thread, unless stated
// otherwise.
#pragma once

#include "base/ids.h"
#include "storage/disk.h"

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace zk::storage {

inline constexpr std::string_view kSyncMarkName = "lastSynced";
inline constexpr std::string_view kSeparateLogsName = "separateLogs";

struct SyncMark {
    bool exists = false; // The file is durable before the first log that is written with it.
    bool isLost = false; // True if the file is missing, although separateLogs exists.
    Zxid zxid;           // It is 0 if the file is missing, invalid or outdated.
    // True if the next write may exceed TimeSpan::exceedsOneWrite(), as when a follower catches up.
    bool precedesLongWrite = false;
    std::int64_t acceptedEpoch = -1, currentEpoch = -1; // These are the present values of the epoch files.

    bool operator==(const SyncMark&) const = default;
};

// Reads the mark of the server that has these version-2 directories.
Result<SyncMark> readSyncMark(Disk& disk, const std::string& snapDir, const std::string& logDir);
// Returns the path of the file separateLogs.
std::string separateLogsPath(const std::string& snapDir);
// Makes the mark durable. It may be called on any thread while a server writes the mark.
Result<void> flushSyncMark(Disk& disk, const std::string& logDir);

class SyncMarkFile {
  public:
    // `stored` is the result of readSyncMark().
    SyncMarkFile(Disk& disk, std::string snapDir, std::string logDir, const SyncMark& stored);

    const SyncMark& mark() const { return mark_; }
    bool isOpen() const { return file_ != nullptr; }

    // Opens the file, or creates it durably. Does nothing if it is open.
    Result<void> open();
    // Replaces the mark, without waiting until it is durable.
    Result<void> write(const SyncMark& mark);
    // Replaces the mark, and waits until it is durable.
    Result<void> writeDurably(const SyncMark& mark);

  private:
    Result<void> recordSeparateLogs();

    Disk& disk_;
    const std::string snapDir_, logDir_;
    SyncMark mark_;
    std::unique_ptr<File> file_;
};

} // namespace zk::storage
