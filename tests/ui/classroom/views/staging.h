// A simulated ensemble on the stage, whose time the test holds in its hand.
#pragma once

#include "tests/ui/support/patience.h"

#include "sim/sim_ensemble.h"
#include "ui/classroom/models/staged_ensemble.h"

#include <gtest/gtest.h>

#include <QTest>

namespace viv::test {

class Staging {
  public:
    explicit Staging(int servers, int observers = 0,
                     StagedEnsemble::Time time = StagedEnsemble::Time::OfThePicture)
        : opened(*zk::sim::openSimulation({.servers = servers, .observers = observers})),
          live(opened.ensemble, false), staged(live, opened.dialer, time) {
        settle();
    }

    static Instant at(double ms) { return Instant(Duration(std::int64_t(ms * 1e6))); }
    // What was asked for is done, and told.
    void settle() {
        for (int each = 0; each < 2; ++each) { // one asks for the other
            bool done = false;
            live.runTo({}, [&done] { done = true; });
            EXPECT_TRUE(QTest::qWaitFor([&done] { return done; }, kPatienceMs));
        }
    }
    // Shows the moment, which there may not have been yet.
    void go(double ms) {
        EXPECT_TRUE(QTest::qWaitFor(
            [&] {
                staged.playback().seek(at(ms));
                return staged.playback().moment() == at(ms);
            },
            kPatienceMs));
        settle();
    }
    void start(std::vector<Sid> servers) {
        for (const Sid sid : servers)
            staged.act(StagedEnsemble::Verb::Start, sid), settle();
    }

    zk::ensemble::Stage::Opened opened;
    LiveEnsemble live;
    StagedEnsemble staged;
};

} // namespace viv::test
