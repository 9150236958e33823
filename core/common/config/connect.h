// Where the clients of the ensemble connect to that a zoo.cfg describes.
#pragma once

#include "base/result.h"

#include <string>
#include <string_view>

namespace zk::config {

// Describes how a client reaches the servers of a zoo.cfg.
struct ClientHosts {
    std::string connectString;
    bool needsTls = false; // True if the connect string uses secureClientPort.
    Sentence warning;      // Names a server that was omitted, because the file does not contain its address.
};

// "host:port,host:port", of the lines of servers and client ports alone: it need not be this machine's file,
// so nothing else in it is looked at. A server that listens on every address is named by its quorum address;
// a file without servers stands for one on 127.0.0.1. Errors: Unreadable and BadValue with file and line;
// Missing where no client port is named, or nothing at all, as in a file that is no zoo.cfg, and where the
// servers stand in a dynamicConfigFile, which can be given in its place.
Result<ClientHosts> connectStringOf(std::string_view text, const std::string& file);

} // namespace zk::config
