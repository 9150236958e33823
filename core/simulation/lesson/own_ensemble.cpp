#include "lesson/own_ensemble.h"

#include <algorithm>
#include <utility>

namespace zk::lesson {

namespace {

using health::LocalServer;
using health::State;

enum class OwnGoal { Respond, Lead, Stop, TakeOver, Return, None };

bool responds(const LocalServer& server) {
    return server.state == State::NotServing || health::isServing(server.state);
}

// Client addresses are ignored, because each file may state only its own.
bool listSameServers(const config::ServerConfig& one, const config::ServerConfig& other) {
    return std::ranges::equal(one.servers, other.servers, [](const auto& first, const auto& second) {
        return first.first == second.first && first.second.quorum.port == second.second.quorum.port &&
               first.second.election.port == second.second.election.port;
    });
}

Sentence conflictBetween(const LocalServer& one, const LocalServer& other) {
    if (one.port == other.port)
        return Core::tr("Two servers have the client port %1. Give each server its own clientPort.",
                        one.port);
    if (!one.config || !other.config || one.config->servers.empty() || other.config->servers.empty())
        return {};

    const config::ServerConfig &first = *one.config, &second = *other.config;
    if (first.dataDir == second.dataDir)
        return Core::tr("%1 and %2 have the same dataDir, and so the same myid. Give each server its own "
                        "directory.",
                        first.file, second.file);
    if (first.self && first.self == second.self)
        return Core::tr("Duplicate myid: %1/myid and %2/myid both contain %3. Give each server its own ID.",
                        first.dataDir, second.dataDir, *first.self);
    if (!listSameServers(first, second))
        return Core::tr("%1 and %2 have different server.N lines. Use the same lines in all three files.",
                        first.file, second.file);
    return {};
}

Sentence problemOf(const LocalServer& server) {
    switch (server.state) {
    case State::Down:
        if (server.config)
            return Core::tr(
                "Nothing listens on port %1. Start that server, or read its log if it has exited.",
                server.port);
        return Core::tr("Nothing listens on port %1. Start that server, or read its log if it has exited. To "
                        "check myid and the other settings, name each zoo.cfg, and use an absolute dataDir.",
                        server.port);
    case State::NotResponding:
        return Core::tr(
            "Port %1 accepts connections, but does not respond. Polling cannot decide whether that "
            "server is paused or only slow.",
            server.port);
    case State::Unknown:
        return Core::tr(
            "Port %1 does not respond to srvr like a ZooKeeper server. Check that no other program "
            "uses the port, and that 4lw.commands.whitelist includes srvr.",
            server.port);
    case State::Standalone:
        return Core::tr(
            "The server on port %1 is standalone. Add the three server.N lines to its zoo.cfg, and "
            "restart it.",
            server.port);
    case State::Observing:
        return Core::tr("The server on port %1 is an observer. Make it a voting server.", server.port);
    case State::NotServing:
        return Core::tr("The server on port %1 has no leader yet. If that lasts, check its myid and its "
                        "server.N lines.",
                        server.port);
    case State::Leading:
    case State::Following: break;
    }
    return {};
}

// A mistake in the files explains the states, and a server that is down explains why the others have no
// leader.
Sentence likelyMistake(const OwnEnsemble::Servers& servers, std::optional<std::size_t> stopped = {}) {
    for (std::size_t one = 0; one < servers.size(); ++one)
        for (std::size_t other = one + 1; other < servers.size(); ++other)
            if (Sentence conflict = conflictBetween(servers[one], servers[other])) return conflict;

    for (const bool lacksLeader : {false, true})
        for (std::size_t index = 0; index < servers.size(); ++index) {
            if (index == stopped || (servers[index].state == State::NotServing) != lacksLeader) continue;
            if (Sentence problem = problemOf(servers[index])) return problem;
        }
    return Core::tr("The servers do not have exactly one leader. If that lasts, check that they all have the "
                    "same server.N lines.");
}

} // namespace

Sentence OwnEnsemble::goalText(std::size_t goal) {
    switch (static_cast<OwnGoal>(goal)) {
    case OwnGoal::Respond: return Core::tr("Three servers respond.");
    case OwnGoal::Lead: return Core::tr("One server leads, and two follow.");
    case OwnGoal::Stop: return Core::tr("The leader is stopped.");
    case OwnGoal::TakeOver: return Core::tr("Another server takes over.");
    case OwnGoal::Return: return Core::tr("The first leader returns as a follower.");
    case OwnGoal::None: break;
    }
    return {};
}

Result<OwnEnsemble::Servers> OwnEnsemble::poll(const Names& names, const health::PollLocalServer& pollOne) {
    Servers servers;
    for (std::size_t index = 0; index < servers.size(); ++index) {
        auto server = pollOne(names[index]);
        if (!server) return server.error();
        servers[index] = std::move(*server);
    }
    return servers;
}

void OwnEnsemble::observe(const Result<Servers>& polled) {
    const Sentence adviceBefore = advice();
    const std::size_t goalsBefore = goalsMet_;
    pollError_ = polled ? Sentence() : polled.error().sentence();
    if (polled) advance(*polled);

    if (isSolved() || advice() == adviceBefore)
        steadyAdvice_ = advice();
    else if (goalsMet_ != goalsBefore)
        steadyAdvice_ = {};
}

void OwnEnsemble::advance(const Servers& servers) {
    if (!std::ranges::equal(servers, servers_, {}, &LocalServer::port, &LocalServer::port)) *this = {};
    servers_ = servers;

    const State state = servers_[leader_].state;
    const bool wasReplacedUnseen =
        static_cast<OwnGoal>(goalsMet_) == OwnGoal::Stop && state == State::Following && otherLeader();
    if (wasReplacedUnseen) {
        leader_ = otherLeader().value();
        missedChange_ = true;
    }

    while (meetsNextGoal())
        if (static_cast<OwnGoal>(++goalsMet_) == OwnGoal::Stop)
            leader_ = static_cast<std::size_t>(
                std::ranges::find(servers_, State::Leading, &LocalServer::state) - servers_.begin());
}

std::optional<std::size_t> OwnEnsemble::otherLeader() const {
    for (std::size_t index = 0; index < servers_.size(); ++index)
        if (index != leader_ && servers_[index].state == State::Leading) return index;
    return std::nullopt;
}

bool OwnEnsemble::meetsNextGoal() const {
    const auto count = [this](State state) {
        return std::ranges::count(servers_, state, &LocalServer::state);
    };
    const auto isDistinctAndResponds = [this](const LocalServer& server) {
        return responds(server) && std::ranges::count(servers_, server.port, &LocalServer::port) == 1;
    };

    switch (static_cast<OwnGoal>(goalsMet_)) {
    case OwnGoal::Respond: return std::ranges::all_of(servers_, isDistinctAndResponds);
    case OwnGoal::Lead: return count(State::Leading) == 1 && count(State::Following) == 2;
    case OwnGoal::Stop: return servers_[leader_].state == State::Down;
    case OwnGoal::TakeOver: return otherLeader().has_value();
    case OwnGoal::Return: return servers_[leader_].state == State::Following;
    case OwnGoal::None: break;
    }
    return false;
}

Sentence OwnEnsemble::advice() const {
    if (pollError_) return pollError_;

    const LocalServer& leader = servers_[leader_];
    switch (static_cast<OwnGoal>(goalsMet_)) {
    case OwnGoal::Respond:
    case OwnGoal::Lead: return likelyMistake(servers_);
    case OwnGoal::Stop:
        if (leader.state != State::Leading) return likelyMistake(servers_);
        if (missedChange_)
            return Core::tr("The leader changed between two polls, so polling cannot decide whether it was "
                            "stopped. Stop the new leader, on port %1, and leave it stopped.",
                            leader.port);
        return Core::tr("Stop the leader, which is on port %1.", leader.port);
    case OwnGoal::TakeOver:
    case OwnGoal::Return:
        if (leader.state == State::Leading)
            return Core::tr("The server on port %1 leads again. Stop it, and start it only after another "
                            "server has taken over.",
                            leader.port);
        if (!otherLeader()) return likelyMistake(servers_, leader_);
        if (leader.state == State::Down) return Core::tr("Start the server on port %1 again.", leader.port);
        return likelyMistake(servers_);
    case OwnGoal::None: break;
    }
    return Core::tr("Solved. Two of three servers are a quorum, so the ensemble survived its leader.");
}

} // namespace zk::lesson
