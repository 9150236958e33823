// Writes a MetricHistory as CSV (RFC 4180) that is safe to open in a spreadsheet. May be used on any thread.
#pragma once

#include "health/history.h"

namespace zk::health {

// Returns a header and one row for each period and member, oldest first, in UTF-8 with a byte order mark.
// Times are in UTC. Each metric has a column for its lowest and its highest value, which are empty if
// unknown.
std::string historyCsv(const MetricHistory& history);

// Returns text as a quoted field. An apostrophe is inserted wherever a spreadsheet could start a formula.
std::string csvTextField(std::string_view text);

} // namespace zk::health
