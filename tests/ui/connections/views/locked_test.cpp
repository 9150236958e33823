// The read-only lock through the window: everything that the program offers is tried on a locked connection
// (every action, button, context menu, key and command of the palette, whatever dialog comes up), and a
// second client sees nothing change.
//
// The walk knows none of the actions by name but those that would end it, so a new one is tried as soon as it
// is there; of the shell's commands it knows all, and says so where one is missing. That the walk would find
// a hole is shown by those that are planted.
#include "tests/ui/support/lab_window.h"
#include "tests/ui/support/tamer.h"

#include "shell/grammar.h"
#include "tests/ui/support/changes.h"
#include "tree/path.h"
#include "ui/browser/views/changes_panel.h"
#include "ui/changes/models/journal.h"
#include "ui/classroom/views/classroom_page.h"
#include "ui/common/views/table.h"
#include "ui/connections/views/connections_panel.h"
#include "ui/labs/views/ensemble_panel.h"
#include "ui/shell/views/shell_panel.h"
#include "ui/tree/views/address_bar.h"
#include "ui/tree/views/search_panel.h"
#include "ui/window/views/command_palette.h"

#include <QClipboard>
#include <QContextMenuEvent>
#include <QListView>
#include <QPushButton>

#include <algorithm>
#include <set>

namespace viv::test {
namespace {

constexpr const char* kOpened = "/app/config"; // the znode that is open while everything is tried

class Locked : public LabWindow {
  protected:
    void SetUp() override {
        LabWindow::SetUp();
        for (const char* path : {"/app", kOpened, "/app/config/a", "/app/config/b", "/queue"})
            make(path, "value");
        console->closeSession(console->session());
        zk::client::Options locked = options();
        locked.readOnly = true;
        Connection connection;
        connection.name = QStringLiteral("locked");
        connection.kind = Connection::Kind::Production;
        console->connectTo(locked, connection);
        ASSERT_TRUE(connected());
        ASSERT_TRUE(go("/queue"));
        ASSERT_TRUE(goBack());
        fillPanels();
    }
    ConsoleWindow& window() { return console->window(); }
    bool goBack() { return (tree().currentPath() == kOpened && page().path() == kOpened) || go(kOpened); }
    // A change that was made before the lock, something to search for, and a bookmark: what can be done with
    // them is offered now.
    void fillPanels() {
        Journal::of(*console->session()).add(valueChange(kOpened, "before", aclOf(kOpened).stat));
        auto& changes = *window().findChild<ChangesPanel*>();
        changes.journal().setCurrentIndex(changes.journal().model()->index(0, 0));
        window().findChild<AddressBar*>()->bookmark();
        window().showSearch();
        window()
            .findChild<SearchPanel*>()
            ->findChild<QLineEdit*>(QStringLiteral("text"))
            ->setText(QStringLiteral("config"));
    }
    // Everything that was asked for until now has been answered, and the window is back where it was.
    void settle() {
        ASSERT_TRUE(wait([this] { return tamer.idle(); }));
        bool answered = false;
        console->session()->use([tell = guarded(console.get(), [&answered](zk::Result<void>) {
                                     answered = true;
                                 })](auto& client) { client.sync("/", tell); });
        ASSERT_TRUE(wait([&] { return answered; }));
        ASSERT_TRUE(wait([this] { return tamer.idle(); }));
        ASSERT_TRUE(goBack());
    }

    // The whole tree as the second client sees it: every znode with its bytes, Stat and ACL.
    std::string wholeTree(const std::string& path = "/") {
        if (path == "/") second.reset(); // a walk may outlast a session
        const auto data =
            ask<zk::client::Data>([&](auto& client, auto done) { client.getData(path, nullptr, done); });
        const auto acl =
            ask<zk::client::AclAndStat>([&](auto& client, auto done) { client.getAcl(path, done); });
        auto children = ask<zk::client::Children>(
            [&](auto& client, auto done) { client.getChildren(path, nullptr, done); });
        if (!data || !acl || !children) return path + " cannot be read\n";
        std::string text = path + " " + data->bytes.value_or("(null)") + " " + zk::jute::encode(data->stat);
        for (const auto& one : acl->acl)
            text += zk::jute::encode(one);
        text += "\n";
        last = std::max({last, data->stat.czxid.value, data->stat.mzxid.value, data->stat.pzxid.value});
        std::sort(children->names.begin(), children->names.end());
        for (const std::string& name : children->names)
            text += wholeTree(zk::tree::join(path, name));
        return text;
    }

    // --- the walk ---

