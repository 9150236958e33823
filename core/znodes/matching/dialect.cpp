#include "matching/dialect.h"

#include "base/characters.h"
#include "base/parse.h"

#include <algorithm>
#include <charconv>
#include <optional>

namespace zk::matching {
namespace {

constexpr auto kNotFound = std::string_view::npos;

bool isAsciiText(std::string_view text) {
    return std::ranges::all_of(text, [](unsigned char byte) { return byte < 0x80; });
}

// Returns the number in an escape such as \u4e00 or \xff at the start of the text.
std::optional<std::uint32_t> numberAfter(std::string_view text, std::string_view prefix, std::size_t digits) {
    if (!text.starts_with(prefix) || text.size() < prefix.size() + digits) return {};
    return parseInteger<std::uint32_t>(text.substr(prefix.size(), digits), 16);
}

// Returns the length of the text up to and including `end`, or its whole length.
std::size_t lengthThrough(std::string_view text, std::string_view end) {
    const std::size_t found = text.find(end, 2);
    return found == kNotFound ? text.size() : found + end.size();
}

bool namesCarriageReturn(std::string_view expression) {
    for (std::size_t at = 0; (at = expression.find('\\', at)) != kNotFound; at += 2) {
        const std::string_view escape = expression.substr(at);
        if (escape.starts_with("\\r") || numberAfter(escape, "\\x", 2) == U'\r') return true;
    }
    return false;
}

// Copies an expression, and rewrites the escapes that PCRE2 lacks. PCRE2 rejects all other unknown escapes.
class Translator {
  public:
    Translator(std::string_view expression, Dialect dialect)
        : rest_(expression), dialect_(dialect), namesCharacters_(!isAsciiText(expression)),
          namesBytes_(!isUtf8(expression)), namesCarriageReturn_(namesCarriageReturn(expression)) {}

    Expression run() {
        while (!rest_.empty()) {
            if (rest_.starts_with('\\'))
                translateEscape();
            else
                copyUnescaped();
        }

        const bool isFind = dialect_ == Dialect::Find;
        return {std::move(out_), isFind && namesBytes_, namesEnd_,
                isFind && !namesBytes_ && !namesCharacters_};
    }

  private:
    void replace(std::size_t length, std::string_view text) {
        namesEnd_ = namesEnd_ || text == "\\z";
        out_ += text;
        rest_.remove_prefix(std::min(length, rest_.size()));
    }

    void copy(std::size_t length) { replace(length, rest_.substr(0, length)); }

    void copyUnescaped() {
        if (isInSet_ && rest_.starts_with("[:") && rest_.find(":]") != kNotFound)
            return copy(lengthThrough(rest_, ":]"));
        if (isInSet_ || !rest_.starts_with('[')) {
            if (!isInSet_) followLookbehind();
            if (rest_.starts_with(']')) isInSet_ = false;
            return copy(1);
        }

        // A bracket that is the first member of a set does not end it.
        isInSet_ = true;
        copy(rest_.starts_with("[^") ? 2 : 1);
        if (rest_.starts_with(']')) copy(1);
    }

    void followLookbehind() {
        const bool startsLookbehind = rest_.starts_with("(?<=") || rest_.starts_with("(?<!");
        if (startsLookbehind || (lookbehindDepth_ > 0 && rest_.starts_with('('))) ++lookbehindDepth_;
        if (lookbehindDepth_ > 0 && rest_.starts_with(')')) --lookbehindDepth_;
    }

