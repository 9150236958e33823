#include "ui/value/models/line_changes.h"

#include <algorithm>

namespace viv {
namespace {

// The text of a binary format is normalised when it is encoded, so its other lines could change.
bool isEditableAsLines(const ValueDocument& document) {
    return document.reading().codecs.format == nullptr && !document.isJava() &&
           document.textLockedBecause().isEmpty() && readableText(document).has_value();
}

bool hasRegularCommas(const ValueDocument& document) {
    return withJsonSeparators(document.text()) == document.text();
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

LineChanges::LineChanges(ValueDocument destination, const ValueDocument& source, Syntax syntax)
    : KeyedChanges(displayText(destination, destination.text()), displayText(source, source.text()), syntax),
      destination_(std::move(destination)), source_(source) {}

std::optional<LineChanges> LineChanges::between(ValueDocument destination, const ValueDocument& source) {
    if (!isEditableAsLines(destination) || !isEditableAsLines(source)) return {};
    if (destination.isLaidOut() != source.isLaidOut()) return {};

    destination = withEncodingForLinesOf(source, std::move(destination));
    const Syntax syntax =
        (destination.reading().syntax != Syntax::Plain ? destination : source).reading().syntax;
    if (syntax == Syntax::Json && !(hasRegularCommas(destination) && hasRegularCommas(source))) return {};

    LineChanges found(std::move(destination), source, syntax);
    if (found.changes().empty()) return {};

    const std::string whole = found.textWith(std::vector(found.changes().size(), true));
    const BytesOrWhy bytes = found.destination_.ofText(whole);
    if (!bytes || ValueDocument(bytes.bytes, found.destination_.reading()).text() != whole) return {};

    found.differsInLineEndings_ = whole != source.text();
    found.encodingChange_ = encodingChangeOf({found.destination_, source});
    return found;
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
    return destination_.ofText(textWith(chosen));
}

} // namespace viv
