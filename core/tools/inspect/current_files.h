// Brings a DataDirectory up to date. Code that keeps one open must call readCurrentFiles() before it checks,
// repairs or searches, because a server may have written to the files in the meantime.
#pragma once

#include "inspect/directory.h"

#include <memory>

namespace zk::inspect {

// Reads the files at `location` as they are now. Returns `known` itself if they have not changed since it was
// read, so that comparing the pointers detects a change. `known` may be null. The function blocks while it
// reads all logs, and fails like findFiles() and DataDirectory::open().
Result<std::shared_ptr<const DataDirectory>>
readCurrentFiles(const Location& location, const std::shared_ptr<const DataDirectory>& known,
                 const OnProgress& progress = {});

// Fails if the files at `location` cannot be read, or differ from `planned`, from which a repair was planned.
Result<void> requireUnchangedFiles(const Location& location,
                                   const std::shared_ptr<const DataDirectory>& planned,
                                   const OnProgress& progress = {});

} // namespace zk::inspect
