// Comparisons in the real window. The lab's session and the second connection use different threads.
#include "tests/ui/support/changes.h"
#include "tests/ui/support/reviews.h"
#include "tests/ui/support/shop_window.h"
#include "tests/ui/support/tree_window.h"
#include "ui/browser/views/browser.h"
#include "ui/browser/views/compare_dialog.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/common/views/command.h"
#include "ui/common/views/file_field.h"
#include "ui/value/views/scintilla.h"

#include <QCheckBox>
#include <QCompleter>
#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QScreen>

#include <random>

namespace viv::test {
namespace {

constexpr const char* kAllDifferences = "(Change /b/config), (Create /b/new), (Create /b/new/leaf), "
                                        "(Delete /b/old), (Delete /b/old/one), (Delete /b/old/two)";
constexpr const char* kSelectionCleared = "The selection was cleared";

class CompareWindow : public TreeWindow {
  protected:
    void SetUp() override {
        TreeWindow::SetUp();
        for (const char* path : {"/a", "/b", "/b/old", "/b/old/one", "/b/old/two"})
            make(path);
        make("/a/config", "host=db1\nport=5432\n");
        make("/b/config", "host=db2\nport=5432\n");
        make("/a/new", "parent", zk::jute::CreateMode::Persistent, restricted);
        make("/a/new/leaf", "leaf", zk::jute::CreateMode::Persistent, restricted);
    }

    ConnectionTabs& tabs() { return console->window().connections(); }
    void open(const char* from = "/a", const char* to = "/b") {
        CompareDialog::showFor(tabs(), {.session = console->session(), .path = from});
        comparePaths(from, to);
    }
    static testing::AssertionResult lists(const std::string& rows) {
        return testing::AssertionResult(wait([&] { return reviewRows() == rows; })) << reviewRows() << '\n'
                                                                                    << reviewText();
    }
    // Applies a row together with /b/config, which another client changes first. The run is incomplete.
    void applyWithAConflict(const char* path) {
        toggleReviewRow(path);
        toggleReviewRow("/b/config");
        setByOther("/b/config", "hotfix");
        ASSERT_TRUE(reviewShows("was changed by another client"));
        clickInReview("write");
    }
    // Clicks the check box beside the line of the differences that starts with this text.
    static void toggleLine(const QString& start) {
        const auto* lines = settledReview().findChild<CodeEditor*>();
        ASSERT_TRUE(wait([&] { return lines->toPlainText().contains(start); })) << lines->text();
        const auto position = long(lines->text().find(start.toStdString()));

        const auto* view = static_cast<QsciScintilla*>(lines->focusProxy());
        const auto top = int(view->SendScintilla(QsciScintilla::SCI_POINTYFROMPOSITION, 0UL, position));
        QTest::mouseClick(view->viewport(), Qt::LeftButton, {},
                          {view->marginWidth(0) + view->marginWidth(1) / 2, top + 4});
    }
    static void chooseSource(const char* kind, const char* field, const QString& path) {
        auto& sources = reviewPart<QComboBox>("compareFrom");
        sources.setCurrentIndex(sources.findText(QLatin1String(kind)));
        reviewPart<FileField>(field).setPath(path);
    }
    static void writeFile(const QString& path, const char* bytes) {
        QFile file(path);
        ASSERT_TRUE(file.open(QIODevice::WriteOnly) && file.write(bytes) > 0);
    }

