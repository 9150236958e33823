// Bytes as they can be shown: as text or as a hex dump.
#pragma once

#include "formats/znode_text.h"

#include <string>
#include <string_view>

namespace zk::shell {

using formats::isPlainText;

// Sixteen bytes a line: their place, their values, and the letters among them.
std::string hexDump(std::string_view bytes);
// Returns true if the text begins like the result of hexDump().
bool isHexDump(std::string_view text);

} // namespace zk::shell
