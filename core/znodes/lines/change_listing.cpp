#include "lines/change_listing.h"

#include "lines/line_diff.h"
#include "summary/secret_ranges.h"

#include <algorithm>
#include <span>

namespace zk::lines {
namespace {

constexpr std::size_t kLongLineBytes = 200, kContextBytes = 40;

summary::DisplayText withMask(std::string_view path, std::string_view text) {
    if (summary::isWholeValueSecret(path, text)) return {std::string(text), std::string(summary::kMask)};
    return {std::string(text)};
}

// Omits the line ending, and most of what a long line has in common with `other` at either end.
std::string shortenedLine(std::string_view line, std::string_view other) {
    for (std::string_view* each : {&line, &other})
        *each = each->substr(0, each->find_last_not_of("\r\n") + 1); // npos + 1 is 0.
    if (line.size() <= kLongLineBytes) return std::string(line);

    const auto common = std::ranges::mismatch(line, other).in1 - line.begin();
    const auto last =
        std::mismatch(line.rbegin(), line.rend() - common, other.rbegin(), other.rend() - common);
    const auto head = static_cast<std::size_t>(common);
    const auto tail = static_cast<std::size_t>(last.first - line.rbegin());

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

} // namespace

std::string listChanges(std::string_view path, std::string_view before, std::string_view after) {
    const PerSide<summary::DisplayText> texts{withMask(path, before), withMask(path, after)};
    const PerSide<std::vector<std::string_view>> lines{linesOf(before), linesOf(after)};
    const PerSide<std::vector<std::string_view>> masked{maskedLinesOf(texts.left),
                                                        maskedLinesOf(texts.right)};

    std::string text;
    const auto append = [&text](char sign, std::size_t first, auto shown, auto others, bool isHidden) {
        for (std::size_t index = 0; index < shown.size(); ++index) {
            const std::string_view other = index < others.size() ? others[index] : std::string_view();
            std::string line = shortenedLine(isHidden ? summary::kMask : shown[index], other);
            std::erase(line, '\r');
            text += std::string("  ") + sign + std::to_string(first + index + 1) + ": " + line + "\n";
        }
    };

    // If the name of a secret has been replaced, its value is no longer recognised, so new lines are hidden.
    const bool losesMask = countMasks(masked.right) < countMasks(masked.left);
    const auto appendChange = [&](const Change& change) {
        const auto removed = std::span(masked.left).subspan(change.aFrom, change.aTo - change.aFrom);
        const auto added = std::span(masked.right).subspan(change.bFrom, change.bTo - change.bFrom);
        append('-', change.aFrom, removed, added, false);
        append('+', change.bFrom, added, removed, losesMask || countMasks(added) < countMasks(removed));
    };

    for (const Change& change : changesBetween(lines.left, lines.right)) {
        if (change.aTo - change.aFrom != change.bTo - change.bFrom) {
            appendChange(change);
            continue;
        }

        // Each new line follows its old version. A coarse change can contain equal lines.
        for (std::size_t from = change.aFrom, to = change.bFrom; from < change.aTo; ++from, ++to)
            if (lines.left[from] != lines.right[to]) appendChange({from, from + 1, to, to + 1});
    }
    return text;
}

} // namespace zk::lines
