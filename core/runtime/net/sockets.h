// Sockets: the one place that speaks to Asio. A Loop is an io_context that one thread runs in turns; Stream,
// Listener, Dial and Timer live on it. Everything above (connections, links, control port) is plain
// callbacks.
//
// All calls on these objects come on the loop's thread, except Loop::post and Loop::stop. Once an object is
// closed or destroyed it calls nothing back. Errors are sentences: what could not be done, where, and what to
// do.
#pragma once

#include "base/certificate.h"
#include "base/result.h"
#include "base/time.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace boost::asio {
class io_context;
}

namespace zk::net {

class TlsContext;
class TlsSession;
struct TlsPeer;
enum class TlsFault;

class Loop {
  public:
    Loop();
    ~Loop();

    // Any thread: `work` runs on the loop's thread.
    void post(std::function<void()> work);
    // Runs turns until stop(): what is ready, at most kTurnHandlers of it or until kTurnBytes were read, then
    // `endOfTurn`. What a handler throws comes out of here; run() may be called again.
    void run(const std::function<void()>& endOfTurn);
    // Runs one turn on the caller's thread; waits until `until` at most for something to do.
    void turn(Instant until);
    // Any thread: run() returns after the turn that it is in.
    void stop();
    // Until then run() looks for work again and again instead of sleeping, and lets other threads run in
    // between: what is awaited comes sooner than a sleeping thread wakes. See wait_awake.h.
    void stayAwake(Instant until) { awakeUntil_ = until; }

    // So much was read from a socket.
    void hasRead(std::size_t bytes);
    boost::asio::io_context& context();
    // What a read reads into, before the reader's callback takes it.
    std::string& scratch() { return scratch_; }

  private:
    struct Impl;
    bool pollAwake();

    std::unique_ptr<Impl> impl_;
    std::string scratch_;
    Instant awakeUntil_{};
};

class Timer {
  public:
    explicit Timer(Loop& loop);
    ~Timer();
    // Calls `due` once at that time, instead of what was set before.
    void at(Instant when, std::function<void()> due);
    void cancel();

  private:
    struct Impl;
    std::shared_ptr<Impl> impl_;
};

// Who uses a Stream. The bytes are valid during the call only. Any of these may close or destroy the stream.
class StreamUser {
  public:
    virtual ~StreamUser() = default;
    virtual void received(std::string_view bytes) = 0;
    // The TLS handshake is through; it comes before everything else. Not called where TLS is not spoken.
    virtual void secured(const TlsPeer&) {}
    // Called before lost() if the TLS handshake fails. It must not close or destroy the stream.
    virtual void handshakeFailed(TlsFault) {}
    // Everything that stood in `out` has been written.
    virtual void drained() {}
    // The socket was full, and has room again because the peer has read. It must not close or destroy the
    // stream.
    virtual void progressed() {}
    // The connection is gone, also where closeWhenWritten() has finished; the last call. Who has only closed
    // its half of it is written what stands in `out` first.
    virtual void lost(const Sentence& why) = 0;
};

// How TLS is spoken on a Stream.
struct Security {
    std::shared_ptr<const TlsContext> context;
    std::string host;       // a client's: whom it called
    bool alsoPlain = false; // a server's: who does not begin with TLS is served without
    Duration patience{};    // for the handshake
    std::shared_ptr<std::vector<CertificateInfo>>
        shown{}; // not null: takes the certificates that the other side shows
};

// A TCP connection, TCP_NODELAY on.
class Stream {
  public:
    struct Impl;
    explicit Stream(std::shared_ptr<Impl> impl);
    ~Stream(); // closes

    // Speak TLS on it. Before start().
    void secure(Security security);
    // Reads from here on. `out` holds what is to be written, in order; flush() takes it away from the front
    // as the socket takes it. Both outlive the stream or its close().
    // While `out` is not empty, it may start with bytes that were already sent, so only append to it.
    // Once any TLS handshake is complete and `out` is empty, another call hands the stream to a new user.
    void start(StreamUser& user, std::string& out);
    // One non-blocking write; what the socket does not take follows as soon as it can.
    void flush();
    // While the output is held, nothing is written. Call flush() after releasing it.
    void holdOutput(bool held);
    // Reads no more until resume().
    void pause();
    void resume();
    // Writes what stands in `out`, then closes and calls lost(); after `patience` it closes anyway. Reads no
    // more.
    void closeWhenWritten(Duration patience);
    // Signals the end of the output and keeps reading. Precondition: `out` is empty, and stays so.
    void finishSending();
    void close();
    bool isOpen() const;
    // Returns the TLS session, also after the connection was lost. Returns null for a plain connection.
    const TlsSession* tls() const;
    // SO_KEEPALIVE: the system asks a silent peer whether it is there.
    void keepAlive();
    // Makes the connection fail if the peer's system does not acknowledge sent data within this time.
    // Otherwise TCP retries for minutes, at growing intervals. It does nothing if the system lacks this
    // option.
    void limitRetransmission(Duration timeout);
    // Returns the number of bytes in `out` that have not been sent yet.
    std::size_t unsent() const;
    // These return how many bytes have been read from the socket, and how many can be read now. With TLS,
    // they count encrypted bytes. bytesWaiting() returns 0 if the connection has failed.
    std::uint64_t bytesRead() const;
    std::size_t bytesWaiting() const;

