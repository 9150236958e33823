// Tests the history of a value, the marks for another client's change, and keeping the user's place.
#include "base/bytes.h"
#include "tests/ui/support/lab_window.h"
#include "tests/ui/support/reviews.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/models/value_history.h"
#include "ui/tree/views/transfer.h"
#include "ui/value/views/diff_dialog.h"
#include "ui/value/views/scintilla.h"
#include "ui/znode/views/history_tab.h"

#include <QToolButton>

namespace viv::test {
namespace {

class ValueHistoryWindow : public LabWindow {
  protected:
    // A lab with files would show the history in its logs.
    ValueHistoryWindow() {
        ours.directory.clear();
        ours.data = zk::ensemble::LabOptions::Data::Memory;
    }

    void openValue(const std::string& bytes) {
        make("/config", bytes);
        make("/other", "other");
        ASSERT_TRUE(go("/config"));
    }
    void changeByOther(const std::string& bytes) {
        setByOther("/config", bytes);
        ASSERT_TRUE(wait([&] { return editor().base() == bytes; }));
    }
    void saveText(const std::string& text) {
        editor().takeText(text);
        page().save();
        ASSERT_TRUE(wait([&] { return editor().base() == text; }));
    }
    void showHistory() { page().tabs().setCurrentWidget(&page().historyTab()); }

