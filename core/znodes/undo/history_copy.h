// Copies or moves the stored history of one connection into that of another.
#pragma once

#include "undo/history.h"

#include <system_error>

namespace zk::undo {

// The suffix of the folders in which a history keeps its tracked subtrees (tracking/timeline_store.h).
inline constexpr std::string_view kTrackedSuffix = ".tracked";

// Adds the changes, drafts and operation logs of `from` to `to`, and keeps the files that `to` already has.
// Returns the first error, after which the call can be repeated. The function blocks.
std::error_code copyHistory(const ChangeHistory& from, const ChangeHistory& to);

// Moves the changes, the tracked subtrees, and the drafts that no console is using, and then erases `from`.
// The files are not decrypted, so this needs no key. After an error, the remaining files stay in `from`. The
// function blocks.
Result<void> moveHistory(const ChangeHistory& from, const ChangeHistory& to);

} // namespace zk::undo
