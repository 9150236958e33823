// Bytes as they can be shown: as text or as a hex dump.
#pragma once

#include <string>
#include <string_view>

namespace zk::shell {

// Valid UTF-8: no overlong forms, no surrogates, nothing above U+10FFFF.
bool isText(std::string_view bytes);
// Returns true for valid UTF-8 without control characters other than tab, line feed and carriage return.
bool isPlainText(std::string_view bytes);
// Sixteen bytes a line: their place, their values, and the letters among them.
std::string hexDump(std::string_view bytes);

} // namespace zk::shell
