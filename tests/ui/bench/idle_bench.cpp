// idle_bench: what the console costs while nobody does anything: the time to its first picture, and, with
// three servers of its own and one connection, the processor time and the memory of an idle half minute.
// It then tracks a subtree of 20,000 znodes, and measures the start, another idle period, and a flood.
//
//   QT_QPA_PLATFORM=offscreen build/package/bin/idle_bench [--seconds 30] [--json]
//
// Processor time is the process's own, so that what else runs on the machine is not counted. Prints a table
// in Markdown, or JSON; the exit status is 1 where a figure is over its limit.
#include "vivarium/console.h"

#include "host/process_memory.h"
#include "local/lab.h"
#include "net/dialer.h"
#include "tests/ui/bench/program.h"
#include "tests/ui/support/heartbeat.h"
#include "ui/tracking/models/tracking.h"
#include "ui/tree/views/node_tree.h"

#include <QElapsedTimer>
#include <QFile>
#include <QProcess>
#include <QTemporaryDir>

#include <algorithm>
#include <atomic>
#include <ctime>
#include <random>

namespace viv::test {
namespace {

constexpr int kSettledMs = 5000, kStarts = 11, kServices = 200, kValues = 99;
const QString kFirstPicture = QStringLiteral("first-picture"), kEmptyWindow = QStringLiteral("empty-window");

double processorMs() {
    return double(std::clock()) * 1000 / CLOCKS_PER_SEC;
}

void letPass(int ms) {
    QEventLoop loop;
    QTimer::singleShot(ms, &loop, &QEventLoop::quit);
    loop.exec();
}

struct Window {
    explicit Window(const Console::Choices& choices) : console(*stage, *dialer, choices) {}
    ~Window() {
        QEventLoop loop;
        QObject::connect(&console.shutdown(), &Shutdown::finished, &loop, &QEventLoop::quit);
        console.close();
        if (console.window().isVisible()) loop.exec();
    }

    std::unique_ptr<zk::ensemble::Dialer> dialer = zk::net::makeDialer();
    std::unique_ptr<zk::ensemble::Stage> stage = zk::local::makeStage();
    Console console;
};

Console::Choices choicesIn(const QTemporaryDir& folder) {
    Console::Choices choices;
    choices.settingsFile = folder.filePath(QStringLiteral("vivarium.ini"));
    choices.lab.directory = folder.filePath(QStringLiteral("lab")).toStdString();
    choices.lab.clientPort = 0;
    return choices;
}

// In a process of its own: says what it has taken of the processor until the window was painted.
class FirstPicture : public QObject {
  public:
    bool eventFilter(QObject* watched, QEvent* event) override {
        if (event->type() == QEvent::Paint) // Unlike quit(), exit() does not ask the window to close.
            QMetaObject::invokeMethod(qApp, [] { QCoreApplication::exit(); }, Qt::QueuedConnection);
        return QObject::eventFilter(watched, event);
    }
};

void waitForFirstPicture(QWidget& window) {
    FirstPicture first;
    window.installEventFilter(&first);
    QApplication::exec();
    std::printf("%.1f\n", processorMs());
    std::fflush(stdout);
}

int paintOnce() {
    const QTemporaryDir folder;
    Window window(choicesIn(folder));
    window.console.open();
    waitForFirstPicture(window.console.window());
    return 0;
}

int paintEmptyWindow() {
    QMainWindow window;
    window.resize(1280, 800);
    window.show();
    waitForFirstPicture(window);
    return 0;
}

// The times in milliseconds from the launch of a process to its first frame.
struct StartTimes {
    std::vector<double> whole, processor;

