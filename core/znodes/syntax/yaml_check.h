// Checks YAML with libyaml, for check.h.
#pragma once

#include "syntax/check.h"

namespace zk::syntax {

// Returns the fault that stops the parser, or else the mistakes that a parser accepts: duplicate keys,
// unknown aliases, and text that is unintentionally read as a tag, an anchor, a key or one long string.
// Aliases are not expanded, and the tags of applications are allowed.
std::vector<Fault> faultsOfYaml(std::string_view text);

} // namespace zk::syntax
