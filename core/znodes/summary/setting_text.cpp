#include "summary/setting_text.h"

#include "summary/secret_names.h"

namespace zk::summary {

std::size_t SettingText::find(std::string_view part, std::size_t at) const {
    Search& last = searches_[part];
    if (at < last.from || at > last.found) last = {at, bounded(text_.find(part, at))};
    return last.found;
}

std::size_t SettingText::endOfName(std::size_t at) const {
    while (isSettingCharacter((*this)[at]))
        ++at;
    return at;
}

std::size_t SettingText::endOfLine(std::size_t at) const {
    const std::size_t end = find("\n", at);
    return end > at && (*this)[end - 1] == '\r' ? end - 1 : end;
}

std::size_t SettingText::endOfUnquoted(std::size_t at, std::string_view stops) const {
    for (; at < size() && !hasAny(at, stops); ++at) {
        if (text_[at] != '\\') continue;
        if (has(at, "\\\r\n"))
            at += 2;
        else if (has(at, "\\\n") || has(at, "\\\\"))
            ++at;
    }
    return at;
}

// YAML and SQL escape an apostrophe by doubling it. In YAML and TOML, a backslash does not escape it.
std::size_t SettingText::endOfQuoted(std::size_t at, std::string_view quote) const {
    const bool isApostrophe = quote == "'";
    while (at < size()) {
        const bool isDoubled = isApostrophe && has(at, "''");
        if (!isDoubled && has(at, quote)) return at;

        const bool endsLiteral = isApostrophe && has(at, "\\'") && hasAny(at + 2, "'\r\n");
        at += isDoubled || (has(at, "\\") && !endsLiteral) ? 2 : 1;
    }
    return size();
}

std::size_t SettingText::endOfBrackets(std::size_t at) const {
    for (int depth = 0; at < size(); ++at) {
        if (text_[at] == '"')
            at = endOfQuoted(at + 1, "\"");
        else if (hasAny(at, "{["))
            ++depth;
        else if (hasAny(at, "}]") && --depth == 0)
            return at + 1;
    }
    return size();
}

std::size_t SettingText::endOfIndentedLines(std::size_t lineEnd, std::size_t column) const {
    while (true) {
        const std::size_t content = skip(lineEnd, " \r\n");
        if (content == size()) return lineEnd;

        // The items of a list need no more indentation than their key.
        const std::size_t indentation = content - (text_.rfind('\n', content) + 1);
        if (indentation + (has(content, "- ") ? 1 : 0) <= column) return lineEnd;
        lineEnd = endOfLine(content);
    }
}

bool SettingText::opensNothing(std::size_t at) const {
    const std::size_t lineEnd = endOfLine(at);
    const bool isTripleQuote = has(at, "'''") || has(at, R"(""")");
    if (!hasAny(at, "{[\"'") || isTripleQuote || skip(at + 1, " \t") >= lineEnd) return false;

    const SettingText line(between(at, lineEnd + 1));
    const std::optional<SecretRange> string = line.quoted(0);
    if ((string ? string->end : line.endOfBrackets(0)) < line.size()) return false;

    const std::size_t next = skip(endOfUnquoted(at, "\r\n"), "\r\n"), nameEnd = endOfName(next);
    const std::size_t sign = skip(nameEnd, " \t");
    const bool isEndOfBase64 =
        between(next, nameEnd).find('.') == std::string_view::npos && hasAny(skip(sign, "=\"';"), "\r\n");
    return has(next, "#") || (nameEnd > next && has(sign, "=") && !isEndOfBase64);
}

std::optional<SecretRange> SettingText::quoted(std::size_t at) const {
    // The content of a multi-line string of TOML may end with its own quotation mark.
    const bool isMultiLineLiteral = has(at, "'''") && find("'''", at + 3) < size();
    if (has(at, R"(""")") || isMultiLineLiteral) {
        const std::size_t end = isMultiLineLiteral ? find("'''", at + 3) : endOfQuoted(at + 3, R"(""")");
        return SecretRange{at + 3, end == size() ? end : skip(end, between(at, at + 1)) - 3};
    }

    for (const std::string_view quote : {"\"", "'", "\\\""})
        if (has(at, quote)) return SecretRange{at + quote.size(), endOfQuoted(at + quote.size(), quote)};
    return {};
}

std::optional<SecretRange> SettingText::elementText(std::size_t start, std::string_view name) const {
    const std::size_t content = skip(start, " \t\r\n");
    constexpr std::string_view kSection = "<![CDATA[";
    if (has(content, kSection)) return SecretRange{content + kSection.size(), find("]]>", content)};

    // The number is limited, because each comment may contain a start tag that leads here again.
    constexpr int kMaxInnerSections = 8;
    std::size_t end = find("<", content);
    for (int count = 0; count < kMaxInnerSections && has(end, "<!"); ++count)
        end = find("<", find(has(end, "<!--") ? "-->" : "]]>", end));

    const bool isClosed = has(end, "</") && has(end + 2, name);
    const bool isCut = end == size() && !has(start, " ") && (has(0, "<") || endOfName(start) == size());
    return isClosed || isCut ? std::optional(SecretRange{content, end}) : std::nullopt;
}

} // namespace zk::summary
