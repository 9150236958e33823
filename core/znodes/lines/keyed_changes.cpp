#include "lines/keyed_changes.h"

#include "lines/key_division.h"
#include "lines/key_order.h"
#include "lines/line_outline.h"

#include <algorithm>
#include <map>
#include <span>

namespace zk::lines {
namespace {

using TextLines = std::vector<std::string_view>;

// Returns the LF or CRLF with which a line ends, or an empty string.
std::string_view endingOfLine(std::string_view line) {
    if (line.ends_with("\r\n")) return "\r\n";
    return line.ends_with('\n') ? "\n" : "";
}

std::string joinedWithLineFeeds(std::span<const std::string_view> lines) {
    std::string text;
    for (const std::string_view line : lines)
        text.append(line.substr(0, line.size() - endingOfLine(line).size())).push_back('\n');
    return text;
}

// Returns one side of KeyedChanges::texts().
summary::DisplayText comparableText(const summary::DisplayText& text, bool bothEndWithLineEnd) {
    const bool endsWithEmptyLine = text.revealed.empty() || text.revealed.ends_with('\n');
    const char* const lastLine = endsWithEmptyLine && !bothEndWithLineEnd ? "\n" : "";
    return {joinedWithLineFeeds(linesOf(text.revealed)) + lastLine,
            joinedWithLineFeeds(maskedLinesOf(text)) + lastLine};
}

} // namespace

std::string withJsonSeparators(std::string_view text) {
    constexpr std::string_view kSpace = " \t\r\n";
    const std::string withoutComments = blankJsonComments(text);

    std::string result;
    std::string_view rest = withoutComments;
    for (const std::string_view line : linesOf(withoutComments)) {
        std::string adjusted(text.substr(text.size() - rest.size(), line.size()));
        rest.remove_prefix(line.size());

        const std::size_t last = line.find_last_not_of(kSpace);
        const std::size_t next = last == std::string_view::npos ? last : rest.find_first_not_of(kSpace);
        if (next != std::string_view::npos) {
            const bool endsValue = std::string_view("{[:,").find(line[last]) == std::string_view::npos;
            const bool valueFollows = std::string_view("}]:,").find(rest[next]) == std::string_view::npos;
            if (endsValue && valueFollows) adjusted.insert(last + 1, ",");
            if (line[last] == ',' && !valueFollows) adjusted.erase(last, 1);
        }
        result += adjusted;
    }
    return result;
}

KeyedChanges::KeyedChanges(const summary::DisplayText& destination, const summary::DisplayText& source,
                           syntax::Syntax syntax)
    : destination_(destination.revealed),
      bothEndWithLineEnd_(destination_.ends_with('\n') && source.revealed.ends_with('\n')),
      texts_{comparableText(destination, bothEndWithLineEnd_), comparableText(source, bothEndWithLineEnd_)},
      syntax_(syntax) {
    PerSide<TextLines> lines{linesOf(texts_.left.revealed), linesOf(texts_.right.revealed)};
    keys_ = lineKeysOf(lines, syntax_);

    const std::vector<std::size_t> order = orderLikeLeft(lines, keys_, syntax_);
    differsInOrder_ = !std::ranges::is_sorted(order);
    if (differsInOrder_) {
        reorderSource(order);
        lines.right = linesOf(texts_.right.revealed);
    }
    changes_ = oneChangePerKey(lines, keys_, syntax_);

    // JSON on one line, such as "{}", has no place for further lines.
    const auto [fewer, more] = std::minmax({lines.left.size(), lines.right.size()});
    const bool replacesOnlyLine = more == 1 || (fewer == 1 && syntax_ == syntax::Syntax::Json);
    if (replacesOnlyLine && !changes_.empty()) changes_ = {{0, lines.left.size(), 0, lines.right.size()}};
}

void KeyedChanges::reorderSource(const std::vector<std::size_t>& order) {
    const TextLines revealed = linesOf(texts_.right.revealed), masked = maskedLinesOf(texts_.right);
    std::string orderedRevealed, orderedMasked;
    std::vector<LineKey> keys;
    for (const std::size_t index : order) {
        orderedRevealed += revealed[index];
        orderedMasked += masked[index];
        keys.push_back(keys_.right[index]);
    }

    texts_.right = {std::move(orderedRevealed), std::move(orderedMasked)};
    keys_.right = std::move(keys);
}

std::vector<bool> KeyedChanges::changesToMaskedText() const {
    const TextLines before = linesOf(texts_.left.revealed), maskedBefore = maskedLinesOf(texts_.left);
    const TextLines after = linesOf(texts_.right.revealed), maskedAfter = maskedLinesOf(texts_.right);
    const auto textOf = [](const TextLines& lines, std::size_t first, std::size_t end) {
        return joinedWithLineFeeds(std::span(lines).subspan(first, end - first));
    };
    const auto changesMaskedText = [&](const Change& change) {
        const summary::DisplayText left{textOf(before, change.aFrom, change.aTo),
                                        textOf(maskedBefore, change.aFrom, change.aTo)};
        const summary::DisplayText right{textOf(after, change.bFrom, change.bTo),
                                         textOf(maskedAfter, change.bFrom, change.bTo)};
        if (!left.hasSecret() && !right.hasSecret()) return false;
        return left.masked == right.masked ||
               maskedPartsOf(left.revealed, left.masked) != maskedPartsOf(right.revealed, right.masked);
    };

    std::vector<bool> found;
    for (const Change& change : changes_) {
        const bool replacesLines = change.aFrom < change.aTo && change.bFrom < change.bTo;
        found.push_back(replacesLines && changesMaskedText(change));
    }
    return found;
}

std::vector<KeyedChanges::LineOrigin> KeyedChanges::linesWith(const std::vector<bool>& chosen) const {
    std::vector<LineOrigin> lines;
    std::size_t next = 0;
    const auto keepUntil = [&](std::size_t end) {
        for (; next < end; ++next)
            lines.push_back({WhichSide::Left, next, next});
    };
    for (std::size_t index = 0; index < changes_.size(); ++index) {
        if (!chosen[index]) continue;

        const Change& change = changes_[index];
        keepUntil(change.aFrom);
        for (std::size_t line = change.bFrom; line < change.bTo; ++line)
            lines.push_back(
                {WhichSide::Right, line, change.aFrom < change.aTo ? change.aFrom : std::string::npos});
        next = change.aTo;
    }
    keepUntil(keys_.left.size());
    return lines;
}

std::string KeyedChanges::textWith(const std::vector<bool>& chosen) const {
    const TextLines stored = linesOf(destination_);
    const PerSide<TextLines> lines{linesOf(texts_.left.revealed), linesOf(texts_.right.revealed)};
    const std::string_view usualEnding = !stored.empty() && stored.front().ends_with("\r\n") ? "\r\n" : "\n";

    std::string text;
    std::string_view ending;
    for (const auto& [side, index, replaced] : linesWith(chosen)) {
        const std::string_view line = lines[side][index];
        text.append(ending).append(line.substr(0, line.size() - 1));

        const bool hasEnding = replaced < stored.size() && stored[replaced].ends_with('\n');
        ending = hasEnding ? endingOfLine(stored[replaced]) : usualEnding;
    }

    if (bothEndWithLineEnd_) text.append(ending);
    return syntax_ == syntax::Syntax::Json ? withJsonSeparators(text) : text;
}

Sentence KeyedChanges::problemOf(const std::vector<bool>& chosen) const {
    const PerSide<TextLines> lines{linesOf(texts_.left.revealed), linesOf(texts_.right.revealed)};
    TextLines rebuilt;
    std::vector<LineKey> keys;
    for (const LineOrigin& origin : linesWith(chosen)) {
        rebuilt.push_back(lines[origin.side][origin.index]);
        keys.push_back(keys_[origin.side][origin.index]);
    }
    const std::vector<LinePlace> outline = lineOutlineOf(rebuilt, syntax_);

    // A key may occur as often as in one of the two values.
    std::map<std::size_t, PerSide<std::size_t>> allowed;
    for (const WhichSide side : kBothSides)
        for (const LineKey& key : keys_[side])
            ++allowed[key.path][side];

    std::map<std::size_t, std::size_t> counts;
    std::optional<std::size_t> firstDocument; // No line opens it, so its first setting decides its path.
    for (std::size_t index = 0; index < keys.size(); ++index) {
        const LineKey& key = keys[index];
        const LinePlace& line = outline[index];
        const bool isSetting = key.parent != 0;
        if (!isSetting && (line.isComment || line.startsDocument)) continue;

        const bool isAtTop = line.parent == keys.size();
        if (isAtTop && !firstDocument) firstDocument = key.parent;
        if (line.isComment || key.parent != (isAtTop ? firstDocument : keys[line.parent].path))
            return Core::tr("The selected changes would put line %1 of the new value into another block. "
                            "To change only that setting, edit the znode instead.",
                            index + 1);

        if (key.isNamed && ++counts[key.path] > std::max(allowed[key.path].left, allowed[key.path].right))
            return Core::tr("The selected changes would repeat a key in line %1 of the new value. "
                            "Also select the change that removes it, or the whole znode.",
                            index + 1);
    }

    for (std::size_t index = 0; index < keys_.left.size(); ++index) {
        const LineKey& key = keys_.left[index];
        if (key.isNamed && key.parent != 0 && allowed[key.path].right > 0 && !counts.contains(key.path))
            return Core::tr("The selected changes would remove the key in line %1, which both values have. "
                            "Also select the change that adds it, or the whole znode.",
                            index + 1);
    }
    return {};
}

bool KeyedChanges::mayMisplaceLines(const std::vector<bool>& chosen) const {
    if (syntax_ != syntax::Syntax::Plain) return false;

    bool mayDifferInBlocks = false;
    for (std::size_t index = 0; index < changes_.size(); ++index) {
        const Change& change = changes_[index];
        const bool writesLines = change.bFrom < change.bTo;
        const bool changesSetting =
            writesLines && change.aFrom < change.aTo && keys_.left[change.aFrom].isNamed;
        if (chosen[index] && writesLines && mayDifferInBlocks) return true;
        if (!chosen[index] && !changesSetting) mayDifferInBlocks = true;
    }
    return false;
}

} // namespace zk::lines
