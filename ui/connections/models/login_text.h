// Text about why a session's authentication failed.
#pragma once

#include "client/client.h"

#include <QString>

namespace viv {

// Returns true if a request failed because the session's authentication did. The banner above the tree
// explains that, so other places need not repeat the cause.
bool isAuthFailure(const zk::Error& error);
// Returns one short sentence that names the problem, or nothing if Status::lastError already does. That has
// the details and the remedy.
QString authProblemTitle(zk::client::AuthProblem problem);
// Returns the label of the button that opens the Connect dialog to correct the problem.
QString authProblemAction(zk::client::AuthProblem problem);
// Returns true if the same settings may work after a change outside the console, such as running kinit.
bool isWorthRetrying(zk::client::AuthProblem problem);

} // namespace viv
