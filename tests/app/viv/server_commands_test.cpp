// Tests viv server check, list and status, and startup errors, by running the built program.
#include "server_fixture.h"

#include <boost/asio/buffer.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/write.hpp>
#include <boost/json/parse.hpp>
#include <boost/json/value.hpp>
#include <gtest/gtest.h>

#include <atomic>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <stdexcept>
#include <thread>

namespace zk::viv {

TEST_F(ServerCommands, CheckPrintsWhatWasUnderstoodAndStartsNothing) {
    const std::string file = standalone("a", "tickTime=1234\nnoKey=1\nssl.keyStore.password=secret\n");
    const Ran checked = runViv({"server", "check", file});
    EXPECT_EQ(checked.status, 0) << checked.err;
    EXPECT_TRUE(has(checked.out, "tickTime=1234\n")) << checked.out;
    EXPECT_TRUE(has(checked.out, "dataDir=" + data("a") + "\n")) << checked.out;
    EXPECT_FALSE(has(checked.out, "secret")) << checked.out;
    EXPECT_TRUE(has(checked.err, "warning: ") && has(checked.err, "noKey")) << checked.err;
    EXPECT_FALSE(fs::exists(data("a"))) << "nothing is made";
    const Ran wrong = runViv({"server", "check", write("wrong.cfg", "tickTime=never\n")});
    EXPECT_EQ(wrong.status, 1);
    EXPECT_TRUE(has(wrong.err, "wrong.cfg:1: ")) << wrong.err;
    const Ran store = runViv(
        {"server", "check",
         standalone("b", "secureClientPort=1\nssl.clientAuth=none\nssl.keyStore.location=/none.pem\n")});
    EXPECT_EQ(store.status, 1);
    EXPECT_TRUE(has(store.err, "/none.pem")) << store.err;
}

TEST_F(ServerCommands, CheckWarnsIfOnlyThePortOfTheAdminServerIsSet) {
    const auto warnings = [&](const std::string& lines) {
        return runViv({"server", "check", standalone("a", "admin.serverPort=8081\n" + lines)}).err;
    };
    EXPECT_TRUE(has(warnings(""), "set admin.enableServer=true"));
    EXPECT_EQ(warnings("admin.enableServer=true\n"), "");
    EXPECT_EQ(warnings("admin.enableServer=false\n"), "");
}

TEST_F(ServerCommands, StartWarnsIfAnHttpPortIsInUse) {
    boost::asio::io_context context;
    const boost::asio::ip::tcp::acceptor taken(context, {boost::asio::ip::make_address("127.0.0.1"), 0});
    const std::string busyPort = std::to_string(taken.local_endpoint().port());

    const Ran ran = start(standalone("a", "admin.enableServer=true\nadmin.serverPort=" + busyPort + "\n"));
    EXPECT_EQ(ran.status, 0);
    EXPECT_TRUE(ran.out.starts_with("STARTED")) << ran.out;
    EXPECT_TRUE(has(ran.err, "AdminServer port cannot be opened")) << ran.err;
}

TEST_F(ServerCommands, TheConfigurationMayBeLeftOut) {
    const auto tickTime = [](const Ran& ran) {
        const auto at = ran.out.find("tickTime=");
        return at == std::string::npos ? ran.err : ran.out.substr(at + 9, 4);
    };

    const fs::path before = fs::current_path();
    fs::create_directories(folder / "here");
    fs::current_path(folder / "here");
    const std::string rest = "dataDir=" + data("x") + "\nclientPort=2181\n";

    const Ran none = runViv({"server", "check"});
    EXPECT_EQ(none.status, 2);
    EXPECT_TRUE(has(none.err, "ZOOCFGDIR")) << none.err;

    write("here/conf/zoo.cfg", "tickTime=1111\n" + rest);
    const Ran here = runViv({"server", "check"});
    EXPECT_EQ(tickTime(here), "1111");
    EXPECT_TRUE(has(here.err, "Using config: " + data("here/conf/zoo.cfg") + "\n")) << here.err;

    write("home/conf/zoo.cfg", "tickTime=2222\n" + rest);
    const Variable zkHome("ZK_HOME", data("home"));
    EXPECT_EQ(tickTime(runViv({"server", "check"})), "2222");

    write("dir/zoo.cfg", "tickTime=3333\n" + rest);
    const Variable directory("ZOOCFGDIR", data("dir"));
    EXPECT_EQ(tickTime(runViv({"server", "check"})), "3333");
    EXPECT_EQ(tickTime(runViv({"server", "check", data("home/conf/zoo.cfg")})), "2222");

    fs::current_path(before);
}

TEST_F(ServerCommands, PropertiesOfTheEnvironmentCount) {
    const std::string file = standalone("a");
    const Variable server("SERVER_JVMFLAGS", "-Xmx1g -Dzookeeper.snapCount=1111 -Dzookeeper.tickTime=1111");
    const Variable both("JVMFLAGS", "-Dzookeeper.snapCount=2222 -Dlog4j.x=y");
    const Ran environment = runViv({"server", "check", file});
    EXPECT_TRUE(has(environment.out, "snapCount=2222\n")) << environment.out;
    EXPECT_TRUE(has(environment.out, "tickTime=1111\n")) << environment.out;
    EXPECT_FALSE(has(environment.err, "log4j")) << environment.err;
    EXPECT_TRUE(has(runViv({"server", "check", "-Dzookeeper.snapCount=3333", file}).out, "snapCount=3333\n"));
}

TEST_F(ServerCommands, StatusAndStopWorkWhateverTheJvmOptionsAre) {
    const std::string file = standalone("a");
    for (const char* options :
         {"-Dzookeeper.sessionRequireClientSASLAuth=true", "-Djava.security.auth.login.config=/",
          "-Dzookeeper.secureClientPort=1", "-Dzookeeper.dynamicConfigFile=/none",
          "-Dzookeeper.server.1=a -Dzookeeper.dataDir=/none",
          "-Dzookeeper.minSessionTimeout=999999999 -D -D= \""}) {
        ASSERT_EQ(start(file).status, 0);
        const Variable flags("JVMFLAGS", options);
        const Ran status = runViv({"server", "status", file});
        EXPECT_TRUE(has(status.out, "Mode: standalone\n")) << options << status.err;
        EXPECT_EQ(runViv({"server", "stop", file}).out, "STOPPED\n") << options;
    }
}

TEST_F(ServerCommands, StatusAndStopWorkWhateverHappensToTheConfiguration) {
    const std::string file = standalone("a");
    const std::string dataDir = "dataDir=" + data("a") + "\n",
                      client = "clientPort=" + std::to_string(port) + "\n";
    const std::string valid = dataDir + client + "preAllocSize=64\n";
    const auto expectStops = [&](const std::string& text) {
        const Ran status = runViv({"server", "status", file});
        EXPECT_EQ(status.status, 0) << text << status.err;
        EXPECT_TRUE(has(status.out, "Mode: standalone\n")) << text;
        const Ran stop = runViv({"server", "stop", file});
        EXPECT_EQ(stop.out, "STOPPED\n") << text << stop.err;
        return stop.err;
    };
    for (const std::string& text :
         {client, dataDir + "clientPort=2l81\n", "dataDir=/none\nclientPort=1\n" + std::string()}) {
        ASSERT_EQ(start(write("a.cfg", valid)).status, 0);
        write("a.cfg", text);
        expectStops(text);
    }
    ASSERT_EQ(start(write("a.cfg", valid)).status, 0);
    fs::remove(file);
    expectStops("The file was deleted.");

    // Another user has no record of the server, and depends on the lines that are still valid.
    for (const std::string typo :
         {"tickTime=2OOO\n", "server.1=a\n", "x=\\uZZ\n", "dynamicConfigFile=/none\n"}) {
        ASSERT_EQ(start(write("a.cfg", valid)).status, 0);
        write("a.cfg", typo + valid);
        const Variable otherHome("XDG_DATA_HOME", data("other"));
        EXPECT_TRUE(has(expectStops(typo), "cannot start again")) << typo;
        EXPECT_EQ(runViv({"server", "stop", file}).status, 0);
    }
}

TEST_F(ServerCommands, AMemberWithoutAListOfServersDoesNotSilentlyRunStandalone) {
    const std::string dynamic = "dynamicConfigFile=" + write("members", "# No servers\n") + "\n";
    const Ran warned = runViv({"server", "check", standalone("a", dynamic)});
    EXPECT_EQ(warned.status, 0);
    EXPECT_TRUE(has(warned.err, data("members") + " defines no ensemble")) << warned.err;
    for (const std::string& list : {dynamic, std::string()}) {
        const Ran refused = start(standalone("a", list + "standaloneEnabled=false\n"));
        EXPECT_EQ(refused.status, 1);
        EXPECT_TRUE(has(refused.err, "requires at least one server.N line")) << refused.err;
    }
    EXPECT_FALSE(has(runViv({"server", "check", standalone("a")}).err, "standalone"));
    write("a/version-2/currentEpoch", "3");
    EXPECT_TRUE(has(runViv({"server", "check", standalone("a")}).err, "comes from a member of an ensemble"));
}

TEST_F(ServerCommands, AJaasFileIsNeededOnlyToStartAndNoPasswordIsPrinted) {
    const std::string jaas = write("jaas.conf", "Server { org.apache.zookeeper.server.auth.DigestLoginModule "
                                                "required user_super=\"hush1\"; };");
    const std::string file =
        standalone("a", "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\n"
                        "sessionRequireClientSASLAuth=true\nSASLAuthenticationProvider.superPassword=hush2\n"
                        "ssl.quorum.keyStore.password=hush3\nssl.quorum.trustStore.password=hush4\n");
    EXPECT_TRUE(has(runViv({"server", "check", file}).err, "pass the file with --jaas"));
    const Ran check = runViv({"server", "check", "--jaas", jaas, file});
    EXPECT_EQ(check.status, 0) << check.err;
    EXPECT_TRUE(has(check.out, "java.security.auth.login.config=" + jaas + "\n")) << check.out;
    EXPECT_FALSE(has(check.out + check.err, "hush")) << check.out;
    const Ran twoFiles = runViv({"server", "check", "--jaas", "other.conf", write("b.cfg", check.out)});
    EXPECT_TRUE(twoFiles.err.starts_with("--jaas other.conf conflicts with")) << twoFiles.err;

    started.push_back(file);
    const Ran running = runViv({"server", "start", "--jaas", jaas, file});
    ASSERT_EQ(running.status, 0) << running.err;
    fs::remove(jaas);
    EXPECT_EQ(runViv({"server", "restart", "--jaas", jaas, file}).status, 1);
    EXPECT_EQ(runViv({"server", "status", "--jaas", jaas, file}).status, 0);
    EXPECT_EQ(runViv({"server", "stop", file}).out, "STOPPED\n");
}

TEST_F(ServerCommands, RestartKeepsTheOptionsOfTheLastStart) {
    const std::string jaas = write("jaas.conf", "Server { org.apache.zookeeper.server.auth.DigestLoginModule "
                                                "required user_ann=\"secret\"; };");
    const std::string file =
        standalone("a", "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\n");
    const auto admitsEveryone = [&] {
        return runViv({"shell", "-server", "127.0.0.1:" + std::to_string(port), "ls", "/"}).status == 0;
    };
    started.push_back(file);
    {
        const Variable flags("JVMFLAGS", "-Dzookeeper.sessionRequireClientSASLAuth=true");
        ASSERT_EQ(runViv({"server", "start", "--jaas", jaas, "--log-file", data("own.log"), file}).status, 0);
    }

    for (int restarts = 0; restarts < 2; ++restarts) {
        const Ran restart = runViv({"server", "restart", file});
        ASSERT_EQ(restart.status, 0) << restart.err;
        EXPECT_TRUE(has(restart.out, "log in " + data("own.log"))) << restart.out;
        EXPECT_FALSE(admitsEveryone());
    }
    ASSERT_EQ(runViv({"server", "restart", "-Dzookeeper.sessionRequireClientSASLAuth=false", file}).status,
              0);
    EXPECT_TRUE(admitsEveryone());

    ASSERT_EQ(runViv({"server", "stop", file}).status, 0);
    ASSERT_EQ(runViv({"server", "start", file}).status, 0);
    EXPECT_FALSE(has(runViv({"server", "restart", file}).err, "Keeping"));
}

TEST_F(ServerCommands, TheEnvironmentOfARestartDoesNotOverrideAnOption) {
    const auto jaasFor = [this](const std::string& user) {
        return write(user + ".conf",
                     "Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_" + user +
                         "=\"secret\"; };");
    };
    const std::string file =
        standalone("a", "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\n");
    const std::string client =
        write("client.conf", "Client { org.apache.zookeeper.server.auth.DigestLoginModule "
                             "required username=\"ann\" password=\"secret\"; };");
    started.push_back(file);
    ASSERT_EQ(runViv({"server", "start", "--jaas", jaasFor("ann"), file}).status, 0);

    for (const char* variable : {"KAFKA_OPTS", "SERVER_JVMFLAGS"}) {
        {
            const Variable flags(variable, "-Djava.security.auth.login.config=" + jaasFor("bob"));
            ASSERT_EQ(runViv({"server", "restart", file}).status, 0);
        }
        const Ran login =
            runViv({"shell", "-server", "127.0.0.1:" + std::to_string(port), "--jaas", client, "whoami"});
        EXPECT_TRUE(has(login.out, "ann")) << variable << ": " << login.out << login.err;
    }
}

TEST_F(ServerCommands, RestartNeedsASecretAgainBecauseItIsNotStored) {
    const std::string file = standalone("a");
    const std::string secret = "-Dzookeeper.SASLAuthenticationProvider.superPassword=hush";
    started.push_back(file);
    ASSERT_EQ(runViv({"server", "start", secret, file}).status, 0);
    std::ifstream stored(data("a") + "/viv-server.options");
    EXPECT_FALSE(has(std::string(std::istreambuf_iterator<char>(stored), {}), "hush"));

    const Ran refused = runViv({"server", "restart", file});
    EXPECT_EQ(refused.status, 1);
    EXPECT_TRUE(has(refused.err, "superPassword, which is a secret")) << refused.err;
    EXPECT_EQ(runViv({"server", "status", file}).status, 0);
    EXPECT_EQ(runViv({"server", "restart", secret, file}).status, 0);
}

TEST_F(ServerCommands, RestartLeavesAServerRunningThatCouldNotStartAgain) {
    const std::string file = standalone("a");
    ASSERT_EQ(start(file).status, 0);
    const Variable flags("JVMFLAGS", "-Dzookeeper.sessionRequireClientSASLAuth=true");
    const Ran restart = runViv({"server", "restart", file});
    EXPECT_EQ(restart.status, 1);
    EXPECT_TRUE(restart.err.starts_with("JVMFLAGS: ")) << restart.err;
    EXPECT_EQ(runViv({"server", "status", file}).status, 0);
}

TEST_F(ServerCommands, TheShellDoesNotConnectInPlainTextIfTlsWasRequested) {
    ASSERT_EQ(start(standalone("a")).status, 0);
    const std::string server = "127.0.0.1:" + std::to_string(port);
    const auto create = [&](const std::string& flag, const std::string& file) {
        return runViv({"shell", "-server", server, flag, file, "create", "/plain"});
    };
    const Ran misspelt =
        create("-client-configuration", write("c.properties", "zookeeper.client.secur=true\n"));
    EXPECT_TRUE(has(misspelt.err, "did you mean zookeeper.client.secure?")) << misspelt.err;
    const Ran directory = create("-client-configuration", folder.string());
    EXPECT_TRUE(has(directory.err, "--client-configuration: ")) << directory.err;
    const Ran missing = create("--trust", data("none.pem"));
    EXPECT_TRUE(has(missing.err, "--trust: ")) << missing.err;
    EXPECT_TRUE(misspelt.status != 0 && directory.status != 0 && missing.status != 0);
    EXPECT_EQ(runViv({"shell", "-server", server, "ls", "/"}).out, "[zookeeper]\n");
}

TEST_F(ServerCommands, ListTellsWhoRunsAndForgetsWhoCrashed) {
    EXPECT_TRUE(has(runViv({"server", "list"}).out, "None of your Vivarium servers")) << "none yet";

    const std::string file = standalone("a");
    ASSERT_EQ(start(file).status, 0);
    const int first = port;
    const Ran lab =
        runViv({"ensemble", "up", "--dir", data("lab"), "--servers", "1", "--client-port", "0", "--detach"});
    ASSERT_EQ(lab.status, 0) << lab.err;

    const auto all = boost::json::parse(runViv({"server", "list", "--json"}).out);
    ASSERT_EQ(all.as_array().size(), 2U);
    const auto& one = all.at(0);
    EXPECT_EQ(one.at("clientPort").as_int64(), first);
    EXPECT_EQ(one.at("state").as_string(), "standalone");
    EXPECT_EQ(one.at("dataDir").as_string(), data("a"));
    EXPECT_EQ(one.at("config").as_string(), file);
    EXPECT_TRUE(one.at("sid").is_null());
    EXPECT_EQ(all.at(1).at("config").as_string(), data("lab/server1/zoo.cfg"));

    const std::string text = runViv({"server", "list"}).out;
    EXPECT_TRUE(text.starts_with("PROCESS  SERVER   PORT  STATE")) << text;
    EXPECT_TRUE(has(text, std::to_string(one.at("process").as_int64()))) << text;
    EXPECT_EQ(runViv({"ensemble", "down", "--dir", data("lab")}).status, 0);

    // Files left by a crashed server must not be listed as a running server.
    ASSERT_EQ(::kill(static_cast<pid_t>(one.at("process").as_int64()), SIGKILL), 0);
    std::string left;
    for (int tries = 0; tries < 10000 && left != "[]\n"; ++tries)
        left = runViv({"server", "list", "--json"}).out;
    EXPECT_EQ(left, "[]\n");
    EXPECT_TRUE(fs::is_empty(folder / "home/vivarium/running"));
}

TEST_F(ServerCommands, AServerRunsEvenIfItCannotBeListed) {
    fs::create_directories(folder / "home/vivarium");
    std::ofstream(folder / "home/vivarium/running") << "This file prevents the directory from being created.";
    const Ran ran = start(standalone("a"));
    ASSERT_EQ(ran.status, 0) << ran.err;
    EXPECT_EQ(runViv({"shell", "-server", "127.0.0.1:" + std::to_string(port), "ls", "/"}).out,
              "[zookeeper]\n");
}

TEST_F(ServerCommands, StatusSaysWhoIsMissingAndFindsThePortInTheServerLine) {
    ASSERT_EQ(start(member(1)).status, 0);
    const Ran looking = runViv({"server", "status", data("1.cfg")});
    EXPECT_EQ(looking.status, 1) << "as zkServer.sh";
    EXPECT_EQ(looking.out, "Client port found: " + std::to_string(ports[6]) +
                               ". Client address: 127.0.0.1. Client SSL: false.\nMode: looking\n");
    EXPECT_TRUE(
        looking.err.starts_with("No leader yet: 1 of 3 voting servers reachable, quorum 2. Unreachable: "
                                "server 2 (127.0.0.1), server 3 (127.0.0.1).\n  Server 2: cannot connect"))
        << looking.err;
    EXPECT_TRUE(has(looking.err, "connection refused")) << looking.err;

    const Ran shell = runViv({"shell", "-server", "127.0.0.1:" + std::to_string(ports[6]), "ls", "/"});
    EXPECT_EQ(shell.status, 3);
    EXPECT_EQ(shell.err, "Not connected to 127.0.0.1:" + std::to_string(ports[6]) +
                             ". Last error: the server is running, but its ensemble has no leader. Start "
                             "more servers to reach a quorum\n");

    const Ran second = start(member(2));
    ASSERT_EQ(second.status, 0) << second.err;
    Ran serving;
    for (int tries = 0; tries < 10000 && serving.status != 0; ++tries)
        serving = runViv({"server", "status", data("2.cfg")});
    EXPECT_TRUE(has(serving.out, "Mode: leader\n")) << serving.out << serving.err;

    std::string listed;
    for (int tries = 0; tries < 10000 && !has(listed, "follower"); ++tries)
        listed = runViv({"server", "list"}).out;
    EXPECT_TRUE(has(listed, "follower") && has(listed, "leader")) << listed;
}

// Returns an address that this machine does not have. Some networks use the ranges for documentation.
static std::string foreignAddress() {
    boost::asio::io_context context;
    for (const char* const address : {"203.0.113.251", "198.51.100.251", "192.0.2.251"}) {
        boost::asio::ip::tcp::socket socket(context, boost::asio::ip::tcp::v4());
        boost::system::error_code error;
        socket.bind({boost::asio::ip::make_address(address), 0}, error);
        if (error) return address;
    }
    throw std::runtime_error("This machine accepts any address. Is net.ipv4.ip_nonlocal_bind set?");
}

TEST_F(ServerCommands, AnAddressThatIsNotOfThisMachineIsTheMyidsFault) {
    const std::string address = foreignAddress();
    const Ran elsewhere = runViv({"server", "start", member(1, address)});
    EXPECT_EQ(elsewhere.status, 1);
    EXPECT_TRUE(has(elsewhere.err, "Server 1 is configured with the address " + address +
                                       ", which does not belong to this machine. Check the server ID in " +
                                       data("1") + "/myid."))
        << elsewhere.err;
    const Ran unknown = runViv({"server", "start", member(1, "none.invalid", "electionPortBindRetry=1\n")});
    EXPECT_EQ(unknown.status, 1);
    EXPECT_TRUE(has(unknown.err, "none.invalid")) << unknown.err;
    EXPECT_TRUE(has(unknown.err, "unknown host name. Add it to /etc/hosts, or use its IP address"))
        << unknown.err;
}

TEST_F(ServerCommands, AForwardedAddressIsNotBlamedOnMyidAlone) {
    write("1/myid", "1");
    const std::string address = foreignAddress();
    const std::string servers = "server.1=" + address + ":1:2\nserver.2=" + address + ":3:4\n";
    const Ran ran = runViv(
        {"server", "start",
         write("1.cfg", "initLimit=5\nsyncLimit=5\nclientPort=0\ndataDir=" + data("1") + "\n" + servers)});
    EXPECT_EQ(ran.status, 1);
    EXPECT_TRUE(has(ran.err, "add quorumListenOnAllIPs=true")) << ran.err;
}

TEST_F(ServerCommands, ASharedDataLogDirIsNamed) {
    const std::string shared = "dataLogDir=" + data("logs") + "\n";
    ASSERT_EQ(start(standalone("a", shared)).status, 0);
    const Ran second = start(standalone("b", shared));
    EXPECT_TRUE(has(second.err, "Each server needs its own dataLogDir")) << second.err;
}

TEST_F(ServerCommands, StatusNamesSwappedServerIds) {
    ASSERT_EQ(start(member(1)).status, 0);
    ASSERT_EQ(start(member(2)).status, 0);
    for (int tries = 0; runViv({"server", "status", data("1.cfg")}).status != 0; ++tries)
        ASSERT_LT(tries, 10000);
    for (const std::size_t first : {0U, 3U, 6U})
        std::swap(ports[first], ports[first + 1]);
    ASSERT_EQ(start(member(3)).status, 0);
    Ran status;
    for (int tries = 0; tries < 10000 && !has(status.err, "lists differ"); ++tries) {
        status = runViv({"server", "status", data("3.cfg")});
        ASSERT_FALSE(has(status.err, "No leader yet")) << status.err;
    }
    EXPECT_TRUE(has(status.err, "Use the same server.N lines on every server.")) << status.err;
}

TEST_F(ServerCommands, EveryWayToStartPrintsTheWarnings) {
    const std::string file = standalone("a", "maxClientConnections=5\n");
    const char* const warning = "unknown key maxClientConnections";
    EXPECT_TRUE(has(start(file).err, warning));
    EXPECT_TRUE(has(runViv({"server", "restart", file}).err, warning));
    EXPECT_TRUE(has(runViv({"server", "run", file}).err, warning)); // It then exits, because one is running.
}

TEST_F(ServerCommands, InAContainerAWarningAppearsOnlyInTheLog) {
    const std::string file = standalone("a", "maxClientConnections=5\n");
    const char* const warning = "unknown key maxClientConnections";
    ASSERT_EQ(start(file).status, 0); // The servers below exit, because this one is running.
    const Variable container("VIV_CONTAINER", "1");
    const Ran ran = runViv({"server", "run", file});
    EXPECT_TRUE(has(ran.out, warning)) << ran.out;
    EXPECT_FALSE(has(ran.err, warning)) << ran.err;
    EXPECT_TRUE(has(runViv({"server", "run", file, "--log-file", file + ".log"}).err, warning));
}

TEST_F(ServerCommands, ADataDirIsForOneServerOnly) {
    const std::string file = standalone("a");
    ASSERT_EQ(start(file).status, 0);
    const std::string copy =
        write("copy.cfg", "dataDir=" + data("a") + "\nclientPort=" + std::to_string(freePort()) + "\n");
    for (const char* const how : {"start", "run", "start-foreground"}) {
        const Ran second = runViv({"server", how, copy});
        EXPECT_EQ(second.status, 1) << how;
        const std::string said = second.err + second.out;
        EXPECT_TRUE(has(said, data("a") + " is in use by process ")) << said;
        EXPECT_TRUE(has(said, "Each server needs its own dataDir")) << said;
    }
    EXPECT_TRUE(has(runViv({"server", "start", file}).err, "already running as process"));
}

// Imitates another program by sending a fixed response to every connection.
class AnotherProgram {
  public:
    explicit AnotherProgram(std::string answer) : answer_(std::move(answer)), thread_([this] { serve(); }) {}
    ~AnotherProgram() {
        done_ = true;
        boost::asio::ip::tcp::socket last(context_);
        last.connect(acceptor_.local_endpoint());
        thread_.join();
    }
    std::string address() const { return "127.0.0.1:" + std::to_string(acceptor_.local_endpoint().port()); }

