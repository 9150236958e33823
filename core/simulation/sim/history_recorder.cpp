#include "sim/history_recorder.h"

#include "sim/machine.h"

namespace zk::sim {

using jute::EventType;
using jute::OpCode;
using trace::ServerState;

HistoryRecorder::HistoryRecorder(World& world) : world_(world) {
    history_.options = world.options();
    world.scheduler().after(Duration::zero(), [this] { sampleFaults(); });
}

void HistoryRecorder::sampleFaults() {
    const Instant now = world_.scheduler().now();
    FaultPhase phase{now, now, {}, world_.network().cuts(), world_.network().losesVotes()};
    for (const Sid sid : world_.servers()) {
        const World::Machine& machine = world_.machine(sid);
        phase.servers[sid] = {world_.isUp(sid), machine.paused, machine.life, machine.diskDelay};
    }

    std::vector<FaultPhase>& phases = history_.phases;
    if (!phases.empty()) phases.back().until = now;
    if (phases.empty() || phases.back().servers != phase.servers || phases.back().cuts != phase.cuts ||
        phases.back().losesVotes != phase.losesVotes)
        phases.push_back(std::move(phase));

    world_.scheduler().after(kFaultSampling, [this] { sampleFaults(); });
}

void HistoryRecorder::event(const trace::Event& event) {
    if (const auto* changed = event.as<trace::StateChanged>();
        changed && changed->state == ServerState::Leading) {
        const auto label = snapshotLabels_.find(changed->zxid);
        terms_[event.server].inherited = label == snapshotLabels_.end() ? changed->zxid : label->second;
        history_.elections.push_back(event.at);
    }

    const server::Node* const node = world_.node(event.server);
    if (node == nullptr) return;
    if (const auto* const left = event.as<trace::ClientDisconnected>())
        history_.disconnects[{left->session, event.server}] = event.at;

    const bool isStandalone = node->state() == ServerState::Standalone;
    if (!isStandalone && node->state() != ServerState::Leading) return;

    LeaderTerm& term = terms_[event.server];
    if (const auto* const serving = event.as<trace::Serving>()) {
        term = {event.at, serving->epoch, isStandalone ? node->lastZxid() : term.inherited};
        history_.terms.push_back(term);
        commitUpTo(term.inherited);
    } else if (const auto* const agreed = event.as<trace::EpochAgreed>()) {
        snapshotLabels_[Zxid(agreed->epoch, 0)] = term.inherited;
    } else if (const auto* const proposed = event.as<trace::Proposed>()) {
        proposals_[proposed->zxid] = {term.from, event.at, {}};
    } else if (const auto* const committed = event.as<trace::Committed>()) {
        commitUpTo(committed->zxid);
    }
}

void HistoryRecorder::appended(Zxid zxid, const std::string& txn) {
    const auto found = proposals_.find(zxid);
    if (found != proposals_.end() && found->second.bytes.empty()) found->second.bytes = txn;
}

// Proposals of earlier epochs are discarded: the leader of this epoch has not inherited them.
void HistoryRecorder::commitUpTo(Zxid last) {
    while (!proposals_.empty() && proposals_.begin()->first <= last) {
        const auto entry = proposals_.extract(proposals_.begin());
        const Proposal& proposal = entry.mapped();
        const auto decoded = jute::decodeTxn(proposal.bytes);
        if (entry.key().epoch() != last.epoch() || !decoded) continue;

        const jute::TxnHeader& header = decoded->header;
        CommittedTxn& txn = history_.txns[header.zxid];
        txn = {.zxid = header.zxid,
               .op = static_cast<OpCode>(header.type),
               .session = header.clientId,
               .xid = header.cxid,
               .wallMs = header.timeMs,
               .leaderSince = proposal.leaderSince,
               .proposedAt = proposal.at,
               .committedAt = world_.scheduler().now()};
        apply(decoded->body, txn);
        if (!txn.changes.empty()) history_.zxidOfRequest[{txn.session, txn.xid}] = txn.zxid;
    }
}

void HistoryRecorder::apply(const jute::TxnBody& body, CommittedTxn& txn) {
    if (const auto* const create = std::get_if<jute::CreateTxn>(&body)) {
        change(EventType::Created, create->path, txn);
        if (create->ephemeral) ephemerals_[create->path] = txn.session;
    } else if (const auto* const container = std::get_if<jute::CreateContainerTxn>(&body)) {
        change(EventType::Created, container->path, txn);
    } else if (const auto* const ttl = std::get_if<jute::CreateTtlTxn>(&body)) {
        change(EventType::Created, ttl->path, txn);
    } else if (const auto* const deletion = std::get_if<jute::DeleteTxn>(&body)) {
        change(EventType::Deleted, deletion->path, txn);
    } else if (const auto* const update = std::get_if<jute::SetDataTxn>(&body)) {
        change(EventType::DataChanged, update->path, txn);
    } else if (std::holds_alternative<jute::CloseSessionTxn>(body)) {
        closeSession(txn);
    } else if (const auto* const multi = std::get_if<jute::MultiTxn>(&body)) {
        for (const jute::SubTxn& part : multi->txns) {
            const std::string bytes = part.body.value_or("");
            jute::Reader in(bytes);
            if (const auto inner = jute::decodeTxnBody(static_cast<OpCode>(part.type), in))
                apply(*inner, txn);
        }
    }
}

void HistoryRecorder::closeSession(CommittedTxn& txn) {
    if (txn.xid == 0) history_.expiries.try_emplace(txn.session, txn.zxid);
    for (const auto& [path, owner] : std::map(ephemerals_))
        if (owner == txn.session) change(EventType::Deleted, path, txn);
}

void HistoryRecorder::change(EventType type, const std::string& path, CommittedTxn& txn) {
    txn.changes.push_back({type, path});
    ZnodeState& state = newState(path, txn.zxid);
    if (type == EventType::DataChanged) {
        state.mzxid = txn.zxid;
        ++state.version;
        return;
    }

    state = {type == EventType::Created, txn.zxid, txn.zxid, 0, {}};
    ephemerals_.erase(path);

    const std::size_t slash = path.rfind('/');
    const std::string parentPath = slash == 0 ? "/" : path.substr(0, slash);
    txn.changes.push_back({EventType::ChildrenChanged, parentPath});
    ZnodeState& parent = newState(parentPath, txn.zxid);
    parent.pzxid = txn.zxid;
    if (state.exists)
        parent.children.insert(path.substr(slash + 1));
    else
        parent.children.erase(path.substr(slash + 1));
}

ZnodeState& HistoryRecorder::newState(const std::string& path, Zxid zxid) {
    const ZnodeState& previous = history_.stateAt(path, zxid);
    return history_.znodes[path].try_emplace(zxid, previous).first->second;
}

} // namespace zk::sim
