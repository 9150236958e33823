// Loads and saves the journal's changes, and logs running operations. The disk is accessed on the
// HistoryFolder's thread, except that the client's thread logs each write before it sends it.
#include "ui/changes/models/journal.h"

#include "plan/undo_record.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/known_folders.h"
#include "undo/history_copy.h"
#include "undo/shared_log.h"

#include <QDateTime>

#include <algorithm>

namespace viv {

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
    for (const Entry& entry : changes_.entries())
        store(entry);
    KnownFolders::of(session_).reload();
    lookForInterruption();
}

// Adds the stored changes that were made until this time, unless they are listed already.
void Journal::load(std::int64_t latestMs) {
    const auto loaded = guarded(this, [this, key = key_, latestMs](std::vector<Change> changes) {
        std::erase_if(changes, [latestMs](const Change& each) { return each.atMs > latestMs; });
        if (key == key_) addLoaded(std::move(changes));
    });
    folder_->post([history = folder_->history(key_), loaded] { loaded(history.load()); });
}

void Journal::useNewKey() {
    if (!folder_) return;
    for (const Entry& entry : changes_.entries())
        if (entry.unsaved) store(entry);

    load(storedSinceMs_); // Later changes belong to other tabs.
    if (interruptedLog_) folder_->post([log = interruptedLog_] { log->encryptIfEarlier(); });
    lookForInterruption();
}

void Journal::reportMissingKeys() {
    if (!folder_) return;
    if (std::ranges::any_of(changes_.entries(), &Entry::unsaved)) reportChangesInMemory();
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
    return int(std::ranges::count_if(changes_.entries(), [this](const Entry& entry) {
        const bool isStored = folder_ && !entry.unsaved;
        return !isStored && entry.stage != Stage::Undone && entry.hasPreviousStates();
    }));
}

void Journal::store(const Entry& entry) {
    if (!folder_) return;
    const auto saved = guarded(this, [this, id = entry.id](const zk::Result<void>& result) {
        if (Entry* const stored = changes_.find(id)) stored->unsaved = !result;
        if (result) return;

        if (result.error().code != zk::undo::KeyErrc::Missing) return reportStorageError(result.error());
        if (!hasReportedChangesInMemory_) reportChangesInMemory();
    });
    folder_->post(
        [history = folder_->history(key_), change = Change(entry), saved] { saved(history.save(change)); });
}

void Journal::reportStorageError(const zk::Error& error) {
    Q_EMIT storageFailed(tr("The undo history could not be saved, so changes can be undone only while this "
                            "connection is open. Cause: %1")
                             .arg(fromCore(error.sentence())));
}

void Journal::addLoaded(std::vector<Change> changes) {
    std::erase_if(changes, [this](const Change& each) { return changes_.findNamed(each.name) != nullptr; });
    if (changes.empty()) return;
    beginResetModel();
    changes_.addLoaded(std::move(changes));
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

    operation.continuedAtMs =
        continuesInterruption(operation) ? interruption_.value().operation.firstAtMs() : 0;
    auto log = std::make_shared<zk::undo::SharedLog>(
        folder_->history(key_), stamped(std::move(operation)), std::move(plan),
        guarded(this, [this](const zk::Error& error) { reportStorageError(error); }));
    folder_->post([log] { log->start(); });
    if (record != nullptr)
        record->beforeChange = [log](const zk::plan::Attempt& attempt) { log->announce(attempt); };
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
    if (!folder_) return [](const auto&...) { return Log(); };

    const auto failed = guarded(this, [this](const zk::Error& error) { reportStorageError(error); });
    return [history = folder_->history(key_), common = stamped({}), failed](const Operation& write,
                                                                            const auto& records) {
        Operation operation = common;
        operation.origin = write.origin;
        operation.roots = write.roots;
        operation.isOneRequest = true;
        operation.isSequential = write.isSequential;

        auto log = std::make_shared<zk::undo::SharedLog>(history, operation, nullptr, failed);
        for (const zk::undo::LogRecord& record : records)
            log->announce(record);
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

} // namespace viv
