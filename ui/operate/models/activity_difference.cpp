#include "ui/operate/models/activity_difference.h"

#include <algorithm>

namespace viv {

// Returns the kept bytes, without a last character that the size limit may have cut.
static zk::Buffer wholeCharactersOf(const zk::queries::ObservedValue& value) {
    if (value.isNull) return {};
    if (value.bytes.empty() || std::size_t(value.stat.dataLength) <= value.bytes.size()) return value.bytes;
    std::size_t end = value.bytes.size() - 1;
    while (end > 0 && (static_cast<unsigned char>(value.bytes[end]) & 0xC0) == 0x80)
        --end;
    return value.bytes.substr(0, end);
}

std::size_t decodingCostOf(const zk::queries::ActivityEntry& entry) {
    return (entry.before ? decodingCostOf(entry.before->bytes) : 0) +
           (entry.after ? decodingCostOf(entry.after->bytes) : 0);
}

PerSide<QString> activityPreviews(const zk::queries::ActivityEntry& entry, const ValueDecoder& decode) {
    constexpr qsizetype kSearched = 16'384, kContext = 6, kLength = 200; // In characters.
    const auto lineOf = [&](const zk::queries::SharedValue& value) {
        return value ? valueLine(decode(wholeCharactersOf(*value), entry.path), kSearched) : QString();
    };
    const QString before = lineOf(entry.before), after = lineOf(entry.after), cut(QChar(0x2026));
    const qsizetype same = std::ranges::mismatch(before, after).in1 - before.begin();
    qsizetype from = before != after && same > 2 * kContext ? same - kContext : 0;
    if (from > 0 && before[from].isLowSurrogate()) --from;
    const auto partOf = [&](const QString& line) -> QString {
        return (from > 0 ? cut : QString()) + line.mid(from, kLength) +
               (from + kLength < line.size() ? cut : QString());
    };
    return {partOf(before), partOf(after)};
}

PerSide<AlignedText> activityDifference(const zk::queries::ActivityEntry& entry, const ValueDecoder& decode) {
    if (!entry.before && !entry.after) return {};
    const TextChange texts = textsForComparison(
        {decode(wholeCharactersOf(entry.before ? *entry.before : *entry.after), entry.path),
         decode(wholeCharactersOf(entry.after ? *entry.after : *entry.before), entry.path)});
    PerSide<AlignedText> aligned = alignLines(texts);
    if (!entry.before) aligned.left = {};
    if (!entry.after) aligned.right = {};
    return aligned;
}

} // namespace viv
