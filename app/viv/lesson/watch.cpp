#include "viv/lesson/watch.h"

#include "base/bytes.h"
#include "examine/local_server.h"
#include "lesson/attempt_file.h"
#include "lesson/own_ensemble.h"
#include "storage/disk.h"

#include <fmt/format.h>

#include <chrono>
#include <memory>
#include <thread>

namespace zk::viv {

namespace {

using lesson::OwnEnsemble;

struct OwnEnsembleArguments {
    std::vector<std::string> servers;
    std::string save;
    int seconds = 1800;
};

int watchOwnEnsemble(const OwnEnsembleArguments& arguments) {
    const OwnEnsemble::Names names{arguments.servers[0], arguments.servers[1], arguments.servers[2]};
    if (const auto valid = OwnEnsemble::poll(names, examine::pollLocalServer); !valid)
        return fail(withoutControls(valid.error().sentence().english(), "\n"));

    OwnEnsemble exercise;
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(arguments.seconds);
    for (; std::chrono::steady_clock::now() < deadline;
         std::this_thread::sleep_for(OwnEnsemble::kPollInterval)) {
        const std::size_t before = exercise.goalsMet();
        const Sentence printed = exercise.steadyAdvice();
        exercise.observe(OwnEnsemble::poll(names, examine::pollLocalServer));

        const std::size_t met = exercise.goalsMet();
        if (met > before && !arguments.save.empty())
            if (const auto saved =
                    storage::replaceFile(*storage::systemDisk(), arguments.save, lesson::reportText(met));
                !saved)
                return fail(saved.error().sentence().english());
        for (std::size_t goal = before; goal < met; ++goal)
            std::cout << "[x] " << OwnEnsemble::goalText(goal) << std::endl;

        const Sentence& advice = exercise.steadyAdvice();
        if (exercise.isSolved()) {
            std::cout << advice << "\n";
            return 0;
        }
        if (advice && advice != printed)
            std::cout << "[ ] " << OwnEnsemble::goalText(met) << "\n    " << withoutControls(advice.english())
                      << std::endl;
    }

    return fail(fmt::format("Timed out after {} s, with {} of {} goals met. {}", arguments.seconds,
                            exercise.goalsMet(), OwnEnsemble::kGoalCount,
                            withoutControls(exercise.advice().english())));
}

} // namespace

void addLessonWatchCommand(CLI::App& lessonCommand, Action& chosen) {
    const auto arguments = std::make_shared<OwnEnsembleArguments>();
    CLI::App* const watch =
        lessonCommand.add_subcommand("watch", "Check a failover of your own three servers on this machine");
    watch->add_option("SERVER", arguments->servers, "The zoo.cfg or client port of each server")
        ->expected(3)
        ->required();
    watch->add_option("--save", arguments->save, "Save the attempt for viv lesson grade own-ensemble")
        ->type_name("FILE");
    watch->add_option("--seconds", arguments->seconds, "Time limit")
        ->check(CLI::PositiveNumber)
        ->capture_default_str();
    watch->callback([&chosen, arguments] { chosen = [arguments] { return watchOwnEnsemble(*arguments); }; });
}

} // namespace zk::viv
