// The SASL phase of a session. DIGEST-MD5 runs against the real server side of the exchange. For Kerberos,
// the test supplies the results of the steps, as the transport would.
#include "script.h"

namespace zk::client {
namespace {

using jute::ErrorCode;
using jute::OpCode;

Options saslTestOptions(SaslLogin::Mechanism mechanism, const std::string& password = "right") {
    Options options = testOptions();
    options.sasl = SaslOptions{.login = {.mechanism = mechanism, .user = "alice", .password = password}};
    return options;
}

class LoginScript : public Script {
  public:
    explicit LoginScript(Options options = saslTestOptions(SaslLogin::Mechanism::Digest))
        : Script(std::move(options)) {}

    // Returns the token of the only request that the client has sent.
    std::string token() {
        const std::vector<Request> all = requests();
        EXPECT_EQ(all.size(), 1U);
        if (all.empty()) return {};
        EXPECT_EQ(all[0].op, OpCode::Sasl);
        xid = all[0].xid;
        EXPECT_GT(xid, 0);
        const auto bytes = jute::Reader(all[0].body).buffer();
        EXPECT_TRUE(bytes) << "Apache's server cannot process a null token";
        return std::string(bytes.value_or(""));
    }
    void answer(std::optional<std::string_view> bytes) {
        std::string body;
        jute::Writer(body).buffer(bytes);
        reply(xid, 0, body);
    }
    // Plays the given number of rounds of a server that uses DIGEST-MD5.
    void serveDigest(int rounds = 2) {
        const auto server = sasl::accept(SaslLogin{.users = {{"alice", "right"}}});
        for (int round = 0; round < rounds; ++round) {
            EXPECT_EQ(status().state, SessionState::Connecting);
            const auto result = server->step(token());
            if (!result) return refuse(xid, ErrorCode::AuthFailed);
            answer(result->value_or(""));
        }
    }
    void finishStep(const Result<std::optional<std::string>>& result, bool isComplete = false) {
        ASSERT_TRUE(std::exchange(step, std::nullopt));
        session->stepped(now, result, isComplete);
        take();
    }
    void failStep(sasl::Errc code) { finishStep(Error{code, Sentence::data("the cause")}); }
    void read(Watcher watcher = {}) {
        use([&](Client& client) {
            client.getData("/a", watcher, [this](const Result<Data>& data) {
                codes.push_back(data ? ErrorCode::Ok : toErrorCode(data.error()));
            });
        });
    }
    std::vector<OpCode> sentOps() {
        std::vector<OpCode> ops;
        for (const Request& request : requests())
            ops.push_back(request.op);
        return ops;
    }
    Status status() const { return session->status(); }
    void expectFinal(AuthProblem problem, const std::string& words) const {
        const std::string why = status().lastError.english();
        EXPECT_EQ(status().state, SessionState::AuthFailed) << why;
        EXPECT_EQ(status().authProblem, problem) << why;
        EXPECT_NE(why.find(words), std::string::npos) << why;
        EXPECT_EQ(status().trying, dialled.back());
        EXPECT_EQ(dialled.size(), 1U) << "it must not retry";
        EXPECT_EQ(wakeAt, kNever);
        EXPECT_EQ(sent, "");
    }

