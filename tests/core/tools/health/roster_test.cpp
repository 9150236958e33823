// Which addresses become members, on the kinds of networks in which ensembles run.
#include "health/roster.h"

#include <gtest/gtest.h>

#include <set>

namespace zk::health {
namespace {

constexpr std::string_view kWithClientPorts = "server.1=zk1:2888:3888:participant;0.0.0.0:2181\n"
                                              "server.2=zk2:2888:3888:participant;0.0.0.0:2181\n"
                                              "server.3=zk3:2888:3888:participant;0.0.0.0:2181\nversion=0";
constexpr std::string_view kWithoutClientPorts = "server.1=zk1:2888:3888:participant\n"
                                                 "server.2=zk2:2888:3888:participant\n"
                                                 "server.3=zk3:2888:3888:participant\nversion=0";

class RosterTest : public testing::Test {
  protected:
    using Listed = std::set<std::string>;

    static std::vector<client::Address> addresses(std::string_view text) {
        return text.empty() ? std::vector<client::Address>() : client::parseConnectString(text)->servers;
    }
    // The first address reports the configuration.
    void connect(std::string_view servers, std::string_view configuration, std::optional<Sid> creator = {},
                 std::string_view added = {}, bool tls = false) {
        roster.setAddresses(addresses(servers), addresses(added), tls);
        roster.setConfiguration(configuredServers(parseSettings(configuration)), addresses(servers)[0],
                                creator);
    }
    void responds(const std::string& address, const std::string& ip, std::string_view conf = {},
                  State state = State::Following) {
        network[address] = {ip, parseSettings(conf), state};
    }
    // Polls as a monitor would, and returns the members as "id=address".
    Listed members() {
        for (bool changed = true; std::exchange(changed, false);) {
            plan = roster.plan();
            for (const MemberInfo& member : plan.membership.members)
                plan.probes.push_back(member.address);

            for (const client::Address& address : plan.probes) {
                const Server& server = network[client::toString(address)];
                Sample sample;
                sample.state = server.state;
                sample.settings = server.settings;
                if (server.sessionCreator)
                    sample.configuration = {{"serverId", std::to_string(*server.sessionCreator)},
                                            {"version", "1"}};
                if (isServing(server.state)) sample.zxid = server.zxid;
                sample.singleServer = isServing(server.state) && passesCheck;
                sample.otherServer = address.host == "proxy" && std::exchange(changesServer, false);
                changed |= roster.addSample(address, sample, server.ip);
            }
        }

        Listed listed;
        for (const MemberInfo& member : plan.membership.members)
            listed.insert((member.id ? std::to_string(*member.id) : "?") + "=" +
                          client::toString(member.address));
        return listed;
    }

