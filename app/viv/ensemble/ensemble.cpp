// viv ensemble: a local ensemble that one process hosts, watched in the foreground, or left in the background
// and worked with from other processes through its control port.
#include "base/path.h"
#include "viv/commands.h"

#include "viv/common/background.h"
#include "viv/common/server_log.h"
#include "viv/ensemble/ensemble_clients.h"
#include "viv/ensemble/ensemble_faults.h"
#include "viv/ensemble/ensemble_record.h"
#include "viv/ensemble/ensemble_text.h"
#include "viv/ensemble/ensemble_watch.h"

#include "host/quit.h"
#include "lab/layout.h"
#include "lab/saved_labs.h"
#include "lab/temporary.h"
#include "launch/process_server.h"
#include "local/lab.h"
#include "net/sockets.h"

#include <boost/json/serialize.hpp>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <iostream>
#include <thread>

namespace zk::viv {

using namespace std::chrono_literals;

namespace {

constexpr auto kDownPatience = 30s;
constexpr auto kDownPoll = 20ms;
constexpr auto kServingPatience = 5s;
constexpr auto kServingPoll = 20ms;

struct EnsembleArguments {
    ensemble::LabOptions lab;
    std::string name; // of a saved lab, for its directory
    bool detach = false, json = false, memory = false, temporary = false;
    bool processes = false;                       // one for each server
    bool shaped = false;                          // how many servers it is to have was said
    bool expectsUsualPorts = false;               // The lab is new, and no client port was given.
    std::int64_t operand = 0;                     // See ensemble::Operand.
    std::string file;                             // of a recording
    int seconds = 0;                              // that it is to last
    std::string user{ensemble::kLabUser}, client; // These select the client settings to print.
};

// A lab that is there keeps its servers: who asked for others is told. Empty: it is as asked.
std::string shapeProblem(const EnsembleArguments& arguments, const ensemble::EnsembleView& view) {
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
           "different --name or --dir.\n";
}

// Returns a notice if a new lab did not get the usual client ports, or else an empty text.
std::string movedNotice(const EnsembleArguments& arguments, const ensemble::EnsembleView& view) {
    if (!arguments.expectsUsualPorts || view.servers.empty() ||
        view.servers.front().clientPort == lab::kClientPort)
        return {};
    return "The default client ports, starting at " + std::to_string(lab::kClientPort) +
           ", are in use, so this lab uses " + view.connectString +
           " instead. Use --client-port to choose the ports.\n";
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

bool runs(const ensemble::ServerView& server) {
    return ensemble::isRunning(server.state);
}

local::MakeMember makerOf(const EnsembleArguments& arguments) {
    return arguments.processes ? launch::inProcesses() : local::MakeMember();
}

// Gives an in-memory lab the temporary directory through which the other subcommands reach it. If that cannot
// be created, as on a read-only system, the lab still runs.
ensemble::LabOptions withControlDirectory(ensemble::LabOptions options) {
    if (options.data != ensemble::LabOptions::Data::Memory || !options.directory.empty()) return options;
    const auto made = lab::makeTemporary(*storage::privateDisk());
    if (made)
        options.directory = *made;
    else
        std::cerr << "Warning: Other commands cannot control this lab. " << made.error().message() << "\n";
    return options;
}

// With --json: one line that says where it is, then nothing, for programs that start it and wait for the
// line.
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
            const ensemble::EnsembleView view = ensemble.view();
            if (!problem.empty()) std::cerr << problem.english() << "\n";
            failed = std::none_of(view.servers.begin(), view.servers.end(), runs);
            if (failed) {
                quit.request();
                return {};
            }
            std::cerr << shapeProblem(arguments, view) << movedNotice(arguments, view);
            const std::string control = view.directory.empty() ? options.directory : view.directory;
            if (arguments.json) {
                auto line = viewJson(view);
                line["controlDirectory"] = control;
                std::cout << boost::json::serialize(line) << "\n" << std::flush;
                return {};
            }
            if (options.data != ensemble::LabOptions::Data::Kept && !control.empty())
                std::cout << "To control this lab, run viv ensemble with --dir " << control << "\n";
            std::cout << viewText(view) << settingsNotice(view) << "Connect to " << view.connectString
                      << ". Data directory: "
                      << (view.directory.empty() ? "none (in memory)" : view.directory)
                      << ". Press Ctrl+C to stop.\n"
                      << std::flush;
            return ensemble.subscribe(watch);
        },
        makerOf(arguments));
    if (!hosted) return fail(hosted.error().message());
    if (!arguments.json) std::cout << "Stopped\n";
    return failed ? 1 : 0;
}

