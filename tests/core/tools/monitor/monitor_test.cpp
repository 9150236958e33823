// Monitors real Vivarium servers, and fake servers that hang or refuse commands.
#include "monitor/service.h"

#include "monitor/exchange.h"
#include "monitor/poller.h"
#include "net/loop_thread.h"
#include "tests/core/runtime/host/hosts.h"
#include "tests/core/runtime/net/certificates.h"
#include "tests/core/tools/monitor/fakes.h"

#ifndef _WIN32
#include "launch/tunnel.h"
#include "tests/core/runtime/launch/sshd.h"
#endif

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

#include <algorithm>
#include <atomic>
#include <deque>
#include <filesystem>
#include <fstream>
#include <set>

namespace zk::monitor {
namespace {

using namespace std::chrono_literals;
using health::Command;
using health::Report;
using health::State;
using host::eventually;

std::optional<std::string> onlySrvr(const std::string& word) {
    if (word != "srvr") return word + " is not executed because it is not in the whitelist.\n";
    return "Zookeeper version: 3.9.3-c26634f\nConnections: 1\nZxid: 0x7\nMode: standalone\nNode count: 5\n";
}

bool mentions(const Sentence& message, std::string_view part) {
    return message.english().find(part) != std::string::npos;
}

class MonitorTest : public testing::Test {
  protected:
    MonitorTest() {
        options.interval = 20ms;
        options.timeout = host::kPatience;
    }
    void start(std::vector<client::Address> servers, net::Tunnels tunnels = nullptr) {
        monitor.reset();
        published_.reset();
        options.connection.connect.servers = std::move(servers);
        service = makeService(std::move(tunnels));
        monitor = service->start(options, [this](std::shared_ptr<const Report> next) {
            const std::lock_guard lock(mutex_);
            mostLeaders = std::max(mostLeaders.load(), count(*next, State::Leading));
            published_ = std::move(next);
        });
    }
    // Waits until the latest report satisfies the condition, which finds it in `report`.
    testing::AssertionResult reports(const std::function<bool()>& condition) {
        const bool met = eventually([&] {
            const std::lock_guard lock(mutex_);
            if (published_) report = *published_;
            return published_ && condition();
        });
        auto result = testing::AssertionResult(met);
        for (const health::Member& each : report.members)
            result << client::toString(each.address) << " " << health::name(each.state) << " " << each.problem
                   << "\n";
        return result;
    }
    static int count(const Report& in, State state) {
        return static_cast<int>(std::ranges::count(in.members, state, &health::Member::state));
    }
    bool has(int members, State state) const { return count(report, state) == members; }
    bool hasGap(std::string_view part) const {
        return std::ranges::any_of(report.gaps,
                                   [&](const health::Gap& gap) { return mentions(gap.missing, part); });
    }
    std::vector<health::Reply> send(Command command, std::optional<client::Address> member = {}) {
        std::vector<health::Reply> replies;
        std::promise<void> done;
        monitor->send(
            std::move(command), std::move(member),
            [&](health::Reply reply) { replies.push_back(std::move(reply)); }, [&] { done.set_value(); });
        done.get_future().wait();
        return replies;
    }
    Sentence problemOf(Command command, std::optional<client::Address> member = {}) {
        return send(std::move(command), std::move(member)).at(0).problem;
    }
    // Starts three servers whose configuration has client ports, and returns their addresses.
    std::vector<client::Address> startEnsemble() {
        config::ServerConfig config = host::standalone(directory);
        config.whitelist = {"*"};
        std::vector<client::Address> addresses;
        for (Sid id = 1; id <= 3; ++id) {
            const auto endpoint = [] { return config::Endpoint{"127.0.0.1", host::freePort()}; };
            config.servers[id] = {id, endpoint(), endpoint(), config::Role::Participant, endpoint()};
            addresses.push_back({"127.0.0.1", config.servers[id].client->port});
        }

        for (const auto& [id, server] : config.servers) {
            config.self = id;
            config.client = *server.client;
            config.dataDir = directory / std::to_string(id);
            host::Host& started = hosts.emplace_back(id, events);
            EXPECT_EQ(host::outcome([&](auto done) { started.start(config, done); }), "");
        }

        EXPECT_TRUE(eventually([&] {
            return std::ranges::all_of(hosts, [](host::Host& each) { return each.view().serving; });
        }));
        return addresses;
    }
    std::string stop(std::size_t index) {
        return host::outcome([&](auto done) { hosts.at(index).stop(done); });
    }

