// The choice between the two sync calls of macOS, kept separate so that it can be tested on any system.
#pragma once

#include <cerrno>

namespace zk::storage {

// Calls `fullSync` (F_FULLFSYNC), which also flushes the drive's cache. If the file system does not support
// it, as SMB shares do not, calls `plainSync` (fsync) instead. Both return -1 and set errno on failure, and
// so does this function. An I/O error never causes a second attempt, because that could succeed although data
// was lost.
template <class FullSync, class PlainSync>
int syncWithFallback(FullSync fullSync, PlainSync plainSync) {
    const int result = fullSync();
    return result < 0 && (errno == ENOTSUP || errno == ENOTTY || errno == EINVAL) ? plainSync() : result;
}

} // namespace zk::storage
