// Compares the values in the overview of a lesson with the trees of the simulated servers, and with what the
// sentences of the introductory course claim.
#include "tests/ui/support/patience.h"

#include "ensemble/scriptable.h"
#include "lesson/reader.h"
#include "lesson/shipped.h"
#include "sim/sim_ensemble.h"
#include "ui/lessons/models/lesson_playback.h"
#include "ui/slides/models/slide.h"

#include <gtest/gtest.h>

#include <QTest>

#include <algorithm>
#include <cstddef>
#include <future>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace viv::test {
namespace {

zk::lesson::Lesson shippedLesson(std::string_view name) {
    return zk::lesson::read(std::ranges::find(zk::lesson::shipped(), name, &zk::lesson::Shipped::name)->text)
        .lesson;
}

// Plays a lesson, and reads its slides and its servers at the end of each step.
class OverviewRun {
  public:
    explicit OverviewRun(const zk::lesson::Lesson& lesson)
        : opened_(*zk::sim::openSimulation(lesson.simulation())), live_(opened_.ensemble, false),
          ensemble_(live_, opened_.dialer, ClassroomEnsemble::TimeSource::External),
          play_(lesson, ensemble_, opened_) {}

    // Moves to the end of a step. The simulation has then not run beyond it.
    bool finish(std::size_t step) {
        while (QTest::qWaitFor([this] { return !play_.isBusy(); }, kPatienceMs)) {
            if (play_.step() == step && play_.isOver()) return !play_.problem();
            play_.goForward();
        }
        return false;
    }

    // Returns the values next to a server. A dashed one is in brackets.
    std::vector<std::string> drawnValues(Sid sid) const {
        DiagramInput input = diagramInputOf(ensemble_, &play_);
        input.view = View::Overview;
        input.overview.drawing = {};

        std::vector<std::string> values;
        for (const FrameItem& item : layOutDiagram(input, {1040, 520}).items) {
            if (!item.key.startsWith(QStringLiteral("value:%1:").arg(sid))) continue;
            const std::string text = item.shapes.back().text.toStdString();
            values.push_back(item.shapes.front().stroke.dash == Stroke::Dash::Dashed ? "(" + text + ")"
                                                                                     : text);
        }
        return values;
    }

    // Returns each server's state and values, such as "F x = 5 | ... | L x = 5 (x = 8)". A server that is
    // LOOKING has its vote instead of a letter.
    std::string summary() const {
        std::string all;
        for (const Sid sid : play_.lesson().seats.all()) {
            const SceneServer& server = ensemble_.scene().servers.at(sid);
            all += all.empty() ? "" : " | ";
            all += server.state == zk::trace::ServerState::Looking
                       ? std::to_string(server.vote.value().leader)
                       : std::string(zk::trace::name(server.state).substr(0, 1));
            for (const std::string& value : drawnValues(sid))
                all += " " + value;
        }
        return all;
    }

    zk::ensemble::Scriptable::Znodes treeOf(Sid sid) const {
        std::promise<zk::ensemble::Scriptable::Znodes> tree;
        dynamic_cast<zk::ensemble::Scriptable&>(*opened_.ensemble).readTree(sid, [&tree](const auto& znodes) {
            tree.set_value(znodes);
        });
        return tree.get_future().get();
    }

  private:
    zk::ensemble::Stage::Opened opened_;
    LiveEnsemble live_;
    ClassroomEnsemble ensemble_;
    LessonPlayback play_;
};

TEST(ClassroomTruth, TheSolidValuesOfALessonAreTheTreesOfItsServers) {
    int compared = 0;
    for (const char* name :
         {"first-write", "first-election", "leader-crashes", "partition", "expired-lock"}) {
        zk::lesson::Lesson lesson = shippedLesson(name);
        for (int run = 0; run < 3; ++run, ++lesson.seed) {
            OverviewRun played(lesson);
            for (std::size_t step = 0; step < lesson.steps.size(); ++step) {
                SCOPED_TRACE(testing::Message() << name << ", seed " << lesson.seed << ", step " << step + 1);
                ASSERT_TRUE(played.finish(step));
                if (lesson.steps[step].view != View::Overview) continue;
                for (const Sid sid : lesson.seats.all()) {
                    const auto tree = played.treeOf(sid);
                    if (!tree) continue; // Only a serving server has applied exactly what is committed.

                    std::set<std::string> applied, solid;
                    for (const auto& znode : *tree)
                        applied.insert(znode.path.substr(1) + " = " + znode.value);
                    for (const std::string& value : played.drawnValues(sid))
                        if (!value.starts_with('(')) solid.insert(value);
                    EXPECT_EQ(solid, applied) << "server " << sid;
                    ++compared;
                }
            }
        }
    }
    EXPECT_GT(compared, 300);
}

// Each entry is the number of a step, and the slide that its sentence describes.
void expectCourseSlides(const char* name, const std::vector<std::pair<std::size_t, std::string>>& slides) {
    const zk::lesson::Lesson lesson = shippedLesson(name);
    OverviewRun played(lesson);
    for (const auto& [number, slide] : slides) {
        ASSERT_TRUE(played.finish(number - 1));
        EXPECT_EQ(played.summary(), slide) << lesson.steps[number - 1].title.en;
    }
}

TEST(ClassroomTruth, TheCourseShowsWhatItsSentencesSay) {
    expectCourseSlides("first-write", {{4, "F x = 5 | F x = 5 | L x = 5"},
                                       {7, "F x = 5 | P x = 5 | L x = 5"},
                                       {8, "F x = 5 | P x = 5 | L x = 5 (x = 8)"},
                                       {9, "F x = 5 (x = 8) | P x = 5 | L x = 5 (x = 8)"},
                                       {11, "F x = 5 (x = 8) | P x = 5 | L x = 5 (x = 8)"},
                                       {12, "F x = 5 (x = 8) | P x = 5 | L x = 8"},
                                       {13, "F x = 8 | P x = 5 | L x = 8"},
                                       {14, "F x = 8 | F x = 8 | L x = 8"}});
    expectCourseSlides("first-election",
                       {{3, "1 | 2 | 3"}, {4, "3 | 2 | 3"}, {5, "3 | 3 | 3"}, {6, "F | F | L"}});
    expectCourseSlides("leader-crashes", {{5, "F x = 8 | F x = 5 | C x = 8"},
                                          {6, "1 x = 8 | 2 x = 5 | C x = 8"},
                                          {7, "1 x = 8 | 1 x = 5 | C x = 8"},
                                          {8, "L x = 8 | F x = 5 | C x = 8"},
                                          {9, "L x = 8 | F x = 8 | C x = 8"},
                                          {12, "L x = 8 | F x = 8 | F x = 8"}});
    expectCourseSlides("partition", {{4, "F x = 5 | F x = 5 | L x = 5 (x = 7)"},
                                     {6, "F x = 5 | L x = 5 | L x = 5 (x = 7)"},
                                     {8, "F x = 9 | L x = 9 | 3 x = 5 (x = 7)"},
                                     {9, "F x = 9 | L x = 9 | F x = 5 (x = 7)"},
                                     {10, "F x = 9 | L x = 9 | F x = 9"}});
    expectCourseSlides("expired-lock", {{7, "F lock = A | F lock = A | L lock = A"},
                                        {8, "F | F | L"},
                                        {10, "F lock = B | F lock = B | L lock = B"}});
}

} // namespace
} // namespace viv::test
