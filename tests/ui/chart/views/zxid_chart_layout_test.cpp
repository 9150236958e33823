// Tests the geometry and the controls of the zxid chart, with an invented history.
#include "tests/ui/support/patience.h"
#include "ui/chart/views/history_plot.h"
#include "ui/chart/views/zxid_chart.h"
#include "ui/common/views/command.h"
#include "ui/common/views/style.h"

#include <gtest/gtest.h>

#include <QAbstractItemView>
#include <QApplication>
#include <QComboBox>
#include <QPainterPath>
#include <QPushButton>
#include <QRegularExpression>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTest>
#include <QToolButton>
#include <QTranslator>
#include <QWheelEvent>

namespace viv::test::chart_layout_test {
namespace {

using namespace std::chrono_literals;
using enum zk::trace::ServerState;
using zk::Sid;

class InventedChart : public testing::Test {
  protected:
    InventedChart() { applyTheme(*qApp, lightTheme()); }

    void report(Sid sid, zk::trace::What what) {
        recorder.recordEvents({{now += 100us, {}, sid, std::move(what)}});
    }
    void become(Sid sid, zk::trace::ServerState state) {
        zk::ensemble::ServerView& server = servers[std::size_t(sid - 1)];
        server.state = state;
        report(sid, zk::trace::StateChanged{state, server.zxid, 0, {}});
    }
    // Starts all servers but `absent`, and elects the last of them.
    void elect(Sid absent) {
        leader = absent == std::ssize(servers) && absent > 1 ? absent - 1 : std::ssize(servers);
        for (const auto state : {Looking, Following})
            for (const auto& server : servers) {
                if (server.sid == absent && absent != leader) continue;
                if (state == Following) report(leader, zk::trace::VoteReceived{server.sid, Looking, {}});
                become(server.sid, server.sid == leader && state == Following ? Leading : state);
            }
        zxid = zk::Zxid(zxid.epoch() + 1, 0);
        report(leader, zk::trace::Serving{zxid.epoch()});
    }
    void write(int seconds, int perSecond) {
        for (int sample = 0; sample < seconds * 10; ++sample) {
            zxid = zk::Zxid(zxid.value + perSecond / 10);
            for (auto& server : servers)
                if (zk::ensemble::isAwake(server.state)) server.zxid = zxid;
            recorder.sample(servers, now += 100ms);
        }
    }
    // Records three failovers. Then `stopped` servers stop one after another, while the others have a quorum.
    void invent(int count, int stopped) {
        recorder = {};
        servers.assign(std::size_t(count), {});
        for (Sid sid = 1; sid <= count; ++sid)
            servers[std::size_t(sid - 1)].sid = sid;
        recorder.sample(servers, now);
        zxid = {};
        elect(0);

        for (const int seconds : {14, 1, 12}) {
            write(seconds, 50);
            const Sid crashed = leader;
            crash = now + 100us;
            become(crashed, Crashed);
            elect(crashed);
            write(3, 50);
            if (count == 1) continue;
            become(crashed, Following);
            report(crashed, zk::trace::Serving{zxid.epoch()});
        }

        write(8, 300);
        for (Sid sid = 1; sid <= stopped; ++sid) {
            become(sid, Stopped);
            write(1, 10);
        }
        write(4, 50);
    }
    void open(QSize size) {
        chart = std::make_unique<ZxidChart>();
        chart->setElectionsActivatable(true);
        chart->resize(size);
        chart->show();
        ASSERT_TRUE(QTest::qWaitForWindowExposed(chart.get(), kPatienceMs));
        chart->setSource([this](std::chrono::seconds range) { return recorder.history(now, range, {}); });
    }
    HistoryPlot& plot() { return chart->plot(); }
    const HistoryPlotLayout::Label* labelWith(const char* text) {
        for (const HistoryPlotLayout::Label& label : plot().marks().labels)
            if (label.text.contains(QString::fromUtf8(text))) return &label;
        return nullptr;
    }
    void turnWheel(QPointF position, int steps) {
        QWheelEvent turn(position, position, {}, {0, 120 * steps}, Qt::NoButton, Qt::NoModifier,
                         Qt::NoScrollPhase, false);
        QApplication::sendEvent(plot().viewport(), &turn);
    }

