// Which servers run on this machine: each that keeps its data on the disk leaves a small file in the folder
// of its user while it runs. The lock of its data directory says whether it still does, so what a crash
// leaves behind is no server, and goes when somebody looks.
//
// A server is known to its own user only, and one that cannot write its file to nobody.
#pragma once

#include "config/config.h"

namespace zk::host {

struct RunningServer {
    long process = 0;
    std::optional<Sid> sid; // none: it stands alone
    config::Endpoint client;
    std::optional<config::Endpoint> secureClient; // likewise, by TLS
    std::string dataDir, configFile;              // whole paths; configFile empty: made by a program
};

// By data directory.
std::vector<RunningServer> runningServers();

// Keeps the file there while it lives.
class RunningSign {
  public:
    // Ports as bound; 0: there is none.
    RunningSign(const config::ServerConfig& config, std::uint16_t clientPort, std::uint16_t secureClientPort);
    ~RunningSign();
    RunningSign(const RunningSign&) = delete;
    RunningSign& operator=(const RunningSign&) = delete;

  private:
    std::string file_;
};

} // namespace zk::host
