// Determines whether the server applied a write whose response was lost, by reading the znodes again. This is
// the only place that decides it, both for single writes (resolving_client.h) and for bulk operations
// (job_queue.h). ZooKeeper does not record who changed a znode, so the check can rarely prove that a write
// was applied. Each caller decides whether a matching state is enough. Use these functions on the client's
// thread only.
#pragma once

#include "client/client.h"

namespace zk::writes {

struct LostWrite {
    std::vector<client::Op> ops; // A single operation, or all operations of a multi.
    // For a setAcl request, this is the new ACL, and `ops` is one CheckOp with the ACL's expected version.
    std::optional<std::vector<jute::Acl>> acl = {};
    Zxid seen = {};        // The client's last zxid when it sent the write. The write's own zxid is higher.
    SessionId session = 0; // The session that sent the write.
    // A bulk operation has just inspected the znode, repeats a write that was not applied, and may write
    // znodes that it cannot read. Therefore:
    // - A missing znode shows that a creation was not applied, or that a deletion was.
    // - If the value cannot be read, its version and size are the evidence.
    // - If the ACL can no longer be read, the new ACL is taken to be the cause. The outcome's stat then has
    //   only the ACL's version.
    bool inBulk = false;
};

// What the check has found out about a lost write.
struct WriteVerdict {
    enum class Kind {
        Applied,      // There is proof: the session owns the ephemeral znode that the write creates.
        StateMatches, // The znodes are as requested, but another client may have made the same change.
        NotApplied,   // The write had not been applied at the time of the check.
        Unknown,      // Later changes or an ACL hide the evidence, or the check has failed.
    };
    Kind kind = Kind::Unknown;
    std::vector<client::OpOutcome> outcomes = {}; // For Applied and StateMatches, one for each operation.
    Sentence finding = {}; // For StateMatches and Unknown, what was found and what the user should do.
    // True if the connection was lost again, the session has expired, or its login was rejected. Repeating
    // the check may then help.
    bool interrupted = false;
};
using OnVerdict = std::function<void(const WriteVerdict&)>;

// The evidence that a caller needs to treat a lost write as successful.
enum class Evidence {
    Proof,         // It matters who made the change, as with a lock, a counter or a claimed job.
    MatchingState, // Only the resulting state matters, as when a person saves a value.
};
// Returns the outcome of each operation if the verdict has the required evidence. Otherwise returns
// notApplied(), or an error with the finding, for which isInDoubt() is true.
Result<std::vector<client::OpOutcome>> resultOf(const WriteVerdict& verdict, Evidence required);

// The search for a sequential znode lists no parent with more children, and reads no more of them, than this.
inline constexpr std::int32_t kMaxListedSiblings = 20'000, kMaxComparedSiblings = 100;

// Checks the write. `client` may be another session than the one that sent it.
void checkLostWrite(client::Client& client, LostWrite write, OnVerdict done);

// Returns the error for a write that is known not to have been applied before the connection was lost.
Error notApplied();
// Returns true for the error of notApplied(), whose code is not one of ZooKeeper's.
bool isNotApplied(const Error& error);

// Returns the path of an operation.
const std::string& pathOfOp(const client::Op& op);

} // namespace zk::writes
