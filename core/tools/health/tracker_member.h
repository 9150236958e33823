// MemberTrend keeps the recent polls of one member, and turns the server's counters into current metrics.
#pragma once

#include "health/report.h"
#include "health/server_list.h"
#include "health/tracker_series.h"

#include <deque>

namespace zk::health::rules {

// A Reading holds the metrics from one poll of a serving member. A metric is empty if it is unknown.
struct Reading {
    Instant at;
    bool continues = false; // True unless the server stopped serving or restarted since the previous reading.
    std::optional<Zxid> zxid;
    std::optional<double> znodes;
    bool awaitsFlush = false; // True if an Apache member has begun a flush of its log, and completed none.
    // These describe the time since the previous reading.
    std::optional<double> latencyMs, syncs, fsyncMs, writesPerSecond, requestsPerSecond;
    double totalSyncMs = 0, newLongestSyncMs = 0; // The latter is 0 unless the server's maximum has risen.
    double addedWatches = 0, expiredSessions = 0, rejectedConnections = 0, slowSyncs = 0, mismatches = 0;
    std::string
        watchingHost; // The address of the busiest session, if its requests explain the added watches.
};

// The recent requests of one session.
struct ClientLoad {
    SessionId session = 0;
    std::string host;
    std::int64_t received = 0;
    std::optional<double> perSecond; // The request rate is smoothed over about three polls.
    int writingPolls = 0;            // The last operation was a write in this many consecutive polls.
    std::optional<Instant> wroteAt;  // The latest poll that showed a write was at this time.
};

// Returns the number of transactions from one zxid to another; it is negative if `to` is older. Across epochs
// it counts only those of the newer epoch, because the length of the older one is unknown.
double transactionsBetween(Zxid from, Zxid to, Product product);

class MemberTrend {
  public:
    static constexpr std::size_t kReadings = 60;

    // What the digests of the latest transactions under the current leader have shown.
    enum class Digests { Unknown, Match, Differ };

    explicit MemberTrend(Duration interval) : directory(interval, 576), interval_(interval) {}
    void addSample(Sample sample);
    // Prevents the next reading from being compared with the previous one.
    void interrupt() { interrupted_ = true; }

    bool serves() const { return isServing(member.state); }
    bool fails() const { return member.state == State::Down || member.state == State::NotResponding; }
    // Returns the ID of the server at this address, if its server list or the roster reveals it.
    std::optional<Sid> serverId() const { return serverList.owner() ? serverList.owner() : member.id; }
    // Returns the metric from the latest poll, or nothing if the member is not serving.
    std::optional<double> metric(std::string_view key) const;
    // Returns the reading `age` polls before the latest one. Precondition: age < readings.size().
    const Reading& before(std::size_t age) const { return readings[readings.size() - 1 - age]; }
    // Returns the sum of a field over the readings since `from`.
    double sumSince(Instant from, double Reading::* figure) const;
    // Returns for how many polls a condition must hold to count as lasting: 3, or 2 early in monitoring.
    std::size_t lastingPolls() const { return readings.size() <= 3 ? 2 : 3; }

    // Returns true if the server persistently counts connections that it does not list.
    bool hasUnlistedClients() const { return pollsWithUnlisted >= lastingPolls(); }

    Member member; // Holds only the results of this address's polls. Situation::describe() adds the rest.
    State reportedState = State::Unknown; // The latest event reported this state from describe().
    bool isAlias =
        false; // True if the address is shared, or seems to lead to the same server as another one.
    std::optional<admin::NotServing> notServing; // From the latest poll; see Sample::notServing.
    std::optional<Duration> stuckWrite; // The age of a disk write that the latest poll reported as stuck.
    std::optional<Timing> timing;       // See Situation::timingOf().
    Instant timingExpiresAt;
    std::size_t polls = 0;
    Instant polledAt, stateSince;
    std::deque<Reading> readings; // The oldest is first. There is at least one if serves() is true.
    // The latest metrics and settings. A single poll that lacks one does not remove it.
    decltype(Sample::metrics) metrics;
    decltype(Sample::settings) settings;
    ServerList serverList;          // Empty if it is unknown, or if the member is not serving.
    bool listMayBeOutdated = false; // See Sample::listMayBeOutdated().
    std::size_t pollsWithoutMetrics = 0, pollsWithoutClients = 0, pollsWithUnlisted = 0;
    std::vector<ClientLoad> clients; // The clients are sorted by session.
    // The address with the most connections, and their number.
    std::string mostConnectedHost;
    std::size_t mostConnections = 0;
    Digests digests = Digests::Unknown;
    bool connectTimedOut = false;         // See Sample::connectTimedOut.
    std::optional<double> directoryBytes; // The size of the snapshots and logs.
    Series directory;                     // Tracks directoryBytes, for two days if polls are 5 s apart.

  private:
    void takeState(const Sample& sample);
    Reading read(const Sample& sample);
    std::optional<double> increase(const Sample& sample, std::string_view key) const;
    bool awaitsFlush(const Sample& sample) const;
    void takeDigests(const Sample& sample, const Reading& reading);
    void takeClients(const Sample& sample, Reading& reading);
    void takeMetrics(Sample& sample);

    Duration interval_;
    bool interrupted_ = true; // True if the server may have restarted since the latest reading.
    Instant clientsAt_;
};

} // namespace zk::health::rules
