// The command viv ensemble trace, which prints the request history of a running lab.
#pragma once

#include "viv/ensemble/ensemble_faults.h"

namespace zk::viv {

// Adds the subcommand. It keeps a reference to `directory`, which must name the lab by the time it runs.
void addTraceCommand(const AddLabCommand& add, const std::string& directory);

} // namespace zk::viv
