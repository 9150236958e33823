#include "inspect/check_discarded.h"

#include "storage/discarded_files.h"
#include "storage/log_file.h"

#include <algorithm>
#include <cstddef>
#include <memory>
#include <optional>
#include <utility>

namespace zk::inspect {
namespace {

// Returns true if the files show that the transaction is part of the server's history.
bool isInHistory(const DataDirectory& directory, Zxid zxid, WallTime time) {
    // A standalone server assigns the discarded zxids again, so the zxid does not identify a transaction.
    if (const auto position = loggedPosition(directory, zxid))
        return directory.timeAt(*position).ms == time.ms;
    if (zxid.epoch() == 0) return false;

    // A member that has any transaction of an epoch has also applied the earlier ones.
    const auto includesIt = [zxid](Zxid later) { return later >= zxid && later.epoch() == zxid.epoch(); };
    const Position next = directory.countUpTo(zxid);
    if (next < directory.size() && includesIt(directory.zxidAt(next))) return true;
    return std::ranges::any_of(directory.files().snapshots, includesIt, &DataFile::zxid);
}

Result<std::shared_ptr<const DataDirectory>> openDiscardedLog(const std::string& path,
                                                              const OnProgress& progress) {
    auto files = findFiles({path}, progress);
    if (!files) return files.error();
    return DataDirectory::open(std::move(*files), progress);
}

// Returns nothing if the history has all transactions of `discarded`.
std::optional<DiscardedLog> compareWithHistory(const DataDirectory& directory, const DataDirectory& discarded,
                                               const std::string& path) {
    std::size_t count = 0;
    Zxid first, last;
    for (Position position = 0; position < discarded.size(); ++position) {
        if (isInHistory(directory, discarded.zxidAt(position), discarded.timeAt(position))) continue;
        last = discarded.zxidAt(position);
        if (count++ == 0) first = last;
    }
    if (count == 0) return std::nullopt;

    // Recovery cuts a log at its first invalid byte, whereas a leader has it cut between two records.
    const bool followsGap = discarded.placeOf(0).offset > storage::kLogHeader;
    return DiscardedLog{followsGap ? DiscardedLog::Cause::Gap : DiscardedLog::Cause::Leader, path,
                        Core::tr("%1 contains %2 valid {transaction|transactions} that the logs lack, from "
                                 "zxid %3 to zxid %4.",
                                 fileNameIn(path), count, hex(first), hex(last))};
}

void reportDiscardedLog(CheckRun& run, const DiscardedLog& log) {
    Finding finding{.kind = Finding::Kind::Gap, .file = log.path, .problem = log.problem};
    switch (log.cause) {
    case DiscardedLog::Cause::Unknown:
        run.report.verdict.omit(
            {"unreadable-discarded-log",
             Core::tr("%1 cannot be read, and may contain lost transactions.", fileNameIn(log.path)),
             log.problem});
        break;
    case DiscardedLog::Cause::Leader:
        finding.consequence = Core::tr("The server set them aside when it synchronised with a leader. The "
                                       "files do not show whether the leader had them, so they may still be "
                                       "part of the tree.");
        run.add(std::move(finding));
        break;
    case DiscardedLog::Cause::Gap:
        finding.remedy = recoverFromOtherMembers(
            Core::tr("The server removed these transactions because they followed a gap in its log. Unless a "
                     "power failure caused the gap, they may have been acknowledged. Read them with viv "
                     "inspect log, repeat any writes that the tree lacks, and then move the file out of the "
                     "directory."));
        run.add(std::move(finding), {.incomplete = kAllServers});
        break;
    }
}

} // namespace

Result<std::vector<DiscardedLog>> findDiscardedLogs(const DataDirectory& directory,
                                                    const OnProgress& progress) {
    std::vector<DiscardedLog> found;
    if (directory.files().singleFile) return found;

    const auto disk = storage::systemDisk();
    for (const std::string& path : storage::discardedLogs(*disk, directory.files().logDirectory)) {
        const auto discarded = openDiscardedLog(path, progress);
        if (!discarded && isCancelled(discarded.error())) return discarded.error();

        if (!discarded)
            found.push_back({DiscardedLog::Cause::Unknown, path, discarded.error().sentence()});
        else if (auto log = compareWithHistory(directory, **discarded, path))
            found.push_back(std::move(*log));
    }
    return found;
}

Result<void> checkDiscardedLogs(CheckRun& run) {
    const auto logs = findDiscardedLogs(run.directory, run.progress);
    if (!logs) return logs.error();

    for (const DiscardedLog& log : *logs)
        reportDiscardedLog(run, log);
    return {};
}

} // namespace zk::inspect
