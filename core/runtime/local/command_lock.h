// Lets commands that change a lab in several steps take turns, even if they run in different processes. The
// locks are in USER_FOLDER/command-locks, because a command may create or delete the lab's own directory.
#pragma once

#include "storage/disk.h"

#include <memory>
#include <string>

namespace zk::local {

using CommandLock = std::unique_ptr<storage::DirectoryLock>;

// Blocks until no other process holds the lock for this directory of a lab or a project. Returns null if the
// user's folder is not writable, or after two minutes; the command then runs without the lock. Directories
// can share a lock, so a process must hold only one at a time.
CommandLock awaitCommandLock(const std::string& directory);

} // namespace zk::local
