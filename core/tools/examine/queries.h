// Blocking checks that commands use to report a server's status, or to explain why it opens no session. Each
// function runs on the caller's thread and waits at most `timeout` for each network operation.
#pragma once

#include "client/client.h"
#include "config/config.h"
#include "examine/probe.h"

#include <map>

namespace zk::examine {

// Sends a four-letter word to the server. If `tls` is null, the connection is plaintext. If the TLS files
// cannot be loaded, the outcome's `fault` holds the error.
Probe::Outcome queryServer(const client::Address& server, const TlsOptions* tls, Duration timeout,
                           std::string_view word = "srvr");

// Explains why a client cannot open a session on the server that gave this response, for example because it
// is an HTTP server. Returns an empty message if the response does not show a reason.
Sentence whyNoSession(const Probe::Outcome& outcome);

// Returns true if `host` is an IP address or a name that this machine can resolve.
bool isKnownHost(const std::string& host, Duration timeout);

// Returns a warning if the server's own host name resolves only to loopback addresses, as Debian's /etc/hosts
// makes it, although other members are on other machines. Otherwise the message is empty.
Sentence loopbackNameWarning(const config::ServerConfig& config, Duration timeout);

// Returns the other voters whose election ports do not accept a connection, each with the reason.
std::map<Sid, Sentence> unreachableVoters(const config::ServerConfig& config, Duration timeout);

} // namespace zk::examine
