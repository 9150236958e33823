// value_bench measures how long the GUI thread blocks while a large JSON value is opened, shown in full,
// edited, undone, searched, saved, merged and reformatted. It uses the real console and a real server over
// loopback, and tests the value both as one line and as many. It also measures switching among 30 tabs.
//
//   QT_QPA_PLATFORM=offscreen build/package/bin/value_bench [--megabytes 10] [--json]
//
// The server accepts frames of any size (jute.maxbuffer). Prints a Markdown table or JSON. Exits with status
// 1 if a result exceeds its limit.
#include "vivarium/console.h"

#include "host/host.h"
#include "local/lab.h"
#include "net/dialer.h"
#include "storage/memory_disk.h"
#include "tests/ui/bench/program.h"
#include "tests/ui/support/heartbeat.h"
#include "ui/tree/views/node_tree.h"
#include "ui/znode/views/node_page.h"

#include <QLineEdit>
#include <QPushButton>
#include <QTabBar>
#include <QTemporaryDir>
#include <QTest>

#include <future>

namespace viv::test {
namespace {

using namespace std::chrono_literals;

constexpr int kPatienceMs = 60000;
constexpr double kLimitMs = 100;
const char *const kPath = "/large", *const kLines = "/lines";

class NullSink : public zk::trace::Sink {
    void event(const zk::trace::Event&) override {}
};

class Bench {
  public:
    explicit Bench(std::size_t bytes) {
        startServer(bytes);

        const auto fillTo = [this](std::size_t size) {
            while (value_.size() < size)
                value_ += R"({"name": "a znode", "value": 17, "ok": true}, )";
        };
        value_ = "[";
        fillTo(bytes / 2);
        value_ += "\"needle\", ";
        fillTo(bytes);
        value_ += "0]";
        create(kPath, value_);

        std::string lines = value_;
        for (std::size_t at = 0; (at = lines.find("}, ", at)) != std::string::npos;)
            lines[at += 2] = '\n';
        create(kLines, lines);

        Console::Choices choices;
        choices.theme = QStringLiteral("light");
        choices.settingsFile = folder_.filePath(QStringLiteral("vivarium.ini"));
        console_ = std::make_unique<Console>(*stage_, *dialer_, choices);
        console_->open();
        console_->connectTo(options_, {});
        wait([this] { return console_->session() != nullptr && console_->session()->connected(); });
        settle();
    }
    ~Bench() {
        console_->close();
        wait([this] { return !console_->window().isVisible(); });
    }

    std::vector<Figure> run() {
        inOneLine();
        withSomebodyElse();
        inManyLines();
        amongTabs();
        return figures_;
    }

  private:
    void inOneLine() {
        measure("open", [this] { open(kPath); });
        measure("show all of it", [this] { showAll(); });

        editor().edit().goTo(1000, 1);
        settle();
        measure("type two letters", [this] {
            type(QStringLiteral("  "));
            wait([this] { return editor().modified(); });
        });
        measure("undo", [this] { undo(); });

        const std::string text = editor().edit().text();
        editor().edit().goTo(int(std::count(text.begin(), text.end(), '\n')), 1);
        settle();
        measure("type at the end", [this] {
            type(QStringLiteral("  "));
            wait([this] { return editor().modified(); });
        });
        undo();

        measure("find one place", [this] { find(QStringLiteral("needle")); });
        measure("find ten thousand places", [this] { find(QStringLiteral("a znode")); });

        measure("save", [this] {
            editor().edit().goTo(2, 1);
            type(QStringLiteral("7,"));
            save();
        });
        check("[7, " + value_.substr(1));
    }
    void withSomebodyElse() {
        type(QStringLiteral("8,"));
        zk::net::BlockingSession session(options_);
        const std::string theirs = "[7, " + value_.substr(1, value_.size() - 2) + ", 1]";
        const auto set = session.ask<zk::jute::Stat>(
            [&](auto& client, auto done) { client.setData(kPath, theirs, -1, done); }, 30s);
        if (!set) qFatal("%s", set.error().message().c_str());

        QPushButton* merge = nullptr;
        measure("find that somebody was quicker", [&] {
            page().save();
            wait([&] {
                merge = page().findChild<QPushButton*>(QStringLiteral("merge"));
                return merge != nullptr;
            });
        });

        measure("take what both have changed", [&] {
            merge->click();
            wait([&] { return page().version() == set->version; });
        });

        save();
        check("[7, 8, " + theirs.substr(4));
    }
    void inManyLines() {
        open(kLines);
        showAll();
        measure("lay it out anew", [this] {
            editor().layOut(Layout::Indented);
            wait([this] { return editor().modified(); });
        });
        measure("undo that", [this] { undo(); });
    }

