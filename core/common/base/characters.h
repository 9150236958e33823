// UTF-8, and the characters that are easily mistaken for ASCII: invisible spaces, typographic quotation
// marks, and the full-width forms that a Chinese keyboard types. The functions may be called on any thread.
#pragma once

#include "base/sentence.h"

#include <optional>
#include <string>
#include <string_view>

namespace zk {

// A character of UTF-8 text. An invalid one has the code 0 and is one byte long.
struct Character {
    char32_t code = 0;
    std::size_t bytes = 1;
    bool valid = false;

    // Returns true for the C0 and C1 control characters, for DEL, and for an invalid character.
    bool isControl() const { return code < 0x20 || (code >= 0x7F && code < 0xA0); }
};
// Decodes the first character of a text that is not empty. Overlong forms and surrogates are invalid.
Character firstCharacter(std::string_view text);

// Converts ISO 8859-1 to UTF-8.
std::string utf8FromLatin1(std::string_view latin1);
// Estimates the number of terminal columns of UTF-8 text. A Chinese character takes two.
std::size_t displayWidth(std::string_view text);
// Appends a Unicode code point as UTF-8.
void appendUtf8(std::string& out, char32_t code);
bool isUtf8(std::string_view text);
// Both functions accept only ASCII characters, whatever the locale.
constexpr bool isDigit(char c) {
    return c >= '0' && c <= '9';
}
constexpr bool isLetterOrDigit(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || isDigit(c);
}
// Returns the text with its ASCII letters in lower case, whatever the locale.
std::string lowered(std::string_view text);
// Returns the text with its ASCII letters in upper case.
std::string uppered(std::string_view text);

// Each of the next four functions returns the end of an error message, such as "＝ is a full-width character;
// write =", or nothing if it finds no such character.

// Describes the first character that only looks like ASCII.
std::optional<Sentence> lookAlike(std::string_view text);
// Describes such a character directly after a setting's name, as in "dataDir＝/data", or an invisible one
// before the name.
std::optional<Sentence> lookAlikeAtName(std::string_view key);
// Describes an invisible character or a typographic quotation mark at either end of the value. In the middle
// of a value they may be intended.
std::optional<Sentence> lookAlikeAround(std::string_view value);
// Describes the first invisible character. A full-width space counts only at either end.
std::optional<Sentence> invisibleCharacter(std::string_view text);

} // namespace zk
