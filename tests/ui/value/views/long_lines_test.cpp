// Very long lines in the editor and in the views of differences.
#include "tests/ui/support/lab_window.h"

#include "ui/value/views/diff_dialog.h"
#include "ui/value/views/scintilla.h"

#include <QClipboard>
#include <QPushButton>

namespace viv::test {
namespace {

class LongLines : public testing::Test {
  protected:
    void SetUp() override {
        editor.resize(700, 400);
        editor.show();
    }
    static std::string numberedSettings() {
        std::string line;
        for (int number = 0; number < 10'000; ++number)
            line += "key" + std::to_string(number) + "=配置&";
        return line;
    }
    static std::string replaced(std::string text, const std::string& from, const std::string& to) {
        return text.replace(text.find(from), from.size(), to);
    }
    bool shows(const std::string& text) const { return editor.text().find(text) != std::string::npos; }
    QPushButton* visibleButton(const char* text) const {
        for (QPushButton* button : editor.findChildren<QPushButton*>())
            if (button->isVisible() && button->text() == QLatin1String(text)) return button;
        return nullptr;
    }
    // Returns true if the two characters of this word, near the end of the text, have different styles.
    bool alternatesStyles() const {
        const std::size_t at = editor.text().rfind("配置");
        return view.SendScintilla(QsciScintilla::SCI_GETSTYLEAT, ulong(at)) !=
               view.SendScintilla(QsciScintilla::SCI_GETSTYLEAT, ulong(at + 3));
    }

    CodeEditor editor{QStringLiteral("Value")};
    QsciScintilla& view = *qobject_cast<QsciScintilla*>(editor.focusProxy());
    const std::string line = numberedSettings();
};

TEST_F(LongLines, AlternateTwoStylesThatLookTheSameHoweverTheyAreInserted) {
    editor.setText("short\n" + line);
    EXPECT_TRUE(alternatesStyles());
    for (const unsigned property : {QsciScintilla::SCI_STYLEGETFORE, QsciScintilla::SCI_STYLEGETBACK,
                                    QsciScintilla::SCI_STYLEGETSIZEFRACTIONAL})
        EXPECT_EQ(view.SendScintilla(property, 0UL), view.SendScintilla(property, 1UL)) << property;

    editor.replaceText("{}");
    editor.undo();
    EXPECT_TRUE(alternatesStyles()) << "after undo";

    editor.setSyntax(Syntax::Json);
    editor.setText("{}");
    editor.replaceText(line);
    EXPECT_TRUE(alternatesStyles()) << "after a replacement";

    editor.setText("{}");
    EXPECT_NE(view.lexer(), nullptr);
    QGuiApplication::clipboard()->setText(QString::fromStdString(line));
    view.paste();
    EXPECT_TRUE(alternatesStyles()) << "after pasting";
}

TEST_F(LongLines, AreShortenedToTheirChangesUntilTheUserWantsThemWhole) {
    const std::string edited = replaced(replaced(line, "key3000=", "first="), "key8000=", "second=");
    showDifferences(editor, differencesOf(line, edited));
    EXPECT_LT(editor.textSize(), 2000U);
    for (const char* part :
         {"- key0=", "&key3000=", "&key8000=", "+ key0=", "&first=", "&second=", "omitted …]"})
        EXPECT_TRUE(shows(part)) << part;
    EXPECT_FALSE(shows("more changes"));

    editor.grab(); // Drawing wraps the lines.
    ASSERT_NE(visibleButton("Show whole lines"), nullptr);
    visibleButton("Show whole lines")->click();
    EXPECT_EQ(editor.text(), "- " + line + "\n+ " + edited + "\n");
    EXPECT_EQ(visibleButton("Show whole lines"), nullptr);

    const long change =
        view.SendScintilla(QsciScintilla::SCI_POINTXFROMPOSITION, 0UL, long(editor.text().find("key3000=")));
    EXPECT_GT(change, 0);
    EXPECT_LT(change, view.viewport()->width() * 3 / 4);
}

TEST_F(LongLines, ReportTheChangesThatTheyOmit) {
    std::string edited = line;
    std::ranges::replace(edited, '=', ':');
    showDifferences(editor, differencesOf(line, edited));
    EXPECT_TRUE(shows("omitted, with more changes"));
}

TEST_F(LongLines, AreMaskedBeforeTheyAreShortened) {
    const std::string secret = replaced(line, "key5000=", "password=" + std::string(500, 's') + "old");
    showDifferences(editor, differencesOf(secret, replaced(secret, "old", "new")));
    EXPECT_FALSE(shows("sss"));

    editor.revealSecrets();
    EXPECT_TRUE(shows("sssold") && shows("sssnew"));
}

TEST(LongDifference, StatesThatItsEndIsMissing) {
    const auto listing = [](std::size_t lines) {
        return differencesOf(std::string(), std::string(lines, '\n')).text.masked;
    };
    EXPECT_TRUE(listing(20'000).starts_with("+ "));
    EXPECT_TRUE(listing(20'001).starts_with("! Only the first 20"));
}

} // namespace
} // namespace viv::test
