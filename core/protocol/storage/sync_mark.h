// The sync mark is the file lastSynced next to the logs. It names a transaction that is known to be durable.
//
// A log alone cannot show whether invalid bytes at its end are a write that a power failure interrupted, or
// damage to acknowledged records. The mark can: everything up to its zxid was once on the disk. It is
// rewritten after each sync of the log, but nobody waits until it is durable itself. It is therefore never
// ahead of the log, it is exact after a stop or a kill, and it may be behind after a power failure.
//
// That is true only in the place where the mark was written, because a backup may read the log first. The
// mark therefore contains the identities of its file and its directory (Disk::identify()). The mark of a
// stopped server is true in a copy too, because nothing changed while that copy was made.
//
// Apache ZooKeeper and older releases ignore the file. They can shorten the log only for a new leader, which
// changes an epoch file, so the mark is outdated if one of those files has another epoch than the mark.
//
// If the logs have a directory of their own, that directory can be lost or replaced together with the mark,
// as when its volume is not mounted. A second mark next to the snapshots therefore follows the first one.
// Writes to the log do not wait for that volume, so the second mark is exact only after a stop.
//
// Version 2 has 56 bytes: int "VVLS", int version, long zxid, long accepted epoch, long current epoch (-1 for
// a missing file), int flags, long generation, long place, and the Adler-32 of those as an int. Version 1 has
// no generation and no place, so it never counts as a copy. It had no second mark either, but a file named
// separateLogs. Any other content counts as no evidence.
//
// All functions may block, and fail with Errc::Io. They belong to the log's thread, unless stated otherwise.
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
    bool isCopy = false; // True if the mark was written in another place.
    Zxid zxid;           // It is 0 if the file is missing, invalid or outdated.
    // True if the next write may exceed TimeSpan::exceedsOneWrite(), as when a follower catches up.
    bool precedesLongWrite = false;
    bool isFinal = false;  // True if the server wrote the mark when it stopped.
    bool isSecond = false; // True if the server wrote its logs to another directory.
    // It increases whenever the mark is lowered; see SyncMarks::secondZxid().
    std::int64_t generation = 0;
    std::int64_t acceptedEpoch = -1, currentEpoch = -1; // These are the present values of the epoch files.

    // Returns true if the files next to this mark have lost data unless they reach its zxid.
    bool isProof() const { return !isCopy || isFinal; }

    bool operator==(const SyncMark&) const = default;
};

// The marks of one server.
struct SyncMarks {
    std::string snapDir, logDir; // The version-2 directories.
    SyncMark first;              // The mark next to the logs.
    // The mark next to the snapshots, if the logs are or were in another directory. This includes a first
    // mark that has remained there since dataLogDir was set.
    SyncMark second;
    bool hasSeparateLogsFile = false;

    // Returns true if either directory is a copy.
    bool hasCopy() const { return first.isCopy || second.isCopy; }
    // Returns the zxid of the second mark, or 0 if the server has lowered its marks since it wrote that one.
    Zxid secondZxid() const;
    // Returns the last zxid that either mark names.
    Zxid lastZxid() const;
};

// Returns the path of the mark in a version-2 directory.
std::string syncMarkPath(const std::string& directory);
// Returns the path of the file separateLogs.
std::string separateLogsPath(const std::string& snapDir);
// Reads the marks of the server that has these version-2 directories.
Result<SyncMarks> readSyncMarks(Disk& disk, const std::string& snapDir, const std::string& logDir);
// Makes the first mark durable, and copies it to the second. It may be called on any thread while a server
// writes the marks.
Result<void> flushSyncMarks(Disk& disk, const std::string& snapDir, const std::string& logDir);

// Writes the marks of a running server.
class SyncMarkWriter {
  public:
    // `stored` is the result of readSyncMarks().
    SyncMarkWriter(Disk& disk, SyncMarks stored);

    const SyncMark& mark() const { return marks_.first; }
    bool isOpen() const { return first_.file != nullptr; }

    // Opens the files, or creates them durably. Does nothing if they are open.
    Result<void> open();
    // Replaces the first mark, without waiting until it is durable. This and the next two require open().
    Result<void> write(const SyncMark& mark);
    // Replaces the first mark, and waits until it is durable.
    Result<void> writeDurably(const SyncMark& mark);
    // Copies the first mark to the second, if there is one, and waits until that is durable if `syncs` is
    // true.
    Result<void> updateSecond(bool syncs);
    // Durably replaces both marks with a new generation that vouches only for the records up to `zxid`.
    Result<void> lower(Zxid zxid);
    // Durably replaces both marks with final ones, and closes the files. The marks are new files, because a
    // backup of hard links shares the old ones, and may lack later logs.
    Result<void> finish(Zxid zxid);

  private:
    struct OpenMark {
        std::unique_ptr<File> file;
        std::uint64_t place = 0;
    };
    Result<void> replaceIn(const std::string& directory, const SyncMark& mark);
    Result<OpenMark> openIn(const std::string& directory, const SyncMark& stored);
    // A purge job may delete a mark, which looks like an old file.
    Result<void> recreateIfDeleted();

    Disk& disk_;
    SyncMarks marks_;
    OpenMark first_;
};

} // namespace zk::storage
