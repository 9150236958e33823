#include "sim/reconfigurer.h"

#include "config/server_line.h"
#include "sim/machine.h"

#include <algorithm>

namespace zk::sim {

namespace {

constexpr auto kOperatorDelay =
    std::chrono::minutes(1); // An ensemble gets this long to elect a leader unaided.

// Returns the members in a server's /zookeeper/config, or none if the text is invalid.
config::Members membersOn(const server::Node& node) {
    const auto members = config::parseMembers(node.tree().find("/zookeeper/config")->data().value_or(""));
    return members ? *members : config::Members();
}

// Returns the serving leader with the newest epoch, or 0.
Sid newestLeader(const World& world) {
    Sid leader = 0;
    for (const Sid sid : world.servers()) {
        const server::Node* const node = world.node(sid);
        if (node == nullptr || node->state() != trace::ServerState::Leading || !node->serving()) continue;
        if (leader == 0 || node->epoch() > world.node(leader)->epoch()) leader = sid;
    }
    return leader;
}

// Returns the newest members that a running server has in its tree and knows to be committed.
config::Members newestCommitted(const World& world) {
    config::Members newest;
    for (const Sid sid : world.servers()) {
        if (!world.isUp(sid)) continue;
        config::Members members = membersOn(*world.node(sid));
        if (members.version == world.node(sid)->configVersion() && members.version > newest.version)
            newest = std::move(members);
    }
    return newest;
}

void appendToList(Buffer& list, const std::string& item) {
    list = list ? *list + "," + item : item;
}

// The lists of a reconfig request.
struct ChangeLists {
    ChangeLists(const config::Members& from, const config::Members& to, bool incremental) {
        for (const auto& [sid, server] : to.servers) {
            const auto old = from.servers.find(sid);
            if (incremental && old != from.servers.end() && old->second == server) continue;
            appendToList(incremental ? joining : members,
                         "server." + std::to_string(sid) + "=" + config::text(server));
        }
        for (const auto& [sid, server] : from.servers)
            if (incremental && !to.servers.contains(sid)) appendToList(leaving, std::to_string(sid));
    }
    std::string body(std::int64_t version) const {
        std::string bytes;
        jute::Writer out(bytes);
        for (const Buffer* const list : {&joining, &leaving, &members})
            write(out, *list);
        out.i64(version);
        return bytes;
    }
    std::string command() const {
        return "reconfig" + (joining ? " -add " + *joining : "") + (leaving ? " -remove " + *leaving : "") +
               (members ? " -members " + *members : "");
    }

