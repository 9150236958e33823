// history_bench measures the stored history of an ensemble of five: the time to open it and draw its charts,
// the size of its file, and the CPU time that recording takes.
//
//   QT_QPA_PLATFORM=offscreen build/package/bin/history_bench [--days 7] [--images DIRECTORY] [--json]
//
// Prints a Markdown table or JSON. Exits with status 1 if a result exceeds its limit.
#include "health/archive.h"
#include "tests/core/tools/health/history_reports.h"
#include "tests/ui/bench/program.h"
#include "tests/ui/support/fake_monitor.h"
#include "ui/common/views/style.h"
#include "ui/operate/views/history_charts.h"

#include <QDir>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QFileInfo>
#include <QKeyEvent>
#include <QPixmap>
#include <QTemporaryDir>

#include <algorithm>
#include <cmath>
#include <ctime>
#include <random>

namespace viv::test {
namespace {

using namespace zk::health::invented;
using zk::health::Metric;
using zk::health::Report;

constexpr int kMembers = 5, kPollSeconds = 5, kPollsPerFlush = 6, kEnsembles = 20;

class UnusedDialer : public zk::ensemble::Dialer {
    std::shared_ptr<Connection> dial(zk::client::Options,
                                     std::function<void(const zk::client::Status&)>) override {
        return nullptr;
    }
};

// Returns a report with noise in every metric. There is an election each day. Server 2 is slow in the last
// quarter of an hour of each day, and server 4 is frozen for five minutes before that.
Report noisyReport(std::int64_t time) {
    static std::mt19937 generator(1);
    const auto noise = [](double size) { return size * double(generator() % 1000) / 1000; };
    const std::int64_t shifted = time + 45 * kMinute, ofDay = (time + kDay - 1) % kDay;
    Report report = reportAt(time, kMembers);
    for (zk::health::Member& member : report.members) {
        const bool slow = member.id == 2 && ofDay > kDay - 15 * kMinute;
        for (auto& value : member.values)
            value = 1 + noise(20);
        setZxid(member, zk::Zxid(1 + shifted / kDay, std::uint32_t(shifted % kDay * 80)));
        setValue(member, Metric::Latency, slow ? 700 + noise(200) : 1 + noise(30));
        setValue(member, Metric::Connections, double((slow ? 17 : 30 + 5 * *member.id) + int(noise(2))));
        setValue(member, Metric::Znodes, 180'000 + std::floor(double(time) / 100));
        if (member.id == 4 && ofDay / (5 * kMinute) == 282) freeze(member);
    }
    if (shifted % kDay != 0) return report;
    return withEvent(report, zk::health::Event::Kind::Election, zk::toSentence("Server 1 was elected"));
}

void require(const zk::Result<void>& result) {
    if (!result) qFatal("%s", result.error().message().c_str());
}

void fill(const QString& file, std::int64_t end) {
    zk::health::Archive archive;
    require(archive.open(file.toStdString()));
    for (std::int64_t time = 0; time <= end; time += kPollSeconds) {
        require(archive.record(noisyReport(time)));
        if (time % kHour == 0) require(archive.flush());
    }
}

// Returns the percentage of a core that twenty ensembles need for recording. It covers an hour, so it
// includes the deletion of expired rows and the hourly update of every session.
double recordingCost(const QString& file, std::int64_t start, int sessions) {
    zk::health::Archive archive;
    require(archive.open(file.toStdString()));
    std::clock_t used = 0;
    for (int poll = 0; poll <= kHour / kPollSeconds; ++poll) {
        const std::int64_t time = start + poll * kPollSeconds;
        const Report report = withSessions(noisyReport(time), sessionsAt(time, sessions));
        const std::clock_t before = std::clock();
        require(archive.record(report));
        if (poll % kPollsPerFlush == 0) require(archive.flush());
        if (poll > 0) used += std::clock() - before;
    }
    return 100.0 * kEnsembles * double(used) / CLOCKS_PER_SEC / kHour;
}

template <class Signal>
void waitFor(HistoryCharts& charts, Signal emitted) {
    QEventLoop loop;
    QObject::connect(&charts, emitted, &loop, &QEventLoop::quit);
    QObject::connect(&charts, &HistoryCharts::failed,
                     [](const QString& why) { qFatal("%s", qUtf8Printable(why)); });
    loop.exec();
}

void saveImages(HistoryCharts& charts, const QDir& directory) {
    for (const int minutes : {5, 7 * 24 * 60, 24 * 60, 60}) {
        charts.setRange(std::chrono::minutes(minutes));
        waitFor(charts, &HistoryCharts::loaded);
        charts.grab().save(directory.filePath(QStringLiteral("history-%1.png").arg(minutes)));
    }
    charts.exportImageTo(directory.filePath(QStringLiteral("history-export.png")));
    waitFor(charts, &HistoryCharts::saved);
    charts.saveReportTo(directory.filePath(QStringLiteral("history-report.html")));
    waitFor(charts, &HistoryCharts::saved);
    applyTheme(*qApp, darkTheme());
    QKeyEvent key(QEvent::KeyPress, Qt::Key_PageUp, Qt::NoModifier);
    QApplication::sendEvent(charts.findChild<QWidget*>(QStringLiteral("historyPlot0")), &key);
    QApplication::processEvents();
    charts.grab().save(directory.filePath(QStringLiteral("history-dark.png")));
}

// Returns the times in ms to open the file and draw the charts of a week, and to reload and draw an hour.
std::pair<double, double> drawing(const QString& directory, std::int64_t end, const QString& images) {
    UnusedDialer dialer;
    Session session(dialer, {}, Session::Begins::WhenLed);
    session.setLabel(QStringLiteral("payments"), false);
    FakeMonitorService service;
    EnsembleHealth health(service, session, directory);
    health.start();

    QElapsedTimer clock;
    clock.start();
    service.publish(noisyReport(end)); // This opens the file.
    HistoryCharts charts(health);
    charts.resize(1060, 170);

    const auto draw = [&](std::chrono::seconds range) {
        charts.setRange(range);
        charts.show();
        waitFor(charts, &HistoryCharts::loaded);
        (void)charts.grab();
        const double took = double(clock.nsecsElapsed()) / 1e6;
        clock.restart();
        return took;
    };

    const double week = draw(zk::health::kHistoryKept), hour = draw(std::chrono::hours(1));
    if (!images.isEmpty()) saveImages(charts, images);
    return {week, hour};
}

std::vector<Figure> run(int days, const QString& images) {
    applyTheme(*qApp, lightTheme());
    const QTemporaryDir directory;
    const QString file = directory.filePath(QStringLiteral("history.sqlite"));
    const std::int64_t end = days * kDay;
    fill(file, end);
    const double megabytes = double(QFileInfo(file).size()) / 1e6;
    const auto [week, hour] = drawing(directory.path(), end, images);
    HealthArchive::waitForWrites();
    return {
        {"Opening the file and drawing a week", week, 200, "ms"},
        {"Changing the range to an hour", hour, 200, "ms"},
        {"File size", megabytes, 0, "MB"},
        {"Recording 20 ensembles with 100 sessions each", recordingCost(file, end, 100), 1, "% of a core"},
        {"Recording 20 ensembles with 10,000 sessions each", recordingCost(file, end + kHour, 10'000), 1,
         "% of a core"}};
}

} // namespace
} // namespace viv::test

int main(int argc, char** argv) {
    viv::test::Program program(argc, argv, {"days", "The length of the history.", "7"});
    const QString images = QStringLiteral("images");
    program.parser.addOption({images, QStringLiteral("Save the charts and exports in this directory."),
                              QStringLiteral("directory")});
    const int days = std::clamp(program.begin(), 1, 30);
    return program.print(viv::test::run(days, program.parser.value(images)),
                         QStringLiteral("The history of five members over %1 days").arg(days));
}