    void expectNoOverlap(const QString& name) {
        SCOPED_TRACE(name.toStdString());
        if (const QString folder = qEnvironmentVariable("VIV_PICTURES"); !folder.isEmpty())
            plot().window()->grab().save(folder + u'/' + name + QStringLiteral(".png"));

        const HistoryPlotLayout::Marks& marks = plot().marks();
        std::vector<QRectF> taken;
        for (const QToolButton* button : plot().parentWidget()->findChildren<QToolButton*>())
            if (button->isVisible())
                taken.emplace_back(plot().mapFromGlobal(button->mapToGlobal(QPoint())), button->size());

        ASSERT_FALSE(plot().lines().empty());
        for (const HistoryPlotLayout::Label& label : marks.labels) {
            SCOPED_TRACE(label.text.toStdString());
            const QRectF box = label.box.adjusted(0.01, 0.01, -0.01, -0.01);
            EXPECT_TRUE(QRectF(plot().rect()).contains(box));
            EXPECT_LE(QFontMetricsF(label.font).horizontalAdvance(label.text), label.box.width() + 0.01);
            EXPECT_LE(QFontInfo(label.font).pixelSize(), label.box.height());
            EXPECT_FALSE(label.text.contains(u'\u2026'));

            const auto covers = [&](const QRectF& other) { return box.intersects(other); };
            EXPECT_FALSE(std::ranges::any_of(taken, covers));
            taken.push_back(box);

            for (const HistoryPlot::Line& line : plot().lines()) {
                const double half = line.pen.widthF() / 2;
                EXPECT_FALSE(covers(line.points.boundingRect().adjusted(-half, -half, half, half)));
            }
            EXPECT_EQ(std::ranges::count_if(marks.lanes, [&](auto& lane) { return covers(lane.box); }),
                      label.inLane);
            EXPECT_TRUE(label.inLane ||
                        std::ranges::none_of(marks.bands, covers, &HistoryPlotLayout::Band::box));
        }
    }
    void checkAllLayouts(const QString& language) {
        for (const int count : {1, 3, 5, 9}) {
            invent(count, count / 2);
            // These are the usual and a low size in Browse, in a window of 1280 by 720 pixels.
            for (const QSize size : {QSize(984, 270), QSize(1280, 180)}) {
                open(size);
                const QString name =
                    QStringLiteral("chart-%1-%2-%3").arg(language).arg(count).arg(size.height());
                for (const char* metric : {"lag", "commits", "progress"}) {
                    findCommand(*chart, std::string("chart.") + metric)->trigger();
                    expectNoOverlap(name + u'-' + QLatin1String(metric));
                }

                const auto isEnd = [&](const auto& label) {
                    return label.box.left() > plot().marks().grid[0].x2() && !label.note;
                };
                EXPECT_EQ(std::ranges::count_if(plot().marks().labels, isEnd), 1 + count / 2);
            }

            chart->setFont(scaled(chart->font(), 1.6));
            chart->resize(1280, 720);
            expectNoOverlap(QStringLiteral("chart-%1-%2-large").arg(language).arg(count));

            chart->makeCompact();
            chart->resize(626, 450); // This is the panel of a slide on a projector.
            expectNoOverlap(QStringLiteral("chart-%1-%2-slide").arg(language).arg(count));
        }
    }

