// Text about a session's SASL login, and about why its authentication failed.
#pragma once

#include "client/client.h"

#include <QString>

namespace viv {

// Returns the user or principal with which the session logs in. It is empty without SASL, and for the default
// Kerberos principal. A server may map a principal to a shorter name, which whoAmI() returns.
QString saslNameOf(const zk::client::Options& options);

// Returns true if a request failed because the session's authentication did. The banner above the tree
// explains that, so other places need not repeat the cause.
bool isAuthFailure(const zk::Error& error);
// Returns one short sentence that names the problem. Status::lastError has the details and the remedy.
QString authProblemTitle(zk::client::AuthProblem problem);
// Returns the label of the button that opens the Connect dialog to correct the problem.
QString authProblemAction(zk::client::AuthProblem problem);
// Returns true if the same settings may work after a change outside the console, such as running kinit.
bool isWorthRetrying(zk::client::AuthProblem problem);

} // namespace viv
