// "Unlock and apply" on the locked production connection, in virtual time and against the server's log.
#include "tests/ui/seeded/slow_link.h"
#include "ui/bridge/write_permit.h"
#include "ui/changes/models/review_requests.h"
#include "ui/changes/views/review_dialog.h"
#include "ui/tree/views/node_tree.h"
#include "ui/tree/views/transfer.h"

#include <QLineEdit>

namespace viv::test {
namespace {

using namespace std::chrono_literals;

class UnlockAndApply : public SlowLink {
  protected:
    void SetUp() override {
        desktop.runCommand("connection.next");
        ASSERT_TRUE(session().readOnly());
    }

    // Writes /app/b in each way that does not have a permit, and returns true if all of them were refused.
    bool refusesOtherWrites() {
        int refused = 0, ended = 0;
        const auto count = guarded(&session(), [&](const zk::Result<zk::jute::Stat>& result) {
            ++ended;
            refused += !result;
        });
        const auto write = [count](zk::client::Client& client) {
            client.setData("/app/b", "other", -1, count);
        };
        session().use(write);
        session().write(write);
        session().use([write, writer = session().writer()](zk::client::Client&) { write(*writer); });
        return desktop.runUntil([&] { return ended == 3; }) && refused == 3 && session().readOnly();
    }
    bool writesWith(const WritePermit& permit) {
        std::optional<bool> isWritten;
        const auto done = guarded(
            &session(), [&](const zk::Result<zk::jute::Stat>& result) { isWritten = result.has_value(); });
        session().use([permit, done](zk::client::Client& client) {
            permit.clientFor(client).setData("/app/a", "permitted", -1, done);
        });
        EXPECT_TRUE(desktop.runUntil([&] { return isWritten.has_value(); }));
        return isWritten.value_or(false);
    }

