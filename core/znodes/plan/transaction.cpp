#include "plan/transaction.h"

#include "plan/creation_acl.h"
#include "plan/producers.h"
#include "plan/row_write.h"
#include "tree/path.h"
#include "writes/lost_write.h"

#include <algorithm>

namespace zk::plan {
namespace {

using jute::ErrorCode;

client::Op operationFor(const Plan& plan, std::size_t index) {
    const Row& row = plan.rows[index];
    const std::int32_t version = plan.choices.evenIfChanged ? -1 : row.seen.revision.version;
    if (row.action == Action::Delete) return client::DeleteOp{row.path, version};
    if (row.action == Action::Change) return client::SetDataOp{row.path, row.value(), version};
    return plan.transaction.empty() ? creationOf(row) : plan.transaction[index];
}

// A transaction can write one path repeatedly, as when it deletes a znode and creates it again. The result
// has the first state of each path, and its last revision.
Steps mergedByPath(Steps steps) {
    std::ranges::stable_sort(steps, tree::inTreeOrder, &Step::path);

    Steps merged;
    for (Step& step : steps) {
        if (merged.empty() || merged.back().path != step.path) {
            merged.push_back(std::move(step));
        } else {
            merged.back().after = step.after;
            if (step.parts == Parts::ValueAndAcl) merged.back().parts = step.parts;
        }
    }
    return merged;
}

// A multi can neither set ACLs nor wait for a temporary one, and a server rejects a request of about 1 MB.
bool fitsOneRequest(const Plan& plan) {
    constexpr std::size_t kMaxBytes = 1'000'000, kBytesPerOperation = 64;
    std::size_t bytes = 0;
    for (const Row& row : plan.rows) {
        if (!row.isApplied()) continue;
        if (row.setsAcl() || row.method != Method::Direct) return false;
        bytes += kBytesPerOperation + row.path.size() + (row.value() ? row.value()->size() : 0);
    }
    return bytes <= kMaxBytes && plan.summary.advances.empty();
}

// The state of one commit. The three lists have an element for each selected row.
struct Commit {
    std::shared_ptr<const Plan> plan;
    std::vector<std::size_t> rows = {};
    std::vector<client::Op> ops = {};
    std::vector<Attempt> attempts = {};
    RowResults results = {};
    std::set<std::size_t> changed = {};
    bool canBeUndone = true;

    void add(std::size_t index) {
        rows.push_back(index);
        ops.push_back(operationFor(*plan, index));

        const Row& row = plan->rows[index];
        const Parts parts = row.action == Action::Change ? Parts::Value : Parts::ValueAndAcl;
        attempts.push_back({.path = row.path, .parts = parts, .deletes = row.action == Action::Delete});
    }

    // The server compares only versions, so it would not notice a znode that was recreated.
    void check(std::size_t position, Result<acts::Image> now) {
        const Row& row = plan->rows[rows[position]];
        if (!now) {
            // An ACL may allow writing without reading, so an unreadable znode prevents only the undo.
            if (!client::is(now.error(), ErrorCode::NoAuth)) reject(position, now.error());
            canBeUndone = false;
            return;
        }

        if (!matches(plan->expectationOf(row), writes::revisionOf(now->stat))) {
            changed.insert(rows[position]);
            if (!plan->choices.evenIfChanged) results.emplace(rows[position], Outcome::Changed);
        }
        attempts[position].before = stateOf(std::move(*now));
    }

    // The parent of a creation that inherits its ACL may have been protected during the review.
    void checkAcl(std::size_t position, const Result<Acl>& now) {
        if (!now) return reject(position, now.error());
        if (*now == std::get<client::CreateOp>(ops[position]).acl) return;
        reject(position, acts::refusal(ErrorCode::InvalidAcl,
                                       Core::tr("the parent's ACL has changed. Review the changes again.")));
    }

    // Records an error that has certainly prevented the commit.
    void reject(std::size_t position, const Error& error) {
        if (client::is(error, ErrorCode::BadVersion))
            results.emplace(rows[position], Outcome::Changed);
        else
            results.emplace(rows[position], writes::isInDoubt(error) ? writes::notApplied() : error);
    }

    // Announces each znode, except sequential ones, whose names are not known yet. It then releases the
    // receiver, because the response may never arrive.
    void announce(UndoRecord* undo) const {
        const auto beforeChange = undo != nullptr ? std::exchange(undo->beforeChange, nullptr) : nullptr;
        if (!beforeChange || !canBeUndone) return;

        for (std::size_t position = 0; position < rows.size(); ++position) {
            const auto* create = std::get_if<client::CreateOp>(&ops[position]);
            if (create == nullptr || !jute::isSequential(create->mode)) beforeChange(attempts[position]);
        }
    }

