#include "health/history.h"

#include "base/characters.h"

#include <algorithm>
#include <cmath>
#include <cstdio>

namespace zk::health {

void HistoryPoint::merge(const HistoryPoint& other) {
    interval = std::max(interval, other.interval);
    states |= other.states;
    if (other.zxid && (!zxid || *zxid < *other.zxid)) zxid = other.zxid;
    for (std::size_t i = 0; i < kMetrics; ++i) {
        if (!other.values[i]) continue;
        const Extremes added = *other.values[i], known = values[i].value_or(added);
        values[i] = Extremes{std::min(known.low, added.low), std::max(known.high, added.high)};
    }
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
    const std::chrono::sys_time<std::chrono::milliseconds> moment{std::chrono::milliseconds(time.ms)};
    const auto midnight = std::chrono::floor<std::chrono::days>(moment);
    const std::chrono::year_month_day date(midnight);
    const auto second = static_cast<int>((moment - midnight).count() / 1000);
    char text[80];
    std::snprintf(text, sizeof text, "%04d-%02u-%02uT%02d:%02d:%02dZ", static_cast<int>(date.year()),
                  static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()), second / 3600,
                  second / 60 % 60, second % 60);
    return text;
}

std::string plainNumber(double value, int decimals) {
    const long long scale = std::llround(std::pow(10.0, decimals));
    const long long scaled = std::llround(std::fmin(std::abs(value), kLargestFigure) * double(scale));
    std::string text = value < 0 && scaled != 0 ? "-" : "";
    text += std::to_string(scaled / scale);
    if (scaled % scale == 0) return text;
    std::string fraction = std::to_string(scale + scaled % scale); // The leading 1 keeps the zeros after it.
    fraction.front() = '.';
    return text + fraction.substr(0, fraction.find_last_not_of('0') + 1);
}

std::string singleLineUtf8(std::string_view text, std::size_t limit) {
    std::string line;
    while (!text.empty()) {
        const auto first = static_cast<unsigned char>(text.front());
        const std::size_t length = first < 0xc0 ? 1 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
        const std::string_view character = text.substr(0, length);
        const bool valid = first < 0x80 || isUtf8(character);
        const bool control = first < 0x20 || first == 0x7f ||
                             (valid && first == 0xc2 && static_cast<unsigned char>(character[1]) < 0xa0);
        const std::string_view written = !valid ? "\ufffd" : control ? " " : character;
        if (line.size() + written.size() > limit) return line + "\u2026";
        line += written;
        text.remove_prefix(valid ? length : 1);
    }
    return line;
}

} // namespace zk::health
