// Finds the zoo.cfg for a `viv server` command, and combines it with the settings from the command line and
// the environment, as zkServer.sh does.
#pragma once

#include "config/config.h"

#include <optional>
#include <string>
#include <vector>

namespace zk::viv {

struct ServerArguments {
    std::string config; // If empty, the default locations are searched.
    // If empty, the log goes to standard output, or to <dataDir>/viv-server.log in the background.
    std::string logFile;
    std::string pidFile;                  // If empty, it is <dataDir>/zookeeper_server.pid.
    std::vector<std::string> definitions; // Each -D option has the form "zookeeper.x=y".
    std::string jaas;                     // The JAAS file, if it was given with --jaas.
    std::string service = "main";         // The Windows service's name, without "vivarium-".
    std::string folder;                   // The Windows service's working directory.
    bool json = false;
    bool missingOk = false;      // If true, `stop` succeeds if there is neither a zoo.cfg nor a server.
    bool readinessLines = false; // If true, a ReadinessLog is used; see server_readiness.h.
};

// Returns the settings from the environment and the command line, which overrides it. `file` is the zoo.cfg.
config::Outside externalSettingsOf(const ServerArguments& arguments, const std::string& file);
// Reads the zoo.cfg. If the file was found by searching, prints its path on standard error. Fails with the
// file's errors, or with invalid_argument if no file was given or found. It also fails if the zoo.cfg names
// another JAAS file than --jaas.
Result<config::Parsed> readConfig(const ServerArguments& arguments);

// Holds the configuration that `viv server stop` and `viv server status` need.
struct FoundServer {
    config::ServerConfig config;
    // The reason why the zoo.cfg is invalid. If it is set, `config` has only the data directory, the client
    // ports and the TLS settings.
    std::optional<Error> problem;
};
// Finds the server that was started with the zoo.cfg, even if the file has since been changed, damaged or
// deleted. Fails like readConfig(), but only if the server's data directory cannot be determined.
Result<FoundServer> findServer(const ServerArguments& arguments);
// Fails if the audit log is enabled, and its directory neither exists nor is created when the server starts.
Result<void> checkAuditDirectory(const config::ServerConfig& config);
// Returns the warning of examine::loopbackNameWarning(). It looks up host names, so it may take some seconds.
Sentence hostNameWarning(const config::ServerConfig& config);
// Warns on standard error if the server could not start again with its zoo.cfg.
void warnIfInvalid(const FoundServer& server);
// Prints the error and returns the exit status: 2 if no zoo.cfg was given or found, otherwise 1.
int reportConfigError(const Error& error);
// Returns that exit status without printing anything.
int configErrorStatus(const Error& error);

} // namespace zk::viv
