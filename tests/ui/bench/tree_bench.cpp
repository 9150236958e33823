// tree_bench: the real window on a real server over loopback, and a branch with a million children: how long
// it takes to open, filter, sort, scroll and mark it, how long the GUI thread is away meanwhile and in a
// storm of events, and what it takes of memory.
//
//   QT_QPA_PLATFORM=offscreen build/package/bin/tree_bench [--nodes 1000000] [--json]
//
// Prints a table in Markdown, or JSON; the exit status is 1 where a figure is over its limit.
#include "vivarium/console.h"

#include "host/process_memory.h"
#include "local/lab.h"
#include "net/dialer.h"
#include "tests/ui/bench/program.h"
#include "tests/ui/support/heartbeat.h"
#include "tests/ui/support/storm.h"
#include "ui/tree/views/node_tree.h"

#include <QLineEdit>
#include <QScrollBar>
#include <QTemporaryDir>
#include <QTreeView>

#include <algorithm>
#include <cstdio>
#include <numeric>
#include <random>

namespace viv::test {
namespace {

using namespace std::chrono_literals;
using zk::jute::CreateMode;

constexpr int kPatienceMs = 60000, kTogether = 500; // creates in a multi
const char *const kBranch = "/big", *const kStorm = "/storm";

class Bench {
  public:
    explicit Bench(int nodes) : nodes_(nodes) {
        Console::Choices choices;
        choices.theme = QStringLiteral("light");
        choices.settingsFile = folder_.filePath(QStringLiteral("vivarium.ini"));
        choices.lab.clientPort = 0;
        choices.lab.servers = 1;
        choices.lab.data = zk::ensemble::LabOptions::Data::Memory;
        console_ = std::make_unique<Console>(*stage_, *dialer_, choices);
        console_->open();
        console_->startLab();
        wait([this] { return console_->session() != nullptr && console_->session()->connected(); });
    }
    ~Bench() {
        console_->close();
        wait([this] { return !console_->window().isVisible(); });
    }

    std::vector<Figure> run() {
        fill();
        open();
        scroll();
        filter();
        sort();
        mark();
        storm();
        return figures_;
    }

  private:
    void wait(const std::function<bool()>& condition) {
        QElapsedTimer patience;
        patience.start();
        while (!condition()) {
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents); // the heart wakes it
            if (patience.elapsed() > kPatienceMs) qFatal("nothing happens any more");
        }
    }
    double timed(const std::function<bool()>& condition) {
        QElapsedTimer clock;
        clock.start();
        wait(condition);
        return double(clock.nsecsElapsed()) / 1e6;
    }
    // Until nothing more comes of it: the view has been laid out and painted.
    void settle() {
        int beats = 0;
        QTimer timer;
        QObject::connect(&timer, &QTimer::timeout, [&] { ++beats; });
        timer.start(10);
        wait([&] { return beats >= 30; });
    }
    void note(const char* what, double value, double limit, const char* unit) {
        figures_.push_back({what, value, limit, unit});
    }
    TreeModel& model() { return console_->window().tree().model(); }
    QTreeView& view() { return console_->window().tree().view(); }
    QModelIndex branch() { return model().indexOf(kBranch); }
    int rows() { return model().rowCount(branch()); }

    zk::client::Options options() {
        zk::client::Options options;
        options.connect = *zk::client::parseConnectString(console_->ensemble()->view().connectString);
        return options;
    }
    void create(const char* path) {
        zk::net::BlockingSession session(options());
        (void)session.ask<zk::client::Created>(
            [path](auto& client, auto done) {
                client.create(path, "", zk::jute::openAcl(), CreateMode::Persistent, done);
            },
            10s);
    }

    // In an order that is not the one in which they will be shown.
    void fill() {
        std::vector<int> numbers(std::size_t(nodes_), 0);
        std::iota(numbers.begin(), numbers.end(), 0);
        std::shuffle(numbers.begin(), numbers.end(), std::mt19937(1));
        create(kBranch);
        zk::net::BlockingSession session(options());
        for (std::size_t at = 0; at < numbers.size();) {
            std::vector<zk::client::Op> ops;
            for (int each = 0; each < kTogether && at < numbers.size(); ++each, ++at)
                ops.push_back(
                    zk::client::CreateOp{std::string(kBranch) + "/node-" + std::to_string(numbers[at]),
                                         "",
                                         zk::jute::openAcl(),
                                         CreateMode::Persistent,
                                         {}});
            const auto made = session.ask<std::vector<zk::client::OpOutcome>>(
                [&](auto& client, auto done) { client.multi(ops, done); }, 30s);
            if (!made) qFatal("%s", made.error().message().c_str());
            QCoreApplication::processEvents();
        }
        wait([this] { return branch().isValid(); });
        settle();
    }

    double residentBytes() {
        return zk::host::residentMegabytes(int(QCoreApplication::applicationPid())).value_or(0) * 1024 * 1024;
    }

