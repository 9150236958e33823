// Operates the real window for tests/bench/jobs.py. Each line of standard input has a number of milliseconds,
// and then one of these steps:
//
//   connect HOSTS    Opens a tab for these servers.
//   go PATH          Opens a znode.
//   run ID           Runs a registered command.
//   click PATTERN    Clicks a button of the active window.
//   focus PATTERN    Gives the focus to a widget of the active window.
//   type TEXT        Types into the widget that has the focus, one character at a time.
//   paste TEXT       Replaces the text of that widget at once.
//   press KEYS       Presses a key, such as Return or Ctrl+End.
//   expect PATTERN   Waits until a widget matches.
//   gone PATTERN     Waits until no widget matches.
//   wait MS          Only processes events.
//   screenshot FILE  Saves an image of the active window, which helps to write a job.
//
// A PATTERN is a regular expression for the description of a visible widget; see describe(). For `click` and
// `focus`, it must match the start. After each step, the program waits until the console has been idle for
// the given time, and prints one line of JSON. A freeze is measured as CPU time of the GUI thread, so other
// programs on the machine hardly affect it. The console stores its settings in the working directory.
#include "local/lab.h"
#include "monitor/service.h"
#include "net/dialer.h"
#include "net/open_files.h"
#include "sim/sim_ensemble.h"
#include "tests/ui/bench/program.h"
#include "tests/ui/support/heartbeat.h"
#include "ui/common/views/command.h"
#include "ui/tree/views/node_tree.h"
#include "vivarium/console.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QClipboard>
#include <QComboBox>
#include <QDir>
#include <QEventLoop>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QProgressBar>
#include <QRegularExpression>
#include <QTabBar>
#include <QTest>

#include <iostream>

namespace viv::test {
namespace {

constexpr int kTickMs = 50;

double processSeconds() {
    return double(std::clock()) / CLOCKS_PER_SEC;
}

// Unlike QTest::qWait(), this function does not sleep between events.
void processEventsFor(int milliseconds) {
    // A step runs outside an event loop, so the loop below would not delete the dialogs that it has closed.
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);