    // Opens the review that moves /x, which needs many round trips.
    Review& reviewMove() {
        reviewTransfer(desktop.window().tree(), desktop.window().tree(), {{"/x", "/moved"}}, true);
        Review& review = qobject_cast<ReviewDialog*>(desktop.dialog())->review();
        EXPECT_TRUE(desktop.runUntil([&] { return review.canApply(); }));
        return review;
    }
    void confirm(const Review& review) {
        if (auto* typed = qobject_cast<QLineEdit*>(desktop.find("name")))
            typed->setText(QString::number(review.count()));
        ASSERT_TRUE(desktop.click(desktop.find("unlock")));
    }
};

TEST_F(UnlockAndApply, AConflictOffersOnlyWhatCanBeUnlocked) {
    replaceValue("/app/a", "new");
    desktop.server().changeLater({}, "/app/a", "theirs");
    desktop.runFor(3000);
    desktop.press("Ctrl+S");
    ASSERT_TRUE(desktop.runUntil([&] { return desktop.find("merge") != nullptr; }));
    EXPECT_EQ(desktop.find("mergeAndSave"), nullptr);

    ASSERT_TRUE(desktop.click(desktop.find("overwrite")));
    ASSERT_TRUE(desktop.runUntil([&] { return desktop.find("unlock") != nullptr; }));
    EXPECT_EQ(stored().at("/app/a"), "theirs");
    ASSERT_TRUE(desktop.click(desktop.find("unlock")));
    EXPECT_TRUE(desktop.runUntil([&] { return stored().at("/app/a") == "new"; }));
}

TEST_F(UnlockAndApply, OnlyTheReviewedPlanWritesWhileItIsInFlight) {
    Review second(session(), deletionRequest({"/app/a"}));
    second.start();
    ASSERT_TRUE(desktop.runUntil([&] { return second.canApply(); }));

    const QPointer<Review> review = &reviewMove();
    EXPECT_FALSE(desktop.click(desktop.find("unlock"))) << "Several znodes need their number.";
    confirm(*review);

    int checks = 0;
    for (; review && review->stage() != Review::Stage::Ended && checks < 10'000; ++checks) {
        ASSERT_TRUE(refusesOtherWrites());
        second.apply();
        ASSERT_EQ(second.stage(), Review::Stage::Ready);
        desktop.runFor(50);
    }
    EXPECT_GT(checks, 3);
    EXPECT_TRUE(stored().contains("/moved/y/z/a") && !stored().contains("/x") && stored().contains("/app/a"));
    EXPECT_NE(stored().at("/app/b"), "other");
    EXPECT_TRUE(refusesOtherWrites());
}

TEST_F(UnlockAndApply, ThePermissionEndsWithTheConnectionOrWithStop) {
    for (const bool stops : {false, true}) {
        Review& review = reviewMove();
        const int sent = desktop.server().writeRequests;
        confirm(review);
        ASSERT_TRUE(desktop.runUntil([&] { return desktop.server().writeRequests > sent; }));
        if (stops)
            review.stop();
        else
            desktop.server().cutLink(1s);

        const int allowed = desktop.server().writeRequests;
        ASSERT_TRUE(desktop.runUntil([&] { return review.stage() == Review::Stage::Ended; }));
        desktop.runFor(10'000);
        EXPECT_EQ(desktop.server().writeRequests, allowed);
        EXPECT_TRUE(stored().contains("/x/y/z/a"));
        EXPECT_TRUE(refusesOtherWrites());
        desktop.dialog()->close();
        desktop.runFor(100);
    }
}

TEST_F(UnlockAndApply, APermitEndsInEachWay) {
    const std::function<void(const WritePermit&)> endings[] = {
        [](const WritePermit& permit) { permit.end(); },
        [this](const WritePermit&) { desktop.server().cutLink(1s); },
        [this](const WritePermit&) { session().retry(); },
        [this](const WritePermit&) { session().unlockFor(1s); }};
    for (const auto& end : endings) {
        const WritePermit permit = WritePermit::grant(session());
        EXPECT_TRUE(writesWith(permit));
        EXPECT_TRUE(refusesOtherWrites());

        end(permit);
        desktop.runFor(10'000);
        ASSERT_TRUE(needsPermit(session()));
        EXPECT_FALSE(writesWith(permit));
    }
}

TEST_F(UnlockAndApply, AFormerPermitDoesNotLockAnUnlockedConnection) {
    const WritePermit permit = WritePermit::grant(session());
    session().unlockFor(1h);
    EXPECT_TRUE(writesWith(permit));
    EXPECT_TRUE(writesWith({}));
}

TEST_F(UnlockAndApply, ASaveNeedsTheButtonEachTime) {
    replaceValue("/app/a", "new");
    desktop.press("Ctrl+S");
    EXPECT_EQ(dialogText(), "- 202\n+ new\n");
    desktop.press("Return");
    desktop.runFor(2000);
    EXPECT_EQ(desktop.server().writeRequests, 0);

    desktop.server().loseNextWrite(RemoteServer::Loss::Request, 1s);
    desktop.press("Ctrl+S");
    desktop.press("Alt+N");
    ASSERT_TRUE(desktop.runUntil([&] { return noticeHas("/app/a was not saved"); }));
    EXPECT_TRUE(refusesOtherWrites());
    EXPECT_EQ(stored().at("/app/a"), "202");

    desktop.press("Ctrl+S");
    ASSERT_TRUE(desktop.click(desktop.find("unlock")));
    EXPECT_TRUE(refusesOtherWrites());
    ASSERT_TRUE(historyHas(1));
    EXPECT_EQ(stored().at("/app/a"), "new");
    EXPECT_TRUE(refusesOtherWrites());
}

TEST_F(UnlockAndApply, TheCountMustBeTypedOnlyForSeveralZnodes) {
    for (const bool isSeveral : {false, true}) {
        desktop.window().tree().confirmDelete({isSeveral ? "/x" : "/app/b"});
        ASSERT_TRUE(desktop.runUntil([&] { return desktop.dialog() != nullptr; }));
        const Review& review = qobject_cast<ReviewDialog*>(desktop.dialog())->review();
        ASSERT_TRUE(desktop.runUntil([&] { return review.canApply(); }));

        EXPECT_EQ(review.count() > 1, isSeveral);
        EXPECT_EQ(desktop.find("name") != nullptr, isSeveral);
        EXPECT_EQ(desktop.find("unlock")->isEnabled(), !isSeveral);
        desktop.press("Esc");
    }
}

TEST_F(UnlockAndApply, AnUndoTakesTwoActions) {
    replaceValue("/app/a", "new");
    desktop.press("Ctrl+S");
    ASSERT_TRUE(desktop.click(desktop.find("unlock")));
    ASSERT_TRUE(historyHas(1));

    desktop.window().tree().view().setFocus();
    desktop.press("Ctrl+Z");
    ASSERT_TRUE(
        desktop.runUntil([&] { return desktop.find("unlock") && desktop.find("unlock")->isEnabled(); }));
    ASSERT_TRUE(desktop.click(desktop.find("unlock")));
    EXPECT_TRUE(desktop.runUntil([&] { return stored().at("/app/a") == "202"; }));
    EXPECT_TRUE(refusesOtherWrites());
}

} // namespace
} // namespace viv::test
