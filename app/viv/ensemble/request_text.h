// Formats the entries of a lab's request history. The functions may be called on any thread.
#pragma once

#include "ensemble/request_log.h"

#include <boost/json/object.hpp>

namespace zk::viv {

// Returns a line in the format of the fault search's history, after the time of day:
// "12:00:01.250  client 2  getData /config, with a watch  OK".
std::string requestLine(const ensemble::RequestRecord& record);
// Returns the fields that json.md describes. `skipped` requests were dropped before this record.
boost::json::object requestJson(const ensemble::RequestRecord& record, std::int64_t skipped);

} // namespace zk::viv
