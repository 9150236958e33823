#include "storage/log_tail.h"

#include "base/bytes.h"
#include "base/checksum.h"

#include <algorithm>

namespace zk::storage {

namespace {

constexpr std::uint64_t kSectorBytes = 512; // Every drive writes this much completely or not at all.
constexpr std::uint64_t kLongestWriteMs = 60'000;

// Returns the offset after the last byte that is not zero, or `offset` if there is none from there on.
Result<std::uint64_t> endOfData(LogFile& log, std::uint64_t offset) {
    constexpr std::size_t kStepBytes = std::size_t{1} << 16;
    std::uint64_t end = offset;
    for (; offset < log.size(); offset += kStepBytes) {
        const auto isEmpty = log.isZero(offset, offset + kStepBytes);
        if (!isEmpty) return isEmpty.error();
        if (*isEmpty) continue;

        const auto bytes = log.view(offset, kStepBytes);
        if (!bytes) return bytes.error();
        end = offset + (bytes->find_last_not_of('\0') + 1);
    }
    return end;
}

// Returns true if a sector between the two offsets is empty. No record begins with as many zeros as its
// checksum has bytes, so a shorter part of a sector proves nothing.
Result<bool> hasEmptySector(LogFile& log, std::uint64_t from, std::uint64_t to) {
    while (from < to) {
        const std::uint64_t end = (from / kSectorBytes + 1) * kSectorBytes;
        const auto bytes = log.view(from, static_cast<std::size_t>(end - from));
        if (!bytes) return bytes.error();
        if (bytes->size() >= kChecksum && allZero(*bytes)) return true;
        from = end;
    }
    return false;
}

// Returns true if a missing sector explains the wrong checksum of the record at `offset`. If that sector held
// only the beginning of the checksum, the rest of the checksum still matches the transaction.
Result<bool> recordLacksSector(LogFile& log, std::uint64_t offset, std::string_view txn) {
    const std::uint64_t inFirstSector = kSectorBytes - offset % kSectorBytes;
    const std::uint64_t end = offset + txn.size() + kRecordFraming;
    if (inFirstSector < kChecksum) {
        const std::uint64_t rest = adler32(txn) & (UINT64_MAX >> (8 * inFirstSector));
        const auto stored = log.view(offset, kChecksum);
        if (!stored) return stored.error();
        if (loadBigEndian<std::uint64_t>(stored->data()) == rest) return true;
    }
    return hasEmptySector(log, offset, end);
}

// Returns the offset of the valid record after the invalid one at `offset`, or the end of the tail.
Result<std::uint64_t> skipInvalidStretch(LogFile& log, std::uint64_t offset, const LogRecord& invalid,
                                         Zxid after, LogTail& tail) {
    // If the framing is intact, the search skips the record, because its value could itself contain records.
    const bool isFramed = invalid.state == LogRecord::State::BadChecksum;
    const std::uint64_t from = offset + (isFramed ? invalid.txn.size() + kRecordFraming : 1);
    Result<bool> isExplained = isFramed ? recordLacksSector(log, offset, invalid.txn) : Result<bool>(true);
    if (!isExplained) return isExplained.error();

    const auto next = log.findRecord(from, tail.end, [after](std::string_view headers) {
        return Zxid(loadBigEndian<std::int64_t>(headers.data() + kRecordHeader + kZxidInTxn)) > after;
    });
    if (!next) return next.error();

    // An incomplete record at the very end needs no explanation, because a write can stop at any byte.
    const std::uint64_t resume = next->value_or(tail.end);
    if (resume < tail.end && !isFramed) isExplained = hasEmptySector(log, offset, resume);
    if (!isExplained) return isExplained.error();

    tail.fitsPowerFailure = tail.fitsPowerFailure && *isExplained;
    return resume;
}

} // namespace

void TimeSpan::add(std::string_view txn) {
    const auto timeMs = loadBigEndian<std::int64_t>(txn.data() + kTimeInTxn);
    earliestMs_ = std::min(earliestMs_, timeMs);
    latestMs_ = std::max(latestMs_, timeMs);
}

bool TimeSpan::exceedsOneWrite() const {
    return earliestMs_<latestMs_&& static_cast<std::uint64_t>(latestMs_) -
                       static_cast<std::uint64_t>(earliestMs_)>
        kLongestWriteMs;
}

Result<LogTail> examineTail(LogFile& log, std::uint64_t offset, Zxid after) {
    const auto end = endOfData(log, offset);
    if (!end) return end.error();

    LogTail tail;
    tail.end = *end;
    while (offset < tail.end) {
        const auto record = log.recordAt(offset);
        if (!record) return record.error();

        if (record->state != LogRecord::State::Whole) {
            const auto next = skipInvalidStretch(log, offset, *record, after, tail);
            if (!next) return next.error();
            offset = *next;
            continue;
        }

        if (tail.records++ == 0) {
            tail.firstOffset = offset;
            tail.first = record->zxid;
        }
        tail.last = after = record->zxid;
        tail.times.add(record->txn);
        offset += record->txn.size() + kRecordFraming;
    }
    return tail;
}

} // namespace zk::storage