    void receive(const Result<std::vector<client::OpOutcome>>& outcomes, UndoRecord* undo) {
        for (std::size_t position = 0; position < rows.size(); ++position) {
            if (!outcomes) {
                results.emplace(rows[position], outcomes.error());
                continue;
            }

            // In a failed multi, the operations before the cause report Ok, and those after it this code.
            const ErrorCode code = (*outcomes)[position].err;
            const bool isCause = code != ErrorCode::Ok && code != ErrorCode::RuntimeInconsistency;
            if (isCause) reject(position, acts::refusal(code, {}));
        }
        if (!results.empty()) return;

        Steps steps;
        for (std::size_t position = 0; position < rows.size(); ++position) {
            const Action action = plan->rows[rows[position]].action;
            Step& step = steps.emplace_back(stepOf(std::move(attempts[position]), {}));
            if (action == Action::Create) step.path = (*outcomes)[position].path;
            if (action != Action::Delete) step.after = writes::revisionOf((*outcomes)[position].stat);
            results.emplace(rows[position], Outcome::Applied);
        }
        if (undo != nullptr && canBeUndone) undo->steps = mergedByPath(std::move(steps));
    }
};

// Returns the row of a step, and fills `wanted` with its value.
Row rowOfStep(Plan& plan, const TransactionStep& step, Wanted& wanted) {
    Row row{.path = writes::pathOfOp(step.op), .wanted = &wanted, .goal = Goal::Write};
    wanted.path = row.path;
    if (const auto* create = std::get_if<client::CreateOp>(&step.op)) {
        wanted.value = create->data;
        row.seen.presence = Presence::Missing;
        row.action = Action::Create;
        row.acl = plan.intern(create->acl);
        if (!inheritsAcl(step)) row.sourceAcl = row.acl;
        return row;
    }

    row.seen = plan.stateOf(row.path, step.before.stat, step.before.acl);
    row.acl = row.seen.acl;
    if (const auto* set = std::get_if<client::SetDataOp>(&step.op)) {
        wanted.value = set->data;
        row.seen.revision.version = set->version;
        row.seen.valueDiffers = true;
        row.action = Action::Change;
    } else {
        row.seen.revision.version = std::get<client::DeleteOp>(step.op).version;
        row.goal = Goal::Delete;
        row.action = Action::Delete;
    }
    return row;
}

} // namespace

Plan planTransaction(const std::vector<TransactionStep>& steps, SessionId session) {
    const auto wanted = std::make_shared<WantedZnodes>(steps.size());
    Plan plan;
    plan.session = session;
    plan.wanted = wanted;
    for (std::size_t index = 0; index < steps.size(); ++index) {
        plan.rows.push_back(rowOfStep(plan, steps[index], (*wanted)[index]));
        plan.transaction.push_back(steps[index].op);
    }

    for (Row& row : plan.rows) {
        const auto parent = std::ranges::find_if(plan.rows, [&](const Row& each) {
            return row.path != "/" && each.action == row.action && each.path == tree::parentOf(row.path);
        });
        if (parent != plan.rows.end()) row.parent = static_cast<std::uint32_t>(parent - plan.rows.begin());
    }
    evaluate(plan);
    return plan;
}

void decideAtomicity(Plan& plan) {
    Summary& summary = plan.summary;
    summary.isAtomic = !plan.transaction.empty();
    if (!plan.prefersTransaction) return;

    // Clients see a mixture of old and new states if the rows take several requests, or if some are left out.
    const auto isLeftOut = [](const Row& row) { return row.isListed() && !row.isApplied(); };
    summary.isAtomic = fitsOneRequest(plan);
    summary.splitsTransaction =
        summary.applied() > 0 && (!summary.isAtomic || std::ranges::any_of(plan.rows, isLeftOut));
}

void commitTransaction(client::Client& client, std::shared_ptr<const Plan> plan,
                       std::shared_ptr<UndoRecord> undo, OnCommitted done) {
    const auto commit = std::make_shared<Commit>(Commit{std::move(plan)});
    for (const std::size_t index : appliedRowsInOrder(*commit->plan))
        commit->add(index);
    if (commit->rows.empty()) return done({}, {});

    client.sync("/", [](const auto&) {}); // The server that responds may lag behind the leader.
    for (std::size_t position = 0; position < commit->ops.size(); ++position) {
        const Row& row = commit->plan->rows[commit->rows[position]];
        const auto* create = std::get_if<client::CreateOp>(&commit->ops[position]);
        const bool inheritsFromExisting =
            !commit->plan->transaction.empty() && row.sourceAcl == nullptr && row.parent == Row::kNoParent;
        if (create == nullptr)
            acts::readImage(
                client, writes::pathOfOp(commit->ops[position]),
                [commit, position](Result<acts::Image> now) { commit->check(position, std::move(now)); });
        else if (inheritsFromExisting)
            readCreationAcl(client, create->path, create->acl,
                            [commit, position](const Result<Acl>& now) { commit->checkAcl(position, now); });
    }

    // Responses arrive in order, so this one follows all of the checks.
    client.sync(
        "/", [&client, commit, undo = std::move(undo), done = std::move(done)](const Result<void>& synced) {
            if (!synced) commit->reject(0, synced.error());
            if (!commit->results.empty()) return done(commit->results, commit->changed);

            commit->announce(undo.get());
            client.multi(commit->ops, [commit, undo, done](const auto& outcomes) {
                commit->receive(outcomes, undo.get());
                done(commit->results, commit->changed);
            });
        });
}

} // namespace zk::plan
