#include "tests/ui/seeded/desktop.h"

#include "tests/ui/support/fakes.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/window/views/command_registry.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QClipboard>
#include <QTest>

#include <iostream>

namespace viv::test {

static constexpr int kTickMs = 20, kFirstPort = 1001;

struct Desktop::UnusedLabs {
    FakeDialer dialer;
    FakeStage stage{dialer};
};

// The values contain no letters, so every letter in a value was typed by the user.
static RemoteServer::Tree initialTree(int tab) {
    RemoteServer::Tree tree{{"/app", ""}, {"/x", ""}};
    for (const char* path : {"/app/a", "/app/b", "/app/c", "/x/y", "/x/y/z", "/x/y/z/a", "/x/y/z/b",
                             tab == Desktop::kStaging ? "/app/only1" : "/app/only2"})
        tree.emplace(path, std::to_string(100 * (tab + 1) + int(tree.size())));
    tree["/app/c"] += "\n0";
    return tree;
}

Desktop::Desktop(std::uint64_t seed, int roundTripMs) : labs_(std::make_unique<UnusedLabs>()) {
    // The offscreen platform warns about every dialog and menu, which would bury the steps of a failure.
    qInstallMessageHandler([](QtMsgType, const QMessageLogContext&, const QString& message) {
        if (!message.startsWith(QLatin1String("This plugin does not support")))
            std::cerr << message.toStdString() << '\n';
    });
    QApplication::setCursorFlashTime(0);
    QThreadPool::globalInstance()->setMaxThreadCount(1);
    QApplication::clipboard()->clear();
    for (const int tab : {kStaging, kProduction})
        servers_[tab] = std::make_unique<RemoteServer>(
            seed + std::uint64_t(tab), std::chrono::milliseconds(roundTripMs / 2), initialTree(tab));
    restart();
}

Desktop::~Desktop() {
    console_.reset();
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
}

void Desktop::restart() {
    console_.reset();
    Console::Choices choices;
    choices.theme = QStringLiteral("light");
    choices.settingsFile = folder_.filePath(QStringLiteral("vivarium.ini"));
    Dialer& dialer = *this;
    console_ = std::make_unique<Console>(labs_->stage, dialer, choices, Connector::Ports{&keychain_});
    window().resize(1280, 720);
    console_->open();

    for (const int tab : {kStaging, kProduction}) {
        viv::Connection connection;
        connection.name = tab == kStaging ? QStringLiteral("staging") : QStringLiteral("shop");
        connection.hosts = QStringLiteral("127.0.0.1:%1").arg(kFirstPort + tab);
        connection.timeoutSeconds = 6;
        connection.readOnly = tab == kProduction;
        if (tab == kProduction) connection.kind = viv::Connection::Kind::Production;
        console_->connectTo(optionsOf(connection).value(), connection);
        runUntil([&] { return session(tab).connected(); });
    }

    runCommand("connection.next");
    runFor(1000);
}

std::shared_ptr<zk::ensemble::Dialer::Connection>
Desktop::dial(zk::client::Options options, std::function<void(const zk::client::Status&)> onStatus) {
    options.seed = 1;
    return server(options.connect.servers.front().port - kFirstPort).dial(options, std::move(onStatus));
}

// There is no window manager that would activate the window when a dialog closes.
QWidget& Desktop::activate() {
    const auto front = [this] { return dialog() != nullptr ? dialog() : &window(); };
    if (QApplication::activeWindow() != front() ||
        QGuiApplication::focusWindow() != front()->windowHandle()) {
        front()->activateWindow();
        QCoreApplication::processEvents();
    }
    return *front();
}

void Desktop::processEvents() {
    QCoreApplication::processEvents();
    // Background work takes no virtual time. Its result may start more of it.
    for (int round = 0; round < 3; ++round) {
        BackgroundTask::waitForAll();
        console_->histories().folder().flush();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::MetaCall);
    }
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    activate();
    for (const auto& each : servers_)
        each->runFor({});
    if (observer) observer();
}

