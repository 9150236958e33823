#include "inspect/moment.h"

#include "base/parse.h"
#include "base/time_format.h"
#include "inspect/time_text.h"
#include "inspect/txn_index.h"
#include "shell/local_time.h"
#include "storage/discarded_files.h"

#include <algorithm>
#include <ctime>
#include <utility>

namespace zk::inspect {

namespace {

// Returns the milliseconds since 1970 that the calendar fields would mean in UTC.
std::int64_t calendarAsUtcMs(const std::tm& time) {
    const std::chrono::sys_days date =
        std::chrono::year(time.tm_year + 1900) / (time.tm_mon + 1) / time.tm_mday;
    return date.time_since_epoch().count() * kDayMs +
           std::int64_t{(time.tm_hour * 60 + time.tm_min) * 60 + time.tm_sec} * 1000;
}

// Returns how far local time is ahead of UTC at this time, in whole minutes but measured in milliseconds.
std::int64_t localOffsetMs(std::int64_t utcMs) {
    const std::int64_t seconds = TxnIndex::plausibleTime(utcMs) / 1000;
    const std::tm local = shell::localTime(static_cast<std::time_t>(seconds));
    if (local.tm_mday == 0) return 0;
    return (calendarAsUtcMs(local) - seconds * 1000) / 60'000 * 60'000;
}

std::string localZoneName(std::int64_t utcMs) {
    const std::tm local = shell::localTime(static_cast<std::time_t>(TxnIndex::plausibleTime(utcMs) / 1000));
    std::array<char, 128> name{};
    return plainZoneName({name.data(), std::strftime(name.data(), name.size(), "%Z", &local)});
}

// Converts a local time to UTC. There are two results in the hour that repeats when clocks are set back.
std::vector<std::int64_t> localToUtcMs(std::int64_t localMs) {
    const std::int64_t early = localMs - localOffsetMs(localMs - kDayMs);
    const std::int64_t late = localMs - localOffsetMs(localMs + kDayMs);
    const auto fits = [localMs](std::int64_t utcMs) { return utcMs + localOffsetMs(utcMs) == localMs; };
    if (early == late || !fits(late)) return {early};
    return fits(early) ? std::vector{early, late} : std::vector{late};
}

std::optional<std::int64_t> wholeMomentNumber(std::string_view text, int base = 10) {
    return text.starts_with('-') ? std::nullopt : parseInteger(text, base);
}

std::optional<Zxid> typedZxid(std::string_view text) {
    if (const std::size_t dot = text.find('.'); dot != std::string_view::npos) {
        const auto epoch = wholeMomentNumber(text.substr(0, dot)),
                   counter = wholeMomentNumber(text.substr(dot + 1));
        if (!epoch || !counter || *epoch > INT32_MAX || *counter > UINT32_MAX) return std::nullopt;
        return Zxid(*epoch, static_cast<std::uint32_t>(*counter));
    }
    const auto value =
        text.starts_with("0x") ? wholeMomentNumber(text.substr(2), 16) : wholeMomentNumber(text);
    return value ? std::optional(Zxid(*value)) : std::nullopt;
}

// Both limits are inclusive, in milliseconds since 1970.
struct TimePeriod {
    std::int64_t first = 0, last = 0;
    std::int64_t day = 0; // The date in the zone of the typed text, in days since 1970.
    bool operator==(const TimePeriod&) const = default;

