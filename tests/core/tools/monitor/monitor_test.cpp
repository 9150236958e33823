// Monitors real Vivarium servers, and fake servers that hang or refuse commands.
#include "monitor/service.h"

#include "monitor/exchange.h"
#include "monitor/poller.h"
#include "net/loop_thread.h"
#include "tests/core/runtime/host/hosts.h"
#include "tests/core/runtime/net/certificates.h"

#ifndef _WIN32
#include "launch/tunnel.h"
#include "tests/core/runtime/launch/sshd.h"
#endif

#include <algorithm>
#include <atomic>
#include <deque>
#include <filesystem>
#include <fstream>
#include <list>
#include <set>

namespace zk::monitor {
namespace {

using namespace std::chrono_literals;
using health::Command;
using health::Report;
using health::State;
using host::eventually;

// Responds to the first bytes of each connection and closes it. It refuses sessions.
class FakeServer {
  public:
    // Returns the response, or nothing to stay silent.
    using Respond = std::function<std::optional<std::string>(const std::string& request)>;

    // `handshake` has requests with fixed responses, after which the connection stays open.
    explicit FakeServer(Respond respond, std::map<std::string, std::string> handshake = {})
        : respond_(std::move(respond)), handshake_(std::move(handshake)) {
        std::promise<std::uint16_t> opened;
        thread_.post([&] {
            listener_ = *net::Listener::open(thread_.loop(), "127.0.0.1", 0, 64, Sentence::data("fake port"));
            listener_->accept([this](auto stream) { connections_.emplace_back(*this, std::move(stream)); },
                              [](const Sentence&) {});
            opened.set_value(listener_->port());
        });
        address = {"127.0.0.1", opened.get_future().get()};
    }
    ~FakeServer() {
        thread_.post([this] {
            connections_.clear();
            listener_.reset();
        });
        thread_.finish();
    }
    // Returns how often each request has arrived.
    std::map<std::string, std::uint64_t> requests() const {
        const std::lock_guard lock(mutex_);
        return requests_;
    }

    client::Address address;

  private:
    struct Connection : net::StreamUser {
        Connection(FakeServer& of, std::unique_ptr<net::Stream> open) : server(of), stream(std::move(open)) {
            stream->start(*this, out);
        }
        void received(std::string_view bytes) override {
            if (bytes.starts_with('\0')) return stream->close();
            {
                const std::lock_guard lock(server.mutex_);
                ++server.requests_[std::string(bytes)];
            }
            if (const auto known = server.handshake_.find(std::string(bytes));
                known != server.handshake_.end()) {
                out += known->second;
                return stream->flush();
            }
            const auto response = server.respond_(std::string(bytes));
            if (!response) return;
            out = *response;
            stream->closeWhenWritten(host::kPatience);
        }
        void lost(const Sentence&) override {}

        FakeServer& server;
        std::string out;
        std::unique_ptr<net::Stream> stream;
    };

    const Respond respond_;
    const std::map<std::string, std::string> handshake_;
    mutable std::mutex mutex_;
    std::map<std::string, std::uint64_t> requests_;
    net::LoopThread thread_;
    std::unique_ptr<net::Listener> listener_;
    std::list<Connection> connections_;
};

std::optional<std::string> onlySrvr(const std::string& word) {
    if (word != "srvr") return word + " is not executed because it is not in the whitelist.\n";
    return "Zookeeper version: 3.9.3-c26634f\nConnections: 1\nZxid: 0x7\nMode: standalone\nNode count: 5\n";
}

// Returns an AdminServer that reports this version, and sends `other` in response to every other command.
FakeServer::Respond adminServerOf(const std::string& version, std::string other) {
    return [version, text = std::move(other)](const std::string& request) {
        if (!request.starts_with("GET /commands/srvr ")) return text;
        return "HTTP/1.1 200 OK\r\n\r\n{\"version\": \"" + version + "\"}";
    };
}

std::optional<std::string> staySilent(const std::string&) {
    return std::nullopt;
}

// Forwards to the servers' own addresses, after asking for a password as ssh does.
class FakeTunnel : public net::Route {
  public:
    FakeTunnel(const TunnelOptions& options, std::vector<client::Address> servers, std::atomic<int>& running)
        : servers_(std::move(servers)), running_(running) {
        ++running_;
        TunnelQuestion question;
        question.prompt = "jo@jump's password: ";
        question.account = "jo@jump";
        options.ask(question,
                    [this](const std::optional<std::string>& answer) { open_ = answer == "secret"; });
    }
    ~FakeTunnel() override { --running_; }
    void find(const client::Address& server, Found found) override {
        EXPECT_NE(std::ranges::find(servers_, server), servers_.end()) << client::toString(server);
        if (open_) found(client::Address{"127.0.0.1", server.port});
    }
    Sentence trouble(const client::Address&) override { return {}; }

