#include "lab/ttl_check.h"

#include "lab/relocation.h"
#include "server/recovery.h"
#include "tree/ttl_znodes.h"

#include <algorithm>

namespace zk::lab {

namespace {

std::size_t storedTtlZnodes(storage::Disk& disk, const config::ServerConfig& config) {
    if (!isKnownToExist(disk, config.dataDir + "/version-2")) return 0;
    const auto store = storage::Store::open(
        disk, {.dataDir = config.dataDir, .dataLogDir = config.dataLogDir, .alone = config.standalone()});
    if (!store) return 0;

    // Recovery would initialise an empty directory.
    if (const auto last = (*store)->lastLogged(); !last || last->value <= 0) return 0;
    const auto recovered = server::recover(**store, config);
    return recovered ? tree::countTtlZnodes(*recovered->tree) : 0;
}

} // namespace

Result<void> checkTtlSetting(const tree::DataTree& tree, const config::ServerConfig& config) {
    const std::size_t count = config.extendedTypes ? 0 : tree::countTtlZnodes(tree);
    if (count == 0) return {};
    return Error{config::Errc::Contradiction,
                 Core::tr("%1 contains %2 {TTL znode|TTL znodes}, but extendedTypesEnabled is not enabled. A "
                          "leader or standalone server without this setting deletes all TTL znodes and their "
                          "descendants. To keep them, set extendedTypesEnabled=true.",
                          config.dataDir, count)};
}

bool disablesTtl(const std::vector<Server>& before, const std::vector<Server>& after) {
    return std::ranges::any_of(before, [&](const Server& old) {
        const auto changed = std::ranges::find(after, old.sid(), &Server::sid);
        return old.config.extendedTypes && changed != after.end() && !changed->config.extendedTypes;
    });
}

Error ttlZnodesExist(Sid sid, std::size_t count) {
    return {config::Errc::Contradiction,
            Core::tr("Cannot disable extendedTypesEnabled, because server %1 has %2 {TTL znode|TTL znodes}. "
                     "The servers would delete all TTL znodes and their descendants. Delete these znodes "
                     "first, while all servers are running and connected.",
                     sid, count)};
}

Result<void> checkStoredTtlZnodes(storage::Disk& disk, const std::vector<Server>& servers) {
    for (const Server& server : servers)
        if (const std::size_t count = storedTtlZnodes(disk, server.config); count > 0)
            return ttlZnodesExist(server.sid(), count);
    return {};
}

} // namespace zk::lab
