#include "plan/plan.h"

#include "acts/znode_kind.h"
#include "client/dialect_rules.h"
#include "plan/counters.h"
#include "plan/evaluation.h"
#include "plan/replica_loss.h"
#include "plan/transaction.h"
#include "subtrees/sequence_counter.h"
#include "tree/path.h"

#include <algorithm>

namespace zk::plan {
namespace {

// Gives the ancestors that have the row's action the row's selection.
void spreadToAncestors(std::vector<Row>& rows, const Row& row) {
    for (std::uint32_t index = row.parent; index != Row::kNoParent; index = rows[index].parent) {
        if (rows[index].action != row.action || rows[index].selected == row.selected) return;
        rows[index].selected = row.selected;
    }
}

// Returns true if an ancestor with the row's action has this selection.
bool inheritsSelection(const std::vector<Row>& rows, const Row& row, bool selected) {
    for (std::uint32_t index = row.parent; index != Row::kNoParent; index = rows[index].parent) {
        if (rows[index].action != row.action) return false;
        if (rows[index].selected == selected) return true;
    }
    return false;
}

// A znode needs its parent to be created, and its children to be deleted. Selecting a row therefore selects
// the rows that it needs, and deselecting it deselects those that need it.
void spreadSelection(Plan& plan, bool selected) {
    const Action upwards = selected ? Action::Create : Action::Delete;
    const Action downwards = selected ? Action::Delete : Action::Create;
    for (Row& row : plan.rows) {
        if (row.action == upwards && row.selected == selected) spreadToAncestors(plan.rows, row);
        if (row.action == downwards && inheritsSelection(plan.rows, row, selected)) row.selected = selected;
    }
}

// Makes the deselected rows refer to the whole value of their source again.
void dropDeselectedParts(Plan& plan) {
    for (Row& row : plan.rows) {
        if (row.selected || !row.partial) continue;
        row.partial.reset();
        row.hasInvalidValue = plan.valueProblems.contains(row.path);
    }
}

} // namespace

const Buffer& Row::wholeValue() const {
    static const Buffer kNone;
    return wanted != nullptr && wanted->value ? *wanted->value : kNone;
}

Expected Plan::expectationOf(const Row& row) const {
    const writes::Revision& seen = row.seen.revision;

    // A transaction cannot change ACLs, so a new ACL does not conflict with it.
    if (!transaction.empty()) return Versions{seen.czxid, seen.version};
    return unchangedSince(seen, row.goal);
}

bool Plan::changesValue(const Row& row, const Buffer& current) const {
    return !client::isSameValue(current, row.value(), dialect->storesNullValues ? *sourceDialect : *dialect);
}

SeenState Plan::stateOf(std::string_view path, const jute::Stat& stat, const Acl& acl) {
    SeenState state{writes::revisionOf(stat),
                    intern(acl),
                    stat.dataLength,
                    stat.numChildren,
                    static_cast<std::int32_t>(subtrees::counterOf(path, stat)),
                    Presence::Present};
    state.ctime = stat.ctime;
    if (acts::isEphemeral(stat))
        state.owner =
            stat.ephemeralOwner == session ? SeenState::Owner::ThisSession : SeenState::Owner::OtherSession;
    return state;
}

void evaluate(Plan& plan) {
    plan.summary = {.warnings = plan.sourceWarnings};
    dropDeselectedParts(plan);

    // The producers of transactions and downloads decide the actions themselves.
    const bool followsRules = plan.transaction.empty() && !plan.isForFolder;
    if (followsRules) decideActions(plan);
    spreadSelection(plan, false);

    if (followsRules) {
        predictRisks(plan);
        planCounters(plan);
        planTemporaryAcls(plan);
    }
    summarise(plan);
    decideAtomicity(plan);
}

void addOwnDigests(Plan& plan, const std::vector<client::Identity>& identities) {
    if (plan.access.identities.empty() || identities.empty()) return;

    std::ranges::copy(possibleDigests(identities), std::back_inserter(plan.access.identities));
    evaluate(plan);
}

void select(Plan& plan, std::span<const std::size_t> indices, bool selected) {
    for (const std::size_t index : indices)
        plan.rows[index].selected = selected;
    spreadSelection(plan, selected);
    evaluate(plan);
}

void selectIf(Plan& plan, const std::function<bool(const Row&)>& matches, bool selected) {
    for (Row& row : plan.rows)
        if (matches(row)) row.selected = selected;
    select(plan, {}, selected);
}

void selectPart(Plan& plan, std::size_t index, PartialValue part) {
    Row& row = plan.rows[index];
    if (row.action != Action::Change || !matches(plan.expectationOf(row), part.base)) return;

    row.hasInvalidValue = static_cast<bool>(part.problem);
    row.partial = std::make_shared<const PartialValue>(std::move(part));
    row.selected = true;
    plan.choices.evenIfChanged = false;
    evaluate(plan);
}

const Row* findRow(const Plan& plan, std::string_view path) {
    const auto row = std::ranges::lower_bound(plan.rows, path, tree::inTreeOrder, &Row::path);
    return row != plan.rows.end() && row->path == path ? &*row : nullptr;
}

std::vector<std::size_t> appliedRowsInOrder(const Plan& plan) {
    std::vector<std::size_t> order, deletions;
    for (std::size_t index = 0; index < plan.rows.size(); ++index) {
        const bool followsChildren = plan.transaction.empty() && plan.rows[index].action == Action::Delete;
        if (plan.rows[index].isApplied()) (followsChildren ? deletions : order).push_back(index);
    }

    order.insert(order.end(), deletions.rbegin(), deletions.rend());
    return order;
}

void deselectInvalidValues(Plan& plan) {
    if (plan.valueProblems.empty()) return;
    selectIf(plan, [](const Row& row) { return row.hasInvalidValue && row.action == Action::Change; }, false);
}

static bool recordSeenState(Plan& plan, std::size_t index, const acts::Image* now) {
    Row& row = plan.rows[index];
    SeenState state = now != nullptr ? plan.stateOf(row.path, now->stat, now->acl)
                                     : SeenState{.presence = Presence::Missing};
    if (state.presence == row.seen.presence && matches(plan.expectationOf(row), state.revision)) return false;

    if (row.partial) {
        row.selected = false;
        dropDeselectedParts(plan);
    }

    const bool hasVanished = now == nullptr;
    if (hasVanished && row.parent != Row::kNoParent) --plan.rows[row.parent].seen.children;
    state.valueDiffers = !hasVanished && writesValue(row) && plan.changesValue(row, now->bytes);
    row.seen = state;
    if (row.action == Action::Change) row.acl = state.acl; // evaluate() does not set it for a transaction.

    // Solr may have added a replica since the plan was made.
    if (state.valueDiffers && removesReplicas(row.path, now->bytes.value_or(""), row.value().value_or(""))) {
        row.erasesIndexes = true;
        row.selected = false;
    }

    // Only a write would recreate a znode that has vanished, and only a transaction would fail.
    const bool changeMatters = !hasVanished || row.goal == Goal::Write || !plan.transaction.empty();
    if (changeMatters) {
        row.caution = Caution::Changed;
        if (hasVanished || !plan.choices.evenIfChanged) row.selected = false;
    }
    return true;
}

bool updateSeenStates(Plan& plan, const std::map<std::size_t, const acts::Image*>& states) {
    bool hasChanged = false;
    for (const auto& [index, now] : states)
        hasChanged = recordSeenState(plan, index, now) || hasChanged;

    if (hasChanged) evaluate(plan);
    return hasChanged;
}

} // namespace zk::plan
