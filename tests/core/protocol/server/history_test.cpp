// A server's transactions between its log and its tree.
#include "parts.h"

namespace zk::server::testing {

using HistoryTest = Parts;

TEST_F(HistoryTest, WhatIsProposedWaitsUntilItIsApplied) {
    const Zxid zxid = propose("/a", {3, 4});
    EXPECT_EQ(history->tree().find("/a"), nullptr);
    ASSERT_EQ(history->waiting().size(), 1U);
    const TxnHistory::Waiting first = history->takeFirst();
    EXPECT_EQ(first.origin.connection, 3U);
    EXPECT_EQ(history->apply(first, false).txn.header.zxid, zxid);
    EXPECT_NE(history->tree().find("/a"), nullptr);
    EXPECT_EQ(history->lastProcessed(), zxid);
    EXPECT_TRUE(history->waiting().empty());
}

TEST_F(HistoryTest, OnlyWhatIsLoggedOutlivesTheRole) {
    const Zxid logged = propose("/logged");
    propose("/lost");
    history->log(logged, history->waiting().front().bytes, true);
    history->settle();
    EXPECT_NE(history->tree().find("/logged"), nullptr);
    EXPECT_EQ(history->tree().find("/lost"), nullptr);
    EXPECT_EQ(history->lastProposed(), logged);
    EXPECT_TRUE(history->waiting().empty());
}

// An observer can become a voter and then the leader. It cannot read unlogged transactions from its log.
TEST_F(HistoryTest, TheLogBeginsBehindWhatIsNotOnTheDisk) {
    const Zxid logged = propose("/logged");
    history->log(logged, history->waiting().front().bytes, true);
    EXPECT_LT(history->logBegins(), logged);
    const Zxid notLogged = propose("/not-logged");
    history->log(notLogged, history->waiting().back().bytes, false);
    EXPECT_EQ(history->logBegins(), notLogged);
}

TEST_F(HistoryTest, ATransactionThatCannotBeReadIsNotKept) {
    EXPECT_FALSE(history->keep({history->lastLogged().next(), std::make_shared<const std::string>("x")}));
    EXPECT_TRUE(history->waiting().empty());
}

} // namespace zk::server::testing
