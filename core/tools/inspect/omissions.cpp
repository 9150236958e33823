#include "inspect/omissions.h"

#include "inspect/check_run.h"
#include "storage/disk.h"
#include "storage/sync_mark.h"

#include <algorithm>

namespace zk::inspect {
namespace {

// The zxids after `after`, up to and including `upTo`. Without `upTo`, they include all later transactions.
struct NeededZxids {
    Zxid after;
    std::optional<Zxid> upTo;

    bool reachBeyond(Zxid zxid) const { return !upTo || *upTo > zxid; }
};

// A missing transaction has no known time, so a range of times extends to the transactions around it.
NeededZxids neededZxids(const DataDirectory& directory, const TypedRange& range) {
    NeededZxids needed;
    if (range.from && range.from->zxid) {
        needed.after = Zxid(range.from->zxid->value - 1);
    } else if (range.from) {
        if (const auto before = directory.lastAt({range.from->first.ms - 1}))
            needed.after = directory.zxidAt(*before);
    }

    if (range.to && range.to->zxid) {
        needed.upTo = range.to->zxid;
    } else if (range.to) {
        const auto last = directory.lastAt(range.to->last);
        if (const Position next = last ? *last + 1 : 0; next < directory.size())
            needed.upTo = directory.zxidAt(next);
    }
    return needed;
}

void omitDamagedLogs(const DataDirectory& directory, const NeededZxids& needed, Verdict& verdict) {
    bool hasLoss = std::ranges::any_of(directory.gaps(), [&needed](const Gap& gap) {
        return gap.before > needed.after.next() && needed.reachBeyond(gap.after);
    });

    std::size_t unreadable = 0;
    for (const Damage& damage : directory.damage()) {
        if (!needed.reachBeyond(damage.next > 0 ? directory.zxidAt(damage.next - 1) : Zxid())) continue;
        if (damage.isCutShort && damage.next == directory.size()) verdict.omit(logCutShort());
        if (!mayHideTransactions(directory, damage, needed.after)) continue;
        hasLoss = true;
        if (damage.kind == Damage::Kind::Unreadable) ++unreadable;
    }

    if (unreadable > 0)
        verdict.omit(inaccessibleFilesOmission(directory.files(), unreadable));
    else if (hasLoss)
        verdict.omit(damagedLogs());
}

void omitLaterLogs(const DataDirectory& directory, const NeededZxids& needed, Verdict& verdict) {
    const Zxid last = directory.size() > 0 ? directory.zxidAt(directory.size() - 1) : Zxid();
    if (!needed.reachBeyond(std::max(last, needed.after))) return;

    // The start of an epoch is not a transaction.
    const Zxid newest = directory.lastZxid();
    if (const auto omission = missingLogs(directory.files()))
        verdict.omit(*omission);
    else if (const auto lost = lostSyncedWrites(directory))
        verdict.omit(*lost);
    else if (newest > last && newest.counter() != 0 && !directory.files().isRepairedCopy)
        verdict.omit(logsEndingBefore(newest));
}

} // namespace

std::optional<Verdict::Omission> missingLogs(const Files& files) {
    if (!files.logs.empty() || files.isRepairedCopy) return std::nullopt;

    const Sentence findLogs =
        files.isConfigured
            ? Core::tr("Check dataLogDir and its volume. If the server has not logged a write yet, open only "
                       "its newest snapshot.")
            : Core::tr(
                  "Open the server's zoo.cfg, or specify its dataLogDir as the log directory (--log-dir on "
                  "the "
                  "command line). If the server has not logged a write yet, open only its newest snapshot.");
    return Verdict::Omission{
        kNoLogs,
        Core::tr("No transaction logs were found for %1, so changes after its last snapshot are unknown.",
                 files.name),
        findLogs};
}

std::optional<Verdict::Omission> missingSnapshots(const Files& files) {
    if (!files.snapshots.empty()) return std::nullopt;

    const bool isDataDir = files.myid || files.isConfigured;
    return Verdict::Omission{
        "no-snapshots", Core::tr("No snapshots were found in %1.", files.snapshotDirectory),
        isDataDir ? Core::tr("Add the server's snapshots from a backup, or use the files of another member.")
                  : Core::tr("If this is a dataLogDir, choose the server's dataDir, and specify this "
                             "one as the log directory (--log-dir).")};
}

Verdict::Omission logsEndingBefore(Zxid reached) {
    return {
        kLogsEndEarly,
        Core::tr("The logs end before zxid %1, which a snapshot has reached, so later logs may be missing.",
                 hex(reached)),
        Core::tr("Add the newest logs from the server's dataLogDir (--log-dir). There are none if the "
                 "server has only just received the snapshot from its leader.")};
}

std::optional<Verdict::Omission> lostSyncedWrites(const DataDirectory& directory) {
    const auto synced = lostSyncedZxid(directory);
    if (!synced) return std::nullopt;
    return Verdict::Omission{
        kLogsEndEarly, Core::tr("The server had written zxid %1, but the files end before it.", hex(*synced)),
        Core::tr("Use the directory of another member, or a backup.")};
}

Verdict::Omission damagedLogs() {
    return {"damaged-logs", Core::tr("The logs have gaps or unreadable parts."),
            Core::tr("Use the directory of another member, or a backup.")};
}

Verdict::Omission logCutShort() {
    return {kLogsEndEarly,
            Core::tr("The newest log ends within a record, so later transactions may be missing."),
            Core::tr("If this is a copy, copy the log again. Otherwise compare the directory with "
                     "another member's.")};
}

Verdict logVerdict(const DataDirectory& directory, const TypedRange& range) {
    const NeededZxids needed = neededZxids(directory, range);
    Verdict verdict;
    omitDamagedLogs(directory, needed, verdict);
    omitLaterLogs(directory, needed, verdict);

    const bool startsBeforeLogs = range.from && directory.size() > 0 && !logsStartAtOrigin(directory) &&
                                  needed.after.next() < directory.zxidAt(0);
    if (startsBeforeLogs)
        verdict.omit({"older-logs", Core::tr("The logs begin at %1.", isoTime(directory.timeAt(0))),
                      Core::tr("Add the older logs from a backup, or choose a later start.")});

    verdict.setExamined(Core::tr("The logs are complete."), Core::tr("The logs are incomplete."));
    return verdict;
}

std::vector<InaccessibleFile> inaccessibleFiles(const Files& files) {
    const auto disk = storage::systemDisk();
    std::vector<InaccessibleFile> found;
    const auto tryToOpen = [&](const std::string& path) {
        const auto file = disk->openToRead(path);
        if (!file && file.error().code != storage::Errc::Missing)
            found.push_back({path, file.error().sentence()});
    };

    for (const DataFile& snapshot : files.snapshots)
        tryToOpen(snapshot.path);
    for (const DataFile& log : files.logs)
        tryToOpen(log.path);
    if (files.singleFile) return found;

    tryToOpen(files.snapshotDirectory + "/currentEpoch");
    tryToOpen(files.snapshotDirectory + "/acceptedEpoch");
    tryToOpen(storage::syncMarkPath(files.logDirectory));
    return found;
}

Verdict::Omission inaccessibleFilesOmission(const Files& files, std::size_t count) {
    return {kUnreadableFiles, Core::tr("This user cannot open %1 {file|files} of %2.", count, files.name),
            Core::tr("Try again as the user that runs the server.")};
}

} // namespace zk::inspect
