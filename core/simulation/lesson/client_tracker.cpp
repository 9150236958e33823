#include "lesson/client_tracker.h"

#include "shell/print.h"
#include "tree/path.h"

#include <algorithm>

namespace zk::lesson {

namespace {

SceneClient::State sceneStateOf(const client::Status& status) {
    using State = SceneClient::State;
    switch (status.state) {
    case client::SessionState::Connecting:
        return status.session == 0 ? State::Connecting : State::Disconnected;
    case client::SessionState::Connected: return State::Connected;
    case client::SessionState::Expired: return State::Expired;
    case client::SessionState::AuthFailed:
    case client::SessionState::Closed: break;
    }
    return State::Closed;
}

} // namespace

std::optional<SceneWatch> watchSetBy(const Action::ByClient& action, const shell::Outcome& outcome) {
    using Kind = SceneWatch::Kind;
    using shell::Verb;
    const shell::Command& command = action.command;
    const Verb verb = command.spec->verb;
    if (verb != Verb::AddWatch && (!command.has("w") || command.has("R"))) return std::nullopt;

    const std::string path = verb == Verb::Config ? "/zookeeper/config" : command.arguments.at(0);
    if (outcome.status != kStatusOk) {
        const Error noNode{client::toErrorCode(jute::ErrorCode::NoNode), {}};
        if (verb != Verb::Stat || outcome.err != shell::errorText(noNode, path)) return std::nullopt;
        return SceneWatch{action.client, path, Kind::Exists};
    }

    if (verb == Verb::AddWatch)
        return SceneWatch{action.client, path,
                          command.text("m") == "PERSISTENT" ? Kind::Persistent : Kind::Recursive};
    return SceneWatch{action.client, path, verb == Verb::Ls ? Kind::Children : Kind::Data};
}

ClientTracker::Open* ClientTracker::find(Connection id) {
    const auto found = open_.find(id);
    return found == open_.end() ? nullptr : &found->second;
}

void ClientTracker::removeWatches(Open& open, Instant now) {
    for (const ActiveWatch& each : std::exchange(open.watches, {}))
        changes_.push_back({now, open.client, ClientChange::Watch{each.watch, false}});
}

ClientTracker::Connection ClientTracker::connect(const std::string& client, Instant now) {
    open_.emplace(nextConnection_, Open{client});
    changes_.push_back({now, client, ClientChange::Session{}});
    return nextConnection_++;
}

void ClientTracker::setStatus(Connection id, const client::Status& status, Sid server, Instant now) {
    using State = SceneClient::State;
    Open* const open = find(id);
    if (open == nullptr) return;
    ClientChange::Session& session = open->session;
    const State state = sceneStateOf(status);
    if (state != State::Connected) server = session.server;
    // Failed attempts to reconnect are not recorded, because their number depends only on the time.
    if (state == session.state && server == session.server) return;
    session = {state, server, status.session != 0 ? status.session : session.id};
    if (session.id != 0) owners_[session.id] = open->client;
    if (state == State::Connected) open->connected = now;
    if (state == State::Expired || state == State::Closed) removeWatches(*open, now);
    changes_.push_back({now, open->client, session});
}

std::size_t ClientTracker::command(const std::string& client, const std::string& line, Instant now) {
    changes_.push_back({now, client, ClientChange::Command{line}});
    return ++commands_[client];
}

void ClientTracker::respond(Connection id, std::size_t number, const shell::Outcome& outcome,
                            const std::optional<SceneWatch>& added, Instant now) {
    Open* const open = find(id);
    if (open == nullptr) return;
    std::string text = outcome.out + outcome.err;
    while (text.ends_with('\n'))
        text.pop_back();
    if (number == commands_[open->client])
        changes_.push_back(
            {now, open->client, ClientChange::Response{std::move(text), outcome.status != kStatusOk}});
    if (!added || std::ranges::find(open->watches, *added, &ActiveWatch::watch) != open->watches.end())
        return;
    open->watches.push_back({*added, now});
    changes_.push_back({now, open->client, ClientChange::Watch{*added, true}});
}

void ClientTracker::notify(Connection id, const SceneWatch& watch, const client::WatchEvent& event,
                           Instant now) {
    using jute::EventType;
    Open* const open = find(id);
    if (open == nullptr) return;
    const auto active = std::ranges::find(open->watches, watch, &ActiveWatch::watch);
    if (active == open->watches.end()) return; // The client had set the same watch twice.

    // The client library reports the removal of a watch as an event, but no server sends one.
    const bool removed = event.type == EventType::DataWatchRemoved ||
                         event.type == EventType::ChildWatchRemoved ||
                         event.type == EventType::PersistentWatchRemoved;
    // A server sends a notification when it commits the change, or when the client reconnects after it.
    const Instant cause = std::max({lastCommit_[open->session.server], open->connected, active->since});
    const Instant sent = removed ? now : std::min(cause, now - Duration(1));

    const bool isOneTime =
        watch.kind != SceneWatch::Kind::Persistent && watch.kind != SceneWatch::Kind::Recursive;
    if (removed || isOneTime) {
        open->watches.erase(active);
        changes_.push_back({sent, open->client, ClientChange::Watch{watch, false}});
    }

    const std::string name(jute::name(event.type));
    const Notification& latest = open->latest;
    // One notification can trigger several watches of a client.
    if (removed || (latest.received == now && latest.path == event.path && latest.event == name)) return;
    open->latest = {open->client, event.path, name, sent, now};
    changes_.push_back({sent, open->client, open->latest});
}

ClientChange::Session ClientTracker::quit(const std::string& client, const std::string& line, Instant now) {
    command(client, line, now);
    changes_.push_back({now, client, ClientChange::Response{}});
    ClientChange::Session session;
    const auto found =
        std::ranges::find_if(open_, [&](const auto& each) { return each.second.client == client; });
    if (found != open_.end()) {
        session = found->second.session;
        removeWatches(found->second, now);
        open_.erase(found);
    }
    return session;
}

void ClientTracker::closed(const std::string& client, ClientChange::Session session, Instant asked) {
    session.state = SceneClient::State::Closed;
    // The commit that deleted the client's ephemeral znodes is the latest one.
    changes_.push_back({std::max(newestCommit_, asked), client, session});
}

void ClientTracker::setPaused(const std::string& client, bool paused, Instant now) {
    changes_.push_back({now, client, ClientChange::Pause{paused}});
}

void ClientTracker::receiveEvent(const trace::Event& event) {
    const auto* const committed = event.as<trace::Committed>();
    if (committed == nullptr) return;
    lastCommit_[event.server] = event.at;
    if (committed->zxid <= newestZxid_) return;
    newestZxid_ = committed->zxid;
    newestCommit_ = event.at;
}

std::pair<Znodes, Instant> ClientTracker::sample(const std::vector<ensemble::Scriptable::Znode>& znodes,
                                                 Instant now) {
    Znodes all;
    for (const ensemble::Scriptable::Znode& znode : znodes) {
        const std::string owner = owners_.contains(znode.owner) ? owners_.at(znode.owner) : "";
        all.push_back({znode.path, znode.value, true, znode.owner != 0, owner, {}, znode.version});
    }
    std::ranges::sort(all, tree::inTreeOrder, &Znode::path);
    for (const auto& [id, open] : open_)
        for (const ActiveWatch& each : open.watches)
            addWatcher(all, each.watch.path, open.client);
    // The time of the commit puts a change before the notifications that it causes.
    const Instant previous = std::exchange(lastSample_, now);
    return {std::move(all), newestCommit_ > previous ? newestCommit_ : now};
}

} // namespace zk::lesson
