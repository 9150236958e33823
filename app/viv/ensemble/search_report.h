// Formats the report of a fault search as text, JSON and JUnit XML. json.md describes the JSON fields.
#pragma once

#include "base/result.h"
#include "faultsearch/search.h"

#include <boost/json/object.hpp>

namespace zk::viv {

// The words from which the command that repeats one run is built.
struct RepeatCommand {
    std::vector<std::string> options = {}, command = {};
};

// Returns the timeout of each run, or 0 if there is none.
std::int64_t timeoutSeconds(const faultsearch::Report& report);
// Fails if the search ended early or tested nothing.
Result<void> checkSearchCompleted(const faultsearch::Report& report);

// The text does not include the error of checkSearchCompleted(), but the other two forms do. It opens with a
// table of the ways in which runs have ended. If `isVerbose` is true, it has the details of every group.
std::string searchText(const faultsearch::Report& report, const RepeatCommand& repeat, bool isVerbose);
boost::json::object searchJson(const faultsearch::Report& report, const RepeatCommand& repeat);
// Each fault is a test case, which is skipped unless it has passed or failed.
std::string searchJunit(const faultsearch::Report& report, const RepeatCommand& repeat);

} // namespace zk::viv
