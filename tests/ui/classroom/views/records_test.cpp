// Tests notes and comparisons of recordings in the classroom.
#include "tests/ui/classroom/views/staging.h"

#include "recording/file.h"
#include "ui/classroom/views/comparison.h"
#include "ui/classroom/views/happened_view.h"
#include "ui/classroom/views/note_line.h"
#include "ui/classroom/views/record_menu.h"
#include "ui/classroom/views/time_bar.h"

#include <QLineEdit>
#include <QMenu>
#include <QMessageBox>
#include <QSignalSpy>
#include <QTemporaryDir>

namespace viv::test {
namespace {

using zk::recording::Recorded;

// Returns a recording of an election in a three-server ensemble, with the given duration.
Recorded electing(double ms, std::vector<Sid> servers = {1, 2, 3}) {
    Staging three(3);
    three.start(std::move(servers));
    three.go(ms);
    return three.staged.kept();
}

// The file was saved by a release that wrote format version 1, so it must never be regenerated.
TEST(Recordings, OfTheFirstVersionAreOpened) {
    const std::string file = VIV_TESTS_DIR "/player/election.jsonl";
    const auto recorded = zk::recording::open(file);
    ASSERT_TRUE(recorded) << recorded.error().message();
    const StagedEnsemble staged(*recorded);
    const ElectionScene& last = staged.recording().sceneAt(staged.recording().end());
    EXPECT_EQ(last.servers.at(3).state, zk::trace::ServerState::Leading);
    for (const Sid sid : {1, 2, 4, 5})
        EXPECT_EQ(last.servers.at(sid).state, zk::trace::ServerState::Following) << sid;
}

TEST(Recordings, TheTimelineListsServersThatWereAddedOrRemoved) {
    Recorded recorded = electing(1000);
    recorded.members = {{Staging::at(500), {{1, {}}, {2, {}}, {4, {}}}}};
    StagedEnsemble staged(recorded);
    staged.playback().seek(Staging::at(900));
    HappenedView view;
    view.show(&staged);
    view.resize(900, 300);
    QMenu servers;
    view.listServers(servers);
    EXPECT_EQ(servers.actions().size(), 4);
    for (const double ms : {900, 100}) {
        staged.playback().seek(Staging::at(ms));
        EXPECT_NO_THROW((void)view.grab()) << ms;
    }
}

TEST(Notes, AreWrittenReadAndRemovedByKeys) {
    StagedEnsemble staged(electing(1000));
    QWidget page;
    auto* time = new TimeBar(&page);
    time->show(&staged);
    page.show();
    page.activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&page));
    auto* text = time->notes().findChild<QLineEdit*>();
    const auto write = [&](double ms, const QString& what) {
        staged.playback().seek(Staging::at(ms));
        QTest::keyClick(&page, Qt::Key_N, Qt::AltModifier);
        QTest::keyClicks(text, what);
        QTest::keyClick(text, Qt::Key_Return);
    };
    EXPECT_FALSE(time->notes().isVisible());
    write(2, QStringLiteral("all vote for 3"));
    write(202, QStringLiteral("decided"));
    ASSERT_EQ(staged.recording().notes().size(), 2U);
    EXPECT_EQ(staged.recording().notes()[0].text, "all vote for 3");
    staged.playback().seek(Staging::at(100));
    EXPECT_EQ(text->text(), QStringLiteral("all vote for 3")) << "until the next one";
    QTest::keyClick(&page, Qt::Key_PageDown, Qt::AltModifier);
    EXPECT_EQ(staged.playback().moment(), Staging::at(202));
    EXPECT_EQ(text->text(), QStringLiteral("decided"));
    QTest::keyClick(&page, Qt::Key_PageUp, Qt::AltModifier);
    EXPECT_EQ(staged.playback().moment(), Staging::at(2));
    QTest::keyClick(&page, Qt::Key_N, Qt::AltModifier);
    QTest::keyClicks(text, QStringLiteral("something else"));
    QTest::keyClick(text, Qt::Key_Escape);
    EXPECT_EQ(text->text(), QStringLiteral("all vote for 3"));
    QTest::keyClick(&page, Qt::Key_N, Qt::AltModifier);
    QTest::keyClicks(text, QStringLiteral("half"));
    EXPECT_EQ(staged.recording().notes()[0].text, "half") << "whoever saves now has it";
    QTest::keyClick(text, Qt::Key_Escape);
    write(2, QStringLiteral(" "));
    EXPECT_EQ(staged.recording().notes().size(), 1U) << "nothing is no note";

