// viv ensemble: a local ensemble that one process hosts, watched in the foreground, or left in the background
// and worked with from other processes through its control port.
#include "viv/commands.h"

#include "viv/common/terminal.h"
#include "viv/common/terminal_progress.h"
#include "viv/ensemble/ensemble_clients.h"
#include "viv/ensemble/ensemble_faults.h"
#include "viv/ensemble/ensemble_files.h"
#include "viv/ensemble/ensemble_record.h"
#include "viv/ensemble/ensemble_text.h"
#include "viv/ensemble/ensemble_up.h"
#include "viv/ensemble/fault_search.h"
#include "viv/ensemble/fault_targets.h"
#include "viv/ensemble/lab_selection.h"
#include "viv/ensemble/lab_table.h"
#include "viv/ensemble/project_commands.h"

#include "base/exit_status.h"
#include "ensemble/lab_settings.h"
#include "lab/saved_labs.h"
#include "local/lab.h"
#include "local/lab_names.h"
#include "net/sockets.h"

#include <boost/json/serialize.hpp>

#include <algorithm>
#include <iostream>

namespace zk::viv {

namespace {

int printLabs(const EnsembleArguments& arguments) {
    const lab::SavedLabs saved(net::portIsFree);
    auto labs = saved.list();
    if (!labs) return fail(labs.error().message());
    if (arguments.all) std::ranges::move(saved.listUnsaved(), std::back_inserter(*labs));
    if (arguments.json)
        std::cout << boost::json::serialize(labsJson(*labs)) << "\n";
    else if (labs->empty())
        std::cout << "There are no saved labs. To create one, run: viv ensemble up\n";
    else
        std::cout << (terminals().out ? labTable(*labs) : labsText(*labs));
    return 0;
}

int down(const EnsembleArguments& arguments) {
    const std::string& directory = arguments.lab.directory;
    const auto attached = local::attachLab(directory, local::AttachPurpose::ShutDown);
    const auto stopped =
        attached ? local::shutDownLab(**attached, directory, kDownTimeout) : attached.error();
    if (stopped) {
        std::cout << "Stopped\n";
        return 0;
    }

    if (!arguments.ifNeeded) return fail(stopped.error().message());

    // Another command may have stopped the lab at the same moment, so it is checked again.
    const auto again = local::attachLab(directory);
    if (again || again.error().code != storage::Errc::Missing) return fail(stopped.error().message());
    std::cerr << "Lab \"" << local::labWord(directory)
              << (local::hasLabFiles(directory) ? "\" is already stopped.\n" : "\" does not exist.\n");
    return 0;
}

bool startsServer(ensemble::Verb verb) {
    return verb == ensemble::Verb::Start || verb == ensemble::Verb::Restart;
}

// A stopped or paused server has no role.
bool acceptsRole(const ensemble::LabCommand& command) {
    using enum ensemble::Verb;
    return std::set{Stop, Crash, Restart, Pause, RemoveServer}.contains(command.verb);
}

bool startsOrStopsServer(ensemble::Verb verb) {
    return startsServer(verb) || verb == ensemble::Verb::Stop;
}

bool acceptsAll(const ensemble::LabCommand& command) {
    return startsOrStopsServer(command.verb) || command.verb == ensemble::Verb::Resume;
}

void addServerArgument(CLI::App& added, const ensemble::LabCommand& command, EnsembleArguments& arguments) {
    const std::string words = std::string(acceptsRole(command) ? ", or leader, follower or observer" : "") +
                              (acceptsAll(command) ? ", or all" : "");
    const auto problem = [&command, words](const std::string& word) -> std::string {
        const bool isRole = acceptsRole(command) && serverWordProblem(word).empty();
        if (parseServerId(word) || isRole || (word == "all" && acceptsAll(command))) return {};
        return "\"" + withoutControls(word) + "\" is not a valid server. Specify its ID" + words + ".";
    };
    added.add_option("SID", arguments.server, "Server ID" + words)->required()->check(problem);
}

// Sets the operand to the server that the user has named. A role requires a running lab.
Result<void> selectServer(EnsembleArguments& arguments) {
    if (arguments.server == "all") return {};
    if (const auto sid = parseServerId(arguments.server)) {
        arguments.operand = *sid;
        return {};
    }

    const auto attached = local::attachLab(arguments.lab.directory);
    if (!attached) return attached.error();
    const auto servers = resolveServers(**attached, {arguments.server});
    if (!servers) return servers.error();
    arguments.operand = servers->front();
    return {};
}

// Runs a command on one server of a running lab, or on all servers to which it applies.
int act(const EnsembleArguments& arguments, ensemble::Verb verb) {
    const auto attached = local::attachLab(arguments.lab.directory);
    if (!attached) return fail(attached.error().message());
    const auto only = arguments.server == "all" ? std::nullopt : std::optional<Sid>(arguments.operand);
    if (startsServer(verb)) printConfigWarnings(arguments.lab.directory, only);

    auto progress = elapsedTimeOnTerminal("Waiting for the servers");
    auto result = local::askAndWait([&](const auto& done) {
        only ? (*attached)->act(verb, *only, done) : (*attached)->actOnAll(verb, done);
    });
    if (result && arguments.wait) result = awaitServing(**attached, kServingTimeout, only);
    progress.reset();

    if (startsServer(verb))
        std::ranges::for_each(ensemble::configurationWarnings((*attached)->view()), printWarning);
    return result ? 0 : fail(result.error().message());
}

// Changes a lab, which need not be running, and returns its new view.
Result<ensemble::EnsembleView>
changeLab(const EnsembleArguments& arguments,
          const std::function<void(ensemble::Ensemble&, std::function<void(Sentence)>)>& change) {
    ensemble::LabOptions lab = arguments.lab;
    lab.mustExist = true;
    const auto running = local::attachLab(lab.directory);
    if (!running && local::isOtherVersion(running.error())) return running.error();
    lab.attachOnly = running.has_value(); // The lab may be in memory.
    if (!lab.attachOnly && !local::hasLabFiles(lab.directory)) return local::notRunningError(lab.directory);
    printConfigWarnings(lab.directory);

    const auto progress = elapsedTimeOnTerminal("Changing the lab");
    const auto opened = local::openLab(lab);
    if (!opened) return opened.error();
    if (const auto changed = local::askAndWait([&](const auto& done) { change(*opened->ensemble, done); });
        !changed)
        return Error{config::Errc::Contradiction, changed.error().sentence()};

    ensemble::EnsembleView view = opened->ensemble->view();
    view.hostExited = !lab.attachOnly; // This process closes the lab again.
    return view;
}

// Changes the members or the ports of a lab, and prints its new status.
int reshape(const EnsembleArguments& arguments, ensemble::Verb verb) {
    const auto view =
        changeLab(arguments, [&](auto& lab, auto done) { lab.act(verb, arguments.operand, done); });
    if (!view) return fail(view.error().message());
    std::ranges::for_each(ensemble::configurationWarnings(*view), printWarning);
    std::cout << viewText(*view) << connectLines(*view);
    return 0;
}

// The lab need not be running, because the server's data may be what prevents it from starting.
int wipeServer(const EnsembleArguments& arguments) {
    const auto view = changeLab(
        arguments, [&](auto& lab, auto done) { lab.act(ensemble::Verb::Wipe, arguments.operand, done); });
    return view ? 0 : fail(view.error().message());
}

// Applies --set and --listen, if any, and prints the lab's settings.
int changeSettings(const EnsembleArguments& arguments) {
    const ensemble::LabChange change = requestedChange(arguments);
    const auto view = change == ensemble::LabChange()
                          ? readClientView(arguments.lab.directory)
                          : changeLab(arguments, [&](auto& lab, auto done) { lab.configure(change, done); });
    if (!view) return fail(view.error().message());
    printSetupWarnings(arguments, *view);
    std::cout << (arguments.json ? boost::json::serialize(setupJson(*view)) + "\n" : setupText(*view));
    return 0;
}

// Adds a command that works on one lab, and says how to choose that.
using Add = AddLabCommand;

void addLabCommand(const Add& add, const std::shared_ptr<EnsembleArguments>& arguments,
                   const ensemble::LabCommand& command) {
    CLI::App* const added = add(command.name, command.help, [arguments, &command] {
        if (command.operand == ensemble::Operand::Server)
            if (const auto selected = selectServer(*arguments); !selected)
                return fail(selected.error().message());
        if (command.verb == ensemble::Verb::Wipe) return wipeServer(*arguments);
        return command.changesLab ? reshape(*arguments, command.verb) : act(*arguments, command.verb);
    });
    if (startsOrStopsServer(command.verb))
        added->footer("To start or stop the whole lab with its process, use up or down.");
    if (startsServer(command.verb))
        added->add_flag("--wait", arguments->wait,
                        "Wait until the server serves clients; fail if that takes more than 60 seconds");
    switch (command.operand) {
    case ensemble::Operand::Server: addServerArgument(*added, command, *arguments); break;
    case ensemble::Operand::Port:
        added
            ->add_option("PORT", arguments->operand,
                         "New client port of the first server; the others use consecutive ports")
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
    CLI::App* const command = add(
        "client-settings",
        "Print the settings with which viv shell, Java, Python and containers connect to a lab", [arguments] {
            return printClientSettings(arguments->lab.directory, arguments->user, arguments->client,
                                       arguments->json);
        });
    CLI::Option* const client =
        command->add_option("--for", arguments->client, "Print only the settings for this kind of client")
            ->type_name("CLIENT")
            ->check(CLI::IsMember({"shell", "java", "python", "compose"}));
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

// Returns the words after the options of `run`. CLI11 would split a word such as "[a,b]" into a list.
std::vector<std::string> commandAfterOptions(const std::vector<std::string>& words, const CLI::App& run) {
    auto word = std::ranges::find(words, "run") + 1;
    while (words.end() - word > 1 && word->starts_with("--")) {
        if (*word == "--") return {word + 1, words.end()};
        const CLI::Option* const option = run.get_option_no_throw(*word);
        word += option != nullptr && option->get_items_expected_max() > 0 ? 2 : 1;
    }
    return {word, words.end()};
}

void addRun(const Add& add, const std::shared_ptr<EnsembleArguments>& arguments, const CLI::App& parent,
            const std::vector<std::string>& words) {
    CLI::App* const command =
        add("run",
            "Start a temporary lab, run a command with its connect string in ZOOKEEPER_CONNECT, and stop it",
            [arguments, &parent, words] {
                const CLI::App& parsed = *parent.get_subcommand("run");
                arguments->command = commandAfterOptions(words, parsed);
                return runWithLab(*arguments, parsed);
            });
    command->get_option("--lab")->description("Use and keep this lab instead of a temporary lab");
    addUpOptions(*command, *arguments, false);
    command
        ->add_option("--import", arguments->imports,
                     "Import this export file or folder before the command runs, at ZNODE if that is given. "
                     "This option can be repeated")
        ->type_name("PATH[=ZNODE]")
        ->allow_extra_args(false);
    command
        ->add_flag("--overwrite", arguments->overwrite,
                   "Let the import replace the values and ACLs of an existing lab, instead of failing if "
                   "they differ")
        ->needs("--import");
    command
        ->add_flag("--keep", arguments->keep,
                   "Keep the lab's log and data, and print their location. A fault search keeps one lab for "
                   "each kind of failure")
        ->excludes("--memory", "--temporary");
    addSearchOptions(*command, *arguments);
    command->footer(
        "The exit status is that of the command. With --faults or --inject, it is 1 if a run failed "
        "or nothing was tested, and otherwise 5 if a run checked nothing or a request was not tested.");
    command->positionals_at_end();
    command->add_option("COMMAND", arguments->command, "The command and its arguments; put -- before them")
        ->required();
}

void addInit(CLI::App& parent, const std::shared_ptr<EnsembleArguments>& arguments, Action& chosen) {
    parent.add_subcommand("init", "Write a vivarium.yaml, which defines the lab of the project in this directory")
        ->callback([arguments, &chosen] { chosen = [arguments] { return initProject(arguments->printsSchema); }; })
        ->add_flag("--schema", arguments->printsSchema, "Only print the file's JSON Schema, for editors");
}

bool onlyReads(std::string_view command, const EnsembleArguments& arguments) {
    if (command == "settings") return requestedChange(arguments) == ensemble::LabChange();
    return std::set<std::string_view>{"status", "logs", "client-settings", "sessions", "faults", "trace", "record"}
        .contains(command);
}

// Selects the lab of a subcommand, and then runs it.
int runOnLab(std::string_view command, EnsembleArguments& arguments, const std::function<int()>& work) {
    const bool isTemporary = command == "run" || arguments.memory || arguments.temporary;
    if (const auto resolved = resolveLab(arguments, isTemporary); !resolved) {
        std::cerr << resolved.error().message() << "\n";
        return resolved.error().code == boost::system::errc::invalid_argument ? kStatusUsage : kStatusFailed;
    }

    const bool needsLab = !isTemporary && command != "up" && !arguments.ifNeeded && !isBackgroundChild();
    if (needsLab)
        if (const auto exists = checkProjectHasLab(arguments); !exists) return fail(exists.error().message());
    if (!onlyReads(command, arguments)) printProjectChoice(arguments);
    return work();
}

} // namespace

void addEnsembleCommand(CLI::App& program, Action& chosen, const std::vector<std::string>& words) {
    CLI::App* const ensemble =
        program.add_subcommand("ensemble", "Run and control a lab (an ensemble on this machine)");
    ensemble->require_subcommand(1)->alias("lab");
    const auto arguments = std::make_shared<EnsembleArguments>();
    const Add add = [&](const char* name, const char* what, std::function<int()> work) {
        CLI::App* const command = ensemble->add_subcommand(name, what);
        addLabOptions(*command, *arguments);
        command->callback([arguments, work = std::move(work), &chosen, command] {
            chosen = [arguments, work, command] { return runOnLab(command->get_name(), *arguments, work); };
        });
        return command;
    };
    addInit(*ensemble, arguments, chosen);
    CLI::App* const upCommand =
        add("up", "Start a lab, creating it if necessary; in a project, make it match vivarium.yaml",
            [arguments, ensemble] { return labUp(*arguments, *ensemble->get_subcommand("up")); });
    addUpOptions(*upCommand, *arguments, true);
    upCommand->footer("Outside a project, the lab runs until Ctrl+C and prints its state changes, unless you add --detach. In a project, options override the keys of the file.");
    addRun(add, arguments, *ensemble, words);
    CLI::App* const status =
        add("status", "Print the state of each server", [arguments] { return printLabStatus(*arguments); });
    CLI::App* const list = ensemble->add_subcommand("list", "List the saved labs");
    list->callback([arguments, &chosen] { chosen = [arguments] { return printLabs(*arguments); }; });
    list->add_flag("--all", arguments->all, "Also list the running labs that are not saved by name");
    CLI::App* const settings =
        add("settings", "Print or change a lab's settings; running servers are restarted one at a time",
            [arguments] { return changeSettings(*arguments); });
    addSetupOptions(*settings, *arguments);
    for (CLI::App* command : {upCommand, status, list, settings})
        command->add_flag("--json", arguments->json, "Print the result as one line of JSON");
    addClientSettings(add, arguments);
    add("down", "Shut down all servers cleanly and stop the process that runs them", [arguments] {
        return down(*arguments);
    })->add_flag("--if-needed", arguments->ifNeeded, "Succeed if the lab is stopped or does not exist");
    for (const zk::ensemble::LabCommand& command : zk::ensemble::labCommands())
        if (command.help != nullptr) addLabCommand(add, arguments, command);
    addFileCommands(add, arguments);
    addFaultCommands(add, arguments->lab.directory);
    addRecording(add, arguments);
    // This is set last, so that the subcommands do not inherit it.
    ensemble->footer(
        "viv lab is another name for viv ensemble. Each command works on the lab that --lab selects, or "
        "else on the one in VIV_LAB, or else on that of the nearest vivarium.yaml, or else on the one named \"lab\". A value that contains a slash or "
        "starts with a dot is a directory. \"run\" ignores VIV_LAB, and sets it for its command.");
}

} // namespace zk::viv
