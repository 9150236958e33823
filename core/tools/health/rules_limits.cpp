// The rules about resources and counters that approach a limit.
#include "base/parse.h"
#include "base/time_format.h"
#include "health/rules.h"
#include "health/rules_wording.h"

#include <algorithm>

namespace zk::health::rules {

using namespace std::chrono_literals;

namespace {

constexpr double kWeekSeconds = 7 * 24 * 3600, kMegabyte = 1024 * 1024, kGigabyte = 1024 * kMegabyte;

// When a value counts as close to its limit. The shares are fractions of the limit.
struct Margin {
    double share;         // From this share on, it is close even if it does not grow.
    double forecastShare; // From this share on, it is close if it will reach the limit within `seconds`.
    double seconds;
};
constexpr Margin kResourceMargin{0.8, 0.8, 0}, kPacketMargin{0.8, 0.25, kWeekSeconds};
constexpr Margin kZxidMargin{0.95, 0.5, kWeekSeconds}, kSequenceMargin{0.9, 0.5, 4 * kWeekSeconds};

struct LimitUsage {
    double value = 0, limit = 0;
    std::optional<double> perSecond;

    bool isReached() const { return value >= limit; }
    double secondsLeft() const { return (limit - value) / perSecond.value(); }
    bool hasForecast() const { return !isReached() && perSecond > 0 && secondsLeft() < 520 * kWeekSeconds; }
    // A finding that is already active has a wider margin, so that it does not flap.
    bool isWithin(const Margin& margin, bool active) const {
        const double allowance = active ? 0.05 : 0;
        const double share = limit > 0 ? value / limit + allowance : 0;
        if (share >= margin.share) return true;
        return share >= margin.forecastShare && hasForecast() &&
               secondsLeft() <= margin.seconds * (active ? 2 : 1);
    }
};

// Calls `describe` for the znodes near a limit: those that have a finding, and the closest others.
template <class Measure, class Describe>
void forZnodesNearLimit(const Situation& situation, const Alarm& alarm, const Margin& margin, Measure measure,
                        Describe describe) {
    constexpr std::size_t kMostFindings = 5;
    std::vector<std::pair<LimitUsage, const ZnodeTrend*>> close;
    for (const auto& [path, znode] : situation.znodes)
        if (const LimitUsage approach = measure(znode);
            approach.isWithin(margin, alarm.active(path) != nullptr))
            close.emplace_back(approach, &znode);

    std::stable_sort(close.begin(), close.end(),
                     [](const auto& a, const auto& b) { return a.first.value > b.first.value; });

    for (std::size_t index = 0; index < close.size(); ++index) {
        const auto& [approach, znode] = close[index];
        if (index >= kMostFindings && !alarm.active(znode->size.path)) continue;
        Finding& finding = describe(*znode, approach);
        finding.path = znode->size.path;
        if (approach.isReached()) finding.severity = Severity::Critical;
        if (close.size() > kMostFindings)
            finding.evidence = followedBy(
                finding.evidence,
                Core::tr("%1 znodes are near this limit, and only the closest are reported.", close.size()));
    }
}

// Returns the trend's rate, unless the value is too small for a forecast to matter.
std::optional<double> relevantRate(const Trend& trend, double value, double limit) {
    return value >= limit / 8 ? trend.rate() : std::nullopt;
}

double connectionLimitOf(const MemberTrend& trend) {
    const auto found = trend.settings.find("maxClientCnxns");
    return found == trend.settings.end() ? 0 : parseInteger<int>(found->second).value_or(0);
}

// Returns a steady growth by at least `amount` and by a fifth.
std::optional<Growth> largeGrowth(const Trend& trend, double amount) {
    for (const Growth& growth : trend.growths(40))
        if (growth.to - growth.from >= std::max(amount, growth.from / 5)) return growth;
    return std::nullopt;
}

} // namespace

void checkConnections(const Situation& situation, Alarm& alarm) {
    constexpr int kPolls = 12;
    for (const MemberTrend& each : situation.members) {
        if (!each.serves()) {
            alarm.withdraw(subjectOf(each));
            continue;
        }

        const LimitUsage perHost{static_cast<double>(each.mostConnections), connectionLimitOf(each), {}};
        const bool close = perHost.isWithin(kResourceMargin, alarm.active(subjectOf(each)) != nullptr);
        const double rejected = each.sumSince(situation.ago(kPolls), &Reading::rejectedConnections);
        if (!close && rejected < 3) continue;

        Sentence evidence;
        if (close)
            evidence = Core::tr("Client %1 holds %2 of the %3 {connection|connections} that one address may "
                                "have (maxClientCnxns).",
                                each.mostConnectedHost, grouped(perHost.value), grouped(perHost.limit));
        if (rejected > 0)
            evidence =
                followedBy(evidence, Core::tr("Connections rejected in the last %1: at least %2.",
                                              durationText(situation.interval * kPolls), grouped(rejected)));

        const std::string server = shortName(each.member);
        Finding& finding =
            alarm.raise(each,
                        rejected > 0 ? Core::tr("Server %1 rejects connections", server)
                                     : Core::tr("Client %1 is near the connection limit of server %2",
                                                each.mostConnectedHost, server),
                        evidence);
        finding.metric = Metric::Connections;
        if (close) finding.client = each.mostConnectedHost;
    }
}

void checkDescriptors(const Situation& situation, Alarm& alarm) {
    for (const MemberTrend& each : situation.members) {
        if (!each.serves()) alarm.withdraw(subjectOf(each));
        const LimitUsage files{each.metric("open_file_descriptor_count").value_or(0),
                               each.metric("max_file_descriptor_count").value_or(0),
                               {}};
        if (!files.isWithin(kResourceMargin, alarm.active(subjectOf(each)) != nullptr)) continue;
        Finding& finding = alarm.raise(
            each, Core::tr("Server %1 is running out of file descriptors", shortName(each.member)),
            Core::tr("It uses %1 of %2. At the limit, it can neither accept connections nor open a new log.",
                     grouped(files.value), grouped(files.limit)));
        finding.metric = Metric::Connections;
        if (files.value >= 0.95 * files.limit) finding.severity = Severity::Critical;
    }
}

void checkTree(const Situation& situation, Alarm& alarm) {
    if (!situation.reference()) return alarm.withdraw(kEnsemble);
    const double leniency = alarm.active(kEnsemble) ? 0.8 : 1;
    Sentence evidence;
    if (const auto growth = largeGrowth(situation.znodeCount, 10'000 * leniency))
        evidence =
            Core::tr("It grew steadily from %1 to %2 znodes in %3, which is %4.", grouped(growth->from),
                     grouped(growth->to), durationText(growth->seconds * 1s), rateText(growth->perSecond()));
    if (const auto growth = largeGrowth(situation.dataBytes, 64 * kMegabyte * leniency))
        evidence = followedBy(evidence,
                              Core::tr("Its data grew steadily from %1 to %2 in %3.", sizeText(growth->from),
                                       sizeText(growth->to), durationText(growth->seconds * 1s)));
    if (evidence) alarm.raise(kEnsemble, Core::tr("The tree keeps growing"), evidence);
}

// Servers report neither the free space nor whether purging is enabled. The logs of a healthy server grow
// between purges, so only a very large directory or two days of growth count.
void checkDirectory(const Situation& situation, Alarm& alarm) {
    for (const MemberTrend& each : situation.members) {
        if (!each.serves()) {
            alarm.withdraw(subjectOf(each));
            continue;
        }
        if (!each.directoryBytes) continue;

        const double bytes = *each.directoryBytes;
        const auto data = each.metric("approximate_data_size");
        const auto growth = each.directory.growth(Series::kPoints);
        Sentence evidence;
        if (bytes >= 20 * kGigabyte && data && bytes >= 100 * *data)
            evidence = Core::tr("Its snapshots and logs take %1, but the tree holds only %2.",
                                sizeText(bytes), sizeText(*data));
        if (growth && growth->to - growth->from >= std::max(kGigabyte, growth->from / 5))
            evidence = followedBy(evidence, Core::tr("The directory grew steadily from %1 to %2 in %3.",
                                                     sizeText(growth->from), sizeText(growth->to),
                                                     durationText(growth->seconds * 1s)));

        if (evidence)
            alarm.raise(
                each, Core::tr("The data directory of server %1 is large or growing", shortName(each.member)),
                evidence);
    }
}

Sentence withPacketLimitNote(const Sentence& evidence) {
    return followedBy(evidence,
                      Core::tr("Servers do not report that limit. If yours differs, enter it in the "
                               "monitoring settings, or use --packet-limit."));
}

void checkValues(const Situation& situation, Alarm& alarm) {
    const auto limit = static_cast<double>(situation.packetLimit);
    const auto measure = [&](const ZnodeTrend& znode) {
        constexpr std::int64_t kResponseOverheadBytes = 88; // The header, the value's length and the Stat.
        const auto bytes = static_cast<double>(znode.size.valueBytes + kResponseOverheadBytes);
        return LimitUsage{bytes, limit, relevantRate(znode.valueBytes, bytes, limit)};
    };

    const auto describe = [&](const ZnodeTrend& znode, const LimitUsage& size) -> Finding& {
        const std::string& path = znode.size.path;
        Sentence title = Core::tr("The value of %1 is near the packet limit", path);
        if (size.isReached())
            title = Core::tr("The value of %1 exceeds the packet limit", path);
        else if (size.hasForecast())
            title = Core::tr("The value of %1 will exceed the packet limit in about %2", path,
                             durationText(size.secondsLeft() * 1s));

        const Sentence evidence =
            Core::tr("It has %1, and the assumed limit is %2 (jute.maxbuffer).",
                     sizeText(static_cast<double>(znode.size.valueBytes)), sizeText(limit));
        return alarm.raise(path, title, withPacketLimitNote(evidence));
    };

    forZnodesNearLimit(situation, alarm, kPacketMargin, measure, describe);
}

void checkChildLists(const Situation& situation, Alarm& alarm) {
    const auto limit = static_cast<double>(situation.packetLimit);
    const auto measure = [&](const ZnodeTrend& znode) {
        LimitUsage size{static_cast<double>(znode.size.listBytes), limit, {}};
        if (const auto rate = relevantRate(znode.children, size.value, limit);
            rate && znode.size.children > 0)
            size.perSecond = *rate * size.value / static_cast<double>(znode.size.children);
        return size;
    };

    const auto describe = [&](const ZnodeTrend& znode, const LimitUsage& size) -> Finding& {
        const std::string& path = znode.size.path;
        Sentence evidence = withPacketLimitNote(Core::tr(
            "Listing its %1 {child|children} takes about %2, and the assumed limit is %3 (jute.maxbuffer).",
            grouped(static_cast<double>(znode.size.children)), sizeText(size.value), sizeText(limit)));
        if (const auto rate = znode.children.rate())
            evidence = followedBy(evidence, Core::tr("The number of children grows by %1.", rateText(*rate)));

        Sentence title = Core::tr("The child list of %1 is near the packet limit", path);
        if (size.isReached())
            title = Core::tr("The child list of %1 exceeds the packet limit", path);
        else if (size.hasForecast())
            title = Core::tr("The child list of %1 will exceed the packet limit in about %2", path,
                             durationText(size.secondsLeft() * 1s));
        return alarm.raise(path, title, evidence);
    };

    forZnodesNearLimit(situation, alarm, kPacketMargin, measure, describe);
}

// The counter of a standalone server carries into the epoch without harm, and Keeper's zxids have no epoch.
void checkZxid(const Situation& situation, Alarm& alarm) {
    const MemberTrend* reference = situation.reference();
    if (!reference) return alarm.withdraw(kEnsemble);
    const Member& member = reference->member;
    if (!member.zxid || member.state == State::Standalone || !member.dialect().zxidHasEpoch) return;

    LimitUsage counter{static_cast<double>(member.zxid->counter()), 0xffff'ffffu, {}};
    counter.perSecond = relevantRate(situation.zxidCounter, counter.value, counter.limit);
    if (!counter.isWithin(kZxidMargin, alarm.active(kEnsemble) != nullptr)) return;

    Sentence evidence =
        Core::tr("The counter of epoch %1 is at %2 of %3. At the limit, the leader steps down "
                 "and all clients are disconnected.",
                 member.zxid->epoch(), grouped(counter.value), grouped(counter.limit));
    if (counter.hasForecast())
        evidence = followedBy(evidence, Core::tr("It rises by %1.", rateText(counter.perSecond.value())));

    Finding& finding = alarm.raise(kEnsemble,
                                   counter.hasForecast() ? Core::tr("The zxid will overflow in about %1",
                                                                    durationText(counter.secondsLeft() * 1s))
                                                         : Core::tr("The zxid is close to overflowing"),
                                   evidence);
    finding.member = member.address;
    finding.metric = Metric::Zxid;
}

void checkSequences(const Situation& situation, Alarm& alarm) {
    constexpr double kLimit = 0x7fff'ffff;
    const auto measure = [&](const ZnodeTrend& znode) {
        const auto next = static_cast<double>(znode.size.sequence);
        return LimitUsage{next, kLimit, relevantRate(znode.sequence, next, kLimit)};
    };

    const auto describe = [&](const ZnodeTrend& znode, const LimitUsage& next) -> Finding& {
        const std::string& path = znode.size.path;
        Sentence evidence =
            Core::tr("The next number is %1 of %2. Beyond that, sequential names are repeated "
                     "or negative, which breaks locks and queues.",
                     grouped(next.value), grouped(next.limit));
        if (next.hasForecast())
            evidence = followedBy(evidence, Core::tr("It rises by %1.", rateText(*next.perSecond)));

        Sentence title = Core::tr("The sequence numbers under %1 are close to overflowing", path);
        if (next.isReached())
            title = Core::tr("The sequence numbers under %1 are used up", path);
        else if (next.hasForecast())
            title = Core::tr("The sequence numbers under %1 will overflow in about %2", path,
                             durationText(next.secondsLeft() * 1s));
        return alarm.raise(path, title, evidence);
    };

    forZnodesNearLimit(situation, alarm, kSequenceMargin, measure, describe);
}

} // namespace zk::health::rules
