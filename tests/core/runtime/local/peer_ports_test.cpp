#include "base/address.h"
#include "tests/core/runtime/host/fixture.h"

#include "jute/quorum_records.h"
#include "local/lab.h"

#include <list>

namespace zk::local {

using namespace host;
namespace {

using ensemble::Verb;
using trace::ServerState;

// An ensemble of three that serves, and what its servers say.
struct PeerPorts : testing::Test, ensemble::Observer {
    void SetUp() override {
        ensemble::LabOptions options;
        options.clientPort = 0;
        options.directory = directory / "lab";
        options.tickTimeMs = 500;
        auto opened = openLab(options);
        ASSERT_TRUE(opened.has_value()) << opened.error().message();
        lab = opened->ensemble;
        watching = lab->subscribe(*this);
        ASSERT_EQ(outcome([&](auto done) { lab->actOnAll(Verb::Start, done); }), "");
        ASSERT_TRUE(eventually([&] { return serving() == 3; })) << record.text();
        states = view();
    }
    void TearDown() override { watching = {}; } // No event may arrive once the destructor has begun.
    void event(const trace::Event& event) override { record.event(event); }
    void changed() override {}

    int serving() const {
        int count = 0;
        for (const auto& server : lab->view().servers)
            count += server.serving;
        return count;
    }
    std::string view() const {
        std::string text;
        for (const auto& server : lab->view().servers)
            text += std::string(name(server.state)) + std::to_string(server.epoch) + " ";
        return text;
    }
    ensemble::ServerView leader() const {
        for (const auto& server : lab->view().servers)
            if (server.state == ServerState::Leading) return server;
        return {};
    }
    // Nobody left its role, and it writes.
    void servesOn() {
        EXPECT_EQ(view(), states) << record.text();
        client::Options options;
        options.connect.servers.push_back({"127.0.0.1", leader().clientPort});
        BlockingSession session(options);
        EXPECT_TRUE(create(session, "/still", "", jute::CreateMode::PersistentSequential).has_value());
    }

