// Checks a value before it is written, for reviews and the shell. The functions may block, and may be called
// on any thread.
#pragma once

#include "base/bytes.h"
#include "syntax/check.h"
#include "values/content.h"

namespace zk::values {

// Returns a fault if the new value is XML in UTF-8 that declares another encoding, so that a parser would
// misread its characters. Returns nothing if that is also true of `before`, which is null for a new znode.
std::optional<syntax::Fault> newDeclarationFault(const Buffer* before, const Buffer& after);

// Applies syntax/check.h and newDeclarationFault(). Returns a message such as "The new value is not valid
// JSON. Line 1, column 7: ...", or an empty one. `before` is null for a new znode. The znode's name, or else
// its old value, determines the syntax. A compressed value that cannot be decoded is not checked.
Sentence checkSyntax(const std::string& path, const Buffer* before, const Buffer& after,
                     const Decode& decode);

// Like checkSyntax(), but also reports a value that newly has the mask in place of a secret or Git's
// conflict markers, or that changes the encoding or compression of a text.
Sentence checkValue(const std::string& path, const Buffer* before, const Buffer& after, const Decode& decode);

} // namespace zk::values
