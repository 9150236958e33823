#include "storage/data_loss.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace zk::storage {

namespace {

// One reason to believe that data is lost. Deleting `file` accepts the loss.
struct LossProof {
    std::string file;
    Sentence problem;
};

Zxid lastStored(const HistoryEnd& end) {
    return std::max(end.record.value_or(Zxid()), end.snapshot.value_or(Zxid()));
}

bool endsBefore(const HistoryEnd& end, Zxid synced) {
    if (end.record.value_or(Zxid()) >= synced) return false;

    // The logs may have been deleted on purpose, in favour of a newer snapshot.
    return end.isTorn || lastStored(end) < synced;
}

// No order of copying can explain that all logs are missing together with their mark, so this applies to a
// copy too.
bool lacksLogDirectory(const SyncMarks& marks, const HistoryEnd& end) {
    return !marks.first.exists && !end.record && end.snapshot;
}

// Only a final mark is known to be exact if it is the second one.
bool mayBeAheadOfSnapshots(const SyncMark& mark, const HistoryEnd& end) {
    return mark.zxid > lastStored(end) || (mark.isSecond && !mark.isFinal);
}

// A backup of a running server may read the logs before the second mark. That cannot explain why logs are
// behind that mark if they are the original ones, or those of a stopped server. The first mark has no zxid if
// it is invalid, which proves nothing, or if it is from an earlier epoch.
bool isSecondMarkProof(const SyncMarks& marks, const HistoryEnd& end) {
    const bool isFromEarlierEpoch = lastStored(end).epoch() < marks.second.zxid.epoch();
    const bool hasFirstMark = marks.first.exists && (marks.first.zxid != Zxid() || isFromEarlierEpoch);
    return marks.second.isProof() || (hasFirstMark && marks.first.isProof());
}

std::vector<LossProof> proofsOfLoss(const LossEvidence& evidence, const HistoryEnd& end, bool isMember) {
    const SyncMarks& marks = evidence.marks;
    const auto missingLogs = [&] {
        return Core::tr("%1 has no transaction logs, although the server has written some.", marks.logDir);
    };
    const auto missingRecords = [&](const SyncMark& mark) {
        return Core::tr(
            "The valid transactions in %1 end before zxid %2, which the server had written to disk.",
            marks.logDir, hex(mark.zxid));
    };

    std::vector<LossProof> proofs;
    if (marks.first.isProof() && endsBefore(end, marks.first.zxid))
        proofs.push_back({syncMarkPath(marks.logDir), missingRecords(marks.first)});

    if (lacksLogDirectory(marks, end) && mayBeAheadOfSnapshots(marks.second, end))
        proofs.push_back({syncMarkPath(marks.snapDir), missingLogs()});
    else if (isSecondMarkProof(marks, end) && endsBefore(end, marks.secondZxid()))
        proofs.push_back({syncMarkPath(marks.snapDir), missingRecords(marks.second)});

    if (marks.hasSeparateLogsFile && lacksLogDirectory(marks, end))
        proofs.push_back({separateLogsPath(marks.snapDir), missingLogs()});

    // A member stores a snapshot before its first epoch.
    if (isMember && marks.first.currentEpoch > 0 && !end.record && !end.snapshot)
        proofs.push_back({marks.snapDir + "/currentEpoch",
                          Core::tr("%1 has no snapshot, although the server has taken part in epoch %2.",
                                   marks.snapDir, marks.first.currentEpoch)});

    if (evidence.isRejoining)
        proofs.push_back(
            {rejoiningPath(marks.snapDir),
             Core::tr("The server lost data earlier, and has not finished synchronising %1 with a "
                      "leader.",
                      marks.snapDir)});
    return proofs;
}

} // namespace

std::string rejoiningPath(const std::string& snapDir) {
    return snapDir + "/" + std::string(kRejoiningName);
}

Result<LossEvidence> readLossEvidence(Disk& disk, const std::string& snapDir, const std::string& logDir) {
    auto marks = readSyncMarks(disk, snapDir, logDir);
    if (!marks) return marks.error();
    const auto isRejoining = disk.exists(rejoiningPath(snapDir));
    if (!isRejoining) return isRejoining.error();
    return LossEvidence{std::move(*marks), *isRejoining};
}

std::optional<DataLoss> findDataLoss(const LossEvidence& evidence, const HistoryEnd& end, bool isMember) {
    const std::vector<LossProof> proofs = proofsOfLoss(evidence, end, isMember);
    if (proofs.empty()) return std::nullopt;

    // The remedy must also name the proofs that take effect once the first mark has been deleted.
    LossEvidence remaining = evidence;
    if (proofs.front().file == syncMarkPath(evidence.marks.logDir)) {
        remaining.marks.first.exists = false;
        remaining.marks.first.zxid = {};
        remaining.marks.first.generation = 0;
    }
    std::string files = proofs.front().file;
    for (const LossProof& proof : proofsOfLoss(remaining, end, isMember))
        if (proof.file != proofs.front().file) files += ", " + proof.file;

    return DataLoss{
        proofs.front().problem,
        Core::tr("Check dataLogDir and its volume, or replace the version-2 directories with another "
                 "member's. Only if no server has the data, restore the same backup on every server or, to "
                 "accept the loss, delete %1.",
                 files)};
}

Sentence describeEarlyCopy(const LossEvidence& evidence, const HistoryEnd& end) {
    const Zxid reached = evidence.marks.lastZxid();
    if (reached <= lastStored(end)) return {};

    return Core::tr(
        "These files are a copy that ends at zxid %1, and the original had reached zxid %2. Either "
        "the server wrote the rest during the backup, or the copy is incomplete.",
        hex(lastStored(end)), hex(reached));
}

Sentence describeRejoin() {
    return Core::tr(
        "This member does not vote or serve clients until it has synchronised with a leader. It needs "
        "no repair if the other voters can form a quorum without it.");
}

} // namespace zk::storage
