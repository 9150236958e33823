// TxnRoom: memory for the transactions that a server proposes or receives, one behind the other in large
// pieces: so a million of them ask the system for memory a few thousand times, and whoever reads them in
// their order finds the next one at hand.
//
// A piece goes with the last transaction in it. keep() is called on one thread.
#pragma once

#include "zab/ready.h"

#include <algorithm>

namespace zk::zab {

class TxnRoom {
  public:
    TxnBytes keep(std::string_view txn) {
        if (txn.size() > kLargest) return std::make_shared<const std::string>(txn);
        if (!piece_ || txn.size() > kPiece - used_) {
            piece_ = std::shared_ptr<char[]>(new char[kPiece]);
            used_ = 0;
        }
        char* const at = piece_.get() + used_;
        std::copy(txn.begin(), txn.end(), at);
        used_ += txn.size();
        return {piece_, {at, txn.size()}};
    }

    static constexpr std::size_t kPiece = 64 * 1024,
                                 kLargest = kPiece / 8; // a larger one has memory of its own

  private:
    std::shared_ptr<char[]> piece_;
    std::size_t used_ = kPiece;
};

} // namespace zk::zab
