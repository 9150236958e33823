// Checks that every built-in lesson passes, both on a simulated ensemble and on real servers.
#include "election/election.h"
#include "lesson/player.h"
#include "lesson/reader.h"
#include "lesson/shipped.h"
#include "local/lab.h"
#include "sim/sim_ensemble.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>

namespace zk::lesson {
namespace {

Lesson lessonOf(const Shipped& shipped) {
    Read made = read(shipped.text);
    for (const Fault& fault : made.faults)
        ADD_FAILURE() << shipped.name << ":" << fault.line << ": " << fault.what;
    return std::move(made.lesson);
}

std::vector<Shipped> all() {
    return {shipped().begin(), shipped().end()};
}

std::string nameOf(const testing::TestParamInfo<Shipped>& test) {
    std::string name(test.param.name);
    std::ranges::replace(name, '-', '_');
    return name;
}

class Lessons : public testing::TestWithParam<Shipped> {};

TEST_P(Lessons, AreTrueInVirtualTime) {
    const Lesson lesson = lessonOf(GetParam());
    const auto on = sim::openSimulation(lesson.simulation());
    ASSERT_TRUE(on) << on.error().message();
    EXPECT_EQ(play(lesson, *on).problem, "");
}

void expectBoth(const Text& text) {
    EXPECT_EQ(text.en.empty(), text.zh.empty()) << text.en << text.zh;
    const bool isWord = text.en.find(' ') == std::string::npos; // For example, a server ID.
    EXPECT_TRUE(isWord || text.en != text.zh) << text.en;
}

TEST_P(Lessons, SpeakBothLanguages) {
    const Lesson lesson = lessonOf(GetParam());
    expectBoth(lesson.title);
    expectBoth(lesson.about);
    for (const Step& step : lesson.steps) {
        expectBoth(step.title);
        expectBoth(step.text);
        EXPECT_FALSE(step.text.empty()) << step.title.en;
        if (!step.question) continue;
        expectBoth(step.question->ask);
        expectBoth(step.question->why);
        for (const Text& answer : step.question->answers)
            expectBoth(answer);
    }
    EXPECT_FALSE(lesson.atEnd.empty());
}

INSTANTIATE_TEST_SUITE_P(All, Lessons, testing::ValuesIn(all()), nameOf);

class LiveLessons : public testing::TestWithParam<Shipped> {};

TEST_P(LiveLessons, AreTrueOfRealServers) {
    const Lesson lesson = lessonOf(GetParam());
    struct Questions : ensemble::Observer {
        void event(const trace::Event& event) override {
            const auto* const sent = event.as<trace::VoteSent>();
            if (sent != nullptr && event.server == 1 && sent->vote.leader == election::kNobody) asked = true;
        }
        void changed() override {}
        std::atomic<bool> asked = false;
    } questions;
    const auto on = local::openReal(lesson.simulation());
    ASSERT_TRUE(on) << on.error().message();
    const auto listening = on->ensemble->subscribe(questions);
    EXPECT_EQ(play(lesson, *on).problem, "");
    EXPECT_EQ(questions.asked, lesson.olderElection);
}

INSTANTIATE_TEST_SUITE_P(All, LiveLessons, testing::ValuesIn(all()), nameOf);

} // namespace
} // namespace zk::lesson
