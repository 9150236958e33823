// Bytes as people read them: a hex dump with offsets and characters.
#pragma once

#include <QString>

#include <string_view>

namespace viv {

// "00000010  7b 22 68 6f 73 74 22 3a  …  |{"host":|", sixteen bytes a line.
QString hexDump(std::string_view bytes);

} // namespace viv
