// Compares the clocks of two logs. A vote is received after it was sent, so the votes in each direction limit
// the difference from one side. A vote can wait for minutes until its receiver starts, so a limit can be
// loose.
#include "base/time_format.h"
#include "explain/servers.h"

namespace zk::explain {

using namespace std::chrono_literals;

namespace {

// A sender can log its own copy of a vote this much later than the receiver logs the vote.
constexpr LogTime kLoggingDelay = 500ms;
using ZoneStep = std::chrono::duration<std::int64_t, std::ratio<15 * 60>>;

using VoteKey = std::tuple<Sid, Zxid, std::int64_t, std::int64_t>;

VoteKey keyOf(const trace::Vote& vote) {
    return {vote.leader, vote.zxid, vote.round, vote.peerEpoch};
}

// Returns when the server first sent each vote, in the elections whose start is in its log.
std::map<VoteKey, LogTime> firstSendings(const Server& sender) {
    std::map<VoteKey, LogTime> sent;
    bool isVoting = false;
    for (const Entry& entry : sender.entries) {
        if (entry.kind == Kind::State) isVoting = entry.state == trace::ServerState::Looking;
        if (isVoting && sender.isOwnVote(entry)) sent.try_emplace(keyOf(entry.vote), entry.time.value());
    }
    return sent;
}

struct Delivery {
    LogTime delay;       // The receiver's time minus the sender's time.
    LogTime receiverAge; // The receiver had been logging for this long.
};

bool isWholeZone(LogTime offset) {
    return std::chrono::abs(offset - std::chrono::round<ZoneStep>(offset)) <= kLoggingDelay;
}

// A server that restarts sends the same vote again, and its log may lack the earlier run. Each sending is
// therefore paired with the receipt that needs the smallest assumption about the clocks.
bool isLikelierDelay(LogTime one, LogTime other) {
    const auto doubt = [](LogTime delay) {
        return std::tuple(!isWholeZone(delay), delay < -kLoggingDelay,
                          isWholeZone(delay) ? std::chrono::abs(delay) : delay);
    };
    return doubt(one) < doubt(other);
}

std::optional<Delivery> fastestDelivery(const Server& sender, const Server& receiver) {
    const auto sent = firstSendings(sender);
    std::map<VoteKey, Delivery> deliveries;
    for (const Entry& entry : receiver.entries) {
        if (entry.peer != sender.id || entry.peerState != trace::ServerState::Looking) continue;
        const auto found = sent.find(keyOf(entry.vote));
        if (found == sent.end()) continue;

        const Delivery delivery{entry.time.value() - found->second,
                                entry.time.value() - receiver.from().value()};
        Delivery& paired = deliveries.try_emplace(found->first, delivery).first->second;
        if (isLikelierDelay(delivery.delay, paired.delay)) paired = delivery;
    }

    std::optional<Delivery> fastest;
    for (const auto& [vote, delivery] : deliveries)
        if (!fastest || delivery.delay < fastest->delay) fastest = delivery;
    return fastest;
}

// Returns how far the clock of `other` is ahead, or nothing if the logs do not show that.
std::optional<LogTime> clockOffset(const Server& reference, const Server& other) {
    const auto there = fastestDelivery(reference, other), back = fastestDelivery(other, reference);
    if (!there && !back) return std::nullopt;

    // The vote to the server that was already running has not waited.
    const bool prefersThere = !back || (there && there->receiverAge > back->receiverAge);
    const LogTime estimate = prefersThere ? there->delay : -back->delay;
    if (isWholeZone(estimate)) return std::chrono::round<ZoneStep>(estimate);
    if (!there || !back) return std::nullopt;

    const auto isPossible = [&](LogTime offset) {
        return offset <= there->delay + kLoggingDelay && offset >= -back->delay - kLoggingDelay;
    };
    if (isPossible(0ms)) return 0ms;

    // Only a prompt exchange in both directions shows that the votes belong to the same election.
    const bool isExchange = there->delay + back->delay <= kLongElection;
    return isExchange && isPossible(estimate) ? std::optional(estimate) : std::nullopt;
}

void shiftClock(Server& server, LogTime offset, const Server& reference, std::vector<Sentence>& notes) {
    if (offset == 0ms) return;
    for (Entry& entry : server.entries)
        entry.time.value() -= offset;

    const Sentence amount = durationText(std::chrono::abs(offset));
    notes.push_back(
        offset > 0ms
            ? Core::tr("The votes suggest that the clock of %1 is %2 ahead of that of %3. Its times were "
                       "adjusted.",
                       server.name, amount, reference.name)
            : Core::tr(
                  "The votes suggest that the clock of %1 is %2 behind that of %3. Its times were adjusted.",
                  server.name, amount, reference.name));
}

} // namespace

void alignClocks(std::vector<Server>& servers, std::vector<Sentence>& notes) {
    const auto isComparable = [&](const Server& server) {
        return server.from() && findServer(servers, server.id) != nullptr;
    };

    std::size_t clocks = 0, timedClocks = 0;
    for (Server& first : servers) {
        if (first.clock != 0) continue;
        first.clock = ++clocks;
        if (first.from()) ++timedClocks;
        if (!isComparable(first)) continue;

        std::vector<const Server*> aligned{&first};
        for (std::size_t next = 0; next < aligned.size(); ++next) {
            for (Server& other : servers) {
                const auto offset = other.clock == 0 && isComparable(other)
                                        ? clockOffset(*aligned[next], other)
                                        : std::nullopt;
                if (!offset) continue;
                shiftClock(other, *offset, first, notes);
                other.clock = first.clock;
                aligned.push_back(&other);
            }
        }
    }

    if (timedClocks > 1)
        notes.push_back(Core::tr("The logs have too few votes in common to compare all clocks, so their "
                                 "times may not be comparable."));
}

} // namespace zk::explain