    const std::vector<zk::jute::Acl> restricted{{zk::jute::kPermAll, {"ip", "127.0.0.1"}},
                                                {1, {"ip", "10.0.0.1"}}};
};

TEST_F(CompareWindow, PromotesThreeSettingsToLockedProductionInSixActions) {
    for (const std::string root : {"/staging", "/prod"}) {
        make(root);
        make(root + "/app");
        for (const char* name : {"/app/a", "/app/b", "/app/c", "/app/password"})
            make(root + name, root);
    }
    for (const std::string name : {"prod", "staging"}) {
        zk::client::Options below = options();
        below.connect.chroot = "/" + name;
        below.readOnly = name == "prod";
        Connection connection;
        connection.name = fromUtf8(name);
        if (name == "prod") connection.kind = Connection::Kind::Production;
        console->connectTo(below, connection);
        ASSERT_TRUE(connected());
    }

    ASSERT_TRUE(go("/app")); // Action 1 is the right click, which also opens the context menu.
    CommandAction* const command = findCommand(tree().view(), "znode.compare");
    command->refresh();
    command->trigger(); // Action 2.
    ASSERT_NE(visibleReview(), nullptr);
    EXPECT_FALSE(reviewPart<QPushButton>("unlock").isEnabled()) << "Nothing is selected yet.";
    for (const char* path : {"/app/a", "/app/b", "/app/c"})
        toggleReviewRow(path); // Actions 3 to 5.
    EXPECT_EQ(QApplication::activeModalWidget(), nullptr);
    EXPECT_TRUE(reviewShows("PRODUCTION · prod · locked"));
    EXPECT_FALSE(reviewPart<QPushButton>("write").isVisible());
    EXPECT_FALSE(reviewPart<QPushButton>("unlock").isEnabled());
    QTest::keyClicks(&reviewPart<QTreeView>("first"), QStringLiteral("3"));
    clickInReview("unlock"); // Action 6.

    ASSERT_TRUE(lists("(Change /app/password)"));
    EXPECT_EQ(console->window().findChildren<QDialog*>().size(), 1);
    for (const std::string name : {"a", "b", "c", "password"})
        EXPECT_EQ(bytesOf("/prod/app/" + name), name == "password" ? "/prod" : "/staging");
}

TEST_F(CompareWindow, PromotesOneLineToLockedProductionInFourActionsAndUndoesIt) {
    const std::string before = "url: prod\r\npassword: secret1\r\npool: 10\r\n";
    for (const std::string name : {"prod", "staging"}) {
        make("/" + name);
        make("/" + name + "/app.yml",
             name == "prod" ? before : "url: staging\npassword: secret2\npool: 25\n");
        zk::client::Options below = options();
        below.connect.chroot = "/" + name;
        below.readOnly = name == "prod";
        Connection connection;
        connection.name = fromUtf8(name);
        if (name == "prod") connection.kind = Connection::Kind::Production;
        console->connectTo(below, connection);
        ASSERT_TRUE(connected());
    }

    ASSERT_TRUE(go("/app.yml"));              // Action 1 is the right click.
    CompareDialog::showFor(tabs());           // Action 2.
    toggleLine(QStringLiteral("- pool: 10")); // Action 3.
    EXPECT_EQ(goToReviewRow("/app.yml").data().toString(), u"1 of 3 changes");
    EXPECT_EQ(reviewPart<QCheckBox>("selectAll").checkState(), Qt::PartiallyChecked);
    EXPECT_EQ(reviewPart<QLabel>("destinationName").text(), u"− prod");
    EXPECT_EQ(reviewPart<QLabel>("sourceName").text(), u"+ staging");
    EXPECT_TRUE(reviewPromisesUndo(kUndoWithoutKeychain));
    EXPECT_GT(settledReview().findChild<CodeEditor*>()->width(), settledReview().width() / 2);

    EXPECT_FALSE(reviewPart<QLineEdit>("name").isVisible());
    clickInReview("unlock"); // Action 4.
    ASSERT_TRUE(reviewShows("Applied 1 change."));
    EXPECT_TRUE(reviewShows("PRODUCTION · prod · locked"));
    EXPECT_EQ(bytesOf("/prod/app.yml"), "url: prod\r\npassword: secret1\r\npool: 25\r\n");

    clickInReview("undoApplied");
    ASSERT_TRUE(applyReview("unlock"));
    EXPECT_EQ(bytesOf("/prod/app.yml"), before);
}

TEST_F(CompareWindow, AMaskedLineIsChosenWithTheKeyboardWithoutRevealingIt) {
    setByOther("/a/config", "password=one\nhost=db1\n");
    setByOther("/b/config", "password=two\nhost=db2\n");
    open();
    auto* const lines = settledReview().findChild<CodeEditor*>();
    ASSERT_TRUE(wait(
        [&] { return lines->text().starts_with("- password=***\n+ password=*** [masked text differs"); }));

    lines->goTo(2, 1);
    QTest::keyClick(lines->focusProxy(), Qt::Key_Space);
    EXPECT_TRUE(reviewShows("Masked text changes in 1 selected line."));
    clickInReview("write");
    ASSERT_TRUE(reviewShows("Applied 1 change."));
    EXPECT_EQ(bytesOf("/b/config"), "password=one\nhost=db2\n");
}

TEST_F(CompareWindow, IdenticalLinesExpandWithoutMovingACheckBoxOrRevealingASecret) {
    const std::string gap(12, '\n'), start = "[db]\npassword=one\n" + gap;
    setByOther("/a/config", start + "host=db1\n" + gap + "port=1\n");
    setByOther("/b/config", start + "host=db2\n" + gap + "port=2\n");
    open();
    auto* const lines = settledReview().findChild<CodeEditor*>();
    ASSERT_TRUE(wait([&] { return lines->text().starts_with("… 11 identical lines\n"); }));
    const auto pressSpaceAt = [&](const char* part) {
        const std::size_t offset = lines->text().find(part);
        ASSERT_NE(offset, std::string::npos) << part;
        lines->select({offset, offset});
        QTest::keyClick(lines->focusProxy(), Qt::Key_Space);
    };

    auto* const view = lines->findChild<QsciScintilla*>();
    QTest::mouseClick(view->viewport(), Qt::LeftButton, {},
                      QPoint(int(view->SendScintilla(QsciScintilla::SCI_POINTXFROMPOSITION, 0UL, 8L)), 4));
    ASSERT_TRUE(wait([&] { return lines->text().starts_with("  [db]\n  password=***\n"); })) << lines->text();
    pressSpaceAt("… 6 identical lines");
    EXPECT_EQ(std::ranges::count(lines->text(), '\n'), 30);

    pressSpaceAt("+ port=1");
    clickInReview("write");
    ASSERT_TRUE(reviewShows("Applied 1 change."));
    EXPECT_EQ(bytesOf("/b/config"), start + "host=db2\n" + gap + "port=1\n");
}

TEST_F(CompareWindow, ChangedWordsHaveTheTintOfTheirLineInTallRows) {
    open();
    auto* const lines = settledReview().findChild<CodeEditor*>();
    ASSERT_TRUE(wait([&] { return lines->text().starts_with("- host=db2\n+ host=db1"); }));

    auto* const view = lines->findChild<QsciScintilla*>();
    const auto tintAt = [&](const char* word) {
        const auto position = long(lines->text().find(word));
        const int x = int(view->SendScintilla(QsciScintilla::SCI_POINTXFROMPOSITION, 0UL, position));
        const int y = int(view->SendScintilla(QsciScintilla::SCI_POINTYFROMPOSITION, 0UL, position));
        return view->viewport()->grab().toImage().pixelColor(x + 6, y + 3);
    };
    EXPECT_NEAR(tintAt("db2").hue(), tintAt("host=db2").hue(), 5);
    EXPECT_NEAR(tintAt("db1").hue(), tintAt("host=db1").hue(), 5);
    EXPECT_NE(tintAt("db1"), tintAt("host=db1"));
    EXPECT_GE(view->textHeight(0), view->fontMetrics().height() + 6);
}

TEST_F(CompareWindow, TheShortcutForFindSearchesTheDifferences) {
    open();
    auto* const lines = settledReview().findChild<CodeEditor*>();
    ASSERT_TRUE(wait([&] { return lines->text().starts_with("- host=db2"); }));
    settledReview().activateWindow();
    ASSERT_TRUE(wait([&] { return settledReview().isActiveWindow(); }));

    QTest::keyClick(&settledReview(), Qt::Key_F, Qt::ControlModifier);
    QTest::keyClicks(settledReview().focusWidget(), QStringLiteral("host"));
    EXPECT_EQ(lines->selectedText(), u"host");
    const TextRange first = lines->selection();
    QTest::keyClick(settledReview().focusWidget(), Qt::Key_F3);
    EXPECT_NE(lines->selection(), first);

    QTest::keyClick(settledReview().focusWidget(), Qt::Key_Escape);
    EXPECT_TRUE(lines->isVisible() && lines->hasFocus());
}

TEST_F(CompareWindow, TheFooterStatesTheSizeOfAChosenBlock) {
    setByOther("/a/config", "a: 1\nz: 1\nb:\n  c: 1\n  d: 1\ne: 1\n");
    setByOther("/b/config", "a: 1\nz: 1\n");
    open();
    toggleLine(QStringLiteral("+ b:"));
    EXPECT_TRUE(reviewShows("The selected changes write 3 lines."));
}

TEST_F(CompareWindow, TheFooterWarnsAboutASingleRemovedLine) {
    setByOther("/a/config", "a=1\n");
    setByOther("/b/config", "a=1\nb=1\n");
    open();
    toggleLine(QStringLiteral("- b=1"));
    EXPECT_TRUE(reviewShows("The selected changes remove 1 line."));
}

TEST_F(CompareWindow, ChosenLinesAreCheckedAndNeverReplaceALaterVersion) {
    setByOther("/a/config", "{\n\"a\": [2,\n3],\n\"b\": tru\n}");
    setByOther("/b/config", "{\n\"a\": 1\n}");
    open();
    toggleLine(QStringLiteral("+ \"b\""));
    EXPECT_TRUE(reviewShows("not valid JSON"));
    toggleLine(QStringLiteral("+ \"b\""));
    toggleLine(QStringLiteral("+ \"a\""));
    EXPECT_EQ(settledReview().review().plan().summary.invalidValues, 0U);

    toggleReviewRow("/b/new");
    setByOther("/b/config", "hotfix");
    ASSERT_TRUE(reviewShows("was changed by another client"));
    EXPECT_FALSE(reviewPart<QCheckBox>("evenIfChanged").isVisible());
    clickInReview("write");
    ASSERT_TRUE(lists("Skipped /b/config"));
    EXPECT_EQ(bytesOf("/b/config"), "hotfix");
}

TEST_F(CompareWindow, AMovedKeyAndAdjacentNewKeysEachHaveOneCheckBox) {
    setByOther("/a/config", "[pool]\na=1\nretries=0\nmock=true\nsize=2\n");
    setByOther("/b/config", "[pool]\nsize=1\na=1\n");
    open();
    toggleLine(QStringLiteral("+ size"));
    toggleLine(QStringLiteral("+ retries"));
    EXPECT_TRUE(
        settledReview().findChild<CodeEditor*>()->text().starts_with("! The order of the keys differs"));
    EXPECT_EQ(goToReviewRow("/b/config").data().toString(), u"2 of 3 changes");

    clickInReview("write");
    ASSERT_TRUE(reviewShows("Applied 1 change."));
    EXPECT_EQ(bytesOf("/b/config"), "[pool]\nsize=2\na=1\nretries=0\n");
}

TEST_F(CompareWindow, AnUndoCanKeepTheLineThatAColleagueHasChanged) {
    ASSERT_TRUE(go("/b/config"));
    for (const std::string text : {"host=db3\nport=5432\n", "host=db4\nport=5432\n"}) {
        editor().takeText(text);
        page().save();
        ASSERT_TRUE(wait([&] { return editor().base() == text; }));
    }
    setByOther("/b/config", "host=db4\nport=6000\n");

    Journal& journal = Journal::of(*console->session());
    ASSERT_TRUE(wait([&] { return journal.rowCount() == 2; }));
    const int older = journal.idAt(1);
    journal.undo(0);
    toggleLine(QStringLiteral("+ host=db3"));
    ASSERT_TRUE(applyReview("undo"));
    EXPECT_EQ(bytesOf("/b/config"), "host=db3\nport=6000\n");

    journal.undo(journal.rowOf(older));
    EXPECT_EQ(reviewRows(), "(Change /b/config)") << "The colleague's line is still a conflict.";
}

TEST_F(CompareWindow, TheListsOfEndsCanBeFilteredAndLeaveThePathsMoreRoom) {
    open();
    auto& sources = reviewPart<QComboBox>("compareFrom");
    EXPECT_GE(settledReview().frameGeometry().top(), settledReview().screen()->availableGeometry().top());
    settledReview().resize(1180, 660);
    EXPECT_TRUE(wait([&] { return reviewPart<QLineEdit>("fromPath").width() > sources.width(); }));

    const QString shown = sources.currentText();
    const auto enter = [&](const char* text) {
        sources.lineEdit()->selectAll();
        QTest::keyClicks(&sources, QLatin1String(text));
        sources.completer()->popup()->hide();
        QTest::keyClick(&sources, Qt::Key_Return);
    };
    enter("no such end");
    EXPECT_EQ(sources.currentText(), shown);
    enter("port fi");
    EXPECT_EQ(sources.currentText(), u"Export file");
    EXPECT_TRUE(reviewPart<FileField>("compareFile").isVisible());
}

TEST_F(CompareWindow, ApplyingKeepsTheFilter) {
    open();
    toggleReviewRow("/b/old/one");
    reviewPart<QLineEdit>("reviewFilter").setText(QStringLiteral("old/"));
    clickInReview("write");
    ASSERT_TRUE(reviewShows("Applied 1 change."));
    EXPECT_EQ(reviewPart<QLineEdit>("reviewFilter").text(), u"old/");
}

TEST_F(CompareWindow, AnUndoThatOnlyDeletesDoesNotOfferToRestore) {
    open();
    toggleReviewRow("/b/new");
    clickInReview("write");
    clickInReview("undoApplied");
    clickInReview("selectAll");
    EXPECT_EQ(reviewPart<QPushButton>("undo").text(), u"&Delete 0 znodes");
    EXPECT_EQ(reviewPart<QLabel>("assurance").text(), u"Select the changes to apply.");
    clickInReview("cancel");
}

TEST_F(CompareWindow, HiddenDigestsMakeAComparisonIncomplete) {
    const plan::Acl hidden{{zk::jute::kPermRead, {"world", "anyone"}},
                           {zk::jute::kPermAll, {"digest", "joe:hash"}}};
    make("/c", "", zk::jute::CreateMode::Persistent, hidden);
    const QString file = folder.filePath(QStringLiteral("export.txt"));
    writeFile(file, "vivarium-branch 1\n/c\n  acl world:anyone:r\n  acl digest:joe:other:cdrwa\n  |\n");
    open("/c", "/c");
    chooseSource("Export file", "compareFile", file);
    EXPECT_TRUE(reviewShows("1 znode could not be fully compared."));
}

TEST_F(CompareWindow, AppliesTheSelectionToAnotherConnectionAndUndoesIt) {
    Session* const lab = console->session();
    connectAgain(false);
    open();
    ASSERT_TRUE(lists(kAllDifferences));

    for (const char* path : {"/b/old/one", "/b/new/leaf", "/b/config"})
        toggleReviewRow(path);
    clickInReview("write");
    ASSERT_TRUE(lists("(Delete /b/old), (Delete /b/old/two)"));
    EXPECT_EQ(bytesOf("/b/config"), "host=db1\nport=5432\n");
    EXPECT_EQ(bytesOf("/b/new/leaf"), "leaf");
    EXPECT_TRUE(aclOf("/b/new").acl == restricted) << "A missing parent gets the ACL of its source.";
    EXPECT_EQ(Journal::of(*lab).rowCount(), 1);
    EXPECT_TRUE(reviewShows("Applied 4 changes."));

    clickInReview("undoApplied");
    ASSERT_TRUE(applyReview("undo"));
    ASSERT_TRUE(lists(kAllDifferences));
    EXPECT_EQ(bytesOf("/b/config"), "host=db2\nport=5432\n");
}

TEST_F(CompareWindow, UndoingAnIncompleteRunListsTheDifferencesAgain) {
    open();
    applyWithAConflict("/b/new");
    ASSERT_TRUE(reviewShows("Applied 2 of 2 changes"));
    clickInReview("undoApplied");
    ASSERT_TRUE(applyReview("undo"));
    EXPECT_TRUE(lists(kAllDifferences));
    EXPECT_FALSE(exists("/b/new"));
}

TEST_F(CompareWindow, AZnodeThatCannotBeSelectedDoesNotMakeARunIncomplete) {
    make("/a/lock", "persistent");
    make("/b/lock", "ephemeral", zk::jute::CreateMode::Ephemeral);
    open();
    toggleReviewRow("/b/config");
    clickInReview("write");
    EXPECT_EQ(reviewRows(), "(Create /b/new), (Create /b/new/leaf), (Delete /b/old), (Delete /b/old/one), "
                            "(Delete /b/old/two), Skip /b/lock");
    EXPECT_TRUE(reviewShows("Applied 1 change."));
    EXPECT_FALSE(reviewPart<QPushButton>("retry").isVisible());
}

TEST_F(CompareWindow, TheUndoCommandRevertsAPromotionBeforeAnOlderChangeOfTheSource) {
    connectAgain(false);
    Journal::of(*console->session()).add(creationChange("/a/config"));
    open();
    toggleReviewRow("/b/config");
    clickInReview("write");
    ASSERT_TRUE(reviewShows("Applied 1 change."));
    clickInReview("cancel");

    tabs().current().undo();
    EXPECT_EQ(reviewRows(), "Change /b/config");
    ASSERT_TRUE(applyReview("undo"));
    EXPECT_EQ(bytesOf("/b/config"), "host=db2\nport=5432\n");
}

TEST_F(CompareWindow, WritesOnlyWhatWasReviewed) {
    open();
    toggleReviewRow("/b/config");
    toggleReviewRow("/b/new");
    setByOther("/a/new/leaf", "unreviewed");
    clickInReview("write");
    ASSERT_TRUE(reviewShows("The source has changed, so nothing was written"));
    EXPECT_EQ(reviewRows(), kAllDifferences);
    EXPECT_TRUE(reviewShows(kSelectionCleared));
    EXPECT_FALSE(exists("/b/new"));

    open();
    toggleReviewRow("/b/config");
    toggleReviewRow("/b/new/leaf");
    setByOther("/b/config", "hotfix");
    ASSERT_TRUE(wait([] { return reviewRows().starts_with("(Change /b/config)"); }));
    make("/a/unrelated"); // A znode that is not selected does not block the others.
    clickInReview("write");
    ASSERT_TRUE(lists("Skipped /b/config"));
    EXPECT_EQ(bytesOf("/b/config"), "hotfix");
    EXPECT_EQ(bytesOf("/b/new/leaf"), "unreviewed");
    EXPECT_FALSE(exists("/b/unrelated"));
}

TEST_F(CompareWindow, KeepsTheAclOfTheDestinationUnlessTheUserReplacesIt) {
    make("/b/new", "production");
    open("/b/new", "/a/new");
    ASSERT_TRUE(lists("(Change /a/new), (Delete /a/new/leaf)"));
    toggleReviewRow("/a/new");
    clickInReview("write");
    ASSERT_TRUE(reviewShows("1 znode differs only in its ACL"));
    EXPECT_EQ(bytesOf("/a/new"), "production");
    EXPECT_TRUE(aclOf("/a/new").acl == restricted);

    chooseAclRule(plan::AclRule::Reproduce);
    toggleReviewRow("/a/new");
    ASSERT_TRUE(reviewShows("The ACL changes from"));
    clickInReview("write");
    EXPECT_TRUE(wait([this] { return aclOf("/a/new").acl == zk::jute::openAcl(); }));
}

TEST_F(CompareWindow, DeletesNothingThatWasNotListed) {
    open();
    toggleReviewRow("/b/old");
    make("/b/old/late");
    setByOther("/b/old/two", "changed");
    clickInReview("write");
    ASSERT_TRUE(wait([] { return settledReview().review().stage() == Review::Stage::Ended; }));
    EXPECT_FALSE(exists("/b/old/one"));
    EXPECT_TRUE(exists("/b/old/late") && exists("/b/old/two"));
}

TEST_F(CompareWindow, TheDestinationPathFollowsTheSourcePathWhileTheyAreTheSame) {
    Session* const lab = console->session();
    connectToProduction();
    CompareDialog::showFor(tabs(), {.session = lab, .path = "/a"});
    auto &from = reviewPart<QLineEdit>("fromPath"), &to = reviewPart<QLineEdit>("toPath");

    QTest::keyClicks(&from, QStringLiteral("/new"));
    EXPECT_EQ(to.text().toStdString(), "/a/new");

    QTest::keyClicks(&to, QStringLiteral("er"));
    QTest::keyClicks(&from, QStringLiteral("/leaf"));
    EXPECT_EQ(to.text().toStdString(), "/a/newer");
}

TEST_F(CompareWindow, ChangingAnEndDiscardsTheSelection) {
    open();
    toggleReviewRow("/b/config");
    QTest::keyClicks(&reviewPart<QLineEdit>("toPath"), QStringLiteral("/"));
    EXPECT_TRUE(reviewShows("Press Enter to compare."));
    EXPECT_FALSE(reviewPart<QPushButton>("write").isEnabled());

    clickInReview("swapEnds");
    EXPECT_TRUE(lists("(Change /a/config), (Create /a/old), (Create /a/old/one), (Create /a/old/two), "
                      "(Delete /a/new), (Delete /a/new/leaf)"));
    clickInReview("openZnode");
    EXPECT_TRUE(wait([this] { return tree().openPath() == "/a/config"; }));
}

TEST_F(CompareWindow, ComparingAgainClearsTheSelectionAndReportsIt) {
    open();
    clickInReview("runComparison");
    ASSERT_TRUE(lists(kAllDifferences));
    EXPECT_EQ(reviewText().find(kSelectionCleared), std::string::npos);

    toggleReviewRow("/b/config");
    setByOther("/a/config", "unreviewed");
    clickInReview("runComparison");
    ASSERT_EQ(reviewRows(), kAllDifferences);
    EXPECT_TRUE(reviewShows(kSelectionCleared));

    toggleReviewRow("/b/config");
    EXPECT_EQ(reviewText().find(kSelectionCleared), std::string::npos);
    QTest::keyClicks(&reviewPart<QLineEdit>("toPath"), QStringLiteral("/"));
    comparePaths("/a/config", "/b/config");
    EXPECT_TRUE(lists("(Change /b/config)"));
    EXPECT_TRUE(reviewShows(kSelectionCleared));
}

TEST_F(CompareWindow, ASelectedChangeNeverBecomesASelectedDeletion) {
    for (const char* button : {"runComparison", "write"}) {
        SCOPED_TRACE(button);
        open();
        toggleReviewRow("/b/config");
        ASSERT_TRUE(ask<void>([](auto& client, auto done) { client.remove("/a/config", -1, done); }));
        clickInReview(button);
        EXPECT_NE(reviewRows().find("(Delete /b/config)"), std::string::npos) << reviewRows();
        EXPECT_FALSE(settledReview().review().canApply());
        EXPECT_TRUE(exists("/b/config"));
        make("/a/config", "host=db1\nport=5432\n");
    }
}

TEST_F(CompareWindow, WritesOnlyValuesThatWereSelectedInRandomSequences) {
    make("/from");
    make("/to");
    const std::vector<std::string> names{"/x", "/y", "/z"};
    std::map<std::string, std::string> source, listed, accepted; // The keys are the names.
    for (const std::string& name : names) {
        make("/from" + name, source[name] = "new");
        make("/to" + name, accepted[name] = "old");
    }
    open("/from", "/to");
    listed = source;

    std::mt19937 random(7);
    std::map<std::string, std::string> selected; // The value that was listed when the row was selected.
    for (int step = 0; step < 80; ++step) {
        SCOPED_TRACE(step);
        const std::string& name = names[random() % names.size()];
        const Review& review = settledReview().review();
        const auto action = random() % 4;

        if (action == 0) {
            setByOther("/from" + name, source[name] = std::to_string(step));
        } else if (action == 1 && reviewRows().find("(Change /to" + name) != std::string::npos) {
            toggleReviewRow("/to" + name);
            selected[name] = listed[name];
        } else if (action == 2 || (action == 3 && review.canApply())) {
            clickInReview(action == 2 ? "runComparison" : "write");
            settledReview();
            listed = source;
        }

        for (const std::string& each : names) {
            if (bytesOf("/to" + each) == accepted[each]) continue;
            ASSERT_EQ(bytesOf("/to" + each), selected[each]) << each;
            accepted[each] = selected[each];
        }
    }
    EXPECT_GT(Journal::of(*console->session()).rowCount(), 0) << "The sequence must apply something.";
}

TEST_F(CompareWindow, TheResultCountsOnlyWhatItsLinkUndoes) {
    open();
    applyWithAConflict("/b/old/one");
    ASSERT_TRUE(reviewShows("Applied 1 change."));
    clickInReview("retry");

    toggleReviewRow("/b/new/leaf");
    const auto& undo = reviewPart<QPushButton>("undoApplied");
    EXPECT_TRUE(undo.isVisible());
    clickInReview("write");
    EXPECT_FALSE(undo.isVisible()) << "Another apply has started.";
    settledReview();
    ASSERT_NE(reviewText().find("Applied 2 changes."), std::string::npos) << reviewText();

    clickInReview("undoApplied");
    EXPECT_EQ(settledReview().review().count(), 2);
    ASSERT_TRUE(applyReview("undo"));
    EXPECT_FALSE(exists("/b/new"));
    EXPECT_FALSE(exists("/b/old/one"));
}

TEST_F(CompareWindow, TheResultDisappearsWhenAnEndChanges) {
    const std::function<void()> changes[] = {
        [] { comparePaths("/a/new", "/b"); }, [] { comparePaths("/a", "/b/old"); },
        [] { clickInReview("swapEnds"); },
        [] { QTest::keyClicks(&reviewPart<QLineEdit>("toPath"), QStringLiteral("x")); }};
    for (const auto& changeEnd : changes) {
        setByOther("/b/config", "old");
        open();
        toggleReviewRow("/b/config");
        clickInReview("write");
        clickInReview("runComparison");
        EXPECT_TRUE(reviewPart<QPushButton>("undoApplied").isVisible());

        changeEnd();
        EXPECT_FALSE(reviewPart<QPushButton>("undoApplied").isVisible());
    }
}

TEST_F(CompareWindow, TheHistoryNamesTheOnlyChangedZnodeAndItsUndoReturnsToTheComparison) {
    open();
    const ReviewDialog* const comparison = &settledReview();
    toggleReviewRow("/b/config");
    clickInReview("write");
    ASSERT_TRUE(reviewShows("Applied 1 change."));
    EXPECT_EQ(Journal::of(*console->session()).index(0, Journal::Path).data().toString(), u"/b/config");

    clickInReview("undoApplied");
    clickInReview("undo");
    console->window().activateWindow(); // A window manager activates the parent of a dialog that closes.
    ASSERT_TRUE(wait([this] { return bytesOf("/b/config") == "host=db2\nport=5432\n"; }));
    EXPECT_TRUE(wait([&] { return QApplication::activeWindow() == comparison; }));
}

TEST_F(CompareWindow, OpeningAZnodeLetsTheMainWindowCoverTheComparison) {
    open();
    clickInReview("openZnode");
    EXPECT_TRUE(wait([this] { return QApplication::activeWindow() == &console->window(); }));
    EXPECT_EQ(settledReview().windowType(), Qt::Window) << "A dialog would stay on top of its parent.";
}

TEST_F(CompareWindow, RevealingSecretsKeepsTheFocusAndTheSelection) {
    setByOther("/a/config", "password=one\n");
    open();
    toggleReviewRow("/b/config");
    ASSERT_TRUE(QTest::qWaitForWindowActive(&settledReview()));
    auto& table = reviewPart<QTreeView>("first");
    table.setFocus();

    auto* const lines = settledReview().findChild<CodeEditor*>();
    ASSERT_TRUE(wait([&] { return lines->findChild<QPushButton*>() != nullptr; }));
    QTest::mouseClick(lines->findChild<QPushButton*>(), Qt::LeftButton);
    EXPECT_TRUE(lines->toPlainText().contains(u"password=one"));
    EXPECT_EQ(settledReview().focusWidget(), &table);
    EXPECT_EQ(settledReview().review().count(), 1);
}

TEST_F(CompareWindow, TheOptionToDeleteCompletesAPartialSelection) {
    open();
    toggleReviewRow("/b/old/one");
    EXPECT_FALSE(comparisonOptions().front()->isChecked());

    for (const int selected : {3, 0, 3}) {
        comparisonOptions().front()->trigger();
        EXPECT_EQ(settledReview().review().count(), selected);
        EXPECT_EQ(comparisonOptions().front()->isChecked(), selected > 0);
    }
}

TEST_F(CompareWindow, AChangeToAnUnselectedZnodeOnlyMarksItsRow) {
    open();
    const ReviewModel& rows = settledReview().review().model();
    setByOther("/b/config", "hotfix");
    ASSERT_TRUE(wait([&] { return rows.totals().listed[ReviewModel::Warnings] == 1; }));
    EXPECT_FALSE(reviewPart<QLabel>("banner").isVisible()) << reviewText();
}

TEST_F(CompareWindow, TheFirstWarningDoesNotMoveTheRows) {
    open();
    const auto topOfRows = [] {
        QCoreApplication::sendPostedEvents();
        return reviewPart<QTreeView>("first").mapToGlobal(QPoint()).y();
    };
    ASSERT_FALSE(reviewPart<QLabel>("banner").isVisible()) << reviewText();
    const int top = topOfRows();

    toggleReviewRow("/b/config");
    setByOther("/b/config", "hotfix");
    ASSERT_TRUE(reviewShows("was changed by another client"));
    EXPECT_EQ(topOfRows(), top);
}

TEST_F(CompareWindow, AZnodeThatTheSourceSkipsIsListedOnceWithItsReason) {
    make("/c");
    make("/c/one", "", zk::jute::CreateMode::Ephemeral);
    make("/c/two");
    open("/c", "/b/old");
    EXPECT_TRUE(lists("Skip /c/one"));
    EXPECT_TRUE(reviewShows("1 item is excluded from the comparison."));
    EXPECT_EQ(goToReviewRow("/c/one").data(kElideRole), int(Qt::ElideRight));
}

TEST_F(CompareWindow, NamesTheConnectionThatItWaitsFor) {
    ZK_REQUIRE_OWN_LAB();
    console->ensemble()->act(zk::ensemble::Verb::Crash, 1);
    ASSERT_TRUE(wait([this] { return !console->session()->connected(); }));
    open();
    EXPECT_TRUE(reviewShows("in memory: The lab is stopped."));
}

TEST_F(CompareWindow, AnUnselectedZnodeDoesNotAffectSequenceCounters) {
    make("/a/gone");
    ASSERT_TRUE(ask<void>([](auto& client, auto done) { client.remove("/a/gone", -1, done); }));
    open();
    toggleReviewRow("/b/config");
    EXPECT_EQ(reviewText().find("counter"), std::string::npos) << reviewText();
}

TEST_F(CompareWindow, RestoresFromAnExportFileOrAFolder) {
    const QString file = folder.filePath(QStringLiteral("export.txt"));
    open("/a", "/a");
    chooseSource("Export file", "compareFile", file);
    EXPECT_TRUE(reviewShows("export.txt"));

    writeFile(file, "vivarium-branch 1\n/a\n  |\n/a/config\n  | restored\n/a/lost\n");
    clickInReview("runComparison");
    ASSERT_TRUE(lists("(Change /a/config), (Create /a/lost), (Delete /a/new), (Delete /a/new/leaf)"));
    EXPECT_FALSE(reviewPart<QAbstractButton>("swapEnds").isEnabled());
    clickInReview("selectAll");
    clickInReview("write");
    ASSERT_TRUE(lists("(Delete /a/new), (Delete /a/new/leaf)"));
    EXPECT_EQ(bytesOf("/a/config"), "restored");

    comparePaths("/a/config", "/b/config");
    EXPECT_TRUE(lists("(Change /b/config)"));
    comparePaths("/none", "/b");
    EXPECT_TRUE(reviewShows("The file does not contain /none."));
    comparePaths("", "/");
    EXPECT_TRUE(reviewShows("Only the subtrees that the file contains were compared: /a."));

    ASSERT_TRUE(QDir(folder.path()).mkdir(QStringLiteral("files")));
    writeFile(folder.filePath(QStringLiteral("files/one")), "1");
    comparePaths("", "/b/old");
    chooseSource("Folder", "compareFolder", folder.filePath(QStringLiteral("files")));
    EXPECT_TRUE(lists("(Change /b/old/one), (Delete /b/old/two)"));
    EXPECT_TRUE(reviewShows("ACLs were not compared, because only values were read"));
}

TEST_F(CompareWindow, StatesWhatItDidNotExamine) {
    for (const char* path : {"/c", "/c/one", "/c/two"})
        make(path);
    open("/b/old", "/c");
    EXPECT_TRUE(reviewShows("The two subtrees have the same znodes, values and ACLs."));

    giveToJoe("/c/one");
    for (const char* button : {"runComparison", "swapEnds"}) {
        clickInReview(button);
        EXPECT_TRUE(reviewPart<QLabel>("detail").text().contains(
            u"No differences were found in what was compared. 1 znode could not be fully compared."))
            << reviewText();
    }

    comparePaths("/b", "/b/old");
    EXPECT_TRUE(reviewRowShows("/b/old", "it overlaps the other end"));
    EXPECT_EQ(reviewRows().find("/b/old/old"), std::string::npos);
    comparePaths("/b/old", "/b");
    EXPECT_EQ(reviewRows().find("Delete /b/old"), std::string::npos);
}

TEST_F(CompareWindow, ReportsBadInputAndClosedConnections) {
    connectAgain(false);
    Session* const source = console->session();
    open("a", "/b");
    EXPECT_TRUE(reviewShows("“a” is not a valid path"));
    comparePaths("/none", "/b");
    EXPECT_EQ(settledReview().review().stage(), Review::Stage::Ended);
    EXPECT_EQ(settledReview().review().status(), u"/none does not exist.");

    comparePaths("/a", "/b");
    toggleReviewRow("/b/config");
    console->closeSession(source);
    EXPECT_TRUE(reviewShows("The source has been closed."));
    EXPECT_EQ(reviewRows(), "");

    connectAgain(false);
    Session* const destination = console->session();
    open();
    clickInReview("swapEnds");
    console->closeSession(destination);
    EXPECT_TRUE(reviewShows("The connection has been closed."));
    clickInReview("runComparison");
    EXPECT_FALSE(settledReview().review().canApply());
}

using CompareRecovery = ShopWindow;

TEST_F(CompareRecovery, FinishingADeletionKeepsToTheSelectedZnodes) {
    Images selected;
    dialer.inZooKeeper([&](FakeZooKeeper& keeper) {
        for (const std::string path : {"/app/a", "/app/a/x"})
            selected.push_back({path, {}, {}, keeper.find(path)->stat});
    });

    {
        const auto log = zk::undo::OperationLog::begin(
            zk::undo::ChangeHistory(console->histories().folder().path(), "127.0.0.1:2181"),
            {.origin = {Journal::Kind::Delete},
             .roots = {"/app/a"},
             .atMs = QDateTime::currentMSecsSinceEpoch()});
        ASSERT_TRUE(log);
        ASSERT_TRUE(logIntents(**log, selected));
    }

    make("/app/a/later");
    connectTo(shop);
    click("finishOperation");
    click("delete");
    ASSERT_TRUE(shows("interruption", "Znodes changed so far: 1."));
    EXPECT_FALSE(exists("/app/a/x"));
    EXPECT_TRUE(exists("/app/a/later"));
}

} // namespace
} // namespace viv::test
