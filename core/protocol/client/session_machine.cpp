#include "client/session_machine.h"

#include "base/assert.h"

#include <algorithm>
#include <iterator>

namespace zk::client {

using namespace std::chrono_literals;
using jute::ErrorCode;

std::unique_ptr<SessionClient> makeSession(Options options) {
    return std::make_unique<SessionMachine>(std::move(options));
}

SessionMachine::SessionMachine(Options options)
    : options_(std::move(options)),
      hosts_(options_.connect.servers,
             std::min(kLongestPause, std::max(options_.sessionTimeout / 6, kFirstPause)), options_.seed),
      negotiated_(options_.sessionTimeout) {
    for (const Identity& identity : options_.identities)
        identities_.push_back({identity, {}});
}

SessionMachine::~SessionMachine() {
    *alive_ = false;
}

Duration SessionMachine::dialTime() const {
    const Duration share = options_.sessionTimeout / static_cast<int>(hosts_.size());
    return std::clamp<Duration>(share, kShortestDial, kLongestDial);
}

void SessionMachine::start(Instant now) {
    ZK_ASSERT(phase_ == Phase::Idle);
    now_ = disconnectedAt_ = now;
    dialNext();
}

void SessionMachine::dialNext() {
    const Hosts::Attempt attempt = hosts_.next();
    phase_ = Phase::Dialing;
    server_ = attempt.server;
    ready_.connect = attempt.server;
    ready_.connectAt = dialAt_ = now_ + attempt.pause;
    deadline_ = ready_.connectAt + dialTime();
}

void SessionMachine::redirect(Instant now, std::vector<Address> members) {
    now_ = now;
    options_.connect.servers = members;
    if (options_.sasl) options_.sasl->canonicalizeHost = false; // This machine's DNS lacks these names.
    hosts_ = Hosts(std::move(members), hosts_.longestPause(), options_.seed);
    if (phase_ == Phase::Dialing) dialNext();
}

void SessionMachine::connected(Instant now) {
    now_ = now;
    if (phase_ != Phase::Dialing) return;
    phase_ = Phase::Handshake;
    jute::ConnectRequest request;
    probing_ = shouldProbe();
    request.lastZxidSeen = probing_ ? Zxid() : lastZxid_;
    request.timeoutMs = static_cast<std::int32_t>(options_.sessionTimeout.count());
    // A session of a server without a quorum is known to nobody else.
    request.sessionId = everWritable_ ? session_ : 0;
    request.password = everWritable_ ? password_ : std::string(jute::kPasswordSize, '\0');
    request.readOnly = options_.acceptReadOnly && !probing_;
    jute::Writer(ready_.send).bytes(encode(request));
    deadline_ = now + dialTime();
    silentAt_ = now + kSilenceNoted;
}

// Explains a response that is not a handshake. Since ZooKeeper 3.7, a read-only server refuses a global
// session with an ordinary reply header (see ReadOnlyRequestProcessor).
static Sentence handshakeProblem(std::string_view bytes, const Address& server) {
    const auto header = jute::decode<jute::ReplyHeader>(bytes);
    if (header && static_cast<ErrorCode>(header->err) == ErrorCode::NotReadOnly)
        return Core::tr("%1 is read-only because it has no quorum, and refused the session; restore the "
                        "quorum, or set localSessionsEnabled=true and localSessionsUpgradingEnabled=true "
                        "on the servers",
                        toString(server));
    return Core::tr("%1 does not use the ZooKeeper protocol", toString(server));
}

bool SessionMachine::welcome(std::string_view bytes) {
    const auto response = jute::decodeConnectResponse(bytes);
    if (!response) return drop(handshakeProblem(bytes, server_));
    // ClickHouse Keeper refuses a client with another protocol version, and never resumes a session.
    if (response->protocolVersion != 0)
        return drop(Core::tr("%1 refused the session, probably because its ensemble has no leader",
                             toString(server_)));
    const bool replaced = everWritable_ && response->sessionId != session_;
    if (probing_) return probeAnswered(response->timeoutMs > 0 && !replaced);
    refusals_.clear();
    if (response->timeoutMs <= 0 || replaced) {
        if (everWritable_ && !everRunning_) { // It expired before its first login, so start a new one.
            everWritable_ = false;
            return drop(lastError_);
        }
        return finish(SessionState::Expired, ErrorCode::SessionExpired, Core::tr("the session has expired"));
    }
    adaptTo(*response);
    if (silentAt_ == kNever) lastError_ = {}; // it was only slow
    session_ = response->sessionId;
    password_ = response->password;
    negotiated_ = std::chrono::milliseconds(response->timeoutMs);
    expiresAt_ = kNever;
    readOnlyServer_ = response->readOnly.value_or(false);
    everWritable_ = everWritable_ || !readOnlyServer_;
    return options_.sasl ? startLogin() : startRunning();
}

bool SessionMachine::startRunning() {
    phase_ = Phase::Running;
    state_ = SessionState::Connected;
    everRunning_ = true;
    failedAttempts_ = 0;
    connectedAt_ = lastSent_ = now_;
    soundPause_ = kFirstSounding;
    soundAt_ = readOnlyServer_ ? now_ + soundPause_ : kNever;
    for (std::size_t index = 0; index < identities_.size(); ++index)
        sendAuth(index);
    setWatchesAgain();
    return report();
}

void SessionMachine::sendFixed(std::int32_t xid, jute::OpCode op, std::string_view body) {
    ready_.send += frameOf(xid, op, body);
    lastSent_ = now_;
}

void SessionMachine::sendAuth(std::size_t index) {
    const Identity& identity = identities_[index].identity;
    sendFixed(jute::kXidAuth, jute::OpCode::Auth,
              jute::encode(jute::AuthPacket{0, identity.scheme, identity.auth}));
    authAwaited_.push_back(index);
}

void SessionMachine::setWatchesAgain() {
    for (const jute::SetWatches2Request& all : watches_.toSetAgain(lastZxid_)) {
        if (all.persistentWatches.empty() && all.persistentRecursiveWatches.empty()) {
            const jute::SetWatchesRequest older{all.relativeZxid, all.dataWatches, all.existWatches,
                                                all.childWatches};
            sendFixed(jute::kXidSetWatches, jute::OpCode::SetWatches, jute::encode(older));
        } else {
            sendFixed(jute::kXidSetWatches, jute::OpCode::SetWatches2, jute::encode(all));
        }
    }
}

bool SessionMachine::answerRefusals() {
    const auto alive = alive_;
    while (!cancelled_.empty()) {
        const Answer told = std::move(cancelled_.front());
        cancelled_.pop_front();
        told(Error{boost::system::errc::make_error_code(boost::system::errc::operation_canceled),
                   Core::tr("the request was cancelled")});
        if (!*alive) return false;
    }
    while (!pending_.empty() && pending_.front().refusal) {
        const Pending refused = std::move(pending_.front());
        pending_.pop_front();
        if (awaited_ > 0) --awaited_;
        refused.done(*refused.refusal);
        if (!*alive) return false;
    }
    return true;
}

void SessionMachine::disconnected(Instant now, const Sentence& why) {
    now_ = now;
    if (phase_ == Phase::Running) noteClosedByServer();
    // ClickHouse Keeper closes the connection if it does not know a request.
    if (phase_ == Phase::Login && !dialect_->toleratesNewerRequests && loginXid_ != 0 && !closing_)
        return (void)continueLogin(login_->unsupported());
    if (phase_ == Phase::Handshake && everWritable_ && lastZxid_ != Zxid() && !closing_)
        return (void)resumeRefused(why);
    if (phase_ == Phase::Handshake && !everRunning_ && !options_.tls)
        return connectFailed(
            now, Core::tr("%1: %2 (the port may require TLS, or the server may not be accepting sessions)",
                          toString(server_), why));
    connectFailed(now, Core::tr("%1: %2", toString(server_), why));
}

void SessionMachine::connectFailed(Instant now, const Sentence& why) {
    now_ = now;
    if (phase_ == Phase::Idle || phase_ == Phase::Over) return;
    (void)drop(why);
}

void SessionMachine::hangUp() {
    ready_.disconnect = true;
    ready_.connect.reset();
    ready_.send.clear();
    ready_.step.reset();
    login_.reset();
    input_.clear();
    skip_ = 0;
    pings_.clear();
    authAwaited_.clear();
}

bool SessionMachine::drop(const Sentence& why, SessionState meanwhile) {
    lastError_ = why;
    if (closing_) return finish(SessionState::Closed, ErrorCode::ConnectionLoss, why);
    if (phase_ == Phase::Running && now_ - connectedAt_ >= kSettled) hosts_.worked();
    hangUp();
    if (phase_ == Phase::Running)
        disconnectedAt_ = now_;
    else
        ++failedAttempts_;
    if (phase_ == Phase::Running) probeAt_ = now_ + negotiated_;
    loginStalled_ = phase_ == Phase::Login;
    if (options_.expiresByItself && everRunning_ && (phase_ == Phase::Running || phase_ == Phase::Login))
        expiresAt_ = lastHeard_ + negotiated_ * 4 / 3;
    readOnlyServer_ = false;
    soundAt_ = kNever;
    if (state_ == SessionState::Connected && phase_ != Phase::Running) awaited_ = pending_.size();
    state_ = meanwhile;
    std::vector<Pending> failed(
        std::make_move_iterator(pending_.begin()),
        std::make_move_iterator(pending_.begin() + static_cast<std::ptrdiff_t>(awaited_)));
    pending_.erase(pending_.begin(), pending_.begin() + static_cast<std::ptrdiff_t>(awaited_));
    awaited_ = 0;
    dialNext();
    return fail(std::move(failed), ErrorCode::ConnectionLoss, why) && report();
}

bool SessionMachine::finish(SessionState state, ErrorCode code, const Sentence& why) {
    hangUp();
    phase_ = Phase::Over;
    state_ = state;
    if (state != SessionState::Closed) lastError_ = why;
    watches_.clear();
    std::vector<Pending> failed(std::make_move_iterator(pending_.begin()),
                                std::make_move_iterator(pending_.end()));
    pending_.clear();
    awaited_ = 0;
    const auto alive = alive_;
    const auto closed = std::exchange(closed_, {});
    if (!fail(std::move(failed), code, why)) return false;
    for (std::size_t index = 0; index < identities_.size(); ++index) {
        if (const auto done = std::exchange(identities_[index].done, {})) done(Error{toErrorCode(code), why});
        if (!*alive) return false;
    }
    for (const auto& done : closed) {
        if (done) done();
        if (!*alive) return false;
    }
    return report();
}

bool SessionMachine::fail(std::vector<Pending> failed, ErrorCode code, const Sentence& why) {
    const auto alive = alive_;
    const Error error{toErrorCode(code), why ? why : jute::describe(code)};
    for (const Pending& pending : failed) {
        pending.done(pending.refusal ? *pending.refusal : error);
        if (!*alive) return false;
    }
    return true;
}

bool SessionMachine::report() {
    const auto alive = alive_;
    if (const auto callback = onStatus_) callback(status());
    if (!*alive) return false;
    std::erase_if(listeners_, [](const auto& listener) { return listener.expired(); });
    for (const auto& listener : std::vector(listeners_)) {
        if (const auto kept = listener.lock()) (*kept)(status());
        if (!*alive) return false;
    }
    return true;
}

Subscription SessionMachine::subscribe(Listener callback) {
    auto listener = std::make_shared<const Listener>(std::move(callback));
    std::erase_if(listeners_, [](const auto& other) { return other.expired(); });
    listeners_.push_back(listener);
    return listener;
}

void SessionMachine::tick(Instant now) {
    now_ = now;
    if (!answerRefusals()) return;
    if (closing_ && phase_ != Phase::Over && now >= deadline_) {
        (void)finish(SessionState::Closed, ErrorCode::ConnectionLoss,
                     Core::tr("the client closed the session"));
        return;
    }
    if (phase_ != Phase::Over && now >= expiresAt_) {
        (void)finish(SessionState::Expired, ErrorCode::SessionExpired, Core::tr("the session has expired"));
    } else if (phase_ == Phase::Dialing && now >= deadline_) {
        (void)drop(Core::tr("%1 did not respond within %2 ms", toString(server_), dialTime() / 1ms));
    } else if (phase_ == Phase::Handshake && now >= std::min(silentAt_, deadline_)) {
        const Sentence why = Core::tr("%1 accepted the connection but did not respond. Check that this is "
                                      "ZooKeeper's client port, and whether it requires TLS.",
                                      toString(server_));
        if (now >= deadline_) return (void)drop(why);
        silentAt_ = kNever;
        lastError_ = why;
        (void)report();
    } else if (phase_ == Phase::Login && now >= std::min(silentAt_, deadline_)) {
        loginIsSlow();
    } else if (phase_ == Phase::Running) {
        if (now - lastHeard_ >= silenceMax()) {
            (void)drop(
                Core::tr("%1 has not responded for %2 ms", toString(server_), (now - lastHeard_) / 1ms));
        } else if (now - lastSent_ >= pingEvery()) {
            pings_.push_back(now);
            sendFixed(jute::kXidPing, jute::OpCode::Ping, {});
        }
        if (phase_ == Phase::Running && now >= soundAt_) {
            soundPause_ = std::min(soundPause_ * 2, kLongestSounding);
            soundAt_ = now + soundPause_;
            ready_.sound = hosts_.pass();
        }
    }
}

void SessionMachine::sounded(Instant now, const Address& server, bool takesWrites) {
    now_ = now;
    if (!takesWrites || phase_ != Phase::Running || !readOnlyServer_ || closing_) return;
    hosts_.prefer(server);
    (void)drop(Core::tr("%1 is read-only; switching to %2, which accepts writes", toString(server_),
                        toString(server)));
}

void SessionMachine::sendWaiting(bool all) {
    for (; awaited_ < pending_.size(); ++awaited_) {
        Pending& pending = pending_[awaited_];
        if (pending.refusal) continue;
        if (!all && endangersWrite(pending.op)) return;

        if (!isRead(pending.op)) lastWriteSent_ = pending.number;
        if (mayBeUnknownRead(pending.op)) lastUnknownReadSent_ = pending.number;
        pending.sentAt = lastSent_ = now_;
        ready_.send.append(pending.frame);
        if (!isRead(pending.op)) pending.frame = {};
    }
}

Instant SessionMachine::wakeAt() const {
    if (!cancelled_.empty() || (!pending_.empty() && pending_.front().refusal)) return now_;
    switch (phase_) {
    case Phase::Over: return kNever;
    case Phase::Idle: return closing_ ? deadline_ : kNever;
    case Phase::Dialing: return std::min(deadline_, expiresAt_);
    case Phase::Handshake:
    case Phase::Login: return std::min({silentAt_, deadline_, expiresAt_});
    case Phase::Running: break;
    }
    const Instant alarm = std::min({lastSent_ + pingEvery(), lastHeard_ + silenceMax(), soundAt_});
    return closing_ ? std::min(alarm, deadline_) : alarm;
}

SessionReady SessionMachine::take() {
    if (phase_ == Phase::Running) sendWaiting(closing_);
    ready_.wakeAt = wakeAt();
    return std::exchange(ready_, {});
}

Status SessionMachine::status() const {
    Status status;
    status.state = state_;
    status.session = everRunning_ ? session_ : 0;
    if (state_ == SessionState::Connected) {
        status.server = server_;
        status.readOnlyServer = readOnlyServer_;
        status.timeout = negotiated_;
    } else if (state_ == SessionState::Connecting) {
        status.trying = server_;
        status.failedAttempts = failedAttempts_;
        status.nextAttemptIn = std::max(dialAt_ - now_, Duration(0));
        status.disconnectedFor = now_ - disconnectedAt_;
        status.loginStalled = loginStalled_;
    } else if (state_ == SessionState::AuthFailed) {
        status.trying = server_;
        status.authProblem = authProblem_;
    } else if (state_ == SessionState::Expired) {
        status.lostEphemerals.assign(ephemerals_.begin(), ephemerals_.end());
    }
    status.chroot = options_.connect.chroot;
    status.dialect = dialect_;
    status.roundTrip = roundTrip_;
    status.lastZxid = lastZxid_;
    status.watches = watches_.size();
    status.pending = pending_.size();
    status.lastError = lastError_;
    return status;
}

} // namespace zk::client
