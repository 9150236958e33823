// The candidates for the commands that viv runs for the user: a program, or a command of viv shell.
#pragma once

#include "viv/completion/completion.h"

#include <string>
#include <vector>

namespace zk::viv {

// Returns the programs on the PATH that start with `typed`.
std::vector<Candidate> programNames(const std::string& typed);
// Completes the last of `words`, which begin with a command of viv shell. It never connects to a server, so
// it offers no znodes.
Completions shellCommandWords(const std::vector<std::string>& words);

} // namespace zk::viv
