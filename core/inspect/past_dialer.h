// Opens read-only sessions on a PastTree, so that everything that works on a client also works on the past.
#pragma once

#include "ensemble/ensemble.h"
#include "inspect/past_tree.h"

namespace zk::inspect {

// Returns a dialer with a thread of its own. Its sessions are connected at once and ignore ACLs. Writes fail
// with NotReadOnly, and watches never fire. Each connection keeps the tree alive.
std::shared_ptr<ensemble::Dialer> pastDialer(std::shared_ptr<const PastTree> tree);

} // namespace zk::inspect
