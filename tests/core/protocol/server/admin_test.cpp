// What operators ask of a server and what it measures.
#include "admin/monitor.h"
#include "driver.h"
#include "server/measures.h"
#include "tree/acl.h"

#include <random>
#include <regex>

namespace zk::server::testing {

namespace {

std::string word(World& world, std::string_view bytes, Sid server = 1) {
    TestClient client{world, server};
    client.raw(bytes);
    world.settle();
    EXPECT_FALSE(client.open) << bytes;
    return client.text;
}

admin::CommandResponse command(World& world, const std::string& name,
                               std::map<std::string, std::string> arguments = {}) {
    return world.node().command({name, false, std::move(arguments), {}, "127.0.0.1"}).response;
}

std::int64_t figure(World& world, const std::string& key, Sid server = 1) {
    const auto values = admin::parseMntr(word(world, "mntr", server));
    const auto at = values.find("zk_" + key);
    return at == values.end() ? -1 : std::stoll(at->second);
}

using CounterValues = std::map<std::string, std::int64_t>;

// Returns every counter that Prometheus receives from the server.
CounterValues countersOf(World& world, Sid server) {
    CounterValues values;
    for (const auto& counter : admin::monitorCounters(world.node(server).status(admin::partsOf("mntr"))))
        values[counter.name] = std::get<std::int64_t>(counter.value);
    return values;
}

} // namespace

TEST(Admin, WatchesAreToldBySessionAndByPath) {
    World world;
    TestClient client{world, 1};
    EXPECT_TRUE(client.connect());
    client.create("/a");
    client.get("/a", true);
    client.exists("/b", true);
    const std::string session = hex(client.session);
    EXPECT_EQ(word(world, "wchc"), session + "\n\t/a\n\t/b\n\n");
    EXPECT_EQ(word(world, "wchp"), "/a\n\t" + session + "\n/b\n\t" + session + "\n\n");
    EXPECT_NE(command(world, "wchp").json.find("\"/b\" : [ " + std::to_string(client.session) + " ]"),
              std::string::npos);
}

TEST(Admin, TheVersionTellsApachesItsOwnAndTheDayOfTheBuild) {
    World world;
    const std::regex form(R"(3\.9\.5-vivarium-[\d.]+, built on 20\d\d-\d\d-\d\d \d\d:\d\d UTC)");
    const std::string version = world.node().status(admin::kUsualParts).version;
    EXPECT_TRUE(std::regex_match(version, form)) << version;
    EXPECT_NE(word(world, "srvr").find("Zookeeper version: " + version + "\n"), std::string::npos);
}

TEST(Admin, CrstForgetsWhatConnectionsDid) {
    World world;
    TestClient client{world, 1};
    EXPECT_TRUE(client.connect());
    client.create("/a");
    EXPECT_EQ(word(world, "crst"), "Connection stats reset.\n");
    const admin::NodeStatus status = world.node().status(admin::kUsualParts);
    ASSERT_EQ(status.connections.size(), 1U);
    EXPECT_EQ(status.connections[0].received, 0);
    EXPECT_EQ(status.connections[0].lastOperation, "NA");
    EXPECT_EQ(status.connections[0].lastCxid, -1);
    EXPECT_GT(status.received, 0) << "the server's own go on";
}

TEST(Admin, SrstForgetsWhatTheServerDid) {
    World world;
    TestClient client{world, 1};
    EXPECT_TRUE(client.connect());
    client.create("/a");
    client.auth("nothing", "x");
    EXPECT_GT(figure(world, "cnt_updatelatency"), 0);
    EXPECT_EQ(word(world, "srst"), "Server stats reset.\n");
    EXPECT_EQ(figure(world, "packets_received"), 0);
    EXPECT_EQ(figure(world, "cnt_updatelatency"), 0);
    EXPECT_EQ(figure(world, "cnt_a_write_per_namespace"), -1);
    EXPECT_EQ(figure(world, "connection_request_count"), 0);
    EXPECT_EQ(figure(world, "auth_failed_count"), 1) << "Apache keeps it too";
}

TEST(Admin, NoWordChangesAnythingOutsideTheWhitelist) {
    World world{0, [](config::ServerConfig& config) { config.whitelist = {"gtmk", "mntr"}; }};
    TestClient client{world, 1};
    EXPECT_TRUE(client.connect());
    EXPECT_NE(word(world, std::string("stmk") + std::string(8, '\0')).find("not in the whitelist"),
              std::string::npos);
    EXPECT_NE(word(world, "srst").find("not in the whitelist"), std::string::npos);
    EXPECT_EQ(word(world, "gtmk"), "306");
    EXPECT_GT(figure(world, "packets_received"), 0);
}

TEST(Admin, SrvrIsAlwaysAllowedAndIsroWithReadOnlyMode) {
    World plain{0, [](config::ServerConfig& config) { config.whitelist = {"ruok"}; }};
    EXPECT_NE(word(plain, "srvr").find("Mode: standalone"), std::string::npos);
    EXPECT_NE(word(plain, "isro").find("not in the whitelist"), std::string::npos);
    World readOnly{0, [](config::ServerConfig& config) {
                       config.whitelist = {};
                       config.readOnlyMode = true;
                   }};
    EXPECT_EQ(word(readOnly, "isro"), "rw");
    EXPECT_NE(word(readOnly, "stat").find("not in the whitelist"), std::string::npos);
}

// Gathering takes the server's only thread, whoever asks.
TEST(Admin, OnlyWhatAWordNeedsIsGathered) {
    World world{0, [](config::ServerConfig& config) { config.whitelist = {"ruok", "dirs", "mntr"}; }};
    using admin::Part;
    std::vector<admin::Parts> asked;
    world.node().onStatus([&](admin::NodeStatus&, admin::Parts parts) { asked.push_back(parts); });
    EXPECT_NE(word(world, "dump").find("not in the whitelist"), std::string::npos);
    EXPECT_TRUE(asked.empty()) << "a word that is refused";
    EXPECT_EQ(word(world, "ruok"), "imok");
    ASSERT_EQ(asked.size(), 1U);
    for (const Part part : {Part::Connections, Part::Sessions, Part::Ephemerals, Part::Watches,
                            Part::Configuration, Part::Measures, Part::Files, Part::Process})
        EXPECT_FALSE(asked[0].has(part)) << static_cast<unsigned>(part);
    word(world, "dirs");
    word(world, "mntr");
    command(world, "connections");
    ASSERT_EQ(asked.size(), 4U);
    EXPECT_TRUE(asked[1].has(Part::Files) && !asked[1].has(Part::Process));
    EXPECT_TRUE(asked[2].has(Part::Process) && !asked[2].has(Part::Connections));
    EXPECT_TRUE(asked[3].has(Part::Connections) && !asked[3].has(Part::Files));
}

TEST(Admin, WhatIsGatheredForAnAnswerSuffices) {
    World world{3};
    const Sid leader = world.awaitLeader();
    TestClient client{world, leader};
    EXPECT_TRUE(client.connect());
    client.create("/a", "x", static_cast<std::int32_t>(jute::CreateMode::Ephemeral));
    client.get("/a", true);
    Node& node = world.node(leader);
    using admin::Part;
    node.onStatus([](admin::NodeStatus& status, admin::Parts parts) { // the driver's
        if (parts.has(Part::Files))
            status.dataDirSize = 11, status.logDirSize = 12, status.lastSnapshot = Zxid(13);
        if (parts.has(Part::Process)) status.openFiles = 14, status.environment["os.name"] = "Linux";
    });
    const admin::NodeStatus whole =
        node.status({Part::Connections, Part::Sessions, Part::Ephemerals, Part::Watches, Part::Configuration,
                     Part::Measures, Part::Files, Part::Process});
    for (const std::string_view each : admin::words())
        EXPECT_EQ(admin::answer(each, node.status(admin::partsOf(each)), {"*"}),
                  admin::answer(each, whole, {"*"}));
    for (const admin::CommandRow& row : admin::commandRows()) {
        const admin::CommandRequest request{std::string(row.names[0]), row.post, {}, {}, {}};
        EXPECT_EQ(admin::answer(request, node.status(admin::partsOfCommand(request.name))).json,
                  admin::answer(request, whole).json);
    }
}

TEST(Admin, StmkTakesTheEightBytesThatFollow) {
    World world;
    TestClient slow{world, 1};
    slow.raw("stmk");
    slow.raw(std::string("\0\0\0\0\0\0\1", 7));
    EXPECT_TRUE(slow.open);
    slow.raw(std::string(1, '\2'));
    world.settle();
    EXPECT_EQ(slow.text, "258");
    EXPECT_EQ(word(world, "gtmk"), "258");
    EXPECT_NE(command(world, "stmk", {{"traceMask", "9"}}).json.find("\"tracemask\" : 9"), std::string::npos);
    EXPECT_EQ(word(world, "gtmk"), "9");
}

TEST(Admin, ATelnetThatIsInterruptedIsClosedInSilence) {
    World world;
    EXPECT_EQ(word(world, "\xff\xf4\xff\xfd\x06"), "");
}

TEST(Admin, HashTellsTheDigestOfEachHundredTwentyEighthTransaction) {
    World world;
    TestClient client{world, 1};
    EXPECT_TRUE(client.connect());
    client.create("/a");
    while (world.node().lastZxid().value < 128)
        client.set("/a", "x");
    const std::uint64_t digest = world.node().tree().digest();
    client.set("/a", "y");
    EXPECT_EQ(word(world, "hash"), "80: " + std::to_string(digest) + "\n");
}

TEST(Admin, OnlySoManyDigestsAreKept) {
    Measures measures;
    for (std::size_t index = 1; index <= kDigestsKept + 5; ++index)
        measures.digest(Zxid(static_cast<std::int64_t>(index) * kDigestEvery), index);
    EXPECT_EQ(measures.digests().size(), kDigestsKept);
    EXPECT_EQ(measures.digests().front().second, 6U);
}

TEST(Admin, NamespacesHaveABound) {
    Measures measures;
    measures.beginTurn(Instant(), WallTime());
    jute::Txn txn;
    for (std::size_t index = 0; index < kNamespaces + 5; ++index) {
        txn.body = jute::DeleteTxn{"/n" + std::to_string(index)};
        measures.applied(txn, false, false);
    }
    EXPECT_EQ(measures.writes().size(), kNamespaces);
}

TEST(Admin, TimesThatCannotBeAreNotCounted) {
    Measures measures;
    measures.beginTurn(Instant(), WallTime{1'700'000'000'000});
    jute::Txn txn;
    txn.body = jute::DeleteTxn{"/a"};
    for (const std::int64_t madeMs :
         {INT64_MIN, std::int64_t(-1), INT64_MAX, std::int64_t(1'699'999'999'990)}) {
        txn.header.timeMs = madeMs;
        measures.applied(txn, false, false);
    }
    const admin::Distribution latency = measures[Summary::PropagationLatency];
    EXPECT_EQ(latency.count(), 1);
    EXPECT_EQ(latency.most(), 10);
}

TEST(Admin, ReadsAreCountedInFullAndInBusyTurnsByTheirWeight) {
    Measures measures;
    std::string body;
    jute::Writer(body).bytes("/app/x");
    for (int turn = 0; turn < 2; ++turn) {
        measures.beginTurn(Instant(), WallTime());
        for (int read = 0; read < 160; ++read)
            measures.readOf(body, 10);
    }
    EXPECT_EQ(measures.reads().at("app").count(), 320);
    EXPECT_EQ(measures.reads().at("app").most(), 6 + 10 + 68) << "path, data and stat, as Apache counts";
}

TEST(Admin, AServerMeasuresItsClientsAndItsDisk) {
    World world;
    TestClient client{world, 1};
    EXPECT_TRUE(client.connect());
    client.create("/a", "12345");
    client.get("/a", true);
    client.set("/a", "1");
    EXPECT_EQ(figure(world, "cnt_readlatency"), 1);
    EXPECT_EQ(figure(world, "cnt_updatelatency"), 2);
    EXPECT_EQ(figure(world, "cnt_a_write_per_namespace"), 2);
    EXPECT_EQ(figure(world, "sum_a_write_per_namespace"), 2 + 5 + 2 + 1);
    EXPECT_EQ(figure(world, "sum_a_read_per_namespace"), 2 + 5 + 68);
    EXPECT_EQ(figure(world, "sum_node_changed_watch_count"), 1);
    EXPECT_EQ(figure(world, "sync_processor_request_queued"), 3);
    EXPECT_EQ(figure(world, "sum_sync_processor_batch_size"), 3);
    EXPECT_EQ(figure(world, "cnt_proposal_ack_creation_latency"), 3);
    EXPECT_EQ(figure(world, "cnt_propagation_latency"), 3);
    EXPECT_EQ(figure(world, "cnt_requests_in_session_queue"), 2);
    EXPECT_EQ(figure(world, "cnt_startup_snap_load_time"), 1);
    EXPECT_EQ(figure(world, "outstanding_changes_queued"), figure(world, "outstanding_changes_removed"));
    const std::int32_t write = client.send(OpCode::SetData, jute::SetDataRequest{"/a", "2", -1});
    const std::int32_t read = client.send(OpCode::GetData, jute::ReadRequest{"/a", false});
    world.settle();
    EXPECT_TRUE(client.take(write) && client.take(read));
    EXPECT_EQ(figure(world, "sum_reads_issued_from_session_queue"), 1);
    EXPECT_EQ(figure(world, "cnt_read_commitproc_time_ms"), 1);
    EXPECT_EQ(figure(world, "cnt_session_queues_drained"), 3) << "each commit that leaves nothing waiting";
}

TEST(Admin, AnEnsembleMeasuresItsElectionAndItsQuorum) {
    World world{3};
    const Sid leads = world.awaitLeader(), follows = leads == 1 ? 2 : 1;
    TestClient client{world, follows};
    EXPECT_TRUE(client.connect());
    client.create("/a");
    EXPECT_GE(figure(world, "cnt_election_time", leads), 1);
    EXPECT_EQ(figure(world, "cnt_leader_unavailable_time", leads), 1);
    EXPECT_EQ(figure(world, "cnt_quorum_ack_latency", leads), 2);
    EXPECT_GE(figure(world, "diff_count", leads) + figure(world, "snap_count", leads), 2);
    EXPECT_GE(
        figure(world, "cnt_inflight_diff_count", leads) + figure(world, "cnt_inflight_snap_count", leads), 2);
    EXPECT_GE(figure(world, "cnt_follower_sync_time", follows), 1);
    EXPECT_GE(figure(world, "cnt_unavailable_time", follows), 1);
    EXPECT_EQ(figure(world, "cnt_proposal_latency", follows), 2);
    EXPECT_EQ(figure(world, "cnt_commit_propagation_latency", follows), 2);
    EXPECT_EQ(figure(world, "learner_proposal_received_count", follows), 2);
    EXPECT_EQ(figure(world, "request_commit_queued", follows), 2);
}

TEST(Admin, ALeaderTimesEachVotersAcknowledgementOfOneProposalInAThousand) {
    World world{3};
    const Sid leads = world.awaitLeader();
    for (const Sid sid : {1, 2, 3})
        ASSERT_TRUE(world.awaitServing(sid));
    TestClient client{world, leads};
    ASSERT_TRUE(client.connect());
    client.create("/a");
    EXPECT_EQ(figure(world, "cnt_1_ack_latency", leads), -1);
    for (int write = 2; write < 1000; ++write)
        client.send(OpCode::SetData, jute::SetDataRequest{"/a", "x", -1});
    world.settle();
    for (const std::string voter : {"1", "2", "3"}) {
        EXPECT_EQ(figure(world, "cnt_" + voter + "_ack_latency", leads), 1) << voter;
        EXPECT_GE(figure(world, "p99_" + voter + "_ack_latency", leads), 0) << voter;
    }
}

TEST(Admin, ALeaderCountsWhatItsObserversSayAndHear) {
    World world{3, [](config::ServerConfig& config) { config.servers[3].role = config::Role::Observer; }};
    const Sid leads = world.awaitLeader();
    ASSERT_TRUE(leads != 3 && world.awaitServing(3));
    const auto observer = [&] {
        const admin::NodeStatus status = world.node(leads).status(admin::kUsualParts);
        EXPECT_EQ(status.observers.size(), 1U);
        return status.observers.empty() ? admin::ObserverStatus() : status.observers.front();
    };
    const admin::ObserverStatus before = observer();
    TestClient client{world, 3};
    EXPECT_TRUE(client.connect());
    client.create("/a");
    const admin::ObserverStatus after = observer();
    EXPECT_EQ(after.sid, 3);
    EXPECT_EQ(after.address, "/127.0.0.3:40000");
    EXPECT_GE(after.establishedMs, 1'700'000'000'000);
    EXPECT_EQ(after.requests - before.requests, 2) << "the session and the create";
    EXPECT_EQ(after.received - before.received, 2);
    EXPECT_EQ(after.sent - before.sent, 2) << "an INFORM each";
    EXPECT_EQ(after.lastZxid, world.node(leads).lastZxid());
    EXPECT_EQ(world.node(leads).command({"orst", false, {}, {}, ""}).response.status, 200);
    const admin::ObserverStatus reset = observer();
    EXPECT_EQ(reset.received + reset.sent + reset.requests, 0);
    EXPECT_EQ(reset.lastZxid, Zxid(-1));
    EXPECT_EQ(reset.establishedMs, after.establishedMs);
}

TEST(Admin, ASnapshotThatIsNotToBeHadIsCounted) {
    World world;
    world.node().stop();
    std::optional<Zxid> told = Zxid(1);
    world.node().takeSnapshot([&](std::optional<Zxid> zxid) { told = zxid; });
    EXPECT_FALSE(told);
    EXPECT_EQ(world.node().status(admin::kUsualParts).counters[admin::Counter::SnapshotErrorCount], 1);
}

// A snapshot holds what ACLs keep from everybody else.
TEST(Admin, SnapshotsAreForTheSuperUserAndComeSeldom) {
    World world{0, [](config::ServerConfig& config) { config.superDigest = tree::digestId("super:root"); }};
    const auto ask = [&](std::optional<std::string> authorization) {
        return world.node().command({"snap", false, {}, std::move(authorization), "127.0.0.1"});
    };
    for (const char* const nobody : {"digest", "kerberos x"})
        EXPECT_EQ(ask(nobody).response.status, 401);
    EXPECT_EQ(ask({}).response.status, 401);
    for (const char* const other : {"digest root:secret", "digest super:wrong", "ip"}) {
        EXPECT_EQ(ask(other).response.status, 403) << other << ": everybody may do everything on / here";
        EXPECT_FALSE(ask(other).snapshot);
    }
    EXPECT_TRUE(ask("digest super:root").snapshot);
    const admin::CommandResponse limited = ask("digest super:root").response;
    EXPECT_EQ(limited.status, 429);
    EXPECT_NE(limited.json.find("Try again in 300 s"), std::string::npos) << limited.json;
    EXPECT_EQ(figure(world, "snapshot_rate_limited_count"), 1);
    world.pass(std::chrono::minutes(5));
    EXPECT_TRUE(ask("digest super:root").snapshot);
}

TEST(Admin, WatchesAreNotListedByDefault) {
    World world{0, [](config::ServerConfig& config) { config.whitelist = config::ServerConfig().whitelist; }};
    for (const char* const listing : {"wchc", "wchp"})
        EXPECT_NE(word(world, listing).find("not in the whitelist"), std::string::npos) << listing;
}

TEST(Admin, NobodyIsToldAPassword) {
    World world{0, [](config::ServerConfig& config) {
                    config.text = "clientPort=2181\nssl.keyStore.password=s3cret\n";
                    config.properties = {{"ssl.trustStore.password", "s3cret"}, {"snapCount", "9"}};
                }};
    for (const char* const command : {"icfg", "sysp", "conf", "envi"}) {
        const std::string told = world.node().command({command, false, {}, {}, "127.0.0.1"}).response.json;
        EXPECT_EQ(told.find("s3cret"), std::string::npos) << told;
    }
    const std::string properties = world.node().command({"sysp", false, {}, {}, ""}).response.json;
    EXPECT_NE(properties.find("\"zookeeper.ssl.trustStore.password\" : \"***\""), std::string::npos)
        << properties;
}

TEST(Admin, ASnapshotThatWasAskedForIsDurableAndOfThatMoment) {
    World world;
    TestClient client{world, 1};
    EXPECT_TRUE(client.connect());
    client.create("/a");
    std::vector<std::optional<Zxid>> told;
    world.node().takeSnapshot([&](std::optional<Zxid> zxid) { told.push_back(zxid); });
    world.node().takeSnapshot([&](std::optional<Zxid> zxid) { told.push_back(zxid); });
    world.settle();
    ASSERT_EQ(told.size(), 2U);
    EXPECT_EQ(told[0], Zxid(2));
    EXPECT_EQ(told[1], Zxid(2));
    EXPECT_TRUE(*world.server().disk->exists(world.server().config.dataDir + "/version-2/snapshot.2"));
    EXPECT_EQ(figure(world, "cnt_snapshottime"), 2);
}

TEST(Admin, CountersNeverDecreaseAndCountOnlyTheEventsOfTheirRole) {
    for (unsigned seed = 1; seed <= 8; ++seed) {
        SCOPED_TRACE(seed);
        std::mt19937 random(seed);
        World world{3};
        std::map<Sid, CounterValues> last;
        std::map<Sid, std::int64_t> committedAsLeader;
        const auto sample = [&](Sid sid) {
            const CounterValues current = countersOf(world, sid);
            for (const auto& [name, value] : current)
                EXPECT_GE(value, last[sid][name]) << name << " of server " << sid;
            last[sid] = current;
        };

        for (int round = 0; round < 8; ++round) {
            const Sid leader = world.awaitLeader();
            for (const Sid sid : {1, 2, 3})
                ASSERT_TRUE(world.awaitServing(sid));
            for (const Sid sid : {1, 2, 3})
                sample(sid);

            auto before = last;
            const std::int64_t writes = 1 + static_cast<std::int64_t>(random() % 9);
            {
                TestClient client{world, static_cast<Sid>(1 + random() % 3)};
                ASSERT_TRUE(client.connect());
                for (std::int64_t count = 0; count < writes; ++count)
                    client.set("/", "x");
                client.call(OpCode::CloseSession);
            }

            const std::int64_t transactions = writes + 2; // The session is opened and closed.
            committedAsLeader[leader] += transactions;
            for (const Sid sid : {1, 2, 3}) {
                sample(sid);
                const std::string received = "learner_commit_received_count";
                EXPECT_EQ(last[sid]["commit_count"], committedAsLeader[sid]) << sid;
                EXPECT_EQ(last[sid]["proposal_count"], committedAsLeader[sid]) << sid;
                EXPECT_EQ(last[sid][received] - before[sid][received], sid == leader ? 0 : transactions);
            }

            // The survivor changes its role without a restart. It is the leader in about a third of the
            // rounds.
            const auto survivor = static_cast<Sid>(1 + random() % 3);
            const std::array<Sid, 2> others{survivor % 3 + 1, (survivor + 1) % 3 + 1};
            for (const Sid sid : others) {
                world.crash(sid);
                last.erase(sid);
                committedAsLeader.erase(sid);
            }
            world.pass(std::chrono::seconds(30));
            sample(survivor);
            for (const Sid sid : others)
                world.start(sid);
        }
    }
}

TEST(Admin, LatencyEndsWhenTheAuditLogReleasesTheResponse) {
    World world{0, [](config::ServerConfig& config) { config.audit.enabled = true; }};
    TestClient writer{world, 1}, reader{world, 1};
    ASSERT_TRUE(writer.connect() && reader.connect());

    // The simulated driver holds no output, but the node knows only what outputReleased() reports.
    writer.create("/a");
    world.pass(milliseconds(500));
    writer.get("/a");
    reader.get("/a");
    world.pass(milliseconds(1000));
    EXPECT_EQ(figure(world, "outstanding_requests"), 2);
    EXPECT_EQ(figure(world, "cnt_updatelatency"), 0);
    EXPECT_EQ(figure(world, "cnt_readlatency"), 1);

    world.node().outputReleased(writer.link());
    EXPECT_EQ(figure(world, "outstanding_requests"), 0);
    EXPECT_EQ(figure(world, "sum_updatelatency"), 1500);
    EXPECT_EQ(figure(world, "sum_readlatency"), 1000);
    EXPECT_EQ(figure(world, "max_latency"), 1500);
    EXPECT_NE(word(world, "cons").find("llat=1000,minlat=1000,avglat=1250"), std::string::npos);

    writer.get("/a");
    EXPECT_EQ(figure(world, "cnt_readlatency"), 3);
}

} // namespace zk::server::testing
