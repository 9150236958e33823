// Checks the snapshots, finds the latest state that can be recovered, and compares its digests.
#include "inspect/check_run.h"

#include "base/checksum.h"
#include "inspect/check_defects.h"
#include "server/digest_trail.h"
#include "storage/snapshot_file.h"
#include "tree/txn_digest.h"

#include <algorithm>

namespace zk::inspect {
namespace {

constexpr std::string_view kSnapshotEnding{"\0\0\0\1/", 5};
constexpr std::size_t kSnapshotSealBytes = 8 + kSnapshotEnding.size(), kVerifiedAtOnce = 64 * 1024;
// The number of older snapshots that are loaded in search of one that is not fuzzy.
constexpr int kFuzzyFallbacks = 3;

struct SnapshotCondition {
    // Deleted means that a running server has purged the file since the directory was opened.
    enum class State { Intact, Truncated, Corrupt, Unreadable, Deleted };
    State state = State::Intact;
    Sentence problem = {};
};

// Verifies the last checksum, which covers the whole file. Unlike storage::checkSnapshot(), it reports
// progress and distinguishes a file that ends early from one whose contents have changed.
Result<SnapshotCondition> verifySnapshotFile(const CheckRun& run, const DataFile& snapshot) {
    using enum SnapshotCondition::State;
    const std::string shown = fileNameIn(snapshot.path);
    const auto file = run.disk->openToRead(snapshot.path);
    if (!file)
        return SnapshotCondition{file.error().code == storage::Errc::Missing ? Deleted : Unreadable,
                                 file.error().sentence()};
    const auto decompressor = storage::decompressorFor(storage::compressionOf(snapshot.path), shown);
    if (!decompressor) return SnapshotCondition{Unreadable, decompressor.error().sentence()};

    const Sentence stage = Core::tr("Checking %1", shown);
    std::string unsummed;
    std::uint32_t sum = 1;
    for (std::uint64_t offset = 0;;) {
        if (run.progress && !run.progress({stage, offset, snapshot.bytes})) return cancelled();
        const auto piece = (*file)->read(offset, kVerifiedAtOnce);
        if (!piece) return SnapshotCondition{Unreadable, piece.error().sentence()};
        if (piece->empty()) break;
        offset += piece->size();

        if (!*decompressor)
            unsummed += *piece;
        else if (const auto added = (*decompressor)->add(*piece, unsummed); !added)
            return SnapshotCondition{Corrupt, added.error().sentence()};

        const std::size_t count = unsummed.size() - std::min(unsummed.size(), kSnapshotSealBytes);
        sum = adler32(std::string_view(unsummed).substr(0, count), sum);
        unsummed.erase(0, count);
    }

    const bool isComplete = unsummed.size() >= kSnapshotSealBytes && unsummed.ends_with(kSnapshotEnding) &&
                            (!*decompressor || (*decompressor)->finish());
    if (!isComplete) return SnapshotCondition{Truncated, Core::tr("%1 is incomplete.", shown)};
    if (loadBigEndian<std::uint64_t>(unsummed.data()) != sum)
        return SnapshotCondition{Corrupt, Core::tr("The checksum of %1 does not match its contents.", shown)};
    return SnapshotCondition{};
}

class CheckedSnapshotTaker : public storage::SnapshotTaker {
  public:
    CheckedSnapshotTaker(const DataFile& file, const OnProgress& progress)
        : progress_(progress),
          now_{Core::tr("Loading %1", fileNameIn(file.path)), 0,
               storage::compressionOf(file.path) == storage::Compression::None ? file.bytes : 0} {}
    void begin() override {}
    Result<std::size_t> take(std::string_view bytes) override {
        wasCancelled = progress_ && !progress_(now_);
        if (wasCancelled) return cancelled();
        now_.done += bytes.size();
        return loader.feed(bytes);
    }

    tree::Loader loader{tree::TreeOptions{true}};
    bool wasCancelled = false;

