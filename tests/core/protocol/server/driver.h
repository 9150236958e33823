// The world of the server's tests: simulated servers without delays, and clients that speak frames.
#pragma once

#include "server/sessions.h"
#include "tests/prompt_world.h"

#include <algorithm>
#include <gtest/gtest.h>

#include <deque>
#include <map>

namespace zk::server::testing {

using jute::ErrorCode;
using jute::OpCode;
using std::chrono::milliseconds;

class Recorder : public trace::Sink {
  public:
    void event(const trace::Event& event) override { events.push_back(event); }
    template <class What>
    std::size_t count() const {
        return static_cast<std::size_t>(std::count_if(
            events.begin(), events.end(), [](const trace::Event& one) { return one.is<What>(); }));
    }
    template <class What>
    bool says(std::string_view text) const {
        return std::any_of(events.begin(), events.end(), [&](const trace::Event& one) {
            return one.is<What>() && sentence(one).english().find(text) != std::string::npos;
        });
    }
    std::vector<trace::Event> events;
};

struct Frame {
    std::int32_t xid = 0;
    Zxid zxid;
    ErrorCode err = ErrorCode::Ok;
    std::string body;
};

class World;

// A client on one connection.
class TestClient {
  public:
    TestClient(World& world, Sid server, std::string address = "127.0.0.1");
    ~TestClient();
    TestClient(const TestClient&) = delete;
    TestClient& operator=(const TestClient&) = delete;

    // The handshake; true where a session is open afterwards.
    bool connect(std::int32_t timeoutMs = 10000, SessionId session = 0,
                 std::string password = std::string(16, '\0'), Zxid lastSeen = {},
                 std::optional<bool> readOnly = false);
    void raw(std::string_view bytes);
    // Sends and does not wait.
    std::int32_t send(OpCode op, std::string_view body = {}, std::optional<std::int32_t> xid = {});
    template <jute::Record Record>
    std::int32_t send(OpCode op, const Record& record) {
        return send(op, jute::encode(record));
    }
    // Sends, lets the world settle, and takes the answer of that request.
    Frame call(OpCode op, std::string_view body = {}, std::optional<std::int32_t> xid = {});
    template <jute::Record Record>
    Frame call(OpCode op, const Record& record) {
        return call(op, jute::encode(record));
    }
    // The frames that have come and have not been taken.
    std::deque<Frame> frames;
    std::optional<Frame> take(std::int32_t xid);
    std::vector<jute::WatcherEvent> events();

    Frame create(const std::string& path, const std::string& data = "", std::int32_t flags = 0,
                 std::vector<jute::Acl> acl = jute::openAcl()) {
        return call(OpCode::Create, jute::CreateRequest{path, data, std::move(acl), flags});
    }
    Frame remove(const std::string& path, std::int32_t version = -1) {
        return call(OpCode::Delete, jute::DeleteRequest{path, version});
    }
    Frame set(const std::string& path, const std::string& data, std::int32_t version = -1) {
        return call(OpCode::SetData, jute::SetDataRequest{path, data, version});
    }
    Frame get(const std::string& path, bool watch = false) {
        return call(OpCode::GetData, jute::ReadRequest{path, watch});
    }
    Frame exists(const std::string& path, bool watch = false) {
        return call(OpCode::Exists, jute::ReadRequest{path, watch});
    }
    Frame children(const std::string& path, bool watch = false) {
        return call(OpCode::GetChildren, jute::ReadRequest{path, watch});
    }
    Frame auth(const std::string& scheme, const std::string& secret) {
        return call(OpCode::Auth, jute::encode(jute::AuthPacket{0, scheme, secret}), jute::kXidAuth);
    }

    // Hears what the server has written by now, without a turn of it.
    void read() { hear(std::exchange(link().out, {})); }
    // Whether it takes what the server writes.
    void reads(bool does);
    // Sends all further bytes through a socket that holds `capacity` bytes. Call it before connect().
    void limitSocket(std::size_t capacity);
    ClientLink& link() const;

    SessionId session = 0; // what the server said; 0: none
    std::string password;
    jute::ConnectResponse response;
    std::string text; // what came before the connection was closed, and was no frame: a four-letter answer
    bool open = true;

  private:
    void hear(std::string_view bytes);

    World& world_;
    sim::ClientId id_ = 0;
    std::string unread_;
    bool handshaken_ = false, hasSocket_ = false;
    std::int32_t xid_ = 0;
};

// Servers without delays. Nothing happens but in settle(), pass() and the waits.
class World : public sim::World {
  public:
    // `servers` 0: one that stands alone, with the id 1.
    explicit World(int servers = 0, std::function<void(config::ServerConfig&)> adjust = {});
    ~World() override; // no server may have broken a promise

    Machine& server(Sid sid = 1) { return machine(sid); }
    Node& node(Sid sid = 1) { return *machine(sid).node; }
    Recorder& trace(Sid sid = 1) { return traces_[sid]; }
    // Starts it on what its disk holds.
    void start(Sid sid);
    // Kills it: what was not synced is lost.
    void crash(Sid sid);
    // Delivers and performs everything that is due now.
    void settle();
    void pass(Duration time);
    // Lets time pass until a leader serves; 0 after a minute without one.
    Sid awaitLeader();
    bool awaitServing(Sid sid);
    // Performs what a held disk has been given, and goes on.
    void releaseDisk(Sid sid);
    Instant now() { return scheduler().now(); }

  private:
    std::map<Sid, Recorder> traces_;
};

} // namespace zk::server::testing
