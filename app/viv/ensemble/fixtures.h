// The option --import of viv ensemble run.
#pragma once

#include "ensemble/ensemble.h"

#include <iosfwd>

namespace zk::viv {

// Imports PATH or PATH=/ZNODE as `viv shell import --no-check` does, because a test may need invalid values.
// If `overwrites` is true, it adds -f and --replace-acls, and otherwise --keep-acls. Prints warnings and the
// changes to `notices`. Fails if any znode was not written, or with operation_canceled after Ctrl+C. Calls
// must not overlap, because each replaces the handler of Ctrl+C.
Result<void> importFixture(const ensemble::EnsembleView& lab, const std::string& argument, bool overwrites,
                           std::ostream& notices);

} // namespace zk::viv
