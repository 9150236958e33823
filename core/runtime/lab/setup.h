// The configuration that all servers of a lab share: its settings and the address of its client ports. The
// servers' zoo.cfg files are the only record of them. The functions that take a disk may block.
#pragma once

#include "lab/layout.h"

namespace zk::lab {

// Returns the servers after the change. Nothing is written. Fails with BadValue or Contradiction if a setting
// is invalid or would weaken a secured lab, or if the address or the ports are invalid.
Result<std::vector<Server>> withChange(storage::Disk& disk, std::vector<Server> servers,
                                       const ensemble::LabChange& change);

// Describes the configuration of the first server. `interfaces` lists the addresses of this machine.
ensemble::LabSetup setupOf(const std::vector<Server>& servers, const std::vector<std::string>& interfaces);
// If the lab uses TLS, makes its certificate cover every host in the connect strings and client settings.
Result<void> certifyHosts(storage::Disk& disk, const std::vector<Server>& servers,
                          const ensemble::LabSetup& setup);

} // namespace zk::lab
