// The examination on real sockets: each failure is planted, and its step must name it and say what to do.
#include "examine/examination.h"
#include "examine/login_findings.h"
#include "net/loop_thread.h"
#include "tests/core/runtime/host/fixture.h"
#include "tests/core/runtime/net/certificates.h"

#include <fstream>

namespace zk::examine {
namespace {

using namespace host;
using namespace net;

using ensemble::Finding;
using ensemble::Step;
using Outcome = Finding::Outcome;

// A port that takes connections and does with them what the test wants.
class Stranger : StreamUser {
  public:
    explicit Stranger(std::string says = {}) : out_(std::move(says)) {
        std::promise<std::uint16_t> port;
        thread_.post([&] {
            listener_ = *Listener::open(thread_.loop(), "127.0.0.1", 0, 8, Core::tr("test's port"));
            listener_->accept(
                [this](std::unique_ptr<Stream> stream) {
                    if (out_.empty()) return kept_.push_back(std::move(stream)); // silent
                    stream->start(*this, out_);
                    stream->flush();
                    kept_.push_back(std::move(stream));
                },
                [](const Sentence&) {});
            port.set_value(listener_->port());
        });
        port_ = port.get_future().get();
    }
    ~Stranger() override {
        thread_.post([this] {
            kept_.clear();
            listener_.reset();
        });
        thread_.finish();
    }
    std::uint16_t port() const { return port_; }

  private:
    void received(std::string_view) override {}
    void lost(const Sentence&) override {}

    std::string out_;
    std::unique_ptr<Listener> listener_;
    std::vector<std::unique_ptr<Stream>> kept_;
    std::uint16_t port_ = 0;
    LoopThread thread_;
};

// A tunnel whose local end is the server's own address.
struct OpenRoute : Route {
    void find(const client::Address& server, Found found) override { found(server); }
    Sentence trouble(const client::Address&) override { return {}; }
};

class ExaminationTest : public ::testing::Test {
  protected:
    ExaminationTest() {
        server.dataDir = files / "data";
        server.preallocateKilobytes = 64;
        server.tickTime = 500ms;
        server.client = {"127.0.0.1", 0};
        server.secureClient = {"127.0.0.1", 0};
        server.tls.keyStore.location = file("server.pem", authority.issue().both());
        server.tls.trustStore.location = file("trust.pem", authority.certificate());
        server.tls.clientAuth = ClientAuth::None;
    }
    std::string file(const std::string& name, const std::string& content) {
        std::ofstream(files / name, std::ios::binary) << content;
        return files / name;
    }
    void start() {
        ASSERT_EQ(outcome([&](auto done) { host.start(server, done); }), "");
    }
    client::Options secure(std::uint16_t port) {
        client::Options options = optionsFor({port});
        options.tls.emplace();
        options.tls->trustStore = server.tls.trustStore;
        return options;
    }
    // Where there will be a session. Else `hasty` is to do it: the patience is spent to the end.
    const std::vector<Finding>& examine(const client::Options& options) { return examine(options, *patient); }
    const std::vector<Finding>& examine(const client::Options& options, ensemble::Examiner& examiner) {
        findings.clear();
        std::promise<void> over;
        const auto examination = examiner.examine(
            options, [this](const Finding& each) { findings.push_back(each); }, [&] { over.set_value(); });
        EXPECT_EQ(over.get_future().wait_for(kPatience), std::future_status::ready);
        return findings;
    }
    const Finding& at(Step step, std::size_t nth = 0) const {
        static const Finding none{
            Step::Tunnel, Outcome::Skipped, "", Duration(0), Core::tr("this step is missing"), {}, {}};
        for (const Finding& each : findings)
            if (each.step == step && nth-- == 0) return each;
        return none;
    }
    // It failed there, says so with these words, and gives advice with those.
    void expectFailed(Step step, const std::string& result, const std::string& advice) const {
        const Finding& found = at(step);
        EXPECT_EQ(found.outcome, Outcome::Failed) << found.result;
        EXPECT_NE(found.result.english().find(result), std::string::npos) << found.result;
        EXPECT_NE(found.advice.english().find(advice), std::string::npos) << found.advice;
    }
    void expectSkipped(std::initializer_list<Step> steps) const {
        for (const Step step : steps)
            EXPECT_EQ(at(step).outcome, Outcome::Skipped) << name(step) << ": " << at(step).result;
    }
    std::uint16_t port() { return host.view().clientPort; }
    std::uint16_t securePort() { return host.view().secureClientPort; }

