#include "server/proposing.h"

#include <algorithm>

namespace zk::server {

using jute::OpCode;

void Proposing::startProposing() {
    proposer_ = std::make_unique<ProposerState>(history_.tree(), common_.config, common_.now);
    sessions_ = &proposer_->sessions;
    serving_ = true;
}

void Proposing::tick() {
    if (!proposer_) return;
    for (const SessionId session : proposer_->sessions.takeExpired(common_.now)) {
        const std::size_t ephemerals = history_.tree().ephemerals(session).size();
        common_.tracer.log(trace::Severity::Info,
                           proposer_->sessions.describeExpiry(session, ephemerals, common_.now));
        ++common_.counters[Counter::StaleSessionsExpired];
        write({session, 0, OpCode::CloseSession, {}, &kNoIdentities, kOwnerNone}, {});
    }
    while (const auto path = proposer_->reaper.next(history_.tree(), common_.now, common_.wall))
        write({0, 0, OpCode::DeleteContainer, jute::encode(jute::PathRecord{*path}), &kNoIdentities,
               kOwnerSelf},
              {});
}

void Proposing::expireSession(SessionId session) {
    if (!proposer_ || !proposer_->sessions.isOpen(session)) return;
    common_.tracer.log(trace::Severity::Info,
                       Core::tr("session %1 was expired by an injected fault", hex(session)));
    ++common_.counters[Counter::StaleSessionsExpired];
    write({session, 0, OpCode::CloseSession, {}, &kNoIdentities, kOwnerNone}, {});
}

Instant Proposing::wakeAt() const {
    return proposer_ ? std::min(proposer_->sessions.nextExpiry(), proposer_->reaper.nextAt()) : kNever;
}

zab::TxnBytes Proposing::prepare(const WriteRequest& request, const Origin& origin, Zxid zxid) {
    Preparer& preparer = proposer_->preparer;
    const std::int64_t changesBefore = preparer.queuedChanges();
    zab::TxnBytes txn =
        history_.propose(zxid, preparer.prepare(request, zxid, common_.wall, common_.now), origin);

    common_.counters[Counter::OutstandingChangesQueued] += preparer.queuedChanges() - changesBefore;
    ++common_.counters[Counter::PrepProcessorRequestQueued];
    if (kind() == trace::ServerState::Leading) ++common_.counters[Counter::ProposalCount];

    if (origin.connection != 0) {
        writeBytes_ += zab::costOf(*txn);
        ++writeCount_;
    }
    for (const QuotaExcess& excess : preparer.takeQuotaExcesses())
        quotaExceeded(excess);
    return txn;
}

// Logs at most one line per second, because a client that exceeds a quota usually keeps doing so.
void Proposing::quotaExceeded(const QuotaExcess& excess) {
    if (excess.refused) {
        auto& refusals = common_.quotaRefusals;
        const std::string name = excess.path.substr(1, excess.path.find('/', 1) - 1);
        if (const auto [at, isNew] = refusals.try_emplace(name); !isNew || refusals.size() <= kNamespaces)
            ++at->second;
        else
            refusals.erase(at);
    }
    if (common_.now < quotaLogAt_) return;
    quotaLogAt_ = common_.now + std::chrono::seconds(1);
    common_.tracer.log(trace::Severity::Warning, excess.sentence);
}

Origin Proposing::applied(const jute::Txn& txn, const TxnHistory::Waiting& committed) {
    Preparer& preparer = proposer_->preparer;
    const std::int64_t changesBefore = preparer.queuedChanges();
    preparer.applied(committed.zxid);

    const bool leads = kind() == trace::ServerState::Leading;
    common_.counters[Counter::OutstandingChangesRemoved] += changesBefore - preparer.queuedChanges();
    if (leads) ++common_.counters[Counter::CommitCount];

    if (committed.origin.connection != 0) {
        writeBytes_ -= zab::costOf(*committed.bytes);
        --writeCount_;
    }
    common_.measures.applied(txn, leads, false);
    if (txn.header.type == static_cast<std::int32_t>(OpCode::CloseSession))
        proposer_->sessions.remove(txn.header.clientId);
    return committed.origin;
}

// --- Standalone ---

Standalone::Standalone(const StateContext& context) : Proposing(context, trace::ServerState::Standalone) {
    startProposing();
}

void Standalone::write(const WriteRequest& request, const Origin& origin) {
    Zxid zxid = history_.lastProposed().next();
    if (zxid.counter() == 0) zxid = zxid.next();
    history_.log(zxid, prepare(request, origin, zxid), true);
    common_.tracer.tell(trace::Proposed{zxid});
}

void Standalone::sync(const WriteRequest&, const Origin& origin) {
    if (history_.waiting().empty())
        clients_.synced(origin);
    else
        history_.syncAfterLast(origin);
}

bool Standalone::mayCommit() const {
    return !history_.waiting().empty() && history_.waiting().front().zxid <= common_.store.durable();
}

// Submitting the next disk batch has priority, but only every other turn, so that a fast disk cannot starve
// responses. Commits are made in bounded batches, so that responses leave early. The bound grows with the
// backlog.
void Standalone::endTurn(bool submitsBatch) {
    const bool commits = !submitsBatch || submittedLast_;
    submittedLast_ = submitsBatch && !submittedLast_;
    std::size_t left =
        commits ? std::clamp(history_.waiting().size() / 2, kCommitsPerTurn, kMaxCommitsPerTurn) : 0;
    for (; left > 0 && mayCommit(); --left) {
        const TxnHistory::Waiting first = history_.takeFirst();
        common_.tracer.tell(trace::Committed{first.zxid});
        apply(first);
        for (const Origin& origin : first.syncs)
            clients_.synced(origin);
    }
    common_.ready.again = mayCommit();
}

} // namespace zk::server
