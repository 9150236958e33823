// The rules about what clients do, and how long their requests take.
#include "base/time_format.h"
#include "health/rules.h"
#include "health/rules_wording.h"

#include <algorithm>

namespace zk::health::rules {

using namespace std::chrono_literals;

namespace {

constexpr int kRecentPolls = 12;

// What the visible sessions reveal about the source of the writes.
struct WriteSource {
    const ClientLoad* session = nullptr; // The session that sends most of them, if there is one.
    std::string host;                    // The address that does, if there is one.
};

// `cons` counts a session's requests without distinguishing reads, and shows only its last operation. A
// session is therefore named only if it sends enough requests, and either was seen writing in every poll, or
// was seen writing recently while the ensemble received too few other requests.
WriteSource findWriteSource(const Situation& situation, double writesPerSecond) {
    constexpr double kMost = 0.6, kNearlyAll = 0.8;
    const double enough = kMost * writesPerSecond;

    const ClientLoad* busiest = nullptr;
    std::map<std::string_view, double> steadyByHost;
    double listed = 0, received = 0, ofWriters = 0;
    for (const MemberTrend& member : situation.members) {
        received += member.member.value(Metric::Requests).value_or(0);
        for (const ClientLoad& each : member.clients) {
            listed += each.perSecond.value_or(0);
            if (!each.perSecond || each.wroteAt < situation.ago(kRecentPolls)) continue;
            ofWriters += *each.perSecond;
            if (each.writingPolls >= 3) steadyByHost[each.host] += *each.perSecond;
            if (!busiest || each.perSecond > busiest->perSecond) busiest = &each;
        }
    }

    WriteSource source;
    if (busiest && busiest->perSecond >= std::max(enough, kNearlyAll * ofWriters)) {
        const double others = std::max(listed, received) - busiest->perSecond.value();
        if (busiest->writingPolls >= 3 || (!situation.hidesClients() && others <= writesPerSecond - enough))
            source.session = busiest;
    }

    for (const auto& [host, rate] : steadyByHost)
        if (rate >= std::max(enough, kMost * ofWriters)) source.host = host;
    if (source.session) source.host = source.session->host;
    return source;
}

Sentence describeSource(const WriteSource& source) {
    if (source.session)
        return Core::tr("Session %1 sends %2 {request|requests} per second.", hex(source.session->session),
                        grouped(source.session->perSecond.value()));
    if (!source.host.empty()) return Core::tr("The busiest client is %1.", source.host);
    return Core::tr("The polls do not show who sends them.");
}

// The writes of the latest polls.
struct WriteLoad {
    double perSecond = 0;       // The mean.
    double znodesPerSecond = 0; // The growth of the tree.
    double addedZnodes = 0;     // The growth since the tree was last seen not to grow.
};

// Returns the load if each of the latest polls had at least this many writes per second.
std::optional<WriteLoad> lastingWriteLoad(const MemberTrend& trend, double atLeast) {
    const std::size_t polls = trend.lastingPolls();
    if (trend.readings.size() <= polls) return std::nullopt;

    WriteLoad load;
    for (std::size_t age = 0; age < polls; ++age) {
        if (trend.before(age).writesPerSecond < atLeast) return std::nullopt;
        load.perSecond += trend.before(age).writesPerSecond.value() / static_cast<double>(polls);
    }

    std::size_t start = 0;
    while (start + 1 < trend.readings.size() && trend.before(start + 1).znodes &&
           trend.before(start + 1).znodes < trend.before(start).znodes)
        ++start;
    if (start >= polls) {
        const Reading &now = trend.before(0), &earlier = trend.before(polls);
        load.znodesPerSecond = (now.znodes.value() - earlier.znodes.value()) / inSeconds(now.at - earlier.at);
        load.addedZnodes = now.znodes.value() - trend.before(start).znodes.value();
    }
    return load;
}

// Returns the surveyed znode that accounts for much of the tree's growth, or "".
std::string fastestGrowingParent(const Situation& situation, const WriteLoad& load) {
    const auto top = std::ranges::max_element(situation.znodes, {},
                                              [](const auto& each) { return each.second.addedChildren; });
    const bool matters =
        top != situation.znodes.end() && static_cast<double>(top->second.addedChildren) >=
                                             load.znodesPerSecond * inSeconds(situation.interval);
    return matters ? top->first : std::string();
}

} // namespace

// This rule tests the symptom, so it also covers the causes that no other rule knows.
void checkRequests(const Situation& situation, Alarm& alarm) {
    const std::optional<Timing> timing = situation.longestTiming();
    if (!situation.voting.quorum.exists) alarm.withdraw(kEnsemble);

    Sentence evidence;
    if (timing && situation.isSlow(*timing))
        evidence = Core::tr("%1 It was sent to %2. The fastest four-letter word took %3.", timing->text(),
                            client::toString(timing->server), durationText(situation.roundTrip));

    const Member* slowest = nullptr;
    std::chrono::duration<double, std::milli> latency{};
    for (const MemberTrend& each : situation.members)
        for (std::size_t age = 0; each.serves() && age < std::min(each.lastingPolls(), each.readings.size());
             ++age)
            if (const auto mean = each.before(age).latencyMs.value_or(0) * 1ms;
                mean >= Timing::kSlow && mean > latency) {
                slowest = &each.member;
                latency = mean;
            }
    if (slowest)
        evidence =
            followedBy(evidence, Core::tr("In a recent poll, writes through server %1 took %2 on average.",
                                          shortName(*slowest), latencyText(latency)));
    if (!evidence) return;

    Finding& finding = alarm.raise(kEnsemble, Core::tr("Requests are slow"), evidence);
    if (!situation.areWritesStalled()) return;

    finding.severity = Severity::Critical;
    finding.title = Core::tr("Writes are stalled");
    finding.evidence = Core::tr("Nothing is being committed. %1", evidence);

    // The followers of a frozen leader keep their role until syncLimit has passed.
    const Sentence failures = describeFailures(situation);
    if (situation.reference()->member.state != State::Following || !failures) return;
    finding.title = Core::tr("Writes are stalled, and no leader responds");
    finding.evidence = followedBy(failures, finding.evidence);
}

// The counter shows attempts, which have no effect on a replaced leader, so only the latest leader counts.
void checkExpiries(const Situation& situation, Alarm& alarm) {
    constexpr auto kMonitorSessionLifetime = 45s; // Its timeout, which the server rounds up to a tick.
    const MemberTrend* leader = situation.reference();
    if (!leader) return;

    const Instant from = situation.ago(kRecentPolls);
    const Instant ownExpiredAt = situation.disruptedAt + kMonitorSessionLifetime + situation.interval;
    const double expired = leader->sumSince(from, &Reading::expiredSessions);
    double connections = 0;
    for (const MemberTrend& each : situation.members)
        connections += each.metric("num_alive_connections").value_or(0);

    const double many = std::max(5.0, (connections + expired) / 20);
    if (expired < many) return;

    Finding& finding = alarm.raise(kEnsemble, Core::tr("A server tried to expire many sessions"),
                                   Core::tr("It made at least %1 attempts in the last %2.", grouped(expired),
                                            durationText(situation.interval * kRecentPolls)));
    if (leader->sumSince(std::max(from, ownExpiredAt), &Reading::expiredSessions) >= many) return;

    finding.severity = Severity::Info;
    finding.evidence = followedBy(finding.evidence,
                                  Core::tr("They may include sessions that health checks could not close."));
}

// Heavy load is not a flood. It becomes one if a single session causes a surge, or if it adds more znodes
// than a deployment usually does.
void checkWrites(const Situation& situation, Alarm& alarm) {
    constexpr double kLoopRate = 10, kSurgeRate = 50, kFloodRate = 100; // Writes per second.
    constexpr double kSurgeFactor = 10, kManyZnodes = 5000;

    const MemberTrend* reference = situation.reference();
    if (!reference) return alarm.withdraw(kEnsemble);
    const Finding* current = alarm.active(kEnsemble);
    const auto load = lastingWriteLoad(*reference, kLoopRate / (current ? 2 : 1));
    if (!load) return;

    const auto usual = situation.writes.median(reference->lastingPolls());
    const bool surges = usual && load->perSecond >= kSurgeFactor * *usual;
    const bool fills = load->znodesPerSecond >= load->perSecond / 2;
    const WriteSource source = findWriteSource(situation, load->perSecond);
    const bool writer = source.session != nullptr;

    // A flood that lasts becomes the usual rate, so it keeps the severity that it had.
    const bool wasSerious = current && current->severity == Severity::Warning;
    const bool harmful = (fills && load->addedZnodes >= kManyZnodes) || (writer && (surges || wasSerious));
    const bool isHeavy = lastingWriteLoad(*reference, kFloodRate / (wasSerious ? 2 : 1)).has_value();
    const bool serious = isHeavy && harmful;
    const bool isHiddenSurge = surges && situation.hidesClients() && load->perSecond >= kSurgeRate;
    if (!writer && !(isHeavy && fills) && !isHiddenSurge) return;

    Sentence evidence =
        surges ? Core::tr("The ensemble commits %1 {write|writes} per second; the usual rate is %2.",
                          grouped(load->perSecond), grouped(*usual))
               : Core::tr("The ensemble commits %1 {write|writes} per second.", grouped(load->perSecond));
    evidence = followedBy(evidence, describeSource(source));

    const std::string& host = source.host;
    const std::string path = fills ? fastestGrowingParent(situation, *load) : std::string();
    if (fills)
        evidence = followedBy(
            evidence,
            path.empty()
                ? Core::tr("The tree grows by %1 {znode|znodes} per second.", grouped(load->znodesPerSecond))
                : Core::tr("The tree grows by %1 {znode|znodes} per second, fastest under %2.",
                           grouped(load->znodesPerSecond), path));

    Sentence title = Core::tr("The tree is growing quickly");
    if (writer && serious)
        title = Core::tr("Client %1 floods the ensemble with writes", host);
    else if (writer)
        title = Core::tr("Client %1 sends most of the writes", host);
    else if (serious)
        title = Core::tr("A flood of writes is filling the tree");
    else if (surges)
        title = Core::tr("The write rate has risen sharply");

    Finding& finding = alarm.raise(kEnsemble, title, evidence);
    finding.client = host;
    finding.path = path;
    if (!serious) finding.severity = Severity::Info;
    if (host.empty()) finding.page = Finding::Page::Activity;
}

// `cons` does not distinguish reads, but requests beyond the ensemble's write rate cannot be writes.
void checkReads(const Situation& situation, Alarm& alarm) {
    constexpr double kFloodRate = 200, kShare = 0.8;
    const MemberTrend* reference = situation.reference();
    if (!reference) return alarm.withdraw(kEnsemble);

    const SessionList sessions = situation.sessions.list();
    const SessionInfo* busiest = nullptr;
    double total = 0;
    for (const SessionInfo& each : *sessions) {
        if (each.isMonitor || each.status != SessionInfo::Status::Connected || !each.requestsPerSecond)
            continue;
        total += *each.requestsPerSecond;
        if (!busiest || each.requestsPerSecond > busiest->requestsPerSecond) busiest = &each;
    }

    // Writes that arrive in a burst are counted before they are committed, so the last operation must be a
    // read.
    constexpr std::string_view kReads[] = {"GETD", "GETC", "GETA", "EXIS", "MLTR"};
    if (!busiest || std::ranges::count(kReads, busiest->lastOperation) == 0) return;
    const double rate = busiest->requestsPerSecond.value();
    if (rate < kShare * total || reference->readings.size() < 2) return;

    // The members are polled at different moments, so the rates of a single poll are not comparable.
    const auto writes = reference->before(0).writesPerSecond;
    const auto earlierWrites = reference->before(1).writesPerSecond;
    if (!writes || !earlierWrites) return;
    if (busiest->sustainedRequestsPerSecond < std::max({kFloodRate, 4 * *writes, 4 * *earlierWrites})) return;

    alarm
        .raise(kEnsemble, Core::tr("Client %1 sends many reads", busiest->host),
               Core::tr("Session %1 sends %2 of the %3 requests per second of all visible sessions.",
                        hex(busiest->id), grouped(rate), grouped(total)))
        .client = busiest->host;
}

void checkWatches(const Situation& situation, Alarm& alarm) {
    constexpr double kFewestAdded = 10'000, kAddedPerSecond = 1000;
    const Series& totals = situation.watches;
    if (totals.size() < 3) return;
    const double usual = totals.median(2).value(), lasting = std::min(totals.before(0), totals.before(1));
    bool climbs = true;
    for (std::size_t age = 0; age < std::min<std::size_t>(totals.size() - 1, 3); ++age)
        if (totals.before(age) - totals.before(age + 1) < kAddedPerSecond * inSeconds(situation.interval))
            climbs = false;
    if (lasting - usual < kFewestAdded || (lasting < 2 * usual && !climbs)) return;

    const MemberTrend* member = nullptr;
    const Reading* steepest = nullptr;
    for (const MemberTrend& each : situation.members)
        for (const Reading& reading : each.readings)
            if (!steepest || reading.addedWatches > steepest->addedWatches) {
                member = &each;
                steepest = &reading;
            }
    Finding& finding = alarm.raise(kEnsemble, Core::tr("The number of watches has risen sharply"),
                                   Core::tr("The servers hold %1 watches; the usual number is %2.",
                                            grouped(totals.before(0)), grouped(usual)));
    if (!steepest || steepest->addedWatches == 0) return;
    finding.member = member->member.address;
    finding.metric = Metric::Watches;
    finding.client = steepest->watchingHost;
    finding.evidence = followedBy(
        finding.evidence, finding.client.empty()
                              ? Core::tr("They rose fastest on server %1.", shortName(member->member))
                              : Core::tr("They rose fastest on server %1, whose busiest client then was %2.",
                                         shortName(member->member), finding.client));
}

} // namespace zk::health::rules
