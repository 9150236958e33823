// A codec rule applies wherever a value is displayed. Detection would not read these bytes as numbers.
#include "tests/ui/support/lab_window.h"
#include "tests/ui/support/reviews.h"

#include "formats/packing.h"
#include "ui/bridge/error_text.h"
#include "ui/operate/models/activity_tables.h"
#include "ui/operate/views/activity_page.h"
#include "ui/shell/views/shell_panel.h"
#include "ui/shell/views/transcript.h"
#include "ui/tree/views/search_panel.h"
#include "ui/value/models/view_choices.h"
#include "ui/znode/views/children_page.h"
#include "ui/znode/views/history_tab.h"

#include <QCheckBox>
#include <QDir>
#include <QLabel>
#include <QLineEdit>
#include <QProcess>
#include <QPushButton>

namespace viv::test {
namespace {

class ValuesEverywhere : public LabWindow {
  protected:
    void SetUp() override {
        LabWindow::SetUp();
        ASSERT_EQ(errorText(page().viewChoices()->rules().save({rule})), QString());
        make("/n");
        make("/n/a", zk::formats::packed("\1\2\3\4", Packing::Gzip));
        make("/n/b", "\1\2\3\5");
        make("/account", zk::formats::packed("user=joe\npassword=s3cret", Packing::Gzip));
    }
    static bool hasCell(const Table* table, int column, const char* text) {
        return wait(
            [&] { return table->model()->index(0, column).data().toString() == QString::fromUtf8(text); });
    }
    bool hasText(const char* name, const char* text) {
        return wait([&] { return child<CodeEditor>(name)->text().find(text) != std::string::npos; });
    }
    // Returns the exit status and the output of `viv shell`, which gets neither a display nor a locale.
    std::string runViv(const QString& program, const char* command) {
        QProcess viv;
        viv.setEnvironment({QStringLiteral("PATH=") + qEnvironmentVariable("PATH")});
        viv.setProcessChannelMode(QProcess::MergedChannels);
        viv.start(program,
                  QString::fromStdString("shell --server " + connectString() + " " + command).split(u' '));
        EXPECT_TRUE(viv.waitForFinished(kPatienceMs));
        return std::to_string(viv.exitCode()) + " " + viv.readAll().replace('\r', "").toStdString();
    }
    QString install(const QString& program) {
        QString copy = folder.filePath(QFileInfo(program).fileName());
        EXPECT_TRUE(QFile::copy(program, copy));
        return copy;
    }

