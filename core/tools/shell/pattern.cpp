#include "shell/pattern.h"

#include "acts/glob.h"
#include "base/characters.h"
#include "formats/packing.h"
#include "shell/unicode_regex.h"

// std::regex recurses for each character, so a large value would overflow the stack.
#include <boost/regex.hpp>

#include <algorithm>

namespace zk::shell {

namespace {

std::string folded(std::string_view text, bool ignoreCase) {
    return ignoreCase ? lowered(text) : std::string(text);
}

Error invalidRegex(const std::string& expression, const std::exception& error) {
    return {Errc::Malformed,
            Core::tr("\"%1\" is not a valid regular expression: %2", expression, std::string(error.what()))};
}

Error slowRegex(const std::string& expression) {
    return {Errc::Malformed,
            Core::tr("The regular expression \"%1\" takes too long to match. Simplify it.", expression)};
}

Error oversizedResult() {
    return {Errc::Malformed,
            Core::tr("The new value would be larger than %1 MiB.", formats::kUnpackedAtMost >> 20)};
}

// Text as code points, so that a match never splits a UTF-8 sequence.
struct WideText {
    std::u32string codes;
    std::vector<std::uint32_t> offsets; // The byte offset of each code point, and of the end.

    explicit WideText(std::string_view text) {
        for (std::size_t at = 0; at < text.size();) {
            const Character character = firstCharacter(text.substr(at));
            codes += character.code;
            offsets.push_back(static_cast<std::uint32_t>(at));
            at += character.bytes;
        }
        offsets.push_back(static_cast<std::uint32_t>(text.size()));
    }

