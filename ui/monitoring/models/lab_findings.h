// A monitor sees only that a server does not respond. For a lab, the console also knows whether the user has
// crashed, stopped or paused it. These functions put that knowledge into a report. They may be called on any
// thread.
#pragma once

#include "ensemble/ensemble.h"
#include "health/monitor.h"

namespace viv {

// Replaces the findings about servers that the user has halted with ones that state this cause. A server that
// has failed by itself keeps its findings.
void explainHaltedServers(zk::health::Report& report, const std::vector<zk::ensemble::ServerView>& servers);

// Returns the command that repairs a finding of explainHaltedServers(), or nothing for any other finding.
std::optional<zk::ensemble::Verb> labRemedyOf(const zk::health::Finding& finding);

} // namespace viv
