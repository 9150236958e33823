// The sentences that describe a review and its result. GUI thread only.
#pragma once

#include "ui/changes/models/review.h"

namespace viv {

// Returns the text of the button that applies the plan, such as "Change 2, create 2".
QString applyButtonText(const Review& review);
// Returns the text of that button for a plan with one kind of action. It always has a mnemonic.
QString operationButtonText(const Review& review);
// Returns the warnings about the plan, with the most important one first.
QStringList reviewWarnings(const Review& review);
// Returns what prevents the plan from being made or applied, the most important warning, and how much of the
// source is skipped. In Stage::Ended, it returns the result. It may be empty.
QString reviewBannerText(const Review& review);
// Returns a comparison's verdict and the review's own notes, on several lines. They are always visible.
QString reviewNotesText(const Review& review);
// Returns the other warnings, the totals and the facts of minor importance, on several lines.
QString reviewDetailsText(const Review& review);
// States in one sentence whether the plan can be undone, or that nothing is selected. It may be empty.
QString reviewAssuranceText(const Review& review);
// Returns the assurance, followed by a warning if the filter hides selected rows.
QString reviewFooterText(const Review& review);
// Describes the ACL that a row's znode will have.
QString rowAclText(const plan::Row& row);

// These describe a run that is in progress, and one that has ended.
QString runProgressText(const RunResult& result);
// Describes a run that the user has stopped, and that has not ended yet.
QString runStoppingText(const RunResult& result);
QString runResultText(const RunResult& result);
// Lists the rows that have failed, followed by the skipped ones. `dropped` is ReviewModel::dropped().
std::vector<Annotation> runProblems(const RunResult& result, const std::set<std::size_t>& dropped);

// Returns the rows that a finished run has applied despite another client's change. runProblems() includes
// them.
std::vector<Annotation> overwrittenChanges(const RunResult& result);

} // namespace viv
