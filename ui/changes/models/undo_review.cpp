#include "ui/changes/models/undo_review.h"

#include "ui/bridge/error_text.h"
#include "ui/changes/models/review_requests.h"
#include "ui/changes/models/undo_move_review.h"
#include "undo/recovery.h"
#include "undo/reversal.h"

namespace viv {
namespace {

// Returns the changes that `matches` accepts. Two connections to the same servers load the same history, so
// each change is listed only for the first session that has it.
std::vector<RecordedChange> findChanges(const std::vector<Session*>& sessions,
                                        const std::function<bool(const zk::undo::Change&)>& matches) {
    std::vector<RecordedChange> found;
    std::set<std::string> names;
    for (Session* session : sessions) {
        const Journal& journal = Journal::of(*session);
        for (int row = 0; row < journal.rowCount(); ++row)
            if (const zk::undo::Change& each = journal.changeAt(row);
                matches(each) && names.insert(each.name).second)
                found.push_back({session, journal.idAt(row)});
    }
    return found;
}

// Returns the changes that may have removed the source of a copy. Each attempt of a move can add one.
std::vector<RecordedChange> removalsOf(const RecordedChange& copy, const std::vector<Session*>& sessions) {
    const zk::undo::Change& written = *copy.find();
    const auto isOfSameMove = [&](const zk::undo::Change& removal) {
        const auto isItsCopy = [&](const zk::undo::Change& each) {
            return each.name == removal.copy && each.origin.source == written.origin.source;
        };
        return removal.copy.empty() || !findChanges({copy.session.data()}, isItsCopy).empty();
    };

    return findChanges(sessions, [&](const zk::undo::Change& each) {
        return each.copy == written.name || (mayHaveRemovedSource(each, written) && isOfSameMove(each));
    });
}

std::vector<RecordedChange> withoutUndone(std::vector<RecordedChange> changes) {
    std::erase_if(changes, [](const RecordedChange& each) {
        return each.find()->stage == zk::undo::Change::Stage::Undone;
    });
    return changes;
}

// The copy is reverted together with the last removal that is undone.
std::unique_ptr<Review> undoOfMove(const RecordedChange& removal, const std::vector<RecordedChange>& copies,
                                   const std::vector<Session*>& sessions) {
    const bool revertsCopy = !copies.empty() && copies.front().find()->steps &&
                             withoutUndone(removalsOf(copies.front(), sessions)).size() == 1;
    if (revertsCopy) return std::make_unique<UndoMoveReview>(removal, copies.front());

    ReviewRequest request = undoRequest(removal.id, *removal.find());
    request.notes +=
        Review::tr("This restores only the source of the move. It does not change the destination, %1.")
            .arg(fromUtf8(removal.find()->movedTo));
    return std::make_unique<Review>(*removal.session, std::move(request));
}

ReviewRequest undoOfOnlyCopy(int id, const zk::undo::Change& copy) {
    ReviewRequest request = undoRequest(id, copy);
    request.warning =
        Review::tr("These znodes were moved here from %1, and may be the only copy, so none is selected. To "
                   "restore the source first, open its connection, and then undo the move.")
            .arg(fromUtf8(copy.origin.source));
    request.adjust = [](plan::Plan& made) {
        plan::selectIf(made, [](const plan::Row&) { return true; }, false);
    };
    return request;
}

ReviewRequest rollbackOfCopy(int id, const zk::undo::Change& copy, const Operation& move) {
    ReviewRequest request = undoRequest(id, copy);
    request.notes += Review::tr("If the source of a znode no longer exists, its copy is not selected.");
    request.produce = [move, copy](auto& client, auto options, auto done) {
        zk::undo::planRollbackOfCopy(client, move, copy, std::move(options), std::move(done));
    };
    return request;
}

} // namespace

zk::Result<std::unique_ptr<Review>> undoReviewOf(Session& session, int id,
                                                 const std::vector<Session*>& open) {
    std::vector<Session*> sessions{&session};
    sessions.insert(sessions.end(), open.begin(), open.end());
    const RecordedChange chosen{&session, id};
    const zk::undo::Change& change = *chosen.find();

    if (isRemoval(change)) {
        const auto isCopy = [&](const zk::undo::Change& each) { return each.name == change.copy; };
        return undoOfMove(chosen, withoutUndone(findChanges(sessions, isCopy)), sessions);
    }

    const Journal& journal = Journal::of(session);
    if (const auto& found = journal.interruption();
        found && found->operation.sameConnection && journal.interruptedCopyTo(change.roots) == id)
        return std::make_unique<Review>(session, rollbackOfCopy(id, change, found->operation));

    const std::vector<RecordedChange> removals = removalsOf(chosen, sessions),
                                      outstanding = withoutUndone(removals);
    if (outstanding.empty()) {
        const bool lacksSource = removals.empty() && isMovedCopy(change);
        return std::make_unique<Review>(session,
                                        lacksSource ? undoOfOnlyCopy(id, change) : undoRequest(id, change));
    }

    if (outstanding.front().find()->steps) return undoOfMove(outstanding.front(), {chosen}, sessions);
    return translatedError(
        Review::tr(
            "The move cannot be undone, because no copy of its source was kept. To reverse it, move %1 back.")
            .arg(rootsText(change.roots)));
}

} // namespace viv
