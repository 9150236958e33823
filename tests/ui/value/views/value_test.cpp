// Looking at values and editing them, on a real server, with a second client that sees what was written.
#include "tests/ui/support/conflicts.h"
#include "tests/ui/support/lab_window.h"

#include "ui/value/views/conflict_dialog.h"
#include "ui/value/views/diff_dialog.h"
#include "ui/value/views/hex_view.h"

#include <QAction>
#include <QApplication>
#include <QBuffer>
#include <QClipboard>
#include <QComboBox>
#include <QFile>
#include <QImage>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QToolButton>

namespace viv::test {
namespace {

class Value : public LabWindow {
  protected:
    void type(const QString& text) { editor().edit().setPlainText(text); }
    void save() {
        const int version = page().version();
        page().save();
        ASSERT_TRUE(wait([&] { return page().version() == version + 1 && !editor().modified(); }))
            << notice().toStdString();
    }
};

TEST_F(Value, JsonIsCheckedLaidOutAndSaved) {
    make("/config", "{\"host\":\"db\",\"port\":5432}");
    ASSERT_TRUE(go("/config"));
    EXPECT_EQ(editor().reading().syntax, Syntax::Json);
    EXPECT_FALSE(editor().modified());
    child<QAction>("indent")->trigger();
    EXPECT_EQ(editor().text(), QStringLiteral("{\n  \"host\": \"db\",\n  \"port\": 5432\n}\n"));
    save();
    EXPECT_EQ(bytesOf("/config"), "{\n  \"host\": \"db\",\n  \"port\": 5432\n}\n");
    type(QStringLiteral("{\n  \"host\": db\n}"));
    child<QAction>("check")->trigger();
    EXPECT_TRUE(editor().note().startsWith(QStringLiteral("Line 2, column 11:")))
        << editor().note().toStdString();
}

TEST_F(Value, BrokenJsonIsSavedAtTheSecondWordOnly) {
    const std::string whole = R"({"host":"db"})";
    make("/config", whole);
    ASSERT_TRUE(go("/config"));
    type(QStringLiteral("{\"host\":\"db\""));
    EXPECT_TRUE(wait([this] { return editor().note().startsWith(QStringLiteral("Line 1, column 13:")); }))
        << "one sees it while one types: " << editor().note().toStdString();
    page().save();
    EXPECT_TRUE(editor().note().startsWith(QStringLiteral("Not saved: your edit breaks the JSON syntax")))
        << editor().note().toStdString();
    EXPECT_EQ(bytesOf("/config"), whole);
    save();
    EXPECT_EQ(bytesOf("/config"), "{\"host\":\"db\"");
}

TEST_F(Value, OneFindsWithinWhatHasTheFocus) {
    make("/text", "one\ntwo One\nthree one");
    ASSERT_TRUE(go("/text"));
    editor().edit().setFocus();
    QTest::keyClick(&console->window(), Qt::Key_F, Qt::ControlModifier);
    auto* words = child<QLineEdit>("findWords");
    ASSERT_TRUE(wait([&] { return words->isVisible(); }));
    const auto count = [this] { return child<QLabel>("foundCount")->text(); };
    words->setText(QStringLiteral("one"));
    EXPECT_EQ(count(), QStringLiteral("1 of 3"));
    QTest::keyClick(words, Qt::Key_Return);
    EXPECT_EQ(count(), QStringLiteral("2 of 3"));
    EXPECT_EQ(editor().edit().selectedText(), QStringLiteral("One"));
    QTest::keyClick(words, Qt::Key_Return, Qt::ShiftModifier);
    QTest::keyClick(words, Qt::Key_Return, Qt::ShiftModifier);
    EXPECT_EQ(count(), QStringLiteral("3 of 3")) << "round the beginning";
    words->setText(QStringLiteral("nowhere"));
    EXPECT_EQ(count(), QStringLiteral("not found"));
    QTest::keyClick(words, Qt::Key_Escape);
    EXPECT_FALSE(words->isVisible());
    EXPECT_FALSE(editor().modified());
}

TEST_F(Value, CompressionAndEncodingArePutBack) {
    make("/zipped", packed("name=\u8282\u70b9\n", Packing::Gzip));
    make("/gbk", *encoded("\u914d\u7f6e=\u8282\u70b9\n\u4f1a\u8bdd=\u76d1\u89c6\n", "", "GBK").bytes);
    ASSERT_TRUE(go("/zipped"));
    EXPECT_EQ(editor().text().toStdString(), "name=\u8282\u70b9\n");
    EXPECT_TRUE(editor().words().contains(QStringLiteral("gzip")));
    type(QStringLiteral("name=other\n"));
    save();
    EXPECT_EQ(*unpacked(bytesOf("/zipped"), Packing::Gzip), "name=other\n");

    ASSERT_TRUE(go("/gbk"));
    EXPECT_EQ(editor().text().toStdString(), "\u914d\u7f6e=\u8282\u70b9\n\u4f1a\u8bdd=\u76d1\u89c6\n");
    type(QStringLiteral("\u4f1a\u8bdd"));
    save();
    EXPECT_EQ(bytesOf("/gbk"), "\xbb\xe1\xbb\xb0");
    type(QStringLiteral("\U0001F600"));
    page().save();
    EXPECT_TRUE(notice().contains(QStringLiteral("cannot be encoded in GBK")));
    EXPECT_EQ(bytesOf("/gbk"), "\xbb\xe1\xbb\xb0") << "nothing is written that would not come back";
}

TEST_F(Value, BytesAreEditedInHex) {
    make("/binary", std::string("\0\1\2\xff", 4));
    ASSERT_TRUE(go("/binary"));
    ASSERT_EQ(editor().reading().face, Face::Hex);
    HexView& hex = editor().hex();
    ASSERT_FALSE(hex.isReadOnly());
    QTest::keyClicks(&hex, QStringLiteral("4a"));
    QTest::keyClick(&hex, Qt::Key_Insert);
    QTest::keyClicks(&hex, QStringLiteral("4b"));
    QTest::keyClick(&hex, Qt::Key_End, Qt::ControlModifier);
    QTest::keyClick(&hex, Qt::Key_Backspace);
    EXPECT_TRUE(editor().modified());
    save();
    EXPECT_EQ(bytesOf("/binary"), std::string("JK\1\2", 4));
    QTest::keyClick(&hex, Qt::Key_Tab);
    QTest::keyClicks(&hex, QStringLiteral("z"));
    EXPECT_EQ(hex.bytes(), std::string("JK\1\2z", 5));
    QTest::keyClick(&hex, Qt::Key_Z, Qt::ControlModifier);
    EXPECT_FALSE(editor().modified());
}

TEST_F(Value, WhatCannotComeBackIsNotEditedAsText) {
    make("/binary", std::string("a\0\xff", 3));
    ASSERT_TRUE(go("/binary"));
    editor().showFace(int(Face::Text));
    EXPECT_TRUE(editor().edit().isReadOnly());
    EXPECT_TRUE(editor().note().contains(QStringLiteral("UTF-8"))) << editor().note().toStdString();
    Reading latin = editor().reading();
    latin.encoding = "ISO-8859-1";
    editor().read(latin);
    EXPECT_FALSE(editor().edit().isReadOnly()) << "every byte is a letter there";
    EXPECT_FALSE(editor().modified());
    editor().takeText(editor().edit().text() + "b");
    save();
    EXPECT_EQ(bytesOf("/binary"), std::string("a\0\xff"
                                              "b",
                                              4));
}

TEST_F(Value, LineEndsOfBothKindsStay) {
    make("/mixed", "a\r\nb\nc\rd");
    ASSERT_TRUE(go("/mixed"));
    EXPECT_FALSE(editor().edit().isReadOnly());
    EXPECT_FALSE(editor().modified());
    editor().takeText("x" + editor().edit().text());
    save();
    EXPECT_EQ(bytesOf("/mixed"), "xa\r\nb\nc\rd");
}

TEST_F(Value, TheChoiceHoldsForThePatternAndTheNextStart) {
    make("/hosts-1", "abc");
    make("/hosts-2", "def");
    ASSERT_TRUE(go("/hosts-1"));
    editor().showFace(int(Face::Hex));
    ASSERT_TRUE(go("/hosts-2"));
    EXPECT_EQ(editor().reading().face, Face::Hex);
    TearDown();
    second.reset();
    SetUp();
    ASSERT_TRUE(go("/hosts-2"));
    EXPECT_EQ(editor().reading().face, Face::Hex);
    editor().showFace(int(Face::Text));
    EXPECT_EQ(editor().text(), QStringLiteral("def"));
}

TEST_F(Value, ALargeValueIsShownInPartFirst) {
    const std::size_t atOnce = 256 * 1024;
    const std::string large(atOnce + 1, 'a');
    make("/large", large);
    make("/largest", large.substr(1));
    ASSERT_TRUE(go("/largest"));
    EXPECT_FALSE(editor().edit().isReadOnly()) << "as much as is shown at once";
    ASSERT_TRUE(go("/large"));
    EXPECT_TRUE(editor().edit().isReadOnly());
    EXPECT_EQ(editor().edit().text().size(), atOnce);
    EXPECT_FALSE(editor().modified());
    press("showWhole");
    EXPECT_FALSE(editor().edit().isReadOnly());
    EXPECT_EQ(editor().edit().text(), large);
    editor().takeText(large + "b");
    save();
    EXPECT_EQ(bytesOf("/large"), large + "b");
}

TEST_F(Value, CopyAndFindUseTheWholeOfAPreviewedValue) {
    for (const char separator : {'\n', ' '}) { // One line of this length can never be displayed.
        std::string text;
        while (text.size() <= CodeEditor::kLongestLine)
            text += std::string(99, 'x') + separator;
        const std::string path = "/" + std::to_string(separator);
        make(path, packed(text + "last\npassword=secret", Packing::Gzip));
        ASSERT_TRUE(go(path));
        ASSERT_TRUE(wait([this] { return editor().edit().text().starts_with('x') && !editor().underWay(); }));

        editor().focusValue();
        QTest::keyClick(editor().edit().focusProxy(), Qt::Key_A, Qt::ControlModifier);
        QTest::keyClick(editor().edit().focusProxy(), Qt::Key_C, Qt::ControlModifier);
        const QString copied = QGuiApplication::clipboard()->text();
        EXPECT_TRUE(copied == fromUtf8(text + "last\npassword=***"))
            << path << ": " << copied.size() << " characters, ending with " << copied.right(30).toStdString();

        editor().edit().select({});
        editor().find();
        child<QLineEdit>("findWords")->setText(QStringLiteral("last"));
        EXPECT_TRUE(wait([&] {
            return separator == '\n'
                       ? editor().edit().selectedText() == u"last"
                       : child<QLabel>("findMessage")->text().startsWith(u"1 match is in the part");
        }));
    }
}

TEST_F(Value, AFileThatMakesTheValueInvalidNeedsAConfirmation) {
    make("/json", "{}");
    ASSERT_TRUE(go("/json"));
    QFile file(folder.filePath(QStringLiteral("broken")));
    ASSERT_TRUE(file.open(QIODevice::WriteOnly) && file.write("{") == 1 && file.flush());
    page().readFile(file.fileName());

    page().save();
    EXPECT_TRUE(editor().note().startsWith(u"Not saved"));
    save();
    EXPECT_EQ(bytesOf("/json"), "{");
}

TEST_F(Value, ALongLineOfJsonIsReadLaidOutAndStaysOneLine) {
    std::string line = "[";
    while (line.size() < 600 * 1024)
        line += R"({"name": "a znode", "value": 17}, )";
    line += "0]";
    make("/json", line);
    ASSERT_TRUE(go("/json"));
    EXPECT_TRUE(editor().edit().text().starts_with("[\n  {\n    \"name\": \"a znode\",\n"));
    EXPECT_FALSE(editor().modified());
    press("showWhole");
    std::string edited = editor().edit().text();
    edited.replace(edited.find("17"), 2, "18");
    line.replace(line.find("17"), 2, "18");
    editor().takeText(edited);
    save();
    EXPECT_EQ(bytesOf("/json"), line);
    EXPECT_EQ(editor().edit().text(), edited) << "the text stays where it is";
    child<QAction>("asStored")->trigger();
    EXPECT_TRUE(wait([&] { return editor().edit().text().starts_with("[{\"name\": \"a znode\", "); }));
}

// It is put in and searched stretch by stretch.
TEST_F(Value, AllOfALargeTextIsShownAndFound) {
    std::string line = "[";
    while (line.size() < 900 * 1024)
        line += R"({"name":"a znode","value":17},)";
    make("/json", line + "\"needle\"]");
    ASSERT_TRUE(go("/json"));
    press("showWhole");
    editor().find();
    auto* words = child<QLineEdit>("findWords");
    const auto count = [this] { return child<QLabel>("foundCount")->text(); };
    words->setText(QStringLiteral("NEEDLE"));
    ASSERT_TRUE(wait([&] { return count() == QStringLiteral("1 of 1"); })) << count().toStdString();
    EXPECT_EQ(editor().edit().selectedText(), QStringLiteral("needle"));
    ASSERT_TRUE(wait([this] { return !editor().edit().isReadOnly(); }));
    EXPECT_TRUE(editor().edit().text().ends_with("  \"needle\"\n]"));
    EXPECT_FALSE(editor().modified());
    QTest::keyClicks(editor().edit().focusProxy(), QStringLiteral("x"));
    EXPECT_TRUE(editor().modified());
    QTest::keyClick(editor().edit().focusProxy(), Qt::Key_Z, Qt::ControlModifier);
    EXPECT_FALSE(editor().modified());
}

TEST_F(Value, ALineThatIsTooLongToBeShownIsNotMade) {
    std::string lines = "[\n";
    while (lines.size() < 1200 * 1024)
        lines += R"({"name":"a znode","value":17},)"
                 "\n";
    lines += "0]";
    make("/json", packed(lines, Packing::Gzip));
    ASSERT_TRUE(go("/json"));
    press("showWhole");
    ASSERT_TRUE(wait([this] { return !editor().edit().isReadOnly(); }));
    child<QAction>("indent")->trigger();
    ASSERT_TRUE(wait([this] { return editor().modified(); }));
    const std::string laid = editor().edit().text();
    EXPECT_TRUE(laid.starts_with("[\n  {\n    \"name\": \"a znode\",\n"));
    child<QAction>("compact")->trigger();
    EXPECT_TRUE(
        wait([this] { return editor().note().startsWith(QStringLiteral("The text was not reformatted")); }));
    EXPECT_EQ(editor().edit().text(), laid);
    QTest::keyClick(editor().edit().focusProxy(), Qt::Key_Z, Qt::ControlModifier);
    EXPECT_FALSE(editor().modified());
    EXPECT_EQ(editor().edit().text(), lines);
}

// Of texts that are too large to be shown beside one another.
TEST_F(Value, AllThatDiffersIsShownOfLargeTexts) {
    std::string text;
    for (int line = 0; text.size() < 600 * 1024; ++line)
        text += "line " + std::to_string(line) + "\n";
    make("/lines", "first\n" + text + "last\n");
    ASSERT_TRUE(go("/lines"));
    press("showWhole");
    editor().takeText("mine\n" + text + "last\n");
    page().reviewAndSave();
    DiffDialog* changes = nullptr;
    ASSERT_TRUE(wait([&] { return (changes = page().findChild<DiffDialog*>()) != nullptr; }));
    const auto* act = child<QPushButton>("act", changes);
    ASSERT_TRUE(wait([&] { return act->isEnabled(); }));
    EXPECT_TRUE(changes->lines().text().starts_with("- first\n+ mine\n  line 0\n"));
    EXPECT_LT(changes->lines().text().size(), 1000U);
    changes->reject();

    setByOther("/lines", "first\n" + text + "theirs\n");
    page().save();
    ConflictDialog* conflict = nullptr;
    ASSERT_TRUE(wait([&] { return (conflict = page().findChild<ConflictDialog*>()) != nullptr; }));
    ASSERT_TRUE(wait([&] { return child<QPushButton>("overwrite", conflict)->isEnabled(); }));
    const std::string theirs = conflictChanges(*conflict, "theirs");
    EXPECT_TRUE(conflictChanges(*conflict, "mine").starts_with("- first\n+ mine\n  line 0\n"));
    EXPECT_TRUE(theirs.ends_with("\n- last\n+ theirs\n")) << theirs;
    EXPECT_LT(theirs.size(), 1000U);
    press("merge");
    ASSERT_TRUE(wait([this] { return !editor().edit().isReadOnly(); }));
    save();
    EXPECT_EQ(bytesOf("/lines"), "mine\n" + text + "theirs\n");
}

TEST_F(Value, WhatBothChangedInOneLineOfJsonIsMergedByKey) {
    const std::string base =
        R"({"host": "db1.example.org", "port": 5432, "user": "shop", "pool": {"min": 1, "max": 8}, "ssl": true})";
    make("/json", base);
    ASSERT_TRUE(go("/json"));
    const auto with = [](std::string text, const char* from, const char* to) {
        return text.replace(text.find(from), std::string_view(from).size(), to);
    };
    editor().takeText(with(editor().edit().text(), "5432", "5433"));
    setByOther("/json", with(base, "\"max\": 8", "\"max\": 16"));
    page().save();
    auto* dialog = shown<ConflictDialog>();
    ASSERT_NE(dialog, nullptr);
    EXPECT_NE(conflictChanges(*dialog, "theirs").find("-     \"max\": 8\n+     \"max\": 16\n"),
              std::string::npos);
    EXPECT_EQ(dialog->findChild<QComboBox*>(), nullptr) << "no conflict: they are two keys";
    child<QPushButton>("merge", dialog)->click();
    save();
    EXPECT_EQ(bytesOf("/json"), with(with(base, "5432", "5433"), "\"max\": 8", "\"max\": 16"));
}

TEST_F(Value, AChosenEncodingShowsTheText) {
    make("/old", "Gr\xfc\xdf\x65\x01\x02 aus K\xf6ln");
    ASSERT_TRUE(go("/old"));
    ASSERT_EQ(editor().reading().face, Face::Hex);
    auto* reading = child<QToolButton>("reading");
    Q_EMIT reading->menu()->aboutToShow();
    for (QAction* each : reading->menu()->findChildren<QAction*>())
        if (each->text() == QStringLiteral("ISO-8859-1")) each->trigger();
    EXPECT_EQ(editor().reading().face, Face::Text);
    EXPECT_TRUE(editor().text().startsWith(QStringLiteral("Gr\u00fc\u00df")))
        << editor().text().toStdString();
}

TEST_F(Value, GoesIntoAFileAndComesFromOne) {
    const std::string bytes("\0\1 any\r\nbytes\xff", 14);
    make("/value", bytes);
    ASSERT_TRUE(go("/value"));
    const QString file = folder.filePath(QStringLiteral("value.bin"));
    page().writeFile(file, *editor().base());
    QFile written(file);
    ASSERT_TRUE(written.open(QIODevice::ReadOnly));
    EXPECT_EQ(written.readAll().toStdString(), bytes);
    make("/other", "text");
    ASSERT_TRUE(go("/other"));
    page().readFile(file);
    EXPECT_TRUE(editor().modified());
    EXPECT_EQ(bytesOf("/other"), "text") << "it is looked at before it is saved";
    save();
    EXPECT_EQ(bytesOf("/other"), bytes);
    page().readFile(folder.filePath(QStringLiteral("none")));
    EXPECT_TRUE(notice().contains(QStringLiteral("could not be read"))) << notice().toStdString();
}

TEST_F(Value, AFileBecomesPrivateIfItReceivesAProtectedValue) {
    make("/open", "text");
    make("/closed", "secret", zk::jute::CreateMode::Persistent, {{zk::jute::kPermAll, {"ip", "127.0.0.1"}}});
    QFile file(folder.filePath(QStringLiteral("shared")));
    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    file.close();
    ASSERT_TRUE(file.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ReadOther));

