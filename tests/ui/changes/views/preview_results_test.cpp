// The preview dialog's option for sequence counters, and its reports after an interruption.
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
                if (path != "/app/b") return zk::jute::ErrorCode::Ok;
                if (applied) keeper.remove(path, -1);
                return zk::jute::ErrorCode::ConnectionLoss;
            };
        });
        tree().confirmDelete({"/app"});
        click("delete");
        ASSERT_TRUE(shows("detail", "The connection was lost."));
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
    EXPECT_TRUE(shows("detail", "the session ended. The remaining znodes were not changed. 2 of 4 done."));
    click("cancel");
    expectUndoRestoresBoth();
}

TEST_F(PreviewResults, AnUnknownResultIsReplacedAfterReconnecting) {
    interruptDeletion(false);
    click("cancel");
    EXPECT_TRUE(shows("detail", "1 of 4 done. The result is unknown for 1 znode"));
    dialer.findAll();
    EXPECT_TRUE(shows("detail", "1 of 4 done. 3 znodes remain."));
}

TEST_F(PreviewResults, AnUnknownResultIsRecordedAfterTheDialogHasClosed) {
    interruptDeletion(true);
    click("cancel");
    ASSERT_TRUE(shows("detail", "The result is unknown"));
    const QPointer dialog = visible<QLabel>("detail")->window();
    click("cancel");
    ASSERT_TRUE(wait([&] { return dialog.isNull(); }));
    dialer.findAll();
    expectUndoRestoresBoth();
}

TEST_F(PreviewResults, AdvancingACounterIsOptional) {
    make("/app/job-0000090000", "");
    dialer.inZooKeeper([](FakeZooKeeper& keeper) { keeper.find("/app")->stat.cversion = 200'001; });
    connectTo(shop);
    ASSERT_TRUE(go("/app"));
    tree().rename();
    choosePlace("/new");
    ASSERT_TRUE(shows("detail", "additional writes"));
    visible<QCheckBox>("counters")->click();
    EXPECT_TRUE(shows("detail", "Sequence counters that are not advanced: 1."));
    click("write");
    EXPECT_TRUE(dialogsClose()) << "this server has no multi, so advancing the counter would fail";
    EXPECT_TRUE(exists("/new/job-0000090000"));
}

} // namespace
} // namespace viv::test
