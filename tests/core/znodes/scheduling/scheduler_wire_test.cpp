// Tests what the scheduler sends to a scripted server over a slow link.
#include "scheduling/scheduler.h"
#include "tests/core/protocol/client/script.h"

namespace zk::scheduling {
namespace {

class SchedulerWire : public testing::Test {
  protected:
    void SetUp() override {
        script.open();
        script.use([](client::Client& client) { client.sync("/", {}); });
        script.now += std::chrono::milliseconds(150);
        script.reply(script.requests().at(0).xid);
    }
    void start(const Job& job) {
        script.use([&](client::Client& client) { schedule(client, job); });
    }

    client::Script script;
};

TEST_F(SchedulerWire, TheFirstMultiReadIsSentAlone) {
    start({[](BulkClient& client) {
        client.getValue("/a", 1, [](const auto&) {});
        return true;
    }});
    const auto sent = script.requests();
    ASSERT_EQ(sent.size(), 1U);
    EXPECT_EQ(sent[0].op, jute::OpCode::MultiRead);

    script.refuse(sent[0].xid, jute::ErrorCode::Unimplemented);
    script.reopen();
    EXPECT_GT(script.requests().size(), kMaxBatch.operations);
}

TEST_F(SchedulerWire, NothingIsQueuedAfterALossBetweenAMultiAndItsRead) {
    std::size_t created = 0;
    bool suspended = false;
    Job job{[&](BulkClient& client) {
        client.create("/a", "", jute::openAcl(), jute::CreateMode::Persistent,
                      [&](const auto& result) { created += result ? 1U : 0U; });
        return true;
    }};
    job.interrupted = [](const Error&) {};
    job.suspended = [&](const auto&) { suspended = true; };
    start(job);

    std::string body;
    for (std::size_t index = 0; index < kMaxBatch.operations; ++index)
        body += jute::encode(jute::MultiHeader{1, false, 0}) + jute::encode(jute::PathRecord{"/a"});
    script.reply(script.requests().at(0).xid, 2, body + jute::encode(jute::MultiHeader{-1, true, -1}));
    script.lose();

    EXPECT_EQ(created, kMaxBatch.operations);
    EXPECT_TRUE(suspended);
    EXPECT_EQ(script.session->status().pending, 0U);
}

} // namespace
} // namespace zk::scheduling
