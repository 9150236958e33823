// Tests the classroom's tooltips and message details.
#include "tests/ui/classroom/views/classroom_fixture.h"
#include "tests/ui/classroom/views/simulated_classroom.h"

#include "ui/classroom/views/message_dialog.h"
#include "ui/classroom/views/timeline_view.h"
#include "ui/slides/views/diagram_view.h"

#include <QApplication>
#include <QHelpEvent>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QToolTip>

namespace viv::test {
namespace {

// Returns the tooltip at this point.
std::string explanationAt(QWidget& view, const QPoint& at) {
    QToolTip::hideText();
    QHelpEvent asks(QEvent::ToolTip, at, view.mapToGlobal(at));
    QApplication::sendEvent(&view, &asks);
    return QToolTip::text().replace(QLatin1Char('\n'), QLatin1Char(' ')).toStdString();
}

bool has(const std::string& text, const char* part) {
    return text.find(part) != std::string::npos;
}

TEST(Explanations, TheViewShowsTheExplanationOfTheItemUnderThePointer) {
    SimulatedClassroom two(2);
    DiagramView view;
    view.resize(900, 500);
    view.show(&two.ensemble);
    view.setVisible(true);
    const QPoint server = view.toWidget(itemWithKey(view, "server:1").bounds.center());
    EXPECT_TRUE(has(explanationAt(view, server), "Server 1, STOPPED"));
    EXPECT_TRUE(has(explanationAt(view, server), "shut down cleanly"));
    EXPECT_TRUE(has(explanationAt(view, firstLinkOf(view).center()), "network link between two servers"));
    EXPECT_FALSE(view.accessibleDescription().isEmpty());
}

QStringList labelsIn(const QWidget& widget) {
    QStringList all;
    for (const QLabel* label : widget.findChildren<QLabel*>())
        all += label->text();
    return all;
}

TEST(Explanations, AMessageOpensWithItsFieldsItsBytesAndThePreviousValues) {
    SimulatedClassroom three(3);
    three.start({1, 2, 3});
    three.go(30); // Every server now votes for server 3.
    TimelineView view;
    view.resize(900, 240);
    view.show(&three.ensemble);

    QTest::keyClick(&view, Qt::Key_Return);
    auto* const letter = view.findChild<MessageDialog*>();
    ASSERT_NE(letter, nullptr);
    const QStringList told = labelsIn(*letter);
    EXPECT_TRUE(told.contains(QStringLiteral("LOOKING")));
    EXPECT_TRUE(told.contains(QStringLiteral("00 00 00 00 00 00 00 03")))
        << told.join(QLatin1Char('|')).toStdString();

    for (auto* const button : letter->findChildren<QPushButton*>()) // Follows the link to the cause.
        if (button->isVisibleTo(letter) && button->text().contains(QLatin1String("Caused"))) {
            const Instant before = three.ensemble.playback().moment();
            button->click();
            EXPECT_LT(three.ensemble.playback().moment(), before);
            EXPECT_NE(labelsIn(*letter), told);
            return;
        }
    FAIL() << "the last votes are answers";
}

TEST(Explanations, ServersCanBeHiddenInTheTimeline) {
    SimulatedClassroom three(3);
    three.start({1, 2, 3});
    three.go(30);
    TimelineView view;
    view.resize(900, 240);
    view.show(&three.ensemble);

    QMenu menu;
    view.listServers(menu);
    ASSERT_EQ(menu.actions().size(), 3);
    menu.actions().at(2)->trigger();
    EXPECT_EQ(std::ranges::count(view.frame().items, std::optional<Sid>(3), &FrameItem::server), 0);

    QTest::keyClick(&view, Qt::Key_Return);
    auto* const letter = view.findChild<MessageDialog*>();
    ASSERT_NE(letter, nullptr);
    const QString title = labelsIn(*letter).front();
    EXPECT_TRUE(title.startsWith(QLatin1String("Server 1 to 2")) ||
                title.startsWith(QLatin1String("Server 2 to 1")))
        << title.toStdString();
}

} // namespace
} // namespace viv::test
