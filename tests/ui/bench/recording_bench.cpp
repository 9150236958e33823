// recording_bench measures seeking in a recording, as when a user drags the classroom's timeline. The
// recording has five simulated servers, one of which crashes every three seconds. It also measures the frame
// time while browsing 10,000 messages between seven servers.
//
//   QT_QPA_PLATFORM=offscreen build/package/bin/recording_bench [--seconds 60] [--json]
//
// Prints a Markdown table or JSON. Exits with status 1 if a result exceeds its limit.
#include "sim/script.h"
#include "sim/sim_ensemble.h"
#include "tests/ui/bench/program.h"
#include "tests/ui/support/many_votes.h"
#include "ui/classroom/views/timeline_view.h"
#include "ui/replay/models/classroom_ensemble.h"

#include <QElapsedTimer>
#include <QPixmap>
#include <QSemaphore>
#include <QWheelEvent>

#include <algorithm>
#include <random>
#include <string>

namespace viv::test {
namespace {

constexpr int kServers = 5, kLooks = 1000;

void record(Recording& recording, int seconds) {
    std::vector<zk::trace::Event> told;
    zk::sim::Script script([&told](const zk::trace::Event& event) { told.push_back(event); });
    const auto play = [&script](const std::string& command) {
        if (const auto played = script.play(command); !played) qFatal("%s", played.error().message().c_str());
    };

    std::vector<zk::ensemble::ServerView> servers(kServers);
    for (std::size_t each = 0; each < servers.size(); ++each)
        servers[each].sid = Sid(each + 1);
    recording.begin(servers, {});

    play("servers " + std::to_string(kServers));
    play("start all");
    for (int second = 0; second < seconds; ++second) {
        const std::string sid = std::to_string(second / 3 % kServers + 1);
        if (second % 3 == 0) play("crash " + sid);
        play("run 1000");
        if (second % 3 == 0) play("start " + sid);
    }
    recording.recordEvents(told);
}

// Returns the average frame time in ms while scrolling, with no messages filtered out.
double frames() {
    constexpr int kFrames = 60;
    const auto opened = *zk::sim::openSimulation({.servers = 7});
    LiveEnsemble live(opened.ensemble, false);
    ClassroomEnsemble ensemble(live, opened.dialer);
    Q_EMIT live.told(manyVotes(10'000));
    ensemble.playback().seek(ensemble.recording().end());

    TimelineView view;
    view.resize(1400, 260);
    view.show(&ensemble);

    const QPointF median(700, 130);
    const auto turn = [&](int angle, Qt::KeyboardModifiers keys) {
        QWheelEvent event(median, median, {}, {0, angle}, Qt::NoButton, keys, Qt::NoScrollPhase, false);
        QApplication::sendEvent(&view, &event);
    };
    for (int each = 0; each < 20; ++each)
        turn(-120, Qt::ControlModifier);

    QPixmap picture(view.size());
    QElapsedTimer clock;
    clock.start();
    for (int frame = 0; frame < kFrames; ++frame) {
        turn(frame % 2 == 0 ? 120 : -120, Qt::NoModifier);
        view.render(&picture);
    }
    return double(clock.nsecsElapsed()) / 1e6 / kFrames;
}

// Returns the time in ms to rewind the simulated servers to just before the end, which is the slowest case.
double rewinding(int seconds) {
    const auto opened = *zk::sim::openSimulation({.servers = kServers});
    zk::ensemble::Timeline& time = *opened.ensemble->timeline();
    QSemaphore done;
    opened.ensemble->actOnAll(zk::ensemble::Verb::Start, [](const zk::Sentence&) {});
    time.runTo(Instant(std::chrono::seconds(seconds + 1)), [&done] { done.release(); });
    done.acquire();
    QElapsedTimer clock;
    clock.start();
    time.returnTo(Instant(std::chrono::seconds(seconds)), [&done] { done.release(); });
    done.acquire();
    return double(clock.nsecsElapsed()) / 1e6;
}

std::vector<Figure> run(int seconds) {
    Recording recording;
    record(recording, seconds);
    (void)recording.sceneAt(recording.end());

    std::mt19937 chance(1);
    double all = 0, longest = 0;
    for (int look = 0; look < kLooks; ++look) {
        const Instant moment(std::chrono::milliseconds(chance() % std::uint32_t(seconds * 1000)));
        QElapsedTimer clock;
        clock.start();
        (void)recording.sceneAt(moment);
        const double took = double(clock.nsecsElapsed()) / 1e6;
        all += took;
        longest = std::max(longest, took);
    }

    constexpr double kFrameMs = 1000.0 / 30;
    const double scrolled = frames();
    return {{"events", double(recording.events().size()), 0, ""},
            {"a frame while one scrolls in 10,000 messages", scrolled, kFrameMs, "ms"},
            {"any moment, on average", all / kLooks, Playback::kFrameMs, "ms"},
            {"the one that took longest", longest, 0, "ms"},
            {"the servers go back, for another ending", rewinding(seconds), 200, "ms"}};
}

} // namespace
} // namespace viv::test

int main(int argc, char** argv) {
    viv::test::Program program(argc, argv, {"seconds", "How long the recording is.", "60"});
    const int seconds = std::clamp(program.begin(), 1, 3600);
    return program.print(viv::test::run(seconds),
                         QStringLiteral("Any moment of a recording of %1 s").arg(seconds));
}
