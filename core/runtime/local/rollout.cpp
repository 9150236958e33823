#include "local/rollout.h"

#include "base/error_message.h"
#include "ensemble/availability.h"
#include "ensemble/group.h"
#include "local/ask_and_wait.h"

#include <algorithm>

namespace zk::local {

using ensemble::ServerView;
using ensemble::Verb;
using trace::ServerState;

namespace {

std::set<Sid> sidsOf(const ensemble::Ensemble& ensemble, const std::function<bool(const ServerView&)>& fits) {
    std::set<Sid> found;
    for (const ServerView& server : ensemble.view().servers)
        if (fits(server)) found.insert(server.sid);
    return found;
}

std::set<Sid> common(const std::set<Sid>& some, const std::set<Sid>& others) {
    std::set<Sid> both;
    std::set_intersection(some.begin(), some.end(), others.begin(), others.end(),
                          std::inserter(both, both.end()));
    return both;
}

// Returns the error for a server that did not rejoin in time. It lists any cut links, because they are the
// likely cause and the server's log does not show them.
Sentence rejoinError(Sid late, const ensemble::Links& cuts) {
    if (cuts.empty())
        return Core::tr("Server %1 is still not serving clients after the configuration change. See its log "
                        "for the cause.",
                        late);

    Sentence message =
        Core::tr("Server %1 is still not serving clients after the configuration change.", late);
    // Each line adds a level of nesting to the Sentence, and the control port limits that depth.
    constexpr int kMostListed = 8;
    int listed = 0;
    for (const ensemble::Link& cut : cuts) {
        if (++listed > kMostListed)
            return ensemble::joined(message, Core::tr("In total, %1 links are cut.", cuts.size()));
        message = ensemble::joined(message, Core::tr("The link from server %1 to server %2 is cut. Restore "
                                                     "it in the classroom, or run: viv ensemble heal %1 %2",
                                                     cut.from, cut.to));
    }
    return message;
}

// Returns the servers that do not serve clients yet, although the cut links allow it.
std::set<Sid> recoveringServers(const ensemble::EnsembleView& lab) {
    using Kind = ensemble::Availability::Kind;
    const Kind availability = ensemble::availabilityOf(lab.servers, lab.cuts).kind;
    if (availability == Kind::Partitioned) return {};

    std::set<Sid> recovering;
    for (const ServerView& server : lab.servers)
        if (ensemble::isAwake(server.state) && !server.serving) recovering.insert(server.sid);
    if (availability != Kind::Serving) return recovering;

    for (const ensemble::Link& cut : lab.cuts) {
        recovering.erase(cut.from);
        recovering.erase(cut.to);
    }
    return recovering;
}

} // namespace

void Rollout::changed() {
    {
        const std::lock_guard lock(mutex_); // Ensures that a thread about to wait does not miss this.
    }
    wakeUp_.notify_all();
}

void Rollout::close() {
    {
        const std::lock_guard lock(mutex_);
        closed_ = true;
    }
    wakeUp_.notify_all();
}

bool Rollout::closed() {
    const std::lock_guard lock(mutex_);
    return closed_;
}

std::set<Sid> Rollout::running() const {
    return sidsOf(ensemble_, [](const ServerView& server) { return ensemble::isRunning(server.state); });
}

std::set<Sid> Rollout::serving() const {
    return sidsOf(ensemble_, [](const ServerView& server) {
        return server.serving && server.state != ServerState::Paused;
    });
}

Result<void> Rollout::act(Verb verb, Sid sid) {
    return askAndWait([&](const auto& done) { ensemble_.act(verb, sid, done); });
}

bool Rollout::canSpareOne(const Quorum& quorum) const {
    const std::set<Sid> all = running();
    return std::all_of(all.begin(), all.end(), [&](Sid sid) {
        std::set<Sid> others = all;
        others.erase(sid);
        return quorum.contains(others);
    });
}

// Picks the leader last, because each restart of a leader causes an election.
Sid Rollout::next(const std::set<Sid>& left) const {
    const std::set<Sid> others = sidsOf(ensemble_, [&](const ServerView& server) {
        return left.contains(server.sid) && server.state != ServerState::Leading;
    });
    return others.empty() ? *left.begin() : *others.begin();
}

Result<void> Rollout::restartTogether(const std::set<Sid>& servers,
                                      const std::function<Result<void>()>& between) {
    for (const Sid sid : servers)
        (void)act(Verb::Stop, sid);
    Result<void> result = between();
    for (const Sid sid : servers)
        result = ensemble::joined(result, act(Verb::Start, sid));
    return result;
}

Result<void> Rollout::whileStopped(const std::function<Result<void>()>& work) {
    return restartTogether(running(), work);
}

void Rollout::pause(Duration duration) {
    std::unique_lock lock(mutex_);
    wakeUp_.wait_for(lock, duration, [this] { return closed_; });
}

Result<void> Rollout::restartServers(const std::set<Sid>& servers, const Quorum& quorum, bool together) {
    std::set<Sid> left = common(servers, running());
    if (left.empty()) return {};

    // With cut links, a restarted server might never rejoin, and the next one would wait for it in vain.
    if (together || !canSpareOne(quorum) || !ensemble_.view().cuts.empty()) {
        const auto restarted = restartTogether(left, [] { return Result<void>(); });
        return restarted ? awaitRecovery(quorum) : restarted;
    }

    for (;;) {
        if (auto recovered = awaitRecovery(quorum); !recovered) return recovered;
        left = common(left, running());
        if (left.empty()) return {};

        const Sid sid = next(left);
        left.erase(sid);
        if (auto started = act(Verb::Restart, sid); !started) return started;
    }
}

Result<void> Rollout::awaitRecovery(const Quorum& quorum) {
    return awaitNone(
        [&] { return quorum.contains(running()) ? recoveringServers(ensemble_.view()) : std::set<Sid>(); });
}

Result<void> Rollout::awaitServing(const std::set<Sid>& servers, std::uint64_t configVersion) {
    return awaitNone([&] {
        return sidsOf(ensemble_, [&](const ServerView& server) {
            return servers.contains(server.sid) && ensemble::isAwake(server.state) &&
                   (!server.serving || server.configVersion < configVersion);
        });
    });
}

// Waits until `findLate` returns no servers.
Result<void> Rollout::awaitNone(const std::function<std::set<Sid>()>& findLate) {
    std::set<Sid> late;
    const auto allServe = [&] {
        late = findLate();
        return late.empty();
    };

    std::unique_lock lock(mutex_);
    if (!wakeUp_.wait_for(lock, rejoinTimeout_, [&] { return closed_ || allServe(); }))
        return makeError(rejoinError(*late.begin(), ensemble_.view().cuts));
    if (closed_) return makeError(Core::tr("The lab was shut down before the change finished."));
    return {};
}

} // namespace zk::local
