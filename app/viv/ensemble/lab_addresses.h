// The addresses at which a command may contact a lab. A port does not identify a server, because another
// process may listen on the port of one that is stopped.
#pragma once

#include "ensemble/restrictable_dialer.h"

#include <memory>
#include <string>

namespace zk::viv {

// Returns a filter that accepts the client ports of the servers that are running when it is called. If the
// process that runs the lab exits, the filter attaches to the next one that runs the lab in `directory`. It
// may be called on any thread.
ensemble::AddressFilter runningServersFilter(std::shared_ptr<ensemble::Ensemble> lab, std::string directory);

// Returns the lab's connect string for a program that cannot use a filter. It omits a stopped server only if
// another process holds its port, because the program may start that server again.
std::string ownConnectString(const ensemble::EnsembleView& lab);

} // namespace zk::viv