    void translateEscape() {
        if (rest_.starts_with("\\Q")) return copy(lengthThrough(rest_, "\\E"));
        if (translateUnicodeEscape()) return;

        // The editor shows both line endings alike. PCRE2 needs a lookbehind to have a fixed length.
        const bool meansLineEnding = !isInSet_ && lookbehindDepth_ == 0 && !namesCarriageReturn_;
        if (rest_.starts_with("\\n") && meansLineEnding) return replace(2, R"((?:\r?\n))");
        if (dialect_ == Dialect::Find && !isInSet_ && translateFindEscape()) return;

        const bool isLargeCode =
            rest_.starts_with("\\x{") && rest_.find('}') > std::string_view("\\x{ff").size();
        if (isLargeCode || rest_.starts_with("\\p") || rest_.starts_with("\\P") || rest_.starts_with("\\X"))
            namesCharacters_ = true;
        const std::uint32_t octal =
            rest_.size() > 3 ? parseInteger<std::uint32_t>(rest_.substr(1, 3), 8).value_or(0) : 0;
        if (numberAfter(rest_, "\\x", 2).value_or(octal) >= 0x80 || rest_.starts_with("\\C"))
            namesBytes_ = true;
        copy(2);
    }

    // Translates \u{XXXX...}, \uXXXX, and a surrogate pair of the latter. Returns false for any other escape.
    bool translateUnicodeEscape() {
        if (numberAfter(rest_, "\\u{", 4)) {
            replace(2, "\\x");
            namesCharacters_ = true;
            return true;
        }

        std::optional<std::uint32_t> code = numberAfter(rest_, "\\u", 4);
        if (!code) return false;

        const std::uint32_t next = numberAfter(rest_.substr(6), "\\u", 4).value_or(0);
        const bool isPair = (*code & 0xFC00) == 0xD800 && (next & 0xFC00) == 0xDC00;
        if (isPair) code = 0x10000 + ((*code - 0xD800) << 10) + (next - 0xDC00);

        char digits[8];
        char* const end = std::to_chars(std::begin(digits), std::end(digits), *code, 16).ptr;
        replace(isPair ? 12 : 6, "\\x{" + std::string(digits, end) + "}");
        namesCharacters_ = true;
        return true;
    }

    // Returns false if the escape means the same as in Perl.
    bool translateFindEscape() {
        static constexpr std::pair<std::string_view, std::string_view> kEscapes[] = {
            {"\\<", "\\b(?=\\w)"},  {"\\>", "\\b(?<=\\w)"}, {"\\`", "\\A"},          {"\\'", "\\z"},
            {"\\l", "[[:lower:]]"}, {"\\u", "[[:upper:]]"}, {"\\L", "[[:^lower:]]"}, {"\\U", "[[:^upper:]]"}};

        // Nothing can follow the end of a value, so in host=\'old\' both escapes are quotation marks.
        const bool isBeforeText = rest_.size() > 2 && rest_[2] != ')' && rest_[2] != '|';
        if (rest_.starts_with("\\'") && isBeforeText) hasQuotationMarks_ = true;
        if (rest_.starts_with("\\'") && hasQuotationMarks_) return false;
        if (numberAfter(rest_, "\\U", 8)) return false; // This is Python's escape, which PCRE2 rejects.

        for (const auto& [escape, translation] : kEscapes) {
            if (!rest_.starts_with(escape)) continue;
            replace(escape.size(), translation);
            return true;
        }
        return false;
    }

    std::string_view rest_;
    const Dialect dialect_;
    std::string out_;
    bool namesCharacters_, namesBytes_;
    const bool namesCarriageReturn_;
    bool isInSet_ = false, hasQuotationMarks_ = false, namesEnd_ = false;
    int lookbehindDepth_ = 0; // The number of open parentheses since the start of a lookbehind.
};

} // namespace

Expression translate(const Pattern& pattern, Dialect dialect) {
    if (pattern.isRegex) return Translator(pattern.text, dialect).run();
    return {escapeRegex(pattern.text), !isUtf8(pattern.text)};
}

std::string escapeRegex(std::string_view text) {
    std::string escaped;
    for (const char character : text) {
        if (std::string_view("\\^$.|?*+()[]{}").find(character) != kNotFound) escaped += '\\';
        escaped += character;
    }
    return escaped;
}

} // namespace zk::matching