    std::size_t offsetOf(std::u32string::const_iterator code) const {
        return offsets[static_cast<std::size_t>(code - codes.begin())];
    }
};

// Boost.Regex throws an exception if matching takes too long.
Result<ReplacedText> replaceMatches(std::string_view text, const UnicodeRegex& regex,
                                    const std::vector<NewTextPart>& parts) {
    const WideText wide(text);
    ReplacedText result;
    std::size_t copied = 0;
    for (UnicodeMatches match(wide.codes.begin(), wide.codes.end(), regex, boost::match_not_dot_newline),
         last;
         match != last; ++match) {
        // As in sed, there is no empty match directly after another match, or after the last line.
        const std::size_t start = wide.offsetOf((*match)[0].first), end = wide.offsetOf((*match)[0].second);
        const bool followsMatch = result.matches > 0 && end == copied;
        const bool splitsLineBreak = start == end && start > 0 && text.substr(start - 1).starts_with("\r\n");
        if (followsMatch || splitsLineBreak || (start == text.size() && text.ends_with('\n'))) continue;

        result.text += text.substr(copied, start - copied);
        for (const NewTextPart& part : parts) {
            result.text += part.literal;
            if (part.group >= 0 && (*match)[part.group].matched) {
                const auto& group = (*match)[part.group];
                result.text += text.substr(0, wide.offsetOf(group.second)).substr(wide.offsetOf(group.first));
            }
            if (result.text.size() > formats::kUnpackedAtMost) return oversizedResult();
        }
        copied = end;
        ++result.matches;
    }
    result.text += text.substr(copied);
    return result;
}

Result<ReplacedText> replaceLiteral(const Replacement& replacement, std::string_view text) {
    const std::string searched = folded(text, replacement.ignoresCase);
    const std::string wanted = folded(replacement.oldText, replacement.ignoresCase);

    ReplacedText result;
    std::size_t copied = 0;
    for (std::size_t at = 0; (at = searched.find(wanted, copied)) != std::string::npos; ++result.matches) {
        result.text.append(text.substr(copied, at - copied)).append(replacement.newText);
        if (result.text.size() > formats::kUnpackedAtMost) return oversizedResult();
        copied = at + wanted.size();
    }
    result.text += text.substr(copied);
    return result;
}

} // namespace

Matcher globMatcher(std::string_view glob, bool ignoreCase) {
    return [pattern = std::string(glob), ignoreCase](std::string_view text) -> Result<bool> {
        return acts::matchesGlob(pattern, text, ignoreCase);
    };
}

Matcher substringMatcher(std::string_view part, bool ignoreCase) {
    return [wanted = folded(part, ignoreCase), ignoreCase](std::string_view text) -> Result<bool> {
        return folded(text, ignoreCase).find(wanted) != std::string::npos;
    };
}

Result<Matcher> regexMatcher(const std::string& expression, bool ignoreCase) {
    // Scripts rely on matching bytes, with expressions such as "^.{8}$" or "\xEF\xBB\xBF".
    const bool isAscii = std::ranges::all_of(expression, [](unsigned char byte) { return byte < 0x80; });
    const bool matchesBytes = isAscii || expression.find("\\x") != std::string::npos || !isUtf8(expression);

    boost::regex regex;
    UnicodeRegex unicodeRegex;
    try {
        boost::regex::flag_type flags = boost::regex::perl;
        if (ignoreCase) flags |= boost::regex::icase;
        regex.assign(expression.data(), expression.data() + expression.size(), flags);
        if (!matchesBytes) unicodeRegex.assign(WideText(expression).codes, flags);
    } catch (const std::exception& error) {
        return invalidRegex(expression, error);
    }

    return Matcher([regex, unicodeRegex, expression](std::string_view text) -> Result<bool> {
        try {
            if (!unicodeRegex.empty() && isUtf8(text))
                return boost::regex_search(WideText(text).codes, unicodeRegex, boost::match_not_dot_newline);
            return boost::regex_search(text.data(), text.data() + text.size(), regex,
                                       boost::match_not_dot_newline);
        } catch (const std::exception&) {
            return slowRegex(expression);
        }
    });
}

std::vector<NewTextPart> parseNewText(std::string_view text, std::string_view subject) {
    static const boost::regex kToken(R"([$\\](\d)|\$\{(\d{1,4})\}|\$\$|\\[nt\\])");
    const std::string_view lineEnding = subject.find("\r\n") == std::string_view::npos ? "\n" : "\r\n";

    std::vector<NewTextPart> parts;
    for (boost::cmatch token; boost::regex_search(text.data(), text.data() + text.size(), token, kToken);) {
        NewTextPart part{token.prefix().str()};
        const char last = token.str().back();
        if (token[1].matched || token[2].matched)
            part.group = std::stoi(token.str(1) + token.str(2));
        else if (last == 'n')
            part.literal += lineEnding;
        else
            part.literal += last == 't' ? '\t' : last;

        parts.push_back(std::move(part));
        text.remove_prefix(static_cast<std::size_t>(token[0].second - text.data()));
    }
    parts.push_back({std::string(text)});
    return parts;
}

Result<Replacer> makeReplacer(const Replacement& replacement) {
    const std::string& expression = replacement.oldText;
    if (expression.empty()) return Error{Errc::Malformed, Core::tr("The text to replace is empty.")};
    if (!isUtf8(expression) || !isUtf8(replacement.newText))
        return Error{Errc::Malformed, Core::tr("The old and the new text must be valid UTF-8.")};
    if (!replacement.isRegex) return Replacer(std::bind_front(replaceLiteral, replacement));

    UnicodeRegex regex;
    try {
        UnicodeRegex::flag_type flags = UnicodeRegex::perl;
        if (replacement.ignoresCase) flags |= UnicodeRegex::icase;
        regex.assign(WideText(expression).codes, flags);
    } catch (const std::exception& error) {
        return invalidRegex(expression, error);
    }

    for (const NewTextPart& part : parseNewText(replacement.newText))
        if (part.group > static_cast<int>(regex.mark_count()))
            return Error{
                Errc::Malformed,
                Core::tr("The regular expression has no group %1. For a dollar sign, write $$.", part.group)};

    return Replacer(
        [regex, newText = replacement.newText, expression](std::string_view text) -> Result<ReplacedText> {
            try {
                return replaceMatches(text, regex, parseNewText(newText, text));
            } catch (const std::exception&) {
                return slowRegex(expression);
            }
        });
}

} // namespace zk::shell
