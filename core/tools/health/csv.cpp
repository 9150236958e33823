#include "health/csv.h"

#include <algorithm>

namespace zk::health {
namespace {

// East Asian spreadsheets also accept the full-width signs.
bool startsCsvFormula(std::string_view text) {
    for (const std::string_view sign : {"=", "+", "-", "@", "\uff1d", "\uff0b", "\uff0d", "\uff20"})
        if (text.starts_with(sign)) return true;
    return false;
}

std::string historyCsvRow(const MetricHistory& history, const MemberHistory& member,
                          const HistoryPoint& point) {
    const auto elections = std::ranges::count_if(history.elections, [&](WallTime time) {
        return time.ms >= point.time.ms && time.ms < point.time.ms + history.step.count();
    });
    std::string row = isoUtcTime(point.time);
    for (const std::string& field :
         {std::to_string(history.step.count() / 1000), csvTextField(client::toString(member.address)),
          member.id ? std::to_string(*member.id) : std::string(), stateNames(point),
          point.zxid ? hex(*point.zxid) : std::string(), std::to_string(elections)})
        row.append(",").append(field);
    for (const auto& value : point.values)
        row += value ? "," + plainNumber(value->low) + "," + plainNumber(value->high) : ",,";
    return row + "\r\n";
}

} // namespace

std::string csvTextField(std::string_view text) {
    const std::string line = singleLineUtf8(text);
    std::string field = "\"";
    // A spreadsheet that expects another separator ignores the quotes, so a cell can also start after one.
    // A dash between two words, as in "12 - Wang", would be a cell of its own, which is not a formula.
    bool startsCell = true, followsWord = false;
    for (std::size_t at = 0; at < line.size(); ++at) {
        const char character = line[at];
        const std::string_view rest = std::string_view(line).substr(at);
        const bool isDash = followsWord && rest.starts_with("- ");
        if (startsCell && !isDash && startsCsvFormula(rest)) field += '\'';
        field.append(character == '"' ? 2 : 1, character);
        if (character != '"') startsCell = character == ';' || character == ',' || character == ' ';
        if (character != '"' && character != ' ') followsWord = !startsCell;
    }
    return field + '"';
}

std::string historyCsv(const MetricHistory& history) {
    std::string csv = "\ufefftime,period_seconds,member,id,states,zxid,elections";
    for (std::size_t i = 0; i < kMetrics; ++i)
        for (const char* suffix : {"_min", "_max"})
            csv.append(",").append(name(static_cast<Metric>(i))).append(suffix);
    csv += "\r\n";
    std::map<std::int64_t, std::string> periods;
    for (const MemberHistory& member : history.members)
        for (const HistoryPoint& point : member.points)
            periods[point.time.ms] += historyCsvRow(history, member, point);
    for (const auto& period : periods)
        csv += period.second;
    return csv;
}

} // namespace zk::health
