#include "host/peer_handshake.h"

#include "base/address.h"
#include "election/connection.h"
#include "host/peer_gate.h"
#include "host/peer_host_check.h"
#include "host/peer_sasl.h"
#include "net/clock.h"
#include "net/sasl_stepper.h"
#include "net/tls.h"

#include <algorithm>
#include <utility>

namespace zk::host {

namespace {

using PeerSaslStatus = PeerSaslPacket::Status;

constexpr int kPeerSaslPacketLimit = 6; // Apache allows five rounds after the first packet.
// One incomplete token, and one read that completes it.
constexpr std::size_t kPeerHandshakeInputLimit = sasl::kTokenLimit + 2 * net::kReadBytes;
// If SASL is optional, a peer that is silent for this long after its initial message is not going to log in.
// It has no vote to send, and is waiting for ours.
constexpr Duration kOptionalSaslWait = std::chrono::seconds(2);

sasl::Target quorumSaslTarget(const config::PeerSecurity& security, const std::string& host) {
    return {"zookeeper-quorum", "zk-quorum-sasl-md5", security.servicePrincipal, host, false};
}

Sentence peerDidNotLogIn() {
    return Core::tr("the peer did not log in, but quorum.auth.serverRequireSasl requires it; check "
                    "quorum.auth.learnerRequireSasl and the log on that server");
}

Sentence peerLoginFailed(const Error& error) {
    return Core::tr("SASL authentication failed: %1", error);
}

} // namespace

PeerHandshake::PeerHandshake(PeerGate& gate, trace::Port port, Done done)
    : gate_(gate), security_(gate.settings().peers), port_(port), done_(std::move(done)),
      deadline_(gate.loop()) {}

PeerHandshake::~PeerHandshake() = default;

// --- Connecting and TLS ---

void PeerHandshake::dial(Sid to, const config::Endpoint& where, Duration connectTimeout) {
    dialled_ = to;
    dialledHost_ = where.host;
    const auto connected = [this](Result<std::unique_ptr<net::Stream>> stream) {
        if (gate_.isCutOff(*dialled_)) stream = cutOffError();
        if (!stream) return std::exchange(done_, nullptr)(stream.error());
        stream_ = std::move(*stream);
        start(security_.useTls);
    };
    dial_ = std::make_unique<net::Dial>(gate_.loop(), where.host, where.port, connectTimeout, connected);
}

void PeerHandshake::accept(std::unique_ptr<net::Stream> stream) {
    stream_ = std::move(stream);
    start(security_.useTls || security_.portUnification);
}

void PeerHandshake::start(bool withTls) {
    startedAt_ = net::now();
    deadline_.at(startedAt_ + gate_.timeout(), [this] { timedOut(); });
    if (!withTls) {
        stream_->start(*this, out_);
        return afterTls();
    }
    // An incoming stream always detects plain text, so that received() can name the cause when it refuses it.
    const auto side = dialled_ ? net::TlsContext::Side::Client : net::TlsContext::Side::Server;
    stream_->secure({gate_.tlsContext(side), dialledHost_, !dialled_, security_.tls.handshakeTimeout});
    stream_->start(*this, out_);
}

void PeerHandshake::secured(const net::TlsPeer& peer) {
    // An incoming connection lacks a certificate only if ssl.quorum.clientAuth allows that.
    const bool verify = security_.tls.hostnameVerification &&
                        (dialled_ || (security_.verifyClientHost && peer.hasCertificate));
    if (!verify) return afterTls();

    step_ = Step::HostCheck;
    stream_->pause();
    const auto checked = [this](const Result<void>& verified) {
        if (!verified) return fail(verified.error().sentence());
        stream_->resume();
        afterTls();
    };

    hostCheck_ = std::make_unique<PeerHostCheck>(gate_.loop(), *stream_, security_.allowReverseDns,
                                                 security_.tls.handshakeTimeout, checked);
    if (dialled_)
        hostCheck_->checkDialled(dialledHost_);
    else
        hostCheck_->checkAccepted(gate_.memberHosts());
}

void PeerHandshake::handshakeFailed(net::TlsFault) {
    peerHasSent_ = true;
}

void PeerHandshake::afterTls() {
    if (!dialled_) {
        step_ = port_ == trace::Port::Election ? Step::InitialMessage : Step::SaslOrNot;
        return advance();
    }

    if (security_.learnerRequireSasl) {
        step_ = Step::Sasl;
        sasl_ = std::make_unique<net::SaslStepper>(
            gate_.loop(),
            sasl::initiate(security_.learnerLogin.value(), quorumSaslTarget(security_, dialledHost_)));
        return sasl_->step({}, [this](const auto& token) { initiatorStepped(token); });
    }

    out_ = initialMessage();
    if (out_.empty()) return succeed();
    step_ = Step::LastWrite;
    stream_->flush();
}

std::string PeerHandshake::initialMessage() const {
    if (port_ != trace::Port::Election) return {};
    const config::Server& self = gate_.own();
    return encode(election::Handshake{self.sid, {hostAndPort(self.election.host, self.election.port)}});
}

// --- Input ---

void PeerHandshake::received(std::string_view bytes) {
    peerHasSent_ = true;
    if (in_.size() + bytes.size() > kPeerHandshakeInputLimit)
        return fail(Core::tr("the peer sent too much data during the handshake"));
    in_.append(bytes);
    if (step_ != Step::Tls) return advance();
    if (!security_.portUnification)
        return fail(Core::tr("the peer is not using TLS; set sslQuorum=true on that server, or set "
                             "portUnification=true on this server during the migration"));
    afterTls();
}

void PeerHandshake::advance() {
    if (step_ == Step::InitialMessage) return readInitialMessage();
    if (step_ == Step::SaslOrNot) return detectSasl();
    if (step_ == Step::Sasl) return readSaslPacket();
}

void PeerHandshake::readInitialMessage() {
    // These bytes start a TLS record, which would otherwise be read as a very large server ID.
    if (in_.starts_with("\x16\x03"))
        return fail(Core::tr("the peer uses TLS, but this server does not; set sslQuorum=true or "
                             "portUnification=true on this server"));

    std::string_view rest = in_;
    auto initial = election::takeHandshake(rest);
    if (!initial) return fail(initial.error().sentence());
    if (!*initial) return;

    initial_ = std::move(initial->value());
    in_.erase(0, in_.size() - rest.size());
    step_ = Step::SaslOrNot;
    if (security_.enableSasl && maySkipSasl())
        deadline_.at(std::min(net::now() + kOptionalSaslWait, startedAt_ + gate_.timeout()),
                     [this] { timedOut(); });
    detectSasl();
}

// --- SASL ---

void PeerHandshake::detectSasl() {
    if (!security_.enableSasl) {
        if (in_.starts_with(kPeerSaslMagic))
            return fail(Core::tr(
                "the peer tried to log in with SASL; set quorum.auth.enableSasl=true on this server"));
        return succeed();
    }

    if (in_.size() < kPeerSaslMagic.size()) return;
    if (!in_.starts_with(kPeerSaslMagic)) {
        if (security_.serverRequireSasl) return fail(peerDidNotLogIn());
        return succeed();
    }

    step_ = Step::Sasl;
    deadline_.at(startedAt_ + gate_.timeout(), [this] { timedOut(); });
    sasl_ = std::make_unique<net::SaslStepper>(
        gate_.loop(), sasl::accept(security_.serverLogin.value(), quorumSaslTarget(security_, {})));
    readSaslPacket();
}

void PeerHandshake::readSaslPacket() {
    if (sasl_->isBusy()) return;
    const auto taken = takePeerSasl(in_);
    if (!taken) return fail(taken.error().sentence());
    if (!*taken) return;

    const PeerSaslPacket& packet = **taken;
    if (++saslPackets_ > kPeerSaslPacketLimit) return fail(Core::tr("the peer sent too many SASL packets"));
    if (!dialled_)
        return sasl_->step(packet.token.value_or(""), [this](const auto& token) { acceptorStepped(token); });

    if (packet.status == PeerSaslStatus::Error)
        return fail(
            Core::tr("the peer rejected this server's SASL login; check the section %1 of the JAAS file, "
                     "and the log on that server",
                     security_.learnerSection));

    loginAccepted_ = packet.status == PeerSaslStatus::Success;
    if (sasl_->exchange().isComplete()) {
        if (loginAccepted_) return succeed();
        return fail(Core::tr("the peer sent too many SASL packets"));
    }
    sasl_->step(packet.token.value_or(""), [this](const auto& token) { initiatorStepped(token); });
}

void PeerHandshake::initiatorStepped(const Result<std::optional<std::string>>& token) {
    if (!token) return fail(peerLoginFailed(token.error()));
    if (loginAccepted_) {
        if (sasl_->exchange().isComplete() && token->value_or("").empty()) return succeed();
        return fail(Core::tr("the peer ended the SASL exchange without proving its identity"));
    }
    // The initial message waits for the first token, so the peer sees at once that a login follows.
    if (saslPackets_ == 0) out_ += initialMessage();
    out_ += encodePeerSasl({PeerSaslStatus::InProgress, token->value_or("")});
    stream_->flush();
}

void PeerHandshake::acceptorStepped(const Result<std::optional<std::string>>& token) {
    if (!token) return refuseLogin(peerLoginFailed(token.error()));
    const sasl::Exchange& exchange = sasl_->exchange();
    if (!exchange.isComplete()) {
        out_ += encodePeerSasl({PeerSaslStatus::InProgress, token->value_or("")});
        return stream_->flush();
    }
    const auto authorized =
        authorizePeer(security_.serverLogin.value().mechanism, exchange.authenticatedName(),
                      exchange.requestedName(), gate_.memberHosts());
    if (!authorized) return refuseLogin(authorized.error().sentence());
    step_ = Step::LastWrite;
    out_ += encodePeerSasl({PeerSaslStatus::Success, *token});
    stream_->flush();
}

// Apache admits such a peer if SASL is optional. That helps nobody, because the peer then disconnects.
void PeerHandshake::refuseLogin(const Sentence& why) {
    refusal_ = why;
    step_ = Step::LastWrite;
    out_ += encodePeerSasl({PeerSaslStatus::Error, std::string()});
    stream_->flush();
}

// --- The outcome ---

// Returns true if the election's rules close this connection after its handshake.
bool PeerHandshake::isDiscarded() const {
    if (port_ != trace::Port::Election) return false;
    const Sid self = gate_.settings().self.value();
    const auto rule =
        dialled_ ? election::afterDialling(self, *dialled_) : election::afterAccepting(self, initial_.sid);
    return rule != election::Connection::Keep;
}

// Returns true if the peer has sent its initial message, and may be admitted without sending more.
bool PeerHandshake::maySkipSasl() const {
    return step_ == Step::SaslOrNot && port_ == trace::Port::Election && !security_.serverRequireSasl;
}

void PeerHandshake::drained() {
    if (step_ != Step::LastWrite) return advance();
    if (refusal_) return fail(refusal_);
    if (!dialled_ || stream_->tls() == nullptr || !isDiscarded()) return succeed();
    // With TLS 1.3, the peer is still sending its session tickets or its refusal. Closing now would reset the
    // connection, and the peer could lose the initial message.
    step_ = Step::PeerClose;
    stream_->finishSending();
}

void PeerHandshake::lost(const Sentence& why) {
    const net::TlsSession* const tls = stream_->tls();
    const bool certificateRejected = tls != nullptr && tls->faultKind() == net::TlsFault::OwnCertificate;
    if (refusal_ || certificateRejected) return fail(refusal_ ? refusal_ : why);
    if (step_ == Step::PeerClose || (maySkipSasl() && isDiscarded())) return succeed();
    if (loginAccepted_) return; // The last SASL step is running, and decides the outcome.

    if (dialled_ && step_ == Step::Sasl)
        return fail(Core::tr("the connection was closed during the SASL login (%1); check that "
                             "quorum.auth.enableSasl=true is set on that server, and read its log",
                             why));
    if (dialled_) return fail(why);

    const bool tlsTimedOut = step_ == Step::Tls && net::now() >= startedAt_ + security_.tls.handshakeTimeout;
    if (!peerHasSent_ && !tlsTimedOut) return fail({});
    if (step_ == Step::SaslOrNot && security_.serverRequireSasl) return fail(peerDidNotLogIn());

    // If two servers dial each other at the same time, one of them abandons its handshake.
    const bool abandoned = step_ == Step::Sasl || (step_ == Step::Tls && tls != nullptr &&
                                                   tls->faultKind() == net::TlsFault::Closed);
    if (abandoned) return fail(Core::tr("the peer abandoned the handshake"), trace::Severity::Info);
    fail(why);
}

void PeerHandshake::timedOut() {
    if (refusal_) return fail(refusal_);
    if (step_ == Step::PeerClose || maySkipSasl()) return succeed();
    if (step_ == Step::InitialMessage) return fail(Core::tr("timed out waiting for the peer's server ID"));
    if (step_ == Step::SaslOrNot && security_.serverRequireSasl) return fail(peerDidNotLogIn());
    if (step_ == Step::Sasl && sasl_->isBusy())
        return fail(Core::tr("the Kerberos login timed out; check that the KDC is reachable"));
    if (step_ == Step::Sasl && dialled_ && saslPackets_ == 0)
        return fail(Core::tr("the peer did not respond to the SASL login; check that "
                             "quorum.auth.enableSasl=true is set on that server"));
    fail(Core::tr("the handshake timed out"));
}

void PeerHandshake::succeed() {
    if (dialled_ && gate_.isCutOff(*dialled_)) {
        stream_->close();
        return std::exchange(done_, nullptr)(cutOffError());
    }
    if (!isDiscarded()) {
        if (!stream_->isOpen()) return fail(Core::tr("the peer closed the connection"));
        gate_.reportConnection(port_, dialled_, *stream_, sasl_ != nullptr);
    }
    deadline_.cancel();
    std::exchange(done_, nullptr)(PeerStream{std::move(stream_), std::move(in_), std::move(initial_)});
}

void PeerHandshake::fail(const Sentence& why, trace::Severity severity) {
    if (why && dialled_) gate_.reportFailure(port_, *dialled_, why);
    if (why && !dialled_) gate_.reportRefusal(severity, port_, *stream_, why);
    deadline_.cancel();
    hostCheck_.reset();
    sasl_.reset();
    stream_->close();
    std::exchange(done_, nullptr)(Error{peerHandshakeFailed(), why});
}

} // namespace zk::host