    Buffer joining, leaving, members;
};

} // namespace

Reconfigurer::Reconfigurer(World& world, Rng rng, std::function<void(const std::string&)> onRequest)
    : world_(world), rng_(rng), onRequest_(std::move(onRequest)) {
    for (const Sid sid : world.servers())
        lines_[sid] = world.machine(sid).config.servers.at(sid);
}

void Reconfigurer::start() {
    // Some requests follow each other closely, so that they meet a change that is still in progress.
    const std::uint64_t mostMs = rng_.chance(0.2) ? 10 : 900;
    world_.scheduler().after(std::chrono::milliseconds(1 + rng_.below(mostMs)), [this] {
        step();
        start();
    });
}

void Reconfigurer::stop() {
    stoppedAt_ = world_.scheduler().now();
    session_.reset();
}

void Reconfigurer::step() {
    const Sid leader = newestLeader(world_);
    if (leader == 0) {
        if (stoppedAt_ && world_.scheduler().now() - *stoppedAt_ > kOperatorDelay) repairWithoutLeader();
        return;
    }

    const config::Members current = membersOn(*world_.node(leader));
    if (stoppedAt_) {
        for (const Sid sid : world_.servers())
            repairIfStranded(sid, current);
        return;
    }

    if (!session_ || session_->status().state == client::SessionState::Expired)
        session_.emplace(world_, sessionOptions(world_, std::chrono::seconds(3), rng_.next()));
    else if (session_->status().state == client::SessionState::Connected)
        send(current, leader);
}

void Reconfigurer::send(const config::Members& current, Sid leader) {
    const config::Members wanted = chooseMembers(current, leader);
    const ChangeLists lists(current, wanted, rng_.chance(0.7));
    // Without a version, the request may apply to other members than `current`, so its result is unknown.
    const auto expected = rng_.chance(0.5) ? std::optional(wanted) : std::nullopt;
    onRequest_(lists.command());
    session_.value().use([&](client::Client& client) {
        client.request(
            jute::OpCode::Reconfig, lists.body(expected ? static_cast<std::int64_t>(current.version) : -1),
            [this, expected](const Result<std::string>& response) { completed(response, expected); });
    });
}

void Reconfigurer::completed(const Result<std::string>& response,
                             const std::optional<config::Members>& expected) {
    using jute::ErrorCode;
    if (!response) {
        const ErrorCode error = client::toErrorCode(response.error());
        const bool valid = error == ErrorCode::ConnectionLoss || error == ErrorCode::SessionExpired ||
                           error == ErrorCode::NewConfigNoQuorum || error == ErrorCode::ReconfigInProgress ||
                           error == (expected ? ErrorCode::BadVersion : ErrorCode::BadArguments);
        if (!valid) complaints_.push_back("a request failed with " + std::string(name(error)));
        return;
    }

    const auto data = jute::decode<jute::GetDataResponse>(*response);
    const auto members = config::parseMembers(data ? data->data.value_or("") : "");
    if (!members || members->version <= acknowledged_.version ||
        (expected && members->servers != expected->servers))
        return complaints_.push_back("a response does not contain the requested members");

    acknowledged_ = *members;
    ++changes_;
}

config::Members Reconfigurer::chooseMembers(const config::Members& current, Sid leader) {
    for (;;) {
        config::Members members = current;
        for (std::uint64_t count = 1 + rng_.below(rng_.chance(0.5) ? 1 : 5); count > 0; --count)
            changeServer(members,
                         rng_.chance(0.2) ? leader : static_cast<Sid>(1 + rng_.below(lines_.size())));
        // One or two voters are allowed but rare, because they tolerate no failure.
        const std::size_t voters = members.quorum().voters().size();
        if (members != current && (voters >= 3 || (voters > 0 && rng_.chance(0.2)))) return members;
    }
}

void Reconfigurer::changeServer(config::Members& members, Sid sid) {
    using config::Role;
    const auto freePort = [this] { return static_cast<std::uint16_t>(nextPort_++); };
    const auto found = members.servers.find(sid);
    if (found == members.servers.end()) {
        (members.servers[sid] = lines_.at(sid)).role = rng_.chance(0.8) ? Role::Participant : Role::Observer;
        return;
    }

    config::Server& server = found->second;
    switch (rng_.below(8)) {
    case 0:
    case 1: server.role = server.role == Role::Observer ? Role::Participant : Role::Observer; break;
    case 2: server.quorum.port = freePort(); break;
    case 3: server.election.port = freePort(); break;
    case 4: server.client = config::Endpoint{server.quorum.host, freePort()}; break;
    default: lines_[sid] = server; members.servers.erase(found);
    }
}

// Only members that never received the change are repaired. All others must find each other by themselves.
void Reconfigurer::repairWithoutLeader() {
    const config::Members current = newestCommitted(world_);
    for (const auto& [sid, server] : current.servers)
        if (world_.isUp(sid) &&
            world_.node(sid)->lastZxid().value < static_cast<std::int64_t>(current.version))
            repairIfStranded(sid, current);
}

void Reconfigurer::repairIfStranded(Sid sid, const config::Members& current) {
    if (!world_.isUp(sid) || world_.node(sid)->serving()) return;
    World::Machine& machine = world_.machine(sid);
    const bool reachesAVoter = std::ranges::any_of(machine.addresses, [&](const auto& known) {
        if (known.first == sid || !world_.isUp(known.first)) return false;
        // Two outdated servers may reach only each other.
        const bool isStillInUse =
            current.servers.contains(known.first) || world_.node(known.first)->serving();
        return isStillInUse && known.second.role == config::Role::Participant &&
               world_.canAddress(sid, known.first, trace::Port::Election);
    });
    if (reachesAVoter) return;
    world_.stop(sid);
    if (!current.servers.contains(sid)) return;
    static_cast<config::Members&>(machine.config) = current;
    world_.start(sid);
}

std::vector<std::string> Reconfigurer::violations(bool recovered) const {
    std::vector<std::string> found = complaints_;
    const Sid leader = newestLeader(world_);
    if (!recovered || leader == 0) return found;
    const config::Members members = membersOn(*world_.node(leader));
    if (members.version <= acknowledged_.version && members != acknowledged_)
        found.push_back("the acknowledged configuration " +
                        hex(static_cast<std::int64_t>(acknowledged_.version)) + " was lost");
    for (const Sid sid : world_.servers())
        if (world_.isUp(sid) && membersOn(*world_.node(sid)) != members)
            found.push_back("server " + std::to_string(sid) + " lists different members from the leader");
    return found;
}

} // namespace zk::sim
