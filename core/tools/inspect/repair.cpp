#include "inspect/repair.h"

#include "base/path.h"
#include "inspect/check_discarded.h"
#include "inspect/check_run.h"
#include "inspect/operations.h"
#include "inspect/repair_marker.h"
#include "storage/epochs.h"
#include "storage/snapshot_file.h"

#include <algorithm>
#include <set>

namespace zk::inspect {
namespace {

void addLostRange(RepairPlan& plan, LostRange range) {
    (range.readable ? plan.lostReadable : plan.lostMissing) += range.count();
    if (plan.lostRanges.size() < kMaxLostRanges) plan.lostRanges.push_back(range);
}

void findLostRanges(const DataDirectory& directory, RepairPlan& plan) {
    Zxid last = plan.state.zxid;
    for (Position position = plan.state.end; position < directory.size();) {
        const Zxid first = directory.zxidAt(position);
        const Zxid expected = first.epoch() == last.epoch() ? last.next() : Zxid(first.epoch(), 1);
        if (expected < first) addLostRange(plan, {expected, Zxid(first.value - 1), false});
        last = first;
        while (++position < directory.size() && directory.zxidAt(position) == last.next() &&
               last.next().epoch() == first.epoch())
            last = last.next();
        addLostRange(plan, {first, last, true});
    }
}

Result<void> findLostPaths(const DataDirectory& directory, RepairPlan& plan, const OnProgress& progress) {
    std::set<std::string> paths;
    const auto collect = [&](Position, const jute::Txn& txn) {
        for (Operation& operation : operationsOf(txn)) {
            const bool changes = !operation.path.empty() && operation.op != "check" && !operation.rolledBack;
            if (!changes || paths.contains(operation.path)) continue;
            plan.morePaths = paths.size() == kMaxLostPaths;
            if (plan.morePaths) return false;
            paths.insert(std::move(operation.path));
        }
        return true;
    };

    if (const auto done = directory.scan(plan.state.end, directory.size(), collect, progress); !done)
        return done;
    plan.lostPaths.assign(paths.begin(), paths.end());
    return {};
}

Sentence describeLostRange(const LostRange& range) {
    if (range.first == range.last)
        return range.readable ? Core::tr("Transaction %1 is discarded, because an earlier one is lost.",
                                         hex(range.first))
                              : Core::tr("Transaction %1 is missing or cannot be read.", hex(range.first));
    return range.readable
               ? Core::tr("The %1 transactions from %2 to %3 are discarded, because an earlier one is lost.",
                          range.count(), hex(range.first), hex(range.last))
               : Core::tr("The %1 transactions from %2 to %3 are missing or cannot be read.", range.count(),
                          hex(range.first), hex(range.last));
}

// Describes the losses whose zxids cannot be counted.
void describeUncountedLosses(const DataDirectory& directory, RepairPlan& plan) {
    std::size_t listed = 0;
    for (const Damage& damage : directory.damage()) {
        if (!mayHideTransactions(directory, damage, plan.state.zxid)) continue;
        const Zxid last =
            std::max(plan.state.zxid, damage.next > 0 ? directory.zxidAt(damage.next - 1) : Zxid());
        if (damage.next < directory.size() && directory.zxidAt(damage.next).epoch() == last.epoch()) continue;

        if (++listed > kMaxLostRanges) break;
        plan.losses.push_back(Core::tr("Any transactions after %1 in the unreadable part of %2 (offset %3) "
                                       "are lost. Their number is unknown.",
                                       hex(last), fileNameIn(directory.files().logs[damage.log].path),
                                       damage.offset));
    }

    if (const auto synced = lostSyncedZxid(directory))
        plan.losses.push_back(
            Core::tr("The transactions after %1, at least up to %2, are missing or cannot be read.",
                     hex(directory.lastZxid()), hex(*synced)));

    for (const DataFile& snapshot : directory.files().snapshots) {
        if (snapshot.zxid <= plan.state.zxid || snapshot.zxid.counter() == 0) continue;
        plan.losses.push_back(Core::tr("The changes after %1 in the damaged snapshot %2 are lost.",
                                       hex(plan.state.zxid), fileNameIn(snapshot.path)));
    }
}

void describeRepair(const DataDirectory& directory, RepairPlan& plan) {
    plan.contents = Core::tr("The copy contains one snapshot of the tree at zxid %1. Znodes: %2.",
                             hex(plan.state.zxid), plan.state.znodes);

    for (const LostRange& range : plan.lostRanges)
        plan.losses.push_back(describeLostRange(range));
    if (plan.lostRanges.size() > 2)
        plan.losses.push_back(Core::tr("Transactions discarded in total: %1. Missing or unreadable: %2.",
                                       plan.lostReadable, plan.lostMissing));
    describeUncountedLosses(directory, plan);
    if (!plan.losses.empty())
        plan.notes.push_back(
            Core::tr("Stop all clients before you start a server on the copy, because they may "
                     "rely on locks and values that it lacks."));

    for (const std::string& path : plan.state.oversized)
        plan.losses.push_back(Core::tr("The oversized value of %1 is replaced with an empty value.", path));
    if (!plan.state.oversized.empty())
        plan.notes.push_back(Core::tr("To keep oversized values, repair with a higher jute.maxbuffer, and "
                                      "start the servers with the same limit. "
                                      "Otherwise the copy differs from the other members at the same zxid, "
                                      "so it must replace the data of all members."));

    for (const Sentence& doubt : plan.state.doubts)
        plan.notes.push_back(Core::tr("%1 %2", doubt, Core::tr("The repair cannot correct this.")));
    for (const Sentence& defect : plan.state.defects)
        plan.notes.push_back(Core::tr("%1 %2", defect, Core::tr("The repair cannot correct this.")));

    // A server that starts with the old logs would replay their damage on top of the copy.
    plan.notes.push_back(Core::tr("The logs and older snapshots are not copied. Keep the original for its "
                                  "history, and start the server with an empty dataLogDir if it has one."));
    if (plan.mayLackLogs())
        plan.notes.push_back(
            Core::tr("If the server has logs that this repair has not read, do not delete them. They may "
                     "hold changes that the copy lacks, so repair again with them."));
}

void concludeRepair(RepairPlan& plan) {
    const std::string last = hex(plan.state.zxid);
    if (!plan.state.doubts.empty())
        plan.verdict.omit({"inexact-tree", Core::tr("The recovered tree may not be exact."),
                           Core::tr("Use the directory of another member, or a backup.")});

    if (!plan.losses.empty()) plan.verdict.setFound(Core::tr("The copy will lack some data."));
    plan.verdict.setExamined(
        Core::tr("The repair loses no transactions up to zxid %1, where the files end.", last),
        Core::tr("The copy ends at zxid %1, and may lack data.", last));
}

// A copy that lacks transactions, or whose epoch files contradict each other, must not claim a later current
// epoch than its data has, because it would then win an election against members with more data. The accepted
// epoch never decreases, so that no zxid is used twice.
void planRepairedEpochs(const DataDirectory& directory, RepairPlan& plan) {
    const auto disk = storage::systemDisk();
    const auto current = storage::readEpoch(*disk, directory.files().snapshotDirectory + "/currentEpoch");
    const auto accepted = storage::readEpoch(*disk, directory.files().snapshotDirectory + "/acceptedEpoch");
    if (current && !*current && accepted && !*accepted) return;

    const std::int64_t oldCurrent = current ? current->value_or(0) : 0;
    const std::int64_t oldAccepted = accepted ? accepted->value_or(0) : 0;
    const bool keepsCurrent = plan.verdict.isClean() && oldCurrent <= oldAccepted;
    RepairPlan::Epochs epochs;
    epochs.current = std::max(plan.state.zxid.epoch(), keepsCurrent ? oldCurrent : 0);
    epochs.accepted = std::max({epochs.current, oldCurrent, oldAccepted, directory.lastZxid().epoch()});

    plan.epochs = epochs;
    plan.contents =
        Core::tr("%1 %2", plan.contents,
                 Core::tr("Current epoch: %1. Accepted epoch: %2.", epochs.current, epochs.accepted));
}

bool isInsideFolder(const std::filesystem::path& path, const std::filesystem::path& folder) {
    std::error_code ignored;
    for (std::filesystem::path above = path;; above = above.parent_path()) {
        if (std::filesystem::equivalent(above, folder, ignored)) return true;
        if (above == above.parent_path()) return false;
    }
}

Result<std::unique_ptr<tree::DataTree>>
buildRepairedTree(const DataDirectory& directory, const Recoverable& state, const OnProgress& progress) {
    auto loaded = loadCheckedSnapshot(state.snapshot, progress);
    if (!loaded) return loaded.error();

    tree::DataTree& tree = *loaded->tree;
    const auto apply = [&tree](Position, const jute::Txn& txn) {
        tree.apply(txn, false);
        return true;
    };
    if (const auto done = directory.scan(state.first, state.end, apply, progress); !done) return done.error();

    for (const std::string& path : state.oversized) {
        const tree::Znode* const znode = tree.find(path);
        if (znode == nullptr) continue;
        const tree::StatPersisted stat = znode->persisted();
        const auto version = static_cast<std::int32_t>(static_cast<std::uint32_t>(stat.version) + 1);
        tree.apply({{0, 0, state.zxid, stat.mtime, static_cast<std::int32_t>(jute::OpCode::SetData)},
                    jute::SetDataTxn{path, std::string(), version},
                    {}},
                   false);
    }
    return std::move(loaded->tree);
}

Result<void> writeRepairedFiles(storage::Disk& disk, const std::string& folder, tree::DataTree& tree,
                                const RepairPlan& plan, const OnProgress& progress) {
    if (const auto done = disk.makeDirectories(folder); !done) return done;
    storage::SnapshotWriter writer(disk, folder, plan.state.zxid);
    if (const auto done = writer.begin(); !done) return done;

    Progress now{Core::tr("Writing the copy")};
    const auto view = tree.view();
    for (bool more = true; more;) {
        if (progress && !progress(now)) return cancelled();
        std::string piece;
        more = view->next(piece, 1 << 20);
        if (const auto done = writer.piece(piece); !done) return done;
        now.done += piece.size();
    }

    // A digest would vouch for the tree, so a doubtful one gets none.
    const auto digest = plan.state.doubts.empty() ? std::optional(tree.digest()) : std::nullopt;
    if (const auto done = writer.finish(digest, true); !done) return done;

    if (!plan.epochs) return {};
    if (const auto done = storage::writeEpoch(disk, folder + "/currentEpoch", plan.epochs->current); !done)
        return done;
    return storage::writeEpoch(disk, folder + "/acceptedEpoch", plan.epochs->accepted);
}

} // namespace

Result<RepairPlan> planRepair(const DataDirectory& directory, const CheckReport& report,
                              const OnProgress& progress) {
    if (report.verdict.hasOmission(kUnreadableFiles))
        return Error{storage::Errc::Io,
                     Core::tr("The directory cannot be repaired, because some of its files cannot be opened. "
                              "Correct their permissions, or move them aside if they are lost.")};
    if (report.misplacedFiles)
        return Error{storage::Errc::Missing,
                     Core::tr("The directory cannot be repaired while files are in the wrong directory, "
                              "because their data would be lost. Move them first.")};
    if (!report.recoverable)
        return Error{storage::Errc::Missing,
                     Core::tr("The directory cannot be repaired, because it has no intact snapshot and its "
                              "logs do not start at an empty tree. Restore a snapshot from a backup or from "
                              "another member.")};

    RepairPlan plan;
    plan.state = *report.recoverable;
    for (const Verdict::Omission& omission : report.verdict.omissions())
        if (omission.effect == Verdict::Omission::Effect::Inconclusive && omission.id != kNoVersion2)
            plan.verdict.omit(omission);

    findLostRanges(directory, plan);
    if (const auto done = findLostPaths(directory, plan, progress); !done) return done.error();

    const auto discarded = findDiscardedLogs(directory, progress);
    if (!discarded) return discarded.error();
    for (const DiscardedLog& log : *discarded)
        if (log.cause == DiscardedLog::Cause::Gap) plan.losses.push_back(log.problem);

    describeRepair(directory, plan);
    concludeRepair(plan);
    planRepairedEpochs(directory, plan);

    const bool isMember = plan.epochs || directory.files().myid;
    if (isMember && !plan.verdict.isClean())
        plan.notes.push_back(
            Core::tr("Before you use the copy, check the other members, including stopped ones. If one has "
                     "more data, start all members from its files instead. It would discard that data when "
                     "it joins an ensemble that has started from this copy."));
    return plan;
}

Result<void> checkRepairDestination(const Files& original, const std::string& destination) {
    if (destination.empty())
        return Error{storage::Errc::Missing, Core::tr("Specify a new directory for the copy.")};

    std::error_code failure;
    std::filesystem::path target = std::filesystem::absolute(pathOf(destination), failure);
    if (!failure) target = std::filesystem::weakly_canonical(target, failure);
    if (failure) return Error{storage::Errc::Io, Core::tr("cannot access %1: %2", destination, failure)};

    for (const std::string& source : {original.snapshotDirectory, original.logDirectory}) {
        const std::filesystem::path folder = std::filesystem::absolute(pathOf(source), failure);
        const bool inDataDir = folder.filename() == "version-2";
        if (original.singleFile && !inDataDir) continue;
        if (isInsideFolder(target, folder) || (inDataDir && isInsideFolder(target, folder.parent_path())))
            return Error{
                storage::Errc::Io,
                Core::tr("%1 is inside the original directory. Choose a directory outside it.", destination)};
    }

    if (!std::filesystem::exists(target, failure)) return {};
    if (std::filesystem::is_directory(target, failure) && std::filesystem::is_empty(target, failure))
        return {};
    return Error{storage::Errc::Io,
                 Core::tr("%1 is not an empty directory. Choose a new or empty directory.", destination)};
}

Result<void> repairInto(const DataDirectory& directory, const RepairPlan& plan,
                        const std::string& destination, const OnProgress& progress) {
    const Files& original = directory.files();
    if (const auto done = checkRepairDestination(original, destination); !done) return done;
    const auto tree = buildRepairedTree(directory, plan.state, progress);
    if (!tree) return tree.error();
    // Building the tree can take minutes.
    if (const auto done = checkRepairDestination(original, destination); !done) return done;

    std::error_code ignored;
    const bool existed = std::filesystem::exists(pathOf(destination), ignored);
    const auto disk = storage::privateDisk();
    const std::string unfinished = destination + "/unfinished-repair", myid = destination + "/myid";
    Result<void> done = writeRepairedFiles(*disk, unfinished, **tree, plan, progress);
    if (done) done = writeRepairMarker(*disk, unfinished);
    if (done && original.myid)
        done = storage::replaceFile(*disk, myid, std::to_string(*original.myid) + "\n");
    if (done && progress && !progress({Core::tr("Writing the copy")})) done = cancelled();
    if (done) done = disk->rename(unfinished, destination + "/version-2");
    if (done) {
        done = disk->syncDirectory(destination);
        if (done) return done;
        static_cast<void>(disk->rename(destination + "/version-2", unfinished));
    }
    for (const std::string& written : {unfinished, myid})
        std::filesystem::remove_all(pathOf(written), ignored);
    if (!existed) std::filesystem::remove(pathOf(destination), ignored);
    return done;
}

} // namespace zk::inspect