  private:
    const std::vector<client::Address> servers_;
    std::atomic<int>& running_;
    bool open_ = false;
};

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
    std::atomic<int> mostLeaders = 0, tunnelsRunning = 0, passwordPrompts = 0;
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
               report.sessions->size() == 1 && report.sessions->front().isMonitor;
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
    ASSERT_TRUE(reports([&] { return has(2, State::Down) && has(1, State::Looking); }));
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
    ASSERT_TRUE(reports([&] { return has(1, State::Standalone) && report.sessions->size() == 1; }));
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
                poller = std::make_unique<Poller>(access, client::Address{"zk.test", 2181}, std::nullopt);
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

TEST_F(MonitorTest, DiscoveredMembersShareOneTunnelAndOnePassword) {
    const auto servers = startEnsemble();
    options.connection.tunnel.emplace().ask = [this](const TunnelQuestion&,
                                                     const TunnelOptions::Answer& answer) {
        ++passwordPrompts;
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
    EXPECT_EQ(passwordPrompts, 1);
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
    EXPECT_TRUE(
        reports([&] { return has(1, State::Down) && mentions(report.members[2].problem, "was refused"); }));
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

class SnapshotDownload : public testing::Test {
  protected:
    SnapshotDownload() {
        request.directory = directory / "download";
        request.authorization = "digest super:secret";
    }
    // Returns the error, or an empty string.
    std::string download(const FakeServer& server, const health::OnDownloaded& progress = {},
                         net::Tunnels tunnels = nullptr) {
        request.server.port = server.address.port;
        const auto result = makeService(std::move(tunnels))->snapshotDownloader()(request, progress);
        EXPECT_EQ(std::filesystem::exists(request.directory), result.has_value());
        return result ? std::string() : result.error().message();
    }
    static FakeServer::Respond respondWith(std::string response) {
        return adminServerOf("3.9.4-7246445, built on 2025-08-19 19:54 UTC", std::move(response));
    }
    static std::string snapshotHead(std::size_t size) {
        return "HTTP/1.1 200 OK\r\nLast_Zxid: 0x70000001a\r\nsnapshot_size: " + std::to_string(size) +
               "\r\n\r\n";
    }

    host::Directory directory;
    health::SnapshotRequest request{{}, {"127.0.0.1", 0}, {}, {}, host::kPatience};
};

TEST_F(SnapshotDownload, StreamsALargeFileThroughTheTunnelIntoAPrivateDirectory) {
    const std::string file = "\x1f\x8b" + std::string((kResponseLimitMiB << 20) + 1, 'x');
    const FakeServer server(respondWith(snapshotHead(file.size()) + file));
    request.server.host = "behind.invalid";
    request.connection.tunnel.emplace().ask = [](const TunnelQuestion&, const TunnelOptions::Answer& answer) {
        answer("secret");
    };
    EXPECT_NE(download(server).find("does not support SSH tunnels"), std::string::npos);
    std::atomic<int> running = 0;
    std::uint64_t reported = 0;
    ASSERT_EQ(
        download(
            server, [&](std::uint64_t bytes, std::uint64_t) { return reported = bytes, true; },
            [&](net::Loop&, const TunnelOptions& tunnel, const std::vector<client::Address>& forwarded) {
                return std::make_shared<FakeTunnel>(tunnel, forwarded, running);
            }),
        "");
    EXPECT_EQ(running, 0);
    EXPECT_EQ(reported, file.size());
    EXPECT_NE(server.requests().begin()->first.find("\r\nAuthorization: digest super:secret\r\n"),
              std::string::npos);
    const std::string saved = request.directory + "/version-2/snapshot.70000001a.gz";
    EXPECT_EQ(std::filesystem::file_size(saved), file.size());
#ifndef _WIN32
    using std::filesystem::perms;
    EXPECT_EQ(std::filesystem::status(saved).permissions() & (perms::group_all | perms::others_all),
              perms::none);
#endif
}

TEST_F(SnapshotDownload, ExplainsEachFailureAndLeavesNoFile) {
    const std::pair<std::string, const char*> cases[] = {
        {"HTTP/1.1 401 Unauthorized\r\n\r\n", "did not accept the credentials"},
        {"HTTP/1.1 403 Forbidden\r\n\r\n", "superuser"},
        {"HTTP/1.1 429 Too Many Requests\r\n\r\n", "admin.rateLimiterIntervalInMS"},
        {"HTTP/1.1 503 Service Unavailable\r\n\r\n", "admin.snapshot.enabled"},
        {"HTTP/1.1 404 Not Found\r\n\r\n" + std::string(100'000, 'x'), "HTTP 404"},
        {"HTTP/1.1 200 OK\r\n\r\n{\"error\":\"Unknown command: snapshot\"}", "Unknown command"},
        {"imok", "not an HTTP server"},
        {"HTTP/1.1 200 OK\r\nlast_zxid: 0x1\r\n", "not an HTTP server"},
        {"HTTP/1.1 200 OK\r\nX: " + std::string(100'000, 'x') + "\r\n\r\n", "not an HTTP server"},
        {"HTTP/1.1 200 OK\r\nlast_zxid: 0x1\r\nsnapshot_size: 4 kB\r\n\r\nZKSN", "HTTP 200"},
        {"HTTP/1.1 404 Not Found\r\nContent-Length: 99999999999\r\n\r\n", "HTTP 404"},
        {"", "without responding"},
        {snapshotHead(100) + "ZKSN", "after 4 of 100 bytes"},
        {snapshotHead(4) + "ZKSN and more", "more than the 4 bytes"},
        {snapshotHead(4) + "text", "not a snapshot"},
        {snapshotHead(std::size_t(-1) / 2), "MB free"}};
    for (const auto& [response, expected] : cases) {
        const std::string error = download(FakeServer(respondWith(response)));
        EXPECT_NE(error.find(expected), std::string::npos) << error;
    }
    const FakeServer silent(staySilent);
    EXPECT_NE(download(silent, [](std::uint64_t, std::uint64_t) { return false; }).find("cancelled"),
              std::string::npos);
    const FakeServer unused(staySilent);
    request.authorization = "digest super:two\r\nlines";
    EXPECT_NE(download(unused).find("printable ASCII"), std::string::npos);
    EXPECT_TRUE(unused.requests().empty());
}

TEST_F(SnapshotDownload, IsNeverRequestedFromAnUnsafeOrUnknownVersion) {
    std::vector<FakeServer::Respond> servers;
    for (const char* version :
         {"3.9.0-1674a5e", "3.9.3-c26634f, built on 2024-10-17", "3.10.0-SNAPSHOT-1", "", "x"})
        servers.push_back(adminServerOf(version, snapshotHead(4) + "ZKSN"));
    for (const char* response :
         {"", "HTTP/1.1 404 Not Found\r\n\r\n", "HTTP/1.1 200 OK\r\n\r\n{\"error\": \"no\"}"})
        servers.emplace_back([response](const std::string&) { return response; });
    for (const FakeServer::Respond& respond : servers) {
        const FakeServer server(respond);
        const std::string error = download(server);
        EXPECT_NE(error.find("ZOOKEEPER-4872"), std::string::npos) << error;
        EXPECT_NE(error.find("copy of the server's data directory"), std::string::npos) << error;
        ASSERT_EQ(server.requests().size(), 1u);
        EXPECT_EQ(server.requests().begin()->first.find("secret"), std::string::npos);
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

TEST_F(SnapshotDownload, NeverSendsThePasswordWithoutTheConnectionsTls) {
    std::ofstream(directory / "trust.pem") << net::Authority().certificate();
    request.connection.tls.emplace().trustStore.location = directory / "trust.pem";
    const FakeServer plain(respondWith(snapshotHead(4) + "ZKSN"));
    EXPECT_NE(download(plain).find("must accept HTTPS"), std::string::npos);
    for (const auto& [sent, times] : plain.requests())
        EXPECT_EQ(sent.find("secret"), std::string::npos);
    request.transport.scheme = health::AdminTransport::Scheme::Http;
    EXPECT_EQ(download(plain), "") << "the user has chosen HTTP";
}

TEST_F(MonitorTest, OpensANewSessionAfterTheServerLostItsData) {
    host::Server server(host::standalone(directory));
    server.config.client.port = host::freePort();
    server.config.whitelist = {"*"};
    server.config.tickTime = 20ms;
    ASSERT_EQ(server.start(), "");
    start({{"127.0.0.1", server.port()}});
    SessionId first = 0, current = 0;
    const auto hasNewSession = [&] {
        for (const health::SessionInfo& session : *report.sessions)
            if (session.isMonitor && session.id != first) current = session.id;
        return current != first;
    };
    ASSERT_TRUE(reports(hasNewSession));
    first = current;
    ASSERT_EQ(server.stop(), "");
    server.config.dataDir = directory / "empty";
    ASSERT_EQ(server.start(), "");
    EXPECT_TRUE(reports(hasNewSession));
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
