#include "examine/probe.h"

#include "net/clock.h"

namespace zk::examine {

bool Probe::Outcome::speaksPlainly() const {
    return answer.starts_with("Zookeeper version") || answer.starts_with("This ZooKeeper instance") ||
           answer.find("is not executed because it is not in the whitelist") != std::string::npos;
}

Probe::Probe(net::Loop& loop, const std::string& host, std::uint16_t port, const std::string& name,
             std::shared_ptr<const net::TlsContext> tls, Duration timeout,
             std::function<void(const Outcome&)> done, std::string_view word)
    : loop_(loop), word_(word), timeout_(timeout), begun_(net::now()), since_(begun_), done_(std::move(done)),
      silence_(loop) {
    dial_ = std::make_unique<net::ClientDial>(loop, client::Address{host, port}, timeout,
                                              [this, name, tls](Result<std::unique_ptr<net::Stream>> stream) {
                                                  if (!stream) return connectFailed(stream.error());
                                                  outcome_.connected = net::now() - begun_;
                                                  since_ = net::now();
                                                  stream_ = std::move(*stream);
                                                  if (tls)
                                                      stream_->secure({tls, name, false, timeout_, shown_});
                                                  stream_->start(*this, out_);
                                                  if (!tls && stream_->isOpen()) ask();
                                              });
}

Probe::~Probe() = default;

void Probe::connectFailed(const Error& error) {
    outcome_.refused = error.code == boost::system::errc::connection_refused;
    end(error.sentence());
}

void Probe::ask() {
    out_ = word_;
    silence_.at(net::now() + timeout_, [this] {
        outcome_.silent = true;
        end(Core::tr("the server did not respond"));
    });
    stream_->flush();
}

void Probe::secured(const net::TlsPeer& peer) {
    outcome_.peer = peer;
    outcome_.secured = net::now() - since_;
    since_ = net::now();
    ask();
}

void Probe::handshakeFailed(net::TlsFault fault) {
    outcome_.tlsFault = fault;
    outcome_.secured.reset(); // With TLS 1.3, the rejection of a certificate follows secured().
}

void Probe::received(std::string_view bytes) {
    outcome_.answer.append(bytes.substr(0, kLongestAnswer - outcome_.answer.size()));
    if (outcome_.answer.size() == kLongestAnswer)
        end(Core::tr("the response is too long for a four-letter word"));
}

void Probe::lost(const Sentence& why) {
    end(why);
}

// The callback is posted because it may destroy the probe, and with it the stream that is calling us.
void Probe::end(const Sentence& why) {
    if (!done_) return;
    silence_.cancel();
    outcome_.answered = net::now() - since_;
    outcome_.fault = why;
    outcome_.chain = *shown_;
    loop_.post([done = std::exchange(done_, nullptr), outcome = outcome_, alive = std::weak_ptr(alive_)] {
        if (!alive.expired()) done(outcome);
    });
}

} // namespace zk::examine