    struct Server {
        std::string ip;
        ServerSettings settings;
        State state = State::Down;
        Zxid zxid{1, 100};
        std::optional<Sid> sessionCreator = {}; // The ID that a session on this server reveals.
    };
    std::map<std::string, Server> network;
    bool passesCheck = true, changesServer = false;
    Roster roster;
    Roster::Plan plan;
};

TEST(PodRoster, TakesOnlyIdsFromTheConfiguration) {
    const std::vector<client::Address> pods{
        {"zk-0.hs.n.svc.local"}, {"zk-1.hs.n.svc.local"}, {"zk-10.hs.n.svc.local"}};
    Roster roster;
    roster.setPods(pods);
    roster.setConfiguration(configuredServers({{"server.1", "0.0.0.0:1:2;127.0.0.1:12181"},
                                               {"server.2", "zk-1:1:2"},
                                               {"server.3", "zk-10.hs.n.svc:1:2;127.0.0.1:12181"}}),
                            pods[0], 1);
    const Roster::Plan plan = roster.plan();
    EXPECT_TRUE(plan.probes.empty());
    ASSERT_EQ(plan.membership.members.size(), pods.size());
    for (std::size_t index = 0; index < pods.size(); ++index)
        EXPECT_EQ(plan.membership.members[index].id, Sid(index + 1));
}

TEST_F(RosterTest, ServerLinesOfAllForms) {
    const std::vector<ConfiguredServer> expected{
        {1, "a", 2181, false}, {2, "fd00::2", 2182, true}, {3, "client", 2183, false}, {4, "d", 2184, false},
        {5, "", {}, false},    {6, "keeper", {}, true},    {7, "", 2181, false},       {10, "j", {}, false}};
    EXPECT_EQ(configuredServers(
                  parseSettings("server.10=j:1:2\nserver.1=a:1:2|b:1:2:participant;2181\n"
                                "server.2=[fd00::2]:1:2:observer;[0:0:0:0:0:0:0:0]:2182\n"
                                "server.3=c:1:2:participant;client:2183\n"
                                "server.4=d:1:2:participant;localhost:2184\n"
                                "server.5=0.0.0.0:1:2:participant\nserver.6=keeper:9234;learner;1\n"
                                "server.7=/run/socket:1:2;2181\nserver.x=x:1:2\nserver.8=\nversion=0")),
              expected);
}

TEST_F(RosterTest, AServerThatOnlyTheLeadersOutdatedZnodeNamesIsNotAMember) {
    std::string current(kWithClientPorts);
    current.replace(current.find("server.3=zk3"), 12, "server.4=zk4");
    responds("zk1:2181", "10.0.0.1", {}, State::Leading);
    responds("zk2:2181", "10.0.0.2", current);
    responds("zk4:2181", "10.0.0.4", current);

    // The monitor reads the znode again whenever its session reconnects.
    for (int connection = 0; connection < 2; ++connection) {
        connect("zk1", kWithClientPorts);
        EXPECT_EQ(members(), (Listed{"1=zk1:2181", "2=zk2:2181", "4=zk4:2181"}));
    }
}

TEST_F(RosterTest, OneServerRevealsTheOthersIncludingOneThatIsDown) {
    for (const std::string_view configuration : {kWithClientPorts, kWithoutClientPorts}) {
        roster = {};
        responds("zk1:2181", "10.0.0.1");
        responds("zk2:2181", "10.0.0.2");
        connect("zk1", configuration);
        EXPECT_EQ(members(), (Listed{"1=zk1:2181", "2=zk2:2181", "3=zk3:2181"}));
        EXPECT_EQ(plan.membership.voters, 3u);
    }
}

TEST_F(RosterTest, AWrongGuessOfThePortListsNobody) {
    responds("zk1:2181", "10.0.0.1");
    connect("zk1", kWithoutClientPorts);
    EXPECT_EQ(members(), (Listed{"1=zk1:2181"}));
    EXPECT_EQ(plan.configured, 3u);
}

TEST_F(RosterTest, UnreachableContainerNamesAreNotListed) {
    responds("localhost:2181", "127.0.0.1");
    connect("localhost:2181", kWithClientPorts, 2);
    EXPECT_EQ(members(), (Listed{"2=localhost:2181"}));
    EXPECT_EQ(plan.membership.voters, 3u);
    responds("localhost:2182", "127.0.0.1");
    connect("localhost:2181,localhost:2182,localhost:2183", kWithClientPorts, 2);
    EXPECT_EQ(members(), (Listed{"2=localhost:2181", "?=localhost:2182", "?=localhost:2183"}));
}

TEST_F(RosterTest, PublishedPortsAreNotListedTwiceIfTheContainersAreReachableToo) {
    for (const std::string number : {"1", "2", "3"}) {
        responds("localhost:218" + number, "127.0.0.1");
        responds("zk" + number + ":2181", "172.17.0." + number);
    }
    connect("localhost:2181,localhost:2182,localhost:2183", kWithClientPorts, 1);
    EXPECT_EQ(members(), (Listed{"1=localhost:2181", "?=localhost:2182", "?=localhost:2183"}));
}

TEST_F(RosterTest, ACompleteConnectStringKeepsItsNamesAndLearnsTheIds) {
    for (const std::string number : {"1", "2", "3"}) {
        responds("10.0.0." + number + ":2181", "10.0.0." + number);
        responds("zk" + number + ":2181", "10.0.0." + number);
    }
    // A frozen server still accepts connections, which reveals its IP address.
    network["zk3:2181"].state = network["10.0.0.3:2181"].state = State::NotResponding;
    connect("10.0.0.1,10.0.0.2,10.0.0.3", kWithClientPorts);
    EXPECT_EQ(members(), (Listed{"1=10.0.0.1:2181", "2=10.0.0.2:2181", "3=10.0.0.3:2181"}));
}

TEST_F(RosterTest, ALoadBalancerIsReplacedByTheServers) {
    responds("zk:2181", "10.96.0.1");
    for (const std::string number : {"1", "2", "3"})
        responds("zk" + number + ":2181", "10.0.0." + number);
    connect("zk", kWithoutClientPorts, 3);
    EXPECT_EQ(members(), (Listed{"1=zk1:2181", "2=zk2:2181", "3=zk3:2181"}));
}

TEST_F(RosterTest, ConfiguredAddressesThatLeadToAnotherEnsembleAreNotListed) {
    // The other ensemble may be a copy with the same configuration.
    for (const std::string_view conf : {"", "serverId=1\ndataDir=/data\n"}) {
        roster = {};
        responds("tunnel:12181", "127.0.0.1", conf);
        responds("zk1:2181", "10.0.0.1", conf);
        network["zk1:2181"].zxid = Zxid(1, 99);
        connect("tunnel:12181", kWithClientPorts, 1);
        EXPECT_EQ(members(), (Listed{"1=tunnel:12181"}));
    }
}

TEST_F(RosterTest, AConfiguredAddressWithAnotherIdIsNotListed) {
    responds("zk1:2181", "10.0.0.1", "serverId=1\n");
    responds("zk2:2181", "10.0.0.2", "serverId=2\n");
    responds("zk3:2181", "10.0.0.3", "serverId=0\n");
    connect("zk1", kWithClientPorts);
    EXPECT_EQ(members(), (Listed{"1=zk1:2181", "2=zk2:2181"}));
}

TEST_F(RosterTest, AnAddressThatChangesItsServerIsShared) {
    for (const bool withConf : {false, true}) {
        roster = {};
        network.clear();
        responds("lb:2181", "10.96.0.1", withConf ? "serverId=1\n" : "");
        connect("lb", "");
        members();
        EXPECT_FALSE(plan.membership.members.at(0).shared);
        responds("lb:2181", "10.96.0.1", withConf ? "serverId=2\n" : "",
                 withConf ? State::Following : State::Leading);
        EXPECT_EQ(members(), (Listed{"?=lb:2181"}));
        EXPECT_TRUE(plan.membership.members.at(0).shared);
        responds("zk1:2181", "10.0.0.1");
        connect("lb,zk1", "");
        EXPECT_EQ(members(), (Listed{"?=zk1:2181"}));
    }
}

TEST_F(RosterTest, AnIdIsReportedOnlyWhileTheAddressIsKnownToLeadToThatServer) {
    responds("proxy:2181", "10.96.0.1");
    connect("proxy", kWithClientPorts, 2);
    passesCheck = false;
    EXPECT_EQ(members(), (Listed{"?=proxy:2181"}));
    passesCheck = true;
    EXPECT_EQ(members(), (Listed{"2=proxy:2181"}));
    changesServer = true; // The proxy has failed over, so the session's ID no longer identifies its server.
    EXPECT_EQ(members(), (Listed{"?=proxy:2181"}));
    responds("proxy:2181", "10.96.0.1", "serverId=3\n");
    EXPECT_EQ(members(), (Listed{"3=proxy:2181"}));
}

TEST_F(RosterTest, ServersBehindOneProxyAddressStayApart) {
    responds("a:443", "10.0.0.1", "serverId=1\n");
    responds("b:443", "10.0.0.1", "serverId=2\n");
    connect("a:443,b:443", "");
    EXPECT_EQ(members(), (Listed{"1=a:443", "2=b:443"}));
}

TEST_F(RosterTest, AliasesCountOnce) {
    responds("a:2181", "10.0.0.1");
    responds("10.0.0.1:2181", "10.0.0.1");
    responds("b:2181", "", "serverId=2\ndataDir=/data\n");
    responds("nat:12181", "", "serverId=2\ndataDir=/data\n");
    connect("a,10.0.0.1,b,nat:12181,LocalHost,127.0.0.1", "");
    EXPECT_EQ(members(), (Listed{"?=a:2181", "2=b:2181", "?=LocalHost:2181"}));
    EXPECT_FALSE(plan.membership.voters);
}

TEST_F(RosterTest, DifferentServersWithTheSameIdStayApart) {
    responds("old:2181", "10.0.0.1", "serverId=1\nserver.1=old:2888:3888\n");
    responds("new:2181", "10.0.0.2", "serverId=1\nserver.1=new:2888:3888\n");
    responds("a:2181", "10.0.0.3", "serverId=0\n", State::Standalone);
    responds("b:2181", "10.0.0.4", "serverId=0\n", State::Standalone);
    connect("old,new,a,b", "");
    EXPECT_EQ(members(), (Listed{"1=old:2181", "1=new:2181", "?=a:2181", "?=b:2181"}));
}

TEST_F(RosterTest, ConfRevealsTheMembersWithoutASession) {
    responds("zk1:2181", "10.0.0.1", "serverId=1\n" + std::string(kWithClientPorts));
    connect("zk1", "");
    EXPECT_EQ(members(), (Listed{"1=zk1:2181", "2=zk2:2181", "3=zk3:2181"}));
}

TEST_F(RosterTest, WithTlsThePlainPortsAreNotUsed) {
    responds("zk1:2281", "10.0.0.1");
    responds("zk2:2281", "10.0.0.2");
    connect("zk1:2281", kWithClientPorts, {}, {}, true);
    EXPECT_EQ(members(), (Listed{"1=zk1:2281", "2=zk2:2281", "3=zk3:2281"}));
    EXPECT_FALSE(network.contains("zk2:2181"));
}

TEST_F(RosterTest, AnAddedMemberReplacesAnUnreachableAddress) {
    responds("zk1:2181", "10.0.0.1");
    responds("zk2:2181", "10.0.0.2");
    responds("gateway:12183", "10.1.0.1");
    connect("zk1", kWithClientPorts, {}, "gateway:12183");
    EXPECT_EQ(members(), (Listed{"1=zk1:2181", "2=zk2:2181", "?=gateway:12183"}));
    EXPECT_TRUE(plan.membership.members[1].addedByUser);
}

TEST_F(RosterTest, AStandaloneServersOldConfigurationIsIgnored) {
    responds("zk1:2181", "10.0.0.1", {}, State::Standalone);
    connect("zk1", kWithClientPorts);
    EXPECT_EQ(members().size(), 1u);
    EXPECT_FALSE(plan.membership.voters);
}

TEST_F(RosterTest, ARemovedServerIsAnOutsiderAndDoesNotHideAVoterThatIsDown) {
    responds("zk1:2181", "10.0.0.1", {}, State::Leading);
    responds("zk2:2181", "10.0.0.2");
    responds("old:2181", "10.0.0.7");
    network["old:2181"].sessionCreator = 7;
    connect("zk1,zk2,old", kWithClientPorts);

    ASSERT_EQ(members(), (Listed{"1=zk1:2181", "2=zk2:2181", "3=zk3:2181", "7=old:2181"}));
    for (const MemberInfo& member : plan.membership.members)
        EXPECT_EQ(member.mayVote(), member.id != 7);
}

TEST_F(RosterTest, AServersOwnIdOverridesTheConfiguration) {
    for (const std::string_view connectString : {"zk1", "zk1,zk2,zk3"}) {
        roster = {};
        for (const std::string number : {"1", "2", "3"})
            responds("zk" + number + ":2181", "10.0.0." + number);
        connect(connectString, kWithClientPorts);

        for (const Sid id : {7, 3}) {
            network["zk3:2181"].sessionCreator = id;
            ASSERT_EQ(members(), (Listed{"1=zk1:2181", "2=zk2:2181", std::to_string(id) + "=zk3:2181"}));
            EXPECT_EQ(plan.membership.members.back().outsider, id == 7);
        }
    }
}

TEST_F(RosterTest, ASessionDoesNotRevealAnIdOfMoreThanOneByte) {
    responds("zk1:2181", "10.0.0.1");
    network["zk1:2181"].sessionCreator = 300 % 256;
    connect("zk1", "server.300=zk1:2888:3888:participant;2181\nversion=0");

    ASSERT_EQ(members(), (Listed{"300=zk1:2181"}));
    EXPECT_TRUE(plan.membership.members.front().mayVote());
}

} // namespace
} // namespace zk::health
