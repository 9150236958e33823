// Checks that every built-in lesson passes on a simulated ensemble and on real servers, that its texts fit a
// slide, and that the course defines each term before it uses it.
#include "election/election.h"
#include "lesson/clients.h"
#include "lesson/player.h"
#include "lesson/reader.h"
#include "lesson/shipped.h"
#include "local/lab.h"
#include "sim/sim_ensemble.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cctype>
#include <filesystem>
#include <iterator>
#include <map>
#include <set>
#include <span>
#include <sstream>

namespace zk::lesson {
namespace {

Lesson lessonOf(const Shipped& shipped) {
    Read made = read(shipped.text);
    for (const Fault& fault : made.faults)
        ADD_FAILURE() << shipped.name << ":" << fault.line << ": " << fault.what;
    for (const Fault& warning : made.warnings)
        ADD_FAILURE() << shipped.name << ":" << warning.line << ": " << warning.what;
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

TEST_P(Lessons, PassWithTwoSeeds) {
    Lesson lesson = lessonOf(GetParam());
    EXPECT_TRUE(!lesson.atEnd.empty() || lesson.isAttempt());
    for (int run = 0; run < 2; ++run, ++lesson.seed) {
        const auto on = sim::openSimulation(lesson.simulation());
        ASSERT_TRUE(on) << on.error().message();
        const LessonResult story = play(lesson, *on);
        ASSERT_EQ(story.problem, "") << "seed " << lesson.seed;
        for (std::size_t step = 0; step < lesson.steps.size(); ++step) {
            if (lesson.steps[step].view != View::Clients) continue;
            const ClientScene scene = clientsAt(lesson, story.steps, step, story.steps[step].until);
            for (const SceneClient& client : scene.clients)
                EXPECT_EQ(client.holdsLock, client.label.en.find("holds the lock") != std::string::npos)
                    << lesson.steps[step].title.en;
            EXPECT_LE(scene.clients.size(), 4U) << lesson.steps[step].title.en;
            EXPECT_LE(scene.znodes.size() + scene.deleted.size(), 6U) << lesson.steps[step].title.en;
        }
    }
}

std::size_t countCharacters(const std::string& utf8) {
    return std::size_t(std::ranges::count_if(utf8, [](unsigned char byte) { return (byte & 0xc0) != 0x80; }));
}

// Checks that a text exists in both languages. A Chinese character is about twice as wide as a Latin one.
void expectTextFits(const Text& text, std::size_t mostCharacters) {
    EXPECT_FALSE(text.en.empty() || text.zh.empty()) << text.en << text.zh;
    const bool isName = text.en.find(' ') == std::string::npos; // For example, a zxid.
    EXPECT_TRUE(isName || text.en != text.zh) << text.en;
    EXPECT_LE(countCharacters(text.en), mostCharacters) << text.en;
    EXPECT_LE(countCharacters(text.zh), (mostCharacters + 1) / 2) << text.zh;
}

TEST_P(Lessons, FitOnASlideInBothLanguages) {
    const Lesson lesson = lessonOf(GetParam());
    expectTextFits(lesson.title, 40);
    expectTextFits(lesson.group, 40);
    expectTextFits(lesson.about, 110);

    for (const Step& step : lesson.steps) {
        expectTextFits(step.title, step.isSentence() ? 90 : 48);
        if (!step.isSentence() && !step.turn) expectTextFits(step.text, 250);
        for (const auto& [client, label] : step.labels)
            if (!label.empty()) expectTextFits(label, 22);

        if (!step.question) continue;
        expectTextFits(step.question->ask, 95);
        expectTextFits(step.question->why, 180);
        EXPECT_LE(step.question->answers.size(), 5U);

        Text together;
        for (const Text& answer : step.question->answers) {
            expectTextFits(answer, 110);
            together = {together.en + answer.en, together.zh + answer.zh};
        }
        expectTextFits(together, 110);
    }
}

TEST_P(Lessons, NameTheirSourceAndEachStepsView) {
    const std::string_view text = GetParam().text;
    EXPECT_NE(text.find("\n# Source: "), std::string_view::npos);
    std::size_t views = 0;
    for (std::size_t at = 0; (at = text.find("\n    show: ", at)) != std::string_view::npos; ++at)
        ++views;
    const Lesson lesson = lessonOf(GetParam());
    EXPECT_EQ(views, lesson.isAttempt() ? 0 : lesson.steps.size());
}

// Returns the texts of a lesson's steps in the order in which the audience reads them. A step's title and
// caption appear together, so they are one text.
std::vector<Text> textsInOrder(const Lesson& lesson) {
    std::vector<Text> texts;
    for (const Step& step : lesson.steps) {
        texts.push_back({step.title.en + ". " + step.text.en, step.title.zh + "。" + step.text.zh});
        if (!step.question) continue;
        texts.push_back(step.question->ask);
        texts.insert(texts.end(), step.question->answers.begin(), step.question->answers.end());
        texts.push_back(step.question->why);
    }
    return texts;
}

std::string inLowerCase(std::string text) {
    for (char& each : text)
        if (each >= 'A' && each <= 'Z') each = char(each - 'A' + 'a');
    return text;
}

// A bare digit, as in "3 leads", could be a server ID or a count.
TEST_P(Lessons, SayWhatEachDigitMeans) {
    const std::set<std::string> before = {"server", "servers", "and",  "epoch",   "round", "version", "of",
                                          "is",     "at",      "here", "becomes", "+",     "=",       "to"};
    for (const Text& text : textsInOrder(lessonOf(GetParam()))) {
        std::istringstream words(inLowerCase(text.en));
        for (std::string previous, word; words >> word; previous = word) {
            const bool isDigit = std::isdigit(static_cast<unsigned char>(word[0])) != 0 &&
                                 word.find_first_not_of(".,:?", 1) == std::string::npos;
            EXPECT_TRUE(!isDigit || before.contains(previous)) << previous << " " << word << ": " << text.en;
        }
    }
}

// The answers are numbered, so answer 2 must not read "Server 3" or "One".
TEST_P(Lessons, HaveNoAnswerThatContradictsItsNumber) {
    const std::array counts{"one", "two", "three", "four", "five"};
    for (const Step& step : lessonOf(GetParam()).steps) {
        for (std::size_t position = 0; step.question && position < step.question->answers.size();
             ++position) {
            const std::string answer = inLowerCase(step.question->answers[position].en);
            for (std::size_t other = 0; other < counts.size(); ++other) {
                const bool names = answer == counts[other] ||
                                   answer.find("server " + std::to_string(other + 1)) != std::string::npos;
                EXPECT_TRUE(!names || other == position) << answer;
            }
        }
    }
}

INSTANTIATE_TEST_SUITE_P(All, Lessons, testing::ValuesIn(all()), nameOf);

struct CourseTerm {
    Text word;       // In lower case.
    Text definition; // A part of the caption that defines it.
};

std::vector<CourseTerm> courseTerms() {
    return {
        {{"client", "客户端"}, {"which is its client", "叫做客户端"}},
        {{"leader", "leader"}, {"puts all writes in order", "排定顺序"}},
        {{"quorum", "法定人数"}, {"is called a quorum", "(quorum)"}},
        {{"commit", "提交"}, {"makes it final", "正式生效"}},
        {{"zab", "zab"}, {"is called Zab", "就叫 Zab"}},
        {{"ensemble", "集群"}, {"is called an ensemble", "叫做集群"}},
        {{"epoch", "纪元"}, {"is called an epoch", "叫做纪元"}},
        {{"zxid", "zxid"}, {"has a number", "都有一个编号"}},
        {{"heartbeat", "心跳"}, {"regular messages", "定时发出"}},
        {{"partition", "分区"}, {"called a partition", "这叫网络分区"}},
        {{"session", "会话"}, {"which lasts while", "一直有效"}},
        {{"znode", "节点"}, {"calls a znode", "叫做节点"}},
        {{"ephemeral", "临时"}, {"is deleted when", "就会被删除"}},
        {{"watch", "监听"}, {"asks for a notification", "(watch)"}},
        {{"myid", "myid"}, {"reads its ID", "各有一个 ID"}},
        {{"looking", "looking"}, {"LOOKING for a leader", "正在寻找 Leader"}},
        {{"transaction", "事务"}, {"called a transaction", "称为一个事务"}},
        {{"a diff", "diff"}, {"DIFF: only the transactions", "DIFF，即"}},
        {{"persistent", "持久"}, {"until a client deletes it", "直到有客户端删除它"}},
        {{"sequential", "顺序节点"}, {"appends a counter", "追加一个序号"}},
        {{"version", "版本"}, {"has a version number", "都有版本号"}},
        {{"herd", "羊群"}, {"is called the herd effect", "称为羊群效应"}},
        {{"round", "轮次"}, {"logical clock", "逻辑时钟"}},
        {{"observer", "观察者"}, {"does not vote", "观察者 (Observer)"}},
        {{"snap", "快照"}, {"snapshot: a copy", "快照，即"}},
        {{"trunc", "trunc"}, {"to truncate its log", "截断日志"}},
        {{"barrier", "屏障"}, {"A barrier makes programs wait", "屏障让多个程序互相等待"}},
    };
}

TEST(BuiltInCourse, DefinesEachTermBeforeUsingIt) {
    std::vector<Text> texts;
    for (const Shipped& each : shipped())
        for (Text& text : textsInOrder(lessonOf(each)))
            texts.push_back(std::move(text));
    for (const CourseTerm& term : courseTerms()) {
        for (const bool chinese : {false, true}) {
            const std::string& word = term.word.in(chinese);
            const auto first = std::ranges::find_if(texts, [&](const Text& text) {
                return inLowerCase(text.in(chinese)).find(word) != std::string::npos;
            });
            ASSERT_NE(first, texts.end()) << word;
            EXPECT_NE(first->in(chinese).find(term.definition.in(chinese)), std::string::npos)
                << word << " is used before its definition: " << first->in(chinese);
        }
    }
}

// The course and the ten lessons after it. The exercises and the reference follow.
constexpr std::size_t kShortLessons = 15;

TEST(BuiltInCourse, StartsWithOneShortSentenceForEachStep) {
    for (const Shipped& each : shipped().first(kShortLessons)) {
        const Lesson lesson = lessonOf(each);
        std::ptrdiff_t total = 0;
        for (const Step& step : lesson.steps) {
            const std::string& sentence = step.title.en;
            std::istringstream words(sentence);
            const auto isWord = [](const std::string& word) { return word != "="; };
            const auto count = std::count_if(std::istream_iterator<std::string>(words), {}, isWord);
            EXPECT_TRUE(step.isSentence()) << sentence;
            EXPECT_LE(count, 15) << sentence;
            EXPECT_EQ(sentence.find('.'), sentence.size() - 1) << sentence;
            total += count;
        }
        EXPECT_LE(total, 14 * std::ssize(lesson.steps)) << each.name;
    }
}

TEST(BuiltInCourse, ListsTheLongerLessonsUnderReference) {
    for (const Shipped& each : shipped().subspan(kShortLessons)) {
        const Lesson lesson = lessonOf(each);
        EXPECT_EQ(lesson.group.en, lesson.isAttempt() ? "Exercises" : "Reference") << each.name;
    }
}

TEST(BuiltInCourse, KeepsTheLessonsOfAGroupTogether) {
    std::vector<Text> groups;
    for (const Shipped& each : shipped()) {
        const Text group = lessonOf(each).group;
        if (!groups.empty() && groups.back() == group) continue;
        for (const Text& earlier : groups)
            EXPECT_TRUE(earlier.en != group.en && earlier.zh != group.zh) << each.name;
        groups.push_back(group);
    }
}

TEST(BuiltInCourse, NumbersItsFilesWithoutGapsOrDuplicates) {
    int number = 0;
    for (const Shipped& each : shipped()) {
        ++number;
        const std::string file =
            (number < 10 ? "0" : "") + std::to_string(number) + "-" + std::string(each.name) + ".yaml";
        EXPECT_TRUE(std::filesystem::exists(std::string(VIV_TESTS_DIR) + "/../resources/lessons/" + file))
            << file;
    }
}

// Scripts pass these names to `viv lesson run`.
TEST(BuiltInCourse, KeepsTheReleasedNames) {
    const std::array released{"five-one-after-another",
                              "larger-zxid",
                              "larger-epoch",
                              "old-leader-returns",
                              "logical-clock",
                              "how-many-may-fail",
                              "four-servers",
                              "two-servers",
                              "observers",
                              "from-vote-to-answer",
                              "zxid",
                              "reads-behind",
                              "one-shot-watches",
                              "which-watch-fires",
                              "watches-after-a-reconnection",
                              "kinds-of-znodes",
                              "names",
                              "configuration",
                              "members",
                              "lock-with-a-herd",
                              "lock-without-a-herd",
                              "leader-among-programs",
                              "queue",
                              "barrier",
                              "progress",
                              "older-election"};

    for (const std::string_view name : released)
        EXPECT_EQ(std::ranges::count(shipped(), name, &Shipped::name), 1) << name;
}

TEST(BuiltInCourse, VariesThePositionOfTheCorrectAnswer) {
    std::map<std::size_t, int> byPosition;
    int questions = 0;
    for (const Shipped& each : shipped()) {
        const Lesson lesson = lessonOf(each);
        for (const Step& step : lesson.steps) {
            if (!step.question) continue;
            ++byPosition[step.question->right];
            ++questions;
        }
    }
    for (const auto& [position, count] : byPosition)
        EXPECT_LT(2 * count, questions) << "position " << position + 1;
}

class LiveLessons : public testing::TestWithParam<Shipped> {};

TEST_P(LiveLessons, AreTrueOfRealServers) {
    const Lesson lesson = lessonOf(GetParam());
    if (GetParam().text.find("do: pause A") != std::string_view::npos)
        GTEST_SKIP() << "Only a simulated client can be paused.";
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