    // Returns 0 if the periods overlap.
    std::int64_t distanceTo(const TimePeriod& other) const {
        return std::max({first - other.last, other.first - last, std::int64_t{0}});
    }
};

std::int64_t localDayOf(std::int64_t utcMs) {
    return (utcMs + localOffsetMs(utcMs)) / kDayMs;
}

TimePeriod periodOfLogs(const DataDirectory& directory) {
    const auto [earliest, latest] = directory.timeRange().value_or(std::pair(WallTime(), WallTime()));
    return {earliest.ms, latest.ms};
}

bool isTypedDay(const TimeText& time, std::chrono::sys_days day) {
    const std::chrono::year_month_day date(day);
    const auto fits = [](std::optional<int> typed, unsigned actual) {
        return !typed || *typed == static_cast<int>(actual);
    };
    return fits(time.month, unsigned{date.month()}) && fits(time.day, unsigned{date.day()}) &&
           fits(time.weekday, std::chrono::weekday(day).c_encoding());
}

// Returns, in order, the periods that the text can mean. If it has no year, they are those around `nearMs`.
std::vector<TimePeriod> occurrencesOf(const TimeText& time, std::int64_t nearMs) {
    std::int64_t reach = 2; // In days.
    if (time.year)
        reach = 0;
    else if (time.month)
        reach = 367;
    else if (time.weekday)
        reach = 8;

    std::int64_t middle = nearMs / kDayMs;
    if (time.year) {
        const auto date = std::chrono::year(*time.year) / time.month.value_or(0) / time.day.value_or(0);
        if (!date.ok() || time.day > 31) return {};
        middle = std::chrono::sys_days(date).time_since_epoch().count();
    }

    std::vector<TimePeriod> periods;
    for (std::int64_t day = middle - reach; day <= middle + reach; ++day) {
        if (!isTypedDay(time, std::chrono::sys_days(std::chrono::days(day)))) continue;

        const std::int64_t ms = day * kDayMs + time.clockMs;
        for (const std::int64_t first : time.offsetMs ? std::vector{ms - *time.offsetMs} : localToUtcMs(ms)) {
            const std::int64_t end =
                time.precisionMs == kDayMs ? localToUtcMs(ms + kDayMs).front() : first + time.precisionMs;
            if (time.zone.empty() || time.zone == localZoneName(first))
                periods.push_back({first, end - 1, day});
        }
    }
    return periods;
}

// These return the nearest occurrence that starts by `ms`, or that ends no earlier than `ms`. If there is
// none, they return the nearest on the other side.
std::optional<TimePeriod> occurrenceBefore(const TimeText& time, std::int64_t ms) {
    std::optional<TimePeriod> found;
    for (const TimePeriod& period : occurrencesOf(time, ms))
        if (!found || period.first <= ms) found = period;
    return found;
}
std::optional<TimePeriod> occurrenceAfter(const TimeText& time, std::int64_t ms) {
    std::optional<TimePeriod> found;
    for (const TimePeriod& period : occurrencesOf(time, ms))
        if (!found || found->last < ms) found = period;
    return found;
}

// Returns the last occurrence in the logs. If there is none, it prefers one on a day of the logs, and then
// the nearest.
std::optional<TimePeriod> occurrenceIn(const TimeText& time, const TimePeriod& logs) {
    const auto before = occurrenceBefore(time, logs.last), after = occurrenceAfter(time, logs.last);
    if (!before || !after || before->distanceTo(logs) == 0) return before;
    const auto remoteness = [&logs](const TimePeriod& period) {
        const bool otherDay = localDayOf(period.last) < localDayOf(logs.first) ||
                              localDayOf(period.first) > localDayOf(logs.last);
        return std::pair(otherDay, period.distanceTo(logs));
    };
    return remoteness(*before) <= remoteness(*after) ? before : after;
}

// One end of a range.
struct RangeEnd {
    std::optional<Zxid> zxid;
    std::optional<TimeText> time;     // It is empty for a number.
    std::optional<TimePeriod> period; // It is empty for a zxid outside the logs.

