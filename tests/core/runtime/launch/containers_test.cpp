// Routes to targets, with scripted programs and a real server. tests/container uses the real kubectl.
#include "scripted_programs.h"
#include "tests/core/runtime/net/certificates.h"

#include "examine/examination.h"
#include "launch/containers.h"
#include "launch/login_shell.h"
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

TEST(RunProgram, PassesEmptyArguments) {
    const auto output =
        runProgram("sh", {"-c", R"(printf '[%s]' "$@")", "sh", "", "a b", ""}, std::chrono::minutes(1));
    ASSERT_TRUE(output.has_value()) << output.error().message();
    EXPECT_EQ(output->out, "[][a b][]");
}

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
             {"echo getting credentials: exec: executable kubelogin not found >&2; echo See the guide >&2; "
              "exit 1",
              "the login plug-in kubelogin for context c was not found"},
             {"echo getting credentials: exec: fork/exec /opt/login: no such file or directory >&2; exit 1",
              "the login plug-in /opt/login for context c was not found"},
             {"[ $1 = get ] && exec cat pods; echo forbidden: pods/portforward >&2",
              "get and create on pods/portforward"}}) {
        programs.script("kubectl", script);
        dial(kPods);
        expectError(message);
    }
}

TEST_F(ContainersTest, TheRecentLogComesFromTheServersContainer) {
    ensemble::Instance instance;
    instance.name = "zk-0";
    instance.container = "server";
    const client::Target pods{.name = "zk", .space = "shop", .context = "test"};
    const auto finder = makeFinder(programs.directory());

    programs.script("kubectl", "echo \"$@\"");
    EXPECT_EQ(finder->recentLog(pods, instance, {}).value(),
              "logs --tail=20000 zk-0 --context=test --namespace=shop --container=server\n");
    programs.script("docker", "echo \"$@\" >&2");
    EXPECT_EQ(finder->recentLog({client::Target::Platform::Docker, "shop"}, instance, {}).value(),
              "logs --timestamps --tail=20000 zk-0\n");

    programs.script("docker",
                    "echo 2026-03-01T10:00:01.5Z one; echo 2026-03-01T10:00:03.5Z three; "
                    "yes 2026-03-01T10:00:02.5Z | head -n 2000 >&2; echo 2026-03-01T10:00:04.5Z error >&2");
    EXPECT_EQ(finder->recentLog({client::Target::Platform::Docker, "shop"}, instance, {}).value(),
              "one\n" + std::string(2000, '\n') + "three\nerror\n");

    programs.script("kubectl", "echo 'forbidden: cannot get resource pods/log' >&2; exit 1");
    EXPECT_TRUE(finder->recentLog(pods, instance, {}).error().message().ends_with("get on pods/log"));
}

TEST_F(ContainersTest, AContainerThatIsRemovedDuringAListingIsIgnored) {
    programs.setContainer(server.view().clientPort);
    const auto find = [this](const std::string& error) {
        programs.script("docker", "case $1 in ps) echo 0123 ;; container) cat containers; echo " + error +
                                      " >&2; exit 1 ;; esac");
        return makeFinder(programs.directory())->find({client::Target::Platform::Docker, "shop"}, {}, {});
    };
    EXPECT_TRUE(find("Error: No such container: 4567"));
    EXPECT_FALSE(find("dial unix /run/docker.sock: no such file or directory"));
}

TEST_F(ContainersTest, AListingIsReusedUntilAConnectionFails) {
    programs.setContainer(1);
    const auto servers = client::parseServers("docker:shop").value().servers;
    const auto quiet = tunnels(loop, {}, servers), failing = tunnels(loop, {}, servers);
    const client::Address member{"zoo1", 2181};
    const auto port = [&](net::Route& route) {
        std::optional<std::uint16_t> found;
        route.find(member, [&](const Result<client::Address>& at) { found = at.value().port; });
        EXPECT_TRUE(until([&] { return found.has_value(); }));
        return found.value();
    };
    ASSERT_EQ(port(*quiet), 1);
    ASSERT_EQ(port(*failing), 1);
    programs.setContainer(2);
    failing->trouble(member);
    EXPECT_TRUE(until([&] { return port(*failing) == 2; }));
    EXPECT_EQ(port(*quiet), 1);
}

TEST_F(ContainersTest, ATargetStaysOnTheEngineThatItFirstResolved) {
    programs.addDockerContexts({{"dev", 1}, {"prod", 2}});
    programs.write("current", "dev");
    auto connect = client::parseServers("docker:shop").value();
    const auto route = tunnels(loop, {}, connect.servers);
    const auto port = [&](net::Route& on) {
        std::optional<std::uint16_t> found;
        on.trouble({"zoo1", 2181});
        on.find({"zoo1", 2181}, [&](const Result<client::Address>& at) { found = at.value().port; });
        EXPECT_TRUE(until([&] { return found.has_value(); }));
        return found.value();
    };
    ASSERT_EQ(port(*route), 1);
    ASSERT_TRUE(completeTarget(connect, *makeFinder(programs.directory())));
    EXPECT_EQ(toString(connect.servers), "docker:shop@dev");

    programs.write("current", "prod");
    programs.addDockerContexts({{"dev", 3}});
    ASSERT_TRUE(until([&] { return port(*route) != 1; }));
    EXPECT_EQ(port(*route), 3);
    EXPECT_EQ(port(*tunnels(loop, {}, connect.servers)), 3);
    EXPECT_EQ(port(*tunnels(loop, {}, client::parseServers("docker:shop").value().servers)), 2);
}

TEST_F(ContainersTest, AStoppedEnsembleIsNotReportedAsMissing) {
    programs.write("containers",
                   R"([{"Name": "/pay", "State": {"Status": "exited"}, "Config": {"Image": "zookeeper"}},
                       {"Name": "/shop", "State": {"Status": "running"}, "Config": {"Image": "zookeeper"}}])");
    dial("docker:pay");
    expectError("the containers of ensemble pay are stopped");
    dial("docker:other");
    expectError("ensemble other was not found");
}

TEST_F(ContainersTest, ABrowserOfALoginNeitherDelaysAProgramNorEndsWithIt) {
    for (const bool cancelled : {false, true}) {
        programs.script("login", std::string("sleep 600 & echo $! >>forwards; echo done") +
                                     (cancelled ? "; wait" : ""));
        const std::size_t earlier = forwards().size();
        const auto output = runProgram(programs.directory() + "login", {}, host::kPatience,
                                       [&] { return !cancelled || forwards().size() == earlier; });
        EXPECT_EQ(output ? output->out : "", cancelled ? "" : "done\n");
        EXPECT_FALSE(hasEnded(forwards().at(earlier)));
        ::kill(forwards().at(earlier), SIGKILL);
    }
}

TEST_F(ContainersTest, ProgramsAreFoundWithThePathOfTheLoginShell) {
    programs.script("shell", "echo PATH=/greeting; export PATH=$PWD KUBECONFIG=/a=b; exec /bin/sh -c \"$4\"");
    programs.script("plug-in", "echo $KUBECONFIG");
    const auto variables = readLoginVariables(programs.directory() + "shell");
    EXPECT_EQ(runProgram("plug-in", {}, host::kPatience, {}, variables).value().out, "/a=b\n");
    EXPECT_TRUE(readLoginVariables(programs.directory() + "missing").empty());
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
