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

// Appends one change for each pair of lines, and one for the lines that only one side has.
void appendPairedLines(std::vector<Change>& changes, Change block) {
    for (; block.aFrom < block.aTo && block.bFrom < block.bTo; ++block.aFrom, ++block.bFrom)
        changes.push_back({block.aFrom, block.aFrom + 1, block.bFrom, block.bFrom + 1});
    if (block.aFrom < block.aTo || block.bFrom < block.bTo) changes.push_back(block);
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
            appendPairedLines(changes, {nextBefore, unmatched.aFrom, nextAfter, unmatched.bFrom});
            appendPairedLines(changes, unmatched);
            nextBefore = unmatched.aTo;
            nextAfter = unmatched.bTo;
        }
        appendPairedLines(changes, {nextBefore, block.aTo, nextAfter, block.bTo});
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
