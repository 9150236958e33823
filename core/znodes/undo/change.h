// A Change is one entry of the undo history: the steps (plan/step.h) that one command has made. The steps
// alone determine what its undo writes. Everything here is a plain value, and may be used on any thread.
#pragma once

#include "plan/step.h"
#include "subtrees/quota.h"

namespace zk::undo {

// The command that made a change. It chooses the wording, and whether the undo is shown in a review.
struct Origin {
    // The enumerators' values are part of the file format, so add new ones at the end.
    enum class Kind {
        Write, // Any mixture of steps.
        SetValue,
        SetAcl,
        SetQuota,
        Create,
        Delete,
        Copy,
        Move, // It has written the destination of a move whose source may have been removed.
        Import,
        Restore,
        Replace,
        Commit, // It was one transaction, and so is its undo if possible.
    };

    Kind kind = Kind::Write;
    // Names the connection and the path, the file, or the two texts of a replacement. It may be empty.
    std::string source = {};
};

// A quota is not the state of a znode, so its change has no steps. Empty limits mean that there is no quota.
struct QuotaChange {
    std::optional<subtrees::QuotaLimits> before, after;
};

// Undoing a newer change brings back what a step had written, but under a new revision. A Link has the latest
// revisions at which the znode had the step's value and its ACL.
struct Link {
    writes::Revision value, acl;
    bool operator==(const Link&) const = default;
};

struct Change {
    // The enumerators' values are part of the file format.
    enum class Stage { Done, InProgress, Undone, Partial };

    Origin origin = {};
    std::vector<std::string> roots; // The subtrees that were changed. There is at least one.
    std::size_t count = 1;          // The number of znodes.
    // The steps that an undo reverts, parents first. The list is never empty, but it is null if no copy is
    // kept.
    std::shared_ptr<const plan::Steps> steps = {};
    std::optional<QuotaChange> quota = {};  // The change of the quota of the only root.
    std::map<std::string, Link> links = {}; // By path. They override Step::after when the change is undone.

    std::string movedTo = {}; // If this change removed the source of a move, this is the target path.
    std::string copy = {}; // With `movedTo`, the `name` of the change that wrote the target; see reversal.h.

    Stage stage = Stage::Done;
    bool reverts = false;    // True if this change undid another one.
    std::size_t unknown = 0; // The number of writes that may not have been applied. `count` includes them.
    std::int64_t atMs = 0;   // Milliseconds since 1970.
    std::string name = {};   // uniqueName() supplies this name, which is also the stem of the file's name.

    // Only a change from an earlier format (earlier_formats.h) can have these limitations.
    bool listsOnlyRoots = false;     // It has no steps, and created its roots with all of their descendants.
    bool estimatesRevisions = false; // A step that seems to have set both parts may have set only one.
    bool predatesEncryption = false; // It is stored in clear text, and may remain so if there is no key.

    // Returns the step of a change to one znode. Returns null for any other change, or if no copy is kept.
    const plan::Step* onlyStep() const { return count == 1 && steps ? &steps->front() : nullptr; }
    // Returns true if the change has what its undo needs.
    bool hasCopy() const { return steps || quota || listsOnlyRoots; }
    // Returns true if an undo would bring back a previous value or ACL.
    bool hasPreviousStates() const;
    // Returns true if the change is an undo that has only recreated znodes.
    bool isRestoration() const { return reverts && (steps || listsOnlyRoots) && !hasPreviousStates(); }
};

// Returns the change that consists of these steps, in any order. Without steps, its `count` is 0.
Change changeOf(Origin origin, std::vector<std::string> roots, plan::Steps steps);
// Returns the change of a single write, whose origin follows from the step.
Change changeOf(plan::Step step);
// Returns the change of the quota of a subtree.
Change changeOf(const std::string& path, const QuotaChange& quota);

// Returns the paths of the steps that are not descendants of others in the list.
std::vector<std::string> topmostPaths(const plan::Steps& steps);

} // namespace zk::undo
