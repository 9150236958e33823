// Probe: opens one connection to a server, with or without TLS, sends "srvr", and reports how far it got.
// The diagnostics use it. A probe changes nothing on the server.
#pragma once

#include "net/proxy.h"
#include "net/sockets.h"
#include "net/tls.h"

#include <optional>

namespace zk::examine {

class Probe : private net::StreamUser {
  public:
    struct Outcome {
        std::optional<Duration> connected; // The time to connect, or nothing if connecting failed.
        std::optional<Duration> secured;   // The time for the TLS handshake, or nothing if none completed.
        Duration answered{0};              // The time from the last completed stage to the end.
        std::string answer;                // The response to "srvr", at most kLongestAnswer bytes.
        Sentence fault;                    // The reason why the connection failed or ended.
        bool silent = false;               // True if the probe timed out while waiting for the response.
        bool refused = false;              // True if nothing listens on the port.
        net::TlsFault tlsFault = net::TlsFault::Other; // The cause, if the TLS handshake failed.
        net::TlsPeer peer;
        std::vector<CertificateInfo> chain;
        bool speaksTls() const { return !chain.empty(); }
        bool speaksPlainly() const; // Returns true if `answer` is a response to a four-letter word.
    };
    // Connects to `host`:`port`. The server's certificate must match `name`. If `tls` is null, the connection
    // is plaintext. `timeout` applies to each stage. `done` is called once, and may destroy the probe.
    Probe(net::Loop& loop, const std::string& host, std::uint16_t port, const std::string& name,
          std::shared_ptr<const net::TlsContext> tls, Duration timeout,
          std::function<void(const Outcome&)> done, std::string_view word = "srvr");
    ~Probe() override;

  private:
    void received(std::string_view bytes) override;
    void secured(const net::TlsPeer& peer) override;
    void handshakeFailed(net::TlsFault fault) override;
    void lost(const Sentence& why) override;
    void connectFailed(const Error& error);
    void ask();
    void end(const Sentence& why);

    net::Loop& loop_;
    const std::string word_;
    const Duration timeout_;
    const Instant begun_;
    Instant since_;
    std::function<void(const Outcome&)> done_;
    std::shared_ptr<std::vector<CertificateInfo>> shown_ = std::make_shared<std::vector<CertificateInfo>>();
    std::unique_ptr<net::ClientDial> dial_;
    std::unique_ptr<net::Stream> stream_;
    std::string out_;
    Outcome outcome_;
    net::Timer silence_;
    std::shared_ptr<bool> alive_ = std::make_shared<bool>(true); // Guards callbacks posted to the loop.
};

inline constexpr std::size_t kLongestAnswer = 4096;

} // namespace zk::examine
