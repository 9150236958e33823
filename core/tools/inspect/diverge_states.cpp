#include "inspect/diverge_states.h"

#include "inspect/past_tree.h"

#include <algorithm>

namespace zk::inspect {
namespace {

// Returns false if the tree lacks changes that the server itself has, so that any difference is meaningless.
// A tree is faulty, and not merely hard to rebuild, if it comes from the files on which the server would
// start.
bool canProveDifference(const PastTree& past, Zxid zxid) {
    if (past.zxid() != zxid) return false;
    if (past.accuracy() != Accuracy::Incomplete || past.contradictsDigest()) return true;

    const std::vector<DataFile>& snapshots = past.directory()->files().snapshots;
    return !snapshots.empty() && snapshots.back().zxid <= zxid;
}

// Returns false if the tree may lack the very znodes in which the servers differ.
bool canProveAgreement(const PastTree& past) {
    return past.accuracy() != Accuracy::Incomplete || past.contradictsDigest();
}

// Returns the zxid of the last change to the znode itself, or 0 if it does not exist.
Zxid lastChangeOf(const PastTree& past, const std::string& path) {
    const tree::Znode* const znode = past.tree().find(path);
    return znode != nullptr ? znode->persisted().mzxid : Zxid();
}

// Returns true if the snapshot of `past` may have captured a later state of this znode than `other` has.
bool mayBeLaterChange(const PastTree& past, const PastTree& other, const std::string& path) {
    if (past.accuracy() != Accuracy::Fuzzy) return false;
    if (lastChangeOf(past, path) > past.zxid()) return true;

    // Before 3.6, the logs do not name the ephemeral znodes that the end of a session deletes.
    const tree::Znode* const znode = other.tree().find(path);
    if (znode != nullptr && znode->ownerKind() == tree::OwnerKind::Session) return true;

    const std::vector<Position> changes = past.directory()->candidatesFor(path);
    return !changes.empty() && past.directory()->zxidAt(changes.back()) > past.zxid();
}

// Returns true if the snapshot has a change to this znode that is later than the logs. It may then also have
// later deletions, which leave no trace.
bool isBeyondLogs(const PastTree& past, const std::string& path) {
    return past.accuracy() == Accuracy::Fuzzy && lastChangeOf(past, path) > past.directory()->lastZxid();
}

Sentence caveatOfState(const Result<std::shared_ptr<const PastTree>>& past, Zxid zxid) {
    if (!past) return past.error().sentence();
    return (*past)->zxid() == zxid ? (*past)->caveat()
                                   : Core::tr("Its files do not contain zxid %1.", hex(zxid));
}

} // namespace

Result<StateComparison> compareMemberStates(std::shared_ptr<const DataDirectory> left,
                                            std::shared_ptr<const DataDirectory> right, Zxid zxid,
                                            const OnProgress& progress) {
    const auto builtLeft = PastTree::asLoaded(std::move(left), zxid, progress);
    if (!builtLeft && isCancelled(builtLeft.error())) return builtLeft.error();
    const auto builtRight = PastTree::asLoaded(std::move(right), zxid, progress);
    if (!builtRight && isCancelled(builtRight.error())) return builtRight.error();

    StateComparison result;
    result.leftCaveat = caveatOfState(builtLeft, zxid);
    result.rightCaveat = caveatOfState(builtRight, zxid);
    if (!builtLeft || !builtRight) return result;

    const PastTree &one = **builtLeft, &other = **builtRight;
    bool areEqual = true, provesDifference = canProveDifference(one, zxid) && canProveDifference(other, zxid);
    const auto take = [&](const ZnodeDifference& difference) {
        const std::string& path = difference.path;
        areEqual = false;
        if (isBeyondLogs(one, path) || isBeyondLogs(other, path)) provesDifference = false;

        const bool isExplained = mayBeLaterChange(one, other, path) || mayBeLaterChange(other, one, path);
        if (!isExplained && ++result.differing <= kMaxDivergentZnodes) result.znodes.push_back(difference);
        return provesDifference;
    };
    if (const auto done = compareTrees(one.tree(), other.tree(), "/", take, progress); !done)
        return done.error();

    if (areEqual && canProveAgreement(one) && canProveAgreement(other))
        result.outcome = Verdict::Outcome::NoneFound;
    if (result.differing > 0 && provesDifference) result.outcome = Verdict::Outcome::Found;
    return result;
}

} // namespace zk::inspect
