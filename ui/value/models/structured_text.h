// Structured text: JSON, XML, YAML and properties. Where the first fault is, and laying JSON and XML out
// anew.
//
// Laying out moves white space between tokens and nothing else: numbers keep their digits, strings their
// escapes, keys their order. All of it is total, for any UTF-8.
#pragma once

#include <QString>

#include <optional>
#include <string>
#include <string_view>

namespace viv {

enum class Syntax { Plain, Json, Xml, Yaml, Properties };

inline constexpr int kDeepest = 512; // brackets or elements in one another

// Both counted from 1, columns in characters.
struct Fault {
    int line = 0, column = 0;
    QString what;
};

// "Line 3, column 7: here a value is due."
QString sentenceOf(const Fault& fault);

QString nameOf(Syntax syntax);
// What the text looks like; Plain where nothing else is certain. The path's extension helps.
Syntax syntaxOf(std::string_view text, std::string_view path);
// The first fault; null where there is none. Plain text has none.
std::optional<Fault> faultOf(std::string_view text, Syntax syntax);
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

} // namespace viv
