// Tunnels through the system's ssh to a real sshd on loopback, with a real server at the other end.
#include "sshd.h"
#include "tests/core/runtime/host/fixture.h"
#include "tests/seeds.h"

#include "examine/examination.h"
#include "launch/tunnel.h"

#include <boost/dll/runtime_symbol_info.hpp>

#include <atomic>
#include <fstream>
#include <iterator>
#include <random>

namespace zk::launch {
namespace {

using namespace std::chrono_literals;
using client::SessionState;
using host::kPatience;

std::string self() {
    return boost::dll::program_location().string();
}

class TunnelTest : public ::testing::Test {
  protected:
    void SetUp() override {
        if (!Sshd::installed())
            GTEST_SKIP() << "THERE IS NO /usr/sbin/sshd: NO TUNNEL IS TESTED. Install openssh-server.";
        ASSERT_EQ(sshd.start(), "");
        server.dataDir = files / "data";
        server.preallocateKilobytes = 64;
        server.tickTime = 500ms;
        server.maxSessionTimeout = 60s;
        server.client = {"127.0.0.1", 0};
        ASSERT_EQ(host::outcome([&](auto done) { host.start(server, done); }), "");
        sshd.know(sshd.hostKey());
    }
    client::Options options(std::vector<std::uint16_t> ports = {}) {
        client::Options made = host::optionsFor(ports.empty() ? std::vector{host.view().clientPort} : ports);
        made.tunnel.emplace();
        made.tunnel->host = "127.0.0.1";
        made.tunnel->port = sshd.port();
        made.tunnel->user = Sshd::user();
        made.tunnel->keyFile = sshd.key();
        made.tunnel->knownHosts = sshd.knownHosts();
        return made;
    }
    // Answers everything with this, and keeps what was asked.
    auto answering(std::optional<std::string> answer) {
        return [this, answer](const TunnelQuestion& question, TunnelOptions::Answer done) {
            const std::lock_guard lock(mutex);
            questions.push_back(question);
            done(answer);
        };
    }
    std::size_t asked() {
        const std::lock_guard lock(mutex);
        return questions.size();
    }
    void dial(client::Options options) {
        connection = dialer->dial(std::move(options), [this](const client::Status& told) {
            const std::lock_guard lock(mutex);
            status = told;
        });
    }
    client::Status last() {
        const std::lock_guard lock(mutex);
        return status;
    }
    bool connects() {
        return host::eventually([this] { return last().state == SessionState::Connected; }, kPatience);
    }
    // Until an attempt has failed with these words.
    void expectTrouble(const std::string& words) {
        EXPECT_TRUE(host::eventually(
            [&] { return last().lastError.english().find(words) != std::string::npos; }, kPatience))
            << last().lastError;
        EXPECT_NE(last().state, SessionState::Connected);
    }
    bool writes(const std::string& path) {
        auto made = std::make_shared<std::promise<bool>>();
        auto answer = made->get_future();
        connection->use([=](client::Client& client) {
            client.create(path, "x", jute::openAcl(), jute::CreateMode::Persistent,
                          [made](const auto& result) { made->set_value(result.has_value()); });
        });
        return answer.wait_for(kPatience) == std::future_status::ready && answer.get();
    }
    std::string known() const {
        std::ifstream in(sshd.knownHosts());
        return {std::istreambuf_iterator<char>(in), {}};
    }
    Ssh ssh{.program = "ssh", .self = self(), .arguments = {"-F", "none"}, .firstPause = 10ms};

