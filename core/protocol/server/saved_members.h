// Stores the members of a reconfigured ensemble. The functions block, and belong on the disk thread.
//
// The log shows which changes were proposed, but not which were committed, and a snapshot from a new leader
// may contain either. So the server keeps both lists in <dataDir>/version-2/membership. Only that file is
// needed for safety. The dynamic configuration files are for operators and for Apache ZooKeeper.
//
// The file's first line is "format=1". Each further line is a line of config::quorumText(), prefixed with
// "configured.", "committed." or "pending.".
#pragma once

#include "config/config.h"
#include "storage/disk.h"

namespace zk::server {

struct SavedMembers {
    config::Members configured; // The list that the server started with. It identifies the ensemble.
    config::Members committed;
    std::optional<config::Members> pending;
    std::optional<config::Endpoint> client; // The server's client address. Only zoo.cfg stores it.
};

// Returns nothing if there is no file. Fails with Corrupt if the file is damaged or has a newer format.
Result<std::optional<SavedMembers>> readSavedMembers(storage::Disk& disk, const config::ServerConfig& config);
// Replaces the file atomically. It is durable on return.
Result<void> writeSavedMembers(storage::Disk& disk, const config::ServerConfig& config,
                               const SavedMembers& members);

// Updates zoo.cfg and its dynamic files, if the configuration asks for that. Each file is replaced
// atomically and gets the permissions of zoo.cfg. A crash at any point leaves files that a server can start
// from.
Result<void> writeDynamicFiles(storage::Disk& disk, const config::ServerConfig& config,
                               const SavedMembers& members);

} // namespace zk::server
