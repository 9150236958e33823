// Transaction logs: log.<zxid of the first transaction>, in Apache's format. 16 bytes of header (magic
// "ZKLG", version 2, database id), then records: long Adler-32 of the transaction's bytes, int length, the
// bytes, 0x42; then zeros that were reserved in advance.
//
// A new epoch may follow any zxid, so the records cannot show that the end of the previous log is missing. If
// a log begins a new epoch, its database id, which Apache ignores, is therefore the preceding zxid. Otherwise
// it is 0.
//
// A log ends cleanly at the end of the file, or at zeros that reach it. An incomplete record that no valid
// one follows is a torn tail. Any other damage is an error, unless it is in the newest log and can be a write
// that a power failure interrupted (log_tail.h). Used by Store, on its thread.
#pragma once

#include "base/ids.h"
#include "storage/log_tail.h"
#include "storage/store.h"
#include "storage/sync_mark.h"

#include <functional>
#include <optional>

namespace zk::storage {

// "log.100000001", "snapshot.0"
std::string nameOf(std::string_view prefix, Zxid zxid);
// The zxid in such a name; null where the name is another's.
std::optional<Zxid> zxidOfName(std::string_view prefix, std::string_view name);

struct NamedFile {
    Zxid zxid; // in the name
    std::string path;
};
// The files of a kind in a directory, oldest first.
Result<std::vector<NamedFile>> filesNamed(Disk& disk, const std::string& directory, std::string_view prefix);

// May `next` be the transaction right after `last`?
bool follows(Zxid last, Zxid next);

struct LogScan {
    std::uint64_t end = 0;    // the offset after the last whole record; 0: not even the header is there
    std::optional<Zxid> last; // of the last whole record
    std::optional<Sentence>
        torn; // a sentence about what stands after `end` where that is not zeros or nothing
    LogTail tail; // Describes the bytes after `end` if the log is torn.
};

// Returns the header of a log whose database id is `preceding`.
std::string logHeader(Zxid preceding = {});
// Returns true if `header`, the header of the log that begins with `first`, shows that a transaction is
// missing between `last` and `first`.
bool headerShowsGap(std::string_view header, Zxid last, Zxid first);
// Like the function above, but reads the header. Errors: Io.
Result<bool> headerShowsGap(Disk& disk, const NamedFile& log, Zxid last);

// Returns the advice for a log that is damaged or incomplete.
Sentence damageRemedy();
Error corruptLogError(const std::string& path, std::uint64_t offset, const Sentence& what);
// Returns the error for a log in which valid records follow an invalid one.
Error invalidRecordError(const std::string& path, const LogScan& scan);

// Reads a log from its start and calls `take` with every record: zxid, transaction, offset after the record.
// Pass `newest` only for a log whose last write may have been interrupted.
// Errors: Corrupt with file and offset; Io; and what `take` returns.
using TakeRecord = std::function<Result<void>(Zxid, std::string_view txn, std::uint64_t end)>;
Result<LogScan> scanLog(Disk& disk, const std::string& path, const TakeRecord& take,
                        const SyncMark* newest = nullptr);

// Store::readOn() in the logs of this directory.
Result<bool> readOn(Disk& disk, const std::string& directory, LogPlace& place, std::size_t bytes,
                    const std::function<void(Zxid, std::string_view txn)>& take);

// Writes the logs of one directory. Appends gather in memory; sync() writes them with one write and one sync.
// After a failure it must not be used again: a system that failed to sync may have dropped the bytes and say
// yes the next time.
class LogWriter {
  public:
    LogWriter(Disk& disk, std::string directory, std::uint64_t preallocateBytes, bool forceSync);

    Result<void> append(Zxid zxid, std::string_view txn);
    Result<void> sync();
    // A file that has grown beyond this many bytes is followed by a new one; 0: never for its size.
    void limitSize(std::uint64_t bytes) { sizeLimit_ = bytes; }
    // Sets StoreOptions::prefillBytes.
    void prefill(std::uint64_t bytes) { prefillLimit_ = bytes; }
    // Sets the last transaction of the existing logs, or 0 if there is none.
    void continueAfter(Zxid last) { last_ = last; }
    // Makes the current file durable, although forceSync is off.
    Result<void> flush();
    // The next append starts a new file.
    void roll() { rollAsked_ = true; }
    // Closes the file and forgets what was not synced. The next append starts a new file.
    void close();
    std::uint64_t bytes() const { return end_ + pending_.size(); }

  private:
    Result<void> startFile();
    Result<void> reserve(std::uint64_t end);
    std::size_t zerosAfter(std::uint64_t end);

    Disk& disk_;
    std::string directory_;
    std::uint64_t preallocateBytes_, sizeLimit_ = 0, prefillLimit_ = 0;
    bool forceSync_;
    std::unique_ptr<File> file_;
    std::uint64_t end_ = 0, filled_ = 0, reserved_ = 0; // offsets in the file
    std::string pending_;                  // appended, not yet written
    Zxid firstPending_, beforePending_, last_;
    bool rollAsked_ = false;
};

} // namespace zk::storage
