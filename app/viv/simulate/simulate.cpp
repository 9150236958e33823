// viv simulate: whole ensembles in virtual time, under all that a nemesis can do to them, each run from its
// seed.
#include "viv/commands.h"

#include "sim/job_runner.h"

#include <cstdio>
#include <iostream>
#include <optional>

namespace zk::viv {

namespace {

struct SimulateArguments {
    std::optional<std::uint64_t> seed; // none: the range
    std::string seeds = "1-200";       // first-last
    bool tell = false;
};

constexpr std::uint64_t kMostSeeds = 10'000'000; // of a range: their outcomes take a GB then

// The two numbers of "first-last"; null where it is not that.
std::optional<std::pair<std::uint64_t, std::uint64_t>> rangeOf(const std::string& text) {
    unsigned long long first = 0, last = 0;
    char rest = 0;
    if (std::sscanf(text.c_str(), "%llu-%llu%c", &first, &last, &rest) != 2 || first > last ||
        last - first >= kMostSeeds) // as a number below 0 would have it, too
        return std::nullopt;
    return std::pair<std::uint64_t, std::uint64_t>(first, last);
}

int simulate(const SimulateArguments& arguments) {
    auto range = rangeOf(arguments.seeds);
    if (arguments.seed) range = {*arguments.seed, *arguments.seed};
    if (!range) {
        std::cerr << "--seeds: \"" << arguments.seeds
                  << "\" is not a valid range. Use FIRST-LAST, such as 1-200, with at most 10000000 seeds.\n";
        return 2;
    }
    sim::RunOptions options;
    options.tell = arguments.tell && range->first == range->second;
    sim::Outcome all;
    std::size_t failed = 0;
    sim::runSeeds(range->first, range->second, options, [&](const sim::Outcome& outcome) {
        all.elections += outcome.elections;
        all.commits += outcome.commits;
        all.crashes += outcome.crashes;
        all.partitions += outcome.partitions;
        all.reconfigurations += outcome.reconfigurations;
        if (outcome.violations.empty()) return;
        ++failed;
        for (const std::string& violation : outcome.violations)
            std::cout << "seed " << outcome.seed << ": " << violation << "\n";
        std::cout << "To reproduce, run: viv simulate --seed " << outcome.seed << " --verbose" << std::endl;
    });
    std::cout << "Runs: " << range->second - range->first + 1 << ", failed: " << failed
              << " (elections: " << all.elections << ", commits: " << all.commits
              << ", crashes: " << all.crashes << ", partitions: " << all.partitions
              << ", reconfigurations: " << all.reconfigurations << ")\n";
    return failed == 0 ? 0 : 1;
}

} // namespace

void addSimulateCommand(CLI::App& program, Action& chosen) {
    CLI::App* command = program.add_subcommand(
        "simulate",
        "Test ZooKeeper's guarantees on simulated ensembles with random crashes and network partitions");
    auto arguments = std::make_shared<SimulateArguments>();
    command->add_option("--seed", arguments->seed, "Run one simulation with this random seed");
    command
        ->add_option("--seeds", arguments->seeds,
                     "Run one simulation for each random seed in the range FIRST-LAST")
        ->capture_default_str();
    command->add_flag("--verbose", arguments->tell,
                      "Print every event; applies only when a single seed is run");
    command->callback([&chosen, arguments] { chosen = [arguments] { return simulate(*arguments); }; });
}

} // namespace zk::viv
