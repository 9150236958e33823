// Tests the classroom's tooltips and message details.
#include "tests/ui/classroom/views/staging.h"

#include "ui/classroom/models/words.h"
#include "ui/classroom/views/happened_view.h"
#include "ui/classroom/views/letter_dialog.h"
#include "ui/classroom/views/stage_view.h"
#include "ui/classroom/views/vote_panel.h"

#include <QApplication>
#include <QHelpEvent>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QToolTip>

namespace viv::test {
namespace {

// Returns the tooltip at this point.
std::string said(QWidget& view, const QPoint& at) {
    QToolTip::hideText();
    QHelpEvent asks(QEvent::ToolTip, at, view.mapToGlobal(at));
    QApplication::sendEvent(&view, &asks);
    return QToolTip::text().replace(QLatin1Char('\n'), QLatin1Char(' ')).toStdString();
}

bool has(const std::string& text, const char* part) {
    return text.find(part) != std::string::npos;
}

TEST(Explanations, EachThingOnTheStageSaysWhatItIs) {
    Staging two(2);
    StageView view;
    view.resize(600, 500);
    view.show(&two.staged);
    view.setVisible(true);
    EXPECT_TRUE(has(said(view, {300, 80}), "Server 1, STOPPED"));
    EXPECT_TRUE(has(said(view, {300, 80}), "shut down cleanly"));
    EXPECT_TRUE(has(said(view, {300, 180}), "network link between two servers"));
    EXPECT_TRUE(has(said(view, {560, 12}), "playback speed"));
    two.staged.isolate(1, true);
    two.settle();
    EXPECT_TRUE(has(said(view, {300, 180}), "This link is cut"));
}

TEST(Explanations, EachColumnOfTheVotesSaysWhatItIs) {
    Staging three(3);
    three.start({1, 2, 3});
    three.go(50);
    VotePanel votes;
    votes.resize(400, 600);
    votes.show(&three.staged);
    votes.grab(); // Painting computes the layout.
    votes.setVisible(true);
    EXPECT_TRUE(has(said(votes, {170, 80}), "last zxid in the candidate's log"));
    EXPECT_TRUE(has(said(votes, {350, 80}), "logical clock"));
    EXPECT_TRUE(has(said(votes, {100, 580}), "predicts the leader"));
}

TEST(Explanations, WhoComesBackToALeaderHasComparedNoVotes) {
    Staging three(3);
    three.start({1, 2, 3});
    three.go(1500);
    three.staged.act(StagedEnsemble::Verb::Crash, 3);
    three.settle();
    three.go(4000);
    EXPECT_EQ(Words::whyChanged(three.staged.scene().servers.at(1)), // Its previous vote was for itself.
              QStringLiteral("Server 2 beats 1: same epoch/zxid, larger ID"));
    three.start({3});
    three.go(7000);
    EXPECT_EQ(Words::whyChanged(three.staged.scene().servers.at(3)),
              QStringLiteral("Server 2 is already the leader"));
}

TEST(Explanations, NobodyIsAheadWhileEachVotesForItself) {
    Staging three(3);
    three.start({1, 2, 3});
    three.go(50);
    EXPECT_EQ(Words::front(three.staged.recording().sceneAt({})).toStdString(), "1 vote each");
    EXPECT_EQ(Words::front(three.staged.scene()).toStdString(), "3 votes for server 3");
}

QStringList labelsIn(const QWidget& widget) {
    QStringList all;
    for (const QLabel* label : widget.findChildren<QLabel*>())
        all += label->text();
    return all;
}

TEST(Explanations, AMessageOpensWithItsFieldsItsBytesAndWhatWasBefore) {
    Staging three(3);
    three.start({1, 2, 3});
    three.go(30); // Every server now votes for server 3.
    HappenedView view;
    view.resize(900, 240);
    view.show(&three.staged);
    QTest::keyClick(&view, Qt::Key_Return);
    auto* const letter = view.findChild<LetterDialog*>();
    ASSERT_NE(letter, nullptr);
    const QStringList told = labelsIn(*letter);
    EXPECT_TRUE(told.contains(QStringLiteral("LOOKING")));
    EXPECT_TRUE(told.contains(QStringLiteral("00 00 00 00 00 00 00 03")))
        << told.join(QLatin1Char('|')).toStdString();
    for (auto* const button : letter->findChildren<QPushButton*>()) // Follows the link to the cause.
        if (button->isVisibleTo(letter) && button->text().contains(QLatin1String("Caused"))) {
            const Instant before = three.staged.playback().moment();
            button->click();
            EXPECT_LT(three.staged.playback().moment(), before);
            EXPECT_NE(labelsIn(*letter), told);
            return;
        }
    FAIL() << "the last votes are answers";
}

TEST(Explanations, ServersCanBeLeftOutOfWhatHappened) {
    Staging three(3);
    three.start({1, 2, 3});
    three.go(30);
    HappenedView view;
    view.resize(900, 240);
    view.show(&three.staged);
    QMenu menu;
    view.listServers(menu);
    ASSERT_EQ(menu.actions().size(), 3);
    menu.actions().at(2)->trigger();
    EXPECT_FALSE(view.isShown(3));
    QTest::keyClick(&view, Qt::Key_Return);
    auto* const letter = view.findChild<LetterDialog*>();
    ASSERT_NE(letter, nullptr);
    const QString title = labelsIn(*letter).front();
    EXPECT_TRUE(title.startsWith(QLatin1String("Server 1 to 2")) ||
                title.startsWith(QLatin1String("Server 2 to 1")))
        << title.toStdString();
}

} // namespace
} // namespace viv::test
