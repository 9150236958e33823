// Predicts the change of permissions that storage::restrictExistingData() makes when a server starts.
#pragma once

#include "base/sentence.h"

#include <string>

namespace zk::host {

// Returns a warning if a start by this user would remove the access of other users to the version-2 directory
// inside `directory`, and otherwise an empty sentence. It blocks, and may be called on any thread.
Sentence dataAccessWarning(const std::string& directory);

} // namespace zk::host
