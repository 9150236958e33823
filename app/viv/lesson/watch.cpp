#include "viv/lesson/watch.h"

#include "base/bytes.h"
#include "base/parse.h"
#include "examine/queries.h"
#include "health/responses.h"
#include "host/config_file.h"
#include "lesson/attempt_file.h"
#include "lesson/own_ensemble.h"
#include "storage/disk.h"

#include <fmt/format.h>

#include <chrono>
#include <cstdint>
#include <memory>
#include <thread>
#include <utility>

namespace zk::viv {

namespace {

using lesson::OwnEnsemble;

constexpr std::chrono::milliseconds kOwnPollInterval{250}, kOwnPollTimeout{2000};

struct OwnEnsembleArguments {
    std::vector<std::string> servers;
    std::string save;
    int seconds = 1800;
};

Result<lesson::OwnServer> ownServerOf(const std::string& argument) {
    if (const auto port = parseInteger(argument); port && *port >= 1 && *port <= UINT16_MAX)
        return lesson::OwnServer{static_cast<std::uint16_t>(*port)};

    auto parsed = host::loadConfig(argument, {.starts = false});
    if (!parsed) return parsed.error();
    if (!parsed->config.plainClients || parsed->config.client.port == 0)
        return makeError(
            Core::tr("%1 has no fixed client port. Add a line such as clientPort=2181.", argument));
    const std::uint16_t port = parsed->config.client.port;
    return lesson::OwnServer{.port = port, .config = std::move(parsed->config)};
}

health::State pollOwnServer(std::uint16_t port) {
    const auto outcome = examine::queryServer({"127.0.0.1", port}, nullptr, kOwnPollTimeout);
    if (outcome.refused) return health::State::Down;
    if (outcome.answer.empty()) return health::State::NotResponding;

    health::Sample sample;
    health::parseWordResponse(health::Topic::Status, outcome.answer, sample);
    return sample.state;
}

// The files are read again for each poll, because the student may have corrected them.
void pollOwnServers(const std::vector<std::string>& arguments, OwnEnsemble::Servers& servers) {
    for (std::size_t index = 0; index < servers.size(); ++index) {
        if (auto current = ownServerOf(arguments[index])) servers[index] = std::move(*current);
        servers[index].state = pollOwnServer(servers[index].port);
    }
}

int watchOwnEnsemble(const OwnEnsembleArguments& arguments) {
    OwnEnsemble::Servers servers;
    for (std::size_t index = 0; index < servers.size(); ++index) {
        auto server = ownServerOf(arguments.servers[index]);
        if (!server) return fail(withoutControls(server.error().sentence().english(), "\n"));
        servers[index] = std::move(*server);
    }

    OwnEnsemble exercise;
    Sentence previous, printed;
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(arguments.seconds);
    for (; std::chrono::steady_clock::now() < deadline; std::this_thread::sleep_for(kOwnPollInterval)) {
        const std::size_t before = exercise.goalsMet();
        pollOwnServers(arguments.servers, servers);
        exercise.observe(servers);

        const std::size_t met = exercise.goalsMet();
        if (met > before && !arguments.save.empty())
            if (const auto saved =
                    storage::replaceFile(*storage::systemDisk(), arguments.save, lesson::reportText(met));
                !saved)
                return fail(saved.error().sentence().english());
        for (std::size_t goal = before; goal < met; ++goal)
            std::cout << "[x] " << OwnEnsemble::kGoals[goal] << std::endl;
        if (met == OwnEnsemble::kGoals.size()) {
            std::cout << "Solved. Two of three servers are a quorum, so the ensemble survived its leader.\n";
            return 0;
        }

        // Advice must last for two polls, so that an election or a start is not reported as a mistake.
        const Sentence advice = exercise.advice();
        if (std::exchange(previous, advice) != advice || std::exchange(printed, advice) == advice) continue;
        std::cout << "[ ] " << OwnEnsemble::kGoals[met] << "\n    " << withoutControls(advice.english())
                  << std::endl;
    }

    return fail(fmt::format("Timed out after {} s, with {} of {} goals met. {}", arguments.seconds,
                            exercise.goalsMet(), OwnEnsemble::kGoals.size(),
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
