// The names and contents of the files in which a server records a reconfiguration, as Apache's
// QuorumPeerConfig writes them. The functions perform no I/O and may be called on any thread.
#pragma once

#include "config/config.h"

namespace zk::config {

// Returns the name of the file for committed members, such as "zoo.cfg.dynamic.100000002".
std::string dynamicFileName(const std::string& staticFile, std::uint64_t version);
// Returns the name of the file for a change that is not committed yet: "zoo.cfg.dynamic.next".
std::string pendingFileName(const std::string& staticFile);

// Returns the sorted lines of a dynamic file. Only the file of a pending change contains the version.
std::string dynamicFileText(const Members& members, bool withVersion);

// Returns the text of a zoo.cfg after replacing its members with a reference to `dynamicFile`, which contains
// `members`. Comments and the order of the other lines are kept. `self` must be one of the members. If its
// line has a client port, clientPort and clientPortAddress are removed. If neither the line nor the text has
// one, `client` is added. Fails if the text cannot be parsed.
Result<std::string> withDynamicFile(std::string_view staticText, const std::string& dynamicFile,
                                    const Members& members, Sid self, const std::optional<Endpoint>& client);

} // namespace zk::config
