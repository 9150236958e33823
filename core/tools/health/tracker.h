// Tracker turns the samples of an ensemble's members into reports. It derives rates from consecutive samples,
// applies the rules (rules.h) and records events. It performs no I/O, reads no clock and uses bounded memory.
// Use it on one thread.
#pragma once

#include "health/report.h"
#include "health/survey.h"

namespace zk::health {

// The default of jute.maxbuffer, in bytes.
inline constexpr std::int64_t kDefaultPacketLimit = 0xfffff;

class Tracker {
  public:
    // The time windows of the rules are multiples of `interval`, which is the time between polls.
    // `packetLimit` is the ensemble's jute.maxbuffer in bytes, which servers do not report.
    Tracker(Duration interval, std::int64_t packetLimit);
    Tracker(Tracker&&) noexcept;
    Tracker& operator=(Tracker&&) noexcept;
    ~Tracker();

    // Changes the packet limit, and keeps the trends.
    void setPacketLimit(std::int64_t bytes);
    // Sets the servers. The state of those that remain is kept.
    void setMembership(const Membership& membership);
    // Records the result of one poll. A sample of an unknown member is ignored.
    void addSample(const client::Address& member, Sample sample);
    // Records the result of a survey. Pass an empty list if the tree cannot or must not be surveyed.
    void addSurvey(std::vector<ZnodeSize> znodes, Instant now);
    // Marks a session as one of the monitor's own.
    void setMonitorSession(SessionId id);
    // Leaves these metrics empty for each poll whose period includes `now`, because the monitor's own
    // requests have changed them.
    void excludeOwnRequests(std::initializer_list<Metric> metrics, Instant now);
    // Records why the servers rejected the monitor's credentials. Pass an empty message if they did not.
    void setLoginProblem(Sentence problem);
    // Records the time of a request on a member, which expires after a few polls. A request that is still
    // waiting counts only if it is slow. A single check keeps its first timing, unless a later one is slow
    // and longer.
    void addTiming(const Timing& timing, bool isSingleCheck);
    // Returns the report. The rules are applied whenever data arrives, so the findings do not depend on how
    // often this is called. Each event is returned once.
    Report report(Instant now, WallTime time);

    // The number of events that are kept between two reports. The oldest ones are dropped first.
    static constexpr std::size_t kEventsKept = 256;

  private:
    class Impl;
    std::unique_ptr<Impl> impl_;
};

} // namespace zk::health
