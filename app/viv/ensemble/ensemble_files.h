// The commands of viv ensemble that work on a lab's files: rm, reset, clone and logs. Like the console, they
// change files only through lab::SavedLabs or the lab's own servers.
#pragma once

#include "viv/ensemble/ensemble_arguments.h"
#include "viv/ensemble/ensemble_faults.h"

#include <memory>

namespace zk::viv {

// Adds the subcommands. `arguments` must select the lab by the time they run.
void addFileCommands(const AddLabCommand& add, const std::shared_ptr<EnsembleArguments>& arguments);

} // namespace zk::viv
