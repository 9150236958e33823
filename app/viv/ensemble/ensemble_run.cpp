// viv ensemble run: starts a lab, runs a command with it, and stops the lab.
#include "viv/ensemble/ensemble_up.h"

#include "viv/commands.h"
#include "viv/ensemble/command_lab.h"
#include "viv/ensemble/fault_search.h"

#include "host/host_signals.h"
#include "host/quit.h"

#include <atomic>
#include <csignal>
#include <future>

namespace zk::viv {

namespace {

// Keeps the lab running for the other `run` commands that have joined it, or until `quit` is requested.
// Returns true if Ctrl+C has ended the wait.
bool awaitOtherCommands(CommandLab& lab, host::Quit& quit) {
    constexpr std::chrono::milliseconds kUseCheckInterval{20};
    if (quit.wait(std::chrono::milliseconds(0)) || lab.closeIfUnused()) return false;

    std::atomic<bool> wasInterrupted = false;
    const host::EndSignals signals([&](int number) {
        wasInterrupted = number == SIGINT;
        quit.request();
    });
    std::cerr << "Waiting for another command that uses this lab. To stop the lab now, press Ctrl+C.\n";
    while (!quit.wait(kUseCheckInterval) && !lab.closeIfUnused()) {
    }
    return wasInterrupted;
}

int runInForeground(const EnsembleArguments& arguments) {
    const launch::Foreground
        foreground;         // It is created first, to record which files this process has inherited.
    host::Quit quit, ended; // `ended` is also requested when the command exits.
    std::optional<host::StopDeadline> deadline(std::in_place, quit);
    CommandLab lab(arguments);
    const auto started = lab.start(false, [&] {
        quit.request();
        ended.request();
    });

    // The command has its own thread, because it may stop the lab with `viv ensemble down`.
    std::future<launch::Foreground::End> running;
    bool wasWaitInterrupted = false;
    if (started) {
        if (arguments.isNew && !arguments.name.empty())
            std::cerr << "There was no lab named \"" << arguments.name
                      << "\", so it was created. To delete it, run: "
                      << "viv ensemble rm" << labSelector(arguments) << "\n";
        running = std::async(std::launch::async, [&, command = lab.command()] {
            const launch::Foreground::End end = foreground.run(command);
            ended.request();
            return end;
        });
        ended.wait();
        wasWaitInterrupted = awaitOtherCommands(lab, quit);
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
    return wasInterrupted || wasWaitInterrupted ? launch::endWithSignal(SIGINT) : end.status;
}

} // namespace

int runWithLab(EnsembleArguments arguments, const CLI::App& parsed) {
    if (const auto defined = defineLab(arguments, true); !defined) return fail(defined.error().message());
    if (const auto valid = checkSearchOptions(arguments, parsed); !valid) {
        std::cerr << valid.error().message() << "\n";
        return 2;
    }

    const bool searches = arguments.search.isRequested();
    if (searches) {
        // With one server, no client reads stale data, which would make failures hard to repeat.
        if (!arguments.shaped) arguments.lab.servers = 1;
        arguments.memory = !arguments.temporary && !arguments.keep;
    }
    const bool isKept = !arguments.lab.directory.empty();
    arguments.temporary = arguments.temporary || (!isKept && !arguments.memory);
    if (const auto prepared = prepareLab(arguments, parsed); !prepared)
        return fail(prepared.error().message());
    if (std::exchange(arguments.expectsUsualPorts, false)) arguments.lab.clientPort = 0;

    host::surviveFailedWrites();
    return searches ? runFaultSearch(arguments, parsed) : runInForeground(arguments);
}

} // namespace zk::viv
