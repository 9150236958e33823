// Short descriptions of a connection, for lists. The functions may be called on any thread.
#pragma once

#include "ui/connections/models/connections.h"

namespace viv {

// Returns "group / name", or only the name if the connection has no group.
QString qualifiedName(const Connection& connection);
// Returns the first server, the number of others and the chroot, as in "zk1:2181 and 2 more, /orders".
QString addressSummary(const Connection& connection);
// Returns the SSH host with its user and port if they are set, as in "jo@bastion:2201".
QString sshRouteText(const Connection::Tunnel& tunnel);
// Returns how the connection is secured, as in "SSH: bastion, TLS, Kerberos", or an empty string.
QString accessSummary(const Connection& connection);

// Returns the saved connections that the user means by "NAME" or "GROUP/NAME". The case is ignored unless a
// connection matches exactly. GUI thread only.
std::vector<Connection> connectionsNamed(const Connections& saved, const QString& name);

} // namespace viv
