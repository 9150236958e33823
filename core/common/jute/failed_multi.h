// Recognises the transaction of a multi that failed. The function may be called on any thread.
#pragma once

#include "jute/txn.h"

#include <algorithm>

namespace zk::jute {

// Returns true if the body is a multi of which nothing is applied, because one part is an error. Apache
// ZooKeeper logs the parts before that error as if they had succeeded (see its PrepRequestProcessor).
inline bool isFailedMulti(const TxnBody& body) {
    const auto* const multi = std::get_if<MultiTxn>(&body);
    return multi != nullptr && std::any_of(multi->txns.begin(), multi->txns.end(), [](const SubTxn& part) {
               return static_cast<OpCode>(part.type) == OpCode::Error;
           });
}

} // namespace zk::jute
