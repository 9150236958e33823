// An incident on real servers that the console does not know as a lab: one follower freezes while a client
// floods a queue.
//
// If VIV_ENSEMBLE has a connect string, the test uses those servers. It then prints "FREEZE address", and its
// caller stops that server (see tests/interop/console_test.py).
#include "tests/ui/support/foreign_ensemble.h"
#include "tests/ui/support/lab_window.h"
#include "tests/ui/support/shown_child.h"

#include "ui/bridge/text.h"
#include "ui/monitoring/views/finding_cards.h"
#include "ui/monitoring/views/member_cards.h"
#include "ui/operate/views/operate_workspace.h"

#include <QElapsedTimer>
#include <QLabel>
#include <QPushButton>
#include <QTabBar>
#include <QTimer>

#include <iostream>

namespace viv::test {
namespace {

class NightCall : public OwnLabWindow {
  protected:
    void SetUp() override {
        openConsole();
        Connection connection;
        connection.name = QStringLiteral("payments");
        connection.hosts = qEnvironmentVariable("VIV_ENSEMBLE");
        if (connection.hosts.isEmpty()) {
            servers = startForeignEnsemble(*stage, 3);
            connection.hosts = fromUtf8(servers->view().connectString);
        }
        console->connectTo(*optionsOf(connection), connection);
        if (servers) { // This only shortens the test.
            MonitorSettings quick;
            quick.intervalSeconds = 1;
            console->health()->setSettings(quick);
        }
        ASSERT_TRUE(connected());
    }

    void freeze(const zk::health::Member& member) {
        if (!servers) {
            std::cout << "FREEZE " << zk::client::toString(member.address) << std::endl;
            return;
        }
        for (const zk::ensemble::ServerView& server : servers->view().servers)
            if (server.clientPort == member.address.port)
                servers->act(zk::ensemble::Verb::Pause, server.sid, [](const zk::Sentence&) {});
    }
    QString shownText(const char* name) {
        const auto* label = shownChild<QLabel>(console->window(), name);
        return label != nullptr ? label->text() : QString();
    }
    // Returns the first row of the visible table that has rows.
    QString firstRow() {
        for (const QTreeView* table :
             console->window().operate()->currentPage()->findChildren<QTreeView*>()) {
            if (!table->isVisible() || table->model()->rowCount() == 0) continue;
            QStringList cells;
            for (int column = 0; column < table->model()->columnCount(); ++column)
                cells += table->model()->index(0, column).data().toString();
            return cells.join(QLatin1Char(' '));
        }
        return {};
    }

    std::shared_ptr<zk::ensemble::Ensemble> servers;
};

TEST_F(NightCall, TheFrozenServerIsNamedAndTheFloodingClientIsTwoClicksAway) {
    ConsoleWindow& window = console->window();
    ASSERT_TRUE(wait([this] { return shownText("responding") == QStringLiteral("3 of 3 servers respond"); }));
    const std::vector<zk::health::Member> members = console->health()->report()->members;
    const auto leader = std::ranges::find(members, zk::health::State::Leading, &zk::health::Member::state);
    const auto frozen = std::ranges::find_if(members, [this](const zk::health::Member& member) {
        return member.state == zk::health::State::Following &&
               member.address.port != console->session()->status().server->port;
    });
    ASSERT_TRUE(leader != members.end() && frozen != members.end() && frozen->id);

    zk::client::Options toLeader;
    toLeader.connect.servers = {leader->address};
    Session flooder(*dialer, toLeader);
    flooder.create("/queue", "", zk::jute::CreateMode::Persistent, &flooder, [](const auto&) {});
    QTimer flood;
    QObject::connect(&flood, &QTimer::timeout, &flooder, [&flooder] {
        for (int each = 0; each < 5; ++each)
            flooder.create("/queue/job-", "x", zk::jute::CreateMode::PersistentSequential, &flooder,
                           [](const auto&) {});
    });
    flood.start(10);
    QElapsedTimer sinceFrozen;
    sinceFrozen.start();
    freeze(*frozen);

    ASSERT_TRUE(wait([this] { return shownText("responding") == QStringLiteral("2 of 3 servers respond"); }));
    std::cout << "FACT the frozen server was named after " << sinceFrozen.elapsed() << " ms" << std::endl;
    EXPECT_EQ(window.findChildren<MemberCard*>().at(frozen - members.begin())->accessibleName(),
              QStringLiteral("Server %1: NOT RESPONDING").arg(*frozen->id));

    ASSERT_TRUE(wait([&] { return shownChild<QPushButton>(window, "problems") != nullptr; }));
    QTest::mouseClick(shownChild<QPushButton>(window, "problems"), Qt::LeftButton);
    EXPECT_TRUE(wait([&] {
        return std::ranges::any_of(window.findChildren<FindingCard*>(), [&](const FindingCard* card) {
            return card->isVisible() && card->finding().member == frozen->address;
        });
    }));
    auto* tabs = shownChild<QTabBar>(window, "operateTabs");
    QTest::mouseClick(tabs, Qt::LeftButton, {}, tabs->tabRect(int(OperatePage::Sessions)).center());
    EXPECT_TRUE(wait([&] {
        return firstRow().contains(fromUtf8(zk::hex(flooder.status().session))) &&
               firstRow().contains(QStringLiteral("127.0.0.1"));
    })) << firstRow().toStdString();
}

} // namespace
} // namespace viv::test
