#include "ui/history/views/check_page.h"

#include "tests/core/tools/inspect/directory_builder.h"
#include "tests/ui/support/patience.h"
#include "tests/ui/support/shown_child.h"
#include "ui/common/views/file_field.h"
#include "ui/common/views/table.h"
#include "ui/history/models/open_directory.h"

#include <gtest/gtest.h>

#include <QDialog>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSpinBox>
#include <QTest>

namespace viv::test {
namespace {

class CheckPageTest : public testing::Test {
  protected:
    CheckPageTest() {
        for (const char* const path : {"/a", "/b", "/c"})
            builder.create(path);
    }
    ~CheckPageTest() override {
        page.reset();
        directory.reset();
        BackgroundTask::waitForAll();
    }

    static bool eventually(const std::function<bool()>& condition) {
        return QTest::qWaitFor(condition, kPatienceMs);
    }
    void createPage() {
        directory = std::make_unique<OpenDirectory>(builder.location());
        ASSERT_TRUE(eventually([this] { return directory->directory() != nullptr; }));
        page = std::make_unique<CheckPage>(*directory);
        page->resize(1060, 560);
        QObject::connect(page.get(), &CheckPage::zxidRequested, [this](zk::Zxid zxid) { shownZxid = zxid; });
    }
    bool checked() {
        page->show();
        return eventually([this] { return page->report() != nullptr; });
    }
    // Waits until the button can be pressed, and presses it.
    bool press(const char* name) {
        QPushButton* button = nullptr;
        if (!eventually(
                [&] { return (button = shownChild<QPushButton>(*page, name)) && button->isEnabled(); }))
            return false;
        button->click();
        return true;
    }
    void damageSecondRecord() {
        builder.overwrite(builder.logPath({1, 1}), builder.open()->placeOf(1).offset + 49, "?");
    }

