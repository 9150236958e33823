#include "storage/store.h"

#include "storage/discarded_files.h"
#include "storage/epochs.h"
#include "storage/log_repair.h"
#include "storage/snapshot_file.h"
#include "storage/store_files.h"

#include <algorithm>
#include <atomic>

namespace zk::storage {

namespace {

// How many snapshots are tried, newest first.
constexpr std::size_t kSnapshotsTried = 100;

Sentence describeGap(Zxid last, Zxid next) {
    return Core::tr("the transactions between zxid %1 and zxid %2 are missing; %3", hex(last), hex(next),
                    damageRemedy());
}

// Keeps the first error that it is given. The log's thread and the snapshot's thread share it.
class FirstError {
  public:
    void set(Error error) {
        if (claimed_.exchange(true)) return;
        error_ = std::move(error);
        isSet_ = true;
    }
    explicit operator bool() const { return isSet_; }
    const Error& operator*() const { return error_; }

  private:
    std::atomic<bool> claimed_ = false, isSet_ = false;
    Error error_;
};

class DiskStore : public Store {
  public:
    DiskStore(Disk& disk, StoreOptions options)
        : disk_(disk), options_(std::move(options)), files_(disk, options_),
          log_(disk, files_.logDir(), options_.preallocateBytes, options_.forceSync) {}
    ~DiskStore() override;

    Result<void> prepare();

    const std::optional<Error>& loss() const override { return loss_; }
    void declareLoss(Error reason) override;

    Result<std::optional<StoredSnapshot>> newestSnapshot(SnapshotTaker& taker) override {
        if (loss_) return *loss_;
        return newestWhole(
            [&](const NamedFile& file) { return readSnapshot(disk_, file.path, file.zxid, taker); });
    }
    Result<bool> takeInitialize() override;
    Result<void> replay(Zxid after, const std::function<Result<void>(Zxid, std::string_view)>& take) override;
    Result<bool> readOn(LogPlace& place, std::size_t bytes,
                        const std::function<void(Zxid, std::string_view)>& take) override {
        return storage::readOn(disk_, files_.logDir(), place, bytes, take);
    }
    Result<Zxid> lastLogged() override;
    Result<std::optional<std::int64_t>> currentEpoch() override;
    Result<std::optional<std::int64_t>> acceptedEpoch() override {
        return readEpoch(disk_, files_.acceptedEpochPath());
    }

    Result<void> append(Zxid zxid, std::string_view txn) override;
    Result<void> sync() override { return broken_ ? Result<void>(*broken_) : fatal(syncLog()); }
    void rollLog() override { log_.roll(); }
    Result<void> truncate(Zxid last) override;
    Result<void> setCurrentEpoch(std::int64_t epoch) override;
    Result<void> setAcceptedEpoch(std::int64_t epoch) override {
        return setEpoch(files_.acceptedEpochPath(), &SyncMark::acceptedEpoch, epoch);
    }

    Result<void> beginSnapshot(Zxid zxid) override;
    Result<void> snapshotPiece(std::string_view bodyBytes) override;
    Result<void> finishSnapshot(std::optional<std::uint64_t> digest) override;
    void abandonSnapshot() override { snapshot_.reset(); }

    Result<std::size_t> purge(int keep) override {
        if (broken_) return *broken_;
        return files_.purge(keep, wholeSnapshot_);
    }
    std::uint64_t logBytes() const override { return log_.bytes(); }
    std::vector<Sentence> takeWarnings() override;
    Disk& disk() override { return disk_; }

  private:
    Result<void> setEpoch(const std::string& path, std::int64_t SyncMark::* field, std::int64_t epoch);
    Result<void> syncLog();
    // A backup that spans an election may have read acceptedEpoch before the files of the new epoch. Each of
    // those shows that the member had accepted that epoch. `mark` has the values of the epoch files.
    Result<void> raiseCopiedEpoch(const SyncMark& mark);
    // Keeps the proof of a loss. Call it before any other file changes.
    Result<void> beginRejoin();
    // Moves away the files that could contradict a leader's snapshot with this zxid.
    Result<void> discardLostHistory(Zxid snapshot);
    // Moves away the history that could not be truncated, once a leader's snapshot with this zxid is durable.
    Result<void> discardUncutHistory(Zxid cut, Zxid snapshot);
    // Renames all logs, and the snapshots with a zxid between these two, to discarded.*. Returns their number.
    Result<std::size_t> discardFiles(Zxid after, Zxid before);

