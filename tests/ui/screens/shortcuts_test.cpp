// Presses every keyboard shortcut that the manual mentions and checks its effect. The list of shortcuts is
// read from the manual, so documenting a new one makes a test fail until a group here presses it.
#include "tests/ui/screens/tour.h"

#include "tests/core/tools/inspect/directory_builder.h"
#include "tests/ui/support/reviews.h"
#include "ui/browser/views/compare_dialog.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/classroom/views/note_line.h"
#include "ui/common/models/theme.h"
#include "ui/connections/views/authenticate_dialog.h"
#include "ui/connections/views/connect_dialog.h"
#include "ui/connections/views/connection_list_view.h"
#include "ui/connections/views/diagnosis_dialog.h"
#include "ui/history/models/open_directory.h"
#include "ui/history/models/write_timeline.h"
#include "ui/history/views/history_page.h"
#include "ui/history/views/timeline_chart.h"
#include "ui/labs/views/lab_dialog.h"
#include "ui/labs/views/labs_dialog.h"
#include "ui/lessons/views/lesson_gallery.h"
#include "ui/lessons/views/lesson_menu.h"
#include "ui/operate/views/ensemble_pages.h"
#include "ui/operate/views/operate_workspace.h"
#include "ui/shell/views/shell_panel.h"
#include "ui/slides/views/diagram_view.h"
#include "ui/tree/views/address_bar.h"
#include "ui/tree/views/create_dialog.h"
#include "ui/tree/views/destination_dialog.h"
#include "ui/tree/views/search_panel.h"
#include "ui/value/views/hex_view.h"
#include "ui/value/views/image_view.h"
#include "ui/window/views/command_palette.h"
#include "ui/window/views/dock.h"
#include "ui/window/views/help_window.h"
#include "ui/window/views/settings_dialog.h"
#include "ui/window/views/welcome.h"

#include <QBuffer>
#include <QClipboard>
#include <QDir>
#include <QLabel>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QTabWidget>
#include <QTimer>
#include <QWhatsThis>

#include <algorithm>

namespace viv::test {
namespace {

// Returns the function keys, Del, and the key combinations in the English manual, spelled as Qt does.
QSet<QString> documentedShortcuts() {
    static const QRegularExpression kShortcut(
        QStringLiteral(R"(\b((Ctrl|Alt|Shift)\+)+(Page down|Page up|\w+|,)|\bF\d{1,2}\b|\bDel\b)"));
    QSet<QString> found;
    const QDir manual(QStringLiteral(VIV_TESTS_DIR "/../resources/help"));
    for (const QFileInfo& page : manual.entryInfoList({QStringLiteral("*.md")})) {
        QFile file(page.filePath());
        EXPECT_TRUE(file.open(QIODevice::ReadOnly)) << page.filePath().toStdString();
        for (auto each = kShortcut.globalMatch(QString::fromUtf8(file.readAll())); each.hasNext();)
            found += each.next()
                         .captured()
                         .replace(QStringLiteral("Page down"), QStringLiteral("PgDown"))
                         .replace(QStringLiteral("Page up"), QStringLiteral("PgUp"));
    }
    return found;
}

// A user at the keyboard of a console.
class Typist : public Tour {
  public:
    Typist() : Tour(QStringLiteral("light"), Letters::Latin, [](const QString&, QWidget&) {}) {}

