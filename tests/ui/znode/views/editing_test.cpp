// Tests replacing text, overwriting a busy znode, and keeping selections and drafts in the value editor.
#include "tests/ui/support/keyboard_window.h"

#include "ui/value/views/find_bar.h"

namespace viv::test {
namespace {

class Editing : public KeyboardWindow {
  protected:
    void edit(const std::string& value, const std::string& path = "/a") {
        make(path, value);
        ASSERT_TRUE(go(path));
        focus(editor().edit());
    }
    static void fillReplaceBar(const char* from, const char* to) {
        send("Ctrl+H");
        type(from);
        send("Tab");
        type(to);
    }
    void renameTo(const char* path) {
        tree().rename();
        auto* field = child<QLineEdit>("place", shown<QDialog>());
        field->setText(QString::fromLatin1(path));
        QTest::keyClick(field, Qt::Key_Return);
        answer("write");
    }
};

TEST_F(Editing, ReplaceAllIsOneUndoStepAndWritesNothing) {
    edit("db1:1\nother\ndb2:2");
    press("findExpression");
    fillReplaceBar(R"(db(\d))", "pg-$1");
    send("Ctrl+Return");
    ASSERT_TRUE(editorShows("pg-1:1\nother\npg-2:2"));
    EXPECT_TRUE(editor().modified());

    send("Ctrl+Z");
    EXPECT_EQ(editor().edit().text(), "db1:1\nother\ndb2:2");
    EXPECT_FALSE(editor().modified());
    EXPECT_EQ(aclOf("/a").stat.version, 0);
}

TEST_F(Editing, ReplaceAdvancesPastItsOwnText) {
    edit("aa a");
    fillReplaceBar("a", "ba");
    send("Return");
    send("Return");
    send("Ctrl+S");
    EXPECT_TRUE(serverHas("/a", "baba a"));
}

TEST_F(Editing, ReplaceAllIncludesMatchesThatAreNotHighlighted) {
    edit(std::string(FindBar::kMaxMatches + 1, 'a'));
    fillReplaceBar("a", "b");
    send("Ctrl+Return");
    EXPECT_TRUE(editorShows(std::string(FindBar::kMaxMatches + 1, 'b')));
}

TEST_F(Editing, ReplaceSparesHiddenSecretsAndNeedsTheTextView) {
    edit("host=old\npassword=golden\n");
    fillReplaceBar("old", "new");
    EXPECT_EQ(child<QLabel>("foundCount")->text(), u"1 of 1");
    send("Ctrl+Return");
    EXPECT_EQ(editor().text(), u"host=new\npassword=golden\n");
    send("Ctrl+Z");

    editor().revealSecrets();
    editor().showFace(int(Face::Hex));
    EXPECT_FALSE(child<QWidget>("replaceAll")->isEnabled());

    editor().showFace(int(Face::Text));
    press("replaceAll");
    page().save();
    EXPECT_TRUE(serverHas("/a", "host=new\npassword=gnewen\n"));
}

TEST_F(Editing, ALateReplacementDoesNotOverwriteNewerText) {
    edit("a");
    press("findExpression");
    fillReplaceBar("a", "b");
    press("replaceAll");
    editor().takeText("typed a");
    ASSERT_TRUE(wait([this] { return child<QLabel>("findMessage")->text().startsWith(u"Nothing"); }));
    EXPECT_EQ(editor().edit().text(), "typed a");
}

TEST_F(Editing, TypingReplacesTheSelectionAfterALiveUpdate) {
    edit("beat=9 host=old load=1");
    editor().edit().select({12, 15});
    setByOther("/a", "beat=10 host=old load=2");
    ASSERT_TRUE(editorShows("beat=10 host=old load=2"));
    type("new");
    EXPECT_EQ(editor().edit().text(), "beat=10 host=new load=2");
}

TEST_F(Editing, KeysLeadFromTheTreeToTheEditor) {
    edit("text");
    for (const char* keys : {"Return", "Alt+0", "Alt+1"}) {
        focus(tree().view());
        send(keys);
        EXPECT_TRUE(editor().edit().hasFocus()) << keys;
    }
    EXPECT_FALSE(editor().modified());

    focus(tree().view());
    make("/b", "text");
    tree().goExactly("/b");
    page().focusEditor(); // The value is still loading.
    EXPECT_TRUE(wait([this] { return editor().edit().hasFocus(); }));
}

TEST_F(Editing, OverwriteReplacesLaterVersionsOnlyIfTheUserChoosesThat) {
    edit("1");
    editor().takeText("mine");
    setByOther("/a", "2");
    page().save();
    ASSERT_NE(shown<ConflictDialog>(), nullptr);
    setByOther("/a", "3");
    answer("overwrite");

    answer("anyVersion");
    EXPECT_EQ(bytesOf("/a"), "3");
    setByOther("/a", "4");
    answer("overwrite");
    ASSERT_TRUE(serverHas("/a", "mine") && wait([this] { return !editor().modified(); }));

    console->window().connections().current().undoLatestChange();
    EXPECT_TRUE(serverHas("/a", "4"));
}

TEST_F(Editing, OverwritingAnyVersionSparesARecreatedZnode) {
    edit("1");
    editor().takeText("mine");
    deleteByOther("/a");
    make("/a", "new");
    page().edit()->overwrite();
    ASSERT_NE(shown<ConflictDialog>(), nullptr);
    EXPECT_EQ(bytesOf("/a"), "new");
}

TEST_F(Editing, UndoRestoresADiscardedEditWithItsOriginalBase) {
    edit("1");
    editor().takeText("mine");
    setByOther("/a", "2");
    for (QWidget* focused : std::initializer_list<QWidget*>{&editor().edit(), &tree().view()}) {
        page().discard();
        ASSERT_TRUE(editorShows("2"));
        focus(*focused);
        send("Ctrl+Z");
        ASSERT_TRUE(editorShows("mine"));
    }

    page().save();
    ASSERT_NE(shown<ConflictDialog>(), nullptr);
    EXPECT_EQ(bytesOf("/a"), "2");
}

TEST_F(Editing, DraftsFollowARename) {
    edit("password=1");
    editor().takeText("password=2");
    edit("child", "/a/b");
    editor().takeText("my child");
    ZnodeEdits& edits = ZnodeEdits::of(*console->session());
    ASSERT_TRUE(go("/a"));
    edits.setAclDraft("/a/b", {{{zk::jute::kPermRead, {"world", "anyone"}}}, aclOf("/a/b")});

    renameTo("/z");
    ASSERT_TRUE(wait([&] { return edits.aclDraft("/z/b") && page().shownPath() == "/z"; }));
    EXPECT_EQ(edits.aclDraft("/z/b")->read.stat.czxid, aclOf("/z/b").stat.czxid);
    EXPECT_EQ(page().unsaved(), 3);
    EXPECT_TRUE(editor().text() == u"password=2" && !editor().edit().isReadOnly());

    page().save();
    edits.editOf("/z/b").save();
    EXPECT_TRUE(serverHas("/z", "password=2") && serverHas("/z/b", "my child"));
}

TEST_F(Editing, AMovedDraftKeepsItsConflictAndAnUnmovedOneStays) {
    edit("1");
    editor().takeText("stays");
    edit("1", "/a/b");
    editor().takeText("moves");
    make("/z", "1");
    make("/z/b", "changed");
    deleteByOther("/a/b");

    ZnodeEdits& edits = ZnodeEdits::of(*console->session());
    edits.followMove({"/a"}, {"/z"}, edits);
    ASSERT_TRUE(wait([this] { return !editor().modified(); }) && go("/z/b"));
    EXPECT_TRUE(edits.editOf("/a").modified());
    page().save();
    ASSERT_NE(shown<ConflictDialog>(), nullptr);
    EXPECT_EQ(bytesOf("/z/b"), "changed");
}

} // namespace
} // namespace viv::test
