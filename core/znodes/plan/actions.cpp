// Decides the action and the ACL of each row. This is the only place that applies an AclRule.
#include "plan/evaluation.h"

#include <algorithm>

namespace zk::plan {
namespace {

class ActionRules {
  public:
    explicit ActionRules(Plan& plan)
        : plan_(plan), rule_(plan.choices.acls), open_(plan.intern(jute::openAcl())) {}

    void applyToAll() {
        existingAcls_.reserve(plan_.rows.size());
        for (Row& row : plan_.rows) {
            reset(row);
            if (row.exclusion == Skip::None) decide(row);

            // A znode that is being resumed has only a temporary ACL, which its children must not inherit.
            const bool exists = row.seen.presence != Presence::Missing && row.method != Method::Resume;
            existingAcls_.push_back(exists ? row.seen.acl : existingAclAbove(row));
        }
    }

  private:
    // How an ACL compares with another one.
    struct Comparison {
        bool differs = true, mayDiffer = true, grantsMore = true, addsReaders = true;
    };

    static void reset(Row& row) {
        row.acl = row.seen.acl;
        row.action = Action::None;
        row.skip = row.exclusion;
        row.widening = Widening::None;
        row.risk = Risk::None;
        row.method = Method::Direct;
        row.hasAclConflict = row.keepsOtherAcl = row.precedesChildren = false;
    }

    void decide(Row& row) {
        const bool isMissing = row.seen.presence == Presence::Missing;
        const bool mayCreate =
            row.goal == Goal::Write || (row.goal == Goal::Ancestor && row.wanted != nullptr);
        if (mayCreate && (isMissing || isResumable(row))) return decideCreation(row);
        if (row.goal == Goal::Ancestor) return;

        if (isMissing)
            row.skip = Skip::Vanished;
        else if (row.goal == Goal::Write)
            decideChange(row);
        else if (row.goal != Goal::SetAcl)
            row.action = Action::Delete;
        else if (compare(row.sourceAcl, row.seen.acl).mayDiffer)
            replaceAcl(row);
    }

    void decideCreation(Row& row) {
        const Acl* const acl = aclOfNewZnode(row);
        row.skip = obstacleToCreation(row, acl);
        if (row.skip != Skip::None) return;

        row.action = Action::Create;
        row.acl = acl;
        row.hasAclConflict = hasConflict(row);
        if (row.seen.presence != Presence::Missing) row.method = Method::Resume;

        if (plan_.isUndo) return; // The znode had this ACL in this place before.
        if (compare(acl, existingAclAbove(row)).grantsMore)
            row.widening = Widening::BeyondParent;
        else if (row.sourceAcl != nullptr && compare(acl, row.sourceAcl).grantsMore)
            row.widening = Widening::BeyondSource;
    }

    // A znode that is created with hidden digests would admit none of their users.
    Skip obstacleToCreation(const Row& row, const Acl* acl) const {
        if (row.parent != Row::kNoParent) {
            const Row& parent = plan_.rows[row.parent];
            const bool staysMissing = parent.seen.presence == Presence::Missing && parent.skip != Skip::None;
            if (staysMissing) return Skip::ParentSkipped;
        }

        if (acl == nullptr) return Skip::UnknownParentAcl;
        if (!acts::hidesDigests(*acl)) return Skip::None;

        const bool isInherited = acl != row.sourceAcl || rule_ == AclRule::Parent;
        return isInherited ? Skip::UnknownParentAcl : Skip::HiddenAcl;
    }

    void decideChange(Row& row) {
        if (row.seen.presence == Presence::Unreadable) {
            row.skip = Skip::Unreadable;
            return;
        }
        if (isForeignEphemeral(row)) {
            row.skip = Skip::EphemeralTarget;
            return;
        }
        if (!writesValue(row)) return;

        const bool aclDiffers = row.sourceAcl != nullptr && compare(row.sourceAcl, row.seen.acl).differs;
        const bool aclIsHidden =
            row.sourceAcl != nullptr && row.acl != nullptr && acts::hidesDigests(*row.acl);
        if (aclDiffers && reproduces() && (lacksDigests(row) || !keepsLaterAcl(row))) {
            if (lacksDigests(row))
                row.skip = Skip::HiddenAcl;
            else
                replaceAcl(row);
        } else if (row.seen.valueDiffers) {
            row.action = Action::Change;
            row.widening = exposureOfValue(row);
        } else if (aclDiffers) {
            row.keepsOtherAcl = true;
        } else if (aclIsHidden && reproduces()) {
            // The passwords may differ, so the znode cannot be reported as identical.
            row.skip = Skip::HiddenAcl;
        }
    }

    // A value is written to an ephemeral znode only if it was meant for that very znode, as in an undo.
    static bool isForeignEphemeral(const Row& row) {
        if (row.seen.owner == SeenState::Owner::None) return false;
        const auto* known = std::get_if<Versions>(&row.wanted->expected);
        return known == nullptr || known->czxid != row.seen.revision.czxid;
    }

    // Undoing a write must not revert an ACL that was set afterwards, such as a new password.
    bool keepsLaterAcl(const Row& row) const {
        const auto* written = std::get_if<Versions>(&row.wanted->expected);
        if (!plan_.isUndo || written == nullptr) return false;
        if (!written->acl) return true; // The write was an edit, which changes only the value.
        if (hasUnfinishedAcl(row)) return false;
        return !matches(Versions{.czxid = written->czxid, .acl = written->acl}, row.seen.revision);
    }