    // Makes the widget's window active and gives the widget the focus.
    void focus(QWidget& widget) {
        widget.window()->activateWindow();
        EXPECT_TRUE(wait([&] { return QApplication::activeWindow() == widget.window(); }));
        widget.setFocus();
    }
    // Sends the shortcut to the widget that has the focus, and waits for its effect.
    void expect(const char* keys, const std::function<bool()>& effect) {
        EXPECT_FALSE(effect()) << "the effect of " << keys << " is there before it is pressed";
        send(keys);
        EXPECT_TRUE(wait(effect)) << keys << " has no effect";
    }
    // Expects the shortcut to open a window of this type, and closes that.
    template <class Window>
    void expectWindow(const char* keys) {
        const QPointer<QWidget> before = QApplication::focusWidget();
        expect(keys, [this] { return visible<Window>() != nullptr; });
        if (Window* opened = visible<Window>()) opened->close();
        focus(before ? *before : window());
    }
    // Expects the shortcut to open a menu, and closes that. The menu may run an event loop of its own.
    void expectMenu(const char* keys) {
        bool seen = false;
        QTimer poll;
        QObject::connect(&poll, &QTimer::timeout, &poll, [&seen] {
            if (auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget())) {
                seen = true;
                menu->close();
            }
        });
        poll.start(0);
        const QPointer<QWidget> before = QApplication::focusWidget();
        expect(keys, [&seen] { return seen; });
        focus(before ? *before : window());
    }
    void send(const char* keys) {
        pressed += QString::fromLatin1(keys);
        QWidget* const target = QApplication::focusWidget();
        QTest::keySequence(target != nullptr ? target : &window(), QKeySequence(QString::fromLatin1(keys)));
    }
    template <class Widget>
    Widget* visible() {
        for (Widget* each : window().findChildren<Widget*>())
            if (each->isVisible()) return each;
        return nullptr;
    }
    template <class Widget>
    bool focusIsIn() {
        const Widget* widget = visible<Widget>();
        return widget != nullptr && widget->isAncestorOf(QApplication::focusWidget());
    }
    // Opens a znode, waits until its value is shown, and puts the focus into the tree.
    void open(const char* path) {
        EXPECT_TRUE(go(path)) << path;
        EXPECT_TRUE(wait([this] { return page().version() >= 0 && !page().editor().underWay(); }));
        focus(tree().view());
    }

    QSet<QString> pressed;
};

void windowShortcuts(Typist& user) {
    ConsoleWindow& window = user.window();
    user.focus(window);
    user.expect("Ctrl+Shift+L", [&] { return window.session() != nullptr && window.session()->connected(); });
    user.open("/zookeeper");
    user.expectWindow<LabDialog>("Ctrl+Shift+N");
    user.expectWindow<LabsDialog>("Ctrl+Shift+O");
    user.expectWindow<ConnectDialog>("Ctrl+O");
    user.expectWindow<DiagnosisDialog>("Ctrl+Shift+I");
    user.expectWindow<SettingsDialog>("Ctrl+,");
    user.expectWindow<CommandPalette>("Ctrl+K");
    user.expectWindow<HelpWindow>("F1");
    EXPECT_EQ(window.findChild<HelpWindow*>()->view().page()->file, QStringLiteral("browse.md"));
    user.expectWindow<HelpWindow>("Ctrl+F1");
    EXPECT_EQ(window.findChild<HelpWindow*>()->view().page()->title, QStringLiteral("Keyboard shortcuts"));
    user.expectMenu("Alt+M");
    user.expectMenu("F10");
    user.expect("Ctrl+2", [&] { return window.workspace() != nullptr; });
    user.expect("Ctrl+1", [&] { return window.workspace() == nullptr; });
    user.expect("Ctrl+Shift+H", [&] { return user.visible<Dock>() == nullptr; });
    user.expect("Ctrl+Shift+T", [&] { return user.focusIsIn<ShellPanel>(); });
    user.expect("Ctrl+Shift+F", [&] { return user.focusIsIn<SearchPanel>(); });

    Session* const lab = window.session();
    zk::client::Options secure = lab->options();
    secure.tls.emplace();
    user.console->connectTo(secure, {});
    user.focus(window);
    // The lab has no certificate, so the console explains why it cannot show one.
    user.expectWindow<DiagnosisDialog>("Ctrl+Shift+R");
    user.expect("Ctrl+Tab", [&] { return window.session() == lab; });
    user.expect("Ctrl+Shift+Tab", [&] { return window.session() != lab; });
    user.expect("Ctrl+Tab", [&] { return window.session() == lab; });
    user.expect("Ctrl+W", [&] { return window.connections().count() == 1; });
    user.expect("Ctrl+Shift+D", [] { return &themeOf(QApplication::palette()) == &darkTheme(); });
}

void operateShortcuts(Typist& user) {
    user.startLab();
    user.open("/app");
    ConsoleWindow& window = user.window();
    const auto shows = [&window](OperatePage page) {
        return [&window, page] { return window.operate()->current()->page() == page; };
    };

    user.expect("Ctrl+3", [&] { return window.isInOperate(); });
    user.expect("Alt+6", shows(OperatePage::Commands));
    user.expect("Alt+5", [&] { return window.findChild<CompareDialog*>() != nullptr; });
    delete window.findChild<CompareDialog*>();
    window.activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&window));
    user.expect("Alt+4", shows(OperatePage::Space));
    user.expect("Alt+3", shows(OperatePage::Activity));
    user.expect("Alt+2", shows(OperatePage::Sessions));

    const QLineEdit* const firstControl = user.child<QLineEdit>("sessionFilter", &window);
    EXPECT_TRUE(firstControl->hasFocus());
    user.focus(*window.findChild<EnsembleList*>());
    user.expect("Ctrl+F", [&] { return user.child<QLineEdit>("sessionFilter", &window)->hasFocus(); });

    user.expect("Alt+1", shows(OperatePage::Health));
    user.focus(*window.findChild<EnsembleList*>());
    user.expectWindow<HelpWindow>("F1");
    const ManualPage* help = window.findChild<HelpWindow*>()->view().page();
    ASSERT_NE(help, nullptr);
    EXPECT_EQ(help->file.toStdString(), "monitor.md");
}

