#include "storage/log_file.h"

#include "base/bytes.h"
#include "base/checksum.h"

#include <algorithm>
#include <cstring>

namespace zk::storage {

bool allZero(std::string_view bytes) {
    return bytes.empty() ||
           (bytes[0] == 0 && std::memcmp(bytes.data(), bytes.data() + 1, bytes.size() - 1) == 0);
}

Result<void> LogFile::fill(std::uint64_t offset, std::size_t size) {
    const bool sequential =
        offset >= windowAt_ && offset <= windowAt_ + window_.size() + reading_.leastWindow;
    const std::size_t ahead =
        std::clamp(sequential ? 2 * window_.size() : 0, reading_.leastWindow, reading_.mostWindow);
    auto bytes = file_.read(offset, std::max(size, ahead));
    if (!bytes) return bytes.error();
    window_ = std::move(*bytes);
    windowAt_ = offset;
    if (window_.size() < size)
        return Error{Errc::Io, Core::tr("%1 was truncated while it was being read", path_)};
    return {};
}

Result<std::string_view> LogFile::view(std::uint64_t offset, std::size_t size) {
    const std::uint64_t have = offset < size_ ? size_ - offset : 0;
    size = static_cast<std::size_t>(std::min<std::uint64_t>(size, have));
    if (!isInWindow(offset, size))
        if (auto filled = fill(offset, size); !filled) return filled.error();
    return std::string_view(window_.data() + (offset - windowAt_), size);
}

Result<LogRecord> LogFile::recordAt(std::uint64_t offset) {
    if (offset > size_ || size_ - offset < kRecordHeader) return LogRecord{};
    if (!isInWindow(offset, kRecordHeader))
        if (auto filled = fill(offset, kRecordHeader); !filled) return filled.error();

    const char* const header = window_.data() + (offset - windowAt_);
    const auto checksum = loadBigEndian<std::uint64_t>(header);
    const auto length = loadBigEndian<std::int32_t>(header + kChecksum);
    if (length <= 0 || length > reading_.largestTxn) return LogRecord{};
    const std::size_t whole = static_cast<std::size_t>(length) + kRecordFraming;
    if (offset + whole > size_) return LogRecord{};

    // Check the marker first, so that a damaged length causes no large read.
    if (whole > reading_.mostWindow) {
        const auto mark = file_.read(offset + whole - 1, 1);
        if (!mark) return mark.error();
        if (*mark != std::string_view(&kEndOfRecord, 1)) return LogRecord{};
    }

    if (!isInWindow(offset, whole))
        if (auto filled = fill(offset, whole); !filled) return filled.error();
    const char* const record = window_.data() + (offset - windowAt_);
    if (record[whole - 1] != kEndOfRecord) return LogRecord{};

    const std::string_view txn(record + kRecordHeader, static_cast<std::size_t>(length));
    if (adler32(txn) != checksum || txn.size() < kTxnHeader)
        return LogRecord{LogRecord::State::BadChecksum, {}, txn};
    return LogRecord{LogRecord::State::Whole, Zxid(loadBigEndian<std::int64_t>(txn.data() + kZxidInTxn)),
                     txn};
}

Result<bool> LogFile::isZero(std::uint64_t from, std::uint64_t to) {
    for (to = std::min(to, size_); from < to && !file_.isHoleFrom(from);) {
        const auto bytes =
            view(from, static_cast<std::size_t>(std::min<std::uint64_t>(to - from, reading_.mostWindow)));
        if (!bytes) return bytes.error();
        if (!allZero(*bytes)) return false;
        from += bytes->size();
    }
    return true;
}

Result<std::optional<std::uint64_t>> LogFile::findRecord(std::uint64_t from, std::uint64_t to,
                                                         const Accept& accept) {
    constexpr std::size_t kHeaders = kRecordHeader + kTxnHeader;
    for (std::uint64_t at = from; at < to && at + kHeaders < size_; at += reading_.mostWindow) {
        const auto step = static_cast<std::size_t>(std::min<std::uint64_t>(to - at, reading_.mostWindow));
        const auto bytes = file_.read(at, step + kHeaders);
        if (!bytes) return bytes.error();
        if (allZero(*bytes)) continue;

        for (std::size_t index = 0; index < step && index + kHeaders <= bytes->size(); ++index) {
            const std::string_view headers(bytes->data() + index, kHeaders);
            // The checksum has 32 bits but is stored in 64, so every record starts with four zeros.
            if (loadBigEndian<std::uint32_t>(headers.data()) != 0) continue;
            if (loadBigEndian<std::int32_t>(headers.data() + kChecksum) < static_cast<int>(kTxnHeader))
                continue;
            if (!accept(headers)) continue;

            const auto record = recordAt(at + index);
            if (!record) return record.error();
            if (record->state == LogRecord::State::Whole) return std::optional<std::uint64_t>(at + index);
        }
    }
    return std::optional<std::uint64_t>();
}

} // namespace zk::storage
