// Tests editing a value whose secrets are chips.
#include "tests/ui/support/keyboard_window.h"

#include "base/rng.h"
#include "tests/seeds.h"
#include "ui/value/views/conflict_dialog.h"
#include "ui/value/views/scintilla.h"
#include "ui/znode/views/children_page.h"

#include <QAccessible>
#include <QClipboard>
#include <QMimeData>
#include <QPushButton>
#include <QToolButton>

namespace viv::test {
namespace {

// The revealed text as the user can edit it. Each element is a character, a line end or a whole secret.
struct Piece {
    std::string text;
    bool isSecret = false;
};
using Pieces = std::vector<Piece>;

Pieces piecesOf(const std::string& text) {
    const SecretRanges secrets = zk::summary::secretRanges(text);
    Pieces pieces;
    for (std::size_t at = 0; at < text.size(); at += pieces.back().text.size()) {
        const auto secret = std::ranges::find(secrets, at, &zk::summary::SecretRange::start);
        std::size_t length = text.compare(at, 2, "\r\n") == 0 ? 2 : 1;
        while (at + length < text.size() && (text[at + length] & 0xC0) == 0x80)
            ++length;
        pieces.push_back(
            {text.substr(at, secret != secrets.end() ? secret->end - at : length), secret != secrets.end()});
    }
    return pieces;
}

std::string textOf(const Pieces& pieces, bool isMasked) {
    std::string text;
    for (const Piece& piece : pieces)
        text += piece.isSecret && isMasked ? "***" : piece.text;
    return text;
}

struct EditedTab {
    std::string path, lineEnd;
    std::vector<Pieces> steps; // The state after each undo step.
    std::size_t step = 0;

    const Pieces& now() const { return steps[step]; }
    void add(Pieces pieces) {
        steps.resize(++step);
        steps.push_back(std::move(pieces));
    }
    void replace(std::size_t from, std::size_t to, const Pieces& inserted) {
        Pieces pieces = now();
        const auto at = pieces.erase(pieces.begin() + long(from), pieces.begin() + long(to));
        pieces.insert(at, inserted.begin(), inserted.end());
        add(std::move(pieces));
    }
    std::size_t offsetOf(std::size_t index) const {
        std::size_t offset = 0;
        for (std::size_t before = 0; before < index; ++before)
            offset +=
                now()[before].isSecret ? zk::values::SecretChips::kChipBytes : now()[before].text.size();
        return offset;
    }
};

// Every secret contains "hunter".
std::vector<std::string> valuesWithSecrets() {
    const std::string properties = "host=订单\r\npassword=hunter-one\r\nurl=x://ann:hunter2@host\r\n";
    return {"---\ndb:\n  password: hunter-one\n  pool: 10\n  token: \"hunter two\"\n",
            "{\n  \"password\": \"hunter\\\"one\",\n  \"pool\": 10,\n  \"token\": \"hunter\\u00e9\"\n}\n",
            R"({"password":"hunter-one","text":")" + std::string(150, 'x') + R"(","pool":10})",
            "<db pool=\"1\" password=\"hunter&amp;one\">\n  <token>hunter2</token>\n</db>\n",
            properties,
            zk::formats::packed(properties, Packing::Gzip),
            encoded(properties, "\xff\xfe", "UTF-16LE").bytes.value(),
            "Server {\n  Module required\n  user_bob=\"hunter-one\";\n};\n",
            "to=x%3A%2F%2Fhost%3Fpassword%3Dhunter-one%26pool%3D1",
            "port=1\n-----BEGIN PRIVATE KEY-----\nhunterone\nhuntertwo\n-----END PRIVATE KEY-----\nport=2\n"};
}

class SecretEditing : public KeyboardWindow {
  protected:
    void open(const std::string& path, const std::string& value) {
        make(path, value);
        ASSERT_TRUE(go(path));
        focus(editor().edit());
    }
    QsciScintilla& view() { return *qobject_cast<QsciScintilla*>(editor().edit().focusProxy()); }
    QToolButton& button() { return *child<QToolButton>("revealSecrets"); }
    void select(const std::string& text) {
        const std::size_t at = editor().edit().text().find(text);
        ASSERT_NE(at, std::string::npos) << text;
        editor().edit().select({at, at + text.size()});
    }

    // Returns all that another program can get from the editor.
    QString publicText() {
        QString text = view().text();
        QAccessibleTextInterface* const spoken =
            QAccessible::queryAccessibleInterface(&view())->textInterface();
        text += spoken->text(0, spoken->characterCount());

        if (const QMimeData* const copied = QGuiApplication::clipboard()->mimeData())
            for (const QString& format : copied->formats())
                text += QString::fromUtf8(copied->data(format));
        return text;
    }

