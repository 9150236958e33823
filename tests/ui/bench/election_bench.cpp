// election_bench measures how much recording slows an election. It repeatedly crashes the leader of an
// in-memory lab of three servers. In every second round, the classroom records all events, including
// individual transactions.
//
//   QT_QPA_PLATFORM=offscreen build/package/bin/election_bench [--rounds 20] [--json]
//
// Prints a Markdown table or JSON. Exits with status 1 if a result exceeds its limit.
#include "ensemble/mailbox.h"
#include "local/lab.h"
#include "net/clock.h"
#include "tests/ui/bench/program.h"
#include "ui/replay/models/classroom_ensemble.h"

#include <QEventLoop>

#include <algorithm>
#include <chrono>
#include <string>

namespace viv::test {
namespace {

using zk::ensemble::Verb;
using zk::trace::Event;
using zk::trace::ServerState;
using zk::trace::Serving;
using zk::trace::StateChanged;

constexpr double kMaxPercent = 5;

class EventCollector : public zk::ensemble::Observer {
  public:
    void event(const Event& event) override { events.put(event); }
    void changed() override {}
    zk::ensemble::Mailbox<Event> events{10'000};
};

class Lab {
  public:
    Lab() {
        zk::ensemble::LabOptions options;
        options.data = zk::ensemble::LabOptions::Data::Memory;
        options.clientPort = 0;
        auto opened = zk::local::openLab(options);
        if (!opened) qFatal("%s", opened.error().message().c_str());
        live_ = std::make_unique<LiveEnsemble>(opened->ensemble, false);
        listening_ = opened->ensemble->subscribe(collector_);
        live_->actOnAll(Verb::Start);
        settle();
    }

    // Measures the time from the leader's crash until a new leader serves.
    double election(bool recorded) {
        std::unique_ptr<ClassroomEnsemble> ensemble;
        if (recorded) {
            ensemble = std::make_unique<ClassroomEnsemble>(*live_, nullptr);
            // Connected after the classroom, which therefore receives the events first.
            QObject::connect(live_.get(), &LiveEnsemble::told, ensemble.get(),
                             [this](const std::vector<Event>& events) {
                                 for (const Event& event : events)
                                     latest_ = std::max(latest_, zk::net::now() - event.at);
                             });
        }

        const auto& servers = live_->view().servers;
        const Sid leader =
            std::ranges::find(servers, ServerState::Leading, &zk::ensemble::ServerView::state)->sid;
        collector_.events.take();
        live_->act(Verb::Crash, leader);

        Instant crashed{}, serves{};
        while (serves == Instant()) {
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents, 5);
            for (const Event& event : collector_.events.take().values) {
                const auto* const changed = event.as<StateChanged>();
                if (changed != nullptr && changed->state == ServerState::Crashed) crashed = event.at;
                if (event.is<Serving>() && serves == Instant()) serves = event.at;
            }
        }

        live_->act(Verb::Start, leader);
        settle();
        return std::chrono::duration<double, std::milli>(serves - crashed).count();
    }

    // The longest delay of an event between its server and the classroom.
    double latestMs() const { return std::chrono::duration<double, std::milli>(latest_).count(); }

  private:
    void settle() {
        do {
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents, 5);
            live_->look();
        } while (!std::ranges::all_of(live_->view().servers, [](const auto& each) { return each.serving; }));
    }

    Duration latest_{};
    EventCollector collector_;
    std::unique_ptr<LiveEnsemble> live_;
    zk::ensemble::Subscription listening_;
};

double median(std::vector<double> all) {
    std::ranges::sort(all);
    return all[all.size() / 2];
}

std::vector<Figure> run(int rounds) {
    Lab lab;
    std::vector<double> plain, recorded;
    for (int round = 0; round < rounds; ++round) {
        plain.push_back(lab.election(false));
        recorded.push_back(lab.election(true));
    }
    const double before = median(plain), with = median(recorded);
    return {{"an election", before, 0, "ms"},
            {"one that is recorded", with, 0, "ms"},
            {"what that costs it", std::max(0.0, (with / before - 1) * 100), kMaxPercent, "%"},
            {"an event has reached the classroom within", lab.latestMs(), 100, "ms"}};
}

} // namespace
} // namespace viv::test

int main(int argc, char** argv) {
    viv::test::Program program(argc, argv, {"rounds", "How many elections of either kind.", "20"});
    const int rounds = std::clamp(program.begin(), 1, 1000);
    return program.print(viv::test::run(rounds), QStringLiteral("Three servers that lose their leader"));
}
