// Which zoo.cfg a `viv server` command works on, and what else counts for it: the command line and the
// environment, as zkServer.sh has them.
#pragma once

#include "config/config.h"

#include <string>
#include <vector>

namespace zk::viv {

struct ServerArguments {
    std::string config; // empty: where the environment or the current folder has one
    std::string
        logFile; // empty: standard output in the foreground, <dataDir>/viv-server.log in the background
    std::vector<std::string> definitions; // "zookeeper.x=y"
    std::string service = "main";         // its name, as one of Windows
    std::string folder;                   // where the relative paths of a service begin
    bool json = false;
};

// Returns the settings from the environment and the command line, which overrides it. `file` is the zoo.cfg.
config::Outside outsideOf(const ServerArguments& arguments, const std::string& file);
// Reads it, and says on standard error which one it is where nobody named it. Errors: those of the file;
// invalid_argument where none is named or found.
Result<config::Parsed> readConfig(const ServerArguments& arguments);
// Like readConfig(), for a command that only has to find a running server. Settings that would prevent a
// start are accepted, and nothing in the environment makes it fail.
Result<config::Parsed> readConfigToFindServer(const ServerArguments& arguments);
// Prints why there is none. The exit status: 2 where none is named or found, otherwise 1.
int noConfig(const Error& error);

} // namespace zk::viv
