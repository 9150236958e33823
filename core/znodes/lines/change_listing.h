// Describes a change to a value for a dry run.
#pragma once

#include <string>
#include <string_view>

namespace zk::lines {

// Returns the lines that differ, each as "  -3: old text" or "  +3: new text" with a line feed. Secrets are
// masked, and a long line is cut to the part around its change. The function may be called on any thread.
std::string listChanges(std::string_view path, std::string_view before, std::string_view after);

} // namespace zk::lines
