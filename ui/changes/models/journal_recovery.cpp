// Finds the logs that interrupted operations have left, and adds what those operations did to the journal.
#include "ui/changes/models/journal.h"

#include "ui/bridge/text.h"
#include "undo/recovery.h"
#include "undo/reversal.h"

#include <algorithm>

namespace viv {

using zk::undo::OperationLog;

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
    const OperationLog::Contents& log = *interruptedContents_;
    const bool wasAnnounced = !log.attempts.empty() || log.quota || log.omitted.attempts;
    if (operation.isOneRequest && !wasAnnounced) return finishInterruptedLog();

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
        zk::undo::findAppliedChange(client, operation, contents, examined);
    });
}

// Returns the name of the newest change that can be the copy of a move to these roots, or an empty string.
static std::string nameOfCopyAt(const zk::undo::ChangeList& changes, const std::vector<std::string>& roots) {
    const auto copy = std::ranges::find_if(changes.entries(), [&roots](const Journal::Change& each) {
        const bool isCopy = each.origin.kind == Journal::Kind::Copy || zk::undo::isMovedCopy(each) ||
                            each.origin.kind == Journal::Kind::Write;
        return isCopy && each.stage == Journal::Change::Stage::Done && each.roots == roots;
    });
    return copy == changes.entries().end() ? std::string() : copy->name;
}

// Returns true if a later attempt has begun to delete the source of a move that was interrupted while
// copying.
static bool hasRemovedSource(const zk::undo::ChangeList& changes, const Operation& copy) {
    if (!copy.isMove() || copy.deletes()) return false;

    return std::ranges::any_of(changes.entries(), [&copy](const Journal::Change& each) {
        return each.movedTo == copy.roots.front() && each.atMs >= copy.atMs &&
               each.stage != Journal::Change::Stage::Undone;
    });
}

void Journal::addInterruption(zk::undo::AppliedChange applied, bool senderHasEnded) {
    // A check that started before the user authenticated can end after a later one.
    if (interruption_ && (interruption_->isFinal() || interruption_->unknown < applied.unknown)) return;

    Change& done = applied.change;
    const Operation& operation = interruptedLog_->operation();
    const OperationLog::Omissions omitted = interruptedContents_->omitted;
    Interruption found{operation, interruptedContents_, done.count, applied.unknown, done.unknown};

    // The operating system keeps retransmitting a request after its socket has been closed. The server cannot
    // be asked whether a session exists, so this waits for twice the timeout: servers round the expiry up to
    // a tick, and a delayed ping can extend it.
    const auto timeout =
        std::max(std::chrono::milliseconds(operation.sessionTimeoutMs), session_.status().timeout);
    if (!senderExpiry_) senderExpiry_.emplace(2 * timeout);
    const bool isCheckableRequest = operation.isOneRequest && !operation.isSequential && !omitted.any();
    found.mayStillArrive = isCheckableRequest && found.changed == 0 && !senderHasEnded;
    if (found.mayStillArrive) recheck_.start();

    const bool endsMove = operation.deletes() && operation.isMove();
    if (endsMove && operation.sameConnection) done.copy = nameOfCopyAt(changes_, operation.others);

    if (const Entry* const copy = changes_.findNamed(done.copy)) found.change = copy->id;
    if (const Entry* const all = addRecovered(std::move(done))) {
        found.change = all->id;
        found.changed = std::max(found.changed, all->count);
        found.complete = all->steps && isCompleteDeletion(operation, *found.log, *all->steps);
    }

    const bool isSourceIntact = found.changed + found.unknown == 0 && !omitted.attempts;
    if (endsMove && isSourceIntact && found.change != 0)
        setOrigin(found.change, {Kind::Copy, change(found.change)->origin.source});

    // The copies may then be the only ones, so they must not be rolled back by themselves.
    const bool isOutdated = hasRemovedSource(changes_, operation);
    if (isOutdated && found.change != 0) setOrigin(found.change, {Kind::Move, operation.origin.source});

    // The log of the first attempt describes the whole operation, and is examined after the later ones.
    const bool needsNoDecision = isOutdated || operation.continuedAtMs != 0;
    if (needsNoDecision && found.isFinal() && !omitted.any()) return finishInterruptedLog();

    interruption_ = std::move(found);
    Q_EMIT interruptionChanged();
}

// Returns the change of all checks and attempts so far, or null if they have changed nothing.
const Journal::Entry* Journal::addRecovered(Change done) {
    const std::string name = done.name;
    if (Entry* const entry = changes_.findNamed(name)) {
        if (done.steps && changes_.addSteps(*entry, *done.steps)) update(entry->id);
        trim();
    } else if (done.count > 0) {
        addLoaded({std::move(done)});
        if (const Entry* const added = changes_.findNamed(name)) store(*added);
    }
    return changes_.findNamed(name);
}

bool Journal::continuesInterruption(const Operation& operation) const {
    return interruption_ && zk::undo::continues(operation, interruption_->operation);
}

void Journal::addResult(const Operation& operation, Change change) {
    if (!interruption_ || !continuesInterruption(operation)) return add(std::move(change));

    change.atMs = interruption_->operation.firstAtMs();
    change.name = zk::undo::recoveredName(change.atMs);
    const Entry* const earlier = changes_.findNamed(change.name);
    if (!change.steps || (earlier != nullptr && !earlier->steps)) return add(std::move(change));

    const Entry* const all = addRecovered(std::move(change));
    if (all == nullptr) return;

    interruption_.value().change = all->id;
    interruption_.value().changed = all->count;
    Q_EMIT entered(summaryText(*all));
    Q_EMIT interruptionChanged();
}

int Journal::interruptedCopyTo(const std::vector<std::string>& roots) const {
    if (!interruption_ || !interruption_->operation.isMove()) return 0;

    const Change* const copy = change(interruption_->change);
    return copy != nullptr && copy->origin.kind == Kind::Copy && copy->roots == roots ? interruption_->change
                                                                                      : 0;
}

void Journal::rollBack() {
    if (!interruption_) return;
    if (interruption_->change == 0) return resolveInterruption();
    undo(rowOf(interruption_->change));
}

void Journal::resolveInterruption() {
    if (!interruption_) return;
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
