// Connects the shell's environment to the functions that search and check values (the module `values`). The
// function may be called on any thread.
#pragma once

#include "shell/run.h"
#include "values/content.h"

namespace zk::shell {

// Returns a decoder that uses Environment::decode, or null if that is null.
values::Decode contentDecoder(const Environment& environment);

} // namespace zk::shell
