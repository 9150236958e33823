// The handshake of one connection between two servers, on either port and in either direction. Its steps are
// TLS, host name verification, the initial message of the election port, and SASL. Steps that the
// configuration does not ask for are skipped. The order is that of Apache's QuorumCnxManager and Learner.
//
// The owner receives the stream only after every step has succeeded. Use it on the loop's thread.
#pragma once

#include "config/config.h"
#include "election/election.h"
#include "net/sockets.h"
#include "trace/trace.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace zk::net {
class SaslStepper;
}

namespace zk::host {

class PeerGate;
class PeerHostCheck;

// A connection that has passed its handshake. The function that receives it must start() or destroy the
// stream before it returns. The stream may already be closed if the election's rules do not keep this
// connection.
struct PeerStream {
    std::unique_ptr<net::Stream> stream;
    std::string received;        // The bytes that arrived after the handshake.
    election::Handshake initial; // Set only for an incoming connection to the election port.
};

// Returns the error code for a failure after the connection was established. The cause is already logged.
inline boost::system::error_code peerHandshakeFailed() {
    return boost::system::errc::make_error_code(boost::system::errc::protocol_error);
}

// PeerGate creates these objects. Destroying one cancels the handshake and closes its connection.
class PeerHandshake : net::StreamUser {
  public:
    // The callback is called once, and may destroy the handshake.
    using Done = std::function<void(Result<PeerStream>)>;

    PeerHandshake(PeerGate& gate, trace::Port port, Done done);
    ~PeerHandshake() override;

    // Connects to server `to`. It never calls `done` before it returns.
    void dial(Sid to, const config::Endpoint& where, Duration connectTimeout);
    // Starts on an incoming connection. It may call `done` before it returns.
    void accept(std::unique_ptr<net::Stream> stream);
    // Closes the connection, logs the reason unless it is empty, and calls `done`.
    void fail(const Sentence& why, trace::Severity severity = trace::Severity::Warning);
    // Returns the peer's IP address. Precondition: the connection is established.
    const std::string& address() const { return stream_->address(); }

  private:
    enum class Step {
        Tls,
        HostCheck,
        InitialMessage,
        SaslOrNot, // The next eight bytes show whether the peer wants to log in.
        Sasl,
        LastWrite, // The handshake ends when the output has been written.
        PeerClose, // The peer will close the connection and dial back.
    };

    // Every function below can end in a call of `done_`, so no member may be used after calling one of them.
    void received(std::string_view bytes) override;
    void secured(const net::TlsPeer& peer) override;
    void handshakeFailed(net::TlsFault fault) override;
    void drained() override;
    void lost(const Sentence& why) override;

    void start(bool withTls);
    void afterTls();
    void advance();
    void readInitialMessage();
    void detectSasl();
    void readSaslPacket();
    void acceptorStepped(const Result<std::optional<std::string>>& token);
    void initiatorStepped(const Result<std::optional<std::string>>& token);
    void refuseLogin(const Sentence& why);
    void timedOut();
    void succeed();

    // These three have no side effects.
    bool isDiscarded() const;
    bool maySkipSasl() const;
    std::string initialMessage() const;

    PeerGate& gate_;
    const config::PeerSecurity& security_;
    const trace::Port port_;
    Done done_;
    std::optional<Sid> dialled_; // Empty for an incoming connection.
    std::string dialledHost_;
    Step step_ = Step::Tls;
    Instant startedAt_{};
    net::Timer deadline_;
    std::string in_, out_;
    std::unique_ptr<net::Dial> dial_;
    std::unique_ptr<net::Stream> stream_;
    std::unique_ptr<PeerHostCheck> hostCheck_;
    std::unique_ptr<net::SaslStepper> sasl_;
    election::Handshake initial_;
    int saslPackets_ = 0;        // This many SASL packets have been received.
    bool peerHasSent_ = false;   // A peer that closes without sending anything only probed the port.
    bool loginAccepted_ = false; // The peer has reported success, but may still have to prove its identity.
    Sentence refusal_; // Holds the reason for refusing the login while the last packet is being written.
};

} // namespace zk::host
