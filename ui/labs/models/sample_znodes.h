// Sample znodes for a lab that is still empty: a small shop with its configuration, its services that are up,
// who holds a lock and who waits for it, and a queue of orders.
#pragma once

#include "client/client.h"

#include <QString>

#include <functional>

class QObject;

namespace viv {

class Session;

// All of them below /shop, which does not exist yet; in one transaction. Services and locks are ephemerals of
// this session.
std::vector<zk::client::Op> sampleZnodes();

// `done` is told why nothing was made, or an empty text; on the GUI thread, while the receiver lives.
void addSampleZnodes(Session& session, QObject* receiver, std::function<void(const QString& problem)> done);

} // namespace viv
