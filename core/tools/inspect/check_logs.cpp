// Checks the transaction logs: what each kind of server does at every damaged place, gaps, and records that
// Apache ZooKeeper refuses although they are intact.
#include "inspect/check_run.h"

#include "base/checksum.h"
#include "inspect/txn_index.h"
#include "storage/data_loss.h"
#include "storage/txn_log.h"

#include <algorithm>
#include <utility>

namespace zk::inspect {
namespace {

constexpr std::uint64_t kCheckedLogHeaderBytes = 16, kCheckedRecordPrefixBytes = 12;
constexpr const char* kApacheGapError = "Committed proposal cached out of order";

// What Apache's FileTxnIterator does at one place in a log.
struct ApacheReaction {
    enum class Kind { Continues, SkipsRestOfLog, Fails };
    Kind kind = Kind::Continues;
    const char* error = "";
    ServerSet stops = kApacheServers;
};

ApacheReaction apacheReactionToHeader(storage::File& file, bool isLastLog) {
    using enum ApacheReaction::Kind;
    const auto header = file.read(0, kCheckedLogHeaderBytes);
    if (!header) return {Fails};
    if (header->size() < kCheckedLogHeaderBytes)
        return {Fails, "EOFException", header->empty() && isLastLog ? kApacheBefore393 : kApacheServers};
    if (!header->starts_with("ZKLG")) return {Fails, "invalid magic number"};
    return {Continues};
}

ApacheReaction apacheReactionToRecord(storage::File& file, std::uint64_t offset, std::uint64_t limit) {
    using enum ApacheReaction::Kind;
    const auto prefix = file.read(offset, kCheckedRecordPrefixBytes);
    if (!prefix) return {Fails};
    if (prefix->size() < kCheckedRecordPrefixBytes) return {SkipsRestOfLog};

    const auto length = loadBigEndian<std::int32_t>(prefix->data() + 8);
    if (length == 0) return {SkipsRestOfLog};
    if (length == -1) return {Fails, "NullPointerException"};
    const auto size = static_cast<std::size_t>(length);
    if (length < 0 || size > limit) return {Fails, "Unreasonable length"};

    const auto mark = file.read(offset + kCheckedRecordPrefixBytes + size, 1);
    if (!mark) return {Fails};
    if (*mark != "B") return {SkipsRestOfLog};

    const auto bytes = file.read(offset + kCheckedRecordPrefixBytes, size);
    if (!bytes) return {Fails};
    if (adler32(*bytes) != loadBigEndian<std::uint64_t>(prefix->data())) return {Fails, "CRC check failed"};

    // If the record is valid, a running server has completed it since the directory was opened.
    return {jute::decodeTxn(*bytes) ? Continues : Fails};
}

Finding findingOfDamage(const Damage& damage, const DataDirectory& directory) {
    const DataFile& log = directory.files().logs[damage.log];
    Finding finding{.severity = Finding::Severity::Warning,
                    .kind = Finding::Kind::LogRecord,
                    .file = log.path,
                    .offset = damage.offset,
                    .problem = damage.text,
                    .consequence = Core::tr("This alone does not stop a server, but the history may be "
                                            "incomplete."),
                    .remedy = resynchroniseOrRepair()};
    if (directory.size() > 0) finding.zxid = directory.zxidAt(damage.next > 0 ? damage.next - 1 : 0);

    switch (damage.kind) {
    case Damage::Kind::Unreadable:
        finding.kind = Finding::Kind::Unreadable;
        finding.remedy = Core::tr("Check the file's permissions and the disk, and run the check again.");
        break;
    case Damage::Kind::NoHeader:
        finding.remedy = Core::tr("The file contains no transactions. Move it out of the directory, or "
                                  "repair the directory into a copy.");
        [[fallthrough]];
    case Damage::Kind::BadHeader: finding.kind = Finding::Kind::LogHeader; break;
    case Damage::Kind::TornTail: finding.kind = Finding::Kind::TornTail; break;
    case Damage::Kind::OutOfOrder:
        finding.kind = Finding::Kind::OutOfOrder;
        finding.consequence = Core::tr("If a server replays this part of the log, Apache ZooKeeper applies "
                                       "these transactions and Vivarium skips them.");
        finding.remedy = Core::tr("Compare this directory with those of the other members.");
        break;
    default: break;
    }
    return finding;
}

// The files cannot show whether a copy lacks only the writes that were made during the backup.
Verdict::Omission copyEndsEarly(Sentence reason, const DataDirectory& directory, Position end) {
    Verdict::Omission omission{"copy-ends-early", std::move(reason)};
    if (end > 0)
        omission.remedy = Core::tr("The last usable transaction in the logs is from %1. If the server logged "
                                   "a later one before the backup began, copy the files again.",
                                   isoTime(directory.timeAt(end - 1)));
    return omission;
}

class LogChecker {
  public:
    explicit LogChecker(CheckRun& run);
    Result<void> checkDamage();
    Result<void> checkRecords();

