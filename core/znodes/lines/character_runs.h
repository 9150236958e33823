// Divides a line into short runs that a text view can measure separately. The function may be called on any
// thread.
#pragma once

#include <string>
#include <string_view>

namespace zk::lines {

// Returns a byte of 0 or 1 for each byte of a UTF-8 text. The value changes at each character whose shape
// does not depend on the previous one, so combining marks and the words of joined scripts are not divided.
std::string alternatingRuns(std::string_view text);

} // namespace zk::lines
