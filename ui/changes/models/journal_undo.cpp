// Starts undos, applies those that need no review, and records their results.
#include "ui/changes/models/journal.h"

#include "plan/follow_up.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/known_folders.h"
#include "ui/changes/models/plan_run.h"
#include "ui/changes/models/recording_client.h"
#include "undo/reversal.h"
#include "writes/lost_write.h"

#include <algorithm>

namespace viv {

using zk::jute::ErrorCode;

// Only a review can write on a locked connection. A quota has none.
static bool opensReview(const zk::undo::Change& change, const Session& session) {
    return zk::undo::needsReview(change) || (session.readOnly() && !change.quota);
}

int Journal::newest() const {
    for (int row = 0; row < countRows(); ++row)
        if (changeAt(row).stage != Stage::Undone && !changeAt(row).reverts) return row;
    return -1;
}

QString Journal::whyNot(int row) const {
    if (row < 0 || row >= countRows()) return tr("There is no change to undo.");
    const Change& entry = changeAt(row);
    if (entry.stage == Stage::Undone) return tr("This change has already been undone.");
    if (!entry.hasCopy())
        return tr("No copy of the previous state of %1 was kept.").arg(rootsText(entry.roots));
    if (const auto obstacle = session_.whyNot(opensReview(entry, session_) ? Need::Review : Need::Write))
        return oneAfterTheOther({tr("The change cannot be undone now."), obstacle->text()});
    if (std::ranges::count(changes_.entries(), Stage::InProgress, &Entry::stage) > 0)
        return tr("Another change is being undone. Try again in a moment.");
    return {};
}

void Journal::undo(int row) {
    startUndo(row, Confirmation::IfNeeded);
}

void Journal::undoAfterAsking(int row) {
    startUndo(row, Confirmation::Required);
}

void Journal::undoConfirmed(int id) {
    startUndo(rowOf(id), Confirmation::Given);
}

void Journal::startUndo(int row, Confirmation confirmation) {
    if (const QString why = whyNot(row); !why.isEmpty()) return Q_EMIT refused(why);
    const Entry& entry = changes_.entries()[std::size_t(row)];
    const bool asks = confirmation == Confirmation::Required || entry.loaded;
    if (opensReview(entry, session_) || (entry.origin.kind == Kind::Create && (asks || careful_)))
        return Q_EMIT previewAsked(entry.id);

    const bool needsConfirmation = confirmation != Confirmation::Given && (asks || session_.isProduction());
    if (entry.quota && needsConfirmation) return Q_EMIT confirmationRequested(entry.id);

    setStage(entry.id, Stage::InProgress);
    if (entry.quota) return undoQuota(entry);
    undoAlone(entry, needsConfirmation ? Confirmation::Required : confirmation);
}

void Journal::setStage(int id, Stage stage) {
    Entry* const entry = changes_.find(id);
    if (entry == nullptr) return;
    entry->stage = stage;
    show(id);
}

void Journal::fail(int id, const QString& sentence) {
    setStage(id, Stage::Done);
    Q_EMIT refused(tr("The change was not undone. %1").arg(sentence));
}

void Journal::fail(int id, const Failure& failure) {
    setStage(id, Stage::Done);
    Q_EMIT refused(failureSentence(tr("The change was not undone."), failure));
}

void Journal::undoAlone(const Entry& entry, Confirmation confirmation) {
    auto* planning = new QObject(this);
    const auto planned = guarded(planning, [this, planning, confirmation, id = entry.id](OrFailure<plan::Plan> made) {
        delete planning; // Only the first result counts.
        if (!made) return fail(id, made.error());

        // The last row is the znode, and the others are its ancestors.
        const plan::Row& row = made->rows.back();
        const bool affectsCounters = !made->summary.advances.empty() || !made->summary.lowCounters.empty();
        const bool isPlain = row.isApplied() && !row.isExpectedToFail() && !affectsCounters;
        const bool asks = confirmation == Confirmation::Required;
        const bool hasUnseenFollowUp = confirmation != Confirmation::Given && !followUpsOf(*made).empty();
        if (isPlain && !asks && !hasUnseenFollowUp) return applyAlone(id, std::move(*made));

        setStage(id, Stage::Done);
        if (isPlain && asks) return Q_EMIT confirmationRequested(id);
        Q_EMIT previewAsked(id);
    });

    connect(&session_, &Session::renewed, planning, [planned, path = entry.roots.front()] {
        planned(Failure{OperationType::Read, path, refusal(ErrorCode::SessionExpired, {})});
    });
    // No dialog shows this undo, so it must not wait for a connection.
    connect(&session_, &Session::availabilityChanged, planning, [this, planned, path = entry.roots.front()] {
        if (session_.whyNot(Need::Read))
            planned(Failure{OperationType::Read, path, zk::writes::notApplied()});
    });
    session_.use([change = Change(entry), planned](zk::client::Client& client) {
        zk::undo::planReversal(client, change, {}, planned);
    });
}

void Journal::applyAlone(int id, plan::Plan made) {
    const plan::Row& row = made.rows.back();
    const Failure failure{plan::operationOf(row), row.path, {}};

    const auto record = [id, failure](Journal& journal, const RunResult& result, plan::Steps steps) {
        if (result.applied() == result.plan->summary.applied())
            return undoRecorderOf(id)(journal, result, std::move(steps));

        const plan::Outcome outcome = result.outcomes.back();
        if (outcome == plan::Outcome::Changed || outcome == plan::Outcome::Vanished) {
            journal.setStage(id, Stage::Done);
            return Q_EMIT journal.previewAsked(id);
        }

        const zk::Error error =
            result.errors.empty() ? zk::writes::notApplied() : result.errors.begin()->second;
        journal.fail(id, {failure.operationType, failure.path, error});
    };
    auto* run = new PlanRun(session_, std::make_shared<const plan::Plan>(std::move(made)), {record});
    connect(run, &PlanRun::progressed, run, [run] {
        if (run->result().progress.stage == plan::Progress::Stage::Waiting) run->stop();
    });
}

void Journal::undoQuota(const Entry& entry) {
    const std::string path = entry.roots.front();
    const zk::undo::QuotaChange made = entry.quota.value();
    Change undo = zk::undo::changeOf(path, {made.after, made.before});
    undo.reverts = !entry.reverts;

    const auto written = [this, id = entry.id, path, undo](const zk::Result<void>& result) {
        if (!result) return fail(id, Failure{OperationType::Write, path, result.error()});
        addUndo(id, undo, {});
    };
    readQuota(session_, path, this, [this, id = entry.id, path, made, written](const zk::Result<Quota>& now) {
        if (!now) return fail(id, failureSentence(OperationType::Read, path, now.error()));
        if (now->limitsIfSet() != made.after)
            return fail(id,
                        tr("The quota of %1 has been changed again in the meantime, so it was not restored.")
                            .arg(fromUtf8(path)));
        saveQuota(session_, path, made.before, *now, this, written);
    });
}

void Journal::addUndo(int id, Change undo, const PathSet& remaining) {
    Entry* const entry = changes_.find(id);
    if (entry == nullptr) return;

    const auto steps = undo.steps ? undo.steps : std::make_shared<const plan::Steps>();
    KnownFolders::of(session_).noteUndo(*entry, *steps);
    for (const int older : changes_.markUndone(*entry, *steps, remaining))
        update(older);
    update(id);

    // Adding the undo may remove the entry.
    const QString sentence = undoneText(*entry);
    const std::vector<std::string> roots = entry->roots;
    if (undo.count > 0) add(std::move(undo));

    if (interruption_ && interruption_->change == id) resolveInterruption();
    Q_EMIT undone(sentence, roots);
}

} // namespace viv
