// Applies the syntax check (syntax/check.h) to stored values, for reviews and the shell.
#pragma once

#include "base/bytes.h"
#include "values/content.h"

namespace zk::values {

// Returns a message such as "The new value is not valid JSON. Line 1, column 7: ...", or an empty one.
// `before` is null for a new znode. The znode's name, or else its old value, determines the syntax. A value
// that cannot be decoded as text is not checked. The function may block, and may be called on any thread.
Sentence checkValue(const std::string& path, const Buffer* before, const Buffer& after, const Decode& decode);

} // namespace zk::values
