#include "ui/tree/views/transfer.h"

#include "tree/path.h"
#include "ui/changes/models/move_review.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/tree/views/node_tree.h"
#include "undo/recovery.h"

#include <set>

namespace viv {

void refreshParents(NodeTree& tree, const std::vector<std::string>& roots) {
    std::set<std::string_view> parents;
    for (const std::string& root : roots)
        parents.insert(zk::tree::parentOf(root));
    for (const std::string_view parent : parents)
        tree.model().refresh(tree.model().indexOf(std::string(parent)));
}

namespace {

void openMoveReview(NodeTree& from, NodeTree& to, std::unique_ptr<MoveReview> move) {
    QObject::connect(move.get(), &Review::worked, &from,
                     [&from, done = move.get()] { refreshParents(from, done->sourceRoots()); });
    QObject::connect(move.get(), &Review::worked, &to, [&to, done = move.get()] {
        Session* const source = done->secondSession();
        if (done->hasOnlyDeleted() && source != nullptr && source != to.session())
            Q_EMIT to.movedWithoutWriting(source);
    });
    openWritingReview(to, std::move(move));
}

// Repeating the move also checks that the destination still has the copy. The log has only the rows that the
// user had selected.
void repeatMove(NodeTree& tree, const Journal::Interruption& found, PathSet written) {
    const Operation& operation = found.operation;
    const bool writes = !operation.deletes();
    const std::vector<std::string>& sources = writes ? operation.others : operation.roots;
    std::map<std::string, std::string> targets;
    for (std::size_t at = 0; at < sources.size(); ++at)
        targets[sources[at]] = writes ? operation.roots[at] : operation.others[at];

    plan::Expectations logged;
    Images deleted;
    for (const plan::Wanted& intent : found.log->intents) {
        if (writes)
            logged[intent.path] = intent.expected;
        else
            deleted.push_back({intent.path, {}, {}, {}});
    }

    // The copy was complete, so nothing at the destination should be overwritten or created again.
    if (!writes) {
        written.clear();
        for (const Image& copy : placedAt({sources, std::move(deleted), 0, {}, 0}, operation.others)) {
            logged[copy.path] = plan::Missing();
            written.insert(copy.path);
        }
    }

    auto move = std::make_unique<MoveReview>(*tree.session(), *tree.session(), std::move(targets));
    if (!logged.empty()) move->limitTo(std::move(logged), std::move(written));
    openMoveReview(tree, tree, std::move(move));
}

} // namespace

ReviewDialog* openReview(NodeTree& tree, std::unique_ptr<Review> review) {
    QObject::connect(review.get(), &Review::worked, &tree,
                     [&tree, done = review.get()] { refreshParents(tree, done->request().roots); });
    auto* dialog = new ReviewDialog(std::move(review), &tree);
    dialog->open();
    return dialog;
}

ReviewDialog* openReview(NodeTree& tree, ReviewRequest request) {
    return openReview(tree, std::make_unique<Review>(*tree.session(), std::move(request)));
}

ReviewDialog* openWritingReview(NodeTree& tree, std::unique_ptr<Review> review) {
    ReviewDialog* dialog = openReview(tree, std::move(review));
    QObject::connect(&dialog->review(), &Review::worked, &tree, [&tree, done = &dialog->review()] {
        if (done->performed() > 0) tree.model().reveal(done->request().roots.front());
    });
    return dialog;
}

void reviewTransfer(NodeTree& from, NodeTree& to, std::map<std::string, std::string> targets, bool moves,
                    bool isPaste) {
    const bool isLeaf = targets.size() == 1 && from.isKnownLeaf(targets.begin()->first);
    if (moves) {
        auto move = std::make_unique<MoveReview>(*from.session(), *to.session(), std::move(targets));
        move->editRequest().isSimple = isLeaf;
        if (isPaste) move->offerDestinationField();
        openMoveReview(from, to, std::move(move));
    } else {
        auto copy = std::make_unique<CopyReview>(*from.session(), *to.session(), std::move(targets));
        copy->editRequest().isSimple = isLeaf;
        if (isPaste) copy->offerDestinationField();
        openWritingReview(to, std::move(copy));
    }
}

void reviewPendingChanges(NodeTree& tree) {
    if (tree.session() == nullptr) return;
    PendingChanges& pending = PendingChanges::of(*tree.session());
    if (pending.rowCount() > 0 && !pending.underWay()) openReview(tree, pending.commitRequest());
}

void finishInterrupted(NodeTree& tree) {
    if (tree.session() == nullptr || !Journal::of(*tree.session()).interruption()) return;
    Journal* const journal = &Journal::of(*tree.session());
    const Journal::Interruption found = journal->interruption().value();
    const Operation& operation = found.operation;
    if (found.complete) {
        journal->resolveInterruption();
        return Q_EMIT tree.done(NodeTree::tr("The operation was already complete."));
    }

    const bool deletesSubtrees = operation.deletes() && !operation.isMove();
    const bool hasRemainder = !found.log->intents.empty() || found.log->subtreeAcl || deletesSubtrees;
    const bool repeatsMove = operation.sameConnection && operation.others.size() == operation.roots.size();
    if (!repeatsMove && !hasRemainder)
        return Q_EMIT tree.said(NodeTree::tr(
            "This operation cannot be resumed, because its data was not saved. Start it again."));

    const Journal::Change* const change = journal->change(found.change);
    const PathSet written = change != nullptr ? zk::undo::possiblyWritten(*found.log, *change) : PathSet();
    if (repeatsMove) return repeatMove(tree, found, written);
    openReview(tree, remainderRequest(found, written));
}

} // namespace viv
