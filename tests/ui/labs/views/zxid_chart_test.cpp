// Tests the zxid chart and the generated load in the real window, with three real servers.
#include "ui/labs/views/zxid_chart.h"

#include "tests/ui/support/lab_window.h"
#include "ui/common/views/command.h"
#include "ui/operate/views/history_plot.h"

#include <QComboBox>
#include <QRegularExpression>
#include <QTabBar>

namespace viv::test {
namespace {

class LabChart : public LabWindow {
  protected:
    LabChart() { ours.servers = 3; }
    HistoryPlot& plot() { return child<QWidget>("zxids")->findChild<ZxidChart*>()->plot(); }
    testing::AssertionResult states(const char* pattern) {
        const QRegularExpression wanted(QString::fromUtf8(pattern));
        return testing::AssertionResult(wait([&] { return plot().accessibleDescription().contains(wanted); }))
               << plot().accessibleDescription().toStdString();
    }
    std::size_t rootChildren() {
        return ask<zk::client::Children>(
                   [](auto& client, auto done) { client.getChildren("/", nullptr, done); })
            .value()
            .names.size();
    }
};

TEST_F(LabChart, OffersLoadAndFollowsItThroughACrashOfTheLeader) {
    console->window().resize(1272, 680);
    auto* offer = child<QAbstractButton>("chartLoad", child<QWidget>("zxids"));
    ASSERT_TRUE(wait([&] { return offer->isVisible(); }));
    EXPECT_EQ(plot().viewport()->visibleRegion().boundingRect(), plot().rect());
    const auto* tabs = child<QWidget>("zxids")->findChild<QTabBar*>();
    EXPECT_TRUE(wait([&] { return tabs->width() >= tabs->sizeHint().width(); }));
    offer->click();
    ASSERT_TRUE(states(R"(1, 2, 3 +1·\d\d)"));
    EXPECT_FALSE(offer->isVisible());
    press("crashLeader");
    EXPECT_TRUE(states(R"(\d\d behind\n.* · server \d elected in .* · epoch 2)"));
    press("chart-lag");
    QTest::keyClick(&plot(), Qt::Key_End);
    EXPECT_TRUE(states(R"(CRASHED, \d\d)"));
}

TEST_F(LabChart, TheSelectorAndItsCommandsChangeTheTimeRange) {
    ZxidChart chart;
    std::chrono::seconds requested{};
    chart.setSource([&requested](std::chrono::seconds range) {
        requested = range;
        return zk::health::MetricHistory();
    });
    chart.show();
    EXPECT_TRUE(wait([&] { return requested.count() == 60; }));
    QTest::keyClick(chart.findChild<QComboBox*>(), Qt::Key_Down);
    EXPECT_EQ(requested.count(), 300);
    findCommand(chart, "chart.last900Seconds")->trigger();
    EXPECT_EQ(requested.count(), 900);
    EXPECT_EQ(chart.findChild<QComboBox*>()->currentText().toStdString(), "Last 15 minutes");
}

TEST_F(LabChart, TheArrowKeysSelectTheMetric) {
    console->window().activateWindow();
    auto* first = child<QAbstractButton>("chart-progress", child<QWidget>("zxids"));
    first->setFocus();
    ASSERT_TRUE(wait([&] { return first->hasFocus(); }));
    for (const char* next : {"chart-lag", "chart-commits"}) {
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Right);
        EXPECT_TRUE(child<QAbstractButton>(next, child<QWidget>("zxids"))->isChecked()) << next;
    }
}

TEST_F(LabChart, TheLoadRespectsTheLockAndLeavesNoZnode) {
    press("generateLoad");
    ASSERT_TRUE(wait([this] { return rootChildren() == 2; }));
    console->session()->setReadOnly(true);
    EXPECT_TRUE(wait([this] { return rootChildren() == 1; }));
    EXPECT_FALSE(console->lab()->load().isRunning());
    EXPECT_TRUE(notice().contains(QLatin1String("read-only")));
}

TEST_F(LabChart, ARefusedWriteStopsTheLoad) {
    auto readable = zk::jute::openAcl();
    readable.front().perms = 1;
    ASSERT_TRUE(
        ask<zk::jute::Stat>([&](auto& client, auto done) { client.setAcl("/", readable, -1, done); }));
    press("generateLoad");
    EXPECT_TRUE(wait([this] { return notice().contains(QLatin1String("a write failed")); }));
    EXPECT_FALSE(console->lab()->load().isRunning());
}

} // namespace
} // namespace viv::test