  private:
    // What is known about one log.
    struct Log {
        Position first = 0, end = 0;
        std::vector<std::size_t> damage; // Indexes into DataDirectory::damage().
        Position apacheEnd = 0;          // Apache ZooKeeper reads the transactions before this position.
        std::optional<std::size_t> apacheSkip; // The damage after which it ignores the rest of the log.
    };
    // Returns the index of the first log that a server reads after it has loaded this snapshot.
    std::size_t firstLogRead(const LoadedRange& loaded, std::size_t logCount) const;
    void followApache(std::size_t index);
    void findGapThatStopsApache();
    Result<void> followVivarium(std::size_t index, bool isLast);
    void checkForLoss(std::size_t firstRepaired);
    // Returns true if a backup that the server overtook explains the damage after `vivariumEnd_`, and no
    // server fails on it.
    bool canBeGapOfBackup() const;
    void reportGapOfBackup();
    void reportGap(Position position, Zxid last, bool replayed);
    void reportRefusedRecord(Position position);

    CheckRun& run_;
    const DataDirectory& directory_;
    std::vector<Log> logs_;
    std::vector<StartupEffect> effects_; // These two have one element for each damaged place.
    std::vector<const char*> apacheErrors_;
    Position vivariumEnd_; // Vivarium discards the transactions from here on as a torn tail.
    bool isTorn_ = false;  // True if Vivarium finds invalid bytes after that position.
    bool hasGapOfBackup_ = false;
    std::optional<Position> refusedGap_; // The transaction after the gap that stops Apache 3.9.4 and later.
};

LogChecker::LogChecker(CheckRun& run)
    : run_(run), directory_(run.directory), logs_(directory_.files().logs.size()),
      effects_(directory_.damage().size()), apacheErrors_(effects_.size(), ""),
      vivariumEnd_(directory_.size()) {
    Position first = 0;
    for (std::size_t index = 0; index < logs_.size(); ++index) {
        Position end = directory_.size();
        for (Position low = first; low < end;) {
            const Position middle = low + (end - low) / 2;
            if (directory_.placeOf(middle).log <= index)
                low = middle + 1;
            else
                end = middle;
        }
        logs_[index].first = logs_[index].apacheEnd = std::exchange(first, end);
        logs_[index].end = end;
    }

    for (std::size_t index = 0; index < effects_.size(); ++index)
        if (const Damage& damage = directory_.damage()[index]; damage.kind != Damage::Kind::OutOfOrder)
            logs_[damage.log].damage.push_back(index);
}

std::size_t LogChecker::firstLogRead(const LoadedRange& loaded, std::size_t logCount) const {
    std::size_t index = 0;
    while (index + 1 < logCount && loaded.snapshot >= directory_.files().logs[index + 1].zxid)
        ++index;
    return index;
}

void LogChecker::followApache(std::size_t index) {
    Log& log = logs_[index];
    log.apacheEnd = log.end;
    for (const std::size_t place : log.damage) {
        const Damage& damage = directory_.damage()[place];
        ApacheReaction reaction{ApacheReaction::Kind::Fails};
        if (const auto file = run_.disk->openToRead(directory_.files().logs[index].path)) {
            if (damage.offset < kCheckedLogHeaderBytes)
                reaction = apacheReactionToHeader(**file, index + 1 == logs_.size());
            else
                reaction = apacheReactionToRecord(**file, damage.offset, run_.apacheLimit());
        }
        if (reaction.kind == ApacheReaction::Kind::Continues) continue;

        log.apacheEnd = std::clamp(damage.next, log.first, log.end);
        if (reaction.kind == ApacheReaction::Kind::Fails) {
            effects_[place].stops |= reaction.stops;
            apacheErrors_[place] = reaction.error;
        } else if (log.apacheEnd < log.end && directory_.zxidAt(log.end - 1) > run_.apache.snapshot) {
            effects_[place].incomplete |= kApacheServers;
            log.apacheSkip = place;
        }
        break;
    }

    if (log.apacheEnd > log.first)
        run_.apache.last = std::max(run_.apache.last, directory_.zxidAt(log.apacheEnd - 1));
}

// Since 3.9.4, each replayed transaction must directly follow the previous one, or have a later epoch. The
// first one is not compared with the snapshot.
void LogChecker::findGapThatStopsApache() {
    const Position first = directory_.countUpTo(run_.apache.snapshot.value_or(Zxid()));
    std::optional<Zxid> previous;
    std::optional<std::size_t> skip;

    for (const Log& log : logs_) {
        for (Position position = std::max(first, log.first); position < log.apacheEnd; ++position) {
            const Zxid zxid = directory_.zxidAt(position);
            if (!previous || zxid == previous->next() || zxid.epoch() > previous->epoch()) {
                previous = zxid;
                skip.reset();
            } else if (skip) {
                effects_[*skip].stops |= kApacheSince394;
                apacheErrors_[*skip] = kApacheGapError;
                return;
            } else {
                refusedGap_ = position;
                return;
            }
        }
        if (!skip) skip = log.apacheSkip;
    }
}

// Reads a damaged log with the server's own reader. A torn tail needs no second reading, and the log of a
// running server may have changed there.
Result<void> LogChecker::followVivarium(std::size_t index, bool isLast) {
    const Log& log = logs_[index];
    if (log.damage.empty()) return {};
    if (directory_.damage()[log.damage.front()].kind == Damage::Kind::TornTail) {
        isTorn_ = isTorn_ || isLast;
        return {};
    }

    const DataFile& file = directory_.files().logs[index];
    const Sentence stage = Core::tr("Checking %1", fileNameIn(file.path));
    std::uint64_t reportAt = 0;
    jute::Txn txn;
    const auto take = [&](Zxid zxid, std::string_view bytes, std::uint64_t end) -> Result<void> {
        if (end >= reportAt) {
            if (run_.progress && !run_.progress({stage, end, file.bytes})) return cancelled();
            reportAt = end + (1 << 20);
        }
        return zxid > run_.vivarium.snapshot ? jute::decodeTxn(bytes, txn) : Result<void>();
    };

    const auto scan = storage::scanLog(*run_.disk, file.path, take,
                                       isLast ? &directory_.index().evidence.marks.first : nullptr);
    if (!scan && isCancelled(scan.error())) return scan.error();

    StartupEffect& effect = effects_[log.damage.front()];
    if (!scan) {
        effect.stops |= kVivariumServers;
    } else if (isLast) {
        const Position kept = scan->last ? directory_.countUpTo(*scan->last) : log.first;
        if (kept < log.end) effect.incomplete |= kVivariumServers;
        vivariumEnd_ = std::min(vivariumEnd_, kept);
        isTorn_ = isTorn_ || scan->torn.has_value();
    }
    return {};
}

// Applies the server's rule for lost data. `firstRepaired` is the oldest log that the server would
// repair.
void LogChecker::checkForLoss(std::size_t firstRepaired) {
    const Files& files = directory_.files();
    if (files.singleFile) return;

    storage::HistoryEnd end;
    end.isTorn = isTorn_;
    if (vivariumEnd_ > 0) end.record = directory_.zxidAt(vivariumEnd_ - 1);
    if (!files.snapshots.empty()) end.snapshot = files.snapshots.back().zxid;

    // The server does not find logs that are directly in its dataLogDir.
    storage::LossEvidence evidence = directory_.index().evidence;
    const bool areLogsMisplaced = files.isConfigured && files.logDirectory != files.snapshotDirectory &&
                                  fileNameIn(files.logDirectory) != "version-2";
    if (areLogsMisplaced) {
        const auto seen =
            storage::readLossEvidence(*run_.disk, files.snapshotDirectory, files.logDirectory + "/version-2");
        if (seen) evidence = *seen;
        end = {.record = {}, .snapshot = end.snapshot};
    }

    const std::string& file = files.logs.empty() ? files.logDirectory : files.logs.back().path;
    const auto loss = storage::findDataLoss(evidence, end, true);
    if (!loss) {
        hasGapOfBackup_ = canBeGapOfBackup();
        if (hasGapOfBackup_) return reportGapOfBackup();

        if (Sentence reason = storage::describeEarlyCopy(evidence, end))
            run_.report.verdict.omit(copyEndsEarly(std::move(reason), directory_, vivariumEnd_));
        return;
    }

    // The server does not discard the records after the damage.
    const ServerSet stops = storage::findDataLoss(evidence, end, false) ? kVivariumServers : kVivariumMember;
    for (std::size_t index = firstRepaired; index < logs_.size(); ++index)
        for (const std::size_t place : logs_[index].damage)
            effects_[place].stops |= stops;

    // If valid records follow the damage, its own finding has the remedy.
    if (vivariumEnd_ < directory_.size()) return;
    run_.add({.kind = Finding::Kind::Gap,
              .file = file,
              .zxid = end.record,
              .problem = loss->problem,
              .remedy = loss->remedy},
             {stops, kAllServers});
}

bool LogChecker::canBeGapOfBackup() const {
    const storage::SyncMark& mark = directory_.index().evidence.marks.first;
    if (mark.isProof() || vivariumEnd_ == directory_.size()) return false;
    return std::ranges::all_of(effects_, [](const StartupEffect& effect) { return effect.stops == 0; });
}

void LogChecker::reportGapOfBackup() {
    const Sentence reason =
        Core::tr("The newest log of this copy has a gap, and servers ignore the transactions after it. "
                 "Either the server wrote them during the backup, or the copy is damaged.");
    run_.report.verdict.omit(copyEndsEarly(reason, directory_, vivariumEnd_));

    for (StartPrediction& prediction : run_.report.predictions) {
        if (prediction.outcome != StartPrediction::Outcome::Starts) continue;
        prediction.outcome = StartPrediction::Outcome::StartsIncomplete;
        prediction.reason = reason;
    }
}

Result<void> LogChecker::checkDamage() {
    for (std::size_t index = firstLogRead(run_.apache, logs_.size()); index < logs_.size(); ++index)
        followApache(index);
    const auto stopsNewApache = [](const StartupEffect& each) { return (each.stops & kApacheSince394) != 0; };
    if (std::ranges::none_of(effects_, stopsNewApache)) findGapThatStopsApache();

    // Vivarium first deletes the last logs if they contain no transaction, and cuts a torn tail.
    std::size_t count = logs_.size();
    for (; count > 0; --count) {
        if (const auto done = followVivarium(count - 1, true); !done) return done;
        if (std::min(vivariumEnd_, logs_[count - 1].end) > logs_[count - 1].first) break;
    }
    checkForLoss(count > 0 ? count - 1 : 0);
    for (std::size_t index = firstLogRead(run_.vivarium, count); index + 1 < count; ++index)
        if (const auto done = followVivarium(index, false); !done) return done;
    if (vivariumEnd_ > 0)
        run_.vivarium.last = std::max(run_.vivarium.last, directory_.zxidAt(vivariumEnd_ - 1));

    for (std::size_t index = 0; index < effects_.size(); ++index) {
        const Damage& damage = directory_.damage()[index];
        if (hasGapOfBackup_ && damage.log >= directory_.placeOf(vivariumEnd_).log) continue;

        StartupEffect effect = effects_[index];
        if (mayHideTransactions(directory_, damage, run_.vivarium.snapshot.value_or(Zxid())))
            effect.incomplete = kAllServers;
        Finding finding = findingOfDamage(damage, directory_);
        finding.apacheError = apacheErrors_[index];
        if (damage.kind == Damage::Kind::TornTail && effect.stops == 0 && effect.incomplete == 0) {
            finding.severity = Finding::Severity::Note;
            finding.consequence = Core::tr("This is normal if the server is running or was killed. Servers "
                                           "ignore the record.");
            finding.remedy = {};
            if (damage.isCutShort && damage.next == directory_.size()) {
                finding.consequence =
                    Core::tr("Servers ignore the record. A crash normally leaves empty space "
                             "after it, so this file was probably cut short.");
                run_.report.verdict.omit(logCutShort());
            }
        }
        run_.add(std::move(finding), effect);
    }
    return {};
}

// `replayed` is true if the gap follows the snapshot from which the servers start.
void LogChecker::reportGap(Position position, Zxid last, bool replayed) {
    const RecordPlace place = directory_.placeOf(position);
    Finding finding{.kind = Finding::Kind::Gap,
                    .file = directory_.files().logs[place.log].path,
                    .offset = place.offset,
                    .zxid = directory_.zxidAt(position),
                    .problem = Core::tr("The transactions between zxid %1 and zxid %2 are missing.",
                                        hex(last), hex(directory_.zxidAt(position))),
                    .apacheError = kApacheGapError};
    const ServerSet stoppedApache = refusedGap_ == position ? kApacheSince394 : 0;

    if (!replayed) {
        // Apache's LearnerHandler sends a DIFF from the logs without looking for gaps, whatever their cause.
        // A standalone server stays in epoch 0, and only Vivarium leaves a valid sync mark.
        const bool mayLeadAsApache =
            directory_.lastZxid().epoch() > 0 && directory_.index().evidence.marks.first.zxid == Zxid();
        if (mayLeadAsApache) finding.severity = Finding::Severity::Warning;
        finding.consequence =
            Core::tr("Servers start from a later snapshot. However, an Apache ZooKeeper leader can skip "
                     "these transactions when it synchronises a lagging follower from its logs, and that "
                     "follower then loses data. Vivarium sends a snapshot instead. A gap remains if a log is "
                     "deleted, or if the member receives a snapshot from its leader.");

        // A log that continues after the gap may contain transactions that the server needs.
        const bool beginsLog = position == logs_[place.log].first;
        finding.remedy =
            beginsLog ? Core::tr("First compare the members, in case data has already been lost. Then, if "
                                 "Apache ZooKeeper uses this directory, move the logs that are older than "
                                 "%1 out of it, and keep them.",
                                 fileNameIn(finding.file))
                      : Core::tr("First compare the members, in case data has already been lost. Then, if "
                                 "Apache ZooKeeper uses this directory, run it with the JVM option "
                                 "-Dzookeeper.snapshotSizeFactor=-1 until %1 has been purged.",
                                 fileNameIn(finding.file));
        return run_.add(std::move(finding), {stoppedApache});
    }

    finding.remedy = resynchroniseOrRepair();
    const ServerSet stoppedVivarium = position < vivariumEnd_ ? kVivariumServers : 0;
    run_.add(std::move(finding), {stoppedApache | stoppedVivarium, kAllServers});
}

void LogChecker::reportRefusedRecord(Position position) {
    const RecordPlace place = directory_.placeOf(position);
    const std::string zxid = hex(directory_.zxidAt(position));
    Finding finding{.severity = Finding::Severity::Warning,
                    .kind = Finding::Kind::Oversized,
                    .file = directory_.files().logs[place.log].path,
                    .offset = place.offset,
                    .zxid = directory_.zxidAt(position),
                    .consequence = Core::tr("Apache ZooKeeper cannot read this record, but does not need it "
                                            "to start.")};

    const bool stopsOnly34 = place.bytes > run_.apache34Limit() && place.bytes <= run_.apacheLimit();
    if (place.bytes > run_.apache34Limit()) {
        finding.problem = Core::tr("Transaction %1 has %2 bytes. With jute.maxbuffer=%3, Apache ZooKeeper "
                                   "reads at most %4 bytes.",
                                   zxid, place.bytes, run_.report.options.maxBuffer,
                                   stopsOnly34 ? run_.apache34Limit() : run_.apacheLimit());
        finding.remedy = raiseMaxBuffer(run_, place.bytes);
        finding.apacheError = "Unreasonable length";
    } else {
        finding.kind = Finding::Kind::LogRecord;
        finding.problem = Core::tr("Transaction %1 is a version check outside a multi.", zxid);
        finding.remedy = resynchroniseOrRepair();
        finding.apacheError = "Unsupported Txn";
    }

    const ServerSet refusing = stopsOnly34 ? kApache34 : kApacheServers;
    run_.add(std::move(finding), {position < logs_[place.log].apacheEnd ? refusing : 0});
}

Result<void> LogChecker::checkRecords() {
    const Sentence stage = Core::tr("Checking the transactions");
    const std::optional<Zxid> snapshot = run_.vivarium.snapshot;
    const std::uint64_t limit = run_.apache34Limit();

    std::optional<Zxid> last;
    const Position end = hasGapOfBackup_ ? vivariumEnd_ : directory_.size();
    for (Position position = 0; position < end; ++position) {
        if (position % 65536 == 0 && run_.progress && !run_.progress({stage, position, directory_.size()}))
            return cancelled();

        const Zxid zxid = directory_.zxidAt(position);
        const std::optional<Zxid> applied = std::max(last, snapshot);
        if (zxid > snapshot && applied && !run_.continues(*applied, zxid))
            reportGap(position, *applied, true);
        else if (last && zxid != last->next() &&
                 std::ranges::binary_search(directory_.gaps(), position, {}, &Gap::next))
            reportGap(position, *last, false);

        if (directory_.placeOf(position).bytes > limit || directory_.typeAt(position) == jute::OpCode::Check)
            reportRefusedRecord(position);
        last = zxid;
    }
    return {};
}

} // namespace

Result<void> checkLogs(CheckRun& run) {
    LogChecker checker(run);
    if (const auto done = checker.checkDamage(); !done) return done;
    return checker.checkRecords();
}

} // namespace zk::inspect
