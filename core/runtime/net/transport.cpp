#include "net/transport.h"

#include "net/clock.h"

namespace zk::net {

namespace {

// The session's own deadline ends an attempt to connect much sooner; this only bounds it.
constexpr Duration kDialBound = std::chrono::minutes(1);

} // namespace

Transport::Transport(Loop& loop, client::Options options, std::function<void(const client::Status&)> onStatus,
                     const Tunnels& tunnels, ensemble::AddressFilter mayDial)
    : loop_(loop), mayDial_(std::move(mayDial)), tlsOptions_(options.tls),
      route_(routeFor(loop, options, tunnels)), lost_(needsRoute(options) && !route_),
      members_(client::targetOf(options.connect.servers) ? options.connect.servers
                                                         : std::vector<client::Address>()),
      session_(client::makeSession(std::move(options))), wake_(loop), dialLater_(loop), closing_(loop) {
    if (onStatus) session_->onStatus(std::move(onStatus));
    session_->start(now());
    pump();
}

Transport::~Transport() = default;

void Transport::use(const std::function<void(client::Client&)>& work) {
    session_->tick(now());
    work(*session_);
    pump();
}

void Transport::close(Duration patience, std::function<void()> done) {
    closed_ = std::move(done);
    const auto finish = [this] {
        if (const auto told = std::exchange(closed_, nullptr)) told();
    };
    closing_.at(now() + patience, finish);
    // Not from inside the session's own call: whoever is told may destroy this.
    use([this, finish](client::Client& client) {
        client.close([this, finish] { closing_.at(now(), finish); });
    });
}

void Transport::moveTo(const client::Address& server) {
    session_->moveTo(now(), server);
    pump();
}

void Transport::awaitHandshake(Duration timeout, std::function<void()> done) {
    afterHandshake_ = std::move(done);
    closing_.at(now() + timeout, [this] { std::exchange(afterHandshake_, nullptr)(); });
    pump();
}

void Transport::sendHandshake() {
    handshake_ = Handshake{server_.value(), now(), {}};
    session_->connected(now());
    pump();
}

void Transport::received(std::string_view bytes) {
    // The filter may have been out of date when this connection was made.
    if (mayDial_ && server_ && !mayDial_(*server_)) {
        stream_.reset();
        return lost(Core::tr("the server is not running"));
    }

    if (handshake_ && !handshake_->receivedAt) handshake_->receivedAt = now();
    session_->received(now(), bytes);
    pump();
}

// The next attempt reads the key and trust stores again, because the user may have replaced them.
void Transport::handshakeFailed(TlsFault fault) {
    if (fault != TlsFault::Closed) tls_.reset();
    certificateRejected_ = fault == TlsFault::OwnCertificate;
}

void Transport::lost(const Sentence& why) {
    const Sentence trouble = route_ && server_ ? route_->trouble(*server_) : Sentence();
    const bool certificateRejected = std::exchange(certificateRejected_, false);

    // A tunnel accepts a connection before it reaches the server, so its failure is not a rejected handshake.
    if (trouble && session_->status().session == 0)
        session_->connectFailed(now(), Core::tr("%1: %2", toString(server_.value()), trouble));
    else if (certificateRejected)
        session_->connectFailed(now(), Core::tr("%1: %2", toString(server_.value()), why));
    else
        session_->disconnected(now(), trouble.empty() ? why : trouble);
    pump();
}

void Transport::pump() {
    client::SessionReady ready = session_->take();
    if (ready.wakeAt == kNever)
        wake_.cancel();
    else
        wake_.at(ready.wakeAt, [this] {
            session_->tick(now());
            pump();
        });
    if (ready.disconnect) {
        ++attempt_;
        dialLater_.cancel();
        dial_.reset();
        stepper_.reset();
        stream_.reset();
        handshake_.reset();
    }
    if (afterHandshake_ && (!handshake_ || session_->status().state != client::SessionState::Connecting))
        closing_.at(now(), std::exchange(afterHandshake_, nullptr));
    if (ready.connect) {
        stream_.reset();
        sounding_.reset();
        out_.clear();
        dialLater_.at(ready.connectAt, [this, server = *ready.connect] {
            find(server, [this, server](const client::Address& at) { dial(server, at); });
        });
    }
    if (ready.step) runStep(std::move(*ready.step));
    if (ready.sound) {
        const client::Address server = *ready.sound;
        if (!route_) return sound(server, server);
        route_->find(server, [this, alive = std::weak_ptr(alive_), server](Result<client::Address> at) {
            if (!alive.expired() && at) sound(server, *at);
        });
    }
    if (ready.send.empty() || !stream_) return;
    out_ += ready.send;
    stream_->flush();
}

void Transport::runStep(client::LoginStep step) {
    stepper_ = std::make_unique<SaslStepper>(loop_, std::move(step.exchange));
    stepper_->step(std::move(step.token), [this](const Result<std::optional<std::string>>& token) {
        const bool isComplete = token && stepper_->exchange().isComplete();
        session_->stepped(now(), token, isComplete);
        pump();
    });
}

// Calls `found` with where to dial, unless the attempt has been given up by then.
void Transport::find(const client::Address& server, Found found) {
    server_ = server;
    if (lost_) {
        session_->disconnected(
            now(),
            Core::tr(
                "this program does not support SSH tunnels; connect directly or use the Vivarium console"));
        return pump();
    }
    if (mayDial_ && !mayDial_(server)) {
        session_->disconnected(now(), Core::tr("the server is not running"));
        return pump();
    }
    if (!route_) return found(server);
    route_->find(server, [this, alive = std::weak_ptr(alive_), attempt = attempt_,
                          found = std::move(found)](Result<client::Address> at) {
        if (alive.expired() || attempt != attempt_ || followMembers()) return;
        if (at) return found(*at);
        session_->disconnected(now(), at.error().sentence());
        pump();
    });
}

// Returns true if the target's members have changed. The session then starts another attempt.
bool Transport::followMembers() {
    if (members_.empty() || route_->deployment() == nullptr) return false;
    const auto current = route_->deployment()->addresses(tlsOptions_.has_value());
    if (std::exchange(members_, current) == current) return false;
    session_->redirect(now(), current);
    pump();
    return true;
}

void Transport::sound(const client::Address& server, const client::Address& at) {
    std::shared_ptr<const TlsContext> tls;
    if (tlsOptions_) {
        auto context = tlsContext();
        if (!context) return;
        tls = std::move(*context);
    }
    sounding_ =
        std::make_unique<Sounding>(loop_, at, server.host, std::move(tls), [this, server](bool takesWrites) {
            // Not from inside the sounding's own call: what follows may destroy it.
            loop_.post([this, alive = std::weak_ptr(alive_), server, takesWrites] {
                if (alive.expired()) return;
                sounding_.reset();
                session_->sounded(now(), server, takesWrites);
                pump();
            });
        });
}

void Transport::dial(const client::Address& server, const client::Address& at) {
    const auto done = [this, server, direct = at == server,
                       isTunnel = isLocalSocket(at.host)](Result<std::unique_ptr<Stream>> stream) {
        if (!stream) {
            // The error names the address that was dialled. With a tunnel, that is not the server's.
            if (direct)
                session_->connectFailed(now(), stream.error().sentence());
            else
                session_->disconnected(now(), isTunnel ? Core::tr("the SSH tunnel has closed")
                                                       : stream.error().sentence());
            return pump();
        }
        dialled(server, std::move(*stream));
    };
    dial_ = std::make_unique<ClientDial>(loop_, at, kDialBound, done, dials_[at.host]++);
}

// Files that cannot be read now may be later: each attempt tries them again.
Result<std::shared_ptr<const TlsContext>> Transport::tlsContext() {
    if (!tls_) {
        auto opened = TlsSource::open(*tlsOptions_, TlsContext::Side::Client);
        if (!opened) return opened.error();
        tls_ = std::move(*opened);
    }
    Sentence trouble, news; // the connection itself will say what is wrong
    return tls_->context(trouble, news);
}

void Transport::dialled(const client::Address& address, std::unique_ptr<Stream> stream) {
    stream_ = std::move(stream);
    out_.clear();
    if (tlsOptions_) {
        auto context = tlsContext();
        if (!context) {
            stream_.reset();
            session_->disconnected(now(), context.error().sentence());
            return pump();
        }
        stream_->secure({std::move(*context), address.host, false, tlsOptions_->handshakeTimeout});
        return stream_->start(*this, out_); // secured() or lost() follows
    }
    stream_->start(*this, out_);
    sendHandshake();
}

void Transport::secured(const TlsPeer&) {
    sendHandshake();
}

} // namespace zk::net
