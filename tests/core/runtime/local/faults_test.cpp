// Tests the faults of labs in this process, directly and through the control port.
#include "fault_scenarios.h"

#include "base/rng.h"
#include "control/fault_records.h"
#include "ensemble/reset.h"
#include "host/client_links.h"
#include "host/quorum_links.h"
#include "local/lab_faults.h"

namespace zk::local {
namespace {

class LabFaultsTest : public testing::Test {
  protected:
    void start(int servers, int tickTimeMs = 500) {
        ensemble::LabOptions inMemory = temporaryLab();
        inMemory.data = ensemble::LabOptions::Data::Memory;
        inMemory.servers = servers;
        inMemory.tickTimeMs = tickTimeMs;
        lab = openLab(inMemory)->ensemble;
        faults = lab->faultInjector();
        ASSERT_EQ(all(*lab, Verb::Start), "");
        ASSERT_TRUE(servers == 1 || isUp(*lab, servers - 1));
    }
    std::string slowDisk(Sid sid, Duration delay) {
        return injectFault(*faults, {FaultKind::SlowDisk, sid, delay});
    }
    std::string delayLink(ensemble::Link between, Duration delay) {
        return injectFault(*faults, {FaultKind::DelayLink, between.from, delay, {}, between.to});
    }
    // Starts a write and returns. `written` counts the successful ones.
    void beginWrite(FaultClient& writer, const std::string& data = {}) {
        writer.session.use([&](client::Client& client) {
            client.setData("/", data, -1, [this](const auto& stat) { written += stat.has_value(); });
        });
    }

