// Every view decodes and masks a znode in the same way. The expected texts are generated together with the
// znodes, without the functions that display them.
#include "tests/ui/support/lab_window.h"

#include "base/rng.h"
#include "tests/seeds.h"
#include "tests/ui/support/reviews.h"
#include "ui/bridge/text.h"
#include "ui/operate/models/activity_tables.h"
#include "ui/operate/views/activity_page.h"
#include "ui/shell/views/shell_panel.h"
#include "ui/shell/views/transcript.h"
#include "ui/tree/views/search_panel.h"
#include "ui/value/views/diff_dialog.h"
#include "ui/znode/views/children_page.h"

#include <QCheckBox>
#include <QClipboard>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QUrl>

namespace viv::test {
namespace {

struct PresentedZnode {
    std::string path, bytes;
    QString name, text, masked, preview;
};

PresentedZnode randomPresentedZnode(zk::Rng& rng, int number) {
    const auto pick = [&](const std::vector<const char*>& all) {
        return QString::fromUtf8(all[rng.below(all.size())]);
    };

    PresentedZnode made;
    made.name = pick({"a:%1", "dubbo://10.0.0.%1:20880/Shop?methods=getToken", "订单:%1", "db:%1.password",
                      "x:%1.maxTokenCount"})
                    .arg(number);
    made.path = "/p/" + QUrl::toPercentEncoding(made.name).toStdString();

    const QString pattern =
        QStringLiteral("中文配置 ") + pick({"host=db", "maxTokenCount=5", "token:$", "user_bob=\"$\"",
                                            "<pwd type=\"a\">$</pwd>", "x://ann:$@host"});
    made.text = QString(pattern).replace(u'$', QStringLiteral("9hunter"));
    made.masked = made.name.endsWith(u"password") ? QStringLiteral("***")
                                                  : QString(pattern).replace(u'$', QStringLiteral("***"));

    std::string encoding = pick({kUtf8, "GBK", "UTF-16LE"}).toStdString();
    if (std::ranges::count(encodings(), encoding) == 0) encoding = kUtf8;
    made.bytes = *encoded(made.text.toStdString(), encoding == "UTF-16LE" ? "\xff\xfe" : "", encoding).bytes;
    made.preview = made.masked;
    if (rng.chance(0.5)) {
        made.bytes = zk::formats::packed(made.bytes, Packing::Gzip);
        made.preview.prepend(u"gzip · ");
    }
    return made;
}

class Presentation : public LabWindow, public testing::WithParamInterface<int> {
  protected:
    // Returns the cell that displays this text, as soon as there is one.
    static QModelIndex cellWith(const Table& table, int column, const QString& text) {
        QModelIndex found;
        EXPECT_TRUE(wait([&] {
            found = table.model()
                        ->match(table.model()->index(0, column), Qt::DisplayRole, text, 1, Qt::MatchExactly)
                        .value(0);
            return found.isValid();
        })) << text.toStdString();
        return found;
    }
    static void expectValueCell(Table& table, const QModelIndex& cell, const PresentedZnode& znode) {
        table.setCurrentIndex(cell);
        table.setFocus();
        ASSERT_TRUE(wait([&] { return !cell.data().toString().isEmpty(); }));
        EXPECT_EQ(cell.data().toString().toStdString(), znode.preview.toStdString());
        QTest::keyClick(&table, Qt::Key_C, Qt::ControlModifier);
        const QString copied = QGuiApplication::clipboard()->text();
        EXPECT_TRUE(copied.contains(u'\t' + znode.masked + u'\t') &&
                    copied.contains(fromUtf8(znode.path.substr(3))))
            << copied.toStdString();
    }
    void checkActivity() {
        Table& table = *child<Table>("activityTable");
        for (const PresentedZnode& znode : znodes) {
            const QModelIndex path = cellWith(table, ActivityTable::Path, QStringLiteral("/p/") + znode.name);
            expectValueCell(table, path.siblingAtColumn(ActivityTable::NewValue), znode);
            EXPECT_TRUE(
                wait([&] { return fromUtf8(child<CodeEditor>("activityNew")->text()) == znode.masked; }));
        }
    }
    void checkTreeAndEditor() {
        for (const PresentedZnode& znode : znodes) {
            ASSERT_TRUE(go(znode.path));
            EXPECT_EQ(tree().view().currentIndex().data().toString(), znode.name);
            EXPECT_EQ(editor().edit().maskedText(), znode.masked.toStdString());
            editor().revealSecrets();
            EXPECT_EQ(editor().edit().text(), znode.text.toStdString());
        }
    }
    void checkChildren() {
        ASSERT_TRUE(go("/p"));
        page().tabs().setCurrentWidget(&page().childrenPage());
        Table& table = *page().childrenPage().findChild<Table*>();
        for (const PresentedZnode& znode : znodes)
            expectValueCell(
                table, cellWith(table, ChildrenModel::Name, znode.name).siblingAtColumn(ChildrenModel::Value),
                znode);
    }
    void checkSearch(bool inValues) {
        SearchPanel panel;
        panel.prepare(console->session(), "/p");
        child<QCheckBox>("values", &panel)->setChecked(inValues);
        child<QLineEdit>("text", &panel)->setText(QString::fromUtf8(inValues ? "配置" : ":"));
        child<QPushButton>("go", &panel)->click();
        for (const PresentedZnode& znode : znodes) {
            const QModelIndex path =
                cellWith(*child<Table>("results", &panel), 0, QStringLiteral("/p/") + znode.name);
            EXPECT_EQ(path.siblingAtColumn(1).data().toString().toStdString(),
                      inValues ? znode.masked.toStdString() : "name matches");
        }
    }
    void checkFind() {
        QTest::keyClick(&console->window(), Qt::Key_T, Qt::ControlModifier | Qt::ShiftModifier);
        auto* panel = console->window().findChild<ShellPanel*>();
        child<QLineEdit>("line", panel)->setText(QStringLiteral("find /p -name *:* -regex : -value 配置"));
        QTest::keyClick(child<QLineEdit>("line", panel), Qt::Key_Return);
        for (const PresentedZnode& znode : znodes)
            ASSERT_TRUE(wait([&] {
                return panel->findChild<Transcript*>()->toPlainText().contains(fromUtf8(znode.path));
            })) << znode.path;
    }

