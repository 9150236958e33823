// viv lesson: lists, checks and runs the same lesson files that the classroom opens.
#include "commands.h"

#include "lesson/player.h"
#include "lesson/reader.h"
#include "lesson/shipped.h"
#include "local/lab.h"
#include "sim/sim_ensemble.h"

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

namespace zk::viv {

namespace {

struct LessonArguments {
    std::vector<std::string> files;
    std::string lesson; // a name or a file
    int times = 1;
    bool live = false, json = false;
};

int listLessons() {
    for (const lesson::Shipped& each : lesson::shipped())
        std::cout << fmt::format("{:<28} {}\n", each.name, lesson::read(each.text).lesson.title.en);
    return 0;
}

// Prints the errors in the format that editors recognise, "a.yaml:12: message". Returns the exit status.
int printFaults(const std::vector<lesson::Fault>& faults, const std::string& file) {
    for (const lesson::Fault& fault : faults)
        std::cerr << file << (fault.line > 0 ? ":" + std::to_string(fault.line) : "") << ": "
                  << fault.what.english() << "\n";
    return faults.empty() ? 0 : 1;
}

int checkLessons(const LessonArguments& arguments) {
    int status = 0;
    for (const std::string& file : arguments.files) {
        const int wrong = printFaults(lesson::readFile(file).faults, file);
        if (wrong == 0) std::cout << file << " is a valid lesson\n";
        status = std::max(status, wrong);
    }
    return status;
}

Result<ensemble::Stage::Opened> open(const lesson::Lesson& lesson, std::uint64_t seed, bool live) {
    auto options = lesson.simulation();
    options.seed = seed;
    return live ? local::openReal(options) : sim::openSimulation(options);
}

std::string clock(const lesson::Played& step, Instant begin) {
    return fmt::format("{:>8.3f} s", std::chrono::duration<double>(step.until - begin).count());
}

void print(const lesson::Lesson& lesson, const lesson::Story& story) {
    for (std::size_t each = 0; each < story.steps.size(); ++each) {
        const lesson::Played& step = story.steps[each];
        std::cout << clock(step, story.steps[0].from) << "  " << lesson.steps[each].title.en << "\n";
        for (const lesson::Said& said : step.said)
            std::cout << std::string(12, ' ') << said.client << (said.typed ? "> " : ": ") << said.text
                      << "\n";
    }
    if (!story.problem) std::cout << "The lesson passed: all expected conditions were met.\n";
}

void printJson(const lesson::Lesson& lesson, const lesson::Story& story, std::uint64_t seed) {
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
                                                            {"steps", std::move(steps)}})
              << std::endl;
}

int runLesson(const LessonArguments& arguments) {
    const auto& name = arguments.lesson;
    const auto known = std::ranges::find(lesson::shipped(), name, &lesson::Shipped::name);
    if (known == lesson::shipped().end() && !std::filesystem::exists(name))
        return fail(fmt::format(
            "No file or built-in lesson is named \"{}\". To list the built-in lessons, run: viv lesson list",
            name));
    const lesson::Read made =
        known == lesson::shipped().end() ? lesson::readFile(name) : lesson::read(known->text);
    if (printFaults(made.faults, name) != 0) return 1;
    int failed = 0;
    for (int each = 0; each < arguments.times; ++each) {
        const std::uint64_t seed = made.lesson.seed + static_cast<std::uint64_t>(each);
        const auto on = open(made.lesson, seed, arguments.live);
        if (!on) return fail(on.error().message());
        const lesson::Story story = lesson::play(made.lesson, *on);
        if (arguments.json)
            printJson(made.lesson, story, seed);
        else if (arguments.times == 1)
            print(made.lesson, story);
        if (!story.problem) continue;
        ++failed;
        std::cerr << (arguments.times == 1 ? "" : "seed " + std::to_string(seed) + ": ")
                  << story.problem.english() << "\n";
    }
    if (arguments.times > 1 && !arguments.json)
        std::cout << arguments.times - failed << " of " << arguments.times << " runs passed\n";
    return failed == 0 ? 0 : 1;
}

std::string linesOf(const char* title, std::span<const lesson::Form> forms) {
    std::string text = title;
    for (const lesson::Form& each : forms)
        text += fmt::format("  {:<32} {}\n", each.form, each.example);
    return text;
}

} // namespace

void addLessonCommand(CLI::App& program, Action& chosen) {
    CLI::App* const command = program.add_subcommand("lesson", "List, check and run classroom lessons");
    command->require_subcommand(1);
    const auto arguments = std::make_shared<LessonArguments>();
    command->add_subcommand("list", "List the built-in lessons")->callback([&chosen] {
        chosen = listLessons;
    });
    CLI::App* const check =
        command->add_subcommand("check", "Check lesson files and report each error with its line number");
    check->add_option("FILE", arguments->files, "Lesson files (YAML)")->required();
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
    // Set last, so that the subcommands do not inherit it.
    command->footer(
        linesOf("Actions that a lesson step can perform, with examples:\n", lesson::actForms()) +
        linesOf("\nConditions that a lesson step can wait for, with examples:\n", lesson::conditionForms()) +
        "\nFor the full file format, see lessons.md in the manual.");
}

} // namespace zk::viv
