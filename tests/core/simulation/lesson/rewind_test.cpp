// Checks that a lesson's clients keep their sessions when the user rewinds the simulation and experiments.
#include "base/rng.h"
#include "ensemble/forkable.h"
#include "lesson/player.h"
#include "lesson/reader.h"
#include "sim/sim_ensemble.h"

#include <gtest/gtest.h>

#include <chrono>
#include <cstddef>
#include <future>
#include <set>
#include <string>
#include <vector>

namespace zk::lesson {
namespace {

using namespace std::chrono_literals;

constexpr const char* kRewoundLesson = R"(
title: T
steps:
  - {title: S, do: [start all, "A@3: create -e /a"]}
  - {title: S, do: "B: create -e /b"}
  - {title: S, do: "A: quit", until: 20 ms have passed}
  - {title: S, do: pause B, until: 1 s has passed}
  - {title: S, do: resume B, until: 1 s has passed}
)";

class RewoundLesson : public testing::Test {
  protected:
    RewoundLesson() : lesson(read(kRewoundLesson).lesson), on(*sim::openSimulation(lesson.simulation())) {
        for (const Step& step : lesson.steps)
            ends.push_back(player.play(step).until);
        player.cancel();
    }

    // Lets several session timeouts pass, and returns the znodes that remain.
    std::set<std::string> survivors() {
        std::promise<std::set<std::string>> paths;
        timeline.runTo({}, [&] {
            timeline.runTo(timeline.now() + 100s, [] {});
            timeline.znodes([&](const ensemble::Timeline::Znodes& znodes) {
                std::set<std::string> all;
                for (const auto& znode : znodes.value())
                    all.insert(znode.path);
                paths.set_value(all);
            });
        });
        return paths.get_future().get();
    }

    const Lesson lesson;
    const ensemble::Stage::Opened on;
    ensemble::Timeline& timeline = *on.ensemble->timeline();
    Player player{lesson.seats, lesson.seed, on};
    std::vector<Instant> ends;
};

TEST_F(RewoundLesson, HasTheSessionsOfThatMoment) {
    const std::vector<std::set<std::string>> expected{{"/a"}, {"/a", "/b"}, {"/b"}, {}, {"/b"}};
    auto& forkable = dynamic_cast<ensemble::Forkable&>(*on.ensemble);
    const auto restore = forkable.saveHistory(ends.back());
    for (const std::size_t step : {4U, 1U, 3U, 0U, 2U}) {
        restore();
        timeline.returnTo(ends[step], [] {});
        EXPECT_EQ(survivors(), expected[step]) << "step " << step + 1;
    }
}

TEST_F(RewoundLesson, MovesAClientThatTheScriptKeptOnOneServer) {
    timeline.returnTo(ends[1], [] {});
    on.ensemble->act(ensemble::Verb::Crash, 3, [](const Sentence&) {});
    EXPECT_EQ(survivors(), (std::set<std::string>{"/a", "/b"}));
}

TEST_F(RewoundLesson, KeepsItsSessionsThroughRandomCrashesAndRewinds) {
    Rng random(1);
    timeline.returnTo(ends[1], [] {});
    for (int round = 0; round < 10; ++round) {
        const auto sid = static_cast<Sid>(1 + random.below(3));
        std::promise<void> crashed;
        on.ensemble->act(ensemble::Verb::Crash, sid, [&](const Sentence&) { crashed.set_value(); });
        crashed.get_future().get();

        const Instant crash = timeline.now();
        ASSERT_EQ(survivors(), (std::set<std::string>{"/a", "/b"})) << "round " << round;
        timeline.returnTo(crash + std::chrono::microseconds(random.below(400'000)), [] {});

        std::promise<void> started;
        on.ensemble->act(ensemble::Verb::Start, sid, [&](const Sentence&) { started.set_value(); });
        started.get_future().get();
        ASSERT_EQ(survivors(), (std::set<std::string>{"/a", "/b"})) << "round " << round;
    }
}

} // namespace
} // namespace zk::lesson