void treeShortcuts(Typist& user) {
    user.startLab();
    NodeTree& tree = user.tree();
    TreeModel& model = tree.model();
    const auto clipboard = [] { return QGuiApplication::clipboard()->text(); };
    user.open("/queue");
    user.open("/app/config/db");
    user.expect("Alt+Left", [&] { return tree.currentPath() == "/queue"; });
    user.expect("Alt+Right", [&] { return tree.currentPath() == "/app/config/db"; });
    user.expect("Ctrl+D", [&] { return user.visible<AddressBar>()->bookmarks().size() == 1; });
    user.expectMenu("Ctrl+B");
    user.expect("Ctrl+Shift+C", [&] { return clipboard() == QStringLiteral("/app/config/db"); });
    user.expect("Ctrl+Shift+B",
                [&] { return tree.view().currentIndex().data(TreeModel::PinnedRole).toBool(); });
    user.expect("Space", [&] { return model.marked() == 1; });
    user.expect("Ctrl+A", [&] { return model.marked() == 3; });
    user.expect("Ctrl+Shift+U", [&] { return model.marked() == 0; });
    user.expectWindow<CreateDialog>("Ctrl+N");
    user.expectWindow<DestinationDialog>("F2");
    user.expectWindow<ReviewDialog>("Del");
    user.expectWindow<AuthenticateDialog>("Ctrl+Shift+K");

    user.open("/app/config/features");
    user.expect("Ctrl+X", [&] { return clipboard().contains(QStringLiteral("/app/config/features")); });
    user.open("/app/config/db");
    user.expect("Ctrl+C", [&] { return clipboard().contains(QStringLiteral("/app/config/db")); });
    user.open("/queue");
    user.expectWindow<ReviewDialog>("Ctrl+V");
    const auto* filter = user.child<QLineEdit>("filter", &tree);
    user.expect("Ctrl+J", [&] { return filter->hasFocus(); });
    user.expect("Esc", [&] { return !filter->isVisible(); });
    user.expect("Ctrl+L", [&] { return user.focusIsIn<AddressBar>(); });
    user.expect("Ctrl+T", [&] { return tree.view().hasFocus(); });
    user.open("/app/config");
    user.expect("Ctrl+Shift+A", [&] { return model.marked() == 3; });
    user.expectWindow<ReviewDialog>("Ctrl+Shift+Del");
}