    Directory files;
    Authority authority, another{"Another authority"};
    config::ServerConfig server;
    Record record;
    Host host{1, record};
    std::unique_ptr<ensemble::Examiner> patient = makeExaminer(nullptr, kPatience),
                                        hasty = makeExaminer(nullptr, 1s);
    std::vector<Finding> findings;
};

TEST_F(ExaminationTest, ASilentTunnelNeitherPassesNorBlamesTheServer) {
    const Stranger stalled;
    const auto examiner = makeExaminer([](auto&&...) { return std::make_shared<OpenRoute>(); }, 300ms);

    for (client::Options options : {optionsFor({stalled.port()}), secure(stalled.port())}) {
        options.tunnel.emplace();
        options.tunnel->host = "jump";
        examine(options, *examiner);

        expectFailed(Step::Tunnel, "either the SSH connection or the server", "Connect to jump with ssh");
        expectSkipped({Step::Tcp, Step::Tls, Step::Word});
        EXPECT_EQ(std::ranges::count(findings, Outcome::Fine, &Finding::outcome), 0);
    }
}

TEST_F(ExaminationTest, AWrongTlsSettingIsFoundThroughATunnel) {
    start();
    const auto examiner = makeExaminer([](auto&&...) { return std::make_shared<OpenRoute>(); }, 1s);
    client::Options options = secure(port());
    options.tunnel.emplace();
    examine(options, *examiner);

    EXPECT_EQ(at(Step::Tunnel).outcome, Outcome::Fine);
    expectFailed(Step::Tls, "plaintext ZooKeeper port", "Turn TLS off");
}

TEST_F(ExaminationTest, EveryStepOfAGoodConnectionIsFineAndTimed) {
    start();
    client::Options options = secure(securePort());
    options.identities = {{"digest", "jo:secret"}, {"digest", "ann:other"}};
    examine(options);
    ASSERT_EQ(findings.size(), 7u);
    for (const Finding& each : findings) {
        EXPECT_EQ(each.outcome, Outcome::Fine) << name(each.step) << ": " << each.result;
        EXPECT_GT(each.took, Duration(0)) << name(each.step);
        EXPECT_EQ(each.result.english().find("secret"), std::string::npos);
    }
    EXPECT_NE(at(Step::Word).result.english().find("standalone"), std::string::npos) << at(Step::Word).result;
    EXPECT_NE(at(Step::Authentication).result.english().find("digest:jo, digest:ann"), std::string::npos)
        << at(Step::Authentication).result;
    ASSERT_EQ(at(Step::Tls).chain.size(), 2u) << "its own, and its authority's";
    EXPECT_EQ(at(Step::Tls).chain[0].subject, "CN=localhost");
    EXPECT_EQ(at(Step::Tls).chain[1].subject, "CN=Test authority");
}

TEST_F(ExaminationTest, AnUnknownName) {
    client::Options options;
    options.connect = *client::parseConnectString("no-such-host.invalid:2181");
    examine(options, *hasty);
    expectFailed(Step::Name, "no-such-host.invalid", "name");
    expectSkipped({Step::Tcp, Step::Word, Step::Authentication, Step::Read});
}

TEST_F(ExaminationTest, AClosedPort) {
    examine(optionsFor({1}), *hasty);
    expectFailed(Step::Tcp, "connection refused", "Start the server");
    expectSkipped({Step::Tls, Step::Word, Step::Authentication, Step::Read});
    EXPECT_EQ(at(Step::Session).outcome, Outcome::Failed);
}

TEST_F(ExaminationTest, APortThatSaysNothing) {
    const Stranger silent;
    examine(optionsFor({silent.port()}), *hasty);
    EXPECT_EQ(at(Step::Tcp).outcome, Outcome::Fine);
    expectFailed(Step::Word, "did not respond", "client port");
    EXPECT_EQ(at(Step::Session).outcome, Outcome::Failed);
}

TEST_F(ExaminationTest, APortOfSomethingElse) {
    const Stranger other("SSH-2.0-OpenSSH_9.2\r\n");
    examine(optionsFor({other.port()}), *hasty);
    expectFailed(Step::Word, "not from a ZooKeeper server", "Another service");
}

TEST_F(ExaminationTest, TheTlsPortSpokenToInClear) {
    start();
    examine(optionsFor({securePort()}), *hasty);
    expectFailed(Step::Word, "requires TLS", "Turn TLS on");
}

TEST_F(ExaminationTest, ThePlainPortSpokenToByTls) {
    start();
    examine(secure(port()), *hasty);
    expectFailed(Step::Tls, "plaintext ZooKeeper port", "Turn TLS off");
    expectSkipped({Step::Word, Step::Authentication, Step::Read});
}

TEST_F(ExaminationTest, ACertificateOfAnAuthorityThatIsNotTrusted) {
    start();
    client::Options options = secure(securePort());
    options.tls->trustStore.location = file("other.pem", another.certificate());
    examine(options, *hasty);
    expectFailed(Step::Tls, "was not issued by a certificate authority", "select its CA certificate");
    ASSERT_EQ(at(Step::Tls).chain.size(), 2u) << "it is shown all the same";
    EXPECT_EQ(at(Step::Tls).chain[0].issuer, "CN=Test authority");
}

TEST_F(ExaminationTest, ACertificateOfAnotherHost) {
    server.tls.keyStore.location =
        file("elsewhere.pem", authority.issue({{{"CN", "elsewhere"}}, "DNS:elsewhere.example"}).both());
    start();
    client::Options options = secure(securePort());
    examine(options, *hasty);
    expectFailed(Step::Tls, "does not match the host name 127.0.0.1", "for this host name");
    options.tls->hostnameVerification = false;
    examine(options);
    EXPECT_EQ(at(Step::Tls).outcome, Outcome::Doubtful) << "it works, and is said to be unsafe";
    EXPECT_EQ(at(Step::Read).outcome, Outcome::Fine);
}

TEST_F(ExaminationTest, AnExpiredCertificate) {
    CertificateWishes expired;
    expired.until = -60s;
    server.tls.keyStore.location = file("expired.pem", authority.issue(expired).both());
    start();
    examine(secure(securePort()), *hasty);
    expectFailed(Step::Tls, "has expired", "needs a new certificate");
}

TEST_F(ExaminationTest, FilesThatCannotBeRead) {
    start();
    client::Options options = secure(securePort());
    options.tls->trustStore.location = files / "nowhere.pem";
    examine(options, *hasty);
    expectFailed(Step::Tls, "nowhere.pem", "files");
}

TEST_F(ExaminationTest, AWordThatIsNotInTheWhitelist) {
    // ZooKeeper always allows srvr, but ClickHouse Keeper does not.
    const Stranger keeper("srvr is not executed because it is not in the whitelist.\n");
    examine(optionsFor({keeper.port()}), *hasty);
    EXPECT_EQ(at(Step::Word).outcome, Outcome::Doubtful);
    EXPECT_NE(at(Step::Word).advice.english().find("4lw.commands.whitelist"), std::string::npos);
    EXPECT_NE(at(Step::Session).outcome, Outcome::Skipped);
}

TEST_F(ExaminationTest, AChrootThatDoesNotExist) {
    start();
    client::Options options = optionsFor({port()});
    options.connect.chroot = "/app/typo";
    examine(options);
    EXPECT_EQ(at(Step::Session).outcome, Outcome::Fine);
    expectFailed(Step::Read, "/app/typo does not exist", "chroot");
}

TEST_F(ExaminationTest, AWrongPasswordOnAProtectedZnode) {
    start();
    client::Options owner = optionsFor({port()});
    owner.identities = {{"digest", "jo:right"}};
    {
        BlockingSession session(owner);
        const auto made = session.ask<client::Created>(
            [](client::Client& client, auto done) {
                client.create("/mine", "x", {{jute::kPermAll, {"auth", ""}}}, jute::CreateMode::Persistent,
                              done);
            },
            kPatience);
        ASSERT_TRUE(made) << made.error().message();
    }
    client::Options options = optionsFor({port()});
    options.connect.chroot = "/mine";
    options.identities = {{"digest", "jo:wrong"}};
    examine(options);
    EXPECT_EQ(at(Step::Authentication).outcome, Outcome::Fine) << "a server takes any digest";
    expectFailed(Step::Read, "NoAuth", "password");
    options.identities.clear();
    examine(options);
    expectFailed(Step::Read, "NoAuth", "Enter the name and password");
    options.identities = owner.identities;
    examine(options);
    EXPECT_EQ(at(Step::Read).outcome, Outcome::Fine);
}

TEST_F(ExaminationTest, AnIdentityThatTheServerRefuses) {
    start();
    client::Options options = optionsFor({port()});
    options.identities = {{"nonsense", "x"}};
    examine(options);
    expectFailed(Step::Authentication, "rejected the credentials", "remove this identity");
    expectSkipped({Step::Read});
}

TEST_F(ExaminationTest, AServerThatRequiresSasl) {
    server.sasl.login = SaslLogin{.users = {{"alice", "right"}}};
    server.sasl.aclScheme = true;
    server.sasl.enforcedSchemes = {"sasl"};
    start();
    client::Options options = optionsFor({port()});
    examine(options);
    EXPECT_EQ(at(Step::Session).outcome, Outcome::Fine);
    expectFailed(Step::Authentication, "requires SASL authentication, and uses DIGEST-MD5", "JAAS file");
    expectSkipped({Step::Read});

    options.sasl = SaslOptions{.login = {.user = "alice", .password = "wrong"}};
    examine(options);
    EXPECT_EQ(at(Step::Session).outcome, Outcome::Fine);
    expectFailed(Step::Authentication, "rejected the user name or the password", "user_NAME");
    expectSkipped({Step::Read});

    options.sasl->login.password = "right";
    options.identities = {{"digest", "jo:secret"}};
    examine(options);
    EXPECT_TRUE(at(Step::Authentication)
                    .result.english()
                    .starts_with("logged in as alice with DIGEST-MD5; the server accepted digest:jo"))
        << at(Step::Authentication).result;
    EXPECT_EQ(at(Step::Read).outcome, Outcome::Fine);
}

TEST_F(ExaminationTest, AServerWithoutSaslOrInFipsMode) {
    start();
    client::Options options = optionsFor({port()});
    options.sasl = SaslOptions{.login = {.user = "alice", .password = "right"}};
    examine(options);
    expectFailed(Step::Authentication, "has no SASL", "-Dzookeeper.fips-mode=false");
    expectSkipped({Step::Read});
}

TEST(LoginFindings, AServerThatEnforcesAnotherSchemeIsNotSaidToRequireSasl) {
    client::Status status;
    status.state = client::SessionState::AuthFailed;
    status.authProblem = client::AuthProblem::Required;
    EXPECT_EQ(loginFailureFinding(status, optionsFor({1}), ServerMechanism::None).result.english(),
              "the server requires authentication with a scheme other than sasl");
}

TEST(LoginFindings, FipsModeIsAPossibleCauseIfTheServerRefusesDigestMd5) {
    client::Status status;
    status.state = client::SessionState::AuthFailed;
    status.authProblem = client::AuthProblem::Other;
    client::Options options = optionsFor({1});
    options.sasl = SaslOptions{.login = {.user = "alice", .password = "right"}};

    EXPECT_EQ(loginFailureFinding(status, options, ServerMechanism::Kerberos).result.english(),
              "the server uses Kerberos, or FIPS mode disables DIGEST-MD5 there");
}

TEST_F(ExaminationTest, EveryServerOfTheListIsLookedAt) {
    start();
    examine(optionsFor({1, port()}));
    EXPECT_EQ(at(Step::Tcp, 0).outcome, Outcome::Failed);
    EXPECT_EQ(at(Step::Tcp, 1).outcome, Outcome::Fine);
    EXPECT_NE(at(Step::Tcp, 0).server, at(Step::Tcp, 1).server);
    EXPECT_EQ(at(Step::Read).outcome, Outcome::Fine) << "one of them is enough for a session";
}

TEST_F(ExaminationTest, GivenUpItTellsNothingMore) {
    const Stranger silent;
    std::atomic<bool> over = false;
    auto examination =
        hasty->examine(optionsFor({silent.port()}), [](const Finding&) {}, [&] { over = true; });
    examination.reset();
    examine(optionsFor({1}), *hasty); // another one, on the same thread, comes to its end
    EXPECT_FALSE(over);
}

// Each finding is followed by a posted step, which must not run once the examination has been destroyed.
TEST_F(ExaminationTest, CanBeCancelledAtEveryFinding) {
    for (int last = 1; last <= 4; ++last) {
        std::promise<void> assigned, cancelled;
        std::unique_ptr<ensemble::Examiner::Examination> examination;
        int received = 0;
        const auto found = [&](const Finding&) {
            if (++received != last) return;
            assigned.get_future().wait();
            examination.reset();
            cancelled.set_value();
        };
        examination = hasty->examine(optionsFor({1}), found, [] { ADD_FAILURE() << "it was cancelled"; });
        assigned.set_value();
        cancelled.get_future().wait();
        examine(optionsFor({1}), *hasty);
        EXPECT_EQ(received, last);
    }
}

TEST_F(ExaminationTest, ACertificateIsReadWithAllThatAPersonLooksFor) {
    const Certificate one = authority.issue(
        {{{"O", "Acme"}, {"CN", "zk1"}}, "DNS:zk1.example,DNS:zk2.example,IP:10.0.0.7,IP:::1"});
    const auto read =
        patient->certificatesIn({file("one.pem", one.both() + authority.certificate()), "", "", "", ""});
    ASSERT_TRUE(read) << read.error().message();
    ASSERT_EQ(read->size(), 2u);
    const CertificateInfo& info = read->front();
    EXPECT_EQ(info.subject, "CN=zk1,O=Acme");
    EXPECT_EQ(info.issuer, "CN=Test authority");
    EXPECT_EQ(info.names,
              (std::vector<std::string>{"DNS:zk1.example", "DNS:zk2.example", "IP:10.0.0.7", "IP:::1"}));
    EXPECT_EQ(info.notAfter - info.notBefore, 7200);
    const auto today =
        std::chrono::duration_cast<std::chrono::seconds>(std::chrono::system_clock::now().time_since_epoch())
            .count();
    EXPECT_NEAR(double(info.notBefore), double(today - 3600), 60);
    EXPECT_EQ(info.fingerprint.size(), 32u * 3 - 1);
    EXPECT_EQ(info.key, "EC 256 bits");
    EXPECT_FALSE(info.authority);
    EXPECT_TRUE((*read)[1].authority);
    EXPECT_NE(info.fingerprint, (*read)[1].fingerprint);
    EXPECT_EQ(info.pem, one.certificate);
    const auto none = patient->certificatesIn({file("none.pem", "nothing"), "", "", "PEM", ""});
    ASSERT_FALSE(none);
    EXPECT_NE(none.error().message().find("none.pem"), std::string::npos);
}

TEST_F(ExaminationTest, TheKeyMayStandInAFileOfItsOwn) {
    server.tls.clientAuth = ClientAuth::Need;
    start();
    const Certificate own = authority.issue({{{"CN", "jo"}}, ""});
    client::Options options = secure(securePort());
    options.tls->keyStore.location = file("jo.pem", own.certificate);
    examine(options, *hasty);
    expectFailed(Step::Tls, "contains no private key", "files");
    options.tls->keyStore.keyLocation = file("jo.key", encryptedPem({own.key, ""}, "swordfish"));
    examine(options, *hasty);
    expectFailed(Step::Tls, "jo.key", "key password");
    options.tls->keyStore.password = "swordfish";
    examine(options);
    EXPECT_EQ(at(Step::Read).outcome, Outcome::Fine) << at(Step::Tls).result;
}

} // namespace
} // namespace zk::examine
