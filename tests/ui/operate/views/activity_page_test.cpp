// The Activity page with a real server.
#include "tests/ui/support/lab_window.h"

#include "ui/bridge/text.h"
#include "ui/changes/models/value_history.h"
#include "ui/common/views/table.h"
#include "ui/operate/models/activity_tables.h"
#include "ui/operate/views/activity_page.h"

#include <QLabel>
#include <QLineEdit>

namespace viv::test {
namespace {

class ActivityLive : public LabWindow {
  protected:
    void follow(const std::string& path) {
        activity = &operate<ActivityPage>(OperatePage::Activity);
        changes = child<Table>("activityTable", activity);
        activity->follow(path);
        ASSERT_TRUE(wait([&] { return status().startsWith(QLatin1String("Following")); }));
        ASSERT_TRUE(wait([&] { return !status().contains(QLatin1String("Reading")); }));
    }
    QString status() { return child<QLabel>("activityStatus", activity)->text(); }
    // Returns a row without its time, with bars between the cells.
    std::string row(int number) {
        std::string text;
        for (int column = ActivityTable::Kind; column < ActivityTable::Columns; ++column)
            text += changes->model()->index(number, column).data().toString().toStdString() + '|';
        return text;
    }
    bool newestIs(const std::string& text) {
        return wait([&] { return row(0) == text; });
    }

    ActivityPage* activity = nullptr;
    Table* changes = nullptr;
};

TEST_F(ActivityLive, ProposesTheZnodeThatIsOpenInBrowse) {
    make("/app");
    ASSERT_TRUE(go("/app"));
    const auto* path = child<QLineEdit>("activityPath", &operate<ActivityPage>(OperatePage::Activity));
    EXPECT_TRUE(wait([&] { return path->text() == u"/app"; }));
}

TEST_F(ActivityLive, ListsChangesWithTheirValuesAndLeavesTheTreesWatchesAlone) {
    make("/app");
    make("/app/db", R"({"host": "10.0.0.7", "port": 5432})");
    ASSERT_TRUE(go("/app"));
    follow("/app");
    setByOther("/app/db", R"({"host": "10.0.0.8", "port": 5432})");
    ASSERT_TRUE(newestIs(R"(Changed|/app/db|…0.0.0.7", "port": 5432}|…0.0.0.8", "port": 5432}||)")) << row(0);
    changes->setCurrentIndex(changes->model()->index(0, 0));
    make("/elsewhere");
    make("/app/lock", "me", zk::jute::CreateMode::Ephemeral);
    ASSERT_TRUE(newestIs("Created|/app/lock||me|" + zk::hex(second->status().session) + '|')) << row(0);
    EXPECT_EQ(changes->model()->rowCount(), 2);
    EXPECT_TRUE(child<CodeEditor>("activityOld", activity)->toPlainText().contains(QLatin1String("0.7")));
    EXPECT_EQ(ValueHistory::of(*console->session()).versionsOf("/app/db").size(), 2U);

    // The watch on Browse's session still fires after the feed has stopped.
    Session& browse = *console->session();
    bool listed = false, fired = false;
    QObject receiver;
    QObject::connect(&browse, &Session::watchFired, &receiver,
                     [&](zk::jute::EventType type, const std::string& path) {
                         fired |= type == zk::jute::EventType::ChildrenChanged && path == "/app";
                     });
    browse.children("/app", true, &receiver, [&](const auto&) { listed = true; });
    ASSERT_TRUE(wait([&] { return listed; }));
    press("activityStart");
    ASSERT_TRUE(wait([&] { return browse.findChildren<Session*>().isEmpty(); }));
    make("/app/later");
    EXPECT_TRUE(wait([&] { return fired; }));
    EXPECT_EQ(changes->model()->rowCount(), 2);
}

TEST_F(ActivityLive, CountsAFloodUnderItsParentAndListsOnlyAPartOfIt) {
    const int flood =
        qEnvironmentVariableIsSet("VIV_FLOOD") ? qEnvironmentVariableIntValue("VIV_FLOOD") : 5'000;
    make("/queue");
    follow("/");

    const std::vector<zk::client::Op> batch(
        1000, zk::client::CreateOp{
                  "/queue/job-", "x", zk::jute::openAcl(), zk::jute::CreateMode::PersistentSequential, {}});
    for (int made = 0; made < flood; made += 1000) {
        ASSERT_TRUE(ask<std::vector<zk::client::OpOutcome>>(
            [&](auto& client, auto done) { client.multi(batch, done); }));
        QCoreApplication::processEvents();
    }

    const QAbstractItemModel& busiest = *child<Table>("busiestTable", activity)->model();
    ASSERT_TRUE(wait([&] {
        return busiest.index(0, BusiestTable::Total).data().toString() == countText(std::size_t(flood));
    }));
    EXPECT_EQ(busiest.index(0, BusiestTable::Path).data().toString(), QStringLiteral("/queue/*"));
    EXPECT_LT(changes->model()->rowCount(), flood / 2);

    child<QLineEdit>("activityFilter", activity)->setText(QStringLiteral("no such path"));
    EXPECT_TRUE(wait([&] { return row(0).find("changes not listed") != std::string::npos; })) << row(0);
}

TEST_F(ActivityLive, ALongPathGetsTheWidthThatTheValuesDoNotNeed) {
    follow("/");
    make('/' + std::string(200, 'p'));
    EXPECT_TRUE(wait([&] {
        return changes->columnWidth(ActivityTable::Path) >
                   2 * changes->columnWidth(ActivityTable::NewValue) &&
               changes->model()->rowCount() == 1;
    }));
}

TEST_F(ActivityLive, MarksTheGapAndContinuesInANewSession) {
    make("/a", "one");
    follow("/a");
    Session& own = *console->session()->findChild<Session*>();
    EXPECT_TRUE(own.readOnly());
    own.goTo(own.options().connect.servers); // Replaces the session, as an expiry does.
    ASSERT_TRUE(newestIs("Gap|Reconnected||||")) << row(0);
    EXPECT_EQ(row(1), "Gap|Connection lost||||");
    ASSERT_TRUE(wait([&] { return !status().contains(QLatin1String("Reading")); }));
    setByOther("/a", "two");
    EXPECT_TRUE(newestIs("Changed|/a|one|two||")) << row(0);
    activity->follow("no/slash");
    EXPECT_TRUE(child<QLabel>("pageNotice", activity)->text().contains(QLatin1String("no/slash")));
}

TEST_F(ActivityLive, SurvivesAChangeOfLanguage) {
    make("/a", "one");
    follow("/a");
    child<QLineEdit>("activityFilter", activity)->setText(QStringLiteral("a"));
    setByOther("/a", "two");
    ASSERT_TRUE(newestIs("Changed|/a|one|two||"));
    for (const char* language : {"zh_CN", "en"}) {
        const QPointer<ActivityPage> old = activity;
        console->settings().set(Choice::Language, QString::fromLatin1(language));
        ASSERT_TRUE(wait([&] { return old.isNull(); }));
        activity = &operate<ActivityPage>(OperatePage::Activity);
    }
    changes = child<Table>("activityTable", activity);
    EXPECT_EQ(child<QLineEdit>("activityFilter", activity)->text(), u"a");
    setByOther("/a", "three");
    EXPECT_TRUE(newestIs("Changed|/a|two|three||"));
    EXPECT_EQ(row(1), "Changed|/a|one|two||");
}

} // namespace
} // namespace viv::test
