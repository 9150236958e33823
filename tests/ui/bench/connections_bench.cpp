// connections_bench measures how long the start page freezes while the user works with many saved
// connections.
//
//   build/package/bin/connections_bench [--connections 200] [--json]
//
// Each figure is the processor time of the slowest repetition, including painting and writing the settings.
// The exit status is 1 if a figure exceeds its limit.
#include "vivarium/console.h"

#include "local/lab.h"
#include "net/dialer.h"
#include "tests/ui/bench/program.h"
#include "ui/connections/models/connection_import.h"
#include "ui/connections/views/connection_list_view.h"
#include "ui/window/views/welcome.h"

#include <QLineEdit>
#include <QScrollBar>
#include <QTemporaryDir>

#include <algorithm>
#include <ctime>

namespace viv::test {
namespace {

double slowestMs(int repetitions, const std::function<void(int)>& action) {
    double slowest = 0;
    for (int repetition = 0; repetition < repetitions; ++repetition) {
        const std::clock_t start = std::clock();
        action(repetition);
        QCoreApplication::processEvents();
        QCoreApplication::processEvents(); // A new layout is painted in the second round.
        slowest = std::max(slowest, double(std::clock() - start) * 1000 / CLOCKS_PER_SEC);
    }
    return slowest;
}

ConnectionFile manyConnections(int count) {
    ConnectionFile file;
    for (int number = 0; number < count; ++number) {
        Connection& connection = file.entries.emplace_back().connection;
        connection.name = QStringLiteral("service-%1").arg(number);
        connection.group = QStringLiteral("Team %1").arg(number % 10);
        connection.hosts = QStringLiteral("zk1.s%1.example:2181,zk2.s%1.example:2181").arg(number);
        if (number % 3 == 0) connection.kind = Connection::Kind::Production;
    }
    return file;
}

std::vector<Figure> measureList(Console& console, int count) {
    ConnectionListView& list = console.window().browse().welcome().list();
    auto* filter = console.window().findChild<QLineEdit*>(QStringLiteral("connectionFilter"));
    const QString typed = QStringLiteral("service-17");
    Connections& saved = console.saved();

    const auto import = [&](int) {
        ConnectionImport(manyConnections(count), saved).apply(nullptr, nullptr, {});
    };
    const auto type = [&](int step) { filter->setText(typed.left((step + 1) % (typed.size() + 1))); };
    const auto scroll = [&](int step) { list.verticalScrollBar()->setValue(step * 300); };
    const auto fold = [&](int step) { list.rows().setFolded(0, step % 2 == 0); };
    const auto move = [&](int) {
        saved.move(QString(saved.at(0).id), QString(saved.at(count - 1).group), {});
    };
    return {{"Import all connections", slowestMs(1, import), 0, "ms"},
            {"Type a character in the filter", slowestMs(22, type), 100, "ms"},
            {"Scroll", slowestMs(20, scroll), 100, "ms"},
            {"Fold or unfold a group", slowestMs(10, fold), 100, "ms"},
            {"Move a connection to another group", slowestMs(10, move), 100, "ms"}};
}

} // namespace
} // namespace viv::test

int main(int argc, char** argv) {
    viv::test::Program program(argc, argv, {"connections", "The number of saved connections.", "200"});
    const int count = std::max(1, program.begin());
    const QTemporaryDir folder;
    viv::Console::Choices choices;
    choices.settingsFile = folder.filePath(QStringLiteral("vivarium.ini"));
    choices.labsFolder = folder.path();

    const auto dialer = zk::net::makeDialer();
    const auto stage = zk::local::makeStage();
    viv::Console console(*stage, *dialer, choices);
    console.open();
    QCoreApplication::processEvents();
    return program.print(viv::test::measureList(console, count),
                         QStringLiteral("%1 saved connections").arg(count));
}
