#include "server/state.h"

#include "base/assert.h"
#include "server/overloaded.h"

#include <algorithm>

namespace zk::server {

// --- Sessions ---

void State::openSession(SessionId session, std::int32_t timeoutMs, std::uint64_t connection) {
    std::string body;
    jute::Writer(body).i32(timeoutMs);
    write({session, 0, jute::OpCode::CreateSession, body, &kNoIdentities, kOwnerSelf}, {connection, 0});
}

void State::reopenSession(SessionId session, std::int32_t timeoutMs, std::uint64_t connection) {
    const bool valid = sessions_ != nullptr && sessions_->touch(session, timeoutMs, common_.now);
    if (valid) sessions_->setOwner(session, kOwnerSelf);
    clients_.opened(connection, valid);
}

jute::ErrorCode State::touch(SessionId session, std::int32_t timeoutMs) {
    if (sessions_ == nullptr || !sessions_->touch(session, timeoutMs, common_.now))
        return jute::ErrorCode::SessionExpired;
    return sessions_->check(session, kOwnerSelf);
}

bool State::hasUnappliedWrites(SessionId session) const {
    const auto& waiting = history_.waiting();
    return std::ranges::find(waiting, session, &TxnHistory::Waiting::session) != waiting.end();
}

void State::describe(admin::NodeStatus& status, admin::Parts parts) const {
    // Clients counts only the requests of open sessions on open connections. In a long stall, clients
    // reconnect, and their earlier writes and the requests for new sessions are all that is outstanding.
    status.outstanding = std::max(status.outstanding, writeCount_);

    if (!parts.has(admin::Part::Sessions) || sessions_ == nullptr) return;
    const std::int64_t start =
        std::chrono::duration_cast<std::chrono::milliseconds>(common_.startedAt - Instant()).count();
    for (auto& [at, expiring] : sessions_->expiries())
        status.sessionExpiries[at - start] = std::move(expiring);
}

// --- Transactions ---

std::int32_t State::packetDataLimit() const {
    return static_cast<std::int32_t>(
        std::clamp<std::size_t>(common_.config.largestTxn(), jute::kPacketDataLimit, INT32_MAX));
}

void State::persist(zab::Persist& duty) {
    std::visit(Overloaded{[&](zab::Append& append) {
                              // The transaction is already in TxnHistory, from propose() or keep().
                              history_.log(append.entry.zxid, std::move(append.entry.txn), logs());
                          },
                          [&](zab::Truncate& truncate) {
                              snapshots_.abandon(); // The tree is about to be replaced.
                              history_.truncate(truncate.last);
                          },
                          [&](zab::InstallSnapshot&) { ZK_ASSERT(false); },
                          [&](zab::SetAcceptedEpoch& set) { history_.setAcceptedEpoch(set.epoch); },
                          [&](zab::SetCurrentEpoch& set) { history_.setCurrentEpoch(set.epoch); }},
               duty);
}

void State::commitAndSync(const std::vector<zab::LogEntry>& committed,
                          const std::vector<zab::DueSync>& syncs) {
    auto due = syncs.begin();
    for (std::size_t count = 0;; ++count) {
        for (; due != syncs.end() && due->behind == count; ++due)
            syncDue(due->token);
        if (count == committed.size()) return;
        const Zxid zxid = committed[count].zxid;
        if (zxid <= history_.tree().lastZxid())
            continue; // It was applied when this server started the election.
        ZK_ASSERT(!history_.waiting().empty() && history_.waiting().front().zxid == zxid);
        apply(history_.takeFirst());
    }
}

void State::apply(const TxnHistory::Waiting& committed) {
    clients_.committing(committed.session());
    const auto& [txn, result] = history_.apply(committed, clients_.hasWatches());
    const Origin origin = applied(txn, committed);
    if (!common_.config.standalone()) ++common_.counters[Counter::RequestCommitQueued];
    // Before the server serves clients, its tree may be ahead, because an Apache leader's snapshot can
    // already include later transactions.
    if (result.digestDiffers && serving_) {
        ++common_.counters[Counter::DigestMismatchesCount];
        common_.tracer.tell(trace::DigestMismatch{committed.zxid});
    }
    clients_.committed(origin, txn.header, result);
    if (serving_ && logs()) snapshots_.beginIfDue();
}

} // namespace zk::server
