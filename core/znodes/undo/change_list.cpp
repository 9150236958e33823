#include "undo/change_list.h"

#include "tree/path.h"

#include <algorithm>

namespace zk::undo {
namespace {

using plan::Parts;
using plan::Step;
using writes::Revision;

// Returns false for a change that has been undone, and for an undo.
bool awaitsUndo(const Change& change) {
    return change.stage != Change::Stage::Undone && !change.reverts;
}

// An undo has brought back the value or the ACL of the revision `from`, as the revision `to`.
struct Relink {
    Revision from, to;
    bool movesValue = false, movesAcl = false;
};

// Finds the Relink of a znode. The steps must outlive the object.
class Relinks {
  public:
    Relinks(const plan::Steps& undone, const plan::Steps& undo, const subtrees::PathSet& remaining) {
        for (const Step& step : undone)
            if (step.before) undone_.push_back(&step);
        for (const Step& step : undo)
            if (step.after && !remaining.contains(step.path)) undo_.push_back(&step);

        for (StepIndex* steps : {&undone_, &undo_})
            if (!std::ranges::is_sorted(*steps, tree::inTreeOrder, &Step::path))
                std::ranges::stable_sort(*steps, tree::inTreeOrder, &Step::path);
    }

    std::optional<Relink> find(std::string_view path) const {
        const Step* const reverting = findLast(undo_, path);
        const Step* const step = reverting != nullptr ? findLast(undone_, path) : nullptr;
        if (step == nullptr) return {};

        // If the undo has kept a later ACL, that ACL remains a conflict for the older changes.
        return Relink{step->before.value().revision(), reverting->after.value(),
                      step->parts != Parts::Acl && reverting->hasSetValue(),
                      step->parts != Parts::Value && reverting->hasSetAcl()};
    }

  private:
    using StepIndex = std::vector<const Step*>; // In tree order.

    static const Step* findLast(const StepIndex& steps, std::string_view path) {
        const auto end = std::ranges::upper_bound(steps, path, tree::inTreeOrder, &Step::path);
        return end != steps.begin() && end[-1]->path == path ? end[-1] : nullptr;
    }

