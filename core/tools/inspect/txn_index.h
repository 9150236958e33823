// TxnIndex holds what DataDirectory knows about each transaction: 16 bytes, and 4 more for each operation of
// a transaction that has several. That is enough to count rows, draw the timeline and apply most filters
// without reading the disk. Only this module uses it. It does not change once the logs have been read.
#pragma once

#include "inspect/directory.h"
#include "inspect/txn_decoder.h"
#include "storage/data_loss.h"
#include "storage/log_file.h"

#include <map>

namespace zk::inspect {

// An array that grows without moving its elements, so it never needs twice its memory.
template <class T>
class ChunkedArray {
  public:
    std::size_t size() const { return size_; }
    const T& operator[](std::size_t index) const { return chunks_[index / kChunk][index % kChunk]; }
    void add(const T& value) {
        if (size_++ % kChunk == 0) chunks_.emplace_back().reserve(kChunk);
        chunks_.back().push_back(value);
    }
    void truncate(std::size_t size) {
        size_ = size;
        chunks_.resize((size + kChunk - 1) / kChunk);
        if (size % kChunk != 0) chunks_.back().resize(size % kChunk);
    }

  private:
    static constexpr std::size_t kChunk = 1 << 14;
    std::vector<std::vector<T>> chunks_;
    std::size_t size_ = 0;
};

// Records of up to 256 MiB are read. A greater length counts as damage, so that memory use is bounded.
inline constexpr storage::LogReadOptions kInspectReadOptions{4096, 256 << 10, 256 << 20};

class TxnIndex {
  public:
    // A Key summarises one operation.
    struct Key {
        std::uint32_t path = 0; // Holds hashOfPath() of the path.
        OpKind kind = OpKind::Error;
        bool last = false; // True for the last operation of a transaction.
    };
    // An Entry summarises one transaction.
    struct Entry {
        std::uint32_t offset = 0; // `offset` and `timeMs` are relative to those of the block.
        std::int32_t timeMs = 0;
        std::uint32_t keys = 0;    // Holds the packed Key or, if `several`, the index of the first in keys_.
        std::uint16_t session = 0; // Holds hashOfSession() of the session ID.
        std::int8_t type = 0;
        bool several : 1 = false;
        bool rolledBack : 1 = false; // True for a failed multi.
    };
    // Adjacent records of one log, with consecutive zxids.
    struct Block {
        Position first = 0, end = 0;
        Zxid zxid; // The zxid of the first transaction.
        std::size_t log = 0;
        std::uint64_t offset = 0, endOffset = 0;
        std::int64_t timeMs = 0;
        // finish() computes these.
        std::int64_t earliestMs = 0, latestMs = 0;
        std::uint64_t operationsBefore = 0;
        std::uint32_t deletes = 0;

        Zxid zxidAt(Position position) const { return Zxid(zxid.value + (position - first)); }
        std::int64_t timeOf(const Entry& entry) const { return timeMs + entry.timeMs; }
    };

    static std::uint32_t hashOfPath(std::string_view path);
    static std::uint16_t hashOfSession(SessionId session);
    // Limits a time to the years 1970 to 9999, so that no arithmetic on it overflows.
    static std::int64_t plausibleTime(std::int64_t ms);

    std::shared_ptr<storage::Disk> disk;
    Files files;
    std::vector<Damage> damage;
    std::size_t unlistedDamage = 0;
    std::vector<Gap> gaps;
    storage::LossEvidence evidence; // It was read before the logs, so it is not ahead of a running server.
    std::map<Zxid, std::string> headers; // The header of each log, by the zxid in the log's name.

    // Returns true if the header of a log that begins with `next` shows a missing transaction after `last`.
    bool headerShowsGap(Zxid last, Zxid next) const;

    // Appends a transaction, whose zxid must be above all others. Returns false if the index is full.
    bool add(const jute::Txn& txn, const RecordPlace& place, TxnDecoder& decoder);
    // Removes the transactions from `size` on.
    void truncate(Position size);
    // Call this once, after the last change.
    void finish();

    Position size() const { return static_cast<Position>(entries_.size()); }
    std::uint64_t operations() const { return operations_; }
    const std::vector<Block>& blocks() const { return blocks_; }
    const Entry& operator[](Position position) const { return entries_[position]; }
    const Block& blockOf(Position position) const;
    RecordPlace placeOf(Position position) const;
    Position countUpTo(Zxid zxid) const;
    // Returns true if the entry at this position describes this transaction.
    bool describes(Position position, const jute::Txn& txn) const;

    // Calls `receive` with the Key of each operation of a transaction.
    template <class Receive>
    void forEachKey(const Entry& entry, const Receive& receive) const {
        if (!entry.several) return receive(unpack(entry.keys));
        for (std::size_t at = entry.keys;; ++at) {
            const Key key = unpack(keys_[at]);
            receive(key);
            if (key.last) return;
        }
    }
    std::uint32_t countOperations(const Entry& entry) const {
        std::uint32_t count = 0;
        forEachKey(entry, [&count](Key) { ++count; });
        return count;
    }
    // Returns the number of operations of this kind that took effect.
    std::uint32_t countApplied(const Entry& entry, OpKind kind) const {
        if (entry.rolledBack) return 0;
        std::uint32_t count = 0;
        forEachKey(entry, [&](Key key) { count += key.kind == kind ? 1 : 0; });
        return count;
    }

  private:
    static Key unpack(std::uint32_t bits) {
        return {bits >> 5, static_cast<OpKind>(bits >> 1 & 15), (bits & 1) != 0};
    }

    std::vector<Block> blocks_;
    ChunkedArray<Entry> entries_;
    ChunkedArray<std::uint32_t> keys_; // Each has 27 bits of Key::path, 4 of Key::kind and 1 of Key::last.
    std::uint64_t operations_ = 0;
};

// Reads indexed transactions from the logs, with at most one file open. Use an object on one thread at a
// time.
class TxnCursor {
  public:
    explicit TxnCursor(const TxnIndex& index) : index_(index) {}

    // The transaction is valid until the next call. Fails if the log no longer contains it.
    Result<const jute::Txn*> read(Position position);
    TxnDecoder& decoder() { return decoder_; }
    // Describes the current work for a progress report.
    Sentence stage() const;

  private:
    Result<void> enterBlockOf(Position position);

    const TxnIndex& index_;
    const TxnIndex::Block* block_ = nullptr;
    std::unique_ptr<storage::File> file_;
    std::unique_ptr<storage::LogFile> log_;
    TxnDecoder decoder_;
};

// Returns the text of Progress::stage while this file is being read.
Sentence readingFileStage(const std::string& path);

} // namespace zk::inspect
