// Probe: one connection to one server that says "srvr", in clear or by TLS, and tells how far it came. For
// the examination; a server that is spoken to so changes nothing.
#pragma once

#include "net/proxy.h"
#include "net/sockets.h"
#include "net/tls.h"

#include <optional>

namespace zk::examine {

class Probe : private net::StreamUser {
  public:
    struct Outcome {
        std::optional<Duration> connected; // how long it took; none: it did not come about
        std::optional<Duration> secured;   // likewise the handshake
        Duration answered{0};              // from then on to the end
        std::string answer;                // to the word; at most kLongestAnswer bytes
        Sentence fault;                    // why it ended: not connected, not secured, closed
        bool silent = false;               // it ended because nothing came in time
        net::TlsPeer peer;
        std::vector<CertificateInfo> chain;
        bool speaksTls() const { return !chain.empty(); }
        bool speaksPlainly() const; // what came is an answer to a four-letter word
    };
    // Calls `host`:`port`, where `name` is whom its certificate must name. `tls` null: in clear. `done` comes
    // once, each part within `patience`; this may be destroyed in it.
    Probe(net::Loop& loop, const std::string& host, std::uint16_t port, const std::string& name,
          std::shared_ptr<const net::TlsContext> tls, Duration patience,
          std::function<void(const Outcome&)> done);
    ~Probe() override;

  private:
    void received(std::string_view bytes) override;
    void secured(const net::TlsPeer& peer) override;
    void lost(const Sentence& why) override;
    void ask();
    void end(const Sentence& why);

    net::Loop& loop_;
    const Duration patience_;
    const Instant begun_;
    Instant since_;
    std::function<void(const Outcome&)> done_;
    std::shared_ptr<std::vector<CertificateInfo>> shown_ = std::make_shared<std::vector<CertificateInfo>>();
    std::unique_ptr<net::ClientDial> dial_;
    std::unique_ptr<net::Stream> stream_;
    std::string out_;
    Outcome outcome_;
    net::Timer silence_;
    std::shared_ptr<bool> alive_ = std::make_shared<bool>(true); // for what was posted to the loop
};

inline constexpr std::size_t kLongestAnswer = 4096;

} // namespace zk::examine
