// A Step records what one write has done to one znode, and is all that an undo needs. The executor and the
// console's single writes produce steps, and the undo history stores them (undo/change.h). Everything here is
// a plain value, and may be used on any thread.
#pragma once

#include "plan/wanted.h"

namespace zk::plan {

// A znode as it was read at one moment.
struct State {
    std::optional<Buffer> value; // It is empty if only the ACL was read.
    std::optional<Acl> acl;      // It is empty if the ACL could not be read.
    jute::Stat stat;

    writes::Revision revision() const { return writes::revisionOf(stat); }
};

// The parts of a znode that a write is responsible for. Its undo restores these parts, and reports a conflict
// if one of them has changed since. The enumerators' values are part of the file format.
enum class Parts : std::uint8_t { Value, Acl, ValueAndAcl };

struct Step {
    std::string path;
    Parts parts = Parts::ValueAndAcl;
    std::optional<State> before = {};           // It is empty if the znode did not exist.
    std::optional<writes::Revision> after = {}; // It is empty if the znode was deleted, or has been since.

    bool isCreation() const { return !before; }
    bool isDeletion() const { return before && !after; }
    // These return true if the znode exists afterwards, with a new version of that part.
    bool hasSetValue() const;
    bool hasSetAcl() const;
};
using Steps = std::vector<Step>;

// A write that is about to be sent. It becomes a Step when its result is known.
struct Attempt {
    std::string path;
    Parts parts = Parts::ValueAndAcl;
    std::optional<State> before = {}; // It is empty if the znode does not exist.
    bool deletes = false;
};

// Returns the step of an attempt that has left its znode with this revision, or has deleted it.
Step stepOf(Attempt attempt, std::optional<writes::Revision> after);
// Returns the state of a znode that was read completely.
State stateOf(acts::Image znode);
// Returns the approximate memory of a step with this path and previous state, in bytes.
std::size_t memoryOf(const std::string& path, const std::optional<State>& before);

// Returns what undoes the steps, in the same order, for planUndo(). Each znode should get its state `before`
// or be deleted, and is expected in the revision `after`.
WantedZnodes reversalOf(const Steps& steps);

} // namespace zk::plan
