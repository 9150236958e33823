// Tests the classroom on a lab: it shows the events of the real servers, and its actions affect them.
#include "tests/ui/support/lab_window.h"

#include "ensemble/partition.h"
#include "local/ask_and_wait.h"
#include "ui/chart/views/history_plot.h"
#include "ui/chart/views/zxid_chart.h"
#include "ui/classroom/views/classroom_page.h"
#include "ui/classroom/views/recording_menu.h"
#include "ui/common/views/question.h"
#include "ui/common/views/success_message.h"
#include "ui/faults/views/partition_dialog.h"
#include "ui/labs/views/ensemble_panel.h"
#include "ui/replay/models/protocol_text.h"
#include "ui/replay/models/replay_text.h"
#include "ui/slides/views/diagram_view.h"
#include "ui/window/views/command_registry.h"

#include <QAction>
#include <QComboBox>
#include <QDir>
#include <QFile>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QToolButton>

#include <algorithm>
#include <set>
#include <vector>

namespace viv::test {
namespace {

using zk::trace::ServerState;

class Classroom : public OwnLabWindow {
  protected:
    Classroom() { ours.servers = 3; }
    void SetUp() override {
        LabWindow::SetUp();
        ASSERT_TRUE(wait([this] {
            return console->lab() != nullptr &&
                   console->lab()->quorumStatus().state() == QuorumStatus::State::Serving;
        }));
        classroom = &console->window().classroom();
        console->window().showWorkspace(classroom);
        ASSERT_EQ(classroom->model().lab(), console->lab()) << "The classroom opens on the running lab.";
        ASSERT_TRUE(wait([this] { return hasElections(1); }));
        playback().follow();
    }
    // The ensembles that the classroom offers.
    QComboBox* which() const {
        for (auto* each : classroom->findChildren<QComboBox*>())
            if (each->accessibleName() == QLatin1String("Ensemble to show")) return each;
        return nullptr;
    }
    // Returns the leader that the classroom shows, or 0.
    Sid leader() const {
        const Prediction now = classroom->ensemble()->scene().predict();
        return now.kind == Prediction::Kind::HasLeader
                   ? classroom->ensemble()->scene().idOf(now.leader).value()
                   : 0;
    }

    Playback& playback() const { return classroom->ensemble()->playback(); }
    const std::vector<Replay>& elections() const { return classroom->ensemble()->recording().elections(); }
    // Returns true if the lab has at least this many elections, and all of its running servers serve.
    bool hasElections(std::size_t count) const {
        return elections().size() >= count && !elections().back().inProgress &&
               std::ranges::all_of(classroom->ensemble()->servers(), [](const auto& server) {
                   return server.serving || !zk::ensemble::isRunning(server.state);
               });
    }
    void click(const char* name) { child<QPushButton>(name, classroom)->click(); }
    // Runs a command as the menu bar would. Returns false if it is not available.
    bool run(const char* id) {
        for (CommandAction* command : console->window().registry().commands())
            if (command->id == QLatin1String(id) && command->isAvailable()) {
                command->trigger();
                return true;
            }
        return false;
    }