    Directory directory;
    Record record;
    std::shared_ptr<ensemble::Ensemble> lab;
    ensemble::Subscription watching;
    std::string states;
};

std::string handshake(Sid sid) {
    return encode(election::Handshake{sid, {"127.0.0.1:1"}});
}

TEST_F(PeerPorts, GarbageOnTheElectionPortIsClosedWithAReason) {
    for (const std::string& garbage :
         {std::string("GET / HTTP/1.1\r\nHost: x\r\n\r\n"),
          std::string("\xff\xff\xff\xff\xff\xff\x00\x00", 8), std::string(64, '\xff'),
          std::string("\xff\xff\xff\xff\xff\xff\x00\x00\0\0\0\0\0\0\0\x09\x7f\xff\xff\xff", 20)}) {
        Raw raw(leader().electionPort);
        raw.send(garbage);
        EXPECT_TRUE(raw.closed());
    }
    EXPECT_TRUE(record.says<trace::Log>("closed the election connection from 127.0.0.1:")) << record.text();
    servesOn();
}

TEST_F(PeerPorts, HalfAHandshakeTimesOut) {
    Raw raw(leader().electionPort);
    raw.send(handshake(9).substr(0, 11));
    EXPECT_TRUE(raw.closed()); // after syncLimit ticks
    EXPECT_TRUE(record.says<trace::Log>("timed out waiting for the peer's server ID"));
    servesOn();
}

// `viv server status` looks so whether the other servers are there.
TEST_F(PeerPorts, WhoOnlyLooksWhetherTheServerIsThereIsNoTrouble) {
    {
        const Raw looks(leader().electionPort);
    }
    Raw raw(leader().electionPort); // is taken after the first
    raw.send(std::string(64, '\xff'));
    EXPECT_TRUE(raw.closed());
    ASSERT_TRUE(record.says<trace::Log>("closed the election connection from")) << record.text();
    const std::string text = record.text();
    EXPECT_EQ(text.find("closed the election connection from"),
              text.rfind("closed the election connection from"))
        << text;
}

TEST_F(PeerPorts, AMessageTooLongClosesTheElectionConnection) {
    for (const std::string& length :
         {std::string("\0\x08\0\x01", 4), std::string("\0\0\0\0", 4), std::string("\xff\xff\xff\xff", 4)}) {
        Raw raw(leader().electionPort);
        raw.send(handshake(9) + length + std::string(100, 'x'));
        EXPECT_TRUE(raw.closed());
    }
    EXPECT_TRUE(record.says<trace::Log>("to server 9: invalid message length 524289"));
    servesOn();
}

TEST_F(PeerPorts, AServerThatSaysItIsOursIsRefused) {
    Raw raw(leader().electionPort);
    raw.send(handshake(leader().sid));
    EXPECT_TRUE(raw.closed());
    servesOn();
}

// A server that nobody knows is told how things stand, as Apache's servers tell it.
TEST_F(PeerPorts, AStrangerIsAnsweredWithTheCurrentVote) {
    Raw raw(leader().electionPort);
    election::Notification looking;
    looking.vote = {9, Zxid(), 1, 0};
    std::string message;
    jute::Writer(message).bytes(encode(looking));
    raw.send(handshake(9) + message);
    ASSERT_TRUE(raw.waitFor([](const std::string& in) { return in.size() > 48; }));
    const auto answer = election::decodeNotification(std::string_view(raw.in()).substr(4));
    ASSERT_TRUE(answer.has_value());
    EXPECT_EQ(answer->vote.leader, leader().sid);
    EXPECT_EQ(answer->state, ServerState::Leading);
    servesOn();
}

TEST_F(PeerPorts, StrangersThatHaveGoneMakeRoomForOthers) {
    for (Sid sid = 1000; sid < 1300; ++sid) {
        Raw raw(leader().electionPort);
        raw.send(handshake(sid) + std::string("\0\0\0\1x\0\0\0\0", 9)); // the second message closes it
        ASSERT_TRUE(raw.closed());
    }
    const std::string text = record.text(); // who is refused is told of before the connection is closed
    EXPECT_EQ(text.find("too many servers"), std::string::npos) << text;
}

TEST_F(PeerPorts, GarbageOnTheQuorumPortIsClosed) {
    for (const std::string& garbage :
         {std::string("GET / HTTP/1.1\r\nHost: example\r\n\r\n"), std::string(200, '\xff'),
          std::string(40, '\0'), encode(jute::QuorumPacket{})}) {
        Raw raw(leader().quorumPort);
        raw.send(garbage);
        EXPECT_TRUE(raw.closed());
    }
    servesOn();
}

TEST_F(PeerPorts, AStrangerIsNoLearner) {
    Raw raw(leader().quorumPort);
    jute::QuorumPacket packet;
    packet.type = static_cast<std::int32_t>(jute::PacketType::FollowerInfo);
    packet.data = jute::encode(jute::LearnerInfo{9, jute::kLearnerProtocol, 0});
    raw.send(jute::encode(packet));
    EXPECT_TRUE(raw.closed()); // it is in nobody's configuration
    servesOn();
}

TEST_F(PeerPorts, AFollowersQuorumPortAnswersNobody) {
    for (const auto& server : lab->view().servers) {
        if (server.state != ServerState::Following) continue;
        Raw raw(server.quorumPort);
        raw.send(std::string(20, '\x01'));
        EXPECT_TRUE(raw.closed());
    }
    servesOn();
}

TEST_F(PeerPorts, ManyConnectionsThatSayNothingDoNotKeepOthersOut) {
    std::list<Raw> silent;
    for (int index = 0; index < 100; ++index) // all there before the first one's time is over
        silent.emplace_back(leader().electionPort);
    // Those beyond the bound go at once, the others in time; then there is room again.
    for (Raw& one : silent)
        EXPECT_TRUE(one.closed());
    EXPECT_TRUE(record.says<trace::Log>("too many handshakes"));
    Sid follower = -1;
    for (const auto& server : lab->view().servers)
        if (server.state == ServerState::Following) follower = server.sid;
    ASSERT_EQ(outcome([&](auto done) { lab->act(Verb::Restart, follower, done); }), "");
    EXPECT_TRUE(eventually([&] { return serving() == 3; })) << record.text();
}

// It may come back elsewhere; until it calls, nobody looks for it where it was.
// Of three. It calls the others at its start, and then only when a test makes it.
config::ServerConfig secondServerIn(const Directory& directory) {
    config::ServerConfig config;
    config.self = 2;
    config.dataDir = directory / "data";
    config.client = {"127.0.0.1", 0};
    config.preallocateKilobytes = 64;
    config.minNotificationInterval = kPatience;
    for (const Sid sid : {1, 2, 3})
        config.servers[sid] = {sid,
                               {"127.0.0.1", freePort()},
                               {"127.0.0.1", freePort()},
                               config::Role::Participant,
                               std::nullopt};
    return config;
}

TEST(ElectionPort, WhoCallsWhileOurCallIsAboutToFailIsCalledAgain) {
    const Directory directory;
    config::ServerConfig config = secondServerIn(directory);
    config.cnxTimeout = 800ms; // before the system would try again
    const std::uint16_t first = config.servers.at(1).election.port;
    Loop loop;
    auto full = Listener::open(loop, "127.0.0.1", first, 1, Core::tr("port"));
    std::list<Dial> waiting;
    for (int each = 0; each < 3; ++each)
        waiting.emplace_back(loop, "127.0.0.1", first, kPatience, [](const auto&) {});
    Record record;
    Host host{2, record};
    ASSERT_EQ(outcome([&](auto done) { host.start(config, done); }), "");
    ASSERT_TRUE(record.says<trace::Log>("election port of server 3: cannot connect")) << record.text();

    waiting.clear();
    full.value().reset();
    const auto open = Listener::open(loop, "127.0.0.1", first, 0, Core::tr("port"));
    ASSERT_TRUE(open.has_value()) << open.error().message();
    Raw one(config.servers.at(2).election.port);
    one.send(handshake(1));
    EXPECT_TRUE(record.says<trace::LinkUp>("election link to server 1 is up")) << record.text();
}

TEST(ElectionPort, AServerThatWasRemovedIsCalledWhereItSaysThatItIs) {
    const Directory directory;
    const config::ServerConfig config = secondServerIn(directory);
    const std::uint16_t port = config.servers.at(2).election.port;
    Record record;
    Host host{2, record};
    ASSERT_EQ(outcome([&](auto done) { host.start(config, done); }), "");
    ASSERT_TRUE(record.says<trace::Log>("election port of server 1: cannot connect")) << record.text();

    config::Members left;
    left.servers = config.servers;
    left.servers.erase(1);
    left.version = 0x100000001;
    election::Notification news;
    news.config = quorumText(left);
    std::string message;
    jute::Writer(message).bytes(encode(news));
    Raw three(port);
    three.send(handshake(3) + message);
    ASSERT_TRUE(three.waitFor([](const std::string& in) {
        return in.find("version=100000001") != std::string::npos;
    })) << record.text();

    Loop loop;
    const auto elsewhere = Listener::open(loop, "127.0.0.1", 0, 0, Core::tr("port"));
    ASSERT_TRUE(elsewhere.has_value()) << elsewhere.error().message();
    Raw one(port);
    one.send(encode(election::Handshake{1, {hostAndPort("127.0.0.1", (*elsewhere)->port())}}));
    EXPECT_TRUE(record.says<trace::LinkUp>("election link to server 1 is up")) << record.text();
}

} // namespace
} // namespace zk::local
