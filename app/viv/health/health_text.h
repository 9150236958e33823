// Formats a health report for viv health. resources/help/json.md describes the JSON fields.
#pragma once

#include "health/report.h"

namespace zk::viv {

// Returns a table of the members, followed by the findings and the missing information. Control characters in
// text from servers are escaped.
std::string healthText(const health::Report& report);
// Returns one line of JSON, including the line break.
std::string healthJson(const health::Report& report);

} // namespace zk::viv
