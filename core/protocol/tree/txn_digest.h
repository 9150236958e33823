// Compares the digest that a transaction has recorded with that of a tree.
#pragma once

#include "jute/txn.h"

#include <cstdint>
#include <optional>

namespace zk::tree {

// Returns whether the transaction's digest equals `treeDigest`, the digest of a tree that ends with this
// transaction. Returns nothing if the transaction has no digest, or one of an unknown version.
inline std::optional<bool> matchesDigest(const jute::Txn& txn, std::uint64_t treeDigest) {
    if (!txn.digest || txn.digest->version != jute::TxnDigest().version) return std::nullopt;
    return static_cast<std::uint64_t>(txn.digest->digest) == treeDigest;
}

} // namespace zk::tree
