// Opens read-only sessions on a PastTree, so that any code that uses a client can also read a past tree.
#pragma once

#include "ensemble/ensemble.h"
#include "inspect/past_tree.h"

namespace zk::inspect {

// Returns a dialer with a thread of its own. Its sessions are connected at once and ignore ACLs. Writes fail
// with NotReadOnly, and watches never fire. Replies have no size limit, and Client::request() is not
// supported. Each connection keeps the tree and the thread alive, so it may outlive the dialer.
std::shared_ptr<ensemble::Dialer> pastDialer(std::shared_ptr<const PastTree> tree);

} // namespace zk::inspect
