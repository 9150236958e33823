#include "plan/planner.h"

#include "acts/znode_kind.h"
#include "plan/evaluation.h"
#include "plan/replica_loss.h"
#include "tree/path.h"

#include <algorithm>

namespace zk::plan {
namespace {

using client::is;
using jute::ErrorCode;

void sortRows(std::vector<Row>& rows) {
    if (!std::ranges::is_sorted(rows, tree::inTreeOrder, &Row::path))
        std::ranges::sort(rows, tree::inTreeOrder, &Row::path);
}

// Sets the parents of sorted rows. Returns the paths of the ancestors that have no row.
subtrees::PathSet linkRows(std::vector<Row>& rows) {
    subtrees::PathSet missing;
    std::vector<std::uint32_t> ancestors;
    for (std::uint32_t index = 0; index < rows.size(); ++index) {
        Row& row = rows[index];
        while (!ancestors.empty() && !tree::isAtOrBelow(row.path, rows[ancestors.back()].path))
            ancestors.pop_back();
        row.parent = ancestors.empty() ? Row::kNoParent : ancestors.back();

        const std::size_t covered = ancestors.empty() ? 0 : rows[row.parent].path.size();
        for (std::string_view path = row.path; path != "/" && (path = tree::parentOf(path)).size() > covered;)
            missing.emplace(path);
        ancestors.push_back(index);
    }
    return missing;
}

// Puts the rows into tree order, and adds a row for each ancestor that has none.
void arrangeRows(std::vector<Row>& rows, bool createsAncestors) {
    static const Wanted kEmptyZnode{.path = {}, .goal = Goal::Ancestor, .value = Buffer(std::string())};

    sortRows(rows);
    const subtrees::PathSet missing = linkRows(rows);
    if (missing.empty()) return;

    std::vector<Row> ancestors;
    for (const std::string& path : missing)
        ancestors.push_back(
            {.path = path, .wanted = createsAncestors && path != "/" ? &kEmptyZnode : nullptr});
    rows.insert(rows.begin(), ancestors.begin(), ancestors.end());
    sortRows(rows);
    linkRows(rows);
}

// Returns, for each row, the number of its children's rows whose znodes exist.
std::vector<std::int32_t> existingChildren(const std::vector<Row>& rows) {
    std::vector<std::int32_t> counts(rows.size());
    for (const Row& row : rows)
        if (row.parent != Row::kNoParent && row.seen.presence != Presence::Missing) ++counts[row.parent];
    return counts;
}

// Returns true for the root of a subtree that the plan changes, and for its ancestors.
bool isTopRow(const Plan& plan, const Row& row) {
    return row.parent == Row::kNoParent || plan.rows[row.parent].goal == Goal::Ancestor;
}

} // namespace

Planner::Planner(client::Client& client, Request request, PlanningOptions options, OnPlan done)
    : client_(client), request_(std::move(request)), options_(std::move(options)), done_(std::move(done)) {}

void Planner::run(client::Client& client, Request request, PlanningOptions options, OnPlan done) {
    const auto planner =
        std::make_shared<Planner>(client, std::move(request), std::move(options), std::move(done));
    planner->plan_.session = client.status().session;
    planner->plan_.chroot = client.status().chroot;
    planner->steps_ = {&Planner::listRoots,           &Planner::inspectTopRows,    &Planner::inspectLowerRows,
                       &Planner::inspectChrootParent, &Planner::findExtraChildren, &Planner::listExtras,
                       &Planner::checkReplicas,       &Planner::identify,          &Planner::finish};
    planner->proceed();
}

void Planner::proceed() {
    if (--running_ > 0) return;
    if (scheduling::isStopped(options_.stopped)) return done_(acts::cancellation());
    if (failure_) return done_(*failure_);

    const Step step = steps_.front();
    steps_.pop_front();
    running_ = 1;
    (this->*step)();
}

void Planner::listRoots() {
    if (request_.roots.empty()) return proceed();
    list(request_.roots, request_.listedRow, [self = shared_from_this()](const auto& listed) {
        if (!listed) self->failure_ = listed.error();
        self->proceed();
    });
}

// The top rows are inspected first, because nothing below a missing one needs a request.
void Planner::inspectTopRows() {
    arrangeRows(plan_.rows, request_.createsAncestors);

    // Quotas are looked up for whole subtrees, so only the topmost written znodes are needed.
    std::vector<std::string> written;
    for (const Row& row : plan_.rows) {
        if (row.goal != Goal::Write) continue;
        const bool isCovered = !written.empty() && tree::isAtOrBelow(row.path, written.back());
        if (!isCovered) written.push_back(row.path);
    }
    if (!written.empty()) {
        ++running_;
        subtrees::findQuotas(client_, written, [self = shared_from_this()](const subtrees::Quotas& quotas) {
            self->plan_.quotas = quotas;
            self->proceed();
        });
    }

    forEachRow([this](scheduling::BulkClient& bulk, Row& row) {
        if (isTopRow(plan_, row)) inspect(bulk, row);
    });
}

void Planner::inspectLowerRows() {
    forEachRow([this](scheduling::BulkClient& bulk, Row& row) {
        if (!isTopRow(plan_, row)) inspect(bulk, row);
    });
}

// A chroot that does not exist yet can take its parent's ACL, like any other new znode.
void Planner::inspectChrootParent() {
    const Row* const root = findRow(plan_, "/");
    if (plan_.chroot.empty() || root == nullptr || root->seen.presence != Presence::Missing) return proceed();

    const auto received = [this, self = shared_from_this()](const Result<std::string>& body) {
        if (body) {
            if (const auto response = jute::decode<jute::GetAclResponse>(*body))
                plan_.aclAboveChroot = plan_.intern(response->acl);
        } else if (is(body.error(), ErrorCode::NoNode)) {
            plan_.aclAboveChroot = plan_.intern(jute::openAcl()); // The creation fails, and reports why.
        } else if (!is(body.error(), ErrorCode::NoAuth)) {
            failure_ = {acts::OperationType::Read, "/", body.error()};
        }
        proceed();
    };

    // A raw request ignores the chroot.
    const jute::PathRecord parent{std::string(tree::parentOf(plan_.chroot))};
    client_.request(jute::OpCode::GetAcl, jute::encode(parent), received);
}

// Lists only the znodes that have more children than rows.
void Planner::findExtraChildren() {
    if (!request_.sparesExtra) return proceed();

    const auto addExtras = [this](const Row& row, const auto& names) {
        for (const std::string& name : names) {
            std::string path = tree::join(row.path, name);
            const bool hasRow = std::ranges::binary_search(plan_.rows, path, tree::inTreeOrder, &Row::path);
            if (!hasRow && !acts::isReserved(plan_.chroot, path)) extraRoots_.push_back(std::move(path));
        }
    };
    forEachRow(
        [this, addExtras, known = existingChildren(plan_.rows)](scheduling::BulkClient& bulk, Row& row) {
            const auto index = static_cast<std::size_t>(&row - plan_.rows.data());
            const bool isCopy = row.goal == Goal::Write && row.exclusion == Skip::None;
            const bool hasExtras = row.seen.presence == Presence::Present && row.seen.children > known[index];
            if (!isCopy || !hasExtras) return;

            bulk.getNames(row.path, [this, addExtras, &row](const Result<client::Children>& children) {
                if (!children) return noteError(row, children.error());
                addExtras(row, children->names);
            });
        });
}

void Planner::listExtras() {
    if (extraRoots_.empty()) return proceed();

    const auto listed = [this, self = shared_from_this(), rows = plan_.rows.size()](const auto& result) {
        if (result) {
            arrangeRows(plan_.rows, false);
            return forEachRow([this](scheduling::BulkClient& bulk, Row& row) { inspect(bulk, row); });
        }

        if (acts::isTooLarge(result.error().error)) {
            plan_.rows.resize(rows);
            plan_.extrasProblem =
                Core::tr("The destination has more than %1 znodes that the source lacks, so "
                         "they are not listed or deleted.",
                         options_.maxZnodes);
        } else if (!is(result.error().error, ErrorCode::NoNode)) {
            failure_ = result.error();
        }
        proceed();
    };
    list(extraRoots_, {.path = {}, .goal = Goal::DeleteExtra, .selected = false}, listed);
}

void Planner::checkReplicas() {
    markReplicaLosses(client_, plan_, [self = shared_from_this()] { self->proceed(); });
}

// Servers before 3.7 close the connection when they receive whoAmI. It is therefore not sent if all ACLs are
// open. Listed subtrees never need a temporary ACL, so for them it is sent only on request.
void Planner::identify() {
    const bool needsIdentities = request_.roots.empty() || options_.predictsLockout;
    if (!needsIdentities || std::ranges::all_of(*plan_.acls, isOpen)) return proceed();

    client_.whoAmI([this, self = shared_from_this()](const auto& identities) {
        const bool isLost = !identities && writes::isInDoubt(identities.error());
        if (isLost && lostIdentifications_++ < scheduling::kLossRetries) return identify();

        plan_.access.isUnreported = !identities;
        if (identities)
            for (const jute::ClientInfo& info : *identities)
                plan_.access.identities.push_back({info.authScheme, info.user});
        proceed();
    });
}

void Planner::finish() {
    plan_.dialect = client_.status().dialect;
    spareExtras();

    const std::vector<std::int32_t> children = existingChildren(plan_.rows);
    for (std::size_t index = 0; index < plan_.rows.size(); ++index) {
        Row& row = plan_.rows[index];
        if (row.goal == Goal::Ancestor) continue;

        // A child that vanished during the listing is counted in its parent's stat, but has no row.
        if (!request_.roots.empty() || row.goal == Goal::DeleteExtra) row.seen.children = children[index];
        if (row.goal == Goal::Delete && row.path == "/") row.exclusion = Skip::Reserved;
    }
    decideActions(plan_);

    for (Row& row : plan_.rows)
        if (row.goal != Goal::Ancestor && row.method != Method::Resume) checkExpectation(row);
    evaluate(plan_);
    deselectReplicaLosses(plan_);
    done_(std::move(plan_));
}

void Planner::list(const std::vector<std::string>& roots, const Row& pattern, acts::OnFinished<void> done) {
    subtrees::ZnodeListing listing{options_.stopped, options_.maxZnodes};
    listing.includesReserved = pattern.goal == Goal::SetAcl;
    listing.found = [this, pattern](const std::string& path, const std::optional<jute::Stat>& stat) {
        Row& row = plan_.rows.emplace_back(pattern);
        row.path = path;
        row.seen = stat ? plan_.stateOf(row.path, *stat, {}) : SeenState{.presence = Presence::Unreadable};
        report(row);
    };
    listing.aclRead = [this](const Acl& acl) { plan_.rows.back().seen.acl = plan_.intern(acl); };
    subtrees::listZnodes(client_, roots, std::move(listing), std::move(done));
}

// Calls `visit` whenever the link has room, and proceed() after the last response.
void Planner::forEachRow(std::function<void(scheduling::BulkClient&, Row&)> visit) {
    auto next = [this, visit = std::move(visit),
                 index = std::size_t{0}](scheduling::BulkClient& bulk) mutable {
        if (failure_ || index == plan_.rows.size() || scheduling::isStopped(options_.stopped)) return false;
        visit(bulk, plan_.rows[index++]);
        return true;
    };
    scheduling::schedule(client_, {.next = std::move(next),
                                   .ended = [self = shared_from_this()] { self->proceed(); },
                                   .retries = scheduling::kLossRetries,
                                   .abandoned = options_.stopped});
}

void Planner::inspect(scheduling::BulkClient& bulk, Row& row) {
    // A listed znode needs another request only for its ACL: to replace it, or to predict whether its
    // children can be deleted.
    const Presence listed = row.seen.presence;
    const bool needsAcl =
        row.goal == Goal::SetAcl || (row.goal == Goal::DeleteExtra && row.seen.children > 0);
    const bool lacksAcl = needsAcl && row.seen.acl == nullptr;
    if (listed != Presence::Unknown && !lacksAcl) return;

    if (row.parent != Row::kNoParent && plan_.rows[row.parent].seen.presence == Presence::Missing) {
        row.seen = {.presence = Presence::Missing};
        checkValue(row, nullptr);
        return report(row);
    }

    bulk.getAcl(row.path, [this, &bulk, &row, listed](const Result<client::AclAndStat>& read) {
        if (read)
            row.seen = plan_.stateOf(row.path, read->stat, read->acl);
        else
            noteError(row, read.error());

        if (read && writesValue(row)) return compareValue(bulk, row);
        if (read && listed == Presence::Unreadable) row.seen.presence = listed;
        if (listed == Presence::Unknown) report(row);
    });
}

// If the znode is recreated or gets another ACL between the two requests, the executor finds it changed.
void Planner::compareValue(scheduling::BulkClient& bulk, Row& row) {
    bulk.getValue(row.path, row.seen.bytes, [this, &row](const Result<client::Data>& value) {
        if (value) {
            row.seen.revision.version = value->stat.version;
            row.seen.bytes = value->stat.dataLength;
            plan_.dialect = client_.status().dialect; // The session may have connected during this step.
            row.seen.valueDiffers = plan_.changesValue(row, value->bytes);
            if (row.seen.valueDiffers) checkValue(row, &value->bytes);

            // Two connections can reach one tree, and a move onto the source itself would delete the only
            // copy.
            const bool looksLikeSource = !row.seen.valueDiffers && row.wanted->origin == row.seen.identity();
            if (looksLikeSource && request_.relation == TreeRelation::MayBeOneTree)
                row.exclusion = Skip::Itself;
        } else {
            noteError(row, value.error());
        }
        report(row);
    });
}

void Planner::checkValue(Row& row, const Buffer* current) {
    if (!options_.checkValue || !writesValue(row)) return;
    if (Sentence problem = options_.checkValue(row.path, current, row.value())) {
        plan_.valueProblems[row.path] = std::move(problem);
        row.hasInvalidValue = true;
    }
}

void Planner::checkExpectation(Row& row) const {
    Expected expected;
    if (row.wanted != nullptr) expected = row.wanted->expected;
    if (const auto listed = request_.expectedOfListed.find(row.path);
        listed != request_.expectedOfListed.end())
        expected = listed->second;
    if (std::holds_alternative<Anything>(expected)) return;

    // Without a stat, the expectation cannot be checked, so a write could destroy somebody else's change.
    if (row.seen.presence == Presence::Unreadable && row.seen.acl == nullptr) {
        row.exclusion = Skip::Unreadable;
    } else if (!matches(expected, row.seen.revision)) {
        row.caution = Caution::Changed;
        row.selected = false;
    }
}

void Planner::noteError(Row& row, const Error& error) {
    if (is(error, ErrorCode::NoNode)) {
        row.seen = {.presence = Presence::Missing};
        checkValue(row, nullptr);
    } else if (is(error, ErrorCode::NoAuth)) {
        row.seen.presence = Presence::Unreadable;
    } else if (!failure_) {
        failure_ = {acts::OperationType::Read, row.path, error};
    }
}

void Planner::report(const Row& row) const {
    if (!options_.inspected || row.goal == Goal::Ancestor) return;

    Action action = Action::None;
    if (row.seen.presence == Presence::Missing)
        action = row.goal == Goal::Write ? Action::Create : Action::None;
    else if (row.goal == Goal::SetAcl || row.seen.valueDiffers)
        action = Action::Change;
    else if (row.goal != Goal::Write)
        action = Action::Delete;
    options_.inspected(row.path, action);
}

// An extra znode is deleted only if the source provably lacks it and an undo can restore it. A source omits
// ephemeral and skipped znodes, so their absence proves nothing. The ancestors of a spared znode remain too.
void Planner::spareExtras() {
    std::vector<Row>& rows = plan_.rows;
    for (Row& row : rows) {
        if (row.goal != Goal::DeleteExtra) continue;
        if (row.seen.owner != SeenState::Owner::None)
            row.exclusion = Skip::Ephemeral;
        else if (row.seen.presence == Presence::Unreadable)
            row.exclusion = Skip::Unreadable;
        else if (rows[row.parent].exclusion == Skip::Omitted || request_.sparesExtra(row.path))
            row.exclusion = Skip::Omitted;
    }

    for (auto row = rows.rbegin(); row != rows.rend(); ++row) {
        if (row->goal != Goal::DeleteExtra || row->exclusion == Skip::None) continue;
        Row& parent = rows[row->parent];
        if (parent.goal == Goal::DeleteExtra && parent.exclusion == Skip::None)
            parent.exclusion = Skip::ChildRemains;
    }
}

} // namespace zk::plan
