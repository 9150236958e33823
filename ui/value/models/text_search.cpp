#include "ui/value/models/text_search.h"

#include "lines/line_diff.h"

#include <algorithm>
#include <cctype>

namespace viv {
namespace {

// Splits the text into words and single other characters. The last element is empty, and marks the end.
std::vector<std::string_view> selectableWords(std::string_view text) {
    const auto isInWord = [](unsigned char byte) { return byte >= 0x80 || std::isalnum(byte) != 0; };
    std::vector<std::string_view> words;
    while (!text.empty()) {
        const auto length = std::size_t(std::ranges::find_if_not(text, isInWord) - text.begin());
        words.push_back(text.substr(0, std::max<std::size_t>(length, 1)));
        text.remove_prefix(words.back().size());
    }
    words.push_back(text);
    return words;
}

} // namespace

zk::Result<std::vector<TextRange>> findMatches(std::string_view text, const TextPattern& pattern,
                                               std::size_t limit) {
    if (pattern.text.empty()) return std::vector<TextRange>();
    const auto matcher = zk::matching::Matcher::compile(pattern);
    if (!matcher) return matcher.error();
    return matcher->keepingEscapesWhole().findAll(text, limit);
}

zk::Result<ReplacedText> replaceMatches(std::string_view text, const TextPattern& pattern,
                                        const QString& replacement, std::optional<TextRange> only) {
    if (pattern.text.empty()) return ReplacedText{std::string(text)};
    const auto replacer = zk::matching::Replacer::compile(pattern, replacement.toStdString());
    if (!replacer) return replacer.error();
    return replacer->replace(text, only);
}

std::optional<TextRange> followRange(std::string_view before, std::string_view after, TextRange range) {
    constexpr std::size_t kMaxComparedBytes = 64 * 1024;
    if (range == TextRange{0, before.size()}) return TextRange{0, after.size()};
    if (std::max(before.size(), after.size()) > kMaxComparedBytes) return {};

    const auto oldWords = selectableWords(before), newWords = selectableWords(after);
    const auto offsetOf = [](const std::vector<std::string_view>& words, std::size_t index) {
        return std::size_t(words[std::min(index, words.size() - 1)].data() - words.front().data());
    };

    // Each end of the range is placed relative to the last change that precedes or contains it.
    TextRange moved = range;
    for (const auto& change : zk::lines::changesBetween(oldWords, newWords)) {
        const TextRange from{offsetOf(oldWords, change.aFrom), offsetOf(oldWords, change.aTo)};
        const TextRange to{offsetOf(newWords, change.bFrom), offsetOf(newWords, change.bTo)};
        if (range.begin >= from.begin)
            moved.begin = range.begin < from.end ? to.begin : to.end + (range.begin - from.end);
        if (range.end > from.begin) moved.end = to.end + (std::max(range.end, from.end) - from.end);
    }
    return moved;
}

} // namespace viv
