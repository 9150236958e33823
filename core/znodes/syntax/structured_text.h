// Recognises JSON, XML, YAML and properties, and formats JSON and XML. check.h finds their faults.
//
// Laying out moves white space between tokens and nothing else: numbers keep their digits, strings their
// escapes, keys their order. All of it is total, for any UTF-8.
#pragma once

#include "base/sentence.h"

#include <optional>
#include <string>
#include <string_view>

namespace zk::syntax {

enum class Syntax { Plain, Json, Xml, Yaml, Properties };

inline constexpr int kDeepest = 512; // brackets or elements in one another

// Returns a name such as "JSON" or "plain text".
Sentence displayName(Syntax syntax);
// What the text looks like; Plain where nothing else is certain. The path's extension helps.
Syntax syntaxOf(std::string_view text, std::string_view path);
// Whether it can be laid out.
inline bool hasLayout(Syntax syntax) {
    return syntax == Syntax::Json || syntax == Syntax::Xml;
}
enum class Layout {
    Indented,
    Compact,
    Spaced, // on one line with blanks behind commas and colons, as Python and others write JSON
};
// In bytes, without its end.
std::size_t longestLineOf(std::string_view text);
// Null where the text has a fault, or the syntax no layout.
std::optional<std::string> laidOut(std::string_view text, Syntax syntax, Layout layout);

} // namespace zk::syntax
