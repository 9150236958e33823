// Tests tracking in the whole window. If VIV_PICTURES names a folder, some tests save a screenshot there.
#include "tests/ui/support/lab_window.h"
#include "tests/ui/support/reviews.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/models/review_requests.h"
#include "ui/changes/models/value_history.h"
#include "ui/common/views/command.h"
#include "ui/tracking/models/change_notifier.h"
#include "ui/tracking/views/track_dialog.h"
#include "ui/tracking/views/tracked_panel.h"
#include "ui/tree/views/transfer.h"
#include "ui/value/views/diff_dialog.h"

#include <QSignalSpy>
#include <QWindow>

namespace viv::test {
namespace {

class TrackingWindow : public LabWindow {
  protected:
    void SetUp() override {
        LabWindow::SetUp();
        console->window().resize(1280, 720);
        for (const char* path : {"/config", "/config/orders", "/config/payment"})
            make(path);
        make("/config/orders/retry.max", "3");
        make("/config/payment/application.yml", "timeout: 3000\npassword: hunter2\n");
        make("/config/payment/limits.json", "{}");
        openConnection();
    }

    // Unlike the lab's own tab, this connection can be closed while the server keeps running.
    void openConnection() {
        Connection connection;
        connection.name = QStringLiteral("orders");
        connection.hosts = QString::fromStdString(hosts_.empty() ? hosts_ = connectString() : hosts_);
        zk::client::Options direct;
        direct.connect = zk::client::parseConnectString(hosts_).value();
        console->connectTo(direct, connection);
        ASSERT_TRUE(connected());
    }
    void closeConnection() {
        console->histories().folder().flush();
        console->sessions().close(console->session());
    }

    void runTrackCommand(const std::string& path) {
        ASSERT_TRUE(go(path));
        CommandAction* const command = findCommand(tree(), "znode.track");
        command->refresh();
        command->trigger();
    }
    void track() {
        runTrackCommand("/config");
        auto* const dialog = shown<TrackDialog>();
        ASSERT_TRUE(wait([&] { return child<QPushButton>("startTracking", dialog)->isEnabled(); }));
        EXPECT_TRUE(child<QLabel>("trackCost", dialog)->text().contains(u"reads 6 znodes with 35 B"));
        grab(*dialog, "track-dialog");
        QTest::keyClick(dialog, Qt::Key_Return);
        ASSERT_TRUE(statusHas(u"Tracking /config (6 znodes) since"));
    }
    void remove(const std::string& path) {
        ASSERT_TRUE(ask<void>([&](auto& client, auto done) { client.remove(path, -1, done); }));
    }

    Tracking& tracked() { return Tracking::of(*console->session()); }
    QTreeView& table() { return *child<QTreeView>("trackedChanges"); }
    testing::AssertionResult statusHas(QStringView text) {
        const auto status = [this] {
            const QLabel* const label = child<QLabel>("trackingStatus");
            return label != nullptr ? label->text() : QString();
        };
        const bool found = wait([&] { return status().contains(text); });
        return testing::AssertionResult(found) << status().toStdString();
    }
    // A time of day is omitted.
    testing::AssertionResult lists(const char* expected) {
        QString rows;
        const bool found = wait([&] {
            const QAbstractItemModel& model = *table().model();
            rows.clear();
            for (int row = 0; row < model.rowCount(); ++row) {
                QStringList cells;
                for (int column = 0; column < model.columnCount(); ++column)
                    cells += model.index(row, column).data().toString();
                if (cells[TrackedChangesModel::When].contains(u':'))
                    cells.removeAt(TrackedChangesModel::When);
                rows += cells.join(u' ').simplified() + u'\n';
            }
            return rows == QString::fromUtf8(expected);
        });
        return testing::AssertionResult(found) << rows.toStdString();
    }
    void select(int row) { table().setCurrentIndex(table().model()->index(row, 0)); }
    bool hasMark(const std::string& path, TreeModel::Role role) {
        return tree().model().indexOf(path).data(role).toBool();
    }
    static void grab(QWidget& widget, const char* name) {
        const QString pictures = qEnvironmentVariable("VIV_PICTURES");
        if (pictures.isEmpty()) return;
        QTest::qWait(300);
        widget.grab().save(QStringLiteral("%1/%2.png").arg(pictures, QLatin1String(name)));
    }

