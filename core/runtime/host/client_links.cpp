#include "host/client_links.h"

#include "base/address.h"
#include "host/delay_line.h"
#include "host/input_buffer.h"
#include "net/clock.h"
#include "net/sasl_stepper.h"

namespace zk::host {

namespace {

// Watch events go on for a client that does not read its answers; beyond this it is closed.
constexpr std::size_t kUnreadLimit = config::BufferLimits().clientUnread;

// Returns the session that a ConnectRequest at the start of `bytes` resumes, or 0 if there is none yet.
SessionId resumedSession(std::string_view bytes) {
    const auto request = jute::decodeConnectRequest(jute::Reader(bytes).ustring());
    return request ? request->sessionId : 0;
}

} // namespace

// The state of a connection whose session has or had faults. The node's output passes through `line` into
// `wire`, from which the stream writes.
struct FaultyPath {
    FaultyPath(SessionId of, net::Loop& loop, std::function<void(const std::string&)> deliver)
        : session(of), line(loop, std::move(deliver)) {}

    const SessionId session;
    bool stalled = false;
    DelayLine line;
    std::deque<SessionProbe::Mark> lineMarks; // There is one mark for each message in `line`.
    std::string wire;
    SessionProbe::Mark wireMark;
};

struct ClientLinks::Connection : server::ClientLink, net::StreamUser {
    Connection(ClientLinks& of, std::unique_ptr<net::Stream> open) : owner(of), stream(std::move(open)) {
        address = stream->address();
        port = stream->port();
        socketInput = [this] { return server::SocketInput{stream->bytesRead(), stream->bytesWaiting()}; };
    }

    void received(std::string_view bytes) override {
        if (closing) return;
        next.came(net::now());
        if (in.empty()) {
            const std::size_t taken = feed(bytes);
            in.append(bytes.substr(taken));
        } else {
            in.append(bytes);
            takeFromInput();
        }
        if (!isStalled()) progressed();
        steer();
    }

    // Passes input to the node, unless the session is stalled. Returns the number of bytes that it took.
    std::size_t feed(std::string_view bytes) {
        if (owner.hasFaults_) [[unlikely]] {
            if (!faulty && session == 0) applyFaults(resumedSession(bytes));
            if (isStalled()) return 0;
        }
        if (owner.probe_.isRecording()) owner.probe_.readClocks();
        return owner.turn_.node().received(*this, bytes);
    }

    bool isStalled() const { return faulty && faulty->stalled; }

    void applyFaults(SessionId of) {
        const ensemble::Faults faults = owner.probe_.faults().ofSession(of);
        if (!faulty) {
            if (faults.empty()) return;
            faulty = std::make_unique<FaultyPath>(of, owner.loop_, [this](const std::string& bytes) {
                faulty->wire += bytes;
                faulty->wireMark = faulty->lineMarks.front();
                faulty->lineMarks.pop_front();
                stream->flush();
            });
            faulty->wireMark = owner.probe_.outputMark(*this);
            faulty->wire.swap(out); // The stream may be in the middle of writing it.
            stream->start(*this, faulty->wire);
        }
        const ensemble::Fault latency = faults.find(ensemble::FaultKind::Delay, of);
        faulty->stalled = faults.find(ensemble::FaultKind::Stall, of).isActive();
        faulty->line.setDelay(latency.delay, latency.jitter, faulty->stalled);
    }

    // Moves the node's output into the delay line, and closes the connection after the last of it.
    void forwardOutput() {
        if (!out.empty() && faulty->line.bytes() + faulty->wire.size() < kDelayedOutputLimit) {
            faulty->lineMarks.push_back(owner.probe_.outputMark(*this));
            faulty->line.push(std::exchange(out, {}));
            outputTaken();
        }
        if (closing && out.empty() && faulty->line.bytes() == 0 && !faulty->stalled &&
            !owner.probe_.postponesClose(*this))
            stream->closeWhenWritten(kClosePatience);
    }

