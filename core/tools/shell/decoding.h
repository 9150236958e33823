// Connects the shell's environment to the functions that search and check values (the module `values`). The
// functions may be called on any thread.
#pragma once

#include "shell/run.h"
#include "values/content.h"

namespace zk::shell {

// Returns a decoder that uses Environment::decode, or null if that is null.
values::Decode contentDecoder(const Environment& environment);

// Returns the line that reports a result of values::checkValue().
std::string invalidValueWarning(const std::string& path, const Sentence& problem);
// Returns such a line if the write makes a value invalid, and otherwise an empty string. `before` is null for
// a new znode. The function may block.
std::string warningForWrite(const Environment& environment, const std::string& path, const Buffer* before,
                            const Buffer& after);

} // namespace zk::shell