    bool isTimeOfDay() const { return time && !time->month && !time->weekday; }
    TypedMoment moment() const {
        const TimePeriod known = period.value_or(TimePeriod());
        return {zxid, {known.first}, {known.last}, time && time->truncated};
    }
};

// A number can also be a time since 1970, as in JSON output and the response to cons. That is assumed if the
// time is within a year of the logs, and no transaction has this zxid.
RangeEnd readMomentNumber(Zxid zxid, bool isDecimal, const DataDirectory& directory) {
    RangeEnd end;
    const bool mayBeTime = isDecimal && directory.size() > 0 && zxid.value >= 1'000'000'000 &&
                           zxid.value == TxnIndex::plausibleTime(zxid.value) &&
                           !loggedPosition(directory, zxid);
    for (const std::int64_t unitMs : {1, 1000}) {
        if (!mayBeTime) break;
        const std::int64_t ms = zxid.value * unitMs;
        const TimePeriod period{ms, ms + unitMs - 1, localDayOf(ms)};
        if (period.distanceTo(periodOfLogs(directory)) > 366 * kDayMs) continue;
        end.period = period;
        return end;
    }

    end.zxid = zxid;
    if (const Position count = directory.countUpTo(zxid); count > 0 && zxid <= directory.lastZxid()) {
        const std::int64_t ms = directory.timeAt(count - 1).ms;
        end.period = TimePeriod{ms, ms, localDayOf(ms)};
    }
    return end;
}

// Returns each reading of the text that names an existing time. The name of the local zone overrides the
// other zones that have the same abbreviation.
std::vector<RangeEnd> placeReadings(const std::vector<TimeText>& readings, const TimePeriod& logs) {
    std::vector<RangeEnd> ends;
    const auto add = [&](const TimeText& time) {
        const auto period = occurrenceIn(time, logs);
        if (period && std::ranges::find(ends, period, &RangeEnd::period) == ends.end())
            ends.push_back({std::nullopt, time, period});
        return period.has_value();
    };

    for (TimeText time : readings) {
        if (add(time)) continue;
        for (const std::int64_t offsetMs : zoneOffsetsMs(std::exchange(time.zone, {}))) {
            time.offsetMs = offsetMs;
            add(time);
        }
    }
    return ends;
}

// Of several readings, only those inside the logs are kept, and then only those at which a transaction was
// logged.
Result<RangeEnd> chooseReading(std::vector<RangeEnd> ends, std::string_view text,
                               const DataDirectory& directory) {
    const auto prefer = [&ends](const auto& isLikely) {
        const auto isUnlikely = [&isLikely](const RangeEnd& end) { return !isLikely(end.moment()); };
        if (!std::ranges::all_of(ends, isUnlikely)) std::erase_if(ends, isUnlikely);
    };

    const TimePeriod logs = periodOfLogs(directory);
    for (const std::int64_t marginMs : {7 * kDayMs, std::int64_t{0}})
        prefer([&](const TypedMoment& moment) {
            return logs.distanceTo({moment.first.ms, moment.last.ms}) <= marginMs;
        });
    prefer([&directory](const TypedMoment& moment) {
        const auto position = directory.lastAt(moment.last);
        return position && directory.timeAt(*position).ms >= moment.first.ms;
    });

    if (ends.size() == 1) return ends.front();
    return Error{make_error_code(boost::system::errc::invalid_argument),
                 Core::tr("The time \"%1\" is ambiguous. It can mean %2 or %3. Use one of these instead.",
                          shortened(text, 100), isoTime(ends[0].moment().first),
                          isoTime(ends[1].moment().first))};
}

Result<RangeEnd> readRangeEnd(std::string_view text, const DataDirectory& directory) {
    const std::string plain = plainMomentText(text);
    if (const auto zxid = typedZxid(plain))
        return readMomentNumber(*zxid, wholeMomentNumber(plain).has_value(), directory);

    const std::vector<TimeText> readings = parseTimeText(plain);
    if (auto ends = placeReadings(readings, periodOfLogs(directory)); !ends.empty())
        return chooseReading(std::move(ends), text, directory);

    if (!readings.empty() && readings[0].zoneBeforeYear && zoneOffsetsMs(readings[0].zone).empty())
        return Error{
            make_error_code(boost::system::errc::invalid_argument),
            Core::tr("The time zone in \"%1\" is unknown. Replace it with its offset from UTC, such as "
                     "+08:00.",
                     shortened(text, 100))};
    return Error{
        Errc::Malformed,
        Core::tr(
            "\"%1\" is not a valid zxid or time. Use a zxid such as 0x100000012, or a time such as 20:14 "
            "or 2026-03-01T20:14:07.",
            shortened(text, 100))};
}

// Returns false if a time of day had to move to another day only because the user has swapped the ends.
bool isPlausibleRange(const RangeEnd& from, const RangeEnd& to, const TimePeriod& logs) {
    const bool hasTimeOfDay = from.isTimeOfDay() || to.isTimeOfDay();
    if (!hasTimeOfDay || from.period.value().day == to.period.value().day) return true;

    // A zxid does not show its day, so the user cannot be expected to stay within that day.
    const bool isWithinLogs = from.period.value().distanceTo(logs) + to.period.value().distanceTo(logs) == 0;
    if ((from.zxid || to.zxid) && isWithinLogs) return true;

    // "23:00 to 01:00" crosses midnight, but in "15:00 to 13:00" the ends have been swapped.
    return to.period.value().first - from.period.value().last < kDayMs / 2;
}

// Moves a time of day to the day that fits the other end. Returns false if the range runs backwards.
bool joinRangeEnds(RangeEnd& from, RangeEnd& to, const TimePeriod& logs) {
    if (from.zxid && to.zxid) return *from.zxid <= *to.zxid;
    if (!from.period || !to.period) return true;

    if (from.time && from.isTimeOfDay())
        from.period = occurrenceBefore(*from.time, to.isTimeOfDay() ? logs.last : to.period->last);
    if (!from.period) return false;

    if (to.time && (to.isTimeOfDay() || to.time->year))
        to.period = occurrenceAfter(*to.time, from.period->first);
    if (!to.period || from.period->first > to.period->last) return false;
    return isPlausibleRange(from, to, logs);
}

// Returns a discarded log, if there is one and the history leaves the epoch of `zxid` before it reaches
// `zxid`.
std::optional<std::string> discardedLogFor(Zxid zxid, const DataDirectory& directory) {
    const auto reachesIt = [zxid](Zxid later) { return later >= zxid && later.epoch() == zxid.epoch(); };
    const Position next = directory.countUpTo(Zxid(zxid.value - 1));
    const bool isInHistory = zxid.counter() == 0 ||
                             (next < directory.size() && reachesIt(directory.zxidAt(next))) ||
                             std::ranges::any_of(directory.files().snapshots, reachesIt, &DataFile::zxid);
    if (isInHistory) return std::nullopt;

    const auto logs = storage::discardedLogs(*storage::systemDisk(), directory.files().logDirectory);
    return logs.empty() ? std::nullopt : std::optional(logs.back());
}

} // namespace

Result<TypedMoment> readMoment(std::string_view text, const DataDirectory& directory) {
    const auto end = readRangeEnd(text, directory);
    if (!end) return end.error();
    return end->moment();
}

Result<TypedRange> readRange(std::optional<std::string_view> from, std::optional<std::string_view> to,
                             const DataDirectory& directory) {
    auto start = from ? readRangeEnd(*from, directory) : RangeEnd();
    if (!start) return start.error();
    auto end = to ? readRangeEnd(*to, directory) : RangeEnd();
    if (!end) return end.error();

    if (from && to && !joinRangeEnds(*start, *end, periodOfLogs(directory)))
        return Error{
            make_error_code(boost::system::errc::invalid_argument),
            Core::tr("The range from \"%1\" to \"%2\" runs backwards. Swap its ends, or give both of "
                     "them a date.",
                     shortened(*from, 100), shortened(*to, 100))};

    TypedRange range;
    if (from) range.from = start->moment();
    if (to) range.to = end->moment();
    if (from && to) range.to->followsStart = end->isTimeOfDay();
    return range;
}

Sentence describeRange(const TypedRange& range, const DataDirectory& directory) {
    const auto& [from, to] = range;
    const auto isTime = [](const std::optional<TypedMoment>& end) { return end && !end->zxid; };
    const auto logs = directory.timeRange();
    const bool late =
        logs && from && (from->zxid ? *from->zxid > directory.lastZxid() : from->first.ms > logs->second.ms);
    const bool early =
        logs && to && (to->zxid ? *to->zxid < directory.zxidAt(0) : to->last.ms < logs->first.ms);
    if (!isTime(from) && !isTime(to) && !late && !early) return {};

    std::string start, end;
    if (from) start = from->zxid ? hex(*from->zxid) : isoTime(from->first);
    if (to) end = to->zxid ? hex(*to->zxid) : isoTime(to->last);

    Sentence text;
    if (!to)
        text = Core::tr("Range: from %1 to the end of the logs.", start);
    else if (!from)
        text = Core::tr("Range: from the start of the logs to %1.", end);
    else
        text = Core::tr("Range: from %1 to %2.", start, end);
    if (!late && !early) return text;

    return Core::tr("%1 %2", text,
                    Core::tr("This is outside the logs, which cover %1 (zxid %2) to %3 (zxid %4).",
                             isoTime(logs->first), hex(directory.zxidAt(0)), isoTime(logs->second),
                             hex(directory.zxidAt(directory.size() - 1))));
}

Result<Zxid> parseMoment(std::string_view text, const DataDirectory& directory) {
    const auto moment = readMoment(text, directory);
    if (!moment) return moment.error();
    return zxidOfMoment(*moment, directory);
}

Result<Zxid> zxidOfMoment(const TypedMoment& moment, const DataDirectory& directory) {
    const auto outside = make_error_code(boost::system::errc::result_out_of_range);
    if (const std::optional<Zxid> zxid = moment.zxid) {
        Zxid first = directory.size() > 0 ? directory.zxidAt(0) : directory.lastZxid();
        for (const DataFile& snapshot : directory.files().snapshots)
            first = std::min(first, snapshot.zxid);
        if (const auto discarded = discardedLogFor(*zxid, directory))
            return Error{outside,
                         Core::tr("Zxid %1 is not in the server's history, but may have been discarded. To "
                                  "read discarded transactions, open a file such as %2.",
                                  hex(*zxid), *discarded)};
        if (*zxid >= first && *zxid <= directory.lastZxid()) return *zxid;
        return Error{outside, Core::tr("Zxid %1 is not in these files, which cover %2 to %3.", hex(*zxid),
                                       hex(first), hex(directory.lastZxid()))};
    }

    const auto range = directory.timeRange();
    if (!range)
        return Error{
            outside,
            Core::tr("These files contain no transactions, so a time cannot be used. Use a zxid, such as %1.",
                     hex(directory.lastZxid()))};

    const auto position = directory.lastAt(moment.truncated ? moment.last : moment.first);
    if (position && (moment.first.ms <= range->second.ms || moment.followsStart))
        return directory.zxidAt(*position);
    return Error{outside, Core::tr("The time %1 is not in the logs, which cover %2 to %3.",
                                   isoTime(moment.first), isoTime(range->first), isoTime(range->second))};
}

Zxid zxidBefore(const DataDirectory& directory, Zxid zxid) {
    const Zxid below(std::max<std::int64_t>(zxid.value, 1) - 1);
    const Position count = directory.countUpTo(below);
    const bool afterGap =
        std::ranges::any_of(directory.gaps(), [zxid](const Gap& gap) { return gap.before == zxid; });
    return count == 0 || afterGap ? below : directory.zxidAt(count - 1);
}

std::string isoTime(WallTime time) {
    const std::int64_t utcMs = TxnIndex::plausibleTime(time.ms), offsetMs = localOffsetMs(utcMs);
    return utcText({utcMs + offsetMs}, "%Y-%m-%dT%H:%M:%S.%L") +
           utcText({std::abs(offsetMs)}, offsetMs < 0 ? "-%H:%M" : "+%H:%M");
}

} // namespace zk::inspect