int hostDetached(const EnsembleArguments& arguments, const Report& report) {
    keepFilesPrivate();
    host::Quit quit;
    const host::StopDeadline deadline(quit);
    const host::EndSignals signals([&quit](int) { quit.request(); });
    std::unique_ptr<ServerLog> log;
    std::unique_ptr<EnsembleWatch> watch;
    bool failed = false;
    const auto hosted = local::hostLab(
        arguments.lab, quit,
        [&](ensemble::Ensemble& ensemble, const Sentence& hindered) -> ensemble::Subscription {
            std::string problem = hindered.english();
            if (problem.empty()) {
                auto file = ServerLog::toFile(ensemble.view().directory + "/viv-ensemble.log");
                if (file)
                    log = std::move(*file);
                else
                    problem = file.error().message();
            }
            failed = !problem.empty();
            if (failed) {
                report(problem);
                quit.request();
                return {};
            }
            watch = std::make_unique<EnsembleWatch>([&log](const trace::Event& event) {
                log->event(event, "server " + std::to_string(event.server) + ": ");
            });
            auto watching = ensemble.subscribe(*watch);
            report({});
            return watching;
        },
        makerOf(arguments));
    if (!hosted) report(hosted.error().message());
    return hosted && !failed ? 0 : 1;
}

int printStatus(const EnsembleArguments& arguments, bool withSettings = false) {
    const auto attached = local::attachLab(arguments.lab.directory);
    if (!attached) return fail(attached.error().message());
    const ensemble::EnsembleView view = (*attached)->view();
    std::cerr << shapeProblem(arguments, view) << movedNotice(arguments, view);
    if (arguments.json)
        std::cout << boost::json::serialize(viewJson(view)) << "\n";
    else
        std::cout << viewText(view) << (withSettings ? settingsNotice(view) : securityLine(view))
                  << "Connect to " << view.connectString << "\n";
    return 0;
}

// Waits until every server that runs serves clients; after five seconds the status tells who does not.
void waitUntilServing(const EnsembleArguments& arguments) {
    const auto attached = local::attachLab(arguments.lab.directory);
    if (!attached) return;
    const auto until = std::chrono::steady_clock::now() + kServingPatience;
    const auto waits = [](const ensemble::ServerView& server) { return runs(server) && !server.serving; };
    for (ensemble::EnsembleView view = (*attached)->view();
         std::ranges::any_of(view.servers, waits) && std::chrono::steady_clock::now() < until;
         view = (*attached)->view())
        std::this_thread::sleep_for(kServingPoll);
}

int printLabs(const EnsembleArguments& arguments) {
    const auto labs = lab::SavedLabs(net::portIsFree).list();
    if (!labs) return fail(labs.error().message());
    if (arguments.json)
        std::cout << boost::json::serialize(labsJson(*labs)) << "\n";
    else
        std::cout << (labs->empty() ? "There are no saved labs. To create one, run: viv ensemble up\n"
                                    : labsText(*labs));
    return 0;
}

int up(EnsembleArguments arguments) {
    using Data = ensemble::LabOptions::Data;
    arguments.lab.data = arguments.memory ? Data::Memory : arguments.temporary ? Data::Temporary : Data::Kept;
    if (const std::string refused = refusedSecurityFlag(arguments.lab); !refused.empty())
        return fail(refused);
    arguments.expectsUsualPorts = !arguments.lab.clientPort && isNewLab(arguments.lab);
    if (!arguments.detach) return upInForeground(arguments);
    if (!arguments.lab.directory
             .empty()) // the process that stays may have another working directory some day
        arguments.lab.directory = std::filesystem::absolute(pathOf(arguments.lab.directory)).generic_string();
    const auto process =
        runInBackground([&](const Report& report) { return hostDetached(arguments, report); });
    if (!process) return fail("Cannot start the ensemble: " + process.error().message());
    if (!arguments.json) std::cout << "Started as process " << *process << "\n" << std::flush;
    waitUntilServing(arguments);
    return printStatus(arguments, true);
}

