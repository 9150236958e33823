#include "config/connect.h"

#include "config/config.h"

#include <gtest/gtest.h>

namespace zk::config {
namespace {

std::string of(std::string_view text) {
    const auto made = connectStringOf(text, "zoo.cfg");
    return made ? made->connectString : "error: " + made.error().message();
}

TEST(ConnectStringOf, NamesEveryServer) {
    EXPECT_EQ(of("clientPort=2181\nserver.1=zk1:2888:3888\nserver.2=zk2:2888:3888:observer\n"),
              "zk1:2181,zk2:2181");
    EXPECT_EQ(of("server.1=zk1:2888:3888;2191\nserver.2=zk2:2888:3888;10.0.0.2:2192\nserver.3=zk3:2888:3888;"
                 "0.0.0.0:2193\n"),
              "zk1:2191,10.0.0.2:2192,zk3:2193");
    EXPECT_EQ(of("clientPort=2181\nserver.1=[2001:db8::1]:2888:3888\n"), "[2001:db8::1]:2181");
}

TEST(ConnectStringOf, AFileWithoutServersIsOneOnThisMachine) {
    EXPECT_EQ(of("tickTime=2000\nclientPort=2182\nnobody=knows\n"), "127.0.0.1:2182");
    EXPECT_EQ(of("clientPort=2182\nclientPortAddress=10.1.2.3\n"), "10.1.2.3:2182");
}

TEST(ConnectStringOf, WhatIsWrongIsNamedWithItsPlace) {
    EXPECT_EQ(of("# none\nclientPort=many\n"),
              "error: zoo.cfg:2: clientPort: \"many\" is not a valid port; use a number such as 2181");
    EXPECT_NE(of("clientPort=2181\nserver.1=zk1\n").find("zoo.cfg:2: server.1: "), std::string::npos);
    EXPECT_NE(of("server.1=zk1:2888:3888\n").find("no client port is set"), std::string::npos);
    EXPECT_EQ(of("clientPort=2181\ndynamicConfigFile=/conf/zoo.cfg.dynamic\n"),
              "error: zoo.cfg: the servers are listed in /conf/zoo.cfg.dynamic; choose that file instead");
    EXPECT_EQ(of("clientPort＝2181\n"), "error: zoo.cfg:1: ＝ is a full-width character; replace it with =");
}

TEST(ConnectStringOf, ReadsUtf16) {
    std::string text = "\xFF\xFE";
    for (const char c : std::string("clientPort=2182\r\n"))
        text += {c, '\0'};
    EXPECT_EQ(of(text), "127.0.0.1:2182");
}

TEST(ConnectStringOf, AnotherKindOfFileIsSaidToBeNone) {
    for (const std::string_view text : {std::string_view(), std::string_view("Dear Ann,\nall is well.\n"),
                                        std::string_view("\x89PNG\r\n\0\0", 8)})
        EXPECT_EQ(of(text).find("error: zoo.cfg is not a zoo.cfg file: it has no server.N lines"), 0U)
            << of(text);
}

TEST(ConnectStringOf, OmitsAWildcardAddress) {
    for (const std::string any : {"0.0.0.0", "[::]"}) {
        const std::string own = "clientPort=2181\nserver.1=" + any + ":2888:3888\n",
                          other = "server.2=zk2:2888:3888\n";
        EXPECT_EQ(of(own + other), "zk2:2181");
        EXPECT_TRUE(connectStringOf(own + other, "")->warning.english().starts_with("Server 1 was omitted"));
        EXPECT_EQ(of(own + other + "clientPortAddress=zk1\n"), "zk1:2181,zk2:2181");
        EXPECT_TRUE(of(own).starts_with("error: Server 1 was omitted"));
    }
}

TEST(ConnectStringOf, UsesTheSecurePortIfThereIsNoOther) {
    const std::string secure = "secureClientPort=2281\nserver.1=zk1:2888:3888";
    EXPECT_EQ(of(secure), "zk1:2281");
    EXPECT_TRUE(connectStringOf(secure, "")->needsTls);
    EXPECT_EQ(of("secureClientPort=2281\n"), "127.0.0.1:2281");
    for (const char* plain : {";2181", "\nclientPort=2181"}) {
        EXPECT_EQ(of(secure + plain), "zk1:2181");
        EXPECT_FALSE(connectStringOf(secure + plain, "")->needsTls);
    }
}

} // namespace
} // namespace zk::config
