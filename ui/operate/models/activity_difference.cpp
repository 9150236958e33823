#include "ui/operate/models/activity_difference.h"

#include "ui/bridge/text.h"
#include "ui/value/models/hex_text.h"
#include "ui/value/models/line_diff.h"
#include "ui/value/models/text_encoding.h"
#include "ui/znode/models/stat_model.h"

#include <QCoreApplication>

#include <algorithm>

namespace viv {
namespace {

struct ActivityValueText {
    Q_DECLARE_TR_FUNCTIONS(ActivityValueText)
};

// The bytes [first, second) of a text.
using DifferingSpan = std::pair<std::size_t, std::size_t>;

// Returns the start of the UTF-8 character at this offset, or the end of the text.
std::size_t characterStartAt(std::string_view text, std::size_t at) {
    if (at >= text.size()) return text.size();
    while (at > 0 && (static_cast<unsigned char>(text[at]) & 0xC0) == 0x80)
        --at;
    return at;
}

// Returns the kept bytes, without a last character that the size limit may have cut.
std::string_view wholeCharactersOf(const zk::acts::SharedValue& value) {
    if (!value) return {};
    const std::string_view bytes = value->bytes;
    const bool isCut = !bytes.empty() && std::size_t(value->stat.dataLength) > bytes.size();
    return isCut ? bytes.substr(0, characterStartAt(bytes, bytes.size() - 1)) : bytes;
}

// Compares the texts line by line, and narrows each changed block to the characters that differ.
void findDifferingSpans(std::string_view a, std::string_view b, std::vector<DifferingSpan>& inA,
                        std::vector<DifferingSpan>& inB) {
    const auto aLines = linesOf(a), bLines = linesOf(b);
    const auto offset = [](std::string_view text, const std::vector<std::string_view>& lines,
                           std::size_t line) {
        return line < lines.size() ? std::size_t(lines[line].data() - text.data()) : text.size();
    };
    for (const auto& change : changesBetween(aLines, bLines)) {
        DifferingSpan x(offset(a, aLines, change.aFrom), offset(a, aLines, change.aTo));
        DifferingSpan y(offset(b, bLines, change.bFrom), offset(b, bLines, change.bTo));
        const auto bothRemain = [&] { return x.first < x.second && y.first < y.second; };
        for (; bothRemain() && a[x.first] == b[y.first]; ++x.first)
            ++y.first;
        for (; bothRemain() && a[x.second - 1] == b[y.second - 1]; --x.second)
            --y.second;
        for (; characterStartAt(a, x.second) != x.second; ++x.second)
            ++y.second;
        inA.emplace_back(characterStartAt(a, x.first), x.second);
        inB.emplace_back(characterStartAt(b, y.first), y.second);
    }
}

std::vector<ActivityDifference::Part> differenceParts(std::string_view text,
                                                      const std::vector<DifferingSpan>& spans) {
    constexpr std::size_t kShown = ActivityDifference::kShownBytes;
    const std::size_t first = spans.empty() || text.size() <= kShown ? 0 : spans.front().first;
    std::size_t at = characterStartAt(text, first - std::min(first, kShown / 4));
    const std::size_t end = characterStartAt(text, at + kShown);
    std::vector<ActivityDifference::Part> parts;
    const auto addUpTo = [&](std::size_t to, bool differs) {
        to = std::clamp(to, at, end);
        if (to > at) parts.push_back({fromUtf8(text.substr(at, to - at)), differs});
        at = to;
    };
    if (at > 0) parts.push_back({QStringLiteral("\u2026"), false});
    for (const auto& [from, to] : spans) {
        addUpTo(from, false);
        addUpTo(to, true);
    }
    addUpTo(end, false);
    if (end < text.size()) parts.push_back({QStringLiteral("\u2026"), false});
    return parts;
}

} // namespace

QString valuePreview(const zk::acts::ObservedValue& value, const zk::acts::SharedValue& other) {
    constexpr std::size_t kSearched = 16 * 1024, kContext = 6, kLength = 200; // In bytes.
    const std::string_view bytes = value.bytes;
    if (bytes.empty()) return ActivityValueText::tr("(empty)");
    std::size_t from = 0;
    if (other) {
        const std::string_view a = bytes.substr(0, kSearched),
                               b = std::string_view(other->bytes).substr(0, kSearched);
        const auto same = std::size_t(std::ranges::mismatch(a, b).in1 - a.begin());
        if (a != b && same > 2 * kContext) from = characterStartAt(bytes, same - kContext);
    }
    const std::size_t to = characterStartAt(bytes, from + kLength);
    const std::string_view part = bytes.substr(from, to - from);
    if (part.empty() || !isPlainText(part))
        return ActivityValueText::tr("(binary, %1)").arg(sizeText(value.stat.dataLength));
    const QString cut = QStringLiteral("\u2026");
    return (from > 0 ? cut : QString()) + fromUtf8(part).simplified() + (to < bytes.size() ? cut : QString());
}

ActivityDifference activityDifference(const zk::acts::SharedValue& before,
                                      const zk::acts::SharedValue& after) {
    std::string a(wholeCharactersOf(before)), b(wholeCharactersOf(after));
    if (!isPlainText(a) || !isPlainText(b)) {
        a = hexDump(a).toStdString();
        b = hexDump(b).toStdString();
    }
    std::vector<DifferingSpan> inA, inB;
    if (before && after) findDifferingSpans(a, b, inA, inB);
    return {differenceParts(a, inA), differenceParts(b, inB)};
}

} // namespace viv
