// Tests Clients with a fake role that only records its calls.
#include "parts.h"

#include "server/clients.h"

namespace zk::server::testing {

class RecordedRequests : public Requests {
  public:
    void openSession(SessionId, std::int32_t, std::uint64_t connection) override {
        clients->opened(connection, true);
    }
    void reopenSession(SessionId, std::int32_t, std::uint64_t connection) override {
        clients->opened(connection, false);
    }
    ErrorCode touch(SessionId, std::int32_t) override { return standing; }
    void write(const WriteRequest& request, const Origin& origin) override {
        writes.emplace_back(request.op, origin);
    }
    void sync(const WriteRequest& request, const Origin& origin) override { write(request, origin); }
    void closeReadOnlySession(SessionId) override {}
    std::size_t writeBytes() const override { return 0; }
    bool hasUnappliedWrites(SessionId) const override { return false; }

    Clients* clients = nullptr;
    ErrorCode standing = ErrorCode::Ok;
    std::vector<std::pair<OpCode, Origin>> writes;
};

class ClientsTest : public Parts {
  protected:
    ClientsTest() {
        role.clients = &clients;
        clients.start();
        clients.serve(Service::Everybody);
        link.id = 1;
        link.address = "127.0.0.1";
        clients.accepted(link);
    }
    ~ClientsTest() override { clients.closed(link); }

    void frame(std::string_view payload) {
        std::string bytes;
        jute::Writer(bytes).bytes(payload);
        EXPECT_EQ(clients.received(link, bytes), bytes.size());
    }
    void connect(bool readsOnly = false) {
        frame(jute::encode(jute::ConnectRequest{0, {}, 10000, 0, std::string(16, '\0'), readsOnly}));
        link.out.clear();
    }
    void send(std::int32_t xid, OpCode op, const auto& record) {
        frame(jute::encode(jute::RequestHeader{xid, static_cast<std::int32_t>(op)}) + jute::encode(record));
    }
    // Returns the xids and error codes of the responses since the last call.
    std::vector<std::pair<std::int32_t, ErrorCode>> answers() {
        std::vector<std::pair<std::int32_t, ErrorCode>> all;
        jute::Reader in(link.out);
        while (in.left() > 0) {
            jute::Reader frame(in.raw(static_cast<std::size_t>(in.i32())));
            const std::int32_t xid = frame.i32();
            frame.i64();
            all.emplace_back(xid, static_cast<ErrorCode>(frame.i32()));
        }
        link.out.clear();
        return all;
    }

    using Answers = std::vector<std::pair<std::int32_t, ErrorCode>>;
    RecordedRequests role;
    ClientLink link;
    Clients clients{*common, *history, role, [](std::string_view) { return std::string("word"); }};
};

const jute::CreateRequest kCreate{"/a", "", jute::openAcl(), 0};

TEST_F(ClientsTest, ARequestIsAnsweredBehindThoseBeforeIt) {
    connect();
    send(1, OpCode::Create, kCreate);
    send(2, OpCode::GetData, jute::ReadRequest{"/a", false});
    EXPECT_TRUE(answers().empty());
    ASSERT_EQ(role.writes.size(), 1U);
    propose("/a", role.writes.front().second);
    const auto& [txn, result] = history->apply(history->takeFirst(), clients.hasWatches());
    clients.committed(role.writes.front().second, txn.header, result);
    EXPECT_EQ(answers(), (Answers{{1, ErrorCode::Ok}, {2, ErrorCode::Ok}})) << "the read sees the write";
}

TEST_F(ClientsTest, WhoMayOnlyReadIsRefusedAWriteAtOnce) {
    clients.serve(Service::Readers);
    connect(true);
    send(1, OpCode::Create, kCreate);
    send(2, OpCode::Exists, jute::ReadRequest{"/", false});
    EXPECT_EQ(answers(), (Answers{{1, ErrorCode::NotReadOnly}, {2, ErrorCode::Ok}}));
    EXPECT_TRUE(role.writes.empty());
}

TEST_F(ClientsTest, ASessionThatHasMovedEndsItsConnection) {
    connect();
    role.standing = ErrorCode::SessionMoved;
    send(1, OpCode::Exists, jute::ReadRequest{"/", false});
    EXPECT_TRUE(answers().empty());
    EXPECT_TRUE(link.closing);
}

// A client that connects during an election.
class EarlyClient : public ClientsTest {
  protected:
    EarlyClient() {
        clients.dropAll();
        EXPECT_TRUE(link.closing);
        early.id = 2;
        clients.accepted(early);
        jute::Writer(bytes).bytes(
            jute::encode(jute::ConnectRequest{0, {}, 10000, 0, std::string(16, '\0'), false}));
        EXPECT_EQ(clients.received(early, bytes), 0U) << "it waits, unread";
        EXPECT_TRUE(early.paused);
        EXPECT_EQ(clients.wakeAt(), common->now + kAwaitsLeader);
    }
    ~EarlyClient() override { clients.closed(early); }

    ClientLink early;
    std::string bytes;
};

TEST_F(EarlyClient, IsLetInOnceThereIsALeader) {
    clients.serve(Service::Everybody);
    ASSERT_FALSE(early.paused);
    EXPECT_EQ(common->ready.resumed, std::vector<ClientLink*>{&early});
    EXPECT_EQ(clients.received(early, bytes), bytes.size());
    EXPECT_FALSE(early.closing);
    EXPECT_FALSE(early.out.empty());
}

TEST_F(EarlyClient, WaitsOnWhereALeaderIsLookedForAgain) {
    const Instant turnedAway = clients.wakeAt();
    common->setTime(common->now + kAwaitsLeader / 2, common->wall);
    clients.awaitLeader();
    EXPECT_FALSE(early.closing);
    EXPECT_EQ(clients.wakeAt(), turnedAway);
}

TEST_F(EarlyClient, IsTurnedAwayWhereNoneIsFoundInTime) {
    common->setTime(common->now + kAwaitsLeader, common->wall);
    clients.tick();
    ASSERT_FALSE(early.paused);
    clients.received(early, bytes);
    EXPECT_TRUE(early.closing);
    EXPECT_TRUE(early.out.empty());
}

} // namespace zk::server::testing
