// A Row is the part of a plan (plan.h) that concerns one znode. Its pointers refer to data that the plan
// owns, so a row is valid only as long as its plan, or a copy of it, exists.
#pragma once

#include "plan/wanted.h"

namespace zk::plan {

// What applying a row does.
enum class Action : std::uint8_t { None, Create, Change, Delete };

// Why a row has no action. Skip::None means that the znode is already as wanted.
enum class Skip : std::uint8_t {
    None,
    Itself,           // The destination of a move may be the same znode as its source.
    Reserved,         // It is the root, or belongs to the server's /zookeeper.
    Unreadable,       // It exists, but the session cannot read it.
    HiddenAcl,        // The server hides digests that would have to be compared or restored.
    UnknownParentAcl, // It should take its parent's ACL, which the session cannot read completely.
    ParentSkipped,    // Its parent cannot be created.
    Ephemeral,        // It belongs to another session.
    EphemeralTarget,  // The destination is ephemeral, so the value would vanish with its session.
    Omitted,          // The source lacks it only because it was skipped there.
    ChildRemains,     // A descendant cannot be deleted.
    Vanished,         // It no longer exists.
};

// Why a row was not selected initially, or was deselected. The user may select it.
enum class Caution : std::uint8_t {
    None,
    Changed,           // The znode is not in the state that the producer or the user saw.
    DeletedSince,      // An interrupted operation may have created it, and it is missing now.
    SequenceCollision, // It has a sequential name, but may be unrelated to the source of that name.
    ChangedOnServer,   // Only the server's side has changed since a folder was last in step with it.
    ChangedOnBothSides,
    EditedFile,  // A download would overwrite a file whose contents have never been on the server.
    StricterAcl, // A recursive change would widen an ACL that is stricter than that of the subtree's root.
};

// How applying a row gives somebody access.
enum class Widening : std::uint8_t {
    None,
    BeyondCurrent, // The new ACL grants something that the current one does not.
    BeyondParent,  // The new znode grants something that its nearest existing ancestor does not.
    BeyondSource,  // The new znode grants something that its protected source does not.
    ExposesValue,  // A protected value is written to an existing znode that everyone can read.
    NewReaders, // A protected value is written to a protected znode that has readers whom the source lacks.
};

// Why the server is expected to reject a row. A server may run with skipACL, so the row is still attempted.
enum class Risk : std::uint8_t {
    None,
    Unknown, // The session cannot read the parent's ACL, which may still allow the write.
    NoParent,
    ParentEphemeral,
    ParentDenies,
    Denied,
    ChildRemains,
    AclNotStored, // The server would store a different ACL, so the row is refused without a request.
};

// How the executor writes a row.
enum class Method : std::uint8_t {
    Direct,
    TemporaryAcl, // The znode has an additional ACL entry until it is complete; see access.h.
    Resume,       // An interrupted operation has created the znode with a temporary ACL.
};

// The state in which a znode was seen. Its value is not kept; read it again to display it.
struct SeenState {
    enum class Presence : std::uint8_t { Unknown, Missing, Present, Unreadable };
    enum class Owner : std::uint8_t { None, ThisSession, OtherSession };

    writes::Revision revision = {};
    const Acl* acl = nullptr; // It is null if the ACL is unknown.
    std::int32_t bytes = 0, children = 0;
    std::int32_t counter = 0; // The number of the next sequential child.
    Presence presence = Presence::Unknown;
    Owner owner = Owner::None; // The owner of an ephemeral znode.
    bool valueDiffers = false; // True if the value is not the wanted one.
    std::int64_t ctime = 0;

    Identity identity() const { return {revision.czxid, ctime}; }
};
using Presence = SeenState::Presence;

// The value that a row writes if the user has chosen only some of the source's changes to a text.
struct PartialValue {
    Buffer bytes;
    writes::Revision base = {};    // The state of the destination from which `bytes` was derived.
    std::vector<bool> chosen = {}; // It has one element for each change to the text.
    Sentence problem = {};         // The result of the ValueCheck for `bytes`.
};

struct Row {
    static constexpr std::uint32_t kNoParent = UINT32_MAX;

    // The producer sets these members.
    std::string path;
    SeenState seen = {};
    const Wanted* wanted = nullptr;   // It is null for a listed znode, and for some ancestors.
    const Acl* sourceAcl = nullptr;   // It is null if the source does not specify an ACL.
    std::uint32_t parent = kNoParent; // The index of the parent's row.
    Goal goal = Goal::Ancestor;
    Skip exclusion = Skip::None; // If set, the row has no action, whatever the user chooses.
    Caution caution = Caution::None;
    bool selected = true;                             // Change it with select().
    bool hasInvalidValue = false;                     // If true, Plan::valueProblemOf() has the reason.
    bool erasesIndexes = false;                       // See replica_loss.h.
    std::shared_ptr<const PartialValue> partial = {}; // Change it with selectPart().

    // evaluate() derives these members.
    const Acl* acl = nullptr; // The ACL after the action. It is null if it is unknown.
    Action action = Action::None;
    Skip skip = Skip::None;
    Widening widening = Widening::None;
    Risk risk = Risk::None;
    Method method = Method::Direct;
    bool hasAclConflict = false;   // True if the source and the destination have different protected ACLs.
    bool keepsOtherAcl = false;    // True if only the ACL differs, and the znode keeps it.
    bool precedesChildren = false; // True if the writes to its children need its new ACL.

    // Returns the value that the row writes. It is null if there is none.
    const Buffer& value() const { return partial ? partial->bytes : wholeValue(); }
    // Like value(), but ignores `partial`.
    const Buffer& wholeValue() const;
    // Returns true if the executor will write this row.
    bool isApplied() const { return selected && action != Action::None; }
    // Returns true if the action replaces the ACL of an existing znode.
    bool setsAcl() const { return action == Action::Change && acl != seen.acl; }
    // Returns true if the action sends `acl` to the server.
    bool sendsAcl() const { return action == Action::Create || setsAcl(); }
    // Returns true if the row's goal has been reached already.
    bool isIdentical() const {
        return goal != Goal::Ancestor && action == Action::None && skip == Skip::None;
    }
    // Returns true if the source has this znode, but it cannot be written at the destination.
    bool isBlocked() const {
        const bool isWritten = goal == Goal::Write || goal == Goal::Ancestor;
        return isWritten && skip != Skip::None && skip != Skip::Reserved && skip != Skip::Ephemeral;
    }
    // Returns true if the server is expected to reject the row.
    bool isExpectedToFail() const { return risk != Risk::None && risk != Risk::Unknown; }
    // Returns true if only the user may select the row.
    bool needsConsent() const { return caution != Caution::None || erasesIndexes; }
    // Returns true if a review lists the row.
    bool isListed() const { return action != Action::None || skip != Skip::None; }
};

} // namespace zk::plan
