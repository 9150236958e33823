// Temporary labs are stored in the system's temporary directory, and are deleted when their process exits.
#pragma once

#include "storage/disk.h"

#include <string>

namespace zk::lab {

// Creates a private directory for a new temporary lab. Also deletes those left behind by killed processes.
Result<std::string> makeTemporary(storage::Disk& disk);

} // namespace zk::lab