    // What starts and stops servers, and the list of saved connections, are no matter of this one.
    bool isTried(const QObject* one, const QString& name) {
        if (isOutside(name) || (!only.isEmpty() && name != only)) return false;
        for (; one != nullptr; one = one->parent())
            if (qobject_cast<const EnsemblePanel*>(one) != nullptr ||
                qobject_cast<const ClassroomPage*>(one) != nullptr ||
                qobject_cast<const ConnectionsPanel*>(one) != nullptr)
                return false;
        return true;
    }
    void tryOne(const std::function<void()>& act) {
        ++tried;
        act();
        settle();
    }
    template <class T>
    QList<QPointer<T>> all() {
        QList<QPointer<T>> found;
        for (T* each : window().findChildren<T*>())
            found += each;
        return found;
    }

    void tryActions() {
        for (const auto& menu : all<QMenu>())
            if (menu) Q_EMIT menu->aboutToShow(); // some are filled only then
        for (const auto& action : all<QAction>()) {
            if (!action || !action->isEnabled() || action->isSeparator() || !isTried(action, action->text()))
                continue;
            tryOne([&] { action->trigger(); });
            if (HasFatalFailure()) return;
            for (const QKeySequence& keys : action ? action->shortcuts() : QList<QKeySequence>())
                tryKey(keys);
        }
    }
    void tryKey(const QKeySequence& keys) {
        for (QWidget* target : {static_cast<QWidget*>(&tree().view()), static_cast<QWidget*>(&page())}) {
            if (keys.isEmpty() || HasFatalFailure()) return;
            tryOne([&] { QTest::keyClick(target, keys[0].key(), keys[0].keyboardModifiers()); });
        }
    }
    // Those that mean something to a list, a text or a field; a command for the shell may be pasted, too.
    void tryKeys() {
        QGuiApplication::clipboard()->setText(QStringLiteral("deleteall /app\n"));
        const QKeySequence all[] = {Qt::Key_Delete,
                                    Qt::Key_Backspace,
                                    Qt::Key_F2,
                                    Qt::Key_Insert,
                                    Qt::Key_Space,
                                    QKeySequence::Paste,
                                    Qt::Key_Return,
                                    QKeySequence::Cut,
                                    QKeySequence::Undo,
                                    QKeySequence::Redo,
                                    Qt::SHIFT | Qt::Key_Delete};
        for (const auto& widget : this->all<QWidget>()) {
            const bool takesKeys = qobject_cast<QAbstractItemView*>(widget) != nullptr ||
                                   qobject_cast<QLineEdit*>(widget) != nullptr || widget == &page();
            for (const QKeySequence& keys : all) {
                if (!takesKeys || !widget || !widget->isVisible() || !isTried(widget, {})) break;
                tryOne([&] { QTest::keyClick(widget, keys[0].key(), keys[0].keyboardModifiers()); });
                if (HasFatalFailure()) return;
            }
        }
    }
    // Also those that are not in sight now.
    void tryButtons() {
        for (const auto& button : all<QAbstractButton>()) {
            if (!button || !button->isEnabled()) continue;
            if (!isTried(button, button->text().isEmpty() ? button->accessibleName() : button->text()))
                continue;
            for (const QObject* place = button; place != nullptr; place = place->parent())
                pressedIn.insert(place->metaObject()->className());
            tryOne([&] { button->click(); });
            if (HasFatalFailure()) return;
        }
    }
    void tryContextMenus() {
        for (const auto& widget : all<QWidget>()) {
            if (!widget || !widget->isVisible() || !isTried(widget, {})) continue;
            tryOne([&] {
                const QPoint where(8, 8);
                QContextMenuEvent event(QContextMenuEvent::Mouse, where, widget->mapToGlobal(where));
                QApplication::sendEvent(widget, &event);
            });
            if (HasFatalFailure()) return;
        }
    }
    // As if the window had forgotten that nothing can be edited.
    void tryTyping() {
        for (QWidget* widget : page().findChildren<QWidget*>()) {
            if (!widget->property("readOnly").isValid()) continue;
            widget->setProperty("readOnly", false);
            ++tried;
            QTest::keyClicks(widget, QStringLiteral("changed"));
        }
        QTest::keyClick(&window(), Qt::Key_S, Qt::ControlModifier);
        settle();
        page().save();
        settle();
    }
    void tryPalette() {
        for (int row = 0, rows = 1; row < rows; ++row) {
            window().showPalette();
            auto* palette = window().findChild<CommandPalette*>();
            ASSERT_NE(palette, nullptr);
            rows = std::min(palette->list().model()->rowCount(), 60);
            const QModelIndex index = palette->list().model()->index(row, 0);
            const bool outside = isOutside(index.data().toString());
            palette->list().setCurrentIndex(index);
            const QPointer<CommandPalette> alive = palette;
            ++tried;
            QTest::keyClick(&palette->line(), outside ? Qt::Key_Escape : Qt::Key_Return);
            if (alive) alive->close();
            ASSERT_TRUE(wait([&] { return alive.isNull(); }));
            settle();
            if (HasFatalFailure()) return;
        }
    }
    // Every command that the shell has.
    void tryShell() {
        const std::vector<std::string> lines{"create /app/made x",
                                             "create -c /app/made x",
                                             "create -e -s /app/made- x",
                                             "create -t 100 /app/made x",
                                             "set /app/config changed",
                                             "delete /queue",
                                             "deleteall /app",
                                             "deleteall /",
                                             "setAcl /queue world:anyone:r",
                                             "setAcl -R /app world:anyone:r",
                                             "setquota -n 1 /app",
                                             "delquota /app",
                                             "reconfig -remove 1",
                                             "reconfig -remove 1",
                                             "redo 0",
                                             "cp -r /app /copy",
                                             "import /nonexistent/app.txt",
                                             "du /app",
                                             "summary /app",
                                             "replace / e x",
                                             "find /app",
                                             "diff /app /queue",
                                             "export /queue",
                                             "4lw crst",
                                             "admin stat_reset",
                                             "addauth digest ann:secret",
                                             "addWatch /app",
                                             "removewatches /app",
                                             "get /app",
                                             "config",
                                             "getAcl /app",
                                             "getAllChildrenNumber /app",
                                             "getEphemerals",
                                             "help",
                                             "history",
                                             "listquota /app",
                                             "ls /",
                                             "printwatches on",
                                             "stat /app",
                                             "sync /app",
                                             "version",
                                             "whoami"};
        auto* panel = window().findChild<ShellPanel*>();
        auto* line = panel->findChild<QLineEdit*>(QStringLiteral("line"));
        for (const std::string& each : lines) {
            ++tried;
            line->setText(QString::fromStdString(each));
            QTest::keyClick(line, Qt::Key_Return);
            ASSERT_TRUE(wait([&] { return !panel->shell().busy(); })) << each;
            settle();
            if (HasFatalFailure()) return;
        }
        for (const zk::shell::Spec& spec : zk::shell::specs()) {
            const bool ofTheWindow = spec.verb == zk::shell::Verb::Connect ||
                                     spec.verb == zk::shell::Verb::Close ||
                                     spec.verb == zk::shell::Verb::Quit;
            const bool known = std::any_of(lines.begin(), lines.end(), [&](const std::string& each) {
                return each.substr(0, each.find(' ')) == spec.name;
            });
            EXPECT_TRUE(ofTheWindow || known) << spec.name << " has not been tried";
        }
    }

