// Measures the address bar of the real window on the tree that tests/bench/find.py creates.
#include "local/lab.h"
#include "net/dialer.h"
#include "tests/ui/bench/program.h"
#include "ui/tree/models/znode_finder.h"
#include "ui/tree/views/match_popup.h"
#include "ui/tree/views/node_tree.h"
#include "vivarium/console.h"

#include <QElapsedTimer>
#include <QLineEdit>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>

#include <algorithm>

namespace viv::test {
namespace {

// Unlike QTest::qWaitFor(), this function does not sleep between events.
void waitForFinder(const std::function<bool()>& condition) {
    constexpr int kTimeoutMs = 300'000;
    QTimer wake;
    wake.start(100);
    for (const QDeadlineTimer deadline(kTimeoutMs); !condition();) {
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
        if (deadline.hasExpired()) qFatal("The address bar did not finish its listing.");
    }
}

std::vector<Figure> measureFinding(QWidget& window, const ZnodeFinder& finder, bool isLocal) {
    auto* const field = window.findChild<QLineEdit*>(QStringLiteral("address"));
    QElapsedTimer clock;
    const auto elapsedMs = [&clock] { return double(clock.nsecsElapsed()) / 1e6; };

    // The text is pasted, because the listing would otherwise progress while the keys are typed.
    field->setFocus();
    field->selectAll();
    clock.start();
    field->insert(QStringLiteral("app499 setting99"));
    const auto* const popup = window.findChild<MatchPopup*>();
    waitForFinder([&] { return !popup->currentPath().empty(); });
    std::vector<Figure> figures{{"First match on the third level", elapsedMs(), isLocal ? 300.0 : 0, "ms"}};
    waitForFinder([&] { return finder.state() == ZnodeFinder::State::Listed; });
    figures.push_back({"Listing all names", elapsedMs(), 0, "ms"});

    double slowest = 0;
    for (const QByteArray text :
         {"example service 777", "10.0.3.7 provider timeout", "/dubbo/service12", "e"}) {
        field->selectAll();
        for (const char key : text) {
            clock.start();
            QTest::keyClick(field, key);
            QCoreApplication::processEvents(); // This paints the list.
            slowest = std::max(slowest, elapsedMs());
        }
    }
    figures.push_back({"Slowest key", slowest, 50, "ms"});
    return figures;
}

} // namespace
} // namespace viv::test

int main(int argc, char** argv) {
    using namespace viv;
    test::Program program(argc, argv, {"port", "The server's port on 127.0.0.1.", "2181"});
    program.parser.addOption({QStringLiteral("slow"), QStringLiteral("The port is that of a slow link.")});
    const int port = program.begin();
    const bool isLocal = !program.parser.isSet(QStringLiteral("slow"));

    const QTemporaryDir folder;
    const auto stage = zk::local::makeStage();
    const auto dialer = zk::net::makeDialer();
    Console::Choices choices;
    choices.settingsFile = folder.filePath(QStringLiteral("vivarium.ini"));
    Console console(*stage, *dialer, choices);
    console.open();

    zk::client::Options options;
    options.connect = zk::client::parseConnectString("127.0.0.1:" + std::to_string(port)).value();
    console.connectTo(options, {});
    const auto isReady = [&] { return console.window().tree().model().isListed("/"); };
    if (!QTest::qWaitFor(isReady, 30'000)) return 2;

    const std::vector<test::Figure> figures =
        test::measureFinding(console.window(), *console.window().tree().finder(), isLocal);
    console.close();
    if (!QTest::qWaitFor([&] { return !console.window().isVisible(); }, 30'000)) return 2;
    return program.print(figures, isLocal ? QStringLiteral("The address bar on a local server")
                                          : QStringLiteral("The address bar over a slow link"));
}
