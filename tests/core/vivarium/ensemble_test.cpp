#include <vivarium/client.h>
#include <vivarium/ensemble.h>

#include <gtest/gtest.h>

#include <cstdlib>

namespace vivarium {
namespace {

using namespace std::chrono_literals;

// Returns the Error that a call throws. Fails the test if the call does not throw.
template <class Call>
Error errorOf(Call call) {
    try {
        call();
    } catch (const Error& error) {
        return error;
    }
    ADD_FAILURE() << "nothing was thrown";
    return {ErrorCode::SystemError, ""};
}

bool has(const std::string& text, const std::string& part) {
    return text.find(part) != std::string::npos;
}

TEST(Ensemble, OneServerServesOnAFreePort) {
    const Ensemble zookeeper;
    EXPECT_EQ(zookeeper.size(), 1);
    EXPECT_EQ(zookeeper.leader(), 1);
    EXPECT_EQ(zookeeper.connectString(), zookeeper.connectString(1));
    EXPECT_EQ(Client(zookeeper.connectString()).children("/"), std::vector<std::string>{"zookeeper"});
}

TEST(Ensemble, TwoStandBesideOneAnotherAndKnowNothingOfEachOther) {
    const Ensemble one, other;
    Client(one.connectString()).create("/here");
    EXPECT_FALSE(Client(other.connectString()).exists("/here"));
}

TEST(Ensemble, ServesOnWithoutItsLeaderAndTakesItBackWithAllData) {
    Ensemble zookeeper(3);
    Client client(zookeeper.connectString());
    client.create("/before", "1");
    const std::string address = zookeeper.connectString();
    const int first = zookeeper.leader();
    zookeeper.kill(first);
    zookeeper.waitUntilServing();
    EXPECT_NE(zookeeper.leader(), first);
    Client(zookeeper.connectString()).create("/after", "2");
    zookeeper.start(first);
    zookeeper.waitUntilServing();
    EXPECT_EQ(zookeeper.connectString(), address);
    Client back(zookeeper.connectString(first));
    back.sync();
    EXPECT_EQ(back.get("/before").data, "1");
    EXPECT_EQ(back.get("/after").data, "2");
}

TEST(Ensemble, APausedLeaderIsReplacedAndFollowsWhenItGoesOn) {
    EnsembleOptions options;
    options.servers = 3;
    options.tickTime = 100ms;
    Ensemble zookeeper(options);
    const int first = zookeeper.leader();
    zookeeper.pause(first);
    zookeeper.waitUntilServing();
    const int second = zookeeper.leader();
    EXPECT_NE(second, first);
    zookeeper.resume(first);
    zookeeper.waitUntilServing();
    EXPECT_NE(zookeeper.leader(), first);
}

TEST(Ensemble, AnObserverServesAndDoesNotVote) {
    EnsembleOptions options;
    options.servers = 1;
    options.observers = 1;
    const Ensemble zookeeper(options);
    EXPECT_EQ(zookeeper.leader(), 1);
    Client observer(zookeeper.connectString(2));
    observer.create("/through", "the observer");
    EXPECT_EQ(Client(zookeeper.connectString(1)).get("/through").data, "the observer");
}

TEST(Ensemble, WithoutAQuorumItSaysWhichServersAreMissing) {
    Ensemble zookeeper(3);
    zookeeper.stop(1);
    zookeeper.kill(2);
    const Error error = errorOf([&] { zookeeper.waitUntilServing(50ms); });
    EXPECT_EQ(error.code(), ErrorCode::OperationTimeout);
    EXPECT_TRUE(has(error.what(), "server 1 is STOPPED, server 2 is CRASHED, server 3 is ")) << error.what();
    zookeeper.restart(1);
    zookeeper.waitUntilServing();
    EXPECT_NE(zookeeper.leader(), 0);
}

TEST(Ensemble, WhatCannotBeDoneIsSaid) {
    Ensemble zookeeper;
    EXPECT_TRUE(has(errorOf([&] { zookeeper.start(1); }).what(), "is already running"));
    EXPECT_TRUE(has(errorOf([&] { zookeeper.kill(2); }).what(), "There is no server 2"));
    EXPECT_EQ(errorOf([&] { (void)zookeeper.connectString(2); }).code(), ErrorCode::BadArguments);
    EXPECT_EQ(errorOf([] { const Ensemble none(0); }).code(), ErrorCode::BadArguments);
}

TEST(Ensemble, SettingsAreAppliedOrRejected) {
    EnsembleOptions options;
    options.settings = {{"jute.maxbuffer", "1000"}};
    const Ensemble zookeeper(options);
    Client client(zookeeper.connectString());
    client.create("/small", std::string(100, 'x'));
    EXPECT_THROW(client.create("/large", std::string(2000, 'x')), Error);
    for (const char* const key : {"clientPort", "noSuchKey", "skipACL"}) {
        options.settings = {{key, "1"}};
        const Error error = errorOf([&] { const Ensemble refused(options); });
        EXPECT_EQ(error.code(), ErrorCode::BadArguments);
        EXPECT_TRUE(has(error.what(), key)) << error.what();
    }
}

TEST(Ensemble, InvalidPortsAreBadArguments) {
    EnsembleOptions options;
    options.servers = 2;
    options.clientPort = 65535;
    EXPECT_EQ(errorOf([&] { const Ensemble beyond(options); }).code(), ErrorCode::BadArguments);
}

#ifndef _WIN32
TEST(Ensemble, AnUnusableTemporaryDirectoryIsASystemError) {
    const char* const variable = std::getenv("TMPDIR");
    const std::string saved = variable != nullptr ? variable : "";
    ::setenv("TMPDIR", "/dev/null/none", 1);
    EnsembleOptions options;
    options.sasl = true;
    const Error error = errorOf([&] { const Ensemble secured(options); });
    if (variable != nullptr)
        ::setenv("TMPDIR", saved.c_str(), 1);
    else
        ::unsetenv("TMPDIR");
    EXPECT_EQ(error.code(), ErrorCode::SystemError) << error.what();
}
#endif

TEST(Ensemble, APortThatIsTakenIsNamed) {
    const Ensemble first;
    const std::string address = first.connectString();
    const std::string port = address.substr(address.find(':') + 1);
    EnsembleOptions options;
    options.clientPort = static_cast<std::uint16_t>(std::stoi(port));
    EXPECT_TRUE(has(errorOf([&] { const Ensemble second(options); }).what(), port));
}

} // namespace
} // namespace vivarium
