#include "lines/line_diff.h"

#include "lines/common_subsequence.h"

#include <algorithm>
#include <cctype>
#include <unordered_map>

namespace zk::lines {
namespace {

using Lines = std::vector<std::string_view>;

// Myers's greedy walk, keeping each round for the way back. Gives which lines of both are shared.
template <class Sequence>
bool sharedLines(const Sequence& a, const Sequence& b, std::vector<bool>& aShared, std::vector<bool>& bShared) {
    const auto n = std::ptrdiff_t(a.size()), m = std::ptrdiff_t(b.size());
    const std::ptrdiff_t most = std::min<std::ptrdiff_t>(n + m, std::ptrdiff_t(kDiffedLines));
    std::vector<std::ptrdiff_t> furthest(std::size_t(2 * most + 3), 0);
    const auto at = [&](std::vector<std::ptrdiff_t>& row, std::ptrdiff_t k) -> std::ptrdiff_t& {
        return row[std::size_t(k + most + 1)];
    };
    std::vector<std::vector<std::ptrdiff_t>> rounds; // of each round the diagonals -d to d
    for (std::ptrdiff_t d = 0; d <= most; ++d) {
        for (std::ptrdiff_t k = -d; k <= d; k += 2) {
            const bool down = k == -d || (k != d && at(furthest, k - 1) < at(furthest, k + 1));
            std::ptrdiff_t x = down ? at(furthest, k + 1) : at(furthest, k - 1) + 1;
            while (x < n && x - k < m && a[std::size_t(x)] == b[std::size_t(x - k)])
                ++x;
            at(furthest, k) = x;
            if (x < n || x - k < m) continue;
            // The way back.
            for (std::ptrdiff_t round = d, toX = n, diagonal = k;; --round) {
                std::ptrdiff_t fromX = 0, before = diagonal;
                if (round > 0) {
                    const auto& row = rounds[std::size_t(round - 1)];
                    const auto reach = [&](std::ptrdiff_t each) {
                        return row[std::size_t(each + round - 1)];
                    };
                    const bool cameDown = diagonal == -round ||
                                          (diagonal != round && reach(diagonal - 1) < reach(diagonal + 1));
                    before = cameDown ? diagonal + 1 : diagonal - 1;
                    fromX = cameDown ? reach(before) : reach(before) + 1;
                }
                for (std::ptrdiff_t each = fromX; each < toX; ++each) {
                    aShared[std::size_t(each)] = true;
                    bShared[std::size_t(each - diagonal)] = true;
                }
                if (round == 0) return true;
                toX = rounds[std::size_t(round - 1)][std::size_t(before + round - 1)];
                diagonal = before;
            }
        }
        std::vector<std::ptrdiff_t> row;
        for (std::ptrdiff_t k = -d; k <= d; ++k)
            row.push_back(at(furthest, k));
        rounds.push_back(std::move(row));
    }
    return false;
}

// The lines of one text that the other text has too.
struct CommonLines {
    std::vector<std::size_t> symbols; // Equal lines have the same symbol, which is less than a.size().
    std::vector<std::size_t> indexes; // The position of each line in its text.
};

PerSide<CommonLines> commonLinesOf(const Lines& a, const Lines& b) {
    std::unordered_map<std::string_view, std::size_t> symbolOfLine(a.size());
    std::vector<std::size_t> symbolsOfA;
    for (const std::string_view line : a)
        symbolsOfA.push_back(symbolOfLine.try_emplace(line, symbolOfLine.size()).first->second);

    PerSide<CommonLines> common;
    std::vector<bool> isInB(symbolOfLine.size());
    for (std::size_t index = 0; index < b.size(); ++index) {
        const auto found = symbolOfLine.find(b[index]);
        if (found == symbolOfLine.end()) continue;

        isInB[found->second] = true;
        common.right.symbols.push_back(found->second);
        common.right.indexes.push_back(index);
    }

    for (std::size_t index = 0; index < a.size(); ++index) {
        if (!isInB[symbolsOfA[index]]) continue;
        common.left.symbols.push_back(symbolsOfA[index]);
        common.left.indexes.push_back(index);
    }
    return common;
}

// Like sharedLines(), but also for texts with many changes. Most changed lines occur in only one text, and
// need no search. If many others remain, lines have been moved or repeated.
bool sharedLinesOfLongTexts(const Lines& a, const Lines& b, std::uint64_t maxPairs, std::vector<bool>& aShared,
                            std::vector<bool>& bShared) {
    const auto [left, right] = commonLinesOf(a, b);
    std::vector<bool> leftShared(left.symbols.size()), rightShared(right.symbols.size());
    if (!sharedLines(left.symbols, right.symbols, leftShared, rightShared)) {
        if (std::uint64_t{left.symbols.size()} * right.symbols.size() > maxPairs) return false;
        for (const auto& [inLeft, inRight] : longestCommonSubsequence(left.symbols, right.symbols, a.size()))
            leftShared[inLeft] = rightShared[inRight] = true;
    }

    for (std::size_t index = 0; index < leftShared.size(); ++index)
        aShared[left.indexes[index]] = leftShared[index];
    for (std::size_t index = 0; index < rightShared.size(); ++index)
        bShared[right.indexes[index]] = rightShared[index];
    return true;
}

} // namespace

std::vector<std::string_view> linesOf(std::string_view text) {
    Lines lines;
    for (std::size_t at = 0; at < text.size();) {
        const std::size_t end = text.find('\n', at);
        const std::size_t next = end == std::string_view::npos ? text.size() : end + 1;
        lines.push_back(text.substr(at, next - at));
        at = next;
    }
    return lines;
}

std::vector<std::string_view> maskedLinesOf(const summary::DisplayText& text) {
    Lines lines = linesOf(text.masked);
    lines.resize(linesOf(text.revealed).size(), summary::kMask);
    return lines;
}

std::vector<std::string_view> maskedPartsOf(std::string_view revealed, std::string_view masked) {
    const std::string_view mask = summary::kMask;
    Lines parts;
    for (std::size_t start = masked.find(mask); start <= revealed.size();) {
        revealed.remove_prefix(start);
        masked.remove_prefix(start + mask.size());
        start = masked.find(mask);

        // A part ends at the text that follows its mask.
        const std::string_view following = masked.substr(0, start);
        parts.push_back(revealed.substr(0, start == std::string_view::npos ? revealed.rfind(following)
                                                                           : revealed.find(following)));
        revealed.remove_prefix(parts.back().size());
    }
    return parts;
}

std::vector<Change> changesBetween(const Lines& a, const Lines& b, std::uint64_t maxPairs) {
    std::size_t head = 0, tail = 0;
    while (head < a.size() && head < b.size() && a[head] == b[head])
        ++head;
    while (head + tail < a.size() && head + tail < b.size() &&
           a[a.size() - 1 - tail] == b[b.size() - 1 - tail])
        ++tail;
    const Lines aMiddle(a.begin() + std::ptrdiff_t(head), a.end() - std::ptrdiff_t(tail));
    const Lines bMiddle(b.begin() + std::ptrdiff_t(head), b.end() - std::ptrdiff_t(tail));
    if (aMiddle.empty() && bMiddle.empty()) return {};
    std::vector<bool> aShared(aMiddle.size(), false), bShared(bMiddle.size(), false);
    const bool isComplete = aMiddle.size() + bMiddle.size() <= kDiffedLines
                                ? sharedLines(aMiddle, bMiddle, aShared, bShared)
                                : sharedLinesOfLongTexts(aMiddle, bMiddle, maxPairs, aShared, bShared);
    if (!isComplete) return {{head, a.size() - tail, head, b.size() - tail, true}};

    std::vector<Change> changes;
    for (std::size_t i = 0, j = 0; i < aMiddle.size() || j < bMiddle.size();) {
        Change change{head + i, head + i, head + j, head + j};
        while (i < aMiddle.size() && !aShared[i])
            ++i;
        while (j < bMiddle.size() && !bShared[j])
            ++j;
        change.aTo = head + i;
        change.bTo = head + j;
        if (change.aTo > change.aFrom || change.bTo > change.bFrom) changes.push_back(change);
        while (i < aMiddle.size() && j < bMiddle.size() && aShared[i] && bShared[j])
            ++i, ++j;
    }
    return changes;
}

std::optional<std::size_t> countChangedLines(const std::vector<Change>& changes) {
    std::size_t lines = 0;
    for (const Change& change : changes) {
        if (change.isCoarse) return {};
        lines += std::max(change.aTo - change.aFrom, change.bTo - change.bFrom);
    }
    return lines;
}

// Splits UTF-8 text into runs of ASCII letters and digits, and single other characters. An empty last word
// marks the end.
static std::vector<std::string_view> splitIntoWords(std::string_view text) {
    const auto byte = [text](std::size_t at) { return static_cast<unsigned char>(text[at]); };
    const auto isInWord = [&](std::size_t at) { return byte(at) < 0x80 && std::isalnum(byte(at)) != 0; };
    std::vector<std::string_view> words;
    for (std::size_t start = 0, end = 1; end <= text.size(); ++end) {
        if (end < text.size() && ((isInWord(start) && isInWord(end)) || (byte(end) & 0xC0) == 0x80)) continue;
        words.push_back(text.substr(start, end - start));
        start = end;
    }
    words.push_back(text.substr(text.size()));
    return words;
}

std::vector<std::string_view> changedWords(std::string_view line, std::string_view other) {
    const std::vector<std::string_view> words = splitIntoWords(line);
    std::vector<std::string_view> parts;
    // Views call this while they draw, so it gives up early. A coarse part still includes every changed word.
    for (const Change& change : changesBetween(words, splitIntoWords(other), kDiffedLines * kDiffedLines))
        if (change.aFrom < change.aTo)
            parts.emplace_back(words[change.aFrom].data(), words[change.aTo].data());
    return parts;
}

// Returns the symbols for a text that has only white space, and otherwise an empty string.
static std::string symbolsForSpace(std::string_view text) {
    static constexpr std::pair<std::string_view, std::string_view> kSymbols[] = {
        {" ", "␣"},      {"\t", "→"},     {"\r", "←"},     {"\n", "↵\n"},
        {"\u00a0", "⍽"}, {"\u3000", "□"}, {"\u200b", "¦"}, {"\ufeff", "¦"}};

    std::string symbols;
    while (!text.empty()) {
        const auto* found =
            std::ranges::find_if(kSymbols, [text](const auto& each) { return text.starts_with(each.first); });
        if (found == std::end(kSymbols)) return {};

        symbols += found->second;
        text.remove_prefix(found->first.size());
    }
    return symbols;
}

std::string withVisibleSpace(std::string_view line, std::string_view other) {
    std::string shown;
    std::size_t copied = 0;
    for (const std::string_view part : changedWords(line, other)) {
        const std::string symbols = symbolsForSpace(part);
        if (symbols.empty()) continue;

        const auto start = std::size_t(part.data() - line.data());
        shown.append(line.substr(copied, start - copied)).append(symbols);
        copied = start + part.size();
    }
    return shown.append(line.substr(copied));
}

} // namespace zk::lines
