#include "ui/changes/models/move_review.h"

#include "plan/messages.h"
#include "plan/replica_loss.h"
#include "tree/path.h"
#include "ui/bridge/subtree_reader.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/review_text.h"
#include "ui/changes/models/znode_edits.h"
#include "undo/recovery.h"

namespace viv {

MoveReview::MoveReview(Session& from, Session& to, std::map<std::string, std::string> targets)
    : CopyReview(from, to, std::move(targets), Kind::Move) {
    connect(&from, &Session::lockChanged, this, &Review::changed);
    connect(&from, &QObject::destroyed, this, [this] {
        if (stage() != Stage::Applying) discardPlan();
        report(Review::tr("The connection has been closed."), {});
    });
}

// Until the deletion of the source begins, the history has an ordinary copy.
void MoveReview::describeCopy() {
    editRequest().operation = Operation{{Journal::Kind::Copy, request().source.toStdString()},
                                        request().roots,
                                        sourceRoots(),
                                        origin() == session()};
    editRequest().record = [record = recorderOf(request().operation.value()), roots = request().roots,
                            ids = copies_](Journal& journal, const RunResult& result, plan::Steps steps) {
        const int previous = journal.lastId();
        record(journal, result, std::move(steps));
        if (journal.lastId() != previous) ids->push_back(journal.lastId());
        if (const int interrupted = journal.interruptedCopyTo(roots)) ids->push_back(interrupted);
    };
}

QString MoveReview::destinationProblem(const std::vector<std::string>& roots) const {
    const PathSet sources = possibleAncestorsOf(roots, sourceRoots());
    const auto isInSource = [&sources](const std::string& root) { return containsAncestor(sources, root); };
    if (origin() == session() && std::ranges::any_of(roots, isInSource))
        return Review::tr("A znode cannot be moved into its own subtree.");
    return {};
}

void MoveReview::limitTo(plan::Expectations destinations, PathSet written) {
    const auto isExcluded = [destinations = std::move(destinations)](const plan::Row& row) {
        if (row.goal != plan::Goal::Write) return false;

        const auto found = destinations.find(row.path);
        const bool overwrites = row.action == plan::Action::Change && row.seen.valueDiffers;
        return found == destinations.end() ||
               (overwrites && !plan::matches(found->second, row.seen.revision));
    };
    editRequest().adjust = [isExcluded, written = std::move(written)](plan::Plan& made) {
        plan::selectIf(made, isExcluded, false);
        zk::undo::deselectRecreations(made, written);
    };
}

void MoveReview::prepare(plan::WriteRequest& write) {
    describeCopy();
    write.choices.acls = plan::AclRule::Reproduce;
    if (origin() != session()) write.relation = plan::TreeRelation::MayBeOneTree;

    deletion_.reset();
    const auto planned = guarded(attempt(), [this](OrFailure<plan::Plan> made) {
        if (!made) {
            discardPlan();
            return report(readingFailureText(made.error()), {});
        }
        deletion_ = std::make_shared<plan::Plan>(std::move(*made));
        if (origin() != nullptr) examineUndoOf(*origin(), *deletion_);
        Q_EMIT changed();
    });
    origin()->use([znodes = originals(), isCancelled = stopped(), planned](zk::client::Client& client) {
        plan::planExactDeletion(client,
                                std::make_shared<const plan::WantedZnodes>(plan::deletionsOf(*znodes)),
                                {isCancelled}, planned);
    });
}

QStringList MoveReview::notes() const {
    if (!deletion_) return {Review::tr("Checking whether the source can be deleted…")};
    if (plan::possibleReplicaLossOf(*deletion_))
        return {Review::tr("A collection cannot be moved while Solr is running.")};
    if (!plan().summary.lowCounters.empty())
        return {Review::tr("The source will not be deleted, because a sequence counter cannot be copied.")};

    const bool isWhole = plan().summary.applied() == model().totals().listed[ReviewModel::All];
    QStringList lines{isWhole ? Review::tr("The source is deleted after it has been copied.")
                              : Review::tr("Skipped znodes and their ancestors remain at the source. The "
                                           "rest of the source is deleted after it has been copied.")};

    if (plan().summary.identical > 0) lines += Review::tr("Identical znodes are deleted at the source too.");

    if (const int remaining = int(deletion_->summary.atRisk); remaining > 0) {
        const auto last = std::find_if(deletion_->rows.rbegin(), deletion_->rows.rend(),
                                       [](const plan::Row& row) { return row.isExpectedToFail(); });
        lines += Review::tr("%Ln copied znodes are expected to remain at the source. For example, %1 cannot "
                            "be deleted: %2.",
                            nullptr, remaining)
                     .arg(fromUtf8(last->path), fromCore(expectedError(last->risk).sentence()));
    }
    return lines;
}

QString MoveReview::warning() const {
    if (!deletion_) return CopyReview::warning();
    return oneAfterTheOther({fromCore(plan::possibleReplicaLossOf(*deletion_)), CopyReview::warning()});
}

bool MoveReview::canApply() const {
    return deletion_ && !plan::possibleReplicaLossOf(*deletion_) && origin() != nullptr &&
           CopyReview::canApply();
}

bool MoveReview::needsCare() const {
    return CopyReview::needsCare() ||
           (count() > 0 && origin() != nullptr && Journal::of(*origin()).isCareful());
}

std::size_t MoveReview::undoBytesAtSource() const {
    return deletion_->summary.undoBytes + (origin() == session() ? plan().summary.undoBytes : 0);
}

std::size_t MoveReview::displacedChanges() const {
    if (!deletion_ || origin() == nullptr) return CopyReview::displacedChanges();

    const std::size_t atSource = Journal::of(*origin()).displacedBy(undoBytesAtSource());
    return origin() == session() ? atSource : atSource + CopyReview::displacedChanges();
}

Review::Undoability MoveReview::undoability() const {
    if (!deletion_ || origin() == nullptr) return CopyReview::undoability();

    if (undoBytesAtSource() > Journal::of(*origin()).budget()) return Undoability::TooLarge;

    const Undoability ofCopy = CopyReview::undoability();
    const bool losesCounters = !deletion_->summary.lostCounters.empty();
    return ofCopy == Undoability::Complete && losesCounters ? Undoability::Partial : ofCopy;
}

void MoveReview::confirm() {
    hasOnlyDeleted_ = false;
    checkIdenticalRows([this] { CopyReview::confirm(); });
}

void MoveReview::conclude(const RunResult& result) {
    // A source whose sequence counter could not be reproduced is not completely copied.
    const bool wasStopped = result.progress.stage == plan::Progress::Stage::Stopped || isStopped(stopped());
    if (wasStopped || !result.executor->lowCounters().empty() || origin() == nullptr) {
        Q_EMIT worked();
        return report(oneAfterTheOther({runResultText(result), Review::tr("The source was not deleted.")}),
                      problemsOf(result));
    }

    keepUncopiedSources(*result.executor, *deletion_);
    const std::string copy = recordCopiesAs(zk::undo::Origin::Kind::Move);

    Operation operation{{Journal::Kind::Delete}, sourceRoots(), request().roots, origin() == session()};
    PlanRun::Options run{.record = recorderOf(operation, copy), .permit = permitFor(origin())};
    run.operation = std::move(operation);
    watchRun(new PlanRun(*origin(), deletion_, std::move(run)),
             [this, result](const RunResult& deletion) { listRemainder(result, deletion); });
}

// Returns the name of the latest copy in the history, or an empty string if there is none.
std::string MoveReview::recordCopiesAs(zk::undo::Origin::Kind kind) {
    std::string name;
    if (session() != nullptr)
        for (const int id : *copies_)
            name = Journal::of(*session()).setOrigin(id, {kind, request().source.toStdString()});
    return name;
}

void MoveReview::listRemainder(const RunResult& copy, const RunResult& deletion) {
    hasDeleted_ = hasDeleted_ || deletion.applied() + deletion.progress.count(plan::Outcome::Unknown) > 0;
    hasOnlyDeleted_ = deletion.applied() > 0 && copy.applied() == 0;
    if (!hasDeleted_) recordCopiesAs(zk::undo::Origin::Kind::Copy);

    if (session() != nullptr)
        ZnodeEdits::of(*origin()).followMove(sourceRoots(), request().roots, ZnodeEdits::of(*session()));
    Q_EMIT worked();
    if (deletion.applied() == originals()->size() && copy.hasSucceeded()) return succeed(copy);

    // Stop must not wait for a connection.
    if (isStopped(stopped()) && origin()->whyNot(Need::Read))
        return report(
            oneAfterTheOther(
                {runResultText(deletion),
                 Review::tr("The copy was kept, and some znodes may remain at %1.").arg(request().source)}),
            problemsOf(copy));

    setStage(Stage::Applying, Review::tr("Listing the znodes that remain at the source…"));
    const auto found =
        guarded(attempt(), [this, copy, deletion](const zk::Result<plan::Remainder>& remainder) {
            if (remainder) return reportRemainder(copy, deletion, *remainder);
            report(Review::tr("The source %1 could not be listed after the move, so some znodes may remain "
                              "there. Cause: %2")
                       .arg(request().source, fromCore(remainder.error().sentence())),
                   problemsOf(copy));
        });
    origin()->use(
        [roots = sourceRoots(), source = originals(), run = copy.executor,
         found](zk::client::Client& client) { plan::findRemainder(client, roots, *source, *run, found); });
}

void MoveReview::reportRemainder(const RunResult& copy, const RunResult& deletion,
                                 const plan::Remainder& remainder) {
    std::vector<Annotation> problems = problemsOf(copy);
    if (problems.empty() && remainder.znodes == 0) return succeed(copy);

    const QString remains = Review::tr("Remains");
    for (const std::string& path : remainder.modified)
        problems.push_back({path, remains, zk::Core::tr("it was modified after it had been copied")});
    for (const std::string& path : remainder.onlyAtSource)
        problems.push_back({path, remains, zk::Core::tr("it was not copied")});
    for (const auto& [index, error] : deletion.errors)
        if (deletion.outcomes[index] != plan::Outcome::Changed &&
            !zk::client::is(error, zk::jute::ErrorCode::NotEmpty))
            problems.push_back({deletion.plan->rows[index].path, remains, error.sentence()});

    const bool hasEphemerals = std::ranges::any_of(copy.plan->omissions, &Omission::expected);
    const bool wasStopped = deletion.progress.stage == plan::Progress::Stage::Stopped;
    report(oneAfterTheOther(
               {wasStopped ? Review::tr("The operation was stopped.") : QString(),
                Review::tr("%Ln znodes remain at %1.", nullptr, int(remainder.znodes)).arg(request().source),
                Review::tr("Not copied: %1. Modified after copying: %2.")
                    .arg(countText(remainder.onlyAtSource.size()), countText(remainder.modified.size())),
                Review::tr("To move the rest, click Retry."),
                hasEphemerals ? Review::tr("Ephemeral znodes cannot be moved.") : QString()}),
           std::move(problems));
}

} // namespace viv
