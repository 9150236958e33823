// LogFile reads the records of one transaction log at any offset, through a window over the file. It only
// parses; its callers decide what damage means. txn_log.h describes the format. Use an object on one thread
// at a time.
#pragma once

#include "base/ids.h"
#include "storage/disk.h"

#include <functional>

namespace zk::storage {

inline constexpr std::int32_t kLogMagic = 0x5A4B4C47; // "ZKLG"
// Sizes in bytes. A record has a header of a checksum and a length, then a transaction, then kEndOfRecord.
inline constexpr std::size_t kLogHeader = 16, kRecordHeader = 12, kChecksum = 8, kTxnHeader = 32;
inline constexpr std::size_t kRecordFraming = kRecordHeader + 1;
// The offsets of fields in a transaction.
inline constexpr std::size_t kZxidInTxn = 12, kTimeInTxn = 20, kTypeInTxn = 28;
inline constexpr char kEndOfRecord = 0x42;

struct LogRecord {
    // Torn means that the length is invalid, or that the end marker is missing.
    enum class State { Whole, Torn, BadChecksum } state = State::Torn;
    Zxid zxid;
    std::string_view txn; // The bytes are set for BadChecksum too, and valid until the next LogFile call.
};

// Returns true if all bytes are zero, or if there are none.
bool allZero(std::string_view bytes);

struct LogReadOptions {
    // LogFile reads `leastWindow` bytes at once, and doubles that up to `mostWindow` while reading is
    // sequential.
    std::size_t leastWindow = 1 << 20, mostWindow = 1 << 20;
    std::int32_t largestTxn = INT32_MAX; // A record with a greater length counts as torn.
};

class LogFile {
  public:
    // `file` must outlive this object. Bytes beyond `size` are ignored. All functions fail with Errc::Io if
    // the file cannot be read or has become shorter.
    LogFile(File& file, std::string path, std::uint64_t size, LogReadOptions reading = {})
        : file_(file), path_(std::move(path)), size_(size), reading_(reading) {}

    const std::string& path() const { return path_; }
    std::uint64_t size() const { return size_; }

    // Returns `size` bytes at `offset`, or fewer at the end of the file. They are valid until the next call.
    Result<std::string_view> view(std::uint64_t offset, std::size_t size);
    Result<LogRecord> recordAt(std::uint64_t offset);
    // Returns true if all bytes from `from` up to but excluding `to` are zero.
    Result<bool> isZero(std::uint64_t from, std::uint64_t to);
    // Returns the offset of the first whole record that starts at or after `from` and before `to`. A place is
    // examined only if `accept` returns true for its record header and transaction header.
    using Accept = std::function<bool(std::string_view headers)>;
    Result<std::optional<std::uint64_t>> findRecord(std::uint64_t from, std::uint64_t to,
                                                    const Accept& accept);
    // Discards the window, so that the next call sees what has been written since.
    void refresh() { window_.clear(); }

  private:
    bool isInWindow(std::uint64_t offset, std::size_t size) const {
        return offset >= windowAt_ && offset + size <= windowAt_ + window_.size();
    }
    Result<void> fill(std::uint64_t offset, std::size_t size);

    File& file_;
    std::string path_;
    std::uint64_t size_;
    LogReadOptions reading_;
    std::string window_;
    std::uint64_t windowAt_ = 0;
};

} // namespace zk::storage
