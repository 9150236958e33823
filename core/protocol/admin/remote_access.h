// Decides which AdminServer commands the container image runs for other hosts.
//
// The image opens the AdminServer to the network, because HTTP probes come from outside the container. Its
// commands ignore ACLs, so the whitelist of four-letter words must limit them too. The functions keep no
// state.
#pragma once

#include "admin/commands.h"

namespace zk::admin {

// Returns the command's entry in 4lw.commands.whitelist: its four-letter name, or else its only name.
std::string_view whitelistName(const CommandRow& row);

// Returns the HTTP 403 response if the request comes from an address other than loopback, and its command is
// not in the whitelist. ruok, srvr and the commands that authenticate their caller need no entry.
std::optional<CommandResponse> remoteRefusal(const CommandRequest& request,
                                             const std::vector<std::string>& whitelist);

} // namespace zk::admin
