#include "viv/ensemble/ensemble_up.h"

#include "base/error_message.h"
#include "viv/commands.h"
#include "viv/common/background.h"
#include "viv/common/terminal_progress.h"
#include "viv/ensemble/command_lab.h"
#include "viv/ensemble/ensemble_clients.h"
#include "viv/ensemble/ensemble_text.h"
#include "viv/ensemble/ensemble_watch.h"
#include "viv/ensemble/fixtures.h"
#include "viv/ensemble/lab_log.h"
#include "viv/ensemble/project_commands.h"
#include "viv/ensemble/start_failure.h"

#include "base/path.h"
#include "ensemble/lab_settings.h"
#include "host/quit.h"
#include "lab/layout.h"
#include "lab/pass.h"
#include "lab/saved_labs.h"
#include "lab/temporary.h"
#include "launch/process_server.h"
#include "local/lab.h"
#include "local/lab_names.h"
#include "net/clock.h"
#include "net/sockets.h"
#include "project/project_file.h"

#include <boost/json/serialize.hpp>

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <thread>

namespace zk::viv {

namespace {

constexpr std::chrono::seconds kDetachTimeout{5}; // After it, the status shows which servers are not serving.

// Returns a notice if an existing lab has another number of servers than was requested, or else an empty
// text.
std::string sizeMismatchNotice(const EnsembleArguments& arguments, const ensemble::EnsembleView& view) {
    const auto observers = std::count_if(view.servers.begin(), view.servers.end(),
                                         [](const ensemble::ServerView& server) { return server.observer; });
    const auto voters = std::ssize(view.servers) - observers;
    if (!arguments.shaped || (voters == arguments.lab.servers && observers == arguments.lab.observers))
        return {};
    return Core::tr("This lab already exists and keeps its %1 voting {server|servers} and %2 "
                    "{observer|observers}.",
                    voters, observers)
               .english() +
           " To resize it, use viv ensemble add-server or remove-server. To create another lab, pass a "
           "different --lab.\n";
}

// Returns the name of a saved lab whose client ports have kept a new lab from the default ones, if any.
std::optional<std::string> ownerOfUsualPorts(std::size_t count) {
    const auto isUsual = [count](std::size_t port) {
        return port >= lab::kClientPort && port < lab::kClientPort + count;
    };
    if (const auto labs = lab::SavedLabs(net::portIsFree).list())
        for (const ensemble::SavedLab& other : *labs)
            if (std::ranges::any_of(other.clientPorts, isUsual)) return other.name;
    return std::nullopt;
}

// Returns a notice if a new lab did not get the usual client ports, or else an empty text.
std::string movedNotice(const EnsembleArguments& arguments, const ensemble::EnsembleView& view) {
    if (!arguments.expectsUsualPorts || view.servers.empty() ||
        view.servers.front().clientPort == lab::kClientPort)
        return {};
    const auto owner = ownerOfUsualPorts(view.servers.size());
    return "The default client ports, starting at " + std::to_string(lab::kClientPort) +
           (owner ? ", belong to lab \"" + *owner + "\"" : ", are in use") + ", so this lab uses " +
           view.connectString + " instead. Use --client-port to choose the ports.\n";
}

// Returns the client settings of a secured lab, or an empty text for a plain lab.
std::string settingsNotice(const ensemble::EnsembleView& view) {
    return view.credentialsDirectory.empty() ? std::string() : clientSettingsText(view);
}

bool isNewLab(const ensemble::LabOptions& options) {
    if (options.data != ensemble::LabOptions::Data::Kept) return true;
    const auto directory = lab::SavedLabs(net::portIsFree).placeOf(options.directory);
    if (!directory) return false;
    const auto servers = lab::readLayout(*storage::systemDisk(), *directory);
    return servers && servers->empty();
}

bool isServerRunning(const ensemble::ServerView& server) {
    return ensemble::isRunning(server.state);
}

// A lab that keeps its data also keeps its log, which viv ensemble logs prints.
Result<ensemble::Subscription> startLogFile(ensemble::Ensemble& lab) {
    const auto log = LabLog::follow(lab, true);
    if (!log) return log.error();
    (*log)->logProcess(lab);
    return ensemble::Subscription(*log);
}

// Handles --if-needed for a lab that another process hosts: starts its stopped servers, and prints its
// status. Returns the exit status, or nothing if the lab has to be started.
std::optional<int> useRunningLab(const EnsembleArguments& arguments) {
    const auto running = arguments.ifNeeded ? joinRunningLab(arguments) : nullptr;
    if (!running) return std::nullopt;
    if (const auto lasts = checkKeepsRunning(arguments); !lasts) return fail(lasts.error().message());
    if (const auto same = checkOptionsInEffect(arguments, running->view()); !same)
        return fail(same.error().message());

    if (const auto started = startStoppedServers(*running); !started) return fail(started.error().message());
    if (const auto ready = awaitQuorum(*running, kDetachTimeout); !ready)
        return fail(ready.error().message());
    std::cerr << sizeMismatchNotice(arguments, running->view());
    return printLabStatus(arguments);
}

// Reports why the lab did not start, unless --if-needed accepts that another process was quicker.
int failToStart(const EnsembleArguments& arguments, const std::string& problem) {
    if (const auto status = useRunningLab(arguments)) return *status;
    return fail(problem);
}

// Fails if another process hosts the lab. That process outlives its servers, for example after "stop all".
Result<void> checkNotHosted(const EnsembleArguments& arguments) {
    if (arguments.lab.data != ensemble::LabOptions::Data::Kept) return {};
    const auto open = local::attachLab(arguments.lab.directory);
    if (!open) return {};
    const auto directory = lab::SavedLabs(net::portIsFree).placeOf(arguments.lab.directory);
    if (!directory || !storage::lockOwner(*directory)) return {}; // That process has lost the directory.
    if (auto lasts = checkKeepsRunning(arguments); !lasts) return lasts;

    const std::string title = "Lab \"" + local::labWord(*directory) + "\"";
    if (std::ranges::any_of((*open)->view().servers, isServerRunning))
        return makeError(Sentence::data(title + " is already running. To accept that, add --if-needed."));
    return makeError(Sentence::data(title +
                                    " is open in another process, but its servers are stopped. To start "
                                    "them, run: viv ensemble start all" +
                                    labSelector(arguments)));
}

Result<void> seedTemporaryLab(ensemble::Ensemble& lab, const EnsembleArguments& arguments) {
    if (arguments.definition.imports.empty()) return {};
    if (auto ready = awaitQuorum(lab, kServingTimeout); !ready) return ready;
    return importFixtures(lab, arguments, true, std::cerr);
}

// With --json, it prints one line with the lab's addresses and nothing else, so that a program can wait for
// it. The line is printed when the servers serve clients.
int upInForeground(const EnsembleArguments& arguments) {
    host::Quit quit;
    const host::StopDeadline deadline(quit);
    const host::EndSignals signals([&quit](int) { quit.request(); });
    EnsembleWatch watch([](const trace::Event& event) { std::cout << eventLine(event) << std::flush; });

    bool failed = false;
    const ensemble::LabOptions options = withControlDirectory(arguments.lab);
    const auto hosted = local::hostLab(
        options, quit,
        [&](ensemble::Ensemble& ensemble, const Sentence& problem) -> ensemble::Subscription {
            if (arguments.json && problem.empty())
                if (const auto ready = awaitQuorum(ensemble, kDetachTimeout); !ready)
                    printWarning(ready.error().sentence());

            const ensemble::EnsembleView view = ensemble.view();
            if (!problem.empty()) std::cerr << withDamageAdvice(problem, arguments, view).english() << "\n";
            failed = std::none_of(view.servers.begin(), view.servers.end(), isServerRunning);
            if (!failed)
                if (const auto seeded = seedTemporaryLab(ensemble, arguments); !seeded) {
                    std::cerr << seeded.error().message() << "\n";
                    failed = true;
                }
            if (failed) {
                quit.request();
                return {};
            }

            printLabNotices(arguments, view);
            const std::string control = view.directory.empty() ? options.directory : view.directory;
            if (arguments.json) {
                auto line = viewJson(view);
                line["controlDirectory"] = control;
                std::cout << boost::json::serialize(line) << "\n" << std::flush;
                return {};
            }

            if (options.data != ensemble::LabOptions::Data::Kept && !control.empty())
                std::cout << "To control this lab, run viv ensemble with --dir " << control << "\n";
            std::cout << viewText(view) << settingsNotice(view) << remoteLines(view) << "Connect to "
                      << view.connectString << ". Data directory: "
                      << (view.directory.empty() ? "none (in memory)" : view.directory)
                      << ". Press Ctrl+C to stop.\n"
                      << std::flush;
            return ensemble.subscribe(watch);
        },
        memberFactoryOf(arguments),
        options.data == ensemble::LabOptions::Data::Kept ? startLogFile : nullptr);

    if (!hosted) return failToStart(arguments, hosted.error().message());
    if (!arguments.json) std::cout << "Stopped\n";
    return failed ? 1 : 0;
}

int runDetached(const EnsembleArguments& arguments, const Report& report) {
    keepFilesPrivate();
    host::Quit quit;
    const host::StopDeadline deadline(quit);
    const host::EndSignals signals([&quit](int) { quit.request(); });
    std::string failure;
    const auto started = [&](ensemble::Ensemble& lab, const Sentence& problem) -> ensemble::Subscription {
        failure = withDamageAdvice(problem, arguments, lab.view()).english();
        failure.empty() ? report({}) : quit.request();
        return {};
    };

    // A failure is reported only when the lab has been closed, and its files have been restored.
    const auto hosted =
        local::hostLab(arguments.lab, quit, started, memberFactoryOf(arguments), startLogFile);
    if (!hosted) failure = hosted.error().message();
    if (failure.empty()) return 0;
    report({.problem = failure});
    return 1;
}

void addDefinitionOptions(CLI::App& command, project::Definition& definition) {
    for (const project::NumberOption& number : project::numberOptions()) {
        CLI::Option* const option = command.add_option(number.flag, definition.*number.value, number.help)
                                        ->check(CLI::Range(number.least, number.most));
        if (number.usual) option->default_str(std::to_string(*number.usual));
    }
    for (const project::SwitchOption& flag : project::switchOptions())
        command.add_flag(flag.flag, definition.*flag.value, flag.help);
}

} // namespace

std::shared_ptr<control::AttachedEnsemble> joinRunningLab(const EnsembleArguments& arguments) {
    constexpr std::chrono::milliseconds kJoinInterval{10};
    const auto directory = lab::SavedLabs(net::portIsFree).placeOf(arguments.lab.directory);
    if (!directory) return nullptr;

    const Instant until = net::now() + kDownTimeout;
    for (; net::now() < until; std::this_thread::sleep_for(kJoinInterval)) {
        const std::optional<long> owner = storage::lockOwner(*directory);
        if (!owner) break;

        // Until the owner has written its pass, attachLab() could find an earlier lab that lost this
        // directory.
        const auto pass = lab::readPass(*storage::systemDisk(), *directory);
        if (!pass || pass->pid != *owner) continue;
        const auto running = local::attachLab(*directory);
        if (!running && local::isOtherVersion(running.error())) break;
        if (running && local::joinLab(**running, *directory)) return *running;
    }
    return nullptr;
}

Result<void> checkKeepsRunning(const EnsembleArguments& arguments) {
    const auto pass = passOf(arguments);
    if (!pass || !pass->endsWithCommand) return {};
    return makeError(Sentence::data("Lab \"" + local::labWord(arguments.lab.directory) +
                                    "\" is already running for another command, such as viv ensemble run, "
                                    "and stops when that command ends. Try again afterwards. To share the "
                                    "lab, start it with viv ensemble up before the other command."));
}

Result<void> startStoppedServers(ensemble::Ensemble& lab) {
    // Another command may start the same servers at this moment, so only the result matters.
    auto started = local::askAndWait([&](const auto& done) { lab.actOnAll(ensemble::Verb::Start, done); });
    return std::ranges::all_of(lab.view().servers, isServerRunning) ? Result<void>() : started;
}

Result<BackgroundProcess> startInBackground(EnsembleArguments arguments, local::CommandLock* held) {
    if (std::string& directory = arguments.lab.directory; !directory.empty())
        directory = std::filesystem::absolute(pathOf(directory)).generic_string();
    auto process = runInBackground([&](const Report& report) {
        if (held != nullptr) held->reset();
        return runDetached(arguments, report);
    });
    if (process) return process;
    return makeError(Sentence::data("Cannot start lab \"" + local::labWord(arguments.lab.directory) +
                                    "\": " + process.error().message()));
}

local::MakeMember memberFactoryOf(const EnsembleArguments& arguments) {
    return arguments.processes ? launch::inProcesses() : local::MakeMember();
}

ensemble::LabOptions withControlDirectory(ensemble::LabOptions options,
                                          const std::vector<std::string>& command) {
    if (options.data != ensemble::LabOptions::Data::Memory || !options.directory.empty()) return options;
    const auto made = lab::makeTemporary(*storage::privateDisk(), command);
    if (made)
        options.directory = *made;
    else
        std::cerr << "Warning: Other commands cannot control this lab. " << made.error().message() << "\n";
    return options;
}

void printLabNotices(const EnsembleArguments& arguments, const ensemble::EnsembleView& view) {
    std::cerr << sizeMismatchNotice(arguments, view) << movedNotice(arguments, view);
    printSetupWarnings(arguments, view);
}

int printLabStatus(const EnsembleArguments& arguments, bool hasJustStarted) {
    const auto attached = local::attachLab(arguments.lab.directory);
    if (!attached) return fail(attached.error().message());
    const ensemble::EnsembleView view = (*attached)->view();
    if (hasJustStarted)
        printLabNotices(arguments, view);
    else
        std::ranges::for_each(ensemble::configurationWarnings(view), printWarning);

    if (arguments.json)
        std::cout << boost::json::serialize(viewJson(view)) << "\n";
    else
        std::cout << viewText(view) << (hasJustStarted ? settingsNotice(view) : securityLine(view))
                  << connectLines(view);
    return 0;
}

Result<void> defineLab(EnsembleArguments& arguments, bool isTemporary) {
    project::Definition& definition = arguments.definition;
    definition.settings = requestedChange(arguments).settings;
    if (definition.tickTime && definition.settings.contains("tickTime"))
        return makeError(
            Sentence::data("--tick-time and --set tickTime set the same key. Remove one of them."));
    for (const std::string& text : arguments.imports)
        definition.imports.emplace_back(project::splitImport(text)).label = "--import " + text;

    if (!arguments.project.empty()) {
        auto file = project::readProjectFile(arguments.project);
        if (!file) return file.error();
        // Servers in memory, and those of a fault search, can run only in the lab's own process.
        if (arguments.memory || arguments.search.isRequested()) file->processes = false;
        definition = project::withOverrides(isTemporary ? project::withoutPorts(*file) : *file, definition);
    }

    project::applyDefinition(definition, arguments.lab);
    arguments.lab.listenAddress = arguments.listen;
    arguments.processes = definition.processes;
    arguments.shaped = definition.servers || definition.observers;
    return {};
}

Result<void> prepareLab(EnsembleArguments& arguments, const CLI::App& parsed) {
    using Data = ensemble::LabOptions::Data;
    ensemble::LabOptions& lab = arguments.lab;
    if (arguments.memory)
        lab.data = Data::Memory;
    else if (arguments.temporary)
        lab.data = Data::Temporary;
    else
        lab.data = Data::Kept;

    if (auto valid = checkSecurityFlags(lab); !valid) return valid;

    arguments.isNew = isNewLab(lab);
    arguments.expectsUsualPorts = !lab.clientPort && arguments.isNew;
    if (arguments.isNew) return {};

    printConfigWarnings(lab.directory);
    for (const char* const option : {"--quorum-port", "--election-port"})
        if (parsed.count(option) > 0)
            std::cerr << "Warning: " << option << " is ignored, because it applies only to a new lab.\n";
    return {};
}

int labUp(EnsembleArguments arguments, const CLI::App& parsed) {
    const bool isTemporary = arguments.memory || arguments.temporary;
    if (const auto defined = defineLab(arguments, isTemporary); !defined)
        return fail(defined.error().message());
    if (!arguments.project.empty() && !isTemporary) return projectUp(std::move(arguments));

    if (const auto prepared = prepareLab(arguments, parsed); !prepared)
        return fail(prepared.error().message());
    if (const auto status = useRunningLab(arguments)) return *status;
    if (!arguments.ifNeeded)
        if (const auto free = checkNotHosted(arguments); !free) return fail(free.error().message());
    if (!arguments.detach) return upInForeground(arguments);

    const auto process = startInBackground(arguments);
    if (!process) return failToStart(arguments, process.error().message());
    if (!arguments.json) std::cout << "Started as process " << process->id << "\n" << std::flush;
    if (const auto attached = local::attachLab(arguments.lab.directory)) {
        auto progress = elapsedTimeOnTerminal("Waiting for a quorum");
        const auto ready = awaitQuorum(**attached, kDetachTimeout);
        progress.reset();
        if (!ready) return fail(ready.error().message());
    }
    return printLabStatus(arguments, true);
}

void addUpOptions(CLI::App& command, EnsembleArguments& arguments, bool canDetach) {
    addDefinitionOptions(command, arguments.definition);
    CLI::Option* const clientPort = command.get_option("--client-port");
    clientPort->description(
        clientPort->get_description() + ". By default, an existing lab keeps its ports, and a new lab " +
        (canDetach ? "starts at 2181 (or at 2281, 2381 and so on, if the ports are in use)"
                   : "gets free ports"));
    addSetupOptions(command, arguments);

    CLI::Option* const detach = canDetach
                                    ? command.add_flag("-d,--detach", arguments.detach,
                                                       "Run the lab in the background, as a project's lab "
                                                       "always does; not with --memory or --temporary")
                                    : nullptr;
    CLI::Option* const memory = command.add_flag(
        "--memory", arguments.memory,
        "Keep all data in memory. Only a control file and any credentials are written, to a temporary "
        "directory");
    CLI::Option* const temporary =
        command
            .add_flag("--temporary", arguments.temporary,
                      "Keep the data in a temporary directory that is deleted when the lab stops")
            ->excludes(memory);
    if (canDetach) {
        detach->excludes(temporary)->excludes(memory);
        command
            .add_flag(
                "--if-needed", arguments.ifNeeded,
                "If the lab is already running, start its stopped servers, and succeed if it has a quorum")
            ->excludes(temporary, memory);
    }

    command.get_option("--processes")->excludes(memory);

    for (const char* const name :
         {"--client-port", "--quorum-port", "--election-port", "--listen", "--tls", "--sasl"})
        command.get_option(name)->group("Network and security");
}

} // namespace zk::viv
