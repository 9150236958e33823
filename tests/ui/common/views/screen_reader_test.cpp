// Tests that screen readers receive what the screen shows.
#include "tests/ui/support/announcements.h"
#include "tests/ui/support/patience.h"
#include "ui/common/views/banner.h"
#include "ui/common/views/check_table.h"
#include "ui/common/views/notice_bar.h"
#include "ui/common/views/secret_field.h"
#include "ui/common/views/style.h"
#include "ui/value/models/acl_model.h"
#include "ui/znode/views/acl_table.h"

#include <gtest/gtest.h>

#include <QAccessible>
#include <QLabel>
#include <QLineEdit>
#include <QStandardItemModel>
#include <QTest>
#include <QVBoxLayout>

#include <random>

namespace viv::test {
namespace {

class ScreenReader : public testing::Test {
  protected:
    using Texts = std::vector<std::string>;

    ScreenReader() { window.show(); }

    // Waits for the widget's next announcements.
    static Texts nextAnnouncements(const QWidget& source) {
        EXPECT_TRUE(
            QTest::qWaitFor([&] { return source.findChild<Announcement*>() != nullptr; }, kPatienceMs));
        return takeAnnouncements(source);
    }
    // Changes a banner's text. One pass of the event loop updates the layout, and the next one announces.
    static void changeText(QLabel& label, const char* text) {
        label.setText(QString::fromUtf8(text));
        for (int pass = 0; pass < 3; ++pass)
            QCoreApplication::processEvents();
    }
    QLabel& addBanner(BannerText kind) {
        auto* banner = new QFrame(&window);
        auto* label = new QLabel(banner);
        (new QVBoxLayout(banner))->addWidget(label);
        markAsBanner(*banner, kind);
        banner->show();
        return *label;
    }

    QWidget window;
};

TEST_F(ScreenReader, ATableIsDescribedAsEmptyOnlyWhileItHasNoRows) {
    QStandardItemModel rows;
    Table table(QStringLiteral("Rows"), {});
    table.setModel(&rows);
    const QString empty = QStringLiteral("No rows.");
    table.setEmptyText(empty);

    std::mt19937 random(1);
    for (int step = 0; step < 200; ++step) {
        switch (random() % 4) {
        case 0: rows.appendRow(new QStandardItem); break;
        case 1: rows.removeRow(0); break;
        case 2: rows.clear(); break;
        default: table.setEmptyText(empty);
        }
        ASSERT_EQ(QAccessible::queryAccessibleInterface(&table)->text(QAccessible::Description),
                  rows.rowCount() == 0 ? empty : QString())
            << "step " << step;
    }
}

TEST_F(ScreenReader, SpaceAnnouncesTheNewStateOfTheCheckBox) {
    QStandardItemModel rows(2, 2);
    rows.setData(rows.index(0, 0), int(Qt::Checked), Qt::CheckStateRole);
    CheckTable table(QStringLiteral("Rows"), {}, rows, &window);
    table.show();

    for (const int row : {0, 1, 0}) { // The second row has no check box.
        table.setCurrentIndex(rows.index(row, 1));
        QTest::keyClick(&table, Qt::Key_Space);
    }
    EXPECT_EQ(takeAnnouncements(table), (Texts{"Not checked", "Checked"}));
}

TEST_F(ScreenReader, APermissionIsReadAndAnnouncedWithItsState) {
    AclModel acl;
    acl.setAcl({{zk::jute::kPermRead, {"world", "anyone"}}});
    acl.setEditable(true);
    AclTable table(acl, &window);
    table.show();
    const QModelIndex cell = acl.index(0, AclModel::Write);
    table.setCurrentIndex(cell);
    EXPECT_EQ(cell.data(Qt::AccessibleTextRole).toString(), u"Write: Not checked");

    QTest::keyClick(&table, Qt::Key_Space);
    EXPECT_EQ(cell.data(Qt::AccessibleTextRole).toString(), u"Write: Checked");
    EXPECT_EQ(takeAnnouncements(table), Texts{"Checked"});
}

TEST_F(ScreenReader, ALabelIsAnnouncedWhileItReportsAProblem) {
    auto* label = new QLabel(&window);
    (new QVBoxLayout(&window))->addWidget(label);
    makeProblemText(*label);
    for (const char* text : {"Invalid port", "Invalid host"}) {
        changeText(*label, text);
        EXPECT_EQ(nextAnnouncements(*label), Texts{text});
    }

    markAsProblem(*label, false);
    changeText(*label, "Connecting");
    EXPECT_EQ(takeAnnouncements(*label), Texts{});

    markAsProblem(*label, true);
    changeText(*label, "Invalid host");
    EXPECT_EQ(nextAnnouncements(*label), Texts{"Invalid host"});
}

TEST_F(ScreenReader, ARepeatedFailureIsAnnouncedAgain) {
    NoticeBar notices(&window);
    for (int attempt = 0; attempt < 2; ++attempt) {
        notices.say(QStringLiteral("Could not save."));
        EXPECT_EQ(nextAnnouncements(notices), Texts{"Could not save."});
    }
}

TEST_F(ScreenReader, ABannerAnnouncesEachNewTextOnceWhileItIsVisible) {
    QLabel& label = addBanner(BannerText::Static);
    for (const char* text : {"2 warnings", "2 warnings", "3 warnings", "2 warnings"})
        changeText(label, text);
    EXPECT_EQ(takeAnnouncements(*label.parentWidget()), (Texts{"2 warnings", "3 warnings", "2 warnings"}));

    window.hide();
    changeText(label, "4 warnings");
    EXPECT_EQ(takeAnnouncements(*label.parentWidget()), Texts{});
    window.show();
    EXPECT_EQ(nextAnnouncements(*label.parentWidget()), Texts{"4 warnings"});
}

TEST_F(ScreenReader, ACountdownIsNotRepeated) {
    QLabel& label = addBanner(BannerText::Counting);
    for (const char* text : {"Retry in 10 s", "Retry in 9.5 s", "Connecting", "Retry in 20 s", "Expired"})
        changeText(label, text);
    EXPECT_EQ(takeAnnouncements(*label.parentWidget()), (Texts{"Retry in 10 s", "Connecting", "Expired"}));
}

TEST_F(ScreenReader, ASecretFieldOffersNoTextWhoseChangesCouldBeSpoken) {
    QLineEdit field(&window);
    for (const bool isSecret : {false, true, false, true}) {
        setSecret(field, isSecret);
        field.setText(QStringLiteral("hunter2"));
        QAccessibleInterface& accessible = *QAccessible::queryAccessibleInterface(&field);
        EXPECT_EQ(accessible.textInterface() == nullptr, isSecret);
        EXPECT_EQ(bool(accessible.state().passwordEdit), isSecret);
        EXPECT_EQ(accessible.text(QAccessible::Value) != field.text(), isSecret);
    }
}

} // namespace
} // namespace viv::test
