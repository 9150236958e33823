// Renders the classroom at the key points of an election, in every theme. If VIV_PICTURES names a directory,
// the screenshots are saved there for review.
#include "tests/ui/classroom/views/simulated_classroom.h"
#include "tests/ui/support/many_votes.h"

#include "ui/classroom/views/time_bar.h"
#include "ui/classroom/views/timeline_view.h"
#include "ui/common/models/state_look.h"
#include "ui/common/views/style.h"
#include "ui/diagram/models/frame_painter.h"
#include "ui/slides/views/diagram_view.h"

#include <QApplication>
#include <QDir>
#include <QGridLayout>

#include <algorithm>
#include <chrono>

namespace viv::test {
namespace {

using zk::trace::ServerState;

bool containsColour(const QImage& image, const QColor& colour) {
    for (int y = 0; y < image.height(); ++y)
        for (int x = 0; x < image.width(); ++x)
            if (image.pixel(x, y) == colour.rgb()) return true;
    return false;
}

// The three main widgets, arranged as in the classroom.
class Page : public QWidget {
  public:
    Page() : diagram(this), timeline(this), time(this) {
        auto* grid = new QGridLayout(this);
        grid->setContentsMargins(0, 0, 0, 0);
        grid->setSpacing(1);
        grid->addWidget(&diagram, 0, 0);
        grid->addWidget(&timeline, 1, 0);
        grid->addWidget(&time, 2, 0);
        grid->setRowStretch(0, 3);
        grid->setRowStretch(1, 1);
        resize(1200, 850);
    }
    void show(ClassroomEnsemble* ensemble) {
        diagram.show(ensemble);
        timeline.show(ensemble);
        time.show(ensemble);
    }

    DiagramView diagram;
    TimelineView timeline;
    TimeBar time;
};

class ClassroomPictures : public testing::TestWithParam<std::string> {
  protected:
    void SetUp() override { applyTheme(*qApp, *themeNamed(QString::fromStdString(GetParam()))); }

    // Checks that the diagram names each server's state, and that the screenshot has it in the state's
    // colour. `states` starts with server 1.
    void checkScreenshot(SimulatedClassroom& simulation, const char* name,
                         const std::vector<ServerState>& states) {
        SCOPED_TRACE(name);
        page.show(&simulation.ensemble);
        page.ensurePolished();
        const QImage screenshot = page.grab().toImage();
        std::size_t servers = 0;
        for (const FrameItem& item : page.diagram.frame().items) {
            if (item.role != FrameItem::Role::Server) continue;
            ++servers;
            SCOPED_TRACE(qPrintable(item.key));
            const ServerState state = states.at(item.key.section(u':', 1).toUInt() - 1);
            EXPECT_EQ(std::ranges::count(item.shapes, stateWord(state), &Shape::text), 1)
                << qPrintable(page.diagram.frame().description);
            const QRect area(page.diagram.toWidget(item.bounds.topLeft()),
                             page.diagram.toWidget(item.bounds.bottomRight()));
            EXPECT_TRUE(containsColour(screenshot.copy(area.translated(page.diagram.pos())),
                                       colourOf(item.shapes.front().fill, themeOf(page))));
        }
        EXPECT_EQ(servers, states.size());
        page.show(nullptr);

        const QString folder = qEnvironmentVariable("VIV_PICTURES");
        if (folder.isEmpty()) return;
        const QString file = QStringLiteral("classroom-%1-%2.png")
                                 .arg(QString::fromLatin1(name), QString::fromStdString(GetParam()));
        EXPECT_TRUE(screenshot.save(QDir(folder).filePath(file)));
    }

    Page page;
};

TEST_P(ClassroomPictures, OfFiveServersStartedInTurn) {
    using enum ServerState;
    SimulatedClassroom five(5);
    five.start({1});
    five.go(300);
    five.start({2});
    five.go(602);
    checkScreenshot(five, "second", {Looking, Looking, Stopped, Stopped, Stopped});

    five.start({3});
    five.go(602.6);
    checkScreenshot(five, "third-votes", {Looking, Looking, Looking, Stopped, Stopped});
    five.go(604.5);
    checkScreenshot(five, "third", {Looking, Looking, Looking, Stopped, Stopped});

    five.go(700);
    checkScreenshot(five, "last-wait", {Looking, Looking, Looking, Stopped, Stopped});
    five.go(811);
    checkScreenshot(five, "epoch", {Following, Following, Leading, Stopped, Stopped});

    five.go(1500);
    five.start({4, 5});
    five.go(2500);
    checkScreenshot(five, "led", {Following, Following, Leading, Following, Following});
}

TEST_P(ClassroomPictures, OfAPartition) {
    using enum ServerState;
    SimulatedClassroom some(7, 2);
    some.start({1, 2, 3, 4, 5, 6, 7, 8, 9});
    some.go(1500);
    some.ensemble.setLinks(
        {{1, 4}, {1, 5}, {1, 6}, {1, 7}, {2, 4}, {2, 5}, {2, 6}, {2, 7}, {3, 4}, {3, 5}, {3, 6}, {3, 7}},
        true);
    some.settle();
    some.ensemble.act(ClassroomEnsemble::Verb::Crash, 7);
    some.settle();
    some.go(1504);
    checkScreenshot(some, "split",
                    {Following, Following, Following, Looking, Looking, Looking, Crashed, Looking, Looking});
    some.go(9000); // The servers that are cut off notice nothing until syncLimit has passed.
    checkScreenshot(some, "split-later",
                    {Following, Following, Following, Looking, Looking, Looking, Crashed, Looking, Looking});
}

INSTANTIATE_TEST_SUITE_P(All, ClassroomPictures, testing::Values("light", "dark", "contrast"),
                         [](const auto& test) { return test.param; });

TEST(TimelineView, TenThousandMessagesMakeASmallFrame) {
    SimulatedClassroom seven(7);
    Q_EMIT seven.live.told(manyVotes(10'000));
    seven.ensemble.playback().pauseAtEnd();

    TimelineView view;
    view.resize(1400, 260);
    view.show(&seven.ensemble);
    for (int each = 0; each < 5; ++each)
        QTest::keyClick(&view, Qt::Key_Minus); // Each press doubles the range.

    EXPECT_TRUE(view.frame().description.contains(QLatin1String("VOTE")));
    EXPECT_LT(view.frame().items.size(), 100U);
}

} // namespace
} // namespace viv::test
