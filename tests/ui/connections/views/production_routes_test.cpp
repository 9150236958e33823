// Reaches an ensemble through addresses that differ from those of its saved production connection.
#include "tests/ui/support/fake_window.h"
#include "tests/ui/support/lab_window.h"
#include "ui/browser/views/browser.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/common/views/notice_bar.h"

#include <QPushButton>

namespace viv::test {
namespace {

// Publishes the client port of every target at 127.0.0.1:9.
struct PublishingFinder : zk::ensemble::DeploymentFinder {
    zk::Result<std::vector<zk::client::Target>> contexts(const Proceed&) const override { return {}; }
    zk::Result<std::string> recentLog(const zk::client::Target&, const zk::ensemble::Instance&,
                                      const Proceed&) const override {
        return std::string();
    }
    zk::Result<std::vector<std::string>> namespaces(const std::string&, const Proceed&) const override {
        return {};
    }
    zk::Result<std::vector<zk::ensemble::Deployment>>
    find(const zk::client::Target& target, const std::string&, const Proceed&) const override {
        zk::ensemble::Instance container;
        container.port = 2181;
        container.published[2181] = {"127.0.0.1", 9};
        return std::vector{zk::ensemble::Deployment{target, {container}, {}}};
    }
};

Connection lockedProductionAt(const char* hosts) {
    Connection saved = production();
    saved.hosts = QLatin1String(hosts);
    saved.readOnly = true;
    return saved;
}

// Tries to write at once, and returns true if the tab in front ends up as a locked production connection.
bool endsUpProtected(Console& console) {
    std::optional<bool> written;
    console.session()->create("/early", "", zk::jute::CreateMode::PersistentSequential, &console,
                              [&](const auto& result) { written = result.has_value(); });
    const Browser& tab = console.window().connections().current();
    EXPECT_TRUE(QTest::qWaitFor([&] { return written && !tab.connection().learned.addresses.isEmpty(); },
                                kPatienceMs));
    EXPECT_EQ(written, false);
    EXPECT_EQ(tab.isProduction(), console.session()->readOnly());
    return tab.isProduction();
}

class ProductionRoutes : public FakeWindow {
  protected:
    ProductionRoutes() : FakeWindow({.finder = std::make_shared<PublishingFinder>()}) {}
    bool recognises(const char* saved, const char* opened, const char* sshHost = nullptr) {
        console->sessions().closeAll();
        console->saved().put(lockedProductionAt(saved));
        Connection other;
        other.hosts = QLatin1String(opened);
        other.tunnel.on = sshHost != nullptr;
        other.tunnel.host = QLatin1String(sshHost);
        console->window().connector().open(other);
        return wait([this] { return console->session() != nullptr; }) && endsUpProtected(*console);
    }
};

TEST_F(ProductionRoutes, ContainersAndTunnels) {
    EXPECT_TRUE(recognises("127.0.0.1:9", "docker:shop"));
    EXPECT_TRUE(recognises("podman:shop", "localhost:9"));
    EXPECT_FALSE(recognises("127.0.0.1:8", "docker:shop"));
    EXPECT_TRUE(recognises("203.0.113.1", "localhost", "203.0.113.1"));
    EXPECT_FALSE(recognises("203.0.113.1", "localhost", "203.0.113.2"));
}

TEST_F(ProductionRoutes, ASavedDockerTargetWithoutAContextCoversEveryEngine) {
    console->saved().put(lockedProductionAt("docker:shop"));
    Connection listed;
    listed.hosts = QStringLiteral("docker:shop@dev");
    EXPECT_NE(console->saved().sharingServers(listed), nullptr);
    listed.hosts = QStringLiteral("docker:shop2@dev");
    EXPECT_EQ(console->saved().sharingServers(listed), nullptr);
}

TEST_F(ProductionRoutes, MembersWithoutClientPorts) {
    make("/zookeeper/config",
         "server.1=203.0.113.1:2888:3888:participant\nserver.2=0.0.0.0:2888:3888:participant\nversion=0");
    EXPECT_TRUE(recognises("203.0.113.1", "203.0.113.2"));
    EXPECT_TRUE(recognises("203.0.113.1", "localhost:12181"));
    EXPECT_FALSE(recognises("203.0.113.1", "203.0.113.2:2182"));
    EXPECT_FALSE(recognises("localhost", "203.0.113.2"));
}

TEST_F(ProductionRoutes, EachNewSessionIsCheckedAgain) {
    ASSERT_FALSE(recognises("203.0.113.1", "localhost:12181"));
    make("/zookeeper/config", "server.1=203.0.113.1:2888:3888:participant;2181\nversion=0");
    console->session()->retry();
    EXPECT_TRUE(console->session()->readOnly());
    EXPECT_TRUE(wait([this] { return console->session()->isProduction(); }));
}

TEST_F(ProductionRoutes, AuthenticationRepeatsTheCheck) {
    ASSERT_FALSE(recognises("203.0.113.1", "localhost:12181"));
    make("/zookeeper/config", "server.1=203.0.113.1:2888:3888:participant;2181\nversion=0");
    console->session()->noteIdentity({"digest", "ops:password"});
    EXPECT_TRUE(console->session()->readOnly());
    EXPECT_TRUE(wait([this] { return console->session()->isProduction(); }));
}

using ProductionFingerprints = LabWindow;

// Both connections dial the test server, as if their addresses were forwarded ports.
TEST_F(ProductionFingerprints, IdentifyAForwardedPortEvenUnderAChroot) {
    make("/app");
    const Connection saved = lockedProductionAt("127.0.0.1:8");
    console->saved().put(saved);

    zk::client::Options direct = options(), forwarded = options();
    direct.readOnly = true;
    forwarded.connect.chroot = "/app";
    Connection other;
    other.hosts = QStringLiteral("127.0.0.1:9/app");

    console->connectTo(forwarded, other);
    const Session* const earlier = console->session();
    EXPECT_FALSE(endsUpProtected(*console));

    console->connectTo(direct, saved);
    EXPECT_TRUE(endsUpProtected(*console));
    EXPECT_TRUE(earlier->isProduction() && earlier->readOnly());

    console->closeSession(console->session());
    console->connectTo(forwarded, other);
    EXPECT_TRUE(endsUpProtected(*console));
    EXPECT_EQ(console->settings().problem().toStdString(), "");
}

TEST_F(ProductionFingerprints, AnotherEnsembleAtTheSavedAddressIsReported) {
    make("/app");
    Connection saved = lockedProductionAt("127.0.0.1:8");
    console->saved().put(saved);
    Connection earlier = saved;
    earlier.learned = {{saved.hosts}, {QStringLiteral("standalone/0x2/1")}};
    console->saved().storeFingerprints(earlier);

    zk::client::Options direct = options();
    direct.readOnly = true;
    console->connectTo(direct, saved);
    ASSERT_TRUE(endsUpProtected(*console));
    NoticeBar& notices = console->window().notices();
    EXPECT_TRUE(notices.sentence().contains(u"different ensemble"));
    earlier.hosts = QStringLiteral("127.0.0.1:9");
    earlier.learned.addresses = {earlier.hosts};
    EXPECT_NE(console->saved().sharingServers(earlier), nullptr);

    notices.findChild<QPushButton*>()->click();
    EXPECT_EQ(console->saved().sharingServers(earlier), nullptr);
    EXPECT_EQ(console->settings().problem().toStdString(), "");
}

} // namespace
} // namespace viv::test