    std::int32_t xid = 0;
    std::vector<ErrorCode> codes;
};

TEST(SessionLogin, PrecedesIdentitiesWatchesAndRequestsOnEveryConnection) {
    Options options = saslTestOptions(SaslLogin::Mechanism::Digest);
    options.identities = {{"digest", "jo:secret"}};
    LoginScript script(options);
    script.open();
    script.read([](const WatchEvent&) {});
    EXPECT_TRUE(script.states.empty());
    script.serveDigest();
    EXPECT_EQ(script.states, std::vector{SessionState::Connected});
    const std::vector<Request> first = script.requests();
    ASSERT_EQ(first.size(), 2U);
    EXPECT_EQ(first[0].op, OpCode::Auth);
    script.reply(first[1].xid, 5, dataBody("x"));

    script.lose();
    script.reopen();
    script.read();
    script.use([](Client& client) { client.addAuth({"digest", "ann:other"}, {}); });
    script.serveDigest();
    EXPECT_EQ(script.sentOps(),
              (std::vector{OpCode::Auth, OpCode::Auth, OpCode::SetWatches, OpCode::GetData}));
    EXPECT_EQ(script.status().lastZxid, Zxid(5));
}

TEST(SessionLogin, AWrongPasswordIsFinalAndFailsTheWaitingRequests) {
    LoginScript script(saslTestOptions(SaslLogin::Mechanism::Digest, "hunter2"));
    script.open();
    script.read();
    script.serveDigest();
    script.expectFinal(AuthProblem::WrongPassword, "user alice");
    EXPECT_EQ(script.status().lastError.english().find("hunter2"), std::string::npos);
    script.read();
    EXPECT_EQ(script.codes, (std::vector{ErrorCode::AuthFailed, ErrorCode::AuthFailed}));
    EXPECT_EQ(script.states, std::vector{SessionState::AuthFailed});
}

TEST(SessionLogin, TheRoundOfARejectionShowsItsCause) {
    struct Case {
        int round;
        ErrorCode err; // Ok stands for a null token.
        AuthProblem problem;
        const char* words;
    };

    for (const Case& each :
         {Case{0, ErrorCode::Ok, AuthProblem::ServerWithoutSasl, "fips-mode"},
          Case{0, ErrorCode::Unimplemented, AuthProblem::ServerWithoutSasl, "no SASL"},
          Case{0, ErrorCode::AuthFailed, AuthProblem::Other, "Kerberos"},
          Case{0, ErrorCode::AuthFailed, AuthProblem::Other, "-Dzookeeper.fips-mode=false"},
          Case{1, ErrorCode::Ok, AuthProblem::WrongPassword, "password"},
          Case{1, ErrorCode::SessionClosedRequireSaslAuth, AuthProblem::WrongPassword, "password"}}) {
        LoginScript script;
        script.open();
        script.read();
        script.serveDigest(each.round);
        script.token();

        if (each.err == ErrorCode::Ok)
            script.answer(std::nullopt);
        else
            script.refuse(script.xid, each.err);
        script.expectFinal(each.problem, each.words);
    }
}

TEST(SessionLogin, AServerThatDoesNotKnowThePasswordIsRefused) {
    LoginScript script;
    script.open();
    script.read();
    script.serveDigest(1);
    script.token();
    script.answer("rspauth=00000000000000000000000000000000");
    script.expectFinal(AuthProblem::Other, "did not prove");
}

TEST(SessionLogin, ADroppedConnectionIsRetriedWithTheSameSession) {
    LoginScript script;
    script.open();
    script.read();
    script.serveDigest(1);
    script.lose();
    EXPECT_EQ(script.status().state, SessionState::Connecting);
    EXPECT_EQ(script.status().failedAttempts, 1U);
    EXPECT_EQ(script.status().session, 0);
    script.connect();
    EXPECT_EQ(script.hello().sessionId, 0x77);
    script.welcome();
    script.serveDigest();
    EXPECT_EQ(script.sentOps(), std::vector{OpCode::GetData});
    EXPECT_TRUE(script.codes.empty());
    EXPECT_TRUE(script.status().lastError.empty());
}

TEST(SessionLogin, ASessionThatExpiresBeforeItsFirstLoginIsReplaced) {
    LoginScript script;
    script.open();
    script.lose();
    script.connect();
    script.welcome(0ms, 0);
    script.connect();
    EXPECT_EQ(script.hello().sessionId, 0);
    script.welcome(30s, 0x78);
    script.serveDigest();
    EXPECT_EQ(script.status().session, 0x78);
    script.lose();
    script.connect();
    script.welcome(0ms, 0);
    EXPECT_EQ(script.status().state, SessionState::Expired);
}

TEST(SessionLogin, ASilentServerIsLeftWithoutAPing) {
    LoginScript script;
    script.open();
    const Instant start = script.now;
    script.token();
    script.sleep();
    EXPECT_TRUE(script.status().loginStalled);
    EXPECT_NE(script.status().lastError.english().find("did not respond to the SASL login"),
              std::string::npos);
    script.now = start + 19s;
    script.wake();
    EXPECT_EQ(script.sent, "");
    script.sleep();
    EXPECT_EQ(script.now - start, 20s);
    EXPECT_EQ(script.dialled.size(), 2U);
}

TEST(SessionLogin, AnInvalidReplyEndsOnlyTheConnection) {
    for (int kind = 0; kind < 4; ++kind) {
        LoginScript script;
        script.open();
        script.token();
        if (kind == 0) script.reply(script.xid + 1);
        if (kind == 1) script.reply(script.xid, 0, "x");
        if (kind == 2) script.reply(script.xid, 0, std::string(kLoginReplyLimit, 'x'));
        if (kind == 3) script.receive(Script::eventBytes(jute::EventType::Created, "/a"));
        EXPECT_EQ(script.states, std::vector{SessionState::Connecting}) << kind;
        EXPECT_EQ(script.dialled.size(), 2U) << kind;
    }
}

TEST(SessionLogin, WorksOnAReadOnlyServer) {
    Options options = saslTestOptions(SaslLogin::Mechanism::Digest);
    options.readOnly = options.acceptReadOnly = true;
    LoginScript script(options);
    script.start();
    script.connect();
    script.hello();
    script.welcome(30s, 0x77, true);
    script.serveDigest();
    EXPECT_TRUE(script.status().readOnlyServer);
    script.sleep();
    EXPECT_EQ(script.sounded.size(), 1U);
}

TEST(SessionLogin, AThirdPartyServerThatClosesTheConnectionHasNoSasl) {
    LoginScript script;
    script.start();
    script.connect();
    jute::ConnectResponse response;
    response.timeoutMs = 30000;
    response.sessionId = 7;
    response.password = std::string(16, '\0');
    script.receive(Script::frame(encode(response)));
    script.lose();
    script.expectFinal(AuthProblem::ServerWithoutSasl, "no SASL");
}

TEST(SessionLogin, KerberosAwaitsTheFinalNullToken) {
    for (const bool accepted : {true, false}) {
        LoginScript script(saslTestOptions(SaslLogin::Mechanism::Kerberos));
        script.open();
        script.read();
        EXPECT_EQ(script.sent, "");

        script.finishStep(std::optional<std::string>("ticket"));
        EXPECT_EQ(script.token(), "ticket");
        script.answer("proof");
        EXPECT_EQ(script.step.value().token, "proof");
        script.finishStep(std::optional<std::string>());
        EXPECT_EQ(script.token(), "");

        script.answer("offer");
        script.finishStep(std::optional<std::string>("choice"), true);
        EXPECT_EQ(script.token(), "choice");
        EXPECT_TRUE(script.states.empty());

        if (accepted) {
            script.answer(std::nullopt);
            EXPECT_EQ(script.sentOps(), std::vector{OpCode::GetData});
        } else {
            script.refuse(script.xid, ErrorCode::AuthFailed);
            script.expectFinal(AuthProblem::Other, "rejected the Kerberos ticket");
        }
    }
}

TEST(SessionLogin, AnEndlessExchangeIsGivenUp) {
    LoginScript script(saslTestOptions(SaslLogin::Mechanism::Kerberos));
    script.open();
    for (int round = 0; round < 8; ++round) {
        script.finishStep(std::optional<std::string>("more"));
        script.token();
        script.answer("more");
    }
    script.finishStep(std::optional<std::string>("more"));
    script.expectFinal(AuthProblem::Other, "did not finish");
}

TEST(SessionLogin, PermanentKerberosErrorsAreFinal) {
    for (const auto& [code, problem] : {std::pair{sasl::Errc::NoTicket, AuthProblem::NoTicket},
                                        std::pair{sasl::Errc::WrongPrincipal, AuthProblem::WrongPrincipal},
                                        std::pair{sasl::Errc::ClockSkew, AuthProblem::ClockSkew},
                                        std::pair{sasl::Errc::Unavailable, AuthProblem::Other}}) {
        LoginScript script(saslTestOptions(SaslLogin::Mechanism::Kerberos));
        script.open();
        script.failStep(code);
        script.expectFinal(problem, "the cause");
    }
}

TEST(SessionLogin, AnUnreachableOrSilentKdcIsRetriedWithPauses) {
    LoginScript script(saslTestOptions(SaslLogin::Mechanism::Kerberos));
    script.open();
    script.read();
    for (int attempt = 0; attempt < 6; ++attempt) {
        script.failStep(sasl::Errc::KdcUnreachable);
        EXPECT_TRUE(script.status().loginStalled);
        if (attempt == 5) {
            EXPECT_GT(script.dialAt, script.now);
        }
        script.reopen();
    }
    script.sleep();
    EXPECT_NE(script.status().lastError.english().find("KDC"), std::string::npos);
    script.sleep();
    EXPECT_FALSE(script.step);
    EXPECT_EQ(script.status().failedAttempts, 7U);
    EXPECT_TRUE(script.codes.empty());
}

TEST(SessionLogin, ClosingDoesNotWaitForTheKdc) {
    LoginScript script(saslTestOptions(SaslLogin::Mechanism::Kerberos));
    script.open();
    script.use([](Client& client) { client.close({}); });
    EXPECT_EQ(script.status().state, SessionState::Closed);
    EXPECT_FALSE(script.step);
}

TEST(SessionLogin, AServerThatRequiresSaslEndsASessionWithoutIt) {
    LoginScript reader(testOptions());
    reader.open();
    reader.read();
    reader.refuse(reader.requests().at(0).xid, ErrorCode::SessionClosedRequireSaslAuth);
    reader.expectFinal(AuthProblem::Required, "requires SASL");
    EXPECT_EQ(reader.codes, std::vector{ErrorCode::SessionClosedRequireSaslAuth});

    LoginScript idle(testOptions());
    idle.open();
    idle.sleep();
    idle.refuse(jute::kXidPing, ErrorCode::SessionClosedRequireSaslAuth);
    idle.expectFinal(AuthProblem::Required, "requires SASL");
}

TEST(SessionLogin, ThePrincipalThroughATunnelNamesTheRemoteHost) {
    Options options = saslTestOptions(SaslLogin::Mechanism::Kerberos);
    EXPECT_EQ(loginTarget(options, {"localhost", 2181}).host, "localhost");
    EXPECT_TRUE(loginTarget(options, {"zk1", 2181}).canonicalizeHost);
    options.tunnel.emplace().host = "gateway.example";
    for (const char* host : {"LocalHost", "127.0.0.1", "::1"})
        EXPECT_EQ(loginTarget(options, {host, 2181}).host, "gateway.example");
    const sasl::Target target = loginTarget(options, {"127.zk.example", 2181});
    EXPECT_EQ(target.host, "127.zk.example");
    EXPECT_FALSE(target.canonicalizeHost);
}

} // namespace
} // namespace zk::client
