// Compares the trees of two members at one zxid. Private to tools/inspect.
//
// A diverged member's tree is often inexact, because the divergence is a gap or a digest mismatch. A healthy
// member's tree can be inexact too, after a purge, a snapshot from the leader or a fuzzy snapshot. The trees
// are therefore always compared, and the cause of the inexactness decides what the result proves.
#pragma once

#include "inspect/diverge.h"

namespace zk::inspect {

struct StateComparison {
    Verdict::Outcome outcome = Verdict::Outcome::CannotTell;
    // The first kMaxDivergentZnodes differences that the rebuilding cannot explain, and the number of all.
    std::vector<ZnodeDifference> znodes;
    std::size_t differing = 0;
    Sentence leftCaveat, rightCaveat; // These state why a tree is not exact, if it is not.
};

// Blocks, and holds both trees in memory. Fails only if it is cancelled.
Result<StateComparison> compareMemberStates(std::shared_ptr<const DataDirectory> left,
                                            std::shared_ptr<const DataDirectory> right, Zxid zxid,
                                            const OnProgress& progress);

} // namespace zk::inspect
