// Keeps a server's data from the other users of this system, because it contains every value regardless of
// its ACL. The group keeps its access, so that a backup user can join it. On Windows, the files inherit the
// permissions of their folder instead. The functions may be called on any thread.
#pragma once

#include "storage/disk.h"

namespace zk::storage {

// Returns the system's disk. It creates directories with mode 0750 and files with 0640, less the umask.
// In a data directory that admits only another group, files get 0644, so that this group can read them.
std::unique_ptr<Disk> dataDisk();

// Removes the permissions of other users from the version-2 directory inside `directory`, which protects the
// files that Apache ZooKeeper or an earlier release wrote. It does nothing if that directory is missing or
// belongs to another user, or if `directory` keeps other users out. Returns true if it has removed a
// permission. This function blocks.
bool restrictExistingData(const std::string& directory);

} // namespace zk::storage
