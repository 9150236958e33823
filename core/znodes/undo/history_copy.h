// Copies the stored history of one connection into that of another.
#pragma once

#include "undo/history.h"

#include <system_error>

namespace zk::undo {

// Adds the changes, drafts and operation logs of `from` to `to`, and keeps the files that `to` already has.
// Returns the first error, after which the call can be repeated. The function blocks.
std::error_code copyHistory(const ChangeHistory& from, const ChangeHistory& to);

} // namespace zk::undo