void valueShortcuts(Typist& user) {
    user.startLab();
    user.create("/words", "one two one two one");
    user.open("/words");
    NodePage& page = user.page();
    ValueEditor& editor = page.editor();
    user.focus(editor.edit());
    user.expect("Ctrl+F", [&] { return user.child<QLineEdit>("findWords")->hasFocus(); });
    user.child<QLineEdit>("findWords")->setText(QStringLiteral("one"));
    const auto* count = user.child<QLabel>("foundCount");
    ASSERT_TRUE(user.wait([&] { return count->text() == QStringLiteral("1 of 3"); }));
    user.expect("F3", [&] { return count->text() == QStringLiteral("2 of 3"); });
    user.expect("Shift+F3", [&] { return count->text() == QStringLiteral("1 of 3"); });
    user.expect("Ctrl+H", [&] { return user.child<QLineEdit>("replacement")->isVisible(); });
    user.send("Esc");

    editor.edit().setPlainText(QStringLiteral("saved"));
    user.expectWindow<QDialog>("Ctrl+Shift+S");
    user.expect("Ctrl+S", [&] { return page.version() == 1; });
    user.focus(user.tree().view());
    user.expect("Ctrl+Z", [&] { return editor.text() == QStringLiteral("one two one two one"); });
    editor.edit().setPlainText(QStringLiteral("pending"));
    user.send("Ctrl+3"); // These two shortcuts also work in another workspace.
    user.expectWindow<QDialog>("Ctrl+Shift+S");
    user.expect("Ctrl+Shift+P", [&] { return PendingChanges::of(user.session()).rowCount() == 1; });
    user.send("Ctrl+1");

    user.open("/app/config/db");
    user.focus(page.editor().edit());
    user.expectMenu("Alt+F");
    user.expect("Alt+2", [&] { return page.editor().hex().isVisible(); });
    user.expect("Alt+1", [&] { return page.editor().edit().isVisible(); });
    for (const char* keys : {"Esc", "Shift+Esc"}) {
        user.focus(page.editor().edit());
        user.expect(keys, [&] { return !page.editor().edit().hasFocus(); });
    }
}

// The image and Java views are offered only for values of their kind.
void viewShortcuts(Typist& user) {
    user.startLab();
    QByteArray png;
    QBuffer buffer(&png);
    QImage image(8, 8, QImage::Format_RGB32);
    image.fill(Qt::darkCyan);
    ASSERT_TRUE(image.save(&buffer, "PNG"));

    const auto show = [&](const char* path, const std::string& bytes) {
        bool created = false;
        user.session().create(path, bytes, zk::jute::CreateMode::Persistent, &user.window(),
                              [&created](const auto& result) { created = result.has_value(); });
        ASSERT_TRUE(user.wait([&] { return created; }));
        user.open(path);
        user.send("Alt+2");
        ASSERT_TRUE(user.wait([&] { return user.page().editor().hex().isVisible(); }));
    };

    show("/image", png.toStdString());
    user.expect("Alt+3", [&] { return user.visible<ImageView>() != nullptr; });

    show("/java", std::string("\xac\xed\x00\x05t\x00\x02hi", 9));
    user.expect("Alt+4", [&] {
        return std::ranges::any_of(
            user.page().editor().findChildren<QPlainTextEdit*>(), [](const auto* view) {
                return view->isVisible() && view->toPlainText().contains(QStringLiteral("hi"));
            });
    });
}

void tabShortcuts(Typist& user) {
    user.startLab();
    user.open("/app/config/db");
    const auto shows = [&user](int tab) {
        return [&user, tab] { return user.page().tabs().currentIndex() == tab; };
    };
    int tab = 0;
    for (const char* keys : {"Alt+5", "Alt+6", "Alt+7", "Alt+8", "Alt+9"})
        user.expect(keys, shows(++tab));
    user.expect("Alt+0", shows(0));
    user.focus(user.page().editor().edit());
    user.expect("Ctrl+PgDown", shows(1));
    user.expect("Ctrl+PgUp", shows(0));
}

void valueTabShortcuts(Typist& user) {
    user.startLab();
    for (const char* path : {"/app/config/db", "/app"}) {
        user.open(path);
        user.page().edit()->type("{}");
    }

    const auto shows = [&user](const char* path) {
        return [&user, path] { return user.page().path() == path; };
    };
    user.expect("Alt+PgUp", shows("/app/config/db"));
    user.expect("Alt+PgDown", shows("/app"));
    user.page().discard();
    user.expect("Ctrl+Shift+W", shows("/app/config/db"));
    user.expect("Alt+Shift+S", [&] { return user.visible<ReviewDialog>() != nullptr; });
}

