// The functions of Run that apply a lab's faults and list its sessions.
#include "host/run.h"

namespace zk::host {

void Run::setFaults(const ensemble::FaultPlan& plan, const ensemble::ReportSink& sink) {
    disk_.setSyncDelay(plan.syncDelay);
    if (elections_) elections_->setDelays(plan.delayFrom);
    if (quorums_) quorums_->setDelays(plan.delayTo, plan.delayFrom);
    clients_->setFaults(config_.self.value_or(1), plan.sessions, sink);
}

ensemble::ServerSessions Run::listSessions(const std::set<SessionId>& wanted) const {
    ensemble::ServerSessions list;
    list.serving = node_->serving();
    if (!list.serving) return list;
    list.leads =
        node_->state() == trace::ServerState::Leading || node_->state() == trace::ServerState::Standalone;
    list.epoch = node_->epoch();
    list.zxid = node_->lastZxid();
    const tree::DataTree& tree = node_->tree();
    for (const auto& [session, timeoutMs] : tree.sessions())
        if (wanted.empty() || wanted.contains(session))
            list.sessions.push_back({session, timeoutMs, std::ssize(tree.ephemerals(session))});
    list.connections = clients_->connectionsOf(wanted);
    return list;
}

void Run::actOnSessions(const ensemble::SessionQuery& query) {
    using Action = ensemble::SessionQuery::Action;
    for (const SessionId session : query.sessions) {
        if (query.action == Action::Disconnect) clients_->disconnect(session);
        if (query.action == Action::Expire) node().expireSession(session);
    }
}

} // namespace zk::host
