#include "config/config.h"
#include "tests/sentences.h"

#include <algorithm>
#include <gtest/gtest.h>

namespace zk::config {
namespace {

// parse() with a myid of `myid`; null: there is no such file.
Result<Parsed> parsed(const std::string& text, std::optional<std::string> myid = "1") {
    return parse(text, "zoo.cfg", [myid](const std::string& path) {
        EXPECT_EQ(path, "/data/myid");
        return myid;
    });
}

Parsed good(const std::string& text, std::optional<std::string> myid = "1") {
    const auto result = parsed(text, std::move(myid));
    EXPECT_TRUE(result) << result.error().message();
    return result ? *result : Parsed{};
}

// `text` must be refused with this code, and the sentence must hold every one of `words`.
void refused(const std::string& text, Errc code, const std::vector<std::string>& words,
             std::optional<std::string> myid = "1") {
    const auto result = parsed(text, std::move(myid));
    ASSERT_FALSE(result) << text;
    EXPECT_EQ(result.error().code, make_error_code(code)) << result.error().message();
    for (const std::string& word : words)
        EXPECT_NE(result.error().message().find(word), std::string::npos)
            << "\"" << word << "\" is not in \"" << result.error().message() << '"';
}

// Checks that `text` is accepted with a warning that contains every one of `words`.
Parsed warned(const std::string& text, const std::vector<std::string>& words) {
    const Parsed result = good(text);
    const auto hasAll = [&](const Sentence& warning) {
        return std::ranges::all_of(words, [&](const std::string& word) {
            return warning.english().find(word) != std::string::npos;
        });
    };
    EXPECT_TRUE(std::ranges::any_of(result.warnings, hasAll))
        << text << testing::PrintToString(test::english(result.warnings));
    return result;
}

const std::string kAlone = "dataDir=/data\nclientPort=2181\n";
const std::string kThree = kAlone + "tickTime=2000\ninitLimit=10\nsyncLimit=5\n"
                                    "server.1=a:2888:3888\nserver.2=b:2888:3888\nserver.3=c:2888:3888\n";

TEST(Parse, AnEnsembleHasAtMost255Members) {
    std::string text = kThree;
    for (int id = 4; id <= 255; ++id)
        text += "server." + std::to_string(id) + "=host" + std::to_string(id) + ":2888:3888\n";
    EXPECT_EQ(good(text).config.servers.size(), 255U);
    refused(text + "server.256=last:2888:3888:observer\n", Errc::Contradiction,
            {"zoo.cfg:261", "lists 256 servers", "at most 255 members"});
}

TEST(Parse, TutorialStandalone) {
    const Parsed result =
        good("# The number of milliseconds of each tick\ntickTime=2000\ndataDir=/data\nclientPort=2181\n");
    EXPECT_TRUE(result.warnings.empty());
    EXPECT_TRUE(result.config.standalone());
    EXPECT_EQ(result.config.file, "zoo.cfg");
    EXPECT_EQ(result.config.tickTime, std::chrono::milliseconds(2000));
    EXPECT_EQ(result.config.client, (Endpoint{"", 2181}));
    EXPECT_EQ(result.config.minTimeout(), std::chrono::milliseconds(4000));
    EXPECT_EQ(result.config.maxTimeout(), std::chrono::milliseconds(40000));
    EXPECT_EQ(result.config.whitelist, std::vector<std::string>{"srvr"});
    EXPECT_EQ(result.config.role(), Role::Participant);
    EXPECT_FALSE(result.config.self);
}

TEST(Parse, Defaults) {
    const ServerConfig config = good(kAlone).config;
    EXPECT_EQ(config.tickTime, std::chrono::milliseconds(3000));
    EXPECT_EQ(config.maxClientCnxns, 60);
    EXPECT_EQ(config.clientPortListenBacklog, -1);
    EXPECT_EQ(config.snapRetainCount, 3);
    EXPECT_EQ(config.purgeInterval.count(), 0);
    EXPECT_EQ(config.preallocateKilobytes, 65536u);
    EXPECT_EQ(config.snapCount, 100000u);
    EXPECT_EQ(config.jutemaxbuffer, 1048575u);
    EXPECT_TRUE(config.forceSync && config.digestEnabled && config.syncEnabled);
    EXPECT_FALSE(config.quorumListenOnAllIPs);
}

TEST(Parse, TutorialEnsemble) {
    const Parsed result = good(kThree, " 2\n");
    EXPECT_TRUE(result.warnings.empty());
    EXPECT_EQ(result.config.servers.size(), 3u);
    EXPECT_EQ(result.config.self, 2);
    EXPECT_EQ(result.config.servers.at(3).quorum, (Endpoint{"c", 2888}));
    EXPECT_EQ(result.config.servers.at(3).election, (Endpoint{"c", 3888}));
    EXPECT_EQ(result.config.quorum().voters(), (std::set<Sid>{1, 2, 3}));
}

TEST(Parse, EveryKeyIsActedOn) {
    const Parsed result =
        good("dataDir=/data\ndataLogDir=/logs\nclientPort=0\nclientPortAddress=[::1]\n"
             "minSessionTimeout=100\nmaxSessionTimeout=200\nmaxClientCnxns=0\n"
             "clientPortListenBacklog=7\n4lw.commands.whitelist=stat, ruok,*\n"
             "autopurge.snapRetainCount=5\nautopurge.purgeInterval=24\n"
             "preAllocSize=64\nzookeeper.snapCount=500\nforceSync=no\ndigest.enabled=false\n"
             "jute.maxbuffer=4194304\nDigestAuthenticationProvider.superDigest=super:abc=\n"
             "syncEnabled=false\nquorumListenOnAllIPs=TRUE\nelectionAlg=3\nstandaloneEnabled=true\n"
             "peerType=participant\n");
    EXPECT_TRUE(result.warnings.empty()) << result.warnings.front();
    const ServerConfig& config = result.config;
    EXPECT_EQ(config.dataLogDir, "/logs");
    EXPECT_EQ(config.client, (Endpoint{"::1", 0}));
    EXPECT_EQ(config.minTimeout().count(), 100);
    EXPECT_EQ(config.maxTimeout().count(), 200);
    EXPECT_EQ(config.maxClientCnxns, 0);
    EXPECT_EQ(config.clientPortListenBacklog, 7);
    EXPECT_EQ(config.whitelist, (std::vector<std::string>{"stat", "ruok", "*"}));
    EXPECT_EQ(config.snapRetainCount, 5);
    EXPECT_EQ(config.purgeInterval, std::chrono::hours(24));
    EXPECT_EQ(config.preallocateKilobytes, 64u);
    EXPECT_EQ(config.snapCount, 500u);
    EXPECT_EQ(config.jutemaxbuffer, 4194304u);
    EXPECT_EQ(config.superDigest, "super:abc=");
    EXPECT_FALSE(config.forceSync || config.digestEnabled || config.syncEnabled);
    EXPECT_TRUE(config.quorumListenOnAllIPs);
}

TEST(Parse, ServerLines) {
    const ServerConfig config = good("dataDir=/data\ninitLimit=10\nsyncLimit=5\n"
                                     "server.0=[::1]:1:2;[fe80::2]:3\nserver.1=h:4:5:participant;2181\n"
                                     "server.5=h:6:7:OBSERVER\nserver.7=i:6:7;0.0.0.0:9\n",
                                     "0")
                                    .config;
    EXPECT_EQ(config.servers.at(0).quorum, (Endpoint{"::1", 1}));
    EXPECT_EQ(config.servers.at(0).client, (Endpoint{"fe80::2", 3}));
    EXPECT_EQ(config.servers.at(1).client, (Endpoint{"", 2181}));
    EXPECT_EQ(config.servers.at(5).role, Role::Observer);
    EXPECT_EQ(config.servers.at(7).client, (Endpoint{"0.0.0.0", 9}));
    EXPECT_EQ(config.self, 0);
    EXPECT_EQ(config.client, (Endpoint{"fe80::2", 3})); // from its own line
    EXPECT_EQ(config.quorum().voters(), (std::set<Sid>{0, 1, 7}));
}

TEST(Parse, AServerLineMayEndInASemicolon) {
    EXPECT_FALSE(good(kThree + "server.4=d:1:2:observer;\n").config.servers.at(4).client);
}

TEST(Parse, BadServerLines) {
    for (const std::string value :
         {"a", "a:1", "a:1:x", "a:0:2", "a:1:65536", ":1:2", "a:1:2:leader", "a:1:2:observer:3", "a:1:2;x",
          "a:1:2;h:0", "a:1:2;h:1:2", "[::1:1:2", "x[::1]:1:2", "::1:2:3", "a:1:2|b:1:2"})
        refused(kAlone + "server.1=" + value + "\n", Errc::BadValue, {"zoo.cfg:3:", "server.1=" + value});
    for (const std::string key : {"server.x", "server.-1", "server."})
        refused(kAlone + key + "=a:1:2\n", Errc::BadValue, {"zoo.cfg:3:", "server.N"});
}

TEST(Parse, BadValues) {
    for (const std::string line : {"tickTime=0", "tickTime=2s", "tickTime=", "tickTime=99999999999999999999",
                                   "autopurge.snapRetainCount=many", "syncEnabled=1", "quorumListenOnAllIPs=",
                                   "peerType=leader", "electionAlg=1", "standaloneEnabled=maybe",
                                   "weight.1=-1", "weight.x=1", "group.1=1:x", "group.1=", "group.x=1"})
        refused(kAlone + line + "\n", Errc::BadValue, {"zoo.cfg:3:", line});
    refused("dataDir=/data\nclientPort=65536\n", Errc::BadValue, {"zoo.cfg:2:", "65535"});
    refused("dataDir=\n", Errc::BadValue, {"zoo.cfg:1:"});
}

TEST(Parse, ValuesOnWhichApacheStartsGiveAWarningAndTheDefault) {
    const std::string defaults = write(good(kAlone).config);
    for (const auto& [line, inEffect] : std::initializer_list<std::pair<std::string, std::string>>{
             {"preAllocSize=64M", "Using the default: preAllocSize=65536"},
             {"jute.maxbuffer=4M", "Using the default: jute.maxbuffer=1048575"},
             {"snapCount=", "Using the default: snapCount=100000"},
             {"minSessionTimeout=-2", "Using the default: minSessionTimeout=-1"},
             {"zookeeper.tickTime=2s", "Using the default: tickTime=3000"},
             {"dataLogDir=", "Using the default: dataLogDir=dataDir"},
             {"initLimit=0", "Using the default: initLimit=10"},
             {"zookeeper.server.principal=zk/host", "The setting is ignored"}})
        EXPECT_EQ(write(warned(kAlone + line + "\n", {"zoo.cfg:3: " + line, inEffect}).config), defaults);
    refused(kThree + "initLimit=0\n", Errc::BadValue, {"zoo.cfg:9: initLimit=0"});
}

TEST(Parse, ThePurgeIntervalTakesAUnit) {
    using namespace std::chrono_literals;
    for (const auto& [value, interval] :
         std::initializer_list<std::pair<std::string, std::chrono::milliseconds>>{
             {"2", 2h}, {"2h", 2h}, {"30m", 30min}, {"45S", 45s}, {"1500ms", 1500ms}, {"1d", 24h}}) {
        const ServerConfig config = good(kAlone + "autopurge.purgeInterval=" + value + "\n").config;
        EXPECT_EQ(config.purgeInterval, interval) << value;
        EXPECT_EQ(good(write(config)).config.purgeInterval, interval) << value;
    }
    refused(kAlone + "autopurge.purgeInterval=1w\n", Errc::BadValue, {"zoo.cfg:3:", "30m"});
}

TEST(Parse, BadSuperDigestIsNotPrinted) {
    for (const std::string value : {"secret", ":secret", "secret:"}) {
        const Parsed result =
            warned(kAlone + "DigestAuthenticationProvider.superDigest=" + value + "\n", {"user:digest"});
        EXPECT_EQ(result.warnings.at(0).english().find("secret"), std::string::npos);
        EXPECT_EQ(result.config.superDigest, "");
    }
}

TEST(Parse, MissingKeys) {
    refused("clientPort=2181\n", Errc::Missing, {"zoo.cfg", "dataDir"});
    refused("", Errc::Missing, {"dataDir"});
    const std::string servers = "server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\n";
    refused(kAlone + "syncLimit=5\n" + servers, Errc::Missing, {"initLimit"});
    refused(kAlone + "initLimit=5\n" + servers, Errc::Missing, {"syncLimit"});
    refused("dataDir=/data\nclientPortAddress=::1\n", Errc::Contradiction, {"zoo.cfg:2:", "clientPort"});
}

TEST(Parse, WithoutAClientPortNobodyConnects) {
    const std::string servers = "initLimit=10\nsyncLimit=5\nserver.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\n";
    for (const std::string& more : {std::string(), servers}) {
        const Parsed result = good("dataDir=/data\n" + more);
        EXPECT_FALSE(result.config.plainClients);
        ASSERT_EQ(result.warnings.size(), 1u);
        EXPECT_NE(result.warnings[0].english().find("add a line such as clientPort=2181"), std::string::npos);
    }
}

TEST(Parse, MyId) {
    refused(kThree, Errc::Missing, {"/data/myid"}, std::nullopt);
    for (const std::string text : {"", "one", "1 2", "-1", "1x"})
        refused(kThree, Errc::BadValue, {"/data/myid"}, text);
    refused(kThree, Errc::Contradiction, {"/data/myid", "server id 4", "server.4"}, "4");
}

TEST(Parse, MyIdIsNotAskedForAlone) {
    const auto result = parse(kAlone, "zoo.cfg", [](const std::string&) -> std::optional<std::string> {
        ADD_FAILURE() << "a standalone server needs no myid";
        return {};
    });
    EXPECT_TRUE(result);
}

TEST(Parse, TheServerLineSaysWhoObserves) {
    const Parsed result = good(kThree + "peerType=observer\n");
    EXPECT_EQ(result.config.role(), Role::Participant);
    EXPECT_EQ(test::english(result.warnings),
              std::vector<std::string>{
                  "zoo.cfg:9: peerType is ignored, because the server.1 line sets the role to participant"});
    warned(kAlone + "peerType=observer\n", {"zoo.cfg:3:", "runs standalone"});
    const std::string observed = kThree + "server.4=d:2888:3888:observer\n";
    EXPECT_EQ(good(observed + "peerType=participant\n", "4").config.role(), Role::Observer);
    EXPECT_TRUE(good(observed + "peerType=observer\n", "4").warnings.empty());
    EXPECT_EQ(good(observed, "4").config.role(), Role::Observer);
}

TEST(Parse, TimeoutsMustLeaveRoom) {
    refused(kAlone + "minSessionTimeout=5000\nmaxSessionTimeout=4000\n", Errc::Contradiction,
            {"zoo.cfg:3:", "5000", "4000"});
    refused(kAlone + "maxSessionTimeout=100\n", Errc::Contradiction, {"zoo.cfg:3:", "6000"});
    EXPECT_EQ(good(kAlone + "minSessionTimeout=60000\nmaxSessionTimeout=60000\n").config.minTimeout().count(),
              60000);
}

TEST(Parse, PortsMustDiffer) {
    const std::string limits = kAlone + "initLimit=1\nsyncLimit=1\n";
    warned(limits + "server.1=h:1:2\nserver.2=h:2:3\nserver.3=h:4:5\n",
           {"zoo.cfg:6:", "port 2 on h", "election port of server 1", "quorum port of server 2"});
    refused(limits + "server.1=h:1:1\nserver.2=i:1:2\nserver.3=j:1:2\n", Errc::Contradiction,
            {"zoo.cfg:5:", "server 1"});
    warned(limits + "server.1=localhost:1:2\nserver.2=127.0.0.1:1:3\nserver.3=j:1:2\n", {"zoo.cfg:6:"});
    refused(limits + "server.1=h:2181:2\nserver.2=i:1:2\nserver.3=j:1:2\n", Errc::Contradiction,
            {"zoo.cfg:5:", "client port of server 1"});
    EXPECT_EQ(good(limits + "server.1=h:1:2\nserver.2=h:3:4\nserver.3=i:1:2\n").config.servers.size(), 3u);
}

TEST(Parse, OwnClientPortMustAgree) {
    const std::string text =
        "dataDir=/data\ninitLimit=1\nsyncLimit=1\nserver.1=a:1:2;2181\nserver.2=b:1:2;2181\n"
        "server.3=c:1:2;2181\n";
    EXPECT_EQ(good(text + "clientPort=2181\n").config.client, (Endpoint{"", 2181}));
    EXPECT_EQ(good(text + "clientPort=2181\nclientPortAddress=0.0.0.0\n").config.client.port, 2181);
    refused(text + "clientPort=2182\n", Errc::Contradiction, {"zoo.cfg:7:", "server.1"});
    refused(text + "clientPort=2181\nclientPortAddress=10.0.0.1\n", Errc::Contradiction, {"zoo.cfg:7:"});
}

TEST(Parse, GroupsAndWeights) {
    const std::string groups = kThree + "group.1=1:2\ngroup.2=3\nweight.1=3\nweight.3=0\n";
    const ServerConfig config = good(groups).config;
    EXPECT_EQ(config.groups, (std::map<Sid, std::int64_t>{{1, 1}, {2, 1}, {3, 2}}));
    EXPECT_EQ(config.quorum().weight(1), 3);
    EXPECT_EQ(config.quorum().weight(2), 1);
    EXPECT_TRUE(config.quorum().contains({1}));
    EXPECT_FALSE(config.quorum().contains({2, 3}));
    refused(kThree + "group.1=1:2\ngroup.2=2:3\n", Errc::Contradiction, {"zoo.cfg:10:", "server 2"});
    refused(kThree + "group.1=1:2\n", Errc::Contradiction, {"zoo.cfg:8:", "server 3"});
    refused(kThree + "group.1=1:2:3:4\n", Errc::Contradiction, {"zoo.cfg:9:", "server 4"});
    warned(kThree + "group.1=1:2:3\nweight.4=1\n", {"zoo.cfg:10:", "server 4"});
    refused(kThree + "weight.1=2\n", Errc::Contradiction, {"zoo.cfg:9:", "group"});
}

TEST(Parse, OneServerRunsAlone) {
    const std::string one = "dataDir=/data\nserver.1=a:1:2;2181\n";
    const Parsed alone = good(one);
    EXPECT_TRUE(alone.config.standalone());
    EXPECT_EQ(alone.config.client.port, 2181);
    ASSERT_EQ(alone.warnings.size(), 1u);
    EXPECT_EQ(alone.warnings[0].english().substr(0, 10), "zoo.cfg:2:");
    const std::string ensemble = "standaloneEnabled=false\ninitLimit=1\nsyncLimit=1\n";
    EXPECT_EQ(good(one + ensemble).config.servers.size(), 1u);
    refused(one + "server.2=b:1:2:observer\n", Errc::Contradiction, {"standaloneEnabled=false"});
    EXPECT_EQ(good(one + "server.2=b:1:2:observer\n" + ensemble).config.servers.size(), 2u);
    refused(kAlone + "server.1=a:1:2:observer\n", Errc::Contradiction, {"zoo.cfg:3:", "participant"});
}

TEST(Parse, EvenEnsemblesAreWarnedOf) {
    const Parsed result = good(kThree + "server.4=d:2888:3888\n");
    ASSERT_EQ(result.warnings.size(), 1u);
    EXPECT_NE(result.warnings[0].english().find("odd"), std::string::npos);
}

TEST(Parse, OfTwoEqualKeysTheLastCounts) {
    EXPECT_TRUE(good(kAlone + "tickTime=2000\nzookeeper.tickTime=2000\n").warnings.empty());
    const Parsed result = good("dataDir=/tmp/zookeeper\n" + kAlone +
                               "ssl.keyStore.password=one\nclientPort=2182\n"
                               "ssl.keyStore.password=two\n");
    EXPECT_EQ(result.config.dataDir, "/data");
    EXPECT_EQ(result.config.client.port, 2182);
    EXPECT_EQ(test::english(result.warnings),
              (std::vector<std::string>{
                  "zoo.cfg:2: dataDir is also set on line 1, to a different value; the last value applies",
                  "zoo.cfg:5: clientPort is also set on line 3, to a different value; the last value applies",
                  "zoo.cfg:6: ssl.keyStore.password is also set on line 4, to a different value; the last "
                  "value applies"}));
    // What a line said that does not count cannot be wrong.
    EXPECT_EQ(good(kAlone + "tickTime=none\ntickTime=500\n").config.tickTime.count(), 500);
}

TEST(Parse, TwoServersWithOneNumberAreASlip) {
    refused(kAlone + "server.1=a:1:2\nserver.1=b:1:2\nserver.1=c:1:2\n", Errc::Contradiction,
            {"zoo.cfg:4:", "server.1", "line 3", "its own id"});
    EXPECT_EQ(warned(kThree + "server.3=d:1:2\n", {"zoo.cfg:9:", "line 8"}).config.servers.at(3).quorum.host,
              "d");
    refused(kThree + "server.01=z:1:2\n", Errc::Contradiction, {"zoo.cfg:9:", "server 1"});
}

TEST(Parse, PropertiesOfTheCommandLine) {
    const auto with = [](const std::string& text, const std::vector<std::string>& definitions) {
        Outside outside;
        for (const std::string& each : definitions)
            outside.definitions.push_back(definition(each));
        return parse(
            text, "zoo.cfg", [](const std::string&) { return std::optional<std::string>("1"); }, outside);
    };
    auto result =
        with(kAlone, {"zookeeper.snapCount=500", "jute.maxbuffer=77", "zookeeper.4lw.commands.whitelist=*"});
    ASSERT_TRUE(result);
    EXPECT_TRUE(result->warnings.empty());
    EXPECT_EQ(result->config.snapCount, 500u);
    EXPECT_EQ(result->config.jutemaxbuffer, 77u);
    EXPECT_EQ(result->config.whitelist, std::vector<std::string>{"*"});
    EXPECT_EQ(result->config.properties.at("snapCount"), "500");
    result = with(kAlone + "snapCount=600\n", {"zookeeper.snapCount=500", "user.name=me"});
    ASSERT_TRUE(result);
    EXPECT_EQ(result->config.snapCount, 600u);
    ASSERT_EQ(result->warnings.size(), 2u);
    EXPECT_EQ(result->warnings[0],
              "-Dzookeeper.snapCount=500 is ignored, because zoo.cfg:3 sets the value to 600");
    EXPECT_NE(result->warnings[1].english().find("user.name"), std::string::npos);
    result = with(kAlone + "ssl.keyStore.password=one\n", {"zookeeper.ssl.keyStore.password=two"});
    ASSERT_TRUE(result);
    EXPECT_EQ(test::english(result->warnings),
              std::vector<std::string>{
                  "-Dzookeeper.ssl.keyStore.password is ignored, because zoo.cfg:3 overrides it"});
    result = with(kAlone, {"zookeeper.snapCount=1000", "zookeeper.snapCount=2000"});
    ASSERT_TRUE(result);
    EXPECT_EQ(result->config.snapCount, 2000u);
    result = with(kAlone, {"zookeeper.snapCount=1000", "zookeeper.snapCount=none"});
    ASSERT_TRUE(result);
    EXPECT_EQ(result->config.snapCount, 100000u);
    EXPECT_TRUE(result->warnings.at(0).english().starts_with("-D: zookeeper.snapCount=none: "));
    result = with(kAlone + "jute.maxbuffer=4M\n", {"jute.maxbuffer=4194304"});
    ASSERT_TRUE(result);
    EXPECT_EQ(result->config.jutemaxbuffer, 4194304u);
    EXPECT_TRUE(result->warnings.at(0).english().ends_with("Using -Djute.maxbuffer=4194304 instead"));
    EXPECT_TRUE(
        with(kAlone, {"zookeeper.enforce.auth.enabled=true", "zookeeper.enforce.auth.enabled=false"}));
}

TEST(Parse, UnknownKeysAreWarnedOfWithTheNearestKey) {
    for (const std::string key : {"tickTme", "TickTime", "tick_time", "Zookeeper.tickTime"})
        EXPECT_EQ(test::english(good(kAlone + "\n" + key + "=2000\n").warnings),
                  std::vector<std::string>{"zoo.cfg:4: unknown key " + key +
                                           " (did you mean tickTime?). The setting is ignored"});
    EXPECT_EQ(good(kAlone + "colour=red\n").warnings.at(0),
              "zoo.cfg:3: unknown key colour. The setting is ignored");
    refused("clientPort=2181\ndatadir=/data\n", Errc::Contradiction,
            {"zoo.cfg:2: unknown key datadir", "did you mean dataDir?"});
}

TEST(Parse, WordsThatAreNoneAreWarnedOf) {
    const Parsed result = good(kAlone + "4lw.commands.whitelist=stat,rook\n");
    ASSERT_EQ(result.warnings.size(), 1u);
    EXPECT_NE(result.warnings[0].english().find("rook"), std::string::npos);
    EXPECT_TRUE(good(kAlone + "4lw.commands.whitelist=\n").config.whitelist.empty());
}

TEST(Parse, KindsOfZnodes) {
    const ServerConfig usual = good(kAlone).config;
    EXPECT_FALSE(usual.extendedTypes);
    EXPECT_EQ(usual.containerCheckInterval, std::chrono::minutes(1));
    EXPECT_EQ(usual.containersPerMinute, 10000);
    EXPECT_EQ(usual.containerNeverUsed.count(), 0);
    const Parsed result =
        good(kAlone + "extendedTypesEnabled=true\nenforceQuota=true\nznode.container.checkIntervalMs=500\n"
                      "zookeeper.znode.container.maxPerMinute=60\n"
                      "znode.container.maxNeverUsedIntervalMs=7000\n");
    EXPECT_TRUE(result.warnings.empty());
    EXPECT_TRUE(result.config.extendedTypes);
    EXPECT_TRUE(result.config.enforceQuota);
    EXPECT_EQ(result.config.containerCheckInterval, std::chrono::milliseconds(500));
    EXPECT_EQ(result.config.containersPerMinute, 60);
    EXPECT_EQ(result.config.containerNeverUsed, std::chrono::seconds(7));
    warned(kAlone + "znode.container.maxPerMinute=0\n", {"zoo.cfg:3", "maxPerMinute", "from 1"});
    warned(kAlone + "znode.container.checkIntervalMs=0\n", {"zoo.cfg:3", "checkIntervalMs"});
}

TEST(Parse, ExtendedTypesLeaveNoRoomForServer255) {
    const std::string many =
        kAlone + "initLimit=10\nsyncLimit=5\nserver.1=a:2888:3888\nserver.2=b:2888:3888\n";
    const std::string extended = "extendedTypesEnabled=true\n";
    EXPECT_TRUE(parsed(many + "server.255=c:2888:3888\n", "255"));
    EXPECT_TRUE(parsed(many + "server.254=c:2888:3888\n" + extended, "254"));
    refused(many + "server.255=c:2888:3888\n" + extended, Errc::Contradiction,
            {"zoo.cfg:8", "at most 254", "id is 255"}, "255");
}

TEST(UnknownKeys, CauseALimitedNumberOfWarningsButNeverHideASecuritySetting) {
    const auto noFile = [](const std::string&) { return std::optional<std::string>(); };
    std::string text = "dataDir=/data\nclientPort=2181\n";
    for (int each = 0; each < 300; ++each)
        text += "other" + std::to_string(each) + "=1\n";
    const auto limited = parse(text, "zoo.cfg", noFile);
    ASSERT_TRUE(limited.has_value());
    ASSERT_EQ(limited->warnings.size(), 101U);
    EXPECT_TRUE(limited->warnings.back().english().starts_with("zoo.cfg:103: more than 100 keys"));
    EXPECT_FALSE(parse(text + "secureClientPrt=2281\n", "zoo.cfg", noFile).has_value());
}

TEST(ServerKeys, AFullWidthEqualsSignIsNamed) {
    const auto result = parse("server.3＝zk3:2888:3888\n", "zoo.cfg", nullptr);
    ASSERT_FALSE(result.has_value());
    EXPECT_EQ(result.error().message(), "zoo.cfg:1: ＝ is a full-width character; replace it with =");
}

} // namespace
} // namespace zk::config