    std::function<void()> putBack;
    QObject::connect(&time->notes(), &NoteLine::removed, [&](const auto& undo) { putBack = undo; });
    staged.playback().seek(Staging::at(300));
    time->notes().remove();
    EXPECT_TRUE(staged.recording().notes().empty());
    ASSERT_TRUE(putBack);
    putBack();
    EXPECT_EQ(staged.recording().notes().front().text, "decided");
}

TEST(Notes, AreLeftAsTheyAreByWhoOnlyLooksAtThem) {
    Recorded recorded = electing(10);
    const std::string text = "Two lines:\n" + std::string(500, 'x');
    recorded.notes = {{recorded.start, text}};
    StagedEnsemble staged(recorded);
    QWidget page;
    auto* time = new TimeBar(&page);
    time->show(&staged);
    page.show();
    page.activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&page));
    auto* line = time->notes().findChild<QLineEdit*>();
    line->setFocus();
    QTest::keyClick(line, Qt::Key_Return);
    EXPECT_EQ(staged.recording().notes()[0].text, text);
    line->setFocus();
    time->notes().remove();
    line->clearFocus();
    EXPECT_TRUE(staged.recording().notes().empty()) << "it does not come back";
}

TEST(Notes, ThatNoFileHasAreNotLostWithoutAQuestion) {
    QTemporaryDir folder;
    const QString other = folder.filePath(QStringLiteral("other.jsonl"));
    ASSERT_TRUE(zk::recording::save(electing(10), other.toStdString()));
    StagedEnsemble staged(electing(10));
    RecordMenu menu;
    menu.show(&staged);
    menu.show(nullptr); // The classroom is hidden.
    int opened = 0;
    QObject::connect(&menu, &RecordMenu::opened, &menu, [&opened] { ++opened; });
    staged.note(staged.recording().start(), "all vote for 3");
    menu.open(other);
    const auto question = [&menu] { return menu.findChild<QMessageBox*>(); };
    ASSERT_TRUE(QTest::qWaitFor([&] { return question() != nullptr; }, kPatienceMs));
    ASSERT_TRUE(QTest::qWaitForWindowActive(question()));
    QTest::keyClick(question()->focusWidget(), Qt::Key_Return);
    ASSERT_TRUE(question() != nullptr && question()->isVisible());
    question()->reject();
    ASSERT_TRUE(QTest::qWaitFor([&] { return question() == nullptr; }, kPatienceMs));
    EXPECT_EQ(opened, 0);

    menu.show(&staged);
    QSignalSpy written(&menu, &RecordMenu::written);
    menu.save(folder.filePath(QStringLiteral("mine.jsonl")));
    ASSERT_TRUE(QTest::qWaitFor([&] { return written.count() == 1; }, kPatienceMs));
    menu.open(other);
    EXPECT_TRUE(QTest::qWaitFor([&] { return opened == 1; }, kPatienceMs));
}

TEST(Comparisons, WhoMovesInOneMovesInBoth) {
    Recorded one = electing(1000), other = electing(1500, {1, 2});
    zk::recording::align(one, other);
    StagedEnsemble first(one);
    HappenedView above;
    above.show(&first);
    Comparison comparison(above);
    comparison.begin(first, other, QStringLiteral("two"));
    StagedEnsemble& second = *comparison.other();
    first.playback().seek(Staging::at(300));
    EXPECT_EQ(second.playback().moment(), Staging::at(300));
    second.playback().seek(Staging::at(1400));
    EXPECT_EQ(first.playback().moment(), Staging::at(1400));
    QSignalSpy looks(&comparison.view(), &HappenedView::looked);
    above.look(7, 11);
    ASSERT_FALSE(looks.isEmpty());
    EXPECT_EQ(looks.back(), (QVariantList{7.0, 11.0}));
    comparison.end();
    first.playback().seek(Staging::at(200));
    EXPECT_EQ(comparison.other(), nullptr);
}

} // namespace
} // namespace viv::test
