#include "plan/decisions.h"

namespace zk::plan {

std::set<std::size_t> Decisions::applyTo(Plan& fresh) {
    initialSelection_.clear();
    for (Row& row : fresh.rows) {
        initialSelection_.push_back(row.selected);

        // A selection that was made without a warning is not consent to a row that has one now.
        const auto decided = selection_.find(row.path);
        const bool needsNewConsent =
            fresh.isComparison && (row.hasInvalidValue || row.widening != Widening::None);
        const bool hasWarning = row.needsConsent() || needsNewConsent;
        if (decided != selection_.end() && !hasWarning) row.selected = decided->second;
    }
    if (!choices_) return {};

    const auto tied = [](const Choices& each) {
        return std::tie(each.acls, each.counters, each.evenIfChanged);
    };
    if (selection_.empty() && seen_.empty() && tied(fresh.choices) == tied(*choices_)) return {};

    fresh.choices = *choices_;
    evaluate(fresh);

    std::vector<bool> wasApplied;
    for (Row& row : fresh.rows) {
        wasApplied.push_back(row.isApplied());
        if (!hasChangedSinceSeen(fresh, row)) continue;

        row.caution = Caution::Changed;
        if (!fresh.choices.evenIfChanged && row.skip != Skip::Vanished) row.selected = false;
    }
    seen_.clear();
    evaluate(fresh);

    // This includes the rows that depend on a changed one.
    std::set<std::size_t> dropped;
    for (std::size_t index = 0; index < wasApplied.size(); ++index)
        if (wasApplied[index] && !fresh.rows[index].selected) dropped.insert(index);
    return dropped;
}

// A row with a warning is never selected again automatically, because its znode may have changed once more.
void Decisions::rememberSelection(const Plan& shown, const std::set<std::size_t>& dropped) {
    choices_ = shown.choices;
    for (std::size_t index = 0; index < shown.rows.size(); ++index) {
        const Row& row = shown.rows[index];
        selection_.erase(row.path);
        if (row.partial) selection_[row.path] = false; // The next plan would write the whole value.
        if (row.partial || row.selected == initialSelection_[index]) continue;

        const bool isOptional = shown.isComparison || row.goal == Goal::DeleteExtra;
        const bool isKept = row.selected ? isOptional : !dropped.contains(index);
        if (isKept) selection_[row.path] = row.selected;
    }
}

void Decisions::rememberStates(const Plan& shown, const Executor* run) {
    seen_.clear();
    for (std::size_t index = 0; index < shown.rows.size(); ++index) {
        const Row& row = shown.rows[index];
        // A conflict lasts until the user selects its row, so that planning again cannot clear it.
        const bool isAccepted = row.selected && !shown.choices.evenIfChanged;

        if (row.caution == Caution::Changed && !isAccepted)
            seen_[row.path] = Conflict();
        else if (run != nullptr)
            seen_[row.path] = unchangedSince(run->expectedRevision(index), row.goal);
        else
            seen_[row.path] = shown.expectationOf(row);
    }
}

bool Decisions::hasChangedSinceSeen(const Plan& fresh, const Row& row) const {
    if (seen_.empty() || row.goal == Goal::Ancestor) return false;
    if (row.isIdentical() || row.method == Method::Resume) return false; // Nothing would be lost.

    if (const auto state = seen_.find(row.path); state != seen_.end())
        return !matches(state->second, row.seen.revision);

    // A znode that has appeared in a subtree is not deleted unseen.
    if (row.goal != Goal::DeleteExtra) return row.goal == Goal::Delete;
    if (row.parent == Row::kNoParent) return false;
    const Row& parent = fresh.rows[row.parent];
    return parent.goal == Goal::DeleteExtra && seen_.contains(parent.path);
}

} // namespace zk::plan
