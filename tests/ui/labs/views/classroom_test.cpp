// Tests the classroom on a lab: it shows the events of the real servers, and its actions affect them.
#include "tests/ui/support/lab_window.h"

#include "local/ask_and_wait.h"
#include "ui/classroom/views/classroom_page.h"
#include "ui/classroom/views/diagram_view.h"
#include "ui/classroom/views/record_menu.h"

#include <QAction>
#include <QComboBox>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>

#include <algorithm>
#include <vector>

namespace viv::test {
namespace {

using zk::trace::ServerState;

class Classroom : public LabWindow {
  protected:
    Classroom() { ours.servers = 3; }
    void SetUp() override {
        LabWindow::SetUp();
        ASSERT_TRUE(wait([this] {
            return console->lab() != nullptr &&
                   console->lab()->standing().state() == Standing::State::Serving;
        }));
        classroom = console->window().findChild<ClassroomPage*>();
        console->window().showWorkspace(classroom);
        QTest::keyClick(which(), Qt::Key_Down); // below the simulated one
        ASSERT_TRUE(
            wait([this] { return classroom->staged() != nullptr && !classroom->staged()->isSimulated(); }));
    }
    // The ensembles that the classroom offers.
    QComboBox* which() const {
        for (auto* each : classroom->findChildren<QComboBox*>())
            if (each->accessibleName() == QLatin1String("Ensemble to show")) return each;
        return nullptr;
    }
    // Returns the leader that the classroom shows, or 0.
    Sid leader() const {
        const Prediction now = classroom->staged()->scene().predict();
        return now.kind == Prediction::Kind::Leads ? now.leader : 0;
    }

    ClassroomPage* classroom = nullptr;
};

TEST_F(Classroom, ShowsWhomTheServersOfALabElectAndWhy) {
    StagedEnsemble& staged = *classroom->staged();
    staged.playback().setSlowness(1);
    ASSERT_TRUE(wait([this] { return leader() != 0; }));
    const Sid first = leader();
    staged.act(StagedEnsemble::Verb::Crash, first);
    ASSERT_TRUE(wait([&] { return leader() != 0 && leader() != first; }));
    EXPECT_EQ(staged.scene().servers.at(first).state, ServerState::Crashed);
    ASSERT_TRUE(staged.scene().outcome);
    EXPECT_TRUE(staged.scene().outcome->cameTrue());
    EXPECT_FALSE(staged.recording().messages().empty());
}

// Real servers run on their own threads, in real time.
TEST_F(Classroom, ARecordingOfALabShowsWhatTheLabShowed) {
    QTemporaryDir kept;
    const QString file = kept.filePath(QStringLiteral("class.jsonl"));
    StagedEnsemble& lab = *classroom->staged();
    lab.playback().setSlowness(1);
    ASSERT_TRUE(wait([this] { return leader() != 0; }));
    const Sid first = leader();
    lab.act(StagedEnsemble::Verb::Crash, first);
    ASSERT_TRUE(wait([&] { return leader() != 0 && leader() != first; }));
    lab.actOnAll(StagedEnsemble::Verb::Stop);
    ASSERT_TRUE(wait([&] { // No more events follow.
        const auto& servers = lab.recording().sceneAt(lab.recording().end()).servers;
        return std::ranges::none_of(servers, [](const auto& each) { return each.second.isUp(); });
    }));
    bool written = false;
    QObject::connect(&classroom->records(), &RecordMenu::written, classroom, [&] { written = true; });
    classroom->records().save(file);
    ASSERT_TRUE(wait([&] { return written; }));
    const zk::recording::Recorded before = lab.kept();
    std::vector<ElectionScene> shown;
    for (const zk::trace::Event& event : before.events)
        shown.push_back(lab.recording().sceneAt(event.at));
    classroom->records().open(file);
    ASSERT_TRUE(wait([this] { return !classroom->staged()->isLive(); }));
    EXPECT_FALSE(classroom->staged()->takesActs());

    zk::recording::Recorded after = classroom->staged()->kept();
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
TEST_F(Classroom, EachKeyIsForOneThing) {
    QList<QKeySequence> keys;
    for (const QAction* each : classroom->actions()) {
        EXPECT_FALSE(keys.contains(each->shortcut())) << each->shortcut().toString().toStdString();
        keys += each->shortcut();
    }
    EXPECT_TRUE(keys.contains(QKeySequence(Qt::ALT | Qt::Key_N)));
}

// The main window also uses F5, to reload the tree.
TEST_F(Classroom, GoesOnAsItWasWhenItsAudienceHasGone) {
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
    EXPECT_TRUE(classroom->staged()->playback().plays());
}

TEST_F(Classroom, PlaysNothingWhileNobodySeesIt) {
    EXPECT_TRUE(classroom->staged()->playback().plays());
    console->window().showWorkspace(nullptr);
    EXPECT_FALSE(classroom->staged()->playback().plays());
    console->window().showWorkspace(classroom);
    EXPECT_TRUE(classroom->staged()->playback().follows());
}

TEST_F(Classroom, ShowsOfSomebodyElsesEnsembleWhatItsServersAnswer) {
    zk::ensemble::LabOptions theirs;
    theirs.data = zk::ensemble::LabOptions::Data::Memory;
    theirs.servers = 3;
    theirs.clientPort = 0;
    theirs.tickTimeMs = 500;
    const auto others = zk::local::openLab(theirs);
    ASSERT_TRUE(others) << others.error().message();
    zk::local::askAndWait(
        [&](const auto& done) { others->ensemble->actOnAll(StagedEnsemble::Verb::Start, done); });
    zk::client::Options options;
    options.connect = *zk::client::parseConnectString(others->ensemble->view().connectString);
    Connection connection;
    connection.hosts = QString::fromStdString(others->ensemble->view().connectString);
    console->connectTo(options, connection);
    console->window().showWorkspace(classroom);
    ASSERT_EQ(which()->count(), 3);
    QTest::keyClick(which(), Qt::Key_End);
    ASSERT_TRUE(wait([this] { return classroom->staged()->isOnlyWatched() && leader() != 0; }));
    const auto servers = others->ensemble->view().servers;
    EXPECT_EQ(servers[std::size_t(leader() - 1)].state, ServerState::Leading);
    EXPECT_TRUE(classroom->staged()->scene().servers.at(1).inferred);
    const StagedEnsemble* const staged = classroom->staged();
    console->settings().set(Choice::Language, QStringLiteral("zh_CN")); // Recreates the window.
    ASSERT_TRUE(wait([this] { return console->window().findChild<ClassroomPage*>() != classroom; }));
    classroom = console->window().findChild<ClassroomPage*>();
    EXPECT_EQ(classroom->staged(), staged);
    console->closeSession(console->session());
    EXPECT_EQ(classroom->staged(), nullptr) << "what is closed is not on the stage";
}

} // namespace
} // namespace viv::test
