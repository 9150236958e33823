// A Situation is everything that a Tracker knows about an ensemble. The Tracker updates it, and the rules
// read it.
#pragma once

#include "health/quorum_rule.h"
#include "health/survey.h"
#include "health/tracker_member.h"

namespace zk::health::rules {

// The quorum, and how certain its numbers are.
struct Voting {
    // Loss specifies how certain it is that the quorum is lost.
    enum class Loss {
        None,           // There is a quorum, or nothing suggests otherwise.
        Unknown,        // The monitored servers have failed, but the others may form a quorum.
        AmongReachable, // A quorum would need servers that cannot be reached.
        Certain,        // So many voters report that they are not serving that no quorum remains.
    };

    Quorum quorum; // describeQuorum() completes it.
    Loss loss = Loss::None;
    bool allPolled = false;   // True once every member has been polled.
    bool sizeKnown = false;   // False if `voters` is only the number of known members.
    bool settled = false;     // False if some samples are older than the latest change of the voters.
    bool exact = false;       // False if more voters than `serving` may be serving.
    bool standalone = false;  // True if the only voter is a standalone server.
    bool listsDiffer = false; // True if two members run with different server lists.
    std::size_t seen = 0;     // The voters whose own polls show that they are in the quorum.
    QuorumRule rule;
    VoterSet serving; // Has the IDs of the voters that are certain to be serving.
    VoterSet failed;  // The polled voters that are not serving, or are unreachable and may be down.
    VoterSet stuck;   // The serving voters that cannot acknowledge writes, because their disk is stuck.
    std::optional<client::Address>
        silentLeader; // The leader, if it does not serve clients (leaderServes=no).

    // Returns the serving voters, with the IDs of all that may be among them.
    VoterSet possiblyServing() const {
        return rule.allVoters().without({quorum.voters - quorum.serving, failed.ids});
    }
    // Returns true if stuck disks leave too few voters to commit a write.
    bool isBlockedByDisks() const {
        return exact && stuck.count > 0 && !rule.isMetBy(possiblyServing().without(stuck));
    }
};

// How a member's number of znodes compares with the leader's in their latest polls.
struct ZnodeCounts {
    enum class Result {
        Unknown,
        Equal,
        Skipped,   // No round had the same zxid, or built-in znodes may explain the difference.
        Apart,     // They seem to differ, but too few rounds had the same zxid to prove it.
        Different, // They differ at the same zxid.
    };
    Result result = Result::Unknown;
    const Reading *member = nullptr,
                  *leader = nullptr; // These have the same zxid if the result is Different.
};

// A surveyed znode and its growth.
struct ZnodeTrend {
    explicit ZnodeTrend(Duration interval) : valueBytes(interval), children(interval), sequence(interval) {}

    ZnodeSize size;
    std::int64_t addedChildren = 0; // This many children were added since the previous survey.
    Trend valueBytes, children, sequence;
};

struct Situation {
    Situation(Duration pollInterval, std::int64_t limit)
        : interval(pollInterval), packetLimit(limit), writes(interval, 1), watches(interval, 1),
          znodeCount(interval), dataBytes(interval), zxidCounter(interval) {}

    // Returns the time this many polls ago.
    Instant ago(int polls) const { return now - interval * polls; }
    // Returns the servers that were leading or standalone at the same time, or nothing if there is only one.
    // If no leader is monitored, its followers represent it.
    std::vector<const MemberTrend*> rivalLeaders() const;
    // Returns the most recent leader or standalone server, or else any serving member, or else null. The
    // metrics of the whole ensemble come from it.
    const MemberTrend* reference() const;
    // Returns the leader, or null if it is not polled or has a rival.
    const MemberTrend* leader() const;
    // Returns the number of transactions by which a member was at least behind the leader at this reading.
    std::optional<double> lag(const MemberTrend& member, const Reading& reading) const;
    // Compares the member's number of znodes with the leader's.
    ZnodeCounts compareZnodes(const MemberTrend& member) const;
    // Returns true if the member cannot be reached, although the leader reports that all voters follow it.
    bool isCountedByLeader(const MemberTrend& member) const;
    // Returns true if isCountedByLeader() is, and the leader would have noticed a failure by now.
    bool isOnlyUnreachable(const MemberTrend& member) const;
    // Returns true if the voter cannot be reached, and the leader confirms that it has left the quorum.
    bool isConfirmedDown(const MemberTrend& member) const;
    // Returns true if another member has been seen serving since this one entered its state. During an
    // election, the other members' samples may be older than the loss of the leader.
    bool othersServeDespite(const MemberTrend& member) const;
    // Returns true if the member may be a leader with leaderServes=no, which responds like a LOOKING server.
    bool mayLeadSilently(const MemberTrend& member) const;
    // Returns the members whose server lists are known to differ from that of this member.
    std::vector<const MemberTrend*> withOtherServerList(const MemberTrend& member) const;
    // Returns true if the member's list differs from another one, but may only be outdated.
    bool hasDoubtfulServerList(const MemberTrend& member) const;
    // Returns true if another member lists this one at an address that differs from its own server.N line.
    bool hasMoved(const MemberTrend& member) const;
    // Returns the member's timing, unless it has expired, there is no quorum, or the member is not serving.
    std::optional<Timing> timingOf(const MemberTrend& member) const;
    // Returns the longest of the members' timings.
    std::optional<Timing> longestTiming() const;
    bool isSlow(const Timing& request) const { return request.took - Timing::kSlow >= roundTrip; }
    // Returns true if requests are waiting, including the monitor's own, and nothing is being committed.
    bool areWritesStalled() const;
    // Returns true if there may be clients that no member lists.
    bool hidesClients() const;
    // Returns the member as it is reported, which includes what the other members reveal about it.
    Member describe(const MemberTrend& member) const;
    // Updates `voting` and MemberTrend::isAlias from the members' latest samples.
    void countVotes();
    // Returns the quorum with its summary.
    Quorum describeQuorum() const;
    // Returns the information that the servers do not provide.
    std::vector<Gap> gaps() const;

    Duration interval;
    std::int64_t packetLimit;
    Instant now;   // The latest data arrived at this time.
    WallTime time; // This is `now` by the wall clock.
    std::vector<MemberTrend> members;
    std::optional<std::size_t> configuredVoters;
    // After the number of voters has changed, samples from before this time may count the former voters.
    Instant votersSettleAt;
    Voting voting;
    Instant disruptedAt; // The latest start of monitoring, change of state, outage, election or slow request.
    Sentence loginProblem; // Explains why the servers rejected the monitor's credentials, if they did.
    std::map<Metric, Instant> ownRequestsAt; // The monitor's own requests last changed each metric then.
    Duration roundTrip = Duration::max();    // The shortest Sample::roundTrip of any member.
    std::deque<Instant> elections;           // Holds the times of the latest elections, oldest first.
    Series writes, watches;                  // Transactions per second, and the watches on all members.
    Trend znodeCount, dataBytes, zxidCounter;
    std::map<std::string, ZnodeTrend> znodes; // The key is the path.
    mutable SessionTracker sessions;          // This is mutable because listing the sessions updates a cache.
};

} // namespace zk::health::rules