    void takeFromInput() { in.consume(feed(in.bytes())); }

    // After the node has seen the input: read on or not, and the bounds.
    void steer() {
        if (closing) return;
        outputPaused = out.size() >= server::kOutputLimit;
        // A stalled connection is still read, to notice when the client gives up and closes it.
        if (isStalled()) return in.size() < kStalledInputLimit ? stream->resume() : stream->pause();
        // Of one that does not read its answers whole requests may wait here, too.
        if (!paused && !outputPaused && in.size() > owner.frameLimit_ + sizeof(std::int32_t)) {
            owner.turn_.log(trace::Severity::Warning,
                            Core::tr("disconnected client %1: it sent a packet larger than %2 bytes",
                                     hostAndPort(address, port), owner.frameLimit_));
            owner.remove(*this);
        } else if (outputPaused || (paused && (listing || readsAhead))) {
            readAhead();
        } else if (paused) {
            stream->pause();
        } else {
            stream->resume();
        }
    }

    // Keeps reading requests that the node cannot take yet; see waitsForClient() and readsAhead in
    // ClientLink.
    void readAhead() {
        const bool hasRoom = owner.limits_.allowsReadAhead(in.size(), owner.inputBytes_);
        if (hasRoom || in.size() <= owner.frameLimit_ + sizeof(std::int32_t)) return stream->resume();

        stream->pause();
        if (!waitsForClient(server::kOutputLimit) || std::exchange(warnedOfBlockage, true)) return;
        owner.turn_.log(
            trace::Severity::Warning,
            Core::tr("stopped reading from client %1 until it reads its responses; %2 {byte|bytes} of its "
                     "requests are waiting. The client should send fewer requests at a time",
                     hostAndPort(address, port), in.size()));
    }

    // The node, or the client by reading its answers, lets us go on.
    void readOn() {
        if (closing) return;
        if (!in.empty()) takeFromInput();
        steer();
    }

    void drained() override {
        if (owner.probe_.isRecording())
            owner.probe_.sent(*this, faulty ? faulty->wireMark : owner.probe_.outputMark(*this));
        faulty ? forwardOutput() : outputTaken();
    }

    void progressed() override {
        if (paused || outputPaused) owner.turn_.node().clientActive(*this);
    }

    // Returns the size of the node's output that has not left `out` yet.
    std::size_t unsent() const { return faulty ? out.size() : stream->unsent(); }

    void outputTaken() {
        if (listing && !closing) owner.turn_.again();
        if (!outputPaused || closing) return;
        outputPaused = false;
        if (!paused) readOn();
        owner.turn_.again(); // what it said may have made new duties
    }

    void secured(const net::TlsPeer& peer) override {
        owner.turn_.node().secured(*this, peer.hasCertificate ? &peer.subject : nullptr);
    }

    void lost(const Sentence& why) override {
        if (greeting && !closing)
            owner.turn_.log(trace::Severity::Warning, Core::tr("TLS handshake with client %1 failed: %2",
                                                               hostAndPort(address, port), why));
        owner.remove(*this);
    }

