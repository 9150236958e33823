// Checks the epoch and membership files, and that the other files are where servers look for them.
#include "base/parse.h"
#include "base/path.h"
#include "inspect/check_run.h"
#include "inspect/txn_index.h"

#include "server/saved_members.h"
#include "storage/epochs.h"
#include "storage/txn_log.h"

#include <algorithm>

namespace zk::inspect {
namespace {

struct EpochFile {
    bool exists = false;
    std::optional<std::int64_t> epoch = {}; // Empty if the server cannot parse the file.
};
struct EpochFiles {
    EpochFile current, temporary, accepted;
};

// Reads a file like QuorumPeer.readLongFromFile, which takes the first line and allows no spaces in it.
EpochFile readEpochLikeApache(storage::Disk& disk, const std::string& path) {
    const auto text = storage::readFile(disk, path);
    if (!text) return {text.error().code != storage::Errc::Missing};
    std::string_view line = std::string_view(*text).substr(0, text->find_first_of("\r\n"));
    if (line.starts_with('+')) line.remove_prefix(1);
    return {true, parseInteger(line)};
}

EpochFile readEpochLikeVivarium(storage::Disk& disk, const std::string& path) {
    const auto epoch = storage::readEpoch(disk, path);
    return epoch ? EpochFile{epoch->has_value(), *epoch} : EpochFile{true};
}

// The files do not show which of their numbers is wrong. A current epoch that is too high lets a member with
// old data win an election, so the remedy names no number.
Finding epochFinding(const std::string& file, Sentence problem, const char* error) {
    return {.kind = Finding::Kind::Epoch,
            .file = file,
            .problem = std::move(problem),
            .remedy = recoverFromOtherMembers(
                Core::tr("Otherwise repair the directory into a copy, which gets valid epoch files.")),
            .apacheError = error};
}

// Returns the reason why a member that has loaded everything up to `last` refuses the epoch files.
std::optional<Finding> epochObjection(const CheckRun& run, ServerSet servers) {
    const bool apache = servers != kVivariumServers;
    const std::string folder = run.directory.files().snapshotDirectory + "/";
    const auto read = [&](const char* file) {
        return (apache ? readEpochLikeApache : readEpochLikeVivarium)(*run.disk, folder + file);
    };

    // A running server raises acceptedEpoch first, so it is read last.
    EpochFiles files{read("currentEpoch"), read("currentEpoch.tmp"), read("acceptedEpoch")};
    const Zxid last = apache ? run.apache.last : run.vivarium.last;
    const std::int64_t logged = std::max<std::int64_t>(last.epoch(), 0);
    std::int64_t current = files.current.epoch.value_or(logged);
    std::int64_t accepted = files.accepted.epoch.value_or(logged);

    // Release 3.4 ignores the temporary file, and marks an unfinished update with an empty file instead.
    if (servers == kApache34)
        files.temporary = read("updatingEpoch").exists ? EpochFile{true, logged} : EpochFile{};

    // Vivarium allows for a backup that spans an election.
    if (!apache && files.accepted.exists && run.directory.index().evidence.marks.hasCopy())
        accepted = std::max({accepted, current, logged});

    const auto invalid = [&](const std::string& file) {
        return epochFinding(folder + file, Core::tr("%1 does not contain a valid epoch.", file), "");
    };
    // A member that has lost data reads only its accepted epoch.
    const bool rejoins =
        !apache && run.report.predictions.back().outcome == StartPrediction::Outcome::Rejoins;
    if (!rejoins && files.current.exists && !files.current.epoch) return invalid("currentEpoch");
    if (files.accepted.exists && !files.accepted.epoch) return invalid("acceptedEpoch");
    if (rejoins) return std::nullopt;

    if (logged > current) {
        if (apache && files.temporary.exists && !files.temporary.epoch) return invalid("currentEpoch.tmp");
        if (apache && files.temporary.epoch)
            current = *files.temporary.epoch;
        else if (!apache && (files.temporary.epoch == logged || logged <= accepted))
            current = logged;
        else
            return epochFinding(folder + "currentEpoch",
                                Core::tr("The current epoch (%1) is older than the last zxid, %2, whose "
                                         "epoch is %3.",
                                         current, hex(last), logged),
                                "is older than the last zxid");
    }

    if (accepted >= current) return std::nullopt;
    return epochFinding(
        folder + "acceptedEpoch",
        Core::tr("The accepted epoch (%1) is less than the current epoch (%2).", accepted, current),
        "is less than the current epoch");
}

// Apache's Util.getZxidFromName ignores everything after a second dot.
std::string_view withoutSuffix(std::string_view prefix, std::string_view file) {
    return file.substr(0, file.find('.', prefix.size() + 1));
}

bool hasStraySuffix(std::string_view prefix, std::string_view file) {
    if (storage::zxidOfName(prefix, file) || file.ends_with(".tmp")) return false;
    return storage::zxidOfName(prefix, withoutSuffix(prefix, file)).has_value();
}

// Checks the directory in which the files with `prefix` belong, and those with `foreignPrefix` do not.
void checkFolderLayout(CheckRun& run, const std::string& folder, std::string_view prefix,
                       std::string_view foreignPrefix, const std::string& otherFolder) {
    const auto names = run.disk->list(folder);
    if (!names) return;

    for (const std::string& file : *names) {
        if (hasStraySuffix(prefix, file))
            run.add({.severity = Finding::Severity::Warning,
                     .kind = Finding::Kind::Layout,
                     .file = folder + "/" + file,
                     .problem = Core::tr("%1 has the name of a data file, followed by a suffix.", file),
                     .consequence = Core::tr("Apache ZooKeeper reads it despite the suffix. This check and "
                                             "Vivarium ignore it, so the result may not apply to Apache."),
                     .remedy = Core::tr(
                         "If the directory has no %1, this may be its only copy. Decompress it if necessary, "
                         "and give it that name. Otherwise move it out of the directory.",
                         std::string(withoutSuffix(prefix, file)))});

        if (folder == otherFolder || !file.starts_with(std::string(foreignPrefix) + ".")) continue;
        run.report.misplacedFiles = true;
        run.add({.kind = Finding::Kind::Layout,
                 .file = folder + "/" + file,
                 .problem = Core::tr("%1 is not in %2, where the server expects it.", file, otherFolder),
                 .remedy = Core::tr("Move the file there, or correct dataDir and dataLogDir."),
                 .apacheError = "Check if dataLogDir and dataDir configuration is correct"},
                {storage::zxidOfName(foreignPrefix, file) ? kAllServers : kApacheServers});
    }
}

// The files can be inspected in any folder, but a server finds them only in one that is named version-2.
void checkFolderName(CheckRun& run, const std::string& folder) {
    std::error_code ignored;
    const auto path = (std::filesystem::absolute(pathOf(folder), ignored) / "").lexically_normal();
    if (path.parent_path().filename() == "version-2") return;

    const Sentence problem = Core::tr(
        "The files are directly in %1, but servers read only a subdirectory named version-2.", folder);
    const Sentence remedy = Core::tr("Before you start a server on these files, move them into version-2.");
    if (!run.directory.files().isConfigured) return run.report.verdict.omit({kNoVersion2, problem, remedy});

    run.add({.kind = Finding::Kind::Layout, .file = folder, .problem = problem, .remedy = remedy},
            {.incomplete = kAllServers});
}

// With fewer than two server lines, a server can run standalone, and then needs no ID.
void checkServerId(CheckRun& run) {
    const Files& files = run.directory.files();
    if (files.listedServers.size() < 2 || (files.myid && files.listedServers.contains(*files.myid))) return;

    run.add({.kind = Finding::Kind::Layout,
             .file = storage::parentOf(files.snapshotDirectory) + "/myid",
             .problem = files.myid ? Core::tr("The file myid contains %1, but zoo.cfg has no server.%1 line.",
                                              *files.myid)
                                   : Core::tr("The file myid is missing, or does not contain a server ID."),
             .remedy = Core::tr("Write the number of this server's server.N line in zoo.cfg into the file.")},
            {kMemberServers});
}

} // namespace

void checkLayout(CheckRun& run) {
    const Files& files = run.directory.files();
    if (!files.snapshots.empty()) checkFolderName(run, files.snapshotDirectory);
    if (!files.logs.empty() && (files.snapshots.empty() || files.logDirectory != files.snapshotDirectory))
        checkFolderName(run, files.logDirectory);

    checkFolderLayout(run, files.snapshotDirectory, "snapshot", "log", files.logDirectory);
    checkFolderLayout(run, files.logDirectory, "log", "snapshot", files.snapshotDirectory);
}

void checkMembership(CheckRun& run) {
    checkServerId(run);

    const std::string& folder = run.directory.files().snapshotDirectory;
    config::ServerConfig config;
    config.dataDir = storage::parentOf(folder);
    const auto saved = server::readSavedMembers(*run.disk, config);
    if (saved) return;

    run.add({.kind = Finding::Kind::Layout,
             .file = folder + "/membership",
             .problem =
                 Core::tr("The file membership is damaged, or was written by a newer version of Vivarium."),
             .remedy = recoverFromOtherMembers(
                 Core::tr("Otherwise list the current members in zoo.cfg, and delete the file."))},
            {kMemberServers & kVivariumServers});
}

void checkEpochs(CheckRun& run) {
    // Servers that object for the same reason share a finding.
    std::vector<std::pair<Finding, ServerSet>> objections;
    for (const ServerSet servers : {kApacheSince35, kApache34, kVivariumServers}) {
        const bool isUnpredicted = servers == kApache34 && !run.predicts34;
        const auto finding = epochObjection(run, isUnpredicted ? kApacheSince35 : servers);
        if (!finding) continue;

        if (objections.empty() || !(objections.back().first.problem == finding->problem))
            objections.emplace_back(*finding, 0);
        objections.back().second |= servers & kMemberServers;
    }

    for (const auto& [finding, members] : objections)
        run.add(finding, {members});
}

} // namespace zk::inspect