    host::Directory files;
    Sshd sshd{files / "ssh"};
    config::ServerConfig server;
    host::Record record;
    host::Host host{1, record};
    std::mutex mutex;
    client::Status status;
    std::vector<TunnelQuestion> questions;
    std::unique_ptr<ensemble::Dialer> dialer = net::makeDialer(makeTunnels(ssh));
    std::shared_ptr<ensemble::Dialer::Connection> connection;
};

TEST_F(TunnelTest, ASessionRunsThroughIt) {
    dial(options());
    ASSERT_TRUE(connects()) << last().lastError;
    EXPECT_EQ(last().server->port, host.view().clientPort) << "the member is shown, not the tunnel's end";
    EXPECT_TRUE(writes("/through"));
    net::BlockingSession second(host::optionsFor({host.view().clientPort}));
    EXPECT_TRUE(host::get(second, "/through"));
}

// A place for temporary files that no other test has.
class OwnTemporaryFiles {
  public:
    OwnTemporaryFiles() { ::setenv("TMPDIR", own_.path().c_str(), 1); }
    ~OwnTemporaryFiles() { before_.empty() ? ::unsetenv("TMPDIR") : ::setenv("TMPDIR", before_.c_str(), 1); }
    std::vector<std::filesystem::path> all() const {
        const auto each = std::filesystem::directory_iterator(own_.path());
        return {begin(each), end(each)};
    }

  private:
    const std::string before_ = std::getenv("TMPDIR") == nullptr ? "" : std::getenv("TMPDIR");
    const host::Directory own_;
};

// Through a port everybody on this machine would reach the servers behind it.
TEST_F(TunnelTest, NobodyElseOnThisMachineCanUseIt) {
    const OwnTemporaryFiles temporary;
    dial(options());
    ASSERT_TRUE(connects()) << last().lastError;
    const auto made = temporary.all();
    ASSERT_EQ(made.size(), 1u);
    EXPECT_EQ(std::filesystem::status(made[0]).permissions(), std::filesystem::perms::owner_all);
    EXPECT_TRUE(std::filesystem::is_socket(made[0] / "0"));
    connection.reset();
    dialer.reset();
    EXPECT_FALSE(std::filesystem::exists(made[0]));
}

TEST_F(TunnelTest, AnUnknownKeyIsShownAndAskedAboutOnce) {
    std::filesystem::remove(sshd.knownHosts());
    client::Options asks = options();
    asks.tunnel->ask = answering("yes");
    dial(asks);
    ASSERT_TRUE(connects()) << last().lastError;
    ASSERT_EQ(asked(), 1u);
    EXPECT_EQ(questions[0].kind, TunnelQuestion::Kind::UnknownHost);
    EXPECT_EQ(questions[0].fingerprint, sshd.fingerprint());
    EXPECT_EQ(questions[0].algorithm, "ED25519");
    EXPECT_NE(known(), "");
    connection.reset();
    status = {};
    dial(asks);
    ASSERT_TRUE(connects());
    EXPECT_EQ(asked(), 1u) << "now it is known";
}

TEST_F(TunnelTest, AnUnknownKeyThatIsRefusedIsNotAskedAboutAgain) {
    std::filesystem::remove(sshd.knownHosts());
    client::Options asks = options();
    asks.tunnel->ask = answering(std::nullopt);
    dial(asks);
    expectTrouble("is unknown and was not accepted");
    EXPECT_TRUE(host::eventually([this] { return last().failedAttempts >= 3; }));
    EXPECT_EQ(asked(), 1u);
    EXPECT_EQ(known(), "");
}

TEST_F(TunnelTest, WithNobodyToAskAnUnknownKeyIsRefused) {
    std::filesystem::remove(sshd.knownHosts());
    dial(options());
    expectTrouble("is unknown and was not accepted");
    EXPECT_EQ(known(), "");
}

TEST_F(TunnelTest, AChangedKeyIsRefusedLoudlyAndNobodyIsAsked) {
    sshd.know(sshd.makeKey("another") + ".pub");
    const std::string before = known();
    client::Options asks = options();
    asks.tunnel->ask = answering("yes");
    dial(asks);
    expectTrouble("HAS CHANGED");
    expectTrouble("ssh-keygen -R \"[127.0.0.1]:" + std::to_string(sshd.port()) + "\"");
    EXPECT_NE(last().lastError.english().find(sshd.fingerprint()), std::string::npos) << last().lastError;
    EXPECT_EQ(asked(), 0u);
    EXPECT_EQ(known(), before);
}

TEST_F(TunnelTest, AKeyThatIsNotLetIn) {
    client::Options wrong = options();
    wrong.tunnel->keyFile = sshd.makeKey("stranger");
    dial(wrong);
    expectTrouble("SSH authentication to " + Sshd::user() + "@");
}

TEST_F(TunnelTest, APassphraseIsAskedForAndAWrongOneIsSaid) {
    const std::string key = sshd.makeKey("locked", "swordfish");
    sshd.letIn(key);
    client::Options right = options(), wrong = options();
    right.tunnel->keyFile = wrong.tunnel->keyFile = key;
    right.tunnel->ask = answering("swordfish");
    wrong.tunnel->ask = answering("trout");
    dial(right);
    ASSERT_TRUE(connects()) << last().lastError;
    ASSERT_EQ(asked(), 1u);
    EXPECT_NE(questions[0].prompt.find("passphrase"), std::string::npos);
    EXPECT_EQ(questions[0].keyFile, key);
    connection.reset();
    status = {};
    dial(wrong);
    expectTrouble("SSH authentication to");
    const std::size_t all = asked();
    EXPECT_TRUE(host::eventually([this] { return last().failedAttempts >= 4; }));
    EXPECT_EQ(asked(), all) << "it does not ask for ever";
}

// Counts the logins of a shared tunnel whose key needs a passphrase.
class SharedTunnelTest : public TunnelTest {
  protected:
    ~SharedTunnelTest() override {
        connection.reset();
        dialer.reset();
    }
    client::Options sharedOptions(std::vector<std::uint16_t> ports = {}) {
        if (key.empty()) sshd.letIn(key = sshd.makeKey("locked", "swordfish"));
        client::Options made = options(std::move(ports));
        made.tunnel->keyFile = key;
        made.tunnel->ask = ensemble::AskSharedTunnel{shared};
        return made;
    }