int down(const EnsembleArguments& arguments) {
    {
        const auto attached = local::attachLab(arguments.lab.directory);
        if (!attached) return fail(attached.error().message());
        const std::string problem = askAndWait([&](const auto& done) { (*attached)->shutDown(done); });
        if (!problem.empty()) return fail(problem);
    }
    const auto until = std::chrono::steady_clock::now() + kDownPatience;
    while (local::attachLab(arguments.lab.directory)) {
        if (std::chrono::steady_clock::now() > until)
            return fail("Timed out waiting for the ensemble's process to exit.");
        std::this_thread::sleep_for(kDownPoll);
    }
    std::cout << "Stopped\n";
    return 0;
}

// Runs a command on one server of a running lab.
int act(const EnsembleArguments& arguments, ensemble::Verb verb) {
    const auto attached = local::attachLab(arguments.lab.directory);
    if (!attached) return fail(attached.error().message());
    return waitFor([&](const auto& done) { (*attached)->act(verb, arguments.operand, done); });
}

// Changes the members or the ports of a lab, which need not be running, and prints its new status.
int reshape(const EnsembleArguments& arguments, ensemble::Verb verb) {
    ensemble::LabOptions lab = arguments.lab;
    lab.mustExist = true;
    const auto opened = local::openLab(lab);
    if (!opened) return fail(opened.error().message());
    const std::string problem =
        askAndWait([&](const auto& done) { opened->ensemble->act(verb, arguments.operand, done); });
    if (!problem.empty()) return fail(problem);
    const ensemble::EnsembleView view = opened->ensemble->view();
    std::cout << viewText(view) << "Connect to " << view.connectString << "\n";
    return 0;
}

void addUpOptions(CLI::App& command, EnsembleArguments& arguments) {
    command.add_option("--servers", arguments.lab.servers, "Number of voting servers in a new lab")
        ->check(CLI::Range(1, 99))
        ->capture_default_str();
    command
        .add_option("--observers", arguments.lab.observers,
                    "Number of observers (non-voting servers) in a new lab")
        ->check(CLI::Range(0, 98))
        ->capture_default_str();
    command.add_option("--client-port", arguments.lab.clientPort,
                       "Client port of the first server; the others use consecutive ports. 0 picks free "
                       "ports. By default, an existing lab keeps its ports, and a new lab starts at 2181 (or "
                       "at 2281, 2381 and so on, if the ports are in use)");
    command.add_option("--quorum-port", arguments.lab.quorumPort,
                       "Quorum port of the first server in a new lab; the others use consecutive ports. "
                       "Default: 2888, if free");
    command.add_option("--election-port", arguments.lab.electionPort,
                       "Election port of the first server in a new lab; the others use consecutive ports. "
                       "Default: 3888, if free");
    command.add_option("--tick-time", arguments.lab.tickTimeMs, "The servers' tickTime, in milliseconds")
        ->check(CLI::Range(10, 60000))
        ->capture_default_str();
    command.add_flag("--tls", arguments.lab.tls,
                     "Generate certificates for a new lab, and require TLS of clients and between servers");
    command.add_flag(
        "--sasl", arguments.lab.sasl,
        "Generate users for a new lab, and require SASL (DIGEST-MD5) of clients and between servers");
    CLI::Option* const detach =
        command.add_flag("--detach", arguments.detach, "Run the ensemble in the background");
    CLI::Option* const memory = command.add_flag(
        "--memory", arguments.memory,
        "Keep all data in memory. Only a control file and any credentials are written, to a temporary "
        "directory");
    command
        .add_flag("--temporary", arguments.temporary,
                  "Keep the data in a temporary directory that is deleted when the ensemble stops")
        ->excludes(detach)
        ->excludes(memory);
    memory->excludes(detach);
    command
        .add_flag("--processes", arguments.processes,
                  "Run each server in its own process, so that viv ensemble kill performs a real kill -9")
        ->excludes(memory);
}

// Adds a command that works on one lab, and says how to choose that.
using Add = AddLabCommand;