    QEventLoop loop;
    QTimer::singleShot(milliseconds, &loop, &QEventLoop::quit);
    loop.exec();
}

// Returns the seconds until the console last used more than a tenth of a core.
double waitUntilIdle(const QElapsedTimer& clock, int quietMs) {
    qint64 busyUntil = clock.elapsed();
    while (clock.elapsed() < busyUntil + quietMs) {
        const double before = processSeconds();
        processEventsFor(kTickMs);
        if ((processSeconds() - before) * 1000 > kTickMs / 10.0) busyUntil = clock.elapsed();
    }
    return double(busyUntil) / 1000;
}

// Returns the text of a label or a button, or else "NAME: CONTENT". The result is empty for a hidden widget.
QString describe(const QWidget* widget) {
    if (!widget->isVisible() || qobject_cast<const QHeaderView*>(widget) != nullptr) return {};

    const bool hasCaption = qobject_cast<const QLabel*>(widget) != nullptr ||
                            qobject_cast<const QAbstractButton*>(widget) != nullptr;
    QString text = widget->property("text").toString().remove(u'&');
    if (hasCaption && !text.isEmpty()) return text;

    const QString name = widget->accessibleName().isEmpty() ? widget->objectName() : widget->accessibleName();
    const auto named = [&](const QString& content) { return QString(name + QStringLiteral(": ") + content); };
    if (const auto* bar = qobject_cast<const QProgressBar*>(widget))
        return QStringLiteral("Progress bar: %1").arg(bar->value());
    if (const auto* box = qobject_cast<const QComboBox*>(widget)) return named(box->currentText());
    if (const auto* tabs = qobject_cast<const QTabBar*>(widget))
        return named(
            QStringLiteral("%1 tabs, %2").arg(tabs->count()).arg(tabs->tabText(tabs->currentIndex())));
    if (const auto* view = qobject_cast<const QAbstractItemView*>(widget); view && view->model() != nullptr)
        return named(QStringLiteral("%1 rows").arg(view->model()->rowCount(view->rootIndex())));
    if (widget->isWindow()) return QStringLiteral("Window: ") + widget->windowTitle();
    return widget->focusPolicy() == Qt::NoFocus && !hasCaption ? QString() : named(text);
}

QStringList describeAll() {
    QStringList descriptions;
    for (const QWidget* widget : QApplication::allWidgets())
        descriptions += describe(widget);
    descriptions.removeAll(QString());
    return descriptions;
}

bool isShown(const QString& pattern) {
    return !describeAll().filter(QRegularExpression(pattern)).isEmpty();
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

// Returns an enabled widget of the window whose description starts with the pattern, or null.
template <class Widget>
Widget* findWidget(const QWidget& window, const QString& pattern) {
    const QRegularExpression expression(QStringLiteral("^(?:%1)").arg(pattern));
    for (Widget* widget : window.findChildren<Widget*>()) {
        const bool isUsable = widget->isEnabled() && qobject_cast<QLabel*>(widget) == nullptr;
        if (isUsable && describe(widget).contains(expression)) return widget;
    }
    return nullptr;
}

bool clickButton(const QWidget& window, const QString& pattern) {
    auto* const button = findWidget<QAbstractButton>(window, pattern);
    if (button != nullptr) button->click();
    return button != nullptr;
}

bool focusWidget(const QWidget& window, const QString& pattern) {
    auto* const widget = findWidget<QWidget>(window, pattern);
    if (widget != nullptr) widget->setFocus();
    return widget != nullptr;
}

// Returns false if the step is unknown.
bool sendKeys(QWidget& receiver, const QString& verb, const QString& argument) {
    if (verb == u"type") {
        for (const QChar character : argument) {
            QTest::keyClicks(&receiver, character);
            processEventsFor(kTickMs);
        }
    } else if (verb == u"paste") {
        QApplication::clipboard()->setText(argument);
        QTest::keySequence(&receiver, QKeySequence::SelectAll);
        QTest::keySequence(&receiver, QKeySequence::Paste);
    } else if (verb == u"press") {
        QTest::keySequence(&receiver, QKeySequence(argument));
    } else {
        return false;
    }
    return true;
}

class Operator {
  public:
    Operator(Console& console, int timeoutSeconds) : console_(console), timeout_(timeoutSeconds) {}

    QJsonObject measure(const QString& step, int quietMs) {
        const Heartbeat heartbeat;
        const double before = processSeconds();
        QElapsedTimer clock;
        clock.start();
        const bool hasSucceeded = perform(step.section(u' ', 0, 0), step.section(u' ', 1));
        const double seconds = waitUntilIdle(clock, quietMs);
        const double cpu = processSeconds() - before;

        QJsonArray commands;
        for (const CommandAction* command : CommandAction::all())
            commands += command->id;
        return {{QStringLiteral("ok"), hasSucceeded},
                {QStringLiteral("seconds"), seconds},
                {QStringLiteral("cpu"), cpu},
                {QStringLiteral("freeze"), heartbeat.longestWorkMs()},
                {QStringLiteral("commands"), commands},
                {QStringLiteral("texts"), QJsonArray::fromStringList(describeAll())}};
    }

  private:
    // Returns false if the step is unknown or has failed.
    bool perform(const QString& verb, const QString& argument) {
        if (verb == u"expect") return waitFor([&] { return isShown(argument); });
        if (verb == u"gone") return waitFor([&] { return !isShown(argument); });
        if (verb == u"wait") {
            processEventsFor(argument.toInt());
            return true;
        }

        if (QApplication::activeWindow() == nullptr) {
            frontWindow().activateWindow();
            processEventsFor(1);
        }
        if (verb == u"run") return waitFor([&] { return runCommand(argument); });
        if (verb == u"click") return waitFor([&] { return clickButton(frontWindow(), argument); });
        if (verb == u"focus") return waitFor([&] { return focusWidget(frontWindow(), argument); });
        if (verb == u"connect") return connect(argument.toStdString());
        if (verb == u"go") return go(argument.toStdString());
        if (verb == u"screenshot") return frontWindow().grab().save(argument);

        QWidget* const popup = QApplication::activePopupWidget();
        const bool isInMenu = popup != nullptr && popup->inherits("QMenu");
        QWidget* const receiver = isInMenu ? popup : frontWindow().focusWidget();
        return sendKeys(receiver != nullptr ? *receiver : frontWindow(), verb, argument);
    }

    // Without a window manager, no window may be active after a dialog has closed.
    QWidget& frontWindow() {
        if (QWidget* const active = QApplication::activeWindow()) return *active;

        QWidget* const dialog = QApplication::activeModalWidget();
        return dialog != nullptr ? *dialog : console_.window();
    }

    bool connect(const std::string& hosts) {
        zk::client::Options options;
        options.connect = zk::client::parseConnectString(hosts).value();
        console_.connectTo(options, {});
        return waitFor([this] { return console_.window().tree().model().isListed("/"); });
    }

    bool go(const std::string& path) {
        NodeTree& tree = console_.window().tree();
        tree.model().reveal(path);
        return waitFor([&] { return tree.currentPath() == path; });
    }

    bool waitFor(const std::function<bool()>& condition) const {
        for (const QDeadlineTimer deadline(timeout_); !condition(); processEventsFor(kTickMs))
            if (deadline.hasExpired()) return false;
        return true;
    }

    Console& console_;
    const std::chrono::seconds timeout_;
};

} // namespace
} // namespace viv::test

int main(int argc, char** argv) {
    using namespace viv;
    test::Program program(argc, argv, {"timeout", "The seconds after which a step fails.", "60"});
    const int timeoutSeconds = program.begin();
    QApplication::setQuitOnLastWindowClosed(false);
    zk::net::raiseOpenFileLimit();

    Console::Choices choices;
    choices.settingsFile = QDir::current().filePath(QStringLiteral("vivarium.ini"));
    choices.viv = QApplication::applicationDirPath() + QStringLiteral("/viv");

    const auto stage = zk::local::makeStage(zk::sim::openSimulation);
    const auto dialer = zk::net::makeDialer();
    const auto monitors = zk::monitor::makeService();
    Console console(*stage, *dialer, choices, {.monitors = monitors.get()});
    console.open();

    test::Operator user(console, timeoutSeconds);
    for (std::string line; std::getline(std::cin, line);) {
        const QString words = QString::fromStdString(line);
        const QJsonObject result = user.measure(words.section(u' ', 1), words.section(u' ', 0, 0).toInt());
        std::cout << QJsonDocument(result).toJson(QJsonDocument::Compact).toStdString() << '\n' << std::flush;
    }

    std::_Exit(0); // Closing the console could wait for an answer about unsaved edits.
}
