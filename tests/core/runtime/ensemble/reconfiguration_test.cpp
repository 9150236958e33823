// Tests the requests and the previews for changes of members.
#include "ensemble/reconfiguration.h"

#include "ensemble/quorum_preview.h"

#include <gtest/gtest.h>

namespace zk::ensemble {
namespace {

using EditKind = MemberEdit::Kind;
using Liveness = MemberStates::State;
using Warned = QuorumWarning::Kind;

Configuration votersOnHosts(int count, const std::string& client = ";0.0.0.0:2181") {
    std::string text;
    for (int sid = 1; sid <= count; ++sid)
        text += "server." + std::to_string(sid) + "=zk" + std::to_string(sid) + ":2888:3888:participant" +
                client + "\n";
    return *parseConfiguration(text + "version=200000005");
}

MemberEdit editOf(EditKind kind, Sid sid, config::Role role = config::Role::Participant) {
    const std::string host = "zk" + std::to_string(sid);
    return {kind, {sid, {host, 2888}, {host, 3888}, role, config::Endpoint{"", 2181}}};
}

MemberStates servingWithLeader1(std::initializer_list<Sid> serving, std::initializer_list<Sid> down = {}) {
    MemberStates states{.leader = 1};
    for (const Sid sid : serving)
        states.servers[sid] = Liveness::Serving;
    for (const Sid sid : down)
        states.servers[sid] = Liveness::Down;
    return states;
}

std::vector<Warned> warningsFor(const config::Members& before, const MemberEdit& edit,
                                const MemberStates& states) {
    std::vector<Warned> kinds;
    const auto preview = previewQuorum(before, edit.appliedTo(before), states);
    for (const QuorumWarning& warning : preview.value().warnings)
        kinds.push_back(warning.kind);
    return kinds;
}

TEST(QuorumPreviews, CompareTheQuorumBeforeAndAfter) {
    const config::Members four = votersOnHosts(4).members;
    const auto preview =
        previewQuorum(four, editOf(EditKind::Add, 5).appliedTo(four), servingWithLeader1({1, 2, 3, 5}));
    ASSERT_TRUE(preview.has_value());
    EXPECT_EQ(preview->before.quorum(), 3U);
    EXPECT_EQ(preview->before.tolerated(), 1U);
    EXPECT_EQ(preview->after.quorum(), 3U);
    EXPECT_EQ(preview->after.tolerated(), 2U);
    EXPECT_EQ(preview->after.running, (std::set<Sid>{1, 2, 3, 5}));
    EXPECT_EQ(preview->after.unknown, std::set<Sid>{4});
    EXPECT_TRUE(preview->warnings.empty());
}

TEST(QuorumPreviews, WarnAboutEachRisk) {
    using All = std::vector<Warned>;
    const config::Members three = votersOnHosts(3).members;
    const MemberEdit add = editOf(EditKind::Add, 4),
                     demote = editOf(EditKind::ChangeRole, 1, config::Role::Observer);

    MemberStates states = servingWithLeader1({1, 2, 3, 4});
    EXPECT_EQ(warningsFor(three, add, states), All{Warned::EvenCount});
    EXPECT_EQ(warningsFor(three, editOf(EditKind::Add, 4, config::Role::Observer), states), All());
    EXPECT_EQ(warningsFor(three, demote, states), (All{Warned::LeaderLeaves, Warned::EvenCount}));
    EXPECT_EQ(warningsFor(votersOnHosts(2).members, editOf(EditKind::Remove, 1), states),
              (All{Warned::LeaderLeaves, Warned::SingleVoter}));

    states.servers[4] = Liveness::Unsynchronised;
    EXPECT_EQ(warningsFor(three, add, states),
              (All{Warned::JoinerNotReady, Warned::NoSpareVoter, Warned::EvenCount}));
    EXPECT_EQ(warningsFor(three, add, servingWithLeader1({1, 2, 3})),
              (All{Warned::JoinerNotReady, Warned::EvenCount}));
    EXPECT_EQ(warningsFor(three, add, servingWithLeader1({1, 2}, {3, 4})),
              (All{Warned::QuorumLost, Warned::JoinerNotReady, Warned::EvenCount}));
    EXPECT_EQ(warningsFor(three, editOf(EditKind::Remove, 2), servingWithLeader1({1, 2}, {3})).front(),
              Warned::QuorumLost);

    const config::Members withObserver =
        editOf(EditKind::ChangeRole, 2, config::Role::Observer).appliedTo(votersOnHosts(2).members);
    EXPECT_EQ(warningsFor(withObserver, editOf(EditKind::ChangeRole, 2), states).front(), Warned::QuorumLost);

    MemberStates stoppedLab = servingWithLeader1({}, {1, 2, 3, 4});
    stoppedLab.isLab = true;
    EXPECT_EQ(warningsFor(three, add, stoppedLab), All{Warned::EvenCount});
}

TEST(QuorumPreviews, ExplainWhyThereIsNone) {
    config::Members one = votersOnHosts(1).members;
    EXPECT_NE(previewQuorum({}, one, {}).error().message().find("standaloneEnabled=false"),
              std::string::npos);
    EXPECT_NE(previewQuorum(one, {}, {}).error().message().find("at least one voter"), std::string::npos);
    one.groups[1] = 1;
    EXPECT_NE(previewQuorum(one, one, {}).error().message().find("voting groups"), std::string::npos);
}

TEST(QuorumPreviews, SuggestANewMemberLikeTheOthers) {
    const config::Server apart = suggestedMember(votersOnHosts(3).members);
    EXPECT_EQ(apart, (config::Server{4, {"", 2888}, {"", 3888}, {}, config::Endpoint{"", 2181}}));
    const auto local = parseConfiguration("server.1=h:2888:3888;2181\nserver.7=h:2889:3889:observer;2182");
    EXPECT_EQ(suggestedMember(local->members),
              (config::Server{8, {"h", 2890}, {"h", 3890}, {}, config::Endpoint{"", 2183}}));
}

TEST(QuorumPreviews, ANewMemberIsNotMoreExposedThanTheOthers) {
    const auto hostLike = [](const std::string& client) {
        return suggestedClientHost(parseConfiguration("server.1=zk1:2888:3888" + client)->members, "zk2");
    };
    EXPECT_EQ(hostLike(""), "");
    EXPECT_EQ(hostLike(";2181"), "");
    EXPECT_EQ(hostLike(";0.0.0.0:2181"), "");
    EXPECT_EQ(hostLike(";127.0.0.1:2181"), "127.0.0.1");
    EXPECT_EQ(hostLike(";zk1:2181"), "zk2");
}

TEST(QuorumPreviews, ANewMemberNeverGetsTheClientAddressOfAnother) {
    const auto canAdd = [](const std::string& lastMember, const std::string& host) {
        const Configuration current =
            *parseConfiguration("server.2=zk2:2888:3888;2181\nserver.3=" + lastMember);
        const config::Endpoint client{suggestedClientHost(current.members, host), 2181};
        return requestFor(current, {EditKind::Add, {4, {host, 2889}, {host, 3889}, {}, client}}).has_value();
    };
    const std::string local = "127.0.0.13:2888:3888;127.0.0.13:2181";
    EXPECT_EQ(suggestedClientHost(parseConfiguration("server.3=" + local)->members, "127.0.0.14"),
              "127.0.0.14");

    EXPECT_TRUE(canAdd(local, "127.0.0.14"));
    EXPECT_FALSE(canAdd(local, "127.0.0.13"));
    EXPECT_FALSE(canAdd(local, "zk4"));
    EXPECT_TRUE(canAdd("zk3:2888:3888;127.0.0.1:2181", "zk4"));
    EXPECT_FALSE(canAdd("zk3:2888:3888;127.0.0.1:2181", "ZK3"));
    EXPECT_TRUE(canAdd("zk3:2888:3888;2181", "zk4"));
    EXPECT_FALSE(canAdd("zk3:2888:3888;2181", "zk3"));
}

TEST(ReconfigRequests, AreIncrementalUnlessALineHasNoClientPort) {
    const MemberEdit demote = editOf(EditKind::ChangeRole, 2, config::Role::Observer);
    EXPECT_EQ(requestFor(votersOnHosts(3), editOf(EditKind::Add, 4))->joining,
              "server.4=zk4:2888:3888:participant;0.0.0.0:2181");
    EXPECT_EQ(requestFor(votersOnHosts(3), editOf(EditKind::Remove, 2))->leaving, "2");
    EXPECT_EQ(requestFor(votersOnHosts(3), demote)->joining, "server.2=zk2:2888:3888:observer;0.0.0.0:2181");
    EXPECT_EQ(requestFor(votersOnHosts(2, ""), demote)->members,
              "server.1=zk1:2888:3888:participant,server.2=zk2:2888:3888:observer");
}

TEST(ReconfigRequests, RefuseInvalidEdits) {
    const Configuration three = votersOnHosts(3);
    EXPECT_EQ(requestFor(three, editOf(EditKind::Add, 3)).error().message(),
              "Server 3 is already a member. Choose another ID.");
    EXPECT_EQ(requestFor(three, editOf(EditKind::Remove, 9)).error().message(),
              "Server 9 is not a member of the ensemble.");
    for (const char* host : {"", "a b", "zk4,zk5", "zk4;2181", "zk1"}) {
        MemberEdit edit = editOf(EditKind::Add, 4);
        edit.server.quorum.host = edit.server.election.host = host;
        EXPECT_FALSE(requestFor(three, edit).has_value()) << host;
    }
}

TEST(ReconfigRequests, TheJoinersSettingsFormAValidConfiguration) {
    const std::string text = "dataDir=/d\ninitLimit=10\nsyncLimit=5\n" +
                             joinerSettings(votersOnHosts(2), editOf(EditKind::Add, 3).server);
    const auto parsed =
        config::parse(text, "zoo.cfg", [](const std::string&) { return std::optional<std::string>("3"); });
    ASSERT_TRUE(parsed.has_value()) << parsed.error().message();
    EXPECT_EQ(parsed->config.servers.size(), 3U);
    EXPECT_EQ(parsed->config.version, 0U) << "the joiner must take the version from the leader";
    EXPECT_EQ(parsed->config.client.port, 2181);
    EXPECT_TRUE(parsed->config.reconfigEnabled);
}

TEST(ReconfigRequests, EachRefusalHasARemedy) {
    using jute::ErrorCode;
    for (const auto& [code, remedy] :
         std::map<ErrorCode, std::string>{{ErrorCode::ReconfigDisabled, "reconfigEnabled=true"},
                                          {ErrorCode::NoAuth, "superuser"},
                                          {ErrorCode::NewConfigNoQuorum, "Start the missing servers"},
                                          {ErrorCode::BadVersion, "Review the current members"},
                                          {ErrorCode::ReconfigInProgress, "Wait until"},
                                          {ErrorCode::Unimplemented, "standaloneEnabled=false"},
                                          {ErrorCode::BadArguments, "at least two voters"},
                                          {ErrorCode::ConnectionLoss, "may still take effect"}})
        EXPECT_NE(explainReconfigError({client::toErrorCode(code), {}}).english().find(remedy),
                  std::string::npos)
            << remedy;
}

} // namespace
} // namespace zk::ensemble
