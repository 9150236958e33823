// A Plan describes a change to many znodes before anything is written. Each kind of change has a function in
// producers.h that reads the server and returns a plan. The user then selects rows and makes choices, and an
// Executor (executor.h) applies the selected rows.
//
// A plan is a plain value. The functions here send no request, take time linear in the number of rows, and
// may be called on any thread. Copies of a plan share `acls`, so only one thread may update their states.
#pragma once

#include "plan/access.h"
#include "subtrees/quota.h"
#include "subtrees/subtree_contents.h"

#include <span>

namespace zk::plan {

// Decides the ACLs of written znodes. An ACL is protected unless it gives everyone every permission.
enum class AclRule : std::uint8_t {
    // Existing znodes keep their ACLs. A new znode keeps a protected source's ACL, and otherwise takes its
    // parent's. If both are protected but differ, the plan cannot be applied until one of the next two rules
    // has been chosen.
    Protect,
    PreferSource,
    PreferParent,
    // Existing znodes keep their ACLs, and every new znode takes its parent's, even if that is open.
    Parent,
    // New and existing znodes get the source's ACL. If it has none, a new znode takes its parent's.
    Reproduce,
};

// Decides which sequence counters are advanced; see counters.h.
enum class CounterRule : std::uint8_t {
    None, // The user accepts that numbers may repeat, so a lower counter is not a failure.
    Safe, // All counters, except those with CounterObstacle::MayBeContainer.
    All,
};

// Why a sequence counter cannot be advanced.
enum class CounterObstacle : std::uint8_t {
    MayBeContainer, // The znode exists and has never had a child. After one step, a container is deleted.
    Denied,
    TooFar,  // It would take more than subtrees::kMaxCounterSteps steps.
    Unknown, // The source or the destination does not reveal its counter, so the steps cannot be counted.
};

// What the user can choose for a whole plan. Call evaluate() after changing a choice.
struct Choices {
    AclRule acls = AclRule::Protect;
    CounterRule counters = CounterRule::Safe;
    bool evenIfChanged = false; // If true, a row is also written if its znode has changed since it was seen.
};

// An advance of the sequence counter of one row. Each step creates and deletes a temporary child.
struct CounterAdvance {
    std::size_t row = 0;
    std::int64_t target = 0, steps = 0;
};

// The totals of a plan with its current choices and selection.
struct Summary {
    // These count the rows that will be applied.
    std::size_t creates = 0, changes = 0, deletes = 0;
    std::size_t widening = 0, atRisk = 0, unpredictable = 0, aclConflicts = 0, invalidValues = 0;
    std::size_t temporaryAcls = 0;
    std::size_t undoBytes = 0;   // The memory that an UndoRecord will need, approximately.
    bool mayLockOut = false;     // True if the ACLs will probably prevent this connection from undoing a row.
    bool mayExceedLimit = false; // True if a hard quota or the limit for a request may reject a row.
    bool isAtomic = false;       // True if the rows are written in one multi request.
    bool splitsTransaction = false; // True if Plan::prefersTransaction is set, but clients can see a mixture.

    // These count rows regardless of the selection. `extras` counts the extra znodes that can be deleted.
    std::size_t identical = 0, skipped = 0, blocked = 0, extras = 0;

    std::vector<CounterAdvance> advances = {};
    std::int64_t counterSteps = 0; // The steps of all `advances`.
    // The rows whose counters stay lower than at the source, although the user has not accepted that.
    std::map<std::size_t, CounterObstacle> lowCounters = {};
    // The rows whose counters stay lower because of CounterRule::None, or because they are empty containers.
    std::vector<std::size_t> waivedCounters = {};
    Sentence lostCounters = {}; // A warning if an undo cannot restore the counters of deleted znodes.

    std::vector<Sentence> warnings = {}; // Problems that applying the plan may cause or leave behind.
    std::vector<Sentence> details = {};  // Further facts for a review or a dry run.

    std::size_t applied() const { return creates + changes + deletes; }
    // Returns true if the row's counter is not copied because of CounterObstacle::Unknown.
    bool hasUnknownCounter(std::size_t row) const;
    // Returns true if CounterRule::All would advance more counters.
    bool sparesPossibleContainers() const;
};

struct Plan {
    // The rows are in tree order, and each row's parent has a row too. A transaction is the exception: it has
    // one row for each of its operations, in their order.
    std::vector<Row> rows;
    Choices choices;
    Summary summary;

