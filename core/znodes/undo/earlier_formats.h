// Converts the records of format versions 1 and 2. readRecords() calls this function, so no other code knows
// those formats. It may be called on any thread.
#pragma once

#include <string>
#include <vector>

namespace zk::undo {

// Returns the records of the file at `path` in the current format (records.h). `records` may be only the
// first ones of the file. The result is empty if the first record is malformed.
std::vector<std::string> convertEarlierRecords(std::string_view path, std::vector<std::string> records);

} // namespace zk::undo
