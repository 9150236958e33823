#include "inspect/check_run.h"

#include "health/rules_wording.h"
#include "inspect/check_discarded.h"
#include "inspect/txn_index.h"
#include "storage/txn_log.h"

#include <algorithm>

namespace zk::inspect {
namespace {

Sentence describeStoppedServers(ServerSet stops) {
    switch (stops) {
    case kAllServers: return Core::tr("No current release starts.");
    case kApacheServers: return Core::tr("Apache ZooKeeper does not start.");
    case kApacheBefore393:
        return Core::tr("Apache ZooKeeper before 3.9.3 does not start. Later versions and Vivarium delete "
                        "the file and start.");
    case kApacheWithDefects: return Core::tr("Apache ZooKeeper before 3.8.8 and 3.9.7 does not start.");
    case kApacheSince394: return Core::tr("Apache ZooKeeper 3.9.4 and later does not start.");
    case (kApacheSince394 | kVivariumStandalone):
        return Core::tr("Apache ZooKeeper 3.9.4 and later does not start, and Vivarium does not start as a "
                        "standalone server.");
    case kApache34: return Core::tr("Apache ZooKeeper 3.4 does not start.");
    case (kApacheSince35 | kVivariumStandalone):
        return Core::tr("Apache ZooKeeper 3.5 and later does not start, and Vivarium does not start as a "
                        "standalone server.");
    case kVivariumServers: return Core::tr("Vivarium does not start.");
    case kVivariumStandalone: return Core::tr("Vivarium does not start as a standalone server.");
    case (kApacheServers | kVivariumStandalone):
        return Core::tr(
            "Apache ZooKeeper does not start, and Vivarium does not start as a standalone server.");
    case kMemberServers: return Core::tr("No server starts as a member of an ensemble.");
    case (kMemberServers & kApacheServers):
        return Core::tr("Apache ZooKeeper does not start as a member of an ensemble.");
    case (kMemberServers & kVivariumServers):
        return Core::tr("Vivarium does not start as a member of an ensemble.");
    default: return Core::tr("Some servers do not start.");
    }
}

Sentence describeStartupEffect(StartupEffect effect, const std::string& apacheError) {
    using health::rules::followedBy;
    std::vector<Sentence> parts;
    if (effect.stops != 0) parts.push_back(describeStoppedServers(effect.stops));
    if (!apacheError.empty()) parts.push_back(Core::tr("Apache ZooKeeper logs the error “%1”.", apacheError));
    if (effect.rejoins != 0)
        parts.push_back(Core::tr("A Vivarium member does not vote until it has synchronised with a leader."));
    if ((effect.incomplete & ~effect.stops & ~effect.rejoins) != 0)
        parts.push_back(Core::tr("A server that starts on these files may lack some of the logged changes."));

    Sentence text = parts.front();
    for (std::size_t index = 1; index < parts.size(); ++index)
        text = followedBy(text, parts[index]);
    return text;
}

// Returns false for the problems that even a leader's snapshot does not solve.
bool isLossOfData(Finding::Kind kind) {
    return kind != Finding::Kind::Epoch && kind != Finding::Kind::Layout && kind != Finding::Kind::Unreadable;
}

Sentence describeProblems(const std::vector<StartPrediction>& predictions) {
    if (predictions.empty()) return Core::tr("The file has problems.");

    const auto count = [&predictions](StartPrediction::Outcome outcome) {
        return static_cast<std::size_t>(std::ranges::count(predictions, outcome, &StartPrediction::outcome));
    };
    const std::size_t failing = count(StartPrediction::Outcome::Fails);
    const bool incomplete = count(StartPrediction::Outcome::StartsIncomplete) > 0;

    if (failing == predictions.size())
        return Core::tr("No current release of Apache ZooKeeper or Vivarium would start on this directory.");
    if (count(StartPrediction::Outcome::Rejoins) > 0)
        return Core::tr(
            "This directory has lost data. Vivarium would serve only after synchronising with a leader.");
    if (failing > 0 && incomplete)
        return Core::tr("Some servers would not start on this directory, and others may lack data.");
    if (failing > 0) return Core::tr("Some servers would not start on this directory.");
    if (incomplete) return Core::tr("A server would start on this directory, but data may be missing.");
    return Core::tr("A server would start on this directory, but the files have problems.");
}

// Records the files that the user may have left out. A missing last log leaves no trace in the other files.
void omitMissingFiles(const DataDirectory& directory, Verdict& verdict) {
    const Files& files = directory.files();
    if (files.otherMembers > 0)
        verdict.omit({"other-members",
                      Core::tr("Only %1 was checked, and not the lab's other servers.", files.name),
                      Core::tr("To check another server, choose its directory."),
                      Verdict::Omission::Effect::NarrowsScope});

    if (files.isRepairedCopy) return;
    if (const auto omission = missingSnapshots(files)) return verdict.omit(*omission);
    if (const auto omission = missingLogs(files)) return verdict.omit(*omission);

    // The start of an epoch is not a transaction, so the logs need not reach a snapshot that is named after
    // it.
    const Zxid newest = files.snapshots.back().zxid;
    if (!logsReach(directory, newest) && newest.counter() != 0 && !verdict.hasOmission(kLogsEndEarly))
        verdict.omit(logsEndingBefore(newest));
}

void concludeCheck(const DataDirectory& directory, CheckReport& report) {
    if (!directory.files().singleFile) omitMissingFiles(directory, report.verdict);

    if (!report.hasOnlyNotes()) return report.verdict.setFound(describeProblems(report.predictions));
    if (directory.files().singleFile)
        return report.verdict.setExamined(Core::tr("The file is sound."),
                                          Core::tr("The check is incomplete."));

    const std::string last = hex(report.recoverable ? report.recoverable->zxid : directory.lastZxid());
    report.verdict.setExamined(
        Core::tr("The directory is sound. A server would start on it with all data up to zxid %1.", last),
        Core::tr("The check is incomplete. The files are intact up to zxid %1.", last));
}

// The server's user may be able to open what this one cannot, so nothing is predicted.
CheckReport reportInaccessible(const Files& files, const std::vector<InaccessibleFile>& inaccessible,
                               CheckOptions options) {
    CheckReport report;
    report.options = options;
    report.verdict.omit(inaccessibleFilesOmission(files, inaccessible.size()));

    for (const InaccessibleFile& file : inaccessible)
        if (report.findings.size() < kMaxFindingsOfAKind)
            report.findings.push_back(
                {.severity = Finding::Severity::Warning,
                 .kind = Finding::Kind::Unreadable,
                 .file = file.path,
                 .problem = file.error,
                 .consequence =
                     Core::tr("If the server's user cannot open the file either, the server may not "
                              "start."),
                 .remedy = Core::tr("Check the file's permissions and the disk, and run the check again.")});
    report.omittedFindings = inaccessible.size() - report.findings.size();
    return report;
}

// Release 3.5 added these types of transaction, and 3.6 added the digests.
bool hasFormatOf34(const DataDirectory& directory) {
    if (directory.size() == 0) return false;
    const auto last = directory.read(directory.size() - 1);
    if (!last || last->digest) return false;

    using enum jute::OpCode;
    for (Position position = 0; position < directory.size(); ++position)
        for (const jute::OpCode newer : {Create2, CreateContainer, DeleteContainer, CreateTtl, Reconfig})
            if (directory.typeAt(position) == newer) return false;
    return true;
}

bool includesServer(ServerSet servers, const StartPrediction& prediction) {
    const ServerSet mode = prediction.member ? kMemberServers : ~kMemberServers;
    return (servers & bothModesOf(prediction.server) & mode) != 0;
}

} // namespace

CheckRun::CheckRun(const DataDirectory& checked, CheckOptions options, const OnProgress& onProgress)
    : directory(checked), progress(onProgress), predicts34(hasFormatOf34(checked)) {
    report.options = options;
    if (checked.files().singleFile) return;

    using enum StartPrediction::Server;
    for (const auto server : {Apache34, Apache38, Apache388, Apache393, Apache394, Apache397, Vivarium}) {
        if (server == Apache34 && !predicts34) continue;
        for (const bool member : {false, true})
            report.predictions.push_back({server, member});
    }
}

void CheckRun::add(Finding finding, StartupEffect effect) {
    if ((effect.stops & kApacheServers) == 0) finding.apacheError.clear();
    if (isLossOfData(finding.kind)) {
        effect.rejoins = effect.stops & kVivariumMember;
        effect.stops &= ~kVivariumMember;
    }
    if (effect.stops != 0 || effect.incomplete != 0 || effect.rejoins != 0) {
        finding.severity = Finding::Severity::Error;
        finding.consequence = describeStartupEffect(effect, finding.apacheError);
    }

    for (StartPrediction& prediction : report.predictions) {
        StartPrediction::Outcome outcome = StartPrediction::Outcome::Starts;
        if (includesServer(effect.incomplete, prediction))
            outcome = StartPrediction::Outcome::StartsIncomplete;
        if (includesServer(effect.rejoins, prediction)) outcome = StartPrediction::Outcome::Rejoins;
        if (includesServer(effect.stops, prediction)) outcome = StartPrediction::Outcome::Fails;
        if (outcome <= prediction.outcome) continue;
        prediction.outcome = outcome;
        prediction.reason = finding.problem;
    }

    if (++counts_[{finding.kind, finding.severity}] > kMaxFindingsOfAKind)
        ++report.omittedFindings;
    else
        report.findings.push_back(std::move(finding));
}

// BinaryInputArchive adds jute.maxbuffer.extrasize, which defaults to jute.maxbuffer.
std::uint64_t CheckRun::apacheLimit() const {
    const std::uint64_t maxBuffer = report.options.maxBuffer;
    return std::min<std::uint64_t>(maxBuffer + std::max<std::uint64_t>(maxBuffer, 1024), INT32_MAX);
}

std::uint64_t CheckRun::apache34Limit() const {
    return predicts34 ? std::uint64_t{report.options.maxBuffer} + 1024 : apacheLimit();
}

// A new epoch may follow any zxid, but not if the name of a snapshot shows that the old epoch was longer.
bool CheckRun::continues(Zxid last, Zxid next) const {
    if (next == last.next()) return true;
    if (directory.index().headerShowsGap(last, next)) return false;
    return storage::follows(last, next) && std::ranges::none_of(damagedSnapshots, [&](Zxid named) {
               return named > last && named < next && named.counter() != 0;
           });
}

Position CheckRun::endOfHistory(Zxid snapshot) const {
    Position end = directory.size();
    for (const Damage& damage : directory.damage())
        if (mayHideTransactions(directory, damage, snapshot)) end = std::min(end, damage.next);
    Zxid last = snapshot;
    Position position = directory.countUpTo(snapshot);
    for (; position < end && continues(last, directory.zxidAt(position)); ++position)
        last = directory.zxidAt(position);
    return position;
}

bool mayHideTransactions(const DataDirectory& directory, const Damage& damage, Zxid after) {
    constexpr std::uint64_t kSmallestRecord = 45;
    switch (damage.kind) {
    case Damage::Kind::NoHeader:
    case Damage::Kind::OutOfOrder: return false;
    case Damage::Kind::TornTail:
        // After a crash, nothing is lost. A file that has been cut short leaves a gap.
        if (std::ranges::count(directory.gaps(), damage.next, &Gap::next) == 0) return false;
        break;
    case Damage::Kind::BadHeader:
        if (damage.bytes < kSmallestRecord) return false;
        break;
    default: break;
    }

    // A later log that starts at or before the next zxid has everything that follows.
    const std::vector<DataFile>& logs = directory.files().logs;
    if (damage.log + 1 < logs.size() && logs[damage.log + 1].zxid <= after.next()) return false;

    if (damage.next == directory.size()) return true;
    const Zxid last = damage.next == 0 ? after : std::max(after, directory.zxidAt(damage.next - 1));
    return directory.zxidAt(damage.next) > last.next();
}

bool logsReach(const DataDirectory& directory, Zxid zxid) {
    return directory.size() > 0 && directory.zxidAt(directory.size() - 1) >= zxid;
}

std::optional<Zxid> lostSyncedZxid(const DataDirectory& directory) {
    const Zxid synced = directory.index().evidence.marks.lastZxid();
    return directory.lastZxid() < synced ? std::optional(synced) : std::nullopt;
}

// Members that start on older data can form a quorum, and a member with more data then discards it. Copying
// the files to all members is safe in whichever order they start.
Sentence recoverFromOtherMembers(const Sentence& lastResort) {
    using health::rules::followedBy;
    const Sentence survey =
        Core::tr("If the server is in an ensemble, first check the other members, including stopped ones.");
    const Sentence copy = Core::tr("If there is no such quorum, but one member has complete data, stop all "
                                   "members and give each a copy of that member's version-2 directories.");
    const Sentence steps = followedBy(health::rules::resynchronisationAdvice(), copy);
    return followedBy(followedBy(survey, steps), lastResort);
}

Sentence resynchroniseOrRepair() {
    return recoverFromOtherMembers(Core::tr(
        "Restore a backup, or repair the directory into a copy, only if no server has complete data."));
}

// A repair keeps the values that only release 3.4 refuses.
Sentence raiseMaxBuffer(const CheckRun& run, std::uint64_t bytes) {
    if (bytes <= run.apacheLimit())
        return Core::tr("Start all servers with the JVM option -Djute.maxbuffer=%1 or more.", bytes);
    return Core::tr("Start all servers with the JVM option -Djute.maxbuffer=%1 or more, or repair the "
                    "directory into a copy.",
                    bytes);
}

Result<CheckReport> check(const DataDirectory& directory, CheckOptions options, const OnProgress& progress) {
    if (const auto inaccessible = inaccessibleFiles(directory.files()); !inaccessible.empty())
        return reportInaccessible(directory.files(), inaccessible, options);

    CheckRun run(directory, options, progress);
    const bool wholeDirectory = !directory.files().singleFile;
    if (wholeDirectory) checkLayout(run);
    if (const auto done = checkSnapshots(run); !done) return done.error();
    if (const auto done = checkLogs(run); !done) return done.error();
    if (const auto done = checkDiscardedLogs(run); !done) return done.error();
    if (wholeDirectory) {
        checkEpochs(run);
        checkMembership(run);
    }

    run.report.omittedFindings += directory.unlistedDamage();
    std::ranges::stable_sort(run.report.findings, std::greater(), &Finding::severity);
    concludeCheck(directory, run.report);
    return std::move(run.report);
}

bool CheckReport::hasOnlyNotes() const {
    return std::ranges::all_of(findings,
                               [](const Finding& each) { return each.severity == Finding::Severity::Note; });
}

std::string_view name(Finding::Severity severity) {
    switch (severity) {
    case Finding::Severity::Note: return "note";
    case Finding::Severity::Warning: return "warning";
    case Finding::Severity::Error: break;
    }
    return "error";
}

std::string_view name(Finding::Kind kind) {
    switch (kind) {
    case Finding::Kind::Unreadable: return "unreadable";
    case Finding::Kind::LogHeader: return "log-header";
    case Finding::Kind::TornTail: return "torn-tail";
    case Finding::Kind::LogRecord: return "log-record";
    case Finding::Kind::OutOfOrder: return "out-of-order";
    case Finding::Kind::Gap: return "gap";
    case Finding::Kind::Oversized: return "oversized";
    case Finding::Kind::Snapshot: return "snapshot";
    case Finding::Kind::NoSnapshot: return "no-snapshot";
    case Finding::Kind::FuzzySnapshot: return "fuzzy-snapshot";
    case Finding::Kind::Digest: return "digest";
    case Finding::Kind::Epoch: return "epoch";
    case Finding::Kind::Quota: return "quota";
    case Finding::Kind::Depth: return "depth";
    case Finding::Kind::Layout: break;
    }
    return "layout";
}

std::string_view name(StartPrediction::Server server) {
    switch (server) {
    case StartPrediction::Server::Apache34: return "apache-3.4";
    case StartPrediction::Server::Apache38: return "apache-3.8";
    case StartPrediction::Server::Apache388: return "apache-3.8.8";
    case StartPrediction::Server::Apache393: return "apache-3.9.3";
    case StartPrediction::Server::Apache394: return "apache-3.9.4";
    case StartPrediction::Server::Apache397: return "apache-3.9.7";
    case StartPrediction::Server::Vivarium: break;
    }
    return "vivarium";
}

std::string_view name(StartPrediction::Outcome outcome) {
    switch (outcome) {
    case StartPrediction::Outcome::Starts: return "starts";
    case StartPrediction::Outcome::StartsIncomplete: return "incomplete";
    case StartPrediction::Outcome::Rejoins: return "rejoins";
    case StartPrediction::Outcome::Fails: break;
    }
    return "fails";
}

Sentence describe(Finding::Severity severity) {
    switch (severity) {
    case Finding::Severity::Note: return Core::tr("Note");
    case Finding::Severity::Warning: return Core::tr("Warning");
    case Finding::Severity::Error: break;
    }
    return Core::tr("Error");
}

Sentence describe(StartPrediction::Server server) {
    switch (server) {
    case StartPrediction::Server::Apache34: return Core::tr("Apache 3.4");
    case StartPrediction::Server::Apache38: return Core::tr("Apache 3.5 to 3.8.7, 3.9.0 to 3.9.2");
    case StartPrediction::Server::Apache388: return Core::tr("Apache 3.8.8 and later 3.8");
    case StartPrediction::Server::Apache393: return Core::tr("Apache 3.9.3");
    case StartPrediction::Server::Apache394: return Core::tr("Apache 3.9.4 to 3.9.6");
    case StartPrediction::Server::Apache397: return Core::tr("Apache 3.9.7 and later");
    case StartPrediction::Server::Vivarium: break;
    }
    return Core::tr("Vivarium");
}

Sentence describe(StartPrediction::Outcome outcome) {
    switch (outcome) {
    case StartPrediction::Outcome::Starts: return Core::tr("Starts");
    case StartPrediction::Outcome::StartsIncomplete: return Core::tr("Starts, may lack data");
    case StartPrediction::Outcome::Rejoins: return Core::tr("Rejoins without voting");
    case StartPrediction::Outcome::Fails: break;
    }
    return Core::tr("Does not start");
}

} // namespace zk::inspect
