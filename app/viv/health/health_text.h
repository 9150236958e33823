// Formats a health report for viv health. resources/help/json.md describes the JSON fields.
#pragma once

#include "health/report.h"

#include <boost/json/object.hpp>

namespace zk::viv {

// Returns the label and the message as an indented paragraph, or nothing if the message is empty.
std::string healthParagraph(const std::string& label, const Sentence& message);
// Returns the fields that the findings of viv health and viv explain share.
boost::json::object findingJson(const health::Finding& finding);

// Returns the headline, a table of the members and the findings. Unless `isVerbose` is true, information and
// omissions are shortened to a line each. Control characters in text from servers are escaped.
std::string healthText(const health::Report& report, bool isVerbose);
// Returns one line of JSON, including the line break.
std::string healthJson(const health::Report& report);

} // namespace zk::viv
