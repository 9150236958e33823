// Store: one server's data on disk, in Apache's formats: transaction logs, snapshots, currentEpoch and
// acceptedEpoch.
//
// Layout: <dataDir>/myid, <dataDir>/version-2/snapshot.<zxid>, currentEpoch, acceptedEpoch;
// <dataLogDir>/version-2/log.<zxid>, <dataLogDir>/initialize. Always true: what sync() has returned for
// survives a crash at any moment; a torn tail of the last log is cut when the store is opened; any other
// damage is an error that names file and offset. Every call may block. A store belongs to one thread at a
// time, with one exception: a second thread may write snapshots and purge, as long as the first one only
// appends, syncs, rolls, reads on in the log and sets epochs.
#pragma once

#include "base/ids.h"
#include "storage/compression.h"
#include "storage/disk.h"

#include <functional>
#include <optional>

namespace zk::storage {

struct StoreOptions {
    std::string dataDir;
    std::string dataLogDir;                            // empty: dataDir
    std::uint64_t preallocateBytes = 64 * 1024 * 1024; // a log grows by steps of this; labs use little
    bool forceSync = true;                             // zookeeper.forceSync=no: trust the operating system
    bool serializeLastProcessedZxid = true;      // 3.9's part 8 of a snapshot; 3.8 reads it without complaint
    std::uint64_t logSizeLimit = 0;              // bytes of one log file; 0: no limit
    Compression compression = Compression::None; // of the snapshots that are written; every kind is read
    bool createDirectories = true;               // else dataDir and dataLogDir must be there
    // How far the log is filled with zeros ahead of the last record, at most. Syncing blocks that have been
    // written before is faster, because the file system has no allocation to record. It also lets the
    // log bypass the page cache (File::append()). 0 turns both off.
    std::uint64_t prefillBytes = 0;
    // No leader has ever filled it: the snapshot of an epoch's begin holds nothing that the logs do not.
    bool alone = false;
    // True for a member of an ensemble. Store::open() then succeeds although data is lost; see Store::loss().
    bool canRejoin = false;
};

// Takes a snapshot's body (see tree::View) as its file is read.
class SnapshotTaker {
  public:
    virtual ~SnapshotTaker() = default;
    // A file begins. What came of one before it, which was damaged, is to be forgotten.
    virtual void begin() = 0;
    // Receives the file's size in bytes after begin(), unless the file is compressed.
    virtual void expectSize(std::uint64_t /*bytes*/) {}
    // As much of `bytes` as belongs to the body; how much that was: less than all only once the body is
    // whole.
    virtual Result<std::size_t> take(std::string_view bytes) = 0;
};

// A snapshot that has been read and is whole.
struct StoredSnapshot {
    Zxid zxid;
    std::optional<std::uint64_t>
        digest; // with the zxid it belongs to; none where the file has none or zxid 0
    Zxid digestZxid;
    std::string file;
};

// How far the logs have been read for somebody who lacks what follows `after`.
struct LogPlace {
    Zxid after;   // the last one that has been read, or at first its own
    Zxid log{-1}; // where it goes on: the zxid in a file's name; -1: to be looked for
    std::uint64_t offset = 0;
    bool isKnown = false; // `after` has been met in the logs
};

class Store {
  public:
    // Locks the directories and makes them where they are missing.
    static Result<std::unique_ptr<Store>> open(Disk& disk, StoreOptions options);
    // Removes transactions, snapshots and epochs, also damaged ones: the server begins as a new one. Errors:
    // Locked, while anybody has it open; Io.
    static Result<void> wipe(Disk& disk, StoreOptions options);
    virtual ~Store() = default;

    // --- Lost data; see data_loss.h ---
    // Returns the reason and the remedy if data is lost. Such a store has no transactions or snapshots to
    // read. Its next snapshot replaces its files, and the following setCurrentEpoch() ends the loss.
    virtual const std::optional<Error>& loss() const = 0;
    // Treats the data as lost, because the caller has found it damaged or incomplete.
    virtual void declareLoss(Error reason) = 0;

    // --- Reading, at the start and after a truncation ---
    // Reads the newest snapshot that is whole; older ones are tried where it is not (a warning each). Null:
    // there is none.
    virtual Result<std::optional<StoredSnapshot>> newestSnapshot(SnapshotTaker& taker) = 0;
    // Removes the file "initialize", which zkServer-initialize.sh leaves: a server without data may begin
    // with none. False where there was no such file.
    virtual Result<bool> takeInitialize() = 0;
    // Calls `take` with each transaction after `after`, in order, as the bytes of TxnHeader + body + digest.
    // Errors: Corrupt, with file and offset; and whatever `take` returns.
    virtual Result<void> replay(Zxid after,
                                const std::function<Result<void>(Zxid, std::string_view)>& take) = 0;
    // Reads on in the logs behind `place`, about so many bytes at most, and moves it along; what has been
    // synced since is there the next time. False once the logs end. Errors: Missing, where they do not lead
    // on from there without a gap; Corrupt and Io.
    virtual Result<bool> readOn(LogPlace& place, std::size_t bytes,
                                const std::function<void(Zxid, std::string_view txn)>& take) = 0;
    // The zxid of the last transaction in the logs; that of the newest snapshot where there is none.
    // It is -1 if data is lost.
    virtual Result<Zxid> lastLogged() = 0;
    // Null where the file is missing.
    virtual Result<std::optional<std::int64_t>> currentEpoch() = 0;
    virtual Result<std::optional<std::int64_t>> acceptedEpoch() = 0;

    // --- Writing ---
    // Appends one transaction (TxnHeader + body + digest). Durable after sync().
    virtual Result<void> append(Zxid zxid, std::string_view txn) = 0;
    virtual Result<void> sync() = 0;
    // The next append starts a new log file, as after each snapshot.
    virtual void rollLog() = 0;
    // Cuts everything after `last`. Errors: Missing, where no log holds `last` and it is not a snapshot's
    // zxid.
    virtual Result<void> truncate(Zxid last) = 0;
    // Both are durable on return.
    virtual Result<void> setCurrentEpoch(std::int64_t epoch) = 0;
    virtual Result<void> setAcceptedEpoch(std::int64_t epoch) = 0;

    // A snapshot arrives in pieces, beside appends; it exists, durable, once finishSnapshot has returned.
    virtual Result<void> beginSnapshot(Zxid zxid) = 0;
    virtual Result<void> snapshotPiece(std::string_view bodyBytes) = 0;
    virtual Result<void> finishSnapshot(std::optional<std::uint64_t> digest) = 0;
    virtual void abandonSnapshot() = 0;

    // Keeps the `keep` newest snapshots and the logs that they need; removes the rest. The number of files
    // removed.
    virtual Result<std::size_t> purge(int keep) = 0;

    virtual std::uint64_t logBytes() const = 0; // in the current log file
    // What open() and the reading calls mended or passed over, a sentence each, since the last call.
    virtual std::vector<Sentence> takeWarnings() = 0;
    // Returns the disk that holds the store, for small files that must be written in order with the log.
    virtual Disk& disk() = 0;
};

} // namespace zk::storage
