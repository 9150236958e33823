// A write happens when and where the user expects it, or not at all. The table below has each state in which
// a tab cannot write. Its test finds the commands in the registry, so it also runs those that are added
// later.
#include "tests/ui/support/states_window.h"
#include "tests/ui/support/tamer.h"

#include "local/ask_and_wait.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/changes/models/plan_run.h"
#include "ui/connections/views/authenticate_dialog.h"
#include "ui/labs/views/lab_settings_dialog.h"
#include "ui/shell/views/shell_panel.h"
#include "ui/tree/views/create_dialog.h"
#include "ui/znode/views/children_page.h"
#include "ui/znode/views/loading_cover.h"

#include <QDir>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QSignalSpy>
#include <QSpinBox>

#include <atomic>

namespace viv::test {
namespace {

enum class TabState { Disconnected, NoQuorum, Expired, Locked, LabStopped, LabGone, PortTaken };

struct StateRow {
    const char* name;
    TabState state;
    const char* reason; // The start of what Session::whyNot() reports.
};

constexpr StateRow kStateRows[] = {
    {"Disconnected", TabState::Disconnected, "There is no connection"},
    {"NoQuorum", TabState::NoQuorum, "No quorum"},
    {"Expired", TabState::Expired, "There is no connection"},
    {"Locked", TabState::Locked, "This connection is read-only"},
    {"LabStopped", TabState::LabStopped, "The lab is stopped"},
    {"LabGone", TabState::LabGone, "The lab no longer exists"},
    {"PortTaken", TabState::PortTaken, "The lab is stopped"},
};

std::ostream& operator<<(std::ostream& out, const StateRow& row) {
    return out << row.name;
}

class States : public StatesWindow {
  protected:
    // Starts another server on the port of the stopped lab. It has the same znodes, and a higher zxid, so it
    // would admit the tab's session at once.
    void takePort() {
        zk::ensemble::LabOptions same;
        same.data = zk::ensemble::LabOptions::Data::Memory;
        same.servers = 1;
        same.clientPort = lab().servers().servers().front().clientPort;
        const auto opened = zk::local::openLab(same);
        ASSERT_TRUE(opened) << opened.error().message();
        other = opened->ensemble;
        ASSERT_TRUE(zk::local::askAndWait([this](const auto& done) { other->actOnAll(Verb::Start, done); }));

        for (const char* path : {"/app", "/app/config", "/app/config/a", "/app/config/b"})
            make(path, "old");
        for (int index = 0; index < 20; ++index)
            make("/filler" + std::to_string(index));
        second.reset();
    }
    // Waits until the tab has tried to connect once more, from start to end.
    void awaitAttempt() {
        const std::size_t failed = session().status().failedAttempts;
        ASSERT_TRUE(
            wait([&] { return session().connected() || session().status().failedAttempts > failed + 1; }));
    }

    std::shared_ptr<zk::ensemble::Ensemble> other;
};

class WritesInEachState : public States, public testing::WithParamInterface<StateRow> {
  protected:
    void SetUp() override {
        ours.servers = state == TabState::NoQuorum ? 3 : 1;
        isHostedElsewhere = state == TabState::LabGone;
        ASSERT_NO_FATAL_FAILURE(start());
        if (state == TabState::Disconnected || state == TabState::Expired) openPlainTab();
        giveEachCommandSomethingToWrite();
    }
    void openPlainTab() {
        zk::client::Options plain = options();
        plain.expiresByItself = state == TabState::Expired;
        if (plain.expiresByItself) plain.sessionTimeout = std::chrono::seconds(4);
        console->connectTo(plain, {});
        ASSERT_TRUE(connected());
        ASSERT_TRUE(go("/app/config"));
    }
    void giveEachCommandSomethingToWrite() {
        type("saved");
        page().save();
        ASSERT_TRUE(wait([this] { return Journal::of(session()).newest() >= 0; }));
        ASSERT_EQ(
            PendingChanges::of(session()).add(zk::client::CreateOp{"/pending", "", zk::jute::openAcl()}, {}),
            QString());
        tree().copyPaths({"/app/config/a"}, QStringLiteral("/app/config/a"));
        window().showSearch(); // This registers the commands of its results.
    }

