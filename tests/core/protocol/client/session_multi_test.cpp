// Tests the read that supplies the creation time of the znodes in a multi.
#include "script.h"

namespace zk::client {
namespace {

class MultiStats : public testing::Test {
  protected:
    static constexpr std::int64_t kZxid = 42, kTime = 1234;

    void SetUp() override {
        script.open();
        script.use([&](Client& client) {
            client.multi({CreateOp{"/a", "abc", jute::openAcl()}},
                         [&](const Result<std::vector<OpOutcome>>& result) { results.push_back(result); });
        });
        sent = script.requests();
        ASSERT_EQ(sent.size(), 2U) << "the read must not wait for the reply";
    }
    void confirm() {
        script.reply(sent[0].xid, kZxid,
                     jute::encode(jute::MultiHeader{1, false, 0}) + jute::encode(jute::PathRecord{"/app/a"}) +
                         jute::encode(jute::MultiHeader{-1, true, -1}));
    }
    // Responds with a znode that another client has already changed.
    void respondToRead(std::int64_t czxid) {
        jute::Stat stat;
        stat.czxid = Zxid(czxid);
        stat.mzxid = stat.pzxid = Zxid(99);
        stat.ctime = kTime;
        stat.mtime = kTime + 1;
        stat.version = stat.aversion = stat.cversion = stat.numChildren = stat.dataLength = 7;
        script.reply(sent[1].xid, 99, jute::encode(jute::StatResponse{stat}));
    }
    void expectCreatedAt(std::int64_t time) {
        jute::Stat expected;
        expected.czxid = expected.mzxid = expected.pzxid = Zxid(kZxid);
        expected.ctime = expected.mtime = time;
        expected.dataLength = 3;
        ASSERT_EQ(results.size(), 1U);
        EXPECT_EQ(results[0].value().at(0).stat, expected);
    }

    Script script{testOptions("a:1/app")};
    std::vector<Request> sent;
    std::vector<Result<std::vector<OpOutcome>>> results;
};

TEST_F(MultiStats, DescribeThePlainCreateAndNotALaterWrite) {
    EXPECT_EQ(jute::decodeMulti(sent[0].body).value().at(0).type, jute::OpCode::Create);
    EXPECT_EQ(jute::decode<jute::ReadRequest>(sent[1].body).value().path, "/app/a");
    confirm();
    respondToRead(kZxid);
    expectCreatedAt(kTime);
}

TEST_F(MultiStats, IgnoreARecreatedZnode) {
    confirm();
    respondToRead(kZxid + 2);
    expectCreatedAt(0);
}

TEST_F(MultiStats, ARefusedReadDoesNotFailTheWrite) {
    confirm();
    script.refuse(sent[1].xid, jute::ErrorCode::NoAuth);
    expectCreatedAt(0);
}

TEST_F(MultiStats, ALostReadDoesNotFailTheWrite) {
    confirm();
    script.lose();
    expectCreatedAt(0);
}

TEST_F(MultiStats, ALostWriteFailsOnce) {
    script.lose();
    ASSERT_EQ(results.size(), 1U);
    EXPECT_TRUE(is(results[0].error(), jute::ErrorCode::ConnectionLoss));
}

TEST_F(MultiStats, ACancelledWriteFailsOnce) {
    script.use([](Client& client) { EXPECT_TRUE(client.cancel(client.lastRequest())); });
    confirm();
    respondToRead(kZxid);
    ASSERT_EQ(results.size(), 1U);
    EXPECT_EQ(results[0].error().code, boost::system::errc::operation_canceled);
}

} // namespace
} // namespace zk::client
