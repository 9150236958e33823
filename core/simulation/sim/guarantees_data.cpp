// Checks the results of reads and writes against each other, and against the committed transactions.
#include "sim/guarantees.h"

#include <algorithm>

namespace zk::sim {

namespace {

using jute::OpCode;

bool showsState(const Call& read, const ZnodeState& state) {
    if (!state.exists) return read.error == jute::ErrorCode::NoNode;
    if (!read.succeeded()) return false;
    if (read.op == OpCode::GetChildren) return std::ranges::is_permutation(read.children, state.children);
    return read.stat.mzxid == state.mzxid && read.stat.version == state.version;
}

// Apache selects the znodes to delete from its committed tree. An update that is still in flight at that time
// therefore does not extend a TTL, although its client receives a success.
bool wasDue(const RunHistory& history, const Call& create, const CommittedTxn& deletion) {
    const auto& states = history.znodes.at(create.path);
    if (!history.stateAt(create.path, Zxid(deletion.zxid.value - 1)).children.empty()) return false;
    if (create.mode == jute::CreateMode::Container)
        return std::ranges::any_of(states, [](const auto& state) { return !state.second.children.empty(); });

    Zxid modified = states.begin()->first;
    for (const auto& [zxid, state] : states)
        if (history.txns.at(zxid).committedAt < deletion.proposedAt) modified = state.mzxid;
    return create.mode == jute::CreateMode::Ttl &&
           deletion.wallMs - history.txns.at(modified).wallMs > create.ttlMs;
}

} // namespace

// A read shows exactly the result of the committed transactions up to the zxid in its response.
Violations checkReads(const RunHistory& history) {
    Violations found;
    history.forEachCall([&](const ClientConnection& connection, const Call& call) {
        if (call.isRead() && !showsState(call, history.stateAt(call.path, call.reply.zxid)))
            found.push_back(nameOf(connection) + " read " + call.path + " at " + inMs(call.answeredAt) +
                            ", and the result differs from the state at zxid " + hex(call.reply.zxid));
    });
    return found;
}

// A write has an effect exactly if its response reports success, and every later leader has that write.
Violations checkAcknowledgedWrites(const RunHistory& history) {
    Violations found;
    history.forEachCall([&](const ClientConnection& connection, const Call& call) {
        if (!call.isWrite() || !call.isAnswered()) return;

        const Zxid zxid = call.reply.zxid;
        if (call.succeeded() != (history.effectOf(connection.session, call) != nullptr))
            found.push_back(nameOf(connection) + " received " + std::string(name(call.error)) +
                            ", which is not the result of transaction " + hex(zxid));

        for (const LeaderTerm& term : history.terms)
            if (term.from > call.answeredAt && term.epoch >= zxid.epoch() && term.inherited < zxid)
                found.push_back("the leader that started at " + inMs(term.from) + " lacks transaction " +
                                hex(zxid));
    });
    return found;
}

// A conditional write succeeds if the znode has the expected version, and otherwise has no effect. This also
// covers writes whose response was lost.
Violations checkConditionalWrites(const RunHistory& history) {
    Violations found;
    history.forEachCall([&](const ClientConnection& connection, const Call& call) {
        if (call.version < 0) return;

        const CommittedTxn* const effect = history.effectOf(connection.session, call);
        const bool wonWrongly =
            effect != nullptr && history.stateAt(call.path, effect->zxid).version != call.version + 1;
        const bool lostWrongly = call.error == jute::ErrorCode::BadVersion &&
                                 history.stateAt(call.path, call.reply.zxid).version == call.version;
        if (wonWrongly || lostWrongly)
            found.push_back(
                nameOf(connection) + " expected version " + std::to_string(call.version) + " of " +
                call.path +
                (wonWrongly ? ", but overwrote another version" : ", which was current, but failed"));
    });
    return found;
}

// The sequence numbers under one parent increase strictly in the order of the transactions.
Violations checkSequenceNumbers(const RunHistory& history) {
    std::map<Zxid, std::string> created;
    history.forEachCall([&](const ClientConnection&, const Call& call) {
        if (call.succeeded() && jute::isSequential(call.mode)) created[call.reply.zxid] = call.created;
    });

    Violations found;
    std::map<std::string, std::string> lastNumbers; // The numbers have a fixed width, so they sort as text.
    for (const auto& [zxid, path] : created) {
        const std::string number = path.substr(path.rfind('-') + 1);
        const std::string previous = std::exchange(lastNumbers[path.substr(0, path.rfind('/'))], number);
        if (number <= previous) found.push_back(path + " was created after number " + previous);
    }
    return found;
}

// A multi changes all of its znodes in one transaction, or none. checkReads() then ensures that no client
// sees a part of it.
Violations checkMultis(const RunHistory& history) {
    Violations found;
    history.forEachCall([&](const ClientConnection& connection, const Call& call) {
        const CommittedTxn* const effect = history.effectOf(connection.session, call);
        const bool mustChange = call.isAnswered() ? call.succeeded() : effect != nullptr;
        for (const std::string& path : call.parts) {
            const bool changed =
                effect != nullptr && std::ranges::count(effect->changes, path, &WatchEvent::path) > 0;
            if (changed != mustChange)
                found.push_back(
                    nameOf(connection) + " sent a multi at " + inMs(call.sentAt) +
                    (changed ? " that failed, but changed " : " that succeeded, but did not change ") + path);
        }
    });
    return found;
}

// A server deletes only an empty container that has had a child, or a childless znode whose TTL has passed.
Violations checkContainersAndTtls(const RunHistory& history) {
    std::map<std::string, const Call*> creates;
    history.forEachCall([&](const ClientConnection&, const Call& call) {
        if (call.op == OpCode::CreateContainer || call.op == OpCode::CreateTtl) creates[call.path] = &call;
    });

    Violations found;
    for (const auto& [zxid, txn] : history.txns) {
        if (txn.op != OpCode::DeleteContainer) continue;

        const std::string& path = txn.changes.front().path;
        if (!creates.contains(path) || !wasDue(history, *creates[path], txn))
            found.push_back(path + " was deleted too early, at " + inMs(txn.proposedAt));
    }
    return found;
}

} // namespace zk::sim
