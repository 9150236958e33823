#include "ui/value/models/line_changes.h"

#include "ui/value/models/line_outline.h"

#include <algorithm>
#include <map>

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

// The lines of one text with their keys.
struct KeyedLines {
    TextLines text;
    const std::vector<LineKey>& keys;
};

// Returns a string that is equal for two lines if they have the same key path and the same text.
std::string keyAndText(const KeyedLines& lines, std::size_t index) {
    return std::to_string(lines.keys[index].path).append(" ").append(lines.text[index]);
}

// Returns a string that is equal for two lines if they have the same setting.
std::string keyOfSetting(const KeyedLines& lines, std::size_t index) {
    const std::string_view line = lines.text[index];
    const std::size_t length = lines.keys[index].isNamed ? 0 : line.find_first_of(":=>");
    return std::to_string(lines.keys[index].path).append(" ").append(line.substr(0, length));
}

// Compares the lines of a block by what `describe` returns for them.
std::vector<Change> changesInBlock(const KeyedLines& before, const KeyedLines& after, const Change& block,
                                   std::string (*describe)(const KeyedLines&, std::size_t)) {
    std::vector<std::string> left, right;
    for (std::size_t index = block.aFrom; index < block.aTo; ++index)
        left.push_back(describe(before, index));
    for (std::size_t index = block.bFrom; index < block.bTo; ++index)
        right.push_back(describe(after, index));

    std::vector<Change> changes =
        changesBetween(TextLines(left.begin(), left.end()), TextLines(right.begin(), right.end()));
    for (Change& each : changes)
        each = {block.aFrom + each.aFrom, block.aFrom + each.aTo, block.bFrom + each.bFrom,
                block.bFrom + each.bTo};
    return changes;
}

// Returns the name of the line's setting without the spaces around it, or nothing if the line has none.
std::optional<std::string_view> settingNameOf(std::string_view line) {
    const std::size_t end = line.find_first_of(":=>");
    if (end == std::string_view::npos) return {};

    return trimmedLine(line.substr(0, end));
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
void appendPairedLines(std::vector<Change>& changes, const KeyedLines& before, const KeyedLines& after,
                       Change block) {
    const bool areWholeValues = before.text.size() == 1 && after.text.size() == 1;
    for (std::size_t left = block.aFrom, right = block.bFrom; left < block.aTo && right < block.bTo;
         ++left, ++right) {
        if (before.keys[left].path != after.keys[right].path) continue;
        if (!before.keys[left].isNamed &&
            !areVersionsOfOneLine(before.text[left], after.text[right], areWholeValues))
            continue;

        appendRemovalAndAddition(changes, {block.aFrom, left, block.bFrom, right});
        changes.push_back({left, left + 1, right, right + 1});
        block.aFrom = left + 1;
        block.bFrom = right + 1;
    }
    appendRemovalAndAddition(changes, block);
}

// Lines with the same setting are paired first, so that a new line next to a changed one is its own change.
std::vector<Change> singleChangesBetween(const KeyedLines& before, const KeyedLines& after) {
    std::vector<Change> changes;
    const Change all{0, before.text.size(), 0, after.text.size()};
    for (const Change& block : changesInBlock(before, after, all, keyAndText)) {
        std::size_t nextBefore = block.aFrom, nextAfter = block.bFrom;
        for (const Change& unmatched : changesInBlock(before, after, block, keyOfSetting)) {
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
        return each.aFrom < each.aTo && each.bFrom < each.bTo &&
               before.text[each.aFrom] == after.text[each.bFrom];
    });
    return changes;
}

// The text of a binary format is normalised when it is encoded, so its other lines could change.
bool isEditableAsLines(const ValueDocument& document) {
    return document.reading().codecs.format == nullptr && !document.isJava() &&
           document.textLockedBecause().isEmpty() && readableText(document).has_value();
}

bool isValidJsonText(std::string_view text) {
    return zk::syntax::laidOut(text, Syntax::Json, zk::syntax::Layout::Compact).has_value();
}

// Adds or removes the comma at the end of each JSON line, as the next line requires.
std::string withJsonSeparators(std::string_view text) {
    constexpr std::string_view kSpace = " \t\r\n";
    std::string result;
    for (const std::string_view line : linesOf(text)) {
        text.remove_prefix(line.size());
        std::string adjusted(line);
        const std::size_t last = line.find_last_not_of(kSpace);
        const std::size_t next = last == std::string_view::npos ? last : text.find_first_not_of(kSpace);
        if (next != std::string_view::npos) {
            const bool endsValue = std::string_view("{[:,").find(line[last]) == std::string_view::npos;
            const bool valueFollows = std::string_view("}]:,").find(text[next]) == std::string_view::npos;
            if (endsValue && valueFollows) adjusted.insert(last + 1, ",");
            if (line[last] == ',' && !valueFollows) adjusted.erase(last, 1);
        }
        result += adjusted;
    }
    return result;
}

bool isAsciiText(std::string_view text) {
    return std::ranges::all_of(text, [](unsigned char byte) { return byte < 0x80; });
}

// UTF-8 is only the default for an ASCII value, so the source is the only evidence of the right encoding.
ValueDocument withEncodingForLinesOf(const ValueDocument& source, ValueDocument destination) {
    Reading reading = destination.reading();
    if (reading.encoding != kUtf8 || !isAsciiText(destination.content())) return destination;

    reading.encoding = source.reading().encoding;
    const std::string sample = destination.content() + '\n';
    const bool keepsBytes = encoded(sample, {}, reading.encoding).bytes == sample;
    return keepsBytes ? ValueDocument(destination.raw(), reading) : destination;
}

// The way in which a value stores some characters.
struct StoredCharacters {
    zk::Buffer bytes;
    std::string encoding; // The name for a message.
};

// One quoted string represents the line, so that the layout of JSON has no effect.
StoredCharacters storedCharactersOf(std::string_view line, const ValueDocument& document) {
    std::string sample(line);
    std::erase_if(sample, [](unsigned char byte) { return byte < 0x80; });
    sample = '"' + sample + '"';

    const std::string stored = document.storedText(sample);
    const bool isEscaped = isAsciiText(stored) && !isAsciiText(sample);
    const std::string& encoding = document.reading().encoding;
    return {encoded(isEscaped ? stored : sample, {}, encoding).bytes, isEscaped ? "\\uXXXX" : encoding};
}

} // namespace

