// The rule about slow disks. A server counts a sync only when it has completed, so the slowest disks show as
// an absence of syncs.
#include "base/time_format.h"
#include "health/rules.h"
#include "health/rules_wording.h"

#include <algorithm>

namespace zk::health::rules {

using namespace std::chrono_literals;

namespace {

constexpr int kSyncHistoryPolls = 60;
constexpr double kSlowAloneMs = 250, kStallMs = 1000;
constexpr double kCriticalSyncMs = 500; // A disk is critical if no recent poll had a lower mean.
constexpr auto kShortestStall = 1500ms;
// The monitor's session may be written just after the first of a check's three polls, which are 1 s apart.
constexpr auto kShortestWaitForLog = 800ms;

// Returns the mean fsync times of the latest polls in which the member synced its log, lowest first.
std::vector<double> recentSyncTimes(const Situation& situation, const MemberTrend& trend) {
    std::vector<double> times;
    for (std::size_t age = 0; trend.serves() && age < trend.readings.size(); ++age) {
        const Reading& reading = trend.before(age);
        if (times.size() == trend.lastingPolls() || reading.at < situation.ago(kSyncHistoryPolls)) break;
        if (reading.fsyncMs) times.push_back(*reading.fsyncMs);
        if (!reading.continues) break;
    }
    std::sort(times.begin(), times.end());
    return times;
}

// Returns the typical fsync time of the fastest other member.
std::optional<double> bestOtherSyncTime(const Situation& situation, const MemberTrend& trend) {
    std::optional<double> best;
    for (const MemberTrend& other : situation.members) {
        const std::vector<double> times = recentSyncTimes(situation, other);
        if (&other != &trend && !times.empty() && (!best || times[times.size() / 2] < *best))
            best = times[times.size() / 2];
    }
    return best;
}

// Returns true if the poll's syncs took a second longer than usual. One stall among many fast syncs barely
// changes their mean, and changes the server's maximum only if it is the longest since the server started.
bool hasStalled(const MemberTrend& trend, const Reading& reading) {
    constexpr double kLeastAllowanceMs = 5;
    if (reading.newLongestSyncMs >= kStallMs) return true;
    if (!reading.fsyncMs || trend.metric("max_fsynctime").value_or(kStallMs) < kStallMs) return false;

    double allowanceMs = kSlowAloneMs;
    for (const Reading& each : trend.readings)
        if (each.fsyncMs) allowanceMs = std::min(allowanceMs, std::max(2 * *each.fsyncMs, kLeastAllowanceMs));
    return reading.totalSyncMs >= kStallMs + (reading.syncs.value() - 1) * allowanceMs;
}

Sentence describeSyncs(const Reading& reading) {
    if (reading.newLongestSyncMs >= kStallMs)
        return Core::tr("A recent fsync took %1 there.", latencyText(reading.newLongestSyncMs * 1ms));
    return Core::tr("Between two recent polls, %1 {fsync|fsyncs} completed there, taking %2 in total.",
                    grouped(reading.syncs.value()), latencyText(reading.totalSyncMs * 1ms));
}

// Each of the next four functions returns the evidence for a slow disk, or an empty message.

// Finds syncs that were slow in each of the latest polls. `leniency` scales the limits.
Sentence findSteadilySlowSyncs(const Situation& situation, const MemberTrend& trend, double leniency) {
    constexpr double kSlowMs = 100, kFactor = 5;
    const std::vector<double> times = recentSyncTimes(situation, trend);
    if (times.size() < trend.lastingPolls() || times.front() < kSlowMs * leniency) return {};

    const double lowest = times.front();
    const Sentence typical = latencyText(times[times.size() / 2] * 1ms);
    if (const auto best = bestOtherSyncTime(situation, trend); best && lowest >= kFactor * *best)
        return Core::tr("On average, fsync takes %1 there and %2 on the fastest other server.", typical,
                        latencyText(*best * 1ms));
    if (lowest >= kSlowAloneMs * leniency) return Core::tr("On average, fsync takes %1 there.", typical);
    return {};
}

// Finds a member that applies what the others have committed, while its own sync does not complete. One poll
// with writes is not enough, because their sync may have been counted just before it.
Sentence findUnfinishedSync(const MemberTrend& trend) {
    // With forceSync=no, or syncEnabled=false on an observer, a server never syncs.
    if (trend.member.observer || trend.metric("cnt_fsynctime").value_or(0) == 0) return {};

    // Vivarium reports its write in progress. Without one, it has logged these transactions earlier.
    if (const auto age = trend.metric("disk_write_age_ms"); age && *age * 1ms < kShortestStall) return {};

    std::size_t pollsWithWrites = 0;
    Instant since = trend.before(0).at;
    for (std::size_t age = 0; age + 1 < trend.readings.size() && trend.before(age).syncs == 0; ++age) {
        if (trend.before(age).writesPerSecond.value_or(0) == 0) continue;
        ++pollsWithWrites;
        since = trend.before(age + 1).at;
    }

    const Duration stalled = trend.before(0).at - since;
    if (pollsWithWrites < 2 || stalled < kShortestStall) return {};
    return Core::tr(
        "No fsync has completed there for at least %1, although the ensemble has committed writes.",
        durationText(stalled));
}

// Finds a write that the member itself reports as unfinished. On a quiet ensemble, it is the only sign of a
// hung volume, and it may be the monitor's own session.
Sentence findWaitingWrite(const MemberTrend& trend) {
    if (const auto age = trend.metric("disk_write_age_ms"); age && *age * 1ms >= kShortestStall)
        return Core::tr("A disk write has been in progress there for %1.", durationText(*age * 1ms));

    const Reading& latest = trend.before(0);
    const auto isIdle = [](const Reading& reading) { return !reading.awaitsFlush; };
    const auto firstWaiting = std::find_if(trend.readings.rbegin(), trend.readings.rend(), isIdle).base();
    if (firstWaiting == trend.readings.end() || latest.at - firstWaiting->at < kShortestWaitForLog) return {};
    return Core::tr("A write to its transaction log has been in progress for at least %1.",
                    durationText(latest.at - firstWaiting->at));
}

// Finds a stall, or syncs that exceeded the server's own threshold. The latest sync counts until another one
// completes, which on a slow disk can take many polls.
Sentence findVerySlowSync(const MemberTrend& trend) {
    double overThreshold = 0;
    bool areOlderOutdated = false;
    for (std::size_t age = 0; age < trend.readings.size(); ++age) {
        if (age >= trend.lastingPolls() && areOlderOutdated) break;

        const Reading& reading = trend.before(age);
        if (hasStalled(trend, reading)) return describeSyncs(reading);

        areOlderOutdated = areOlderOutdated || reading.fsyncMs || !reading.continues;
        if (!reading.fsyncMs) overThreshold += reading.slowSyncs; // ZooKeeper 3.5 reports only this count.
    }

    if (overThreshold == 0) return {};
    return Core::tr("%1 recent {fsync|fsyncs} exceeded the server's warning threshold.",
                    grouped(overThreshold));
}

void raiseStuckWrite(const Situation& situation, const MemberTrend& member, Alarm& alarm) {
    Finding& finding = alarm.raise(
        member, Core::tr("Server %1 is waiting for its own disk", shortName(member.member)),
        Core::tr("A disk write has been in progress for %1. Until it completes, the server acknowledges no "
                 "writes. A voter in this state does not count towards the quorum.",
                 durationText(member.stuckWrite.value())));

    if (situation.voting.isBlockedByDisks()) finding.severity = Severity::Critical;
}

} // namespace

void checkDisk(const Situation& situation, Alarm& alarm) {
    for (const MemberTrend& each : situation.members) {
        if (each.stuckWrite) {
            raiseStuckWrite(situation, each, alarm);
            continue;
        }
        if (!each.serves()) {
            alarm.withdraw(subjectOf(each));
            continue;
        }

        const Sentence unfinished = findUnfinishedSync(each);
        Sentence evidence = findSteadilySlowSyncs(situation, each, alarm.active(subjectOf(each)) ? 0.5 : 1);
        if (!evidence) evidence = unfinished;
        if (!evidence) evidence = findWaitingWrite(each);
        if (!evidence) evidence = findVerySlowSync(each);

        const std::vector<double> times = recentSyncTimes(situation, each);
        if (!evidence) {
            // Only a completed sync can show that the disk has recovered.
            if (times.empty()) alarm.withdraw(subjectOf(each));
            continue;
        }

        Finding& finding =
            alarm.raise(each, Core::tr("Server %1 has a slow disk", shortName(each.member)), evidence);
        finding.metric = Metric::Fsync;
        if (unfinished || (!times.empty() && times.front() >= kCriticalSyncMs))
            finding.severity = Severity::Critical;
    }
}

} // namespace zk::health::rules
