// Predicts what the ACLs will allow, and decides how the executor works within them.
#include "client/dialect_rules.h"
#include "plan/evaluation.h"
#include "subtrees/sequence_counter.h"

namespace zk::plan {
namespace {

using jute::kPermAdmin;
using jute::kPermCreate;
using jute::kPermDelete;
using jute::kPermRead;

// Returns, for each row, the permissions that creating and deleting its selected children requires.
std::vector<std::int32_t> permissionsForChildren(const Plan& plan) {
    std::vector<std::int32_t> needed(plan.rows.size());
    for (const Row& row : plan.rows) {
        if (!row.selected || row.parent == Row::kNoParent) continue;
        if (row.action == Action::Create) needed[row.parent] |= kPermCreate;
        if (row.action == Action::Delete) needed[row.parent] |= kPermDelete;
    }
    return needed;
}

void predictChange(const Access& access, Row& row, std::int32_t neededByChildren) {
    const Acl* const current = row.seen.acl;
    const bool isAllowed = access.mayHave(current, row.setsAcl() ? kPermAdmin : jute::kPermWrite);

    // A znode is read before it is written, so one whose ACL cannot even be read counts as denied.
    const bool isInaccessible = current == nullptr && row.seen.presence == Presence::Unreadable;
    if (!isAllowed || isInaccessible) row.risk = Risk::Denied;
    if (row.risk != Risk::None || !row.setsAcl() || current == nullptr) return;

    // The new value must not be readable under the old ACL, nor the old value under the new one.
    if (row.seen.valueDiffers) {
        const bool losesReaders = grantsMore(*current, *row.acl, kPermRead);
        const bool deniesWriting = !access.mayHave(current, jute::kPermWrite);
        if (losesReaders || deniesWriting) row.method = Method::TemporaryAcl;
    }

    // The parent's ACL governs creating and deleting children. If only the new one allows that, it is set
    // first.
    for (const std::int32_t permission : {kPermCreate, kPermDelete}) {
        if ((neededByChildren & permission) == 0) continue;
        const bool isGained = !access.mayHave(current, permission) && access.mayHave(row.acl, permission);
        if (isGained) row.precedesChildren = true;
    }
}

// A server deletes only a znode without children, so the rows are visited from the leaves upwards.
void predictDeletions(Plan& plan) {
    std::vector<std::int32_t> deletedChildren(plan.rows.size());
    for (std::size_t index = plan.rows.size(); index-- > 0;) {
        Row& row = plan.rows[index];
        if (!row.selected || row.action != Action::Delete) continue;

        // The znode must be readable, so that its state can be checked and kept.
        if (row.seen.presence == Presence::Unreadable || !plan.access.mayHave(row.seen.acl, kPermRead))
            row.risk = Risk::Denied;
        else if (row.seen.children > deletedChildren[index])
            row.risk = Risk::ChildRemains;
        else
            row.risk = riskBelow(plan, plan.rows[row.parent], kPermDelete);

        if (!row.isExpectedToFail()) ++deletedChildren[row.parent];
    }
}

} // namespace

Risk riskBelow(const Plan& plan, const Row& parent, std::int32_t permission) {
    // A new parent gets a temporary ACL if its own would deny the write, so only its creation can fail.
    if (parent.action == Action::Create) {
        const bool willExist = parent.selected && !parent.isExpectedToFail();
        return willExist ? parent.risk : Risk::NoParent;
    }

    if (parent.seen.presence == Presence::Missing) return Risk::NoParent;
    if (parent.seen.presence == Presence::Unreadable && parent.seen.acl == nullptr) return Risk::Unknown;
    if (parent.seen.owner != SeenState::Owner::None) return Risk::ParentEphemeral;

    const Acl* const acl = parent.precedesChildren ? parent.acl : parent.seen.acl;
    return plan.access.mayHave(acl, permission) ? Risk::None : Risk::ParentDenies;
}

void predictRisks(Plan& plan) {
    const std::vector<std::int32_t> needed = permissionsForChildren(plan);
    for (std::size_t index = 0; index < plan.rows.size(); ++index) {
        Row& row = plan.rows[index];
        if (!row.selected) continue;

        if (row.action == Action::Change) predictChange(plan.access, row, needed[index]);

        // A resumed znode exists already, so its parent's ACL no longer matters.
        const bool sendsCreate = row.action == Action::Create && row.method != Method::Resume;
        if (sendsCreate && row.parent != Row::kNoParent)
            row.risk = riskBelow(plan, plan.rows[row.parent], kPermCreate);

        if (row.sendsAcl() && !client::checkAclIsStored(*row.acl, *plan.dialect))
            row.risk = Risk::AclNotStored;
    }
    predictDeletions(plan);
}

void planTemporaryAcls(Plan& plan) {
    // A new znode's own ACL may deny the writes below it, so it then gets that ACL only after them.
    const auto require = [&plan](Row& row, std::int32_t permissions) {
        const bool isNew = row.action == Action::Create && row.method == Method::Direct;
        if (isNew && !plan.access.has(*row.acl, permissions)) row.method = Method::TemporaryAcl;
    };

    for (const Row& row : plan.rows)
        if (row.selected && row.action == Action::Create && row.parent != Row::kNoParent)
            require(plan.rows[row.parent], kPermCreate);

    // Advancing a counter reads it, and then creates and deletes children, or writes the value.
    for (const CounterAdvance& advance : plan.summary.advances) {
        Row& row = plan.rows[advance.row];
        for (const std::int32_t permissions : {kPermCreate, kPermDelete, kPermRead | kPermAdmin})
            require(row, permissions);
        if (subtrees::countsWrites(row.path)) require(row, jute::kPermWrite);
    }
}

} // namespace zk::plan