LineChanges::LineChanges(ValueDocument destination, const ValueDocument& source)
    : destination_(withEncodingForLinesOf(source, std::move(destination))), source_(source),
      bothEndWithLineEnd_(destination_.text().ends_with('\n') && source.text().ends_with('\n')),
      texts_{comparableText(destination_, bothEndWithLineEnd_), comparableText(source, bothEndWithLineEnd_)},
      syntax_((destination_.reading().syntax != Syntax::Plain ? destination_ : source).reading().syntax),
      areBothValidJson_(syntax_ == Syntax::Json && isValidJsonText(destination_.text()) &&
                        isValidJsonText(source.text())),
      keys_(lineKeysOf({linesOf(texts_.left.revealed), linesOf(texts_.right.revealed)}, syntax_)),
      changes_(singleChangesBetween({linesOf(texts_.left.revealed), keys_.left},
                                    {linesOf(texts_.right.revealed), keys_.right})) {}

std::optional<LineChanges> LineChanges::between(ValueDocument destination, const ValueDocument& source) {
    if (!isEditableAsLines(destination) || !isEditableAsLines(source)) return {};
    if (destination.isLaidOut() != source.isLaidOut()) return {};

    LineChanges found(std::move(destination), source);
    if (found.changes_.empty()) return {};

    const std::string whole = found.textWith(std::vector(found.changes_.size(), true));
    const BytesOrWhy bytes = found.destination_.ofText(whole);
    if (!bytes || ValueDocument(bytes.bytes, found.destination_.reading()).text() != whole) return {};

    found.differsInLineEndings_ = whole != source.text();
    found.encodingChange_ = encodingChangeOf({found.destination_, source});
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

std::vector<LineChanges::LineOrigin> LineChanges::linesWith(const std::vector<bool>& chosen) const {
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

std::string LineChanges::textWith(const std::vector<bool>& chosen) const {
    const TextLines stored = linesOf(destination_.text());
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
    return areBothValidJson_ ? withJsonSeparators(text) : text;
}

zk::Sentence LineChanges::problemOf(const std::vector<bool>& chosen) const {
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
            return zk::Core::tr("The selected changes would put line %1 of the new value into another block. "
                                "Select the related changes too, or the whole znode.",
                                index + 1);

        if (key.isNamed && ++counts[key.path] > std::max(allowed[key.path].left, allowed[key.path].right))
            return zk::Core::tr("The selected changes would repeat a key in line %1 of the new value. "
                                "Also select the change that removes it, or the whole znode.",
                                index + 1);
    }
    return conversionOf(chosen);
}

zk::Sentence LineChanges::conversionOf(const std::vector<bool>& chosen) const {
    const TextLines lines = linesOf(texts_.right.revealed);
    std::size_t number = 0;
    for (const LineOrigin& origin : linesWith(chosen)) {
        ++number;
        if (origin.side == WhichSide::Left) continue;

        const StoredCharacters before = storedCharactersOf(lines[origin.index], source_);
        const StoredCharacters after = storedCharactersOf(lines[origin.index], destination_);
        if (before.bytes != after.bytes)
            return zk::Core::tr("Line %1 of the new value is converted from %2 to %3, so its bytes differ "
                                "from the source's.",
                                number, before.encoding, after.encoding);
    }
    return {};
}

BytesOrWhy LineChanges::apply(const std::vector<bool>& chosen) const {
    return destination_.ofText(textWith(chosen));
}

} // namespace viv
