// Examines the tail of a transaction log: the bytes from some offset on, where valid records may alternate
// with invalid stretches. The functions may block, and fail with Errc::Io.
//
// A drive writes the sectors of one write in any order, and the space after the last record contains zeros.
// A power failure can therefore leave sectors of zeros between valid records, but it leaves no other damage
// there.
#pragma once

#include "base/ids.h"
#include "storage/log_file.h"

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace zk::storage {

// The range of the times of some transactions.
class TimeSpan {
  public:
    // Adds the time of a transaction, which must have a complete header.
    void add(std::string_view txn);
    // Returns true if the times are too far apart for one ordinary write, which contains the transactions
    // that arrived during the previous sync.
    bool exceedsOneWrite() const;

  private:
    std::int64_t earliestMs_ = INT64_MAX, latestMs_ = INT64_MIN;
};

struct LogTail {
    std::uint64_t end = 0;   // The offset after the last byte that is not zero.
    std::size_t records = 0; // The number of valid records. The next three members describe them.
    std::uint64_t firstOffset = 0;
    Zxid first, last;
    TimeSpan times;
    bool fitsPowerFailure = true; // False if missing sectors cannot explain one of the invalid stretches.
};

// Examines `log` from `offset` on. After an invalid stretch, only records that are newer than `after` count.
Result<LogTail> examineTail(LogFile& log, std::uint64_t offset, Zxid after);

} // namespace zk::storage
