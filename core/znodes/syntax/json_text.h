// JSON as text: a walk over its tokens that checks RFC 8259 and can lay them out anew.
#pragma once

#include "syntax/structured_text.h"

#include <vector>

namespace zk::syntax {

struct JsonWalk {
    std::string out;                    // laid out; whole only without a fault
    std::optional<std::size_t> faultAt; // a byte
    Sentence what;
    std::vector<std::string_view> duplicateKeys; // They point into the text, and include their quotes.
};
enum class DuplicateKeys { Ignore, List };
JsonWalk walkJson(std::string_view text, Layout layout, DuplicateKeys duplicates = DuplicateKeys::Ignore);

// Describes how a long line of JSON is stored, so that an edit of its indented form can be stored in that
// way.
struct JsonLine {
    Layout spacing = Layout::Compact;
    std::string ending; // The white space after the value.

    // Returns the text on one line. Invalid JSON is returned unchanged.
    std::string store(std::string_view text) const;
};
struct IndentedJson {
    std::string indented;
    JsonLine line;
};
// Returns true if indentLongLine() might accept the text. This does not parse it.
bool resemblesLongLine(std::string_view text);
// Returns the form in which the console displays a long line of JSON. Returns nothing for any other text, and
// if JsonLine::store() would not reproduce the line exactly.
std::optional<IndentedJson> indentLongLine(std::string_view text);

} // namespace zk::syntax
