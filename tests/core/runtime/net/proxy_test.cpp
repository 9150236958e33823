// Proxy selection and the SOCKS handshake.
#include "tests/core/runtime/host/fixture.h"

#include "net/clock.h"
#include "net/proxy.h"

#include <deque>

namespace zk::net {

using namespace host;
namespace {

using namespace std::string_literals;

std::string proxyChosenFor(const std::string& host, const ProxySettings& settings) {
    const auto proxy = proxyFor(host, settings);
    return proxy ? client::toString(*proxy) : "directly";
}

// A fake proxy that sends the next canned response for each input and forwards nothing.
struct ScriptedProxy : StreamUser {
    explicit ScriptedProxy(std::deque<std::string> script) : answers(std::move(script)) {
        listener = *Listener::open(loop, "127.0.0.1", 0, 1, Core::tr("a proxy's port"));
        listener->accept(
            [this](std::unique_ptr<Stream> accepted) {
                stream = std::move(accepted);
                stream->start(*this, out);
            },
            {});
    }
    void received(std::string_view bytes) override {
        heard += bytes;
        if (answers.empty()) return stream->close();
        out += answers.front();
        answers.pop_front();
        stream->flush();
    }
    void lost(const Sentence&) override {}

    // Returns "connected" or the error message.
    std::string call(const std::string& host, Duration patience = kPatience) {
        std::string told;
        const ClientDial dial(
            loop, {host, 2181}, patience,
            [&told](const auto& made) { told = made ? "connected" : made.error().message(); }, 0,
            {"socks=127.0.0.1:" + std::to_string(listener->port()), ""});
        while (told.empty())
            loop.turn(now() + kPatience);
        return told;
    }

    Loop loop;
    std::deque<std::string> answers;
    std::string heard, out;
    std::unique_ptr<Listener> listener;
    std::unique_ptr<Stream> stream;
};

TEST(Proxy, OnlyThatForSocksCounts) {
    EXPECT_EQ(proxyChosenFor("zk.test", {}), "directly");
    EXPECT_EQ(proxyChosenFor("zk.test", {"web:3128", ""}), "directly");
    EXPECT_EQ(proxyChosenFor("zk.test", {"http=web:3128;https=web:3128;socks=", ""}), "directly");
    EXPECT_EQ(proxyChosenFor("zk.test", {"http=web:3128; SOCKS=gate:9050", ""}), "gate:9050");
    EXPECT_EQ(proxyChosenFor("zk.test", {"socks=gate", ""}), "gate:1080");
    EXPECT_EQ(proxyChosenFor("zk.test", {"socks=socks5://[::1]:7", ""}), "[::1]:7");
}

TEST(Proxy, ThisMachineAndExceptionsAreCalledDirectly) {
    const ProxySettings settings{"socks=gate:1080", "*.Inside.test;192.0.2.*;one.test;<local>"};
    for (const char* host : {"127.0.0.2", "::1", "zk1", "ZK.inside.test", "192.0.2.7", "one.test"})
        EXPECT_EQ(proxyChosenFor(host, settings), "directly") << host;
    for (const char* host : {"inside.test", "zk.inside.test.test", "none.test", "2001:db8::1"})
        EXPECT_EQ(proxyChosenFor(host, settings), "gate:1080") << host;
    EXPECT_EQ(proxyChosenFor("localhost", {settings.servers, ""}), "directly");
}

TEST(Proxy, IsAskedForTheServerByItsName) {
    for (const std::string& bound : {"\1\0\0\0\0"s, "\3\2me"s, "\4" + std::string(16, '\0')}) {
        ScriptedProxy proxy({"\5\0"s, "\5\0\0"s + bound + "\0\0"s});
        EXPECT_EQ(proxy.call("zk.test"), "connected");
        EXPECT_EQ(proxy.heard, "\5\1\0\5\1\0\3\7zk.test\x08\x85"s);
    }
}

TEST(Proxy, WhatGoesWrongThereIsSaid) {
    const std::pair<std::deque<std::string>, const char*> cases[] = {
        {{}, "closed the connection"},
        {{"HTTP/1.1 400 Bad Request\r\n"}, "does not support SOCKS 5"},
        {{"\5\xff"}, "requires authentication"},
        {{"\5\0"s, "\5\2"}, "does not allow the connection"},
        {{"\5\0"s, "\5\5"}, "connection refused"}};
    for (const auto& [answers, reason] : cases) {
        const std::string told = ScriptedProxy(answers).call("zk.test");
        EXPECT_TRUE(told.starts_with("cannot connect to zk.test:2181 through the system proxy")) << told;
        EXPECT_NE(told.find(reason), std::string::npos) << told;
    }
    const std::string half = ScriptedProxy({"\5\0"s, "\5\0\0\1\0\0"s}).call("zk.test", 50ms);
    EXPECT_NE(half.find("timed out waiting for a response"), std::string::npos) << half;
}

} // namespace
} // namespace zk::net
