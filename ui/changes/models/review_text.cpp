#include "ui/changes/models/review_text.h"

#include "plan/comparison.h"
#include "plan/follow_up.h"
#include "plan/messages.h"
#include "plan/replica_loss.h"
#include "plan/server_limits.h"
#include "subtrees/sequence_counter.h"
#include "tree/acl.h"
#include "ui/bridge/text.h"
#include "ui/value/models/acl_model.h"

namespace viv {
namespace {

QString shortenedName(const ReviewModel& model, const plan::Row& row) {
    constexpr qsizetype kMaxLength = 100;
    const QString name = model.nameOf(row.path);
    return name.size() > kMaxLength ? name.left(kMaxLength) + u'…' : name;
}

QString withheldRowsText(const ReviewModel& model) {
    const ReviewModel::Totals& totals = model.totals();
    if (totals.withheld == 0) return {};
    if (totals.withheld > 1)
        return Review::tr("%Ln znodes have a warning, and are not selected.", nullptr, int(totals.withheld));

    const plan::Row& row = model.plan().rows[totals.firstWithheld];
    const QString name = shortenedName(model, row);
    const bool isDropped = model.dropped().contains(totals.firstWithheld) && model.plan().transaction.empty();
    if (isDropped && row.seen.presence == plan::Presence::Missing)
        return Review::tr("%1 was deleted by another client during this review, so it is no longer selected.")
            .arg(name);
    if (isDropped)
        return Review::tr("%1 was changed by another client during this review, so it is no longer selected.")
            .arg(name);
    if (row.hasInvalidValue)
        return Review::tr("%1 is not selected. %2").arg(name, fromCore(model.plan().valueProblemOf(row)));

    const std::vector<zk::Sentence> reasons = warningsOf(row);
    if (reasons.empty()) return {};
    return Review::tr("%1 is not selected: %2.").arg(name, fromCore(reasons.front()));
}

QString blockedRowsText(const ReviewModel& model) {
    const plan::Plan& shown = model.plan();
    if (shown.summary.blocked == 0) return {};

    const auto first = std::ranges::find_if(shown.rows, &plan::Row::isBlocked);
    const QString name = shortenedName(model, *first), reason = fromCore(describe(first->skip));
    if (shown.summary.blocked == 1) return Review::tr("%1 is skipped: %2.").arg(name, reason);
    return Review::tr("%Ln znodes are skipped. The first is %1: %2.", nullptr, int(shown.summary.blocked))
        .arg(name, reason);
}

QString conflictsText(const Review& review) {
    const plan::Plan& shown = review.plan();
    const auto isConflict = [](const plan::Row& row) {
        return row.isApplied() && row.caution != plan::Caution::None &&
               row.caution != plan::Caution::StricterAcl;
    };
    const auto conflicts = std::size_t(std::ranges::count_if(shown.rows, isConflict));

    QStringList sentences;
    if (!shown.transaction.empty() && !review.model().dropped().empty())
        sentences += Review::tr("A conflict blocks the whole commit. To overwrite the newer value, select "
                                "its row. To keep both changes, cancel, "
                                "open the znode and click “Edit pending value”.");
    if (conflicts > 0 && shown.isForFolder)
        sentences +=
            Review::tr("Selected files whose local edits will be lost: %1.").arg(countText(conflicts));
    else if (conflicts > 0)
        sentences +=
            Review::tr("Selected znodes that conflict with another change: %1.").arg(countText(conflicts));

    if (review.request().kind == Review::Kind::Move && shown.summary.changes > 0)
        sentences += Review::tr("The move overwrites %Ln znodes that exist at the destination.", nullptr,
                                int(shown.summary.changes));
    if (shown.summary.splitsTransaction)
        sentences += Review::tr("These changes belong together, but not all of them are applied at once. "
                                "Applications can see a mixture of old and new values.");
    return oneAfterTheOther(sentences);
}

QString identicalRowsText(const ReviewModel& model) {
    const std::size_t identical =
        model.plan().summary.identical - model.totals().listed[ReviewModel::OtherAcl];
    return identical > 0 ? Review::tr("%Ln znodes are identical.", nullptr, int(identical)) : QString();
}

QString reviewTotalsText(const ReviewModel& model) {
    const ReviewModel::Totals& totals = model.totals();
    const std::size_t selected = model.plan().summary.applied();

    QStringList sentences;
    if (totals.selectable > 0)
        sentences +=
            Review::tr("Selected znodes: %1 of %2.").arg(countText(selected), countText(totals.selectable));
    if (totals.bytes > 0) sentences += Review::tr("Total size: %1.").arg(sizeText(totals.bytes));
    if (!model.plan().isComparison) sentences += identicalRowsText(model);
    return oneAfterTheOther(sentences);
}

// States what a comparison has not examined. If it has found no difference, the text starts with that result.
QString comparisonVerdictText(const Review& review) {
    zk::Verdict verdict = verdictOf(review.plan());
    for (const QString& reason : review.request().unexamined)
        if (!reason.isEmpty()) verdict.omit({"source", zk::Sentence::data(reason.toStdString())});

    QStringList sentences;
    if (verdict.outcome() != zk::Verdict::Outcome::Found) sentences += fromCore(verdict.headline());
    for (const zk::Verdict::Omission& omission : verdict.omissions())
        sentences += fromCore(omission.reason);
    sentences += fromCore(verdict.remedy());
    return oneAfterTheOther(sentences);
}

// An application can notice the additional writes only if it creates sequential znodes at the destination.
bool countersMayAffectApplications(const plan::Plan& shown) {
    const auto advancesExistingZnode = [&shown](const plan::CounterAdvance& advance) {
        return shown.rows[advance.row].seen.presence != plan::Presence::Missing;
    };
    const auto isSequential = [](const plan::Row& row) {
        return row.isApplied() && zk::subtrees::sequenceOf(row.path) >= 0;
    };
    return std::ranges::any_of(shown.summary.advances, advancesExistingZnode) ||
           (shown.summary.counterSteps > 0 && std::ranges::any_of(shown.rows, isSequential));
}

bool isKnownToKeepAccess(const Review& review) {
    const plan::Summary& summary = review.plan().summary;
    return !review.plan().isForFolder && summary.creates + summary.changes > 0 && review.keepsAccess();
}

// A comparison and a replacement state what they have examined, instead of claiming that nothing differs.
QString emptySelectionText(const Review& review) {
    if (review.model().totals().selectable > 0) return Review::tr("Select the changes to apply.");
    const bool hasVerdict = review.plan().isComparison || review.request().kind == Review::Kind::Replace;
    return hasVerdict ? QString() : Review::tr("There is nothing to change.");
}

QString aclWithoutDigests(plan::Acl acl) {
    for (zk::jute::Acl& entry : acl)
        entry.id.id = zk::tree::userName(entry.id);
    return aclText(acl);
}

// The digests are not displayed, so two ACLs with different passwords would look the same.
QString changedPasswordsText(const plan::Acl& from, const plan::Acl& to) {
    if (zk::acts::hidesDigests(from)) return {};

    QStringList sentences;
    for (const zk::jute::Acl& entry : to) {
        const std::string user = zk::tree::userName(entry.id);
        const auto hasUser = [&](const zk::jute::Acl& old) {
            return old.id.scheme == entry.id.scheme && zk::tree::userName(old.id) == user;
        };
        if (std::ranges::count(from, entry.id, &zk::jute::Acl::id) == 0 && std::ranges::any_of(from, hasUser))
            sentences += Review::tr("The password of %1 changes.").arg(fromUtf8(user));
    }
    return oneAfterTheOther(sentences);
}

QString appliedRowsText(const RunResult& result) {
    const plan::Summary& summary = result.plan->summary;
    const int total = int(summary.applied());
    if (summary.deletes == summary.applied())
        return Review::tr("Deleted %1 of %Ln znodes.", nullptr, total).arg(countText(result.applied()));
    return Review::tr("Applied %1 of %Ln changes.", nullptr, total).arg(countText(result.applied()));
}

// The path has its own column. An error that has the path as an argument is replaced by the text of its code.
zk::Sentence reasonWithoutPath(const zk::Error& error, const std::string& path) {
    const bool namesPath = std::ranges::any_of(error.detail.values(), [&](const zk::Sentence& value) {
        return value.isData() && value.text() == path;
    });
    return namesPath ? zk::Error{error.code, {}}.sentence() : error.sentence();
}

} // namespace

QString operationButtonText(const Review& review) {
    const int count = int(review.count());
    const plan::Plan& shown = review.plan();
    if (review.request().isComparison) return Review::tr("A&pply to %Ln znodes", nullptr, count);

    switch (review.request().kind) {
    case Review::Kind::Copy: return Review::tr("C&opy %Ln znodes", nullptr, count);
    case Review::Kind::Move: return Review::tr("M&ove %Ln znodes", nullptr, count);
    case Review::Kind::Import: return Review::tr("Imp&ort %Ln znodes", nullptr, count);
    case Review::Kind::Restore: return Review::tr("Rest&ore %Ln znodes", nullptr, count);
    case Review::Kind::Replace: return Review::tr("Replace in %Ln zn&odes", nullptr, count);
    case Review::Kind::SetAcl: return Review::tr("&Set the ACL of %Ln znodes", nullptr, count);
    case Review::Kind::Commit: return Review::tr("C&ommit %Ln changes", nullptr, count);
    case Review::Kind::Delete:
    case Review::Kind::UndoCreation: return Review::tr("&Delete %Ln znodes", nullptr, count);
    case Review::Kind::UndoMove: return Review::tr("&Undo the move");
    case Review::Kind::Download: return Review::tr("D&ownload %Ln files", nullptr, count);
    case Review::Kind::Undo: break;
    }

    if (!shown.rows.empty() && shown.rows.back().goal == plan::Goal::SetAcl)
        return Review::tr("Re&store %Ln ACLs", nullptr, count);

    // Without a selection, the text describes the rows that can be selected.
    const ReviewModel::Totals& totals = review.model().totals();
    const auto onlyHas = [&](ReviewModel::Category category, std::size_t selected) {
        return count > 0 ? selected == review.count() : totals.listed[category] == totals.selectable;
    };
    if (totals.selectable > 0 && onlyHas(ReviewModel::New, shown.summary.creates))
        return Review::tr("Re&store %Ln znodes", nullptr, count);
    if (totals.selectable > 0 && onlyHas(ReviewModel::Deleted, shown.summary.deletes))
        return Review::tr("&Delete %Ln znodes", nullptr, count);
    return Review::tr("&Undo changes to %Ln znodes", nullptr, count);
}

QString applyButtonText(const Review& review) {
    const plan::Summary& summary = review.plan().summary;
    const Review::Kind kind = review.request().kind;
    if (review.count() == 0 && review.canApply())
        return summary.counterSteps > 0 ? Review::tr("Advance the counters")
                                        : review.request().completionLabel;
    if (kind == Review::Kind::Move && summary.changes > 0)
        return Review::tr("M&ove %1, overwrite %2")
            .arg(countText(review.count()), countText(summary.changes));
    if (kind == Review::Kind::Move || kind == Review::Kind::UndoMove) return operationButtonText(review);
    if (review.request().isComparison && summary.deletes == 0) return operationButtonText(review);

    const QString changes = countText(summary.changes), creates = countText(summary.creates),
                  deletes = countText(summary.deletes);
    if (summary.changes > 0 && summary.creates > 0)
        return summary.deletes > 0
                   ? Review::tr("Change %1, create %2, delete %3").arg(changes, creates, deletes)
                   : Review::tr("Change %1, create %2").arg(changes, creates);
    if (summary.deletes > 0) {
        if (summary.changes > 0) return Review::tr("Change %1, delete %2").arg(changes, deletes);
        if (summary.creates > 0) return Review::tr("Create %1, delete %2").arg(creates, deletes);
        if (kind == Review::Kind::Download)
            return Review::tr("Delete %Ln files", nullptr, int(summary.deletes));
        return Review::tr("&Delete %Ln znodes", nullptr, int(summary.deletes));
    }

    if (kind == Review::Kind::Download && summary.changes > 0)
        return Review::tr("&Overwrite %Ln files", nullptr, int(summary.changes));

    const bool overwrites =
        summary.changes > 0 && (kind == Review::Kind::Copy || kind == Review::Kind::Import);
    return overwrites ? Review::tr("Change %Ln zn&odes", nullptr, int(summary.changes))
                      : operationButtonText(review);
}

QStringList reviewWarnings(const Review& review) {
    const plan::Plan& shown = review.plan();
    const plan::Summary& summary = shown.summary;

    // Warnings about what the selected rows will do precede those about the rows that are not applied.
    QStringList warnings{fromCore(plan::possibleReplicaLossOf(shown)), review.warning(),
                         conflictsText(review)};
    if (summary.mayLockOut ||
        (review.request().kind == Review::Kind::SetAcl && review.model().totals().irreversible > 0))
        warnings += Review::tr("The ACLs may lock this connection out, so that it cannot undo the change. "
                               "Check their users, passwords and permissions.");
    if (summary.widening > 0 && !shown.needsAclChoice())
        warnings += Review::tr("Somebody may gain access through %Ln selected znodes.", nullptr,
                               int(summary.widening));
    if (review.undoability() == Review::Undoability::TooLarge)
        warnings +=
            Review::tr("This operation is too large to undo, because the undo history is limited to %1. "
                       "Before you continue, back up any data that you need.")
                .arg(sizeText(qint64(Journal::of(*review.session()).budget())));
    if (const int displaced = int(review.displacedChanges()); displaced > 0)
        warnings += Review::tr(
            "The undo history is full. If you continue, %Ln earlier changes can no longer be undone.",
            nullptr, displaced);
    if (review.undoability() == Review::Undoability::Partial) warnings += fromCore(summary.lostCounters);
    if (summary.invalidValues > 0)
        warnings += Review::tr("%Ln selected values are invalid.", nullptr, int(summary.invalidValues));
    if (summary.mayExceedLimit)
        if (const auto oversized = plan::oversizedValueWarnings(shown); !oversized.empty())
            warnings += fromCore(oversized.front());
    if (summary.atRisk > 0)
        warnings += Review::tr("%Ln znodes are expected to fail.", nullptr, int(summary.atRisk));
    if (countersMayAffectApplications(shown))
        warnings += Review::tr("Before the sequence counters are advanced, stop any application that creates "
                               "sequential znodes there.");

    warnings << withheldRowsText(review.model()) << blockedRowsText(review.model());
    for (const zk::Sentence& warning : summary.warnings)
        warnings += fromCore(warning);

    warnings.removeAll(QString());
    return warnings;
}

QString reviewBannerText(const Review& review) {
    if (review.stage() == Review::Stage::Ended) return review.status();
    if (review.stage() != Review::Stage::Ready || review.session() == nullptr) return {};

    QStringList sentences{review.status()};
    if (review.hasClearedSelection() && review.model().totals().selectable > 0)
        sentences += Review::tr("The selection was cleared, because this is a new comparison.");

    const int conflicts = review.plan().needsAclChoice() ? int(review.plan().summary.aclConflicts) : 0;
    if (conflicts > 0 && review.plan().isComparison)
        sentences += Review::tr("The source and the destination have different ACLs. Choose the ACL for %Ln "
                                "new znodes under Options.",
                                nullptr, conflicts);
    else if (conflicts > 0)
        sentences += Review::tr(
            "The source and the destination have different ACLs. Choose the ACL for %Ln new znodes above.",
            nullptr, conflicts);
    sentences += reviewWarnings(review).value(0);

    // No other warning may hide that the result will be incomplete.
    if (const auto omitted = std::ranges::count(review.plan().omissions, false, &Omission::expected);
        omitted > 0)
        sentences += Review::tr("%Ln items of the source are skipped, for the reasons in the list.", nullptr,
                                int(omitted));
    return oneAfterTheOther(sentences);
}

QString reviewNotesText(const Review& review) {
    QStringList lines;
    if (review.plan().isComparison)
        lines << identicalRowsText(review.model()) << comparisonVerdictText(review);
    lines += review.notes();
    for (const zk::Sentence& followUp : plan::followUpsOf(review.plan()))
        lines += fromCore(followUp);

    // These writes have no rows, so this note is not folded.
    if (const std::int64_t steps = review.plan().summary.counterSteps; steps > 0)
        lines +=
            Review::tr("Advancing the sequence counters takes %1 additional writes, which trigger watches.")
                .arg(countText(std::size_t(2 * steps)));

    lines.removeAll(QString());
    return lines.join(u'\n');
}

QString reviewDetailsText(const Review& review) {
    const plan::Plan& shown = review.plan();
    QStringList lines = reviewWarnings(review).mid(1);
    lines << reviewTotalsText(review.model()) << review.request().details;
    if (shown.isComparison) lines += Review::tr("Compared at %1.").arg(momentText(review.plannedAt()));
    for (const zk::Sentence& detail : shown.summary.details)
        lines += fromCore(detail);

    // A source without descendants is ordinary here, although it has no extra znodes either.
    if (shown.wanted && shown.wanted->size() > review.request().roots.size())
        lines += fromCore(shown.extrasProblem);

    if (isKnownToKeepAccess(review)) lines += Review::tr("Nobody gains access.");

    lines.removeAll(QString());
    return lines.join(u'\n');
}

QString reviewAssuranceText(const Review& review) {
    const plan::Summary& summary = review.plan().summary;
    if (review.count() == 0) return emptySelectionText(review);
    if (review.plan().isForFolder)
        return summary.changes + summary.deletes > 0 ? Review::tr("This cannot be undone.") : QString();

    switch (review.undoability()) {
    case Review::Undoability::Complete: return review.undoLifetime().promise();
    case Review::Undoability::Partial: return Review::tr("An undo may be incomplete.");
    default: return Review::tr("This cannot be undone.");
    }
}

QString reviewFooterText(const Review& review) {
    const ReviewModel& model = review.model();
    const std::size_t selected = model.plan().summary.applied(), shown = model.totals().shownSelected;

    QStringList sentences{reviewAssuranceText(review)};
    if (selected > shown && !model.isFiltering())
        sentences += Review::tr("The filter hides %Ln selected znodes.", nullptr, int(selected - shown));
    return oneAfterTheOther(sentences);
}

QString rowAclText(const plan::Row& row) {
    if (row.action == plan::Action::Delete)
        return row.seen.owner == plan::SeenState::Owner::ThisSession ? Review::tr("This znode is ephemeral.")
                                                                     : QString();
    if (row.acl == nullptr) return {};

    const QString acl = aclWithoutDigests(*row.acl);
    if (row.setsAcl() && row.seen.acl != nullptr)
        return oneAfterTheOther(
            {Review::tr("The ACL changes from %1 to %2.").arg(aclWithoutDigests(*row.seen.acl), acl),
             changedPasswordsText(*row.seen.acl, *row.acl)});
    if (row.action == plan::Action::Create || row.setsAcl())
        return Review::tr("The ACL will be %1.").arg(acl);

    QString stays = Review::tr("The ACL stays %1.").arg(acl);
    if (row.sourceAcl == nullptr || zk::acts::looksLikeAcl(*row.acl, *row.sourceAcl))
        return plan::isOpen(*row.acl) ? QString() : stays;
    return oneAfterTheOther({stays, Review::tr("The source has %1.").arg(aclWithoutDigests(*row.sourceAcl))});
}

QString runProgressText(const RunResult& result) {
    if (result.progress.stage == plan::Progress::Stage::Waiting)
        return oneAfterTheOther(
            {Review::tr("Confirmed changes: %1 of %2. The server may have applied more.")
                 .arg(countText(result.applied()), countText(result.plan->summary.applied())),
             Review::tr("The connection was lost. The operation resumes after reconnecting.")});

    QStringList sentences{appliedRowsText(result)};
    if (result.isAdvancingCounters())
        sentences += Review::tr("Advancing the sequence counters: %1%.").arg(result.counterPercent());
    return oneAfterTheOther(sentences);
}

QString runStoppingText(const RunResult& result) {
    return oneAfterTheOther(
        {appliedRowsText(result),
         Review::tr("The operation is stopping. Writes that are already in progress may still be applied.")});
}

QString runResultText(const RunResult& result) {
    const plan::Progress& progress = result.progress;
    const std::size_t unknown = progress.count(plan::Outcome::Unknown) + progress.unverified;
    const std::size_t unfinished = progress.count(plan::Outcome::Unfinished);

    QStringList sentences;
    if (progress.stage == plan::Progress::Stage::Stopped && progress.unverified == 0)
        sentences += progress.sessionEnded
                         ? Review::tr("The operation was stopped, because the session ended.")
                         : Review::tr("The operation was stopped.");

    if (result.applied() + unknown + unfinished > 0)
        sentences += appliedRowsText(result);
    else if (result.plan->summary.deletes == result.plan->summary.applied())
        sentences += Review::tr("Nothing was deleted.");
    else
        sentences += Review::tr("None of the changes was completed.");

    const int failed = int(progress.count(plan::Outcome::Failed)),
              changed = int(progress.count(plan::Outcome::Changed));
    const int vanished = int(progress.count(plan::Outcome::Vanished));
    if (failed > 0) sentences += Review::tr("The operation failed for %Ln znodes.", nullptr, failed);
    if (changed > 0)
        sentences +=
            Review::tr("Another client has changed %Ln znodes. Click Retry to review the current state.",
                       nullptr, changed);
    if (const std::size_t forced = overwrittenChanges(result).size(); forced > 0)
        sentences += Review::tr("Znodes that were included although another client had changed them: %1.")
                         .arg(countText(forced));
    if (vanished > 0) sentences += Review::tr("Another client has deleted %Ln znodes.", nullptr, vanished);

    const std::size_t needed = result.plan->summary.advances.size() + result.plan->summary.lowCounters.size();
    if (const int left = int(needed - progress.advancedCounters); left > 0)
        sentences +=
            Review::tr("%Ln sequence counters were not advanced, so numbers may repeat.", nullptr, left);

    if (unknown > 0) sentences += Review::tr("The result is unknown for %Ln znodes.", nullptr, int(unknown));
    if (progress.unverified > 0)
        sentences += Review::tr("The operation was stopped without a connection. After reconnecting, the "
                                "console checks the result and adds it to the undo history.");
    if (unfinished > 0) sentences += fromCore(plan::unfinishedWarning(unfinished));
    return oneAfterTheOther(sentences);
}

std::vector<Annotation> overwrittenChanges(const RunResult& result) {
    std::vector<Annotation> rows;
    for (std::size_t index = 0; result.executor && index < result.outcomes.size(); ++index) {
        if (!result.executor->overwroteChange(index)) continue;

        const plan::Row& row = result.plan->rows[index];
        rows.push_back(
            {row.path, row.action == plan::Action::Delete ? Review::tr("Deleted") : Review::tr("Overwritten"),
             describe(plan::Caution::Changed)});
    }
    return rows;
}

std::vector<Annotation> runProblems(const RunResult& result, const std::set<std::size_t>& dropped) {
    const std::vector<plan::Row>& rows = result.plan->rows;
    const QString failed = Review::tr("Failed"), skipped = Review::tr("Skipped"),
                  unknown = Review::tr("Unknown");
    // Until the lost writes have been verified, their rows have no outcome either.
    const QString notAttempted =
        result.progress.unverified > 0 ? Review::tr("Unconfirmed") : Review::tr("Not attempted");

    std::vector<Annotation> problems = overwrittenChanges(result);
    for (const auto& [index, error] : result.errors)
        if (const plan::Outcome outcome = result.outcomes[index]; outcome != plan::Outcome::Changed)
            problems.push_back({rows[index].path, outcome == plan::Outcome::Unknown ? unknown : failed,
                                reasonWithoutPath(error, rows[index].path)});

    for (std::size_t index = 0; index < rows.size(); ++index) {
        const plan::Row& row = rows[index];
        const plan::Outcome outcome = result.outcomes[index];
        const bool isDropped = dropped.contains(index), deletes = row.action == plan::Action::Delete;

        if (outcome == plan::Outcome::Changed || (isDropped && row.caution == plan::Caution::Changed))
            problems.push_back({row.path, skipped, describe(plan::Caution::Changed)});
        else if (outcome == plan::Outcome::ChildRemains || isDropped)
            problems.push_back({row.path, skipped,
                                describe(deletes ? plan::Skip::ChildRemains : plan::Skip::ParentSkipped)});
        else if (row.isBlocked() && !result.plan->isComparison) // A comparison reports only selected rows.
            problems.push_back({row.path, skipped, describe(row.skip)});
        else if (outcome == plan::Outcome::Vanished && row.goal == plan::Goal::Write)
            problems.push_back({row.path, skipped, describe(plan::Skip::Vanished)});
        else if (outcome == plan::Outcome::NotAttempted && row.isApplied() &&
                 result.progress.stage == plan::Progress::Stage::Stopped)
            problems.push_back({row.path, notAttempted});
    }
    return problems;
}

} // namespace viv
