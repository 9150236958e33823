// Checks that a write is logged until its result is known, and is not described as unsent before that.
#include "tests/ui/seeded/slow_link.h"

#include "ui/changes/models/pending_changes.h"
#include "ui/changes/models/recording_client.h"

#include <gtest/gtest.h>

namespace viv::test {
namespace {

using namespace std::chrono_literals;
using LostPart = RemoteServer::Loss;

class UnknownResults : public SlowLink {
  protected:
    // Restarts the console once the link has been cut.
    void restartDuringOutage() {
        ASSERT_TRUE(desktop.runUntil([this] { return desktop.server().isCut(); }));
        desktop.runFor(100);
        desktop.restart();
    }
    bool reports(const char* text) {
        return desktop.runUntil(
            [&] { return desktop.textOf("interruption").find(text) != std::string::npos; });
    }
    Quota quota() {
        std::optional<Quota> read;
        readQuota(session(), "/app", &session(), [&](const zk::Result<Quota>& now) { read = now.value(); });
        desktop.runUntil([&] { return read.has_value(); });
        return read.value();
    }
    void setQuota(const QuotaLimits& limits) {
        saveQuota(session(), "/app", limits, quota(), &session(), [](const auto&) {});
    }
};

TEST_F(UnknownResults, AQuotaChangeIsCheckedAfterARestartAndCanBeUndone) {
    const QuotaLimits original{.count = 50};
    setQuota(original);
    ASSERT_TRUE(desktop.runUntil([&] { return quota().set; }));

    for (const bool removes : {false, true})
        for (const LostPart loss : {LostPart::Request, LostPart::Response}) {
            desktop.server().loseNextWrite(loss, 3s);
            if (removes)
                saveQuota(session(), "/app", {}, quota(), &session(), [](const auto&) {});
            else
                setQuota({.count = 70});
            ASSERT_NO_FATAL_FAILURE(restartDuringOutage());
            ASSERT_TRUE(reports(loss == LostPart::Response ? "has applied it" : "was not applied"));

            Journal& journal = Journal::of(session());
            if (loss == LostPart::Response)
                journal.undoConfirmed(journal.interruption().value().change);
            else
                journal.discardInterruption();
            ASSERT_TRUE(desktop.runUntil([&] { return !journal.interruption(); }));
            EXPECT_EQ(quota().limitsIfSet(), original);
        }
}

TEST_F(UnknownResults, AWriteIsUnknownWhileItsSessionMayExist) {
    for (const bool arrivesLate : {false, true}) {
        desktop.server().loseNextWrite(LostPart::Request, 1s);
        createWithParents(session(), {"/late", "1", zk::jute::openAcl()}, &session(), [](const auto&) {});
        ASSERT_NO_FATAL_FAILURE(restartDuringOutage());
        ASSERT_TRUE(reports("may still apply"));

        Journal& journal = Journal::of(session());
        journal.discardInterruption();
        desktop.runFor(int(session().status().timeout.count()));
        ASSERT_TRUE(journal.interruption());
        EXPECT_FALSE(journal.interruption().value().isFinal());

        // The second client's write takes the place of the retransmitted request.
        if (arrivesLate) desktop.server().changeLater({}, "/late", "1");
        ASSERT_TRUE(reports(arrivesLate ? "has applied it" : "was not applied"));
        EXPECT_EQ(journal.rowCount(), arrivesLate ? 1 : 0);

        journal.discardInterruption();
        EXPECT_FALSE(journal.interruption());
    }
}

TEST_F(UnknownResults, ASequentialCreationIsReportedAsUnknownAfterARestart) {
    desktop.server().loseNextWrite(LostPart::Response, 3s);
    createWithParents(session(),
                      {"/app/", "1", zk::jute::openAcl(), zk::jute::CreateMode::PersistentSequential},
                      &session(), [](const auto&) {});
    ASSERT_NO_FATAL_FAILURE(restartDuringOutage());
    EXPECT_TRUE(reports("The result is unknown"));
}

TEST_F(UnknownResults, AnExistingZnodeIsNotMistakenForALostCreation) {
    desktop.server().loseNextWrite(LostPart::Request, 3s);
    createWithParents(session(), {"/app/a", stored().at("/app/a"), zk::jute::openAcl()}, &session(),
                      [](const auto&) {});
    ASSERT_NO_FATAL_FAILURE(restartDuringOutage());

    ASSERT_TRUE(desktop.runUntil([&] { return session().connected(); }));
    desktop.runFor(3000);
    EXPECT_FALSE(Journal::of(session()).interruption());
}

TEST_F(UnknownResults, StoppingACommitThatWasSentWarnsUntilItHasBeenChecked) {
    const PendingChanges& pending = PendingChanges::of(session());
    for (const LostPart loss : {LostPart::Request, LostPart::Response}) {
        if (pending.rowCount() == 0) {
            replaceValue("/app/a", "pending");
            desktop.runCommand("value.collect");
        }
        desktop.server().loseNextWrite(loss, 3s);
        desktop.runCommand("changes.commit");
        ASSERT_TRUE(desktop.runUntil([&] { return desktop.click(desktop.find("commit")); }));
        ASSERT_TRUE(desktop.runUntil([&] { return desktop.server().isCut(); }));
        ASSERT_TRUE(desktop.click(desktop.find("cancel")));
        desktop.runFor(100);
        EXPECT_TRUE(noticeHas("had already been sent"));
        EXPECT_NE(desktop.textOf("pendingCount").find("has been sent"), std::string::npos);
        for (const char* name : {"editPending", "discardPending"})
            EXPECT_FALSE(page().window()->findChild<QWidget*>(QLatin1String(name))->isEnabled()) << name;

        ASSERT_TRUE(desktop.runUntil([&] { return !pending.underWay(); }));
        EXPECT_FALSE(noticeHas("had already been sent"));
        EXPECT_TRUE(pending.sentText().isEmpty());
        EXPECT_EQ(pending.rowCount(), loss == LostPart::Request ? 1 : 0);
    }
}

} // namespace
} // namespace viv::test
