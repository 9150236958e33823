// A simulated ensemble in the classroom, whose time the test controls.
#pragma once

#include "tests/ui/support/patience.h"

#include "sim/sim_ensemble.h"
#include "ui/replay/models/classroom_ensemble.h"

#include <gtest/gtest.h>

#include <QTest>

namespace viv::test {

class SimulatedClassroom {
  public:
    explicit SimulatedClassroom(int servers, int observers = 0,
                                ClassroomEnsemble::TimeSource time = ClassroomEnsemble::TimeSource::Playback)
        : opened(*zk::sim::openSimulation({.servers = servers, .observers = observers})),
          live(opened.ensemble, false), ensemble(live, opened.dialer, time) {
        settle();
    }

    static Instant at(double ms) { return Instant(Duration(std::int64_t(ms * 1e6))); }
    // Waits until all pending requests have completed and their events have arrived.
    void settle() {
        for (int each = 0; each < 2; ++each) { // The first request can trigger a second.
            bool done = false;
            live.runTo({}, [&done] { done = true; });
            EXPECT_TRUE(QTest::qWaitFor([&done] { return done; }, kPatienceMs));
        }
    }
    // Seeks to the given time, and runs the simulation up to it if necessary.
    void go(double ms) {
        EXPECT_TRUE(QTest::qWaitFor(
            [&] {
                ensemble.playback().seek(at(ms));
                return ensemble.playback().moment() == at(ms);
            },
            kPatienceMs));
        settle();
    }
    void start(std::vector<Sid> servers) {
        for (const Sid sid : servers) {
            ensemble.act(ClassroomEnsemble::Verb::Start, sid);
            settle();
        }
    }

    zk::ensemble::Stage::Opened opened;
    LiveEnsemble live;
    ClassroomEnsemble ensemble;
};

} // namespace viv::test
