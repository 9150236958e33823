// The registry of servers that run on this machine. While a server with on-disk data runs, it keeps a small
// file in a per-user directory. A lock in the registry shows whether it is still alive, even if its data
// directory has been deleted. A file left by a crash is ignored, and deleted when the servers are next
// listed.
//
// A server is visible only to its own user. A server that cannot write its file is not listed.
#pragma once

#include "admin/status.h"
#include "config/config.h"
#include "storage/disk.h"

namespace zk::host {

struct RunningServer {
    long process = 0;
    std::optional<Sid> sid; // Empty for a standalone server.
    config::Endpoint client;
    std::optional<config::Endpoint> secureClient; // The TLS client port, if there is one.
    std::string dataDir, configFile;              // Absolute paths. configFile is empty if no file was used.
    std::string mistake; // A mistake that the server has found in its configuration, or an empty text.
    std::string reason;  // Why the server last became LOOKING. It is empty if the server has served since.
    admin::Condition condition;
    bool isSnapshotStuck = false; // True while a snapshot, a purge or the audit log has long been blocked.
};

// Returns the running servers, sorted by data directory.
std::vector<RunningServer> runningServers();

// Registers a server for the lifetime of this object.
class ServerRegistration {
  public:
    ServerRegistration() = default;
    ~ServerRegistration();
    ServerRegistration(const ServerRegistration&) = delete;
    ServerRegistration& operator=(const ServerRegistration&) = delete;

    // Writes the registration, unless it is unchanged. Takes the ports that were actually bound. 0 means that
    // the server has no such port.
    void publish(const config::ServerConfig& config, std::uint16_t clientPort, std::uint16_t secureClientPort,
                 const std::string& mistake, const std::string& reason, const admin::Condition& condition,
                 bool isSnapshotStuck);

  private:
    std::string file_;
    std::unique_ptr<storage::DirectoryLock> lock_;
    std::optional<std::tuple<std::uint16_t, std::uint16_t, std::string, std::string, admin::Condition, bool>>
        published_;
};

} // namespace zk::host