    const std::string& address() const; // the peer's, "127.0.0.1"
    std::uint16_t port() const;

  private:
    std::shared_ptr<Impl> impl_;
};

class Listener {
  public:
    using Accepted = std::function<void(std::unique_ptr<Stream>)>;
    // Called with a sentence when accepting fails for a while (no file handles left, say); it goes on by
    // itself.
    using Trouble = std::function<void(Sentence)>;

    // Binds and listens; connections wait until accept(). Host empty: every address of this machine. Port 0:
    // any free one. `purpose` names the port in the error's sentence: "client port of server 1".
    static Result<std::unique_ptr<Listener>> open(Loop& loop, const std::string& host, std::uint16_t port,
                                                  int backlog, const Sentence& purpose);
    // Like open(), but also listens on the same port of 127.0.0.1 and ::1, so that "localhost" works however
    // a client resolves it. Skips an address that this machine lacks, but fails if the port is in use there.
    static Result<std::unique_ptr<Listener>> openWithLoopback(Loop& loop, const std::string& host,
                                                              std::uint16_t port, int backlog,
                                                              const Sentence& purpose);
    ~Listener(); // closes
    // Starts accepting. When the process nears its limit of open files (net/open_files.h), new connections
    // are closed at once: first those of clients, and last those of peers, which are other servers and our
    // own tools.
    enum class Callers { Clients, Peers };
    void accept(Accepted accepted, Trouble trouble, Callers callers = Callers::Peers);
    std::uint16_t port() const;

    struct Impl;
    explicit Listener(std::shared_ptr<Impl> impl);

  private:
    std::shared_ptr<Impl> impl_;
    std::vector<std::unique_ptr<Listener>> loopback_; // See openWithLoopback().
};

// A path in place of a host names a Unix socket, which only those reach who may enter its directory.
extern const bool kLocalSockets; // this system has them
inline bool isLocalSocket(std::string_view host) {
    return host.starts_with('/');
}

// An attempt to connect. Destroying it gives it up.
class Dial {
  public:
    using Done = std::function<void(Result<std::unique_ptr<Stream>>)>;
    // Resolves, tries every address in turn, and reports once. The port of a Unix socket does not matter.
    // `turn`: with which of them it begins; one that takes connections may serve nobody, or swallow them.
    Dial(Loop& loop, const std::string& host, std::uint16_t port, Duration patience, Done done,
         std::size_t turn = 0);
    ~Dial();

  private:
    struct Impl;
    std::shared_ptr<Impl> impl_;
};

// Asks for the addresses of a name. Destroying it gives it up.
class Lookup {
  public:
    using Done = std::function<void(Result<std::vector<std::string>>)>;
    Lookup(Loop& loop, const std::string& host, Duration patience, Done done);
    // Looks up the name of an IP address instead. The list is empty if the address has no name. The name
    // proves nothing until a forward lookup confirms it.
    struct Reverse {
        std::string address;
    };
    Lookup(Loop& loop, const Reverse& query, Duration timeout, Done done);
    ~Lookup();

  private:
    struct Impl;
    std::shared_ptr<Impl> impl_;
};

// Could a server listen here now? For 127.0.0.1, the port must not be in use on ::1 either.
bool portIsFree(const std::string& host, std::uint16_t port);

// Returns the cause of "No route to host" with this system's advice added, if it has any. macOS reports that
// error when the user has denied the program access to the local network.
Sentence withNoRouteAdvice(const Sentence& cause);

inline constexpr int kTurnHandlers = 512;            // handlers that a turn runs at most before its end
inline constexpr std::size_t kReadBytes = 64 * 1024; // one read takes at most this
// After so much a turn ends: what was made of it still lies in the processor's caches when the end of the
// turn needs it.
inline constexpr std::size_t kTurnBytes = kReadBytes;

} // namespace zk::net
