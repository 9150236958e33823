// Operates the real window for tests/bench/jobs.py. Each line of standard input is one step:
//
//   connect PORT    Opens a tab for the server on this port of 127.0.0.1.
//   go PATH         Opens a znode.
//   run ID          Runs a registered command.
//   type TEXT       Types into the widget that has the focus.
//   press KEYS      Presses a key, such as Return or Ctrl+End.
//   click TEXT      Clicks the button whose text starts with TEXT.
//   expect TEXT     Waits until a label or a button contains TEXT.
//   tick            Processes events for a moment, without waiting until the console is idle.
//
// After each step, the program waits until the console is idle, and prints one line of JSON. A freeze is
// measured as CPU time of the GUI thread, so other programs on the machine hardly affect it.
#include "local/lab.h"
#include "monitor/service.h"
#include "net/dialer.h"
#include "tests/ui/bench/program.h"
#include "tests/ui/support/heartbeat.h"
#include "ui/common/views/command.h"
#include "ui/tree/views/node_tree.h"
#include "vivarium/console.h"

#include <QAbstractButton>
#include <QEventLoop>
#include <QLabel>
#include <QTemporaryDir>
#include <QTest>

#include <iostream>

namespace viv::test {
namespace {

constexpr int kTickMs = 50, kTimeoutMs = 30'000;

double processSeconds() {
    return double(std::clock()) / CLOCKS_PER_SEC;
}

// Unlike QTest::qWait(), this function does not sleep between events.
void processEventsForOneTick() {
    QEventLoop loop;
    QTimer::singleShot(kTickMs, &loop, &QEventLoop::quit);
    loop.exec();
}

// Returns the seconds until the console last used more than a tenth of a core.
double waitUntilIdle(const QElapsedTimer& clock, int quietMs) {
    qint64 busyUntil = clock.elapsed();
    while (clock.elapsed() < busyUntil + quietMs) {
        const double before = processSeconds();
        processEventsForOneTick();
        if ((processSeconds() - before) * 1000 > kTickMs / 10.0) busyUntil = clock.elapsed();
    }
    return double(busyUntil) / 1000;
}

QString textOf(const QWidget& widget) {
    const bool hasText = qobject_cast<const QLabel*>(&widget) != nullptr ||
                         qobject_cast<const QAbstractButton*>(&widget) != nullptr;
    return hasText && widget.isVisible() ? widget.property("text").toString().remove(u'&') : QString();
}

QStringList visibleTexts() {
    QStringList texts;
    for (const QWidget* widget : QApplication::allWidgets())
        texts += textOf(*widget);
    texts.removeAll(QString());
    return texts;
}

bool waitFor(const std::function<bool()>& condition) {
    for (const QDeadlineTimer deadline(kTimeoutMs); !condition(); processEventsForOneTick())
        if (deadline.hasExpired()) return false;
    return true;
}

bool runCommand(const QString& id) {
    for (CommandAction* command : CommandAction::all()) {
        if (command->id != id) continue;

        command->refresh();
        if (!command->isAvailable()) continue;
        command->trigger();
        return true;
    }
    return false;
}

bool clickButton(const QString& text) {
    for (QWidget* widget : QApplication::activeWindow()->findChildren<QWidget*>()) {
        auto* const button = qobject_cast<QAbstractButton*>(widget);
        if (button == nullptr || !button->isEnabled() || !textOf(*button).startsWith(text)) continue;
        button->click();
        return true;
    }
    return false;
}

// Returns false if the step is unknown or has failed.
bool perform(Console& console, const QString& verb, const QString& argument) {
    // Without a window manager, no window becomes active after a dialog has closed.
    if (QApplication::activeWindow() == nullptr) console.window().activateWindow();
    if (!waitFor([] { return QApplication::activeWindow() != nullptr; })) return false;
    QWidget* const focus = QApplication::focusWidget();

    if (verb == u"run") return waitFor([&] { return runCommand(argument); });
    if (verb == u"click") return waitFor([&] { return clickButton(argument); });
    if (verb == u"expect") return waitFor([&] { return !visibleTexts().filter(argument).isEmpty(); });
    if (verb == u"connect") {
        zk::client::Options options;
        options.connect = zk::client::parseConnectString("127.0.0.1:" + argument.toStdString()).value();
        console.connectTo(options, {});
        return waitFor([&] { return console.window().tree().model().isListed("/"); });
    }
    if (verb == u"go") {
        NodeTree& tree = console.window().tree();
        tree.model().reveal(argument.toStdString());
        return waitFor([&] { return tree.currentPath() == argument.toStdString(); });
    }
    if (verb == u"type" && focus != nullptr) {
        for (const QChar character : argument) {
            QTest::keyClicks(focus, character);
            processEventsForOneTick();
        }
        return true;
    }
    if (verb == u"press" && focus != nullptr) {
        QTest::keySequence(focus, QKeySequence(argument));
        return true;
    }
    if (verb == u"tick") processEventsForOneTick();
    return verb == u"tick";
}

QJsonObject measureStep(Console& console, const QString& step, int quietMs) {
    const Heartbeat heartbeat;
    const double before = processSeconds();
    QElapsedTimer clock;
    clock.start();
    const bool hasSucceeded = perform(console, step.section(u' ', 0, 0), step.section(u' ', 1));
    const double seconds = waitUntilIdle(clock, step == u"tick" ? kTickMs : quietMs);
    const double cpu = processSeconds() - before;

    QJsonArray commands;
    for (const CommandAction* command : CommandAction::all())
        commands += command->id;
    return {{QStringLiteral("ok"), hasSucceeded},
            {QStringLiteral("seconds"), seconds},
            {QStringLiteral("cpu"), cpu},
            {QStringLiteral("freeze"), heartbeat.longestWorkMs()},
            {QStringLiteral("commands"), commands},
            {QStringLiteral("texts"), QJsonArray::fromStringList(visibleTexts())}};
}

} // namespace
} // namespace viv::test

int main(int argc, char** argv) {
    using namespace viv;
    test::Program program(argc, argv, {"quiet", "The milliseconds without work that end a step.", "400"});
    const int quietMs = program.begin();

    const QTemporaryDir folder;
    const auto stage = zk::local::makeStage();
    const auto dialer = zk::net::makeDialer();
    Console::Choices choices;
    choices.settingsFile = folder.filePath(QStringLiteral("vivarium.ini"));
    choices.labsFolder = folder.filePath(QStringLiteral("labs"));
    const auto monitors = zk::monitor::makeService();
    Console console(*stage, *dialer, choices, {.monitors = monitors.get()});
    console.open();

    for (std::string line; std::getline(std::cin, line);) {
        const QJsonObject result = test::measureStep(console, QString::fromStdString(line), quietMs);
        std::cout << QJsonDocument(result).toJson(QJsonDocument::Compact).toStdString() << '\n' << std::flush;
    }

    // Closing the console could wait for an answer about unsaved edits.
    QDir(folder.path()).removeRecursively();
    std::_Exit(0);
}
