// Tests whom a server elects and follows after a reconfiguration, and which last zxid it reports.
#include "driver.h"

namespace zk::server::testing {

namespace {

// Returns the membership text for these servers, with their default addresses.
std::string membersText(const std::vector<Sid>& sids, std::uint64_t version) {
    config::Members members;
    members.version = version;
    for (const Sid sid : sids)
        members.servers[sid] = {sid,
                                {"127.0.0.1", static_cast<std::uint16_t>(2887 + sid)},
                                {"127.0.0.1", static_cast<std::uint16_t>(3887 + sid)},
                                config::Role::Participant,
                                std::nullopt};
    return quorumText(members);
}

// The packet with which an Apache leader of epoch 1 proposes a reconfiguration.
std::string proposalOf(const std::string& members) {
    jute::Txn txn;
    txn.header = {7, 1, Zxid(1, 1), 1000, static_cast<std::int32_t>(OpCode::Reconfig)};
    txn.body = jute::SetDataTxn{"/zookeeper/config", members, -1};
    std::string said;
    zab::appendPacket(said, jute::PacketType::Proposal, Zxid(1, 1), jute::encode(txn));
    return said;
}
std::string proposal(const std::vector<Sid>& sids) {
    return proposalOf(membersText(sids, 0x100000001));
}
// The packet that commits it.
std::string activation(Sid leader) {
    std::string id, said;
    jute::Writer(id).i64(leader);
    zab::appendPacket(said, jute::PacketType::CommitAndActivate, Zxid(1, 1), id);
    return said;
}

} // namespace

// Server 1 is configured with servers 1 to 3. The test controls all the others.
class Members : public ::testing::Test {
  protected:
    Members()
        : world(test::withoutDelays(5, [](config::ServerConfig& config) {
              config.servers.erase(4);
              config.servers.erase(5);
          })) {
        world.onEvent([this](const trace::Event& event) { trace.event(event); });
        for (const Sid sid : {2, 3, 4, 5})
            others.emplace_back(world, sid);
        EXPECT_TRUE(world.boot(1));
        EXPECT_TRUE(elects({3}));
    }
    test::PlayedServer& other(Sid sid) { return others.at(static_cast<std::size_t>(sid - 2)); }
    trace::ServerState state() const { return world.node(1)->state(); }

    // Returns true if these servers and server 1 elect the first server in the list.
    bool elects(const std::vector<Sid>& sids, const std::string& members = "") {
        leader = sids.front();
        election::Notification vote;
        vote.vote = {leader, Zxid(INT32_MAX, 0), round += 10, INT32_MAX};
        vote.config = members;
        for (const Sid sid : sids)
            other(sid).sayOnElectionPort(1, election::encode(vote));
        world.runFor(std::chrono::seconds(2));
        return state() != trace::ServerState::Looking;
    }
    void hear(std::string_view bytes) {
        other(leader).say(bytes);
        world.runFor(Duration(0));
    }
    // The leader of this epoch has nothing that the follower lacks.
    void follow(std::int64_t epoch) {
        std::string said;
        zab::appendPacket(said, jute::PacketType::LeaderInfo, Zxid(epoch, 0), std::string("\0\1\0\0", 4));
        zab::appendPacket(said, jute::PacketType::Diff, Zxid());
        zab::appendPacket(said, jute::PacketType::NewLeader, Zxid(epoch, 0), "version=0");
        zab::appendPacket(said, jute::PacketType::UpToDate, zab::kNoZxid);
        hear(said);
        EXPECT_TRUE(world.node(1)->serving());
    }
    // Servers 2 and 3 report that server 3 is the leader.
    void hearOfLeader() {
        election::Notification vote;
        vote.vote = {3, Zxid(), 1, 1};
        for (const Sid sid : {2, 3}) {
            vote.state = sid == 3 ? trace::ServerState::Leading : trace::ServerState::Following;
            other(sid).sayOnElectionPort(1, election::encode(vote));
        }
        world.runFor(Duration(0));
    }
    void loseLeader() {
        world.network().crashed(leader);
        world.runFor(Duration(0));
    }
    void restart() {
        world.crash(1);
        EXPECT_TRUE(world.boot(1));
        world.runFor(Duration(0));
    }