    std::vector<PresentedZnode> znodes;
};

TEST_P(Presentation, AllViewsAgree) {
    make("/p");
    operate<ActivityPage>(OperatePage::Activity).follow("/p");
    ASSERT_TRUE(wait([this] { return child<QLabel>("activityStatus")->text().startsWith(u"Following"); }));
    zk::Rng rng{std::uint64_t(GetParam())};
    for (int number = 10; number < 22; ++number) {
        znodes.push_back(randomPresentedZnode(rng, number));
        make(znodes.back().path, znodes.back().bytes);
    }
    ASSERT_TRUE(
        wait([this] { return child<Table>("activityTable")->model()->rowCount() == int(znodes.size()); }));
    checkActivity();
    checkTreeAndEditor();
    checkChildren();
    checkSearch(false);
    checkSearch(true);
    checkFind();
}

INSTANTIATE_TEST_SUITE_P(Seeds, Presentation,
                         testing::Range(int(zk::test::firstSeed(0)),
                                        int(zk::test::firstSeed(0) + zk::test::seedCount(3))));

TEST(ValuePresentation, APreviewShowsInvisibleDifferencesAndTheClipboardHasTheValue) {
    const std::pair<zk::Buffer, std::string> cases[] = {
        {std::nullopt, "(null)"}, {"", "(empty)"},   {" ", "␣"},
        {" on ", "␣on␣"},         {"on\n", "on↵"},   {"on\r\n", "on←↵"},
        {"a  b\tc", "a  b→c"},    {"a\nb", "a ↵ b"}, {"12345678 0", "12345678 …"}};
    for (const auto& [bytes, line] : cases) {
        EXPECT_EQ(valueLine(documentOf(bytes, "/a", {}), 9).toStdString(), line);
        EXPECT_EQ(clipboardText(documentOf(bytes, "/a", {})).toStdString(), bytes.value_or(""));
    }
    EXPECT_EQ(clipboardText(documentOf("\xff\x01", "/a", {})), u"ff01");
    EXPECT_EQ(clipboardText(documentOf("\xff\x01", "/secret", {})), u"***");
    EXPECT_EQ(clipboardText(documentOf("a", "/secret", {}), SecretDisplay::Revealed), u"a");
    EXPECT_EQ(clipboardText(documentOf("true", "/useToken", {})), u"true");
}

TEST(ValuePresentation, AComparisonMasksSecretsWhoseNamesItOmits) {
    const std::string key = "-----BEGIN PRIVATE KEY-----" + std::string(20, '\n');
    const std::pair<const char*, std::string> cases[] = {
        {"/a", key}, {"/password", "a\n"}, {"/a", "\x01\x02 the password="}};
    for (const auto& [path, start] : cases) {
        const auto texts = textsForComparison(
            {documentOf(start + "hunter1", path, {}), documentOf(start + "hunter2", path, {})});
        const AlignedText aligned = alignLines(texts).right;
        for (const DisplayText& text :
             {differencesOf(texts).text, DisplayText(aligned.text, aligned.masked)}) {
            EXPECT_NE(text.revealed.find("hunter2"), std::string::npos);
            EXPECT_EQ(text.masked.find("hunter"), std::string::npos);
            EXPECT_EQ(std::ranges::count(text.masked, '\n'), std::ranges::count(text.revealed, '\n'));
        }
    }
}

using SecretZnode = LabWindow;

TEST_F(SecretZnode, StaysMaskedInAnotherReading) {
    make("/password", "hunter2");
    ASSERT_TRUE(go("/password"));
    editor().read(Reading{.encoding = "ISO-8859-1"});
    ASSERT_TRUE(wait([this] { return editor().reading().encoding == "ISO-8859-1"; }));
    EXPECT_EQ(editor().edit().maskedText(), "***");
}

} // namespace
} // namespace viv::test
