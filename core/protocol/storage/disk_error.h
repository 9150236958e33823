// The messages for failed disk operations, shared by the POSIX and Windows disks.
#pragma once

#include "base/result.h"

#include <string>

namespace zk::storage {

enum class DiskOperation {
    Open,
    Read,
    Write,
    Create,
    Remove,
    Rename,
    Replace,
    List,
    Sync,
    Truncate,
    Lock,
    Stat,
    FreeSpace,
    MakeDirectory,
    SyncDirectory,
};

// Returns a message such as "cannot write /data/log.1: No space left on device".
Sentence describeFailure(DiskOperation operation, const std::string& path, const Sentence& cause);

// Returns the error for an attempt to replace a directory, a device or a pipe.
Error notRegularError(const std::string& path);

} // namespace zk::storage
