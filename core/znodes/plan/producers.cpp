#include "plan/producers.h"

#include "acts/znode_kind.h"
#include "plan/planner.h"
#include "subtrees/root_index.h"
#include "subtrees/sequence_counter.h"
#include "tree/path.h"

#include <algorithm>

namespace zk::plan {
namespace {

using acts::Image;

// Returns a request with one row for each znode.
Planner::Request requestFor(SharedWanted znodes) {
    constexpr std::size_t kUsualAncestors = 16;
    Planner::Request request;
    Plan& plan = request.plan;
    plan.wanted = std::move(znodes);
    plan.choices.acls = AclRule::Reproduce;

    plan.rows.reserve(plan.wanted->size() + kUsualAncestors);
    for (const Wanted& wanted : *plan.wanted)
        plan.rows.push_back({.path = wanted.path,
                             .wanted = &wanted,
                             .sourceAcl = wanted.acl ? plan.intern(*wanted.acl) : nullptr,
                             .goal = wanted.goal});
    return request;
}

// A parent that was recreated numbers its children from 0 again, so equal names need not be related.
bool mayBeUnrelated(const Plan& plan, const Row& row) {
    const std::optional<Identity>& origin = row.wanted->origin;
    const bool isSameZnode = origin && origin->czxid == row.seen.revision.czxid;
    if (!row.seen.valueDiffers || isSameZnode) return false;

    const std::int64_t number = subtrees::sequenceOf(row.path);
    return number >= 0 && number < plan.rows[row.parent].seen.counter;
}

// If the znodes of a replacement have been deleted with their parents, the parents must not reappear.
void deselectUnneededAncestors(Plan& plan) {
    std::vector<bool> isNeeded(plan.rows.size());
    for (std::size_t index = plan.rows.size(); index-- > 0;) {
        Row& row = plan.rows[index];
        if (row.goal == Goal::Ancestor && row.action == Action::Create) row.selected = isNeeded[index];
        if (row.selected && row.parent != Row::kNoParent) isNeeded[row.parent] = true;
    }
    evaluate(plan);
}

// An overwrite that may destroy somebody else's value or widen access needs the user's explicit selection.
void deselectDoubtfulChanges(Plan& plan) {
    for (Row& row : plan.rows) {
        if (row.action != Action::Change) continue;
        if (row.caution == Caution::None && mayBeUnrelated(plan, row))
            row.caution = Caution::SequenceCollision;
        if (row.caution != Caution::None || row.widening != Widening::None) row.selected = false;
    }
    deselectUnneededAncestors(plan);
}

// An ephemeral znode can be restored only for the session that owned it.
bool belongsToOtherSession(const Wanted& wanted, SessionId session) {
    return wanted.lifetime.mode == jute::CreateMode::Ephemeral && wanted.lifetime.owner != session;
}

// Since a value was written, its znode may have expired, or its ACL may have admitted further readers.
void withholdUnfaithfulUndos(Plan& plan) {
    for (Row& row : plan.rows) {
        if (row.goal != Goal::Write) continue;
        if (row.action == Action::Create && belongsToOtherSession(*row.wanted, plan.session))
            row.exclusion = Skip::Ephemeral;
        if (row.widening == Widening::ExposesValue || row.widening == Widening::NewReaders)
            row.selected = false;
    }
    evaluate(plan);
}

} // namespace

WriteRequest requestToWrite(subtrees::SubtreeContents source, const std::vector<std::string>& targets,
                            const Expectations& expected) {
    WriteRequest request;
    request.excludesName = source.excludesName;
    request.sourceDialect = source.dialect;
    if (Sentence warning = subtrees::omittedQuotasWarning(source))
        request.warnings.push_back(std::move(warning));

    // If the source has no children, all of the destination's would be extras, which is probably a mistake.
    if (source.znodes.size() > 1 && source.znodes.size() == source.roots.size())
        request.extrasProblem =
            Core::tr("The source has only single znodes without their parents, so no znodes are deleted.");
    else if (source.znodes.size() <= source.roots.size())
        request.extrasProblem = Core::tr("The source is empty, so no znodes are deleted. To empty the "
                                         "destination, delete its children instead.");

    const subtrees::PathSet omitted = subtrees::omittedPaths(source);
    const subtrees::RootIndex roots(source.roots);
    for (const std::string& path : omitted)
        for (const std::size_t index : roots.containing(path))
            request.omittedTargets.insert(
                subtrees::movedFrom(source.roots[index], {path}, targets[index]).front());
    request.spared = request.omittedTargets;

    // If a root or its ancestor is an omission, the absence of a znode from the source proves nothing.
    const auto isInDoubt = [&](const std::string& root) { return subtrees::containsAncestor(omitted, root); };
    if (std::ranges::any_of(source.roots, isInDoubt)) {
        request.extrasProblem =
            Core::tr("The source is incomplete, so no znodes are deleted. Use a complete export.");
        request.spared.insert(targets.begin(), targets.end());
    }

    // A copy of a whole tree has skipped /zookeeper without listing it.
    const bool isWholeTree = !source.roots.empty() && source.roots.front() == "/";
    if (isWholeTree && std::ranges::count(source.znodes, "/zookeeper", &Image::path) == 0)
        request.spared.insert(tree::join(targets.front(), "zookeeper"));

    request.omissions = std::move(source.omissions);
    WantedZnodes writes = writesOf(subtrees::placedAt(std::move(source), targets));
    for (Wanted& wanted : writes)
        if (const auto known = expected.find(wanted.path); known != expected.end())
            wanted.expected = known->second;

    request.znodes = std::make_shared<const WantedZnodes>(std::move(writes));
    return request;
}

void planWrite(client::Client& client, WriteRequest write, PlanningOptions options, OnPlan done) {
    Planner::Request request = requestFor(write.znodes);
    request.createsAncestors = true;
    request.relation = write.relation;
    request.plan.choices = write.choices;
    request.plan.omissions = std::move(write.omissions);
    request.plan.omittedTargets = std::move(write.omittedTargets);
    request.plan.sourceWarnings = std::move(write.warnings);
    request.plan.extrasProblem = write.extrasProblem;
    request.plan.sourceDialect = write.sourceDialect;

    const std::string chroot = client.status().chroot;
    for (Row& row : request.plan.rows)
        if (acts::isReserved(chroot, row.path)) row.exclusion = Skip::Reserved;

    if (write.findsExtras && !write.extrasProblem)
        request.sparesExtra = [spared = std::move(write.spared),
                               excludes = write.excludesName](const std::string& path) {
            return subtrees::containsAncestor(spared, path) || (excludes && excludes(tree::nameOf(path)));
        };

    Planner::run(client, std::move(request), std::move(options),
                 [done = std::move(done)](acts::OrFailure<Plan> plan) {
                     if (plan) deselectDoubtfulChanges(*plan);
                     done(std::move(plan));
                 });
}

void planDeletion(client::Client& client, std::vector<std::string> roots, PlanningOptions options,
                  OnPlan done, Expectations expected) {
    Planner::Request request;
    request.roots = subtrees::withoutDescendants(std::move(roots));
    request.expectedOfListed = std::move(expected);
    request.listedRow.goal = Goal::Delete;
    Planner::run(client, std::move(request), std::move(options), std::move(done));
}

void planExactDeletion(client::Client& client, SharedWanted znodes, PlanningOptions options, OnPlan done) {
    Planner::run(client, requestFor(std::move(znodes)), std::move(options), std::move(done));
}

void planAcl(client::Client& client, std::vector<std::string> roots, const Acl& acl, PlanningOptions options,
             OnPlan done) {
    if (acl.empty())
        return done(acts::Failure{acts::OperationType::Write, roots.front(),
                                  acts::refusal(jute::ErrorCode::InvalidAcl, {})});

    Planner::Request request;
    request.roots = subtrees::withoutDescendants(std::move(roots));
    request.listedRow.goal = Goal::SetAcl;
    request.listedRow.sourceAcl = request.plan.intern(acl);
    Planner::run(client, std::move(request), std::move(options), std::move(done));
}

void deselectStricterAcls(Plan& plan) {
    // For each row, this is the current ACL of the root of its subtree.
    std::vector<const Acl*> rootAcls;
    for (Row& row : plan.rows) {
        const bool isRoot = row.parent == Row::kNoParent || plan.rows[row.parent].goal != Goal::SetAcl;
        const Acl* const rootAcl = rootAcls.emplace_back(isRoot ? row.seen.acl : rootAcls[row.parent]);
        if (row.widening == Widening::None || row.seen.acl == nullptr || rootAcl == nullptr) continue;
        if (row.seen.acl == rootAcl || !grantsMore(*rootAcl, *row.seen.acl)) continue;

        row.caution = Caution::StricterAcl;
        row.selected = false;
    }
    evaluate(plan);
}

void findMissedAcls(client::Client& client, std::shared_ptr<const Plan> applied, scheduling::Stopped stopped,
                    acts::OnFinished<MissedAcls> done) {
    std::vector<std::string> roots;
    const Acl* acl = nullptr;
    for (const Row& row : applied->rows) {
        if (row.goal != Goal::SetAcl) continue;
        if (row.parent == Row::kNoParent || applied->rows[row.parent].goal != Goal::SetAcl)
            roots.push_back(row.path);
        acl = row.sourceAcl;
    }
    if (acl == nullptr) return done(MissedAcls());

    const auto compare = [applied, done = std::move(done)](const acts::OrFailure<Plan>& now) {
        if (!now) return done(now.error());

        MissedAcls missed;
        for (const Row& row : now->rows) {
            if (row.goal != Goal::SetAcl) continue;
            const Row* const planned = findRow(*applied, row.path);
            const bool isUnreadable = row.seen.presence == Presence::Unreadable;
            const bool isNew =
                planned == nullptr || (!isUnreadable && planned->seen.identity() != row.seen.identity());

            if (isNew && row.action == Action::Change) missed.paths.push_back(row.path);
            if (isUnreadable) ++missed.unlisted;
        }
        done(std::move(missed));
    };
    client.sync("/", [](const auto&) {}); // The server may lag behind the leader.
    planAcl(client, std::move(roots), *acl, {std::move(stopped)}, compare);
}

void planUndo(client::Client& client, SharedWanted previous, PlanningOptions options, OnPlan done) {
    Planner::Request request = requestFor(std::move(previous));
    request.plan.isUndo = true;

    const SessionId session = client.status().session;
    for (Row& row : request.plan.rows)
        if (std::holds_alternative<Missing>(row.wanted->expected) &&
            belongsToOtherSession(*row.wanted, session))
            row.exclusion = Skip::Ephemeral;

    Planner::run(client, std::move(request), std::move(options),
                 [done = std::move(done)](acts::OrFailure<Plan> plan) {
                     if (plan) withholdUnfaithfulUndos(*plan);
                     done(std::move(plan));
                 });
}

void planIntents(client::Client& client, SharedWanted intents, PlanningOptions options, OnPlan done) {
    const auto creates = [](const Wanted& wanted) { return wanted.goal == Goal::Write; };
    Planner::Request request = requestFor(std::move(intents));
    request.createsAncestors = std::ranges::any_of(*request.plan.wanted, creates);

    const auto finish = [done = std::move(done)](acts::OrFailure<Plan> plan) {
        if (!plan) return done(std::move(plan));

        // If a znode has the wanted value, the operation itself has written it, and only its ACL may remain.
        for (Row& row : plan->rows) {
            const bool hasWantedValue = row.seen.presence == Presence::Present && !row.seen.valueDiffers;
            if (row.goal != Goal::Write || !hasWantedValue) continue;
            row.caution = Caution::None;
            row.selected = true;
        }
        deselectUnneededAncestors(*plan);
        done(std::move(plan));
    };
    Planner::run(client, std::move(request), std::move(options), finish);
}

} // namespace zk::plan
