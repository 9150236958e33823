#include "ui/value/models/line_changes.h"
#include "syntax/json_text.h"

#include <algorithm>

namespace viv {
namespace {

// The text of a binary format is normalised when it is encoded, so its other lines could change.
bool isEditableAsLines(const ValueDocument& document) {
    return document.reading().codecs.format == nullptr && !document.isJava() &&
           document.textLockedBecause().isEmpty() && readableText(document).has_value();
}

bool hasRegularCommas(const std::string& text) {
    return withJsonSeparators(text) == text;
}

// Returns the layout of JSON that the editor shows on one line, if that layout reproduces it exactly.
std::optional<zk::syntax::JsonLine> shortJsonLineOf(const ValueDocument& document) {
    const std::string& text = document.text();
    const std::size_t end = text.find_last_not_of(" \t\r\n") + 1; // npos + 1 is 0.
    if (document.reading().syntax != Syntax::Json || document.isLaidOut() || text.find('\n') < end) return {};

    for (const auto spacing : {zk::syntax::Layout::Compact, zk::syntax::Layout::Spaced}) {
        const zk::syntax::JsonWalk walk = zk::syntax::walkJson(text, spacing);
        if (!walk.faultAt && walk.out == text.substr(0, end))
            return zk::syntax::JsonLine{spacing, text.substr(end)};
    }
    return {};
}

// JSON on one line is indented or not, depending on the length that the changes have given it.
bool showsText(const ValueDocument& document, const std::string& text) {
    const auto indented = [](const std::string& json) {
        return zk::syntax::walkJson(json, zk::syntax::Layout::Indented).out;
    };
    if (document.text() == text) return true;
    return (document.isLaidOut() || shortJsonLineOf(document)) && indented(document.text()) == indented(text);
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

LineChanges::LineChanges(ValueDocument destination, const ValueDocument& source,
                         const PerSide<std::string>& texts, Syntax syntax)
    : KeyedChanges(displayText(destination, texts.left), displayText(source, texts.right), syntax),
      destination_(std::move(destination)), source_(source) {}

std::optional<LineChanges> LineChanges::between(ValueDocument destination, const ValueDocument& source) {
    if (!isEditableAsLines(destination) || !isEditableAsLines(source)) return {};

    const std::optional<zk::syntax::JsonLine> shortLine = shortJsonLineOf(destination);
    const bool indents =
        (destination.isLaidOut() || shortLine) && (source.isLaidOut() || shortJsonLineOf(source));
    if (!indents && destination.isLaidOut() != source.isLaidOut()) return {};

    PerSide<std::string> texts{destination.text(), source.text()};
    if (indents)
        for (const WhichSide side : kBothSides)
            texts[side] = zk::syntax::walkJson(texts[side], zk::syntax::Layout::Indented).out;

    destination = withEncodingForLinesOf(source, std::move(destination));
    const Syntax syntax =
        (destination.reading().syntax != Syntax::Plain ? destination : source).reading().syntax;
    if (syntax == Syntax::Json && !(hasRegularCommas(texts.left) && hasRegularCommas(texts.right))) return {};

    LineChanges found(std::move(destination), source, texts, syntax);
    if (found.changes().empty()) return {};
    if (indents) found.shortLine_ = shortLine;

    const std::vector<bool> all(found.changes().size(), true);
    const std::string whole = found.editorTextWith(all);
    const BytesOrWhy bytes = found.destination_.ofText(whole);
    if (!bytes || !showsText(ValueDocument(bytes.bytes, found.destination_.reading()), whole)) return {};

    const std::string lines = found.textWith(all);
    found.differsInLineEndings_ =
        found.differsInOrder() ? std::ranges::count(lines, '\r') != std::ranges::count(texts.right, '\r')
                               : lines != texts.right;
    found.encodingChange_ = encodingChangeOf({found.destination_, source});
    return found;
}

std::string LineChanges::editorTextWith(const std::vector<bool>& chosen) const {
    return shortLine_ ? shortLine_->store(textWith(chosen)) : textWith(chosen);
}

zk::Sentence LineChanges::problemOf(const std::vector<bool>& chosen) const {
    if (zk::Sentence problem = KeyedChanges::problemOf(chosen)) return problem;

    const std::vector<std::string_view> lines = linesOf(texts().right.revealed);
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
    return destination_.ofText(editorTextWith(chosen));
}

} // namespace viv
