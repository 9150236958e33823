#include "inspect/omissions.h"

#include "storage/disk.h"
#include "storage/sync_mark.h"

namespace zk::inspect {

std::optional<Verdict::Omission> missingLogs(const Files& files) {
    if (!files.logs.empty()) return std::nullopt;
    return Verdict::Omission{
        kNoLogs,
        Core::tr("No transaction logs were found for %1, so changes after its last snapshot are unknown.",
                 files.name),
        Core::tr(
            "This is normal for a repaired copy, and for a server that has not logged a write since a "
            "resynchronisation. Otherwise open the server's zoo.cfg, or specify its dataLogDir as the log "
            "directory (--log-dir on the command line).")};
}

std::optional<Verdict::Omission> missingSnapshots(const Files& files) {
    if (!files.snapshots.empty()) return std::nullopt;
    return Verdict::Omission{
        "no-snapshots", Core::tr("No snapshots were found for %1.", files.name),
        Core::tr("If this is a dataLogDir, choose the server's dataDir, and specify this "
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
    tryToOpen(files.logDirectory + "/" + std::string(storage::kSyncMarkName));
    return found;
}

Verdict::Omission inaccessibleFilesOmission(const Files& files, std::size_t count) {
    return {kUnreadableFiles, Core::tr("This user cannot open %1 {file|files} of %2.", count, files.name),
            Core::tr("Try again as the user that runs the server.")};
}

} // namespace zk::inspect