    std::vector<zk::ensemble::ServerView> servers;
    zk::health::ZxidRecorder recorder;
    zk::Instant now{1h}, crash;
    zk::Zxid zxid;
    Sid leader = 0;
    std::unique_ptr<ZxidChart> chart;
};

TEST_F(InventedChart, NoLabelCoversDataOrAnotherLabel) {
    checkAllLayouts(QStringLiteral("en"));
    QTranslator chinese;
    ASSERT_TRUE(chinese.load(QStringLiteral(":/translations/vivarium_zh_CN")));
    QCoreApplication::installTranslator(&chinese);
    checkAllLayouts(QStringLiteral("zh"));
}

TEST_F(InventedChart, EqualServersShareOneLineAndOnlyStoppedOnesAreBroken) {
    invent(9, 2);
    open({1280, 400});
    std::vector<QPen> last;
    for (const HistoryPlot::Line& line : plot().lines())
        if (line.points.back().x() == plot().marks().grid[0].x2()) last.push_back(line.pen);
    ASSERT_EQ(last.size(), 3U);
    for (const QPen& pen : last)
        EXPECT_EQ(pen.style() == Qt::SolidLine, pen.color() == lightTheme().lineOf(leader));
    EXPECT_TRUE(labelWith("Servers 3–9: 4·"));
    EXPECT_TRUE(labelWith("Server 2: 210 behind"));
    EXPECT_TRUE(labelWith("FOLLOWING · caught up 150 transactions"));
}

// Server 3 is elected while servers 4 and 5 have not noticed the partition yet.
TEST_F(InventedChart, EachSideOfAPartitionHasItsLeadersColour) {
    servers.assign(5, {});
    for (Sid sid = 1; sid <= 5; ++sid)
        servers[std::size_t(sid - 1)].sid = sid;
    recorder.sample(servers, now);
    elect(0);
    write(5, 50);

    for (const auto state : {Looking, Following})
        for (const Sid sid : {1, 2, 3})
            become(sid, sid == 3 && state == Following ? Leading : state);
    report(3, zk::trace::Serving{2});
    for (std::uint32_t sample = 1; sample <= 50; ++sample) {
        for (const std::size_t index : {0U, 1U, 2U})
            servers[index].zxid = zk::Zxid(2, 10 * sample);
        recorder.sample(servers, now += 100ms);
        if (sample != 10) continue;
        become(5, Looking);
        become(4, Looking);
    }

    open({1280, 400});
    std::map<double, QColor> ends;
    for (const HistoryPlot::Line& line : plot().lines())
        if (line.points.back().x() == plot().marks().grid[0].x2())
            ends[line.points.back().y()] = line.pen.color();
    ASSERT_EQ(ends.size(), 2U);
    EXPECT_TRUE(ends.begin()->second == lightTheme().lineOf(3));
    EXPECT_TRUE(ends.rbegin()->second == lightTheme().lineOf(5));

    std::vector<QColor> present;
    for (const HistoryPlotLayout::Lane& lane : plot().marks().lanes)
        if (lane.box.right() + 2 >= plot().marks().grid[0].x2()) present.push_back(lane.fill);
    const Theme& theme = lightTheme();
    EXPECT_TRUE(present ==
                (std::vector{theme.softOf(3), theme.softOf(3), theme.lineOf(3), theme.ground, theme.ground}));
}

// Server 3 was paused, and still leads epoch 1 when it resumes.
TEST_F(InventedChart, AResumedLeaderDoesNotColourTheLineOfANewerEpoch) {
    servers.assign(3, {});
    for (Sid sid = 1; sid <= 3; ++sid)
        servers[std::size_t(sid - 1)].sid = sid;
    recorder.sample(servers, now);
    elect(0);
    write(20, 50);

    // Polls miss the election, so server 1 is FOLLOWING all the time.
    become(3, Paused);
    become(2, Leading);
    zxid = zk::Zxid(2, 0);
    write(2, 50);
    become(3, Leading);
    recorder.sample(servers, now += 8s);

    open({1280, 400});
    const HistoryPlotLayout::Label* const majority = labelWith("Servers 1, 2");
    ASSERT_NE(majority, nullptr);
    EXPECT_TRUE(majority->colour == lightTheme().lineOf(2));
}

// An idle follower reports the zxid of the previous epoch until the next write.
TEST_F(InventedChart, AnIdlePolledFollowerTakesTheColourOfItsNewLeader) {
    servers.assign(3, {});
    for (Sid sid = 0; zk::ensemble::ServerView & server : servers) {
        server.sid = ++sid;
        server.inferred = true;
    }
    recorder.sample(servers, now);
    elect(0);
    write(5, 50);

    become(3, Stopped);
    servers[1].zxid = zk::Zxid(2, 0);
    become(2, Leading);
    recorder.sample(servers, now += 12s);

    open({1280, 400});
    std::vector<QColor> fills;
    for (const HistoryPlotLayout::Lane& lane : plot().marks().lanes)
        if (lane.box.top() == plot().marks().lanes.front().box.top()) fills.push_back(lane.fill);
    ASSERT_GE(fills.size(), 2U);
    EXPECT_TRUE(fills[fills.size() - 2] == lightTheme().softOf(3));
    EXPECT_TRUE(fills.back() == lightTheme().softOf(2));
}

TEST_F(InventedChart, OnASlideARecentStateHasALabelAndZxidsHaveNoSeparators) {
    invent(5, 0);
    become(1, Paused);
    write(1, 50);
    open({500, 300});
    chart->makeCompact();
    chart->setPaused(true);

    EXPECT_TRUE(labelWith("PAUSED"));
    EXPECT_TRUE(labelWith("Servers 2–5"));
    EXPECT_TRUE(labelWith(qUtf8Printable(QStringLiteral("%1·%2").arg(zxid.epoch()).arg(zxid.counter()))));
}

TEST_F(InventedChart, NineServersShareLanesSoThatTheLabelsStayReadable) {
    invent(9, 0);
    open({1280, 200});
    int names = 0;
    for (const HistoryPlotLayout::Label& label : plot().marks().labels) {
        EXPECT_GE(QFontInfo(label.font).pixelSize(), 10) << label.text.toStdString();
        names += int(label.text.startsWith(QLatin1String("Server")) &&
                     label.box.right() < plot().marks().grid[0].x1());
    }
    EXPECT_GT(names, 1) << "The servers that crashed have their own lanes.";
    EXPECT_LT(names, 9);
}

TEST_F(InventedChart, AnElectionIsActivatedByItsBandItsLabelAndEnter) {
    invent(3, 0);
    open({1280, 180});
    QSignalSpy activated(chart.get(), &ZxidChart::electionActivated);
    const QPoint band = plot().marks().bands.front().box.center().toPoint(); // The newest band is first.
    QTest::mouseClick(plot().viewport(), Qt::LeftButton, {}, band);
    QMouseEvent move(QEvent::MouseMove, band, band, Qt::NoButton, Qt::NoButton, Qt::NoModifier);
    QApplication::sendEvent(plot().viewport(), &move);
    EXPECT_EQ(plot().viewport()->cursor().shape(), Qt::PointingHandCursor);
    QTest::keyClick(&plot(), Qt::Key_End);
    QTest::keyClick(&plot(), Qt::Key_Return);
    ASSERT_EQ(activated.size(), 1) << "there is no election at the end";
    QTest::keyClick(&plot(), Qt::Key_Up);
    QTest::keyClick(&plot(), Qt::Key_Return);
    ASSERT_TRUE(labelWith("Servers started"));
    QTest::mouseClick(plot().viewport(), Qt::LeftButton, {},
                      labelWith("Servers started")->box.center().toPoint());
    ASSERT_EQ(activated.size(), 3);
    const auto during = [&](int signal) { return activated[signal][0].value<zk::Instant>(); };
    EXPECT_TRUE(during(0) > crash && during(0) < crash + 1ms);
    EXPECT_EQ(during(1), during(0));
    EXPECT_LT(during(2), zk::Instant(1h + 2ms));

    EXPECT_TRUE(labelWith("Replay"));
    chart->setElectionsActivatable(false);
    QTest::mouseClick(plot().viewport(), Qt::LeftButton, {}, band);
    EXPECT_EQ(activated.size(), 3);
    EXPECT_FALSE(labelWith("Replay"));
}

TEST_F(InventedChart, DoesNotScrollWhileTheUserAimsAtAnElection) {
    invent(3, 0);
    open({1280, 180});
    const auto shown = plot().history();
    write(5, 50);
    chart->invalidate();

    // The pointer keeps moving until another chart, which was invalidated later, has reloaded.
    ZxidChart other;
    int reloads = 0;
    other.setSource([&](std::chrono::seconds) {
        ++reloads;
        return zk::health::MetricHistory();
    });
    other.show();
    const QPoint band = plot().marks().bands.front().box.center().toPoint();
    const auto aim = [&] {
        QMouseEvent move(QEvent::MouseMove, band, band, Qt::NoButton, Qt::NoButton, Qt::NoModifier);
        QApplication::sendEvent(plot().viewport(), &move);
        other.invalidate();
        return reloads >= 2;
    };
    aim();
    ASSERT_TRUE(QTest::qWaitFor(aim));
    EXPECT_EQ(plot().history(), shown);

    EXPECT_TRUE(QTest::qWaitFor([&] { return plot().history() != shown; }, 20'000)) << "The pointer rests.";
}

TEST_F(InventedChart, APausedChartZoomsAboutThePointerAndScrolls) {
    invent(3, 0);
    open({1280, 400});
    const auto bandX = [this] { return plot().marks().bands.front().box.center().x(); };
    const double x = bandX();

    QTest::keyClick(&plot(), Qt::Key_Space);
    write(20, 50);
    for (int step = 0; step < 2; ++step)
        turnWheel({x, 100}, 1);
    EXPECT_EQ(chart->findChild<QComboBox*>()->currentText().toStdString(), "Last 8 seconds");
    ASSERT_EQ(plot().marks().bands.size(), 1U);
    EXPECT_NEAR(bandX(), x, 12);
    EXPECT_TRUE(labelWith("paused"));

    QTest::mousePress(plot().viewport(), Qt::LeftButton, {}, {500, 100});
    QMouseEvent drag(QEvent::MouseMove, QPointF(400, 100), QPointF(400, 100), Qt::NoButton, Qt::LeftButton,
                     Qt::NoModifier);
    QApplication::sendEvent(plot().viewport(), &drag);
    QTest::mouseRelease(plot().viewport(), Qt::LeftButton, {}, {400, 100});
    EXPECT_NEAR(bandX(), x - 100, 12);

    QTest::keyClick(&plot(), Qt::Key_Left, Qt::ShiftModifier);
    EXPECT_GT(bandX(), x + 100);

    QTest::keyClick(&plot(), Qt::Key_Minus);
    EXPECT_EQ(chart->findChild<QComboBox*>()->currentText().toStdString(), "Last 20 seconds");

    chart->findChild<QToolButton*>(QStringLiteral("pauseChart"))->click();
    EXPECT_TRUE(labelWith("now"));
    EXPECT_TRUE(plot().marks().bands.empty());
}

TEST_F(InventedChart, IsPresentedAloneWithLargeTextUntilEscape) {
    invent(5, 1);
    open({984, 270});
    const QRect before = plot().parentWidget()->geometry();
    const double row = labelWith("now")->box.height();

    for (const bool closes : {false, true}) {
        findCommand(*chart, "chart.present")->trigger();
        EXPECT_TRUE(plot().window()->isFullScreen());
        EXPECT_FALSE(chart->isFullScreen());
        EXPECT_GE(labelWith("now")->box.height(), 1.4 * row);
        ASSERT_TRUE(QTest::qWaitForWindowExposed(plot().window(), kPatienceMs));
        expectNoOverlap(QStringLiteral("chart-presented"));

        if (closes)
            plot().window()->close();
        else
            QTest::keyClick(&plot(), Qt::Key_Escape);
        ASSERT_TRUE(
            QTest::qWaitFor([&] { return plot().parentWidget()->geometry() == before; }, kPatienceMs));
        EXPECT_TRUE(plot().isVisible() && plot().window() == chart.get());
        EXPECT_EQ(labelWith("now")->box.height(), row);
    }
}

TEST_F(InventedChart, AMemberWhoseIdIsNoLongerKnownIsNotNamedByItsRow) {
    invent(3, 0);
    open({984, 270});
    auto history = std::make_shared<zk::health::MetricHistory>(recorder.history(now, 60s, {}));
    std::vector<zk::health::Member> rows;
    for (zk::health::MemberHistory& member : history->members) {
        member.address = {"zk", std::uint16_t(2181 + rows.size())};
        rows.emplace_back().address = member.address;
    }

    plot().display(history, zk::health::chartKeys(*history, rows), zk::health::Metric::Zxid);
    EXPECT_NE(labelWith("zk:2181"), nullptr);

    // Events keep the IDs that were recorded with them. The names of the lanes and of the lines' ends do not.
    const QRegularExpression namedById(QStringLiteral("^Servers? (zk:|[^a-z]+:)"));
    for (const HistoryPlotLayout::Label& label : plot().marks().labels)
        EXPECT_FALSE(label.text.contains(namedById)) << label.text.toStdString();
}

TEST_F(InventedChart, TheListOfRangesShowsEveryEntry) {
    invent(1, 0);
    open({984, 270});
    auto* ranges = chart->findChild<QComboBox*>();
    ranges->showPopup();
    const QAbstractItemView& list = *ranges->view();
    EXPECT_LE(list.visualRect(list.model()->index(ranges->count() - 1, 0)).bottom(),
              list.viewport()->height());
    EXPECT_EQ(list.verticalScrollBar()->maximum(), 0);
    ranges->hidePopup();
}

} // namespace
} // namespace viv::test::chart_layout_test
