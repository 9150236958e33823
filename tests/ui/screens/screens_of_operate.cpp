// The pages and dialogs of the Operate workspace. The znodes are on real servers. The health reports come
// from the real rules, applied to invented samples of an ensemble in which one disk has become slow.
#include "tests/ui/screens/tour.h"

#include "tests/ui/support/archive_writes.h"
#include "tests/ui/support/foreign_ensemble.h"
#include "tests/ui/support/shown_child.h"
#include "ui/browser/views/compare_dialog.h"
#include "ui/monitoring/models/ensemble_health.h"
#include "ui/monitoring/views/monitor_settings_dialog.h"
#include "ui/operate/views/activity_page.h"
#include "ui/operate/views/ensemble_pages.h"
#include "ui/operate/views/gaps_dialog.h"
#include "ui/operate/views/member_dialog.h"
#include "ui/operate/views/operate_workspace.h"
#include "ui/operate/views/sessions_page.h"
#include "ui/value/views/code_editor.h"

#include <QComboBox>
#include <QToolButton>

#include <cmath>

namespace viv::test {
namespace {

class InventedEnsemble {
  public:
    static constexpr zk::SessionId kBusiestSession = 0x100000a3c5e0001;

    // The last of `polls` polls happens now.
    InventedEnsemble(const Tour& tour, int polls, bool troubled)
        : tour_(tour), polls_(polls), troubled_(troubled) {
        zk::health::Membership membership{{}, 3};
        for (const zk::health::MemberInfo& member : healthyThreeMembers().members)
            membership.members.push_back(member);
        tracker_.setMembership(membership);
        members_ = membership.members;
    }

