// Lists the reasons not to apply the plan of cp, import or replace without the user's consent. A dry run
// prints the same list that the real run asks about.
#pragma once

#include "shell/consent.h"
#include "shell/write_command.h"

namespace zk::shell {

// Returns the objections in the order in which to ask about them, including those that an option overrules.
// It may be called on any thread.
std::vector<Objection> objectionsTo(const Task& task, const WriteCommand& write, const plan::Plan& plan);

} // namespace zk::shell
