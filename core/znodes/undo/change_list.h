// A ChangeList is the undo history of one session in memory. It keeps the changes within a budget, and
// updates them when one is undone. It does no I/O: each function that modifies other changes returns their
// IDs, so that the caller can store and display them. Use each object on one thread at a time.
#pragma once

#include "subtrees/subtree_contents.h"
#include "undo/change.h"

#include <deque>

namespace zk::undo {

class ChangeList {
  public:
    static constexpr std::size_t kDefaultBudget = 64 * 1024 * 1024;

    // Only the list may replace `steps`.
    struct Entry : Change {
        int id = 0;            // It is positive, and unique within the list.
        std::size_t bytes = 0; // The memory of the steps.
        bool loaded = false;   // True if the change was made before this session was opened.
        bool unsaved = false;  // True if its file could not be written.
    };

    // Returns the changes, newest first.
    const std::deque<Entry>& entries() const { return entries_; }
    // These return null if there is no such change.
    const Entry* find(int id) const;
    Entry* find(int id) { return const_cast<Entry*>(std::as_const(*this).find(id)); }
    Entry* findNamed(const std::string& name);
    // Returns the position of a change in entries(), or -1.
    int indexOf(int id) const;
    // Returns the ID of the change that was added last, or 0.
    int lastId() const { return lastId_; }

    // Adds the newest change. If its steps alone exceed the budget, they are not kept.
    Entry& add(Change change);
    // Adds changes of earlier sessions, and sorts all changes by their names.
    void addLoaded(std::vector<Change> changes);
    // Removes a change, which must exist.
    void remove(int id);
    // Adds the steps of a later check or attempt of the same operation to a change in this list, unless no
    // copy of it is kept. The change keeps one step for each znode. Returns true if it was modified.
    bool addSteps(Entry& entry, const plan::Steps& steps);

    // The memory of all steps, and its limit, in bytes.
    std::size_t bytes() const { return bytes_; }
    std::size_t budget() const { return budget_; }
    void setBudget(std::size_t bytes) { budget_ = bytes; }
    // Drops the steps that do not fit in the budget. Newer changes have priority, but undos and the changes
    // that they have reverted get only the room that remains.
    std::vector<int> applyBudget();
    // Returns how many changes could no longer be undone if a change of this size were added.
    std::size_t displacedBy(std::size_t bytes) const;

    // Records that `undo` has reverted a change in this list, except for the znodes in `remaining`, which can
    // be undone later. It also links the older changes to the revisions that the undo has produced.
    std::vector<int> markUndone(Entry& undone, const plan::Steps& undo, const subtrees::PathSet& remaining);

  private:
    Entry makeEntry(Change change);
    std::vector<int> excess(std::size_t reserved) const;
    void setSteps(Entry& entry, std::shared_ptr<const plan::Steps> steps);

    std::deque<Entry> entries_;
    std::size_t bytes_ = 0, budget_ = kDefaultBudget;
    int lastId_ = 0;
};

} // namespace zk::undo
