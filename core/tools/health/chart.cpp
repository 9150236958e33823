#include "health/chart.h"

#include "ensemble/ensemble.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

namespace zk::health {
namespace {

constexpr std::int64_t kShortestChartMs = 60'000, kChartDayMs = 86'400'000;

// The part of the zxid axis that belongs to one epoch.
struct EpochBand {
    double offset = 0;                                               // The position of counter 0.
    double lowest = std::numeric_limits<double>::max(), highest = 0; // The counters that were seen.
};
using EpochOffsets = std::map<std::int64_t, EpochBand>;

// Stacks the epochs. Each is as high as the highest counter that was seen in it. A gap that is visible at any
// scale separates them, because a line at the end of one epoch would otherwise appear to be in the next.
EpochOffsets chartEpochOffsets(const MetricHistory& history) {
    EpochOffsets epochs;
    const auto extend = [&](std::int64_t epoch, double counter) {
        EpochBand& band = epochs[epoch];
        band.lowest = std::min(band.lowest, counter);
        band.highest = std::max(band.highest, counter);
    };

    for (const MemberHistory& member : history.members) {
        std::optional<std::int64_t> previous;
        for (const HistoryPoint& point : member.points) {
            if (!point.zxid) continue;

            // In a period that spans an election, a counter above the zxid's belongs to the earlier epoch.
            const double counter = point.value(Metric::Zxid).value_or(Extremes{}).high;
            if (previous && previous != point.zxid->epoch() && counter > point.zxid->counter())
                extend(*previous, counter);
            previous = point.zxid->epoch();
            extend(*previous, point.zxid->counter());
        }
    }

    constexpr std::size_t kGapsPerAxis = 10;
    double transactions = epochs.empty() ? 0 : -epochs.begin()->second.lowest;
    for (const auto& [epoch, band] : epochs)
        transactions += band.highest;
    const double gap = std::max(1.0, std::ceil(transactions / double(std::max(kGapsPerAxis, epochs.size()))));

    double offset = 0;
    for (auto& [epoch, band] : epochs)
        band.offset = std::exchange(offset, offset + band.highest + gap);
    return epochs;
}

// Starts a new run if a server has halted or resumed. The run begins at the end of the previous one.
void splitChartRun(std::vector<ChartRun>& runs, const MemberHistory& member, WallTime time) {
    const StatePhase* phase = member.phaseAt(time);
    const bool halted = phase != nullptr && !ensemble::isAwake(phase->state);
    if (halted != runs.back().halted && !runs.back().points.empty())
        runs.push_back({runs.back().member, {runs.back().points.back()}});
    runs.back().halted = halted;
}

// Adds one period to a run. If `bothExtremes` is true, the one nearer to the previous point comes first.
void extendChartRun(ChartRun& run, WallTime start, WallTime middle, Extremes range, bool bothExtremes) {
    if (!bothExtremes || range.low == range.high) return run.points.push_back({start, range.high});
    const bool falls = !run.points.empty() && run.points.back().value > (range.low + range.high) / 2;
    run.points.push_back({start, falls ? range.high : range.low});
    run.points.push_back({middle, falls ? range.low : range.high});
}

std::vector<ChartRun> chartRuns(const MetricHistory& history, Metric metric, const EpochOffsets& offsets) {
    const bool isLevel =
        metric == Metric::Connections || metric == Metric::Znodes || metric == Metric::Watches;
    const auto valueOf = [&](const HistoryPoint& point) -> std::optional<Extremes> {
        if (metric != Metric::Zxid) return point.value(metric);
        if (!point.zxid) return std::nullopt;
        const double progress = offsets.at(point.zxid->epoch()).offset + point.zxid->counter();
        return Extremes{progress, progress};
    };
    const auto visible = [&](std::int64_t ms) {
        return WallTime{std::min(std::max(ms, history.from.ms), history.to.ms)};
    };

    std::vector<ChartRun> runs;
    for (std::size_t member = 0; member < history.members.size(); ++member) {
        const HistoryPoint* previous = nullptr;
        for (const HistoryPoint& point : history.members[member].points) {
            const auto range = valueOf(point);
            if (range) {
                // A line continues over one late or missed poll, but not over a poll without a value.
                const bool continues =
                    previous != nullptr &&
                    point.time.ms - previous->time.ms <=
                        (history.step + 2 * std::max(point.interval, previous->interval)).count();
                if (!continues) runs.push_back({member, {}});

                splitChartRun(runs, history.members[member], point.time);
                extendChartRun(runs.back(), visible(point.time.ms),
                               visible(point.time.ms + history.step.count() / 2), *range, isLevel);
            }
            previous = range ? &point : nullptr;
        }
    }
    return runs;
}

// Abbreviates thousands and millions, if labels that are `step` apart remain exact.
std::string chartAxisLabel(double value, double step) {
    for (const auto& [unit, suffix] : {std::pair(1e9, "G"), std::pair(1e6, "M"), std::pair(1e3, "k")})
        if (value >= unit && value >= 1e4 && std::fmod(step, unit / 10) == 0)
            return plainNumber(value / unit, 1) + suffix;
    return valueLabel(value);
}

// Chooses a value axis of two equal, round steps that covers the values.
void scaleChart(Chart& chart, double lowest, double highest, double smallestPower) {
    for (double power = smallestPower;; power *= 10)
        for (const double factor : {1.0, 1.5, 2.0, 2.5, 3.0, 4.0, 5.0, 6.0, 8.0}) {
            const double step = factor * power, low = std::floor(lowest / step) * step;
            if ((power < 10 && factor != std::floor(factor)) || low + 2 * step < highest) continue;
            chart.low = low;
            chart.high = low + 2 * step;
            for (const double value : {low, low + step, chart.high})
                chart.labels.push_back({value, chartAxisLabel(value, step)});
            return;
        }
}

// Rounds `rough` up to 1, 2 or 5 times a power of ten.
double roundedZxidStep(double rough) {
    const double power = std::pow(10, std::floor(std::log10(rough)));
    for (const double factor : {1.0, 2.0, 5.0})
        if (rough <= factor * power) return factor * power;
    return 10 * power;
}

// Moves the lines down to start at zero, and labels the axis with the round counters of each epoch.
void scaleZxidChart(Chart& chart, double lowest, double highest, const EpochOffsets& offsets) {
    constexpr double kSmallestSpan = 4, kMostSteps = 7;
    for (ChartRun& run : chart.runs)
        for (ChartPoint& point : run.points)
            point.value -= lowest;
    chart.high = std::max(kSmallestSpan, highest - lowest);
    const auto step = std::int64_t(roundedZxidStep(chart.high / kMostSteps));

    double free = chart.high; // The next label must not be above this value.
    for (auto epoch = offsets.rbegin(); epoch != offsets.rend(); ++epoch) {
        const double base = epoch->second.offset - lowest;
        if (base > free) continue;
        if (epoch != offsets.rbegin()) free = std::min(free, base + epoch->second.highest);
        for (auto counter = std::int64_t(free - base) / step * step; counter >= 0; counter -= step) {
            const double value = base + double(counter);
            if (value < 0) return;
            chart.labels.insert(chart.labels.begin(),
                                {value, zxidLabel({epoch->first, std::uint32_t(counter)})});
            free = value - double(step) / 2;
        }
    }
}

} // namespace

Sentence metricTitle(Metric metric) {
    switch (metric) {
    case Metric::Zxid: return Core::tr("Zxid progress");
    case Metric::Lag: return Core::tr("Lag, transactions");
    case Metric::Latency: return Core::tr("Latency, ms");
    case Metric::Fsync: return Core::tr("Fsync time, ms");
    case Metric::Outstanding: return Core::tr("Outstanding requests");
    case Metric::Connections: return Core::tr("Clients");
    case Metric::Znodes: return Core::tr("Znodes");
    case Metric::Watches: return Core::tr("Watches");
    case Metric::Writes: return Core::tr("Writes per second");
    case Metric::Requests: return Core::tr("Requests per second");
    }
    return {};
}

std::string valueLabel(double value) {
    const double size = std::abs(value);
    int decimals = 0;
    if (size < 1)
        decimals = 2;
    else if (size < 100)
        decimals = 1;
    std::string text = plainNumber(value, decimals);

    const std::size_t sign = text.starts_with('-') ? 1 : 0;
    for (std::size_t at = std::min(text.find('.'), text.size()); at > sign + 3; at -= 3)
        text.insert(at - 3, ",");
    return text;
}

std::string zxidLabel(Zxid zxid) {
    return std::to_string(zxid.epoch()) + "\u00b7" + valueLabel(zxid.counter());
}

Chart chartOf(const MetricHistory& history, Metric metric) {
    Chart chart;
    chart.from = {std::min(history.from.ms, history.to.ms - (history.recorded ? 1 : kShortestChartMs))};
    chart.to = history.to;

    const EpochOffsets offsets = metric == Metric::Zxid ? chartEpochOffsets(history) : EpochOffsets();
    chart.runs = chartRuns(history, metric, offsets);

    double lowest = chart.runs.empty() ? 0 : std::numeric_limits<double>::max(), highest = 0;
    for (const ChartRun& run : chart.runs)
        for (const ChartPoint& point : run.points) {
            lowest = std::min(lowest, point.value);
            highest = std::max(highest, point.value);
        }

    if (metric == Metric::Zxid) {
        scaleZxidChart(chart, lowest, highest, offsets);
        return chart;
    }

    // The growth of a large tree would be invisible on an axis that starts at zero.
    if (metric != Metric::Znodes) lowest = std::min(lowest, 0.0);
    const bool isTime = metric == Metric::Latency || metric == Metric::Fsync;
    scaleChart(chart, lowest, highest, isTime && highest > 0 ? 0.1 : 1);
    return chart;
}

std::vector<ChartKey> chartKeys(const MetricHistory& history, const std::vector<Member>& rows) {
    // A row without an ID gets the colour of its position, unless that is the ID of another row.
    const auto isId = [&](Sid style) {
        return std::ranges::any_of(rows, [style](const Member& each) { return each.id == style; });
    };
    auto lastSpare = static_cast<Sid>(rows.size());
    const auto nextSpare = [&] {
        ++lastSpare;
        while (isId(lastSpare))
            ++lastSpare;
        return lastSpare;
    };
    std::vector<Sid> styles;
    for (const Member& row : rows) {
        const Sid position = std::ssize(styles) + 1;
        styles.push_back(!row.id && isId(position) ? nextSpare() : position);
    }

    std::vector<ChartKey> keys;
    for (const MemberHistory& member : history.members) {
        const auto row =
            std::ranges::find_if(rows, [&](const Member& each) { return each.address == member.address; });
        const std::optional<Sid> id = row == rows.end() ? member.id : row->id;
        const std::string address = client::toString(member.address);
        if (id)
            keys.push_back({*id, std::to_string(*id), std::to_string(*id) + "  " + address});
        else
            keys.push_back({row == rows.end() ? nextSpare() : styles[std::size_t(row - rows.begin())],
                            address, address});
    }
    return keys;
}

std::vector<ChartTick> chartTicks(WallTime from, WallTime to, int limit,
                                  const std::function<std::chrono::seconds(WallTime)>& utcOffset) {
    const std::int64_t spanMs = to.ms - from.ms;
    std::int64_t stepMs = 0;
    for (const std::int64_t seconds : {2, 10, 15, 30, 60, 120, 300, 600, 900, 1200, 1800, 3600, 2 * 3600,
                                       3 * 3600, 6 * 3600, 12 * 3600, 24 * 3600, 48 * 3600, 96 * 3600}) {
        stepMs = seconds * 1000;
        if (spanMs <= stepMs * limit && (seconds >= 10 || spanMs < 30'000)) break;
    }

    const auto offsetMs = [&](std::int64_t ms) {
        return std::int64_t(utcOffset(WallTime{ms}).count()) * 1000;
    };
    const std::int64_t firstOffset = offsetMs(from.ms);

    std::vector<ChartTick> ticks;
    std::int64_t local = periodStart({from.ms + firstOffset}, std::chrono::milliseconds(stepMs)).ms;
    for (; std::ssize(ticks) < limit; local += stepMs) {
        const std::int64_t time = local - offsetMs(local - firstOffset);
        if (time > to.ms) break;
        if (time < from.ms || (!ticks.empty() && time <= ticks.back().time.ms)) continue;

        using Unit = ChartTick::Unit;
        const bool isDate = local % kChartDayMs == 0 && stepMs >= 3'600'000;
        const Unit timeUnit = stepMs < 60'000 ? Unit::Seconds : Unit::Minutes;
        ticks.push_back({WallTime{time}, isDate ? Unit::Date : timeUnit});
    }
    return ticks;
}

} // namespace zk::health
