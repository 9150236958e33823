// Escapes the characters of an export that could break a line, control a terminal or reorder the displayed
// text: control characters, bidirectional overrides and invalid UTF-8. The functions may be called on any
// thread.
#pragma once

#include <string>
#include <string_view>

namespace zk::formats {

// Returns true if the text has such a character, other than the ASCII characters in `allowed`.
bool hasUnsafeCharacter(std::string_view text, std::string_view allowed);

// Writes each byte of these characters, and the ASCII characters in `separators`, as \xNN. A backslash is
// escaped only before an x, so that the distinguished names of certificates stay readable.
std::string escapeField(std::string_view bytes, std::string_view separators = {});
// Reverses escapeField(). A backslash that does not start \xNN stands for itself.
std::string unescapeField(std::string_view text);

} // namespace zk::formats
