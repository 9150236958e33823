// The functions of Run that apply a lab's faults and list its sessions.
#include "host/run.h"

namespace zk::host {

using ensemble::FaultKind;

void Run::recordInto(ensemble::RequestLog& log) {
    clients_->recordInto(log, config_.self.value_or(1));
}

void Run::setFaults(const ensemble::FaultPlan& plan, const ensemble::ReportSink& sink) {
    PeerDelays delayTo, delayFrom;
    for (const ensemble::Fault& fault : plan.faults) {
        if (fault.kind != FaultKind::DelayLink) continue;
        const bool sends = fault.subject == ensemble::kThisServer;
        (sends ? delayTo[fault.receiver] : delayFrom[fault.subject]) = fault.delay;
    }
    disk_.setSyncDelay(plan.faults.find(FaultKind::SlowDisk, ensemble::kThisServer).delay);
    if (elections_) elections_->setDelays(delayFrom);
    if (quorums_) quorums_->setDelays(delayTo, delayFrom);
    clients_->setFaults(plan, sink);
}

ensemble::ServerSessions Run::listSessions(const ensemble::SessionQuery& query) const {
    const std::set<SessionId>& wanted = query.sessions;
    ensemble::ServerSessions list;
    list.serving = node_->serving();
    if (!list.serving) return list;
    list.leads =
        node_->state() == trace::ServerState::Leading || node_->state() == trace::ServerState::Standalone;
    list.epoch = node_->epoch();
    list.zxid = node_->lastZxid();
    const tree::DataTree& tree = node_->tree();
    const auto add = [&](const auto& session) {
        list.sessions.push_back({session.first, session.second, std::ssize(tree.ephemerals(session.first))});
    };
    if (wanted.empty()) std::ranges::for_each(tree.sessions(), add);
    for (const SessionId session : wanted)
        if (const auto found = tree.sessions().find(session); found != tree.sessions().end()) add(*found);
    list.connections = clients_->connectionsOf(wanted, query.requestsAfter.has_value());
    return list;
}

void Run::actOnSessions(const ensemble::SessionQuery& query) {
    for (const SessionId session : query.sessions) {
        if (query.action == FaultKind::Disconnect) clients_->disconnect(session);
        if (query.action == FaultKind::Expire) node().expireSession(session);
    }
}

} // namespace zk::host
