#include "monitor/exchange.h"

#include "net/clock.h"

#include <algorithm>

namespace zk::monitor {

namespace {

constexpr int kTimeoutsPerExchange = 8;
// ssh closes a forwarded connection first, and prints the reason afterwards.
constexpr std::chrono::milliseconds kTunnelReasonDelay{100};
// kubectl and docker have their own, shorter timeouts, whose errors name the cause.
constexpr std::chrono::seconds kTargetRouteTimeout{120};

} // namespace

Exchange::Exchange(Access& access, client::Address server, const health::AdminTransport* admin,
                   const std::string& ip, std::string request, Done done, Sink sink)
    : access_(access), server_(std::move(server)), route_(access.route()),
      giveUpAt_(net::now() + kTimeoutsPerExchange * access.timeout), done_(std::move(done)),
      sink_(std::move(sink)), out_(std::move(request)), timer_(access.loop()) {
    timer_.at(net::now() + access.timeout, [this] { timedOut(); });

    if (admin == nullptr && access.mayDial && !access.mayDial(server_)) {
        finish(Response::Outcome::Failed, Core::tr("the server is not running"));
        return;
    }

    if (auto tls = access.tls(admin); tls) {
        tls_ = std::move(*tls);
    } else {
        response_.noAccess = true;
        finish(Response::Outcome::Failed, tls.error().sentence());
        return;
    }

    if (route_) {
        if (admin == nullptr) repeatable_ = out_;
        findRoute();
    } else if (net::needsRoute(access.connection())) {
        finish(
            Response::Outcome::Failed,
            Core::tr(
                "this program does not support SSH tunnels; connect directly or use the Vivarium console"));
    } else if (!ip.empty()) {
        dial({ip, server_.port}, {}, true);
    } else {
        const net::ProxySettings proxies = access.proxies();
        dial(server_, proxies, !net::proxyFor(server_.host, proxies));
    }
}

void Exchange::findRoute() {
    if (access_.isTarget()) timer_.at(net::now() + kTargetRouteTimeout, [this] { timedOut(); });
    route_->find(server_, [this, alive = std::weak_ptr(alive_)](const Result<client::Address>& at) {
        if (alive.expired()) return;
        // The time to open the tunnel does not count against the server.
        giveUpAt_ = net::now() + kTimeoutsPerExchange * access_.timeout;
        timer_.at(net::now() + access_.timeout, [this] { timedOut(); });
        if (at) return dial(*at, {}, false);
        response_.noAccess = net::isNoAccess(at.error());
        finish(Response::Outcome::Failed, at.error().sentence());
    });
}

// The tunnel or kubectl's forward may have ended, so a four-letter word is sent once more. The route then
// reports its own failure, which is not attributed to the server.
bool Exchange::retry() {
    if (repeatable_.empty()) return false;
    timer_.at(net::now() + kTunnelReasonDelay, [this] {
        dial_.reset();
        stream_.reset();
        response_.noAccess = false;
        out_ = std::exchange(repeatable_, {});
        timer_.at(net::now() + access_.timeout, [this] { timedOut(); });
        findRoute();
    });
    return true;
}

void Exchange::handshakeFailed(net::TlsFault fault) {
    response_.noAccess = true;
    response_.certificate.isOutOfDate = fault == net::TlsFault::OutsideValidity;
    access_.reloadTls();
}

// The dial and the handshake get a longer timeout than timer_, so that timedOut() reports every silence.
void Exchange::dial(const client::Address& at, const net::ProxySettings& proxies, bool direct) {
    const Duration longer = 2 * access_.timeout;
    const auto dialled = [this, direct, longer, isTunnel = net::isLocalSocket(at.host)](
                             Result<std::unique_ptr<net::Stream>> stream) {
        if (!stream && retry()) return;
        if (!stream && isTunnel)
            return finish(Response::Outcome::NoTunnel, Core::tr("the SSH tunnel has closed"));
        if (!stream) return finish(Response::Outcome::Failed, stream.error().sentence());
        stream_ = std::move(*stream);
        if (direct) response_.ip = stream_->address();
        securing_ = tls_ != nullptr;
        if (tls_) {
            presented_ = std::make_shared<std::vector<CertificateInfo>>();
            stream_->secure({tls_, server_.host, false, longer, presented_});
        }
        stream_->start(*this, out_);
        if (stream_ && stream_->isOpen()) stream_->flush();
    };
    dial_ = std::make_unique<net::ClientDial>(access_.loop(), at, longer, dialled, 0, proxies);
}

void Exchange::received(std::string_view bytes) {
    responded_ = true;
    if (sink_) {
        sink_(bytes);
        return timer_.at(net::now() + access_.timeout, [this] { timedOut(); });
    }
    if (response_.text.size() + bytes.size() > kResponseLimitMiB * 1024 * 1024)
        return finish(Response::Outcome::TooLarge, Core::tr("the response of %1 exceeds the limit of %2 MiB",
                                                            client::toString(server_), kResponseLimitMiB));
    response_.text += bytes;
    timer_.at(std::min(net::now() + access_.timeout, giveUpAt_), [this] { timedOut(); });
}

void Exchange::lost(const Sentence& why) {
    if (responded_) return finish(Response::Outcome::Received);

    const auto outcome =
        securing_ || response_.noAccess ? Response::Outcome::Failed : Response::Outcome::Closed;
    const std::string name = client::toString(server_);
    // With TLS 1.3, a server rejects the client's certificate only after the handshake.
    const Sentence cause = tls_ ? Core::tr("the TLS connection to %1 failed: %2", name, why)
                                : Core::tr("%1 closed the connection without responding", name);
    if (!route_) return finish(outcome, cause);

    timer_.at(net::now() + kTunnelReasonDelay, [this, outcome, cause] {
        const Sentence trouble = route_->trouble(server_);
        if (trouble) response_.noAccess = false; // The tunnel closed the connection, not the server.
        if ((trouble || !access_.isTarget()) && retry()) return;
        if (trouble)
            finish(Response::Outcome::Failed, trouble);
        else
            finish(outcome, cause);
    });
}

void Exchange::timedOut() {
    const std::string name = client::toString(server_);
    const auto ms = std::chrono::duration_cast<std::chrono::milliseconds>(access_.timeout).count();
    // ssh accepts a connection on this machine, even if it cannot reach the server.
    const bool isSilentTunnel = route_ && !access_.isTarget() && !responded_;
    response_.connectTimedOut = dial_ && (!stream_ || isSilentTunnel);
    if (!dial_)
        finish(Response::Outcome::NoTunnel, Core::tr("the tunnel is not open yet"));
    else if (isSilentTunnel)
        finish(Response::Outcome::TimedOut,
               Core::tr("no response from %1 arrived through the SSH tunnel within %2 ms; either the SSH "
                        "connection or the server has stalled",
                        name, ms));
    else if (!stream_)
        finish(Response::Outcome::TimedOut, Core::tr("cannot connect to %1 within %2 ms", name, ms));
    else if (!responded_)
        finish(Response::Outcome::TimedOut,
               Core::tr("%1 accepted the connection but did not respond within %2 ms", name, ms));
    else
        finish(Response::Outcome::TimedOut, Core::tr("%1 did not finish its response in time", name));
}

// The callback is posted, because it may destroy the tunnel, which must not happen in the tunnel's own call.
void Exchange::finish(Response::Outcome outcome, Sentence problem) {
    timer_.cancel();
    dial_.reset();
    stream_.reset();
    alive_ = std::make_shared<bool>(true); // A late answer of the tunnel is now ignored.
    if (presented_ && !presented_->empty()) {
        response_.certificate.validFrom = {presented_->front().notBefore * 1000};
        response_.certificate.validUntil = WallTime{presented_->front().notAfter * 1000};
    }

    response_.outcome = outcome;
    response_.problem = std::move(problem);
    if (outcome != Response::Outcome::Received) response_.text = std::string();
    access_.loop().post([this, alive = std::weak_ptr(alive_)] {
        if (!alive.expired()) std::exchange(done_, nullptr)(std::move(response_));
    });
}

} // namespace zk::monitor
