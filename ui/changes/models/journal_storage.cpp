// Stores the journal (the undo history) on disk: loads and saves changes, logs running operations, and
// recovers from a log that an earlier run left behind. The disk is accessed on the HistoryFolder's thread,
// except that the client's thread logs each write before it sends it.
#include "ui/changes/models/journal.h"

#include "plan/undo_record.h"
#include "subtrees/protection.h"
#include "subtrees/sequence_counter.h"
#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/known_folders.h"
#include "undo/history_copy.h"
#include "undo/recovery.h"
#include "undo/shared_log.h"

#include <QDateTime>

#include <algorithm>

namespace viv {

using zk::undo::OperationLog;

void Journal::storeIn(HistoryFolder& folder, const std::string& key) {
    if (folder_ == &folder && key_ == key) return;
    const std::string former = std::exchange(key_, key);
    folder_ = &folder;
    storedSinceMs_ = QDateTime::currentMSecsSinceEpoch();

    EncryptionKeys& keys = folder.keys();
    keys.forgetFailures();
    connect(&keys, &EncryptionKeys::added, this, &Journal::useNewKey, Qt::UniqueConnection);
    connect(&keys, &EncryptionKeys::failed, this, &Journal::reportMissingKeys, Qt::UniqueConnection);

    if (!former.empty())
        folder.post([from = folder.history(former), to = folder.history(key)] {
            (void)zk::undo::moveHistory(from, to); // The entries in memory are stored again in any case.
        });
    load(std::numeric_limits<std::int64_t>::max());
    for (Entry& entry : entries_)
        store(entry);
    KnownFolders::of(session_).reload();
    lookForInterruption();
}

// Adds the stored changes that were made until this time, unless they are listed already.
void Journal::load(std::int64_t latestMs) {
    const auto loaded = guarded(this, [this, key = key_, latestMs](std::vector<zk::undo::Change> changes) {
        std::erase_if(changes, [latestMs](const zk::undo::Change& each) { return each.atMs > latestMs; });
        if (key == key_) addLoaded(std::move(changes));
    });
    folder_->post([history = folder_->history(key_), loaded] { loaded(history.load()); });
}

void Journal::useNewKey() {
    if (!folder_) return;
    for (Entry& entry : entries_)
        if (entry.unsaved) store(entry);

    load(storedSinceMs_); // Later changes belong to other tabs.
    if (interruptedLog_) folder_->post([log = interruptedLog_] { log->encryptIfEarlier(); });
    lookForInterruption();
}

void Journal::reportMissingKeys() {
    if (!folder_) return;
    if (std::ranges::any_of(entries_, &Entry::unsaved)) reportChangesInMemory();
    const QString problem = folder_->keys().decryptionProblem();
    if (problem.isEmpty()) return;

    const auto counted = guarded(this, [this, problem](std::size_t count) {
        if (!folder_ || count == 0) return;
        Q_EMIT folder_->keys().missing(
            &session_,
            tr("%Ln stored records of changes or unsaved edits cannot be decrypted, because %1. They "
               "remain on disk. Unlock or restore the keychain, and try again.",
               nullptr, int(count))
                .arg(problem));
    });
    folder_->post(
        [history = folder_->history(key_), counted] { counted(zk::undo::countFilesWithoutKey(history)); });
}

void Journal::reportChangesInMemory() {
    if (!folder_ || folder_->keys().problem().isEmpty()) return;

    hasReportedChangesInMemory_ = true;
    Q_EMIT folder_->keys().missing(&session_,
                                   tr("Changes to secrets and protected values can be undone only until "
                                      "this connection is closed. They cannot be encrypted, because %1.")
                                       .arg(folder_->keys().problem()));
}

void Journal::stopStoring() {
    folder_.clear();
    key_.clear();
}

int Journal::onlyCopies() const {
    return int(std::ranges::count_if(entries_, [this](const Entry& entry) {
        if ((folder_ && !entry.unsaved) || !entry.before || entry.stage == Stage::Undone) return false;
        // The ACL of a Set may be unknown, and isAbsent() would then mistake it for a missing znode.
        return entry.kind == Kind::Set || !std::ranges::all_of(*entry.before, &Image::isAbsent);
    }));
}

void Journal::store(Entry& entry) {
    if (!folder_) return;
    const auto saved = guarded(this, [this, id = entry.id](const zk::Result<void>& result) {
        if (Entry* const stored = find(id)) stored->unsaved = !result;
        if (result) return;

        if (result.error().code != zk::undo::KeyErrc::Missing) return reportStorageError(result.error());
        if (!hasReportedChangesInMemory_) reportChangesInMemory();
    });
    folder_->post([history = folder_->history(key_), entry, saved] { saved(history.save(entry)); });
}

void Journal::reportStorageError(const zk::Error& error) {
    Q_EMIT storageFailed(tr("The undo history could not be saved, so changes can be undone only while this "
                            "connection is open. Cause: %1")
                             .arg(fromCore(error.sentence())));
}

void Journal::addLoaded(std::vector<zk::undo::Change> changes) {
    std::erase_if(changes, [this](const zk::undo::Change& each) { return findNamed(each.name) != nullptr; });
    if (changes.empty()) return;
    beginResetModel();
    for (zk::undo::Change& each : changes) {
        entries_.push_back(makeEntry(std::move(each)));
        entries_.back().loaded = true;
    }
    std::ranges::sort(entries_, std::ranges::greater(), &Entry::name);
    endResetModel();
    trim();
}

Operation Journal::stamped(Operation operation) const {
    operation.connection = session_.name().toStdString();
    operation.place = key_;
    operation.atMs = QDateTime::currentMSecsSinceEpoch();
    operation.sessionTimeoutMs = std::int32_t(session_.status().timeout.count());
    return operation;
}

Journal::Log Journal::beginOperation(Operation operation, std::shared_ptr<const zk::plan::Plan> plan,
                                     zk::plan::UndoRecord* record) {
    if (!folder_) return nullptr;

    auto log = std::make_shared<zk::undo::SharedLog>(
        folder_->history(key_), stamped(std::move(operation)), std::move(plan),
        guarded(this, [this](const zk::Error& error) { reportStorageError(error); }));
    folder_->post([log] { log->start(); });
    if (record != nullptr) record->beforeChange = [log](const Image& before) { log->announce(before); };
    return log;
}

void Journal::endOperation(const Log& log) {
    if (!log) return;
    if (folder_)
        folder_->post([log] { log->finish(); });
    else
        log->finish();
}

Journal::WriteLogger Journal::writeLogger() {
    if (!folder_) return [](Operation::Kind, const Image&, const Image&) { return Log(); };

    const auto failed = guarded(this, [this](const zk::Error& error) { reportStorageError(error); });
    return [history = folder_->history(key_), common = stamped({}),
            failed](Operation::Kind kind, const Image& before, Image wanted) {
        Operation operation = common;
        operation.kind = kind;
        operation.roots = {before.path};
        operation.origin.kind = zk::undo::Origin::Kind::Edit;

        auto log =
            std::make_shared<zk::undo::SharedLog>(history, operation, before, std::move(wanted), failed);
        log->announce(before);
        return log;
    };
}

void Journal::endWrite(const std::shared_ptr<SentWrite>& write) {
    if (sentWrites_.erase(write) > 0) endOperation(write->log);
}

std::vector<std::string> Journal::unconfirmedWrites() const {
    std::set<std::string> paths(session_.unknownWrites().begin(), session_.unknownWrites().end());
    for (const auto& write : sentWrites_)
        paths.insert(write->path);
    return {paths.begin(), paths.end()};
}

void Journal::lookForInterruption() {
    if (!folder_ || interruptedLog_) return;
    const auto found = guarded(this, [this](const std::shared_ptr<OperationLog>& log,
                                            const std::shared_ptr<const OperationLog::Contents>& contents) {
        if (interruptedLog_) return;
        interruptedLog_ = log;
        interruptedContents_ = contents;
        examineInterruption();
    });
    folder_->post([history = folder_->history(key_), found] {
        const std::shared_ptr<OperationLog> log = OperationLog::takeInterrupted(history);
        if (log) found(log, std::make_shared<const OperationLog::Contents>(log->read()));
    });
}

// Asks the server how far the interrupted operation got. The requests wait in the client until there is a
// connection. If the session expires, the check is repeated for the new session. While some znodes cannot be
// read, it is also repeated for each new identity.
void Journal::examineInterruption() {
    if (!interruptedLog_ || (interruption_ && interruption_->isFinal())) return;

    const Operation operation = interruptedLog_->operation();
    const bool wasAnnounced =
        !interruptedContents_->announced.empty() || interruptedContents_->omitted.states;
    if (operation.isOneRequest() && !wasAnnounced) return finishInterruptedLog();

    // Only a check that starts after the end of the sending session can show that a request was not applied.
    const bool senderHasEnded = senderExpiry_ && senderExpiry_->hasExpired();
    const auto examined =
        guarded(this, [this, operation, senderHasEnded](zk::Result<zk::undo::AppliedChange> done) {
            if (!interruptedLog_ || interruptedLog_->operation().atMs != operation.atMs) return;
            if (done) return addInterruption(std::move(*done), senderHasEnded);
            if (isInDoubt(done.error())) return examineInterruption();
            if (zk::client::is(done.error(), zk::jute::ErrorCode::SessionExpired)) return;
            Q_EMIT refused(oneAfterTheOther(
                {interruptionText(operation, session_.describe(rootsText(operation.roots))),
                 tr("The progress of the operation could not be checked. Reconnect to try again. Cause: %1")
                     .arg(fromCore(done.error().sentence()))}));
        });

    session_.use([operation, contents = interruptedContents_, examined](zk::client::Client& client) {
        zk::undo::findAppliedChange(client, operation, *contents, examined);
    });
}

void Journal::addInterruption(zk::undo::AppliedChange applied, bool senderHasEnded) {
    // A check that started before the user authenticated can end after a later one.
    if (interruption_ && (interruption_->isFinal() || interruption_->unknown < applied.unknown)) return;

    zk::undo::Change& done = applied.change;
    const Operation& operation = interruptedLog_->operation();
    Interruption found{operation, {interruptedContents_, &interruptedContents_->wanted}, done.count};
    found.unknown = applied.unknown;
    found.seen = interruptedContents_->seen;
    found.omitted = interruptedContents_->omitted;

    // The operating system keeps retransmitting a request after its socket has been closed. The server cannot
    // be asked whether a session exists, so this waits for twice the timeout: servers round the expiry up to
    // a tick, and a delayed ping can extend it.
    const auto timeout =
        std::max(std::chrono::milliseconds(operation.sessionTimeoutMs), session_.status().timeout);
    if (!senderExpiry_) senderExpiry_.emplace(2 * timeout);
    const bool isCheckableRequest = operation.isOneRequest() &&
                                    operation.kind != Operation::Kind::CreateSequential &&
                                    !found.omitted.any();
    found.mayStillArrive = isCheckableRequest && found.changed == 0 && !senderHasEnded;
    if (found.mayStillArrive) recheck_.start();

    const bool endsMove = operation.kind == Operation::Kind::DeleteSource && !operation.others.empty();
    if (endsMove) {
        done.movedTo = operation.others.front();
        if (operation.sameConnection) done.copy = nameOfCopyAt(operation.others);
    }

    if (done.before && done.kind == Kind::Delete) {
        const auto isRoot = [&](const Image& image) {
            return std::ranges::count(operation.roots, image.path) > 0;
        };
        found.complete = !found.plan->empty() ? done.count == found.plan->size()
                                              : std::size_t(std::ranges::count_if(*done.before, isRoot)) ==
                                                    operation.roots.size();
    } else if (operation.kind == Operation::Kind::Import || operation.kind == Operation::Kind::Copy) {
        // The log does not show whether the final ACLs have been set and the counters advanced.
        const auto isSequential = [](const Image& image) {
            return sequenceOf(image.path) >= 0 || image.stat.cversion > image.stat.numChildren;
        };
        found.complete = done.before && !found.omitted.plan && done.count == found.plan->size() &&
                         protectionOf(*found.plan).restricted == 0 &&
                         std::ranges::none_of(*found.plan, isSequential);
    }

    // The name depends only on the operation, so the change is added once, however often it is examined.
    done.atMs = operation.atMs;
    done.predatesEncryption = interruptedContents_->predatesEncryption;
    done.name =
        QStringLiteral("%1-recovered").arg(qlonglong(done.atMs), 15, 10, QLatin1Char('0')).toStdString();
    const std::string undone = done.count > 0 ? done.name : done.copy;
    if (done.count > 0) addRecovered(std::move(done));

    if (const Entry* entry = findNamed(undone)) found.change = entry->id;
    const bool isSourceIntact = found.changed + found.unknown == 0 && !found.omitted.states;
    if (endsMove && isSourceIntact && found.change != 0)
        setOrigin(found.change, {zk::undo::Origin::Kind::Copy, change(found.change)->origin.source});

    interruption_ = std::move(found);
    Q_EMIT interruptionChanged();
}

// If an earlier check has added the change, this adds the znodes that it could not read.
void Journal::addRecovered(zk::undo::Change done) {
    const std::string name = done.name;
    if (findNamed(name) == nullptr) {
        addLoaded({std::move(done)});
        if (const Entry* added = findNamed(name)) store(*find(added->id));
        return;
    }

    Entry& entry = *find(findNamed(name)->id);
    if (!entry.before) return;
    std::erase_if(*done.before, [&](const Image& image) {
        return std::ranges::binary_search(*entry.before, image.path, zk::tree::inTreeOrder, &Image::path);
    });
    if (done.before->empty()) return;

    entry.count += done.before->size();
    if (entry.stage == Stage::Undone)
        entry.stage = Stage::Partial;
    else
        done.before->insert(done.before->end(), entry.before->begin(), entry.before->end());
    sortParentsFirst(*done.before);

    keep(entry, std::move(done.before));
    store(entry);
    show(entry);
    trim();
}

void Journal::rollBack() {
    if (!interruption_) return;
    if (interruption_->change == 0) return resolveInterruption(interruption_->operation.atMs);
    undo(rowOf(interruption_->change));
}

void Journal::resolveInterruption(std::int64_t atMs) {
    if (!interruption_ || interruption_->operation.atMs != atMs) return;
    if (!interruption_->isFinal()) return examineInterruption();
    discardInterruption();
}

void Journal::discardInterruption() {
    if (interruption_ && !interruption_->mayStillArrive) finishInterruptedLog();
}

void Journal::finishInterruptedLog() {
    interruption_.reset();
    senderExpiry_.reset();
    interruptedContents_.reset();
    const auto finishLog = [log = std::exchange(interruptedLog_, nullptr)] { log->finish(); };
    if (folder_)
        folder_->post(finishLog);
    else
        finishLog();
    Q_EMIT interruptionChanged();
    lookForInterruption();
}

} // namespace viv
