// The member list in a lab's zoo.cfg files, and its version. The lab is the only writer of those files: its
// servers reconfigure in memory and in their logs, and the lab then records the result.
//
// A server uses the list with the highest version that it finds in its zoo.cfg, its data or a vote. So:
// - A lab that has never changed has no version in its files, and runs with kFirstVersion.
// - A server that is not a member has the members and itself in its file, with the lowest version.
// - A change to a stopped lab needs a version above everything in the data: see overrideStoredMembers().
//
// The functions may be called on any thread. Those that take a disk may block.
#pragma once

#include "lab/layout.h"

namespace zk::lab {

// Apache ZooKeeper gives this version to the initial members in the first election.
inline constexpr std::uint64_t kFirstVersion = std::uint64_t{1} << 32;

// Returns the newest list in the servers' files. It has no servers if the lab is standalone.
config::Members membersOf(const std::vector<Server>& servers);
// Gives each server this list, and the client port that its line has, if any.
void assignMembers(std::vector<Server>& servers, config::Members members);
// Copies each server's client port into its line of the list, if that line has one.
void updateClientPorts(std::vector<Server>& servers);
// Returns the members that have no directory in the lab, because a client added them.
std::vector<config::Server> externalMembers(const std::vector<Server>& servers);

// Raises the list's version above that of any list in the servers' data. The servers must be stopped. Data
// that cannot be read is ignored, because its server cannot start either.
void overrideStoredMembers(storage::Disk& disk, std::vector<Server>& servers);

// Prepares the configuration of a server that is about to start, so that the lab can reconfigure it as the
// superuser ownerIdentity(password). Nothing of this is written to a file. If ACL checks are turned off, any
// client could reconfigure, so reconfigEnabled then stays as it is in zoo.cfg.
void allowReconfiguration(config::ServerConfig& config, const std::string& password);
client::Identity ownerIdentity(const std::string& password);

} // namespace zk::lab
