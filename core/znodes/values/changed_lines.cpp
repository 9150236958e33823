#include "values/changed_lines.h"

#include "base/parse.h"
#include "summary/secret_ranges.h"
#include "summary/secrets.h"

#include <algorithm>
#include <span>
#include <vector>

namespace zk::values {
namespace {

using Lines = std::vector<std::string_view>;

constexpr std::size_t kLongLineBytes = 200, kContextBytes = 40;

Lines splitLines(std::string_view text) {
    Lines lines;
    while (!text.empty())
        lines.push_back(takeUntil(text, '\n'));
    return lines;
}

std::string maskedValue(std::string_view path, std::string_view text) {
    return summary::isWholeValueSecret(path, text) ? std::string(summary::kMask)
                                                   : summary::withoutSecrets(text);
}

// Returns the number of elements that both sequences have at their start, and then at their end.
template <class Sequence>
std::pair<std::size_t, std::size_t> commonEnds(const Sequence& one, const Sequence& other) {
    const auto head = std::ranges::mismatch(one, other).in1 - one.begin();
    const auto tail =
        std::mismatch(one.rbegin(), one.rend() - head, other.rbegin(), other.rend() - head).first;
    return {static_cast<std::size_t>(head), static_cast<std::size_t>(tail - one.rbegin())};
}

// Omits most of what a long line has in common with `other` at either end.
std::string shortenedLine(std::string_view line, std::string_view other) {
    if (line.size() <= kLongLineBytes) return std::string(line);

    const auto [head, tail] = commonEnds(line, other);
    const auto characterStart = [line](std::size_t offset) {
        while (offset > 0 && offset < line.size() && (line[offset] & 0xC0) == 0x80)
            --offset;
        return offset;
    };
    const std::size_t begin = characterStart(head - std::min(head, kContextBytes));
    const std::size_t end = characterStart(line.size() - tail + std::min(tail, kContextBytes));
    return (begin > 0 ? "..." : "") + std::string(line.substr(begin, end - begin)) +
           (end < line.size() ? "..." : "");
}

std::size_t countMasks(std::span<const std::string_view> lines) {
    std::size_t count = 0;
    for (const std::string_view line : lines)
        for (std::size_t at = 0; (at = line.find(summary::kMask, at)) != std::string_view::npos; ++count)
            at += summary::kMask.size();
    return count;
}

// Formats masked lines that replace others. `first` is the index of the first one in both texts.
std::string formatChange(std::size_t first, std::span<const std::string_view> removed,
                         std::span<const std::string_view> added) {
    // If the name of a secret has been replaced, its value is no longer recognised.
    const bool revealsSecret = countMasks(added) < countMasks(removed);

    std::string text;
    const auto append = [&](char sign, auto lines, auto others, bool isHidden) {
        for (std::size_t index = 0; index < lines.size(); ++index) {
            const std::string_view other = index < others.size() ? others[index] : std::string_view();
            std::string line = shortenedLine(isHidden ? summary::kMask : lines[index], other);
            std::erase(line, '\r');
            text += std::string("  ") + sign + std::to_string(first + index + 1) + ": " + line + "\n";
        }
    };
    append('-', removed, added, false);
    append('+', added, removed, revealsSecret);
    return text;
}

} // namespace

std::string changedLines(std::string_view path, std::string_view before, std::string_view after) {
    const Lines oldLines = splitLines(before), newLines = splitLines(after);
    const std::string oldMasked = maskedValue(path, before), newMasked = maskedValue(path, after);
    Lines oldShown = splitLines(oldMasked), newShown = splitLines(newMasked);
    oldShown.resize(oldLines.size(), summary::kMask);
    newShown.resize(newLines.size(), summary::kMask);

    if (oldLines.size() != newLines.size()) {
        const auto [head, tail] = commonEnds(oldLines, newLines);
        return formatChange(head, std::span(oldShown).subspan(head, oldLines.size() - head - tail),
                            std::span(newShown).subspan(head, newLines.size() - head - tail));
    }

    std::string text;
    for (std::size_t index = 0; index < oldLines.size(); ++index)
        if (oldLines[index] != newLines[index])
            text += formatChange(index, {&oldShown[index], 1}, {&newShown[index], 1});
    return text;
}

} // namespace zk::values