    // The rows are given without their times.
    testing::AssertionResult lists(const QString& expected) {
        showHistory();
        const QAbstractItemModel& model = *child<QTreeView>("knownVersions")->model();
        QString rows;
        const bool found = wait([&] {
            rows.clear();
            for (int row = 0; row < model.rowCount(); ++row) {
                QStringList cells;
                for (const int column : {0, 2, 3})
                    cells += model.index(row, column).data().toString();
                rows += cells.join(u' ').simplified() + u'\n';
            }
            return rows == expected;
        });
        return testing::AssertionResult(found) << rows.toStdString();
    }
    QsciScintilla& textView() { return *static_cast<QsciScintilla*>(editor().edit().focusProxy()); }
};

TEST_F(ValueHistoryWindow, RestoringAValueOnLockedProductionTakesFourActions) {
    connectToProduction();
    console->session()->setReadOnly(true);
    openValue("size: 8\n");
    changeByOther("size: 80\n");

    showHistory(); // Action 1.
    ASSERT_TRUE(wait([&] { return child<QPushButton>("editKnownVersion")->isEnabled(); }));
    EXPECT_TRUE(child<QTreeView>("knownVersions")->isColumnHidden(2)) << "No version has a known author.";
    press("editKnownVersion"); // Action 2.
    ASSERT_TRUE(wait([&] { return child<QPushButton>("save", &page())->isEnabled(); }));
    press("save");                                           // Action 3.
    child<QPushButton>("unlock", shown<QDialog>())->click(); // Action 4.
    EXPECT_TRUE(wait([&] { return bytesOf("/config") == "size: 8\n"; }));
    EXPECT_TRUE(console->session()->readOnly());
}

TEST_F(ValueHistoryWindow, ListsReadAndWrittenVersionsAndNamesTheOthers) {
    openValue("size: 8\nlevel: WARN\n");
    saveText("size: 10\nlevel: WARN\n");
    ASSERT_TRUE(go("/other"));
    for (const char* value : {"a", "b", "size: 20\nlevel: WARN\n"})
        setByOther("/config", value);
    ASSERT_TRUE(go("/config"));
    ASSERT_TRUE(wait([&] { return page().version() == 4; }));
    changeByOther("size: 25\nlevel: INFO\n");

    EXPECT_TRUE(lists(QStringLiteral("5 2 lines differ\n4\n"
                                     "The console has no record of versions 2 to 3.\n"
                                     "1 You size: 8 → 10\n0 created\n")));
    EXPECT_EQ(child<CodeEditor>("historyLines")->text(),
              "- size: 20\n- level: WARN\n+ size: 25\n+ level: INFO\n");
}

TEST_F(ValueHistoryWindow, TakesVersionsFromTheUndoHistoryWithTheirOriginalNumbers) {
    openValue("zero");
    ASSERT_TRUE(go("/"));
    setByOther("/config", "one");
    for (const char* value : {"two", "three"}) {
        setByOther("/other", value);
        reviewTransfer(tree(), tree(), {{"/other", "/config"}}, false);
        ASSERT_TRUE(applyReview("write"));
    }
    Journal::of(*console->session()).undo(0);
    ASSERT_TRUE(applyReview("undo"));

    ASSERT_TRUE(go("/config"));
    EXPECT_TRUE(lists(QStringLiteral("4 You three → two\n3 You two → three\n2 You one → two\n"
                                     "1 zero → one\n0 created\n")));
}

TEST_F(ValueHistoryWindow, AWriteThatTheUndoHistoryHasLostIsNotAttributedToAnotherClient) {
    openValue("zero");
    for (const char* name : {"second", "new", "newer"})
        make(std::string("/") + name, name);
    reviewTransfer(tree(), tree(), {{"/new", "/config"}, {"/newer", "/second"}}, false);
    ASSERT_TRUE(applyReview("write"));
    ASSERT_TRUE(go("/config") && wait([this] { return editor().base() == "new"; }));

    setByOther("/second", "theirs"); // The undo skips this znode, so it is partial.
    Journal::of(*console->session()).undo(0);
    ASSERT_TRUE(applyReview("undo"));
    EXPECT_TRUE(lists(QStringLiteral("2 You new → zero\n1 zero → new\n0 created\n")));
}

TEST_F(ValueHistoryWindow, AVersionHasItsOwnTimeOrNone) {
    make("/source", "new");
    make("/config", "old");
    make("/second", "old");
    make("/another", "new");
    ValueHistory history(*console->session(), nullptr); // It lacks the versions that the editor reads.
    const Journal& journal = Journal::of(*console->session());
    const auto timeOfOverwrittenVersion = [&](std::int32_t number) {
        setByOther("/config", "theirs");
        history.record("/config", "theirs", aclOf("/config").stat);
        const KnownVersion version = history.versionsOf("/config").at(1);
        EXPECT_EQ(version.number, number);
        EXPECT_TRUE(version.isOwn);
        return version.time;
    };

    reviewTransfer(tree(), tree(), {{"/source", "/config"}}, false);
    ASSERT_TRUE(applyReview("write"));
    ASSERT_TRUE(wait([&] { return journal.rowCount() == 1; }));
    EXPECT_EQ(timeOfOverwrittenVersion(1).value().ms, journal.changeAt(0).atMs);

    reviewTransfer(tree(), tree(), {{"/source", "/config"}, {"/another", "/second"}}, false);
    ASSERT_TRUE(applyReview("write"));
    ASSERT_TRUE(wait([&] { return journal.rowCount() == 2; }));
    EXPECT_FALSE(timeOfOverwrittenVersion(3).has_value());
}

TEST_F(ValueHistoryWindow, TheValuesOfARecreatedZnodeCanBeRestored) {
    openValue("old");
    saveText("good");
    ASSERT_TRUE(ask<void>([](auto& client, auto done) { client.remove("/config", -1, done); }));
    make("/config", "wrong");
    EXPECT_TRUE(
        lists(QStringLiteral("0 created\n"
                             "The znode was deleted and created again. The versions below are older.\n"
                             "1 You old → good\n0 created\n")));

    press("restoreKnownVersion");
    ASSERT_TRUE(applyReview("write"));
    EXPECT_EQ(bytesOf("/config"), "good");
}

TEST_F(ValueHistoryWindow, KeepsAValueThatOnlyTheChildrenTabHasShown) {
    make("/app", "");
    make("/app/size", "8");
    ASSERT_TRUE(go("/app"));
    page().tabs().setCurrentIndex(1);
    const ValueHistory& history = ValueHistory::of(*console->session());
    ASSERT_TRUE(wait([&] { return !history.versionsOf("/app/size").empty(); }));

    setByOther("/app/size", "80");
    ASSERT_TRUE(go("/app/size"));
    EXPECT_TRUE(lists(QStringLiteral("1 8 → 80\n0 created\n")));
}

TEST_F(ValueHistoryWindow, KeepsAValueThatOnlyAReviewHasShown) {
    make("/app", "");
    make("/app/size", "8");
    tree().confirmDelete({"/app"});
    const ValueHistory& history = ValueHistory::of(*console->session());
    EXPECT_TRUE(wait([&] { return !history.versionsOf("/app/size").empty(); }));
}

TEST_F(ValueHistoryWindow, AnEarlierVersionIsEditedWithItsOwnCodec) {
    const std::string compressed =
        zk::fromHex("1f8b08000000000002032bceac4ab535340000d8f5ba1c07000000").value();
    openValue(compressed);
    changeByOther("size=25");

    showHistory();
    press("editKnownVersion");
    EXPECT_TRUE(wait([&] { return editor().edit().text() == "size=10"; }));
    page().edit()->discard();
}

TEST_F(ValueHistoryWindow, ReturningToAChangedZnodeOffersTheDifferenceAndItsRestoration) {
    openValue("a=1\n");
    ASSERT_TRUE(go("/other"));
    setByOther("/config", "a=2\n");
    ASSERT_TRUE(go("/config"));
    ASSERT_TRUE(wait([&] { return child<QPushButton>("showChange")->isVisible(); }));

    press("showChange");
    EXPECT_EQ(shown<DiffDialog>()->lines().text(), "- a=1\n+ a=2\n");
    shown<DiffDialog>()->accept();
    ASSERT_TRUE(applyReview("write"));
    EXPECT_EQ(bytesOf("/config"), "a=1\n");
}

TEST_F(ValueHistoryWindow, AnOverwrittenValueIsBackInThreeActionsWithoutRevealingItsSecret) {
    const std::string good = "size: 10\npassword: hunter2\n";
    openValue(good);
    changeByOther("size: 25\npassword: swordfish\n");

    showHistory(); // Action 1. Choosing an older version than the previous one would be another action.
    EXPECT_EQ(child<CodeEditor>("historyLines")->text().find("hunter2"), std::string::npos);
    press("editKnownVersion"); // Action 2.
    EXPECT_EQ(aclOf("/config").stat.version, 1);

    ASSERT_TRUE(go("/other") && go("/config"));
    EXPECT_EQ(editor().edit().maskedText(), "size: 10\npassword: ***\n");
    press("save"); // Action 3.
    EXPECT_TRUE(wait([&] { return bytesOf("/config") == good; }));
}

TEST_F(ValueHistoryWindow, AVersionDoesNotReplaceAnUnsavedEdit) {
    openValue("one");
    changeByOther("two");
    editor().takeText("typed");
    showHistory();
    press("editKnownVersion");
    EXPECT_EQ(editor().edit().text(), "typed");
    EXPECT_TRUE(notice().contains(u"has an unsaved edit"));
    page().edit()->discard();
}

TEST_F(ValueHistoryWindow, KeepsOnlyTheNewestValuesThatWereRead) {
    ValueHistory& history = ValueHistory::of(*console->session());
    zk::jute::Stat stat;
    for (; stat.version < 150; ++stat.version)
        history.record("/busy", "x", stat);
    ASSERT_EQ(history.versionsOf("/busy").size(), zk::undo::KnownVersions::kMaxVersionsPerZnode);
    EXPECT_EQ(history.versionsOf("/busy").back().number, 50);

    history.record("/large", std::string(zk::undo::KnownVersions::kMaxBytes - 10, 'x'), stat);
    EXPECT_EQ(history.versionsOf("/busy").size(), 10U);

    history.recordListed("/listed", "x", stat);
    EXPECT_EQ(history.versionsOf("/busy").size(), 10U) << "a listed value must not displace an opened one";
}

TEST_F(ValueHistoryWindow, MarksAndOffersOnlyTheChangesOfOtherClients) {
    openValue("a=1\nb=1\nc=1\n");
    saveText("a=2\nb=1\nc=1\n");
    EXPECT_FALSE(child<QPushButton>("showChange")->isVisible());
    EXPECT_TRUE(child<QLabel>("valueSummary")->text().startsWith(u"Version 1 · changed "));

    changeByOther("a=2\nb=2\nc=1\n");
    for (int line = 0; line < 3; ++line)
        EXPECT_EQ(textView().markersAtLine(line) != 0, line == 1) << line;

    press("showChange");
    EXPECT_EQ(shown<DiffDialog>()->lines().text(), "  a=2\n- b=1\n+ b=2\n  c=1\n");
    EXPECT_EQ(textView().markersAtLine(1), 0U);
    shown<DiffDialog>()->reject();
}

TEST_F(ValueHistoryWindow, ReturningToAZnodeRestoresTheCursorAndTheScrollPosition) {
    std::string text;
    for (int line = 0; line < 900; ++line)
        text += "key" + std::to_string(line) + "=" + std::string(line % 7 == 0 ? 300 : 3, 'x') + "\n";
    openValue(text);
    editor().edit().goTo(600, 4);
    const int topLine = editor().edit().place().topLine;
    ASSERT_GT(topLine, 500);

    ASSERT_TRUE(go("/other") && go("/config"));
    const CodeEditor::Place place = editor().edit().place();
    EXPECT_EQ(std::tuple(place.line, place.column, place.topLine), std::tuple(599, 3, topLine));
}

TEST_F(ValueHistoryWindow, JsonXmlAndYamlFold) {
    for (const auto& [path, text] : {std::pair("/a.json", "{\n  \"a\": 1\n}\n"),
                                     {"/a.xml", "<a>\n  <b/>\n</a>\n"},
                                     {"/a.yml", "a:\n  b: 1\nc: 2\n"}}) {
        make(path, text);
        ASSERT_TRUE(go(path));
        editor().edit().goTo(2, 1);
        for (const long isVisible : {0, 1}) {
            editor().edit().toggleFold();
            EXPECT_EQ(textView().SendScintilla(QsciScintilla::SCI_GETLINEVISIBLE, 1UL), isVisible) << path;
        }
    }
}

TEST_F(ValueHistoryWindow, Base64IsDecodedOnRequestAndSavedAsBase64) {
    openValue("eyJhIjoxfQ==");
    EXPECT_EQ(editor().edit().text(), "eyJhIjoxfQ==");

    QMenu* const menu = child<QToolButton>("reading")->menu();
    Q_EMIT menu->aboutToShow();
    menu->findChild<QAction*>(QStringLiteral("base64"))->trigger();
    EXPECT_EQ(editor().words(), u"JSON · Base64");

    editor().takeText(R"({"a":2})");
    page().save();
    EXPECT_TRUE(wait([this] { return bytesOf("/config") == "eyJhIjoyfQ=="; }));
}

} // namespace
} // namespace viv::test
