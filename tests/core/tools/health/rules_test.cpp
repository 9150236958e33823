// Checks that each rule raises and clears its finding, and that harmless conditions raise none. With
// VIV_REWRITE=1, the last test regenerates the tables in resources/help/findings.md.
#include "health/rules.h"
#include "modelled_ensemble.h"
#include "tests/manual/generated.h"

#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <iterator>
#include <random>

namespace zk::health {
namespace {

using Model = ModelledEnsemble;
using ModelChange = void (*)(Model&);

struct ModelledIncident {
    std::string_view id;
    Severity severity;
    int polls; // The finding must be present after this many polls.
    ModelChange begin, end;
    std::string_view message; // The title and the evidence.
};

void restoreServers(Model& m) {
    m.eachRound = nullptr;
    m.servers = Model().servers;
    m.writesPerSecond = 0;
    m.znodesPerSecond = 0;
    m.unseenFollowers = 0;
    m.surveyed.clear();
}

void stopServers(Model& m, int polls = 1) {
    for (Model::Server& each : m.servers)
        each.state = State::Down;
    m.poll(polls);
}

// clang-format off
const ModelledIncident kModelledIncidents[] = {
    {"no-quorum", Severity::Critical, 1,
     [](Model& m) { m.servers[0].state = m.servers[1].state = State::Down, m.servers[2].state = State::NotServing; },
     restoreServers,
     "No quorum among the reachable servers. The ensemble accepts no writes, unless servers that cannot be reached "
     "from this machine still form a quorum. Cannot be reached: 1 (zk1:2181), 2 (zk2:2181). "
     "Not serving: 3 (zk3:2181)."},
    {"quorum-unknown", Severity::Critical, 1,
     [](Model& m) { m.monitor({0}, 3), m.servers[0].state = State::NotServing; }, restoreServers,
     "No monitored server is serving clients."},
    {"quorum-unknown", Severity::Critical, 1,
     [](Model& m) { m.monitor({0}, 3), m.servers[0].state = State::NotResponding; }, restoreServers,
     "No monitored server responds."},
    {"quorum-unknown", Severity::Critical, 1, [](Model& m) { for (auto& each : m.servers) each.state = State::Down; },
     restoreServers, "They have failed, or cannot be reached from this machine."},
    {"no-quorum", Severity::Critical, 1, [](Model& m) { for (auto& each : m.servers) each.state = State::NotServing; },
     restoreServers, "The ensemble has no quorum. No writes or new sessions are accepted."},
    {"login-rejected", Severity::Warning, 1, [](Model& m) { m.tracker.setLoginProblem(Sentence::data("wrong password")); },
     [](Model& m) { m.tracker.setLoginProblem({}); }, "are incomplete: wrong password"},
    {"no-quorum", Severity::Critical, 1, [](Model& m) { m.servers[0].state = m.servers[1].state = State::NotServing; },
     restoreServers, "The ensemble has no quorum."},
    {"two-leaders", Severity::Critical, 2, [](Model& m) { m.servers[0].state = State::Leading; }, restoreServers,
     "report that they lead or are standalone: 1 (zk1:2181), 3 (zk3:2181). A leader that has lost its quorum commits nothing"},
    {"zxid-decreased", Severity::Critical, 1, [](Model& m) { m.zxid = Zxid(1, 0); },
     [](Model& m) { stopServers(m), restoreServers(m), m.zxid = Zxid(8, 0); },
     "Data has probably been lost. The zxid of server 3 decreased from 0x7000003e8 to 0x100000000."},
    {"members-disagree", Severity::Critical, 2, [](Model& m) { m.servers[1].extraZnodes = -3; }, restoreServers,
     "Server 2 has different data than the leader. At zxid 0x7000003e8 it has 4,997 znodes, but the leader has 5,000."},
    {"members-disagree", Severity::Critical, 1,
     [](Model& m) { m.servers[1].metrics["digest_mismatches_count"] = 4; }, restoreServers,
     "Digest mismatches since it started: 4."},
    {"server-lists-differ", Severity::Warning, 1, [](Model& m) { m.servers[1].serverList["server.4"] = "zk4:2888:3888"; },
     restoreServers, "Server 2 has the line server.4=zk4:2888:3888. Server 1 has no line server.4."},
    {"known-defects", Severity::Info, 1, [](Model& m) { m.servers[0].version = "3.6.3"; }, restoreServers,
     "This list is incomplete for 3.6.3, because releases before 3.8 are unsupported"},
    {"member-hung", Severity::Warning, 1, [](Model& m) { m.servers[1].state = State::NotResponding; },
     restoreServers, "Server 2 (zk2:2181) is not responding."},
    {"member-down", Severity::Warning, 1, [](Model& m) { m.servers[1].state = State::Down; }, restoreServers,
     "Server 2 (zk2:2181) is down. The leader does not count it as a follower. The last poll failed: connection refused."},
    {"member-down", Severity::Warning, 2, [](Model& m) { m.servers[1].state = State::Down, m.unseenFollowers = 1; },
     restoreServers, "Server 2 (zk2:2181) cannot be reached from this machine. The leader reports that all voters follow it."},
    {"member-down", Severity::Warning, 1, [](Model& m) { m.servers[2].state = State::Down; }, restoreServers,
     "Server 3 (zk3:2181) is down or cannot be reached from this machine."},
    {"member-looking", Severity::Warning, 2, [](Model& m) { m.monitor({0, 1}, 3), m.servers[0].state = State::NotServing; },
     restoreServers, "Either it has not joined the quorum, or it is the leader and has leaderServes=no."},
    {"no-failure-tolerated", Severity::Warning, 1, [](Model& m) { m.servers[1].state = State::Down; }, restoreServers,
     "One more failure will stop the ensemble. Only 2 of 3 voters are serving"},
    {"member-down", Severity::Warning, 1, [](Model& m) { m.monitor({1, 2}, 3), m.servers[0].state = State::Down; },
     restoreServers, "The leader counts only 2 of 3 voters."},
    {"member-looking", Severity::Warning, 2, [](Model& m) { m.servers[0].state = State::NotServing; }, restoreServers,
     "Server 1 (zk1:2181) is not part of the quorum."},
    {"no-failure-tolerated", Severity::Warning, 1,
     [](Model& m) { m.srvrOnly = true, m.servers[1].state = State::NotResponding; }, restoreServers,
     "may stop the ensemble. Of the 3 known voters, only 2 are confirmed to be serving. Not responding: 2 (zk2:2181)."},
    {"no-failure-tolerated", Severity::Warning, 3,
     [](Model& m) { m.srvrOnly = true, m.monitor({0, 1, 2}, {}), m.servers[1].state = State::Down; }, restoreServers,
     "may stop the ensemble. Of the 3 known voters, only 2 are confirmed to be serving."},
    {"read-flood", Severity::Info, 3,
     [](Model& m) { m.writesPerSecond = 16, m.connect(0, "10.0.0.9", "GETD", 703), m.connect(1, "10.0.0.1", "SETD", 20); },
     restoreServers, "Client 10.0.0.9 sends many reads. Session 0x1 sends 703 of the 723 requests per second"},
    {"small-ensemble", Severity::Info, 1, [](Model& m) { m.monitor({2}, {}), m.servers[2].state = State::Standalone; },
     [](Model& m) { restoreServers(m), m.monitor({0, 1, 2}, 3); }, "A standalone server tolerates no failure."},
    {"known-defects", Severity::Info, 1, [](Model& m) { m.servers[0].version = "3.9.6"; }, restoreServers,
     "Apache ZooKeeper 3.9.6 has known defects that can lose or expose data. Defects known on 2026-11-04: CVE-2026-100235, "
     "CVE-2026-100252, CVE-2026-100300, CVE-2026-115448. Some apply only to certain configurations. Distributions often backport"},
    {"certificate-expiring", Severity::Warning, 1,
     [](Model& m) { m.certificate = {{m.wallTime().ms - 90 * 86'400'000LL}, WallTime{m.wallTime().ms + 7'505'000}}; },
     [](Model& m) { m.certificate = {}; },
     "A server's certificate expires in 2 h. Clients will then be unable to connect. Affected servers: 1, 2, 3."},
    {"slow-disk", Severity::Critical, 4,
     [](Model& m) { m.writesPerSecond = 50, m.servers[1].fsyncMs = 840, m.servers[1].behind = 52; },
     [](Model& m) { m.servers[1].fsyncMs = 2, m.servers[1].behind = 0; },
     "Server 2 has a slow disk. On average, fsync takes 840 ms there and 2.0 ms on the fastest other server."},
    {"slow-disk", Severity::Warning, 4,
     [](Model& m) { m.writesPerSecond = 5; for (auto& each : m.servers) each.fsyncMs = 300; },
     [](Model& m) { for (auto& each : m.servers) each.fsyncMs = 2; }, "fsync takes 300 ms there."},
    {"slow-disk", Severity::Warning, 3,
     [](Model& m) { m.eachRound = [&m] { ++m.servers[0].metrics["fsync_threshold_exceed_count"]; }; },
     [](Model& m) { m.eachRound = nullptr, m.writesPerSecond = 5; }, "2 recent fsyncs exceeded the server's warning threshold."},
    {"member-lagging", Severity::Warning, 2,
     [](Model& m) { m.writesPerSecond = 50, m.eachRound = [&m] { m.servers[0].behind += 250; }; }, restoreServers,
     "It is at least 498 transactions behind. The delay is at least 5 s."},
    {"member-lagging", Severity::Warning, 3, [](Model& m) { m.writesPerSecond = 1000, m.servers[0].behind = 3000; },
     restoreServers, "Server 1 lags behind the leader. It is at least 2,960 transactions behind"},
    {"member-lagging", Severity::Warning, 2,
     [](Model& m) { m.writesPerSecond = 5, m.eachRound = [&m] { m.servers[2].behind += 25; }; }, restoreServers,
     "Server 3 is the leader, but lags behind its followers. It has not applied 25 transactions that server 1 had at least 5 s earlier."},
    {"repeated-elections", Severity::Warning, 3, [](Model& m) { m.eachRound = [&m] { m.elect(2); }; }, restoreServers,
     "There were at least 3 elections in the last 10 min."},
    {"sessions-expiring", Severity::Warning, 1,
     [](Model& m) {
         m.connect(0, "10.2.0.17", "PING", 1, 6), m.poll();
         m.servers[0].connections.clear(), m.servers[2].metrics["stale_sessions_expired"] += 6;
     },
     restoreServers,
     "It made at least 6 attempts in the last 60 s."},
    {"write-flood", Severity::Warning, 3,
     [](Model& m) { m.writesPerSecond = 900, m.connect(0, "10.0.0.9", "SETD", 900), m.connect(1, "10.0.0.1", "GETD", 5000); },
     restoreServers,
     "Client 10.0.0.9 floods the ensemble with writes. The ensemble commits 900 writes per second; the usual rate is 0. "
     "Session 0x1 sends 900 requests per second."},
    {"write-flood", Severity::Warning, 3,
     [](Model& m) { m.srvrOnly = true, m.writesPerSecond = 900, m.znodesPerSecond = 900; }, restoreServers,
     "The tree grows by 900 znodes per second."},
    {"write-flood", Severity::Info, 3, [](Model& m) { m.srvrOnly = true, m.writesPerSecond = 900; }, restoreServers,
     "The write rate has risen sharply."},
    {"write-flood", Severity::Info, 3, [](Model& m) { m.writesPerSecond = 70, m.connect(0, "10.0.0.9", "SETD", 70); },
     restoreServers, "Client 10.0.0.9 sends most of the writes."},
    {"write-flood", Severity::Info, 3,
     [](Model& m) { m.monitor({1, 2}, 3), m.writesPerSecond = 200, m.connect(1, "10.0.0.1", "GETD", 200); }, restoreServers,
     "The polls do not show who sends them."},
    {"slow-requests", Severity::Warning, 1,
     [](Model& m) { m.eachRound = [&m] { m.tracker.addTiming({Timing::Request::Sync, Model::address(0), std::chrono::milliseconds(4900)}, false); }; },
     [](Model& m) { m.eachRound = [&m] { m.tracker.addTiming({Timing::Request::Sync, Model::address(0), std::chrono::milliseconds(2)}, false); }; },
     "Requests are slow. A sync took 4.9 s. It was sent to zk1:2181. The fastest four-letter word took 1.0 ms."},
    {"slow-requests", Severity::Warning, 2,
     [](Model& m) {
         m.eachRound = [&m] { m.servers[2].metrics["cnt_updatelatency"] += 1, m.servers[2].metrics["sum_updatelatency"] += 2296; };
     },
     restoreServers, "In a recent poll, writes through server 3 took 2296 ms on average."},
    {"watch-flood", Severity::Warning, 2,
     [](Model& m) { m.connect(1, "10.0.0.9", "EXIS", 10'000), m.poll(), m.servers[1].metrics["watch_count"] = 50'000; },
     restoreServers,
     "The servers hold 50,200 watches; the usual number is 300. They rose fastest on server 2, whose busiest client then was 10.0.0.9."},
    {"connection-limit", Severity::Warning, 1, [](Model& m) { m.connect(0, "10.0.0.9", "PING", 0, 50); },
     restoreServers, "Client 10.0.0.9 holds 50 of the 60 connections"},
    {"connection-limit", Severity::Warning, 1, [](Model& m) { m.servers[0].metrics["connection_rejected"] = 9; },
     restoreServers, "Server 1 rejects connections. Connections rejected in the last 60 s: at least 9."},
    {"descriptor-limit", Severity::Critical, 1,
     [](Model& m) { m.servers[0].metrics["open_file_descriptor_count"] = 1000; }, restoreServers,
     "It uses 1,000 of 1,024."},
    {"tree-growing", Severity::Warning, 60, [](Model& m) { m.writesPerSecond = 50, m.znodesPerSecond = 50; },
     restoreServers, "It grew steadily from 5,250 to 20,000 znodes in 4 min, which is 50 per second."},
    {"tree-growing", Severity::Warning, 720, [](Model& m) { m.writesPerSecond = 4, m.znodesPerSecond = 4; },
     restoreServers, "in 59 min, which is 240 per minute."},
    {"tree-growing", Severity::Warning, 60,
     [](Model& m) { m.eachRound = [&m] { m.servers[2].metrics["approximate_data_size"] += 2e6; }; }, restoreServers,
     "Its data grew steadily from 2.86 MB to 115 MB in 4 min."},
    {"data-directory-growing", Severity::Warning, 1, [](Model& m) { m.servers[0].metrics["logdir_size"] = 4e10; },
     restoreServers, "Its snapshots and logs take 37.3 GB, but the tree holds only 977 kB."},
    {"large-value", Severity::Warning, 6, [](Model& m) { m.surveyed = {{"/big", 900'000, 0, 88, 0}}; }, restoreServers,
     "The value of /big is near the packet limit. It has 879 kB, and the assumed limit is 1.00 MB (jute.maxbuffer). Servers do not report that limit. If yours differs, enter it in the monitoring settings, or use --packet-limit."},
    {"large-child-list", Severity::Critical, 6, [](Model& m) { m.surveyed = {{"/q", 0, 60'000, 1'200'000, 0}}; },
     restoreServers, "The child list of /q exceeds the packet limit. Listing its 60,000 children takes about 1.14 MB"},
    {"large-child-list", Severity::Warning, 60,
     [](Model& m) {
         m.surveyed = {{"/q", 0, 20'000, 400'000, 0}};
         m.eachRound = [&m] { m.surveyed[0].children += 1, m.surveyed[0].listBytes += 20; };
     },
     restoreServers, "The child list of /q will exceed the packet limit in about 44 h."},
    {"sequence-overflow", Severity::Critical, 6, [](Model& m) { m.surveyed = {{"/q", 0, 0, 88, 0x7fff'ffff}}; },
     restoreServers, "The sequence numbers under /q are used up."},
    {"sequence-overflow", Severity::Warning, 60,
     [](Model& m) { m.surveyed = {{"/q", 0, 0, 88, 1'500'000'000}}, m.eachRound = [&m] { m.surveyed[0].sequence += 5000; }; },
     restoreServers, "The sequence numbers under /q will overflow in about 7 days."},
    {"zxid-overflow", Severity::Warning, 20,
     [](Model& m) { m.elect(2), m.zxid = Zxid(8, 4'000'000'000), m.writesPerSecond = 1000; }, [](Model& m) { m.elect(1); },
     "The zxid will overflow in about 3 days. The counter of epoch 8 is at 4,000,100,000 of 4,294,967,295."},
};

struct HarmlessCondition {
    std::string_view what;
    ModelChange begin;
};

const HarmlessCondition kHarmlessConditions[] = {
    {"heavy load from several sessions, polled at different moments", [](Model& m) {
         m.writesPerSecond = 20'000;
         for (std::size_t index = 0; index < 3; ++index) m.connect(index, "10.0.0.1", index == 0 ? "SETD" : "GETD", 30'000);
         m.connect(1, "10.0.0.1", "SETD", 30'000);
         m.servers[2].delay = std::chrono::milliseconds(200);
         m.eachRound = [&m] { for (auto& each : m.servers) each.metrics["logdir_size"] += 2e7; };
     }},
    {"a busy reader beside several writers", [](Model& m) {
         m.writesPerSecond = 1000, m.connect(0, "10.0.0.1", "GETD", 3000), m.connect(1, "10.0.0.2", "SETD", 250, 4);
     }},
    {"writes that were received in an earlier burst", [](Model& m) { m.writesPerSecond = 200, m.connect(0, "10.0.0.1", "SETD", 0); }},
    {"bursts of reads", [](Model& m) {
         m.connect(0, "10.0.0.1", "GETD", 0);
         m.eachRound = [&m, round = 0]() mutable { m.servers[0].connections.back().received += ++round % 2 * 50'000; };
     }},
    {"a mixed load whose writes are seen in every other poll", [](Model& m) {
         m.connect(0, "10.0.0.1", "GETD", 1000);
         m.eachRound = [&m] { m.writesPerSecond = 1000 - m.writesPerSecond; };
     }},
    {"a certificate that is issued daily", [](Model& m) {
         m.certificate = {{m.wallTime().ms - 16 * 3'600'000}, WallTime{m.wallTime().ms + 8 * 3'600'000}};
     }},
    {"one election", [](Model& m) { m.elect(0); }},
    {"followers that still report the previous epoch", [](Model& m) { m.elect(2), m.servers[0].behind = (1LL << 32) - 1000; }},
    {"znode counts that differ while writes are applied", [](Model& m) { m.writesPerSecond = 10, m.eachRound = [&m] { m.servers[0].extraZnodes = m.zxid.counter() % 3; }; }},
    {"occasional syncs of less than a second", [](Model& m) {
         m.writesPerSecond = 10, m.servers[0].metrics["max_fsynctime"] = 900;
         m.eachRound = [&m] { m.servers[0].fsyncMs = m.servers[0].fsyncMs == 2 ? 900 : 2; };
     }},
    {"a single import", [](Model& m) { m.znodes += 500'000; }},
    {"a queue that fills and drains", [](Model& m) { m.eachRound = [&m] { m.znodes = m.znodes < 25'000 ? m.znodes + 2000 : 5000; }; }},
    {"a few expiries among many sessions", [](Model& m) {
         m.servers[0].metrics["num_alive_connections"] = 5000;
         m.eachRound = [&m] { ++m.servers[2].metrics["stale_sessions_expired"]; };
     }},
    {"many connections from different addresses", [](Model& m) {
         for (int host = 0; host < 10; ++host) m.connect(0, "10.0.0." + std::to_string(host), "PING", 1, 10);
     }},
    {"a large value that does not grow", [](Model& m) { m.surveyed = {{"/big", 600'000, 0, 88, 0}}; }},
    {"a large value under a raised limit", [](Model& m) {
         m.tracker.setPacketLimit(8 << 20), m.surveyed = {{"/big", 2'000'000, 0, 88, 0}};
     }},
    {"a high zxid of Keeper", [](Model& m) { m.product = Product::Keeper, m.zxid = Zxid(7, 4'290'000'000); }},
    {"voters that are not monitored", [](Model& m) { m.srvrOnly = true, m.monitor({0}, 3); }},
    {"a leader with leaderServes=no", [](Model& m) { m.servers[2].state = State::NotServing; }},
    {"an observer", [](Model& m) { m.servers.emplace_back().state = State::Observing, m.monitor({0, 1, 2, 3}, 3); }},
};
// clang-format on

TEST(Rules, EachIncidentRaisesOneFindingThatStaysAndThenClears) {
    for (const ModelledIncident& incident : kModelledIncidents) {
        SCOPED_TRACE(incident.message);
        Model model;
        ASSERT_TRUE(model.poll(10).findings.empty());
        incident.begin(model);
        model.poll(incident.polls);
        const Finding* finding = model.finding(incident.id);
        EXPECT_TRUE(finding);
        if (!finding) continue;
        const std::string message = finding->title.english() + ". " + finding->evidence.english();
        EXPECT_NE(message.find(incident.message), std::string::npos) << message;
        EXPECT_EQ(finding->severity, incident.severity);
        EXPECT_TRUE(finding->remedy);

        const WallTime since = finding->since;
        model.poll(8);
        EXPECT_TRUE(model.finding(incident.id) && model.finding(incident.id)->since.ms == since.ms);
        incident.end(model);
        for (int round = 0; round < 500 && model.finding(incident.id); ++round)
            model.poll();
        EXPECT_FALSE(model.finding(incident.id));
        EXPECT_FALSE(model.eventTexts(Event::Kind::FindingCleared).empty());
    }
}

TEST(Rules, HarmlessConditionsRaiseNothingInTenMinutes) {
    for (const HarmlessCondition& condition : kHarmlessConditions) {
        for (const int quietPolls : {0, 10}) {
            Model model;
            model.poll(quietPolls);
            condition.begin(model);
            model.poll(120);
            EXPECT_EQ(model.eventTexts(Event::Kind::FindingRaised), std::vector<std::string>())
                << condition.what << ", after " << quietPolls << " polls";
        }
    }
}

// Hides one command of one server, all commands but srvr, or members. Returns the IDs of the omissions that
// would state this.
std::vector<std::string_view> withholdEvidence(Model& model, std::mt19937& random) {
    const std::size_t server = random() % 3;
    const char* const words[] = {"mntr", "cons", "conf"};
    switch (random() % 4) {
    case 0: model.refused[server] = words[random() % 3]; return {"commands-not-allowed"};
    case 1: model.srvrOnly = true; return {"commands-not-allowed"};
    case 2: model.monitor({server, (server + 1) % 3}, 3); break;
    default:
        model.srvrOnly = random() % 2 == 0;
        model.monitor({server}, random() % 2 == 0 ? std::optional<std::size_t>(3) : std::nullopt);
    }
    return {"voters-unknown", kMembersNotMonitored};
}

TEST(WithheldEvidence, AnIncidentIsFoundOrItsEvidenceIsReportedAsMissing) {
    for (const unsigned seed : test::SeedRange(400)) {
        std::mt19937 random(seed);
        const ModelledIncident& incident = kModelledIncidents[random() % std::size(kModelledIncidents)];
        if (incident.severity == Severity::Info || incident.polls > 20) continue;
        SCOPED_TRACE(incident.message);

        // The evidence is missing from the start. The incident may then choose other members to monitor.
        Model model;
        std::mt19937 same = random;
        withholdEvidence(model, same);
        model.poll(10);
        incident.begin(model);
        const std::vector<std::string_view> ids = withholdEvidence(model, random);
        const Verdict verdict = model.poll(incident.polls).verdict();
        if (verdict.outcome() != Verdict::Outcome::NoneFound) continue;

        EXPECT_TRUE(std::ranges::any_of(ids, [&](std::string_view id) { return verdict.hasOmission(id); }))
            << verdict.summary();
        EXPECT_FALSE(verdict.hasOmission(kMembersNotMonitored)) << verdict.summary();
        EXPECT_LE(std::ranges::count(model.servers, State::Down, &Model::Server::state),
                  model.unseenFollowers)
            << verdict.summary();
    }
}

TEST(WithheldEvidence, AHealthyEnsembleIsCleanAndNeverBecomesAProblem) {
    for (const unsigned seed : test::SeedRange(50)) {
        std::mt19937 random(seed);
        Model complete, partial;
        complete.writesPerSecond = partial.writesPerSecond = static_cast<std::int64_t>(random() % 10);
        EXPECT_EQ(complete.poll(3).verdict().summary(), "Quorum: 3 of 3 voters are serving.");

        withholdEvidence(partial, random);
        const Verdict verdict = partial.poll(3).verdict();
        EXPECT_NE(verdict.outcome(), Verdict::Outcome::Found);
        EXPECT_FALSE(verdict.isClean());
    }
}

TEST(WithheldEvidence, ASyncThatOutlastsSeveralPollsIsFound) {
    for (const unsigned seed : test::SeedRange(20)) {
        std::mt19937 random(seed);
        Model model;
        model.writesPerSecond = static_cast<std::int64_t>(1 + random() % 9);
        ASSERT_TRUE(model.poll(3).verdict().isClean());

        // A server counts a sync only when it completes, so undo the ten that the model adds in each round.
        Model::Server& stalled = model.servers[random() % 3];
        stalled.fsyncMs = 0;
        model.eachRound = [&] { stalled.metrics["cnt_fsynctime"] -= 10; };

        const Verdict verdict = model.poll(static_cast<int>(2 + random() % 3)).verdict();
        EXPECT_EQ(verdict.outcome(), Verdict::Outcome::Found) << verdict.summary();
    }
}

TEST(WithheldEvidence, TheDefaultWhitelistIsOneShortOmission) {
    Model model;
    model.srvrOnly = true;
    const Verdict verdict = model.poll(3).verdict();

    EXPECT_EQ(verdict.outcome(), Verdict::Outcome::NoneFound);
    EXPECT_EQ(verdict.summary(), "Quorum: 3 of 3 voters are serving. Missing information: disks, digests, "
                                 "watches, sessions, limits, directory sizes.");
    EXPECT_EQ(verdict.remedy(),
              "Specify the AdminServer port, or add mntr,cons,conf,dirs to 4lw.commands.whitelist.");
}

TEST(Rules, AFloodThatIsAlreadyRunningShowsInThreePolls) {
    Model model;
    model.writesPerSecond = 600;
    model.znodesPerSecond = 600;
    model.connect(0, "10.0.0.9", "CREA", 600);
    model.servers[1].state = State::NotResponding;
    model.poll(3);
    ASSERT_TRUE(model.finding("write-flood"));
    EXPECT_EQ(model.finding("write-flood")->severity, Severity::Warning);
    EXPECT_EQ(model.finding("write-flood")->client, "10.0.0.9");
    ASSERT_TRUE(model.finding("member-hung"));
    EXPECT_EQ(model.finding("member-hung")->member, Model::address(1));

    model.surveyed = {{"/queue", 0, 0, 88, 0}};
    model.eachRound = [&] { model.surveyed[0].children += 3000; };
    model.poll(12);
    EXPECT_EQ(model.finding("write-flood")->path, "/queue");
}

TEST(Rules, OneSteadyWriterIsInformationButASurgeStaysAWarning) {
    for (const int quietPolls : {0, 10}) {
        Model model;
        model.poll(quietPolls);
        model.writesPerSecond = 500;
        model.connect(0, "10.0.0.9", "SETD", 500);
        model.poll(200);
        ASSERT_TRUE(model.finding("write-flood"));
        EXPECT_EQ(model.finding("write-flood")->severity,
                  quietPolls > 0 ? Severity::Warning : Severity::Info);
    }
}

TEST(Rules, AReaderIsNotBlamedForTheWritesOfShortSessions) {
    Model model;
    model.writesPerSecond = 300;
    model.connect(0, "10.0.0.1", "SETD", 300);
    model.eachRound = [&] { model.servers[0].metrics["packets_received"] += 3000; };
    model.poll();
    model.servers[0].connections[0].lastOperation = "GETD";
    model.poll(8);
    EXPECT_EQ(model.eventTexts(Event::Kind::FindingRaised), std::vector<std::string>());
}

TEST(Rules, SteadyLoadIsAWarningOnlyOnceItHasAdded5000Znodes) {
    for (const unsigned seed : test::SeedRange(60)) {
        std::mt19937 random(seed);
        Model model;
        model.srvrOnly = true;
        model.writesPerSecond = static_cast<std::int64_t>(100 + random() % 800);
        model.znodesPerSecond = random() % 2 == 0 ? static_cast<double>(model.writesPerSecond) : 0;

        const double before = model.poll().members[0].value(Metric::Znodes).value();
        model.poll(2);
        const Finding* finding = model.finding("write-flood");
        EXPECT_EQ(finding != nullptr, model.znodesPerSecond > 0);
        EXPECT_EQ(finding != nullptr && finding->isProblem(), model.znodes - before >= 5000);
    }
}

TEST(Rules, AClearingFindingDoesNotContradictTheMembers) {
    Model model;
    model.servers[0].state = State::NotResponding;
    model.poll(2);
    EXPECT_FALSE(model.finding("member-hung")->clearing);
    const std::string measured = model.finding("member-hung")->evidence.english();
    model.servers[0].state = State::Following;
    ASSERT_EQ(model.poll().findings.size(), 2u);
    EXPECT_EQ(model.finding("member-hung")->evidence.english(), "Last observed 5 s ago: " + measured);
    for (const Finding& finding : model.report.findings) {
        EXPECT_TRUE(finding.clearing && finding.title.english().starts_with("No longer observed: "));
        EXPECT_TRUE(finding.evidence.english().starts_with("Last observed ")) << finding.evidence;
    }
}

TEST(Rules, AChangeInTheNumberOfVotersIsOneEvent) {
    Model model;
    model.poll(2);
    model.events.clear();
    model.monitor({0, 1, 2}, 4);
    model.monitor({0, 1, 2}, 4);
    model.monitor({0, 1, 2}, std::nullopt);
    model.poll();
    ASSERT_EQ(std::ranges::count(model.events, Event::Kind::StateChanged, &Event::kind), 1);
    EXPECT_EQ(model.events.front().text, "The number of voters changed from 3 to 4");
}

TEST(Rules, ForecastsEndWhenTheGrowthDoes) {
    const auto current = [](const Model& model) {
        return std::ranges::count(model.report.findings, false, &Finding::clearing);
    };

    for (const int growingPolls : {600, 2000}) {
        Model model;
        model.zxid = Zxid(7, 3'800'000'000);
        model.surveyed = {{"/q", 0, 20'000, 400'000, 0}};
        model.poll(50);

        model.writesPerSecond = 1000;
        model.znodesPerSecond = 100;
        model.connect(0, "10.0.0.1", "CREA", 500, 2);
        model.eachRound = [&] { model.surveyed[0].children += 1, model.surveyed[0].listBytes += 20; };
        model.poll(growingPolls);
        for (const char* const id : {"large-child-list", "zxid-overflow", "tree-growing"})
            EXPECT_TRUE(model.finding(id)) << id << " after " << growingPolls;

        // A trickle of writes continues, and the number of znodes jitters.
        model.writesPerSecond = 1;
        model.znodesPerSecond = 3;
        model.eachRound = [&] { model.znodesPerSecond = -model.znodesPerSecond; };
        model.poll(18);
        EXPECT_EQ(current(model), 0) << growingPolls;
        EXPECT_TRUE(model.poll(6).findings.empty()) << growingPolls;
    }
}

TEST(Rules, GrowthInBurstsKeepsItsForecast) {
    Model model;
    model.surveyed = {{"/q", 0, 20'000, 400'000, 0}};
    int round = 0;
    model.eachRound = [&] {
        if (++round % 60 == 0) model.surveyed[0].children += 60, model.surveyed[0].listBytes += 1200;
    };
    model.poll(720);
    model.events.clear();
    model.poll(720);
    EXPECT_TRUE(model.finding("large-child-list"));
    EXPECT_EQ(model.eventTexts(Event::Kind::FindingCleared), std::vector<std::string>());
}

TEST(Rules, LosingSightOfAMemberNeitherResolvesNorCausesAProblem) {
    Model model;
    model.servers[0].metrics["open_file_descriptor_count"] = 1000;
    model.servers[0].metrics["watch_count"] = 50'000;
    model.connect(0, "10.0.0.1", "PING", 1);
    model.poll(3);
    model.servers[0].state = State::Down;
    model.unseenFollowers = 1;
    model.poll(60);
    EXPECT_EQ(model.report.members[0].state, State::Unknown);
    EXPECT_EQ(model.report.quorum.tolerated, 1u);
    EXPECT_EQ(model.report.sessions->front().status, SessionInfo::Status::Unknown);
    for (const std::string& text : model.eventTexts(Event::Kind::FindingCleared))
        EXPECT_EQ(text.find("descriptors"), std::string::npos);
    model.servers[0].state = State::Following;
    model.unseenFollowers = 0;
    model.poll(5);
    EXPECT_FALSE(model.finding("watch-flood"));
}

TEST(Rules, TwoAddressesAreTwoLeadersOnlyIfTheirZxidsDiffer) {
    Model model;
    model.srvrOnly = true;
    model.servers[0].state = State::Leading;
    model.writesPerSecond = 5;
    model.poll(5);
    EXPECT_FALSE(model.finding("two-leaders"));
    EXPECT_EQ(model.report.quorum.summary, "Quorum: at least 2 of 3 voters are serving");
    model.writesPerSecond = 0;
    model.servers[0].behind = 1;
    model.poll(2);
    EXPECT_TRUE(model.finding("two-leaders"));
}

TEST(Rules, TheRemedyForALostQuorumMentionsStoppedVotersOnlyIfSomeAreUnreachable) {
    Model model;
    for (const State state : {State::NotServing, State::Down}) {
        model.servers[0].state = state;
        model.servers[1].state = model.servers[2].state = State::NotServing;
        model.poll(2);

        ASSERT_NE(model.finding("no-quorum"), nullptr);
        const std::string remedy = model.finding("no-quorum")->remedy.english();
        EXPECT_EQ(remedy.find("stopped") != std::string::npos, state == State::Down) << remedy;
        EXPECT_NE(remedy.find("viv explain"), std::string::npos) << remedy;
    }
}

TEST(Rules, FindingsDoNotFlap) {
    Model model;
    for (int round = 0; round < 30; ++round) {
        model.servers[0].state = round % 2 == 0 ? State::NotResponding : State::Following;
        model.servers[1].metrics["open_file_descriptor_count"] = round % 10 == 0 ? 830 : 800;
        model.poll();
    }
    EXPECT_EQ(model.report.findings.size(), 3u);
    EXPECT_EQ(model.eventTexts(Event::Kind::FindingRaised).size(), 3u);
}

TEST(Rules, ARestartIsReportedAsDataLossOnlyIfTheZxidDecreased) {
    for (const unsigned seed : test::SeedRange(50)) {
        std::mt19937 random(seed);
        Model model;
        model.srvrOnly = random() % 2 == 0;
        model.zxid = Zxid(1 + int(random() % 3), 100);
        model.writesPerSecond = static_cast<std::int64_t>(random() % 10);
        model.poll(3);
        stopServers(model, static_cast<int>(1 + random() % 100));

        const bool losesData = random() % 2 == 0;
        if (losesData) model.zxid = Zxid();
        model.servers = Model().servers;
        model.elect(random() % 3);

        // The finding outlasts the polls that showed the loss, even if new writes pass the earlier zxid.
        for (const int polls : {1, 100}) {
            model.poll(polls);
            EXPECT_EQ(model.finding("zxid-decreased") != nullptr, losesData) << seed;
        }
    }
}

TEST(Rules, ALeaderThatRestartsStandaloneHasLostNoData) {
    Model model;
    model.monitor({2}, {});
    model.elect(2);
    model.poll(3);
    stopServers(model);

    model.servers[2].state = State::Standalone;
    model.zxid = Zxid(7, 1000);
    model.poll(3);
    EXPECT_FALSE(model.finding("zxid-decreased"));
}

TEST(Rules, ADisagreementIsKeptWhileWritesHideIt) {
    Model model;
    model.servers[0].extraZnodes = 1;
    model.poll(2);
    model.writesPerSecond = 10;
    model.poll(20);
    EXPECT_TRUE(model.finding("members-disagree"));
    model.servers[0].state = State::NotServing;
    model.poll();
    model.servers[0] = {};
    EXPECT_TRUE(model.poll(5).findings.empty());
}

TEST(WithheldEvidence, WritesDoNotHideDifferentNumbersOfZnodes) {
    for (const unsigned seed : test::SeedRange(60)) {
        std::mt19937 random(seed);
        Model model;
        model.srvrOnly = true;
        model.writesPerSecond = static_cast<std::int64_t>(2 + random() % 20);
        model.znodesPerSecond = static_cast<double>(random() % 2);

        // A healthy member is off by the transactions that it lacks, and by one that is in flight.
        const bool hasDiverged = random() % 2 == 0, isInStep = random() % 2 == 0;
        Model::Server& member = model.servers[random() % 2];
        unsigned round = 0;
        model.eachRound = [&] {
            member.behind = isInStep ? 0 : static_cast<std::int64_t>(1 + random() % 5);
            member.extraZnodes = static_cast<double>(-member.behind - (hasDiverged ? 62 : 0));
            if (isInStep && ++round % 3 != seed % 3) member.extraZnodes -= static_cast<double>(random() % 2);
        };

        using enum Verdict::Outcome;
        const Verdict::Outcome ifDiverged = isInStep ? Found : CannotTell;
        EXPECT_EQ(model.poll(3).verdict().outcome(), hasDiverged ? ifDiverged : NoneFound);
    }
}

TEST(Rules, OnlyALastingDifferenceAtTheSameZxidIsADisagreement) {
    for (const unsigned seed : test::SeedRange(200)) {
        std::mt19937 random(seed);
        Model model;
        model.srvrOnly = true;
        model.writesPerSecond = random() % 3 == 0 ? 0 : static_cast<std::int64_t>(1 + random() % 500);
        model.znodesPerSecond = static_cast<double>(model.writesPerSecond * std::int64_t(random() % 3));
        for (Model::Server& each : model.servers)
            each.version = random() % 2 == 0 ? "3.8.0" : "3.9.3";

        // On a busy server, up to four consecutive polls count a znode whose transaction is in flight.
        const double lost = random() % 2 == 0 ? 0 : static_cast<double>(1 + random() % 50);
        int round = 0;
        model.eachRound = [&] {
            const bool isInFlight = lost == 0 && model.writesPerSecond > 0 && ++round % 5 != 0;
            model.servers[0].extraZnodes = isInFlight ? static_cast<double>(random() % 2) : -lost;
        };

        const Verdict::Outcome early = model.poll(3).verdict().outcome();
        EXPECT_TRUE(lost == 0 || early != Verdict::Outcome::NoneFound);
        for (const int polls : {2, 1, 1, 10}) {
            model.poll(polls);
            EXPECT_EQ(model.finding("members-disagree") != nullptr, lost > 0);
        }
    }
}

TEST(Rules, BuiltInZnodesOfAnotherReleaseAreNotADisagreement) {
    for (const double missing : {1, 49}) {
        Model model;
        model.servers[0].version = "3.4.13";
        model.servers[0].extraZnodes = -missing;
        EXPECT_EQ(model.poll(6).verdict().hasOmission("znode-counts"), missing == 1);
        EXPECT_EQ(model.finding("members-disagree") != nullptr, missing > 1);
    }
}

TEST(Rules, ADisagreementIsNotResolvedWithoutAComparison) {
    for (const State state : {State::Down, State::NotServing, State::NotResponding, State::Following}) {
        Model model;
        model.servers[0].extraZnodes = -49;
        model.poll(3);
        ASSERT_NE(model.finding("members-disagree"), nullptr);

        model.servers[0].state = state;
        model.poll(5);
        model.servers[0].state = State::Following;
        model.servers[0].version = "3.8.0";
        model.servers[0].behind = 1;
        model.writesPerSecond = 100;
        model.poll(70);
        for (const std::string& text : model.eventTexts(Event::Kind::FindingCleared))
            EXPECT_EQ(text.find("different data"), std::string::npos);
    }
}

TEST(Rules, EarlierDigestMismatchesAreAProblemUntilATransactionMatches) {
    for (const unsigned seed : test::SeedRange(60)) {
        std::mt19937 random(seed);
        const bool isRepaired = random() % 2 == 0, isIdle = random() % 3 == 0;
        Model model;
        const auto mismatch = [&model] { ++model.servers[0].metrics["digest_mismatches_count"]; };
        for (Model::Server& each : model.servers)
            each.metrics["digest_mismatches_count"] = static_cast<double>(1 + random() % 100);

        // The monitor starts either before the repair, or after it.
        model.writesPerSecond = 5;
        model.eachRound = mismatch;
        const bool startsEarly = random() % 2 == 0;
        model.poll(startsEarly ? 5 : 0);
        model.elect(1 + random() % 2);
        if (isRepaired || isIdle) model.eachRound = nullptr;
        if (isIdle) model.writesPerSecond = 0;

        model.poll(startsEarly ? 7 : 3);
        const Finding* finding = model.finding("members-disagree");
        ASSERT_EQ(finding == nullptr, isRepaired && !isIdle);
        if (finding) {
            EXPECT_EQ(finding->severity, isIdle ? Severity::Warning : Severity::Critical);
        }

        model.writesPerSecond = 0;
        model.eachRound = nullptr;
        EXPECT_EQ(model.poll(seed % 10 == 0 ? 70 : 5).findings.empty(), isRepaired && !isIdle);
    }
}

TEST(Rules, AStuckMemberIsFoundAtAnyWriteRate) {
    for (const unsigned seed : test::SeedRange(60)) {
        std::mt19937 random(seed);
        Model model;
        const bool isOld = random() % 2 == 0, isIdle = random() % 2 == 0;
        for (Model::Server& each : model.servers)
            each.version = isOld ? "3.8.0" : "3.9.7";

        Model::Server& stuck = model.servers[random() % 3];
        stuck.behind = static_cast<std::int64_t>(1 + random() % 10);
        if (!isIdle) model.eachRound = [&] { model.zxid = Zxid(model.zxid.value + 1), ++stuck.behind; };

        // An idle server of the old release may only be holding back its last commits.
        model.poll(3);
        EXPECT_EQ(model.finding("member-lagging") == nullptr, isOld && isIdle);
    }
}

TEST(Rules, AFirewallIsNotReportedAsAFailedServer) {
    for (const unsigned seed : test::SeedRange(40)) {
        std::mt19937 random(seed);
        Model model;
        Model::Server& silent = model.servers[random() % 2];
        silent.state = State::NotResponding;
        silent.dropsPackets = random() % 2 == 0;
        model.unseenFollowers = static_cast<int>(random() % 2);

        const bool isFiltered = silent.dropsPackets && model.unseenFollowers == 1;
        const Report& report = model.poll(static_cast<int>(4 + random() % 8));
        EXPECT_EQ(report.verdict().outcome(),
                  isFiltered ? Verdict::Outcome::CannotTell : Verdict::Outcome::Found);
        EXPECT_EQ(report.quorum.tolerated, 0u);
    }
}

TEST(Rules, ServersThatHaveNeverRespondedMayRequireTls) {
    for (const bool haveResponded : {false, true}) {
        Model model;
        if (haveResponded) model.poll(3);
        for (auto& server : model.servers)
            server.state = State::NotResponding;
        model.poll(3);

        ASSERT_TRUE(model.finding("member-hung"));
        const std::string remedy = model.finding("member-hung")->remedy.english();
        EXPECT_EQ(remedy.find("TLS") == std::string::npos, haveResponded) << remedy;
    }
}

TEST(Rules, AFailedTunnelDoesNotReduceTheFailureTolerance) {
    for (const std::size_t index : {0, 1, 2})
        for (const bool srvrOnly : {false, true}) {
            Model model;
            model.srvrOnly = srvrOnly;
            model.poll(3);

            model.servers[index].state = State::Down;
            model.servers[index].noAccess = true;
            model.unseenFollowers = 1;
            for (int round = 0; round < 4; ++round) {
                model.poll();
                EXPECT_EQ(model.finding("no-failure-tolerated"), nullptr) << index << " " << round;
            }
        }
}

TEST(Rules, AStandaloneMemberDoesNotDescribeTheEnsemble) {
    for (const std::size_t index : {0, 1}) {
        Model model;
        model.servers[index].state = State::Standalone;
        EXPECT_EQ(model.poll(3).quorum.summary, "Quorum: at least 2 of 3 voters are serving");
        EXPECT_TRUE(model.finding("two-leaders"));
        EXPECT_FALSE(model.finding("small-ensemble"));
    }
}

TEST(WithheldEvidence, Release34OmitsItsServerListAndDigests) {
    Model model;
    model.monitor({0, 1, 2}, {});
    for (Model::Server& each : model.servers) {
        each.version = "3.4.13";
        each.metrics.erase("digest_mismatches_count");
    }

    const Verdict verdict = model.poll(3).verdict();
    EXPECT_EQ(verdict.outcome(), Verdict::Outcome::NoneFound);
    EXPECT_TRUE(verdict.hasOmission("no-server-list") && verdict.hasOmission("no-digests"));
}

TEST(Rules, ARestartIsNotAdvisedWhileTheLeaderCountsAMemberThatDoesNotRespond) {
    for (const bool isCounted : {false, true}) {
        Model model;
        model.unseenFollowers = isCounted ? 1 : 0;
        model.servers[0].state = State::NotResponding;
        model.poll();

        ASSERT_TRUE(model.finding("member-hung"));
        EXPECT_EQ(model.finding("member-hung")->remedy.english().starts_with("Do not restart"), isCounted);
    }
}

TEST(Rules, AMemberThatOnlyTheLeaderReachesIsInformation) {
    Model model;
    model.unseenFollowers = 1;
    model.servers[0].state = State::NotResponding;
    model.poll();
    EXPECT_TRUE(model.finding("member-hung")) << "the leader may not have noticed yet";
    const Report& report = model.poll(20);
    ASSERT_EQ(report.findings.size(), 1u);
    EXPECT_EQ(report.findings[0].severity, Severity::Info);
    EXPECT_EQ(report.quorum.tolerated, 1u);
}

TEST(Rules, ADirectoryThatIsNotPurgedForTwoDaysIsReported) {
    Model model;
    model.eachRound = [&] {
        model.now += Model::kInterval * 575;
        model.servers[0].metrics["logdir_size"] += 1e8;
    };
    model.poll(59);
    EXPECT_FALSE(model.finding("data-directory-growing"));
    model.poll();
    EXPECT_TRUE(model.finding("data-directory-growing"));
}

TEST(Rules, ADefectIsKnownFromItsFirstReleaseToTheFixOfEachSeries) {
    const auto names = [](const char* version, std::string_view defect, Product product = Product::Apache) {
        Model model;
        model.product = product;
        model.servers[0].version = version;
        model.poll(2);
        EXPECT_TRUE(model.isQuiet());
        const Finding* finding = model.finding("known-defects");
        return finding != nullptr && finding->evidence.english().find(defect) != std::string::npos;
    };

    for (const char* version : {"3.6.0", "3.7.2", "3.8.3", "3.9.0", "3.9.1"})
        EXPECT_TRUE(names(version, "CVE-2024-23944")) << version;
    for (const char* version : {"3.5.10", "3.8.4", "3.8.10", "3.9.2"})
        EXPECT_FALSE(names(version, "CVE-2024-23944")) << version;
    for (const char* version : {"3.8.8", "3.9.7", "3.10.0", "4.0.0", "", "3"})
        EXPECT_FALSE(names(version, "")) << version;

    EXPECT_TRUE(names("3.5.10", "CVE-2026-115448") && names("3.7.2", "CVE-2026-100252"));
    EXPECT_TRUE(names("3.8.4", "ZOOKEEPER-4785") && names("3.9.1", "ZOOKEEPER-4785"));
    EXPECT_FALSE(names("3.8.5", "ZOOKEEPER-4785") || names("3.8.0", "incomplete"));
    EXPECT_FALSE(names("3.9.3", "", Product::Vivarium) || names("3.9.3", "", Product::Keeper));
}

TEST(Rules, EveryRuleHasAnIncident) {
    for (const rules::Rule& rule : rules::table())
        EXPECT_NE(std::ranges::find(kModelledIncidents, rule.id, &ModelledIncident::id),
                  std::end(kModelledIncidents))
            << rule.id;
}

TEST(GeneratedReference, Findings) {
    std::string conditions = "| Finding | Severity | Condition | Needs |\n|---|---|---|---|\n";
    std::string remedies = "| Finding | What to do |\n|---|---|\n";
    for (const rules::Rule& rule : rules::table()) {
        const std::string start = "| `" + std::string(rule.id) + "` | ";
        conditions += start + std::string(name(rule.severity)) + " | " + std::string(rule.detects) + " | " +
                      std::string(rule.needs) + " |\n";
        remedies += start + rule.remedy.english() + " |\n";
    }
    zk::test::expectGeneratedBlock("findings.md", "conditions", conditions);
    zk::test::expectGeneratedBlock("findings.md", "remedies", remedies);
}

} // namespace
} // namespace zk::health
