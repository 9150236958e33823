#include "matching/replacer.h"

#include "base/characters.h"
#include "base/parse.h"

#include <algorithm>

namespace zk::matching {
namespace {

Error invalidReplacement(Sentence message) {
    return {Errc::Malformed, std::move(message)};
}

// Returns true if a backslash before this character is an escape in Perl, Java, sed or Python.
bool isForeignEscape(char character) {
    return std::string_view("rxuUlLEg!\"#$%&'()*+,-./:;<=>?@[]^`{|}~").find(character) !=
           std::string_view::npos;
}

std::string takeBytes(std::string_view& text, std::size_t count) {
    std::string taken(text.substr(0, count));
    text.remove_prefix(taken.size());
    return taken;
}

} // namespace

Result<Replacer> Replacer::compile(const Pattern& pattern, const std::string& newText) {
    if (pattern.text.empty()) return invalidReplacement(Core::tr("The text to replace is empty."));
    if (!isUtf8(pattern.text) || !isUtf8(newText))
        return invalidReplacement(Core::tr("The old and the new text must be valid UTF-8."));

    Result<Matcher> matcher = Matcher::compile(pattern);
    if (!matcher) return matcher.error();

    Replacer replacer(matcher->keepingEscapesWhole());
    for (std::string_view rest = newText; !rest.empty();) {
        Result<Part> part = replacer.takePart(rest);
        if (!part) return part.error();
        replacer.parts_.push_back(std::move(*part));
    }
    return replacer;
}

// Removes the first part from the new text, and returns it.
Result<Replacer::Part> Replacer::takePart(std::string_view& text) const {
    const std::size_t literalBytes = matcher_.pattern().isRegex ? text.find_first_of("$\\") : text.size();
    if (literalBytes > 0 || text.size() == 1)
        return Part{takeBytes(text, std::max<std::size_t>(literalBytes, 1))};

    if (const std::optional<std::size_t> group = takeGroup(text)) {
        if (*group <= matcher_.groupCount()) return Part{{}, group};
        return invalidReplacement(
            Core::tr("The regular expression has no group %1. For a dollar sign, write $$.", *group));
    }

    const std::string escape(text.substr(0, 2));
    if (escape == "$&" || (escape[0] == '\\' && isForeignEscape(escape[1])))
        return invalidReplacement(
            Core::tr("%1 is not supported in the new text. Write \\\\ for a backslash, $$ for a dollar "
                     "sign, and $0 for the whole match. Other characters need no escape.",
                     escape));

    const bool isKnown = escape == "$$" || escape == "\\\\" || escape == "\\t" || escape == "\\n";
    if (!isKnown) return Part{takeBytes(text, 1)};

    text.remove_prefix(escape.size());
    if (escape == "\\n") return Part{{}, {}, true};
    return Part{escape == "\\t" ? "\t" : escape.substr(1)};
}

// If the text starts with a reference to a group, the function removes it and returns the group's number.
// An unknown name, as in ${HOME}, is ordinary text.
std::optional<std::size_t> Replacer::takeGroup(std::string_view& text) const {
    const std::size_t closingBrace = text.starts_with("${") ? text.find('}') : std::string_view::npos;
    const bool hasBraces = closingBrace != std::string_view::npos;
    const std::string name(hasBraces ? text.substr(2, closingBrace - 2) : text.substr(1, 1));

    std::optional<std::size_t> group = parseInteger<std::size_t>(name);
    if (!group && hasBraces) group = matcher_.groupNumber(name);
    if (group) text.remove_prefix(hasBraces ? closingBrace + 1 : 2);
    return group;
}

Result<ReplacedText> Replacer::replace(std::string_view text, std::optional<Range> only) const {
    return replaceIf(text,
                     [only](std::span<const Range> groups) { return !only || groups.front() == *only; });
}

Result<ReplacedText> Replacer::replaceIf(std::string_view text, const Filter& accepts) const {
    const std::string_view lineEnding = text.find("\r\n") == std::string_view::npos ? "\n" : "\r\n";
    ReplacedText result;
    std::size_t copied = 0;

    const Result<void> searched = matcher_.forEachMatch(text, [&](std::span<const Range> groups) {
        if (!accepts(groups)) return true;

        const Range match = groups.front();
        result.text += text.substr(copied, match.begin - copied);
        for (const Part& part : parts_) {
            result.text += part.isLineEnding ? lineEnding : std::string_view(part.literal);
            if (part.group)
                result.text += text.substr(0, groups[*part.group].end).substr(groups[*part.group].begin);
            if (result.text.size() > kMaxReplacedBytes) return false;
        }
        copied = match.end;
        ++result.count;
        return true;
    });
    if (!searched) return searched.error();

    result.end = result.text.size();
    result.text += text.substr(copied);
    if (result.text.size() > kMaxReplacedBytes)
        return invalidReplacement(
            Core::tr("The new value would be larger than %1 MiB.", kMaxReplacedBytes >> 20));
    return result;
}

} // namespace zk::matching
