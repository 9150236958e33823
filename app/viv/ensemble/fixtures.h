// Imports the files of the option --import, and the seed of a project.
#pragma once

#include "viv/ensemble/ensemble_arguments.h"

#include "ensemble/ensemble.h"

#include <iosfwd>

namespace zk::viv {

// Imports `arguments.definition.imports` as `viv shell import --no-check` does, because a test may need
// invalid values, and waits until the servers have applied them. If `overwrites` is true, it adds -f and
// --replace-acls, and otherwise --keep-acls. Prints warnings and the changes to `notices`. Fails if any znode
// was not written, or with operation_canceled after Ctrl+C. Calls must not overlap, because each replaces the
// handler of Ctrl+C.
Result<void> importFixtures(ensemble::Ensemble& lab, const EnsembleArguments& arguments, bool overwrites,
                            std::ostream& notices);

} // namespace zk::viv