    // The walk must include tryButtons().
    void expectNoChangeDuring(const std::function<void()>& walk) {
        const std::string before = wholeTree();
        const std::int64_t newest = last;
        settle();
        walk();
        std::printf("[   FACT   ] %d things tried, %d buttons and entries of what they opened\n", tried,
                    tamer.pressed);

        EXPECT_EQ(wholeTree(), before);
        EXPECT_EQ(last, newest);
        for (const char* place : {"viv::NodeTree", "viv::NodePage", "viv::AddressBar", "viv::LinkStrip",
                                  "viv::ChangesPanel", "viv::SearchPanel", "viv::ShellPanel"})
            EXPECT_TRUE(pressedIn.contains(place)) << place;
    }

    Tamer tamer;
    QString only; // empty: everything is tried
    int tried = 0;
    std::set<std::string> pressedIn; // the classes of what the buttons stand in
    std::int64_t last = 0;           // zxid of the newest change that the tree shows
};

TEST_F(Locked, NothingThatTheWindowOffersChangesAnything) {
    ZK_REQUIRE_OWN_LAB(); // It is too slow to run twice.
    expectNoChangeDuring([this] {
        tryActions();
        tryKeys();
        tryButtons();
        tryContextMenus();
        tryTyping();
        tryShell();
        tryPalette();
    });
}

// The short version of the previous test, which has the label "slow".
TEST_F(Locked, KeysButtonsAndShellCommandsChangeNothing) {
    expectNoChangeDuring([this] {
        tryKeys();
        tryButtons();
        tryTyping();
        tryShell();
    });
}

TEST_F(Locked, TheWalkFindsWhatGoesAroundTheLock) {
    only = QStringLiteral("Touch");
    const auto touch = [this] {
        zk::net::BlockingSession unlocked(options());
        EXPECT_TRUE(unlocked.ask<zk::jute::Stat>(
            [](auto& client, auto done) { client.setData(kOpened, "value", -1, done); }, kPatience));
    };
    QAction action(only, &window());
    QObject::connect(&action, &QAction::triggered, &window(), touch);
    auto* button = new QPushButton(only, window().findChild<ChangesPanel*>());
    QObject::connect(button, &QPushButton::clicked, &window(), touch);
    const std::function<void()> walks[] = {[this] { tryActions(); }, [this] { tryButtons(); }};
    for (const auto& walk : walks) {
        const std::string before = wholeTree();
        const std::int64_t newest = last;
        walk();
        EXPECT_NE(wholeTree(), before) << "the bytes are the same, the version is not";
        EXPECT_GT(last, newest);
    }
}

} // namespace
} // namespace viv::test
