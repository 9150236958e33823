// Four-letter words and AdminServer commands.
#include "shell/servers.h"

#include "shell/words.h"

#include <boost/json/parse.hpp>
#include <gtest/gtest.h>

namespace zk::shell {
namespace {

// A monitor of three members. A member without an entry in `texts` does not respond.
class ShellServers : public testing::Test, public health::Monitor {
  protected:
    void configure(health::MonitorOptions) override {}
    void includeInSurvey(std::vector<std::string>) override {}
    void addOwnSession(SessionId) override {}
    void send(health::Command command, std::optional<client::Address> member,
              std::function<void(health::Reply)> each, std::function<void()> ended) override {
        last = command;
        for (const Sid id : {3, 1, 2}) {
            health::Reply reply;
            reply.member.address = {"zk" + std::to_string(id), 2181};
            reply.member.id = id;
            if (member && *member != reply.member.address) continue;
            sent.push_back(command.name + " " + reply.member.address.host);
            if (texts.contains(id))
                reply.text = texts[id];
            else
                reply.problem = Sentence::data("no response");
            each(reply);
        }
        ended();
    }

    Outcome type(const char* line) {
        sent.clear();
        const auto parsed = serverRequest(parseCommand(splitWords(line).value()).value(), false, readOnly);
        if (const auto* refusal = std::get_if<Outcome>(&parsed)) return *refusal;
        Outcome outcome{99, {}, {}};
        askServers(*this, std::get<ServerRequest>(parsed), {},
                   [&](Outcome result) { outcome = std::move(result); });
        return outcome;
    }

    std::map<Sid, std::string> texts;
    std::vector<std::string> sent;
    health::Command last;
    bool readOnly = false;
};

TEST_F(ShellServers, ValuesAreShownSideBySide) {
    const std::string build = "3.9.3-c26634f34490bb0ea7a09cc51e05ede3b4e320ee, built on 2024-10-17 23:21 UTC";
    texts[1] = "Version: " + build + "\nMode: follower\n";
    texts[2] = "This ZooKeeper instance is not currently serving requests\n";
    texts[3] = "Version: " + build + "\nMode: leader\nSizes: 1/2/3\n";

    const Outcome outcome = type("srvr");
    EXPECT_EQ(outcome.status, kStatusOk);
    EXPECT_EQ(outcome.out, "         server 1  server 3\n"
                           "         zk1:2181  zk3:2181\n"
                           "Version  " +
                               build +
                               " (all)\n"
                               "Mode     follower  leader\n"
                               "Sizes    -         1/2/3\n"
                               "server 2 (zk2:2181): " +
                               texts[2]);

    EXPECT_EQ(type("srvr zk3").out, texts[3]) << "a single reply is printed unchanged";
    const auto members = boost::json::parse(type("srvr --json").out).at("members");
    EXPECT_EQ(members.at(2).at("values").at("Mode"), "leader");
}

TEST_F(ShellServers, OtherRepliesAreSectionsAndASilentMemberIsAFailure) {
    texts = {{1, "a\nb\n"}, {3, "c\nd"}};
    const Outcome outcome = type("4lw stat");
    EXPECT_EQ(outcome.out, "== server 1 (zk1:2181) ==\na\nb\n== server 3 (zk3:2181) ==\nc\nd\n");
    EXPECT_EQ(outcome.err, "server 2 (zk2:2181): no response\n");
    EXPECT_EQ(outcome.status, kStatusFailed);
}

TEST_F(ShellServers, ACommandForOneMemberReachesNoOther) {
    texts[2] = "{\"error\": null}";
    EXPECT_EQ(type("srst 2").status, kStatusOk);
    EXPECT_EQ(sent, (std::vector<std::string>{"srvr zk3", "srvr zk1", "srvr zk2", "srst zk2"}));
    EXPECT_NE(type("srst 7").err.find("server 1 (zk1:2181), server 2"), std::string::npos);
    EXPECT_EQ(sent.size(), 3U);
    const auto members = boost::json::parse(type("admin -p 9090 leader zk2:2181 --json").out).at("members");
    EXPECT_TRUE(members.at(0).at("values").at("error").is_null());
    EXPECT_EQ(last.kind, health::Command::Kind::AdminServer);
    EXPECT_EQ(last.adminPort, 9090);
    using Scheme = health::AdminTransport::Scheme;
    type("admin -scheme http leader");
    EXPECT_EQ(last.adminTransport.scheme, Scheme::Http);
    type("admin -trust ca.pem leader");
    EXPECT_EQ(last.adminTransport, (health::AdminTransport{Scheme::Https, "ca.pem"}));
}

TEST_F(ShellServers, InvalidAndForbiddenCommandsAreNotSent) {
    for (const char* line : {"4lw toolong", "mntr a,b", "admin -p 0 monitor", "admin 'a b'",
                             "admin -scheme ftp ruok", "admin -scheme http -trust ca.pem ruok"}) {
        EXPECT_EQ(type(line).status, kStatusUsage) << line;
        EXPECT_TRUE(sent.empty()) << line;
    }
    readOnly = true;
    for (const char* line : {"crst", "4lw rcvr", "admin stat_reset"}) {
        EXPECT_NE(type(line).err.find("read-only"), std::string::npos) << line;
        EXPECT_TRUE(sent.empty()) << line;
    }
    type("wchc");
    EXPECT_EQ(sent.size(), 3U);
}

} // namespace
} // namespace zk::shell
