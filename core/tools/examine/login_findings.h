// The findings about a SASL login: what failed, and what to do. The functions perform no I/O themselves.
#pragma once

#include "ensemble/examiner.h"

namespace zk::examine {

// The SASL mechanism that a server uses.
// Since 3.9.6, Apache ZooKeeper in FIPS mode refuses DIGEST-MD5 in the same way as a server with Kerberos.
enum class ServerMechanism { Unknown, None, Digest, Kerberos };

// Sends the empty token that starts DIGEST-MD5, and derives the mechanism from the reply. A server that uses
// Kerberos rejects it and closes the connection. `done` is called once, from a callback of the client.
void askForMechanism(client::Client& client, std::function<void(ServerMechanism)> done);
// Returns true if loginFailureFinding() can be more specific about this status when it knows the mechanism.
bool dependsOnMechanism(const client::Status& status);

// Returns the finding for a successful login.
ensemble::Finding loginFinding(const SaslOptions& options);
// Returns the finding for a session whose state is AuthFailed, or whose login has stalled.
ensemble::Finding loginFailureFinding(const client::Status& status, const client::Options& options,
                                      ServerMechanism mechanism);

} // namespace zk::examine
