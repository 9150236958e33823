#include "storage/log_repair.h"

#include "storage/discarded_files.h"
#include "storage/file_status.h"
#include "storage/log_tail.h"

#include <algorithm>
#include <utility>

namespace zk::storage {

namespace {

// A log that has invalid bytes after its valid records, or no valid record at all.
struct UnfinishedLog {
    std::string path;
    LogScan scan;
};

// Durably replaces a log with a copy of the records before `offset`. Its other links keep all records.
Result<void> replaceWithPrefix(Disk& disk, const std::string& path, std::uint64_t offset) {
    const auto prefix = keepLogBytes(disk, path, kLogHeader, offset);
    if (!prefix) return prefix.error();
    if (auto done = disk.rename(*prefix, path); !done) return done;
    return disk.syncDirectory(parentOf(path));
}

// Durably cuts a log at `offset`, or deletes it if no record would remain.
Result<void> shortenLog(Disk& disk, const std::string& path, std::uint64_t offset) {
    if (offset <= kLogHeader) {
        if (auto done = disk.remove(path); !done) return done;
        return disk.syncDirectory(parentOf(path));
    }
    if (hasOtherLinks(path)) return replaceWithPrefix(disk, path, offset);

    const auto file = disk.open(path);
    if (!file) return file.error();
    if (auto done = (*file)->truncate(offset); !done) return done;
    return (*file)->sync();
}

Result<Sentence> removeUnfinishedEnd(Disk& disk, const UnfinishedLog& log) {
    const LogTail& tail = log.scan.tail;
    const std::uint64_t offset = log.scan.end;
    Result<std::string> kept = log.scan.torn ? keepLogBytes(disk, log.path, offset, tail.end) : std::string();
    if (!kept) return kept.error();
    if (auto done = shortenLog(disk, log.path, offset); !done) return done.error();

    if (!log.scan.torn)
        return Core::tr("deleted the transaction log %1, which contained no records", log.path);
    if (tail.records == 0)
        return Core::tr(
            "%1 ended with an incomplete record at offset %2, which is normal after a crash; moved "
            "%3 {byte|bytes} without a valid record to %4",
            log.path, offset, tail.end - offset, *kept);
    return Core::tr(
        "%1 had a gap at offset %2; moved the %3 valid {record|records} after it, from zxid %4 to "
        "zxid %5, to %6. A power failure leaves such a gap in a write that was not acknowledged "
        "yet, and so can a backup of a running server. Otherwise the disk may have lost acknowledged writes",
        log.path, offset, tail.records, hex(tail.first), hex(tail.last), *kept);
}

Error lostRecordsError(const DataLoss& loss, const std::vector<UnfinishedLog>& logs) {
    // Without the mark, valid records after the damage would still prevent the start.
    const auto isDamaged = [](const UnfinishedLog& log) { return log.scan.tail.records > 0; };
    if (const auto log = std::ranges::find_if(logs, isDamaged); log != logs.end())
        return invalidRecordError(log->path, log->scan);
    return {Errc::Corrupt, Core::tr("%1 %2", loss.problem, loss.remedy)};
}

} // namespace

bool isLogCompanion(std::string_view name) {
    return name == kSyncMarkName || name == kSeparateLogsName || name == kRejoiningName ||
           isDiscardedName(name);
}

Result<std::optional<Zxid>> repairLogs(Disk& disk, const StoreFiles& files, const LossEvidence& evidence,
                                       bool isMember, std::vector<Sentence>& warnings) {
    auto logs = files.logs();
    if (!logs) return logs.error();
    const auto snapshots = files.snapshots();
    if (!snapshots) return snapshots.error();

    HistoryEnd end;
    if (!snapshots->empty()) end.snapshot = snapshots->back().zxid;
    std::vector<UnfinishedLog> unfinished; // The newest comes first.
    const TakeRecord ignore = [](Zxid, std::string_view, std::uint64_t) { return Result<void>(); };
    for (; !logs->empty() && !end.record; logs->pop_back()) {
        auto scan = scanLog(disk, logs->back().path, ignore, &evidence.marks.first);
        if (!scan) return scan.error();
        end.record = scan->last;
        end.isTorn = end.isTorn || scan->torn.has_value();
        if (scan->torn || !scan->last) unfinished.push_back({logs->back().path, std::move(*scan)});
    }
    if (const auto loss = findDataLoss(evidence, end, isMember)) return lostRecordsError(*loss, unfinished);
    if (Sentence warning = describeEarlyCopy(evidence, end)) warnings.push_back(std::move(warning));

    for (const UnfinishedLog& log : unfinished) {
        auto warning = removeUnfinishedEnd(disk, log);
        if (!warning) return warning.error();
        warnings.push_back(std::move(*warning));
    }
    return end.record;
}

Result<void> discardRecords(Disk& disk, const std::string& path, std::uint64_t offset,
                            std::vector<Sentence>& warnings) {
    const auto tail = [&]() -> Result<LogTail> {
        const auto file = disk.openToRead(path);
        if (!file) return file.error();
        const auto size = (*file)->size();
        if (!size) return size.error();
        LogFile log(**file, path, *size);
        return examineTail(log, offset, Zxid());
    }();
    if (!tail) return tail.error();
    if (tail->end == offset) return shortenLog(disk, path, offset);

    const auto kept = keepLogBytes(disk, path, offset, tail->end);
    if (!kept) return kept.error();
    if (auto done = shortenLog(disk, path, offset); !done) return done;

    warnings.push_back(
        Core::tr("moved %1 {transaction|transactions} that the leader does not have, from zxid "
                 "%2 to zxid %3, out of %4 to %5",
                 tail->records, hex(tail->first), hex(tail->last), path, *kept));
    return {};
}

} // namespace zk::storage
