// Labs that are open at the same time, without a window: each follows its own servers.
#include "ui/labs/models/open_lab.h"

#include "tests/ui/support/fakes.h"
#include "tests/ui/support/patience.h"

#include <gtest/gtest.h>

#include <QSignalSpy>
#include <QTest>

namespace viv::test {
namespace {

using zk::ensemble::Verb;
using State = QuorumStatus::State;

class OpenLabs : public testing::Test {
  protected:
    static bool wait(const std::function<bool()>& condition) {
        return QTest::qWaitFor(condition, kPatienceMs);
    }
    static zk::ensemble::LabOptions named(const char* name, int servers = 3) {
        zk::ensemble::LabOptions lab;
        lab.name = name;
        lab.servers = servers;
        return lab;
    }
    static bool serves(const OpenLab& lab) { return lab.quorumStatus().state() == State::Serving; }

    FakeDialer dialer;
    FakeStage stage{dialer};
};

TEST_F(OpenLabs, AreIndependentAndCloseSeparately) {
    OpenLab one(stage, named("one")), other(stage, named("other", 5));
    one.open();
    other.open();
    ASSERT_TRUE(wait([&] { return serves(one) && serves(other); }));
    EXPECT_EQ(one.servers().rowCount(), 3);
    EXPECT_EQ(other.quorumStatus().summary(), QStringLiteral("5 of 5 running, quorum 3"));
    bool closed = false;
    one.close([&closed] { closed = true; });
    ASSERT_TRUE(wait([&closed] { return closed; }));
    EXPECT_TRUE(one.isClosed());
    EXPECT_TRUE(serves(other));
    other.close([] {});
    EXPECT_TRUE(wait([&] { return other.isClosed(); }));
}

TEST_F(OpenLabs, ASessionGetsTheAddressesAndReportsWhyNoServerResponds) {
    OpenLab lab(stage, named("one"));
    Session session(dialer, {}, Session::Begins::WhenLed);
    lab.open();
    lab.setSession(&session);
    ASSERT_TRUE(wait([&] { return session.connected(); }));
    EXPECT_EQ(session.options().connect.servers.size(), 3U);
    lab.ensemble()->actOnAll(Verb::Stop);
    ASSERT_TRUE(wait([&] { return session.absence().sentence == QStringLiteral("The lab is stopped."); }));
    Q_EMIT session.remedyAsked();
    ASSERT_TRUE(wait([&] { return serves(lab); }));
    EXPECT_EQ(session.absence(), Session::Absence());

    QSignalSpy renewed(&session, &Session::renewed);
    lab.ensemble()->act(Verb::MovePorts, 2281);
    ASSERT_TRUE(wait([&] { return !renewed.isEmpty() && session.connected(); }));
    EXPECT_EQ(session.options().connect.servers[0].port, 2281);
    lab.close([] {});
    EXPECT_TRUE(wait([&] { return lab.isClosed(); }));
}

TEST_F(OpenLabs, ASessionFindsServersThatStartedWithoutAnEvent) {
    stage.attached = true; // so it is not started here
    OpenLab lab(stage, named("one"));
    Session session(dialer, {}, Session::Begins::WhenLed);
    lab.open();
    lab.setSession(&session);
    ASSERT_TRUE(wait([&] { return session.absence().sentence == QStringLiteral("The lab is stopped."); }));
    stage.last.lock()->serveUntold();
    EXPECT_TRUE(wait([&] { return session.connected(); }));
    EXPECT_TRUE(serves(lab));
    lab.close([] {});
    EXPECT_TRUE(wait([&] { return lab.isClosed(); }));
}

TEST_F(OpenLabs, OnlyIfHostedDoesNotStartAnUnhostedLab) {
    OpenLab lab(stage, named("one"));
    QSignalSpy refused(&lab, &OpenLab::refused);
    lab.open(OpenLab::When::OnlyIfHosted);
    ASSERT_TRUE(wait([&] { return !refused.isEmpty(); }));
    EXPECT_EQ(refused[0][0].toString(), QString());
    EXPECT_TRUE(wait([this] { return stage.last.expired(); }));
    stage.attached = true;
    lab.open(OpenLab::When::OnlyIfHosted);
    EXPECT_TRUE(wait([&] { return lab.ensemble() != nullptr; }));
    lab.close([] {});
    EXPECT_TRUE(wait([&] { return lab.isClosed(); }));
}

} // namespace
} // namespace viv::test
