#include "ui/value/models/line_changes.h"

#include <algorithm>

namespace viv {
namespace {

using TextLines = std::vector<std::string_view>;

// Returns the LF or CRLF with which a line ends, or an empty string.
std::string_view endingOfLine(std::string_view line) {
    if (line.ends_with("\r\n")) return "\r\n";
    return line.ends_with('\n') ? "\n" : "";
}

std::string_view withoutLineEnding(std::string_view line) {
    return line.substr(0, line.size() - endingOfLine(line).size());
}

std::string joinedWithLineFeeds(const TextLines& lines) {
    std::string text;
    for (const std::string_view line : lines)
        text.append(withoutLineEnding(line)).push_back('\n');
    return text;
}

// Returns one side of LineChanges::texts().
DisplayText comparableText(const ValueDocument& document, bool bothEndWithLineEnd) {
    const DisplayText text = displayText(document, document.text());
    const bool endsWithEmptyLine = text.revealed.empty() || text.revealed.ends_with('\n');
    const char* const lastLine = endsWithEmptyLine && !bothEndWithLineEnd ? "\n" : "";
    return {joinedWithLineFeeds(linesOf(text.revealed)) + lastLine,
            joinedWithLineFeeds(maskedLinesOf(text)) + lastLine};
}

// Returns the names of the settings in these lines. A line without a name is returned whole.
TextLines settingNames(const TextLines& lines, std::size_t from, std::size_t to) {
    TextLines names;
    for (std::size_t index = from; index < to; ++index)
        names.push_back(lines[index].substr(0, lines[index].find_first_of(":=>")));
    return names;
}

// Returns the name of the line's setting without the spaces around it, or nothing if the line has none.
std::optional<std::string_view> settingNameOf(std::string_view line) {
    const std::size_t end = line.find_first_of(":=>");
    if (end == std::string_view::npos) return {};

    std::string_view name = line.substr(0, end);
    name.remove_prefix(std::min(name.size(), name.find_first_not_of(" \t")));
    return name.substr(0, name.find_last_not_of(" \t") + 1);
}

// Returns true if two lines have the same setting. Lines without a setting must share half of their text,
// unless each is a whole value.
bool areVersionsOfOneLine(std::string_view one, std::string_view other, bool areWholeValues) {
    const auto name = settingNameOf(one), otherName = settingNameOf(other);
    if (name || otherName) return name == otherName;
    if (areWholeValues) return true;

    one = withoutLineEnding(one);
    other = withoutLineEnding(other);
    const auto head = std::mismatch(one.begin(), one.end(), other.begin(), other.end()).first - one.begin();
    const auto tail =
        std::mismatch(one.rbegin(), one.rend() - head, other.rbegin(), other.rend() - head).first -
        one.rbegin();
    return 2 * std::size_t(head + tail) >= std::max(one.size(), other.size());
}

void appendRemovalAndAddition(std::vector<Change>& changes, const Change& block) {
    if (block.aFrom < block.aTo) changes.push_back({block.aFrom, block.aTo, block.bFrom, block.bFrom});
    if (block.bFrom < block.bTo) changes.push_back({block.aTo, block.aTo, block.bFrom, block.bTo});
}

// Appends one change for each line that has a new version. The lines between those are removed and added.
void appendPairedLines(std::vector<Change>& changes, const TextLines& before, const TextLines& after,
                       Change block) {
    const bool areWholeValues = before.size() == 1 && after.size() == 1;
    for (std::size_t left = block.aFrom, right = block.bFrom; left < block.aTo && right < block.bTo;
         ++left, ++right) {
        if (!areVersionsOfOneLine(before[left], after[right], areWholeValues)) continue;

        appendRemovalAndAddition(changes, {block.aFrom, left, block.bFrom, right});
        changes.push_back({left, left + 1, right, right + 1});
        block.aFrom = left + 1;
        block.bFrom = right + 1;
    }
    appendRemovalAndAddition(changes, block);
}

// Lines with the same setting are paired first, so that a new line next to a changed one is its own change.
std::vector<Change> singleChangesBetween(const TextLines& before, const TextLines& after) {
    std::vector<Change> changes;
    for (const Change& block : changesBetween(before, after)) {
        std::size_t nextBefore = block.aFrom, nextAfter = block.bFrom;
        for (const Change& names : changesBetween(settingNames(before, block.aFrom, block.aTo),
                                                  settingNames(after, block.bFrom, block.bTo))) {
            const Change unmatched{block.aFrom + names.aFrom, block.aFrom + names.aTo,
                                   block.bFrom + names.bFrom, block.bFrom + names.bTo};
            appendPairedLines(changes, before, after,
                              {nextBefore, unmatched.aFrom, nextAfter, unmatched.bFrom});
            appendPairedLines(changes, before, after, unmatched);
            nextBefore = unmatched.aTo;
            nextAfter = unmatched.bTo;
        }
        appendPairedLines(changes, before, after, {nextBefore, block.aTo, nextAfter, block.bTo});
    }

    // The block of a very large difference includes equal lines.
    std::erase_if(changes, [&](const Change& each) {
        return each.aFrom < each.aTo && each.bFrom < each.bTo && before[each.aFrom] == after[each.bFrom];
    });
    return changes;
}

// The text of a binary format is normalised when it is encoded, so its other lines could change.
bool isEditableAsLines(const ValueDocument& document) {
    return document.reading().codecs.format == nullptr && !document.isJava() &&
           document.textLockedBecause().isEmpty() && readableText(document).has_value();
}

} // namespace

LineChanges::LineChanges(ValueDocument destination, const ValueDocument& source)
    : destination_(std::move(destination)),
      bothEndWithLineEnd_(destination_.text().ends_with('\n') && source.text().ends_with('\n')),
      texts_{comparableText(destination_, bothEndWithLineEnd_), comparableText(source, bothEndWithLineEnd_)},
      changes_(singleChangesBetween(linesOf(texts_.left.revealed), linesOf(texts_.right.revealed))) {}

std::optional<LineChanges> LineChanges::between(ValueDocument destination, const ValueDocument& source) {
    if (!isEditableAsLines(destination) || !isEditableAsLines(source)) return {};
    if (destination.isLaidOut() != source.isLaidOut()) return {};

    LineChanges found(std::move(destination), source);
    if (found.changes_.empty()) return {};

    const std::string whole = found.textWith(std::vector(found.changes_.size(), true));
    const BytesOrWhy bytes = found.destination_.ofText(whole);
    if (!bytes || ValueDocument(bytes.bytes, found.destination_.reading()).text() != whole) return {};

    found.differsInLineEndings_ = whole != source.text();
    return found;
}

std::vector<bool> LineChanges::changesToMaskedText() const {
    const TextLines before = linesOf(texts_.left.revealed), maskedBefore = maskedLinesOf(texts_.left);
    const TextLines after = linesOf(texts_.right.revealed), maskedAfter = maskedLinesOf(texts_.right);
    const auto changesMaskedText = [&](std::size_t left, std::size_t right) {
        if (before[left] == maskedBefore[left] && after[right] == maskedAfter[right]) return false;
        return maskedBefore[left] == maskedAfter[right] ||
               maskedPartsOf(before[left], maskedBefore[left]) !=
                   maskedPartsOf(after[right], maskedAfter[right]);
    };

    std::vector<bool> found;
    for (const Change& change : changes_) {
        const bool replacesLine = change.aFrom < change.aTo && change.bFrom < change.bTo;
        found.push_back(replacesLine && changesMaskedText(change.aFrom, change.bFrom));
    }
    return found;
}

std::string LineChanges::textWith(const std::vector<bool>& chosen) const {
    const TextLines stored = linesOf(destination_.text());
    const TextLines before = linesOf(texts_.left.revealed), after = linesOf(texts_.right.revealed);
    const std::string_view usualEnding = !stored.empty() && stored.front().ends_with("\r\n") ? "\r\n" : "\n";

    // A line gets the ending of the destination's line with this index, if that has one.
    std::string text;
    std::string_view ending;
    const auto append = [&](std::string_view line, std::size_t index) {
        const bool hasEnding = index < stored.size() && stored[index].ends_with('\n');
        text.append(ending).append(line.substr(0, line.size() - 1));
        ending = hasEnding ? endingOfLine(stored[index]) : usualEnding;
    };

    std::size_t next = 0;
    const auto keepUntil = [&](std::size_t end) {
        for (; next < end; ++next)
            append(before[next], next);
    };
    for (std::size_t index = 0; index < changes_.size(); ++index) {
        if (!chosen[index]) continue;

        const Change& change = changes_[index];
        keepUntil(change.aFrom);
        for (std::size_t line = change.bFrom; line < change.bTo; ++line)
            append(after[line], change.aFrom < change.aTo ? change.aFrom : stored.size());
        next = change.aTo;
    }
    keepUntil(before.size());

    if (bothEndWithLineEnd_) text.append(ending);
    return text;
}

BytesOrWhy LineChanges::apply(const std::vector<bool>& chosen) const {
    return destination_.ofText(textWith(chosen));
}

} // namespace viv