    Recorder trace;
    sim::World world;
    std::deque<test::PlayedServer> others;
    Sid leader = 0;
    std::int64_t round = 0;
};

TEST_F(Members, ThatAreAgreedOnMakeTheQuorumAlsoAfterARestart) {
    follow(1);
    hear(proposal({1, 2, 3, 4, 5}) + activation(3));
    EXPECT_TRUE(world.node(1)->serving());
    loseLeader();
    for (const bool restarted : {false, true}) {
        if (restarted) restart();
        EXPECT_FALSE(elects({2})) << "two of five";
        EXPECT_TRUE(elects({2, 4}));
        loseLeader();
    }
    EXPECT_TRUE(trace.says<trace::Log>("update it to the list in use (server.1=127.0.0.1:2888"));
}

TEST_F(Members, ThatMayNotBeAgreedOnCountBesideThoseBefore) {
    follow(1);
    hear(proposal({1, 4, 5}));
    loseLeader();
    for (const bool restarted : {false, true}) {
        if (restarted) restart();
        EXPECT_FALSE(elects({2})) << "most of those before";
        EXPECT_FALSE(elects({4})) << "most of those behind";
        EXPECT_TRUE(elects({4, 2}));
        loseLeader();
    }
}

TEST_F(Members, FollowTheLeaderThatTheLastOneNames) {
    follow(1);
    hear(proposal({1, 2}) + activation(2));
    EXPECT_EQ(state(), trace::ServerState::Following);
    EXPECT_TRUE(other(2).isConnected());
}

TEST_F(Members, LeadWhenTheLastLeaderNamesThem) {
    follow(1);
    hear(proposal({1, 2}) + activation(1));
    EXPECT_EQ(state(), trace::ServerState::Leading);
}

TEST_F(Members, ThatAreRemovedKeepFollowing) {
    follow(1);
    hear(proposal({2, 3, 4}) + activation(3));
    EXPECT_EQ(state(), trace::ServerState::Following);
    EXPECT_TRUE(world.node(1)->serving());
}

TEST_F(Members, DoNotTrustTheCommitsOfALeaderThatIsNotEstablished) {
    std::string said;
    zab::appendPacket(said, jute::PacketType::LeaderInfo, Zxid(2, 0), std::string("\0\1\0\0", 4));
    zab::appendPacket(said, jute::PacketType::Diff, Zxid(1, 1));
    said += proposal({1, 4, 5});
    zab::appendPacket(said, jute::PacketType::Commit, Zxid(1, 1));
    zab::appendPacket(said, jute::PacketType::NewLeader, Zxid(2, 0), membersText({1, 4, 5}, 0x100000001));
    hear(said);
    loseLeader();
    EXPECT_FALSE(elects({4})) << "a quorum of the new members only";
}

TEST_F(Members, RememberAChangeThatArrivedInASnapshotAsPending) {
    tree::DataTree leaders;
    leaders.setConfig(membersText({1, 4, 5}, 0x100000001), 0);
    std::string said;
    zab::appendPacket(said, jute::PacketType::LeaderInfo, Zxid(2, 0), std::string("\0\1\0\0", 4));
    zab::appendPacket(said, jute::PacketType::Snap, Zxid(1, 1));
    for (const auto view = leaders.view(); view->next(said, 1 << 20);) {
    }
    jute::Writer(said).bytes(zab::kSnapshotTrailer);
    hear(said);
    loseLeader();
    restart();
    EXPECT_FALSE(elects({2})) << "a quorum of the old members only";
    EXPECT_FALSE(elects({4})) << "a quorum of the new members only";
    EXPECT_TRUE(elects({4, 2}));
}

TEST_F(Members, ThatGetAVoteSaveWhatTheyHaveNotLogged) {
    config::ServerConfig& config = world.machine(1).config;
    config.servers.at(1).role = config::Role::Observer;
    config.syncEnabled = false;
    restart();
    hearOfLeader();
    ASSERT_EQ(state(), trace::ServerState::Observing);
    follow(1);
    hear(proposal({1, 2, 3}) + activation(3));
    EXPECT_EQ(state(), trace::ServerState::Looking);
    EXPECT_TRUE(elects({3}));
    restart();
    EXPECT_EQ(world.node(1)->tree().lastZxid(), Zxid(1, 1));
}

TEST_F(Members, ThatMissedAChangeHearOfItInVotes) {
    follow(1);
    loseLeader();
    EXPECT_FALSE(elects({2}, membersText({1, 2, 3, 4, 5}, 0x100000001)));
    EXPECT_FALSE(elects({2}));
    EXPECT_TRUE(elects({2, 4}));
}

TEST_F(Members, OfAnotherEnsembleDoNotCount) {
    loseLeader();
    EXPECT_FALSE(elects({4}, "server.1=10.0.0.1:1:2\nserver.4=10.0.0.4:1:2\nversion=900000000"));
    EXPECT_TRUE(elects({2}));
}

// The server has an empty log and a snapshot of transaction 5.
TEST_F(Members, WhoseLogCannotBeCutAreGivenTheLeadersTree) {
    tree::DataTree leaders;
    std::string said;
    zab::appendPacket(said, jute::PacketType::LeaderInfo, Zxid(1, 0), std::string("\0\1\0\0", 4));
    zab::appendPacket(said, jute::PacketType::Snap, Zxid(1, 5));
    for (const auto view = leaders.view(); view->next(said, 1 << 20);) {
    }
    jute::Writer(said).bytes(zab::kSnapshotTrailer);
    zab::appendPacket(said, jute::PacketType::NewLeader, Zxid(1, 0), "version=0");
    hear(said);
    loseLeader();

    const auto endOfLog = [&](std::int64_t epoch) { // As reported to the leader of this epoch.
        EXPECT_TRUE(elects({3}));
        std::string info;
        zab::appendPacket(info, jute::PacketType::LeaderInfo, Zxid(epoch, 0), std::string("\0\1\0\0", 4));
        hear(info);
        Zxid last = zab::kNoZxid;
        for (const trace::Event& event : trace.events)
            if (const auto* const sent = event.as<trace::PacketSent>();
                sent != nullptr && sent->type == jute::PacketType::AckEpoch)
                last = sent->zxid;
        return last;
    };
    EXPECT_EQ(endOfLog(2), Zxid(1, 5));

    std::string back;
    zab::appendPacket(back, jute::PacketType::Trunc, Zxid(1, 3));
    hear(back);
    EXPECT_EQ(state(), trace::ServerState::Looking);
    EXPECT_EQ(endOfLog(3), Zxid(1, 5)) << "a Vivarium leader would send a snapshot now";

    hear(back);
    EXPECT_EQ(endOfLog(4), Zxid()) << "a server that reports an empty log receives all the data";
}

// Transactions 1 to 20 are queued for the disk, followed by a snapshot that includes them.
TEST_F(Members, WhoseLogIsCutGiveUpTheSnapshotThatTheyWrite) {
    world.machine(1).config.snapCount = 16;
    restart();
    EXPECT_TRUE(elects({3}));
    follow(1);
    world.machine(1).diskHeld = true;
    tree::DataTree cut;
    std::string said;
    for (std::uint32_t counter = 1; counter <= 20; ++counter) {
        jute::Txn txn;
        txn.header = {7, 1, Zxid(1, counter), 1000, static_cast<std::int32_t>(OpCode::Create)};
        txn.body = jute::CreateTxn{"/n" + std::to_string(counter), std::string(100'000, 'x'), jute::openAcl(),
                                   false, static_cast<std::int32_t>(counter)};
        if (counter <= 5) (void)cut.apply(txn);
        zab::appendPacket(said, jute::PacketType::Proposal, Zxid(1, counter), jute::encode(txn));
        zab::appendPacket(said, jute::PacketType::Commit, Zxid(1, counter));
    }
    hear(said);
    const auto& batch = world.machine(1).batch;
    EXPECT_TRUE(std::any_of(batch.begin(), batch.end(), [](const StoreDuty& duty) {
        return std::holds_alternative<BeginSnapshot>(duty);
    }));

    loseLeader();
    world.workDisk(1); // The server votes once its log is durable. Most of the snapshot is still unwritten.
    EXPECT_TRUE(elects({3}));
    said.clear();
    zab::appendPacket(said, jute::PacketType::LeaderInfo, Zxid(2, 0), std::string("\0\1\0\0", 4));
    zab::appendPacket(said, jute::PacketType::Trunc, Zxid(1, 5));
    zab::appendPacket(said, jute::PacketType::NewLeader, Zxid(2, 0), "version=0");
    zab::appendPacket(said, jute::PacketType::UpToDate, zab::kNoZxid);
    hear(said);
    while (!batch.empty()) { // One at a time, so that new input can arrive in between.
        world.workDisk(1);
        world.runFor(Duration(0));
    }
    EXPECT_TRUE(world.node(1)->serving());
    EXPECT_EQ(trace.count<trace::LogTruncated>(), 1U);
    for (const trace::Event& event : trace.events) {
        const auto* const taken = event.as<trace::SnapshotTaken>();
        EXPECT_TRUE(taken == nullptr || taken->zxid <= Zxid(1, 5)) << "of a tree that is gone";
    }
    EXPECT_EQ(world.node(1)->tree().digest(), cut.digest());
    EXPECT_EQ(world.node(1)->tree().lastZxid(), Zxid(1, 5));
}

} // namespace zk::server::testing
