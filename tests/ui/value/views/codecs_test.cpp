// Values with codecs in the window, on a real server.
#include "tests/ui/support/lab_window.h"

#include "tests/core/znodes/codecs/samples.h"
#include "ui/common/views/command.h"
#include "ui/value/views/codec_rules_dialog.h"
#include "ui/value/views/conflict_dialog.h"
#include "ui/value/views/diff_dialog.h"
#include "ui/value/views/hex_view.h"

#include <QClipboard>
#include <QComboBox>
#include <QHelpEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QToolButton>
#include <QToolTip>

#include <random>

namespace viv::test {
namespace {

namespace codec_samples = zk::codecs::samples;

class ValueCodecs : public LabWindow {
  protected:
    void saveAndExpect(const std::string& path, const std::string& bytes) {
        page().save();
        ASSERT_TRUE(wait([this] { return !editor().modified(); })) << notice().toStdString();
        EXPECT_EQ(bytesOf(path), bytes);
    }
    // Triggers the entry with this text in the "Read as" menu or one of its submenus.
    void chooseReading(const char* text) {
        QMenu* menu = child<QToolButton>("reading")->menu();
        Q_EMIT menu->aboutToShow();
        for (QAction* action : menu->findChildren<QAction*>())
            if (action->text() == QLatin1String(text)) return action->trigger();
        FAIL() << text;
    }
    static std::string replaced(std::string text, const std::string& from, const std::string& to) {
        return text.replace(text.find(from), from.size(), to);
    }
    // Moves along the first lines of a view, and returns true if a tooltip shows 1700000000 as a date.
    static bool showsDateOnHover(QAbstractScrollArea& view) {
        for (int y = 8; y < 60; y += 8)
            for (int x = 0; x < view.viewport()->width(); x += 16) {
                QHelpEvent event(QEvent::ToolTip, {x, y}, view.viewport()->mapToGlobal(QPoint(x, y)));
                QCoreApplication::sendEvent(view.viewport(), &event);
                if (QToolTip::text().contains(QStringLiteral("2023-11-14 22:13:20 UTC"))) return true;
            }
        return false;
    }
};

class ProtobufValues : public ValueCodecs {
  protected:
    void SetUp() override {
        ValueCodecs::SetUp();
        if (!isSupported(*zk::codecs::findCodec("protobuf"))) GTEST_SKIP() << "This build has no protobuf.";
    }
};

TEST_F(ValueCodecs, AValueThatIsCopiedInHexReplacesAnotherOneExactly) {
    std::mt19937 random(1);
    const auto randomBytes = [&] {
        std::string bytes(9 + random() % 40, '\0'); // The leading zeros match no codec.
        std::generate(bytes.begin() + 2, bytes.end(), [&] { return char(random()); });
        return bytes;
    };

    for (int round = 0; round < 8; ++round) {
        const std::string from = "/from" + std::to_string(round), to = "/to" + std::to_string(round);
        make(from, randomBytes());
        make(to, randomBytes());

        ASSERT_TRUE(go(from));
        QTest::keyClick(&editor().hex(), Qt::Key_A, Qt::ControlModifier);
        QTest::keyClick(&editor().hex(), Qt::Key_C, Qt::ControlModifier);
        QTest::keyClick(&editor().hex(), Qt::Key_End);

        ASSERT_TRUE(go(to));
        EXPECT_TRUE(editor().note().startsWith(QStringLiteral("Byte 0 of"))) << editor().note().toStdString();
        if (random() % 2 == 0) QTest::keyClick(&editor().hex(), Qt::Key_Insert);
        if (random() % 2 == 0) QTest::keyClick(&editor().hex(), Qt::Key_End);
        QTest::keyClick(&editor().hex(), Qt::Key_A, Qt::ControlModifier);
        QTest::keyClick(&editor().hex(), Qt::Key_V, Qt::ControlModifier);
        saveAndExpect(to, bytesOf(from));
    }
}

TEST_F(ValueCodecs, ACopyThatDiffersFromTheStoredBytesIsReported) {
    const std::string hbaseHeader = codec_samples::bytesOfHex("ff00000001") + "x";
    const std::pair<std::string, std::string> values[] = {
        {"/plain", "text"},
        {"/hbase", hbaseHeader + "text"},
        {"/counter", codec_samples::bytesOfHex("00000000000004d2")}};

    for (const auto& [path, stored] : values) {
        make(path, stored);
        ASSERT_TRUE(go(path));

        for (const Face face : {Face::Text, Face::Hex}) {
            editor().showFace(int(face));
            QWidget* const view = face == Face::Hex ? &editor().hex() : editor().edit().focusProxy();
            QTest::keyClick(view, Qt::Key_A, Qt::ControlModifier);
            QTest::keyClick(view, Qt::Key_C, Qt::ControlModifier);

            const bool isExact = QGuiApplication::clipboard()->text().toStdString() ==
                                 (face == Face::Hex ? zk::toHex(stored) : stored);
            EXPECT_EQ(editor().note().contains(QStringLiteral("Raw bytes")), !isExact) << path;
        }
    }
}

TEST_F(ValueCodecs, ACounterIsEditedAsANumberAndInvalidTextIsNeverSaved) {
    const std::string stored = codec_samples::bytesOfHex("00000000000004d2");
    make("/counter", stored);
    ASSERT_TRUE(go("/counter"));
    EXPECT_EQ(editor().text().toStdString(), "1234");
    editor().takeText("12x");
    for (int attempt = 0; attempt < 2; ++attempt)
        page().save();
    EXPECT_TRUE(notice().contains(QStringLiteral("Line 1, column 3"))) << notice().toStdString();
    EXPECT_EQ(bytesOf("/counter"), stored);
    editor().takeText("256");
    saveAndExpect("/counter", codec_samples::bytesOfHex("0000000000000100"));
    editor().showFace(int(Face::Hex));
    EXPECT_TRUE(editor().note().endsWith(QStringLiteral("Big-endian integer: 256")));
}

TEST_F(ValueCodecs, ViewingAZnodeNeverChangesHowItsSiblingsAreRead) {
    const std::string values[] = {"city=K\xf6ln\nmax=1\n",
                                  "city=München\nmax=1\n",
                                  R"({"city":"Bonn"})",
                                  "",
                                  "\xb1\xb1\xbe\xa9\xca\xd0",
                                  codec_samples::bytesOfHex("000004d2"),
                                  "1234"};
    const auto pathOf = [](std::size_t i) { return "/depot-" + std::to_string(i); };
    for (std::size_t i = 0; i < std::size(values); ++i) {
        make(pathOf(i), values[i]);
        ASSERT_TRUE(go(pathOf(i)));
        EXPECT_EQ(editor().reading(), readingOf(values[i], pathOf(i))) << pathOf(i);
        editor().showFace(int(Face::Hex));
        editor().showFace(int(Face::Text));
    }

    ASSERT_TRUE(go(pathOf(2)));
    editor().takeText(R"({"to":"Köln"})");
    saveAndExpect(pathOf(2), R"({"to":"Köln"})");

    editor().showFace(int(Face::Hex));
    setByOther(pathOf(2), "new");
    EXPECT_TRUE(wait([this] { return editor().hex().bytes() == "new"; })) << "the open znode keeps its view";
}

TEST_F(ValueCodecs, OnlyTheChosenPropertyAppliesToSiblings) {
    make("/app1", "\xb1\xb1\xbe\xa9\xca\xd0");
    make("/app2", "a: b");
    ASSERT_TRUE(go("/app1"));
    ASSERT_EQ(editor().reading().encoding, "GBK");
    chooseReading("YAML");

    ASSERT_TRUE(go("/app2"));
    EXPECT_EQ(editor().reading(), Reading{.syntax = Syntax::Yaml});
}

TEST_F(ValueCodecs, TypedTextKeepsItsCharactersInAnotherEncoding) {
    make("/city1", "Bonn");
    make("/city2", "Bonn");
    ASSERT_TRUE(go("/city1"));
    editor().takeText("Köln 北");
    chooseReading("ISO-8859-1");
    EXPECT_TRUE(editor().note().contains(u"cannot be encoded")) << editor().note().toStdString();
    saveAndExpect("/city1", "Köln 北");

    ASSERT_TRUE(go("/city2"));
    EXPECT_EQ(editor().reading().encoding, kUtf8) << "a rejected choice is not remembered";
    editor().takeText("Köln");
    chooseReading("ISO-8859-1");
    EXPECT_EQ(editor().edit().text(), "Köln");
    EXPECT_EQ(editor().reading().encoding, "ISO-8859-1");

    editor().takeText("Köln 北");
    chooseReading("UTF-8");
    saveAndExpect("/city2", "Köln 北");
}

TEST_F(ValueCodecs, TimestampsShowDatesOnHover) {
    make("/json", R"({"at":"1700000000000"})");
    ASSERT_TRUE(go("/json"));
    EXPECT_TRUE(showsDateOnHover(*editor().edit().findChild<QAbstractScrollArea*>()));
    QToolTip::showText({}, QStringLiteral("other"));
    make("/java", codec_samples::bytesOfHex("aced000574000a") + "1700000000");
    ASSERT_TRUE(go("/java"));
    EXPECT_TRUE(showsDateOnHover(*editor().findChild<QPlainTextEdit*>()));
}

TEST_F(ValueCodecs, ASecretIsMaskedAndTheMaskIsNeverSaved) {
    const std::string stored = "user=ann\npassword=s3cret\n";
    make("/db", stored);
    make("/other");
    ASSERT_TRUE(go("/db"));
    EXPECT_EQ(editor().edit().maskedText(), "user=ann\npassword=***\n");
    editor().edit().replaceText(replaced(editor().edit().text(), "ann", "bob"));
    child<QToolButton>("revealSecrets")->click();
    EXPECT_EQ(editor().edit().text(), "user=bob\npassword=s3cret\n");
    saveAndExpect("/db", "user=bob\npassword=s3cret\n");
    ASSERT_TRUE(go("/other"));
    EXPECT_TRUE(child<QToolButton>("revealSecrets")->isHidden());
    ASSERT_TRUE(go("/db"));
    EXPECT_EQ(editor().edit().maskedText(), "user=bob\npassword=***\n");
}

TEST_F(ValueCodecs, AComparisonMasksSecretsUntilTheyAreRevealed) {
    DiffDialog dialog(QStringLiteral("Changes"), {"token=old\n", "token=new\n"}, {});
    EXPECT_EQ(dialog.lines().text(), "- token=***\n+ token=***\n");
    dialog.lines().findChild<QPushButton*>()->click();
    EXPECT_EQ(dialog.lines().text(), "- token=old\n+ token=new\n");
}

TEST_F(ProtobufValues, ALedgerPasswordIsMaskedInEveryView) {
    make("/L0001", codec_samples::kLedger);
    ASSERT_TRUE(go("/L0001"));
    EXPECT_NE(editor().edit().maskedText().find("password: \"***\""), std::string::npos)
        << editor().edit().text();
    editor().showFace(int(Face::Hex));
    EXPECT_EQ(editor().hex().bytes(), "");
    Reading numbered{editor().reading().codecs};
    numbered.codecs.format = zk::codecs::findCodec("protobuf-raw");
    editor().read(numbered);
    EXPECT_EQ(editor().edit().maskedText(), "***");
    child<QToolButton>("revealSecrets")->click();
    editor().takeText(replaced(editor().edit().text(), "9: 2", "9: 1"));
    saveAndExpect("/L0001", replaced(codec_samples::kLedger, "H\x02", "H\x01"));
}

TEST_F(ProtobufValues, AConflictIsMergedByField) {
    const std::string stored = codec_samples::kHbaseHeader + codec_samples::kMaster;
    make("/master", stored);
    ASSERT_TRUE(go("/master"));
    EXPECT_EQ(editor().words().toStdString(), "hbase.pb.Master · HBase");
    editor().takeText(replaced(editor().edit().text(), "info_port: 4294967295", "info_port: 1"));
    const std::string theirs = replaced(stored, "local", "other");
    setByOther("/master", theirs);
    page().save();
    auto* dialog = shown<ConflictDialog>();
    ASSERT_NE(dialog, nullptr);
    child<QPushButton>("merge", dialog)->click();
    saveAndExpect("/master", replaced(theirs, "\xff\xff\xff\xff\x0f", "\x01"));
}

TEST_F(ProtobufValues, ARuleFromTheDialogGivesFieldsTheirNames) {
    make("/job-1", "\x08\x07");
    ASSERT_TRUE(go("/job-1"));
    EXPECT_EQ(editor().text().toStdString(), "1: 7\n");
    Q_EMIT child<QToolButton>("reading")->menu()->aboutToShow();
    child<QAction>("value.codecRule")->trigger();
    auto* dialog = shown<CodecRulesDialog>();
    ASSERT_NE(dialog, nullptr);
    EXPECT_EQ(child<QLineEdit>("pattern", dialog)->text().toStdString(), "/job-*");
    QFile file(folder.filePath(QStringLiteral("job.proto")));
    auto* files = child<QPlainTextEdit>("protoFiles", dialog);
    files->setPlainText(file.fileName());
    child<QPushButton>("saveRules", dialog)->click();
    ASSERT_TRUE(wait([&] { return child<QLabel>("problem", dialog)->text().contains(file.fileName()); }));

    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    file.write("syntax = 'proto3'; message Job { int32 retries = 1; }");
    file.close();
    files->setPlainText(file.fileName());
    ASSERT_TRUE(wait([&] { return child<QComboBox>("messageType", dialog)->currentText() == u"Job"; }));
    child<QPushButton>("saveRules", dialog)->click();
    ASSERT_TRUE(wait([this] { return editor().text() == u"retries: 7\n"; }));
    editor().takeText("retries: 8");
    saveAndExpect("/job-1", "\x08\x08");
}

} // namespace
} // namespace viv::test