    Result<std::optional<StoredSnapshot>>
    newestWhole(const std::function<Result<StoredSnapshot>(const NamedFile&)>& read);
    // Repairs the end of the logs, and learns the last record.
    Result<void> findLastRecord(const LossEvidence& evidence);
    // Where the record `last`, or what stands before it, ends in a log; 0: the log holds nothing up to it.
    struct Cut {
        std::uint64_t end = 0;
        Zxid last; // The last record that remains.
        bool found = false;
        bool more = false; // records follow
    };
    Result<Cut> cutAfter(const std::string& path, Zxid last);
    // Hands the records of one log that are newer than `last` on, and moves `last` along.
    Result<LogScan> replayLog(const std::string& path, Zxid& last, bool& begun,
                              const std::function<Result<void>(Zxid, std::string_view)>& take);

    // A failed write leaves nobody knowing what is on the disk: from then on nothing is written any more.
    Result<void> fatal(Result<void> done) {
        if (!done)
            broken_.set(
                {done.error().code,
                 Core::tr("%1; no more data will be written until the server is restarted", done.error())});
        return done;
    }

    Disk& disk_;
    StoreOptions options_;
    StoreFiles files_;
    LogWriter log_;
    std::unique_ptr<SyncMarkWriter> mark_; // It is null until prepare() has read the marks.
    std::optional<Error> loss_;
    std::optional<Zxid> refusedCut_; // The zxid of a truncation that has failed since the current epoch began.
    Zxid written_, durable_;             // The last record that was written, and that is known to be durable.
    TimeSpan pendingTimes_;              // The times of the records after `written_`.
    std::unique_ptr<SnapshotWriter> snapshot_;
    std::optional<Zxid> lastRecord_;    // in the logs, what is not yet synced included
    std::optional<Zxid> wholeSnapshot_; // the newest one known to be whole
    std::vector<Zxid> damaged_;         // newer snapshots; the logs must lead through each of them
    bool snapshotsRead_ = false;
    std::vector<Sentence> warnings_;
    // The snapshot's thread sets this to the zxid of a snapshot that it has replaced and kept. It is -1 if
    // there is none to report.
    std::atomic<std::int64_t> replacedSnapshot_ = -1;
    FirstError broken_;
};

Result<void> DiskStore::prepare() {
    log_.limitSize(options_.logSizeLimit);
    log_.prefill(options_.prefillBytes);
    if (!isBuilt(options_.compression))
        return Error{Errc::Missing, Core::tr("this build does not support Snappy compression; set "
                                             "snapshot.compression.method to gz, or remove the setting")};
    if (auto done = files_.open(options_.createDirectories); !done) return done;

    const auto evidence = readLossEvidence(disk_, files_.snapDir(), files_.logDir());
    if (!evidence) return evidence.error();
    const SyncMarks& marks = evidence->marks;
    mark_ = std::make_unique<SyncMarkWriter>(disk_, marks);

    if (auto found = findLastRecord(*evidence); !found) {
        if (!options_.canRejoin || found.error().code != Errc::Corrupt) return found;
        declareLoss(found.error());
        return {};
    }
    if (auto done = files_.syncExisting(); !done) return done;

    durable_ = written_;
    const bool marksFit = std::max(marks.first.zxid, marks.second.zxid) <= durable_ && !marks.hasCopy();
    if (marksFit) return {};

    if (auto done = mark_->lower(durable_); !done) return done;
    return marks.hasCopy() && options_.canRejoin ? raiseCopiedEpoch(marks.first) : Result<void>();
}

Result<void> DiskStore::raiseCopiedEpoch(const SyncMark& mark) {
    const auto snapshots = files_.snapshots();
    if (!snapshots) return snapshots.error();

    const Zxid last = snapshots->empty() ? written_ : std::max(written_, snapshots->back().zxid);
    const std::int64_t epoch = std::max<std::int64_t>(last.epoch(), mark.currentEpoch);
    if (mark.acceptedEpoch < 0 || mark.acceptedEpoch >= epoch) return {};

    warnings_.push_back(Core::tr("raised the accepted epoch from %1 to %2, because these files are a copy and others among them have that epoch", mark.acceptedEpoch, epoch));
    return setAcceptedEpoch(epoch);
}

// Makes the marks exact and durable. If that fails, the previous marks remain true.
DiskStore::~DiskStore() {
    if (broken_ || loss_ || !mark_ || !mark_->isOpen()) return;
    if (durable_ != written_ && !log_.flush()) return;

    (void)mark_->finish(written_);
}

Result<void> DiskStore::findLastRecord(const LossEvidence& evidence) {
    const auto last = repairLogs(disk_, files_, evidence, options_.canRejoin, warnings_);
    if (!last) return last.error();

    lastRecord_ = *last;
    written_ = lastRecord_.value_or(Zxid());
    durable_ = std::min(durable_, written_);
    log_.continueAfter(written_);
    return {};
}

void DiskStore::declareLoss(Error reason) {
    loss_ = std::move(reason);
    lastRecord_.reset();
    wholeSnapshot_.reset();
    written_ = durable_ = {};
    log_.close();
    log_.continueAfter({});
}

Result<void> DiskStore::beginRejoin() {
    const std::string path = rejoiningPath(files_.snapDir());
    if (auto done = replaceFile(disk_, path, "1\n"); !done) return done;
    return mark_->lower({});
}

Result<std::size_t> DiskStore::discardFiles(Zxid after, Zxid before) {
    auto files = files_.logs();
    if (!files) return files.error();
    const auto snapshots = files_.snapshots();
    if (!snapshots) return snapshots.error();
    for (const NamedFile& file : *snapshots)
        if (file.zxid > after && file.zxid < before) files->push_back(file);

    for (const NamedFile& file : *files)
        if (const auto kept = discardFile(disk_, file.path); !kept) return kept.error();
    return files->size();
}

Result<void> DiskStore::discardLostHistory(Zxid snapshot) {
    declareLoss(loss_.value()); // An earlier leader may have sent a part of its history.
    if (auto done = beginRejoin(); !done) return done;

    const auto count = discardFiles(snapshot, Zxid(INT64_MAX));
    if (!count) return count.error();
    if (*count > 0)
        warnings_.push_back(Core::tr("renamed %1 {file|files} to discarded.*, because the leader's snapshot "
                                     "replaces this server's data",
                                     *count));
    return {};
}

Result<void> DiskStore::discardUncutHistory(Zxid cut, Zxid snapshot) {
    const auto count = discardFiles(cut, snapshot);
    if (!count) return count.error();

    warnings_.push_back(Core::tr("the leader lacks this server's transactions after zxid %1; renamed %2 "
                                 "{file|files} to discarded.*",
                                 hex(cut), *count));
    return {};
}

Result<void> DiskStore::setCurrentEpoch(std::int64_t epoch) {
    if (loss_ && !wholeSnapshot_) return *loss_;
    refusedCut_.reset();
    if (auto done = setEpoch(files_.currentEpochPath(), &SyncMark::currentEpoch, epoch); !done || !loss_)
        return done;

    if (auto done = fatal(disk_.remove(rejoiningPath(files_.snapDir()))); !done) return done;
    loss_.reset();
    return fatal(disk_.syncDirectory(files_.snapDir()));
}

Result<void> DiskStore::syncLog() {
    const Zxid last = lastRecord_.value_or(Zxid());
    if (last == written_) return {};
    if (auto done = mark_->open(); !done) return done;
    if (auto done = log_.sync(); !done) return done;

    written_ = last;
    if (options_.forceSync) durable_ = last;
    pendingTimes_ = {};

    SyncMark mark = mark_->mark();
    mark.zxid = durable_;
    mark.precedesLongWrite = false;
    return mark == mark_->mark() ? Result<void>() : mark_->write(mark);
}

Result<void> DiskStore::setEpoch(const std::string& path, std::int64_t SyncMark::* field,
                                 std::int64_t epoch) {
    if (broken_) return *broken_;
    if (loss_ && !wholeSnapshot_)
        if (auto done = fatal(beginRejoin()); !done) return done;
    if (auto done = fatal(writeEpoch(disk_, path, epoch)); !done) return done;
    if (auto done = fatal(mark_->open()); !done) return done;

    SyncMark mark = mark_->mark();
    mark.zxid = durable_;
    mark.*field = epoch;
    if (auto done = fatal(mark_->write(mark)); !done) return done;
    return fatal(mark_->updateSecond(false));
}

Result<std::optional<StoredSnapshot>>
DiskStore::newestWhole(const std::function<Result<StoredSnapshot>(const NamedFile&)>& read) {
    auto snapshots = files_.snapshots();
    if (!snapshots) return snapshots.error();
    std::optional<StoredSnapshot> whole;
    std::optional<Error> newestDamage;
    damaged_.clear();
    for (std::size_t tried = 0; !whole && !snapshots->empty() && tried < kSnapshotsTried; ++tried) {
        const NamedFile& file = snapshots->back();
        auto snapshot = read(file);
        if (snapshot) {
            whole = std::move(*snapshot);
            break;
        }
        if (!newestDamage) newestDamage = snapshot.error();
        damaged_.push_back(file.zxid);
        warnings_.push_back(Core::tr("%1; trying an older snapshot", snapshot.error()));
        snapshots->pop_back();
    }
    wholeSnapshot_.reset();
    if (whole) wholeSnapshot_ = whole->zxid;
    // Older data may stand in for it only where the logs lead as far as the damaged one did.
    const Zxid leadsTo = std::max(wholeSnapshot_.value_or(Zxid(0)), lastRecord_.value_or(Zxid(0)));
    if (std::any_of(damaged_.begin(), damaged_.end(), [&](Zxid damaged) {
            return damaged > leadsTo && !(options_.alone && damaged.counter() == 0);
        }))
        return Error{newestDamage->code,
                     Core::tr("%1, and the transaction logs are too old to replace the damaged snapshot; %2",
                              *newestDamage, damageRemedy())};
    snapshotsRead_ = true;
    return whole;
}

Result<bool> DiskStore::takeInitialize() {
    const std::string file = files_.initializePath();
    const auto there = disk_.exists(file);
    if (!there || !*there) return there;
    if (auto done = disk_.remove(file); !done) return done.error();
    return true;
}

Result<void> DiskStore::replay(Zxid after, const std::function<Result<void>(Zxid, std::string_view)>& take) {
    const auto logs = files_.logs();
    if (!logs) return logs.error();
    std::size_t index = 0;
    while (index + 1 < logs->size() && (*logs)[index + 1].zxid <= after)
        ++index;
    Zxid last = after;
    bool begun = false;
    for (; index < logs->size(); ++index) {
        const std::string& path = (*logs)[index].path;
        const auto hasGap = headerShowsGap(disk_, (*logs)[index], last);
        if (!hasGap) return hasGap.error();
        if (*hasGap)
            return Error{Errc::Corrupt, Core::tr("%1: %2", path, describeGap(last, (*logs)[index].zxid))};

        const auto scan = replayLog(path, last, begun, take);
        if (!scan) return scan.error();
        if (!scan->torn) continue;
        if (index + 1 == logs->size()) // it was whole when the store was opened
            return Error{Errc::Corrupt,
                         Core::tr("%1; the file was intact when the server opened it", *scan->torn)};
        warnings_.push_back(Core::tr("%1; continuing with the next log file", *scan->torn));
    }
    return {};
}

Result<LogScan> DiskStore::replayLog(const std::string& path, Zxid& last, bool& begun,
                                     const std::function<Result<void>(Zxid, std::string_view)>& take) {
    const Zxid after = last;
    return scanLog(disk_, path, [&](Zxid zxid, std::string_view txn, std::uint64_t end) -> Result<void> {
        if (zxid <= last) {
            if (zxid > after)
                warnings_.push_back(
                    Core::tr("%1: skipped transaction %2, which appears out of order after %3", path,
                             hex(zxid), hex(last)));
            return {};
        }
        // Behind a snapshot that a leader sent, the log goes on without what led there.
        const bool skips = std::any_of(damaged_.begin(), damaged_.end(), [&](Zxid one) {
            return one > last && one < zxid && one.counter() != 0;
        });
        if (skips || !follows(last, zxid)) {
            const Sentence gap = describeGap(last, zxid);
            if (!begun) return Error{Errc::Missing, Core::tr("%1: %2", path, gap)};
            return Error{Errc::Corrupt, Core::tr("%1 at offset %2: %3", path, end - txn.size() - 13, gap)};
        }
        begun = true;
        last = zxid;
        return take(zxid, txn);
    });
}

Result<Zxid> DiskStore::lastLogged() {
    if (loss_) return Zxid(-1);
    if (!snapshotsRead_) {
        const auto snapshot = newestWhole([this](const NamedFile& file) -> Result<StoredSnapshot> {
            if (const auto whole = checkSnapshot(disk_, file.path); !whole) return whole.error();
            return StoredSnapshot{file.zxid, {}, {}, file.path};
        });
        if (!snapshot) return snapshot.error();
    }
    return std::max(wholeSnapshot_.value_or(Zxid(0)), lastRecord_.value_or(Zxid(0)));
}

Result<std::optional<std::int64_t>> DiskStore::currentEpoch() {
    const auto epoch = readEpoch(disk_, files_.currentEpochPath());
    if (!epoch || !*epoch || !lastRecord_ || lastRecord_->epoch() <= **epoch) return epoch;
    // A crash between the writing and the renaming of the epoch that the log already has.
    const auto next = readEpoch(disk_, files_.currentEpochPath() + ".tmp");
    if (!next || *next != lastRecord_->epoch()) return epoch;
    warnings_.push_back(
        Core::tr("recovered the current epoch from %1.tmp, which matches the last logged transaction",
                 files_.currentEpochPath()));
    if (auto done = setCurrentEpoch(**next); !done) return done.error();
    return *next;
}

Result<void> DiskStore::append(Zxid zxid, std::string_view txn) {
    if (broken_) return *broken_;
    if (lastRecord_ && zxid <= *lastRecord_)
        return Error{
            Errc::Corrupt,
            Core::tr("cannot log transaction %1: it is not newer than the last logged transaction, %2",
                     hex(zxid), hex(*lastRecord_))};

    // Recovery would otherwise take a gap in this write for damage to older records.
    const bool wasLong = pendingTimes_.exceedsOneWrite();
    if (txn.size() >= kTxnHeader) pendingTimes_.add(txn);
    if (pendingTimes_.exceedsOneWrite() && !wasLong) {
        if (auto done = fatal(mark_->open()); !done) return done;
        SyncMark mark = mark_->mark();
        mark.precedesLongWrite = true;
        if (auto done = fatal(mark_->writeDurably(mark)); !done) return done;
    }

    lastRecord_ = zxid;
    return fatal(log_.append(zxid, txn));
}

Result<DiskStore::Cut> DiskStore::cutAfter(const std::string& path, Zxid last) {
    Cut cut;
    const auto scan =
        scanLog(disk_, path, [&](Zxid zxid, std::string_view, std::uint64_t end) -> Result<void> {
            if (zxid > last) cut.more = true;
            if (cut.more) return {};
            cut.end = end;
            cut.last = zxid;
            cut.found = zxid == last;
            return {};
        });
    if (!scan) return scan.error();
    return cut;
}

Result<void> DiskStore::truncate(Zxid last) {
    if (auto done = sync(); !done) return done;
    abandonSnapshot();
    auto snapshots = files_.snapshots();
    if (!snapshots) return snapshots.error();
    auto logs = files_.logs();
    if (!logs) return logs.error();

    std::vector<NamedFile> newerSnapshots, newerLogs;
    for (; !snapshots->empty() && snapshots->back().zxid > last; snapshots->pop_back())
        newerSnapshots.push_back(snapshots->back());
    for (; !logs->empty() && logs->back().zxid > last; logs->pop_back())
        newerLogs.push_back(logs->back());
    Cut cut;
    if (!logs->empty()) {
        const auto found = cutAfter(logs->back().path, last);
        if (!found) return found.error();
        cut = *found;
    }
    const bool atSnapshot = !snapshots->empty() && snapshots->back().zxid == last;
    const std::optional<Zxid> earlierCut = std::exchange(refusedCut_, {});
    if ((!cut.found && !atSnapshot) || (snapshots->empty() && !newerSnapshots.empty())) {
        refusedCut_ = last;
        return Error{
            Errc::Missing,
            Core::tr(
                "cannot roll back to zxid %1: the transaction is not in %2, or no snapshot is old enough; %3",
                hex(last), files_.logDir(), damageRemedy())};
    }
    log_.close();
    snapshotsRead_ = false;
    if (auto done = fatal(mark_->lower(std::min(durable_, cut.last))); !done) return done;
    // A crash between any two steps must leave a prefix of the current history. The logs are shortened from
    // their end. The newest snapshot is moved last, because it may be a leader's snapshot that hides
    // discarded transactions in older files, or bridges a gap in the logs.
    for (const NamedFile& file : newerLogs)
        if (auto done = fatal(discardRecords(disk_, file.path, kLogHeader, warnings_)); !done) return done;
    if (cut.more)
        if (auto done = fatal(discardRecords(disk_, logs->back().path, cut.end, warnings_)); !done)
            return done;
    std::ranges::reverse(newerSnapshots);
    for (const NamedFile& file : newerSnapshots) {
        const auto kept = discardFile(disk_, file.path);
        if (!kept) return fatal(kept.error());
        warnings_.push_back(
            Core::tr("moved %1, which is ahead of the leader's history, to %2", file.path, *kept));
    }
    if (atSnapshot && earlierCut && *earlierCut < last)
        if (auto done = fatal(discardUncutHistory(*earlierCut, last)); !done) return done;

    LossEvidence evidence;
    evidence.marks = {files_.snapDir(), files_.logDir(), mark_->mark(), {}, false};
    return fatal(findLastRecord(evidence));
}

Result<void> DiskStore::beginSnapshot(Zxid zxid) {
    if (broken_) return *broken_;
    if (loss_)
        if (auto done = fatal(discardLostHistory(zxid)); !done) return done;

    snapshot_ = std::make_unique<SnapshotWriter>(disk_, files_.snapDir(), zxid, options_.compression);
    return snapshot_->begin();
}

Result<void> DiskStore::snapshotPiece(std::string_view bodyBytes) {
    if (broken_) return *broken_;
    if (!snapshot_) return Error{Errc::Missing, Core::tr("no snapshot is being written")};
    return snapshot_->piece(bodyBytes);
}

Result<void> DiskStore::finishSnapshot(std::optional<std::uint64_t> digest) {
    if (broken_) return *broken_;
    if (!snapshot_) return Error{Errc::Missing, Core::tr("no snapshot is being written")};
    const auto snapshot = std::move(snapshot_);
    auto done = snapshot->finish(digest, options_.serializeLastProcessedZxid);
    if (done) wholeSnapshot_ = std::max(wholeSnapshot_.value_or(snapshot->zxid()), snapshot->zxid());
    if (snapshot->hasReplacedAnother()) replacedSnapshot_ = snapshot->zxid().value;
    return done;
}

std::vector<Sentence> DiskStore::takeWarnings() {
    if (const std::int64_t zxid = replacedSnapshot_.exchange(-1); zxid >= 0)
        warnings_.push_back(Core::tr("a different snapshot with zxid %1 already existed; it is kept as "
                                     "discarded.snapshot.* in %2",
                                     hex(Zxid(zxid)), files_.snapDir()));
    return std::exchange(warnings_, {});
}

} // namespace

Result<std::unique_ptr<Store>> Store::open(Disk& disk, StoreOptions options) {
    auto store = std::make_unique<DiskStore>(disk, std::move(options));
    if (auto done = store->prepare(); !done) return done.error();
    return std::unique_ptr<Store>(std::move(store));
}

Result<void> Store::wipe(Disk& disk, StoreOptions options) {
    return StoreFiles(disk, options).wipe();
}

} // namespace zk::storage
