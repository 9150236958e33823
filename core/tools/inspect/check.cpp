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
    case kApache38Servers:
        return Core::tr("Apache ZooKeeper before 3.9.3 does not start. Later versions and Vivarium delete "
                        "the file and start.");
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

} // namespace

CheckRun::CheckRun(const DataDirectory& checked, CheckOptions options, const OnProgress& onProgress)
    : directory(checked), progress(onProgress) {
    report.options = options;
    if (checked.files().singleFile) return;
    using enum StartPrediction::Server;
    for (const StartPrediction::Server server : {Apache38, Apache39, Vivarium})
        for (const bool member : {false, true})
            report.predictions.push_back({server, member});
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

    for (std::size_t index = 0; index < report.predictions.size(); ++index) {
        StartPrediction& prediction = report.predictions[index];
        StartPrediction::Outcome outcome = StartPrediction::Outcome::Starts;
        if ((effect.incomplete >> index & 1U) != 0) outcome = StartPrediction::Outcome::StartsIncomplete;
        if ((effect.rejoins >> index & 1U) != 0) outcome = StartPrediction::Outcome::Rejoins;
        if ((effect.stops >> index & 1U) != 0) outcome = StartPrediction::Outcome::Fails;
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
    case StartPrediction::Server::Apache38: return "apache-3.8";
    case StartPrediction::Server::Apache39: return "apache-3.9.3";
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
    case StartPrediction::Server::Apache38: return Core::tr("Apache ZooKeeper 3.8 to 3.9.2");
    case StartPrediction::Server::Apache39: return Core::tr("Apache ZooKeeper 3.9.3 and later");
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