    void publishAll(const FakeMonitorService::Record& monitor) {
        for (poll_ = 0; poll_ < polls_; ++poll_) {
            for (const zk::health::MemberInfo& member : members_)
                tracker_.addSample(member.address, sample(int(*member.id)));
            std::vector<zk::health::ZnodeSize> large;
            if (const std::int64_t children = 41'700 + poll_ / 6; troubled_)
                large.push_back({tour_.word("/jobs/queue"), 0, children, children * 21, children});
            tracker_.addSurvey(large, now());
            tracker_.addTiming(
                {zk::health::Timing::Request::Sync, members_[0].address, std::chrono::milliseconds(2)},
                false);
            monitor.publish(tracker_.report(now(), time()));
            if (poll_ % 10 == 9) HealthArchive::waitForWrites(); // The archive's queue is bounded.
        }
    }

  private:
    zk::Instant now() const { return zk::Instant(std::chrono::seconds(1000 + 5 * poll_)); }
    zk::WallTime time() const { return {end_ - 5000 * std::int64_t(polls_ - 1 - poll_)}; }

    zk::health::Sample sample(int id) {
        const int electionAt = polls_ > 500 ? polls_ / 5 : -1;
        const bool elected = poll_ > electionAt, incident = troubled_ && poll_ > polls_ * 2 / 3;
        const bool slow = incident && id == 2;
        const double noise = 1 + 0.08 * std::sin(poll_ * 0.21 + id) + 0.05 * std::sin(poll_ * 0.57 * id);
        const int usualClients = 36 + id + (incident ? 11 : 0) + (poll_ / (23 + 7 * id)) % 2;
        const int clients = slow ? 17 : usualClients;

        zk::health::Sample made;
        made.at = now();
        made.time = time();
        const int leader = elected ? 3 : 1;
        made.state = id == leader ? zk::health::State::Leading : zk::health::State::Following;
        made.product = zk::health::Product::Apache;
        made.version = "3.9.7";
        const int commits = elected ? 400 * (poll_ - electionAt) : 90'000 + 400 * poll_;
        made.zxid = zk::Zxid(elected ? 7 : 6, std::uint32_t(commits));
        made.sources = {true, true, id != 3, false};

        auto& totals = totals_[id];
        for (const auto& [name, step] :
             std::map<std::string, double>{{"cnt_fsynctime", 100},
                                           {"sum_fsynctime", 100 * (slow ? 840 : 2) * noise},
                                           {"cnt_updatelatency", 400},
                                           {"sum_updatelatency", 400 * (slow ? 880 : 1.1) * noise},
                                           {"cnt_readlatency", 0},
                                           {"sum_readlatency", 0},
                                           {"packets_received", 2000},
                                           {"packets_sent", 2000}})
            made.metrics[name] = totals[name] += step;

        made.metrics["outstanding_requests"] = slow ? 8 : 0;
        made.metrics["num_alive_connections"] = clients;
        made.metrics["znode_count"] = 182'044;
        made.metrics["watch_count"] = slow ? 3002 : 9000 + 310 * id;
        made.metrics["uptime"] = 41 * 86'400'000.0 + 5000 * poll_;
        made.metrics["datadir_size"] = made.metrics["logdir_size"] = 3e8;
        made.settings["maxClientCnxns"] = "60";
        if (made.sources.cons) made.connections = connections(id);
        return made;
    }

    std::vector<zk::health::ClientConnection> connections(int id) const {
        std::vector<zk::health::ClientConnection> all(8);
        for (int index = 0; index < int(all.size()); ++index) {
            zk::health::ClientConnection& each = all[std::size_t(index)];
            each.session = kBusiestSession + (zk::SessionId(id - 1) << 56) + index;
            each.host = "10.2.0." + std::to_string(17 + 8 * (id - 1) + index);
            each.port = std::uint16_t(41'200 + 977 * index + 31 * id);
            each.timeoutMs = index % 3 == 0 ? 30'000 : 18'000;
            each.received = each.sent = std::int64_t(poll_) * 600 / (id + index * index);
        }
        return all;
    }

    const Tour& tour_;
    const int polls_;
    const bool troubled_;
    const std::int64_t end_ = QDateTime::currentMSecsSinceEpoch();
    int poll_ = 0;
    zk::health::Tracker tracker_{std::chrono::seconds(5), zk::health::kDefaultPacketLimit};
    std::vector<zk::health::MemberInfo> members_;
    std::map<int, std::map<std::string, double>> totals_;
};

// Opens a saved connection, but to the given servers.
void openAs(Tour& tour, const char* name, const zk::ensemble::Ensemble& servers) {
    zk::client::Options options;
    options.connect = *zk::client::parseConnectString(servers.view().connectString);
    const Connections& saved = tour.console->saved();
    for (int row = 0; row < saved.rowCount(); ++row)
        if (saved.at(row).name == tour.text(name)) tour.console->connectTo(options, saved.at(row));
    ASSERT_TRUE(tour.wait([&] { return tour.session().connected(); }));
    for (const char* path : {"/app", "/app/config", "/jobs", "/jobs/queue"})
        tour.create(path);
}

QWidget& openPage(Tour& tour, OperatePage page) {
    tour.window().showOperate(page);
    return *tour.window().operate()->currentPage();
}

// Waits until the table has this many rows, and selects the first one.
void selectFirstRow(Tour& tour, const char* table, int rows = 1) {
    QTreeView* view = nullptr;
    ASSERT_TRUE(tour.wait([&] {
        view = shownChild<QTreeView>(tour.window(), table);
        return view != nullptr && view->model() != nullptr && view->model()->rowCount() >= rows;
    })) << table;
    view->setCurrentIndex(view->model()->index(0, 0));
}

void healthScreens(Tour& tour) {
    tour.look("browse-connection", tour.window());
    tour.raise("zxids");
    tour.look("browse-connection-chart", tour.window());

    QWidget& page = openPage(tour, OperatePage::Health);
    awaitArchiveWrites();
    tour.look("operate", tour.window());
    for (QToolButton* button : tour.window().operate()->findChildren<QToolButton*>())
        if (button->menu() != nullptr && button->isVisible()) tour.look("menu-operate", *button->menu());

    auto* remedy = shownChild<QPushButton>(page, "showRemedy");
    ASSERT_NE(remedy, nullptr) << "the rules have found nothing";
    remedy->click();
    tour.look("operate-remedy", tour.window());

    tour.press("explainGaps", &page);
    tour.look("operate-gaps", *tour.dialog<GapsDialog>());
    tour.closeDialogs();

    tour.window().operate()->current()->showSettings();
    tour.look("operate-settings", *tour.dialog<MonitorSettingsDialog>());
    tour.closeDialogs();
}

void sessionScreens(Tour& tour) {
    static_cast<SessionsPage&>(openPage(tour, OperatePage::Sessions))
        .showSession(InventedEnsemble::kBusiestSession);
    awaitArchiveWrites();
    tour.look("operate-sessions", tour.window());

    QWidget& activity = openPage(tour, OperatePage::Activity);
    tour.look("operate-activity-empty", tour.window());
    static_cast<ActivityPage&>(activity).follow("/");
    const QAbstractItemModel& changes = *tour.child<QTreeView>("activityTable", &activity)->model();
    // The feed has started once it reports a change.
    for (int job = 0; job < 2000 && changes.rowCount() < 12; ++job) {
        tour.create("/jobs/queue/job-", "{\"order\": 10421}", zk::jute::CreateMode::PersistentSequential);
        tour.session().set(tour.word("/app/config/features"), tour.word(job % 2 ? "search=on" : "search=off"),
                           -1, &activity, [](const auto&) {});
    }
    selectFirstRow(tour, "activityTable");
    if (qEnvironmentVariableIsSet("VIV_PICTURES")) selectFirstRow(tour, "busiestTable");
    tour.look("operate-activity", tour.window());

    QWidget& commands = openPage(tour, OperatePage::Commands);
    tour.look("operate-commands-empty", tour.window());
    tour.press("commandSend", &commands);
    std::vector<zk::health::Reply> replies;
    for (const zk::health::Member& member : tour.console->health()->report()->members)
        replies.push_back(
            {static_cast<const zk::health::MemberInfo&>(member),
             tour.word("Latency min/avg/max: 0/1.2/48\nReceived: 1440210\nSent: 1440209\n"
                       "Connections: 48\nOutstanding: 0\nNode count: 182044\nMode: ") +
                 tour.word(member.state == zk::health::State::Leading ? "leader\n" : "follower\n"),
             {},
             std::chrono::milliseconds(3)});
    tour.monitors.reply(replies);
    tour.look("operate-commands", tour.window());
}

void treeScreens(Tour& tour) {
    QWidget& space = openPage(tour, OperatePage::Space);
    tour.look("operate-space-empty", tour.window());
    tour.press("spaceScan", &space);
    selectFirstRow(tour, "spaceTable");
    tour.look("operate-space", tour.window());

    CompareDialog::showFor(tour.window().connections(),
                           {.session = &tour.session(), .path = tour.word("/app")});
    auto* compare = tour.dialog<CompareDialog>();
    auto* source = tour.child<QComboBox>("compareFrom", compare);
    auto* destination = tour.child<QComboBox>("compareTo", compare);
    destination->setCurrentIndex(source->currentIndex());
    tour.look("compare-empty", *compare);

    source->setCurrentIndex(source->findText(tour.text("staging")));
    ASSERT_TRUE(tour.wait([&] { return compare->review().stage() == Review::Stage::Ready; }));
    compare->review().model().selectShown(true);
    ASSERT_TRUE(tour.wait([&] { return compare->findChild<CodeEditor*>()->toPlainText().contains(u'+'); }));
    tour.look("compare", *compare);
    tour.look("menu-compare-options", *tour.child<QPushButton>("compareOptions", compare)->menu());

    tour.session().setReadOnly(true);
    tour.look("compare-locked", *compare);
    tour.session().setReadOnly(false);
    tour.closeDialogs();
}

void memberScreens(Tour& tour) {
    QWidget& page = openPage(tour, OperatePage::Health);
    selectFirstRow(tour, "members");
    tour.lookAtContextMenu("menu-member", *tour.child<QTreeView>("members", &page));
    for (const auto& [button, name] :
         {std::pair("addMember", "operate-add-member"), {"removeMember", "operate-remove-member"}}) {
        tour.press(button, &page);
        auto* dialog = tour.dialog<MemberDialog>();
        ASSERT_TRUE(tour.wait([&] { return tour.child<QPushButton>("applyMembers", dialog)->isEnabled(); }));
        tour.look(name, *dialog);
        tour.closeDialogs();
    }
}

} // namespace

void operateScreens(Tour& tour) {
    const auto simulation = startForeignEnsemble(tour.stage(), 3),
               payments = startForeignEnsemble(tour.stage(), 1);
    openAs(tour, "staging", *simulation);
    tour.create("/app/config/db", "{\n  \"host\": \"10.0.1.7\",\n  \"port\": 5432,\n  \"pool\": 4\n}\n");
    tour.create("/app/config/tracing", "on");
    InventedEnsemble(tour, 3, false).publishAll(tour.monitors.last());
    openPage(tour, OperatePage::Health);
    tour.look("operate-healthy", tour.window());
    memberScreens(tour);
    tour.window().showWorkspace(nullptr);

    openAs(tour, "payments", *payments);
    tour.create("/app/config/db", "{\n  \"host\": \"10.0.0.7\",\n  \"port\": 5432,\n  \"pool\": 16\n}\n");
    tour.create("/app/config/features", "search=off");
    const int polls = qEnvironmentVariableIsSet("VIV_PICTURES") ? 720 : 45;
    InventedEnsemble(tour, polls, true).publishAll(tour.monitors.last());
    for (const auto screen : {healthScreens, sessionScreens, treeScreens})
        if (!testing::Test::HasFatalFailure()) screen(tour);
    tour.window().showWorkspace(nullptr);
    tour.console->closeSession(&tour.session());
    tour.console->closeSession(&tour.session());
}

} // namespace viv::test
