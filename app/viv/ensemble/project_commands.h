// The subcommands of viv ensemble that work with a project's vivarium.yaml. Each returns the exit status.
#pragma once

#include "viv/ensemble/ensemble_arguments.h"

namespace zk::viv {

// Writes a vivarium.yaml into the working directory, or only prints its schema.
int initProject(bool printsSchema);

// These two require `arguments.project`, and a definition that defineLab() has completed.

// Starts the project's lab in the background if necessary, and makes it match the definition.
int projectUp(EnsembleArguments arguments);
// Deletes the lab's data, and then does the same. A lab that was stopped is stopped again.
int resetProject(EnsembleArguments arguments);

} // namespace zk::viv