  private:
    const OnProgress& progress_;
    Progress now_;
};

// What a walk through a tree finds.
struct TreeSurvey {
    Zxid newestChange;
    std::string deepest;                                          // The path with the most levels.
    std::vector<std::pair<std::string, std::size_t>> largeValues; // Those above jute.maxbuffer, with sizes.
};

Result<TreeSurvey> surveyCheckedTree(const CheckRun& run, const tree::DataTree& tree) {
    const Sentence stage = Core::tr("Checking the znodes");
    TreeSurvey survey;
    std::size_t visited = 0;
    std::ptrdiff_t mostLevels = 0;
    for (std::vector<std::string> pending{"/"}; !pending.empty();) {
        if (visited++ % 16384 == 0 && run.progress && !run.progress({stage, visited, tree.znodeCount()}))
            return cancelled();

        const std::string path = std::move(pending.back());
        pending.pop_back();
        const tree::Znode* const znode = tree.find(path);
        if (znode == nullptr) continue;

        const tree::StatPersisted stat = znode->persisted();
        if (!tree::isReserved(path))
            survey.newestChange = std::max({survey.newestChange, stat.czxid, stat.mzxid, stat.pzxid});
        if (const std::size_t bytes = znode->data().value_or("").size(); bytes > run.report.options.maxBuffer)
            survey.largeValues.emplace_back(path, bytes);
        if (const auto levels = znode->childCount() == 0 ? std::ranges::count(path, '/') : 0;
            levels > mostLevels) {
            mostLevels = levels;
            survey.deepest = path;
        }

        for (const std::string_view child : znode->children())
            pending.push_back(tree::join(path, child));
    }

    std::ranges::sort(survey.largeValues);
    return survey;
}

// A snapshot that could be loaded.
struct SnapshotCandidate {
    std::size_t index = 0; // The index in Files::snapshots.
    CheckedSnapshot loaded = {};
    Zxid fuzzyUntil = {};         // It may contain changes up to this zxid.
    std::size_t largestValue = 0; // In bytes. It is 0 if no value exceeds jute.maxbuffer.
};

class SnapshotChecker {
  public:
    explicit SnapshotChecker(CheckRun& run)
        : run_(run), directory_(run.directory), files_(directory_.files().snapshots) {}
    Result<void> run();

  private:
    using Candidate = SnapshotCandidate;

    // Loads the newest intact snapshot that is older than the one at index `before`.
    Result<std::optional<Candidate>> loadBefore(std::size_t before);
    // Returns the last zxid that can be reached from a snapshot with this zxid.
    Zxid reachOf(Zxid snapshot) const;
    Result<std::optional<Candidate>> replaceFuzzy(Candidate fuzzy, Recoverable& state);
    // Takes the tree out of `candidate`, and releases it before it returns.
    Result<void> recoverFrom(std::optional<Candidate>& candidate);
    // Returns the zxid from which the tree differs from the recorded digests, if there is one.
    Result<std::optional<Zxid>> replay(CheckedSnapshot& loaded, Zxid fuzzyUntil, Recoverable& state,
                                       DefectFinder& defects);
    void reportMismatch(const server::DigestTrail& digests, Zxid zxid, Recoverable& state);
    // Shortens `state`, so that it ends before the transaction `mismatch`.
    Result<void> endBefore(Zxid mismatch, Recoverable& state);
    void reportLargeValues(const tree::DataTree& tree, const TreeSurvey& survey, Recoverable& state);
    Result<void> chooseForApache(std::size_t newest, std::size_t largestValue);
    void reportDamage(std::size_t index);
    void reportNoSnapshot();

