// Election: how servers find out, before they talk Zab, who has the newest history and is to lead; and what
// they say to one another for that.
//
// It is a machine without sockets, threads or clocks. The driver (server::Node) calls start() when it begins
// to look for a leader, feeds it notifications and ticks, and carries out what take() returns. It also
// answers for a server that already follows or leads: a late comer must learn whom. FastElection is what all
// servers do; PolledElection is how it was done before.
#pragma once

#include "base/quorum.h"
#include "base/time.h"
#include "trace/trace.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace zk::election {

using trace::ServerState;
using trace::Vote;

// What a server tells another on the election port.
struct Notification {
    ServerState state = ServerState::Looking; // Looking, Following, Leading or Observing
    Vote vote;
    std::int32_t version = 2; // 0 from peers that send no version (28 or 40 bytes)
    std::string config;       // the quorum verifier's text
    bool operator==(const Notification&) const = default;
};
// The payload of one message: 44 bytes and the config (version 2). The frame's int length is the driver's.
std::string encode(const Notification& notification);
Result<Notification> decodeNotification(std::string_view payload);

// The first bytes of a connection to the election port, from its initiator.
struct Handshake {
    Sid sid = 0;
    std::vector<std::string> addresses; // "host:electionPort"; empty from peers before 3.5
    bool operator==(const Handshake&) const = default;
};
std::string encode(const Handshake& handshake); // protocol version -65536
// Takes a handshake off the front of `stream`; null where it is not whole yet. Errors: Errc::Malformed.
Result<std::optional<Handshake>> takeHandshake(std::string_view& stream);

inline constexpr std::int32_t kMessageLimit = 524'288; // bytes of one message's payload
inline constexpr Sid kAnonymous = INT64_MAX;
// The zxid in the vote of a server that has no data. Such a vote does not count.
inline constexpr Zxid kNoData{-1};
// What a server without a vote proposes, which is to ask.
inline constexpr std::int64_t kNobody = INT64_MIN;
constexpr Vote nobodysVote(std::int64_t round) {
    return {kNobody, Zxid(kNobody), round, kNobody};
}

struct ElectionOptions {
    Sid self = 0; // who does not vote observes
    Quorum quorum;
    std::set<Sid> everyone; // voters and observers
    std::string config;     // sent along with each vote
    Duration minInterval = std::chrono::milliseconds(200), maxInterval = std::chrono::seconds(60);
    // The last wait: a quorum has our vote, and somebody who can be reached may have a better one.
    Duration finalizeWait = std::chrono::milliseconds(200);
    // Wait also where nobody is left from whom it could come, as Apache's servers do.
    bool alwaysWaits = false;
};

struct Outgoing {
    Sid to = 0;
    Notification notification;
};

struct Decision {
    Vote vote;                                  // the winner
    ServerState state = ServerState::Following; // what we are to become: Leading, Following or Observing
};

struct Ready {
    std::vector<Outgoing> send;      // at once; the latest one to a peer replaces an unsent one
    bool connectAll = false;         // see to it that there is a connection to every voter
    std::optional<Decision> decided; // leave LOOKING
    // What was decided does not hold any more, and we did not serve yet: start() is due.
    bool undone = false;
    Instant wakeAt = kNever; // call tick() then
};

// How a server finds its leader. All servers of an ensemble go by the same rules.
class Election {
  public:
    virtual ~Election() = default;

    // Begins a new round: LOOKING, with our own last logged zxid and current epoch as the first proposal.
    virtual void start(Instant now, Zxid lastLogged, std::int64_t currentEpoch) = 0;
    virtual void receive(Instant now, Sid from, const Notification& notification) = 0;
    virtual void tick(Instant now) = 0;
    // Whom we can reach, as the driver knows it: a connection has ended or could not be made; there is one
    // again. Until then everybody counts as one who may answer.
    virtual void unreachable(Instant now, Sid peer) = 0;
    virtual void reachable(Sid peer) = 0;
    // We serve in this epoch: from now on our vote carries it, so that late comers find equal votes.
    virtual void epochAgreed(std::int64_t epoch) = 0;
    // Others vote from now on. Where this server is looking, start() is due.
    virtual void setMembers(Quorum quorum, std::set<Sid> everyone, std::string config) = 0;
    // During a membership change, a quorum of these voters is enough to confirm that another server already
    // leads. Otherwise, a change that was never committed could keep this server out for ever.
    virtual void setCommittedVoters(const Quorum& /*voters*/) {}
    // The last leader has named the next one, so nobody needs to be elected. Call it behind start().
    virtual void appoint(Sid leader) = 0;

    virtual bool looking() const = 0;
    virtual const Vote& vote() const = 0; // the current proposal, or what was decided
    virtual Ready take() = 0;
};

// Does `candidate` beat `current`? Higher epoch, else higher zxid, else higher sid; weight 0 never.
bool beats(const Vote& candidate, const Vote& current, const Quorum& quorum);

} // namespace zk::election