    void enterState() {
        switch (state) {
        case TabState::Disconnected:
        case TabState::LabStopped: return stopLab();
        case TabState::Locked: return session().setReadOnly(true);
        case TabState::NoQuorum:
            lab().ensemble()->act(Verb::Stop, 1);
            lab().ensemble()->act(Verb::Stop, 2);
            // Until a leader notices that it is alone, it accepts sessions, and logs their writes.
            ASSERT_TRUE(wait([this] {
                return std::ranges::none_of(lab().servers().servers(), &zk::ensemble::ServerView::serving);
            }));
            return;
        case TabState::Expired: {
            QSignalSpy renewed(&session(), &Session::renewed);
            stopLab();
            ASSERT_TRUE(wait([&] { return !renewed.isEmpty(); }));
            return;
        }
        case TabState::LabGone:
            ASSERT_EQ(viv("down"), 0);
            ASSERT_TRUE(QDir(folder.path()).rename(QStringLiteral("lab"), QStringLiteral("moved")));
            return;
        case TabState::PortTaken:
            stopLab();
            takePort();
            otherBefore = versionsOn(options());
            return awaitAttempt();
        }
    }
    void leaveState() {
        if (state == TabState::Locked) return session().setReadOnly(false);
        if (state == TabState::LabGone) {
            ASSERT_TRUE(QDir(folder.path()).rename(QStringLiteral("moved"), QStringLiteral("lab")));
            ASSERT_EQ(viv("up --detach"), 0);
            return;
        }
        if (other) {
            EXPECT_EQ(versionsOn(options()), otherBefore);
            other.reset();
        }
        actOnAll(Verb::Start);
    }

    // The commands of the Edit and Znode menus are included in case one has not declared that it writes.
    QList<QPointer<CommandAction>> writingCommands() {
        using enum MenuSection;
        QList<QPointer<CommandAction>> found;
        for (CommandAction* each : window().registry().commands())
            if (each->need() >= Need::Review) found += each;
        for (CommandAction* each : window().registry().commands()) {
            const bool isInMenu = (each->section >= EditChanges && each->section <= EditValue) ||
                                  (each->section >= ZnodeCreate && each->section <= ZnodeMore);
            if (isInMenu && !found.contains(each)) found += each;
        }
        return found;
    }
    // These dialogs are still open when the state changes, so their commands cannot refuse.
    void openDialogs() {
        for (const auto& each : writingCommands())
            if (each && (each->need() == Need::Review || each->section == MenuSection::ZnodeCreate))
                runCommand(*each);

        const auto isReading = [](ReviewDialog* each) {
            return each->review().stage() == Review::Stage::Reading;
        };
        ASSERT_TRUE(
            wait([&] { return std::ranges::none_of(window().findChildren<ReviewDialog*>(), isReading); }));
        ASSERT_GE(window().findChildren<ReviewDialog*>().size(), 3);
    }
    void runEverything() {
        const Tamer tamer;
        ASSERT_TRUE(wait([&] { return tamer.idle(); }));
        for (const auto& each : writingCommands()) {
            if (!each) continue;
            type("edited");
            runCommand(*each);
            ASSERT_TRUE(wait([&] { return tamer.idle(); })) << each->id.toStdString();
        }

        Shell& shell = window().findChild<ShellPanel*>()->shell();
        auto* line = window().findChild<ShellPanel*>()->findChild<QLineEdit*>(QStringLiteral("line"));
        line->setText(QStringLiteral("create /typed"));
        QTest::keyClick(line, Qt::Key_Return);
        ASSERT_TRUE(wait([&] { return !shell.busy(); }));
    }
    void expectRefusals() {
        const Need refused = state == TabState::Locked ? Need::Write : Need::Read;
        for (const auto& each : writingCommands()) {
            EXPECT_EQ(each->obstacle().has_value(), each->need() >= refused) << each->id.toStdString();
            EXPECT_FALSE(each->obstacle() && each->isAvailable()) << each->id.toStdString();
        }
    }

