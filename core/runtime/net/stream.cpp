// Stream: one connection, plain or with TLS, on its loop.
#include "net/clock.h"
#include "net/stream_impl.h"

#include <boost/asio/error.hpp>
#include <boost/asio/post.hpp>

namespace zk::net {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

namespace {

constexpr std::size_t kKeepCapacity = 256 * 1024; // an idle `out` keeps no more memory than this
// Sent bytes stay in `out` until they exceed both this size and the unsent bytes. A smaller buffer is
// therefore never moved, and moving a larger one costs less than sending it.
constexpr std::size_t kKeepSentBytes = 2 * 1024 * 1024;
// How long the other side may take to accept what stands in `out` after it has closed its own half.
constexpr Duration kHalfOpenPatience = std::chrono::seconds(5);
constexpr std::size_t kTlsRecordBytes = 16 * 1024;          // The most plain text that a TLS record holds.
constexpr std::size_t kTlsBatchBytes = 6 * kTlsRecordBytes; // Plain text that is sent in one system call.
constexpr std::size_t kTlsBatchOverhead = 1024;             // Room for the headers and tags of a batch.
constexpr int kLeftovers = 16; // pieces of input that are thrown away before a close, at most

std::string plainAddress(const asio::ip::address& address) {
    if (address.is_v6() && address.to_v6().is_v4_mapped())
        return asio::ip::make_address_v4(asio::ip::v4_mapped, address.to_v6()).to_string();
    return address.to_string();
}

} // namespace

Sentence sentence(const error_code& error) {
    if (error == asio::error::eof) return Core::tr("the peer closed the connection");
    if (error == asio::error::connection_reset) return Core::tr("the peer reset the connection");
    if (error == asio::error::connection_refused)
        return Core::tr("connection refused (nothing is listening on that port)");
    if (error == asio::error::host_unreachable) return withNoRouteAdvice(toSentence(error));
    return toSentence(error);
}

Stream::Impl::Impl(Loop& of, tcp::socket open) : loop(of), socket(std::move(open)), deadline(of) {
    keepFromChildren(socket.native_handle());
    error_code error;
    socket.non_blocking(true, error);
    socket.set_option(tcp::no_delay(true), error);
    const auto peer = socket.remote_endpoint(error);
    address = plainAddress(peer.address());
    port = peer.port();
}

void Stream::Impl::start(StreamUser& by, std::string& from) {
    user = &by;
    out = &from;
    if (!guarded || session) return read();
    phase = security.alsoPlain ? Phase::Sounding : Phase::Greeting;
    deadline.at(now() + security.patience, [self = shared_from_this()] {
        if (self->phase != Phase::Open) self->end(Core::tr("the TLS handshake timed out"));
    });
    session = std::make_unique<TlsSession>(security.context, *this, security.host, security.shown);
    if (security.context->side() == TlsContext::Side::Client)
        greet();
    else
        read();
}

void Stream::Impl::read() {
    if (reading || paused || user == nullptr) return;
    reading = true;
    const auto ready = [self = shared_from_this()](const error_code& error) {
        self->reading = false;
        if (self->user != nullptr && !self->paused) self->readable(error);
    };
    if (left)
        asio::post(socket.get_executor(), [ready] { ready({}); });
    else
        socket.async_wait(tcp::socket::wait_read, ready);
}

void Stream::Impl::readable(error_code error) {
    if (guarded) return readableGuarded(error);
    std::size_t size = 0;
    if (!error) size = socket.read_some(asio::buffer(loop.scratch()), error);
    if (error == asio::error::would_block) return read();
    if (error == asio::error::eof) return endOfInput(sentence(error));
    if (error) return end(sentence(error));
    bytesRead += size;
    loop.hasRead(size);
    user->received(std::string_view(loop.scratch().data(), size));
    read();
}

// The other side says nothing more. It may still listen, as `nc -N` does: what stands in `out` goes first.
void Stream::Impl::endOfInput(const Sentence& why) {
    // Held output may wait for long, while a client that has given up needs its place to reconnect.
    if (out->empty() || holdsOutput) return end(why);
    farewell = why;
    closeWhenWritten(kHalfOpenPatience);
}

void Stream::Impl::readableGuarded(error_code error) {
    if (error) return end(sentence(error));
    inputDrained_ = false;
    if (phase == Phase::Sounding) return sound();
    if (phase == Phase::Greeting) return greet();
    std::string& room = loop.scratch();
    std::size_t size = 0;
    auto step = TlsSession::Step::Done;
    while (step == TlsSession::Step::Done && size < room.size()) {
        std::size_t more = 0;
        step = session->read(room.data() + size, room.size() - size, more);
        size += more;
    }
    left = step == TlsSession::Step::Done;
    const Sentence fault = session->fault();
    loop.hasRead(size);
    if (size > 0) user->received(std::string_view(room.data(), size));
    if (user == nullptr) return;
    // With TLS 1.3, a server rejects a certificate after the client has finished its part of the handshake.
    if (step == TlsSession::Step::Failed && !session->hasReceivedData())
        user->handshakeFailed(session->faultKind());
    if (step == TlsSession::Step::Closed) return endOfInput(fault);
    if (step == TlsSession::Step::Failed) return end(fault);
    if (step == TlsSession::Step::WantsWrite) return awaitWritable(&Impl::read);
    read();
}

// TLS begins with a byte that begins no frame and no four-letter word.
void Stream::Impl::sound() {
    char first = 0;
    error_code error;
    const std::size_t size = socket.receive(asio::buffer(&first, 1), tcp::socket::message_peek, error);
    if (error == asio::error::would_block) return read();
    if (error || size == 0) return end(error ? sentence(error) : Core::tr("the peer closed the connection"));
    if (first == kTlsHandshakeByte) {
        phase = Phase::Greeting;
        return greet();
    }
    phase = Phase::Open;
    guarded = false;
    deadline.cancel();
    session.reset();
    security.context.reset();
    readable({});
}

void Stream::Impl::greet() {
    switch (session->handshake()) {
    case TlsSession::Step::WantsRead: return read();
    case TlsSession::Step::WantsWrite: return awaitWritable(&Impl::greet);
    case TlsSession::Step::Closed:
    case TlsSession::Step::Failed:
        if (user != nullptr) user->handshakeFailed(session->faultKind());
        return end(session->fault());
    case TlsSession::Step::Done: break;
    }
    phase = Phase::Open;
    left = true; // what came behind the handshake
    deadline.cancel();
    user->secured(session->peer());
    if (user != nullptr) write();
    if (user != nullptr) read();
}

void Stream::Impl::awaitWritable(void (Impl::*then)()) {
    socket.async_wait(tcp::socket::wait_write, [self = shared_from_this(), then](const error_code& failed) {
        if (self->user == nullptr) return;
        if (failed)
            self->end(sentence(failed));
        else
            ((*self).*then)();
    });
}

void Stream::Impl::write() {
    if (user == nullptr || waiting || holdsOutput || out->empty()) return settle();
    if (guarded) return writeGuarded();
    error_code error;
    const std::size_t size = socket.write_some(asio::buffer(*out) + sent, error);
    if (error && error != asio::error::would_block) return endAfterInput(sentence(error));
    written(size);
}

// A write can fail before the peer's last message has been read. That message may explain the close, as an
// older server's reply to an unknown request does.
void Stream::Impl::endAfterInput(const Sentence& why) {
    error_code ignored;
    if (paused || socket.available(ignored) == 0) return end(why);

    waiting = true; // This prevents further writes.
    asio::post(socket.get_executor(), [self = shared_from_this(), why] {
        if (self->user != nullptr && !self->paused) self->readable({});
        self->end(why);
    });
}

void Stream::Impl::writeGuarded() {
    if (phase != Phase::Open) return;
    if (out->size() - sent > kTlsRecordBytes || !batch_.empty()) return writeBatches();
    std::size_t size = 0;
    const TlsSession::Step step = session->write(std::string_view(*out).substr(sent), size);
    if (step == TlsSession::Step::Closed || step == TlsSession::Step::Failed) return end(session->fault());
    written(size);
}

// OpenSSL would make one system call for each record. This function collects several records first.
void Stream::Impl::writeBatches() {
    std::size_t size = 0;
    while (sent + size < out->size()) {
        if (batch_.empty()) {
            const std::string_view plain = std::string_view(*out).substr(sent + size, kTlsBatchBytes);
            batch_.reserve(plain.size() + kTlsBatchOverhead);
            batching_ = true;
            const TlsSession::Step step = session->write(plain, batchCovers_);
            batching_ = false;
            if (step != TlsSession::Step::Done) return end(session->fault());
        }
        error_code error;
        batch_.erase(0, socket.write_some(asio::buffer(batch_), error));
        if (error && error != asio::error::would_block) return end(sentence(error));
        if (!batch_.empty()) break;
        size += batchCovers_;
    }
    if (batch_.empty()) batch_.shrink_to_fit();
    written(size);
}

// So much of `out` has gone.
void Stream::Impl::written(std::size_t size) {
    sent += size;
    if (sent == out->size()) {
        sent = 0;
        out->clear();
        if (out->capacity() > kKeepCapacity) out->shrink_to_fit();
        user->drained();
        return settle();
    }
    if (sent > kKeepSentBytes && sent > out->size() - sent) out->erase(0, std::exchange(sent, 0));
    waiting = true;
    awaitWritable(&Impl::writable);
}

void Stream::Impl::writable() {
    waiting = false;
    user->progressed();
    write();
}

// Closes where that was asked for and all is written.
void Stream::Impl::settle() {
    if (user != nullptr && closing && out->empty()) end(farewell);
}

void Stream::Impl::end(const Sentence& why) {
    StreamUser* told = user;
    close();
    if (told != nullptr) told->lost(why);
}

void Stream::Impl::closeWhenWritten(Duration patience) {
    if (user == nullptr || closing) return;
    closing = paused = true;
    if (phase != Phase::Open) return end(Core::tr("closed"));
    deadline.at(now() + patience, [self = shared_from_this()] {
        self->end(Core::tr("the connection was closed before all data was sent"));
    });
    write();
}

void Stream::Impl::finishSending() {
    if (session) session->goodbye();
    error_code ignored;
    socket.shutdown(tcp::socket::shutdown_send, ignored);
}

void Stream::Impl::resume() {
    if (closing) return;
    paused = false;
    read();
}

void Stream::Impl::close() {
    user = nullptr;
    out = nullptr;
    deadline.cancel();
    error_code ignored;
    if (socket.is_open()) {
        if (session) session->goodbye();
        discardInput();
        socket.shutdown(tcp::socket::shutdown_both, ignored);
    }
    socket.close(ignored);
}

// A system that closes a connection with input unread resets it, and the other side may lose our last answer.
void Stream::Impl::discardInput() {
    char piece[4096];
    error_code error;
    for (int count = 0; count < kLeftovers && !error; ++count)
        if (socket.read_some(asio::buffer(piece), error) < sizeof piece) return;
}

std::size_t Stream::Impl::receive(char* into, std::size_t room, error_code& error) {
    if (inputDrained_) {
        error = asio::error::would_block;
        return 0;
    }
    const std::size_t size = socket.read_some(asio::buffer(into, room), error);
    bytesRead += size;
    inputDrained_ = !error && size < room;
    return size;
}

std::size_t Stream::Impl::transmit(const char* bytes, std::size_t size, error_code& error) {
    // A record that OpenSSL creates on its own, such as an alert, must not overtake a waiting batch.
    if (!batching_ && batch_.empty()) return socket.write_some(asio::buffer(bytes, size), error);
    batch_.append(bytes, size);
    return size;
}

// --- Stream ---

Stream::Stream(std::shared_ptr<Impl> impl) : impl_(std::move(impl)) {}
Stream::~Stream() {
    impl_->close();
}

void Stream::secure(Security security) {
    impl_->security = std::move(security);
    impl_->guarded = true;
}

void Stream::start(StreamUser& user, std::string& out) {
    const auto alive = impl_;
    alive->start(user, out);
}

void Stream::flush() {
    const auto alive = impl_;
    alive->write();
}

void Stream::holdOutput(bool held) {
    impl_->holdsOutput = held;
}

void Stream::pause() {
    impl_->paused = true;
}
void Stream::resume() {
    impl_->resume();
}

void Stream::closeWhenWritten(Duration patience) {
    const auto alive = impl_;
    alive->closeWhenWritten(patience);
}

void Stream::finishSending() {
    impl_->finishSending();
}

const TlsSession* Stream::tls() const {
    return impl_->session.get();
}

void Stream::close() {
    impl_->close();
}

void Stream::keepAlive() {
    error_code ignored;
    impl_->socket.set_option(asio::socket_base::keep_alive(true), ignored);
}

void Stream::limitRetransmission(Duration timeout) {
    setRetransmissionTimeout(impl_->socket, std::chrono::ceil<std::chrono::seconds>(timeout));
}

std::size_t Stream::unsent() const {
    return impl_->out != nullptr ? impl_->out->size() - impl_->sent : 0;
}

std::uint64_t Stream::bytesRead() const {
    return impl_->bytesRead;
}

std::size_t Stream::bytesWaiting() const {
    error_code ignored;
    return impl_->socket.available(ignored);
}

bool Stream::isOpen() const {
    return impl_->socket.is_open();
}
const std::string& Stream::address() const {
    return impl_->address;
}
std::uint16_t Stream::port() const {
    return impl_->port;
}

} // namespace zk::net
