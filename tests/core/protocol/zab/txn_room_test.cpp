#include "zab/txn_room.h"

#include <gtest/gtest.h>

#include <vector>

namespace zk::zab {
namespace {

std::string txn(std::size_t number) {
    const std::size_t size = number % 100 == 99 ? TxnRoom::kLargest + number % 3 : number % 300;
    return std::string(size, static_cast<char>('a' + number % 26));
}

TEST(TxnRoom, WhatItKeepsOutlivesItAndWhatCameBefore) {
    constexpr std::size_t count = 3000;
    std::vector<TxnBytes> kept;
    {
        TxnRoom room;
        for (std::size_t number = 0; number < count; ++number)
            kept.push_back(room.keep(txn(number)));
    }
    kept.erase(kept.begin(), kept.begin() + count / 2);
    for (std::size_t index = 0; index < kept.size(); ++index)
        EXPECT_EQ(*kept[index], txn(count / 2 + index));
}

TEST(TxnRoom, TheFirstTransactionMayBeEmpty) {
    TxnRoom room;
    const TxnBytes empty = room.keep(""), next = room.keep("a");
    EXPECT_EQ(*empty, "");
    EXPECT_EQ(static_cast<const void*>(empty->data()), next->data()) << "both point into the first piece";
}

} // namespace
} // namespace zk::zab
