// ZxidRecorder records the zxids, states and elections of servers that report their own events: those of a
// lab, a simulation or a recording. It produces the same MetricHistory as the archive of polled servers, so
// one chart shows both. All times are on the clock of the events. Use each recorder on one thread.
#pragma once

#include "ensemble/ensemble.h"
#include "health/outage_log.h"

namespace zk::health {

class ZxidRecorder {
  public:
    // sample() discards what is older than this.
    static constexpr std::chrono::minutes kKept{15};
    // The interval at which a live ensemble should be sampled. A serving server does not count as behind for
    // transactions that are younger than this, because they are normally still in flight.
    static constexpr std::chrono::milliseconds kSampleInterval{100};

    // Records the current members and their zxids. It records their states only if they are new or if
    // `eventsMissed` is true, because events have the exact times.
    void sample(const std::vector<ensemble::ServerView>& servers, Instant at, bool eventsMissed = false);
    // Records which links are cut, so that the outage of a partition is measured from its true start.
    void sampleLinks(const ensemble::Links& cuts, Instant at);
    // Records events. It ignores those of servers that sample() has not seen.
    void recordEvents(const std::vector<trace::Event>& events);
    // Marks a period in which a polled server was not polled, so that the history has no values and no state
    // for it. Call this after recordEvents(). `to` is kNever if polling has not resumed.
    void addGap(Sid sid, Instant from, Instant to);

    // Returns the zxids, lags and commit rates of at most `range` before `to`, and reveals nothing later. If
    // the record is younger than that, the history covers a shorter round span of at least `shortest`.
    MetricHistory history(Instant to, std::chrono::seconds range, std::chrono::seconds shortest) const;
    // Returns when a zxid, a state or the list of members last changed.
    Instant lastChange() const { return lastChange_; }
    // Returns true if the servers are running, but cannot accept writes.
    bool hasOutage() const { return !polled_ && outages_.inProgress(); }

  private:
    using ServerState = trace::ServerState;
    // Each entry of the maps is valid until the next one.
    struct Server {
        std::map<Instant, std::optional<Zxid>> zxids; // An entry is empty if the server reported no zxid.
        std::map<Instant, ServerState> states;        // Never empty.
        std::optional<Zxid> lastLogged; // The log ended with this zxid at the latest change of state.
        std::set<Instant> gaps;         // These entries of `states` start a gap.
        std::optional<Zxid> zxidAt(Instant at) const;
        ServerState state() const { return states.rbegin()->second; }
    };
    struct PolledElection {
        Instant from, at; // The election happened in this period. `at` is the poll that revealed it.
        Sid winner = 0;
        std::int64_t epoch = 0;
    };

    void setZxid(Server& server, std::optional<Zxid> zxid, Instant at);
    void setState(Server& server, ServerState state, Instant at);
    void beginEpoch(Sid leader, std::int64_t epoch, Instant at);
    std::optional<double> distance(Zxid from, Zxid to) const;
    std::optional<Zxid> leaderZxid(Instant at) const;
    void addPoints(MetricHistory& history, Instant at) const;
    void addPhases(MetricHistory& history, const Server& server, Instant to) const;
    void addPolledElections(MetricHistory& history) const;

    std::map<Sid, Server> servers_;
    OutageLog outages_;
    std::vector<PolledElection> polledElections_;
    std::map<std::int64_t, Zxid> beforeEpoch_; // The last transaction before each epoch, if it is known.
    std::int64_t epoch_ = 0;
    Instant start_ = kNever, lastChange_;
    bool polled_ = false; // True if events are inferred from polls, so their times and causes are unknown.
};

} // namespace zk::health
