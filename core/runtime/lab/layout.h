// The directory of a lab: a local ensemble of which each server has a directory with zoo.cfg, data and
// data/myid, laid out as the tutorials do, so that `viv server run` or an Apache server can be started on it
// by hand.
//
//     DIR/server1/zoo.cfg  DIR/server1/data/myid  DIR/server1/data/version-2/...  DIR/server2/...
//
// A secured lab also has the files of lab/credentials.h.
#pragma once

#include "config/config.h"
#include "ensemble/ensemble.h"
#include "lab/ports.h"
#include "storage/disk.h"

namespace zk::lab {

inline constexpr std::size_t kMostServers = 99; // at most

struct Server {
    std::string directory, configFile;
    config::ServerConfig config;
    bool moved = false; // the configuration on the disk names the place where the lab stood before
    bool isMember = true; // False if the ensemble's member list lacks it. See lab/member_list.h.
    std::vector<Sentence> warnings = {}; // The parser's warnings about the file, as it was when it was read.
    Sid sid() const { return config.self.value_or(1); }
    // Returns true if the server does not vote.
    bool observer() const { return !isMember || config.role() == config::Role::Observer; }
};

// Returns true if the server accepts clients only over TLS.
inline bool hasOnlySecurePort(const config::ServerConfig& config) {
    return !config.plainClients && config.secureClient.has_value();
}
// Returns the address that the lab gives to clients. It is the secure port if there is no other.
inline config::Endpoint& clientEndpoint(config::ServerConfig& config) {
    return hasOnlySecurePort(config) ? *config.secureClient : config.client;
}
inline const config::Endpoint& clientEndpoint(const config::ServerConfig& config) {
    return hasOnlySecurePort(config) ? *config.secureClient : config.client;
}

// The N of "serverN"; null where this is not the name of a server's directory.
std::optional<Sid> sidOfDirectory(std::string_view name);
std::string dataDirectory(const std::string& serverDirectory);

// The servers that the directory holds, in the order of their ids; none: it is no lab. The directory may have
// been moved since it was written.
Result<std::vector<Server>> readLayout(storage::Disk& disk, const std::string& directory);

// Writes the configurations of the lab in `at` for its being run in `directory`, and without client ports
// where others are to be found for it.
Result<void> moveLayout(storage::Disk& disk, const std::string& at, const std::string& directory,
                        bool otherPorts = false);

// Reads the servers that the directory holds, or makes those that the options ask for. What it holds wins
// over `servers` and `observers`, but not over `settings` and `listenAddress`. Quorum and election ports that
// another program holds are replaced by free ones; client ports are those asked for, free ones where that is
// 0. Errors: Missing, where there must be one and is none. It also fails like checkProtection(),
// withChange() and checkStoredTtlZnodes().
Result<std::vector<Server>> openLayout(storage::Disk& disk, const std::string& directory,
                                       const ensemble::LabOptions& options, const PortIsFree& isFree);

// What is known of it while it does not run.
ensemble::ServerView viewOf(const Server& server);

// Returns true for the name of a file in which a server that was run by hand has recorded a reconfiguration.
bool isDynamicConfigName(std::string_view name);

// What a new server of a lab is told, but for its ports and members.
Server newServer(const std::string& lab, Sid sid, int tickTimeMs);
// Writes its configuration and its id.
Result<void> saveServer(storage::Disk& disk, const Server& server);

} // namespace zk::lab
