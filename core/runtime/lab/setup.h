// The configuration that all servers of a lab share: its settings and the address of its client ports. The
// servers' zoo.cfg files are the only record of them. The functions that take a disk may block.
#pragma once

#include "config/settings.h"
#include "lab/layout.h"

namespace zk::lab {

// Returns the servers after the change. Nothing is written. Fails with BadValue or Contradiction if a setting
// is invalid or would weaken a secured lab, or if the address or the ports are invalid.
Result<std::vector<Server>> withChange(storage::Disk& disk, std::vector<Server> servers,
                                       const ensemble::LabChange& change);

// A server's configuration at one time, with the values that are needed to compare and report it.
struct ServerSetup {
    // `interfaces` lists the addresses of this machine.
    ServerSetup(Server of, const std::vector<std::string>& interfaces);

    Server server;
    config::Settings lines;   // The lines that only a restart applies, which are all but the member list.
    ensemble::LabSetup setup; // The setup of a lab that has only this server.
};

// The configuration in a server's file, and the one with which it is running.
struct SetupState {
    std::shared_ptr<const ServerSetup> saved;
    std::shared_ptr<const ServerSetup> running; // It is null if the server is not running.

    // Returns the keys that a restart would change.
    std::set<std::string> pendingKeys() const;
};

// Describes the configuration of a lab, as LabSetup specifies.
ensemble::LabSetup setupOf(const std::vector<SetupState>& servers);
// Does the same for servers that are not running.
ensemble::LabSetup setupOf(const std::vector<Server>& servers, const std::vector<std::string>& interfaces);
// If the lab uses TLS, makes its certificate cover every host in the connect strings and client settings.
Result<void> certifyHosts(storage::Disk& disk, const std::vector<Server>& servers,
                          const ensemble::LabSetup& setup);

} // namespace zk::lab
