#include "undo/reversal.h"

#include "plan/undo_record.h"

namespace zk::undo {

static plan::WantedZnodes previousStatesOf(const Change& change) {
    const std::string& path = change.roots.front();
    const plan::Versions left{change.left.czxid, change.left.version};

    switch (change.kind) {
    case Change::Kind::Create: return {{.path = path, .goal = plan::Goal::Delete, .expected = left}};
    case Change::Kind::Set:
        return plan::reversalOfEdit(change.before->front(), change.left.czxid, change.left.version);
    case Change::Kind::Acl: return plan::reversalOf(plan::RecordKind::Acls, *change.before);
    case Change::Kind::Delete: return plan::reversalOf(plan::RecordKind::Deletions, *change.before);
    default: return plan::reversalOf(plan::RecordKind::Writes, *change.before);
    }
}

void planReversal(client::Client& client, const Change& change, plan::PlanningOptions options,
                  plan::OnPlan done) {
    // Earlier releases recorded only the roots of the znodes that an undo had restored.
    if (change.kind == Change::Kind::Restore)
        return plan::planDeletion(client, change.roots, std::move(options), std::move(done));

    const bool wasAtomic = change.origin.kind == Origin::Kind::Commit;
    plan::planUndo(client, std::make_shared<const plan::WantedZnodes>(previousStatesOf(change)),
                   std::move(options), [wasAtomic, done = std::move(done)](acts::OrFailure<plan::Plan> made) {
                       if (made && wasAtomic) {
                           made->prefersTransaction = true;
                           made->choices.counters = plan::CounterRule::None; // They need separate requests.
                           evaluate(*made);
                       }
                       done(std::move(made));
                   });
}

bool mayHaveRemovedSource(const Change& removal, const Change& copy) {
    return isMovedCopy(copy) && removal.movedTo == copy.roots.front() && removal.atMs >= copy.atMs;
}

} // namespace zk::undo