    ClientLinks& owner;
    std::unique_ptr<net::Stream> stream;
    std::unique_ptr<net::SaslStepper> stepper; // Null unless a SASL step is in progress.
    std::unique_ptr<FaultyPath> faulty;        // Null unless its session has or had faults.
    const WallTime acceptedAt = net::wallNow();
    InputBuffer in{owner.inputBytes_,
                   owner.frameLimit_};     // The start of a frame, or frames that wait for the node.
    net::Promptness next{net::kNextAwake}; // of a request behind our answer
    bool outputPaused = false;             // The node takes no input until the client reads its responses.
    bool warnedOfBlockage = false;
    bool gone = false;
};

ClientLinks::ClientLinks(Turn& turn, net::Loop& loop, Doors doors, const config::ServerConfig& config)
    : turn_(turn), loop_(loop), frameLimit_(config.jutemaxbuffer), limits_(config.buffers),
      doors_(std::move(doors)) {}

// After a crash, connections remain. Their unanswered writes may still be committed, so they are recorded.
ClientLinks::~ClientLinks() {
    for (const auto& [id, connection] : connections_)
        probe_.closed(*connection);
}

void ClientLinks::open() {
    if (doors_.plain) open(*doors_.plain, false);
    if (doors_.secure) open(*doors_.secure, true);
}

void ClientLinks::listen(std::unique_ptr<net::Listener> listener) {
    doors_.plain = std::move(listener);
    if (doors_.plain) open(*doors_.plain, false);
}

void ClientLinks::closePorts() {
    doors_.plain.reset();
    doors_.secure.reset();
}

void ClientLinks::abandon() {
    closePorts();
    for (const auto& [id, connection] : connections_)
        connection->stream->close();
}

void ClientLinks::open(net::Listener& door, bool secure) {
    door.accept([this, secure](std::unique_ptr<net::Stream> stream) { accepted(std::move(stream), secure); },
                [this](Sentence trouble) { turn_.log(trace::Severity::Warning, std::move(trouble)); },
                net::Listener::Callers::Clients);
}

std::shared_ptr<const net::TlsContext> ClientLinks::tlsContext() {
    Sentence trouble, news;
    auto context = doors_.tls->context(trouble, news);
    if (!trouble.empty()) turn_.log(trace::Severity::Warning, std::move(trouble));
    if (!news.empty()) turn_.log(trace::Severity::Info, std::move(news));
    return context;
}

void ClientLinks::accepted(std::unique_ptr<net::Stream> stream, bool secure) {
    if (keepAlive_) stream->keepAlive();
    auto connection = std::make_unique<Connection>(*this, std::move(stream));
    connection->id = ++lastId_;
    Connection& link = *connection;
    connections_.emplace(link.id, std::move(connection));
    link.greeting = secure || doors_.unified;
    turn_.node().accepted(link);
    if (link.greeting && !link.closing) {
        auto context = tlsContext();
        const Duration patience = context->options().handshakeTimeout;
        link.stream->secure({std::move(context), {}, !secure, patience});
    }
    link.stream->start(link, link.out);
    if (link.closing) link.stream->closeWhenWritten(kClosePatience);
}

void ClientLinks::finish(const server::Ready& ready, std::uint64_t auditPosition) {
    for (server::ClientLink* link : ready.dirty) {
        if (!std::exchange(link->awaitsAudit, false)) continue;
        heldForAudit_[link->id] = auditPosition;
        static_cast<Connection&>(*link).stream->holdOutput(true);
    }
    for (server::ClientLink* link : ready.resumed) {
        auto& connection = static_cast<Connection&>(*link);
        if (connection.gone) continue;
        connection.readOn();
        turn_.again(); // what it said may have made new duties
    }
    for (server::ClientLink* link : ready.dirty) {
        link->dirty = false;
        auto& connection = static_cast<Connection&>(*link);
        if (!connection.gone) written(connection);
    }
    for (const server::SaslStep& step : ready.saslSteps)
        startSaslStep(step);
    if (ready.dropClients) dropAll();
    gone_.clear();
}

void ClientLinks::auditWritten(std::uint64_t position) {
    std::vector<std::uint64_t> released;
    for (const auto& [id, awaited] : heldForAudit_)
        if (awaited <= position) released.push_back(id);

    for (const std::uint64_t id : released) {
        const auto found = connections_.find(id);
        // If the flag is set, the current turn has added a response whose line is not even queued yet.
        if (found == connections_.end() || found->second->awaitsAudit) continue;
        heldForAudit_.erase(id);
        turn_.node().outputReleased(*found->second);
        found->second->stream->holdOutput(false);
        found->second->stream->flush();
    }
}

void ClientLinks::startSaslStep(const server::SaslStep& step) {
    const auto found = connections_.find(step.connection);
    if (found == connections_.end() || found->second->closing) return;
    Connection& connection = *found->second;
    connection.stepper = std::make_unique<net::SaslStepper>(loop_, step.exchange);
    connection.stepper->step(step.token, [this, &connection](const auto& result) {
        connection.stepper.reset();
        turn_.node().saslStepped(connection.id, result);
    });
}

void ClientLinks::written(Connection& connection) {
    if (hasFaults_ && probe_.holdsOutput(connection)) return;
    connection.faulty ? connection.forwardOutput() : connection.stream->flush();
    if (connection.gone) return;
    if (connection.closing) {
        if (!connection.faulty) connection.stream->closeWhenWritten(kClosePatience);
    } else if (connection.unsent() > kUnreadLimit + frameLimit_) { // The largest value must fit too.
        turn_.log(trace::Severity::Warning,
                  Core::tr("disconnected client %1: it is not reading its responses",
                           hostAndPort(connection.address, connection.port)));
        remove(connection);
    } else {
        if (connection.paused) connection.steer(); // It may be waiting for the client now.
        connection.next.await(net::now());
        awakeUntil_ = std::max(awakeUntil_, connection.next.awakeUntil());
    }
}

void ClientLinks::remove(Connection& connection) {
    if (std::exchange(connection.gone, true)) return;
    connection.stream->close();
    connection.stepper.reset();
    turn_.node().closed(connection);
    probe_.closed(connection);
    heldForAudit_.erase(connection.id);
    const auto found = connections_.find(connection.id);
    gone_.push_back(std::move(found->second));
    connections_.erase(found);
}

// The pointers stay valid until the end of the turn, even if a connection is removed.
std::vector<ClientLinks::Connection*> ClientLinks::allConnections() const {
    std::vector<Connection*> all;
    for (const auto& [id, connection] : connections_)
        all.push_back(connection.get());
    return all;
}

void ClientLinks::recordInto(ensemble::RequestLog& log, Sid sid) {
    probe_.recordInto(log, sid);
    turn_.node().setProbe(&probe_);
}

void ClientLinks::setFaults(const ensemble::FaultPlan& plan, ensemble::ReportSink sink) {
    const bool affectsSessions =
        plan.interceptor || !plan.lossTickets.empty() || !plan.faults.bySession().empty();
    probe_.setPlan(plan, std::move(sink));
    if (!std::exchange(hasFaults_, affectsSessions) && !affectsSessions) return;
    for (Connection* const connection : allConnections()) {
        const bool wasStalled = connection->isStalled();
        connection->applyFaults(connection->faulty ? connection->faulty->session : connection->session);
        if (!connection->faulty) continue;
        if (wasStalled) connection->readOn();
        if (!connection->gone) connection->forwardOutput();
    }
}

std::vector<ensemble::ServerSessions::Connection>
ClientLinks::connectionsOf(const std::set<SessionId>& sessions, bool withWatches) const {
    std::vector<ensemble::ServerSessions::Connection> found;
    std::size_t roomForWatches = ensemble::kListedWatches;
    for (const auto& [id, link] : connections_) {
        const bool isInUse = !link->closing || probe_.hasUnrecordedRequests(*link);
        const bool isWanted = sessions.empty() || sessions.contains(link->session);
        if (link->session == 0 || !isInUse || !isWanted) continue;

        found.push_back({link->session, hostAndPort(link->address, link->port), link->acceptedAt.ms});
        if (withWatches) probe_.listWatches(*link, found.back(), roomForWatches);
    }
    return found;
}

void ClientLinks::disconnect(SessionId session) {
    for (Connection* const connection : allConnections())
        if (session != 0 && connection->session == session) remove(*connection);
}

// The node has marked every connection as closing, so one that waits for the audit log closes by itself after
// its last response.
void ClientLinks::dropAll() {
    for (Connection* const connection : allConnections()) {
        if (connection->gone || heldForAudit_.contains(connection->id)) continue;
        connection->stream->flush();
        remove(*connection);
    }
}

} // namespace zk::host
