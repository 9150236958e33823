// Follows reconfigurations made by other servers. An Apache leader announces the members in transactions and
// in NEWLEADER, and every voter includes them in its votes.
#include "config/server_line.h"
#include "server/role.h"

namespace zk::server {

// Passes the current members to the driver, the election and the learners.
void Role::spreadMembers() {
    const Membership& members = common_.members;
    common_.ready.members = members.everyone();
    std::set<Sid> everyone;
    for (const auto& [sid, server] : *common_.ready.members)
        everyone.insert(sid);
    election_->setMembers(members.quorum(), std::move(everyone), config::quorumText(members.agreed()));
    if (auto* const leading = as<Leading>())
        leading->leader.setMembers(members.quorum(), config::quorumText(members.newest()),
                                   static_cast<std::int64_t>(members.newest().version));
}

// Handles a membership change. The server keeps its role, or starts an election if the change affects it.
void Role::applyMembers() {
    if (isOver()) return;
    const config::Members& agreed = common_.members.agreed();
    spreadMembers();
    if (Sentence advice = common_.members.outdatedConfigWarning())
        common_.tracer.log(trace::Severity::Warning, std::move(advice));
    const auto self = agreed.servers.find(common_.sid);
    const config::Server& known = common_.config.servers.at(common_.sid);
    if (self != agreed.servers.end() &&
        (self->second.quorum.port != known.quorum.port || self->second.election.port != known.election.port))
        return crash(Core::tr("a reconfiguration changed this server's address to %1; update server.%2 in "
                              "zoo.cfg and restart the server",
                              config::text(self->second), common_.sid));
    const Quorum voters = agreed.quorum();
    const auto* const following = as<Following>();
    const bool voted = following == nullptr || !following->observes;
    if (isLooking()) {
        if (!truncating_ && election_->looking())
            election_->start(common_.now, history_.lastLogged(), history_.currentEpoch());
    } else if (following != nullptr && !voters.isVoter(following->leader)) {
        lookForLeader(Core::tr("the ensemble was reconfigured, and the leader is no longer a voting member"));
    } else if (voted != voters.isVoter(common_.sid)) {
        lookForLeader(
            voted ? Core::tr("the ensemble was reconfigured, and this server is no longer a voting member")
                  : Core::tr("the ensemble was reconfigured, and this server is now a voting member"));
    }
}

// Adopts a newer member list from a vote. Otherwise, servers that missed a reconfiguration could elect a
// second leader among themselves.
void Role::adoptMembersFromVote(Sid from, const std::string& text) {
    auto members = config::parseMembers(text);
    Membership& ours = common_.members;
    if (!members || members->version <= ours.agreed().version) return;
    if (!ours.quorum().isVoter(from) && !ours.isOurs(*members)) return; // It belongs to another ensemble.
    const Quorum before = ours.quorum();
    ours.agree(std::move(*members));
    history_.writeMembers();
    if (!isLooking() && ours.quorum() != before)
        lookForLeader(Core::tr("server %1 reported that the ensemble was reconfigured", from));
}

} // namespace zk::server
