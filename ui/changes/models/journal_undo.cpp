// How the journal undoes a change, and what that means to the changes before it.
#include "ui/changes/models/journal.h"

#include "ui/bridge/text.h"
#include "ui/changes/models/known_folders.h"
#include "ui/changes/models/plan_run.h"
#include "ui/changes/models/recording_client.h"
#include "undo/reversal.h"
#include "writes/lost_write.h"

#include <algorithm>

namespace viv {

using zk::jute::ErrorCode;
using zk::jute::Stat;

std::vector<std::string> topmostPaths(const Images& znodes) {
    std::vector<std::string> paths;
    for (const Image& znode : znodes)
        paths.push_back(znode.path);
    return withoutDescendants(std::move(paths));
}

bool isRestoration(const zk::undo::Change& change) {
    return change.kind == Journal::Kind::Write && change.reverts && change.before &&
           std::ranges::all_of(*change.before, &Image::isAbsent);
}

// A deleted znode that once had children has a sequence counter, about which the review may have to warn.
static bool needsUndoReview(const zk::undo::Change& change) {
    if (change.count > 1 || change.kind == Journal::Kind::Restore || change.kind == Journal::Kind::Write)
        return true;
    if (zk::undo::isRemoval(change)) return true;
    return change.kind == Journal::Kind::Delete && change.before->front().stat.cversion > 0;
}

int Journal::newest() const {
    const auto found = std::find_if(entries_.begin(), entries_.end(), [](const Entry& entry) {
        return entry.stage != Stage::Undone && !entry.reverts;
    });
    return found == entries_.end() ? -1 : int(found - entries_.begin());
}

QString Journal::whyNot(int row) const {
    if (row < 0 || row >= int(entries_.size())) return tr("There is no change to undo.");
    const Entry& entry = entries_[std::size_t(row)];
    if (entry.stage == Stage::Undone) return tr("This change has already been undone.");
    const bool wantsImages = entry.kind == Kind::Set || entry.kind == Kind::Acl ||
                             entry.kind == Kind::Delete || entry.kind == Kind::Write;
    if (wantsImages && !entry.before)
        return tr("No copy of the previous state of %1 was kept.").arg(rootsText(entry.roots));
    if (const auto obstacle = session_.whyNot(needsUndoReview(entry) ? Need::Review : Need::Write))
        return oneAfterTheOther({tr("The change cannot be undone now."), obstacle->text()});
    if (std::any_of(entries_.begin(), entries_.end(),
                    [](const Entry& each) { return each.stage == Stage::InProgress; }))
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
    Entry& entry = entries_[std::size_t(row)];
    const bool asks = confirmation == Confirmation::Required || entry.loaded;
    if (needsUndoReview(entry) || (entry.kind == Kind::Create && (asks || careful_)))
        return Q_EMIT previewAsked(entry.id);

    const bool needsConfirmation = confirmation != Confirmation::Given && (asks || session_.isProduction());
    if (entry.kind == Kind::Quota && needsConfirmation) return Q_EMIT confirmationRequested(entry.id);

    setStage(entry.id, Stage::InProgress);
    if (entry.kind == Kind::Quota) return undoQuota(entry);
    undoAlone(entry, needsConfirmation);
}

void Journal::setStage(int id, Stage stage) {
    Entry* const entry = find(id);
    if (entry == nullptr) return;
    entry->stage = stage;
    show(*entry);
}

// An empty problem: it is done.
void Journal::finish(int id, const QString& problem) {
    Entry* entry = find(id);
    if (entry == nullptr) return;
    if (entry->stage == Stage::InProgress) entry->stage = problem.isEmpty() ? Stage::Undone : Stage::Done;
    show(*entry);
    if (!problem.isEmpty()) return Q_EMIT refused(tr("The change was not undone. %1").arg(problem));
    store(*entry);
    if (interruption_ && interruption_->change == id) resolveInterruption(interruption_->operation.atMs);
    const QString what = changeText(*entry);
    Q_EMIT undone(entry->stage == Stage::Partial ? tr("Partly undone: %1.").arg(what)
                                                 : tr("Undone: %1.").arg(what),
                  entry->roots);
}

void Journal::fail(int id, const Failure& failure) {
    setStage(id, Stage::Done);
    Q_EMIT refused(failureSentence(tr("The change was not undone."), failure));
}

void Journal::undoAlone(const Entry& entry, bool asks) {
    auto* planning = new QObject(this);
    const auto planned = guarded(planning, [this, planning, asks, id = entry.id](OrFailure<plan::Plan> made) {
        delete planning; // Only the first result counts.
        if (!made) return fail(id, made.error());

        // The last row is the znode, and the others are its ancestors.
        const plan::Row& row = made->rows.back();
        const bool affectsCounters = !made->summary.advances.empty() || !made->summary.lowCounters.empty();
        const bool isPlain = row.isApplied() && !row.isExpectedToFail() && !affectsCounters;
        if (isPlain && !asks) return applyAlone(id, std::move(*made));

        setStage(id, Stage::Done);
        if (isPlain) return Q_EMIT confirmationRequested(id);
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
    session_.use([change = zk::undo::Change(entry), planned](zk::client::Client& client) {
        zk::undo::planReversal(client, change, {}, planned);
    });
}

void Journal::applyAlone(int id, plan::Plan made) {
    const plan::Row& row = made.rows.back();
    const Failure failure{plan::operationOf(row), row.path, {}};

    const auto record = [id, failure](Journal& journal, const RunResult& result, Images before) {
        if (result.applied() == result.plan->summary.applied())
            return undoRecorderOf(id)(journal, result, std::move(before));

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
    readQuota(
        session_, path, this,
        [this, id = entry.id, path, before = entry.quotaBefore, after = entry.quotaAfter](const auto& now) {
            if (!now) return finish(id, failureSentence(OperationType::Read, path, now.error()));
            if (now->set != after.has_value() || (after && now->limits != *after))
                return finish(
                    id, tr("The quota of %1 has been changed again in the meantime, so it was not restored.")
                            .arg(fromUtf8(path)));
            const auto answered = [this, id, path, before, after](const zk::Result<void>& result) {
                if (!result) return fail(id, {OperationType::Write, path, result.error()});
                const Entry* undone = find(id);
                if (undone == nullptr) return;
                changedQuota(path, after, before, {.reverts = !undone->reverts});
                finish(id, {});
            };
            if (before)
                writeQuota(session_, path, *before, *now, this, answered);
            else
                removeQuota(session_, path, *now, this, answered);
        });
}

void Journal::undid(int id, std::size_t count, Images changed, const PathSet& remaining,
                    const PathSet& keptAcls, std::size_t unknown) {
    Entry* const undone = find(id);
    if (undone == nullptr) return;

    KnownFolders::of(session_).noteUndo(*undone, changed);
    undone->stage = remaining.empty() ? Stage::Undone : Stage::Partial;
    if (undone->before) relinkOlderChanges(*undone, changed, remaining, keptAcls);
    if (undone->before && !remaining.empty()) {
        auto left = std::make_shared<Images>();
        std::ranges::copy_if(*undone->before, std::back_inserter(*left),
                             [&](const Image& was) { return remaining.contains(was.path); });
        if (!left->empty()) keep(*undone, std::move(left));
    }

    if (count > 0) addUndo(*undone, count, std::move(changed), unknown);
    finish(id, {});
}

// Adds an undo as a change of the simplest kind that can describe it.
void Journal::addUndo(const Entry& undone, std::size_t count, Images changed, std::size_t unknown) {
    const ChangeStatus status{!undone.reverts, unknown};
    const bool isSingle = changed.size() == 1 && undone.count == 1;

    // After a partial deletion, the restored znodes need not include the roots that the user selected.
    const bool restores = undone.kind == Kind::Delete && !changed.empty();
    const std::vector<std::string> roots = restores ? topmostPaths(changed) : undone.roots;

    if (undone.origin.kind == zk::undo::Origin::Kind::Commit)
        wroteBranch(roots, count, std::move(changed), undone.origin, status);
    else if (undone.kind == Kind::Acl)
        changedAcls(roots, count, std::move(changed), status);
    else if (!changed.empty() && std::ranges::all_of(changed, &Image::deleted))
        deleted(roots, count, std::move(changed), status);
    else if (isSingle && changed.front().isAbsent() && !zk::undo::isRemoval(undone))
        created(changed.front().path, changed.front().stat, status);
    else if (isSingle && undone.kind == Kind::Set)
        wrote(changed.front().path, changed.front().bytes, changed.front().stat, changed.front().acl, status);
    else
        wroteBranch(roots, count, std::move(changed), {}, status);
}

// An undo restores an earlier state under new versions, which the older changes must expect from now on.
void Journal::relinkOlderChanges(const Entry& undone, const Images& changed, const PathSet& remaining,
                                 const PathSet& keptAcls) {
    if (undone.kind == Kind::Set) {
        if (changed.empty()) return;
        const Image& now = changed.front();
        return carryOver({{now.path, {undone.stoodOn, {now.stat.czxid, now.stat.version}}}}, {});
    }

    std::unordered_map<std::string_view, const Image*> done;
    for (const Image& now : changed)
        if (!remaining.contains(now.path)) done[now.path] = &now;

    Moves values, acls;
    for (const Image& was : *undone.before) {
        const auto found = done.find(was.path);
        if (found == done.end() || was.isAbsent()) continue;

        // The image of a deletion has the previous stat, and any other has the stat after the change.
        const Image& now = *found->second;
        const bool wasDeleted = undone.kind == Kind::Delete || was.deleted;
        if (!wasDeleted && now.stat.czxid != was.stat.czxid) continue;

        const auto original = undone.originalRevisions.find(was.path);
        Revision restored =
            original != undone.originalRevisions.end() ? original->second : revisionOf(was.stat);
        if (!wasDeleted && was.bytes != now.bytes) --restored.version;
        if (!wasDeleted && was.acl != now.acl) --restored.aversion;

        // If the undo has kept a later ACL, that ACL must remain a conflict for the older changes.
        const bool hasLaterAcl = was.acl != now.acl && keptAcls.contains(was.path);
        const Mark formerAcl{restored.czxid, restored.aversion};
        acls[was.path] = {formerAcl, hasLaterAcl ? formerAcl : Mark{now.stat.czxid, now.stat.aversion}};
        if (undone.kind != Kind::Acl)
            values[was.path] = {{restored.czxid, restored.version}, {now.stat.czxid, now.stat.version}};
    }
    carryOver(values, acls);
}

void Journal::carryOver(const Moves& values, const Moves& acls) {
    const auto carry = [](const Moves& moves, const std::string& path, Mark mark) {
        const auto move = moves.find(path);
        return move != moves.end() && move->second.first == mark ? move->second.second : mark;
    };
    const auto carried = [&](const Image& image, Kind kind) {
        Stat stat = image.stat;
        if (image.deleted) return stat;

        const Mark value = carry(values, image.path, {stat.czxid, stat.version});
        const Mark acl = carry(acls, image.path, {stat.czxid, stat.aversion});
        // A restored znode continues a write only if both its value and its ACL are those that were written.
        if (kind == Kind::Acl)
            stat.czxid = acl.czxid;
        else if (!acls.contains(image.path) || acl.czxid == value.czxid)
            stat.czxid = value.czxid;
        if (kind == Kind::Write) stat.version = value.version;
        stat.aversion = acl.version;
        return stat;
    };
    for (Entry& each : entries_) {
        if (each.kind == Kind::Set || each.kind == Kind::Create) {
            const Mark left = carry(values, each.roots.front(), each.left);
            if (std::exchange(each.left, left) != left) store(each);
        }
        if (!each.before || (each.kind != Kind::Acl && each.kind != Kind::Write)) continue;
        if (std::ranges::all_of(*each.before, [&](const Image& image) {
                return isUnchanged(image.stat, carried(image, each.kind));
            }))
            continue;
        each.before = std::make_shared<Images>(*each.before);
        for (Image& image : *each.before) {
            const Stat former = std::exchange(image.stat, carried(image, each.kind));
            if (!isUnchanged(former, image.stat))
                each.originalRevisions.try_emplace(image.path, revisionOf(former));
        }
        store(each);
    }
}

} // namespace viv
