// A Replacer replaces the matches of a pattern (matcher.h) in text. It is immutable, and may be used on
// several threads at once.
#pragma once

#include "matching/matcher.h"

namespace zk::matching {

// The limit for the result of a replacement.
inline constexpr std::size_t kMaxReplacedBytes = std::size_t{64} << 20;

// The result of a replacement.
struct ReplacedText {
    std::string text;
    std::size_t count = 0; // The number of matches that were replaced.
    std::size_t end = 0;   // The offset in `text` after the last replacement.
};

class Replacer {
  public:
    // For a regular expression, `newText` may contain $1, \1, ${12} or ${name} for a group, $$ for a dollar
    // sign, \t, \\, and \n for the line ending that the text uses.
    //
    // Fails if the pattern is empty or invalid, if a group does not exist, or if `newText` has an escape that
    // other programs interpret in different ways, such as \U or $&.
    static Result<Replacer> compile(const Pattern& pattern, const std::string& newText);

    // Returns the matcher, which keeps escape sequences whole.
    const Matcher& matcher() const { return matcher_; }

    // Replaces all matches, or just the one at `only`. It fails like Matcher::forEachMatch(), and if the
    // result would exceed kMaxReplacedBytes.
    Result<ReplacedText> replace(std::string_view text, std::optional<Range> only = {}) const;

    // Receives a match, followed by its groups, and returns true if it is to be replaced.
    using Filter = std::function<bool(std::span<const Range> groups)>;
    // Replaces the matches that the filter accepts. It fails like replace().
    Result<ReplacedText> replaceIf(std::string_view text, const Filter& accepts) const;

  private:
    // A part of the new text. It is literal text, unless one of the other members is set.
    struct Part {
        std::string literal;
        std::optional<std::size_t> group = {};
        bool isLineEnding = false;
    };

    explicit Replacer(Matcher matcher) : matcher_(std::move(matcher)) {}
    Result<Part> takePart(std::string_view& text) const;
    std::optional<std::size_t> takeGroup(std::string_view& text) const;

    Matcher matcher_;
    std::vector<Part> parts_;
};

} // namespace zk::matching
