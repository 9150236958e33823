#include "hosts.h"

#include "base/assert.h"
#include "storage/memory_disk.h"

#include <algorithm>
#include <ctime>
#include <fstream>

namespace zk::host {
namespace {

using trace::ServerState;

TEST(Host, ServesAClient) {
    Directory directory;
    Server server(standalone(directory));
    ASSERT_EQ(server.start(), "");
    EXPECT_EQ(server.host.view().state, ServerState::Standalone);
    EXPECT_NE(server.port(), 0);

    BlockingSession session(optionsFor({server.port()}));
    const auto made = create(session, "/a", "one");
    ASSERT_TRUE(made.has_value()) << made.error().message();
    EXPECT_EQ(made->path, "/a");
    EXPECT_EQ(get(session, "/a")->bytes, "one");
    EXPECT_EQ(client::toErrorCode(get(session, "/none").error()), jute::ErrorCode::NoNode);
    EXPECT_EQ(session.status().state, client::SessionState::Connected);
}

TEST(Host, TellsOfItsCrashBeforeOthersCanNotice) {
    struct Witness : Record {
        void event(const trace::Event& event) override {
            const auto* const changed = event.as<trace::StateChanged>();
            if (changed != nullptr && changed->state == ServerState::Crashed)
                listened = !portIsFree("127.0.0.1", port);
        }
        std::uint16_t port = 0;
        bool listened = false;
    } witness;
    Directory directory;
    Host host(1, witness);
    ASSERT_EQ(outcome([&](auto done) { host.start(standalone(directory), done); }), "");
    witness.port = host.view().clientPort;
    ASSERT_EQ(outcome([&](auto done) { host.kill(done); }), "");
    EXPECT_TRUE(witness.listened);
}

TEST(Host, KeepsItsDataOverStopAndStart) {
    Directory directory;
    Server server(standalone(directory));
    ASSERT_EQ(server.start(), "");
    {
        BlockingSession session(optionsFor({server.port()}));
        for (int index = 0; index < 50; ++index)
            ASSERT_TRUE(create(session, "/n" + std::to_string(index), "x").has_value());
    }
    EXPECT_EQ(server.stop(), "");
    EXPECT_EQ(server.host.view().state, ServerState::Stopped);
    EXPECT_TRUE(server.record.toldOf(ServerState::Stopped));
    ASSERT_EQ(server.start(), "");
    BlockingSession session(optionsFor({server.port()}));
    EXPECT_EQ(get(session, "/n49")->bytes, "x");
}

TEST(Host, WhatWasAcknowledgedOutlivesAKill) {
    Directory directory;
    Server server(standalone(directory));
    for (int round = 0; round < 5; ++round) {
        ASSERT_EQ(server.start(), "");
        BlockingSession session(optionsFor({server.port()}));
        for (int index = 0; index < 20; ++index)
            ASSERT_TRUE(
                create(session, "/r" + std::to_string(round) + "-" + std::to_string(index), "x").has_value());
        // More, which nobody waits for, is under way when the server dies.
        session.use([&](client::Client& client) {
            for (int index = 20; index < 400; ++index)
                client.create("/r" + std::to_string(round) + "-" + std::to_string(index), "x",
                              jute::openAcl(), jute::CreateMode::Persistent, [](const auto&) {});
        });
        ASSERT_EQ(server.kill(), "");
        EXPECT_EQ(server.host.view().state, ServerState::Crashed);
    }
    ASSERT_EQ(server.start(), "");
    BlockingSession session(optionsFor({server.port()}));
    for (int round = 0; round < 5; ++round)
        for (int index = 0; index < 20; ++index)
            EXPECT_TRUE(get(session, "/r" + std::to_string(round) + "-" + std::to_string(index)).has_value());
}

TEST(Host, TheClientFindsItsServerAgain) {
    Directory directory;
    Server server(standalone(directory));
    server.config.client.port = freePort(); // it comes back to it
    ASSERT_EQ(server.start(), "");
    BlockingSession session(optionsFor({server.port()}));
    ASSERT_TRUE(create(session, "/mine", "", jute::CreateMode::Ephemeral).has_value());
    const SessionId before = session.status().session;
    ASSERT_EQ(server.stop(), "");
    ASSERT_EQ(server.start(), "");
    // A request that was under way when the connection broke has failed; the session goes on.
    EXPECT_TRUE(eventually([&] { return get(session, "/mine").has_value(); }));
    EXPECT_EQ(session.status().session, before);
}

TEST(Host, EphemeralsGoWithTheirSession) {
    Directory directory;
    Server server(standalone(directory));
    ASSERT_EQ(server.start(), "");
    BlockingSession watching(optionsFor({server.port()}));
    bool fired = false;
    {
        BlockingSession session(optionsFor({server.port()}));
        ASSERT_TRUE(create(session, "/e", "", jute::CreateMode::Ephemeral).has_value());
        ASSERT_TRUE(watching
                        .ask<std::optional<jute::Stat>>(
                            [&](client::Client& client, auto done) {
                                client.exists(
                                    "/e",
                                    [&](const client::WatchEvent& event) {
                                        fired = event.type == jute::EventType::Deleted;
                                    },
                                    std::move(done));
                            },
                            kPatience)
                        .has_value());
    }
    EXPECT_TRUE(watching.runUntil([&] { return fired; }, kPatience));
}

TEST(Host, APausedServerAnswersNobodyUntilItIsResumed) {
    Directory directory;
    Server server(standalone(directory));
    ASSERT_EQ(server.start(), "");
    BlockingSession session(optionsFor({server.port()}));
    ASSERT_TRUE(create(session, "/a", "one").has_value());
    ASSERT_EQ(outcome([&](auto done) { server.host.pause(done); }), "");
    EXPECT_EQ(server.host.view().state, ServerState::Paused);
    EXPECT_FALSE(
        session
            .ask<client::Data>(
                [](client::Client& client, auto done) { client.getData("/a", {}, std::move(done)); }, 100ms)
            .has_value());
    ASSERT_EQ(outcome([&](auto done) { server.host.resume(done); }), "");
    EXPECT_EQ(server.host.view().state, ServerState::Standalone);
    EXPECT_EQ(get(session, "/a")->bytes, "one");
    EXPECT_NE(outcome([&](auto done) { server.host.resume(done); }), "");
}

TEST(Host, APausedServerCanBeKilledAndStopped) {
    Directory directory;
    Server server(standalone(directory));
    for (int round = 0; round < 2; ++round) {
        ASSERT_EQ(server.start(), "");
        ASSERT_EQ(outcome([&](auto done) { server.host.pause(done); }), "");
        EXPECT_EQ(round == 0 ? server.kill() : server.stop(), "");
        EXPECT_EQ(server.host.view().state, round == 0 ? ServerState::Crashed : ServerState::Stopped);
    }
}

TEST(Host, WhatACallbackHoldsMayMakeARequestAsItGoes) {
    Directory directory;
    Server server(standalone(directory));
    EXPECT_EQ(outcome([&](auto done) {
                  std::shared_ptr<void> last(nullptr, [&server, done](void*) { server.host.stop(done); });
                  server.host.stop([held = std::move(last)](const Sentence&) {});
              }),
              "");
}

TEST(Host, APortInUseIsASentence) {
    Directory directory;
    Server first(standalone(directory));
    ASSERT_EQ(first.start(), "");
    Directory other;
    Server second(standalone(other));
    second.config.client.port = first.port();
    const std::string problem = second.start();
    EXPECT_NE(problem.find("client port"), std::string::npos) << problem;
    EXPECT_NE(problem.find(std::to_string(first.port())), std::string::npos) << problem;
    EXPECT_NE(problem.find("in use by "), std::string::npos) << problem;
    EXPECT_EQ(second.host.view().problem, problem);
    EXPECT_EQ(second.host.view().state, ServerState::Stopped);
}

TEST(Host, ADirectoryThatAnotherServerHasIsASentence) {
    Directory directory;
    Server first(standalone(directory)), second(standalone(directory));
    ASSERT_EQ(first.start(), "");
    EXPECT_NE(second.start().find(directory / "data"), std::string::npos);
    ASSERT_EQ(first.stop(), "");
    EXPECT_EQ(second.start(), "");
}

TEST(Host, ADirectoryThatCannotBeWrittenIsASentence) {
    Directory directory;
    std::ofstream(directory / "data") << "a file stands in the way";
    Server server(standalone(directory));
    const std::string problem = server.start();
    EXPECT_NE(problem.find(directory / "data"), std::string::npos) << problem;
}

TEST(Host, GarbageClosesTheConnectionAndTheServerServesOn) {
    Directory directory;
    Server server(standalone(directory));
    ASSERT_EQ(server.start(), "");
    BlockingSession session(optionsFor({server.port()}));
    ASSERT_TRUE(create(session, "/a", "one").has_value());

    for (const std::string& garbage : {std::string("\x7f\xff\xff\xff", 4), std::string("\xff\xff\xff\xfe", 4),
                                       std::string("GET / HTTP/1.1\r\n\r\n"),
                                       std::string("\0\0\0\x08garbage!", 12), std::string("\0\0\0\0", 4)}) {
        Raw raw(server.port());
        raw.send(garbage);
        EXPECT_TRUE(raw.closed());
    }
    {
        Raw half(server.port()); // half a frame, and away
        half.send(std::string("\0\0\0\x2dhalf", 8));
    }
    EXPECT_EQ(get(session, "/a")->bytes, "one");
    EXPECT_TRUE(server.record.has([](const trace::Event& event) {
        const auto* const log = event.as<trace::Log>();
        return log != nullptr && log->severity == trace::Severity::Warning;
    }));
}

TEST(Host, AnswersAWordInPieces) {
    Directory directory;
    Server server(standalone(directory));
    server.config.whitelist = {"*"};
    ASSERT_EQ(server.start(), "");
    Raw raw(server.port());
    raw.send("ru");
    raw.send("ok");
    EXPECT_EQ(raw.readAll(), "imok");
}

TEST(Host, ManyPipelinedRequestsAreAnsweredInOrder) {
    Directory directory;
    Server server(standalone(directory));
    ASSERT_EQ(server.start(), "");
    BlockingSession session(optionsFor({server.port()}));
    ASSERT_TRUE(create(session, "/big", std::string(100'000, 'x')).has_value());
    int answered = 0;
    session.use([&](client::Client& client) { // 20 MB of answers: more than a connection may have waiting
        for (int index = 0; index < 200; ++index)
            client.getData("/big", {}, [&answered, index](const Result<client::Data>& data) {
                if (data && data->bytes && data->bytes->size() == 100'000 && answered == index) ++answered;
            });
    });
    EXPECT_TRUE(session.runUntil([&] { return answered == 200; }, kPatience)) << answered;
}

std::string requestOf(std::int32_t xid, jute::OpCode op, const std::string& body) {
    std::string frame;
    jute::Writer(frame).bytes(jute::encode(jute::RequestHeader{xid, static_cast<std::int32_t>(op)}) + body);
    return frame;
}

TEST(Host, WhoDoesNotReadYetMaySendTheLargestRequest) {
    constexpr std::size_t size = 1'000'000, count = 8, lastPart = 20'000, pings = 4000;
    Directory directory;
    Server server(standalone(directory));
    server.config.flushDelay =
        500ms; // the answers behind a write pile up when all of them have been asked for
    ASSERT_EQ(server.start(), "");
    BlockingSession session(optionsFor({server.port()}));
    ASSERT_TRUE(create(session, "/big", std::string(size, 'x')).has_value());

    Raw raw(server.port());
    std::string hello;
    jute::Writer(hello).bytes(
        encode(jute::ConnectRequest{0, Zxid(), 10'000, 0, std::string(16, '\0'), false}));
    raw.send(hello);
    ASSERT_TRUE(raw.waitFor([](const std::string& in) { return in.size() >= 41; }));
    std::string asked =
        requestOf(1, jute::OpCode::Create, jute::encode(jute::CreateRequest{"/a", "", jute::openAcl(), 0}));
    for (std::size_t xid = 2; xid < 2 + count; ++xid)
        asked += requestOf(static_cast<std::int32_t>(xid), jute::OpCode::GetData,
                           jute::encode(jute::ReadRequest{"/big", false}));
    const std::string largest = requestOf(
        99, jute::OpCode::SetData,
        jute::encode(jute::SetDataRequest{"/a", std::string(server.config.jutemaxbuffer - 22, 'y'), -1}));
    ASSERT_EQ(largest.size(), server.config.jutemaxbuffer + 4);
    ASSERT_TRUE(raw.sendDeaf(asked + largest.substr(0, largest.size() - lastPart)));
    constexpr std::int64_t belowLimit =
        2 + server::kOutputLimit / size; // The handshake and create count too.
    ASSERT_TRUE(eventually([&] {
        std::promise<bool> answered;
        server.host.status([&](const std::optional<admin::NodeStatus>& status) {
            answered.set_value(
                std::ranges::any_of(status->connections, [](const admin::ConnectionStatus& one) {
                    return one.sent > belowLimit;
                }));
        });
        return answered.get_future().get();
    }));
    std::string rest = largest.substr(largest.size() - lastPart);
    for (std::size_t ping = 0; ping < pings; ++ping)
        rest += requestOf(-2, jute::OpCode::Ping, "");
    raw.send(rest);
    raw.readOn();
    EXPECT_TRUE(raw.waitFor([&](const std::string& in) { return in.size() > count * size + pings * 20; }))
        << raw.in().size();
    EXPECT_EQ(get(session, "/a")->bytes->size(), server.config.jutemaxbuffer - 22);
}

// Opens a session, and returns 40 reads and then 16 writes of a large value. Both exceed the socket buffers.
std::string largeReadsThenWrites(Raw& raw) {
    std::string handshake;
    jute::Writer(handshake).bytes(
        encode(jute::ConnectRequest{0, Zxid(), 30'000, 0, std::string(16, '\0'), false}));
    raw.send(handshake);

    const std::string value(1'000'000, 'x');
    std::string requests = requestOf(1, jute::OpCode::Create,
                                     jute::encode(jute::CreateRequest{"/big", value, jute::openAcl(), 0}));
    for (int xid = 2; xid < 42; ++xid)
        requests += requestOf(xid, jute::OpCode::GetData, jute::encode(jute::ReadRequest{"/big", false}));
    for (int xid = 42; xid < 58; ++xid)
        requests +=
            requestOf(xid, jute::OpCode::SetData, jute::encode(jute::SetDataRequest{"/big", value, -1}));
    return requests + requestOf(58, jute::OpCode::CloseSession, "");
}

TEST(Host, ReadsAheadForAClientThatSendsEverythingFirst) {
    Directory directory;
    Server server(standalone(directory));
    ASSERT_EQ(server.start(), "");
    Raw raw(server.port());

    ASSERT_TRUE(raw.sendDeaf(largeReadsThenWrites(raw)));
    raw.readOn();
    ASSERT_TRUE(raw.closed());

    BlockingSession session(optionsFor({server.port()}));
    EXPECT_EQ(get(session, "/big")->stat.version, 16);
}

TEST(Host, WarnsAtTheLimitOfReadingAheadAndContinuesLater) {
    Directory directory;
    Server server(standalone(directory));
    server.config.buffers.readAhead = 2'000'000 - server.config.jutemaxbuffer; // One request is not counted.
    ASSERT_EQ(server.start(), "");
    Raw raw(server.port());

    const std::string requests = largeReadsThenWrites(raw);
    constexpr std::size_t firstPart = 3'010'000; // This exceeds the create and the limit only slightly.
    ASSERT_TRUE(raw.sendDeaf(requests.substr(0, firstPart)));
    EXPECT_TRUE(server.record.says<trace::Log>("stopped reading from client"));

    raw.send(requests.substr(firstPart));
    raw.readOn();
    ASSERT_TRUE(raw.closed());
    BlockingSession session(optionsFor({server.port()}));
    EXPECT_EQ(get(session, "/big")->stat.version, 16);
}

TEST(Host, AFailingDiskTakesDownItsServerOnly) {
    Directory directory, other;
    Server healthy(standalone(other));
    ASSERT_EQ(healthy.start(), "");
    Record record;
    Host host(1, record, {}, [] {
        auto disk = std::make_unique<storage::MemoryDisk>();
        disk->failAt(100, storage::Fault::Fail);
        return disk;
    });
    ASSERT_EQ(outcome([&](auto done) { host.start(standalone(directory), done); }), "");
    {
        BlockingSession session(optionsFor({host.view().clientPort}));
        int made = 0;
        while (made < 200 && create(session, "/n" + std::to_string(made), "x").has_value())
            ++made;
        EXPECT_GT(made, 0);
        EXPECT_LT(made, 200);
    }
    EXPECT_TRUE(eventually([&] { return host.view().state == ServerState::Crashed; }));
    EXPECT_NE(host.view().problem.english().find("disk"), std::string::npos) << host.view().problem;
    EXPECT_TRUE(record.toldOf(ServerState::Crashed));
    BlockingSession session(optionsFor({healthy.port()}));
    EXPECT_TRUE(create(session, "/a", "").has_value());
    EXPECT_EQ(outcome([&](auto done) { host.start(standalone(directory), done); }),
              ""); // and it can be started again
}

// Breaks a promise inside the server when a session opens.
class Breaking : public Record {
  public:
    void event(const trace::Event& event) override {
        Record::event(event);
        if (event.is<trace::SessionOpened>() && breaks.exchange(false)) brokenPromise("the test", "here", 1);
    }
    std::atomic<bool> breaks = true;
};

TEST(Host, ABrokenPromiseTakesDownItsServerOnly) {
    Directory directory;
    Breaking record;
    Host host(1, record);
    auto config = standalone(directory);
    config.client.port = freePort(); // it comes back to it
    ASSERT_EQ(outcome([&](auto done) { host.start(config, done); }), "");
    BlockingSession session(optionsFor({config.client.port}));
    session.runUntil([&] { return host.view().state == ServerState::Crashed; }, kPatience);
    EXPECT_EQ(host.view().state, ServerState::Crashed);
    EXPECT_NE(host.view().problem.english().find("the test"), std::string::npos) << host.view().problem;
    ASSERT_EQ(outcome([&](auto done) { host.start(config, done); }), "");
    EXPECT_TRUE(eventually([&] { return create(session, "/a", "").has_value(); }));
}

TEST(Host, StatusComesFromTheServerItself) {
    Directory directory;
    Server server(standalone(directory));
    const auto ask = [&] {
        std::promise<std::optional<admin::NodeStatus>> promise;
        server.host.status(
            [&](std::optional<admin::NodeStatus> status) { promise.set_value(std::move(status)); });
        return promise.get_future().get();
    };
    EXPECT_FALSE(ask().has_value());
    ASSERT_EQ(server.start(), "");
    const admin::NodeStatus status = *ask();
    EXPECT_EQ(status.state, ServerState::Standalone);
}

// The lines that Apache's servers print too, but for those of its JVM (java.*) and for zookeeper.version's
// text.
TEST(Host, EnviTellsTheMachineAndTheUser) {
    Directory directory;
    Server server(standalone(directory));
    server.config.whitelist = {"*"};
    ASSERT_EQ(server.start(), "");
    Raw raw(server.port());
    raw.send("envi");
    const std::string told = raw.readAll();
    std::ifstream apaches(std::string(VIV_TESTS_DIR) + "/vectors/words/standalone.envi");
    ASSERT_TRUE(apaches.is_open());
    int keys = 0;
    for (std::string line; std::getline(apaches, line);) {
        const std::string key = line.substr(0, line.find('=') + 1);
        if (key.empty() || key.starts_with("java.")) continue;
        ++keys;
        EXPECT_NE(told.find("\n" + key), std::string::npos) << key;
    }
    EXPECT_GT(keys, 8);
}

} // namespace
} // namespace zk::host
