// The path from a request to its commit. A leader or standalone server turns each write into a transaction,
// logs it and sends it to any learners. A learner forwards writes to the leader. Once a transaction is
// committed, it is applied and the client gets its response.
#include "server/role.h"

#include "base/assert.h"

#include <algorithm>

namespace zk::server {

using jute::ErrorCode;
using jute::OpCode;

namespace {

const std::vector<jute::Id> kNobody;

} // namespace

// --- Client requests ---

void Role::openSession(SessionId session, std::int32_t timeoutMs, std::uint64_t connection) {
    if (auto* const readOnly = as<ReadOnly>()) {
        readOnly->sessions.open(session, timeoutMs, common_.now);
        readOnly->sessions.setOwner(session, kOwnerSelf);
        return clients_.opened(connection, true);
    }
    std::string body;
    jute::Writer(body).i32(timeoutMs);
    write({session, 0, OpCode::CreateSession, body, &kNobody, kOwnerSelf}, {connection, 0});
}

void Role::reopenSession(SessionId session, std::int32_t timeoutMs, std::uint64_t connection) {
    if (auto* const following = as<Following>()) {
        ++common_.counters[Counter::RevalidateCount];
        following->revalidating[session] = connection;
        return following->learner.revalidate(session, timeoutMs);
    }
    const bool valid = sessions()->touch(session, timeoutMs, common_.now);
    if (valid) sessions()->setOwner(session, kOwnerSelf);
    clients_.opened(connection, valid);
}

ErrorCode Role::touch(SessionId session, std::int32_t timeoutMs) {
    if (auto* const following = as<Following>()) {
        following->learner.touch(session, timeoutMs);
        return ErrorCode::Ok;
    }
    Sessions& known = *sessions();
    if (!known.touch(session, timeoutMs, common_.now)) return ErrorCode::SessionExpired;
    return known.check(session, kOwnerSelf);
}

void Role::write(const WriteRequest& request, const Origin& origin) {
    auto* const following = as<Following>();
    if (following == nullptr) return propose(request, origin);
    following->writes[request.session].push_back({request.cxid, origin});
    following->learner.forward({request.session, request.cxid, request.op, std::string(request.body)},
                               *request.identities);
}

void Role::sync(const WriteRequest& request, const Origin& origin) {
    if (auto* const following = as<Following>()) {
        following->syncs.push_back(origin);
        following->learner.forward({request.session, request.cxid, request.op, std::string(request.body)},
                                   *request.identities);
    } else if (auto* const leading = as<Leading>()) {
        leading->syncs[++leading->lastSync] = origin;
        leading->leader.syncLocal(leading->lastSync);
    } else if (history_.waiting().empty()) {
        clients_.synced(origin);
    } else {
        history_.syncAfterLast(origin);
    }
}

void Role::closeReader(SessionId session) {
    if (auto* const readOnly = as<ReadOnly>()) readOnly->sessions.remove(session);
}

// --- Transactions ---

// Turns the request into a transaction and sends it to the disk and the followers. Precondition: authority()
// is not null. It may be null afterwards.
void Role::propose(const WriteRequest& request, const Origin& origin) {
    Preparer& preparer = authority()->preparer;
    auto* const leading = as<Leading>();
    Zxid zxid = history_.lastProposed().next();
    if (leading != nullptr && zxid.counter() == UINT32_MAX)
        return lookForLeader(
            Core::tr("the zxid counter for this epoch is exhausted, so a new election is required"));
    if (zxid.counter() == 0) zxid = zxid.next();
    zab::TxnBytes txn =
        history_.propose(zxid, preparer.prepare(request, zxid, common_.wall, common_.now), origin);
    for (const QuotaExcess& excess : preparer.takeQuotaExcesses())
        quotaExceeded(excess);
    if (leading != nullptr) return leading->leader.propose(common_.now, zxid, std::move(txn));
    history_.log(zxid, std::move(txn), true);
    common_.tracer.tell(trace::Proposed{zxid});
}

// Logs at most one line per second, because a client that exceeds a quota usually keeps doing so.
void Role::quotaExceeded(const QuotaExcess& excess) {
    if (excess.refused) {
        const std::string name = excess.path.substr(1, excess.path.find('/', 1) - 1);
        if (const auto [at, isNew] = quotaRefusals_.try_emplace(name);
            !isNew || quotaRefusals_.size() <= kNamespaces)
            ++at->second;
        else
            quotaRefusals_.erase(at);
    }
    if (common_.now < quotaLogAt_) return;
    quotaLogAt_ = common_.now + std::chrono::seconds(1);
    common_.tracer.log(trace::Severity::Warning, excess.sentence);
}

void Role::expireSessions() {
    for (const SessionId session : authority()->sessions.takeExpired(common_.now)) {
        ++common_.counters[Counter::StaleSessionsExpired];
        propose({session, 0, OpCode::CloseSession, {}, &kNobody, kOwnerNone}, {});
        if (authority() == nullptr) return; // The epoch ran out of zxids.
    }
}

void Role::removeContainers() {
    while (Authority* const decides = authority()) { // The epoch can run out of zxids here too.
        const auto path = decides->reaper.next(history_.tree(), common_.now, common_.wall);
        if (!path) return;
        propose({0, 0, OpCode::DeleteContainer, jute::encode(jute::PathRecord{*path}), &kNobody, kOwnerSelf},
                {});
    }
}

// --- Commits ---

bool Role::mayCommit() const {
    return is<Standalone>() && !history_.waiting().empty() &&
           history_.waiting().front().zxid <= common_.store.durable();
}

// Submitting the next disk batch has priority, but only every other turn, so that a fast disk cannot starve
// responses. Commits are made in bounded batches, so that responses leave early. The bound grows with the
// backlog.
void Role::commitStandalone(bool hands) {
    auto* const standalone = as<Standalone>();
    if (standalone == nullptr) return;
    const bool commits = !hands || standalone->handedLast;
    standalone->handedLast = hands && !standalone->handedLast;
    std::size_t left =
        commits ? std::clamp(history_.waiting().size() / 2, kCommitsInATurn, kMostCommitsInATurn) : 0;
    for (; left > 0 && mayCommit(); --left) {
        const History::Waiting first = history_.takeFirst();
        common_.tracer.tell(trace::Committed{first.zxid});
        apply(first);
        for (const Origin& sync : first.syncs)
            clients_.synced(sync);
    }
    common_.ready.again = mayCommit();
}

// Applies the transactions that Zab has committed. Each sync completes at the position in the transaction
// order at which the leader received it.
void Role::commitAndSync(const std::vector<zab::LogEntry>& committed,
                         const std::vector<zab::DueSync>& syncs) {
    auto due = syncs.begin();
    for (std::size_t applied = 0;; ++applied) {
        for (; due != syncs.end() && due->behind == applied; ++due)
            syncDue(due->token);
        if (applied == committed.size()) return;
        const Zxid zxid = committed[applied].zxid;
        if (zxid <= history_.tree().lastZxid())
            continue; // It was applied when this server started the election.
        ZK_ASSERT(!history_.waiting().empty() && history_.waiting().front().zxid == zxid);
        apply(history_.takeFirst());
    }
}

void Role::syncDue(std::uint64_t token) {
    if (auto* const leading = as<Leading>()) {
        if (const auto sync = leading->syncs.extract(token); !sync.empty()) clients_.synced(sync.mapped());
    } else if (auto* const following = as<Following>(); following != nullptr && !following->syncs.empty()) {
        const Origin origin = following->syncs.front();
        following->syncs.pop_front();
        clients_.synced(origin);
    }
}

void Role::apply(const History::Waiting& committed) {
    const auto& [txn, result] = history_.apply(committed, clients_.hasWatches());
    Authority* const decides = authority();
    auto* const following = as<Following>();
    const bool serving = isServing(), changesMembers = common_.members.agreeUpTo(committed.zxid);
    if (decides != nullptr) decides->preparer.applied(committed.zxid);
    common_.measures.applied(txn, is<Leading>(), following != nullptr);
    // Before the server serves clients, its tree may be ahead, because an Apache leader's snapshot can
    // already include later transactions.
    if (result.digestDiffers && serving) {
        ++common_.counters[Counter::DigestMismatchesCount];
        common_.tracer.tell(trace::DigestMismatch{committed.zxid});
    }
    const bool wasForwarded = following != nullptr && serving;
    clients_.committed(wasForwarded ? following->takeOrigin(txn.header) : committed.origin, txn.header,
                       result);
    if (txn.header.type == static_cast<std::int32_t>(OpCode::CloseSession)) {
        if (decides != nullptr) decides->sessions.remove(txn.header.clientId);
        if (following != nullptr) following->writes.erase(txn.header.clientId);
    }
    if (!serving || !logs()) return;
    // Take a snapshot, because after a restart the log alone does not show that the change was committed.
    if (changesMembers) snapshots_.write([](std::optional<Zxid>) {});
    snapshots_.beginIfDue();
}

} // namespace zk::server
