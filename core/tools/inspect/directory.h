// DataDirectory is an index of all the transactions that can be read from a server's logs, in the order of
// their zxids. The transactions themselves stay on disk. It is immutable, so any number of threads may use
// it. If the server is running, it covers what had been written when it was opened.
#pragma once

#include "base/time.h"
#include "inspect/files.h"
#include "inspect/progress.h"
#include "jute/txn.h"

#include <memory>
#include <span>

namespace zk::storage {
class Disk;
}

namespace zk::inspect {

class TxnIndex;

// The number of a transaction in a DataDirectory, counted from 0.
using Position = std::uint32_t;

// A part of a log that cannot be read.
struct Damage {
    enum class Kind {
        Unreadable, // The file cannot be opened or read.
        NoHeader,   // The file is shorter than its header, or empty.
        BadHeader,
        TornTail, // The file ends with an incomplete record.
        Checksum,
        BadLength,
        Undecodable, // The checksum is correct, but the bytes are not a valid transaction.
        OutOfOrder,  // The zxid is not above the previous one, or a later log replaces the record.
    };
    Kind kind = Kind::Unreadable;
    std::size_t log = 0;                 // The index in Files::logs.
    std::uint64_t offset = 0, bytes = 0; // The range that was skipped.
    Position next = 0;                   // Reading resumes at this transaction, or at size() if none is left.
    Sentence text;                       // Names the file, the offset and the problem.
    // True for a TornTail that is not followed by preallocated space, as it would be after a crash.
    bool isCutShort = false;
};

// Transactions are missing between these two zxids, which are themselves known. At a change of epoch the
// zxids cannot show this, so a gap is listed there if a damaged record or a snapshot lies between the two.
struct Gap {
    Zxid after, before;
    Position next = 0; // The position of `before`.
};

// The location of a transaction's record in the logs.
struct RecordPlace {
    std::size_t log = 0; // The index in Files::logs.
    std::uint64_t offset = 0;
    std::uint32_t bytes = 0; // The size of the transaction, without the record's framing.
};

class DataDirectory {
  public:
    // Reads all logs once. Damaged parts are skipped and listed in damage(). Snapshots are not read.
    static Result<std::shared_ptr<const DataDirectory>> open(Files files, const OnProgress& progress = {});
    // Like the function above, but reads from `disk` instead of the file system.
    static Result<std::shared_ptr<const DataDirectory>> open(std::shared_ptr<storage::Disk> disk, Files files,
                                                             const OnProgress& progress = {});
    ~DataDirectory();

    const Files& files() const;
    // The damage in the order of the logs. At most kMostDamage places are listed, and the others are counted.
    static constexpr std::size_t kMostDamage = 10'000;
    const std::vector<Damage>& damage() const;
    std::size_t unlistedDamage() const;
    const std::vector<Gap>& gaps() const;

    // Returns the number of transactions. A position that is passed to any function must be below it.
    Position size() const;
    Zxid zxidAt(Position position) const;
    WallTime timeAt(Position position) const;
    jute::OpCode typeAt(Position position) const;
    RecordPlace placeOf(Position position) const;
    // Returns the number of transactions whose zxid is at most `zxid`.
    Position countUpTo(Zxid zxid) const;
    // Returns the last transaction that is not later than `time`, or nothing if all are. Leaders' clocks can
    // differ, so times do not always increase.
    std::optional<Position> lastAt(WallTime time) const;
    // Returns the highest zxid of any transaction or snapshot name.
    Zxid lastZxid() const;

    // Returns the earliest and the latest time of any transaction, or nothing if there is none.
    std::optional<std::pair<WallTime, WallTime>> timeRange() const;

    // These fail if a log has been deleted or changed since the directory was opened.
    Result<jute::Txn> read(Position position) const;
    // Calls `take` for the transactions from `first` up to but excluding `end`, until it returns false. The
    // transaction is valid only during the call.
    using Take = std::function<bool(Position position, const jute::Txn& txn)>;
    Result<void> scan(Position first, Position end, const Take& take, const OnProgress& progress = {}) const;
    // Like the function above, but reads only these positions. It is fastest if they are in order.
    Result<void> scan(std::span<const Position> positions, const Take& take,
                      const OnProgress& progress = {}) const;

    // Returns, in order and without reading the disk, all transactions that name this path, also inside a
    // multi or a closeSession. The result may include a few others.
    std::vector<Position> candidatesFor(std::string_view path) const;

    // Only tools/inspect may use the index.
    const TxnIndex& index() const { return *index_; }

  private:
    explicit DataDirectory(std::unique_ptr<TxnIndex> index);

    const std::unique_ptr<const TxnIndex> index_;
};

// Returns the position of the transaction with exactly this zxid.
std::optional<Position> loggedPosition(const DataDirectory& directory, Zxid zxid);
// Returns true if the logs begin with the first transaction of a standalone server or of an ensemble.
bool logsStartAtOrigin(const DataDirectory& directory);

} // namespace zk::inspect
