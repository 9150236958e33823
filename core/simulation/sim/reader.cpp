#include "sim/reader.h"

namespace zk::sim {

using jute::ErrorCode;
using jute::OpCode;

namespace {

using std::chrono::milliseconds;

constexpr milliseconds kTimeout{4000}, kPatience{2000}; // of the session, and for an answer
constexpr milliseconds kPause{100};                     // between an answer and the next request

} // namespace

SimReader::SimReader(World& world, int number, Rng rng)
    : world_(world), rng_(rng), path_("/reader" + std::to_string(number) + "-") {}

void SimReader::stop() {
    stopped_ = true;
    ++step_;
    if (connection_ != 0) world_.closeClient(connection_);
    connection_ = 0;
}

void SimReader::send(const std::string& payload) {
    std::string bytes;
    jute::Writer(bytes).bytes(payload);
    world_.sendClient(connection_, std::move(bytes));
    world_.scheduler().after(kPatience, [this, step = ++step_] {
        if (step_ != step || connection_ == 0) return;
        world_.closeClient(connection_);
        disconnected();
    });
}

void SimReader::connect() {
    if (stopped_) return;
    const auto sids = world_.servers();
    server_ = sids[rng_.below(sids.size())];
    inbox_.clear();
    open_ = false;
    asked_.reset();
    connection_ = world_.connectClient(
        server_, {[this](std::string_view bytes) { received(bytes); }, [this] { disconnected(); }});
    if (connection_ == 0) return disconnected();
    jute::ConnectRequest request;
    request.timeoutMs = static_cast<std::int32_t>(kTimeout.count());
    request.password = std::string(jute::kPasswordSize, '\0');
    request.readOnly = true;
    send(jute::encode(request));
}

void SimReader::disconnected() {
    connection_ = 0;
    world_.scheduler().after(milliseconds(50 + rng_.below(200)), [this, step = ++step_] {
        if (step_ == step) connect();
    });
}

void SimReader::received(std::string_view bytes) {
    inbox_ += bytes;
    while (connection_ != 0) {
        const auto whole = takeFrame(inbox_);
        if (!whole) return;
        if (open_)
            answered(*whole);
        else
            handshake(*whole);
    }
}

void SimReader::handshake(std::string_view whole) {
    const auto response = jute::decodeConnectResponse(whole);
    if (!response) complaints_.push_back("a read-only client received an invalid handshake response");
    if (!response || response->timeoutMs == 0 ||
        !response->readOnly.value_or(false)) { // a server that writes: not ours
        world_.closeClient(connection_);
        return disconnected();
    }
    open_ = true;
    ask();
}

void SimReader::ask() {
    world_.scheduler().after(kPause, [this, step = ++step_] {
        if (stopped_ || step_ != step || connection_ == 0) return;
        asked_ = rng_.chance(0.7) ? OpCode::Create : OpCode::GetChildren;
        const std::string body =
            *asked_ == OpCode::Create
                ? jute::encode(jute::CreateRequest{path_, "x", jute::openAcl(),
                                                   static_cast<int>(jute::CreateMode::PersistentSequential)})
                : jute::encode(jute::ReadRequest{"/", false});
        send(jute::encode(jute::RequestHeader{++xid_, static_cast<std::int32_t>(*asked_)}) + body);
    });
}

void SimReader::answered(std::string_view whole) {
    jute::Reader in(whole);
    jute::ReplyHeader header;
    read(in, header);
    const auto err = static_cast<ErrorCode>(header.err);
    const auto asked = std::exchange(asked_, {});
    if (!in.ok() || !asked || header.xid != xid_) {
        complaints_.push_back("response " + jute::describe(header) +
                              " was sent to a read-only client that expected xid " + std::to_string(xid_));
    } else if (*asked == OpCode::GetChildren) {
        if (err != ErrorCode::Ok)
            complaints_.push_back("a read by a read-only client failed: " + std::string(name(err)));
    } else if (err == ErrorCode::NotReadOnly) {
        ++refused_;
    } else {
        complaints_.push_back("server " + std::to_string(server_) +
                              " is read-only, but responded to a write with " + std::string(name(err)));
    }
    ask();
}

std::vector<std::string> SimReader::violations(const World& world) const {
    std::vector<std::string> found = complaints_;
    for (const Sid sid : world.servers()) {
        if (!world.node(sid)) continue;
        for (const std::string_view name : world.node(sid)->tree().find("/")->children())
            if (("/" + std::string(name)).starts_with(path_))
                found.push_back("/" + std::string(name) + " exists on server " + std::to_string(sid) +
                                ", although the create request was only sent to read-only servers");
    }
    return found;
}

} // namespace zk::sim
