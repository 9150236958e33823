// Serves each request directly or passes it to the Role, and writes responses and watch events in order.
#include "server/clients.h"
#include "server/reads.h"
#include "server/response_size.h"
#include "tree/acl.h"

#include <algorithm>

namespace zk::server {

using jute::ErrorCode;
using jute::OpCode;

namespace {

enum class RequestKind { Write, Sync, Read, Ping, SetWatches, Auth, Sasl, Unknown };

RequestKind requestKindOf(OpCode op) {
    switch (op) {
    case OpCode::Create:
    case OpCode::Create2:
    case OpCode::CreateContainer:
    case OpCode::CreateTtl:
    case OpCode::DeleteContainer:
    case OpCode::Delete:
    case OpCode::SetData:
    case OpCode::SetAcl:
    case OpCode::Multi:
    case OpCode::Reconfig:
    case OpCode::CloseSession: return RequestKind::Write;
    case OpCode::Sync: return RequestKind::Sync;
    case OpCode::Ping: return RequestKind::Ping;
    case OpCode::SetWatches:
    case OpCode::SetWatches2: return RequestKind::SetWatches;
    case OpCode::Auth: return RequestKind::Auth;
    case OpCode::Sasl: return RequestKind::Sasl;
    // Since Apache 3.9.3 and 3.8.5, check is valid only inside a multi.
    default: return isRead(op) ? RequestKind::Read : RequestKind::Unknown;
    }
}

// Returns true for the reads whose path and data Apache counts in its metrics.
bool readsOneZnode(OpCode op) {
    return op == OpCode::GetData || op == OpCode::Exists || op == OpCode::GetChildren ||
           op == OpCode::GetChildren2;
}

// Returns the number of bytes in a read response that Apache counts as data.
std::size_t dataBytes(OpCode op, std::size_t answer) {
    constexpr std::size_t header = 16, count = 4, stat = 68;
    std::size_t rest = answer;
    if (op == OpCode::GetData || op == OpCode::GetChildren2) rest = header + count + stat;
    if (op == OpCode::GetChildren) rest = header + count;
    return answer > rest ? answer - rest : 0;
}

// Returns the number of children that a successful read lists. `body` is the response after its header, and
// `listed` is the znode if its children are sent later.
std::int32_t listedChildren(OpCode op, std::string_view body, const tree::Znode* listed) {
    if (listed != nullptr) return listed->stat().numChildren;
    return op == OpCode::GetChildren || op == OpCode::GetChildren2 ? jute::Reader(body).i32() : 0;
}

constexpr std::size_t kHeaderSize = 8; // The size of a request header.

} // namespace

// --- Requests ---

bool Clients::isWrite(OpCode op) {
    return requestKindOf(op) == RequestKind::Write;
}

void Clients::request(Connection& connection, std::string_view payload) {
    jute::Reader in(payload);
    const std::int32_t xid = in.i32();
    const auto op = static_cast<OpCode>(in.i32());
    if (!in.ok()) return refuse(connection, Core::tr("the request header is missing or incomplete"));
    const std::string_view body = in.rest();
    if (probe_ != nullptr) [[unlikely]] {
        const RequestProbe::Action action = probe_->requested(connection.link, xid, op, body);
        if (action == RequestProbe::Action::Disconnect) return close(connection);
        if (action == RequestProbe::Action::Ignore) return;
    }

    const RequestKind way = requestKindOf(op);
    if (way == RequestKind::Auth) return authenticate(connection, xid, body);
    if (way == RequestKind::Sasl) return saslRequest(connection, xid, body);
    if (connection.mustAuthenticate) return refuseUnauthenticated(connection, xid);
    const ErrorCode session = requests_.touch(connection.session, connection.timeoutMs);
    if (session == ErrorCode::SessionExpired) return;
    // For a write, a moved session is detected while the transaction is prepared.
    if (session == ErrorCode::SessionMoved && way != RequestKind::Write)
        return refuse(connection, Core::tr("the client's session has moved to another server"));
    if (service_ == Service::Readers) {
        if (op == OpCode::CloseSession) return closeReadOnlySession(connection, xid);
        if (way == RequestKind::Write || way == RequestKind::Sync || op == OpCode::Check)
            return respondWithoutBody(connection, xid, op, ErrorCode::NotReadOnly);
    }
    if (way == RequestKind::Write && isWhole(op, body)) return submit(connection, xid, op, body);
    if (way == RequestKind::Sync) return submitSync(connection, xid, body);
    if (connection.pending.empty() && !connection.listing)
        return respondToRead(connection, connection.link.out, xid, op, body, common_.now);
    const std::size_t responseSize =
        expectedResponseSize(history_.tree(), connection.session, op, body, connection.largestWrite);
    enqueue(connection, xid, op, Pending::Kind::Waiting, payload.size(), responseSize).bytes = body;
}

void Clients::submit(Connection& connection, std::int32_t xid, OpCode op, std::string_view body) {
    Pending& pending = enqueue(connection, xid, op, Pending::Kind::OnItsWay, kHeaderSize + body.size());
    if (op == OpCode::Multi) pending.bytes = create2sOf(body);
    if (common_.audit) common_.audit->submitted(connection, pending.number, op, body);
    requests_.write({connection.session, xid, op, body, &connection.identities, kOwnerSelf},
                    {connection.link.id, pending.number});
}

void Clients::submitSync(Connection& connection, std::int32_t xid, std::string_view body) {
    Pending& pending =
        enqueue(connection, xid, OpCode::Sync, Pending::Kind::OnItsWay, kHeaderSize + body.size());
    pending.bytes = body;
    requests_.sync({connection.session, xid, OpCode::Sync, body, &connection.identities, kOwnerSelf},
                   {connection.link.id, pending.number});
}

// --- Responses ---

// Updates the statistics for a response that has just been written.
void Clients::recordResponse(Connection& connection, OpCode op, std::int32_t xid, Zxid zxid) {
    ++packetsSent_;
    ++connection.sent;
    connection.lastOp = op;
    if (xid >= 0) connection.lastCxid = xid; // Ping, auth and setWatches have negative xids.
    connection.lastZxid = zxid;
    connection.lastResponseMs = common_.wall.ms;
}

// With an audit log, a later write in the same turn may still hold the whole output of the connection.
void Clients::responseQueued(Connection& connection, ResponseTiming timing) {
    if (!common_.audit) [[likely]]
        return recordLatency(connection, timing);
    connection.unreleased.push_back(timing);
    ++unreleased_;
}

void Clients::recordLatency(Connection& connection, ResponseTiming timing) {
    const Duration latency = common_.now - timing.since;
    const std::int64_t latencyMs = std::chrono::duration_cast<std::chrono::milliseconds>(latency).count();
    latency_.add(latencyMs);
    connection.latency.add(latencyMs);

    if (timing.isUpdate)
        common_.measures.add(Summary::Updatelatency, latency);
    else
        common_.measures.readAnswered(timing.since);
}

void Clients::releaseResponses(Connection& connection) {
    for (const ResponseTiming timing : connection.unreleased)
        recordLatency(connection, timing);
    unreleased_ -= std::ssize(connection.unreleased);
    connection.unreleased.clear();
    connection.isHeldForAudit = false;
}

void Clients::releaseUnheldResponses() {
    for (const ClientLink* const link : common_.ready.dirty) {
        Connection* const connection = find(link->id);
        if (connection != nullptr && !connection->isHeldForAudit) releaseResponses(*connection);
    }
}

void Clients::outputReleased(ClientLink& link) {
    if (Connection* const connection = find(link.id)) releaseResponses(*connection);
}

void Clients::countResponse(std::size_t size) {
    responses_.add(size);
    bytesSent_ += static_cast<std::int64_t>(size);
}

void Clients::respondToUnknown(Connection& connection, std::string& out, std::int32_t xid, OpCode op) {
    Reply reply(out, xid, Zxid(-1), ErrorCode::Unimplemented);
    reply.finish();
    probeResponse(connection, xid, Zxid(-1), ErrorCode::Unimplemented);
    refuse(connection, Core::tr("unknown operation code %1", static_cast<int>(op)));
}

// Responds to a request that needs no transaction.
void Clients::respondToRead(Connection& connection, std::string& out, std::int32_t xid, OpCode op,
                            std::string_view body, Instant since) {
    const RequestKind way = requestKindOf(op);
    const Zxid zxid = std::max(history_.tree().lastZxid(), connection.seen);
    markDirty(connection.link);
    recordResponse(connection, op, xid, zxid);
    responseQueued(connection, {since, false});
    if (way == RequestKind::Unknown) return respondToUnknown(connection, out, xid, op);

    const bool mayList = (op == OpCode::GetChildren || op == OpCode::GetChildren2) && !connection.listing;
    const tree::Znode* listed = nullptr;
    const ReadContext context{history_.tree(),
                              watches_,
                              connection.link.id,
                              connection.session,
                              connection.identities,
                              common_.config.skipAcl,
                              mayList ? &listed : nullptr,
                              common_.config.limits.multiRead};

    ErrorCode err = ErrorCode::Ok;
    if (way == RequestKind::SetWatches) {
        err = setWatches(context, op, body, [&](jute::EventType type, const std::string& path) {
            // A deleted znode has no ACL, and any client can find out that it does not exist.
            const tree::Znode* const znode = context.tree.find(path);
            notify(connection, out, type, path, znode != nullptr ? &context.tree.acl(*znode) : nullptr,
                   Zxid(-1));
        });
    }

    Reply reply(out, way == RequestKind::Ping ? jute::kXidPing : xid, zxid);
    const std::size_t bodyStart = out.size();
    if (way == RequestKind::Read) err = read(context, op, body, out);
    if (way == RequestKind::Write) err = ErrorCode::MarshallingError;
    if (probe_ != nullptr) [[unlikely]]
        probeResponse(connection, xid, zxid, err,
                      listedChildren(op, std::string_view(out).substr(bodyStart), listed));
    if (listed != nullptr) return beginListing(connection, reply, *listed, op == OpCode::GetChildren2);

    if (err != ErrorCode::Ok) reply.fail(err, op == OpCode::MultiRead);
    const std::size_t size = reply.finish();
    countResponse(size);
    if (err == ErrorCode::Ok && readsOneZnode(op)) common_.measures.readOf(body, dataBytes(op, size));
}

// Sends a response without a body, after the responses to earlier requests.
void Clients::respondWithoutBody(Connection& connection, std::int32_t xid, OpCode op, ErrorCode err) {
    const Zxid zxid = std::max(history_.tree().lastZxid(), connection.seen);
    std::string bytes;
    Reply reply(bytes, xid, zxid, err);
    countResponse(reply.finish());
    if (connection.pending.empty()) {
        connection.output() += bytes;
        responseQueued(connection, {common_.now, false});
    } else {
        enqueue(connection, xid, op, Pending::Kind::Answered, 0).bytes = std::move(bytes);
    }
    markDirty(connection.link);
    recordResponse(connection, op, xid, zxid);
    probeResponse(connection, xid, zxid, err);
}

void Clients::closeReadOnlySession(Connection& connection, std::int32_t xid) {
    respondWithoutBody(connection, xid, OpCode::CloseSession, ErrorCode::Ok);
    requests_.closeReadOnlySession(connection.session);
    if (connection.pending.empty() && !connection.listing)
        close(connection);
    else
        connection.closesWhenAnswered = true;
}

// Writes the response to an asynchronous request. It is buffered while earlier requests are still pending.
template <class Write>
void Clients::respond(const Origin& origin, Write write) {
    Connection* const found = find(origin.connection);
    if (found == nullptr) {
        if (origin.connection != 0) ++common_.counters[Counter::StaleReplies];
        return;
    }

    Connection& connection = *found;
    const auto pending = std::find_if(connection.pending.begin(), connection.pending.end(),
                                      [&](const Pending& one) { return one.number == origin.number; });
    if (pending == connection.pending.end()) return;

    const Instant since = pending->since;
    const OpCode op = pending->op;
    const std::int32_t xid = pending->xid;
    const bool isUpdate = op != OpCode::Sync;
    Zxid zxid;
    if (pending == connection.pending.begin()) {
        const Pending first = dequeue(connection);
        zxid = write(connection.output(), first);
        responseQueued(connection, {since, isUpdate});
        markDirty(connection.link);
    } else {
        std::string bytes;
        zxid = write(bytes, *pending);
        pending->bytes = std::move(bytes);
        pending->kind = Pending::Kind::Answered;
        pending->isUpdate = isUpdate;
    }

    recordResponse(connection, op, xid, zxid);
    if (isUpdate) common_.measures.add(Summary::WriteCommitprocTime, common_.now - since);
    drain(connection);
}

// Responds to the requests at the front of the queue, up to the first one that is still in flight. If
// `mayWait` is true, it also stops while the client has not read the earlier responses.
void Clients::drain(Connection& connection, bool mayWait) {
    const config::BufferLimits& limits = common_.config.buffers;
    Measures& measures = common_.measures;
    std::int64_t reads = 0;
    while (!connection.pending.empty() && connection.pending.front().kind != Pending::Kind::OnItsWay) {
        if (mayWait && (connection.listing || connection.link.out.size() >= limits.clientOutput)) {
            awaitOutput(connection);
            break;
        }
        if (connection.unsent() >= limits.clientUnread)
            return refuse(connection, Core::tr("the client is not reading its responses"));

        const Pending first = dequeue(connection);
        markDirty(connection.link);
        if (first.kind == Pending::Kind::Answered) {
            connection.output() += first.bytes;
            responseQueued(connection, {first.since, first.isUpdate});
        } else {
            respondToRead(connection, connection.output(), first.xid, first.op, first.bytes, first.since);
            measures.add(Summary::ReadCommitprocTime, common_.now - first.since);
            ++reads;
        }
    }

    measures[Summary::ReadsIssuedFromSessionQueue].add(reads);
    measures[Summary::ReadsAfterWriteInSessionQueue].add(reads);
    if (connection.pending.empty()) measures[Summary::SessionQueuesDrained].add(1);

    if (connection.closesWhenAnswered && connection.pending.empty() && !connection.listing) close(connection);
    if (connection.link.paused) resumeIfDrained(connection);
}

void Clients::synced(const Origin& origin) {
    executeEarlierReads(find(origin.connection));
    respond(origin, [&](std::string& out, const Pending& pending) {
        const Connection& connection = *find(origin.connection);
        const Zxid zxid = std::max(history_.tree().lastZxid(), connection.seen);

        Reply reply(out, pending.xid, zxid);
        jute::Reader in(pending.bytes);
        const auto path = in.buffer();
        if (in.ok())
            jute::Writer(out).buffer(path);
        else
            reply.fail(ErrorCode::MarshallingError);

        countResponse(reply.finish());
        probeResponse(connection, pending.xid, zxid, in.ok() ? ErrorCode::Ok : ErrorCode::MarshallingError);
        return zxid;
    });
}

// This runs before the watch events are written, because they would reveal the result of a lost write.
void Clients::probeCommit(const Origin& origin, const jute::TxnHeader& header, const tree::Applied& applied) {
    // The leader closes an expired session with a request of its own, which has no xid.
    const bool closesSession = static_cast<OpCode>(header.type) == OpCode::CloseSession;
    if (closesSession && header.cxid == 0 && origin.connection == 0) probe_->expired(header.clientId);

    Connection* const connection = find(origin.connection);
    const ErrorCode err = applied.result.err;
    if (connection == nullptr || connection->stage != Connection::Stage::Open ||
        err == ErrorCode::SessionMoved)
        return;
    if (probe_->losesReply(connection->link, header, applied)) close(*connection);
}

void Clients::committed(const Origin& origin, const jute::TxnHeader& header, const tree::Applied& applied) {
    if (common_.audit) common_.audit->committed(origin, header, applied);
    if (probe_ != nullptr) [[unlikely]]
        probeCommit(origin, header, applied);
    notifyWatchers(applied.changes, header.zxid);
    if (!awaitingWrites_.empty()) resumeAfterEarlierWrites(header.clientId);

    const auto type = static_cast<OpCode>(header.type);
    if (type == OpCode::CreateSession) return sessionOpened(origin, header.clientId);

    if (Connection* const audited = common_.ready.audit.empty() ? nullptr : find(origin.connection)) {
        audited->link.awaitsAudit = audited->isHeldForAudit = true;
        markDirty(audited->link);
    }

    const ErrorCode err = headerError(applied);
    if (err == ErrorCode::SessionMoved) {
        // This error concerns the connection: a delayed reconnect through another server may have taken the
        // session from the client's current server. If we close without a response, the client reconnects and
        // gets its session back.
        if (Connection* const connection = find(origin.connection))
            refuse(*connection, Core::tr("the client's session has moved to another server"));
        return;
    }

    respond(origin, [&](std::string& out, const Pending& pending) {
        Reply reply(out, pending.xid, header.zxid);
        jute::Writer writer(out);
        if (err == ErrorCode::Ok) {
            if (type == OpCode::Reconfig) writer.bytes(membersIn(history_.tree()));
            writeResult(writer, applied, pending.bytes);
        } else {
            reply.fail(err);
        }
        countResponse(reply.finish());
        return header.zxid;
    });
    if (type == OpCode::CloseSession) sessionClosed(origin, header.clientId);
}

void Clients::sessionOpened(const Origin& origin, SessionId session) {
    const auto& timeouts = history_.tree().sessions();
    const auto known = timeouts.find(session);
    common_.tracer.tell(trace::SessionOpened{session, known == timeouts.end() ? 0 : known->second});
    opened(origin.connection, true);
}

void Clients::sessionClosed(const Origin& origin, SessionId session) {
    common_.tracer.tell(trace::SessionClosed{session, origin.connection != 0});
    renewedBeforeLogin_.erase(session);
    Connection* const connection = connectionOf(session);
    if (connection == nullptr) return;
    // The client's closeSession may have overtaken a sync. In that case, send the pending responses first.
    if (connection->link.id == origin.connection && (!connection->pending.empty() || connection->listing))
        connection->closesWhenAnswered = true;
    else
        close(*connection);
}

// --- Watch events ---

void Clients::notify(Connection& connection, std::string& out, jute::EventType type, const std::string& path,
                     const std::vector<jute::Acl>* acl, Zxid zxid) {
    if (acl != nullptr && !common_.config.skipAcl &&
        !tree::permits(*acl, jute::kPermRead, connection.identities))
        return;
    constexpr std::size_t lengthSize = 4;
    const std::size_t before = out.size();
    writeNotification(out, type, path, zxid);
    if (probe_ != nullptr) [[unlikely]]
        probe_->notified(connection.link, type, path);
    watchBytes_ += static_cast<std::int64_t>(out.size() - before - lengthSize);
    ++packetsSent_;
    ++connection.sent;
}

void Clients::notifyWatchers(const std::vector<tree::Change>& changes, Zxid zxid) {
    if (watches_.empty()) return;
    for (const tree::Change& change : changes) {
        std::size_t fired = 0;
        const auto tell = [&](tree::WatcherId watcher) {
            ++fired;
            Connection* const connection = find(watcher);
            if (connection == nullptr) return;
            notify(*connection, connection->output(), change.type, change.path, change.readers.get(), zxid);
            markDirty(connection->link);
        };
        watches_.trigger(change.type, change.path, std::cref(tell));
        common_.measures.watchesFired(change.type, fired);
    }
}

} // namespace zk::server
