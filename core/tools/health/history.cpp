#include "health/history.h"

#include "base/characters.h"
#include "base/time_format.h"

#include <algorithm>
#include <cmath>

namespace zk::health {

void HistoryPoint::merge(const HistoryPoint& other) {
    interval = std::max(interval, other.interval);
    states |= other.states;
    if (other.zxid && (!zxid || *zxid < *other.zxid)) zxid = other.zxid;
    for (std::size_t i = 0; i < kMetrics; ++i) {
        if (!other.values[i]) continue;
        const Extremes added = other.values[i].value(), known = values[i].value_or(added);
        values[i] = Extremes{std::min(known.low, added.low), std::max(known.high, added.high)};
    }
}

const StatePhase* MemberHistory::phaseAt(WallTime time) const {
    const auto next =
        std::ranges::upper_bound(phases, time.ms, {}, [](const auto& each) { return each.from.ms; });
    return next == phases.begin() ? nullptr : &*std::prev(next);
}

WallTime recordedTime(Instant at) {
    return {std::chrono::floor<std::chrono::milliseconds>(at.time_since_epoch()).count()};
}

MetricHistory cropped(MetricHistory history, WallTime from, WallTime to) {
    const auto isOutside = [&](const auto& span) { return span.to.ms < from.ms || span.from.ms > to.ms; };
    for (MemberHistory& member : history.members) {
        std::erase_if(member.phases, isOutside);
        std::erase_if(member.points, [&](const HistoryPoint& point) {
            return point.time.ms + history.step.count() <= from.ms || point.time.ms > to.ms;
        });
    }
    std::erase_if(history.notes, isOutside);
    std::erase_if(history.elections, [&](WallTime time) { return time.ms < from.ms || time.ms > to.ms; });
    history.from = from;
    history.to = to;
    return history;
}

WallTime periodStart(WallTime time, std::chrono::milliseconds step) {
    const std::int64_t rest = time.ms % step.count();
    return {time.ms - (rest < 0 ? rest + step.count() : rest)};
}

std::string stateNames(const HistoryPoint& point) {
    std::string names;
    for (int number = 0; number <= static_cast<int>(State::Standalone); ++number) {
        const auto state = static_cast<State>(number);
        if (point.was(state)) names.append(names.empty() ? "" : " ").append(name(state));
    }
    return names;
}

std::string isoUtcTime(WallTime time) {
    return utcText(time, "%Y-%m-%dT%H:%M:%SZ");
}

std::string plainNumber(double value, int decimals) {
    const long long scale = std::llround(std::pow(10.0, decimals));
    const long long scaled = std::llround(std::fmin(std::abs(value), kLargestValue) * double(scale));
    std::string text = value < 0 && scaled != 0 ? "-" : "";
    text += std::to_string(scaled / scale);
    if (scaled % scale == 0) return text;
    std::string fraction = std::to_string(scale + scaled % scale); // The leading 1 keeps the zeros after it.
    fraction.front() = '.';
    return text + fraction.substr(0, fraction.find_last_not_of('0') + 1);
}

std::string singleLineUtf8(std::string_view text, std::size_t limit) {
    // Most text is printable ASCII, which needs no decoding.
    std::size_t plain = 0;
    for (const char each : text.substr(0, limit)) {
        if (each < ' ' || each > '~') break;
        ++plain;
    }
    std::string line(text.substr(0, plain));
    text.remove_prefix(plain);

    while (!text.empty()) {
        const Character one = firstCharacter(text);
        std::string_view written = text.substr(0, one.bytes);
        if (!one.valid)
            written = "\ufffd";
        else if (one.isControl())
            written = " ";

        if (line.size() + written.size() > limit) return line + "\u2026";
        line += written;
        text.remove_prefix(one.bytes);
    }
    return line;
}

} // namespace zk::health
