// Opens and closes connections and sessions.
#include "server/clients.h"

#include "server/identities.h"

#include <algorithm>
#include <utility>

namespace zk::server {

Clients::Clients(Common& common, const TxnHistory& history, Requests& requests, Word word)
    : common_(common), history_(history), requests_(requests), word_(std::move(word)),
      tokens_(common.config.limits.connections), pipeline_(common.config.limits) {}

void Clients::start() {
    ids_.emplace(common_.sid, common_.wall);
}

void Clients::tick() {
    closeSessionless();
    if (!loginDeadlines_.empty()) closeUnauthenticated();
    if (turnsAwayAt_ <= common_.now) admitEarly();
    if (renewPausedAt_ <= common_.now) renewPausedSessions();
}

Instant Clients::wakeAt() const {
    Instant next = renewPausedAt_;
    if (!sessionless_.empty()) next = std::min(next, sessionless_.front().first);
    if (!loginDeadlines_.empty()) next = std::min(next, loginDeadlines_.begin()->first);
    return early_.empty() ? next : std::min(next, turnsAwayAt_);
}

void Clients::serve(Service service) {
    service_ = service;
    admitEarly();
}

// Connections that are already waiting for a leader keep waiting.
void Clients::awaitLeader() {
    if (isServed())
        dropAll();
    else if (turnsAwayAt_ <= common_.now)
        turnsAwayAt_ = common_.now + kAwaitsLeader;
}

// Resumes reading from the connections that were waiting for a leader.
void Clients::admitEarly() {
    for (const std::uint64_t id : std::exchange(early_, {}))
        if (Connection* const connection = find(id)) resume(*connection);
}

Connection* Clients::find(std::uint64_t connection) {
    const auto place = connections_.find(connection);
    return place == connections_.end() ? nullptr : &place->second;
}

Connection* Clients::connectionOf(SessionId session) {
    const auto place = bySession_.find(session);
    return place == bySession_.end() ? nullptr : find(place->second);
}

void Clients::markDirty(ClientLink& link) {
    if (link.dirty) return;
    link.dirty = true;
    common_.ready.dirty.push_back(&link);
}

void Clients::pause(Connection& connection) {
    connection.link.paused = true;
    if (renewPausedAt_ != kNever) return;

    const Duration tick = common_.config.tickTime, shortestTimeout = common_.config.minTimeout();
    renewPausedAt_ = common_.now + std::clamp(shortestTimeout / 4, tick / 20, tick / 2);
}

void Clients::resume(Connection& connection) {
    if (!connection.link.paused || connection.saslState == Connection::SaslState::Stepping) return;
    connection.link.paused = false;
    common_.ready.resumed.push_back(&connection.link);
}

// --- Connections ---

void Clients::accepted(ClientLink& link) {
    const config::Limits& limits = common_.config.limits;
    const int fromThere = ++perAddress_[link.address];
    if (link.greeting) ++handshakes_;

    Connection& connection = connections_.try_emplace(link.id, link).first->second;
    connection.mustAuthenticate = !meetsEnforcement(common_.config, connection.identities);
    connection.establishedMs = common_.wall.ms;
    connection.lastHeard = common_.now;
    sessionless_.emplace_back(common_.now + common_.config.sessionlessTimeout, link.id);

    if (service_ == Service::Over) return refuse(connection, Core::tr("this server has stopped"));
    if (link.greeting && limits.outstandingHandshakes > 0 && handshakes_ > limits.outstandingHandshakes) {
        ++common_.counters[Counter::TlsHandshakeExceeded];
        return refuse(
            connection,
            Core::tr("too many TLS handshakes in progress (netty.server.outstandingHandshake.limit is %1)",
                     limits.outstandingHandshakes));
    }
    if (limits.maxCnxns > 0 && connections_.size() > static_cast<std::size_t>(limits.maxCnxns)) {
        ++common_.counters[Counter::ConnectionRejected];
        return refuse(connection, Core::tr("too many connections (maxCnxns is %1)", limits.maxCnxns));
    }
    if (fromThere > common_.config.maxClientCnxns && common_.config.maxClientCnxns > 0) {
        ++common_.counters[Counter::ConnectionRejected];
        refuse(connection, Core::tr("too many connections from this address (maxClientCnxns is %1)",
                                    common_.config.maxClientCnxns));
    }
}

// Called when the TLS handshake has ended, or the connection turns out not to use TLS.
void Clients::handshakeEnded(ClientLink& link) {
    if (std::exchange(link.greeting, false)) --handshakes_;
}

void Clients::secured(ClientLink& link, const std::string* subject) {
    handshakeEnded(link);
    link.secure = true;
    Connection* const connection = find(link.id);
    if (connection != nullptr && subject != nullptr)
        addIdentities(*connection, certificateIdentities(common_.config, *subject));
}

void Clients::closeSessionless() {
    for (; !sessionless_.empty() && sessionless_.front().first <= common_.now; sessionless_.pop_front()) {
        Connection* const connection = find(sessionless_.front().second);
        if (connection == nullptr || connection->stage != Connection::Stage::New) continue;
        ++common_.counters[Counter::SessionlessConnectionsExpired];
        refuse(*connection, Core::tr("timed out waiting for the client to open a session"));
    }
}

void Clients::closed(ClientLink& link) {
    const auto place = connections_.find(link.id);
    if (place == connections_.end()) return;

    Connection& connection = place->second;
    if (connection.stage != Connection::Stage::Closed) ++common_.counters[Counter::ConnectionDropCount];
    if (connection.session != 0)
        common_.tracer.tell(trace::ClientDisconnected{connection.session, addressOf(link)});
    if (link.greeting && !link.closing) ++common_.counters[Counter::UnsuccessfulHandshake];

    handshakeEnded(link);
    releaseResponses(connection); // A client that gives up has waited too.
    close(connection);
    const auto fromThere = perAddress_.find(link.address);
    if (fromThere != perAddress_.end() && --fromThere->second <= 0) perAddress_.erase(fromThere);
    connections_.erase(place);
    --closing_;

    // The driver may free the link from now on, so remove every reference to it, including the one that
    // close() has just added.
    std::erase(common_.ready.dirty, &link);
    std::erase(common_.ready.resumed, &link);
    link.dirty = false;
}

// Stops reading and responding. Output that is already buffered is still sent.
void Clients::close(Connection& connection) {
    if (connection.stage == Connection::Stage::Closed) return;
    connection.stage = Connection::Stage::Closed;
    ++closing_;

    for (const Pending& pending : connection.pending)
        pipeline_.leave(pending.size);
    connection.pending.clear();
    connection.pendingBytes = 0;
    connection.listing.reset();
    connection.exchange.reset();
    connection.link.listing = false;

    if (std::exchange(connection.throttledSince, {}) && std::erase(throttled_, connection.link.id) == 0)
        pipeline_.giveBackPlace(); // resumeThrottled() had reserved a slot for it.

    watches_.remove(connection.link.id);
    const auto place = bySession_.find(connection.session);
    if (place != bySession_.end() && place->second == connection.link.id) {
        bySession_.erase(place);
        awaitingWrites_.erase(connection.session);
    }

    connection.link.closing = true;
    markDirty(connection.link);
}

void Clients::refuse(Connection& connection, const Sentence& why) {
    common_.tracer.log(trace::Severity::Warning,
                       Core::tr("disconnected client %1: %2", addressOf(connection.link), why));
    close(connection);
}

void Clients::refuseWithoutQuorum(Connection& connection, const Sentence& why) {
    if (common_.now < logsRefusalAt_) return close(connection);

    logsRefusalAt_ = common_.now + std::chrono::minutes(1);
    refuse(connection, Core::tr("%1; further refusals are not logged for one minute", why));
}

void Clients::dropAll() {
    service_ = Service::Nobody;
    turnsAwayAt_ = common_.now + kAwaitsLeader;
    early_.clear();
    watches_.clear();
    renewedBeforeLogin_.clear();
    if (common_.audit) common_.audit->abandon();
    common_.ready.dropClients = !connections_.empty();
    for (auto& [id, connection] : connections_)
        close(connection);
}

// --- Input ---

namespace {

// Appends the request's operation and path to a log message, if the first bytes contain them.
Sentence withRequest(const Sentence& why, const Connection& connection, std::string_view bytes) {
    if (connection.stage == Connection::Stage::New) return why;
    jute::Reader in(bytes);
    in.i32();
    const auto op = static_cast<jute::OpCode>(in.i32());
    const std::string_view path = in.ustring();
    if (!in.ok() || !path.starts_with('/')) return why;
    return Core::tr("%1 (request: %2 %3)", why, jute::name(op), path);
}

} // namespace

std::size_t Clients::received(ClientLink& link, std::string_view bytes) {
    Connection* const found = find(link.id);
    if (found == nullptr) return bytes.size();
    Connection& connection = *found;
    handshakeEnded(link);

    constexpr std::size_t lengthSize = 4;
    std::size_t taken = 0;
    while (connection.stage != Connection::Stage::Closed && !link.paused &&
           link.out.size() < common_.config.buffers.clientOutput) {
        const std::string_view rest = bytes.substr(taken);
        if (rest.size() < lengthSize) break;
        if (connection.stage == Connection::Stage::New && admin::isWord(rest.substr(0, lengthSize))) {
            if (const auto answer = word_(rest)) {
                link.out += *answer;
                close(connection);
            }
            break;
        }

        const auto length = loadBigEndian<std::int32_t>(rest.data());
        const std::size_t largest = common_.config.jutemaxbuffer;
        if (length < 0 || static_cast<std::size_t>(length) > largest) {
            const Sentence why =
                Core::tr("packet length %1 is out of range; jute.maxbuffer is %2", length, largest);
            refuse(connection, withRequest(why, connection, rest.substr(lengthSize)));
            break;
        }

        const auto size = static_cast<std::size_t>(length);
        if (connection.mustAuthenticate &&
            (size > kUnauthenticatedPacketBytes || connection.received >= kUnauthenticatedPackets)) {
            refuse(connection, Core::tr("the client sent too much data before it authenticated"));
            break;
        }

        if (pipeline_.tooMuch(size)) {
            ++common_.counters[Counter::LargeRequestsRejected];
            const Sentence why =
                Core::tr("a request of %1 {byte|bytes} would exceed largeRequestMaxBytes (%3); other large "
                         "requests already use %2 {byte|bytes}",
                         length, pipeline_.largeBytes(), common_.config.limits.largeRequestMaxBytes);
            refuse(connection, withRequest(why, connection, rest.substr(lengthSize)));
            break;
        }

        if (rest.size() < lengthSize + size || !admit(connection, rest.substr(lengthSize, size))) break;
        taken += lengthSize + size;
        frame(connection, rest.substr(lengthSize, size));
    }
    return connection.stage == Connection::Stage::Closed ? bytes.size() : taken;
}

void Clients::frame(Connection& connection, std::string_view payload) {
    ++packetsReceived_;
    ++connection.received;
    bytesReceived_ += static_cast<std::int64_t>(payload.size());
    connection.lastHeard = common_.now;
    if (connection.stage == Connection::Stage::New)
        connect(connection, payload);
    else
        request(connection, payload);
}

// --- Sessions ---

void Clients::connect(Connection& connection, std::string_view payload) {
    const auto request = jute::decodeConnectRequest(payload);
    if (!request)
        return refuse(connection,
                      Core::tr("the first packet is not a valid ConnectRequest: %1", request.error()));

    if (!isServed()) {
        ++common_.counters[Counter::CnxnClosedWithoutZkServerRunning];
        return refuseWithoutQuorum(connection, Core::tr("this server is not currently serving requests"));
    }
    if (!tokens_.take(common_.now, request->sessionId != 0, common_.rng)) {
        ++common_.counters[Counter::ConnectionDropCount];
        return refuse(connection,
                      Core::tr("sessions are being opened too quickly (connection_throttle_tokens is %1)",
                               common_.config.limits.connections.tokens));
    }

    ++common_.counters[Counter::ConnectionRequestCount];
    common_.measures[Summary::ConnectionTokenDeficit].add(tokens_.deficit());
    if (service_ == Service::Readers && !request->readOnly.value_or(false))
        return refuseWithoutQuorum(connection,
                                   Core::tr("this server has no quorum and accepts only read-only clients"));
    if (request->sessionId == 0 && !hasRoomForSession())
        return refuse(connection, Core::tr("too many writes are waiting to be committed; check the disks"));

    // After a lab's reset, the check of the zxid below would refuse the client for ever.
    connection.saysReadOnly = request->readOnly.has_value();
    if (probe_ != nullptr && request->sessionId != 0 && probe_->wasReset(request->sessionId))
        return finishOpen(connection, false);

    const tree::DataTree& tree = history_.tree();
    // A server that serves in an epoch has all earlier transactions. An Apache leader reports the epoch's
    // first zxid to clients before anything is written in that epoch.
    const Zxid last = std::max(tree.lastZxid(), Zxid(history_.currentEpoch(), 0));
    if (request->lastZxidSeen > last)
        return refuse(connection, Core::tr("the client has seen zxid %1, but this server's last zxid is %2; "
                                           "the client must try another server",
                                           hex(request->lastZxidSeen), hex(last)));

    connection.seen = request->lastZxidSeen;
    const auto least = static_cast<std::int32_t>(common_.config.minTimeout().count());
    const auto most = static_cast<std::int32_t>(common_.config.maxTimeout().count());
    connection.timeoutMs = std::min(std::max(request->timeoutMs, least), most);
    connection.stage = Connection::Stage::Opening;
    pause(connection);

    if (request->sessionId == 0) return openSession(connection);
    // The session may still be alive in the ensemble, so this server can neither report it as expired nor
    // serve it.
    if (service_ == Service::Readers && tree.sessions().contains(request->sessionId))
        return refuseWithoutQuorum(
            connection, Core::tr("the client's session cannot be validated while this server has no quorum"));
    reopenSession(connection, *request);
}

void Clients::openSession(Connection& connection) {
    do
        connection.session = ids_.value().next();
    while (history_.tree().sessions().contains(connection.session));
    connection.link.session = connection.session;
    bySession_[connection.session] = connection.link.id;
    requests_.openSession(connection.session, connection.timeoutMs, connection.link.id);
}

void Clients::reopenSession(Connection& connection, const jute::ConnectRequest& request) {
    const SessionId session = request.sessionId;
    ++common_.counters[Counter::ConnectionRevalidateCount];

    // Check the password first. Apache closes the session's previous connection before it checks, which lets
    // anyone disconnect a client.
    if (request.password.value_or("") != passwordOf(session)) {
        common_.tracer.log(trace::Severity::Warning, Core::tr("wrong password for session %1 from %2",
                                                              hex(session), connection.link.address));
        return finishOpen(connection, false);
    }

    connection.session = connection.link.session = session;
    const bool exists = history_.tree().sessions().contains(session) || bySession_.contains(session);
    if (connection.mustAuthenticate && exists)
        deferSession(connection);
    else
        takeOverSession(connection);
}

// Moves the session to this connection. Precondition: the connection is paused, in Stage::Opening.
void Clients::takeOverSession(Connection& connection) {
    if (Connection* const older = connectionOf(connection.session)) close(*older);
    bySession_[connection.session] = connection.link.id;
    renewedBeforeLogin_.erase(connection.session);
    connection.followsEarlierWrites = true;
    requests_.reopenSession(connection.session, connection.timeoutMs, connection.link.id);
}

void Clients::opened(std::uint64_t connection, bool valid) {
    Connection* const waiting = find(connection);
    if (waiting == nullptr || waiting->stage != Connection::Stage::Opening) return;
    if (waiting->sessionDeferred)
        finishDeferred(*waiting, valid);
    else
        finishOpen(*waiting, valid);
}

// Responds to the ConnectRequest. For an invalid session it sends zeros and closes the connection.
void Clients::finishOpen(Connection& connection, bool valid) {
    jute::ConnectResponse response;
    response.timeoutMs = valid ? connection.timeoutMs : 0;
    response.sessionId = valid ? connection.session : 0;
    response.password = valid ? passwordOf(connection.session) : std::string(jute::kPasswordSize, '\0');
    if (connection.saysReadOnly) response.readOnly = service_ == Service::Readers;

    writeConnectResponse(connection.link.out, response);
    ++packetsSent_;
    ++connection.sent;
    markDirty(connection.link);
    if (!valid) return close(connection);

    connection.stage = Connection::Stage::Open;
    if (connection.mustAuthenticate)
        loginDeadlines_.emplace(common_.now + std::chrono::milliseconds(connection.timeoutMs),
                                connection.link.id);
    resume(connection);
    if (probe_ != nullptr)
        probe_->connected(connection.link, connection.timeoutMs,
                          !connection.followsEarlierWrites && !connection.sessionDeferred);
    common_.tracer.tell(trace::ClientConnected{connection.session, addressOf(connection.link)});
}

void Clients::expired(SessionId session) {
    if (Connection* const connection = connectionOf(session))
        refuse(*connection, Core::tr("the client's session has expired"));
    if (probe_ != nullptr) probe_->expired(session);
}

} // namespace zk::server
