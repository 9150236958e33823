// The commands that send four-letter words and AdminServer commands to the members of an ensemble. They use a
// health::Monitor instead of the session, so they also work without a quorum. The functions may be called on
// any thread.
#pragma once

#include "health/monitor.h"
#include "shell/run.h"

#include <variant>

namespace zk::shell {

// A command for all members, or for the member with this address or this ID.
struct ServerRequest {
    health::Command command;
    std::optional<client::Address> address = {};
    std::optional<Sid> id = {};
    bool json = false;
    // If set, it adapts the problem of each reply to the program's options, on the monitor's thread.
    std::function<Sentence(const Sentence& problem)> reword = {};
};

// Returns the request that a server command describes. Returns an error outcome instead if the arguments are
// invalid, or if the connection is read-only and the command may change the server.
std::variant<Outcome, ServerRequest> serverRequest(const Command& command, bool json, bool readOnly);

// Sends the request. `finish` is called once on the monitor's thread, unless the monitor is destroyed first.
// To find a member by its ID, the function first sends `srvr` to all members. If `stopped` returns true by
// then, the request itself is not sent.
void askServers(health::Monitor& monitor, ServerRequest request, scheduling::Stopped stopped, Finish finish);

// Formats the replies: as a table with one column per member if they are lists of values, and otherwise one
// after the other. The reply of a single member is printed unchanged. The status is kStatusFailed if any
// member did not respond or refused the command.
Outcome repliesOutcome(const ServerRequest& request, std::vector<health::Reply> replies);
// Returns "server 2 (zk2:2181)", or only the address if the ID is unknown.
std::string memberLabel(const health::MemberInfo& member);

} // namespace zk::shell