    void replaceAll(EditedTab& tab) {
        editor().replace();
        child<QLineEdit>("findWords", &editor())->setText(QStringLiteral("o"));
        child<QLineEdit>("replacement", &editor())->setText(QStringLiteral("0"));
        child<QPushButton>("replaceAll", &editor())->click();
        editor().closeFindBar();
        editor().focusValue();

        Pieces pieces = tab.now();
        for (Piece& piece : pieces)
            if (piece.text == "o") piece.text = "0";
        if (textOf(pieces, false) != textOf(tab.now(), false)) tab.add(std::move(pieces));
    }

    void editRandomly(zk::Rng& rng, EditedTab& tab, Pieces& clipboard) {
        const std::size_t size = tab.now().size();
        const std::size_t from = rng.below(size + 1), to = std::min<std::size_t>(size, from + rng.below(25));
        editor().edit().select({tab.offsetOf(from), tab.offsetOf(to)});

        const std::uint64_t choice = rng.below(10);
        if (choice == 0) {
            send("Ctrl+Z");
            tab.step -= tab.step > 0;
            return;
        }
        if (choice == 1) {
            view().redo();
            tab.step += tab.step + 1 < tab.steps.size();
            return;
        }

        view().beginUndoAction(); // Otherwise consecutive keys would form one step.
        if (choice == 2) {
            type("q");
            tab.replace(from, to, {{"q"}});
        } else if (choice == 3 && from > 0) {
            editor().edit().select({tab.offsetOf(from), tab.offsetOf(from)});
            send("Backspace");
            tab.replace(from - 1, from, {});
        } else if (choice == 4) {
            replaceAll(tab);
        } else if (choice <= 7 && from < to) {
            clipboard.assign(tab.now().begin() + long(from), tab.now().begin() + long(to));
            send(choice == 5 ? "Ctrl+X" : "Ctrl+C");
            if (choice == 5) tab.replace(from, to, {});
        } else if (choice > 7 && !clipboard.empty()) {
            Pieces pasted = clipboard;
            for (Piece& piece : pasted)
                piece.text = QByteArray::fromStdString(piece.text)
                                 .replace("\r\n", "\n")
                                 .replace("\n", tab.lineEnd)
                                 .toStdString();

            // Plain text that replaces a chip is a new secret.
            const bool replacesChip = to == from + 1 && tab.now()[from].isSecret;
            const bool isPlainLine = std::ranges::none_of(
                pasted, [](const Piece& piece) { return piece.isSecret || piece.text.ends_with('\n'); });
            if (replacesChip && isPlainLine) pasted = {{textOf(pasted, false), true}};
            send("Ctrl+V");
            tab.replace(from, to, pasted);
        }
        view().endUndoAction();
    }

