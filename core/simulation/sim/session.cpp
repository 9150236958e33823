#include "sim/session.h"

#include <algorithm>
#include <charconv>

namespace zk::sim {

namespace {

constexpr Duration kRefusal = std::chrono::milliseconds(1); // until a dead server's machine has said so
constexpr std::string_view kHost = "server";

} // namespace

client::Address addressOf(Sid server) {
    return {std::string(kHost) + std::to_string(server), 2181};
}

Sid serverAt(const client::Address& address) {
    Sid server = 0;
    const std::string_view host = address.host;
    if (host.starts_with(kHost))
        std::from_chars(host.data() + kHost.size(), host.data() + host.size(), server);
    return address == addressOf(server) ? server : 0;
}

client::Options sessionOptions(const World& world, std::chrono::milliseconds timeout, std::uint64_t seed) {
    client::Options options;
    for (const Sid sid : world.servers())
        options.connect.servers.push_back(addressOf(sid));
    options.sessionTimeout = timeout;
    options.seed = seed;
    return options;
}

SimSession::SimSession(ClientSide& world, client::Options options,
                       std::function<void(const client::Status&)> onStatus)
    : world_(world), session_(client::makeSession(std::move(options))) {
    if (onStatus) session_->onStatus(std::move(onStatus));
    session_->start(world_.scheduler().now());
    pump();
}

SimSession::~SimSession() {
    alive_.reset();
    hangUp();
}

void SimSession::use(const std::function<void(client::Client&)>& work) {
    session_->tick(world_.scheduler().now());
    work(*session_);
    pump();
}

void SimSession::at(Instant when, std::function<void()> what) {
    world_.scheduler().at(std::max(when, world_.scheduler().now()),
                          [alive = std::weak_ptr(alive_), what = std::move(what)] {
                              if (!alive.expired()) what();
                          });
}

void SimSession::hangUp() {
    ++attempt_;
    if (connection_ != 0) world_.closeClient(connection_);
    connection_ = 0;
}

void SimSession::pump() {
    client::SessionReady ready = session_->take();
    if (ready.disconnect) hangUp();
    if (ready.connect) {
        hangUp();
        at(ready.connectAt, [this, attempt = attempt_, server = *ready.connect] {
            if (attempt_ == attempt) dial(server);
        });
    }
    if (!ready.send.empty() && connection_ != 0 && !cut_)
        world_.sendClient(connection_, std::move(ready.send));
    if (ready.wakeAt == kNever) return;
    at(ready.wakeAt, [this, alarm = ++alarm_] {
        if (alarm != alarm_) return;
        session_->tick(world_.scheduler().now());
        pump();
    });
}

void SimSession::dial(const client::Address& server) {
    if (cut_) return; // the session's own deadline ends the attempt
    // What comes of an earlier connection, or after the end of this, is nobody's.
    const auto ours = [this, alive = std::weak_ptr(alive_), attempt = attempt_] {
        return !alive.expired() && attempt_ == attempt && !cut_;
    };
    connection_ = world_.connectClient(serverAt(server), {[this, ours](std::string_view bytes) {
                                                              if (ours()) received(bytes);
                                                          },
                                                          [this, ours] {
                                                              if (ours()) closed();
                                                          }});
    if (connection_ != 0) {
        session_->connected(world_.scheduler().now());
        return pump();
    }
    at(world_.scheduler().now() + kRefusal, [this, attempt = attempt_] {
        if (attempt_ != attempt) return;
        session_->disconnected(world_.scheduler().now(), Core::tr("the connection was refused"));
        pump();
    });
}

void SimSession::received(std::string_view bytes) {
    session_->received(world_.scheduler().now(), bytes);
    pump();
}

void SimSession::closed() {
    connection_ = 0;
    session_->disconnected(world_.scheduler().now(), Core::tr("the connection was closed"));
    pump();
}

void SimSession::setServers(std::vector<client::Address> servers) {
    session_->redirect(world_.scheduler().now(), std::move(servers));
    pump();
}

void SimSession::cut() {
    cut_ = true;
}

// Says what a server says to a session that it has not got.
void SimSession::expire() {
    const Instant now = world_.scheduler().now();
    hangUp();
    session_->disconnected(now, Core::tr("the connection was closed"));
    session_->connected(now);
    std::string answer;
    jute::Writer(answer).bytes(encode(jute::ConnectResponse()));
    session_->received(now, answer);
    pump();
}

void SimSession::mend() {
    cut_ = false;
    if (connection_ == 0) return;
    hangUp(); // bytes of it were lost, so it is of no use
    session_->disconnected(world_.scheduler().now(), Core::tr("the connection was reset"));
    pump();
}

} // namespace zk::sim
