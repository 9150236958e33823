// The Containers tab, and Operate on pods. The programs are scripts, unless tests/container sets
// VIV_CLUSTER_PROGRAMS to a directory with a kubectl for its own cluster.
#include "tests/core/runtime/launch/scripted_programs.h"
#include "tests/ui/support/foreign_ensemble.h"
#include "tests/ui/support/lab_window.h"

#include "launch/containers.h"
#include "ui/common/models/settings.h"
#include "ui/connections/views/connect_dialog.h"
#include "ui/operate/models/members_model.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QTabWidget>

#include <iostream>

namespace viv::test {
namespace {

class ContainersWindow : public OwnLabWindow {
  protected:
    void SetUp() override {
        std::string directory = qgetenv("VIV_CLUSTER_PROGRAMS").toStdString();
        if (directory.empty()) {
            directory = programs.directory();
            servers = startForeignEnsemble(*stage, 3);
            for (const auto& server : servers->view().servers)
                ports.push_back(server.clientPort);
            programs.setPods(ports);
        }

        dialer = zk::net::makeDialer(zk::launch::makeContainerTunnels(nullptr, directory));
        monitors = zk::monitor::makeService(zk::launch::makeContainerTunnels(nullptr, directory));
        Console::Choices choices;
        choices.settingsFile = settingsFile;
        console = std::make_unique<Console>(
            *stage, *dialer, choices,
            Connector::Ports{nullptr, nullptr, monitors.get(), zk::launch::makeFinder(directory)});
        console->open();

        console->window().askToConnect();
        dialog = shown<ConnectDialog>();
        auto* pages = child<QTabWidget>("pages", dialog);
        pages->setCurrentIndex(pages->count() - 1);
    }
    void clickFirstEnsemble() {
        auto* table = child<QTreeView>("deployments", dialog);
        ASSERT_TRUE(wait([&] { return table->model()->rowCount() > 0; }));
        QTest::mouseClick(table->viewport(), Qt::LeftButton, {},
                          table->visualRect(table->model()->index(0, 0)).center());
    }
    bool shows(const char* part) {
        return wait(
            [&] { return child<QLabel>("containerProblem", dialog)->text().contains(QLatin1String(part)); });
    }
    void changePod(zk::ensemble::Verb verb, const zk::health::Member& member) {
        const bool starts = verb == zk::ensemble::Verb::Start;
        if (!servers) {
            std::cout << (starts ? "CREATE " : "DELETE ") << member.pod->name << std::endl;
            return;
        }
        servers->act(verb, member.id.value(), [](const zk::Sentence&) {});
        programs.setPods(ports, starts ? 1 : 0);
    }
    bool serving(int count) {
        return wait([&] {
            return std::ranges::count_if(health().report()->members, zk::health::isServing,
                                         &zk::health::Member::state) == count;
        });
    }

    const QString settingsFile = folder.filePath(QStringLiteral("vivarium.ini"));
    zk::launch::ScriptedPrograms programs;
    std::shared_ptr<zk::ensemble::Ensemble> servers;
    std::vector<std::uint16_t> ports;
    ConnectDialog* dialog = nullptr;
};

// The four clicks are Connect, the tab, the ensemble and Operate.
TEST_F(ContainersWindow, OperateShowsEveryPodAndRecoversAfterTheLeaderIsReplaced) {
    clickFirstEnsemble();
    ASSERT_TRUE(connected()) << whyNot();
    const auto* table = child<QTreeView>("members", &showOperatePage(OperatePage::Health));
    MonitorSettings quick; // This only shortens the test.
    quick.intervalSeconds = 1;
    health().setSettings(quick);
    const auto cells = [table] {
        QStringList all;
        for (int row = 0; row < table->model()->rowCount(); ++row)
            for (const int column : {MembersModel::Server, MembersModel::Ready, MembersModel::Restarts})
                if (!table->isColumnHidden(column))
                    all += table->model()->index(row, column).data().toString();
        return all.join(u' ').toStdString();
    };
    const auto complete = [&] { return cells() == "1 · zk-0 yes 2 2 · zk-1 yes 2 3 · zk-2 yes 2"; };
    ASSERT_TRUE(serving(3) && wait(complete)) << cells();
    const zk::SessionId session = console->session()->status().session;
    const auto members = health().report()->members;
    const auto leader = std::ranges::find(members, zk::health::State::Leading, &zk::health::Member::state);
    ASSERT_NE(leader, members.end());

    changePod(zk::ensemble::Verb::Stop, *leader);
    ASSERT_TRUE(serving(2));
    EXPECT_EQ(table->model()->rowCount(), 3);
    changePod(zk::ensemble::Verb::Start, *leader);
    ASSERT_TRUE(serving(3) && wait(complete) && connected()) << cells();
    EXPECT_EQ(console->session()->status().session, session);
}

TEST_F(ContainersWindow, ATargetIsSavedAndRecognisedAgain) {
    child<QLineEdit>("saveAs", dialog)->setText(QStringLiteral("shop"));
    clickFirstEnsemble();
    ASSERT_TRUE(connected()) << whyNot();
    Connection typed;
    typed.hosts = QStringLiteral("kubernetes:zk.shop@eks:a%2Fb/kafka");
    EXPECT_NE(console->saved().sharingServers(typed), nullptr);
    typed.hosts = QStringLiteral("kubernetes:zk.shop@old");
    EXPECT_EQ(console->saved().sharingServers(typed), nullptr);
    EXPECT_EQ(Settings(settingsFile).problem().toStdString(), "");
    typed.tunnel = {true, QStringLiteral("jump"), {}, {}, 0};
    EXPECT_FALSE(optionsOf(typed)) << "the tunnel must not be ignored";
}

TEST_F(ContainersWindow, ATabStaysOnItsDockerEngine) {
    dialog->reject();
    if (ports.empty()) GTEST_SKIP() << "This test needs the scripted programs.";
    programs.addDockerContexts({{"dev", ports[0]}, {"prod", 0}});
    programs.write("current", "dev");
    console->sessions().connectToHosts(QStringLiteral("docker:shop"), {});
    ASSERT_TRUE(wait([&] { return console->session() != nullptr; }) && connected());

    programs.write("current", "prod");
    console->session()->retry();
    EXPECT_TRUE(connected()) << whyNot();
    EXPECT_EQ(toString(health().options().connection.connect.servers), "docker:shop@dev");
}

TEST_F(ContainersWindow, AMissingProgramAndAnUnpublishedPortAreExplained) {
    auto* source = child<QComboBox>("containerSource", dialog);
    ASSERT_TRUE(wait([&] { return source->count() == 4; }));
    source->setCurrentText(QStringLiteral("Podman"));
    EXPECT_TRUE(shows("podman was not found"));
    programs.setContainer(0);
    source->setCurrentText(QStringLiteral("Docker"));
    clickFirstEnsemble();
    EXPECT_TRUE(shows("does not publish port 2181"));
    EXPECT_EQ(console->session(), nullptr);
    dialog->reject();
}

} // namespace
} // namespace viv::test