    ClassroomPage* classroom = nullptr;
};

TEST_F(Classroom, ShowsTheElectedLeaderOfALabAndTheReason) {
    ClassroomEnsemble& ensemble = *classroom->ensemble();
    ensemble.playback().setSlowness(1);
    ASSERT_TRUE(wait([this] { return leader() != 0; }));
    const Sid first = leader();
    ensemble.act(ClassroomEnsemble::Verb::Crash, first);
    ASSERT_TRUE(wait([&] { return leader() != 0 && leader() != first; }));
    EXPECT_EQ(ensemble.scene().servers.at(first).state, ServerState::Crashed);
    EXPECT_EQ(ensemble.scene().predict().leader, leader());
    EXPECT_FALSE(ensemble.recording().messages().empty());
}

TEST_F(Classroom, ReplaysAFailoverUnderLoadAndThenTheRejoiningServer) {
    using Kind = ReplayStep::Kind;
    console->lab()->load().setRunning(true);
    ASSERT_TRUE(wait([this] { return classroom->ensemble()->scene().servers.at(1).zxid->counter() > 30; }));
    EXPECT_TRUE(playback().isFollowing());
    const std::size_t before = elections().size();
    const Sid crashed = leader();
    playback().setPace(Playback::Pace::Manual);
    click("classroom.crashLeader");
    ASSERT_TRUE(wait([&] { return hasElections(before + 1); }));
    EXPECT_TRUE(child<QLabel>("replayText", classroom)->isVisible());
    EXPECT_TRUE(child<QLabel>("replayText", classroom)
                    ->text()
                    .startsWith(QStringLiteral("Replay: Election after server %1 crashed.").arg(crashed)));
    EXPECT_TRUE(child<QPushButton>("classroom.startAll", classroom)->isEnabled());
    std::set<Kind> kinds;
    int steps = 0;
    for (; !playback().isFollowing() && steps < 100; ++steps) {
        kinds.insert(playback().replayStep()->kind);
        playback().step(Playback::Step::Caption, true);
    }
    EXPECT_GE(steps, 7);
    EXPECT_LE(steps, 15);
    for (const Kind kind : {Kind::Crashed, Kind::FirstVotes, Kind::VoteChange, Kind::Decided, Kind::Serving})
        EXPECT_TRUE(kinds.contains(kind)) << int(kind);

    const auto zxidOnCard = [&] {
        return console->lab()->servers().servers().at(std::size_t(crashed - 1)).zxid;
    };
    EXPECT_TRUE(
        wait([&] { return classroom->ensemble()->scene().servers.at(crashed).zxid == zxidOnCard(); }));

    const Sid elected = leader();
    click("classroom.startAll");
    ASSERT_TRUE(wait([&] { return hasElections(before + 2); }));
    EXPECT_FALSE(playback().isFollowing());
    click("backToLive");
    EXPECT_TRUE(playback().isFollowing());
    EXPECT_FALSE(child<QLabel>("replayText", classroom)->isVisible());
    const ElectionScene& scene = classroom->ensemble()->scene();
    EXPECT_EQ(ProtocolText::reasonOf(scene.servers.at(crashed)).compared.toStdString(), "existing leader");
    EXPECT_EQ(ProtocolText::tallyText(scene), QStringLiteral("Leader %1 has 3 of 3 voters").arg(elected));
}

TEST_F(Classroom, TheLiveSlideHasTheChartAndPulsesAndOffersTheReplay) {
    const DiagramView& view = classroom->view();
    const auto pulses = [&] {
        return std::ranges::count_if(view.frame().items, [](const FrameItem& item) {
            return item.key.startsWith(QLatin1String("pulse:"));
        });
    };
    EXPECT_TRUE(view.chart().isVisible());
    console->lab()->load().setRunning(true);
    ASSERT_TRUE(wait([&] { return pulses() == 2; }));
    EXPECT_EQ(std::ranges::count(view.frame().items, FrameItem::Role::Message, &FrameItem::role), 0);
    console->lab()->load().setRunning(false);
    EXPECT_TRUE(wait([&] { return pulses() == 0; }));

    ASSERT_TRUE(run("classroom.chart"));
    EXPECT_FALSE(view.chart().isVisible());
    ASSERT_TRUE(run("classroom.chart"));
    click("replayElection");
    ASSERT_NE(playback().replayStep(), nullptr);
    EXPECT_FALSE(view.chart().isVisible()) << "The chart would contradict the step.";
    click("backToLive");
    EXPECT_TRUE(view.chart().isVisible());
}

TEST_F(Classroom, TheLiveSlideIsPaintedAgainWhenAServerOrTheThemeChanges) {
    DiagramView& view = classroom->view();
    const auto servers = [&view] { return view.grab({0, 0, view.width() / 3, view.height() / 2}).toImage(); };
    ASSERT_TRUE(view.showsChart());
    view.choose(2);
    const QImage before = servers();
    view.choose(1);
    EXPECT_NE(servers(), before);

    for (const Theme* theme : {&darkTheme(), &lightTheme()}) {
        console->settings().set(Choice::Theme, theme->name);
        EXPECT_TRUE(wait([&] { return servers().pixelColor(4, 4) == theme->ground; }));
    }
}

TEST_F(Classroom, AnExportedImageHasTheChartIfTheWindowShowsIt) {
    const QDir place(qEnvironmentVariable("VIV_PICTURES", folder.path()));
    const auto exportedSvg = [&] {
        QFile file(place.filePath(QStringLiteral("live.svg")));
        classroom->recordingMenu().exportTo(file.fileName());
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    };
    ASSERT_TRUE(wait([this] { return !classroom->view().chart().plot().lines().empty(); }));
    EXPECT_TRUE(exportedSvg().contains(">now</text>"));
    EXPECT_FALSE(exportedSvg().contains(">Vote<"));

    const QString file = place.filePath(QStringLiteral("live.png"));
    classroom->recordingMenu().exportTo(file);
    const QImage panel = QImage(file).copy(1300, 200, 1200, 900);
    QImage empty = panel;
    empty.fill(panel.pixelColor(0, 0));
    EXPECT_NE(panel, empty);

    classroom->view().setView(View::Votes);
    EXPECT_FALSE(exportedSvg().contains(">now</text>"));
    EXPECT_TRUE(exportedSvg().contains(">Vote<"));
}

TEST_F(Classroom, KeepsTheElectionsThatHappenWhileSomethingElseIsShown) {
    const QPointer<ClassroomEnsemble> lab = classroom->ensemble();
    const std::size_t before = elections().size();
    const Sid crashed = leader();
    classroom->model().teachFirst();
    console->window().showWorkspace(nullptr);
    ASSERT_TRUE(run("lab.crashLeader"));
    ASSERT_TRUE(wait([&] { return lab->recording().elections().size() > before; }));
    ASSERT_TRUE(run("lab.replayElection"));
    EXPECT_TRUE(classroom->isVisible());
    ASSERT_EQ(classroom->ensemble(), lab);
    ASSERT_NE(playback().replayStep(), nullptr);
    EXPECT_TRUE(playback().replayStep()->servers.contains(crashed));

    console->window().showWorkspace(nullptr);
    const Instant first = elections().front().began;
    Q_EMIT console->window().browse().content().findChild<ZxidChart*>()->electionActivated(first);
    EXPECT_TRUE(classroom->isVisible());
    EXPECT_EQ(playback().replay(), &elections().front());
}

TEST_F(Classroom, RewindingRestartsTheReplayThatIsShown) {
    const std::size_t before = elections().size();
    ASSERT_TRUE(run("lab.crashLeader"));
    ASSERT_TRUE(wait([&] { return hasElections(before + 1); }));
    playback().pauseAt(elections().back().steps.back());

    const auto buttons = classroom->findChildren<QToolButton*>();
    const auto rewind =
        std::ranges::find(buttons, QStringLiteral("Restart this replay"), &QToolButton::accessibleName);
    ASSERT_NE(rewind, buttons.end());
    (*rewind)->click();
    EXPECT_EQ(playback().replayStep(), &elections().back().steps.front());
}

TEST_F(Classroom, TheTitleAndTheStatusLineOmitTheConnectionOfBrowse) {
    ConsoleWindow& window = console->window();
    const QLabel* const state = child<QLabel>("sessionState", &window);
    EXPECT_EQ(window.windowTitle(), u"Vivarium");
    EXPECT_FALSE(state->isVisible());

    // Commands such as Undo still act on that connection, and must be able to report it.
    const QRect page = classroom->geometry();
    window.done().showMessage(QStringLiteral("Undone."));
    QCoreApplication::processEvents();
    EXPECT_TRUE(window.done().isVisible() && state->isVisible());
    EXPECT_EQ(classroom->geometry(), page);
    window.done().hide();
    EXPECT_FALSE(state->isVisible());

    window.showWorkspace(nullptr);
    EXPECT_EQ(window.windowTitle(), u"lab \u2013 Vivarium");
    EXPECT_TRUE(state->isVisible());
}

TEST_F(Classroom, CommandsActOnTheEnsembleOnScreen) {
    OpenLab* const first = console->lab();
    classroom->model().replay(classroom->ensemble()->toRecorded(), QStringLiteral("earlier"));
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    for (const CommandAction* command : console->window().registry().commands())
        if (command->section >= MenuSection::LabServers && command->section <= MenuSection::LabFaults) {
            EXPECT_TRUE(!command->isAvailable() || command->id.startsWith(QLatin1String("classroom.")))
                << command->id.toStdString();
        }
    EXPECT_FALSE(run("lab.crashLeader"));

    zk::ensemble::LabOptions other = ours;
    other.directory.clear();
    other.data = zk::ensemble::LabOptions::Data::Memory;
    OpenLab* const latest = console->openLabs().open(other);
    ASSERT_TRUE(wait([&] { return latest->leader() != nullptr; }));
    ASSERT_EQ(console->lab(), latest);
    console->window().showWorkspace(classroom);
    classroom->model().choose(*first);
    ASSERT_TRUE(run("lab.crashLeader"));
    const auto hasCrashed = [](OpenLab* lab) {
        return std::ranges::count(lab->servers().servers(), ServerState::Crashed,
                                  &zk::ensemble::ServerView::state) > 0;
    };
    EXPECT_TRUE(wait([&] { return hasCrashed(first); }));
    EXPECT_FALSE(hasCrashed(latest));
    console->window().showWorkspace(nullptr);
    EXPECT_EQ(console->window().ensemblePanel().lab(), latest);
    console->window().showWorkspace(classroom);
    EXPECT_EQ(classroom->model().lab(), first);
}

TEST_F(Classroom, AServerIsAddedWithoutLeavingTheClassroom) {
    ASSERT_TRUE(run("lab.addServer"));
    ASSERT_TRUE(classroom->question().isVisible());
    for (QPushButton* button : classroom->question().findChildren<QPushButton*>())
        if (button->text() == QLatin1String("Add server")) button->click();

    ASSERT_TRUE(
        wait([this] { return elections().back().steps.back().kind == ReplayStep::Kind::Reconfigured; }));
    const Replay& last = elections().back();
    EXPECT_EQ(ReplayText::captionOf(classroom->ensemble()->recording(), last, last.steps.back())
                  .reason.toStdString(),
              "The quorum is now 3 of 4.");
}

TEST_F(Classroom, OnlyTheWriteOfTheMajoritySurvivesAPartitionUnderLoad) {
    using Outcome = Recording::Write::Outcome;
    const Recording& recording = classroom->ensemble()->recording();
    const auto hasStep = [&](ReplayStep::Kind kind) {
        return std::ranges::any_of(recording.replays(), [kind](const Replay* replay) {
            return std::ranges::count(replay->steps, kind, &ReplayStep::kind) > 0;
        });
    };
    console->lab()->load().setRunning(true);
    ASSERT_TRUE(wait([this] { return classroom->ensemble()->scene().servers.at(1).zxid->counter() > 30; }));
    const QSizeF size = classroom->view().frame().size;

    click("classroom.partition");
    child<QPushButton>("partitionAndWrite", shown<PartitionDialog>())->click();
    ASSERT_TRUE(wait([&] {
        return recording.writes().size() == 2 && recording.writes()[0].outcome == Outcome::ConnectionLost &&
               recording.writes()[1].outcome == Outcome::Succeeded;
    }));
    EXPECT_TRUE(hasStep(ReplayStep::Kind::Stalled));
    EXPECT_EQ(classroom->view().frame().size, size)
        << "The banner of the partition must not resize the diagram.";

    click("classroom.heal");
    ASSERT_TRUE(
        wait([&] { return hasStep(ReplayStep::Kind::Truncated) && console->session()->connected(); }));
    std::optional<std::string> value;
    console->session()->data("/x", false, classroom, [&](const auto& data) {
        ASSERT_TRUE(data);
        value = data->bytes;
    });
    ASSERT_TRUE(wait([&] { return value.has_value(); }));
    EXPECT_EQ(value, "2") << "The minority has written 1.";
}

TEST_F(Classroom, AReadOnlyTabPreventsWrites) {
    console->session()->setReadOnly(true);
    QSignalSpy failed(classroom->ensemble(), &ClassroomEnsemble::actionFailed);
    classroom->ensemble()->writeAt(1);
    classroom->ensemble()->partitionAndWrite({1});
    EXPECT_EQ(failed.count(), 2);
}

TEST_F(Classroom, TheServersOfANewLabCanBeStartedOneByOne) {
    zk::ensemble::LabOptions other = ours;
    other.directory.clear();
    other.data = zk::ensemble::LabOptions::Data::Memory;
    OpenLab* const lab = console->openLabs().open(other);
    lab->leaveStopped();
    ASSERT_TRUE(wait([&] { return lab->ensemble() != nullptr; }));
    for (const Sid sid : {1, 2})
        lab->ensemble()->act(ClassroomEnsemble::Verb::Start, sid);
    ASSERT_TRUE(wait([&] { return lab->leader() != nullptr; }));
    EXPECT_EQ(lab->servers().servers().at(2).state, ServerState::Stopped);
}

TEST_F(Classroom, PartitionsTheLabInOneStep) {
    const Sid isolated = leader();
    click("classroom.partition");
    shown<PartitionDialog>()->accept();
    const auto partition = [this] {
        return zk::ensemble::findPartition(classroom->ensemble()->servers(), classroom->ensemble()->cuts());
    };
    ASSERT_TRUE(wait([&] { return partition().cuts.size() == 4; }));
    EXPECT_EQ(std::ranges::count(partition().sides, std::set{isolated}), 1);
    click("classroom.heal");
    ASSERT_TRUE(wait([this] { return classroom->ensemble()->recording().links().size() == 8; }));
    const auto& links = classroom->ensemble()->recording().links();
    EXPECT_EQ(links[4].at, links[7].at) << "A replay must show all links as restored in one step.";
}

// Real servers run on their own threads, in real time.
TEST_F(Classroom, ARecordingOfALabShowsWhatTheLabShowed) {
    QTemporaryDir kept;
    const QString file = kept.filePath(QStringLiteral("class.jsonl"));
    ClassroomEnsemble& lab = *classroom->ensemble();
    lab.playback().setSlowness(1);
    ASSERT_TRUE(wait([this] { return leader() != 0; }));
    const Sid first = leader();
    lab.act(ClassroomEnsemble::Verb::Crash, first);
    ASSERT_TRUE(wait([&] { return leader() != 0 && leader() != first; }));
    lab.actOnAll(ClassroomEnsemble::Verb::Stop);
    ASSERT_TRUE(wait([&] {
        const auto& servers = lab.recording().sceneAt(lab.recording().end()).servers;
        return std::ranges::none_of(servers, [](const auto& each) { return each.second.isUp(); });
    }));

    // A server reports the disconnection of its clients after it has stopped, so the recording can still
    // grow. The test must not process events between reading the recording and saving it.
    const zk::recording::Recorded before = lab.toRecorded();
    std::vector<ElectionScene> shown;
    for (const zk::trace::Event& event : before.events)
        shown.push_back(lab.recording().sceneAt(event.at));
    const QSignalSpy written(&classroom->recordingMenu(), &RecordingMenu::written);
    classroom->recordingMenu().save(file);
    ASSERT_TRUE(wait([&] { return !written.isEmpty(); }));

    classroom->recordingMenu().open(file);
    ASSERT_TRUE(wait([this] { return !classroom->ensemble()->isLive(); }));
    EXPECT_FALSE(classroom->ensemble()->supportsActions());

    zk::recording::Recorded after = classroom->ensemble()->toRecorded();
    zk::recording::shift(after, before.start - after.start); // in a file it begins at 0
    Recording later;
    later.begin(after);
    ASSERT_EQ(after.events.size(), before.events.size());
    for (std::size_t each = 0; each < before.events.size(); ++each) {
        EXPECT_EQ(after.events[each].what, before.events[each].what);
        ASSERT_EQ(later.sceneAt(after.events[each].at), shown[each]);
    }
}

// Qt ignores a shortcut that two actions share.
TEST_F(Classroom, NoShortcutIsAssignedTwice) {
    QList<QKeySequence> keys;
    for (const QAction* each : classroom->actions()) {
        if (each->shortcut().isEmpty()) continue;
        EXPECT_FALSE(keys.contains(each->shortcut())) << each->shortcut().toString().toStdString();
        keys += each->shortcut();
    }
    EXPECT_TRUE(keys.contains(QKeySequence(Qt::ALT | Qt::Key_N)));
}

// The main window also uses F5, to reload the tree.
TEST_F(Classroom, KeepsItsStateAfterAPresentation) {
    DiagramView& picture = classroom->view();
    picture.choose(2);
    QTest::keyClick(&picture, Qt::Key_F5);
    EXPECT_TRUE(classroom->isWindow());
    console->window().resize(console->window().size() + QSize(10, 10));
    QCoreApplication::processEvents();
    EXPECT_TRUE(classroom->isFullScreen()) << "whatever is laid out in the window behind it";
    EXPECT_EQ(picture.chosen(), 2);
    QPushButton button(classroom);
    QSignalSpy pressed(&button, &QPushButton::clicked);
    QTest::keyClick(&button, Qt::Key_Return); // as in the window
    EXPECT_EQ(pressed.count(), 1);
    QTest::keyClick(&picture, Qt::Key_Escape);
    EXPECT_FALSE(classroom->isWindow());
    EXPECT_EQ(picture.chosen(), 2);
    EXPECT_TRUE(classroom->ensemble()->playback().isPlaying());
}

TEST_F(Classroom, APresentationHasThePanelsAndTheLoadAndNamesTheSelectedServer) {
    DiagramView& view = classroom->view();
    view.choose(1);
    QTest::keyClick(&view, Qt::Key_F5);
    EXPECT_TRUE(child<QPushButton>("presented.classroom.load", classroom)->isVisible());
    EXPECT_TRUE(classroom->findChild<QWidget*>(QStringLiteral("panelButtons"), Qt::FindDirectChildrenOnly)
                    ->isVisible());
    for (int presses = 0; presses < 5; ++presses)
        view.showNextView();
    ASSERT_TRUE(view.showsChart());

    click("presented.classroom.crashLeader");
    ASSERT_TRUE(wait([this] { return playback().replayStep() != nullptr; }));
    EXPECT_EQ(view.view(), View::Votes);
    QMenu& more = *child<QPushButton>("presented.more", classroom)->menu();
    Q_EMIT more.aboutToShow();
    EXPECT_EQ(more.actions().front()->text().toStdString(), "Selected: server 1");
    QTest::keyClick(&view, Qt::Key_Escape);
}

TEST_F(Classroom, PausesWhileItIsHidden) {
    EXPECT_TRUE(classroom->ensemble()->playback().isPlaying());
    console->window().showWorkspace(nullptr);
    EXPECT_FALSE(classroom->ensemble()->playback().isPlaying());
    console->window().showWorkspace(classroom);
    EXPECT_TRUE(classroom->ensemble()->playback().isFollowing());
}

TEST_F(Classroom, ShowsThePolledStatesOfARemoteEnsemble) {
    zk::ensemble::LabOptions theirs;
    theirs.data = zk::ensemble::LabOptions::Data::Memory;
    theirs.servers = 3;
    theirs.clientPort = 0;
    theirs.tickTimeMs = 500;
    const auto others = zk::local::openLab(theirs);
    ASSERT_TRUE(others) << others.error().message();
    (void)zk::local::askAndWait(
        [&](const auto& done) { others->ensemble->actOnAll(ClassroomEnsemble::Verb::Start, done); });

    zk::client::Options options;
    options.connect = *zk::client::parseConnectString(others->ensemble->view().connectString);
    Connection connection;
    connection.hosts = QString::fromStdString(others->ensemble->view().connectString);
    console->connectTo(options, connection);

    console->window().showWorkspace(classroom);
    ASSERT_EQ(which()->count(), 3);
    QTest::keyClick(which(), Qt::Key_End);
    ASSERT_TRUE(wait([&] {
        const auto shown = classroom->ensemble()->servers(), real = others->ensemble->view().servers;
        return classroom->ensemble()->isPolled() && findLeader(shown) != nullptr &&
               findLeader(real) != nullptr && findLeader(shown)->sid == findLeader(real)->sid;
    }));
    EXPECT_TRUE(classroom->ensemble()->scene().servers.at(1).inferred);

    const ClassroomEnsemble* const ensemble = classroom->ensemble();
    console->settings().set(Choice::Language, QStringLiteral("zh_CN")); // Recreates the window.
    ASSERT_TRUE(wait([this] { return &console->window().classroom() != classroom; }));
    classroom = &console->window().classroom();
    EXPECT_EQ(classroom->ensemble(), ensemble);

    console->closeSession(console->session());
    EXPECT_EQ(classroom->ensemble(), nullptr) << "what is closed is not on the stage";
}

} // namespace
} // namespace viv::test