    void open() {
        const double before = residentBytes();
        heart_.forget();
        QElapsedTimer clock;
        clock.start();
        view().setCurrentIndex(branch());
        view().expand(branch());
        wait([this] { return rows() > 0; });
        view().viewport()->repaint();
        note("first rows", double(clock.nsecsElapsed()) / 1e6, 200, "ms");
        wait([this] { return rows() >= nodes_; });
        note("all rows, sorted", double(clock.nsecsElapsed()) / 1e6, 2000, "ms");
        settle();
        note("opening: longest gap of the GUI thread", heart_.longestMs(), 150, "ms");
        note("opening: the gap after that", heart_.longestMs(1), 50, "ms");
        double names = 0;
        for (int row = 0; row < rows(); row += 997)
            names += model().index(row, 0, branch()).data().toString().size();
        names = names * 997;
        note("memory per loaded znode beyond its name", (residentBytes() - before - names) / nodes_, 200,
             "bytes");
    }

    void scroll() {
        heart_.forget();
        QScrollBar* bar = view().verticalScrollBar();
        std::mt19937 chance(2);
        for (int step = 0; step < 200; ++step) {
            bar->setValue(int(chance() % std::uint32_t(bar->maximum() + 1)));
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
        }
        bar->setValue(bar->maximum() / 2);
        const QModelIndex seen = view().indexAt({4, 4});
        const double details =
            timed([&] { return seen.siblingAtColumn(TreeModel::Version).data().isValid(); });
        note("details of what is in sight after a jump", details, 0, "ms");
        note("scrolling: longest gap", heart_.longestMs(), 50, "ms");
    }

    void filter() {
        heart_.forget();
        console_->window().tree().filter();
        auto* line = console_->window().tree().findChild<QLineEdit*>(QStringLiteral("filter"));
        const auto type = [&](const QString& text, int expected) {
            line->setText(text);
            return timed([&] { return rows() == expected; });
        };
        const auto holding = [this](const std::string& text) {
            int count = 0;
            for (int number = 0; number < nodes_; ++number)
                count += ("node-" + std::to_string(number)).find(text) != std::string::npos;
            return count;
        };
        const int few = holding("999"), fewer = holding("9990");
        heart_.forget();
        note("filter", type(QStringLiteral("999"), few), 100, "ms");
        note("filter, one letter more", type(QStringLiteral("9990"), fewer), 100, "ms");
        note("filter taken away", type({}, nodes_), 100, "ms");
        settle();
        note("filtering: longest gap", heart_.longestMs(), 50, "ms");
    }

    void sort() {
        heart_.forget();
        console_->window().tree().setOrder(TreeOrder::NameBackwards);
        const auto first = [this] { return model().index(0, 0, branch()).data().toString(); };
        const QString last = QStringLiteral("node-%1").arg(nodes_ - 1);
        note("sort backwards", timed([&] { return first() == last; }), 2000, "ms");
        console_->window().tree().setOrder(TreeOrder::Name);
        note("sort forwards again", timed([&] { return first() == QStringLiteral("node-0"); }), 2000, "ms");
        settle();
        note("sorting: longest gap", heart_.longestMs(), 50, "ms");
    }

    void mark() {
        heart_.forget();
        model().markChildren(branch());
        settle();
        note("marking all: longest gap", heart_.longestMs(), 0, "ms");
        model().clearMarks();
    }

    // Of events in an open branch, the others closed.
    void storm() {
        constexpr int kStormMs = 5000, kEventsASecond = 10000;
        view().collapse(branch());
        create(kStorm);
        create("/storm/first");
        console_->window().tree().goExactly(kStorm);
        wait([this] { return console_->window().tree().currentPath() == kStorm; });
        view().expand(model().indexOf(kStorm));
        wait([this] { return model().rowCount(model().indexOf(kStorm)) == 1; });
        heart_.forget();
        QElapsedTimer clock;
        clock.start();
        Storm storm(*console_->session(), options(), kStorm, kEventsASecond);
        wait([&] { return clock.elapsed() >= kStormMs; });
        note("a storm of events, in a second", double(storm.events()) * 1000 / double(clock.elapsed()), 0,
             "");
        note("storm: longest gap", heart_.longestMs(), 50, "ms");
        note("storm: longest work of the GUI thread", heart_.longestWorkMs(), 0, "ms");
    }

    const int nodes_;
    QTemporaryDir folder_;
    std::unique_ptr<zk::ensemble::Dialer> dialer_ = zk::net::makeDialer();
    std::unique_ptr<zk::ensemble::Stage> stage_ = zk::local::makeStage();
    std::unique_ptr<Console> console_;
    Heartbeat heart_;
    std::vector<Figure> figures_;
};

} // namespace
} // namespace viv::test

int main(int argc, char** argv) {
    viv::test::Program program(argc, argv, {"nodes", "Children of the branch.", "1000000"});
    const int nodes = program.begin();
    return program.print(viv::test::Bench(nodes).run(), QStringLiteral("%1 znodes below one").arg(nodes));
}
