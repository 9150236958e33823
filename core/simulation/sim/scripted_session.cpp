#include "sim/scripted_session.h"

#include <algorithm>
#include <string_view>
#include <utility>

namespace zk::sim {

ScriptedSession::ScriptedSession(RewindableWorld& world, client::Options options,
                                 std::function<void(const client::Status&)> onStatus)
    : world_(world) {
    record([this, options = std::move(options), onStatus = std::move(onStatus)] {
        isPinned_ = options.connect.servers.size() == 1;
        session_ = std::make_unique<SimSession>(static_cast<ClientSide&>(*this), options, onStatus);
    });
}

ScriptedSession::~ScriptedSession() {
    session_.reset(); // It closes its connection through this object.
}

void ScriptedSession::use(std::function<void(client::Client&)> work) {
    receive([this, work = std::move(work)] { session_->use(work); });
}

void ScriptedSession::setPaused(bool paused) {
    if (!session_ || paused == pausedAt_.has_value()) return;
    if (paused) return record([this] { pausedAt_ = now_; });

    record([this] {
        clockLag_ += now_ - std::exchange(pausedAt_, std::nullopt).value();
        for (const auto& input : std::exchange(held_, {}))
            input();
    });
}

void ScriptedSession::unpin() {
    if (!session_ || !isPinned_) return;

    std::vector<client::Address> servers;
    for (const ensemble::ServerView& server : world_.servers())
        servers.push_back(addressOf(server.sid));
    receive([this, servers] {
        if (std::exchange(isPinned_, false)) session_->setServers(servers);
    });
}

void ScriptedSession::restore(History history) {
    replaying_ = true;
    session_.reset();
    timers_ = {};
    clockLag_ = {};
    pausedAt_.reset();
    held_.clear();
    ends_.clear();

    history_ = std::move(history);
    std::erase_if(history_.inputs, [this](const Input& input) { return input.at > world_.now(); });
    for (const Input& input : history_.inputs)
        run(input);
    history_.connections.resize(ends_.size());
    replaying_ = false;

    wakeUp_ = kNever; // The rewind has discarded the earlier request.
    scheduleWakeUp();
}

// --- Inputs ---

void ScriptedSession::record(std::function<void()> apply) {
    const Input input{world_.now(), std::move(apply)};
    history_.inputs.push_back(input);
    run(input);
    scheduleWakeUp();
}

// Records an input that a paused client does not process.
void ScriptedSession::receive(std::function<void()> input) {
    if (!session_) return;
    record([this, input = std::move(input)] {
        if (pausedAt_)
            held_.push_back(input);
        else
            input();
    });
}

void ScriptedSession::run(const Input& input) {
    now_ = input.at;
    runTimers();
    input.apply();
    runTimers();
}

void ScriptedSession::runTimers() {
    while (!pausedAt_ && timers_.step(now_ - clockLag_)) {
    }
}

void ScriptedSession::scheduleWakeUp() {
    if (pausedAt_ || timers_.next() == kNever) return;
    const Instant due = std::max(timers_.next() + clockLag_, world_.now());
    if (due >= wakeUp_) return;

    wakeUp_ = due;
    world_.scheduler().at(due, [this, due] {
        if (wakeUp_ != due) return;
        wakeUp_ = kNever;
        record([] {});
    });
}

// --- ClientSide ---

ClientId ScriptedSession::connectClient(Sid sid, ClientEnd end) {
    const std::size_t attempt = ends_.size();
    ends_.push_back(std::move(end));
    if (replaying_) return history_.connections.at(attempt);

    // Each input copies its end, because the client may connect again and so move the list.
    const auto onBytes = [this, attempt](std::string_view bytes) {
        receive([this, attempt, copy = std::string(bytes)] { ClientEnd(ends_.at(attempt)).onBytes(copy); });
    };
    const auto onClosed = [this, attempt] {
        receive([this, attempt] { ClientEnd(ends_.at(attempt)).onClosed(); });
    };
    return history_.connections.emplace_back(world_.connectPermanently(sid, {onBytes, onClosed}));
}

void ScriptedSession::sendClient(ClientId client, std::string bytes) {
    if (!replaying_) world_.sendClient(client, std::move(bytes));
}

void ScriptedSession::closeClient(ClientId client) {
    if (!replaying_) world_.closeClient(client);
}

} // namespace zk::sim
