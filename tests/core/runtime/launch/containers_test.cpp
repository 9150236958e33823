// Routes to targets, with scripted programs and a real server. tests/container uses the real kubectl.
#include "scripted_programs.h"
#include "tests/core/runtime/net/certificates.h"

#include "examine/examination.h"
#include "launch/containers.h"
#include "launch/program.h"
#include "net/clock.h"

#include <csignal>

namespace zk::launch {
namespace {

class ContainersTest : public ::testing::Test {
  protected:
    void SetUp() override {
        config::ServerConfig config;
        config.dataDir = programs.directory() + "data";
        config.preallocateKilobytes = 64;
        config.client = {"127.0.0.1", 0};
        config.secureClient = {"127.0.0.1", 0};
        const net::Authority authority;
        const auto issued = authority.issue(
            {{{"CN", "zk"}}, "DNS:zk-0.hs.shop.svc.cluster.local,DNS:localhost,IP:127.0.0.1"});
        config.tls.keyStore.location = programs.write("key.pem", issued.both());
        config.tls.trustStore.location = programs.write("trust.pem", authority.certificate());
        tls = config.tls;
        ASSERT_EQ(host::outcome([&](auto done) { server.start(config, done); }), "");
        programs.setPods({server.view().clientPort});
    }
    void dial(const char* target) {
        options.connect = client::parseServers(target).value();
        status = {};
        transport.emplace(loop, options, [this](const client::Status& next) { status = next; }, tunnels);
    }
    bool until(const std::function<bool()>& condition) {
        return host::eventually([&] {
            loop.turn(net::now() + std::chrono::milliseconds(5));
            return condition();
        });
    }
    bool connects() {
        return until([this] { return status.server.has_value(); });
    }
    void expectError(const std::string& part) {
        EXPECT_TRUE(until([&] { return status.lastError.english().find(part) != std::string::npos; }))
            << status.lastError;
    }
    std::vector<int> forwards() const {
        std::ifstream file(programs.directory() + "forwards");
        return {std::istream_iterator<int>(file), {}};
    }
    static bool hasEnded(int pid) {
        const auto state = runProgram("ps", {"-o", "stat=", "-p", std::to_string(pid)}, host::kPatience);
        return state.value().status != 0 || state->out.starts_with('Z');
    }

    static constexpr const char* kPods = "kubernetes:zk.shop@c";
    ScriptedPrograms programs;
    host::Record record;
    host::Host server{1, record};
    net::Loop loop;
    net::Tunnels tunnels = makeContainerTunnels(nullptr, programs.directory());
    TlsOptions tls;
    client::Options options;
    client::Status status;
    std::optional<net::Transport> transport;
};

TEST_F(ContainersTest, TlsVerifiesTheNameOfTheMember) {
    options.tls = tls;
    programs.setPods({server.view().secureClientPort});
    dial(kPods);
    ASSERT_TRUE(connects()) << status.lastError;
    EXPECT_EQ(toString(*status.server), "zk-0.hs.shop.svc.cluster.local:2181");
    programs.setContainer(server.view().secureClientPort);
    dial("docker:shop");
    expectError("does not match the host name zoo1");
    EXPECT_TRUE(hasEnded(forwards().at(0)));
}

TEST_F(ContainersTest, AContainerIsReachedOnceItPublishesItsPort) {
    programs.setContainer(0);
    dial("docker:shop");
    expectError("container shop-zk-1 does not publish port 2181. Add");
    programs.setContainer(server.view().clientPort);
    EXPECT_TRUE(connects()) << status.lastError;
}

TEST_F(ContainersTest, AForwardThatOutlivesItsPodIsReplaced) {
    const auto former = net::Listener::open(loop, "127.0.0.1", 0, 4, {}).value();
    former->accept([](auto) {}, [](auto) {});
    programs.setPods({former->port()});
    dial(kPods);
    expectError("zk-0");
    programs.setPods({server.view().clientPort}, 1);
    EXPECT_TRUE(connects()) << status.lastError;
    EXPECT_TRUE(hasEnded(forwards().at(0)));
}

TEST_F(ContainersTest, EachFailureHasItsOwnMessage) {
    dial("podman:shop");
    expectError("podman was not found. Install it");
    dial("kubernetes:other.shop@c");
    expectError("Use one of these: kubernetes:zk.shop@c");
    for (const auto& [script, message] : std::map<std::string, std::string>{
             {"echo {}", "pods were found in namespace shop"},
             {"echo hello", "not valid JSON"},
             {"echo getting credentials: exec failed >&2; exit 1", "Log in to the cluster again"},
             {"[ $1 = get ] && exec cat pods; echo forbidden: pods/portforward >&2",
              "get and create on pods/portforward"}}) {
        programs.script("kubectl", script);
        dial(kPods);
        expectError(message);
    }
}

TEST_F(ContainersTest, TheDiagnosisExaminesEachMember) {
    options.connect = client::parseServers(kPods).value();
    std::atomic<bool> done = false;
    std::vector<ensemble::Finding> findings;
    const auto examiner = examine::makeExaminer(tunnels);
    const auto running =
        examiner->examine(options, [&](const auto& each) { findings.push_back(each); }, [&] { done = true; });
    ASSERT_TRUE(until([&] { return done.load(); }));
    EXPECT_EQ(findings.front().server, "zk-0.hs.shop.svc.cluster.local:2181");
    EXPECT_EQ(findings.back().outcome, ensemble::Finding::Outcome::Fine) << findings.back().result;
}

TEST(Programs, ReceiveTheirArgumentsUnchangedAndAreLimited) {
    namespace errc = boost::system::errc;
    EXPECT_EQ(runProgram("printf", {"%s", "$HOME; 'a b' *"}, host::kPatience).value().out, "$HOME; 'a b' *");
    EXPECT_EQ(runProgram("sleep", {"600"}, {}).error().code, errc::timed_out);
    EXPECT_EQ(runProgram("sleep", {"600"}, host::kPatience, [] { return false; }).error().code,
              errc::operation_canceled);
    EXPECT_EQ(runProgram("yes", {}, host::kPatience).error().code, errc::value_too_large);
}

#ifdef VIV_PROGRAM
TEST_F(ContainersTest, NoChildOrGrandchildSurvivesAKilledProgram) {
    programs.script("kubectl", "/bin/sleep 600 & echo $PPID $$ $! >forwards; wait");
    const auto ignore = [](auto) {};
    const auto shell =
        Program::start(loop, VIV_PROGRAM, {"shell", "--server", kPods}, {ignore, ignore, ignore},
                       {{"PATH", programs.directory()}, {"KUBECONFIG", programs.write("kubeconfig", "")}});
    ASSERT_TRUE(until([this] { return forwards().size() == 3; }));
    ::kill(forwards()[0], SIGKILL);
    EXPECT_TRUE(until([this] { return std::ranges::all_of(forwards(), hasEnded); }));
}
#endif

} // namespace
} // namespace zk::launch
