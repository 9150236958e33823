// The command viv ensemble trace, which prints the request history of a running lab.
#pragma once

#include "viv/ensemble/ensemble_faults.h"

#include "ensemble/request_log.h"

#include <boost/json/object.hpp>

namespace zk::viv {

// Returns a line in the format of the fault search's history, after the time of day:
// "12:00:01.250  client 2  getData /config, with a watch  OK".
std::string requestLine(const ensemble::RequestRecord& record);
// Returns the fields that json.md describes. `skipped` requests were dropped before this record.
boost::json::object requestJson(const ensemble::RequestRecord& record, std::int64_t skipped);

// Adds the subcommand. It keeps a reference to `directory`, which must name the lab by the time it runs.
void addTraceCommand(const AddLabCommand& add, const std::string& directory);

} // namespace zk::viv
