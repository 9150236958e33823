#include "lesson/clients.h"

#include "lesson/player.h"
#include "tree/path.h"

#include <algorithm>
#include <iterator>
#include <map>

namespace zk::lesson {

namespace {

// Applies the changes of a lesson in order. It refers to them instead of copying them, so they must outlive
// it.
class SceneReplay {
  public:
    void beginStep() {
        deleted_.clear();
        notifications_.clear();
        for (auto& [name, state] : clients_)
            if (state.response != nullptr) state.command = state.response = nullptr;
    }

    void apply(const ZnodeChange& change) {
        for (const std::string& path : change.removed)
            remove(path);
        for (const Znode& znode : change.written) {
            // A path that is listed only for its watchers is added again by scene().
            if (!znode.exists || znode.path == "/" || tree::isReserved(znode.path)) {
                remove(znode.path);
                continue;
            }
            znodes_[znode.path] = &znode;
            deleted_.erase(znode.path);
        }
    }

    void apply(const ClientChange& change) {
        ClientState& state = clients_[change.client];
        if (const auto* const session = std::get_if<ClientChange::Session>(&change.what)) {
            state.session = *session;
        } else if (const auto* const command = std::get_if<ClientChange::Command>(&change.what)) {
            state.command = &command->line;
            state.response = nullptr;
        } else if (const auto* const response = std::get_if<ClientChange::Response>(&change.what)) {
            state.response = &response->text;
            state.failed = response->failed;
        } else if (const auto* const pause = std::get_if<ClientChange::Pause>(&change.what)) {
            state.paused = pause->paused;
        } else if (const auto* const changed = std::get_if<ClientChange::Watch>(&change.what)) {
            if (changed->added)
                state.watches.push_back(&changed->watch);
            else
                std::erase_if(state.watches, [&](const SceneWatch* each) { return *each == changed->watch; });
        } else {
            notifications_.push_back(&std::get<Notification>(change.what));
        }
    }

    void endStep(const Step& step) {
        if (step.holders) holders_ = *step.holders;
        for (const auto& [name, text] : step.labels)
            if (const auto found = clients_.find(name); found != clients_.end()) found->second.label = &text;
    }

    ClientScene scene() const {
        ClientScene made;
        made.znodes = copyOf(znodes_);
        made.deleted = copyOf(deleted_);

        for (const auto& [name, state] : clients_) {
            SceneClient& client = made.clients.emplace_back();
            client.name = name;
            client.state = state.session.state;
            client.server = state.session.server;
            client.session = state.session.id;
            client.holdsLock = std::ranges::count(holders_, name) > 0;

            if (state.label != nullptr) client.label = *state.label;
            if (state.command != nullptr) client.command = *state.command;
            if (state.response != nullptr) client.response = *state.response;
            client.pending = state.command != nullptr && state.response == nullptr;
            client.failed = state.response != nullptr && state.failed;
            client.paused = state.paused;

            for (const SceneWatch* const watch : state.watches) {
                made.watches.push_back(*watch);
                addWatcher(made.znodes, watch->path, watch->client);
            }
        }

        for (const Notification* const each : notifications_)
            made.notifications.push_back(*each);
        return made;
    }

  private:
    struct ClientState {
        ClientChange::Session session;
        const Text* label = nullptr;
        const std::string *command = nullptr, *response = nullptr;
        bool failed = false, paused = false;
        std::vector<const SceneWatch*> watches;
    };
    using ZnodesByPath = std::map<std::string_view, const Znode*>;

    static Znodes copyOf(const ZnodesByPath& byPath) {
        Znodes all;
        for (const auto& [path, znode] : byPath)
            all.push_back(
                {znode->path, znode->value, true, znode->ephemeral, znode->owner, {}, znode->version});
        std::ranges::sort(all, tree::inTreeOrder, &Znode::path);
        return all;
    }
    void remove(const std::string& path) {
        if (auto entry = znodes_.extract(path)) deleted_.insert(std::move(entry));
    }

    std::map<std::string_view, ClientState> clients_;
    std::span<const std::string> holders_;
    ZnodesByPath znodes_, deleted_;
    std::vector<const Notification*> notifications_;
};

// Removes what a client loses with its session. The watches on its ephemeral znodes fire, and so end too.
void expireSession(ClientScene& scene, SceneClient& client) {
    client.state = SceneClient::State::Expired;
    client.label = {};
    client.holdsLock = false;

    const auto isOwned = [&](const Znode& znode) { return znode.ephemeral && znode.owner == client.name; };
    std::ranges::copy_if(scene.znodes, std::back_inserter(scene.deleted), isOwned);
    std::erase_if(scene.znodes, isOwned);
    std::erase_if(scene.watches, [&](const SceneWatch& watch) {
        const bool isOneTime = watch.kind < SceneWatch::Kind::Persistent;
        const auto fires = [&](const Znode& znode) {
            const bool isOfParent =
                watch.kind == SceneWatch::Kind::Children && watch.path == tree::parentOf(znode.path);
            return isOwned(znode) && (watch.path == znode.path || isOfParent);
        };
        return watch.client == client.name || (isOneTime && std::ranges::any_of(scene.deleted, fires));
    });
}

} // namespace

ClientScene clientsAt(const Lesson& lesson, std::span<const StepResult> played, std::size_t step,
                      Instant moment) {
    if (step >= played.size() || step >= lesson.steps.size()) return {};
    moment = std::max(moment, played[step].from);
    SceneReplay replay;
    for (std::size_t each = 0; each <= step; ++each) {
        const bool ended = each < step || moment >= played[each].until;
        replay.beginStep();
        for (const ZnodeChange& change : played[each].znodeChanges)
            if (ended || change.at <= moment) replay.apply(change);
        for (const ClientChange& change : played[each].clientChanges)
            if (ended || change.at <= moment) replay.apply(change);
        if (ended) replay.endStep(lesson.steps[each]);
    }
    return replay.scene();
}

ClientScene withSessionsOf(ClientScene clients, const ensemble::ElectionScene& servers) {
    using State = SceneClient::State;
    clients.notifications.clear();
    for (SceneClient& client : clients.clients) {
        client.command.clear();
        client.response.clear();
        client.pending = false;
        if (client.state != State::Connected && client.state != State::Disconnected) continue;

        const auto session = servers.sessions.find(client.session);
        if (session == servers.sessions.end()) {
            expireSession(clients, client);
            continue;
        }
        client.server = session->second.server;
        client.state = session->second.left.from == kNever ? State::Connected : State::Disconnected;
    }
    return clients;
}

} // namespace zk::lesson