    void measure(const QString& option) {
        QElapsedTimer clock;
        clock.start();
        QProcess process;
        process.start(QCoreApplication::applicationFilePath(), {QStringLiteral("--") + option});
        process.waitForReadyRead();
        whole.push_back(double(clock.nsecsElapsed()) / 1e6);
        processor.push_back(process.readLine().toDouble());
        process.waitForFinished();
    }
};

double medianOf(std::vector<double> values) {
    std::ranges::sort(values);
    return values[values.size() / 2];
}

// The two kinds of window alternate, so that other load on the machine affects both alike.
std::vector<Figure> measureStart() {
    StartTimes console, empty;
    for (int each = 0; each < kStarts; ++each) {
        console.measure(kFirstPicture);
        empty.measure(kEmptyWindow);
    }
    return {{"first frame of the console", medianOf(console.whole), 300, "ms"},
            {"processor time until then", medianOf(console.processor), 300, "ms"},
            {"first frame of an empty window", medianOf(empty.whole), 0, "ms"},
            {"ratio of the two", medianOf(console.whole) / medianOf(empty.whole), 2, ""}};
}

double idlePercent(int seconds) {
    letPass(kSettledMs);
    const double before = processorMs();
    letPass(seconds * 1000);
    return (processorMs() - before) / (seconds * 10);
}

// Starts an operation, and returns the milliseconds until it has ended.
double durationMs(const std::function<void()>& start, const std::function<bool()>& hasEnded) {
    QElapsedTimer clock;
    clock.start();
    start();
    while (!hasEnded())
        letPass(2);
    return double(clock.nsecsElapsed()) / 1e6;
}

// Creates /config with 200 services, each of which has 99 values of about 100 bytes.
void createConfiguration(Session& session) {
    const auto pending = std::make_shared<std::atomic<int>>(kServices);
    const auto create = [pending](zk::client::Client& client) {
        client.create("/config", "", zk::jute::openAcl(), zk::jute::CreateMode::Persistent, [](auto) {});
        for (int service = 0; service < kServices; ++service) {
            const std::string parent = "/config/service-" + std::to_string(service);
            std::vector<zk::client::Op> ops{zk::client::CreateOp{parent, "", zk::jute::openAcl()}};
            for (int value = 0; value < kValues; ++value)
                ops.emplace_back(zk::client::CreateOp{parent + "/setting-" + std::to_string(value),
                                                      "pool:\n  size: 10\nname: " + std::string(80, 'x'),
                                                      zk::jute::openAcl()});
            client.multi(std::move(ops), [pending](auto) { --*pending; });
        }
    };
    durationMs([&] { session.use(create); }, [&] { return *pending == 0; });
}

// Writes random values of /config, in batches, until `stopped` is set.
void flood(zk::client::Client& client, std::minstd_rand random, const std::shared_ptr<std::atomic<bool>>& stopped) {
    constexpr int kBatch = 100;
    std::vector<zk::client::Op> ops;
    for (int each = 0; each < kBatch; ++each) {
        const std::string parent = "/config/service-" + std::to_string(random() % kServices);
        const std::string path = parent + "/setting-" + std::to_string(random() % kValues);
        ops.emplace_back(zk::client::SetDataOp{path, "size: " + std::to_string(random()), -1});
    }
    client.multi(std::move(ops), [&client, random, stopped](auto) {
        if (!*stopped) flood(client, random, stopped);
    });
}

// The flood lasts until the changes have reached their limit, and have been trimmed.
void measureFlood(Console& console, std::vector<Figure>& figures) {
    const auto stopped = std::make_shared<std::atomic<bool>>(false);
    const TrackedSubtree& subtree = *Tracking::of(*console.session()).subtrees().front();
    QEventLoop loop;
    QObject::connect(&subtree, &TrackedSubtree::trimmed, &loop, &QEventLoop::quit);

    Heartbeat heartbeat;
    console.session()->use([stopped](zk::client::Client& client) { flood(client, {}, stopped); });
    loop.exec();
    letPass(kSettledMs);
    *stopped = true;

    figures.push_back({"flood: changes kept", double(subtree.timeline().changes().size()), 0, ""});
    figures.push_back({"flood: longest freeze", heartbeat.longestMs(), 100, "ms"});
    figures.push_back({"flood: processor time of a freeze", heartbeat.longestWorkMs(), 100, "ms"});
}

// The start includes opening the session for the watch, and writing the versions to disk.
void measureTracking(Console& console, const QTemporaryDir& folder, int seconds, std::vector<Figure>& figures) {
    constexpr int kRuns = 5;
    NodeTree& tree = console.window().tree();
    Tracking& tracked = Tracking::of(*console.session());
    tracked.storeIn(console.histories().folder(), "benchmark");
    createConfiguration(*console.session());
    durationMs([&] { tree.goExactly("/config"); }, [&] { return tree.currentPath() == "/config"; });

    const auto hasStarted = [&] {
        if (tracked.subtrees().empty() || tracked.subtrees().front()->isNew()) return false;
        console.histories().folder().flush();
        return true;
    };
    std::vector<double> exports, starts;
    for (int each = 0; each < kRuns; ++each) {
        if (each > 0) tracked.untrack(*tracked.subtrees().front());
        const QString file = folder.filePath(QStringLiteral("export-%1.txt").arg(each));
        exports.push_back(durationMs([&] { tree.exportTo(file); }, [&] { return QFile::exists(file); }));
        starts.push_back(durationMs([&] { tracked.track("/config", false); }, hasStarted));
    }
    const TrackedSubtree& subtree = *tracked.subtrees().front();
    if (subtree.timeline().existing() != 20'001 || !subtree.store()) qFatal("The subtree was not recorded.");

    figures.push_back({"export of 20,000 znodes", medianOf(exports), 0, "ms"});
    figures.push_back({"start of tracking them", medianOf(starts), 0, "ms"});
    figures.push_back({"start compared with the export", 100 * medianOf(starts) / medianOf(exports), 120, "%"});
    figures.push_back({"idle while tracking: of one core", idlePercent(seconds), 1, "%"});
}

std::vector<Figure> run(int seconds) {
    std::vector<Figure> figures = measureStart();
    const QTemporaryDir folder;
    Window window(choicesIn(folder));
    window.console.open();
    window.console.startLab();
    while (window.console.session() == nullptr || !window.console.session()->connected())
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    figures.push_back({"idle: of one core", idlePercent(seconds), 1, "%"});
    figures.push_back({"idle: memory",
                       zk::host::residentMegabytes(int(QCoreApplication::applicationPid())).value_or(0), 150,
                       "MB"});
    measureTracking(window.console, folder, seconds, figures);
    measureFlood(window.console, figures);
    return figures;
}

} // namespace
} // namespace viv::test

int main(int argc, char** argv) {
    viv::test::Program program(argc, argv, {"seconds", "How long nothing is done.", "30"});
    QApplication::setQuitOnLastWindowClosed(false);
    QCommandLineOption first(viv::test::kFirstPicture), empty(viv::test::kEmptyWindow);
    for (QCommandLineOption* option : {&first, &empty}) {
        option->setFlags(QCommandLineOption::HiddenFromHelp);
        program.parser.addOption(*option);
    }
    const int seconds = std::max(1, program.begin());
    if (program.parser.isSet(first)) return viv::test::paintOnce();
    if (program.parser.isSet(empty)) return viv::test::paintEmptyWindow();
    return program.print(
        viv::test::run(seconds),
        QStringLiteral("The console with three servers and one connection, idle for %1 s").arg(seconds));
}
