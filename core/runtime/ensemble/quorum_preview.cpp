#include "ensemble/quorum_preview.h"

#include "base/address.h"
#include "config/server_line.h"

#include <algorithm>
#include <limits>

namespace zk::ensemble {

namespace {

QuorumSummary summariseQuorum(const config::Members& members, const MemberStates& states) {
    QuorumSummary summary;
    for (const auto& [sid, server] : members.servers) {
        const bool votes = server.role == config::Role::Participant;
        (votes ? summary.voters : summary.observers).insert(sid);
        if (!votes) continue;
        const auto state = states.servers.find(sid);
        if (state == states.servers.end() || state->second == MemberStates::State::Unidentified)
            summary.unknown.insert(sid);
        else if (state->second == MemberStates::State::Serving)
            summary.running.insert(sid);
    }
    return summary;
}

Sentence joinerWarning(Sid sid, const MemberStates& states) {
    const auto state = states.servers.find(sid);
    if (state == states.servers.end())
        return Core::tr("It is not known whether server %1 is running. Start it before you add it.", sid);
    if (state->second == MemberStates::State::Down)
        return Core::tr("Server %1 is not running or cannot be reached. Start it before you add it.", sid);
    if (state->second == MemberStates::State::Unsynchronised)
        return Core::tr("Server %1 is running, but has not synchronised with this ensemble's leader. Check "
                        "its zoo.cfg and its log.",
                        sid);
    if (state->second == MemberStates::State::Unidentified)
        return Core::tr(
            "The ID of the server at this address is unknown. Check that its myid file contains %1.", sid);
    if (state->second == MemberStates::State::OtherServer)
        return Core::tr(
            "The server at this address has the ID %1, not %2. Correct the ID here or in its myid file.",
            states.otherId, sid);
    return {};
}

void addAvailabilityWarnings(QuorumPreview& preview, const config::Members& before,
                             const config::Members& after, const MemberStates& states) {
    using Kind = QuorumWarning::Kind;
    const QuorumSummary& next = preview.after;
    const std::size_t available = next.running.size() + next.unknown.size();
    // The leader does not count an observer until its promotion has been committed.
    const auto promoted =
        static_cast<std::size_t>(std::ranges::count_if(preview.before.observers, [&](Sid sid) {
            return next.running.contains(sid) || next.unknown.contains(sid);
        }));

    if (available < next.quorum())
        preview.warnings.push_back(
            {Kind::QuorumLost,
             Core::tr("The quorum would be lost, so the change will be refused. It leaves %1 running "
                      "{voter|voters}, and the quorum is %2. Start more servers first.",
                      available, next.quorum())});
    else if (available - promoted < next.quorum())
        preview.warnings.push_back(
            {Kind::QuorumLost, Core::tr("The new quorum depends on the observer, so the change will be "
                                        "refused. Remove the observer, then add it as a participant.")});

    for (const auto& [sid, server] : after.servers)
        if (Sentence text = before.servers.contains(sid) ? Sentence() : joinerWarning(sid, states))
            preview.warnings.push_back({Kind::JoinerNotReady, std::move(text)});

    const bool leaderLeaves = states.leader && preview.before.voters.contains(*states.leader) &&
                              !next.voters.contains(*states.leader);
    if (leaderLeaves)
        preview.warnings.push_back(
            {Kind::LeaderLeaves, Core::tr("Server %1 is the leader. Another server will take over, and all "
                                          "clients will reconnect and keep their sessions.",
                                          *states.leader)});

    if (available == next.quorum() && next.tolerated() > 0)
        preview.warnings.push_back(
            {Kind::NoSpareVoter, Core::tr("Only just enough voters are running. One more failure would stop "
                                          "the ensemble.")});
}

} // namespace

Result<QuorumPreview> previewQuorum(const config::Members& before, const config::Members& after,
                                    const MemberStates& states) {
    using Kind = QuorumWarning::Kind;
    if (before.servers.empty())
        return Error{
            config::Errc::Contradiction,
            Core::tr("This server is standalone, so it has no members to change. Add "
                     "standaloneEnabled=false, reconfigEnabled=true and a server.N line for it to its "
                     "zoo.cfg, and restart it.")};
    if (!before.groups.empty())
        return Error{config::Errc::Contradiction,
                     Core::tr("This ensemble uses voting groups, for which there is no preview. Use reconfig "
                              "-members in the shell instead.")};

    QuorumPreview preview{summariseQuorum(before, states), summariseQuorum(after, states), {}};
    const std::size_t voters = preview.after.voters.size();
    if (voters == 0)
        return Error{config::Errc::Contradiction,
                     Core::tr("An ensemble needs at least one voter. Add another participant first.")};

    const bool isStoppedLab = states.isLab && std::ranges::all_of(states.servers, [](const auto& entry) {
                                  return entry.second == MemberStates::State::Down;
                              });
    if (!isStoppedLab) addAvailabilityWarnings(preview, before, after, states);

    if (preview.after.voters == preview.before.voters) return preview;
    if (voters == 1)
        preview.warnings.push_back(
            {Kind::SingleVoter, states.isLab ? Core::tr("A single voter tolerates no failure.")
                                             : Core::tr("A single voter tolerates no failure. The servers "
                                                        "allow it only with standaloneEnabled=false.")});
    if (voters % 2 == 0)
        preview.warnings.push_back({Kind::EvenCount, Core::tr("%1 voters tolerate no more failures than %2. "
                                                              "Use an odd number of voters.",
                                                              voters, voters - 1)});
    return preview;
}

config::Server suggestedMember(const config::Members& members) {
    if (members.servers.empty()) return {};

    config::Server next = members.servers.rbegin()->second;
    if (next.sid < std::numeric_limits<Sid>::max()) ++next.sid;
    next.role = config::Role::Participant;
    if (next.client) next.client->host.clear();

    const auto sharesHost = [&](const auto& entry) { return entry.second.quorum.host == next.quorum.host; };
    if (members.servers.size() == 1 || !std::ranges::all_of(members.servers, sharesHost)) {
        next.quorum.host = next.election.host = std::string();
        return next;
    }

    ++next.quorum.port;
    ++next.election.port;
    if (next.client) ++next.client->port;
    return next;
}

std::string suggestedClientHost(const config::Members& members, const std::string& host) {
    const auto client = members.servers.empty() ? std::nullopt : members.servers.rbegin()->second.client;
    if (!client || isWildcard(client->host)) return {};

    const bool wouldExposeClientPort = isLoopback(client->host) && !isLoopback(host);
    return wouldExposeClientPort ? client->host : host;
}

} // namespace zk::ensemble