    const CodecRule rule{QStringLiteral("/n/*"), {kDetectCodec, kDetectCodec, QStringLiteral("int32")}};
};

TEST_F(ValuesEverywhere, InChildrenVersionsAndCompare) {
    ZK_REQUIRE_OWN_LAB();
    ASSERT_TRUE(go("/n"));
    EXPECT_TRUE(hasCell(page().childrenPage().findChild<Table*>(), ChildrenModel::Value, "gzip · 16909060"));
    ASSERT_TRUE(go("/n/a"));
    page().tabs().setCurrentWidget(&page().historyTab());
    EXPECT_TRUE(hasText("versionLines", "16909060"));
    press("compareTool");
    comparePaths("/n/a", "/n/b");
    const auto* lines = settledReview().findChild<CodeEditor*>();
    EXPECT_TRUE(wait([lines] {
        return lines->text() == "! The encoding changes from binary data to binary data inside gzip.\n"
                                "- 16909061\n+ 16909060\n";
    })) << lines->text();
}

TEST_F(ValuesEverywhere, InSearchWithMaskedSecrets) {
    SearchPanel panel;
    panel.prepare(console->session(), "/");
    child<QCheckBox>("values", &panel)->setChecked(true);
    for (const auto& [wanted, excerpt] : {std::pair{"909060", "16909060"},
                                          {"joe", "user=joe"},
                                          {"password", "password=***"},
                                          {"s3cret", "***"}}) {
        child<QLineEdit>("text", &panel)->setText(QString::fromLatin1(wanted));
        child<QPushButton>("go", &panel)->click();
        EXPECT_TRUE(hasCell(child<Table>("results", &panel), 1, excerpt)) << wanted;
        ASSERT_TRUE(wait([&] { return child<QPushButton>("go", &panel)->text() == u"&Search"; }));
    }
}

TEST_F(ValuesEverywhere, InActivityWithMaskedSecrets) {
    operate<ActivityPage>(OperatePage::Activity).follow("/");
    ASSERT_TRUE(wait([this] { return child<QLabel>("activityStatus")->text().startsWith(u"Following"); }));
    auto* table = child<Table>("activityTable");
    make("/n/c", "\1\2\3\6");
    EXPECT_TRUE(hasCell(table, ActivityTable::NewValue, "16909062"));
    make("/login", zk::formats::packed("token=s3cret", Packing::Gzip));
    EXPECT_TRUE(hasCell(table, ActivityTable::NewValue, "gzip · token=***"));
    table->setCurrentIndex(table->model()->index(0, 0));
    EXPECT_TRUE(hasText("activityNew", "token=***"));
}

TEST_F(ValuesEverywhere, InTheConsolesShell) {
    QTest::keyClick(&console->window(), Qt::Key_T, Qt::ControlModifier | Qt::ShiftModifier);
    auto* panel = console->window().findChild<ShellPanel*>();
    QTest::keyClicks(child<QLineEdit>("line", panel), QStringLiteral("get --decode /n/a"));
    QTest::keyClick(child<QLineEdit>("line", panel), Qt::Key_Return);
    EXPECT_TRUE(wait([&] { return panel->findChild<Transcript*>()->toPlainText().contains(u"16909060"); }));
}

TEST_F(ValuesEverywhere, InVivWithAndWithoutTheConsole) {
    const QString viv = install(QStringLiteral(VIV_COMMAND));
    EXPECT_EQ(runViv(viv, "get --decode /account"), "0 user=joe\npassword=s3cret\n");
    EXPECT_TRUE(runViv(viv, "get --decode /n/a").starts_with("1 Cannot decode /n/a. Only text in gzip"));
    EXPECT_TRUE(runViv(viv, "get --decode -x /n/a").starts_with("2 --decode cannot be combined"));
    EXPECT_EQ(runViv(viv, "find / -value user=joe"), "0 /account\n");

    install(QStringLiteral(VIV_PROGRAM));
    ASSERT_TRUE(QDir(folder.path()).mkdir(QStringLiteral("vivarium-data")));
    QSettings portable(folder.filePath(QStringLiteral("vivarium-data/vivarium.ini")), QSettings::IniFormat);
    ASSERT_EQ(errorText(CodecRules(portable).save({rule})), QString());
    EXPECT_EQ(runViv(viv, "get --decode /n/a"), "0 16909060\n");
    EXPECT_EQ(runViv(viv, "get --decode /n"), "0 \n");
    EXPECT_TRUE(runViv(viv, "--json get /n/b --decode").ends_with("\"decoded\":\"16909061\"}\n"));
    make("/large", std::string(500'000, 'x'));
    EXPECT_EQ(runViv(viv, "get --decode /large").size(), 500'003U);
    make("/damaged", bytesOf("/account").substr(0, 20));
    EXPECT_TRUE(runViv(viv, "get --decode /damaged")
                    .starts_with("1 Cannot decode /damaged. The value cannot be read as gzip"));
    make("/binary", "\xff\x01\xfe");
    const std::string found = runViv(viv, "find / -grep ^1690906");
    EXPECT_TRUE(found.starts_with("5 /n/a\n/n/b\n2 matches.")) << found;
    EXPECT_NE(found.find("/damaged: The value cannot be read as gzip"), std::string::npos) << found;
    EXPECT_EQ(runViv(viv, "find /binary -value 0000"), "0 ") << "the hex dump is not searched";

    EXPECT_TRUE(runViv(viv, "replace /n 9060 9062").starts_with("0 Overwrote /n/a\n"));
    EXPECT_EQ(zk::formats::unpacked(bytesOf("/n/a"), Packing::Gzip).value(), "\x01\x02\x03\x06");
    make("/gbk", "db1 \xc5\xe4\xd6\xc3");
    EXPECT_TRUE(runViv(viv, "replace /gbk db1 db22").starts_with("0 Overwrote /gbk\n"));
    EXPECT_EQ(bytesOf("/gbk"), "db22 \xc5\xe4\xd6\xc3");
}

} // namespace
} // namespace viv::test