  private:
    std::mutex mutex_;
    std::shared_ptr<const Report> published_;

  protected:
    host::Directory directory;
    host::Record events;
    std::deque<host::Host> hosts;
    health::MonitorOptions options;
    Report report;
    std::atomic<int> mostLeaders = 0, tunnelsRunning = 0;
    std::unique_ptr<health::MonitorService> service;
    std::unique_ptr<health::Monitor> monitor;
};

TEST_F(MonitorTest, DiscoversAnEnsembleAndFollowsItsMembers) {
    const auto servers = startEnsemble();
    std::size_t leader = 0;
    while (hosts.at(leader).view().state != trace::ServerState::Leading)
        ++leader;

    const std::uint16_t port = servers[leader].port;
    options.connection.connect.chroot = "/missing";
    start({{"localhost", port}, {"127.0.0.1", port}});
    ASSERT_TRUE(reports([&] {
        return has(1, State::Leading) && has(2, State::Following) && report.surveyed &&
               std::ranges::count(*report.sessions, true, &health::SessionInfo::isMonitor) == 4;
    }));

    ASSERT_EQ(report.members.size(), 3u);
    EXPECT_EQ(mostLeaders, 1);
    for (const health::Member& member : report.members) {
        EXPECT_TRUE(member.id && member.inConfiguration && member.zxid);
        EXPECT_EQ(member.product, health::Product::Vivarium);
        EXPECT_EQ(member.sources, (health::Sources{true, true, true, false}));
    }

    ASSERT_EQ(stop((leader + 1) % 3), "");
    ASSERT_TRUE(reports([&] { return has(1, State::Down); }));
    ASSERT_EQ(stop(leader), "");
    ASSERT_TRUE(reports([&] { return has(2, State::Down) && has(1, State::NotServing); }));
}

TEST_F(MonitorTest, TimesASyncOnEachMemberWithoutAddingWrites) {
    start(startEnsemble());
    const auto hasSynced = [&] {
        return has(2, State::Following) &&
               std::ranges::all_of(report.members, [](const health::Member& each) {
                   return each.timing && each.timing->request == health::Timing::Request::Sync &&
                          each.timing->server == each.address;
               });
    };
    ASSERT_TRUE(reports([&] { return hasSynced() && report.surveyed; }));

    const std::size_t first = report.rounds;
    ASSERT_TRUE(reports([&] { return report.rounds > first + 10 && hasSynced(); }));
    EXPECT_EQ(report.members.at(0).zxid.value().counter(), 4U) << "the only writes have opened the sessions";
    EXPECT_FALSE(report.verdict().hasOmission("not-timed"));
}

TEST_F(MonitorTest, AMemberThatRefusesSessionsIsReportedAsNotTimed) {
    const FakeServer server(onlySrvr);
    start({server.address});
    EXPECT_TRUE(reports([&] { return report.verdict().hasOmission("not-timed") && !report.awaitsSession; }));
}

TEST(MonitorAccess, AnotherSaslLoginNeedsAnotherSession) {
    net::Loop loop;
    client::Options options;
    options.sasl = SaslOptions{.login = {.user = "alice", .password = "wrong"}};
    const Access access(loop, options, nullptr);
    EXPECT_TRUE(access.isFor(options));
    options.sasl->login.password = "right";
    EXPECT_FALSE(access.isFor(options));
}

TEST_F(MonitorTest, AHungMemberDoesNotDelayTheOthers) {
    const FakeServer hung(staySilent), healthy(onlySrvr);
    options.timeout = 1h;
    start({hung.address, healthy.address});
    ASSERT_TRUE(reports([&] { return has(1, State::Standalone) && healthy.requests()["srvr"] > 5; }));
    EXPECT_TRUE(has(1, State::Unknown));
    EXPECT_EQ(hung.requests()["srvr"], 1u);
    options.timeout = 200ms;
    monitor->configure(options);
    EXPECT_TRUE(reports([&] { return has(1, State::Standalone) && has(1, State::NotResponding); }));
}

TEST_F(MonitorTest, SendsOnlyCheapWordsAndRemembersRefusals) {
    const FakeServer server(onlySrvr);
    start({server.address});
    ASSERT_TRUE(reports([&] { return report.rounds > kRareTopicPeriod + 2; }));
    EXPECT_EQ(report.members[0].zxid, Zxid(7));
    EXPECT_EQ(report.members[0].sources, (health::Sources{true, false, false, false}));
    auto requests = server.requests();
    EXPECT_EQ(requests.size(), 5u) << "neither wchc, wchp nor dump";
    for (const char* const word : {"mntr", "cons", "conf", "dirs"}) {
        EXPECT_GE(requests[word], 1u) << word;
        EXPECT_LE(requests[word], 1 + requests["srvr"] / kRefusalPeriod) << word;
    }
}

TEST_F(MonitorTest, AStatusPollSendsOnlySrvrEvenIfThatIsRefused) {
    const FakeServer allowing(onlySrvr), refusing([](const std::string&) { return onlySrvr("none"); });
    options.statusOnly = true;
    options.survey = false;
    options.membership.emplace().members.resize(2);
    options.membership->members[0].address = allowing.address;
    options.membership->members[1].address = refusing.address;
    start({allowing.address, refusing.address});
    ASSERT_TRUE(reports([&] { return report.rounds > 2; }));
    EXPECT_TRUE(has(1, State::Standalone) && has(1, State::Unknown));
    for (const FakeServer* server : {&allowing, &refusing}) {
        EXPECT_EQ(server->requests().size(), 1u);
        EXPECT_TRUE(server->requests().contains("srvr"));
    }
}

TEST_F(MonitorTest, KeeperRefusesByClosingTheConnection) {
    const FakeServer keeper([](const std::string& word) {
        return word == "srvr"
                   ? "ClickHouse Keeper version: v24.8.4.13-lts\nConnections: 0\nZxid: 9\nMode: leader\n"
                   : "";
    });
    start({keeper.address});
    ASSERT_TRUE(reports([&] { return report.rounds > 3; }));
    EXPECT_TRUE(has(1, State::Leading));
    EXPECT_TRUE(report.members[0].sources.cons) << "a Keeper without clients has nothing to list";
    auto requests = keeper.requests();
    EXPECT_LE(requests["mntr"], 1 + requests["srvr"] / kRefusalPeriod);
}

TEST_F(MonitorTest, ExplainsPortsThatAreNotZooKeeper) {
    const FakeServer web([](const std::string&) { return "HTTP/1.1 400 Bad Request\r\n\r\n"; });
    const FakeServer closing([](const std::string&) { return ""; });
    start({web.address, closing.address});
    ASSERT_TRUE(reports([&] { return has(2, State::Down) && report.surveyed; }));
    for (const health::Member& member : report.members)
        EXPECT_TRUE(
            mentions(member.problem, member.address == web.address ? "HTTP server" : "maxClientCnxns"))
            << member.problem;
}

TEST_F(MonitorTest, UsesTheAdminServerOnlyForItsOwnMember) {
    host::Server server(host::standalone(directory));
    server.config.client.port = host::freePort();
    server.config.whitelist = {"srvr"};
    server.config.admin.enabled = true;
    server.config.admin.at.port = host::freePort();
    ASSERT_EQ(server.start(), "");
    const client::Address address{"127.0.0.1", server.port()};
    const FakeServer refusing([](const std::string&) { return onlySrvr("ruok"); });
    start({refusing.address});
    ASSERT_TRUE(reports([&] { return report.rounds > 0; }));
    EXPECT_TRUE(has(1, State::Unknown));
    EXPECT_TRUE(mentions(report.members[0].problem, "4lw.commands.whitelist"));

    options.adminPort = server.config.admin.at.port;
    monitor->configure(options);
    ASSERT_TRUE(reports([&] { return has(1, State::Standalone); }));
    start({address});
    ASSERT_TRUE(reports([&] { return has(1, State::Standalone) && report.sessions->size() == 2; }));
    EXPECT_EQ(report.members[0].sources, (health::Sources{true, false, false, true}));
    EXPECT_TRUE(report.members[0].value(health::Metric::Watches));
    EXPECT_TRUE(send({Command::Kind::AdminServer, "stmk?traceMask=7"}).at(0).text.find("\"tracemask\" : 7") !=
                std::string::npos);
    EXPECT_TRUE(mentions(problemOf({Command::Kind::AdminServer, "nothing"}), "Unknown command"));
    EXPECT_TRUE(mentions(problemOf({Command::Kind::AdminServer, "snapshot"}), "HTTP status 401"));

    const FakeServer neighbour(onlySrvr);
    options.addedMembers = {neighbour.address};
    monitor->configure(options);
    ASSERT_TRUE(reports([&] { return has(2, State::Standalone) && hasGap("several members run on"); }));
    for (const health::Member& member : report.members)
        EXPECT_EQ(member.sources.adminServer, member.address == address);
}

TEST_F(MonitorTest, UsesTlsForEveryConnection) {
    const net::Authority authority;
    std::ofstream(directory / "server.pem") << authority.issue().both();
    std::ofstream(directory / "trust.pem") << authority.certificate();
    host::Server server(host::standalone(directory));
    server.config.secureClient = {"127.0.0.1", 0};
    server.config.tls.keyStore.location = directory / "server.pem";
    server.config.tls.trustStore.location = directory / "trust.pem";
    server.config.tls.clientAuth = ClientAuth::None;
    ASSERT_EQ(server.start(), "");
    const client::Address secure{"localhost", server.host.view().secureClientPort};
    const FakeServer plainAdmin([](const std::string&) { return "HTTP/1.1 400 Bad Request\r\n\r\n"; });
    options.adminPort = plainAdmin.address.port;
    options.connection.tls.emplace().trustStore = server.config.tls.trustStore;
    start({secure});
    ASSERT_TRUE(reports([&] { return has(1, State::Standalone) && hasGap("AdminServer of"); }));
    for (const auto& [request, times] : plainAdmin.requests())
        EXPECT_EQ(request[0], net::kTlsHandshakeByte) << request;

    options.adminTransport.scheme = health::AdminTransport::Scheme::Http;
    monitor->configure(options);
    EXPECT_TRUE(mentions(problemOf({Command::Kind::AdminServer, "ruok"}), "HTTP status 400"));
    EXPECT_TRUE(reports([&] { return has(1, State::Standalone) && hasGap("HTTP status 400"); }));
    const health::AdminTransport https{health::AdminTransport::Scheme::Https};
    EXPECT_TRUE(mentions(problemOf({Command::Kind::AdminServer, "ruok", {}, https}), "TLS"));

    options.connection.tls->trustStore.location = directory / "missing.pem";
    monitor->configure(options);
    ASSERT_TRUE(reports([&] { return has(1, State::Down); }));
    EXPECT_TRUE(mentions(report.members[0].problem, "missing.pem")) << report.members[0].problem;
}

// The proxy itself responds in place of the server, whose name only the proxy could resolve.
TEST_F(MonitorTest, AFailedAdminServerIsReportedAsACauseOfMissingSessions) {
    const FakeServer server(onlySrvr);
    const FakeServer admin([](const std::string&) { return "HTTP/1.1 404 Not Found\r\n\r\n"; });
    options.adminPort = admin.address.port;
    start({server.address});

    const auto explainsSessions = [](const health::Gap& gap) {
        return gap.affectsSessions && mentions(gap.missing, "AdminServer of");
    };
    EXPECT_TRUE(reports([&] { return std::ranges::any_of(report.gaps, explainsSessions); }));
}

TEST_F(MonitorTest, PollsThroughTheSocksProxy) {
    const std::string greeting("\5\1\0", 3), connect("\5\1\0\3\7zk.test\x08\x85", 14);
    const FakeServer proxy(
        onlySrvr, {{greeting, std::string("\5\0", 2)}, {connect, std::string("\5\0\0\1\0\0\0\0\0\0", 10)}});
    net::LoopThread thread;
    std::unique_ptr<Poller> poller;

    for (const std::uint64_t polls : {1u, 2u}) {
        std::promise<std::pair<health::Sample, std::string>> polled;
        thread.post([&] {
            if (!poller) {
                const auto access = std::make_shared<Access>(thread.loop(), client::Options(), nullptr);
                access->timeout = host::kPatience;
                access->proxies = [&] {
                    return net::ProxySettings{"socks=" + client::toString(proxy.address), ""};
                };
                poller =
                    std::make_unique<Poller>(access, client::Address{"zk.test", 2181}, std::nullopt, false);
            }
            poller->poll(Poller::Depth::Full, [&](health::Sample sample, const std::string& ip) {
                polled.set_value({std::move(sample), ip});
            });
        });

        const auto [sample, ip] = polled.get_future().get();
        EXPECT_EQ(sample.state, State::Standalone) << sample.problem;
        EXPECT_EQ(sample.zxid, Zxid(7));
        EXPECT_EQ(ip, "") << "the proxy's address must not be taken for the server's";
        EXPECT_EQ(proxy.requests()["srvr"], polls);
        EXPECT_GE(proxy.requests()[connect], polls);
    }

    thread.post([&] { poller.reset(); });
    thread.finish();
}

TEST_F(MonitorTest, DiscoveredMembersShareOneTunnel) {
    const auto servers = startEnsemble();
    options.connection.tunnel.emplace().ask = [](const TunnelQuestion&, const TunnelOptions::Answer& answer) {
        answer("secret");
    };

    // The name works only through the tunnel.
    start({{"behind.invalid", servers[0].port}},
          [this](net::Loop&, const TunnelOptions& tunnel, const std::vector<client::Address>& forwarded) {
              return std::make_shared<FakeTunnel>(tunnel, forwarded, tunnelsRunning);
          });
    ASSERT_TRUE(reports([&] {
        return has(1, State::Leading) && has(2, State::Following) && report.surveyed && tunnelsRunning == 1;
    }));
    EXPECT_EQ(report.members.size(), 3u);

    monitor.reset();
    service.reset();
    EXPECT_EQ(tunnelsRunning, 0);
}

#ifndef _WIN32
TEST_F(MonitorTest, DiscoversAndPollsThroughARealSsh) {
    if (!launch::Sshd::installed()) GTEST_SKIP() << "This test requires openssh-server.";
    launch::Sshd sshd(directory / "ssh");
    ASSERT_EQ(sshd.start(), "");
    sshd.know(sshd.hostKey());
    options.connection.tunnel = {"127.0.0.1", sshd.port(),       launch::Sshd::user(),
                                 sshd.key(),  sshd.knownHosts(), {}};
    start({startEnsemble().front()}, launch::makeTunnels({"ssh", {}, {"-F", "none"}}));
    ASSERT_TRUE(
        reports([&] { return has(1, State::Leading) && has(2, State::Following) && report.surveyed; }));
    ASSERT_EQ(stop(2), "");
    EXPECT_TRUE(reports([&] {
        return report.members.size() != 3 ||
               (has(1, State::Down) && mentions(report.members[2].problem, "was refused"));
    }));
    EXPECT_EQ(report.members.size(), 3U) << "no member may leave the list during the election";
    monitor.reset();
    service.reset();
}
#endif

TEST_F(MonitorTest, ATunnelThatIsNotOpenIsNeverBypassed) {
    const FakeServer server(onlySrvr);
    options.connection.tunnel.emplace().ask = [](const TunnelQuestion&, const TunnelOptions::Answer&) {};
    start({server.address});
    ASSERT_TRUE(reports([&] { return has(1, State::Down); }));
    EXPECT_TRUE(mentions(problemOf({Command::Kind::Word, "srvr"}), "does not support SSH tunnels"));

    options.timeout = 50ms;
    start({server.address}, [this](net::Loop&, const TunnelOptions& tunnel, const auto& forwarded) {
        return std::make_shared<FakeTunnel>(tunnel, forwarded, tunnelsRunning);
    });
    ASSERT_TRUE(reports([&] { return report.rounds > 0; }));
    EXPECT_TRUE(has(1, State::Unknown)) << "the user may still be typing the password";
    EXPECT_TRUE(server.requests().empty());
}

TEST_F(MonitorTest, AStalledOrClosedTunnelIsNotBlamedOnTheServer) {
    struct FixedRoute : net::Route {
        explicit FixedRoute(client::Address address) : end(std::move(address)) {}
        void find(const client::Address&, Found found) override { found(end); }
        Sentence trouble(const client::Address&) override { return {}; }
        client::Address end;
    };
    const auto reportsThrough = [&](const client::Address& end, const std::string& words, State state) {
        start({{"behind.invalid", 2181}}, [end](auto&&...) { return std::make_shared<FixedRoute>(end); });
        return reports([&] { return has(1, state) && mentions(report.members[0].problem, words); });
    };
    options.connection.tunnel.emplace();
    options.timeout = 500ms;

    boost::asio::io_context context; // The socket listens, but nothing reads from it.
    const boost::asio::ip::tcp::acceptor stalled(context, {boost::asio::ip::address_v4::loopback(), 0});
    EXPECT_TRUE(reportsThrough({"127.0.0.1", stalled.local_endpoint().port()}, "through the SSH tunnel",
                               State::NotResponding));
    if (net::kLocalSockets) {
        EXPECT_TRUE(reportsThrough({directory / "none", 0}, "the SSH tunnel has closed", State::Unknown));
    }
}

TEST_F(MonitorTest, NoSpellingOfSnapshotReachesAnUnsafeVersion) {
    // The client port reports a safe version, but the AdminServer is what would run the command.
    const FakeServer server(
        [](const std::string&) { return "Zookeeper version: 3.9.5-1\nMode: standalone\n"; });
    const FakeServer unsafe(adminServerOf("3.9.3-c26634f", "HTTP/1.1 200 OK\r\n\r\n{}"));
    const FakeServer safe(adminServerOf("3.9.4-7246445", "HTTP/1.1 200 OK\r\n\r\n{}"));
    options.interval = {};
    options.membership.emplace().members.emplace_back().address = server.address;
    start({server.address});

    for (const char* name : {"snapshot", "snap", "snap?streaming=false"}) {
        EXPECT_TRUE(
            mentions(problemOf({Command::Kind::AdminServer, name, unsafe.address.port}), "can corrupt"));
        EXPECT_EQ(send({Command::Kind::AdminServer, name, safe.address.port}).at(0).text, "{}");
    }

    for (const char* name :
         {"Snapshot", "%73napshot", "snapshot/", "snapshot;a", "./snap", "ruok/../snap", "/snap"})
        EXPECT_TRUE(
            mentions(problemOf({Command::Kind::AdminServer, name, unsafe.address.port}), "not a valid"));
    EXPECT_EQ(unsafe.requests().size(), 1u) << "only srvr";
}

TEST_F(MonitorTest, TlsMembersOnOneHostAreMatchedToAnAdminServerByTheirIds) {
    const FakeServer admin(
        [](const std::string&) { return "HTTP/1.1 200 OK\r\n\r\n{\"client_port\": -1, \"server_id\": 2}"; });
    const FakeServer first(staySilent), second(staySilent);
    options.interval = {};
    options.connection.tls.emplace();
    options.adminPort = admin.address.port;
    options.adminTransport.scheme = health::AdminTransport::Scheme::Http;
    options.membership = health::Membership{{{first.address, 1}, {second.address, 2}}, 2};
    start({});
    EXPECT_TRUE(mentions(problemOf({Command::Kind::AdminServer, "ruok"}, first.address), "several members"));
    EXPECT_EQ(problemOf({Command::Kind::AdminServer, "ruok"}, second.address).english(), "");
}

TEST_F(MonitorTest, OpensANewSessionAfterTheServerLostItsData) {
    host::Server server(host::standalone(directory));
    server.config.client.port = host::freePort();
    server.config.whitelist = {"*"};
    server.config.tickTime = 20ms;
    ASSERT_EQ(server.start(), "");

    start({{"127.0.0.1", server.port()}});
    std::set<SessionId> seen;
    const auto hasOpened = [&](std::size_t count) {
        for (const health::SessionInfo& session : *report.sessions)
            if (session.isMonitor) seen.insert(session.id);
        return seen.size() >= count;
    };
    ASSERT_TRUE(reports([&] { return hasOpened(2); }));

    ASSERT_EQ(server.stop(), "");
    server.config.dataDir = directory / "empty";
    ASSERT_EQ(server.start(), "");
    EXPECT_TRUE(reports([&] { return hasOpened(4); }));
}

TEST_F(MonitorTest, WithoutAnIntervalCommandsReachAllDiscoveredMembers) {
    options.interval = {};
    start({startEnsemble().front()});
    std::set<Sid> ids;
    for (const health::Reply& reply : send({Command::Kind::Word, "ruok"})) {
        EXPECT_EQ(reply.text, "imok") << reply.problem;
        ids.insert(reply.member.id.value_or(0));
    }
    EXPECT_EQ(ids, (std::set<Sid>{1, 2, 3}));
}

TEST_F(MonitorTest, CommandsAreValidatedAndRefusalsExplained) {
    const FakeServer server([](const std::string& word) {
        return word == "dump" ? std::string(kResponseLimitMiB * 1024 * 1024 + 1, 'x') : onlySrvr(word);
    });
    const FakeServer stranger(onlySrvr);
    options.interval = {};
    options.membership.emplace().members.emplace_back().address = server.address;
    start({server.address});
    EXPECT_TRUE(mentions(problemOf({Command::Kind::Word, "srvr\n"}), "not a valid four-letter word"));
    EXPECT_TRUE(
        mentions(problemOf({Command::Kind::AdminServer, "ruok?a b", server.address.port}), "not a valid"));
    EXPECT_TRUE(
        mentions(problemOf({Command::Kind::AdminServer, "../x", server.address.port}), "not a valid"));
    EXPECT_TRUE(mentions(problemOf({Command::Kind::AdminServer, "ruok"}), "port is not set"));
    EXPECT_TRUE(mentions(problemOf({Command::Kind::Word, "srvr"}, stranger.address), "not a member"));
    EXPECT_TRUE(server.requests().empty() && stranger.requests().empty());
    EXPECT_TRUE(mentions(problemOf({Command::Kind::Word, "wchc"}), "4lw.commands.whitelist"));
    EXPECT_TRUE(mentions(problemOf({Command::Kind::Word, "dump"}), "exceeds the limit of 16 MiB"));
}

TEST_F(MonitorTest, RepliesDoNotWaitForAHungMemberAndEndWithTheMonitor) {
    const FakeServer hung(staySilent), healthy(onlySrvr);
    options.interval = {};
    options.timeout = 1h;
    options.membership.emplace().members.resize(2);
    options.membership->members[0].address = hung.address;
    options.membership->members[1].address = healthy.address;
    start({});
    std::atomic<int> replies = 0;
    monitor->send(
        {Command::Kind::Word, "srvr"}, {}, [&](const health::Reply&) { ++replies; },
        [] { ADD_FAILURE() << "the hung member has not replied"; });
    EXPECT_TRUE(eventually([&] { return replies == 1; }));
    monitor.reset();
    service.reset();
    EXPECT_EQ(replies, 1);
}

} // namespace
} // namespace zk::monitor
