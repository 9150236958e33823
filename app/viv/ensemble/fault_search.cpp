#include "viv/ensemble/fault_search.h"

#include "base/error_message.h"
#include "viv/commands.h"
#include "viv/common/terminal.h"
#include "viv/ensemble/search_report.h"
#include "viv/ensemble/trial_labs.h"

#include "base/exit_status.h"
#include "base/parse.h"
#include "base/path.h"
#include "base/time_format.h"
#include "faultsearch/coverage.h"
#include "host/quit.h"
#include "net/clock.h"
#include "storage/disk.h"

#include <boost/json/serialize.hpp>
#include <fmt/format.h>

#include <atomic>
#include <csignal>
#include <fstream>

namespace zk::viv {

namespace {

// Returns an empty set if the list is invalid. The values of a repeated option are on separate lines.
std::set<faultsearch::Kind> parseKinds(std::string list) {
    std::ranges::replace(list, '\n', ',');
    std::set<faultsearch::Kind> kinds;
    for (const std::string_view name : listItems(list, ',')) {
        if (name == "each") {
            kinds = faultsearch::Selection().kinds;
            continue;
        }

        const auto kind = faultsearch::parseKind(name);
        if (!kind) return {};
        kinds.insert(*kind);
    }
    return kinds;
}

std::string kindsProblem(const std::string& list) {
    if (!parseKinds(list).empty()) return {};
    return "\"" + list +
           "\" is not valid. Specify each, or any of lose-request, lose-reply and expire, separated by "
           "commas.";
}

std::string injectionProblem(const std::string& id) {
    const auto injection = faultsearch::parseInjection(id);
    if (injection) return {};
    return "\"" + id + "\" is not a valid fault. " + injection.error().message() +
           " Copy a fault from the report of --faults, such as lose-reply:1:create:/lock/n-:1.";
}

std::string subtreeProblem(const std::string& path) {
    return path.starts_with('/') ? ""
                                 : "\"" + path + "\" is not a valid znode path. It must start with a slash.";
}

// The command has the user's own options, except those that concern only a whole search.
RepeatCommand repeatCommandOf(const EnsembleArguments& arguments, const CLI::App& parsed) {
    const std::set<std::string> omitted{"--faults",  "--inject", "--max-runs", "--jobs",
                                        "--timeout", "--json",   "--junit",    "--verbose"};
    RepeatCommand repeat{.command = arguments.command};
    for (const CLI::Option* const option : parsed.get_options()) {
        if (option->get_positional() || omitted.contains(option->get_name())) continue;
        for (const std::string& value : option->results()) {
            repeat.options.push_back(option->get_name());
            if (option->get_items_expected_max() > 0) repeat.options.push_back(value);
        }
    }
    return repeat;
}

// Prints the progress on standard error: on one changing line in a terminal, and otherwise now and then.
class SearchProgressPrinter {
  public:
    ~SearchProgressPrinter() { clearLine(); }

    void print(const faultsearch::Report& report, const faultsearch::Progress& progress) {
        if (progress.toRepeat > 0) {
            clearLine();
            std::cerr << Core::tr("Repeating %1 of %2 failed {run|runs} twice.\n", progress.toRepeat,
                                  progress.failed);
        }
        if (progress.done == 0)
            std::cerr << Core::tr("Selected %1 {request|requests}. Trying %2 {fault|faults}, with a timeout "
                                  "of %3 s for each run.\n",
                                  report.baseline.value().recording.requests, progress.total,
                                  timeoutSeconds(report));
        if (progress.done == progress.total || (!isTerminal_ && net::now() < nextLine_)) return;

        const std::string line = fmt::format(
            "Runs: {} of {}, failed: {}, time left: about {}", progress.done, progress.total, progress.failed,
            durationText(std::chrono::ceil<std::chrono::seconds>(progress.left)).english());
        std::cerr << (isTerminal_ ? fmt::format("\r{:<{}}", line, kWidth) : line + "\n");
        nextLine_ = net::now() + std::chrono::seconds(10);
    }

  private:
    void clearLine() const {
        if (isTerminal_) std::cerr << "\r" << std::string(kWidth, ' ') << "\r";
    }

