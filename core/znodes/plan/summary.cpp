// Counts the rows of a plan, and collects the warnings that concern several of them.
#include "plan/evaluation.h"

#include "plan/counters.h"
#include "plan/server_limits.h"
#include "plan/step.h"

#include <algorithm>

namespace zk::plan {
namespace {

// Returns true if the znode has a value, and keeps it because the source specifies none.
bool keepsUncomparedValue(const Row& row) {
    return row.isIdentical() && row.goal == Goal::Write && !row.wanted->value && row.seen.bytes > 0;
}

void countRow(Summary& summary, const Row& row) {
    summary.identical += row.isIdentical() && !keepsUncomparedValue(row);
    summary.skipped += row.skip != Skip::None;
    summary.blocked += row.isBlocked();
    summary.extras += row.goal == Goal::DeleteExtra && row.action == Action::Delete;
    if (!row.isApplied()) return;

    summary.creates += row.action == Action::Create;
    summary.changes += row.action == Action::Change;
    summary.deletes += row.action == Action::Delete;
    summary.widening += row.widening != Widening::None;
    summary.atRisk += row.isExpectedToFail();
    summary.unpredictable += row.risk == Risk::Unknown;
    summary.invalidValues += row.hasInvalidValue;
    summary.aclConflicts += row.hasAclConflict;
    summary.temporaryAcls += row.method == Method::TemporaryAcl;

    const std::size_t entries = row.seen.acl != nullptr ? row.seen.acl->size() : 1;
    summary.undoBytes += sizeof(Step) + row.path.size() + entries * sizeof(jute::Acl);
    if (row.goal != Goal::SetAcl) summary.undoBytes += static_cast<std::size_t>(row.seen.bytes);
}

void noteLimits(Plan& plan) {
    const std::vector<Sentence> quotas = quotaWarnings(plan), values = oversizedValueWarnings(plan);
    std::ranges::copy(quotas, std::back_inserter(plan.summary.warnings));
    std::ranges::copy(values, std::back_inserter(plan.summary.details));
    plan.summary.mayExceedLimit = !quotas.empty() || !values.empty();
}

void noteAcls(Plan& plan) {
    std::size_t undeletable = 0, unreadable = 0;
    for (const Row& row : plan.rows) {
        if (!row.isApplied() || row.isExpectedToFail()) continue;
        const bool isNew = row.action == Action::Create;
        if (isNew || row.setsAcl()) unreadable += !plan.access.mayHave(row.acl, jute::kPermRead);
        if (isNew && row.parent != Row::kNoParent)
            undeletable += !plan.access.mayHave(plan.rows[row.parent].acl, jute::kPermDelete);
    }

    std::vector<Sentence>& details = plan.summary.details;
    if (plan.access.isUnreported)
        details.push_back(Core::tr("The server does not report this connection's identities, so the preview "
                                   "cannot predict every failure that an ACL may cause."));
    if (const auto kept = std::ranges::count(plan.rows, true, &Row::keepsOtherAcl); kept > 0)
        details.push_back(Core::tr(
            "%1 {znode has|znodes have} the same value as the source, and {keeps|keep} a different ACL.",
            kept));
    if (plan.summary.temporaryAcls > 0)
        details.push_back(Core::tr("%1 {znode gets|znodes get} a temporary ACL entry for this connection "
                                   "until the writes are complete.",
                                   plan.summary.temporaryAcls));
    if (undeletable > 0)
        details.push_back(Core::tr("This connection will not be able to delete %1 new {znode|znodes}, "
                                   "because of {its|their} parent's ACL.",
                                   undeletable));
    if (unreadable > 0)
        details.push_back(Core::tr("This connection will not be able to read %1 {znode|znodes} afterwards, "
                                   "because of {its|their} new ACL.",
                                   unreadable));
    plan.summary.mayLockOut = undeletable + unreadable > 0;
}

void noteDeletedEphemerals(Plan& plan) {
    const auto count = std::ranges::count_if(plan.rows, [](const Row& row) {
        return row.selected && row.action == Action::Delete &&
               row.seen.owner == SeenState::Owner::OtherSession;
    });
    if (count > 0)
        plan.summary.warnings.push_back(Core::tr(
            "%1 ephemeral {znode belongs|znodes belong} to another session and cannot be restored.", count));
}

void noteKeptValues(Plan& plan) {
    const auto first = std::ranges::find_if(plan.rows, keepsUncomparedValue);
    if (first == plan.rows.end() || plan.isUndo) return;

    plan.summary.warnings.push_back(
        Core::tr("%1 {znode keeps its|znodes keep their} current value, because the source has none, for "
                 "example %2. In a folder, an empty file named zknode.data clears such a value.",
                 std::ranges::count_if(plan.rows, keepsUncomparedValue), first->path));
}

void noteUnlistedChildren(Plan& plan) {
    const auto count = std::ranges::count_if(plan.rows, [](const Row& row) {
        const bool isRecursive = row.goal == Goal::Delete || row.goal == Goal::SetAcl;
        return isRecursive && row.exclusion == Skip::None && row.seen.presence == Presence::Unreadable;
    });
    if (count > 0)
        plan.summary.warnings.push_back(
            Core::tr("%1 {znode|znodes} cannot be read, so any descendants are not included.", count));
}

} // namespace

void summarise(Plan& plan) {
    for (const Row& row : plan.rows)
        countRow(plan.summary, row);
    if (plan.isForFolder) return;

    noteLimits(plan);
    noteDeletedEphemerals(plan);
    noteUnlistedChildren(plan);
    noteKeptValues(plan);
    noteAcls(plan);
    plan.summary.lostCounters = lostCountersWarning(plan);
}

} // namespace zk::plan
