// Decides when a client's requests and responses have to wait, so that their memory stays within
// config::BufferLimits.
//
// A request that has to wait stays unread, and its connection is paused. A read that was already accepted can
// wait for room in the output, but only until a later write of its session is committed, because it must not
// see that write. A connection is therefore paused as soon as the expected responses of its reads reach the
// limit.
//
// A pause also delays the client's pings, but must not end its session. If the server is the cause, it renews
// the session itself. If it is waiting for the client to read, the driver reports the client's activity.
// If a paused client stops sending, the server closes its connection instead of letting the session expire.
// A client that is alive after all then has a whole timeout to reconnect.
#include "server/clients.h"

#include <algorithm>

namespace zk::server {

using jute::OpCode;

namespace {

// A resumed connection is expected to submit at least this many bytes, which is one read from its socket.
constexpr std::size_t kResumedBytes = std::size_t{64} * 1024;
// A small write and the reserve for such writes, as fractions of BufferLimits::writes.
constexpr std::size_t kSmallWriteDivisor = 4096, kSmallWriteReserveDivisor = 16;

} // namespace

// --- The order of a session's requests ---

// After reconnecting, a client reads to find out whether its last writes succeeded. Its requests therefore
// wait for those writes. Requests that do not depend on the tree continue, so that the client stays
// connected.
bool Clients::admitAfterEarlierWrites(Connection& connection, OpCode op) {
    if (op == OpCode::Ping || op == OpCode::Auth || op == OpCode::Sasl || op == OpCode::CloseSession)
        return true;

    connection.followsEarlierWrites = requests_.hasUnappliedWrites(connection.session);
    if (!connection.followsEarlierWrites) return true;

    awaitingWrites_.insert(connection.session);
    clientActive(connection.link);
    pause(connection);
    return false;
}

void Clients::resumeAfterEarlierWrites(SessionId session) {
    if (!awaitingWrites_.contains(session) || requests_.hasUnappliedWrites(session)) return;

    awaitingWrites_.erase(session);
    resume(*connectionOf(session));
}

// --- The limits of the server ---

std::size_t Clients::writeCapacity() const {
    const std::size_t limit = common_.config.buffers.writes;
    return limit - std::min(limit, requests_.writeBytes());
}

// A single small write has a reserve, so that a lock does not wait for all the bulk writes of other clients.
bool Clients::hasRoomForWrite(const Connection& connection, std::size_t size) const {
    const std::size_t limit = common_.config.buffers.writes;
    const bool usesReserve = connection.pending.empty() && size <= limit / kSmallWriteDivisor;
    return requests_.writeBytes() < limit + (usesReserve ? limit / kSmallWriteReserveDivisor : 0);
}

// A new session does not wait for other writes, so retried handshakes would accumulate while nothing is
// committed. Other writes cannot reach this limit, even if jute.maxbuffer has been raised.
bool Clients::hasRoomForSession() const {
    const std::size_t largest = common_.config.jutemaxbuffer;
    const std::size_t oversize = largest - std::min(largest, config::BufferLimits::kMiB);
    return requests_.writeBytes() <= common_.config.buffers.writes * 3 / 2 + oversize;
}

// Returns true if the request completes asynchronously, or must wait for one that does.
bool Clients::entersPipeline(const Connection& connection, OpCode op) const {
    if (service_ == Service::Readers) return false;
    return !connection.pending.empty() || connection.listing || isWrite(op) || op == OpCode::Sync;
}

// Returns true if the request can be processed now. Otherwise leaves it unread: a session request waits for a
// leader, and a throttled request waits until resumeThrottled() finds room for it in the pipeline.
bool Clients::admit(Connection& connection, std::string_view payload) {
    if (connection.stage == Connection::Stage::New && service_ == Service::Nobody &&
        common_.now < turnsAwayAt_) {
        early_.push_back(connection.link.id);
        pause(connection);
        return false;
    }
    if (connection.stage != Connection::Stage::Open) return true;
    const std::optional<Instant> since = std::exchange(connection.throttledSince, std::nullopt);
    if (since) pipeline_.giveBackPlace();
    jute::Reader header(payload);
    header.i32();
    const auto op = static_cast<OpCode>(header.i32());
    if (connection.followsEarlierWrites && !admitAfterEarlierWrites(connection, op)) return false;

    const bool counted = pipeline_.throttles() && entersPipeline(connection, op);
    const config::RequestThrottle& rules = common_.config.limits.requests;
    if (counted && since && rules.dropStale && rules.staleLatencyCheck &&
        common_.now - *since > std::chrono::milliseconds(connection.timeoutMs)) {
        ++common_.counters[Counter::StaleRequestsDropped];
        refuse(connection, Core::tr("a request was queued for longer than the session timeout"));
        return false;
    }
    const bool hasPlace = !counted || since || (throttled_.empty() && pipeline_.hasRoom());
    if (hasPlace && (!isWrite(op) || hasRoomForWrite(connection, payload.size()))) {
        if (since) common_.measures.add(Summary::RequestThrottleQueueTime, common_.now - *since);
        return true;
    }
    if (!since) ++common_.counters[Counter::RequestThrottleWaitCount];
    // A connection keeps its position if others have used the room for which it was resumed.
    throttled_.insert(since ? throttled_.begin() : throttled_.end(), connection.link.id);
    connection.throttledSince = since.value_or(common_.now);
    connection.throttledSize = payload.size();
    clientActive(connection.link);
    pause(connection);
    return false;
}

void Clients::resumeThrottled() {
    for (std::size_t expected = 0; canResumeThrottled() && expected < writeCapacity();) {
        Connection& first = *find(throttled_.front());
        throttled_.pop_front();
        pipeline_.keepPlace();
        expected += std::max(first.throttledSize, kResumedBytes);
        resume(first);
    }
}

// --- The limits of a connection ---

Pending& Clients::enqueue(Connection& connection, std::int32_t xid, OpCode op, Pending::Kind kind,
                          std::size_t size, std::size_t responseSize) {
    const std::size_t limit = common_.config.buffers.clientRequests;
    Pending& pending = connection.pending.emplace_back();
    pending.number = ++connection.lastNumber;
    pending.xid = xid;
    pending.op = op;
    pending.kind = kind;
    pending.since = common_.now;
    pending.size = size;
    pending.responseSize = responseSize;

    // Reads of the value of a smaller write reach kPauseAt before they reach the limit in bytes.
    pending.isLargeWrite = size > limit / kPauseAt && isWrite(op);
    if (pending.isLargeWrite) connection.largestWrite = std::max(connection.largestWrite, size);
    connection.pendingBytes += size + responseSize;
    pipeline_.enter(size);
    common_.measures[Summary::RequestsInSessionQueue].add(
        static_cast<std::int64_t>(connection.pending.size()));

    if (connection.pending.size() >= kPauseAt || connection.heldBytes() >= limit || isOverLimit())
        pause(connection);
    return pending;
}

Pending Clients::dequeue(Connection& connection) {
    Pending first = std::move(connection.pending.front());
    connection.pending.pop_front();
    connection.pendingBytes -= first.size + first.responseSize;
    pipeline_.leave(first.size);
    if (first.isLargeWrite && first.size == connection.largestWrite) {
        connection.largestWrite = 0;
        for (const Pending& later : connection.pending) {
            if (later.isLargeWrite) connection.largestWrite = std::max(connection.largestWrite, later.size);
            if (connection.largestWrite == first.size) break;
        }
    }
    return first;
}

// Called when a paused connection has received responses. Its pings are not being read, so the responses
// renew its session instead.
void Clients::resumeIfDrained(Connection& connection) {
    if (connection.stage != Connection::Stage::Open) return;
    clientActive(connection.link);
    const bool hasRoom =
        connection.heldBytes() <= common_.config.buffers.clientRequests / 2 &&
        (connection.pending.empty() || (connection.pending.size() <= kResumeAt && !isOverLimit()));
    if (hasRoom && !connection.throttledSince) resume(connection);
}

void Clients::clientActive(ClientLink& link) {
    Connection* const connection = find(link.id);
    if (connection == nullptr || connection->stage != Connection::Stage::Open || connection->mustAuthenticate)
        return;

    (void)requests_.touch(connection->session, connection->timeoutMs);
    if (link.readsAhead) (void)detectSilence(*connection); // Reading ahead ends as soon as new bytes arrive.
}

// Returns true if the client of a paused connection has stopped sending. Makes the driver read ahead while
// that is in doubt.
bool Clients::detectSilence(Connection& connection) {
    ClientLink& link = connection.link;
    if (!link.socketInput || connection.stage != Connection::Stage::Open) return false;
    connection.silence.update(common_.now, link.socketInput());

    // Apache's C client sends no pings while it awaits responses. It must be able to finish a long pipeline
    // that is limited only by its own requests, which takes just as long on Apache's server.
    const Duration timeout = std::chrono::milliseconds(connection.timeoutMs);
    const bool isBeingServed = !connection.throttledSince && !connection.pending.empty() &&
                               common_.now - connection.pending.front().since < timeout * 2 / 3;

    link.readsAhead = !isBeingServed && connection.silence.isPingOverdue(timeout);
    return !isBeingServed && connection.silence.isSilent(timeout);
}

void Clients::renewPausedSessions() {
    renewPausedAt_ = kNever;
    for (auto& [id, connection] : connections_) {
        if (!connection.link.paused || connection.stage == Connection::Stage::Closed) continue;

        // The client has probably given up. Its socket is not being read, and would count against
        // maxClientCnxns.
        const bool isAbandoned =
            connection.stage == Connection::Stage::Opening &&
            common_.now - connection.lastHeard >= std::chrono::milliseconds(connection.timeoutMs);
        if (isAbandoned) {
            refuse(connection, Core::tr("its session could not be opened within the session timeout"));
            continue;
        }

        // A SASL step can block without a time limit, which would keep a dead client's locks.
        const bool isRenewable = connection.session != 0 && !connection.mustAuthenticate &&
                                 connection.saslState != Connection::SaslState::Stepping &&
                                 !connection.link.waitsForClient(common_.config.buffers.clientOutput);
        if (isRenewable &&
            requests_.touch(connection.session, connection.timeoutMs) == jute::ErrorCode::SessionMoved)
            refuse(connection, Core::tr("the client's session has moved to another server"));
        else if (isRenewable && detectSilence(connection))
            refuse(connection, Core::tr("its requests are waiting, and it has sent nothing for two thirds of "
                                        "its session timeout"));
        else
            pause(connection); // This schedules the next renewal.

        if (connection.link.readsAhead) markDirty(connection.link);
    }
}

// Makes continueListings() return to the connection when its client has read more.
void Clients::awaitOutput(Connection& connection) {
    if (!std::exchange(connection.link.listing, true)) listings_.push_back(connection.link.id);
}

// Called before a write or a sync completes. Its response must not show an older state than an earlier
// read's.
void Clients::executeEarlierReads(Connection* connection) {
    if (connection == nullptr || !connection->link.listing) return;
    const auto isInFlight = [](const Pending& pending) { return pending.kind == Pending::Kind::OnItsWay; };
    if (std::ranges::any_of(connection->pending, isInFlight)) drain(*connection, false);
}

Buffered Clients::buffered() const {
    Buffered most;
    for (const auto& [id, connection] : connections_) {
        most.clientRequests = std::max(most.clientRequests, connection.pendingBytes);
        most.clientOutput = std::max(most.clientOutput, connection.unsent());
    }
    return most;
}

} // namespace zk::server
