// Compares the quorum of an ensemble before and after a change of members. The functions keep no state and
// may be called on any thread.
#pragma once

#include "config/config.h"

#include <set>

namespace zk::ensemble {

// MemberStates holds the currently known states of the servers.
struct MemberStates {
    enum class State {
        Down,
        Unsynchronised, // The server runs, but is not connected to this ensemble's leader.
        Serving,
        Unidentified, // A server is serving at the address, but its ID is unknown.
        OtherServer,  // The server at the address has the ID `otherId`.
    };
    std::map<Sid, State> servers = {}; // A server whose state is unknown has no entry.
    std::optional<Sid> leader = {};
    // A lab starts a new server itself, can shrink to one voter, and can be changed while it is stopped.
    bool isLab = false;
    Sid otherId = 0;
};

struct QuorumSummary {
    std::set<Sid> voters, observers;
    std::set<Sid> running, unknown; // The voters that are serving, and those whose state is unknown.

    std::size_t quorum() const { return voters.size() / 2 + 1; }
    // Returns how many voters may fail, if all of them are running.
    std::size_t tolerated() const { return voters.size() - quorum(); }
};

struct QuorumWarning {
    enum class Kind { QuorumLost, JoinerNotReady, LeaderLeaves, NoSpareVoter, SingleVoter, EvenCount };
    Kind kind = Kind::QuorumLost;
    Sentence text;
};

struct QuorumPreview {
    QuorumSummary before, after;
    std::vector<QuorumWarning> warnings; // The most serious warning is first.
};

// Fails, with a message for the user, if `before` is standalone or uses groups, or if `after` has no voter.
Result<QuorumPreview> previewQuorum(const config::Members& before, const config::Members& after,
                                    const MemberStates& states);

// Proposes a new participant that resembles the member with the highest id. If all members have the same
// host, it has that host and the next ports. Otherwise it has the same ports and an empty host.
config::Server suggestedMember(const config::Members& members);

// Returns the address on which a new member at `host` should accept clients, so that it is not more exposed
// than the member with the highest id. The result is empty if that member listens on every address. If that
// member listens on a loopback address and `host` is not one, it is that address. Otherwise it is `host`.
std::string suggestedClientHost(const config::Members& members, const std::string& host);

} // namespace zk::ensemble