    // Returns true if an interrupted attempt has left the source's identities and a temporary entry.
    static bool hasUnfinishedAcl(const Row& row) {
        if (row.seen.acl == nullptr || row.seen.acl->back().perms != kTemporaryPermissions) return false;
        return std::ranges::all_of(*row.sourceAcl, [&](const jute::Acl& entry) {
            return std::ranges::count(*row.seen.acl, entry.id, &jute::Acl::id) > 0;
        });
    }

    void replaceAcl(Row& row) {
        row.action = Action::Change;
        row.acl = row.sourceAcl;
        if (compare(row.acl, row.seen.acl).grantsMore) row.widening = Widening::BeyondCurrent;
    }

    // Returns null if the znode should take an ACL that is unknown.
    const Acl* aclOfNewZnode(const Row& row) {
        // A parent that admits the same users supplies their digests.
        if (lacksDigests(row) && !compare(row.sourceAcl, aclOfParentAfterPlan(row)).differs)
            return aclOfParentAfterPlan(row);

        if (reproduces() && row.sourceAcl != nullptr) return row.sourceAcl;
        if (rule_ == AclRule::Parent) return existingAclAbove(row);
        if (rule_ == AclRule::PreferParent && hasConflict(row)) return existingAclAbove(row);
        if (hasProtectedSource(row)) return row.sourceAcl;

        // ZooKeeper does not inherit ACLs, so an open source would leave a hole in a protected subtree. The
        // znode therefore takes its parent's ACL. Below an open parent, it keeps any further entries.
        const Acl* const inherited = aclOfParentAfterPlan(row);
        const bool staysOpen = row.sourceAcl != nullptr && inherited != nullptr && isOpen(*inherited);
        return staysOpen ? row.sourceAcl : inherited;
    }

    const Acl* aclOfParentAfterPlan(const Row& row) {
        if (row.parent == Row::kNoParent) return existingAclAbove(row);
        const Row& parent = plan_.rows[row.parent];
        const bool planSetsParent = parent.action == Action::Create || parent.isApplied();
        return planSetsParent ? parent.acl : existingAclAbove(row);
    }

    // If the source and the destination are protected differently, either ACL can expose the value or lock
    // an application out, so the user must choose. An unreadable destination counts as protected.
    bool hasConflict(const Row& row) {
        if (reproduces() || !hasProtectedSource(row)) return false;
        const Acl* const destination = existingAclAbove(row);
        if (destination == nullptr) return true;
        return !isOpen(*destination) && compare(row.sourceAcl, destination).differs;
    }

    // A znode that an interrupted attempt has left with a temporary ACL is finished, and not overwritten.
    bool isResumable(const Row& row) {
        if (row.seen.acl == nullptr || row.seen.acl->back().perms != kTemporaryPermissions) return false;
        const Acl* const acl = aclOfNewZnode(row);
        return acl != nullptr && !isOpen(*acl) && isUnfinished(row.value(), *acl, row.seen);
    }

    // Returns true if the source names the users of its ACL without their digests, as a folder does.
    bool lacksDigests(const Row& row) const {
        return !plan_.isUndo && row.sourceAcl != nullptr && acts::hidesDigests(*row.sourceAcl);
    }

    static bool hasProtectedSource(const Row& row) {
        return row.sourceAcl != nullptr && !isOpen(*row.sourceAcl);
    }

    // A value gains readers if the ACL that its destination keeps admits anybody whom its source does not.
    Widening exposureOfValue(const Row& row) {
        if (row.sourceAcl == nullptr || acts::letsEveryoneRead(*row.sourceAcl)) return Widening::None;
        if (row.acl == nullptr || acts::letsEveryoneRead(*row.acl)) return Widening::ExposesValue;
        return compare(row.acl, row.sourceAcl).addsReaders ? Widening::NewReaders : Widening::None;
    }

    bool reproduces() const { return rule_ == AclRule::Reproduce; }

    // Returns the ACL of the nearest ancestor that exists already, or null if the session cannot read it.
    const Acl* existingAclAbove(const Row& row) const {
        if (row.parent != Row::kNoParent) return existingAcls_[row.parent];

        const bool isMissingChroot = row.path == "/" && row.seen.presence == Presence::Missing;
        return isMissingChroot ? plan_.aclAboveChroot : open_;
    }

    // A plan has few distinct ACLs, so the results are cached. `other` is null if it is unknown.
    Comparison compare(const Acl* acl, const Acl* other) {
        if (other == nullptr) return {};
        const auto [entry, isNew] = comparisons_.try_emplace({acl, other});
        if (isNew)
            entry->second = {!acts::looksLikeAcl(*other, *acl), acts::changesAcl(*other, *acl),
                             grantsMore(*acl, *other), grantsMore(*acl, *other, jute::kPermRead)};
        return entry->second;
    }

    Plan& plan_;
    const AclRule rule_;
    const Acl* const open_;
    std::vector<const Acl*> existingAcls_; // For each row, the ACL of its znode or nearest existing ancestor.
    std::map<std::pair<const Acl*, const Acl*>, Comparison> comparisons_;
};

} // namespace

void decideActions(Plan& plan) {
    ActionRules(plan).applyToAll();
}

} // namespace zk::plan
