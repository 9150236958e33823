#include "ui/changes/models/undo_move_review.h"

#include "plan/messages.h"
#include "tree/path.h"
#include "ui/bridge/subtree_reader.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/review_requests.h"
#include "ui/changes/models/review_text.h"
#include "ui/changes/models/znode_edits.h"
#include "undo/reversal.h"

namespace viv {

UndoMoveReview::MovedRoots::MovedRoots(const zk::undo::Change& removal, const zk::undo::Change& copy) {
    const zk::undo::MoveSources sources(removal, copy);
    for (const std::string& root : copy.roots) {
        std::string source = sources.sourceOf(root);
        if (source.empty()) continue;

        reverted.push_back(root);
        restored.push_back(std::move(source));
    }
}

UndoMoveReview::UndoMoveReview(const RecordedChange& removal, const RecordedChange& copy)
    : Review(*removal.session, undoRequest(removal.id, *removal.find())), removal_(removal), copy_(copy),
      destination_(copy.session->describe(rootsText(copy.find()->roots))) {
    editRequest().kind = Kind::UndoMove;
    editRequest().title = Review::tr("Move back to %1");
    editRequest().source = destination_;

    connect(copy.session, &Session::lockChanged, this, &Review::changed);
    connect(copy.session, &Session::availabilityChanged, this, &Review::changed);
    connect(copy.session, &QObject::destroyed, this, [this] {
        if (stage() != Stage::Applying) discardPlan();
        report(Review::tr("The connection has been closed."), {});
    });
}

void UndoMoveReview::produce() {
    if (removal_.find() == nullptr || copy_.find() == nullptr || !copy_.find()->steps)
        return setStage(Stage::Ended, Review::tr("The connection has been closed."));

    reversal_.reset();
    onlyCopies_.clear();
    checkSource([this](const PathSet& onlyCopies) { planReversal(onlyCopies); });
    Review::produce();
}

// Calls `then` with the copies whose sources no longer exist. If that cannot be checked, the review ends.
void UndoMoveReview::checkSource(const std::function<void(const PathSet& onlyCopies)>& then) {
    const auto checked = guarded(attempt(), [this, then](const zk::Result<PathSet>& onlyCopies) {
        if (onlyCopies) return then(*onlyCopies);

        discardPlan();
        report(readingFailureText({OperationType::Read, request().roots.front(), onlyCopies.error()}), {});
    });
    session()->use([removal = *removal_.find(), copy = *copy_.find(), isCancelled = stopped(),
                    checked](zk::client::Client& client) {
        zk::undo::findOnlyCopies(client, removal, copy, isCancelled, checked);
    });
}

void UndoMoveReview::keepOnlyCopies(const PathSet& paths) {
    onlyCopies_.insert(paths.begin(), paths.end());
    plan::selectIf(*reversal_, [&](const plan::Row& row) { return paths.contains(row.path); }, false);
}

void UndoMoveReview::planReversal(const PathSet& onlyCopies) {
    if (copy_.find() == nullptr || removal_.find() == nullptr) return;

    const auto planned = guarded(
        attempt(), [this, onlyCopies](std::shared_ptr<const MovedRoots> roots, OrFailure<plan::Plan> made) {
            if (!made) {
                discardPlan();
                return report(readingFailureText(made.error()), {});
            }
            if (adoptCountersOf(*made)) return start();

            reversal_ = std::make_shared<plan::Plan>(std::move(*made));
            roots_ = std::move(roots);
            keepOnlyCopies(onlyCopies);
            Q_EMIT changed();
        });
    copy_.session->use([removal = *removal_.find(), copy = *copy_.find(), isCancelled = stopped(),
                        planned](zk::client::Client& client) {
        const auto roots = std::make_shared<const MovedRoots>(removal, copy);
        zk::undo::planReversal(client, copy, {isCancelled}, std::bind_front(planned, roots));
    });
}

// Returns true if the source must be planned again, because the copy has handed out further sequence numbers.
// The plan that follows is accepted, so that a busy application cannot restart the review forever.
bool UndoMoveReview::adoptCountersOf(const plan::Plan& reversal) {
    if (std::exchange(hasAdoptedCounters_, false) || removal_.find() == nullptr || copy_.find() == nullptr)
        return false;

    const auto raised = zk::undo::withCountersOfCopy(*removal_.find(), *copy_.find(), reversal);
    if (raised) editRequest().produce = undoRequest(removal_.id, *raised).produce;
    hasAdoptedCounters_ = raised.has_value();
    return hasAdoptedCounters_;
}

bool UndoMoveReview::restoresEverything() const {
    const auto remains = [](const plan::Row& row) {
        return remainsToUndo(row, row.isApplied() ? plan::Outcome::Applied : plan::Outcome::NotAttempted);
    };
    return plan().summary.lowCounters.empty() && std::ranges::none_of(plan().rows, remains);
}

bool UndoMoveReview::revertsCopy() const {
    const bool mayWrite = copy_.session && (copy_.session == session() || !copy_.session->readOnly());
    return reversal_ && mayWrite && restoresEverything();
}

QStringList UndoMoveReview::notes() const {
    QStringList lines = Review::notes();
    if (!reversal_) return lines << Review::tr("Checking the destination for changes…");
    if (!revertsCopy()) return lines;

    const plan::Summary& summary = reversal_->summary;
    QStringList sentences{Review::tr("After the source has been restored, %Ln znodes are deleted at %1.",
                                     nullptr, int(summary.deletes))
                              .arg(destination_)};
    if (const int reverted = int(summary.changes + summary.creates); reverted > 0)
        sentences += Review::tr("%Ln znodes there get back the state that they had before the move.", nullptr,
                                reverted);
    lines.prepend(oneAfterTheOther(sentences));
    return lines;
}

QString UndoMoveReview::warning() const {
    if (!reversal_ || !copy_.session) return {};
    if (!restoresEverything())
        return Review::tr("The copy at %1 stays, because not all of the source will be restored.")
            .arg(destination_);
    if (copy_.session->readOnly() && copy_.session != session())
        return Review::tr("The copy at %1 stays, because that connection is read-only. To remove it too, "
                          "cancel and unlock that connection.")
            .arg(destination_);

    const auto stays = [](const plan::Row& row) {
        const bool isReverted = row.isApplied() && !row.isExpectedToFail();
        return remainsToUndo(row, isReverted ? plan::Outcome::Applied : plan::Outcome::NotAttempted);
    };
    const int kept = int(std::ranges::count_if(reversal_->rows, stays));
    if (kept == 0) return {};
    if (!onlyCopies_.empty())
        return Review::tr("%Ln znodes stay at %1, because parts of the source have been deleted since the "
                          "move, and exist only there.",
                          nullptr, kept)
            .arg(destination_);
    return Review::tr("%Ln znodes stay at %1, because they or their descendants have changed since the move, "
                      "or cannot be written. The source gets the values that it had before the move.",
                      nullptr, kept)
        .arg(destination_);
}

// If the source exists already, only the copy remains to be reverted.
std::size_t UndoMoveReview::count() const {
    return Review::count() == 0 && revertsCopy() ? reversal_->summary.applied() : Review::count();
}

bool UndoMoveReview::needsCare() const {
    const bool removesFromCareful = revertsCopy() && count() > 0 && Journal::of(*copy_.session).isCareful();
    return Review::needsCare() || removesFromCareful;
}

void UndoMoveReview::confirm() {
    const auto restoreSource = [this] {
        lastIdBeforeRun_ = Journal::of(*session()).lastId();
        runPlan();
    };
    if (removal_.find() == nullptr || copy_.find() == nullptr) return checkIdenticalRows(restoreSource);

    setStage(Stage::Checking, Review::tr("Checking the source for changes…"));
    checkSource([this, restoreSource](const PathSet& onlyCopies) {
        keepOnlyCopies(onlyCopies);
        checkIdenticalRows(restoreSource);
    });
}

void UndoMoveReview::conclude(const RunResult& result) {
    const zk::undo::Change* const removal = removal_.find();
    const bool isRestored =
        result.hasSucceeded() && removal != nullptr && removal->stage == zk::undo::Change::Stage::Undone;
    const bool mayContinue = !isStopped(stopped()) && copy_.find() != nullptr &&
                             (!copy_.session->readOnly() || permitFor(copy_.session).isValid());
    if (isRestored && mayContinue) return revertCopy();

    Q_EMIT worked();
    report(
        oneAfterTheOther({runResultText(result), Review::tr("The copy at %1 was kept.").arg(destination_)}),
        problemsOf(result));
}

// The two undos are recorded as a move, so that undoing them is safe too.
void UndoMoveReview::revertCopy() {
    Journal& source = Journal::of(*session());
    std::string restoration;
    if (source.lastId() != lastIdBeforeRun_ && reversal_->summary.applied() > 0)
        restoration =
            source.setOrigin(source.lastId(), {zk::undo::Origin::Kind::Move, destination_.toStdString()});

    const auto record = [id = copy_.id, restoration, target = request().roots.front()](
                            Journal& journal, const RunResult& result, plan::Steps steps) {
        const int previous = journal.lastId();
        undoRecorderOf(id)(journal, result, std::move(steps));
        if (journal.lastId() != previous) journal.markAsRemoval(journal.lastId(), target, restoration);
    };
    watchRun(new PlanRun(*copy_.session, reversal_, {.record = record, .permit = permitFor(copy_.session)}),
             [this](const RunResult& result) { concludeReversal(result); });
}

std::string UndoMoveReview::restoredPathOf(const std::string& path) const {
    const plan::Row* const row =
        hasRevertedCopy_ && reversal_ && copy_.session == session() ? findRow(*reversal_, path) : nullptr;
    if (row == nullptr || !row->isApplied() || row->action != plan::Action::Delete) return {};

    for (std::size_t index = 0; index < roots_->reverted.size(); ++index)
        if (zk::tree::isAtOrBelow(path, roots_->reverted[index]))
            return roots_->restored[index] + path.substr(roots_->reverted[index].size());
    return {};
}

void UndoMoveReview::concludeReversal(const RunResult& result) {
    hasRevertedCopy_ = true;
    if (session() != nullptr && copy_.session)
        ZnodeEdits::of(*copy_.session)
            .followMove(roots_->reverted, roots_->restored, ZnodeEdits::of(*session()));
    Q_EMIT worked();

    std::vector<Annotation> kept;
    for (std::size_t index = 0; index < result.outcomes.size(); ++index) {
        const plan::Row& row = result.plan->rows[index];
        if (!remainsToUndo(row, result.outcomes[index])) continue;

        const bool waitsForChild = row.action == plan::Action::Delete &&
                                   (!row.selected || result.outcomes[index] == plan::Outcome::ChildRemains);
        zk::Sentence reason = describe(waitsForChild ? plan::Skip::ChildRemains : row.skip);
        if (row.caution != plan::Caution::None) reason = describe(row.caution);
        if (onlyCopies_.contains(row.path))
            reason = zk::Core::tr("its source has been deleted since the move");
        if (const auto error = result.errors.find(index); error != result.errors.end())
            reason = error->second.sentence();
        kept.push_back({row.path, Review::tr("Remains"), reason});
    }
    if (kept.empty()) return succeed(result);

    const QString text = Review::tr("The source has been restored, but %Ln znodes remain at %1. To review "
                                    "them, undo the rest in the Changes panel of that connection.",
                                    nullptr, int(kept.size()))
                             .arg(destination_);
    reportCompletion(text, std::move(kept));
}

} // namespace viv
