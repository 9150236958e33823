// Stream::Impl: a connection, for stream.cpp, and for the Listener and Dial that make them.
//
// Always true: while TLS is not through (phase_ is not Open) nothing is handed to the user and nothing of
// `out` is written. A plain connection costs one test of `guarded` a read and a write more than it would
// without TLS.
#pragma once

#include "net/sockets.h"
#include "net/tls.h"

#include <boost/asio/ip/tcp.hpp>

namespace zk::net {

// What went wrong on a socket, as a person says it.
Sentence sentence(const boost::system::error_code& error);

struct Stream::Impl : std::enable_shared_from_this<Impl>, TlsSession::Wire {
    using tcp = boost::asio::ip::tcp;
    using error_code = boost::system::error_code;
    enum class Phase {
        Open,     // bytes flow
        Sounding, // TLS or not? The first byte tells
        Greeting, // the TLS handshake
    };

    Impl(Loop& of, tcp::socket open);

    void start(StreamUser& by, std::string& from);
    void read();
    void write();
    void closeWhenWritten(Duration patience);
    void finishSending();
    void resume();
    void close();

    // --- TlsSession::Wire ---
    std::size_t receive(char* into, std::size_t room, error_code& error) override;
    std::size_t transmit(const char* bytes, std::size_t size, error_code& error) override;

    Loop& loop;
    tcp::socket socket;
    Timer deadline; // of the handshake, then of a close
    StreamUser* user = nullptr;
    std::string* out = nullptr;
    std::size_t sent = 0; // This many bytes at the start of `out` have been sent but not yet removed.
    std::string address;
    std::uint16_t port = 0;
    bool reading = false, waiting = false, paused = false, closing = false;
    bool holdsOutput = false;
    std::uint64_t bytesRead = 0;
    bool guarded = false;                   // TLS is spoken, or may be
    bool left = false;                      // TLS holds bytes that it has received and not given yet
    Sentence farewell = Core::tr("closed"); // what the user is told once all is written
    Phase phase = Phase::Open;
    Security security;
    std::unique_ptr<TlsSession> session;

  private:
    void readable(error_code error);
    void readableGuarded(error_code error);
    void writeGuarded();
    void writeBatches();
    void endOfInput(const Sentence& why);
    void endAfterInput(const Sentence& why);
    void discardInput();
    void written(std::size_t size);
    void writable();
    void sound();
    void greet();
    void awaitWritable(void (Impl::*then)());
    void settle();
    void end(const Sentence& why);

    // TLS records that the socket has not yet accepted. The next `batchCovers_` bytes of `out` are their
    // plain text, which stays in `out` until the whole batch has been sent.
    std::string batch_;
    std::size_t batchCovers_ = 0;
    bool batching_ = false;     // transmit() appends to `batch_` instead of sending.
    bool inputDrained_ = false; // A short read has emptied the socket, so another read would only block.
};

// Child processes do not inherit this socket: its port would stay taken for as long as one of them runs.
void keepFromChildren(Stream::Impl::tcp::socket::native_handle_type socket);
// Before bind(): a server that starts again need not wait for the connections of the one before it.
boost::system::error_code allowRestart(Stream::Impl::tcp::acceptor& acceptor);
// True if the system lets two listeners share a port on overlapping addresses. See port_overlap.h.
extern const bool kAllowsOverlappingListeners;
// The path of the file that maps host names to addresses.
extern const char* const kHostsFile;
// Returns what the user can do if the system denies access to a port that no program uses.
Sentence deniedPortAdvice();
// Call before connecting to a loopback address. Otherwise Windows retries a refused connection for two
// seconds.
void reportRefusalAtOnce(Stream::Impl::tcp::socket& socket);
// Implements Stream::limitRetransmission().
void setRetransmissionTimeout(Stream::Impl::tcp::socket& socket, std::chrono::seconds timeout);
// Makes `socket` a connection to the Unix socket at `path`. Errors: operation_not_supported, and the
// system's.
boost::system::error_code connectLocally(Stream::Impl::tcp::socket& socket, const std::string& path);

} // namespace zk::net
