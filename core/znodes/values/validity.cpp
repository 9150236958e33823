#include "values/validity.h"

#include "base/characters.h"
#include "base/parse.h"
#include "formats/znode_text.h"
#include "plan/replica_loss.h"
#include "summary/secrets.h"
#include "syntax/properties_check.h"
#include "syntax/xml_check.h"
#include "values/encoding_change.h"

#include <algorithm>
#include <set>

namespace zk::values {
namespace {

// The text of a value. Bytes that no codec recognises are read as Latin-1, which keeps their structure.
struct CheckedText {
    std::string text;
    std::optional<std::size_t> firstInvalidByte = {}; // It is set if the bytes were read as Latin-1.
};

std::size_t validUtf8Bytes(std::string_view text) {
    std::size_t offset = 0;
    while (offset < text.size() && firstCharacter(text.substr(offset)).valid)
        offset += firstCharacter(text.substr(offset)).bytes;
    return offset;
}

// Returns nothing if the value is compressed, but cannot be decoded. A binary value is not passed to
// `decode`, because its codec might display it in a way that merely resembles YAML.
std::optional<CheckedText> textToCheck(const std::string& path, const Buffer* bytes, const Decode& decode) {
    if (bytes == nullptr || !*bytes) return CheckedText();

    Content content = contentOf(path, **bytes, {});
    const bool needsCodecs = (!content.isText && content.problem) || mayBeTextInUnknownEncoding(content);
    if (needsCodecs && decode) content = contentOf(path, **bytes, decode);

    if (content.isText) return CheckedText{std::move(content.bytes)};
    if (content.problem) return {};
    if (isUtf8(content.bytes)) return CheckedText{std::move(content.bytes)};
    return CheckedText{utf8FromLatin1(content.bytes), validUtf8Bytes(content.bytes)};
}

// XML can declare its encoding, and properties are traditionally in Latin-1.
std::optional<syntax::Fault> newEncodingFault(const CheckedText& before, const CheckedText& after,
                                              syntax::Syntax expected) {
    const bool needsUtf8 = expected == syntax::Syntax::Json || expected == syntax::Syntax::Yaml;
    if (!needsUtf8 || before.firstInvalidByte || !after.firstInvalidByte) return {};

    // Each byte has become one character of the converted text.
    std::size_t offset = 0;
    for (std::size_t count = 0; count < *after.firstInvalidByte; ++count)
        offset += firstCharacter(std::string_view(after.text).substr(offset)).bytes;
    return syntax::faultAt(after.text, offset, Core::tr("This character is not valid UTF-8."));
}

// Text in another encoding is almost never valid UTF-8, unless it is ASCII.
std::optional<syntax::Fault> declarationFaultOf(const Buffer* bytes) {
    if (bytes == nullptr || !*bytes) return {};

    const Content content = unpack(**bytes).content;
    const std::string declared(syntax::declaredEncodingOf(content.bytes));
    const bool declaresUtf8 = declared.empty() || lowered(declared) == "utf-8" || lowered(declared) == "utf8";
    if (!content.isText || declaresUtf8) return {};

    const auto first = std::ranges::find_if(content.bytes, [](unsigned char byte) { return byte >= 0x80; });
    if (first == content.bytes.end()) return {};
    return syntax::faultAt(content.bytes, static_cast<std::size_t>(first - content.bytes.begin()),
                           Core::tr("This character is stored as UTF-8, but the value declares %1. Declare "
                                    "UTF-8, or use a character reference such as &#246;.",
                                    declared));
}

// Properties that are all ASCII do not reveal which encoding their application expects.
Sentence firstUtf8InProperties(const std::string& path, const std::string& before, const std::string& after) {
    if (!path.ends_with(".properties")) return {};

    const Content old = unpack(before).content, now = unpack(after).content;
    if (!old.isText || !now.isText || syntax::firstNonAsciiInProperties(old.bytes)) return {};
    const auto offset = syntax::firstNonAsciiInProperties(now.bytes);
    if (!offset) return {};

    return Core::tr("Line %1 adds the first non-ASCII character, which is stored as UTF-8. Java often reads "
                    "properties as ISO-8859-1. An escape such as \\u00e4 works with both.",
                    syntax::faultAt(now.bytes, *offset, {}).line);
}

std::string contentBytes(const std::string& path, const Buffer* bytes) {
    return bytes != nullptr && *bytes ? contentOf(path, **bytes, {}).bytes : std::string();
}

// Returns the line of the first marker that Git leaves in a file with an unresolved merge conflict.
std::optional<std::size_t> conflictLineOf(const std::string& path, const Buffer* bytes) {
    const std::string text = "\n" + contentBytes(path, bytes);
    const std::size_t start = text.find("\n<<<<<<< ");
    if (text.find("\n>>>>>>> ", start) == std::string::npos) return {};
    return 1 + std::ranges::count(std::string_view(text).substr(0, start), '\n');
}

// A failed command such as `envsubst > file` leaves an empty file, which is valid YAML and valid properties.
bool losesAllSettings(const EditedText& text) {
    const auto isBlank = [](std::string_view value) {
        return value.find_first_not_of(" \t\r\n") == std::string_view::npos;
    };
    return isBlank(text.after) && !isBlank(text.before);
}

// `fault` is one that was found while the text was decoded.
std::optional<ValueProblem> problemOfText(const EditedText& text, const Buffer* before, const Buffer& after,
                                          std::optional<syntax::Fault> fault = {}) {
    if (text.syntax == syntax::Syntax::Plain) return {};

    if (!fault) fault = newFaultOf(text.before, text.after, text.syntax);
    if (!fault && !declarationFaultOf(before)) fault = declarationFaultOf(&after);
    if (fault)
        return ValueProblem{
            ValueProblem::Kind::Syntax,
            Core::tr("The new value is not valid %1. %2", displayName(text.syntax), describe(*fault)), fault};

    if (!losesAllSettings(text)) return {};
    return ValueProblem{ValueProblem::Kind::Empty,
                        Core::tr("The new value is empty, so all settings of the current one are lost.")};
}

// The znode's name, or else its old value, determines the syntax.
std::optional<ValueProblem> problemOfStoredText(const std::string& path, const Buffer* before,
                                                const Buffer& after, const Decode& decode) {
    const CheckedText oldValue = textToCheck(path, before, decode).value_or(CheckedText());
    const syntax::Syntax expected = syntax::syntaxOf(oldValue.text, path);
    if (expected == syntax::Syntax::Plain) return {};

    const std::optional<CheckedText> newValue = textToCheck(path, &after, decode);
    if (!newValue) return {};
    return problemOfText({oldValue.text, newValue->text, expected}, before, after,
                         newEncodingFault(oldValue, *newValue, expected));
}

} // namespace

std::optional<std::size_t> firstNewMask(std::string_view before, std::string_view after) {
    const std::optional<std::size_t> first = summary::firstMaskedLine(after);
    if (!first || !summary::firstMaskedLine(before)) return first;

    // A mask that the old value has too must not excuse one that replaces another secret.
    std::multiset<std::string_view> oldLines;
    while (!before.empty())
        oldLines.insert(takeUntil(before, '\n'));

    for (std::size_t number = 1; !after.empty(); ++number) {
        const std::string_view line = takeUntil(after, '\n');
        if (number < *first || line.find(summary::kMask) == std::string_view::npos) continue;
        if (!oldLines.extract(line)) return number;
    }
    return {};
}

std::vector<ValueProblem> problemsOfValue(const std::string& path, const Buffer* before, const Buffer& after,
                                          const Decode& decode, const std::optional<EditedText>& edited) {
    using Kind = ValueProblem::Kind;
    std::vector<ValueProblem> problems;
    if (before != nullptr && *before == after) return problems;

    const std::string oldContent = contentBytes(path, before), newContent = contentBytes(path, &after);
    if (const auto line = firstNewMask(oldContent, newContent))
        problems.push_back(
            {Kind::Mask, Core::tr("Line %1 of the new value has the mask *** in place of a secret.", *line)});

    if (plan::removesReplicas(path, oldContent, newContent))
        problems.push_back({Kind::Replicas, plan::replicaLossWarning(path)});

    if (const auto line = conflictLineOf(path, &after); line && !conflictLineOf(path, before))
        problems.push_back(
            {Kind::Conflict,
             Core::tr("Line %1 of the new value starts an unresolved merge conflict.", *line)});

    if (auto problem =
            edited ? problemOfText(*edited, before, after) : problemOfStoredText(path, before, after, decode))
        problems.push_back(std::move(*problem));

    if (before == nullptr || !*before || !after) return problems;

    Sentence change =
        edited && edited->keepsEncoding ? Sentence() : encodingChange(path, **before, *after, decode);
    if (!change) change = firstUtf8InProperties(path, **before, *after);
    if (change) problems.push_back({Kind::Encoding, std::move(change)});
    return problems;
}

Sentence checkValue(const std::string& path, const Buffer* before, const Buffer& after,
                    const Decode& decode) {
    for (const ValueProblem& problem : problemsOfValue(path, before, after, decode))
        if (problem.kind != ValueProblem::Kind::Replicas) return problem.message;
    return {};
}

} // namespace zk::values