    const TabState state = GetParam().state;
    std::string otherBefore;
};

TEST_P(WritesInEachState, NothingIsWrittenLaterOrElsewhere) {
    ASSERT_NO_FATAL_FAILURE(openDialogs());
    const std::string before = versionsOn(options());

    ASSERT_NO_FATAL_FAILURE(enterState());
    ASSERT_TRUE(wait([this] {
        const auto obstacle = session().whyNot(Need::Write);
        return obstacle && obstacle->reason.startsWith(QLatin1String(GetParam().reason));
    })) << whyNot();
    expectRefusals();
    EXPECT_EQ(lab().summary().startsWith(u"Removed"), state == TabState::LabGone);
    ASSERT_NO_FATAL_FAILURE(runEverything());

    ASSERT_NO_FATAL_FAILURE(leaveState());
    ASSERT_NO_FATAL_FAILURE(settle());
    EXPECT_EQ(versionsOn(options()), before);
    EXPECT_FALSE(notice().contains(QLatin1String(GetParam().reason))) << notice().toStdString();
}

INSTANTIATE_TEST_SUITE_P(All, WritesInEachState, testing::ValuesIn(kStateRows),
                         [](const auto& row) { return row.param.name; });

// This shows that the previous test would notice a write.
TEST_F(States, ARefusedEditStaysAndCanBeSavedLater) {
    ASSERT_NO_FATAL_FAILURE(start());
    const std::string before = versionsOn(options());
    type("edited");
    stopLab();
    runCommand(*command("value.save"));
    EXPECT_TRUE(notifies("“Save the value” was not run. The lab is stopped."));
    EXPECT_EQ(child<QPushButton>("save")->toolTip(), QStringLiteral("The lab is stopped."));
    EXPECT_FALSE(child<QPushButton>("save")->isEnabled());

    actOnAll(Verb::Start);
    ASSERT_NO_FATAL_FAILURE(settle());
    EXPECT_EQ(versionsOn(options()), before);
    EXPECT_EQ(notice(),
              QStringLiteral("“Save the value” was not run. The connection was unavailable at that time."));
    runCommand(*command("value.save"));
    EXPECT_TRUE(wait([this] { return bytesOf("/app/config") == "edited"; }));
    EXPECT_NE(versionsOn(options()), before);
}

TEST_F(States, TheWritePathRefusesWithoutACommand) {
    ASSERT_NO_FATAL_FAILURE(start());
    stopLab();
    std::optional<zk::Result<void>> result;
    session().write([done = guarded(console.get(), [&](const zk::Result<void>& now) { result = now; })](
                        zk::client::Client& client) { client.remove("/app/config/a", -1, done); });
    ASSERT_TRUE(wait([&] { return result.has_value(); }));
    EXPECT_EQ(result.value().error().message(), "The lab is stopped.");
}

// The console has not noticed yet that the server does not respond.
TEST_F(States, DiscardAndCancelWithdrawWhatHasNotBeenSent) {
    ASSERT_NO_FATAL_FAILURE(start());
    const std::string before = versionsOn(options());
    actOnAll(Verb::Pause);

    type("edited");
    page().save();
    ASSERT_TRUE(wait([this] { return child<QLabel>("valueSummary")->text().contains(u"saving"); }));
    page().discard();
    EXPECT_FALSE(child<QLabel>("valueSummary")->text().contains(u"saving"));

    ASSERT_EQ(
        PendingChanges::of(session()).add(zk::client::CreateOp{"/pending", "", zk::jute::openAcl()}, {}),
        QString());
    runCommand(*command("changes.commit"));
    press("commit");
    press("cancel");

    tree().create();
    child<QLineEdit>("name", shown<CreateDialog>())->setText(QStringLiteral("new"));
    press("create");
    shown<CreateDialog>()->reject();

    actOnAll(Verb::Resume);
    ASSERT_NO_FATAL_FAILURE(settle());
    EXPECT_EQ(versionsOn(options()), before);
    EXPECT_EQ(PendingChanges::of(session()).rowCount(), 1);
}

TEST_F(States, AReturnToTheStoredValueWithdrawsTheSaveInEachView) {
    ASSERT_NO_FATAL_FAILURE(start());
    const std::string before = versionsOn(options());
    ChildrenPage& children = page().childrenPage();
    page().tabs().setCurrentWidget(&children);
    ASSERT_TRUE(wait([&] { return children.model().rowCount() > 0 && children.model().dataAt(0); }));
    actOnAll(Verb::Pause);

    for (const char* text : {"new", "old"}) {
        children.editor().open(session(), 0);
        QWidget* field = window().focusWidget();
        ASSERT_TRUE(field->inherits("QLineEdit"));
        QTest::keyClicks(field, QString::fromLatin1(text));
        EXPECT_EQ(page().unsaved(), text == std::string("new") ? 1 : 0);
        QTest::keyClick(field, Qt::Key_Return);
    }

    page().tabs().setCurrentWidget(&page().valuePage());
    type("new");
    page().save();
    ASSERT_TRUE(wait([this] { return child<QLabel>("valueSummary")->text().contains(u"saving"); }));
    type("old");
    EXPECT_FALSE(child<QLabel>("valueSummary")->text().contains(u"saving"));

    AclPage& acl = page().aclPage();
    page().tabs().setCurrentWidget(&acl);
    acl.model().add({zk::jute::kPermRead, {"ip", "10.0.0.1"}});
    press("aclApply");
    acl.model().remove(1);
    EXPECT_EQ(page().unsaved(), 0);

    actOnAll(Verb::Resume);
    ASSERT_NO_FATAL_FAILURE(settle());
    EXPECT_EQ(versionsOn(options()), before);
    EXPECT_EQ(page().unsaved(), 0);
}

TEST_F(States, ASecondSaveReplacesOneThatHasNotBeenSent) {
    ASSERT_NO_FATAL_FAILURE(start());
    actOnAll(Verb::Pause);

    for (const char* text : {"first", "second"}) {
        type(text);
        page().save();
    }

    AclPage& acl = page().aclPage();
    page().tabs().setCurrentWidget(&acl);
    for (const char* address : {"10.0.0.1", "10.0.0.2"}) {
        acl.model().add({zk::jute::kPermRead, {"ip", address}});
        press("aclApply");
    }

    actOnAll(Verb::Resume);
    ASSERT_TRUE(wait([this] { return page().unsaved() == 0; }));
    EXPECT_EQ(bytesOf("/app/config"), "second");
    EXPECT_EQ(acl.readAcl().size(), 3U);
    EXPECT_NE(versionsOn(options()).find("/app/config (1, 1, 2)"), std::string::npos);
}

TEST_F(States, StopDoesNotWaitForAServerThatDoesNotRespond) {
    ASSERT_NO_FATAL_FAILURE(start());
    const std::string before = versionsOn(options());
    ReviewDialog& dialog = reviewDeletion();
    actOnAll(Verb::Pause);
    press("delete");

    press("cancel");
    EXPECT_TRUE(dialog.review().status().contains(u"The operation is stopping"));
    EXPECT_EQ(child<QPushButton>("cancel", &dialog)->text(), QStringLiteral("Close"));
    press("cancel");
    EXPECT_FALSE(dialog.isVisible());

    actOnAll(Verb::Resume);
    ASSERT_NO_FATAL_FAILURE(settle());
    EXPECT_EQ(versionsOn(options()), before);
}

// The second half of a move can start without a connection.
TEST_F(States, ARunThatWaitsForAConnectionCanBeStoppedAndOtherwiseResumes) {
    ASSERT_NO_FATAL_FAILURE(start());
    const auto deletion = reviewDeletion().review().model().sharedPlan();
    const auto startRun = [&] { return new PlanRun(session(), deletion, {[](auto&&...) {}}); };
    stopLab();

    const QPointer<PlanRun> stopped = startRun();
    ASSERT_TRUE(wait([&] { return stopped->result().progress.stage == plan::Progress::Stage::Waiting; }));
    stopped->stop();
    ASSERT_TRUE(wait([&] { return stopped.isNull(); }));

    startRun();
    actOnAll(Verb::Start);
    ASSERT_NO_FATAL_FAILURE(settle());
    EXPECT_FALSE(exists("/app/config"));
}

// Returns the number of fields in which the user can type or choose.
int editableFieldsOf(const QDialog& dialog) {
    return int(std::ranges::count_if(dialog.findChildren<QWidget*>(), [&dialog](const QWidget* widget) {
        const bool isField = widget->inherits("QLineEdit") || widget->inherits("QPlainTextEdit") ||
                             widget->inherits("QComboBox") || widget->inherits("QCheckBox");
        return isField && widget->isVisibleTo(&dialog) && widget->isEnabled();
    }));
}

TEST_F(States, ADialogAcceptsNoInputWhileItsRequestIsInFlight) {
    ASSERT_NO_FATAL_FAILURE(start());
    auto* create = new CreateDialog(session(), "/app", &console->window());
    create->open();
    child<QLineEdit>("name", create)->setText(QStringLiteral("config")); // It exists, so the request fails.
    const int editable = editableFieldsOf(*create);
    child<QPushButton>("create", create)->click();
    EXPECT_EQ(editableFieldsOf(*create), 0);
    EXPECT_EQ(create->focusWidget(), create);
    ASSERT_TRUE(wait([&] { return editableFieldsOf(*create) == editable; }));
    EXPECT_EQ(create->focusWidget(), child<QLineEdit>("name", create));
    create->reject();

    const QPointer login = new AuthenticateDialog(session(), QStringLiteral("/app"), &console->window());
    login->open();
    child<QLineEdit>("user", login)->setText(QStringLiteral("alice"));
    child<QPushButton>("yes", login)->click();
    EXPECT_EQ(editableFieldsOf(*login), 0);
    ASSERT_TRUE(wait([&] { return login.isNull(); }));

    stopLab();
    const QPointer settings = new LabSettingsDialog(lab(), &console->window());
    settings->open();
    settings->findChild<QSpinBox*>()->stepUp();
    child<QPushButton>("applySettings", settings)->click();
    EXPECT_EQ(editableFieldsOf(*settings), 0);
    EXPECT_TRUE(wait([&] { return settings.isNull() || editableFieldsOf(*settings) > 0; }));
}

TEST_F(States, AnUnreadZnodeReportsTheOutageAndStillShowsItsPendingValue) {
    ASSERT_NO_FATAL_FAILURE(start());
    Image before;
    before.path = "/app/config/a";
    before.bytes = "old";
    before.stat.version = 0;
    PendingChanges& pending = PendingChanges::of(session());
    ASSERT_EQ(pending.add(zk::client::SetDataOp{before.path, "pending", 0}, before), QString());
    stopLab();

    page().open(before.path);
    const auto* cover = page().findChild<LoadingCover*>();
    EXPECT_TRUE(cover->text().contains(u"The lab is stopped")) << cover->text().toStdString();

    pending.returnToEditor(before.path);
    ASSERT_TRUE(wait([&] { return cover->isHidden(); }));
    EXPECT_EQ(editor().edit().toPlainText(), QStringLiteral("pending"));
}

TEST_F(States, ADialogOffersTheRemedyAndKeepsWhatWasTyped) {
    ASSERT_NO_FATAL_FAILURE(start());
    tree().create();
    auto* dialog = shown<CreateDialog>();
    child<QLineEdit>("name", dialog)->setText(QStringLiteral("new"));
    child<QPlainTextEdit>("newValue", dialog)->setPlainText(QStringLiteral("typed"));

    session().setReadOnly(true);
    EXPECT_FALSE(child<QPushButton>("create", dialog)->isEnabled());
    EXPECT_TRUE(child<QWidget>("lock", dialog)->isVisible());
    session().setReadOnly(false);

    stopLab();
    EXPECT_EQ(child<QLabel>("obstacle", dialog)->text(), QStringLiteral("lab: The lab is stopped."));
    press("obstacleRemedy");
    press("create");
    EXPECT_TRUE(wait([this] { return bytesOf("/app/config/new") == "typed"; }));
}

TEST_F(States, AnotherServerOnTheLabsPortIsNotTheLab) {
    ASSERT_NO_FATAL_FAILURE(start());
    connectAgain(false);
    EXPECT_EQ(console->lab(), &lab());
    stopLab();
    EXPECT_EQ(console->lab(), &lab());

    ASSERT_NO_FATAL_FAILURE(takePort());
    ASSERT_TRUE(connected());
    EXPECT_EQ(console->lab(), nullptr);
    EXPECT_FALSE(command("lab.samples")->isAvailable());
    EXPECT_FALSE(lab().session()->connected());
}

TEST_F(States, AConnectionMadeBeforeTheLabReportedItsEndIsDropped) {
    ASSERT_NO_FATAL_FAILURE(start());
    stopLab();
    ASSERT_NO_FATAL_FAILURE(takePort());

    const zk::client::Address address = session().options().connect.servers.front();
    LabDialer& dialer = lab().dialer();
    dialer.setPorts({address.port});
    const auto isConnected = std::make_shared<std::atomic<bool>>(false);
    const auto connection = dialer.dial(session().options(), [isConnected](const zk::client::Status& status) {
        *isConnected = status.state == zk::client::SessionState::Connected;
    });
    ASSERT_TRUE(wait([&] {
        dialer.setPorts({address.port}); // The lab corrects the ports whenever its view changes.
        return isConnected->load();
    }));

    dialer.setPorts({});
    connection->use([](zk::client::Client& client) { client.sync("/", [](const auto&) {}); });
    EXPECT_TRUE(wait([&] { return !*isConnected; }));
}

TEST_F(States, OperateDoesNotContactAnotherServerOnTheLabsPort) {
    ASSERT_NO_FATAL_FAILURE(start());
    zk::health::Monitor& monitor = health().monitor();
    stopLab();
    ASSERT_NO_FATAL_FAILURE(takePort());

    std::optional<zk::health::Reply> reply;
    monitor.send({.name = "srvr"}, std::nullopt,
                 guarded(&window(), [&reply](zk::health::Reply received) { reply = std::move(received); }),
                 nullptr);
    ASSERT_TRUE(wait([&] { return reply.has_value(); }));
    EXPECT_EQ(reply->text, "");
    EXPECT_NE(reply->problem.english().find("the server is not running"), std::string::npos);
}

TEST_F(States, AServerBehindATunnelIsNotTheLab) {
    ASSERT_NO_FATAL_FAILURE(start());
    zk::client::Options remote = options();
    remote.tunnel.emplace();
    console->connectTo(remote, {});
    EXPECT_EQ(console->lab(), nullptr);
}

TEST_F(States, ATabFollowsAResetInAnotherProcess) {
    isHostedElsewhere = true;
    ASSERT_NO_FATAL_FAILURE(start());
    const zk::SessionId former = session().status().session;
    ASSERT_TRUE(go("/app/config/b"));

    ASSERT_EQ(viv("reset --yes"), 0);
    ASSERT_TRUE(wait([&] { return session().connected() && session().status().session != former; }));
}

} // namespace
} // namespace viv::test
