#include "sim/rewindable_world.h"

#include "base/assert.h"
#include "base/error_message.h"
#include "ensemble/group.h"
#include "jute/txn.h"
#include "sim/session.h"
#include "tree/path.h"

#include <algorithm>
#include <tuple>

namespace zk::sim {

using ensemble::ServerView;
using ensemble::Verb;
using trace::ServerState;

RewindableWorld::RewindableWorld(WorldOptions options, std::function<void(const trace::Event&)> listener)
    : options_(options), listener_(std::move(listener)) {
    begin();
}

void RewindableWorld::begin() {
    world_ = std::make_unique<World>(options_);
    world_->onEvent([this](const trace::Event& event) { handleEvent(event); });
    world_->onAppend([this](Sid, Zxid zxid, const std::string& bytes) { recordWrite(zxid, bytes); });
    writes_.clear();
    clients_ = {};
    cuts_.clear();
    events_ = 0;
    temporaryClients_.clear();

    servers_.clear();
    for (const Sid sid : world_->servers()) {
        ServerView& view = servers_.emplace_back();
        const client::Address address = addressOf(sid);
        view.sid = sid;
        view.observer = sid > options_.servers;
        view.silence = options_.tick * options_.syncLimit;
        view.host = address.host;
        view.clientPort = address.port;
    }
    changed_ = true;
}

// --- Time ---

bool RewindableWorld::stepWorld(Instant limit) {
    if (!world_->scheduler().step(limit)) return false;
    ++events_;
    refreshServers();
    return true;
}

// Clients run only between two World events, so the event count identifies exactly when they ran.
bool RewindableWorld::step(Instant limit) {
    const Instant next = std::min({limit, world_->scheduler().next(), clients_.next()});
    const bool happened = stepWorld(next);
    return clients_.step(next) || happened;
}

void RewindableWorld::returnTo(Instant moment) {
    if (moment < now()) replayTo(moment);
}

std::function<void()> RewindableWorld::saveHistory(Instant moment) {
    return [this, moment, operations = operations_] {
        operations_ = operations;
        replayTo(moment);
    };
}

void RewindableWorld::replayTo(Instant moment) {
    std::erase_if(operations_, [&](const Operation& operation) { return operation.at > moment; });
    begin();

    replaying_ = true;
    for (const Operation& operation : operations_) {
        while (events_ < operation.events)
            ZK_ASSERT(stepWorld(operation.at));
        if (now() < operation.at) ZK_ASSERT(!stepWorld(operation.at));
        operation.what();
        refreshServers();
    }
    while (stepWorld(moment)) {
    }
    replaying_ = false;

    clients_.step(moment);
    perform([this, orphans = temporaryClients_] { // The replayed connections no longer have clients.
        for (const ClientId client : orphans)
            world_->closeClient(client);
    });
}

void RewindableWorld::perform(std::function<void()> what) {
    what();
    operations_.push_back({events_, now(), std::move(what)});
    refreshServers();
}

// --- Servers ---

Result<void> RewindableWorld::act(Verb verb, Sid sid) {
    const ServerState state = server(sid).state;
    if (verb == Verb::Start && ensemble::isRunning(state))
        return makeError(Core::tr("Server %1 is already running.", sid));
    if (verb == Verb::Pause && !ensemble::isRunning(state))
        return makeError(Core::tr("Server %1 is not running.", sid));
    if (verb == Verb::Resume && state != ServerState::Paused)
        return makeError(Core::tr("Server %1 is not paused.", sid));
    const bool isAtRest = verb == Verb::Wipe || verb == Verb::Advance;
    if (isAtRest && ensemble::isRunning(state))
        return makeError(Core::tr("Server %1 is running. Stop it first.", sid));
    if (verb == Verb::Advance)
        if (auto unused = ensemble::checkNextZxid(servers_, sid); !unused) return unused;
    perform([this, verb, sid] { runCommand(verb, sid); });
    return verb == Verb::Start || isAtRest ? toResult(server(sid).problem) : Result<void>();
}

void RewindableWorld::runCommand(Verb verb, Sid sid) {
    ServerView& view = server(sid);
    const bool runs = world_->isUp(sid);
    const std::size_t faults = world_->faults().size();
    switch (verb) {
    case Verb::Start:
        view.problem = {};
        view.state = ServerState::Looking; // refreshServers() detects a failed start.
        return world_->start(sid);
    case Verb::Stop:
        if (!runs) return;
        world_->stop(sid);
        if (world_->faults().size() == faults) view.state = ServerState::Stopped;
        changed_ = true;
        return;
    case Verb::Crash:
        if (!runs) return;
        world_->crash(sid);
        reportState(sid, ServerState::Crashed, Core::tr("killed"));
        if (const auto end = world_->workAtRest(sid, server::AtRest::Inspect)) {
            view.epoch = end->epoch;
            view.zxid = end->zxid;
        }
        return;
    case Verb::Pause: world_->pause(sid); return reportState(sid, ServerState::Paused, {});
    case Verb::Resume:
        reportState(sid, world_->node(sid)->state(), Core::tr("resumed"));
        return world_->resume(sid);
    case Verb::Wipe: return workAtRest(server::AtRest::Wipe, sid);
    case Verb::Advance: return workAtRest(server::AtRest::Advance, sid);
    default: ZK_ASSERT(false); // Group handles the other commands.
    }
}

void RewindableWorld::workAtRest(server::AtRest what, Sid sid) {
    ServerView& view = server(sid);
    const auto end = world_->workAtRest(sid, what);
    view.problem = end ? Sentence() : end.error().sentence();
    if (!end) return;
    view.epoch = end->epoch;
    view.zxid = end->zxid;
    if (const auto& logged = end->logged) {
        writes_[{logged->zxid, logged->session}] = {{logged->zxid, logged->path, "", logged->session}};
        handleEvent({now(), world_->scheduler().wall(), sid, *logged});
    }
    reportState(sid, ServerState::Stopped, end->told);
}

void RewindableWorld::cut(const ensemble::Links& links) {
    if (links == cuts_) return; // This is called once for each end of a link.
    perform([this, links] {
        cuts_ = links;
        Network::Cuts cuts;
        for (const auto& [from, to] : links)
            cuts.emplace(from, to);
        world_->network().setCuts(std::move(cuts));
    });
}

std::optional<admin::NodeStatus> RewindableWorld::status(Sid sid) const {
    const server::Node* const node = world_->node(sid);
    if (node == nullptr || world_->isPaused(sid)) return std::nullopt;
    return node->status(admin::kUsualParts);
}

// The default is the serving server with the highest zxid. Other servers may have uncommitted transactions.
ensemble::Scriptable::Znodes RewindableWorld::znodes(std::optional<Sid> of) const {
    const auto furthest = std::ranges::max_element(servers_, {}, [of](const ServerView& view) {
        return std::tuple(view.sid == of, view.serving, view.zxid);
    });
    if (!furthest->serving) return std::nullopt;

    const tree::DataTree& tree = world_->node(furthest->sid)->tree();
    std::vector<ensemble::Scriptable::Znode> all;
    for (std::vector<std::string> open{"/"}; !open.empty();) {
        const std::string path = std::move(open.back());
        open.pop_back();
        if (tree::isReserved(path)) continue;

        const tree::Znode& znode = *tree.find(path);
        if (path != "/")
            all.push_back({{path, std::string(znode.data().value_or("")), znode.stat().ephemeralOwner},
                           znode.stat().version});
        for (const std::string_view name : znode.children())
            open.push_back(tree::join(path, name));
    }
    return all;
}

std::vector<ensemble::LoggedWrite> RewindableWorld::writes() const {
    std::vector<ensemble::LoggedWrite> all;
    for (const auto& [transaction, writes] : writes_)
        all.insert(all.end(), writes.begin(), writes.end());
    return all;
}

// Appends the writes of a transaction or of one operation of a multi. `write` has the zxid and the session.
static void appendWrites(const jute::TxnBody& body, ensemble::LoggedWrite write,
                         std::vector<ensemble::LoggedWrite>& writes) {
    const auto append = [&](const std::string& path, std::optional<std::string> value) {
        write.path = path;
        write.value = std::move(value);
        if (!tree::isReserved(path)) writes.push_back(write);
    };
    std::visit(
        [&](const auto& record) {
            if constexpr (requires { record.data; })
                append(record.path,
                       record.data.value_or("").substr(0, ensemble::LoggedWrite::kMaxValueBytes));
        },
        body);

    if (const auto* const deleted = std::get_if<jute::DeleteTxn>(&body)) append(deleted->path, {});
    if (const auto* const closed = std::get_if<jute::CloseSessionTxn>(&body);
        closed != nullptr && closed->paths)
        for (const std::string& path : *closed->paths)
            append(path, {});

    const auto* const multi = std::get_if<jute::MultiTxn>(&body);
    if (multi == nullptr) return;
    for (const jute::SubTxn& operation : multi->txns) {
        if (!operation.body) continue;
        jute::Reader in(*operation.body);
        if (const auto decoded = jute::decodeTxnBody(static_cast<jute::OpCode>(operation.type), in))
            appendWrites(*decoded, write, writes);
    }
}

void RewindableWorld::recordWrite(Zxid zxid, const std::string& bytes) {
    const auto txn = jute::decodeTxn(bytes);
    if (!txn) return;

    const auto [entry, isNew] = writes_.try_emplace({zxid, txn->header.clientId});
    if (isNew) appendWrites(txn->body, {zxid, {}, {}, txn->header.clientId}, entry->second);
}

// Updates the server views. A server that was running and no longer exists has failed on its own.
void RewindableWorld::refreshServers() {
    for (ServerView& view : servers_) {
        const server::Node* const node = world_->node(view.sid);
        const bool serving = node != nullptr && node->serving();
        changed_ = changed_ || serving != view.serving;
        view.serving = serving;

        if (node == nullptr) {
            if (!ensemble::isRunning(view.state)) continue;
            view.problem = Sentence::data(world_->faults().back());
            reportState(view.sid, ServerState::Crashed, view.problem);
            continue;
        }

        const ServerState state = world_->isPaused(view.sid) ? ServerState::Paused : node->state();
        changed_ = changed_ || state != view.state || node->epoch() != view.epoch;
        view.state = state;
        view.epoch = node->epoch();
        view.zxid = node->lastZxid();
    }
}

void RewindableWorld::handleEvent(const trace::Event& event) {
    const auto* const change = event.as<trace::StateChanged>();
    if (change != nullptr && change->state == ServerState::Crashed) { // The server reports a fatal error.
        server(event.server).state = ServerState::Crashed;
        server(event.server).problem = change->why;
        changed_ = true;
    }
    // A server can stop before it has applied its whole log. It will vote with the end of the log.
    if (change != nullptr && change->state == ServerState::Stopped)
        server(event.server).zxid = std::max(server(event.server).zxid, change->zxid);
    if (!replaying_) listener_(event);
}

void RewindableWorld::reportState(Sid sid, ServerState state, Sentence why) {
    ServerView& view = server(sid);
    view.state = state;
    changed_ = true;
    if (replaying_) return;
    const Scheduler& time = world_->scheduler();
    listener_(
        {time.now(), time.wall(), sid, trace::StateChanged{state, view.zxid, view.epoch, std::move(why)}});
}

// --- Clients ---

// The client processes incoming bytes after the event that delivered them.
ClientEnd RewindableWorld::deferred(ClientEnd end) {
    const auto shared = std::make_shared<ClientEnd>(std::move(end));
    return {[this, shared](std::string_view bytes) {
                if (!replaying_)
                    clients_.at(now(), [shared, copy = std::string(bytes)] { shared->onBytes(copy); });
            },
            [this, shared] {
                if (!replaying_) clients_.at(now(), [shared] { shared->onClosed(); });
            }};
}

ClientId RewindableWorld::connectClient(Sid sid, ClientEnd end) {
    const auto connect = [this, sid](ClientEnd to) {
        return temporaryClients_.emplace_back(world_->connectClient(sid, std::move(to)));
    };
    const ClientId client = connect(deferred(std::move(end)));
    operations_.push_back({events_, now(), [connect] { connect({}); }});
    return client;
}

ClientId RewindableWorld::connectPermanently(Sid sid, ClientEnd end) {
    const auto connect = [this, sid, to = deferred(std::move(end))] {
        return world_->connectClient(sid, to);
    };
    const ClientId client = connect();
    operations_.push_back({events_, now(), connect});
    return client;
}

void RewindableWorld::sendClient(ClientId client, std::string bytes) {
    perform([this, client, bytes = std::move(bytes)] { world_->sendClient(client, bytes); });
}

void RewindableWorld::closeClient(ClientId client) {
    perform([this, client] { world_->closeClient(client); });
}

} // namespace zk::sim
