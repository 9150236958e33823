// SettingText finds where a value ends, in the notations of JSON, XML, YAML, TOML and properties. The format
// of the text is unknown, and the text may be cut. All positions are byte offsets, and a value that does not
// end extends to the end of the text. An object must be used on one thread.
#pragma once

#include "summary/secret_ranges.h"

#include <algorithm>
#include <map>
#include <optional>

namespace zk::summary {

class SettingText {
  public:
    // The text must outlive the object.
    explicit SettingText(std::string_view text) : text_(text) {}

    std::size_t size() const { return text_.size(); }
    // Returns a line feed for a position outside the text.
    char operator[](std::size_t at) const { return at < size() ? text_[at] : '\n'; }
    std::string_view between(std::size_t start, std::size_t end) const {
        return text_.substr(bounded(start), end - start);
    }
    // Returns true if `part` is at this position.
    bool has(std::size_t at, std::string_view part) const {
        return text_.substr(bounded(at)).starts_with(part);
    }
    // Returns true if one of the characters is at this position.
    bool hasAny(std::size_t at, std::string_view characters) const {
        // For so few characters, a loop is several times as fast as string_view::find(), which calls
        // memchr().
        return std::ranges::find(characters, (*this)[at]) != characters.end();
    }
    // Returns the first position from `at` that has none of the characters.
    std::size_t skip(std::size_t at, std::string_view characters) const {
        while (at < size() && hasAny(at, characters))
            ++at;
        return bounded(at);
    }
    // Returns the next position of `part`, or size(). The result is cached, so that repeated searches do not
    // read the same text again. `part` must be a literal.
    std::size_t find(std::string_view part, std::size_t at) const;

    // Returns the end of the name that starts here.
    std::size_t endOfName(std::size_t at) const;
    // Returns the position of the next LF or CRLF.
    std::size_t endOfLine(std::size_t at) const;
    // Returns the position of the first character of `stops`. A backslash continues a line, as in properties.
    std::size_t endOfUnquoted(std::size_t at, std::string_view stops) const;
    // Returns the position after the bracket that closes the one at `at`.
    std::size_t endOfBrackets(std::size_t at) const;
    // Returns the end of the lines after `lineEnd` that belong to a YAML key in this column.
    std::size_t endOfIndentedLines(std::size_t lineEnd, std::size_t column) const;

    // Returns true if the quotation mark or bracket at `at` is an ordinary character, as in properties: its
    // line does not close it, and the next line is a comment or another setting.
    bool opensNothing(std::size_t at) const;
    // Returns the content of the string whose quotation mark is at `at`, or nothing if there is no such mark.
    std::optional<SecretRange> quoted(std::size_t at) const;
    // Returns the text of the XML element `name`, whose start tag ends before `start`. Returns nothing if the
    // element has children, or if it is only a placeholder such as the one in "AUTH <PASSWORD>".
    std::optional<SecretRange> elementText(std::size_t start, std::string_view name) const;

  private:
    std::size_t bounded(std::size_t at) const { return std::min(at, size()); }
    std::size_t endOfQuoted(std::size_t at, std::string_view quote) const;

    struct Search {
        std::size_t from = std::string_view::npos, found = 0;
    };
    std::string_view text_;
    mutable std::map<std::string_view, Search> searches_;
};

} // namespace zk::summary
