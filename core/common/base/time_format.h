// Formats durations and dates. The functions do not depend on the locale, and may be called on any thread.
#pragma once

#include "base/sentence.h"
#include "base/time.h"

namespace zk {

// Returns a duration in the unit that suits it: "0 s", "840 ms", "1.3 s", "90 s", "5 min", "45 h" or
// "3 days". From one second on, it is rounded down. A negative duration counts as zero.
Sentence durationText(std::chrono::duration<double> duration);
// Returns a latency in milliseconds, so that it can be compared with others: "0.0 ms", "1.2 ms" or "2500 ms".
Sentence latencyText(std::chrono::duration<double, std::milli> latency);

// Formats a time in UTC. The format may contain %Y, %m, %d, %H, %M, %S, %a and %b, as for strftime() in
// English, and %L for the three digits of the milliseconds.
std::string utcText(WallTime time, std::string_view format);

} // namespace zk
