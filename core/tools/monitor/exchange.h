// An Exchange opens one connection through the monitor's tunnel, proxy and TLS, sends a request, and reads
// until the server closes the connection. Use it on the loop's thread. Destroying it cancels it.
#pragma once

#include "base/certificate.h"
#include "monitor/access.h"
#include "net/proxy.h"

namespace zk::monitor {

struct Response {
    enum class Outcome {
        Received,
        Closed,   // The server closed the connection without sending anything.
        Failed,   // The connection could not be made, or the server rejected the request.
        TimedOut, // The server was silent for too long.
        NoTunnel, // The timeout passed while ssh was still logging in.
        TooLarge,
    };
    Outcome outcome = Outcome::Received;
    std::string text;
    Sentence problem; // Set unless the outcome is Received. It starts in lower case and has no full stop.
    std::string ip;   // The server's IP address, if it was contacted directly.
    bool noAccess = false; // See health::Sample::noAccess.
    health::ServerCertificate certificate = {};
    bool connectTimedOut = false; // See health::Sample::connectTimedOut.
};

// The limit of a response, in MiB. It is enough for `cons` with about 80,000 clients.
inline constexpr std::size_t kResponseLimitMiB = 16;

class Exchange : private net::StreamUser {
  public:
    using Done = std::function<void(Response)>;
    // If `ip` is not empty, it is used instead of resolving the server's name. `done` is called once, in a
    // later turn of the loop, and may destroy the exchange. `access` must outlive it.
    // `admin` is null for a client port. It is used only during the call.
    // If `sink` is set, it receives the response in pieces instead of Response::text, and neither the size
    // nor the total time is limited. It must not destroy the exchange.
    using Sink = std::function<void(std::string_view bytes)>;
    Exchange(Access& access, client::Address server, const health::AdminTransport* admin,
             const std::string& ip, std::string request, Done done, Sink sink = {});

  private:
    void findRoute();
    bool retry();
    void dial(const client::Address& at, const net::ProxySettings& proxies, bool direct);
    void received(std::string_view bytes) override;
    void secured(const net::TlsPeer&) override { securing_ = false; }
    void handshakeFailed(net::TlsFault fault) override;
    void lost(const Sentence& why) override;
    void timedOut();
    void finish(Response::Outcome outcome, Sentence problem = {});

    Access& access_;
    const client::Address server_;
    const std::shared_ptr<net::Route> route_;
    Instant giveUpAt_; // The exchange times out at this time, even if data is still arriving.
    Done done_;
    const Sink sink_;
    std::shared_ptr<const net::TlsContext> tls_;
    std::shared_ptr<std::vector<CertificateInfo>> presented_; // The server's certificates, its own first.
    std::string out_;
    std::string repeatable_; // Holds a copy of the request while one retry is still allowed.
    Response response_;
    bool securing_ = false, responded_ = false;
    net::Timer timer_;
    std::unique_ptr<net::ClientDial> dial_;
    std::unique_ptr<net::Stream> stream_;
    std::shared_ptr<bool> alive_ = std::make_shared<bool>(true); // Guards callbacks that cannot be cancelled.
};

} // namespace zk::monitor