    // Saves despite a broken syntax or a moved secret.
    void expectSaved(const EditedTab& tab) {
        ASSERT_TRUE(go(tab.path));
        const std::string expected = editor().document().ofText(textOf(tab.now(), false)).bytes.value();
        for (int attempt = 0; attempt < 2 && editor().modified() && !page().edit()->isWriting(); ++attempt) {
            page().save();
            if (QApplication::activeModalWidget() != nullptr) answer("confirmAction");
        }
        ASSERT_TRUE(wait([this] { return !editor().modified(); })) << editor().note().toStdString();
        EXPECT_EQ(bytesOf(tab.path), expected);
    }
};

TEST_F(SecretEditing, RandomEditsSaveTheSameBytesAsOnTheRevealedText) {
    const std::vector<std::string> values = valuesWithSecrets();
    for (const unsigned seed : zk::test::SeedRange(20)) {
        zk::Rng rng{seed};
        std::vector<EditedTab> tabs;
        for (const std::size_t value :
             {std::size_t(seed % values.size()), std::size_t(rng.below(values.size()))}) {
            const std::string path = "/v" + std::to_string(seed) + "-" + std::to_string(tabs.size());
            ASSERT_NO_FATAL_FAILURE(open(path, values[value]));
            page().keepTab();

            const std::string text = editor().document().text();
            tabs.push_back({path, text.find('\r') != std::string::npos ? "\r\n" : "\n", {piecesOf(text)}});
            ASSERT_GT(editor().maskedSecrets(), 0) << text;
        }

        // Leaving a tab hides text that has become a secret, so each tab is edited in one visit.
        Pieces clipboard;
        for (EditedTab& tab : tabs) {
            ASSERT_TRUE(go(tab.path));
            focus(editor().edit());
            for (int step = 0; step < 40; ++step) {
                editRandomly(rng, tab, clipboard);
                ASSERT_EQ(editor().edit().maskedText(), textOf(tab.now(), true)) << step;
                ASSERT_FALSE(publicText().contains(u"hunter")) << publicText().toStdString();
            }

            send("Ctrl+A");
            send("Ctrl+C");
            if (!tab.now().empty()) clipboard = tab.now();
        }

        for (const EditedTab& tab : tabs) {
            ASSERT_NO_FATAL_FAILURE(expectSaved(tab));
            ZnodeEdits::of(*console->session()).closeTab(tab.path);
        }
    }
}

TEST_F(SecretEditing, OneButtonRevealsAndHidesAndTheUndoStepsRemain) {
    open("/a", "pool=1\npassword=hunter2\n");
    EXPECT_EQ(button().text(), u"1 secret");
    type("a");
    send("Ctrl+End");
    type("b");

    button().click();
    EXPECT_EQ(editor().edit().text(), "apool=1\npassword=hunter2\nb");
    EXPECT_EQ(button().text(), u"Hide secrets");
    type("c");
    button().click();
    EXPECT_EQ(editor().edit().maskedText(), "apool=1\npassword=***\nbc");

    for (const char* text :
         {"apool=1\npassword=***\nb", "apool=1\npassword=***\n", "pool=1\npassword=***\n"}) {
        send("Ctrl+Z");
        EXPECT_EQ(editor().edit().maskedText(), text);
    }
    EXPECT_FALSE(editor().modified());
}

TEST_F(SecretEditing, AChipIsReplacedByTypingOrPasting) {
    open("/a", "password=hunter1");
    send("End");
    send("Shift+Left");
    QGuiApplication::clipboard()->setText(QStringLiteral("pasted"));
    send("Ctrl+V");
    EXPECT_EQ(editor().edit().maskedText(), "password=***");
    send("Ctrl+S");
    ASSERT_TRUE(serverHas("/a", "password=pasted"));

    send("Backspace");
    type("typed");
    ASSERT_TRUE(wait([this] { return button().text() == u"Hide secrets"; }));
    button().click();
    EXPECT_EQ(editor().edit().maskedText(), "password=***");
    send("Ctrl+S");
    EXPECT_TRUE(serverHas("/a", "password=typed"));
}

TEST_F(SecretEditing, ASecretWhoseNameHasChangedRemainsHidden) {
    open("/a", "{\"password\": \"hunter2\"}");
    select("password");
    type("word");

    editor().layOut(Layout::Indented);
    editor().showFace(int(Face::Hex));
    EXPECT_TRUE(editor().note().contains(u"Reveal the secrets first"));
    page().discard();
    send("Ctrl+Z"); // This restores the edit as a recovery does.
    EXPECT_EQ(editor().edit().maskedText(), "{\"word\": \"***\"}");

    setByOther("/a", "{\"password\": \"hunter2\", \"a\": 1}");
    page().save();
    answer("confirmAction");
    for (const CodeEditor* side : shown<ConflictDialog>()->findChildren<CodeEditor*>())
        EXPECT_EQ(side->text().find("hunter"), std::string::npos) << side->text();
}

TEST_F(SecretEditing, TheChildrenTabDoesNotShowTheSecretsOfAnEdit) {
    make("/p");
    open("/p/a", "password=hunter2");
    type("db.");
    ASSERT_TRUE(go("/p"));
    Table& table = *page().childrenPage().findChild<Table*>();
    ASSERT_TRUE(wait([&] { return table.isVisible() && table.model()->rowCount() == 1; }));
    focus(table);
    table.setCurrentIndex(table.model()->index(0, 0));

    send("F2");
    ASSERT_EQ(page().path(), "/p/a");
    EXPECT_EQ(editor().edit().maskedText(), "db.password=***");
}

TEST_F(SecretEditing, FindDoesNotLookInsideAChip) {
    open("/a", "password=hunter2");
    send("End");
    send("Shift+Left");
    send("Ctrl+F");
    EXPECT_EQ(child<QLineEdit>("findWords", &editor())->text(), u"***");
    type("hunter");
    EXPECT_EQ(child<QLabel>("foundCount", &editor())->text(), u"not found");
}

} // namespace
} // namespace viv::test
