// Tests what viv shell reports if the connection is lost during a single write.
#include "viv/shell/shell_session.h"

#include "tests/core/znodes/acts/fake_client.h"

#include <gtest/gtest.h>

namespace zk::viv {
namespace {

// Loses every create, set and delete request or its response. It also acts as the dialer of its one session.
class LossyServer : public acts::FakeClient, public ensemble::Dialer {
  public:
    static constexpr SessionId kSession = 7;
    SessionId owner = kSession; // The owner of new ephemeral znodes.
    bool applies = true;
    client::SessionState afterLoss = client::SessionState::Connected;

    shell::Outcome run(const std::vector<std::string>& words) {
        ShellSession session(*this, {}, false, {}, std::chrono::milliseconds(20));
        return session.run(shell::parseCommand(words).value());
    }
    std::shared_ptr<Connection> dial(client::Options,
                                     std::function<void(const client::Status&)> report) override {
        struct Direct : Connection {
            explicit Direct(client::Client& target) : client(target) {}
            void use(std::function<void(client::Client&)> work) override { work(client); }
            client::Client& client;
        };
        report_ = std::move(report);
        status_.session = kSession;
        status_.state = client::SessionState::Connected;
        report_(status_);
        return std::make_shared<Direct>(*this);
    }

    client::Status status() const override { return status_; }
    void exists(std::string path, client::Watcher watcher,
                client::Callback<std::optional<jute::Stat>> done) override {
        status_.lastZxid = Zxid(1); // FakeClient creates znodes with the zxid 2.
        FakeClient::exists(std::move(path), std::move(watcher), std::move(done));
    }
    void create(std::string path, Buffer data, std::vector<jute::Acl> acl, jute::CreateMode mode,
                client::Callback<client::Created> done) override {
        if (applies) FakeClient::create(path, std::move(data), std::move(acl), mode, [](auto) {});
        if (jute::isEphemeral(mode)) znodes[path].stat.ephemeralOwner = owner;
        done(loseConnection());
    }
    void setData(std::string path, Buffer data, std::int32_t version,
                 client::Callback<jute::Stat> done) override {
        FakeClient::setData(path, std::move(data), version, [](auto) {});
        znodes[path].stat.mzxid = Zxid(2);
        done(loseConnection());
    }
    void remove(std::string path, std::int32_t version, client::Callback<void> done) override {
        FakeClient::remove(std::move(path), version, [](auto) {});
        znodes["/"].stat.pzxid = Zxid(2);
        done(loseConnection());
    }
    void sync(std::string path, client::Callback<void> done) override {
        if (status_.state == client::SessionState::Connected)
            FakeClient::sync(std::move(path), std::move(done));
    }

  private:
    Error loseConnection() {
        status_.state = afterLoss;
        report_(status_);
        return error(jute::ErrorCode::ConnectionLoss);
    }

    client::Status status_;
    std::function<void(const client::Status&)> report_;
};

TEST(LostWrites, AMatchingStateIsNotEnoughIfClientsCompete) {
    const std::vector<std::string> commands[] = {
        {"create", "/lock"}, {"delete", "/a"}, {"set", "-v", "0", "/a", "42"}};
    for (const auto& words : commands) {
        LossyServer server;
        server.znodes["/a"].data = "41";
        const shell::Outcome outcome = server.run(words);
        EXPECT_EQ(outcome.status, kStatusFailed) << words[0];
        EXPECT_TRUE(outcome.err.starts_with("KeeperErrorCode = ConnectionLoss for /")) << outcome.err;
        EXPECT_NE(outcome.err.find("another client may have"), std::string::npos) << outcome.err;
    }
}

TEST(LostWrites, AMatchingStateIsEnoughForAnUnconditionalSet) {
    LossyServer server;
    server.znodes["/a"].data = "41";
    EXPECT_EQ(server.run({"set", "/a", "42"}).status, kStatusOk);
}

TEST(LostWrites, TheOwnerOfAnEphemeralZnodeIsProof) {
    LossyServer rival;
    rival.owner = LossyServer::kSession + 1;
    EXPECT_EQ(rival.run({"create", "-e", "/a", "x"}).status, kStatusFailed);

    LossyServer server;
    const shell::Outcome outcome = server.run({"create", "-e", "/a", "x"});
    EXPECT_EQ(outcome.status, kStatusOk);
    EXPECT_EQ(outcome.out, "Created /a\n");
    EXPECT_EQ(server.log.size(), 1U) << "the write is not repeated";
}

TEST(LostWrites, AnOlderZnodeIsNotMistakenForTheFirstWriteOfASession) {
    LossyServer server;
    server.znodes["/a"].data = "x";
    server.znodes["/a"].stat.czxid = Zxid(1);
    server.applies = false;
    const shell::Outcome outcome = server.run({"create", "/a", "x"});
    EXPECT_EQ(outcome.status, kStatusFailed);
    EXPECT_TRUE(outcome.err.starts_with("KeeperErrorCode = ConnectionLoss for /a: ")) << outcome.err;
    EXPECT_NE(outcome.err.find("did not apply"), std::string::npos) << outcome.err;
}

TEST(LostWrites, TheResultIsUnknownIfTheSessionDoesNotReturn) {
    for (const auto state : {client::SessionState::Connecting, client::SessionState::Expired}) {
        LossyServer server;
        server.afterLoss = state;
        const shell::Outcome outcome = server.run({"create", "/a", "x"});
        EXPECT_EQ(outcome.status, kStatusFailed);
        EXPECT_TRUE(outcome.err.starts_with("KeeperErrorCode = ConnectionLoss for /a: ")) << outcome.err;
        EXPECT_NE(outcome.err.find("the result is unknown"), std::string::npos) << outcome.err;
    }
}

} // namespace
} // namespace zk::viv
