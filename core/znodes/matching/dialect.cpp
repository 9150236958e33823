#include "matching/dialect.h"

#include "base/characters.h"
#include "base/parse.h"

#include <algorithm>
#include <charconv>
#include <optional>

namespace zk::matching {
namespace {

constexpr auto kNotFound = std::string_view::npos;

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
    explicit Translator(std::string_view expression)
        : rest_(expression), namesCarriageReturn_(namesCarriageReturn(expression)) {}

    Expression run() {
        while (!rest_.empty()) {
            if (rest_.starts_with('\\'))
                translateEscape();
            else
                copyUnescaped();
        }

        return {.text = std::move(out_), .namesEnd = namesEnd_};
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
        copy(2);
    }

    // Translates \u{XXXX...}, \uXXXX, and a surrogate pair of the latter. Returns false for any other escape.
    bool translateUnicodeEscape() {
        if (numberAfter(rest_, "\\u{", 4)) {
            replace(2, "\\x");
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
        return true;
    }

    std::string_view rest_;
    std::string out_;
    const bool namesCarriageReturn_;
    bool isInSet_ = false, namesEnd_ = false;
    int lookbehindDepth_ = 0; // The number of open parentheses since the start of a lookbehind.
};

} // namespace

Expression translate(const Pattern& pattern) {
    if (pattern.isRegex) return Translator(pattern.text).run();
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
