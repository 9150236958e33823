// Checks a value before it is written, for reviews and the shell. The functions may block, and may be called
// on any thread.
#pragma once

#include "base/bytes.h"
#include "values/content.h"

namespace zk::values {

// Applies syntax/check.h. Returns a message such as "The new value is not valid JSON. Line 1, column 7: ...",
// or an empty one. `before` is null for a new znode. The znode's name, or else its old value, determines the
// syntax. A compressed value that cannot be decoded is not checked.
Sentence checkSyntax(const std::string& path, const Buffer* before, const Buffer& after,
                     const Decode& decode);

// Like checkSyntax(), but also reports a value that newly has the mask in place of a secret or Git's
// conflict markers, or that changes the encoding or compression of a text.
Sentence checkValue(const std::string& path, const Buffer* before, const Buffer& after, const Decode& decode);

} // namespace zk::values
