// The preview dialog's option for sequence counters, and its reports after an interruption.
#include "tests/ui/support/reviews.h"
#include "tests/ui/support/shop_window.h"

#include <QCheckBox>

namespace viv::test {
namespace {

class PreviewResults : public ShopWindow {
  protected:
    // Deletes /app. The second deletion loses its response, with or without having been applied.
    void interruptDeletion(bool applied) {
        connectTo(shop);
        dialer.inZooKeeper([applied](FakeZooKeeper& keeper) {
            keeper.removing = [&keeper, applied](const std::string& path) {
                if (path != "/app/a/x") return zk::jute::ErrorCode::Ok;
                if (applied) keeper.remove(path, -1);
                return zk::jute::ErrorCode::ConnectionLoss;
            };
        });
        tree().confirmDelete({"/app"});
        click("delete");
        ASSERT_TRUE(reviewShows("The connection was lost."));
        dialer.loseAll("the link is down");
    }
    void expectUndoRestoresBoth() {
        ASSERT_TRUE(wait([this] { return journal().rowCount() == 1; }));
        journal().undo(0);
        click("undo");
        EXPECT_TRUE(dialogsClose());
        EXPECT_TRUE(exists("/app/a/x") && exists("/app/b"));
    }
};

TEST_F(PreviewResults, TheNewSessionVerifiesTheCountAfterAnExpiry) {
    interruptDeletion(true);
    dialer.expireAll();
    EXPECT_TRUE(reviewShows("the session ended. Deleted 2 of 4 znodes."));
    click("cancel");
    expectUndoRestoresBoth();
}

TEST_F(PreviewResults, AnUnknownResultIsReplacedAfterReconnecting) {
    interruptDeletion(false);
    click("cancel");
    EXPECT_TRUE(reviewShows("Deleted 1 of 4 znodes. The result is unknown for 1 znode"));
    dialer.findAll();
    EXPECT_TRUE(reviewShows("The operation was stopped. Deleted 1 of 4 znodes.\n"));
}

TEST_F(PreviewResults, AnUnknownResultIsRecordedAfterTheDialogHasClosed) {
    interruptDeletion(true);
    click("cancel");
    ASSERT_TRUE(reviewShows("The result is unknown"));
    const QPointer dialog = visibleReview();
    click("cancel");
    ASSERT_TRUE(wait([&] { return dialog.isNull(); }));
    dialer.findAll();
    expectUndoRestoresBoth();
}

TEST_F(PreviewResults, QuittingDuringTheSecondHalfOfAMoveAsks) {
    connectTo(shop);
    failDeletionOf("/app/a");
    planMove();
    click("write");
    ASSERT_TRUE(reviewShows("Confirmed changes: 2 of 4. The server may have applied more."));

    console->window().close();
    ASSERT_TRUE(reviewShows("An operation is still changing znodes"));
    EXPECT_TRUE(console->window().isVisible());
    click("confirmAction");
    EXPECT_TRUE(wait([this] { return !console->window().isVisible(); }));
}

TEST_F(PreviewResults, AdvancingACounterIsOptional) {
    make("/app/job-0000090000", "");
    dialer.inZooKeeper([](FakeZooKeeper& keeper) { keeper.find("/app")->stat.cversion = 200'001; });
    connectTo(shop);
    ASSERT_TRUE(go("/app"));
    tree().rename();
    choosePlace("/new");
    ASSERT_TRUE(reviewShows("additional writes"));
    visible<QCheckBox>("counters")->click();
    EXPECT_TRUE(reviewShows("1 sequence counter stays lower"));
    click("write");
    EXPECT_TRUE(dialogsClose()) << "this server has no multi, so advancing the counter would fail";
    EXPECT_TRUE(exists("/new/job-0000090000"));
}

} // namespace
} // namespace viv::test