void readAsShortcut(Typist& user) {
    user.startLab();
    user.open("/app/config/db");
    user.focus(user.page().editor().edit());
    user.expectMenu("Alt+R");
}

void savedListShortcuts(Typist& user) {
    Connections& saved = user.console->saved();
    for (const char* name : {"first", "second"}) {
        Connection connection;
        connection.name = QString::fromLatin1(name);
        connection.hosts = QStringLiteral("127.0.0.1:%1").arg(1 + saved.rowCount());
        saved.put(connection);
    }

    ConnectionListView& list = user.window().browse().welcome().list();
    user.focus(list);
    list.selectBestMatch();
    user.expect("Ctrl+Shift+Down", [&] { return saved.at(1).name == u"first"; });
    user.expect("Ctrl+Shift+Up", [&] { return saved.at(0).name == u"first"; });
}

void settingShortcuts(Typist& user) {
    Settings& settings = *user.window().connections().settings();
    user.focus(user.window());
    user.expect("Ctrl+=", [&] { return settings.value(Choice::Zoom).toInt() > 100; });
    user.expect("Ctrl+0", [&] { return settings.value(Choice::Zoom).toInt() == 100; });
    // This is the manual's example of a custom shortcut.
    settings.file().setValue(QStringLiteral("shortcuts/connection.open"), QStringLiteral("Ctrl+Alt+Y, F7"));
    user.expectWindow<ConnectDialog>("Ctrl+Alt+Y");
    user.expectWindow<ConnectDialog>("F7");
}

void createDialogShortcut(Typist& user) {
    user.startLab();
    user.open("/app");
    user.tree().create();
    auto* dialog = user.dialog<CreateDialog>();
    user.child<QLineEdit>("name", dialog)->setText(QStringLiteral("new"));
    user.focus(*user.child<QWidget>("newValue", dialog));
    // The manual's "Enter" is the main key, which Qt calls Return.
    user.expect("Ctrl+Return", [&] { return user.tree().currentPath() == "/app/new"; });
    user.pressed += QStringLiteral("Ctrl+Enter");
}

// Shows the classroom with its simulated servers, paused after their first election.
ClassroomPage& enterClassroom(Typist& user) {
    ClassroomPage& classroom = user.window().classroom();
    user.window().showWorkspace(&classroom);
    EXPECT_TRUE(user.wait([&] { return classroom.ensemble() != nullptr; }));
    Playback& playback = classroom.ensemble()->playback();
    playback.pause();
    const zk::Instant elected = classroom.ensemble()->recording().start() + std::chrono::seconds(2);
    EXPECT_TRUE(user.wait([&] {
        playback.seek(elected);
        return playback.moment() == elected && classroom.ensemble()->scene().servers.at(1).isUp();
    }));
    classroom.view().choose(1);
    user.focus(classroom.view());
    return classroom;
}

void stageShortcuts(Typist& user) {
    using zk::trace::ServerState;
    ClassroomEnsemble& ensemble = *enterClassroom(user).ensemble();
    const auto server = [&](zk::Sid sid) { return ensemble.scene().servers.at(sid); };

    // An action is available only once the stage shows the result of the previous one.
    const auto act = [&](const char* keys, const std::function<bool()>& effect) {
        const auto actions = user.window().workspace()->actions();
        const auto action =
            std::ranges::find(actions, QKeySequence(QString::fromLatin1(keys)), &QAction::shortcut);
        ASSERT_NE(action, actions.end()) << keys;
        ASSERT_TRUE(user.wait([&] { return (*action)->isEnabled(); })) << keys;
        user.expect(keys, effect);
    };

    const auto before = server(3).zxid;
    // Server 1 must store the write before it crashes. Otherwise it could not get the newest zxid later.
    const zk::Instant stored = ensemble.playback().moment() + std::chrono::seconds(1);
    act("Alt+Z", [&] {
        ensemble.playback().seek(ensemble.recording().end());
        return server(3).zxid > before && ensemble.playback().moment() > stored;
    });

    act("Alt+O", [&] { return !ensemble.scene().cuts.empty(); });
    act("Alt+J", [&] { return ensemble.scene().cuts.empty(); });
    act("Alt+P", [&] { return server(1).state == ServerState::Paused; });
    act("Alt+X", [&] { return server(1).state == ServerState::Crashed; });
    act("Alt+S", [&] { return server(1).isUp(); });
    act("Alt+T", [&] { return server(1).state == ServerState::Stopped; });

    ensemble.actOnAll(zk::ensemble::Verb::Stop); // A running leader might use the newer zxid itself.
    ASSERT_TRUE(user.wait([&] {
        return std::ranges::none_of(ensemble.scene().servers,
                                    [](const auto& each) { return each.second.isUp(); });
    }));
    act("Alt+E", [&] { return server(1).zxid > server(3).zxid; });
    act("Alt+W", [&] { return server(1).zxid == zk::Zxid(); });
    act("Alt+A", [&] { return server(1).isUp(); });
}

