// Without extendedTypesEnabled, a server mistakes a TTL for the ID of an expired session, and deletes the
// znode with its descendants, as Apache ZooKeeper does. These checks detect that in advance. They fail with
// config::Errc::Contradiction, and may be called on any thread. The function that takes a disk may block.
#pragma once

#include "lab/layout.h"
#include "tree/data_tree.h"

namespace zk::lab {

// Fails if a server that starts with this tree and configuration would delete TTL znodes.
Result<void> checkTtlSetting(const tree::DataTree& tree, const config::ServerConfig& config);

// Returns true if any server loses the setting.
bool disablesTtl(const std::vector<Server>& before, const std::vector<Server>& after);
// Returns the error that refuses such a change, because this server has `count` TTL znodes.
Error ttlZnodesExist(Sid sid, std::size_t count);
// Fails if any of these stopped servers has TTL znodes. Data that cannot be read is ignored, because its
// server cannot start either.
Result<void> checkStoredTtlZnodes(storage::Disk& disk, const std::vector<Server>& servers);

} // namespace zk::lab