    CheckRun& run_;
    const DataDirectory& directory_;
    const std::vector<DataFile>& files_;
    std::vector<SnapshotCondition> conditions_;
};

Result<std::optional<SnapshotCandidate>> SnapshotChecker::loadBefore(std::size_t before) {
    for (std::size_t index = before; index-- > 0;) {
        if (conditions_[index].state != SnapshotCondition::State::Intact) continue;

        auto loaded = loadCheckedSnapshot(files_[index], run_.progress);
        if (!loaded && isCancelled(loaded.error())) return loaded.error();
        if (!loaded) {
            conditions_[index] = {SnapshotCondition::State::Corrupt, loaded.error().sentence()};
            continue;
        }

        const auto survey = surveyCheckedTree(run_, *loaded->tree);
        if (!survey) return survey.error();

        Candidate candidate{index, std::move(*loaded)};
        candidate.fuzzyUntil =
            std::max({files_[index].zxid, candidate.loaded.digestZxid, survey->newestChange});
        for (const auto& [path, bytes] : survey->largeValues)
            candidate.largestValue = std::max(candidate.largestValue, bytes);
        return std::optional(std::move(candidate));
    }
    return std::optional<Candidate>();
}

Zxid SnapshotChecker::reachOf(Zxid snapshot) const {
    const Position end = run_.endOfHistory(snapshot);
    return end == 0 ? snapshot : std::max(snapshot, directory_.zxidAt(end - 1));
}

Result<std::optional<Zxid>> SnapshotChecker::replay(CheckedSnapshot& loaded, Zxid fuzzyUntil,
                                                    Recoverable& state, DefectFinder& defects) {
    tree::DataTree& tree = *loaded.tree;
    server::DigestTrail digests(tree.lastZxid());
    const auto record = [&](bool matches) {
        ++run_.report.digestsCompared;
        digests.record(tree.lastZxid(), matches);
    };

    if (loaded.digest && loaded.digestZxid == fuzzyUntil && fuzzyUntil == tree.lastZxid())
        record(*loaded.digest == tree.digest());

    // A snapshot does not store the zxid in its name. If no transaction follows it, the last one that it
    // contains verifies that name.
    const bool endsAtSnapshot =
        state.first > 0 && state.first == state.end && directory_.zxidAt(state.first - 1) == tree.lastZxid();
    const Position first = endsAtSnapshot ? state.first - 1 : state.first;
    const auto apply = [&](Position position, const jute::Txn& txn) {
        if (position >= state.first) {
            defects.checkTransaction(position, txn);
            tree.apply(txn, false);
        }
        const auto matches = tree::matchesDigest(txn, tree.digest());
        if (matches && txn.header.zxid >= fuzzyUntil) record(*matches);
        return true;
    };
    if (const auto done = directory_.scan(first, state.end, apply, run_.progress); !done) return done.error();

    if (const auto mismatch = digests.mismatch()) reportMismatch(digests, *mismatch, state);
    return digests.mismatch();
}

void SnapshotChecker::reportMismatch(const server::DigestTrail& digests, Zxid zxid, Recoverable& state) {
    const Sentence problem = Core::tr(
        "The digest of the tree does not match the one recorded at zxid %1. The difference may be older.",
        hex(zxid));
    state.doubts.push_back(problem);
    if (!state.snapshot) return;

    const Sentence cause = Core::tr("Transactions are missing, or this member has diverged.");
    const Sentence comparison = Core::tr("Compare this directory with those of the other members.");
    Finding finding{.kind = Finding::Kind::Digest,
                    .file = state.snapshot->path,
                    .zxid = zxid,
                    .problem = Core::tr("%1 %2", problem, cause),
                    .remedy = Core::tr("%1 %2", comparison, recoverFromOtherMembers({}))};
    if (const auto position = loggedPosition(directory_, zxid)) {
        finding.file = directory_.files().logs[directory_.placeOf(*position).log].path;
        finding.offset = directory_.placeOf(*position).offset;
    }

    const bool lostLog = digests.showsLostLog(*run_.disk, directory_.files().logDirectory);
    run_.add(std::move(finding), {lostLog ? kVivariumServers : 0, kAllServers});
}

Result<void> SnapshotChecker::endBefore(Zxid mismatch, Recoverable& state) {
    auto loaded = loadCheckedSnapshot(state.snapshot, run_.progress);
    if (!loaded) return loaded.error();

    tree::DataTree& tree = *loaded->tree;
    const auto apply = [&tree](Position, const jute::Txn& txn) {
        tree.apply(txn, false);
        return true;
    };
    state.end = std::max(state.first, directory_.countUpTo(Zxid(mismatch.value - 1)));
    if (const auto done = directory_.scan(state.first, state.end, apply, run_.progress); !done) return done;

    const auto survey = surveyCheckedTree(run_, tree);
    if (!survey) return survey.error();
    state.zxid = tree.lastZxid();
    state.znodes = tree.znodeCount() - 1;
    state.oversized.clear();
    for (const auto& [path, bytes] : survey->largeValues)
        if (bytes > run_.apacheLimit()) state.oversized.push_back(path);
    return {};
}

void SnapshotChecker::reportLargeValues(const tree::DataTree& tree, const TreeSurvey& survey,
                                        Recoverable& state) {
    for (const auto& [path, bytes] : survey.largeValues) {
        if (bytes > run_.apacheLimit()) state.oversized.push_back(path);

        const tree::Znode* const znode = tree.find(path);
        Finding finding{
            .severity = Finding::Severity::Warning,
            .kind = Finding::Kind::Oversized,
            .file = state.snapshot ? state.snapshot->path : std::string(),
            .zxid = znode->persisted().mzxid,
            .problem = Core::tr("The value of %1 has %2 bytes, which exceeds jute.maxbuffer (%3).", path,
                                bytes, run_.report.options.maxBuffer),
            .consequence = Core::tr("A client with the same limit is disconnected when it reads the value."),
            .remedy = Core::tr("Make the value smaller, or raise jute.maxbuffer on every server and client "
                               "(in zoo.cfg for Vivarium, and with the JVM option -Djute.maxbuffer for "
                               "Apache ZooKeeper and Java clients). "
                               "If it is already higher, run the check with that limit.")};

        if (const Position count = directory_.countUpTo(znode->persisted().mzxid); count > state.first) {
            finding.file = directory_.files().logs[directory_.placeOf(count - 1).log].path;
            finding.offset = directory_.placeOf(count - 1).offset;
        }
        run_.add(std::move(finding));
    }
}

// Handles a history that ends before the last change in the newest snapshot. Returns an older snapshot from
// which the logs lead to the exact tree, or else the newest one again.
Result<std::optional<SnapshotCandidate>> SnapshotChecker::replaceFuzzy(Candidate fuzzy, Recoverable& state) {
    const DataFile& file = files_[fuzzy.index];
    const Sentence problem =
        Core::tr("%1 contains some changes up to zxid %2, but the logs continue it only up to zxid %3.",
                 fileNameIn(file.path), hex(fuzzy.fuzzyUntil), hex(state.zxid));

    // If the logs reach that change, no later log is missing. Damage or a gap has ended the history, and has
    // its own finding.
    if (!logsReach(directory_, fuzzy.fuzzyUntil)) {
        run_.add({.kind = Finding::Kind::FuzzySnapshot,
                  .file = file.path,
                  .zxid = state.zxid,
                  .problem = problem,
                  .consequence =
                      Core::tr("The tree mixes earlier and later states until a leader sends the "
                               "remaining transactions. This is normal for a running or killed member."),
                  .remedy = Core::tr("If this is a backup, add the logs that follow the snapshot.")});
        if (!directory_.files().logs.empty()) run_.report.verdict.omit(logsEndingBefore(fuzzy.fuzzyUntil));
    }

    const Position covered = directory_.countUpTo(file.zxid);
    if (covered == 0 || directory_.zxidAt(covered - 1) != file.zxid) {
        state.doubts.push_back(problem);
        return std::optional(std::move(fuzzy));
    }

    fuzzy.loaded = {};
    std::size_t index = fuzzy.index;
    for (int tries = 0; tries < kFuzzyFallbacks; ++tries) {
        auto older = loadBefore(index);
        if (!older) return older;
        if (!*older || reachOf(files_[(*older).value().index].zxid) != state.zxid) break;
        if ((*older).value().fuzzyUntil <= state.zxid) return older;
        index = (*older).value().index;
    }

    state.doubts.push_back(problem);
    return loadBefore(fuzzy.index + 1);
}

Result<void> SnapshotChecker::recoverFrom(std::optional<Candidate>& candidate) {
    Recoverable state;
    const Zxid newest = run_.vivarium.snapshot.value_or(Zxid());
    state.zxid = reachOf(newest);
    state.end = run_.endOfHistory(newest);
    if (!candidate && state.end == 0) return {};

    if (candidate && candidate->fuzzyUntil > state.zxid) {
        auto replaced = replaceFuzzy(std::move(*candidate), state);
        if (!replaced) return replaced.error();
        if (!*replaced) return {};
        candidate = std::move(*replaced);
    }

    if (candidate) state.snapshot = files_[candidate->index];
    CheckedSnapshot loaded =
        candidate ? std::move(candidate->loaded) : std::move(*loadCheckedSnapshot(std::nullopt, {}));
    state.first = directory_.countUpTo(loaded.tree->lastZxid());

    DefectFinder defects(run_, *loaded.tree, state);
    defects.checkSnapshot();
    const auto mismatch = replay(loaded, candidate ? candidate->fuzzyUntil : Zxid(), state, defects);
    if (!mismatch) return mismatch.error();

    if (!candidate && !state.doubts.empty()) return {}; // The logs do not start at an empty tree.
    if (!candidate && run_.report.digestsCompared == 0 && directory_.zxidAt(0).epoch() > 1)
        state.doubts.push_back(Core::tr("There is no snapshot, and the logs start in epoch %1. Any changes "
                                        "of earlier epochs are missing.",
                                        directory_.zxidAt(0).epoch()));

    const auto survey = surveyCheckedTree(run_, *loaded.tree);
    if (!survey) return survey.error();
    reportLargeValues(*loaded.tree, *survey, state);
    defects.checkResult(survey->deepest);

    state.znodes = loaded.tree->znodeCount() - 1; // The root is counted twice.
    if (const std::optional<Zxid> zxid = *mismatch) {
        loaded.tree.reset();
        if (const auto done = endBefore(*zxid, state); !done) return done;
    }
    run_.report.recoverable = std::move(state);
    return {};
}

// Apache ZooKeeper treats a snapshot with an oversized value as damaged, and tries the next older one.
Result<void> SnapshotChecker::chooseForApache(std::size_t newest, std::size_t largestValue) {
    run_.apache = run_.vivarium;
    if (largestValue <= run_.apache34Limit()) return {};

    const bool affectsAll = largestValue > run_.apacheLimit();
    const std::uint64_t limit = affectsAll ? run_.apacheLimit() : run_.apache34Limit();
    const ServerSet servers = affectsAll ? kApacheServers : kApache34;

    LoadedRange loaded;
    for (std::size_t index = newest; !loaded.snapshot;) {
        const auto older = loadBefore(index);
        if (!older) return older.error();
        if (!*older) break;
        index = (*older)->index;
        if ((*older)->largestValue <= limit) loaded = {files_[index].zxid, files_[index].zxid};
    }
    if (affectsAll) run_.apache = loaded;

    StartupEffect effect;
    if (!loaded.snapshot)
        effect.stops = servers;
    else if (reachOf(*loaded.snapshot) < files_[newest].zxid)
        effect.incomplete = servers;

    run_.add({.severity = Finding::Severity::Warning,
              .kind = Finding::Kind::Oversized,
              .file = files_[newest].path,
              .problem = Core::tr("%1 contains a value of %2 bytes. With jute.maxbuffer=%3, Apache ZooKeeper "
                                  "reads at most %4 bytes.",
                                  fileNameIn(files_[newest].path), largestValue,
                                  run_.report.options.maxBuffer, limit),
              .consequence = Core::tr("Apache ZooKeeper skips this snapshot and loads an older one."),
              .remedy = raiseMaxBuffer(run_, largestValue),
              .apacheError = "Not able to find valid snapshots"},
             effect);
    return {};
}

void SnapshotChecker::reportDamage(std::size_t index) {
    using enum SnapshotCondition::State;
    const SnapshotCondition& condition = conditions_[index];
    if (condition.state == Intact || condition.state == Deleted) return;

    const DataFile& file = files_[index];
    Finding finding{
        .severity = Finding::Severity::Warning,
        .kind = condition.state == Unreadable ? Finding::Kind::Unreadable : Finding::Kind::Snapshot,
        .file = file.path,
        .problem = condition.problem,
        .consequence = Core::tr("Servers cannot use this snapshot, and load another one if there "
                                "is one."),
        .remedy =
            Core::tr("Move the file out of the directory before you start the server, and check the disk.")};
    if (condition.state == Truncated) finding.offset = file.bytes;

    const Zxid base = run_.vivarium.snapshot.value_or(Zxid());
    const Zxid logged = directory_.size() > 0 ? directory_.zxidAt(directory_.size() - 1) : Zxid();
    StartupEffect effect;
    if (file.zxid > std::max(base, logged)) {
        // The snapshot of an epoch's start contains nothing new, unless a leader has sent it.
        effect = file.zxid.counter() == 0 ? StartupEffect{kVivariumServers & kMemberServers}
                                          : StartupEffect{kVivariumServers, kAllServers};
        finding.problem = Core::tr("%1 %2", condition.problem,
                                   Core::tr("The logs end before its zxid, so they cannot replace it."));
        finding.remedy = resynchroniseOrRepair();
    } else if (condition.state == Truncated && run_.vivarium.snapshot) {
        finding.severity = Finding::Severity::Note;
        finding.consequence = Core::tr("This is normal if the server is writing the snapshot, or was killed "
                                       "while doing so. Servers use another snapshot.");
        finding.remedy = {};
    }

    // Apache ZooKeeper 3.8.0 and 3.9.3 can lose znodes if they read a corrupt snapshot before an intact one.
    if (condition.state == Corrupt && run_.apache.snapshot && file.zxid >= run_.apache.snapshot) {
        effect.incomplete |= kApacheServers;
        finding.problem =
            Core::tr("%1 %2", finding.problem,
                     Core::tr("Apache ZooKeeper can lose znodes if it tries to load this file."));
    }

    if (condition.state == Unreadable)
        finding.remedy = Core::tr("Check the file's permissions and the disk, and run the check again.");
    run_.add(std::move(finding), effect);
}

void SnapshotChecker::reportNoSnapshot() {
    if (files_.empty() && directory_.files().logs.empty()) return; // checkLogs() reports the loss.

    // Apache ZooKeeper ignores a snapshot that does not look complete, as if it did not exist.
    bool tried = false;
    for (std::size_t index = 0; index < files_.size(); ++index) {
        const auto whole = storage::looksWhole(*run_.disk, files_[index].path);
        const bool corruptAndUncompressed =
            conditions_[index].state == SnapshotCondition::State::Corrupt &&
            storage::compressionOf(files_[index].path) == storage::Compression::None;
        tried = tried || (whole && *whole) || corruptAndUncompressed;
    }

    StartupEffect effect;
    if (tried || !directory_.files().logs.empty()) effect.stops |= kApacheServers;
    if (!tried && run_.predicts34) { // That release replays the logs on an empty tree.
        effect.stops &= ~kApache34;
        if (!run_.report.recoverable || !run_.report.recoverable->doubts.empty())
            effect.incomplete = kApache34;
    }
    if (directory_.size() > 0) effect.stops |= kVivariumServers;

    Sentence remedy = recoverFromOtherMembers(
        Core::tr("Restore a snapshot from a backup only if no server has complete data."));
    if (run_.report.recoverable)
        remedy = Core::tr("The logs start at an empty tree, as is usual for ZooKeeper 3.4. Start the server "
                          "once with snapshot.trust.empty=true, or repair the directory into a copy.");

    run_.add({.severity = Finding::Severity::Error,
              .kind = Finding::Kind::NoSnapshot,
              .file = directory_.files().snapshotDirectory,
              .problem = files_.empty() ? Core::tr("There are transaction logs, but no snapshot.")
                                        : Core::tr("None of the snapshots is intact."),
              .consequence = Core::tr("A server that starts on these files has an empty tree."),
              .remedy = remedy,
              .apacheError = tried ? "Not able to find valid snapshots" : "No snapshot found"},
             effect);
}

Result<void> SnapshotChecker::run() {
    for (const DataFile& file : files_) {
        auto condition = verifySnapshotFile(run_, file);
        if (!condition) return condition.error();
        conditions_.push_back(std::move(*condition));
    }
    auto found = loadBefore(files_.size());
    if (!found) return found.error();
    std::optional<Candidate>& newest = *found;
    const std::size_t index = newest ? newest->index : 0, largestValue = newest ? newest->largestValue : 0;
    if (newest) run_.vivarium = {files_[index].zxid, files_[index].zxid};
    for (std::size_t later = newest ? index + 1 : 0; later < files_.size(); ++later)
        run_.damagedSnapshots.push_back(files_[later].zxid);

    if (const auto done = recoverFrom(newest); !done) return done;
    if (const auto done = chooseForApache(index, largestValue); !done) return done;
    if (!run_.vivarium.snapshot && !directory_.files().singleFile) reportNoSnapshot();
    for (std::size_t each = files_.size(); each-- > 0;)
        reportDamage(each);
    return {};
}

} // namespace

Result<CheckedSnapshot> loadCheckedSnapshot(const std::optional<DataFile>& file, const OnProgress& progress) {
    if (!file) return CheckedSnapshot{std::make_unique<tree::DataTree>(tree::TreeOptions{true})};
    CheckedSnapshotTaker taker(*file, progress);
    const auto stored = storage::readSnapshot(*storage::systemDisk(), file->path, file->zxid, taker);
    if (taker.wasCancelled) return cancelled();
    if (!stored) return stored.error();
    return CheckedSnapshot{taker.loader.finish(file->zxid), stored->digest, stored->digestZxid};
}

Result<void> checkSnapshots(CheckRun& run) {
    return SnapshotChecker(run).run();
}

} // namespace zk::inspect
