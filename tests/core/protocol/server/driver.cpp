#include "driver.h"

#include <algorithm>

namespace zk::server::testing {

World::World(int servers, std::function<void(config::ServerConfig&)> adjust)
    : sim::World([&] {
          sim::WorldOptions options = test::withoutDelays(servers, std::move(adjust));
          options.endsAtFault = false;
          return options;
      }()) {
    onEvent([this](const trace::Event& event) { traces_[event.server].event(event); });
    for (const Sid sid : this->servers())
        start(sid);
    settle();
}

World::~World() {
    for (const std::string& fault : faults())
        ADD_FAILURE() << fault;
}

void World::start(Sid sid) {
    const auto booted = boot(sid);
    ASSERT_TRUE(booted) << booted.error().message();
}

void World::crash(Sid sid) {
    sim::World::crash(sid);
    settle(); // its clients learn of it
}

void World::settle() {
    for (const Sid sid : servers())
        turn(sid, [](Node&) {}); // for what a test has told a node by itself
    runFor(Duration(0));
}

void World::pass(Duration time) {
    settle();
    runFor(time);
}

Sid World::awaitLeader() {
    Sid leader = 0;
    runUntil(
        [&] {
            for (const Sid sid : servers())
                if (isUp(sid) && node(sid).state() == trace::ServerState::Leading && node(sid).serving())
                    leader = sid;
            return leader != 0;
        },
        std::chrono::minutes(1));
    settle();
    return leader;
}

bool World::awaitServing(Sid sid) {
    const bool serves = runUntil([&] { return node(sid).serving(); }, std::chrono::minutes(1));
    settle();
    return serves;
}

void World::releaseDisk(Sid sid) {
    server(sid).diskHeld = false;
    workDisk(sid);
    settle();
}

TestClient::TestClient(World& world, Sid server, std::string address) : world_(world) {
    id_ = world.connectClient(server,
                              {[this](std::string_view bytes) { hear(bytes); },
                               [this] {
                                   text = unread_;
                                   open = false;
                               }},
                              std::move(address));
    world.settle();
}

TestClient::~TestClient() {
    world_.closeClient(id_);
}

ClientLink& TestClient::link() const {
    return world_.clientLink(id_);
}

void TestClient::reads(bool does) {
    world_.letClientRead(id_, does);
}

void TestClient::limitSocket(std::size_t capacity) {
    world_.limitSocket(id_, capacity);
    hasSocket_ = true;
}

void TestClient::hear(std::string_view bytes) {
    if (hasSocket_) world_.consumeOutput(id_, bytes.size());
    unread_ += bytes;
    jute::Reader in(unread_);
    while (in.left() >= 4) {
        const auto length = loadBigEndian<std::int32_t>(in.rest().data());
        if (!handshaken_ && length > 1'000'000) break; // a four-letter word's text
        if (in.left() - 4 < static_cast<std::size_t>(length)) break;
        in.i32();
        const std::string_view payload = in.raw(static_cast<std::size_t>(length));
        if (!handshaken_) {
            handshaken_ = true;
            response = *jute::decodeConnectResponse(payload);
            session = response.sessionId;
            password = response.password.value_or("");
            continue;
        }
        jute::Reader frame(payload);
        Frame one;
        one.xid = frame.i32();
        one.zxid = Zxid(frame.i64());
        one.err = static_cast<ErrorCode>(frame.i32());
        one.body = frame.rest();
        frames.push_back(std::move(one));
    }
    unread_.erase(0, in.offset());
}

void TestClient::raw(std::string_view bytes) {
    if (hasSocket_) return world_.sendClient(id_, std::string(bytes));
    world_.feedClient(id_, bytes);
}

bool TestClient::connect(std::int32_t timeoutMs, SessionId ofSession, std::string itsPassword, Zxid lastSeen,
                         std::optional<bool> readOnly) {
    std::string bytes;
    jute::Writer(bytes).bytes(jute::encode(
        jute::ConnectRequest{0, lastSeen, timeoutMs, ofSession, std::move(itsPassword), readOnly}));
    raw(bytes);
    world_.settle();
    return session != 0;
}

std::int32_t TestClient::send(OpCode op, std::string_view body, std::optional<std::int32_t> xid) {
    const std::int32_t number = xid ? *xid : ++xid_;
    std::string payload, bytes;
    jute::Writer out(payload);
    out.i32(number);
    out.i32(static_cast<std::int32_t>(op));
    out.raw(body);
    jute::Writer(bytes).bytes(payload);
    raw(bytes);
    return number;
}

Frame TestClient::call(OpCode op, std::string_view body, std::optional<std::int32_t> xid) {
    const std::int32_t number = send(op, body, xid);
    world_.settle();
    auto frame = take(number);
    if (frame) return *frame;
    ADD_FAILURE() << "no answer to " << jute::name(op);
    return {0, Zxid(), ErrorCode::ConnectionLoss, ""};
}

std::optional<Frame> TestClient::take(std::int32_t xid) {
    const auto place =
        std::find_if(frames.begin(), frames.end(), [&](const Frame& one) { return one.xid == xid; });
    if (place == frames.end()) return std::nullopt;
    Frame frame = std::move(*place);
    frames.erase(place);
    return frame;
}

std::vector<jute::WatcherEvent> TestClient::events() {
    world_.settle();
    std::vector<jute::WatcherEvent> all;
    while (auto frame = take(jute::kXidNotification))
        all.push_back(*jute::decode<jute::WatcherEvent>(frame->body));
    return all;
}

} // namespace zk::server::testing