void classroomShortcuts(Typist& user) {
    ClassroomPage& classroom = enterClassroom(user);
    ClassroomEnsemble& ensemble = *classroom.ensemble();
    Playback& playback = ensemble.playback();
    const zk::Instant last = playback.moment(), first = last - std::chrono::seconds(1);
    ensemble.note(first, "first");
    ensemble.note(last, "last");
    user.expect("Alt+PgUp", [&] { return playback.moment() == first; });
    user.expect("Alt+PgDown", [&] { return playback.moment() == last; });
    user.expect("Alt+N", [&] { return user.focusIsIn<NoteLine>(); });
    user.send("Esc");
    for (const zk::Instant each : {first, last}) // Unsaved notes would prevent the lesson from opening.
        ensemble.note(each, {});
    user.focus(classroom.view());
    user.expect("PgUp", [&] { return playback.moment() < last; });
    const zk::Instant earlier = playback.moment();
    user.expect("PgDown", [&] { return playback.moment() > earlier; });
    playback.pause(); // Playback resumes after the last step of a replay.
    user.expect("Space", [&] { return playback.isPlaying(); });
    playback.pause();
    user.expect("Alt+F", [&] { return ensemble.endings().all().size() == 2; });
    user.expectWindow<LessonGallery>("Alt+L");
    user.focus(classroom.view());
    user.expect("Shift+F1", [] {
        return std::ranges::any_of(QApplication::topLevelWidgets(), [](const QWidget* each) {
            return each->isVisible() && each->inherits("QWhatsThat");
        });
    });
    QWhatsThis::hideText();
    ASSERT_TRUE(user.wait([] { return QApplication::activePopupWidget() == nullptr; }));
    user.focus(classroom.view());
    user.expect("F5", [&] { return classroom.isFullScreen(); });
    user.focus(classroom.view());
    user.expect("Esc", [&] { return !classroom.isWindow(); });

    classroom.findChild<LessonMenu*>()->open(1);
    ASSERT_TRUE(user.wait([&] { return classroom.lesson() != nullptr; }));
    LessonPlayback& lesson = *classroom.lesson();
    ASSERT_TRUE(user.wait([&] { // Skips to the end of the first step.
        if (!lesson.isBusy() && !lesson.isOver()) lesson.goForward();
        return lesson.isOver();
    }));
    user.focus(classroom.view());
    user.expect("Alt+C", [&] { return lesson.step() == 1; });
    user.expect("Alt+H", [&] { return lesson.countsHands(); });
}

void timelineShortcuts(Typist& user) {
    zk::inspect::DirectoryBuilder files;
    files.create("/a");
    const zk::Zxid before = files.create("/b"), last = files.create("/c");
    OpenDirectory directory(files.location());
    HistoryPage page(directory);
    page.show();
    ASSERT_TRUE(user.wait([&] { return directory.tree() && page.findChild<WriteTimeline*>()->hasRange(); }));
    user.focus(*page.findChild<TimelineChart*>());
    user.expect("Shift+Left", [&] { return directory.zxid() == before; });
    user.expect("Shift+Right", [&] { return directory.zxid() == last; });
}