void addLabCommand(const Add& add, const std::shared_ptr<EnsembleArguments>& arguments,
                   const ensemble::LabCommand& command) {
    CLI::App* const added = add(command.name, command.help, [arguments, &command] {
        return command.changesLab ? reshape(*arguments, command.verb) : act(*arguments, command.verb);
    });
    switch (command.operand) {
    case ensemble::Operand::Server:
        added->add_option("SID", arguments->operand, "Server ID")->required();
        break;
    case ensemble::Operand::Port:
        added
            ->add_option("PORT", arguments->operand,
                         "New client port of the first server; the others use consecutive ports")
            ->type_name("UINT")
            ->required()
            ->check(CLI::Range(1, 65535));
        break;
    case ensemble::Operand::IsObserver:
        // With add_flag(), newer versions of CLI11 would reset the operand of every other command to 0.
        added->add_flag_callback(
            "--observer", [arguments] { arguments->operand = 1; },
            "Add the server as an observer, which does not vote");
    }
}

void addClientSettings(const Add& add, const std::shared_ptr<EnsembleArguments>& arguments) {
    CLI::App* const command =
        add("client-settings", "Print the settings with which viv shell, Java and Python connect to a lab",
            [arguments] {
                return printClientSettings(arguments->lab.directory, arguments->user, arguments->client,
                                           arguments->json);
            });
    CLI::Option* const client =
        command->add_option("--for", arguments->client, "Print only the settings for this kind of client")
            ->check(CLI::IsMember({"shell", "java", "python"}));
    command->add_option("--user", arguments->user, "User of a secured lab; ACLs do not apply to admin")
        ->check(CLI::IsMember({std::string(ensemble::kLabUser), std::string(ensemble::kLabSuperUser)}))
        ->capture_default_str();
    command->add_flag("--json", arguments->json, "Print the result as one line of JSON")->excludes(client);
}

void addRecording(const Add& add, const std::shared_ptr<EnsembleArguments>& arguments) {
    CLI::App* const command =
        add("record", "Record the servers' events to a file that you can replay in the console's classroom",
            [arguments] { return recordLab(arguments->lab.directory, arguments->file, arguments->seconds); });
    command
        ->add_option("FILE", arguments->file,
                     "Output file, such as election.jsonl; compressed if the name ends in .gz")
        ->required();
    command
        ->add_option("--seconds", arguments->seconds,
                     "Duration of the recording, in seconds (default: until Ctrl+C)")
        ->check(CLI::Range(1, 86400));
}

} // namespace

void addEnsembleCommand(CLI::App& program, Action& chosen) {
    CLI::App* const ensemble =
        program.add_subcommand("ensemble", "Run and control a lab (an ensemble on this machine)");
    ensemble->require_subcommand(1);
    const auto arguments = std::make_shared<EnsembleArguments>();
    const Add add = [&](const char* name, const char* what, std::function<int()> work) {
        CLI::App* const command = ensemble->add_subcommand(name, what);
        CLI::Option* const place = command->add_option(
            "--dir", arguments->lab.directory, "Use the lab in this directory instead of a saved lab");
        command->add_option("--name", arguments->name, "Name of the saved lab (default: lab)")
            ->excludes(place);
        command->callback([arguments, work = std::move(work), &chosen] {
            chosen = [arguments, work] {
                if (arguments->name.empty()) return work();
                const auto directory = lab::SavedLabs(net::portIsFree).directoryOf(arguments->name);
                if (!directory) return fail(directory.error().message());
                arguments->lab.name = arguments->name;
                arguments->lab.directory = *directory;
                return work();
            };
        });
        return command;
    };
    CLI::App* const upCommand =
        add("up", "Start a lab, creating it if necessary, and print state changes until Ctrl+C",
            [arguments, ensemble] {
                const CLI::App& asked = *ensemble->get_subcommand("up");
                arguments->shaped = asked.count("--servers") + asked.count("--observers") > 0;
                return up(*arguments);
            });
    addUpOptions(*upCommand, *arguments);
    CLI::App* const status =
        add("status", "Print the state of each server", [arguments] { return printStatus(*arguments); });
    CLI::App* const list = ensemble->add_subcommand("list", "List the saved labs");
    list->callback([arguments, &chosen] { chosen = [arguments] { return printLabs(*arguments); }; });
    for (CLI::App* command : {upCommand, status, list})
        command->add_flag("--json", arguments->json, "Print the result as one line of JSON");
    addClientSettings(add, arguments);
    add("down", "Shut down all servers cleanly and stop the process that runs them",
        [arguments] { return down(*arguments); });
    for (const zk::ensemble::LabCommand& command : zk::ensemble::labCommands())
        if (command.help != nullptr) addLabCommand(add, arguments, command);
    addFaultCommands(add, arguments->lab.directory);
    addRecording(add, arguments);
}

} // namespace zk::viv
