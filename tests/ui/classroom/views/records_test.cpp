// Tests notes, comparisons and exports of recordings in the classroom.
#include "tests/ui/classroom/views/staging.h"

#include "recording/file.h"
#include "ui/classroom/views/comparison.h"
#include "ui/classroom/views/film.h"
#include "ui/classroom/views/gif_writer.h"
#include "ui/classroom/views/note_line.h"
#include "ui/classroom/views/record_menu.h"
#include "ui/classroom/views/time_bar.h"

#include <QDir>
#include <QFile>
#include <QImageReader>
#include <QLineEdit>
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

// Opens the recording behind the README's animation, which has format version 1. VIV_REWRITE=1 regenerates
// it.
TEST(Recordings, OfTheFirstVersionAreOpened) {
    const std::string file = VIV_TESTS_DIR "/../resources/screenshots/election.jsonl";
    if (qEnvironmentVariableIsSet("VIV_REWRITE")) {
        Staging five(5);
        const auto note = [&](const char* text) { five.staged.note(five.staged.playback().moment(), text); };
        note("Five new servers start one after another. A quorum needs three of them.");
        five.start({1});
        five.go(60);
        note("Server 2 has the higher ID, so both servers vote for it. Two votes are not a quorum.");
        five.start({2});
        five.go(120);
        note("Server 3 starts and wins three votes, a quorum. The servers wait 200 ms for a better vote.");
        five.start({3});
        five.go(325);
        note("Server 3 becomes the leader. It starts a new epoch and synchronises its followers.");
        five.go(360);
        note("Servers 4 and 5 have higher IDs, but they follow the existing leader.");
        five.start({4, 5});
        five.go(420);
        ASSERT_TRUE(zk::recording::save(five.staged.kept(), file));
    }
    const auto recorded = zk::recording::open(file);
    ASSERT_TRUE(recorded) << recorded.error().message();
    const StagedEnsemble staged(*recorded);
    const ElectionScene& last = staged.recording().sceneAt(staged.recording().end());
    EXPECT_EQ(last.servers.at(3).state, zk::trace::ServerState::Leading);
    for (const Sid sid : {1, 2, 4, 5})
        EXPECT_EQ(last.servers.at(sid).state, zk::trace::ServerState::Following) << sid;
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

class Exports : public testing::Test {
  protected:
    // If VIV_PICTURES names a directory, the exported files are kept there for review.
    QString exported(StagedEnsemble& staged, const QString& name) {
        const QString kept = qEnvironmentVariable("VIV_PICTURES");
        const QString file = QDir(kept.isEmpty() ? folder.path() : kept).filePath(name);
        RecordMenu menu;
        menu.show(&staged);
        QSignalSpy written(&menu, &RecordMenu::written), failed(&menu, &RecordMenu::failed);
        menu.exportTo(file);
        EXPECT_TRUE(QTest::qWaitFor([&] { return written.count() + failed.count() > 0; }, kPatienceMs));
        if (!failed.isEmpty()) problem = failed.front().front().toString();
        return file;
    }
    QTemporaryDir folder;
    QString problem;
};

TEST_F(Exports, APictureShowsTheMoment) {
    StagedEnsemble staged(electing(1000));
    staged.playback().seek(Staging::at(100));
    staged.note(Staging::at(50), "A majority has the same vote: the last wait.");
    const QImage picture(exported(staged, QStringLiteral("moment.png")));
    EXPECT_EQ(picture.size(), QSize(2000, 1120));
    staged.playback().seek(Staging::at(900));
    EXPECT_NE(QImage(exported(staged, QStringLiteral("later.png"))), picture);
    QFile drawing(exported(staged, QStringLiteral("moment.svg")));
    ASSERT_TRUE(drawing.open(QIODevice::ReadOnly));
    const QByteArray text = drawing.readAll();
    EXPECT_TRUE(text.contains("LEADING")) << "words stay words";
    EXPECT_FALSE(text.contains("<image")) << "and lines lines";
    EXPECT_TRUE(problem.isEmpty()) << problem.toStdString();
}

TEST_F(Exports, AFilmShowsItFromItsBeginningToItsEnd) {
    if (!GifWriter::isBuilt()) GTEST_SKIP() << "built without giflib";
    StagedEnsemble staged(electing(300));
    staged.playback().setSlowness(30);
    QImageReader film(exported(staged, QStringLiteral("film.gif")), "gif");
    EXPECT_TRUE(problem.isEmpty()) << problem.toStdString();
    if (!QImageReader::supportedImageFormats().contains("gif")) GTEST_SKIP() << "Qt reads no GIF here";
    const QImage first = film.read();
    EXPECT_EQ(first.size(), QSize(1000, 560));
    QImage last = first;
    int count = 1;
    for (QImage next = film.read(); !next.isNull(); next = film.read(), ++count)
        last = next;
    EXPECT_GT(count, 10);
    EXPECT_NE(last, first);
}

TEST_F(Exports, APageHasEverythingInIt) {
    Recorded recorded = electing(1000);
    recorded.notes = {{Staging::at(1), "</script><b>3 & 2"}};
    StagedEnsemble staged(recorded);
    QFile file(exported(staged, QStringLiteral("page.html")));
    ASSERT_TRUE(file.open(QIODevice::ReadOnly));
    const QByteArray page = file.readAll();
    EXPECT_EQ(page.count("</script>"), 2) << "what people write ends no script";
    EXPECT_TRUE(page.contains("\"Server 3 will lead\""));
    for (const char* elsewhere : {" src=", " href=", "url(", "@import", "fetch("})
        EXPECT_FALSE(page.contains(elsewhere)) << elsewhere;
}

TEST_F(Exports, APageIsCalledAfterItsOwnRecording) {
    StagedEnsemble one(electing(10)), other(electing(10));
    RecordMenu menu;
    QSignalSpy written(&menu, &RecordMenu::written);
    const auto title = [&](StagedEnsemble& staged) {
        const QString page = folder.filePath(QStringLiteral("page.html"));
        menu.show(&staged);
        menu.exportTo(page);
        QFile file(page);
        EXPECT_TRUE(file.open(QIODevice::ReadOnly));
        return file.readAll().contains("\"title\":\"class 1.5\"");
    };
    menu.show(&one);
    menu.save(folder.filePath(QStringLiteral("class 1.5.jsonl")));
    ASSERT_TRUE(QTest::qWaitFor([&] { return written.count() == 1; }, kPatienceMs));
    EXPECT_FALSE(title(other));
    EXPECT_TRUE(title(one));
}

TEST_F(Exports, OfAnUnknownKindAreRefused) {
    StagedEnsemble staged(electing(10));
    exported(staged, QStringLiteral("class.doc"));
    EXPECT_TRUE(problem.contains(QStringLiteral("class.doc"))) << problem.toStdString();
}

} // namespace
} // namespace viv::test