    std::string key;
    std::atomic<bool> cancels = false;
    std::atomic<int> prompts = 0, logins = 0, finalFailures = 0;
    const std::shared_ptr<ensemble::SharedTunnel> shared =
        std::make_shared<ensemble::SharedTunnel>(ensemble::TunnelEvents{
            [this](const TunnelQuestion&, int attempt, const TunnelOptions::Answer& answer) {
                ++prompts;
                if (cancels) return answer(std::nullopt);
                answer(attempt == 1 ? "trout" : "swordfish");
            },
            [this] { ++logins; },
            [this](const Sentence&, bool isFinal) { finalFailures += isFinal ? 1 : 0; }});
};

TEST_F(SharedTunnelTest, UsersOnOtherThreadsAddServersWithoutAnotherLogin) {
    const auto other = net::makeDialer(makeTunnels(ssh));
    const auto first = other->dial(sharedOptions({1}), [](const client::Status&) {});
    ASSERT_TRUE(host::eventually([this] { return logins == 1; }, kPatience));

    dial(sharedOptions());
    ASSERT_TRUE(connects()) << last().lastError;
    EXPECT_TRUE(writes("/through"));
    EXPECT_EQ(logins, 1);
    EXPECT_EQ(prompts, 2) << "the first passphrase was rejected";
}

TEST_F(SharedTunnelTest, ACancelledLoginIsRepeatedOnlyOnRequest) {
    cancels = true;
    dial(sharedOptions());
    expectTrouble("was cancelled");
    EXPECT_TRUE(host::eventually([this] { return last().failedAttempts >= 3; }));
    EXPECT_EQ(prompts, 1);
    EXPECT_EQ(finalFailures, 1);

    cancels = false;
    shared->retry();
    EXPECT_TRUE(connects()) << last().lastError;
}

// Runs a shared tunnel through a script that wraps the real ssh, and counts the events.
class WrappedSshTest : public TunnelTest {
  protected:
    ~WrappedSshTest() override {
        connection.reset();
        dialer.reset();
    }
    // The script runs before each login. The variable DIR names a directory for its files.
    void dialThrough(const std::string& script, const std::string& configuration = {}) {
        std::ofstream(files / "config") << configuration;
        ssh.arguments = {"-F", files / "config"};
        ssh.program = files / "wrapped-ssh";
        std::ofstream(ssh.program) << "#!/bin/sh\nDIR='" << files.path() << "'\n"
                                   << "case \" $* \" in *' -N '*) ;; *) exec ssh \"$@\" ;; esac\n"
                                   << "await() { until [ -e \"$DIR/$1\" ]; do sleep 0.02; done; }\n"
                                   << script << "\nexec ssh \"$@\"\n";
        std::filesystem::permissions(ssh.program, std::filesystem::perms::owner_all);

        dialer = net::makeDialer(makeTunnels(ssh));
        client::Options made = options();
        made.tunnel->ask = ensemble::AskSharedTunnel{shared};
        dial(made);
    }
    void release(const std::string& name) { std::ofstream(files / name) << '\n'; }
    void refuse() {
        const std::lock_guard lock(mutex);
        pending(std::nullopt);
    }
    static bool reaches(const std::atomic<int>& counter, int value) {
        return host::eventually([&] { return counter >= value; }, kPatience);
    }