  private:
    void serve() {
        std::vector<boost::asio::ip::tcp::socket> open;
        while (!done_) {
            open.push_back(acceptor_.accept());
            boost::system::error_code gone;
            if (!answer_.empty()) boost::asio::write(open.back(), boost::asio::buffer(answer_), gone);
        }
    }
    const std::string answer_;
    std::atomic<bool> done_ = false;
    boost::asio::io_context context_;
    boost::asio::ip::tcp::acceptor acceptor_{context_, {boost::asio::ip::make_address("127.0.0.1"), 0}};
    std::thread thread_;
};

TEST(ShellTells, WhichOtherProgramHasThePort) {
    const auto said = [](const std::string& answer) {
        const AnotherProgram program(answer);
        const Ran ran = runViv({"shell", "-server", program.address(), "ls", "/"});
        EXPECT_EQ(ran.status, 3);
        return ran.err;
    };
    EXPECT_TRUE(has(said("HTTP/1.1 400 Bad Request\r\n\r\n"), "belongs to an HTTP server"));
    EXPECT_TRUE(has(said("220 mail.example.org ESMTP\r\n"), "belongs to another service"));
    const std::string silent = said("");
    EXPECT_TRUE(has(silent, "accepted the connection but did not respond")) << silent;
}

TEST_F(ServerCommands, AChrootThatIsMissingIsNamed) {
    ASSERT_EQ(start(standalone("a")).status, 0);
    const std::string server = "127.0.0.1:" + std::to_string(port);
    const Ran missing = runViv({"shell", "-server", server + "/kafka", "ls", "/"});
    EXPECT_EQ(missing.status, 1);
    EXPECT_EQ(missing.err, "The chroot /kafka does not exist on this ensemble. To create it, connect without "
                           "the chroot (\"connect " +
                               server + "\") and run \"create /kafka\".\n");
    const Ran twice = runViv({"shell", "-server", server + "/ch," + server + "/ch", "ls", "/"});
    EXPECT_TRUE(has(twice.err, "Specify the chroot only once, after the last host")) << twice.err;
    EXPECT_EQ(runViv({"shell", "-server", server, "create", "/kafka"}).status, 0);
    EXPECT_EQ(runViv({"shell", "-server", server + "/kafka", "get", "/none"}).err,
              "Node does not exist: /none\n");
}

} // namespace zk::viv