    for (const std::string path : {"/open", "/closed"}) {
        ASSERT_TRUE(go(path));
        ASSERT_TRUE(wait([&] { return page().aclPage().path() == path; }));
        page().writeFile(file.fileName(), "value");
        EXPECT_EQ(QFile::permissions(file.fileName()).testFlag(QFile::ReadOther), path == "/open");
    }
}

TEST_F(Value, PicturesAreShown) {
    QImage image(4, 3, QImage::Format_RGB32);
    image.fill(Qt::red);
    for (const char* format : {"PNG", "JPG"}) {
        QByteArray bytes;
        QBuffer buffer(&bytes);
        ASSERT_TRUE(image.save(&buffer, format));
        make(std::string("/picture-") + format, bytes.toStdString());
    }
    make("/picture-SVG",
         "<svg xmlns='http://www.w3.org/2000/svg' width='4' height='3'><rect width='4' height='3'/></svg>");
    make("/picture-GIF",
         std::string("GIF89a\x01\0\x01\0\x80\0\0\xff\xff\xff\0\0\0,\0\0\0\0\x01\0\x01\0\0\x02\x02"
                     "D\x01\0;",
                     35));
    for (const std::string format : {"PNG", "JPG", "SVG", "GIF"}) {
        ASSERT_TRUE(go("/picture-" + format));
        EXPECT_EQ(editor().reading().face, Face::Image) << format;
        EXPECT_TRUE(editor().note().contains(format == "GIF" ? QStringLiteral("1 \u00d7 1")
                                                             : QStringLiteral("4 \u00d7 3")))
            << format << editor().note().toStdString();
    }
}

TEST_F(Value, ChangesAreLookedAtBeforeTheyAreSaved) {
    make("/config", "one\ntwo\nthree\n");
    ASSERT_TRUE(go("/config"));
    type(QStringLiteral("one\n2\nthree\n"));
    page().reviewAndSave();
    auto* dialog = page().findChild<DiffDialog*>();
    ASSERT_NE(dialog, nullptr);
    EXPECT_EQ(dialog->lines().text(), "  one\n- two\n+ 2\n  three\n");
    EXPECT_EQ(bytesOf("/config"), "one\ntwo\nthree\n");
    press("act");
    ASSERT_TRUE(wait([this] { return !editor().modified(); }));
    EXPECT_EQ(bytesOf("/config"), "one\n2\nthree\n");
}

TEST_F(Value, WhatTwoChangedIsBroughtTogether) {
    make("/config", "a=1\nb=1\nc=1\nd=1\ne=1\n");
    ASSERT_TRUE(go("/config"));
    type(QStringLiteral("a=mine\nb=1\nc=mine\nd=1\ne=1\n"));
    setByOther("/config", "a=1\nb=1\nc=theirs\nd=1\ne=theirs\n");
    page().save();
    ASSERT_TRUE(wait([this] { return page().findChild<ConflictDialog*>() != nullptr; }));
    EXPECT_EQ(conflictChanges(page(), "mine"), "- a=1\n+ a=mine\n  b=1\n- c=1\n+ c=mine\n  d=1\n  e=1\n");
    auto* take = child<QPushButton>("merge");
    EXPECT_FALSE(take->isEnabled()) << "a conflict is not decided yet";
    child<QComboBox>("conflict0")->setCurrentIndex(2); // theirs
    EXPECT_TRUE(take->isEnabled());
    take->click();
    EXPECT_EQ(editor().text(), QStringLiteral("a=mine\nb=1\nc=theirs\nd=1\ne=theirs\n"));
    EXPECT_EQ(bytesOf("/config"), "a=1\nb=1\nc=theirs\nd=1\ne=theirs\n") << "only saving saves";
    EXPECT_EQ(page().version(), 1);
    save();
    EXPECT_EQ(bytesOf("/config"), "a=mine\nb=1\nc=theirs\nd=1\ne=theirs\n");
}

TEST_F(Value, ADraftIsMergedWithWhatItStoodOn) {
    make("/a", "1\n2\n3\n4\n");
    make("/b", "other");
    ASSERT_TRUE(go("/a"));
    type(QStringLiteral("1\n2\n3\nmine\n"));
    ASSERT_TRUE(go("/b"));
    setByOther("/a", "theirs\n2\n3\n4\n");
    ASSERT_TRUE(go("/a"));
    ASSERT_TRUE(wait([this] { return editor().modified(); }));
    page().save();
    ASSERT_TRUE(wait([this] { return child<QPushButton>("merge") != nullptr; }));
    press("merge");
    EXPECT_EQ(editor().text(), QStringLiteral("theirs\n2\n3\nmine\n"));
}

} // namespace
} // namespace viv::test