  private:
    std::string hosts_;
};

// This also runs on servers without recursive watches.
TEST_F(TrackingWindow, TheUsersOwnSaveIsRecordedAsSeen) {
    const std::string path = "/config/orders/retry.max";
    tracked().track("/config", false);
    ASSERT_TRUE(wait([&] { return tracked().find(path) != nullptr && !tracked().find(path)->isNew(); }));

    ASSERT_TRUE(go(path));
    editor().takeText("4");
    page().save();
    const TrackedSubtree& subtree = *tracked().find(path);
    EXPECT_TRUE(wait([&] { return subtree.timeline().changes().size() == 1 && tracked().unseen() == 0; }));
}

TEST_F(TrackingWindow, TheUsersOwnChangeOfAnAclIsRecorded) {
    track();
    const std::string path = "/config/orders/retry.max";
    const plan::Acl acl{zk::jute::openAcl().front(), {zk::jute::kPermRead, {"ip", "10.0.0.1"}}};
    openReview(tree(), recursiveAclRequest(path, acl));
    settledReview().review().apply();

    const tracking::Timeline& timeline = tracked().find(path)->timeline();
    EXPECT_TRUE(wait([&] { return timeline.current().at(path)->acl == acl; }));
}

TEST_F(TrackingWindow, AnotherClientsAclIsRecordedWhenItsZnodeIsOpened) {
    track();
    const std::string path = "/config/orders/retry.max";
    const plan::Acl acl{zk::jute::openAcl().front(), {zk::jute::kPermRead, {"ip", "10.0.0.1"}}};
    ASSERT_TRUE(ask<zk::jute::Stat>([&](auto& client, auto done) { client.setAcl(path, acl, -1, done); }));
    ASSERT_TRUE(go(path));

    const tracking::Timeline& timeline = tracked().find(path)->timeline();
    EXPECT_TRUE(wait([&] { return timeline.current().at(path)->acl == acl; }));
}

TEST_F(TrackingWindow, AChangeIsMarkedListedAndRestoredWithAnUndo) {
    track();
    ASSERT_TRUE(go("/config/payment") && go("/config/orders"));
    setByOther("/config/orders/retry.max", "30");
    ASSERT_TRUE(lists("● Changed /config/orders/retry.max 3 → 30\n"));
    EXPECT_EQ(console->window().findChild<TrackedPanel*>()->windowTitle(), u"Tracked  1");
    EXPECT_TRUE(hasMark("/config", TreeModel::TrackedRole));
    EXPECT_TRUE(hasMark("/config/orders", TreeModel::UnseenRole));
    EXPECT_FALSE(hasMark("/config/payment", TreeModel::UnseenRole));
    EXPECT_EQ(ValueHistory::of(*console->session()).versionsOf("/config/orders/retry.max").size(), 2U);

    table().setFocus();
    QTest::keyClick(&table(), Qt::Key_Return);
    EXPECT_EQ(shown<DiffDialog>()->lines().text(), "- 3\n+ 30\n");
    shown<DiffDialog>()->accept();
    ASSERT_TRUE(applyReview("write"));
    EXPECT_EQ(bytesOf("/config/orders/retry.max"), "3");
    EXPECT_TRUE(lists("Changed /config/orders/retry.max 30 → 3\nChanged /config/orders/retry.max 3 → 30\n"));
    EXPECT_FALSE(hasMark("/config/orders", TreeModel::UnseenRole));

    Journal::of(*console->session()).undo(0);
    ASSERT_TRUE(applyReview("undo"));
    EXPECT_EQ(bytesOf("/config/orders/retry.max"), "30");
}

TEST_F(TrackingWindow, ChangesWhileClosedAreListedAndTheSubtreeIsRestored) {
    track();
    closeConnection();
    remove("/config/payment/limits.json");
    setByOther("/config/orders/retry.max", "30");
    make("/config/orders/new", "1");

    openConnection();
    ASSERT_TRUE(lists("● While closed Created /config/orders/new 1 B\n"
                      "● While closed Changed /config/orders/retry.max 3 → 30\n"
                      "● While closed Deleted /config/payment/limits.json 2 B\n"));
    EXPECT_TRUE(table().isVisible());
    ASSERT_TRUE(go("/config/orders/retry.max"));
    grab(console->window(), "tracked");

    press("restoreTrackedSubtree");
    grab(settledReview(), "tracked-restore");
    ASSERT_TRUE(applyReview("write"));
    EXPECT_EQ(bytesOf("/config/payment/limits.json"), "{}");
    EXPECT_EQ(bytesOf("/config/orders/retry.max"), "3");
    EXPECT_FALSE(exists("/config/orders/new"));
}

TEST_F(TrackingWindow, MarksThatAreMadeDuringALargeRoundAreKeptAndStored) {
    constexpr std::size_t kCreated = 2 * TrackedSubtree::kInlineItems;
    const std::string path = "/config/orders/retry.max";
    track();
    setByOther(path, "4");
    ASSERT_TRUE(lists("● Changed /config/orders/retry.max 3 → 4\n"));

    const std::int64_t changedAtMs = tracked().find(path)->timeline().latestMs();

    closeConnection();
    std::vector<zk::client::Op> creations;
    for (std::size_t each = 0; each < kCreated; ++each)
        creations.emplace_back(
            zk::client::CreateOp{"/config/n" + std::to_string(each), "", zk::jute::openAcl()});
    const auto created = std::make_shared<std::atomic<bool>>(false);
    console->session()->use(
        [=](zk::client::Client& client) { client.multi(creations, [created](auto) { *created = true; }); });
    ASSERT_TRUE(wait([&] { return created->load(); }));
    openConnection();

    // The status shows the end of the comparison while its round is still being applied in the background.
    TrackedSubtree* subtree = nullptr;
    for (const QDeadlineTimer deadline(kPatienceMs);
         subtree == nullptr || subtree->status().comparedAtMs == 0;) {
        ASSERT_FALSE(deadline.hasExpired());
        QCoreApplication::processEvents();
        subtree = tracked().find(path);
    }
    subtree->markSeen({{path, nullptr, tracking::Source::Seen, changedAtMs}});

    const auto isComplete = [&] {
        subtree = tracked().find(path);
        return subtree != nullptr && subtree->timeline().changes().size() == kCreated + 1;
    };
    ASSERT_TRUE(wait(isComplete));
    EXPECT_EQ(tracked().unseen(), kCreated);
    EXPECT_EQ(table().model()->rowCount(), int(kCreated + 1));
    const std::int64_t recordedAtMs = subtree->timeline().latestMs();

    closeConnection();
    openConnection();
    ASSERT_TRUE(wait(isComplete));
    EXPECT_EQ(tracked().unseen(), kCreated);
    EXPECT_EQ(subtree->timeline().latestMs(), recordedAtMs) << "The changes were not found a second time.";
}

TEST_F(TrackingWindow, ADeletedSubtreeIsRestoredFromTheRowOfItsRoot) {
    track();
    for (const char* path :
         {"/config/payment/application.yml", "/config/payment/limits.json", "/config/payment"})
        remove(path);
    ASSERT_TRUE(statusHas(u"(3 znodes)"));

    select(0);
    press("restoreTracked");
    ASSERT_TRUE(applyReview("write"));
    EXPECT_EQ(bytesOf("/config/payment/application.yml"), "timeout: 3000\npassword: hunter2\n");
    EXPECT_EQ(bytesOf("/config/payment/limits.json"), "{}");
}

TEST_F(TrackingWindow, ARecreatedZnodeHasOneRowThatRestoresItsPreviousValue) {
    track();
    remove("/config/orders/retry.max");
    ASSERT_TRUE(statusHas(u"(5 znodes)"));
    make("/config/orders/retry.max", "30");
    ASSERT_TRUE(lists("● Recreated /config/orders/retry.max 3 → 30\n"));

    select(0);
    press("restoreTracked");
    ASSERT_TRUE(applyReview("write"));
    EXPECT_EQ(bytesOf("/config/orders/retry.max"), "3");
}

TEST_F(TrackingWindow, SecretsAreMaskedAndWithoutAKeychainTheGapIsStated) {
    track();
    EXPECT_TRUE(statusHas(u"Secrets and protected values are kept only until you close this connection"));
    setByOther("/config/payment/application.yml", "timeout: 3000\npassword: swordfish\n");
    const QAbstractItemModel& model = *table().model();
    const auto summary = [&] { return model.index(0, TrackedChangesModel::Summary).data().toString(); };
    ASSERT_TRUE(wait([&] { return !summary().isEmpty(); }));
    EXPECT_FALSE(summary().contains(u"hunter2") || summary().contains(u"swordfish"));

    press("markAllSeen");
    closeConnection();
    openConnection();
    EXPECT_TRUE(lists("Changed /config/payment/application.yml the protected value was not stored\n"));
    select(0);
    press("restoreTracked");
    EXPECT_TRUE(reviewShows("their earlier versions are not recorded"));
    EXPECT_FALSE(settledReview().review().canApply());
    settledReview().reject();
}

TEST_F(TrackingWindow, ASecondTabTracksTooAndStatesWhoStores) {
    track();
    console->histories().folder().flush();
    openConnection();
    EXPECT_TRUE(statusHas(u"Another tab or console is storing the versions."));
    setByOther("/config/orders/retry.max", "30");
    EXPECT_TRUE(lists("● Changed /config/orders/retry.max 3 → 30\n"));
}

TEST_F(TrackingWindow, StoppingDeletesTheVersionsAndClosesTheSecondSession) {
    track();
    runTrackCommand("/config/orders");
    EXPECT_TRUE(notice().contains(u"already tracked as part of /config"));

    runTrackCommand("/config");
    child<QPushButton>("confirmAction", shown<QDialog>())->click();
    EXPECT_TRUE(tracked().subtrees().empty());
    EXPECT_EQ(console->session()->findChild<Session*>(), nullptr);

    HistoryFolder& histories = console->histories().folder();
    histories.flush();
    const zk::undo::ChangeHistory history = histories.history(Journal::of(*console->session()).key());
    EXPECT_TRUE(tracking::TimelineStore::allIn(history).empty());
}

TEST_F(TrackingWindow, AnInactiveWindowNotifiesWithoutValues) {
    track();
    QSignalSpy due(console->window().findChild<ChangeNotifier*>(), &ChangeNotifier::notificationDue);
    QWindow elsewhere;
    elsewhere.show();
    elsewhere.requestActivate();
    ASSERT_TRUE(wait([] { return QApplication::activeWindow() == nullptr; }));

    setByOther("/config/orders/retry.max", "30");
    ASSERT_TRUE(wait([&] { return tracked().unseen() == 1; }));
    setByOther("/config/orders/retry.max", "31");
    ASSERT_TRUE(wait([&] { return tracked().unseen() == 2; }));
    ASSERT_EQ(due.count(), 1);
    EXPECT_EQ(due.at(0).at(0).toString(), u"1 change in orders: /config");
}

TEST(ChangeNotifier, ChangesDuringThePauseAreReportedTogetherAfterIt) {
    ChangeNotifier notifier(nullptr, std::chrono::milliseconds(1));
    QSignalSpy due(&notifier, &ChangeNotifier::notificationDue);
    for (const char* place : {"/a", "/a", "/b"})
        notifier.add(QLatin1String(place), 2);
    EXPECT_EQ(due.count(), 1);

    ASSERT_TRUE(due.wait(kPatienceMs));
    EXPECT_EQ(due.at(1).at(0).toString(), u"4 changes in /a, /b");
}

} // namespace
} // namespace viv::test
