// How the shell prints: as zkCli does, and as JSON.
#pragma once

#include "client/client.h"
#include "formats/znode_text.h"

#include <boost/json/object.hpp>

namespace zk::shell {

using formats::addDataJson;
using formats::parseAcl;
using formats::permsText;

// cZxid = 0x2 ... numChildren = 0, a line each.
std::string statText(const jute::Stat& stat);
// "'world,'anyone\n: cdrwa\n" for each entry.
std::string aclText(const std::vector<jute::Acl>& acl);
// "[a, b]", sorted.
std::string childrenText(std::vector<std::string> names);
// "Sat Nov 21 03:37:59 UTC 2026", in the zone of this machine.
std::string timeText(std::int64_t ms);
// What zkCli says of an error: "Node does not exist: /a".
std::string errorText(const Error& error, const std::string& path);
// "\nWATCHER::\n\nWatchedEvent state:SyncConnected type:NodeDataChanged path:/a\n"
std::string eventText(const client::WatchEvent& event);
// "SyncConnected": a session's state as zkCli names it.
std::string_view zkCliName(client::SessionState state);
// The same of the connection: "state:Disconnected type:None path:null"; or {"event": "None", "state": ...}.
std::string linkText(std::string_view state, bool json);

boost::json::object statJson(const jute::Stat& stat);
boost::json::array aclJson(const std::vector<jute::Acl>& acl);
boost::json::object errorJson(const Error& error, const std::string& path);

} // namespace zk::shell
