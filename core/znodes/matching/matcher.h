// A Matcher finds a pattern in text. Every search and replacement in values uses it, so that a pattern means
// the same everywhere. Regular expressions are matched by PCRE2.
//
// A line ends with LF, CR or CRLF. Ignoring case, and classes such as \w, \d and \b, apply to all of
// Unicode. In text that is not valid UTF-8, each invalid byte counts as one control character.
//
// A Matcher is immutable and cheap to copy. It may be used on several threads at once.
#pragma once

#include "base/result.h"
#include "matching/pattern.h"

#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <vector>

namespace zk::matching {

class Matcher {
  public:
    // Fails if the regular expression is invalid. An empty pattern matches every text.
    static Result<Matcher> compile(const Pattern& pattern);

    // Returns a matcher that ignores each match that begins or ends inside an escape sequence such as \u9000
    // (numeric_escape.h). Replacing such a match would change a character that the user did not search for.
    Matcher keepingEscapesWhole() const;

    const Pattern& pattern() const;
    // Returns the number of capturing groups.
    std::size_t groupCount() const;
    // Returns the number of a named group, or nothing if there is no such group.
    std::optional<std::size_t> groupNumber(const std::string& name) const;

    // Receives the whole match, followed by its groups. A group that did not take part is empty. It returns
    // false to end the search.
    using Visitor = std::function<bool(std::span<const Range> groups)>;
    // Visits the matches in order. As in sed, there is no empty match directly after another match, inside a
    // line ending, or after the last line unless the pattern has \z. Fails if a regular expression needs too
    // much time or memory.
    Result<void> forEachMatch(std::string_view text, const Visitor& visit) const;

    // Returns the first `limit` matches. It fails like forEachMatch().
    Result<std::vector<Range>> findAll(std::string_view text, std::size_t limit) const;
    // Returns true if the text contains a match. It fails like forEachMatch().
    Result<bool> matches(std::string_view text) const;

  private:
    struct Compiled;
    class Scan;
    explicit Matcher(std::shared_ptr<const Compiled> compiled) : compiled_(std::move(compiled)) {}
    void visitExactText(std::string_view text, const Visitor& visit) const;
    std::optional<Range> escapeSplitBy(std::string_view text, Range match) const;

    std::shared_ptr<const Compiled> compiled_;
    bool keepsEscapesWhole_ = false;
};

} // namespace zk::matching
