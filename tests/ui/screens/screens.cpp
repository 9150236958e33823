// The window itself, its panels and menus, and what it looks like while something is wrong.
#include "tests/ui/screens/tour.h"

#include "tests/ui/support/changes.h"
#include "ui/changes/models/journal.h"
#include "ui/classroom/views/classroom_page.h"
#include "ui/classroom/views/message_dialog.h"
#include "ui/classroom/views/recording_menu.h"
#include "ui/classroom/views/timeline_comparison.h"
#include "ui/classroom/views/timeline_view.h"
#include "ui/common/views/command.h"
#include "ui/common/views/notice_bar.h"
#include "ui/connections/views/link_strip.h"
#include "ui/lessons/views/lesson_gallery.h"
#include "ui/lessons/views/lesson_menu.h"
#include "ui/lessons/views/lesson_problems_dialog.h"
#include "ui/lessons/views/own_ensemble_dialog.h"
#include "ui/slides/views/diagram_view.h"
#include "ui/slides/views/gif_writer.h"
#include "ui/tracking/models/tracking.h"
#include "ui/tree/models/znode_finder.h"
#include "ui/tree/views/address_bar.h"
#include "ui/tree/views/search_panel.h"
#include "ui/tree/views/tree_bar.h"
#include "ui/value/views/code_editor.h"
#include "ui/window/views/dock.h"
#include "ui/window/views/welcome.h"
#include "ui/znode/views/children_page.h"
#include "ui/znode/views/value_editor.h"

#include <QBuffer>
#include <QFile>
#include <QImage>
#include <QLabel>
#include <QListView>
#include <QMenuBar>
#include <QMessageBox>
#include <QProgressDialog>
#include <QTabBar>
#include <QTabWidget>
#include <QTemporaryDir>
#include <QToolButton>

