// Converts a time to the time zone of this machine. The function may be called on any thread.
#pragma once

#include <ctime>

namespace zk::shell {

// Returns the local calendar time for a number of seconds since 1970. If the system cannot represent that
// time, all fields are zero.
std::tm localTime(std::time_t seconds);

} // namespace zk::shell
