// Formats a lab's sessions and faults for viv ensemble. json.md describes the JSON fields.
#pragma once

#include "ensemble/fault_injector.h"

#include <boost/json/object.hpp>

namespace zk::viv {

// Returns a table with one row per session, or a sentence if there are none.
std::string sessionsText(const std::vector<ensemble::LabSession>& sessions, const ensemble::Faults& faults);
boost::json::object sessionsJson(const std::vector<ensemble::LabSession>& sessions,
                                 const ensemble::Faults& faults);

// Returns a heading and one line per affected session, disk or link, or an empty text if there are none. A
// partition has one line. The cut links, including those of a partition, are listed only if `withLinks` is
// true.
std::string faultsText(const ensemble::EnsembleView& view, bool withLinks);
boost::json::object activeFaultsJson(const ensemble::EnsembleView& view);

} // namespace zk::viv