namespace viv::test {
namespace {

using zk::ensemble::Verb;

void welcome(Tour& tour) {
    tour.look("welcome", tour.window());
    tour.window().browse().welcome().offerTabs({tour.text("payments"), tour.text("staging")});
    tour.look("welcome-tabs", tour.window());
    tour.window().browse().welcome().offerTabs({});
    connectionListScreens(tour);
    tour.window().showOperate(OperatePage::Health);
    tour.look("operate-empty", tour.window());
    tour.window().showWorkspace(nullptr);
}

void browsing(Tour& tour) {
    Connection one;
    one.name = tour.text("payments");
    one.hosts = QStringLiteral("10.0.0.7:2181");
    one.kind = Connection::Kind::Production;
    tour.console->saved().put(one);
    one.name = tour.text("staging");
    one.kind = Connection::Kind::Test;
    one.colour = 3;
    tour.console->saved().put(one);
    tour.startLab();
    ASSERT_TRUE(tour.go("/app/locks/lock-0000000001"));
    for (const char* kept : {"/brokers/ids", "/app/config/db"}) {
        ASSERT_TRUE(tour.go(kept));
        tour.window().findChild<AddressBar*>()->bookmark();
    }
    tour.makeHistory(qEnvironmentVariableIsSet("VIV_PICTURES") ? 90 : 6);
    tour.look("browse", tour.window());

    QLineEdit& address = tour.window().findChild<AddressBar*>()->line();
    address.selectAll();
    address.insert(QStringLiteral("0"));
    const ZnodeFinder& finder = *tour.tree().finder();
    ASSERT_TRUE(QTest::qWaitFor([&] { return finder.state() == ZnodeFinder::State::Listed; }, kPatienceMs));
    tour.look("find", tour.window());
    QTest::keyClick(&address, Qt::Key_Escape);
}

void tree(Tour& tour) {
    TreeModel& model = tour.tree().model();
    const auto at = [&](const char* path) { return model.indexOf(tour.word(path)); };
    for (const char* path : {"/app/locks/lock-0000000000", "/app/locks/lock-0000000002"})
        model.setMarked(at(path), true);
    model.setPinned(at("/app/config"), true);
    for (const int column : {int(TreeModel::Children), int(TreeModel::Size), int(TreeModel::Modified)})
        tour.tree().toggleColumn(column);
    tour.tree().filter();
    tour.look("tree", tour.window());
    tour.lookAtContextMenu("menu-znode", tour.tree().view());
    for (const int column : {int(TreeModel::Children), int(TreeModel::Size), int(TreeModel::Modified)})
        tour.tree().toggleColumn(column);
    model.clearMarks();
    tour.tree().findChild<TreeBar*>()->ask("/",
                                           NodeTree::tr("Loading the children of %1: %2").arg(u"/").arg(7),
                                           MainWindow::tr("Refresh"), {}, NodeTree::tr("Not now"), {});
    tour.look("tree-question", tour.tree());
    tour.tree().findChild<TreeBar*>()->end();
}

void faces(Tour& tour) {
    ValueEditor& editor = tour.page().editor();
    editor.edit().setPlainText(tour.text("{\n  \"host\": \"10.0.0.8\",\n  \"port\": 5432 \"pool\": 3\n}\n"));
    editor.check();
    tour.look("value-fault", tour.window());
    for (QToolButton* button : tour.page().tabs().cornerWidget()->findChildren<QToolButton*>())
        if (button->menu() != nullptr && button->isVisible()) tour.look("menu-value", *button->menu());
    tour.lookAtContextMenu("menu-value-tab", *tour.child<QWidget>("valueTabBar"));
    editor.showFace(int(Face::Hex));
    tour.look("value-hex", tour.window());
    editor.showFace(int(Face::Text));
    ZnodeEdit& edit = *tour.page().edit();
    edit.discard();

    QByteArray png;
    QBuffer buffer(&png);
    QImage image(96, 64, QImage::Format_RGB32);
    image.fill(Qt::darkCyan);
    image.save(&buffer, "PNG");
    edit.replace(png.toStdString());
    editor.showFace(int(Face::Image));
    tour.look("value-image", editor);
    editor.showFace(int(Face::Text));
    edit.replace(std::string(256 * 1024 + 1, '7'));
    ASSERT_TRUE(tour.wait([&] { return !edit.isBusy(); }));
    tour.look("value-large", editor);
    edit.discard();
    ASSERT_TRUE(tour.go("/app/config"));
}

void pages(Tour& tour) {
    ASSERT_TRUE(tour.go("/app/locks/lock-0000000001"));
    QTabWidget& tabs = tour.page().tabs();
    const char* names[] = {"value", "no-children", "stat", "acl", "quota"};
    for (int each = 1; each < tabs.count(); ++each) {
        tabs.setCurrentIndex(each);
        tour.look(each < 5 ? names[each] : "page", tour.window());
        for (QToolButton* button : tabs.currentWidget()->findChildren<QToolButton*>())
            if (button->menu() != nullptr) tour.look("menu-page", *button->menu());
    }
    tabs.setCurrentWidget(&tour.page().statPage());
    QTreeView& stat = *tabs.currentWidget()->findChild<QTreeView*>();
    stat.setCurrentIndex(stat.model()->index(0, 0));
    tour.lookAtContextMenu("menu-table", stat);
    tabs.setCurrentIndex(0);
    // The contender's name must stay Latin, so that the election is recognised.
    tour.create("/election");
    tour.session().create(tour.word("/election") + "/n_", "1", zk::jute::CreateMode::EphemeralSequential,
                          &tabs, [](const auto&) {});
    ASSERT_TRUE(tour.go("/election"));
    ASSERT_TRUE(tour.wait([&] { return !tour.child<QLabel>("summaryTitle")->text().isEmpty(); }));
    tour.look("summary", tour.window());
    ASSERT_TRUE(tour.go("/app/config"));
    const ChildrenModel& rows = tour.page().childrenPage().model();
    ASSERT_TRUE(tour.wait([&] { return !rows.index(0, ChildrenModel::Value).data().toString().isEmpty(); }));
    tour.look("children", tour.window());
}

// Tracks the open znode, and changes it.
void trackChanges(Tour& tour) {
    findCommand(tour.tree(), "znode.track")->refresh();
    findCommand(tour.tree(), "znode.track")->trigger();
    QDialog* const dialog = tour.dialog<QDialog>("trackDialog");
    ASSERT_TRUE(tour.wait([&] { return tour.child<QPushButton>("startTracking", dialog)->isEnabled(); }));
    tour.look("track-changes", *dialog);
    dialog->accept();

    const Tracking& tracked = Tracking::of(tour.session());
    ASSERT_TRUE(tour.wait([&] { return !tracked.subtrees().empty() && !tracked.subtrees()[0]->isNew(); }));
    tour.session().use([path = tracked.subtrees()[0]->root()](zk::client::Client& client) {
        client.getData(path, {}, [&client, path](const auto& read) {
            client.setData(path, read.value().bytes, -1, [](const auto&) {});
        });
    });
    ASSERT_TRUE(tour.wait([&] { return tracked.unseen() > 0; }));
}

void panels(Tour& tour) {
    ASSERT_TRUE(tour.go("/"));
    Journal& journal = Journal::of(tour.session());
    journal.add(valueChange(tour.word("/app/config/features"), tour.word("search=on\n")));
    journal.add(creationChange(tour.word("/app/config/new")));
    tour.window().showSearch();
    auto* search = tour.window().findChild<SearchPanel*>();
    tour.child<QLineEdit>("text", search)->setText(tour.text("lock"));
    tour.press("go", search);
    ASSERT_TRUE(tour.wait([&] { return tour.child<QTreeView>("results", search)->model()->rowCount() > 0; }));
    ASSERT_TRUE(tour.go("/app/config/db"));
    trackChanges(tour);
    // All that there are, whoever has added them.
    const QList<Dock*> all = tour.window().findChildren<Dock*>();
    for (Dock* dock : all) {
        dock->show();
        dock->raise();
        tour.look(("panel-" + dock->objectName().toStdString()).c_str(), tour.window());
    }
    all.front()->setFloating(true);
    tour.look("panel-detached", *all.front());
    all.front()->setFloating(false);
    all.front()->raise();
    Tracking& tracked = Tracking::of(tour.session());
    tracked.untrack(*tracked.subtrees().at(0));
    ASSERT_TRUE(tour.go("/"));
}

void recordings(Tour& tour, ClassroomPage& classroom) {
    RecordingMenu& records = classroom.recordingMenu();
    tour.look("menu-recording", *records.menu());
    const QTemporaryDir folder;
    const QString file = folder.filePath(tour.text("election"));
    classroom.ensemble()->note(classroom.ensemble()->playback().moment(), tour.word("3 is the largest"));
    findCommand(tour.window(), "help.about")->trigger();
    tour.look("about", *tour.dialog<QMessageBox>());
    tour.closeDialogs();
    classroom.recordingMenu().confirmDiscard([] {});
    tour.look("unsaved-notes", *tour.dialog<QMessageBox>());
    tour.closeDialogs();
    records.save(file);
    ASSERT_TRUE(tour.wait([&] { return QFile::exists(file); }));
    records.openToCompare(file);
    ASSERT_TRUE(tour.wait([&] { return classroom.comparison().other() != nullptr; }));
    tour.look("classroom-compared", tour.window());
    if (!GifWriter::isSupported()) return;
    classroom.ensemble()->playback().setSlowness(1000); // so that it takes a while
    records.exportTo(folder.filePath(QStringLiteral("film.gif")));
    tour.look("film", *tour.dialog<QProgressDialog>());
    tour.closeDialogs();
}

void endings(Tour& tour, ClassroomPage& classroom) {
    ClassroomEnsemble& ensemble = *classroom.ensemble();
    ensemble.playback().step(Playback::Step::State, false);
    tour.press("fork", &classroom);
    ASSERT_TRUE(tour.wait([&] { return ensemble.endings().all().size() == 2; }));
    QMenu& menu = *tour.child<QPushButton>("endings", &classroom)->menu();
    tour.look("menu-endings", menu);
    menu.actions().back()->trigger();
    ASSERT_NE(classroom.comparison().other(), nullptr);
    tour.look("classroom-forked", tour.window());
}

void presentation(Tour& tour, ClassroomPage& classroom, const char* name) {
    tour.press("present", &classroom);
    tour.look(name, classroom);
    QTest::keyClick(&classroom, Qt::Key_Escape);
    ASSERT_TRUE(tour.wait([&] { return !classroom.isWindow(); }));
}

void electionReplay(Tour& tour, ClassroomPage& classroom) {
    ASSERT_NE(classroom.model().lab(), nullptr);
    tour.look("classroom-live", tour.window());
    const std::vector<Replay>& elections = classroom.ensemble()->recording().elections();
    ASSERT_FALSE(elections.empty());
    const std::vector<ReplayStep>& steps = elections.front().steps;
    classroom.ensemble()->playback().pauseAt(steps[steps.size() / 3]);
    tour.look("classroom-replay", tour.window());
    QMenu& menu = *tour.child<QPushButton>("serverMenu", &classroom)->menu();
    tour.look("menu-classroom-server", menu);
    tour.look("menu-replays", *tour.child<QPushButton>("replays", &classroom)->menu());
    presentation(tour, classroom, "classroom-replay-presented");
}

void classroom(Tour& tour) {
    auto* classroom = &tour.window().classroom();
    tour.window().showWorkspace(classroom);
    electionReplay(tour, *classroom);
    classroom->model().choose(0);
    ASSERT_TRUE(
        tour.wait([&] { return classroom->ensemble() != nullptr && classroom->ensemble()->isSimulated(); }));
    Playback& playback = classroom->ensemble()->playback();
    playback.pause();
    const zk::Instant votes = classroom->ensemble()->recording().start() + std::chrono::milliseconds(3);
    ASSERT_TRUE(tour.wait([&] {
        playback.seek(votes);
        return playback.moment() == votes && classroom->ensemble()->scene().servers.at(1).isUp();
    }));
    tour.look("classroom", tour.window());
    tour.lookAtContextMenu("menu-stage", classroom->view());
    tour.look("menu-playback", *tour.child<QPushButton>("playbackMore", classroom)->menu());
    tour.look("menu-speeds", *tour.child<QMenu>("speeds", classroom));
    if (auto* const messages = tour.child<QAction>("messages", classroom); !messages->isChecked())
        messages->trigger();
    QTest::keyClick(classroom->findChild<TimelineView*>(), Qt::Key_Return);
    tour.look("letter", *tour.dialog<MessageDialog>());
    tour.closeDialogs();
    presentation(tour, *classroom, "classroom-presented");
    auto* lessons = classroom->findChild<LessonMenu*>();
    lessons->open(20); // Election rounds
    ASSERT_TRUE(tour.wait([&] { return classroom->lesson() != nullptr; }));
    LessonPlayback& lesson = *classroom->lesson();
    ASSERT_TRUE(tour.wait([&] { // to its question, and what is right
        if (!lesson.isBusy() && (lesson.step() < 3 || !lesson.answered().revealed)) lesson.goForward();
        return lesson.step() == 3 && lesson.answered().revealed;
    }));
    tour.look("lesson", tour.window());
    tour.look("menu-lesson", *tour.child<QPushButton>("lessonMore", classroom)->menu());
    tour.child<QAction>("showStepText", classroom)->trigger();
    tour.look("lesson-text", *tour.dialog<QDialog>());
    tour.closeDialogs();
    presentation(tour, *classroom, "lesson-presented");
    lessons->click();
    tour.look("lesson-gallery", *tour.dialog<LessonGallery>());
    tour.closeDialogs();
    lessons->open(19); // The last exercise
    ASSERT_TRUE(tour.wait([&] {
        return classroom->lesson() != nullptr && classroom->lesson()->isAttempt() &&
               classroom->lesson()->isOver();
    }));
    tour.look("exercise", tour.window());
    tour.look("menu-exercise", *tour.child<QPushButton>("exerciseMore", classroom)->menu());

    auto* problems = new LessonProblemsDialog(lessons);
    problems->setProblems(QStringLiteral("1"), {{}, {{3, zk::Sentence::data("1")}}});
    problems->open();
    tour.look("lesson-problems", *problems);
    tour.closeDialogs();
    auto* own = new OwnEnsembleDialog([](const std::string&) { return zk::health::LocalServer{1}; }, lessons);
    own->open();
    tour.look("own-ensemble", *own);
    tour.closeDialogs();
    endings(tour, *classroom);
    recordings(tour, *classroom);
    tour.window().showWorkspace(nullptr);
}

void menus(Tour& tour) {
    for (const QAction* title : tour.window().menuBar()->actions())
        tour.look("menu-bar", *title->menu());
    for (QToolButton* button : tour.window().findChildren<QToolButton*>())
        if (button->menu() != nullptr && button->isVisible() && !tour.page().isAncestorOf(button))
            tour.look("menu", *button->menu());
    tour.lookAtContextMenu("menu-saved", *tour.child<QListView>("savedConnections", &tour.window()));
    tour.console->connectTo(tour.session().options(), tour.console->saved().at(0));
    ASSERT_TRUE(tour.wait([&] { return tour.session().connected(); }));
    tour.look("production", tour.window());
    tour.lookAtContextMenu("menu-connection", *tour.child<QTabBar>("connections", &tour.window()));
    tour.console->closeSession(&tour.session());
}

void notices(Tour& tour) {
    tour.window().notices().offer(
        BrowseWorkspace::tr("The saved connection “%1” was removed.").arg(tour.text("payments")),
        BrowseWorkspace::tr("Restore"), [] {});
    tour.look("notice", tour.window());
}

void trouble(Tour& tour) {
    tour.console->ensemble()->actOnAll(Verb::Crash);
    auto* strip = tour.window().connections().findChild<LinkStrip*>();
    ASSERT_TRUE(tour.wait([&] { return !strip->sentence().isEmpty(); }));
    tour.look("link-lost", tour.window());
    tour.window().showBusy(Shutdown::tr("Stopping the labs. Their data is kept."));
    tour.look("busy", tour.window());
}

} // namespace

std::vector<Screen> screens() {
    std::vector<Screen> all = {{"welcome", welcome},     {"browsing", browsing}, {"tree", tree},
                               {"faces", faces},         {"pages", pages},       {"panels", panels},
                               {"classroom", classroom}, {"menus", menus},       {"operate", operateScreens}};
    all.push_back({"faults", faultScreens});
    for (const Screen& each : screensOfDialogs())
        all.push_back(each);
    all.push_back({"directories", directoryScreens});
    all.push_back({"check", checkScreens});
    all.push_back({"notices", notices});
    all.push_back({"history", historyScreens});
    all.push_back({"trouble", trouble}); // after it the servers are gone
    return all;
}

} // namespace viv::test
