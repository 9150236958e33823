// Words the state of the quorum. No poll of the client ports can prove that the next election will succeed,
// so nothing here states that a failure is tolerated.
#include "health/tracker_situation.h"

namespace zk::health::rules {

namespace {

Sentence quorumSummary(const Voting& voting) {
    const Quorum& quorum = voting.quorum;
    if (voting.loss == Voting::Loss::Certain) return Core::tr("No quorum");
    if (voting.loss == Voting::Loss::AmongReachable) return Core::tr("No quorum among the reachable servers");
    if (!quorum.exists) return Core::tr("Quorum: unknown");

    if (voting.standalone) return Core::tr("Standalone server");
    if (voting.listsDiffer) return Core::tr("Quorum: yes, but the server lists differ");
    if (!voting.sizeKnown) return Core::tr("Quorum: yes, the number of voters is unknown");
    if (!voting.exact)
        return Core::tr("Quorum: at least %1 of %2 {voter is|voters are} serving", quorum.serving,
                        quorum.voters);
    return Core::tr("Quorum: %1 of %2 {voter is|voters are} serving", quorum.serving, quorum.voters);
}

} // namespace

Quorum Situation::describeQuorum() const {
    Quorum quorum = voting.quorum;

    // The voters may still hold their roles while they commit nothing.
    if (quorum.exists && (voting.isBlockedByDisks() || areWritesStalled())) {
        quorum.exists = false;
        quorum.summary = voting.standalone ? Core::tr("Standalone server, but writes are stalled")
                                           : Core::tr("No working quorum: writes are stalled");
        return quorum;
    }

    quorum.summary = quorumSummary(voting);
    if (quorum.exists && !voting.listsDiffer)
        quorum.tolerated = voting.rule.toleratedFailures(voting.serving.without(voting.stuck));
    return quorum;
}

} // namespace zk::health::rules