struct ShortcutGroup {
    const char* name;
    void (*press)(Typist& user);
    const char* keys; // The shortcuts that the group checks, separated by spaces.

    QStringList keyList() const { return QString::fromLatin1(keys).split(QLatin1Char(' ')); }
    friend std::ostream& operator<<(std::ostream& out, const ShortcutGroup& group) {
        return out << group.name;
    }
};

const ShortcutGroup kShortcutGroups[] = {
    {"Window", windowShortcuts,
     "Ctrl+Shift+L Ctrl+Shift+N Ctrl+Shift+O Ctrl+O Ctrl+Shift+I Ctrl+, Ctrl+K F1 Ctrl+F1 Alt+M Ctrl+2 "
     "Ctrl+1 F10 Ctrl+Shift+Tab "
     "Ctrl+Shift+H Ctrl+Shift+T Ctrl+Shift+F Ctrl+Shift+R Ctrl+Tab Ctrl+W Ctrl+Shift+D"},
    {"Operate", operateShortcuts, "Ctrl+3 Alt+1 Alt+2 Alt+3 Alt+4 Alt+5 Alt+6"},
    {"Tree", treeShortcuts,
     "Alt+Left Alt+Right Ctrl+D Ctrl+B Ctrl+Shift+C Ctrl+Shift+B Ctrl+A Ctrl+Shift+U Ctrl+N F2 Del "
     "Ctrl+Shift+K Ctrl+X Ctrl+C Ctrl+V Ctrl+J Ctrl+L Ctrl+T Ctrl+Shift+A Ctrl+Shift+Del"},
    {"Value", valueShortcuts,
     "Ctrl+F Ctrl+H F3 Shift+F3 Ctrl+Shift+S Ctrl+S Ctrl+Z Ctrl+Shift+P Alt+F Alt+1 Alt+2 Shift+Esc"},
    {"Views", viewShortcuts, "Alt+3 Alt+4"},
    {"Tabs", tabShortcuts, "Alt+0 Alt+5 Alt+6 Alt+7 Alt+8 Alt+9 Ctrl+PgDown Ctrl+PgUp"},
    {"ValueTabs", valueTabShortcuts, "Alt+PgUp Alt+PgDown Ctrl+Shift+W Alt+Shift+S"},
    {"Settings", settingShortcuts, "Ctrl+0 Ctrl+Alt+Y F7"},
    {"SavedList", savedListShortcuts, "Ctrl+Shift+Down Ctrl+Shift+Up"},
    {"ReadAs", readAsShortcut, "Alt+R"},
    {"CreateDialog", createDialogShortcut, "Ctrl+Enter"},
    {"Timeline", timelineShortcuts, "Shift+Left Shift+Right"},
    {"Stage", stageShortcuts, "Alt+Z Alt+O Alt+J Alt+P Alt+X Alt+S Alt+T Alt+E Alt+W Alt+A"},
    {"Classroom", classroomShortcuts, "Alt+PgUp Alt+PgDown Alt+N Alt+F Alt+L Shift+F1 F5 Alt+C Alt+H"}};

class Shortcuts : public testing::TestWithParam<ShortcutGroup> {};

TEST_P(Shortcuts, HaveTheirDocumentedEffect) {
    Typist user;
    GetParam().press(user);
    for (const QString& keys : GetParam().keyList())
        EXPECT_TRUE(user.pressed.contains(keys)) << keys.toStdString() << " is listed but was not pressed";
}

INSTANTIATE_TEST_SUITE_P(All, Shortcuts, testing::ValuesIn(kShortcutGroups),
                         [](const auto& test) { return std::string(test.param.name); });

TEST(DocumentedShortcuts, AreAllPressedByATest) {
    QSet<QString> missing = documentedShortcuts();
    EXPECT_GT(missing.size(), 50);
    for (const ShortcutGroup& group : kShortcutGroups)
        for (const QString& keys : group.keyList())
            missing.remove(keys);
    EXPECT_EQ(missing.values().join(QLatin1Char(' ')).toStdString(), "")
        << "Add these shortcuts to a group in this file.";
}

} // namespace
} // namespace viv::test
