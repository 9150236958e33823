// viv ensemble run: starts a lab, runs a command with it, and stops the lab.
#include "viv/ensemble/ensemble_up.h"

#include "viv/commands.h"
#include "viv/ensemble/command_lab.h"
#include "viv/ensemble/fault_search.h"

#include "config/environment.h"
#include "host/quit.h"
#include "lab/saved_labs.h"
#include "net/sockets.h"

#include <csignal>
#include <future>

namespace zk::viv {

namespace {

int runInForeground(const EnsembleArguments& arguments) {
    const launch::Foreground
        foreground; // It is created first, to record which files this process has inherited.
    host::Quit quit;
    std::optional<host::StopDeadline> deadline(std::in_place, quit);
    CommandLab lab(arguments);
    const auto started = lab.start(false, [&quit] { quit.request(); });

    // The command has its own thread, because it may stop the lab with `viv ensemble down`.
    std::future<launch::Foreground::End> running;
    if (started) {
        if (arguments.isNew && !arguments.name.empty())
            std::cerr << "There was no lab named \"" << arguments.name
                      << "\", so it was created. To delete it, run: "
                      << "viv ensemble rm" << labSelector(arguments) << "\n";
        running = std::async(std::launch::async, [&, command = lab.command()] {
            const launch::Foreground::End end = foreground.run(command);
            quit.request();
            return end;
        });
        quit.wait();
    }
    quit.request();
    std::vector<std::string> warnings = lab.stop();
    deadline.reset();

    const launch::Foreground::End end =
        started ? running.get() : launch::Foreground::End{fail(started.error().message())};
    const bool wasInterrupted = started ? end.isFromInterrupt && launch::Foreground::wasInterrupted()
                                        : started.error().code == boost::system::errc::operation_canceled;
    if (end.status == 0) warnings.clear();
    std::cerr << evidenceText(warnings, lab.keptDirectory());
    return wasInterrupted ? launch::endWithSignal(SIGINT) : end.status;
}

} // namespace

int runWithLab(EnsembleArguments arguments, const CLI::App& parsed) {
    if (const auto valid = checkSearchOptions(arguments, parsed); !valid) {
        std::cerr << valid.error().message() << "\n";
        return 2;
    }

    const bool searches = arguments.search.isRequested();
    if (searches) {
        // With one server, no client reads stale data, which would make failures hard to repeat.
        if (parsed.count("--servers") + parsed.count("--observers") == 0) arguments.lab.servers = 1;
        arguments.memory = !arguments.temporary && !arguments.keep;
    }
    const bool isKept = !arguments.lab.directory.empty();
    arguments.temporary = arguments.temporary || (!isKept && !arguments.memory);
    if (const auto prepared = prepareLab(arguments, parsed); !prepared)
        return fail(prepared.error().message());
    if (std::exchange(arguments.expectsUsualPorts, false)) arguments.lab.clientPort = 0;

    return searches ? runFaultSearch(arguments, parsed) : runInForeground(arguments);
}

void addLabNameOption(CLI::App& command) {
    // An unset shell variable must not select the default server.
    const auto checkEmpty = [](const std::string& name) { return name.empty() ? "the name is empty" : ""; };
    command.add_option("--lab", "Use the running lab with this name, and its credentials")
        ->type_name("NAME")
        ->check(checkEmpty)
        ->excludes("--server");
}

Result<void> useSelectedLab(CLI::App& program) {
    CLI::App& command = *program.get_subcommands().front();
    if (command.get_name() != "shell" && command.get_name() != "health" && command.get_name() != "bench")
        return {};

    // The subcommands of viv bench repeat some of its options.
    const CLI::App& inner = command.get_subcommands().empty() ? command : *command.get_subcommands().front();
    if (inner.get_option_no_throw("--server") == nullptr) return {};
    const auto isGiven = [&](const char* name) {
        return command.count(name) > 0 ||
               (inner.get_option_no_throw(name) != nullptr && inner.count(name) > 0);
    };

    std::string directory = config::processVariable(kLabVariable);
    const CLI::Option* const named = command.get_option_no_throw("--lab");
    const std::string name = named != nullptr && named->count() > 0 ? named->as<std::string>() : "";
    if (!name.empty()) {
        const auto saved = lab::SavedLabs(net::portIsFree).directoryOf(name);
        if (!saved) return saved.error();
        directory = *saved;
    }
    if (directory.empty() || isGiven("--server")) return {};

    const auto lab = local::attachLab(directory);
    if (!lab && !name.empty())
        return makeError(Sentence::data("No lab named \"" + name +
                                        "\" is running. To list the labs, run: viv ensemble list"));
    if (!lab)
        return Error{lab.error().code,
                     Core::tr("The lab in %1, which %2 names, is not running. Specify --server, or unset %2.",
                              directory, kLabVariable)};
    const ensemble::EnsembleView view = (*lab)->view();
    const ensemble::LabUserFiles files = ensemble::userFiles(view);
    for (const auto& [flag, value] :
         {std::pair("--server", view.connectString), std::pair("--jaas", files.jaas),
          std::pair("--trust", files.trustStore), std::pair("--cert", files.keyStore)}) {
        CLI::Option* const option = command.get_option(flag);
        if (value.empty() || isGiven(flag)) continue;
        option->add_result(value);
        option->run_callback();
    }
    return {};
}

} // namespace zk::viv