    std::vector<subtrees::Omission> omissions;     // What the source lacks, with its paths at the source.
    subtrees::PathSet omittedTargets;              // The paths of the omissions at the destination.
    std::vector<Sentence> sourceWarnings;          // Summary::warnings starts with these.
    Sentence extrasProblem;                        // If set, it explains why no extra znodes are listed.
    std::map<std::string, Sentence> valueProblems; // The results of the ValueCheck, by path.
    bool isUndo = false;
    bool isComparison = false;           // See comparison.h.
    bool isForFolder = false;            // If true, the rows describe files, and no Executor can apply them.
    bool prefersTransaction = false;     // If true, the selected rows are committed atomically if possible.
    std::vector<client::Op> transaction; // If not empty, the selected rows are committed atomically.

    const jute::Dialect* sourceDialect = &jute::kZooKeeperDialect; // It is that of the source's server.

    // These members describe the connection for which the plan was made.
    const jute::Dialect* dialect = &jute::kZooKeeperDialect;
    SessionId session = 0;
    std::string chroot;
    const Acl* aclAboveChroot = nullptr; // It is read only if the chroot is missing, and is null if unknown.
    Access access;
    subtrees::Quotas quotas;

    // These members own the data to which the rows point.
    SharedWanted wanted;
    std::shared_ptr<std::set<Acl>> acls = std::make_shared<std::set<Acl>>();

    // Returns true if the plan must not be applied before the user has chosen another AclRule.
    bool needsAclChoice() const { return choices.acls == AclRule::Protect && summary.aclConflicts > 0; }
    // Returns true if the row only spares a znode that `omissions` lists with its reason.
    bool repeatsOmission(const Row& row) const {
        return row.skip == Skip::Omitted && omittedTargets.contains(row.path);
    }
    // Returns the plan's only copy of an ACL, or null for an empty one.
    const Acl* intern(const Acl& acl) { return acl.empty() ? nullptr : &*acls->insert(acl).first; }
    // Returns the state of an existing znode. `acl` is empty if it is unknown.
    SeenState stateOf(std::string_view path, const jute::Stat& stat, const Acl& acl);
    // Returns true if writing the row's value would change `current`, as far as both servers can distinguish.
    bool changesValue(const Row& row, const Buffer& current) const;
    // Returns why the value that a row writes is invalid. Row::hasInvalidValue must be true.
    const Sentence& valueProblemOf(const Row& row) const {
        return row.partial ? row.partial->problem : valueProblems.at(row.path);
    }
    // Returns the expectation that a row's znode is still as it was seen.
    Expected expectationOf(const Row& row) const;
};

// Derives the actions, ACLs, risks and the summary from the choices and the selection.
void evaluate(Plan& plan);

// Adds the digests of the connection's credentials to Plan::access, and evaluates the plan. whoAmI reports
// only user names, but the same user can have another password in an ACL.
void addOwnDigests(Plan& plan, const std::vector<client::Identity>& identities);

// Selects the rows with these indices and the rows that they depend on, or deselects them and the rows that
// depend on them. It then evaluates the plan. A creation depends on that of its parent, and a deletion on
// those of its children.
void select(Plan& plan, std::span<const std::size_t> indices, bool selected);
// Like select(), for the rows that `matches` accepts.
void selectIf(Plan& plan, const std::function<bool(const Row&)>& matches, bool selected);

// Selects a row that changes a value, and makes it write `part` instead of the source's value. It does
// nothing if the znode was not seen in the state from which `part` was derived. The row loses `part` when it
// is deselected or its znode changes. A part must not replace a later version, so Choices::evenIfChanged is
// cleared, and the caller must not set it again.
void selectPart(Plan& plan, std::size_t index, PartialValue part);

// Returns the row with this path, or null. The plan must not be a transaction.
const Row* findRow(const Plan& plan, std::string_view path);
// Returns the indices of the rows that will be applied, in an order in which single requests can apply them.
std::vector<std::size_t> appliedRowsInOrder(const Plan& plan);

// Deselects the rows that would replace a value with an invalid one, and evaluates the plan. New znodes stay
// selected, so that a copy is complete.
void deselectInvalidValues(Plan& plan);

// Records the states in which a review has just read the znodes of the rows with these indices. A missing
// znode has a null image. Returns true if one has changed. If the change matters, its row gets
// Caution::Changed, and is deselected unless Choices::evenIfChanged is set.
bool updateSeenStates(Plan& plan, const std::map<std::size_t, const acts::Image*>& states);

} // namespace zk::plan
