// The functions that produce plans (plan.h). They only read. The result is evaluated, and has the default
// selection: every row, except extra znodes, rows with a Caution, and rows that a write would open.
//
// Call the functions that take a client on that client's thread. They repeat requests after a lost
// connection, and fail if the session ends, if they are stopped (acts::isCancelled) or if a subtree is too
// large (acts::isTooLarge). No callback runs after the client has been destroyed.
#pragma once

#include "plan/plan.h"

namespace zk::plan {

using OnPlan = acts::OnFinished<Plan>;

// Returns why the value `after` is invalid, or an empty message. `before` is null for a new znode. It runs on
// the client's thread.
using ValueCheck =
    std::function<Sentence(const std::string& path, const Buffer* before, const Buffer& after)>;

// The options that all producers share.
struct PlanningOptions {
    scheduling::Stopped stopped = {};
    // If set, this is called for each znode that has been inspected, with its probable action.
    std::function<void(const std::string& path, Action action)> inspected = {};
    std::size_t maxZnodes = 4'000'000; // The limit for the znodes that are found by listing subtrees.
    ValueCheck checkValue =
        {}; // If set, it checks each value that would be written. See Row::hasInvalidValue.
    // If true, planAcl() requests the connection's identities, which show whether it could undo the plan.
    bool predictsLockout = false;
};

// What the caller knows about the source and the destination of a write.
enum class TreeRelation {
    Known, // The paths show which znodes are the same, or it does not matter because the source remains.
    MayBeOneTree, // The source will be deleted through another connection, which may lead to the same znodes.
};

// Describes a paste, move, import, upload, restore or replacement, or the copy of compared znodes.
struct WriteRequest {
    SharedWanted znodes; // They have their paths at the destination, in any order.
    Choices choices = {};
    TreeRelation relation = TreeRelation::Known;

    // If true, the destination's znodes that the source lacks get rows with Goal::DeleteExtra.
    bool findsExtras = false;
    // These subtrees of the destination, and those with a name that `excludesName` accepts, are never
    // deleted. If the source is below the destination, add its roots.
    subtrees::PathSet spared = {};
    std::function<bool(std::string_view name)> excludesName = {};

    // The plan takes these unchanged. If `extrasProblem` is set, it lists no extra znodes.
    std::vector<subtrees::Omission> omissions = {};
    subtrees::PathSet omittedTargets = {};
    std::vector<Sentence> warnings = {};
    Sentence extrasProblem = {};
    const jute::Dialect* sourceDialect = &jute::kZooKeeperDialect;
};
// Returns the request that writes each root of the source at its target. It spares whatever the source has
// omitted, and an empty source deletes nothing. `expected` has paths at the destination. The function may be
// called on any thread.
WriteRequest requestToWrite(subtrees::SubtreeContents source, const std::vector<std::string>& targets,
                            const Expectations& expected = {});
// Plans a write, and the creation of any missing ancestors.
void planWrite(client::Client& client, WriteRequest request, PlanningOptions options, OnPlan done);

// Plans to delete the roots and their descendants. `expected` has the states in which the user chose some of
// them. Fails with NoNode if the only root does not exist.
void planDeletion(client::Client& client, std::vector<std::string> roots, PlanningOptions options,
                  OnPlan done, Expectations expected = {});
// Plans to delete exactly these znodes, which have Goal::Delete.
void planExactDeletion(client::Client& client, SharedWanted znodes, PlanningOptions options, OnPlan done);

// Plans to give the roots and their descendants this ACL. It fails in the same way as planDeletion().
void planAcl(client::Client& client, std::vector<std::string> roots, const Acl& acl, PlanningOptions options,
             OnPlan done);

// What a recursive change of ACLs has not reached.
struct MissedAcls {
    std::vector<std::string> paths; // These were created after the plan was made, and have another ACL.
    std::size_t unlisted = 0;       // The number of znodes whose children the session cannot list now.
};
// Lists the roots again after a plan of planAcl() has been applied. It fails in the same way as planAcl().
void findMissedAcls(client::Client& client, std::shared_ptr<const Plan> applied, scheduling::Stopped stopped,
                    acts::OnFinished<MissedAcls> done);

// In a plan of planAcl(), deselects each descendant that has a stricter ACL than its root, if the new ACL
// would grant more than that one. Somebody has protected such a znode deliberately.
void deselectStricterAcls(Plan& plan);

// Plans to give each znode its previous state; see reversalOf() in step.h. A znode that has changed
// again since gets Caution::Changed.
void planUndo(client::Client& client, SharedWanted previous, PlanningOptions options, OnPlan done);

// Plans what remains of an interrupted operation; see intentOf() in undo_record.h.
void planIntents(client::Client& client, SharedWanted intents, PlanningOptions options, OnPlan done);

// A create, setData or delete operation, and the znode as the user saw it, unless it is to be created.
struct TransactionStep {
    client::Op op;
    acts::Image before;
};
// Returns a plan whose selected rows are committed atomically. It may be called on any thread.
Plan planTransaction(const std::vector<TransactionStep>& steps, SessionId session);

} // namespace zk::plan
