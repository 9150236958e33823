// The base class of simulated applications. It behaves like Apache's Java client: it sends pings, gives up a
// connection after two thirds of the session timeout, tries the servers in turn, and restores its watches. It
// opens a new session if the old one expires, and records everything in a RunHistory.
//
// It does not use Vivarium's client library, whose retries would hide what a server did. The thread that owns
// the World owns the application, and the World must not run after the application is destroyed.
#pragma once

#include "sim/run_history.h"

namespace zk::sim {

struct ApplicationOptions {
    Sid server = 0; // The only server to connect to, or 0 for all of them.
    std::chrono::milliseconds timeout{4000};
    std::chrono::milliseconds thinkTime{400}; // The mean time between two steps.
    std::size_t socketBytes = 1 << 20;
    std::size_t readBytesPerSecond = 0; // 0 means unlimited.
    bool readsWhileSending = true;      // kazoo does not.
};

class Application {
  public:
    Application(World& world, RunHistory& history, ApplicationOptions options, Rng rng);
    virtual ~Application() = default;

    // Connects, and keeps reconnecting until stop() is called.
    void start();
    // Closes the connection, and leaves the session to expire.
    void stop();

  protected:
    // Receives the response. It is not called if the connection is lost first.
    using Then = std::function<void(const Call&)>;

    // Sends the next requests. It is called after each handshake, and then at random intervals if no
    // request is in flight.
    virtual void step() = 0;
    virtual void connectionEnded() {}

    void send(Call call, const std::string& body, Then then = {});
    void get(jute::OpCode op, const std::string& path, bool watch = false, Then then = {});
    void create(const std::string& path, jute::CreateMode mode, Then then = {});
    void set(const std::string& path, std::size_t bytes = 1, std::int32_t version = -1, Then then = {});
    void remove(const std::string& path, Then then = {});

    // Ends the connection and reconnects. After Expired or Silent, the application opens a new session. After
    // Silent or Moved, the socket stays open.
    void reconnect(ClientConnection::End end);
    // Sends a write on the connection that was last ended with Moved, and closes it. It does nothing if there
    // is none.
    void writeOnOldConnection(const std::string& path);

    SessionId session() const { return session_; }
    const ClientWatches& watches() const { return watches_; }
    Instant now() const { return world_.scheduler().now(); }
    RunHistory& history() { return history_; }
    Rng& rng() { return rng_; }

  private:
    struct Link {
        ClientId id = 0;
        ClientConnection* record = nullptr; // It is null until the handshake response arrives.
    };

    void after(Duration delay, void (Application::*action)());
    void endConnection(ClientConnection::End end);
    void keepAlive();
    void think();
    void stepIfIdle();
    Call& transmit(const Link& link, Call call, const std::string& body);

    void pollSocket();
    void readSocket(std::size_t limit);
    void handshake(std::string_view payload);
    void restoreWatches();
    void response(std::string_view payload);

    World& world_;
    RunHistory& history_;
    const ApplicationOptions options_;
    Rng rng_;

    Sid server_;
    Link link_, oldLink_;
    std::uint64_t attempt_ = 0; // Incrementing it cancels the timers and callbacks of a connection.
    Instant dialledAt_{}, lastSent_{}, lastReceived_{};
    std::string socket_, inbox_; // The received bytes before and after the application has read them.
    std::deque<std::pair<Call*, Then>> pending_;

    SessionId session_ = 0;
    std::string password_ = std::string(jute::kPasswordSize, '\0');
    std::int32_t xid_ = 0;
    Zxid lastZxid_;
    ClientWatches watches_;
};

} // namespace zk::sim
