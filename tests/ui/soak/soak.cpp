// soak: the console in use for as long as one says, round after round, and what it keeps in memory after
// each. It fails where memory grows by more than it may once the first fifth of the time has passed.
//
//   build/package/bin/soak [--minutes 30] [--megabytes 4]
//
// What the window remembers is bounded: the log and the journal are full from the beginning, as after days of
// use, so that what grows after that is kept by mistake. A round browses, edits and undoes, crashes and
// restarts servers, opens and closes connections and panels, and goes through every dialog that the tour
// knows.
#include "tests/ui/screens/tour.h"

#include "host/process_memory.h"
#include "tests/ui/support/changes.h"
#include "ui/changes/models/journal.h"
#include "ui/value/views/code_editor.h"
#include "ui/window/views/dock.h"
#include "ui/znode/views/value_editor.h"

#include <QApplication>
#include <QCommandLineParser>
#include <QStandardPaths>

#include <algorithm>
#include <cstdio>
#ifdef __GLIBC__
#include <malloc.h>
#endif

namespace viv::test {
namespace {

using zk::ensemble::Verb;
using zk::trace::ServerState;

double minutes = 30, megabytesMore = 4;

// Without what has been given back to the allocator already.
double resident() {
#ifdef __GLIBC__
    malloc_trim(0);
#endif
    return zk::host::residentMegabytes(int(QCoreApplication::applicationPid())).value_or(0);
}

void fillMemory(Tour& tour) {
    const zk::trace::Log line{
        zk::trace::Severity::Info,
        zk::Core::tr("a sentence as long as most of those that the servers say, or a little longer")};
    tour.console->lab()->log().append(std::vector(20000, zk::trace::Event{{}, {}, 0, line}));
    Journal& journal = Journal::of(tour.session());
    for (std::size_t entry = 0; entry < Journal::kEntries; ++entry)
        journal.add(valueChange("/app/config/db", std::string(100, 'x')));
}

void browse(Tour& tour) {
    for (const char* path :
         {"/app/config/db", "/brokers/ids/3", "/queue/item-0000000001", "/app/locks", "/"}) {
        tour.tree().view().collapseAll();
        tour.tree().view().expand(tour.tree().model().index(0, 0));
        ASSERT_TRUE(tour.go(path)) << path;
    }
    tour.tree().refresh();
}

void edit(Tour& tour, int round) {
    ASSERT_TRUE(tour.go("/app/config/features"));
    const QString text = QStringLiteral("round=%1\n").arg(round);
    tour.page().editor().edit().setPlainText(text);
    tour.page().save();
    ASSERT_TRUE(tour.wait([&] { return tour.page().unsaved() == 0; }));
    tour.window().undoChange();
    ASSERT_TRUE(tour.wait([&] { return tour.page().editor().text() != text; }));
}

void crash(Tour& tour) {
    const zk::Sid gone = tour.leader();
    tour.console->ensemble()->act(Verb::Crash, gone);
    ASSERT_TRUE(tour.wait([&] { return tour.leader() != 0 && tour.leader() != gone; }));
    tour.console->ensemble()->act(Verb::Start, gone);
    ASSERT_TRUE(tour.wait([&] {
        const auto& all = tour.console->servers().servers();
        return tour.session().connected() &&
               std::all_of(all.begin(), all.end(), [](const auto& server) { return server.serving; });
    }));
}

void connectAgain(Tour& tour) {
    tour.console->connectTo(tour.session().options(), {});
    ASSERT_TRUE(tour.wait([&] { return tour.session().connected(); }));
    browse(tour);
    tour.console->closeSession(&tour.session());
}

void movePanels(Tour& tour) {
    for (Dock* dock : tour.window().findChildren<Dock*>()) {
        dock->setFloating(true);
        QTest::qWait(0);
        dock->close();
        dock->setFloating(false);
        dock->show();
    }
    Q_EMIT tour.window().themeAsked(QStringLiteral("dark"));
    Q_EMIT tour.window().themeAsked(QStringLiteral("light"));
}

double middle(std::vector<double> of) {
    std::sort(of.begin(), of.end());
    return of[of.size() / 2];
}

TEST(Soak, MemoryStaysFlat) {
    Tour tour(QStringLiteral("light"), Tour::Letters::Latin, [](const QString&, QWidget&) {});
    tour.startLab();
    fillMemory(tour);
    QElapsedTimer clock;
    clock.start();
    const auto passed = [&] { return double(clock.elapsed()) / 60000; };
    std::vector<double> warm; // after the first fifth
    for (int round = 1; passed() < minutes || warm.size() < 4; ++round) {
        browse(tour);
        edit(tour, round);
        crash(tour);
        connectAgain(tour);
        movePanels(tour);
        for (const Screen& screen : screensOfDialogs()) {
            const testing::ScopedTrace trace(__FILE__, __LINE__, screen.name);
            screen.show(tour);
            tour.closeDialogs();
        }
        if (HasFailure()) return;
        const double now = resident();
        if (passed() > minutes / 5) warm.push_back(now);
        std::printf("round %d, %.1f min: %.1f MB%s\n", round, passed(), now,
                    warm.empty() ? ", warming up" : "");
        std::fflush(stdout);
    }
    const std::size_t some = std::max<std::size_t>(1, warm.size() / 4);
    const double first = middle({warm.begin(), warm.begin() + std::ptrdiff_t(some)}),
                 last = middle({warm.end() - std::ptrdiff_t(some), warm.end()});
    std::printf("from %.1f MB to %.1f MB in %zu rounds\n", first, last, warm.size());
    EXPECT_LT(last - first, megabytesMore) << "megabytes more than after the warm-up";
}

} // namespace
} // namespace viv::test

int main(int argc, char** argv) {
    testing::InitGoogleTest(&argc, argv);
    if (!qEnvironmentVariableIsSet("QT_QPA_PLATFORM")) qputenv("QT_QPA_PLATFORM", "offscreen");
    QStandardPaths::setTestModeEnabled(true);
    QApplication application(argc, argv);
    QCommandLineParser parser;
    parser.addHelpOption();
    parser.addOption({QStringLiteral("minutes"), QStringLiteral("How long."), QStringLiteral("count"),
                      QStringLiteral("30")});
    parser.addOption({QStringLiteral("megabytes"), QStringLiteral("How much more memory is no failure."),
                      QStringLiteral("count"), QStringLiteral("4")});
    parser.process(application);
    viv::test::minutes = parser.value(QStringLiteral("minutes")).toDouble();
    viv::test::megabytesMore = parser.value(QStringLiteral("megabytes")).toDouble();
    return RUN_ALL_TESTS();
}
