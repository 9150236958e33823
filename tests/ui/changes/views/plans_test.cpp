// What the plans and reports of bulk operations show, and how they react to a source that changes.
#include "tests/ui/support/shop_window.h"

#include "tests/ui/support/reviews.h"
#include "ui/browser/views/connection_tabs.h"

#include <QCheckBox>

namespace viv::test {
namespace {

class Plans : public ShopWindow {
  protected:
    void SetUp() override { connectTo(shop); }
    QString writeExport(const QByteArray& znodes) {
        QFile file(folder.filePath(QStringLiteral("export.txt")));
        EXPECT_TRUE(file.open(QIODevice::WriteOnly));
        file.write("vivarium-branch 1\n" + znodes);
        return file.fileName();
    }
    void planImport(const QByteArray& znodes) {
        ASSERT_TRUE(go("/app"));
        tree().importFrom(writeExport(znodes));
        ASSERT_TRUE(reviewShows("Selected znodes: "));
    }
};

TEST_F(Plans, NameTheirConnections) {
    Session* const lab = console->session();
    connectTo(production());
    tree().confirmDelete({"/app"});
    EXPECT_TRUE(shows("heading", "payments (production): /app"));
    click("cancel");
    ASSERT_TRUE(go("/app/a"));
    tree().copy();
    console->window().connections().bringToFront(lab);
    ASSERT_TRUE(go("/app/b"));
    tree().paste();
    EXPECT_TRUE(reviewShows("Copy to Shop: /app/b/a\nFrom payments (production): /app/a"));
}

TEST_F(Plans, AreUpdatedIfTheSourceChangesBeforeConfirmation) {
    planMove();
    setByOther("/app/b", "newer");
    make("/app/c");
    click("write");
    ASSERT_TRUE(reviewShows("Changed znodes: /app/b, /app/c."));
    EXPECT_FALSE(exists("/new"));
    click("write");
    EXPECT_TRUE(wait([this] { return !exists("/app"); }));
    EXPECT_EQ(bytesOf("/new/b"), "newer");
    EXPECT_TRUE(exists("/new/c"));
}

TEST_F(Plans, AMoveOfABusySourceReportsExactlyWhatRemains) {
    planMove();
    setByOther("/app/b", "newer");
    click("write");
    clickInReview("skipCheck");
    setByOther("/app/b", "newest");
    make("/app/c");
    make("/app/c/d");
    click("write");
    ASSERT_TRUE(reviewShows("4 znodes remain at Shop: /app. Not copied: 2. Modified after copying: 1."));
    EXPECT_EQ(reviewRows(), "Remains /app/b, Remains /app/c, Remains /app/c/d");
    EXPECT_EQ(bytesOf("/app/b"), "newest");
}

TEST_F(Plans, DoNotPromiseToDeleteTheParentOfAnEphemeral) {
    make("/app/a/lock", "", zk::jute::CreateMode::Ephemeral);
    planMove();
    EXPECT_TRUE(reviewShows("Skipped znodes and their ancestors remain at the source"));
    clickInReview("counters"); // The fake server cannot advance them.
    click("write");
    EXPECT_TRUE(reviewShows("3 znodes remain at Shop: /app. Not copied: 1."));
}

TEST_F(Plans, AFailureGivesItsReasonAndCanBeRetried) {
    failDeletionOf("/app/a/x", zk::jute::ErrorCode::NoAuth);
    tree().confirmDelete({"/app"});
    click("delete");
    ASSERT_TRUE(reviewShows("Deleted 1 of 4 znodes. The operation failed for 1 znode."));
    EXPECT_EQ(reviewRows(), "Failed /app/a/x, Skipped /app, Skipped /app/a");
    const QString reason = goToReviewRow("/app/a/x").data().toString();
    EXPECT_TRUE(reason.contains(u"ACL") && !reason.contains(u"/app"));
    failDeletionOf({});
    click("retry");
    click("delete");
    ASSERT_TRUE(dialogsClose());
    EXPECT_FALSE(exists("/app"));
    EXPECT_EQ(journal().rowCount(), 2);
}

TEST_F(Plans, ListChangesFirstWithTheirAcls) {
    planImport("/app\n  | value of /app\n/app/z\n  acl digest:ann:hash:r\n");
    EXPECT_EQ(reviewRows(), "Create /app/z, (Delete /app/a), (Delete /app/a/x), (Delete /app/b)");
    EXPECT_TRUE(reviewRowShows("/app/z", "The ACL will be digest:ann r."));
    EXPECT_TRUE(reviewShows("1 znode is identical."));
    EXPECT_TRUE(reviewShows("An undo may be incomplete."));
}

TEST_F(Plans, PredictFailuresAndReportMatchingTotals) {
    dialer.inZooKeeper([](FakeZooKeeper& keeper) {
        keeper.find("/app/b")->acl = {{zk::jute::kPermRead, {"digest", "ann:x"}}};
    });
    make("/app/lock", "", zk::jute::CreateMode::Ephemeral);

    planImport(
        "/app\n  | other\n/app/b\n  acl digest:ann:hash:r\n  | value of /app/b\n/app/lock\n  |\n/app/lock/x\n"
        "/app/z\n  acl digest:admin:hash:cdrwa\n  acl digest:billing:hash:rw\n");
    EXPECT_TRUE(reviewShows("1 znode is expected to fail"));

    toggleReviewRow("/app");
    chooseAclRule(plan::AclRule::Reproduce);
    EXPECT_TRUE(reviewRowShows("/app/lock/x", "Expected to fail: its parent is ephemeral"));
    EXPECT_TRUE(reviewRowShows("/app/z", "digest:admin cdrwa"));
    EXPECT_TRUE(reviewRowShows("/app/b", "its ACL cannot be compared"));
    EXPECT_EQ(visible<QPushButton>("write")->text(), QStringLiteral("Imp&ort 2 znodes"));

    dialer.inZooKeeper([](FakeZooKeeper& keeper) { keeper.remove("/app/lock", -1); }); // Its session ends.
    click("write");
    EXPECT_TRUE(reviewShows("Applied 1 of 2 changes. The operation failed for 1 znode."));
    EXPECT_EQ(reviewRows(), "Failed /app/lock/x, Skipped /app/b, Skipped /app/lock");
}

TEST_F(Plans, PredictWhatAMoveCannotDelete) {
    dialer.inZooKeeper([](FakeZooKeeper& keeper) {
        keeper.find("/app/a")->acl = {{zk::jute::kPermRead, {"world", "anyone"}}};
    });
    planMove();
    EXPECT_TRUE(reviewShows("3 copied znodes are expected to remain at the source. For example, /app/a/x"));
    EXPECT_TRUE(reviewShows("temporary ACL entry"));
}

TEST_F(Plans, ShowTheWarningOfAnImport) {
    planImport("/in \n  | value\n");
    EXPECT_TRUE(reviewShows("the path ends with a space"));
}

TEST_F(Plans, AnImportRereadsItsFile) {
    planImport("/in\n  | old\n");
    writeExport("/in\n  | new\n");
    click("write");
    ASSERT_TRUE(reviewShows("Changed znodes: /in."));
    click("write");
    ASSERT_TRUE(dialogsClose());
    EXPECT_EQ(bytesOf("/in"), "new");
}

TEST_F(Plans, AnExportIsPrivateAndWarnsAboutProtectedData) {
    dialer.inZooKeeper(
        [](FakeZooKeeper& keeper) { keeper.find("/app/b")->acl = {{31, {"digest", "ann:hash"}}}; });
    const QString file = writeExport({});
    ASSERT_TRUE(QFile::remove(file));
    ASSERT_TRUE(go("/app"));
    tree().exportTo(file);
    ASSERT_TRUE(notifies("Values with restricted read access: 1. ACLs with password digests: 1."));
    EXPECT_FALSE(QFile::permissions(file).testAnyFlags(QFile::ReadGroup | QFile::ReadOther));

    ASSERT_TRUE(QFile::setPermissions(file, QFile::ReadOwner | QFile::WriteOwner | QFile::ReadOther));
    tree().exportTo(file);
    EXPECT_TRUE(wait([&file] { return !QFile::permissions(file).testFlag(QFile::ReadOther); }));
}

} // namespace
} // namespace viv::test
