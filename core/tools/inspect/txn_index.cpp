#include "inspect/txn_index.h"

#include "storage/txn_log.h"

#include "base/assert.h"

#include <algorithm>
#include <cstdlib>

namespace zk::inspect {

static_assert(sizeof(TxnIndex::Entry) == 16);

Sentence readingFileStage(const std::string& path) {
    return Core::tr("Reading %1", path.substr(path.rfind('/') + 1));
}

std::uint32_t TxnIndex::hashOfPath(std::string_view path) {
    return static_cast<std::uint32_t>(std::hash<std::string_view>()(path)) >> 5;
}

// A server numbers its sessions consecutively, so concurrent sessions rarely have the same hash.
std::uint16_t TxnIndex::hashOfSession(SessionId session) {
    const auto bits = static_cast<std::uint64_t>(session);
    return static_cast<std::uint16_t>(bits + ((bits >> 16) * 0x9E3779B97F4A7C15 >> 48));
}

std::int64_t TxnIndex::plausibleTime(std::int64_t ms) {
    constexpr std::int64_t kLatestMs =
        253'402'128'000'000; // Two days before the year 10000, in any time zone.
    return std::clamp<std::int64_t>(ms, 0, kLatestMs);
}

bool TxnIndex::add(const jute::Txn& txn, const RecordPlace& place, TxnDecoder& decoder) {
    constexpr Position kBlockTxns = 1024;
    constexpr std::size_t kMostEntries = UINT32_MAX / 2;
    if (entries_.size() >= kMostEntries || keys_.size() >= kMostEntries) return false;

    const std::int64_t timeMs = plausibleTime(txn.header.timeMs);
    const auto continues = [&](const Block& block) {
        return block.log == place.log && block.endOffset == place.offset &&
               block.end - block.first < kBlockTxns &&
               block.zxidAt(block.end - 1).next() == txn.header.zxid && txn.header.zxid.counter() != 0 &&
               place.offset - block.offset <= UINT32_MAX && std::abs(timeMs - block.timeMs) <= INT32_MAX;
    };
    if (blocks_.empty() || !continues(blocks_.back()))
        blocks_.push_back({size(), size(), txn.header.zxid, place.log, place.offset, place.offset, timeMs});
    Block& block = blocks_.back();
    ++block.end;
    block.endOffset = place.offset + place.bytes + storage::kRecordFraming;

    Entry entry{static_cast<std::uint32_t>(place.offset - block.offset),
                static_cast<std::int32_t>(timeMs - block.timeMs), static_cast<std::uint32_t>(keys_.size()),
                hashOfSession(txn.header.clientId), static_cast<std::int8_t>(txn.header.type)};
    // Each key is stored only when the next one arrives, because a single key belongs in the entry.
    std::uint32_t pending = 0, count = 0;
    decoder.forEachPart(txn, [&](const TxnPart& part) {
        if (count++ > 0) keys_.add(pending);
        pending = hashOfPath(part.path) << 5 | static_cast<std::uint32_t>(part.kind) << 1;
    });
    entry.several = count > 1;
    entry.rolledBack = jute::isFailedMulti(txn.body);
    if (entry.several)
        keys_.add(pending | 1);
    else
        entry.keys = pending | 1;
    entries_.add(entry);
    return true;
}

void TxnIndex::truncate(Position size) {
    const std::uint64_t offset = placeOf(size).offset;
    while (!blocks_.empty() && blocks_.back().first >= size)
        blocks_.pop_back();
    if (!blocks_.empty() && blocks_.back().end > size) {
        blocks_.back().end = size;
        blocks_.back().endOffset = offset;
    }
    entries_.truncate(size);
}

bool TxnIndex::headerShowsGap(Zxid last, Zxid next) const {
    const auto header = headers.find(next);
    return header != headers.end() && storage::headerShowsGap(header->second, last, next);
}

void TxnIndex::finish() {
    for (Block& block : blocks_) {
        block.operationsBefore = operations_;
        block.earliestMs = block.latestMs = block.timeMs;
        for (Position position = block.first; position < block.end; ++position) {
            const Entry& entry = entries_[position];
            block.earliestMs = std::min(block.earliestMs, block.timeOf(entry));
            block.latestMs = std::max(block.latestMs, block.timeOf(entry));
            operations_ += countOperations(entry);
            block.deletes += countApplied(entry, OpKind::Delete);
        }
    }
}

const TxnIndex::Block& TxnIndex::blockOf(Position position) const {
    ZK_ASSERT(position < size());
    return *std::partition_point(blocks_.begin(), blocks_.end(),
                                 [position](const Block& block) { return block.end <= position; });
}

RecordPlace TxnIndex::placeOf(Position position) const {
    const Block& block = blockOf(position);
    const std::uint64_t offset = block.offset + entries_[position].offset;
    const std::uint64_t end =
        position + 1 < block.end ? block.offset + entries_[position + 1].offset : block.endOffset;
    return {block.log, offset, static_cast<std::uint32_t>(end - offset - storage::kRecordFraming)};
}

Position TxnIndex::countUpTo(Zxid zxid) const {
    const auto after = std::partition_point(blocks_.begin(), blocks_.end(),
                                            [zxid](const Block& block) { return block.zxid <= zxid; });
    if (after == blocks_.begin()) return 0;
    const Block& block = *(after - 1);
    if (zxid >= block.zxidAt(block.end - 1)) return block.end;
    return block.first + static_cast<Position>(zxid.value - block.zxid.value) + 1;
}

bool TxnIndex::describes(Position position, const jute::Txn& txn) const {
    const Entry& entry = entries_[position];
    return entry.type == txn.header.type && entry.session == hashOfSession(txn.header.clientId) &&
           blockOf(position).timeOf(entry) == plausibleTime(txn.header.timeMs);
}

Result<void> TxnCursor::enterBlockOf(Position position) {
    const TxnIndex::Block& block = index_.blockOf(position);
    if (!block_ || block_->log != block.log) {
        const std::string& path = index_.files.logs[block.log].path;
        auto file = index_.disk->openToRead(path);
        if (!file) return file.error();
        const auto size = (*file)->size();
        if (!size) return size.error();
        log_ = std::make_unique<storage::LogFile>(**file, path, *size, kInspectReadOptions);
        file_ = std::move(*file);
    }
    block_ = &block;
    return {};
}

Result<const jute::Txn*> TxnCursor::read(Position position) {
    if (!block_ || position < block_->first || position >= block_->end)
        if (auto entered = enterBlockOf(position); !entered) return entered.error();
    const TxnIndex::Entry& entry = index_[position];
    const auto record = log_->recordAt(block_->offset + entry.offset);
    if (!record) return record.error();
    if (record->state == storage::LogRecord::State::Whole && record->zxid == block_->zxidAt(position)) {
        const jute::Txn* const txn = decoder_.decode(record->txn);
        if (txn && TxnIndex::plausibleTime(txn->header.timeMs) == block_->timeOf(entry)) return txn;
    }
    return Error{storage::Errc::Corrupt,
                 Core::tr("%1 has changed since it was opened. Open the directory again.", log_->path())};
}

Sentence TxnCursor::stage() const {
    return log_ ? readingFileStage(log_->path()) : Core::tr("Reading transactions");
}

} // namespace zk::inspect
