#include "sim/application.h"

#include <algorithm>

namespace zk::sim {

using jute::ErrorCode;
using jute::OpCode;
using std::chrono::milliseconds;
using End = ClientConnection::End;

namespace {

constexpr int kPollsPerSecond = 10; // Of an application that does not read its responses at once.

void readResult(jute::Reader& in, Call& call) {
    switch (call.op) {
    case OpCode::Create:
    case OpCode::CreateContainer:
    case OpCode::CreateTtl: call.created = in.ustring(); break;
    case OpCode::GetData: in.buffer(); [[fallthrough]];
    case OpCode::Exists:
    case OpCode::SetData: jute::read(in, call.stat); break;
    case OpCode::GetChildren: jute::read(in, call.children); break;
    case OpCode::Multi: // If a multi fails, all of its results have the type Error.
        if (static_cast<OpCode>(in.i32()) == OpCode::Error) call.error = ErrorCode::RuntimeInconsistency;
        break;
    default: break;
    }
}

} // namespace

Application::Application(World& world, RunHistory& history, ApplicationOptions options, Rng rng)
    : world_(world), history_(history), options_(options), rng_(rng),
      server_(static_cast<Sid>(rng_.below(world.servers().size()))) {}

void Application::after(Duration delay, void (Application::*action)()) {
    world_.scheduler().after(delay, [this, action, attempt = attempt_] {
        if (attempt == attempt_) (this->*action)();
    });
}

// --- Connections ---

void Application::start() {
    const auto onBytes = [this, attempt = attempt_](std::string_view bytes) {
        if (attempt != attempt_) return;
        socket_ += bytes;
        if (options_.readBytesPerSecond == 0 || link_.record == nullptr) readSocket(socket_.size());
    };
    const auto onClosed = [this, attempt = attempt_] {
        if (attempt == attempt_) reconnect(End::Lost);
    };
    server_ = options_.server != 0 ? options_.server : server_ % std::ssize(world_.servers()) + 1;
    link_.id = world_.connectClient(server_, {onBytes, onClosed});
    if (link_.id == 0) return reconnect(End::Lost);
    world_.limitSocket(link_.id, options_.socketBytes);

    const auto timeoutMs = static_cast<std::int32_t>(options_.timeout.count());
    const jute::ConnectRequest request{0, lastZxid_, timeoutMs, session_, password_, false};
    world_.sendClient(link_.id, withLength(jute::encode(request)));
    dialledAt_ = lastSent_ = lastReceived_ = now();

    keepAlive();
    if (options_.readBytesPerSecond != 0 || !options_.readsWhileSending) pollSocket();
}

void Application::stop() {
    endConnection(End::Left);
}

void Application::reconnect(End end) {
    endConnection(end);
    after(milliseconds(20 + rng_.below(200)), &Application::start);
}

void Application::endConnection(End end) {
    if (link_.record != nullptr) {
        link_.record->end = end;
        link_.record->endedAt = now();
    }

    if (end == End::Moved)
        oldLink_ = link_;
    else if (end != End::Silent)
        world_.closeClient(link_.id);

    if (end == End::Expired || end == End::Silent) {
        session_ = 0;
        watches_ = {};
    }

    ++attempt_;
    link_ = {};
    socket_.clear();
    inbox_.clear();
    pending_.clear();
    connectionEnded();
}

// At most a third of the session timeout passes between two packets.
void Application::keepAlive() {
    if (now() - lastReceived_ >= options_.timeout * 2 / 3) return reconnect(End::Lost);

    const Duration interval = options_.timeout / 6;
    if (link_.record != nullptr && now() - lastSent_ > interval) send({.xid = jute::kXidPing}, {});
    after(interval, &Application::keepAlive);
}

// --- Requests ---

void Application::think() {
    const auto meanMs = static_cast<std::uint64_t>(options_.thinkTime.count());
    after(milliseconds(1 + rng_.below(2 * meanMs)), &Application::stepIfIdle);
}

void Application::stepIfIdle() {
    think();
    if (std::ranges::none_of(pending_, [](const auto& entry) { return entry.first->xid > 0; })) step();
}

Call& Application::transmit(const Link& link, Call call, const std::string& body) {
    if (call.xid == 0) call.xid = ++xid_;
    call.sentAt = now();

    const jute::RequestHeader header{call.xid, static_cast<std::int32_t>(call.op)};
    world_.sendClient(link.id, withLength(jute::encode(header) + body));
    return link.record->calls.emplace_back(std::move(call));
}

void Application::send(Call call, const std::string& body, Then then) {
    pending_.emplace_back(&transmit(link_, std::move(call), body), std::move(then));
    lastSent_ = now();
}

void Application::get(OpCode op, const std::string& path, bool watch, Then then) {
    send({.op = op, .path = path, .watch = watch}, jute::encode(jute::ReadRequest{path, watch}),
         std::move(then));
}

void Application::create(const std::string& path, jute::CreateMode mode, Then then) {
    const OpCode op = mode == jute::CreateMode::Container ? OpCode::CreateContainer : OpCode::Create;
    const jute::CreateRequest request{path, "", jute::openAcl(), static_cast<std::int32_t>(mode)};
    send({.op = op, .path = path, .mode = mode}, jute::encode(request), std::move(then));
}

void Application::set(const std::string& path, std::size_t bytes, std::int32_t version, Then then) {
    const jute::SetDataRequest request{path, std::string(bytes, 'x'), version};
    send({.op = OpCode::SetData, .path = path, .version = version}, jute::encode(request), std::move(then));
}

void Application::remove(const std::string& path, Then then) {
    send({.op = OpCode::Delete, .path = path}, jute::encode(jute::DeleteRequest{path, -1}), std::move(then));
}

void Application::writeOnOldConnection(const std::string& path) {
    const Link old = std::exchange(oldLink_, {});
    if (old.record == nullptr) return;

    if (old.record->session == session_)
        transmit(old, {.op = OpCode::SetData, .path = path},
                 jute::encode(jute::SetDataRequest{path, "old", -1}));
    world_.closeClient(old.id);
}

// --- Responses ---

void Application::pollSocket() {
    after(milliseconds(1000 / kPollsPerSecond), &Application::pollSocket);
    const std::size_t rate = options_.readBytesPerSecond;
    readSocket(rate == 0 ? socket_.size() : rate / kPollsPerSecond);
}

void Application::readSocket(std::size_t limit) {
    const std::size_t bytes = std::min(limit, socket_.size());
    if (bytes == 0 || (!options_.readsWhileSending && world_.isSendBlocked(link_.id))) return;

    inbox_.append(socket_, 0, bytes);
    socket_.erase(0, bytes);
    lastReceived_ = now();
    world_.consumeOutput(link_.id, bytes);

    while (const auto payload = takeFrame(inbox_)) {
        if (link_.record == nullptr)
            handshake(*payload);
        else
            response(*payload);
    }
}

void Application::handshake(std::string_view payload) {
    const auto accepted = jute::decodeConnectResponse(payload);
    const server::Node* const node = world_.node(server_);
    if (!accepted || node == nullptr) return reconnect(End::Lost);

    const bool hasExpired = accepted->timeoutMs == 0;
    if (!hasExpired) session_ = accepted->sessionId;
    const trace::ServerState state = node->state();
    link_.record = &history_.sessions[session_].emplace_back(ClientConnection{
        .session = session_,
        .timeout = options_.timeout,
        .server = server_,
        .toLearner = state == trace::ServerState::Following || state == trace::ServerState::Observing,
        .epoch = node->epoch(),
        .dialledAt = dialledAt_,
        .openedAt = now()});
    if (hasExpired) return reconnect(End::Expired);

    password_ = accepted->password.value_or("");
    restoreWatches();
    stepIfIdle();
}

void Application::restoreWatches() {
    if (watches_ == ClientWatches()) return;

    const auto list = [](const std::set<std::string>& paths) {
        return std::vector(paths.begin(), paths.end());
    };
    const jute::SetWatches2Request request{
        lastZxid_, list(watches_.data),     list(watches_.exist), list(watches_.child),
        {},        list(watches_.recursive)};
    send({.op = OpCode::SetWatches2, .xid = jute::kXidSetWatches}, jute::encode(request));
}

void Application::response(std::string_view payload) {
    jute::Reader in(payload);
    jute::ReplyHeader header;
    jute::read(in, header);
    if (header.xid == jute::kXidNotification) {
        jute::WatcherEvent event;
        jute::read(in, event);
        link_.record->events.push_back({static_cast<jute::EventType>(event.type), event.path});
        watches_.trigger(link_.record->events.back());
        return;
    }

    // An unsolicited response is recorded with xid 0, which the checks report as a mismatch.
    if (pending_.empty()) pending_.emplace_back(&link_.record->calls.emplace_back(), Then());
    const auto [call, then] = std::move(pending_.front());
    pending_.pop_front();

    call->answeredAt = now();
    call->events = std::exchange(link_.record->events, {});
    call->reply = header;
    call->error = static_cast<ErrorCode>(header.err);
    if (call->succeeded()) readResult(in, *call);

    lastZxid_ = std::max(lastZxid_, header.zxid);
    watches_.add(*call);
    if (call->error == ErrorCode::SessionExpired) return reconnect(End::Lost);
    if (then) then(*call);
}

} // namespace zk::sim
