// Finds the differences between two values that their decoded texts do not show. The check before a write and
// the views of a difference both use it, so they agree.
#pragma once

#include "values/content.h"

#include <string>

namespace zk::values {

// Describes a change of the encoding, the byte order mark or the compression. Returns an empty sentence if
// there is none, or if a value is empty. The function may block, and may be called on any thread.
Sentence encodingChange(const std::string& path, const std::string& before, const std::string& after,
                        const Decode& decode);

} // namespace zk::values
