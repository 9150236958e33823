#include "sim/workload.h"

#include <algorithm>
#include <charconv>

namespace zk::sim {

using jute::CreateMode;
using jute::ErrorCode;
using jute::OpCode;
using std::chrono::milliseconds;

namespace {

constexpr Duration kThinkTime = milliseconds(60);             // between the last answer and the next requests
constexpr Duration kAnswerWait = SimClient::kSession * 2 / 3; // with a server that says nothing
constexpr std::size_t kEphemerals = 6;                        // that a client keeps an eye on
constexpr Duration kHeavyThinkTime = milliseconds(400);
constexpr Duration kReadTimePerByte = std::chrono::microseconds(5); // Of a heavy client.
constexpr std::uint64_t kLongestPipeline = 40;

bool isWrite(OpCode op) {
    return op != OpCode::GetData && op != OpCode::Exists && op != OpCode::Sync;
}

} // namespace

std::int64_t numberIn(std::string_view data) {
    std::int64_t number = -1;
    const auto dash = data.find('-');
    if (dash != std::string_view::npos)
        std::from_chars(data.data() + dash + 1, data.data() + data.size(), number);
    return number;
}

SimClient::SimClient(World& world, ClientObserver& witness, int number, int clients, Rng rng, bool heavy)
    : world_(world), witness_(witness), number_(number), clients_(clients), rng_(rng),
      path_(registerOf(number)), heavy_(heavy) {}

std::string SimClient::valueOf(std::int64_t number) {
    std::string value = "value-" + std::to_string(number);
    if (heavy_) value.resize(kLargestValue - rng_.below(kLargestValue / 8), ' ');
    return value;
}

void SimClient::startLastPipeline() {
    stopped_ = false;
    last_ = true;
    forgetSession();
    connect();
    ping();
}

void SimClient::stop() {
    stopped_ = true;
    ++step_;
    if (connection_ != 0) world_.closeClient(connection_);
    connection_ = 0;
}

void SimClient::next(Duration delay, void (SimClient::*what)()) {
    world_.scheduler().after(delay, [this, what, step = ++step_] {
        if (!stopped_ && step_ == step) (this->*what)();
    });
}

// --- Connections and sessions ---

void SimClient::connect() {
    inbox_.clear();
    outbox_.clear();
    asked_.clear();
    greeted_ = false;
    const auto sids = world_.servers();
    connection_ = world_.connectClient(
        sids[rng_.below(sids.size())],
        {[this](std::string_view bytes) { received(bytes); }, [this] { disconnected(); }});
    if (connection_ == 0) return disconnected();
    jute::ConnectRequest request;
    request.lastZxidSeen = lastZxid_;
    request.timeoutMs = static_cast<std::int32_t>(kSession.count());
    request.sessionId = session_;
    request.password = password_;
    request.readOnly = false;
    world_.sendClient(connection_, withLength(jute::encode(request)));
    next(kAnswerWait, &SimClient::leave);
}

void SimClient::disconnected() {
    if (last_ && greeted_ && !done_) disconnectedInLast_ = true;
    connection_ = 0;
    const bool late = session_ != 0 && rng_.chance(0.05);
    next(late ? kSession * (80 + rng_.below(50)) / 100 : Duration(milliseconds(20 + rng_.below(60))),
         &SimClient::connect);
}

void SimClient::leave() {
    world_.closeClient(connection_);
    disconnected();
}

// Keeps the session alive while the responses to the last pipeline are delayed.
void SimClient::ping() {
    if (stopped_) return;
    const jute::RequestHeader header{jute::kXidPing, static_cast<std::int32_t>(OpCode::Ping)};
    if (greeted_ && connection_ != 0) world_.sendClient(connection_, withLength(jute::encode(header)));
    world_.scheduler().after(kSession / 8, [this] { ping(); });
}

void SimClient::awaitResponse() {
    if (last_)
        ++step_;
    else
        next(kAnswerWait, &SimClient::leave);
}

// Stops reading for as long as a slow network would need for these bytes.
void SimClient::readSlowly(std::size_t bytes) {
    world_.letClientRead(connection_, false);
    world_.scheduler().after(kReadTimePerByte * static_cast<std::int64_t>(bytes),
                             [this, connection = connection_] { world_.letClientRead(connection, true); });
}

void SimClient::forgetSession() {
    session_ = 0;
    password_.assign(jute::kPasswordSize, '\0');
    watched_.clear();
}

void SimClient::received(std::string_view bytes) {
    inbox_ += bytes;
    if (heavy_) readSlowly(bytes.size());
    while (connection_ != 0) {
        const auto payload = takeFrame(inbox_);
        if (!payload) return;
        if (greeted_)
            answered(*payload);
        else
            handshake(*payload);
    }
}

void SimClient::handshake(std::string_view payload) {
    const auto response = jute::decodeConnectResponse(payload);
    if (!response) return witness_.puzzled(number_, "an invalid handshake response");
    if (response->timeoutMs == 0) { // the session is gone
        forgetSession();
        return leave();
    }
    greeted_ = true;
    session_ = response->sessionId;
    password_ = response->password.value_or(std::string());
    witness_.connected(number_, session_);
    if (!watched_.empty()) {
        const jute::SetWatchesRequest watches{lastZxid_, {watched_.begin(), watched_.end()}, {}, {}};
        const jute::RequestHeader header{jute::kXidSetWatches, static_cast<std::int32_t>(OpCode::SetWatches)};
        outbox_ = withLength(jute::encode(header) + jute::encode(watches));
    }
    ask();
}

// --- Requests ---

void SimClient::ask() {
    if (!made_) {
        put(OpCode::Create, path_, jute::encode(jute::CreateRequest{path_, valueOf(-1), jute::openAcl(), 0}));
    } else if (heavy_) {
        askPipeline();
    } else {
        for (std::uint64_t count = 1 + rng_.below(3); count > 0; --count) {
            askSomething();
            if (asked_.back().op == OpCode::CloseSession) break;
        }
    }
    world_.sendClient(connection_, std::exchange(outbox_, {}));
    awaitResponse();
}

// Mixes writes and reads of the client's own register in a random proportion, with one request of any kind.
void SimClient::askPipeline() {
    const double writeShare = 0.1 * static_cast<double>(rng_.below(8));
    const std::uint64_t count = 1 + rng_.below(kLongestPipeline), other = rng_.below(count);
    for (std::uint64_t index = 0; index < count; ++index) {
        if (index == other) {
            askSomething();
            if (asked_.back().op == OpCode::CloseSession) return;
        } else if (rng_.chance(writeShare)) {
            ++sent_;
            put(OpCode::SetData, path_, jute::encode(jute::SetDataRequest{path_, valueOf(sent_), -1}));
        } else {
            const bool watch = rng_.chance(0.2);
            put(OpCode::GetData, path_, jute::encode(jute::ReadRequest{path_, watch}), watch);
        }
    }
}

void SimClient::put(OpCode op, const std::string& path, const std::string& body, bool watch) {
    const bool own = path == path_ || path.starts_with(path_ + "/"); // /client1 has nothing of /client10
    asked_.push_back({++xid_, op, path, sent_, watch, own});
    const jute::RequestHeader header{xid_, static_cast<std::int32_t>(op)};
    outbox_ += withLength(jute::encode(header) + body);
}

void SimClient::create(const std::string& name, CreateMode mode) {
    put(OpCode::Create, path_ + name,
        jute::encode(
            jute::CreateRequest{path_ + name, "x", jute::openAcl(), static_cast<std::int32_t>(mode)}));
    asked_.back().ephemeral = jute::isEphemeral(mode);
}

void SimClient::askSomething() {
    switch (rng_.below(12)) {
    case 0:
    case 1:
    case 2:
    case 3:
        ++sent_;
        return put(OpCode::SetData, path_, jute::encode(jute::SetDataRequest{path_, valueOf(sent_), -1}));
    case 4:
    case 5:
    case 6: {
        const std::string path =
            registerOf(static_cast<int>(rng_.below(static_cast<std::uint64_t>(clients_))));
        const bool watch = !watched_.contains(path) && rng_.chance(0.5);
        return put(OpCode::GetData, path, jute::encode(jute::ReadRequest{path, watch}), watch);
    }
    case 7: return create("/n-", CreateMode::PersistentSequential);
    case 8:
    case 9: return askForEphemeral();
    case 10: return askOther();
    default:
        if (rng_.chance(0.1) && !last_) return put(OpCode::CloseSession, "", "");
        return put(OpCode::Sync, path_, jute::encode(jute::PathRecord{path_}));
    }
}

// Makes one, or looks whether one is there.
void SimClient::askForEphemeral() {
    if (ephemerals_.empty() || rng_.chance(0.3))
        return create("/e" + std::to_string(++ephemeral_), CreateMode::Ephemeral);
    const std::string& path = ephemerals_[rng_.below(ephemerals_.size())];
    put(OpCode::Exists, path, jute::encode(jute::ReadRequest{path, false}));
}

// Writes that leave nothing to be remembered.
void SimClient::askOther() {
    const auto part = [this](const char* name) {
        return jute::encode(jute::CreateRequest{path_ + name, "x", jute::openAcl(), 0});
    };
    switch (rng_.below(3)) {
    case 0: // which the leader deletes again
        return put(OpCode::CreateTtl, path_ + "/t-",
                   jute::encode(jute::CreateTtlRequest{path_ + "/t-", "x", jute::openAcl(),
                                                       static_cast<std::int32_t>(CreateMode::TtlSequential),
                                                       static_cast<std::int64_t>(1 + rng_.below(500))}));
    case 1: return put(OpCode::SetAcl, path_, jute::encode(jute::SetAclRequest{path_, jute::openAcl(), -1}));
    default: {
        const std::int32_t version =
            rng_.chance(0.5) ? -1 : INT32_MAX; // nobody has that one: all of it fails
        put(OpCode::Multi, path_,
            jute::encodeMulti({{OpCode::Create, part("/m")},
                               {OpCode::Create, part("/m/n")},
                               {OpCode::Delete, jute::encode(jute::DeleteRequest{path_ + "/m/n", -1})},
                               {OpCode::Delete, jute::encode(jute::DeleteRequest{path_ + "/m", -1})},
                               {OpCode::Check, jute::encode(jute::CheckVersionRequest{path_, version})}}));
    }
    }
}

// --- Answers ---

void SimClient::answered(std::string_view payload) {
    jute::Reader in(payload);
    jute::ReplyHeader header;
    read(in, header);
    if (header.xid == jute::kXidSetWatches || (last_ && header.xid == jute::kXidPing)) return;
    if (header.xid == jute::kXidNotification) {
        jute::WatcherEvent event;
        read(in, event);
        watched_.erase(event.path);
        return witness_.notified(number_, event.path);
    }
    if (!in.ok() || asked_.empty())
        return witness_.puzzled(number_, "an unexpected response: " + jute::describe(header));
    const Request request = std::move(asked_.front());
    asked_.pop_front();
    Response answer{header.xid, header.zxid, static_cast<ErrorCode>(header.err), {}, -1, {}};
    if (answer.error == ErrorCode::Ok && request.op == OpCode::Create) answer.path = in.ustring();
    if (answer.error == ErrorCode::Ok && request.op == OpCode::GetData) {
        jute::GetDataResponse data;
        read(in, data);
        answer.value = numberIn(data.data.value_or(std::string()));
        answer.changed = data.stat.mzxid;
    }
    lastZxid_ = std::max(lastZxid_, header.zxid);
    witness_.answered(number_, request, answer);
    if (answer.error == ErrorCode::SessionExpired) return leave(); // the next handshake says so, too
    remember(request, answer);
    if (connection_ == 0) return;
    if (!asked_.empty()) {
        if (heavy_) awaitResponse();
    } else if (last_ && made_) {
        done_ = true;
    } else {
        next(heavy_ ? kHeavyThinkTime : kThinkTime, &SimClient::ask);
    }
}

void SimClient::remember(const Request& request, const Response& answer) {
    if (request.path == path_ && request.op == OpCode::Create)
        made_ = answer.error == ErrorCode::Ok || answer.error == ErrorCode::NodeExists;
    if (answer.error != ErrorCode::Ok) return;
    if (isWrite(request.op)) ++writes_;
    if (request.watch) watched_.insert(request.path);
    if (request.ephemeral) {
        ephemerals_.push_back(answer.path);
        if (ephemerals_.size() > kEphemerals) ephemerals_.erase(ephemerals_.begin());
    }
    if (request.op == OpCode::CloseSession) {
        forgetSession();
        leave();
    }
}

} // namespace zk::sim