    TunnelOptions::Answer pending;
    std::atomic<int> prompts = 0, logins = 0, failures = 0, finalFailures = 0, notices = 0, withdrawals = 0;
    const std::shared_ptr<ensemble::SharedTunnel> shared =
        std::make_shared<ensemble::SharedTunnel>(ensemble::TunnelEvents{
            [this](const TunnelQuestion&, int, const TunnelOptions::Answer& answer) {
                const std::lock_guard lock(mutex);
                pending = answer;
                ++prompts;
            },
            [this] { ++logins; },
            [this](const Sentence&, bool isFinal) { ++(isFinal ? finalFailures : failures); },
            [this](const std::string&) { ++notices; }, [this] { ++withdrawals; }});
};

TEST_F(WrappedSshTest, ANoticeIsNotAQuestionAndEndsWithItsProcess) {
    dialThrough("SSH_ASKPASS_PROMPT=none \"$SSH_ASKPASS\" 'Confirm user presence' & await touched; kill $!");
    ASSERT_TRUE(reaches(notices, 1));
    EXPECT_EQ(withdrawals, 0);

    release("touched");
    EXPECT_TRUE(reaches(withdrawals, 1));
    EXPECT_TRUE(connects()) << last().lastError;
    EXPECT_EQ(prompts, 0);
}

TEST_F(WrappedSshTest, CancellingAPromptDoesNotEndAnOpenTunnel) {
    dialThrough("(\"$SSH_ASKPASS\" 'Code:'; touch \"$DIR/refused\") & await asked");
    ASSERT_TRUE(reaches(prompts, 1));
    release("asked");
    ASSERT_TRUE(connects()) << last().lastError;

    refuse();
    ASSERT_TRUE(host::eventually([this] { return std::filesystem::exists(files / "refused"); }, kPatience));
    EXPECT_TRUE(writes("/through"));
    EXPECT_EQ(failures + finalFailures, 0);
}

TEST_F(WrappedSshTest, APromptEndsWithItsSshAndCannotCancelTheNextOne) {
    dialThrough(
        "[ -e \"$DIR/asked\" ] || { \"$SSH_ASKPASS\" 'Code:' & await asked; exit 255; }; await refused");
    ASSERT_TRUE(reaches(prompts, 1));
    release("asked");
    ASSERT_TRUE(reaches(withdrawals, 1));

    refuse();
    release("refused");
    EXPECT_TRUE(connects()) << last().lastError;
    EXPECT_EQ(finalFailures, 0);
}

TEST_F(WrappedSshTest, ThreeFailedLoginsAreFinalWhateverSshPrints) {
    const std::vector<std::string> causes{"", "Connection closed by 10.0.0.1 port 22",
                                          "Authentication timed out", "Connection refused by policy",
                                          "kex_exchange_identification: Connection closed by remote "
                                          "host\r\nConnection closed by UNKNOWN port 65535"};
    int round = 0;
    for (const unsigned seed : test::SeedRange(3)) {
        std::mt19937 random(seed);
        std::ofstream(files / "cause") << causes[random() % causes.size()];
        if (round++ == 0)
            dialThrough(
                "[ -e \"$DIR/cause\" ] && { echo >> \"$DIR/logins\"; cat \"$DIR/cause\" >&2; exit 255; }");
        else
            shared->retry();

        ASSERT_TRUE(reaches(finalFailures, round));
        const auto attempts = last().failedAttempts;
        ASSERT_TRUE(host::eventually([&] { return last().failedAttempts >= attempts + 2; }, kPatience));
        EXPECT_EQ(std::filesystem::file_size(files / "logins"), std::size_t(3 * round));
        expectTrouble("did not complete 3 times in a row");
    }

    std::filesystem::remove(files / "cause");
    shared->retry();
    EXPECT_TRUE(connects()) << last().lastError;
}

TEST_F(WrappedSshTest, AnUnreachableHostIsNotAFailedLogin) {
    sshd.stop();
    dialThrough("");
    ASSERT_TRUE(reaches(failures, kFailedLoginsMax + 1));
    ASSERT_EQ(sshd.start(), "");
    EXPECT_TRUE(connects()) << last().lastError;
}

TEST_F(WrappedSshTest, AttemptsDuringThePauseReportTheCauseAndStartNoSsh) {
    ssh.firstPause = 1h;
    sshd.stop();
    dialThrough("echo >> \"$DIR/logins\"");
    ASSERT_TRUE(host::eventually([this] { return last().failedAttempts >= 6; }, kPatience));
    expectTrouble("was refused: start sshd");
    EXPECT_EQ(std::filesystem::file_size(files / "logins"), 1U);

    ASSERT_EQ(sshd.start(), "");
    shared->retry();
    EXPECT_TRUE(connects()) << last().lastError;
}

TEST_F(WrappedSshTest, DecliningAConfirmationDoesNotEndTheLogin) {
    dialThrough("[ -e \"$DIR/asked\" ] || SSH_ASKPASS_PROMPT=confirm \"$SSH_ASKPASS\" 'Add key to agent?'");
    ASSERT_TRUE(reaches(prompts, 1));
    release("asked");
    refuse();
    ASSERT_TRUE(connects()) << last().lastError;

    sshd.stop();
    ASSERT_TRUE(reaches(failures, 1));
    EXPECT_EQ(finalFailures, 0);
}

TEST_F(WrappedSshTest, AQuietConfigurationDoesNotHideTheCause) {
    sshd.know(sshd.makeKey("other") + ".pub");
    dialThrough("", "LogLevel QUIET\n");
    expectTrouble("HAS CHANGED");
}

TEST_F(WrappedSshTest, StrictHostKeyCheckingRefusesAnUnknownKeyWithoutAsking) {
    std::filesystem::remove(sshd.knownHosts());
    dialThrough("", "StrictHostKeyChecking yes\n");
    expectTrouble("because StrictHostKeyChecking is set to yes");
    EXPECT_EQ(prompts, 0);
    EXPECT_EQ(known(), "");
}

TEST_F(TunnelTest, WhatStandsInTheWayIsASentence) {
    client::Options one = options();
    one.tunnel->host = "no-such-host.invalid";
    dial(one);
    expectTrouble("cannot resolve the name of the SSH host");
    one = options();
    one.tunnel->port = 1;
    status = {};
    dial(one);
    expectTrouble("was refused: start sshd");
    ssh.program = "no-such-ssh";
    dialer = net::makeDialer(makeTunnels(ssh));
    status = {};
    dial(options());
    expectTrouble("the ssh program was not found");
    dialer = net::makeDialer();
    status = {};
    dial(options());
    expectTrouble("does not support SSH tunnels");
}

TEST_F(TunnelTest, AForwardThatEndsNowhereIsSaid) {
    dial(options({1}));
    expectTrouble("to the ZooKeeper server was refused");
    const std::string error = last().lastError.english();
    EXPECT_FALSE(error.find("refused") != std::string::npos && error.find("TLS") != std::string::npos)
        << error;
}

TEST_F(TunnelTest, AForwardThatIsNotAllowedIsSaid) {
    sshd.stop();
    ASSERT_EQ(sshd.start("AllowTcpForwarding no\n"), "");
    dial(options());
    expectTrouble("AllowTcpForwarding");
}

// As where the user has ssh open to the same machine.
TEST_F(TunnelTest, AForwardOfTheUsersOwnMayBeTaken) {
    const std::string taken = std::to_string(host.view().clientPort);
    ssh.arguments.insert(ssh.arguments.end(),
                         {"-o", "LocalForward=127.0.0.1:" + taken + " 127.0.0.1:" + taken});
    dialer = net::makeDialer(makeTunnels(ssh));
    dial(options());
    ASSERT_TRUE(connects()) << last().lastError;
    EXPECT_TRUE(writes("/through"));
}

// This one is given the options that came after 8.0 under names that it does not know either.
TEST_F(TunnelTest, AnOlderSshMakesOne) {
    ssh.program = files / "older-ssh";
    std::ofstream(ssh.program) << R"sh(#!/bin/sh
if [ "$1" = -V ]; then echo OpenSSH_8.0p1 >&2; exit; fi
for word; do
  shift
  set -- "$@" "$(printf %s "$word" | sed -E 's/ForkAfterAuthentication|SessionType|StdinNull/Later&/g')"
done
exec ssh "$@"
)sh";
    std::filesystem::permissions(ssh.program, std::filesystem::perms::owner_all);
    dialer = net::makeDialer(makeTunnels(ssh));
    dial(options());
    ASSERT_TRUE(connects()) << last().lastError;
    EXPECT_TRUE(writes("/through"));
}

TEST_F(TunnelTest, AConfigurationSharedWithAMacWorks) {
    std::ofstream(files / "config")
        << "IgnoreUnknown UseKeychain\nUseKeychain yes\nClearAllForwardings yes\n";
    ssh.arguments = {"-F", files / "config"};
    dialer = net::makeDialer(makeTunnels(ssh));
    dial(options());
    ASSERT_TRUE(connects()) << last().lastError;
    EXPECT_TRUE(writes("/through"));
}

TEST_F(TunnelTest, TheUnknownKeyOfAJumpHostIsShownWithItsOwnName) {
    Sshd jump(files / "jump");
    ASSERT_EQ(jump.start(), "");
    std::ofstream(files / "config") << "Host 127.0.0.1\nProxyJump jump\nHost jump\nHostName 127.0.0.1\nPort "
                                    << jump.port() << "\nIdentitiesOnly yes\nIdentityFile " << jump.key()
                                    << "\nUserKnownHostsFile " << jump.knownHosts() << "\n";
    ssh.arguments = {"-F", files / "config"};
    dialer = net::makeDialer(makeTunnels(ssh));
    client::Options asks = options();
    asks.tunnel->ask = answering("yes");
    dial(asks);
    ASSERT_TRUE(connects()) << last().lastError;
    ASSERT_EQ(asked(), 1u);
    EXPECT_EQ(questions[0].host, "[127.0.0.1]:" + std::to_string(jump.port()));
    EXPECT_EQ(questions[0].fingerprint, jump.fingerprint());
}

TEST_F(TunnelTest, ASilentProxyTimesOutButAPromptOfAJumpHostDoesNot) {
    Sshd jump(files / "jump");
    ASSERT_EQ(jump.start(), "");
    std::ofstream(files / "config") << "Host silent\nProxyCommand sleep 60\n"
                                    << "Host 127.0.0.1\nConnectTimeout 1\nProxyJump jump\n"
                                    << "Host jump\nHostName 127.0.0.1\nPort " << jump.port()
                                    << "\nIdentitiesOnly yes\nIdentityFile " << jump.key()
                                    << "\nUserKnownHostsFile " << jump.knownHosts() << "\n";
    ssh.arguments = {"-F", files / "config"};
    ssh.proxyTimeout = 2s;
    dialer = net::makeDialer(makeTunnels(ssh));

    const auto pending = std::make_shared<TunnelOptions::Answer>();
    client::Options slow = options();
    slow.tunnel->ask = [this, pending](const TunnelQuestion& question, TunnelOptions::Answer answer) {
        const std::lock_guard lock(mutex);
        questions.push_back(question);
        *pending = std::move(answer);
    };
    dial(slow);
    ASSERT_TRUE(host::eventually([this] { return asked() > 0; }, kPatience));

    // This tunnel starts later, so its failure proves that the prompt has been open for longer than a
    // timeout.
    const auto timedOut = std::make_shared<std::atomic<bool>>(false);
    client::Options silent = options();
    silent.tunnel->host = "silent";
    const auto other = dialer->dial(silent, [timedOut](const client::Status& now) {
        if (now.lastError.english().find("does not respond to SSH") != std::string::npos) *timedOut = true;
    });
    ASSERT_TRUE(host::eventually([&] { return timedOut->load(); }, kPatience));

    ASSERT_EQ(asked(), 1u);
    (*pending)("yes");
    EXPECT_TRUE(connects()) << last().lastError;
    EXPECT_EQ(asked(), 1u);
}

TEST_F(TunnelTest, OneOfSeveralServersIsEnough) {
    dial(options({1, host.view().clientPort}));
    ASSERT_TRUE(connects()) << last().lastError;
    EXPECT_EQ(last().server->port, host.view().clientPort);
}

TEST_F(TunnelTest, ItComesBackWithTheSameSessionOnceSshdDoes) {
    client::Options patient = options();
    patient.sessionTimeout = 60s; // sshd may be away for as long
    dial(patient);
    ASSERT_TRUE(connects());
    const auto session = last().session;
    sshd.stop();
    expectTrouble("was refused: start sshd");
    ASSERT_EQ(sshd.start(), "");
    ASSERT_TRUE(connects());
    EXPECT_EQ(last().session, session);
}

TEST_F(TunnelTest, TheExaminationGoesThroughIt) {
    const auto examiner = examine::makeExaminer(makeTunnels(ssh), kPatience);
    std::vector<ensemble::Finding> findings;
    std::promise<void> over;
    const auto examination = examiner->examine(
        options(), [&](const auto& each) { findings.push_back(each); }, [&] { over.set_value(); });
    ASSERT_EQ(over.get_future().wait_for(kPatience), std::future_status::ready);
    ASSERT_EQ(findings.size(), 8u);
    for (const auto& each : findings)
        EXPECT_TRUE(each.outcome == ensemble::Finding::Outcome::Fine ||
                    each.outcome == ensemble::Finding::Outcome::Skipped)
            << name(each.step) << ": " << each.result;
    EXPECT_EQ(findings[0].step, ensemble::Step::Tunnel);
}

TEST_F(TunnelTest, TheExaminationSaysWhyThereIsNoTunnel) {
    sshd.know(sshd.makeKey("another") + ".pub");
    const auto examiner = examine::makeExaminer(makeTunnels(ssh), kPatience);
    std::vector<ensemble::Finding> findings;
    std::promise<void> over;
    const auto examination = examiner->examine(
        options(), [&](const auto& each) { findings.push_back(each); }, [&] { over.set_value(); });
    ASSERT_EQ(over.get_future().wait_for(kPatience), std::future_status::ready);
    ASSERT_FALSE(findings.empty());
    EXPECT_EQ(findings[0].outcome, ensemble::Finding::Outcome::Failed);
    EXPECT_NE(findings[0].result.english().find("HAS CHANGED"), std::string::npos);
    EXPECT_EQ(findings.back().step, ensemble::Step::Read);
}

} // namespace
} // namespace zk::launch