    static constexpr std::size_t kWidth = 70;
    const bool isTerminal_ = terminals().err;
    Instant nextLine_{};
};

faultsearch::Report performSearch(const EnsembleArguments& arguments, const std::atomic<int>& signal) {
    const SearchArguments& given = arguments.search;
    TrialLabs labs(arguments);
    faultsearch::Search search;
    search.selection = {.paths = given.paths, .excludedPaths = given.excludedPaths};
    search.jobs = given.jobs;
    if (given.maxRuns > 0) search.maxRuns = static_cast<std::size_t>(given.maxRuns);
    if (given.timeoutSeconds > 0) search.timeout = std::chrono::seconds(given.timeoutSeconds);
    search.run = std::bind_front(&TrialLabs::run, &labs);
    search.isCancelled = [&signal] { return signal != 0; };
    if (const auto injection = faultsearch::parseInjection(given.injection))
        return faultsearch::repeatFault(search, *injection);

    std::cerr << "Running the command twice without faults, to record its requests.\n";
    SearchProgressPrinter progress;
    search.selection.kinds = parseKinds(given.kinds);
    search.progressed = std::bind_front(&SearchProgressPrinter::print, &progress);
    faultsearch::Report report = faultsearch::searchFaults(search);
    labs.keepOnlyExamples(report);
    return report;
}

// If the user omits the file name, the option takes the command's first word, which may be a script.
std::string junitFileProblem(const std::string& file) {
    std::error_code ignored;
    const auto status = std::filesystem::status(pathOf(file), ignored);
    const std::filesystem::path directory = pathOf(file).parent_path();
    if (!directory.empty() &&
        std::filesystem::status(directory, ignored).type() == std::filesystem::file_type::not_found)
        return "The directory of \"" + file + "\" does not exist. Create it first.";
    if (!std::filesystem::exists(status)) return {};

    if (std::filesystem::is_regular_file(status)) {
        std::string start(1024, ' ');
        std::ifstream(pathOf(file), std::ios::binary).read(start.data(), std::ssize(start));
        const bool isReport = start.starts_with('<') && start.find("<testsuite") != std::string::npos;
        if (isReport || std::filesystem::is_empty(pathOf(file), ignored)) return {};
    }
    return "\"" + file +
           "\" exists and is not a JUnit report, so it is not replaced. Specify a file for the report, such "
           "as faults.xml.";
}

// Returns the exit status.
int writeJunitFile(const std::string& file, const faultsearch::Report& report, const RepeatCommand& repeat) {
    if (file.empty()) return 0;
    const auto written = storage::replaceFile(*storage::systemDisk(), file, searchJunit(report, repeat));
    return written ? 0 : fail("--junit " + file + ": " + written.error().message());
}

} // namespace

void addSearchOptions(CLI::App& command, EnsembleArguments& arguments) {
    SearchArguments& search = arguments.search;
    const auto add = [&](const char* name, auto& value, const char* type, const char* help) {
        return command.add_option(name, value, help)
            ->type_name(type)
            ->allow_extra_args(false)
            ->group("Fault search");
    };

    CLI::Option* const faults =
        add("--faults", search.kinds, "KINDS",
            "Search for bugs: run the command once for each of its requests and each kind of fault. KINDS is "
            "each, or a comma-separated list of lose-request, lose-reply and expire. Each run gets a new "
            "lab, by default of one server")
            ->join()
            ->check(kindsProblem);
    add("--inject", search.injection, "FAULT", "Repeat one run of a search, and show the command's output")
        ->check(injectionProblem)
        ->excludes(faults);
    add("--path", search.paths, "PATH", "Inject faults only in this subtree. This option can be repeated")
        ->check(subtreeProblem);
    add("--exclude-path", search.excludedPaths, "PATH",
        "Inject no faults in this subtree. This option can be repeated")
        ->check(subtreeProblem);
    add("--max-runs", search.maxRuns, "N", "Try at most this many faults")
        ->check(CLI::Range(1, 1'000'000))
        ->needs(faults);
    add("--jobs", search.jobs, "N", "Number of runs at a time; they must not share files or ports")
        ->capture_default_str()
        ->check(CLI::Range(1, 64))
        ->needs(faults);
    add("--timeout", search.timeoutSeconds, "SECONDS",
        "Count a longer run as failed. By default, --faults derives it from the runs without faults and the "
        "session timeout")
        ->check(CLI::Range(1, 1'000'000));
    add("--junit", search.junitFile, "FILE", "Also write the report to this file as JUnit XML")
        ->check(junitFileProblem);
    command.add_flag("--verbose", search.isVerbose, "Print the details of every kind of failure")
        ->group("Fault search");
    command.add_flag("--json", arguments.json, "Print the report as one line of JSON")->group("Fault search");
}

Result<void> checkSearchOptions(const EnsembleArguments& arguments, const CLI::App& parsed) {
    if (!arguments.search.isRequested()) {
        for (const char* const option :
             {"--path", "--exclude-path", "--timeout", "--junit", "--json", "--verbose"})
            if (parsed.count(option) > 0)
                return makeError(Sentence::data(fmt::format("{} requires --faults or --inject.", option)));
        return {};
    }

    for (const char* const option : {"--lab", "--dir"})
        if (parsed.count(option) > 0)
            return makeError(Sentence::data(
                fmt::format("{} cannot be used in a fault search, because each run needs a new lab. Load "
                            "your data with --import.",
                            option)));
    if (arguments.processes)
        return makeError(
            Sentence::data("--processes is not supported in a fault search. Remove the option."));
    if (arguments.search.jobs > 1 && arguments.lab.clientPort.value_or(0) != 0)
        return makeError(Sentence::data(
            "--jobs cannot be used with --client-port, because each lab needs its own ports. Remove one "
            "of them."));
    return {};
}

int runFaultSearch(const EnsembleArguments& arguments, const CLI::App& parsed) {
    const RepeatCommand repeat = repeatCommandOf(arguments, parsed);
    // This detects an unusable path early, and leaves no older report behind if this process is killed.
    if (const int status = writeJunitFile(arguments.search.junitFile, {}, repeat)) return status;

    std::atomic<int> signal = 0;
    const host::EndSignals signals([&signal](int number) { signal = number; });
    const faultsearch::Report report = performSearch(arguments, signal);

    const int junitStatus = writeJunitFile(arguments.search.junitFile, report, repeat);
    std::cout << (arguments.json ? boost::json::serialize(searchJson(report, repeat)) + "\n"
                                 : searchText(report, repeat, arguments.search.isVerbose))
              << std::flush;
    const auto completed = checkSearchCompleted(report);
    if (!completed) std::cerr << completed.error().message() << "\n";

    if (report.wasInterrupted()) return launch::endWithSignal(signal != 0 ? signal.load() : SIGINT);
    if (!completed || junitStatus != kStatusOk) return kStatusFailed;
    return exitStatus(faultsearch::coverageOf(report), kStatusFailed);
}

} // namespace zk::viv