    zk::inspect::DirectoryBuilder builder;
    std::unique_ptr<OpenDirectory> directory;
    std::unique_ptr<CheckPage> page;
    zk::Zxid shownZxid;
};

TEST_F(CheckPageTest, PredictsNothingWithoutTheLogs) {
    builder.close();
    std::filesystem::remove(zk::pathOf(builder.logPath({1, 1})));
    createPage();
    ASSERT_TRUE(checked());

    EXPECT_TRUE(
        shownChild<QFrame>(*page, "card")->accessibleDescription().contains(QLatin1String("dataLogDir")));
    EXPECT_EQ(shownChild<QLabel>(*page, "outcome"), nullptr);
}

TEST_F(CheckPageTest, ChecksWhenShownAndAgainOnRequest) {
    createPage();
    EXPECT_EQ(shownChild<QPushButton>(*page, "cancelCheck"), nullptr);
    page->show();
    ASSERT_TRUE(press("cancelCheck"));
    EXPECT_EQ(page->report(), nullptr);
    ASSERT_TRUE(press("checkAgain"));
    ASSERT_TRUE(checked());
    EXPECT_TRUE(page->report()->hasOnlyNotes());
    EXPECT_FALSE(shownChild<QPushButton>(*page, "repairCopy")->isEnabled());

    builder.setData("/a", std::string(5000, 'x'));
    ASSERT_TRUE(press("checkAgain"));
    ASSERT_TRUE(eventually([this] { return directory->directory() && directory->directory()->size() == 4; }));
    page->findChild<QSpinBox*>()->setValue(1024);
    ASSERT_TRUE(checked());
    EXPECT_EQ(shownChild<QLabel>(*page, "outcome")->text(), QStringLiteral("Does not start"));
}

TEST_F(CheckPageTest, PreviewsAndWritesARepair) {
    damageSecondRecord();
    createPage();
    zk::inspect::Location opened;
    QObject::connect(page.get(), &CheckPage::openRequested,
                     [&](const zk::inspect::Location& at) { opened = at; });
    ASSERT_TRUE(checked());
    EXPECT_TRUE(
        shownChild<QLabel>(*page, "consequence")->text().contains(QStringLiteral("CRC check failed")));
    ASSERT_TRUE(press("showZxid"));
    EXPECT_EQ(shownZxid, zk::Zxid(1, 1));

    ASSERT_TRUE(press("repairCopy"));
    auto* preview = page->findChild<QPlainTextEdit*>();
    ASSERT_TRUE(eventually([&] { return preview->toPlainText().contains(QStringLiteral("/c")); }));
    auto* destination = page->findChild<FileField*>();
    destination->setPath(QString::fromStdString(builder.path() + "/inside"));
    ASSERT_TRUE(press("writeCopy"));
    ASSERT_TRUE(eventually([this] { return shownChild<QLabel>(*page, "repairProblem") != nullptr; }));
    destination->setPath(QString::fromStdString(builder.folder() + "/copy"));
    ASSERT_TRUE(press("writeCopy"));
    ASSERT_TRUE(press("openCopy"));
    EXPECT_EQ(zk::inspect::findFiles(opened).value().snapshots.at(0).zxid, zk::Zxid(1, 1));
}

TEST_F(CheckPageTest, ChecksTheFilesAsTheyAreWhenTheCheckStarts) {
    createPage();
    builder.create("/d");
    damageSecondRecord();

    ASSERT_TRUE(checked());
    EXPECT_FALSE(page->report()->hasOnlyNotes());
    EXPECT_EQ(directory->directory()->lastZxid(), builder.last());
}

TEST_F(CheckPageTest, ARepairNeverOmitsLaterWrites) {
    builder.overwrite(builder.snapshots() + "/snapshot.0", 40, "?");
    builder.snapshot();
    createPage();
    ASSERT_TRUE(checked());
    const std::string copy = builder.folder() + "/copy";
    const auto planRepair = [&] {
        ASSERT_TRUE(press("repairCopy"));
        auto* dialog = page->findChildren<QDialog*>().last();
        dialog->findChild<FileField*>()->setPath(QString::fromStdString(copy));
        ASSERT_TRUE(eventually([&] { return shownChild<QPushButton>(*dialog, "writeCopy")->isEnabled(); }));
    };

    planRepair();
    builder.create("/after-the-plan");
    ASSERT_TRUE(press("writeCopy"));
    ASSERT_TRUE(eventually([this] { return shownChild<QLabel>(*page, "repairProblem") != nullptr; }));
    EXPECT_FALSE(std::filesystem::exists(zk::pathOf(copy)));
    delete page->findChild<QDialog*>();

    planRepair();
    ASSERT_TRUE(press("writeCopy"));
    ASSERT_TRUE(press("openCopy"));
    EXPECT_EQ(zk::inspect::findFiles({copy}).value().snapshots.at(0).zxid, builder.last());
}

TEST_F(CheckPageTest, WorksIfNoTreeCanBeBuilt) {
    builder.truncate(builder.snapshots() + "/snapshot.0", 3);
    builder.truncate(builder.logPath({1, 1}), 0);
    createPage();
    ASSERT_TRUE(checked());
    EXPECT_EQ(shownChild<Table>(*page, "checkFindings")->model()->rowCount(), 3);
}

TEST_F(CheckPageTest, FindsWhereAnotherMemberDiverges) {
    zk::inspect::DirectoryBuilder other;
    other.create("/a");
    other.create("/different");
    createPage();
    ASSERT_TRUE(checked());
    ASSERT_TRUE(press("compareMembers"));
    shownChild<FileField>(*page, "memberDirectory")->setPath(QString::fromStdString(other.path()));
    ASSERT_TRUE(press("addMember"));
    const QAbstractItemModel* rows = page->findChild<Table*>(QStringLiteral("memberDifferences"))->model();
    ASSERT_TRUE(eventually([rows] { return rows->rowCount() == 3; }));
    EXPECT_EQ(rows->index(2, 5).data().toString(), QStringLiteral("/different"));
    const QAbstractItemModel* members = shownChild<Table>(*page, "comparedMembers")->model();
    EXPECT_EQ(members->index(0, 2).data().toString(), QStringLiteral("0x100000003"));
    EXPECT_EQ(members->index(1, 2).data().toString(), QStringLiteral("0x100000002"));
    ASSERT_TRUE(press("showDivergence"));
    EXPECT_EQ(shownZxid, zk::Zxid(1, 2));
}

} // namespace
} // namespace viv::test
