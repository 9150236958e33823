// Reading a server's configuration from the file that a person names.
#pragma once

#include "config/config.h"
#include "storage/disk.h"

namespace zk::host {

// The zoo.cfg, with the files that it points to: dynamicConfigFile and myid. Errors: config's own; Unreadable
// if there is no such file.
Result<config::Parsed> loadConfig(storage::Disk& disk, const std::string& file);
// The same from this system's disk. The zoo.cfg may be a pipe, which a reconfiguration does not update. With
// reconfigEnabled, ServerConfig::file is an absolute path.
Result<config::Parsed> loadConfig(const std::string& file, const config::Outside& outside = {});

} // namespace zk::host
