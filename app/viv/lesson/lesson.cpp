// viv lesson: lists, checks and runs the same lesson files that the classroom opens, and marks attempts at
// their exercises.
#include "viv/commands.h"

#include "base/bytes.h"
#include "base/error_message.h"
#include "health/csv.h"
#include "lesson/attempt_file.h"
#include "lesson/exercise.h"
#include "lesson/own_ensemble.h"
#include "lesson/player.h"
#include "lesson/reader.h"
#include "lesson/shipped.h"
#include "local/lab.h"
#include "sim/sim_ensemble.h"
#include "viv/lesson/watch.h"

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <functional>
#include <optional>
#include <utility>

namespace zk::viv {

namespace {

struct LessonArguments {
    std::vector<std::string> files;
    std::string lesson; // a name or a file
    int times = 1;
    bool live = false, json = false, describe = false, csv = false;
};

// A lesson may come from a stranger, so its texts must not be able to control the terminal.
std::string printableLessonText(std::string_view text) {
    return withoutControls(text, "\n\t");
}

int listLessons(const LessonArguments& arguments) {
    std::string group;
    for (const lesson::Shipped& each : lesson::shipped()) {
        const lesson::Lesson lesson = lesson::read(each.text).lesson;
        if (!arguments.describe) {
            std::cout << fmt::format("{:<30} {:<40} {}\n", each.name, lesson.title.en, lesson.group.en);
            continue;
        }
        if (lesson.group.en != group) std::cout << (group.empty() ? "" : "\n") << lesson.group.en << "\n";
        group = lesson.group.en;
        std::cout << fmt::format("  {}: {}\n      {}\n", each.name, lesson.title.en, lesson.about.en);
    }
    return 0;
}

// Prints errors or warnings in the format that editors recognise, "a.yaml:12: message".
void printFaults(const std::vector<lesson::Fault>& faults, const std::string& file,
                 std::string_view kind = {}) {
    for (const lesson::Fault& fault : faults)
        std::cerr << file << (fault.line > 0 ? ":" + std::to_string(fault.line) : "") << ": " << kind
                  << printableLessonText(fault.what.english()) << "\n";
}

boost::json::array faultsJson(const std::vector<lesson::Fault>& faults) {
    boost::json::array all;
    for (const lesson::Fault& fault : faults)
        all.push_back(boost::json::object{{"line", fault.line}, {"message", fault.what.english()}});
    return all;
}

int checkLessons(const LessonArguments& arguments) {
    int status = 0;
    for (const std::string& file : arguments.files) {
        lesson::Read made = lesson::readFile(file);
        if (made.faults.empty() && made.lesson.exercise)
            if (const auto proven = lesson::checkExercise(made.lesson, sim::openSimulation); !proven)
                made.faults.push_back({made.lesson.exercise->line, proven.error().sentence()});
        if (!made.faults.empty()) status = 1;

        if (arguments.json) {
            std::cout << boost::json::serialize(boost::json::object{{"file", file},
                                                                    {"valid", made.faults.empty()},
                                                                    {"errors", faultsJson(made.faults)},
                                                                    {"warnings", faultsJson(made.warnings)}})
                      << "\n";
            continue;
        }

        printFaults(made.faults, file);
        printFaults(made.warnings, file, "warning: ");
        if (!made.faults.empty()) continue;
        std::cout << file << " is a valid lesson\n";
        if (made.lesson.exercise) std::cout << "Its solution meets the goals, and doing nothing does not.\n";
    }
    return status;
}

std::string clock(const lesson::StepResult& step, Instant begin) {
    return fmt::format("{:>8.3f} s", std::chrono::duration<double>(step.until - begin).count());
}

void print(const lesson::Lesson& lesson, const lesson::LessonResult& story) {
    for (std::size_t each = 0; each < story.steps.size(); ++each) {
        const lesson::StepResult& step = story.steps[each];
        std::cout << clock(step, story.steps[0].from) << "  "
                  << printableLessonText(lesson.steps[each].title.in(false)) << "\n";
        for (const lesson::TranscriptLine& line : step.transcript)
            std::cout << std::string(12, ' ')
                      << printableLessonText(line.client + (line.typed ? "> " : ": ") + line.text) << "\n";
    }
    if (!story.problem) std::cout << "The lesson passed: all expected conditions were met.\n";
}

void printJson(const lesson::Read& made, const lesson::LessonResult& story, std::uint64_t seed) {
    const lesson::Lesson& lesson = made.lesson;
    boost::json::array steps;
    for (std::size_t each = 0; each < story.steps.size(); ++each)
        steps.push_back(boost::json::object{{"title", lesson.steps[each].title.en},
                                            {"endedMs", std::chrono::duration_cast<std::chrono::milliseconds>(
                                                            story.steps[each].until - story.steps[0].from)
                                                            .count()}});

    std::cout << boost::json::serialize(boost::json::object{{"lesson", lesson.title.en},
                                                            {"seed", seed},
                                                            {"true", !story.problem},
                                                            {"problem", story.problem.english()},
                                                            {"steps", std::move(steps)},
                                                            {"warnings", faultsJson(made.warnings)}})
              << std::endl;
}

// Reads a built-in lesson or a file. If that fails, prints the errors and returns nothing.
std::optional<lesson::Read> loadLesson(const std::string& name) {
    const auto known = std::ranges::find(lesson::shipped(), name, &lesson::Shipped::name);
    if (known == lesson::shipped().end() && !std::filesystem::exists(name)) {
        fail(fmt::format(
            "No file or built-in lesson is named \"{}\". To list the built-in lessons, run: viv lesson list",
            name));
        return std::nullopt;
    }

    lesson::Read made = known == lesson::shipped().end() ? lesson::readFile(name) : lesson::read(known->text);
    printFaults(made.faults, name);
    if (!made.faults.empty()) return std::nullopt;
    return made;
}

int runLesson(const LessonArguments& arguments) {
    const auto loaded = loadLesson(arguments.lesson);
    if (!loaded) return 1;
    const lesson::Read& made = *loaded;
    const lesson::OpenEnsemble open = arguments.live ? local::openReal : sim::openSimulation;

    int failed = 0;
    for (int each = 0; each < arguments.times; ++each) {
        const std::uint64_t seed = made.lesson.seed + static_cast<std::uint64_t>(each);
        lesson::Lesson seeded = made.lesson;
        seeded.seed = seed;
        auto on = open(seeded.simulation());
        if (!on) return fail(on.error().message());

        lesson::LessonResult story = lesson::play(made.lesson, std::move(*on));
        if (!story.problem && seeded.exercise)
            story.problem = errorMessage(lesson::checkSolution(seeded, open));
        if (arguments.json)
            printJson(made, story, seed);
        else if (arguments.times == 1)
            print(made.lesson, story);

        if (!story.problem) continue;
        ++failed;
        std::cerr << (arguments.times == 1 ? "" : "seed " + std::to_string(seed) + ": ")
                  << printableLessonText(story.problem.english()) << "\n";
    }

    if (arguments.times > 1 && !arguments.json)
        std::cout << arguments.times - failed << " of " << arguments.times << " runs passed\n";
    return failed == 0 ? 0 : 1;
}

// The result for one file. A number is empty unless a replay has shown it.
struct Grade {
    static constexpr std::string_view kInvalid = "invalid";
    std::string_view result = kInvalid;
    std::string goalsMet{}, actions{}, note{};
};

Grade reportedGrade(std::size_t goalsMet) {
    return {.result = "reported",
            .note = fmt::format("Reported by the student, and not verified. Goals met: {}", goalsMet)};
}

Grade gradeAttempt(const lesson::Lesson& task, const std::string& file) {
    const auto attempt = lesson::readAttempt(file, task);
    if (!attempt) return {.note = attempt.error().sentence().english()};
    if (attempt->reportedGoals) return reportedGrade(*attempt->reportedGoals);

    const auto mark = lesson::mark(task, attempt->lines, sim::openSimulation);
    if (!mark) return {.note = mark.error().sentence().english()};
    return {mark->isSolved ? "solved" : "unsolved", std::to_string(mark->goalsMet),
            std::to_string(mark->actions)};
}

Grade gradeReport(const std::string& file) {
    const auto goals = lesson::readReport(file);
    if (!goals) return {.note = goals.error().sentence().english()};
    return reportedGrade(*goals);
}

// A row is always one line, so that a file name or an action cannot imitate another student's row.
int printGrades(const LessonArguments& arguments, std::size_t goals,
                const std::function<Grade(const std::string& file)>& gradeOf) {
    std::cout << (arguments.csv ? "\ufefffile,result,goals_met,goals,actions,note\r\n"
                                : "RESULT    GOALS   ACTIONS  FILE\n");
    int status = 0;
    for (const std::string& file : arguments.files) {
        const Grade grade = gradeOf(file);
        if (grade.result == Grade::kInvalid) status = 1;

        if (arguments.csv) {
            std::cout << fmt::format("{},{},{},{},{},{}\r\n", health::csvTextField(file), grade.result,
                                     grade.goalsMet, goals, grade.actions, health::csvTextField(grade.note));
            continue;
        }
        const std::string met = grade.goalsMet.empty() ? "" : fmt::format("{} of {}", grade.goalsMet, goals);
        std::cout << fmt::format("{:<8}  {:<6}  {:>7}  {}\n", grade.result, met, grade.actions,
                                 withoutControls(grade.note.empty() ? file : file + ": " + grade.note));
    }
    return status;
}

int gradeAttempts(const LessonArguments& arguments) {
    if (arguments.lesson == lesson::OwnEnsemble::kName)
        return printGrades(arguments, lesson::OwnEnsemble::kGoalCount, gradeReport);

    const auto loaded = loadLesson(arguments.lesson);
    if (!loaded) return 1;
    const lesson::Lesson& task = loaded->lesson;
    if (!task.exercise)
        return fail(
            fmt::format("The lesson \"{}\" has no exercise. Add a step with goals.", arguments.lesson));
    // A mistake in the exercise must not be reported as that of every student.
    if (const auto start = lesson::mark(task, {}, sim::openSimulation); !start)
        return fail(printableLessonText(start.error().sentence().english()));

    return printGrades(arguments, task.exercise->goals.size(),
                       [&task](const std::string& file) { return gradeAttempt(task, file); });
}

std::string linesOf(const char* title, std::span<const lesson::Form> forms) {
    std::string text = title;
    for (const lesson::Form& each : forms)
        text += fmt::format("  {:<47} {}\n", each.form, each.example);
    return text;
}

} // namespace

void addLessonCommand(CLI::App& program, Action& chosen) {
    CLI::App* const command = program.add_subcommand("lesson", "List, check and run classroom lessons");
    command->require_subcommand(1);
    const auto arguments = std::make_shared<LessonArguments>();

    CLI::App* const list = command->add_subcommand("list", "List the built-in lessons");
    list->add_flag("-l,--long", arguments->describe, "Group the lessons, and print a description of each");
    list->callback([&chosen, arguments] { chosen = [arguments] { return listLessons(*arguments); }; });

    CLI::App* const check =
        command->add_subcommand("check", "Check lesson files and report each error with its line number");
    check->add_option("FILE", arguments->files, "Lesson files (YAML)")->required();
    check->add_flag("--json", arguments->json, "Print one line of JSON for each file");
    check->callback([&chosen, arguments] { chosen = [arguments] { return checkLessons(*arguments); }; });

    CLI::App* const run = command->add_subcommand(
        "run", "Run a lesson in the terminal and report any expected condition that is not met");
    run->add_option("LESSON", arguments->lesson, "Name of a built-in lesson, or path of a lesson file")
        ->required();
    run->add_flag("--live", arguments->live, "Use real in-memory servers instead of simulated servers");
    run->add_option("--times", arguments->times, "Number of runs, each with a different random seed")
        ->check(CLI::PositiveNumber)
        ->capture_default_str();
    run->add_flag("--json", arguments->json, "Print one line of JSON for each run");
    run->callback([&chosen, arguments] { chosen = [arguments] { return runLesson(*arguments); }; });

    CLI::App* const grade = command->add_subcommand(
        "grade", "Replay students' attempts, and print the goals met and actions used");
    grade->add_option("EXERCISE", arguments->lesson, "Name of a built-in lesson, or path of a lesson file")
        ->required();
    grade->add_option("FILE", arguments->files, "Saved attempts")->required();
    grade->add_flag("--csv", arguments->csv, "Print CSV instead of a table");
    grade->callback([&chosen, arguments] { chosen = [arguments] { return gradeAttempts(*arguments); }; });
    addLessonWatchCommand(*command, chosen);

    // Set last, so that the subcommands do not inherit it.
    command->footer(
        linesOf("Actions that a lesson step can perform, with examples:\n", lesson::actionForms()) +
        linesOf("\nConditions that a lesson step can wait for, with examples:\n", lesson::conditionForms()) +
        "\nFor the full file format, see lessons.md in the manual.");
}

} // namespace zk::viv