    // Each switch includes painting the window.
    void amongTabs() {
        constexpr int kTabs = 30;
        constexpr double kSwitchLimitMs = 50;
        std::string value = "---\npassword: secret\n";
        for (int line = 0; line < 300; ++line)
            value += "key" + std::to_string(line) + ": some value\n";

        ZnodeEdits::of(*console_->session()).closeTab(kPath);
        ZnodeEdits::of(*console_->session()).closeTab(kLines);
        for (int tab = 0; tab < kTabs; ++tab) {
            const std::string path = "/tab" + std::to_string(tab);
            create(path.c_str(), value);
            open(path.c_str());
            type(QStringLiteral("#"));
        }
        settle();

        double longestMs = 0;
        for (int tab = 0; tab < 2 * kTabs; ++tab) {
            QElapsedTimer clock;
            clock.start();
            page().findChild<QTabBar*>(QStringLiteral("valueTabBar"))->setCurrentIndex(tab % kTabs);
            QCoreApplication::processEvents();
            console_->window().repaint();
            longestMs = std::max(longestMs, double(clock.nsecsElapsed()) / 1e6);
            if (page().shownPath() != "/tab" + std::to_string(tab % kTabs)) qFatal("another tab is shown");
        }
        figures_.push_back({"switch among 30 edited tabs", longestMs, kSwitchLimitMs, "ms"});
    }

    void create(const char* path, const std::string& bytes) {
        zk::net::BlockingSession session(options_);
        const auto made = session.ask<zk::client::Created>(
            [&](auto& client, auto done) {
                client.create(path, bytes, zk::jute::openAcl(), zk::jute::CreateMode::Persistent, done);
            },
            30s);
        if (!made) qFatal("%s", made.error().message().c_str());
    }
    void open(const char* path) {
        console_->window().tree().goExactly(path);
        wait([&] { return page().shownPath() == path && !editor().underWay(); });
    }
    void showAll() {
        editor().findChild<QPushButton*>(QStringLiteral("showWhole"))->click();
        wait([this] { return !editor().edit().isReadOnly(); });
    }
    void type(const QString& letters) { QTest::keyClicks(editor().edit().focusProxy(), letters); }
    void undo() {
        QTest::keyClick(editor().edit().focusProxy(), Qt::Key_Z, Qt::ControlModifier);
        wait([this] { return !editor().modified(); });
    }
    void save() {
        const int before = page().version();
        page().save();
        wait([&] { return page().unsaved() == 0 && page().version() > before; });
    }
    void startServer(std::size_t bytes) {
        zk::config::ServerConfig config;
        config.dataDir = folder_.filePath(QStringLiteral("data")).toStdString();
        config.client = {"127.0.0.1", 0};
        config.jutemaxbuffer = bytes * 4;
        std::promise<std::string> started;
        host_.start(config, [&](const zk::Sentence& problem) { started.set_value(problem.english()); });
        if (const std::string problem = started.get_future().get(); !problem.empty())
            qFatal("%s", problem.c_str());
        options_.connect =
            *zk::client::parseConnectString("127.0.0.1:" + std::to_string(host_.view().clientPort));
    }
    void wait(const std::function<bool()>& condition) {
        QElapsedTimer patience;
        patience.start();
        while (!condition()) {
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents); // The heartbeat wakes it.
            if (patience.elapsed() > kPatienceMs) qFatal("nothing happens any more");
        }
    }
    // Waits until the editor is idle: laid out, painted, and with its caret blinking.
    void settle() {
        int beats = 0;
        QTimer timer;
        QObject::connect(&timer, &QTimer::timeout, [&] { ++beats; });
        timer.start(10);
        wait([&] { return beats >= 100; });
    }
    void measure(const char* what, const std::function<void()>& act) {
        heart_.forget();
        act();
        settle();
        figures_.push_back({what, heart_.longestMs(), kLimitMs, "ms"});
        figures_.push_back({"... of this, its own work", heart_.longestWorkMs(), 0, "ms"});
    }
    void find(const QString& words) {
        editor().find();
        editor().findChild<QLineEdit*>(QStringLiteral("findWords"))->setText(words);
    }
    // A measurement is valid only if the value is correct.
    void check(const std::string& wanted) {
        zk::net::BlockingSession session(options_);
        const auto now = session.ask<zk::client::Data>(
            [](auto& client, auto done) { client.getData(kPath, nullptr, done); }, 30s);
        if (!now || now->bytes != wanted) qFatal("another value was written");
    }
    NodePage& page() { return console_->window().page(); }
    ValueEditor& editor() { return page().editor(); }

    QTemporaryDir folder_;
    NullSink quiet_;
    zk::host::Host host_{1, quiet_};
    zk::client::Options options_;
    std::string value_;
    std::unique_ptr<zk::ensemble::Dialer> dialer_ = zk::net::makeDialer();
    std::unique_ptr<zk::ensemble::Stage> stage_ = zk::local::makeStage();
    std::unique_ptr<Console> console_;
    Heartbeat heart_;
    std::vector<Figure> figures_;
};

} // namespace
} // namespace viv::test

int main(int argc, char** argv) {
    viv::test::Program program(argc, argv, {"megabytes", "How large the value is.", "10"});
    const int megabytes = std::clamp(program.begin(), 1, 60);
    return program.print(
        viv::test::Bench(std::size_t(megabytes) * 1000 * 1000).run(),
        QStringLiteral("The longest pauses of the window with %1 MB of JSON").arg(megabytes));
}
