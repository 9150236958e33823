// Tests a session with servers that are too old for some of its requests.
#include "script.h"

namespace zk::client {
namespace {

using jute::ErrorCode;
using jute::OpCode;

class OlderServers : public testing::Test {
  protected:
    using Ops = std::vector<OpCode>;
    using Codes = std::vector<ErrorCode>;

    void SetUp() override { script.open(); }
    auto noted() {
        return
            [this](const auto& told) { codes.push_back(told ? ErrorCode::Ok : toErrorCode(told.error())); };
    }
    void create(Client& client, jute::CreateMode mode = jute::CreateMode::Persistent) {
        client.create("/a", "x", jute::openAcl(), mode, noted());
    }
    // Returns the newly sent requests, which also remain in `sent`.
    Ops ops() {
        sent = script.requests();
        Ops all;
        for (const Request& request : sent)
            all.push_back(request.op);
        return all;
    }
    // Replies to the request at this index with the error, and then reconnects.
    void refuse(std::size_t index, ErrorCode code = ErrorCode::Unimplemented) {
        script.refuse(script.requests().at(index).xid, code);
        script.reopen();
    }

    Script script;
    std::vector<Request> sent;
    Codes codes;
};

TEST_F(OlderServers, ReceiveAnUnsupportedRequestOnlyOnce) {
    script.use([&](Client& client) { client.getEphemerals("/", noted()); });
    refuse(0);
    script.use([&](Client& client) {
        client.getEphemerals("/", noted());
        client.whoAmI(noted()); // This operation is newer still.
        client.checkWatches("/", jute::WatcherType::Any, noted());
    });
    EXPECT_EQ(codes, Codes(3, ErrorCode::Unimplemented));
    EXPECT_EQ(ops(), Ops{OpCode::CheckWatches});
}

// The console refuses a write while its session is not connected.
TEST_F(OlderServers, DoNotMakeTheSessionSeemDisconnected) {
    script.use([&](Client& client) { client.whoAmI(noted()); });
    script.refuse(script.requests().at(0).xid, ErrorCode::Unimplemented);
    EXPECT_EQ(script.session->status().state, SessionState::Connected);

    script.use([&](Client& client) { create(client); });
    script.reopen();
    script.refuse(script.requests().at(0).xid, ErrorCode::Unimplemented);
    EXPECT_EQ(script.session->status().state, SessionState::Connected);

    script.reopen();
    ASSERT_EQ(ops(), Ops{OpCode::Create});
    script.reply(sent[0].xid, 1, jute::encode(jute::PathRecord{"/a"}));
    EXPECT_EQ(codes, (Codes{ErrorCode::Unimplemented, ErrorCode::Ok}));
}

TEST_F(OlderServers, FailTheWaitingWritesIfTheReconnectionFails) {
    script.use([&](Client& client) { create(client); });
    script.refuse(script.requests().at(0).xid, ErrorCode::Unimplemented);
    script.lose();
    EXPECT_EQ(script.session->status().state, SessionState::Connecting);
    EXPECT_EQ(codes, Codes{ErrorCode::ConnectionLoss});

    script.reopen();
    EXPECT_EQ(ops(), Ops{});
}

TEST_F(OlderServers, ReportTheReconnectionIfAPersistentWatchMayMissEvents) {
    script.use([&](Client& client) {
        client.addWatch("/", jute::AddWatchMode::PersistentRecursive, [](const WatchEvent&) {}, noted());
    });
    script.reply(script.requests().at(0).xid, 1, jute::encode(jute::ErrorResponse{}));
    script.use([&](Client& client) { client.whoAmI(noted()); });
    script.refuse(script.requests().at(0).xid, ErrorCode::Unimplemented);
    EXPECT_EQ(script.session->status().state, SessionState::Connecting);
}

TEST_F(OlderServers, AcceptCredentialsWithoutSupportingWhoAmI) {
    script.use([&](Client& client) { client.whoAmI(noted()); });
    refuse(0);
    script.use([&](Client& client) { client.addAuth({"digest", "bob:pw"}, noted()); });
    EXPECT_EQ(ops(), Ops{OpCode::Auth});
    script.reply(jute::kXidAuth);
    EXPECT_EQ(codes, (Codes{ErrorCode::Unimplemented, ErrorCode::Ok}));
}

TEST_F(OlderServers, ReceiveUnansweredReadsAgain) {
    script.use([&](Client& client) {
        client.getData("/", {}, noted());
        client.whoAmI(noted());
        client.whoAmI(noted());
        client.sync("/", noted());
    });
    refuse(1);
    ASSERT_EQ(ops(), (Ops{OpCode::GetData, OpCode::Sync}));
    script.reply(sent[0].xid, 1, dataBody("x"));
    script.reply(sent[1].xid, 1, jute::encode(jute::PathRecord{"/"}));
    EXPECT_EQ(codes,
              (Codes{ErrorCode::Ok, ErrorCode::Unimplemented, ErrorCode::Unimplemented, ErrorCode::Ok}));
}

TEST_F(OlderServers, DoNotReceiveAnUnansweredWriteAgain) {
    script.use([&](Client& client) {
        client.getData("/", {}, noted()); // If it were resent, this read could see the later write.
        create(client, jute::CreateMode::Container);
        client.remove("/a", -1, noted());
        client.sync("/", noted());
    });
    refuse(1);
    EXPECT_EQ(codes, (Codes{ErrorCode::ConnectionLoss, ErrorCode::Unimplemented, ErrorCode::ConnectionLoss}));
    EXPECT_EQ(ops(), Ops{OpCode::Sync});
}

TEST_F(OlderServers, DoNotLoseAWriteThatFollowsAnUnsupportedRead) {
    script.use([&](Client& client) {
        client.whoAmI(noted());
        client.remove("/a", -1, noted());
    });
    refuse(0);

    ASSERT_EQ(ops(), Ops{OpCode::Delete});
    script.reply(sent[0].xid, 1);
    EXPECT_EQ(codes, (Codes{ErrorCode::Unimplemented, ErrorCode::Ok}));
}

TEST_F(OlderServers, DoNotLoseAWriteThatPrecedesAnUnsupportedRead) {
    script.use([&](Client& client) {
        client.remove("/a", -1, noted());
        client.getEphemerals("/", noted());
    });
    ASSERT_EQ(ops(), Ops{OpCode::Delete});
    script.reply(sent[0].xid, 1);

    refuse(0);
    EXPECT_EQ(codes, (Codes{ErrorCode::Ok, ErrorCode::Unimplemented}));
}

TEST_F(OlderServers, AreNotSuspectedOnceTheServerHasRepliedToThatRead) {
    script.use([&](Client& client) { client.getAllChildrenNumber("/a", noted()); });
    script.refuse(script.requests().at(0).xid, ErrorCode::NoNode);

    script.use([&](Client& client) {
        client.getAllChildrenNumber("/a", noted());
        client.remove("/a", -1, noted());
        client.getAllChildrenNumber("/a", noted());
    });
    EXPECT_EQ(ops(), (Ops{OpCode::GetAllChildrenNumber, OpCode::Delete, OpCode::GetAllChildrenNumber}));
}

TEST_F(OlderServers, ReceivePendingCreatesInTheOlderForm) {
    script.use([&](Client& client) {
        create(client);
        create(client);
        create(client, jute::CreateMode::Container);
    });
    refuse(0);
    ASSERT_EQ(ops(), Ops(2, OpCode::Create));
    for (const Request& request : sent)
        script.reply(request.xid, 1, jute::encode(jute::PathRecord{"/a"}));
    EXPECT_EQ(codes, (Codes{ErrorCode::Ok, ErrorCode::Ok, ErrorCode::Unimplemented}));
    script.use([&](Client& client) { create(client); });
    EXPECT_EQ(ops(), Ops{OpCode::Create});
}

// The console uses the czxid to identify the znode when it undoes the creation.
TEST_F(OlderServers, ReportTheCzxidInTheReplyHeader) {
    jute::Stat stat;
    script.use([&](Client& client) {
        client.create("/a", "x", jute::openAcl(), jute::CreateMode::Ephemeral,
                      [&](const Result<Created>& made) { stat = made->stat; });
    });
    refuse(0);
    script.reply(script.requests().at(0).xid, 42, jute::encode(jute::PathRecord{"/a"}));
    EXPECT_EQ(stat.czxid, Zxid(42));
    EXPECT_EQ(stat.ephemeralOwner, script.session->status().session);
}

TEST_F(OlderServers, AreNotAssumedIfOnlyTtlIsDisabled) {
    script.use([&](Client& client) {
        client.createTtl("/a", "x", jute::openAcl(), jute::CreateMode::Ttl, 1s, noted());
    });
    script.refuse(script.requests().at(0).xid, ErrorCode::Unimplemented);
    script.use([&](Client& client) { create(client); });
    EXPECT_EQ(codes, Codes{ErrorCode::Unimplemented});
    EXPECT_EQ(ops(), Ops{OpCode::Create2});
    EXPECT_EQ(script.hangUps, 0);
}

} // namespace
} // namespace zk::client