    std::shared_ptr<ensemble::Ensemble> lab;
    FaultInjector* faults = nullptr;
    int written = 0;
};

TEST_F(LabFaultsTest, WorkInMemory) {
    start(3);
    expectAllFaultsToWork(*lab);
}

TEST_F(LabFaultsTest, WorkInASecuredLabThroughTheControlPort) {
    const Directory directory;
    ensemble::LabOptions secured = options(directory);
    secured.tls = secured.sasl = true;
    const auto hosted = openLab(secured);
    const auto attached = attachLab(directory / "lab");
    ASSERT_TRUE(hosted.has_value() && attached.has_value());
    ASSERT_EQ(all(**attached, Verb::Start), "");
    expectAllFaultsToWork(**attached);
}

TEST_F(LabFaultsTest, ATraceListsTheRequestsInFlightAtACrash) {
    start(3);
    EXPECT_EQ(traceOfCrashDuringWrite(*lab, "setData"), "getData / OK\nsetData / ConnectionLoss\n");
}

TEST_F(LabFaultsTest, ATraceShowsAPlainOkOnlyForResponsesThatTheClientReceived) {
    start(1);
    FaultClient writer(*lab), observer(*lab);
    const FaultTrace trace(writer);
    Rng rng(1);

    for (int round = 0; round < 40; ++round) {
        SCOPED_TRACE(round);
        const bool isHeld = rng.below(3) != 0, losesReply = rng.below(4) == 0;
        ASSERT_EQ(writer.inject(FaultKind::Delay, isHeld ? 5s : 1ms * rng.below(3)), "");
        if (losesReply) {
            ASSERT_EQ(writer.inject(FaultKind::LoseReply), "");
        }

        const std::string path = "/job" + std::to_string(round);
        const int lossesBefore = writer.losses;
        std::optional<bool> isAcknowledged;
        writer.session.use([&](client::Client& client) {
            client.create(path, "", jute::openAcl(), jute::CreateMode::Persistent,
                          [&](const auto& created) { isAcknowledged = created.has_value(); });
        });
        ASSERT_TRUE(eventually([&] {
            writer.session.runUntil([&] { return isAcknowledged.has_value(); }, 1ms);
            return get(observer.session, path).has_value();
        }));

        // The server has produced the response. Another fault now decides whether the client receives it.
        const bool disconnects = isHeld && rng.below(2) == 0;
        if (isHeld && rng.below(2) == 0) {
            ASSERT_EQ(writer.inject(FaultKind::Stall), "");
        }
        if (disconnects) {
            ASSERT_EQ(writer.inject(FaultKind::Disconnect), "");
        }
        ASSERT_EQ(clearFaults(*lab), "");

        ASSERT_TRUE(writer.session.runUntil([&] { return isAcknowledged.has_value(); }, kPatience));
        ASSERT_TRUE(trace.shows(path + (isAcknowledged.value() ? " OK\n" : " OK lost\n")));
        ASSERT_TRUE(
            writer.reaches(client::SessionState::Connected, lossesBefore + (disconnects || losesReply)));
    }
}

TEST_F(LabFaultsTest, ATraceEndsOnlyAfterTheRequestsInFlightAtAnExpiry) {
    start(3);
    const Sid first = leader(*lab), follower = first == 1 ? 2 : 1;
    FaultClient writer(*lab, follower), observer(*lab, first);
    const FaultTrace trace(writer);
    ASSERT_EQ(delayLink({first, follower}, 1500ms), "");

    beginWrite(writer, "new");
    ASSERT_TRUE(eventually([&] {
        writer.session.runUntil([&] { return written > 0; }, 1ms);
        return get(observer.session, "/")->bytes == "new";
    }));
    ASSERT_EQ(writer.inject(FaultKind::Expire), "");

    ASSERT_TRUE(trace.shows("end\n"));
    EXPECT_TRUE(trace.text().starts_with("setData / ") && trace.text().ends_with("end\n")) << trace.text();
}

TEST_F(LabFaultsTest, NeitherAWatchNorAPipelinedReadRevealsALostWrite) {
    start(1);
    FaultClient writer(*lab);
    const FaultTrace trace(writer);
    ASSERT_EQ(writer.inject(FaultKind::LoseReply), "");

    int earlyEvents = 0;
    std::vector<bool> succeeded;
    const auto note = [&](const auto& result) { succeeded.push_back(result.has_value()); };
    writer.session.use([&](client::Client& client) {
        const auto watcher = [&](const client::WatchEvent& event) {
            earlyEvents += event.type == jute::EventType::DataChanged && writer.losses == 0;
        };
        client.getData("/", watcher, note);
        client.setData("/", "new", -1, note);
        client.getData("/", {}, note);
    });

    ASSERT_TRUE(writer.reaches(client::SessionState::Connected, 1));
    EXPECT_EQ(get(writer.session, "/")->bytes, "new");
    ASSERT_EQ(succeeded.size(), 3U);
    EXPECT_TRUE(succeeded[0]);
    EXPECT_FALSE(succeeded[1]);
    EXPECT_EQ(earlyEvents, 0);
    EXPECT_TRUE(trace.shows("getData / OK\nsetData / OK lost\ngetData / ConnectionLoss\n"));
}

TEST_F(LabFaultsTest, AStallThatEndsDeliversMoreInputThanItBuffers) {
    start(1);
    FaultClient stalled(*lab), other(*lab);
    ASSERT_EQ(stalled.inject(FaultKind::Stall), "");
    constexpr int kWrites = 8;
    for (int index = 0; index < kWrites; ++index)
        beginWrite(stalled, std::string(kStalledInputLimit / 2, 'x'));
    EXPECT_FALSE(stalled.session.runUntil([&] { return written > 0; }, 100ms));
    EXPECT_EQ(get(other.session, "/")->stat.version, 0);
    ASSERT_EQ(stalled.end(FaultKind::Stall), "");
    EXPECT_TRUE(stalled.session.runUntil([&] { return written == kWrites; }, kPatience));
    EXPECT_EQ(stalled.losses, 0);
}

TEST_F(LabFaultsTest, ADelayBuffersALimitedAmountOfOutputAndKeepsItsOrder) {
    start(1);
    FaultClient reader(*lab);
    constexpr std::size_t kValueBytes = kDelayedOutputLimit / 8, kReads = 60;
    ASSERT_TRUE(create(reader.session, "/big", std::string(kValueBytes, 'x')).has_value());
    const FaultTrace trace(reader);
    ASSERT_EQ(reader.inject(FaultKind::Delay, ensemble::kLongestFaultDelay, 0ms), "");
    std::size_t responses = 0;
    for (std::size_t index = 0; index < kReads; ++index)
        reader.session.use([&](client::Client& client) {
            client.getData("/big", {}, [&](const auto& data) { responses += data.has_value(); });
        });
    EXPECT_FALSE(reader.session.runUntil([&] { return responses > 0; }, 100ms));
    EXPECT_LT(std::ranges::count(trace.text(), '\n'), 30) << "the server stops responding at the limit";
    ASSERT_EQ(reader.inject(FaultKind::Delay, 1ms, 5ms), "");
    EXPECT_TRUE(reader.session.runUntil([&] { return responses == kReads; }, kPatience));
    EXPECT_EQ(reader.losses, 0);
}

TEST_F(LabFaultsTest, ASlowDiskDoesNotBlockClearStopOrCrash) {
    start(1);
    FaultClient writer(*lab);
    ASSERT_EQ(slowDisk(1, ensemble::kLongestFaultDelay), "");
    beginWrite(writer);
    EXPECT_FALSE(writer.session.runUntil([&] { return written > 0; }, 50ms));
    ASSERT_EQ(clearFaults(*lab), "");
    EXPECT_TRUE(writer.session.runUntil([&] { return written == 1; }, kPatience));
    ASSERT_EQ(slowDisk(1, ensemble::kLongestFaultDelay), "");
    int losses = 0;
    for (const Verb verb : {Verb::Stop, Verb::Crash}) {
        beginWrite(writer);
        EXPECT_FALSE(writer.session.runUntil([&] { return written > 1; }, 50ms));
        ASSERT_EQ(one(*lab, verb, 1), "");
        ASSERT_EQ(one(*lab, Verb::Start, 1), "");
        ASSERT_TRUE(writer.reaches(client::SessionState::Connected, ++losses));
    }
    EXPECT_EQ(clearFaults(*lab), "");
}

TEST_F(LabFaultsTest, ADelayedLinkHoldsUpAnElection) {
    start(2);
    ASSERT_EQ(all(*lab, Verb::Stop), "");
    ASSERT_EQ(delayLink({1, 2}, ensemble::kLongestFaultDelay), "");
    EventWatcher watching;
    const auto subscription = lab->subscribe(watching);
    ASSERT_EQ(all(*lab, Verb::Start), "");
    const auto hasVote = [&](Sid receiver, Sid sender) {
        return watching.record.has([&](const trace::Event& event) {
            const auto* const vote = event.as<trace::VoteReceived>();
            return event.server == receiver && vote != nullptr && vote->from == sender;
        });
    };
    ASSERT_TRUE(eventually([&] { return hasVote(1, 2); }));
    EXPECT_FALSE(eventually([&] { return hasVote(2, 1); }, 100ms));
    ASSERT_EQ(clearFaults(*lab), "");
    EXPECT_TRUE(isUp(*lab, 1));
}

TEST_F(LabFaultsTest, ADelayedLinkDeliversMoreDataThanItBuffers) {
    start(3, 20'000); // With long ticks, the follower does not time out and reconnect.
    const Sid ahead = leader(*lab), lagging = ahead % 3 + 1;
    FaultClient writer(*lab, ahead), reader(*lab, lagging);
    ASSERT_EQ(delayLink({ahead, lagging}, ensemble::kLongestFaultDelay), "");
    constexpr int kWrites = 24;
    for (int index = 0; index < kWrites; ++index)
        beginWrite(writer, std::string(kDelayedPeerInputLimit / 17, 'x'));
    ASSERT_TRUE(writer.session.runUntil([&] { return written == kWrites; }, kPatience));
    ASSERT_EQ(clearFaults(*lab), "");
    EXPECT_TRUE(eventually([&] {
        const auto root = get(reader.session, "/");
        return root && root->stat.version == kWrites;
    }));
    EXPECT_EQ(reader.losses, 0);
}

TEST_F(LabFaultsTest, APausedServerDoesNotBlockOperations) {
    start(1);
    FaultClient client(*lab);
    ASSERT_EQ(one(*lab, Verb::Pause, 1), "");
    EXPECT_EQ(client.listed().server, 1);
    EXPECT_NE(client.inject(FaultKind::Expire).find("leader is paused"), std::string::npos);
    EXPECT_NE(client.inject(FaultKind::Disconnect).find("Server 1 is paused"), std::string::npos);
    ASSERT_EQ(client.inject(FaultKind::Delay, 50ms, 0ms), "");
    ASSERT_EQ(one(*lab, Verb::Resume, 1), "");
    EXPECT_GE(timeToWrite(client), 50ms);
}

TEST_F(LabFaultsTest, RejectInvalidArguments) {
    start(1);
    FaultClient client(*lab);
    const auto mentions = [](const std::string& problem, const char* part) {
        return problem.find(part) != std::string::npos;
    };
    EXPECT_PRED2(mentions, client.inject(FaultKind::Delay, -1ms, 0ms), "out of range");
    EXPECT_PRED2(mentions, client.inject(FaultKind::Delay, 0ms, ensemble::kLongestFaultDelay + 1ms),
                 "out of range");
    EXPECT_PRED2(mentions, slowDisk(9, 1ms), "no server 9");
    EXPECT_PRED2(mentions, delayLink({1, 1}, 1ms), "no link");
    client.id += 100;
    EXPECT_PRED2(mentions, client.inject(FaultKind::Stall), "does not exist");
    EXPECT_TRUE(lab->view().faults.empty());
}

TEST_F(LabFaultsTest, ALongPathIsShortenedInTheTrace) {
    start(1);
    FaultClient reader(*lab);
    const FaultTrace trace(reader);
    EXPECT_FALSE(get(reader.session, "/" + std::string(10 * ensemble::kRecordedPathBytes, 'p')).has_value());
    ASSERT_TRUE(trace.shows("NoNode"));
    EXPECT_LT(trace.text().size(), 2 * ensemble::kRecordedPathBytes);
}

TEST_F(LabFaultsTest, AResetExpiresOlderSessionsInsteadOfRefusingThemForEver) {
    start(3, 2000);
    FaultClient old(*lab, -1, 40s);
    for (int count = 0; count < 5; ++count)
        ASSERT_TRUE(create(old.session, "/n-", "", jute::CreateMode::PersistentSequential).has_value());
    for (const ensemble::ResetStep& step : ensemble::resetSteps())
        ASSERT_EQ(outcome([&](auto done) { step(*lab, done); }), "");
    ASSERT_TRUE(isUp(*lab, 2));
    EXPECT_TRUE(old.reaches(client::SessionState::Expired));

    FaultClient fresh(*lab);
    ASSERT_EQ(fresh.inject(FaultKind::Disconnect), "");
    EXPECT_TRUE(fresh.reaches(client::SessionState::Connected, 1));
    EXPECT_EQ(fresh.session.status().session, fresh.id);
}

TEST_F(LabFaultsTest, TheHistoryHasNoValueAndNoPassword) {
    start(1);
    FaultClient writer(*lab);
    const auto logIn = [](client::Client& client, auto done) {
        client.addAuth({"digest", "ann:hunter2"}, done);
    };
    ASSERT_TRUE(writer.session.ask<void>(logIn, kPatience).has_value());
    ASSERT_TRUE(create(writer.session, "/pool", "password=hunter2").has_value());
    ASSERT_TRUE(get(writer.session, "/pool").has_value());

    const ensemble::LabRequests read = awaitRequests(*faults).value();
    EXPECT_EQ(std::ranges::count(read.page.records, jute::OpCode::Auth, &ensemble::RequestRecord::op), 1);
    EXPECT_EQ(std::ranges::count(read.page.records, "/pool", &ensemble::RequestRecord::path), 2);
    EXPECT_EQ(control::encodeRequests(read).find("hunter2"), std::string::npos);
}

TEST_F(LabFaultsTest, TheHistoryListsEachOperationOfRandomMultisWithItsOwnResult) {
    start(1);
    FaultClient writer(*lab);
    ASSERT_TRUE(create(writer.session, "/pool", "").has_value());
    ensemble::RequestCursor cursor = awaitRequests(*faults).value().page.next;

    Rng rng(1);
    for (int round = 0; round < 50; ++round) {
        // A write to /pool succeeds. A deletion of any other path fails, and rolls back the whole multi.
        std::vector<client::Op> operations;
        std::vector<std::string> paths;
        for (auto left = 1 + rng.below(4); left > 0; --left) {
            paths.push_back(rng.below(4) == 0 ? "/missing" + std::to_string(left) : "/pool");
            if (paths.back() == "/pool")
                operations.emplace_back(client::SetDataOp{"/pool", {}});
            else
                operations.emplace_back(client::DeleteOp{paths.back()});
        }
        const auto send = [&](client::Client& client, auto done) { client.multi(operations, done); };
        (void)writer.session.ask<std::vector<client::OpOutcome>>(send, kPatience);

        const ensemble::RequestPage page = awaitRequests(*faults, cursor).value().page;
        cursor = page.next;
        ASSERT_EQ(page.records.size(), 1 + paths.size());
        EXPECT_EQ(page.dropped, 0);

        const auto cause =
            std::ranges::find_if(paths, [](const std::string& path) { return path != "/pool"; });
        auto part = page.records.begin();
        for (auto path = paths.begin(); path != paths.end(); ++path) {
            ++part;
            EXPECT_EQ(part->path, *path);
            EXPECT_EQ(part->result == jute::ErrorCode::NoNode, path == cause);
            EXPECT_EQ(part->wasRolledBack(), cause != paths.end() && path != cause);
        }
    }
}

TEST_F(LabFaultsTest, TheHistoryIsBoundedAndCountsWhatItDrops) {
    start(1);
    FaultClient reader(*lab);
    ensemble::RequestCursor cursor = awaitRequests(*faults).value().page.next;
    for (const std::size_t pathBytes : {std::size_t{1}, ensemble::kRecordedPathBytes / 2}) {
        constexpr std::size_t kSent = ensemble::kRequestLogRecords + 7;
        std::size_t responses = 0;
        reader.session.use([&](client::Client& client) {
            for (std::size_t count = 0; count < kSent; ++count)
                client.exists("/" + std::string(pathBytes, 'p'), {}, [&](const auto&) { ++responses; });
        });
        ASSERT_TRUE(reader.session.runUntil([&] { return responses == kSent; }, kPatience));

        const ensemble::LabRequests read = awaitRequests(*faults, cursor).value();
        EXPECT_EQ(std::ssize(read.page.records) + read.page.dropped, std::int64_t{kSent});
        EXPECT_EQ(read.page.dropped == 7, pathBytes == 1);
        EXPECT_LT(control::encodeRequests(read).size(), ensemble::kRequestPageBytes + 4096);
        cursor = read.page.next;
    }
}

TEST_F(LabFaultsTest, AllWatchesAreCountedAndSomeAreListed) {
    start(1);
    FaultClient watcher(*lab);
    std::size_t responses = 0;
    watcher.session.use([&](client::Client& client) {
        for (std::size_t index = 0; index <= ensemble::kListedWatches; ++index)
            client.addWatch(
                "/" + std::to_string(index), jute::AddWatchMode::PersistentRecursive, [](const auto&) {},
                [&](const auto&) { ++responses; });
    });
    ASSERT_TRUE(watcher.session.runUntil([&] { return responses > ensemble::kListedWatches; }, kPatience));

    const ensemble::LabClient listed = awaitRequests(*faults).value().clients.at(0);
    EXPECT_EQ(listed.watchCount, std::int64_t{ensemble::kListedWatches + 1});
    ASSERT_EQ(listed.watches.size(), ensemble::kListedWatches);
    EXPECT_EQ(listed.watches.front().kind, tree::WatchKind::Recursive);
}

TEST(RequestLog, DropsARequestWhosePathWasOverwrittenWhileItWaited) {
    ensemble::RequestLog log;
    const ensemble::RequestLog::Entry waiting{.path = log.store("/slow")};
    const std::string path(1000, 'p');
    for (std::size_t bytes = 0; bytes <= ensemble::kRequestPageBytes; bytes += path.size())
        log.add({.path = path});

    const ensemble::RequestPage before = log.read({});
    EXPECT_EQ(std::ranges::count(before.records, path, &ensemble::RequestRecord::path),
              std::ssize(before.records));
    log.addEntry(waiting);
    EXPECT_TRUE(log.read(before.next).records.empty());
    EXPECT_EQ(log.read(before.next).dropped, 1);
}

TEST(RequestHistory, ReportsAnExpiryOnceAndForgetsOldClientsWithoutReusingTheirNumbers) {
    constexpr auto kSessions = SessionId{ensemble::kRememberedEndedClients + 1};
    ensemble::RequestHistory history;
    std::map<Sid, ensemble::ServerSessions> servers;
    for (SessionId session = 1; session <= kSessions; ++session)
        for (const Sid sid : {1, 2})
            servers[sid].requests.records.push_back(
                {.type = ensemble::RequestRecord::Type::Expired, .session = session, .server = sid});
    history.update(servers, {}, [](SessionId) { return false; });

    const ensemble::LabRequests read = history.read({});
    EXPECT_EQ(read.page.next.position, kSessions);
    ASSERT_EQ(read.clients.size(), ensemble::kListedEndedClients);
    EXPECT_EQ(read.clients.back().number, kSessions);

    history.markConsoleSession(kSessions);
    EXPECT_EQ(history.read({}).page.records.back().client, -1);
    history.removeServer(2, {});
    EXPECT_EQ(history.read({}).page.records.back().type, ensemble::RequestRecord::Type::Gap);
}

TEST(RequestHistory, TheConsolesPollsDoNotDisplaceAnIdleApplication) {
    ensemble::RequestHistory history;
    history.markConsoleSession(2);
    std::map<Sid, ensemble::ServerSessions> servers;
    std::vector<ensemble::RequestRecord>& records = servers[1].requests.records;
    records.push_back({.session = 1, .op = jute::OpCode::Create});
    records.insert(records.end(), 3 * ensemble::kRequestLogRecords,
                   {.session = 2, .op = jute::OpCode::Exists});
    records.push_back({.session = 2, .op = jute::OpCode::Delete});
    history.update(servers, {}, [](SessionId) { return false; });

    const ensemble::RequestPage page = history.read({}).page;
    EXPECT_EQ(page.records.front().op, jute::OpCode::Create);
    EXPECT_EQ(page.records.back().op, jute::OpCode::Delete);
}

TEST_F(LabFaultsTest, AServerThatNeverRespondsCausesATimeout) {
    struct SilentServer : ensemble::ServerFaults {
        void setFaults(ensemble::FaultPlan, ensemble::ReportSink, std::function<void()>) override {}
        void querySessions(ensemble::SessionQuery, std::function<void(ensemble::ServerSessions)>) override {}
    };
    start(1);
    const auto silent = std::make_shared<SilentServer>();
    net::LoopThread thread;
    LabFaults impatient(*lab, thread, [] {}, 20ms);
    impatient.setServers({{7, silent}});
    faults = &impatient;
    EXPECT_NE(slowDisk(7, 1ms).find("Server 7 is not responding"), std::string::npos);
    thread.finish();
}

TEST_F(LabFaultsTest, AnExpiryThatIsNeverCommittedCausesATimeout) {
    struct StuckLeader : ensemble::ServerFaults {
        void setFaults(ensemble::FaultPlan, ensemble::ReportSink, std::function<void()> done) override {
            done();
        }
        void querySessions(ensemble::SessionQuery,
                           std::function<void(ensemble::ServerSessions)> done) override {
            ensemble::ServerSessions response;
            response.serving = response.leads = true;
            response.sessions.push_back({5, 4000, 0});
            done(response);
        }
    };

    start(1);
    const auto stuck = std::make_shared<StuckLeader>();
    net::LoopThread thread;
    LabFaults impatient(*lab, thread, [] {}, 500ms);
    impatient.setServers({{1, stuck}});

    EXPECT_NE(injectFault(impatient, {FaultKind::Expire, 5}).find("has not been committed"),
              std::string::npos);
    thread.finish();
}

TEST_F(LabFaultsTest, EndWhenTheirServerIsRemoved) {
    start(3);
    ASSERT_EQ(all(*lab, Verb::Stop), "");
    ASSERT_EQ(slowDisk(3, 1ms), "");
    ASSERT_EQ(delayLink({1, 3}, 1ms), "");
    ASSERT_EQ(outcome([&](auto done) { lab->act(Verb::RemoveServer, 3, done); }), "");
    EXPECT_TRUE(eventually([&] { return lab->view().faults.empty(); }));
}

TEST(SessionSurvey, OnlyTheCurrentLeaderDecidesThatASessionHasEnded) {
    ensemble::ServerSessions former, follower;
    former.serving = former.leads = follower.serving = true;
    former.epoch = 1;
    follower.epoch = 2;
    ensemble::ServerSessions current = former;
    current.epoch = 2;
    EXPECT_FALSE(SessionSurvey({{1, former}, {2, follower}}).hasEnded(5));
    EXPECT_TRUE(SessionSurvey({{1, former}, {2, follower}, {3, current}}).hasEnded(5));
    current.sessions.push_back({5, 4000, 0});
    EXPECT_FALSE(SessionSurvey({{1, former}, {2, follower}, {3, current}}).hasEnded(5));
}

TEST(SessionProbe, CountsTheUnansweredRequestsThatItForgets) {
    ensemble::RequestLog log;
    SessionProbe probe;
    probe.recordInto(log, 1);
    server::ClientLink connection;
    connection.session = 5;
    for (std::size_t xid = 0; xid < kProbedRequestLimit + 3; ++xid)
        probe.requested(connection, static_cast<std::int32_t>(xid), jute::OpCode::Sasl,
                        jute::encode(jute::PathRecord{"secret"}));
    probe.closed(connection);

    const ensemble::RequestPage page = log.read({});
    EXPECT_EQ(page.next.position, std::int64_t{kProbedRequestLimit + 1}) << "one record is the disconnection";
    EXPECT_EQ(page.next.requests, std::int64_t{kProbedRequestLimit + 3});
    EXPECT_EQ(page.records.front().path, "") << "a SASL token is not a path";
}

} // namespace
} // namespace zk::local
