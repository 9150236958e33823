// Reports the server's role for the four-letter words, the admin commands and the console.
#include "server/role.h"

namespace zk::server {

static std::int64_t millisecondsBetween(Instant from, Instant to) {
    return std::chrono::duration_cast<std::chrono::milliseconds>(to - from).count();
}

void Role::describe(admin::NodeStatus& status, admin::Parts parts) const {
    status.state = state();
    if (const auto* const following = as<Following>()) status.leader = following->leader;
    if (is<Leading>()) describeLearners(status);
    const Authority* const decides = authority();
    if (parts.has(admin::Part::Measures)) {
        if (is<Leading>()) {
            status.counters[Counter::ProposalCount] = history_.proposals();
            status.counters[Counter::CommitCount] = history_.commits();
        }
        if (is<Following>()) status.counters[Counter::LearnerCommitReceivedCount] = history_.commits();
        if (decides != nullptr) {
            status.counters[Counter::OutstandingChangesQueued] = decides->preparer.changes();
            status.counters[Counter::OutstandingChangesRemoved] = decides->preparer.changesApplied();
        }
        status.quotaRefusals = quotaRefusals_;
    }
    if (parts.has(admin::Part::Configuration)) describeMembers(status);
    if (!parts.has(admin::Part::Sessions) || sessions() == nullptr) return;
    const std::int64_t start = millisecondsBetween(Instant(), common_.startedAt);
    for (auto& [at, expiring] : sessions()->expiries())
        status.sessionExpiries[at - start] = std::move(expiring);
}

void Role::describeLearners(admin::NodeStatus& status) const {
    const Leading& leading = *as<Leading>();
    status.leader = common_.sid;
    if (leading.authority) {
        status.leaderUptimeMs = millisecondsBetween(servingSince_, common_.now);
        // Like Apache, report the new epoch even before its first transaction.
        status.zxid = std::max(status.zxid, Zxid(leading.leader.epoch(), 0));
    }
    status.pendingSyncs = static_cast<std::int64_t>(leading.syncs.size());
    for (const zab::LearnerStatus& learner : leading.leader.learners()) {
        ++status.learners;
        if (!learner.observer) ++status.followers;
        if (learner.synced) ++(learner.observer ? status.syncedObservers : status.syncedFollowers);
    }
}

void Role::describeMembers(admin::NodeStatus& status) const {
    const auto text = [](const config::Endpoint& endpoint) {
        const std::string host = endpoint.host.empty() ? "0.0.0.0" : endpoint.host;
        return (host.find(':') == std::string::npos ? host : "[" + host + "]") + ":" +
               std::to_string(endpoint.port);
    };
    for (const auto& [sid, server] : common_.members.agreed().servers) {
        admin::MemberStatus& one = status.members.emplace_back();
        one.sid = sid;
        one.quorum = text(server.quorum);
        one.election = text(server.election);
        one.participant = server.role == config::Role::Participant;
        if (server.client)
            one.client = text(*server.client);
        else if (sid == common_.sid)
            one.client = text(common_.config.client);
    }
    const auto* const leading = as<Leading>();
    if (leading == nullptr) return;
    for (const zab::LearnerStatus& learner : leading->leader.learners()) {
        if (!learner.observer || !learner.synced) continue;
        const auto link = links_.find(learner.link);
        if (link == links_.end()) continue;
        status.observers.push_back({learner.sid, "/" + link->second.address, link->second.since.ms,
                                    learner.received, learner.sent, learner.requests, learner.lastSent});
    }
}

} // namespace zk::server