    StepIndex undone_, undo_;
};

Link movedLink(Link link, const Relink& relink) {
    const Revision& from = relink.from;
    const bool hasValue = link.value.czxid == from.czxid && link.value.version == from.version;
    const bool hasAcl = link.acl.czxid == from.czxid && link.acl.aversion == from.aversion;

    if (relink.movesValue && hasValue) link.value = relink.to;
    if (relink.movesAcl && hasAcl) link.acl = relink.to;
    return link;
}

// Returns true if a link of the change has moved.
bool relink(Change& change, const Relinks& relinks) {
    if (!change.steps) return false;

    bool hasMoved = false;
    for (const Step& step : *change.steps) {
        const auto found = step.after ? relinks.find(step.path) : std::nullopt;
        if (!found) continue;

        const auto known = change.links.find(step.path);
        const Link link =
            known != change.links.end() ? known->second : Link{step.after.value(), step.after.value()};
        if (const Link moved = movedLink(link, *found); moved != link) {
            change.links[step.path] = moved;
            hasMoved = true;
        }
    }
    return hasMoved;
}

// If another client has written between the two steps, an undo must bring back what that client wrote.
Step combinedStep(const Step& earlier, Step later) {
    const bool followsDirectly = later.before && later.after && earlier.after == later.before->revision();
    if (!followsDirectly) return later;

    later.before = earlier.before;
    if (later.parts != earlier.parts) later.parts = Parts::ValueAndAcl;
    return later;
}

} // namespace

const ChangeList::Entry* ChangeList::find(int id) const {
    const auto found = std::ranges::find(entries_, id, &Entry::id);
    return found == entries_.end() ? nullptr : &*found;
}

ChangeList::Entry* ChangeList::findNamed(const std::string& name) {
    const auto found = std::ranges::find(entries_, name, &Entry::name);
    return found == entries_.end() ? nullptr : &*found;
}

int ChangeList::indexOf(int id) const {
    const auto found = std::ranges::find(entries_, id, &Entry::id);
    return found == entries_.end() ? -1 : static_cast<int>(found - entries_.begin());
}

ChangeList::Entry ChangeList::makeEntry(Change change) {
    Entry entry{std::move(change), ++lastId_};
    setSteps(entry, entry.steps);
    if (entry.bytes > budget_) setSteps(entry, nullptr); // Dropping older steps would not make room for it.
    return entry;
}

ChangeList::Entry& ChangeList::add(Change change) {
    return entries_.emplace_front(makeEntry(std::move(change)));
}

void ChangeList::addLoaded(std::vector<Change> changes) {
    for (Change& change : changes)
        entries_.emplace_back(makeEntry(std::move(change))).loaded = true;
    std::ranges::sort(entries_, std::ranges::greater(), &Entry::name);
}

void ChangeList::remove(int id) {
    const auto entry = std::ranges::find(entries_, id, &Entry::id);
    bytes_ -= entry->bytes;
    entries_.erase(entry);
}

void ChangeList::setSteps(Entry& entry, std::shared_ptr<const plan::Steps> steps) {
    bytes_ -= std::exchange(entry.bytes, 0);
    entry.steps = std::move(steps);
    if (!entry.steps) return entry.links.clear();

    for (const Step& step : *entry.steps)
        entry.bytes += plan::memoryOf(step.path, step.before);
    bytes_ += entry.bytes;
}

bool ChangeList::addSteps(Entry& entry, const plan::Steps& steps) {
    if (!entry.steps) return false;

    plan::Steps known = *entry.steps, added;
    bool isModified = false;
    for (const Step& step : steps) {
        const auto same = std::ranges::lower_bound(known, step.path, tree::inTreeOrder, &Step::path);
        if (same == known.end() || same->path != step.path) {
            added.push_back(step);
        } else if (entry.stage == Change::Stage::Done && same->after != step.after) {
            *same = combinedStep(*same, step);
            entry.links.erase(step.path);
            isModified = true;
        }
    }
    if (added.empty() && !isModified) return false;

    entry.count += added.size();
    if (entry.stage == Change::Stage::Undone)
        entry.stage = Change::Stage::Partial;
    else
        std::ranges::move(known, std::back_inserter(added));

    std::ranges::sort(added, tree::inTreeOrder, &Step::path);
    setSteps(entry, std::make_shared<const plan::Steps>(std::move(added)));
    return true;
}

// Returns the changes whose steps do not fit if this many bytes are reserved.
std::vector<int> ChangeList::excess(std::size_t reserved) const {
    if (bytes_ + reserved <= budget_) return {};

    std::vector<const Entry*> candidates;
    std::size_t used = reserved;
    for (const Entry& entry : entries_) {
        const bool savesMemory = entry.hasPreviousStates() || (entry.steps && entry.count > 1);
        if (savesMemory)
            candidates.push_back(&entry);
        else
            used += entry.bytes;
    }
    std::ranges::stable_partition(candidates, [](const Entry* entry) { return awaitsUndo(*entry); });

    std::vector<int> ids;
    for (const Entry* entry : candidates) {
        if (used + entry->bytes <= budget_)
            used += entry->bytes;
        else
            ids.push_back(entry->id);
    }
    return ids;
}

std::vector<int> ChangeList::applyBudget() {
    std::vector<int> modified = excess(0);
    for (const int id : modified)
        setSteps(*find(id), nullptr);
    return modified;
}

std::size_t ChangeList::displacedBy(std::size_t bytes) const {
    return std::size_t(
        std::ranges::count_if(excess(bytes), [this](int id) { return awaitsUndo(*find(id)); }));
}

std::vector<int> ChangeList::markUndone(Entry& undone, const plan::Steps& undo,
                                        const subtrees::PathSet& remaining) {
    undone.stage = remaining.empty() ? Change::Stage::Undone : Change::Stage::Partial;
    if (!undone.steps) return {};

    const Relinks relinks(*undone.steps, undo, remaining);
    std::vector<int> modified;
    for (Entry& entry : entries_)
        if (relink(entry, relinks)) modified.push_back(entry.id);

    const auto rest = std::make_shared<plan::Steps>();
    std::ranges::copy_if(*undone.steps, std::back_inserter(*rest),
                         [&remaining](const Step& step) { return remaining.contains(step.path); });
    if (!rest->empty()) setSteps(undone, rest);
    return modified;
}

} // namespace zk::undo