void Desktop::runFor(int ms) {
    for (; ms > 0; ms -= kTickMs) {
        clock_.advance(std::chrono::milliseconds(kTickMs));
        for (const auto& each : servers_)
            each->runFor(std::chrono::milliseconds(kTickMs));
        processEvents();
    }
}

bool Desktop::runUntil(const std::function<bool()>& condition) {
    for (int ms = 0; ms < 30'000; ms += kTickMs) {
        if (condition()) return true;
        runFor(kTickMs);
    }
    return false;
}

void Desktop::press(const QKeySequence& keys) {
    // Unlike keyClick(), this sends no separate events for the modifiers, which take much time.
    const char character = keys[0].key() < 0x80 && !keys[0].keyboardModifiers() ? char(keys[0].key()) : '\0';
    for (const bool down : {true, false})
        QTest::simulateEvent(activate().windowHandle(), down, keys[0].key(), keys[0].keyboardModifiers(),
                             character != 0 ? QString(QLatin1Char(character)) : QString(), false);
    processEvents();
}

void Desktop::type(const std::string& text) {
    for (const char character : text) {
        QTest::keyClick(activate().windowHandle(), character);
        processEvents();
    }
}

void Desktop::enter(const std::string& text) {
    QInputMethodEvent event;
    event.setCommitString(fromUtf8(text));
    if (QWidget* focus = QApplication::focusWidget()) QCoreApplication::sendEvent(focus, &event);
    processEvents();
}

bool Desktop::clickAt(QWidget& widget, const QPoint& position) {
    if (!widget.isEnabled() || !widget.visibleRegion().contains(position)) return false;
    // A late list of completions would consume the click.
    if (QWidget* completions = QApplication::activePopupWidget()) completions->hide();
    activate();
    QWidget* const top = widget.window();
    QTest::mouseClick(top->windowHandle(), Qt::LeftButton, {}, widget.mapTo(top, position));
    processEvents();
    return true;
}

bool Desktop::click(QWidget* widget) {
    QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
    return widget != nullptr && clickAt(*widget, {std::min(8, widget->width() / 2), widget->height() / 2});
}

bool Desktop::click(QAbstractItemView& view, const QModelIndex& cell) {
    QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
    view.scrollTo(cell);
    return cell.isValid() && clickAt(*view.viewport(), view.visualRect(cell).center());
}

bool Desktop::runCommand(const std::string& id) {
    const QString wanted = fromUtf8(id);
    for (CommandAction* command : window().registry().commands()) {
        if (command->id != wanted || !command->isAvailable()) continue;
        // A menu can run an event loop of its own, in which the virtual time would never advance.
        QTimer::singleShot(0, [] {
            if (QWidget* menu = QApplication::activePopupWidget()) menu->close();
        });
        if (command->shortcut().isEmpty()) {
            command->trigger();
            processEvents();
            return true;
        }
        if (command->context == CommandContext::Focus) command->owner().setFocus();
        press(command->shortcut());
        return true;
    }
    return false;
}

void Desktop::goTo(const std::string& path) {
    press("Ctrl+L");
    enter(path);
    if (QWidget* completions = QApplication::activePopupWidget()) completions->hide();
    press("Return");
}

QWidget* Desktop::dialog() const {
    return QApplication::activeModalWidget();
}

QWidget* Desktop::find(const char* name) {
    const QWidget* const top = dialog() != nullptr ? dialog() : &window();
    for (QWidget* widget : top->findChildren<QWidget*>(QString::fromLatin1(name)))
        if (widget->isVisible()) return widget;
    return nullptr;
}

std::string Desktop::textOf(const char* name) {
    const QWidget* const widget = find(name);
    return widget != nullptr ? widget->property("text").toString().toStdString() : std::string();
}

void Desktop::note(const std::string& line) {
    const double seconds = std::chrono::duration<double>(clock_.elapsed()).count();
    steps_ += QStringLiteral("%1 s  ").arg(seconds, 6, 'f', 2).toStdString() + line + "\n";
}

} // namespace viv::test
