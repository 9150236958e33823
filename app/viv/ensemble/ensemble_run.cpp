// viv ensemble run: starts a lab, runs a command with it, and stops the lab. The servers run in this process
// or in children that exit with it, so none of them survives if this process is killed.
#include "viv/ensemble/ensemble_up.h"

#include "viv/commands.h"
#include "viv/common/foreground.h"
#include "viv/shell/shell_loop.h"

#include "config/environment.h"
#include "host/quit.h"
#include "local/lab.h"
#include "net/clock.h"
#include "net/dialer.h"

#include <algorithm>
#include <future>
#include <random>
#include <sstream>
#include <thread>

namespace zk::viv {

namespace {

constexpr std::chrono::seconds kRunStartTimeout{60};

// Imports a file or folder as `viv shell import -f` does. Returns its output if it fails.
std::string importFixture(const ensemble::EnsembleView& lab, const std::string& file) {
    client::Options options;
    for (const ensemble::ServerView& server : lab.servers)
        if (server.serving) options.connect.servers.push_back({server.host, server.clientPort});
    options.seed = std::random_device()();
    options.tls = lab.clientTls;
    options.sasl = lab.clientSasl;
    std::ostringstream out, err;
    Printer printer(out, err);
    int status = 0;
    {
        const auto dialer = net::makeDialer();
        const std::string path = file.starts_with('-') ? "./" + file : file;
        status = ShellLoop(*dialer, options, false, printer).runWords({"import", "-f", path});
    }
    std::cerr << err.str();
    return status == 0 ? std::string()
                       : out.str() + "--import " + file + " failed, so the command was not run.";
}

// Waits for the servers and imports the fixtures. Returns an error message, or an empty text.
std::string prepareForCommand(const EnsembleArguments& arguments, const ensemble::Ensemble& lab) {
    printLabNotices(arguments, lab.view());
    std::string problem = awaitServing(lab, kRunStartTimeout);
    for (const std::string& file : arguments.imports)
        if (problem.empty()) problem = importFixture(lab.view(), file);
    if (!problem.empty() || arguments.imports.empty()) return problem;
    // The command may read from any server, so each must have applied the import.
    constexpr std::chrono::milliseconds kPollInterval{2};
    const Zxid imported = std::ranges::max(lab.view().servers, {}, &ensemble::ServerView::zxid).zxid;
    const auto lags = [&](const ensemble::ServerView& server) {
        return server.serving && server.zxid < imported;
    };
    const Instant until = net::now() + kRunStartTimeout;
    while (std::ranges::any_of(lab.view().servers, lags) && net::now() < until)
        std::this_thread::sleep_for(kPollInterval);
    return {};
}

} // namespace

int runWithLab(EnsembleArguments arguments, const CLI::App& parsed) {
    const bool isKept = !arguments.lab.directory.empty();
    arguments.temporary = arguments.temporary || (!isKept && !arguments.memory);
    if (const std::string problem = prepareLab(arguments, parsed); !problem.empty()) return fail(problem);
    if (std::exchange(arguments.expectsUsualPorts, false)) arguments.lab.clientPort = 0;
    const ensemble::LabOptions options = withControlDirectory(arguments.lab);
    ForegroundCommand command; // It is created first, to record which files this process has inherited.
    host::Quit quit;
    std::optional<host::StopDeadline> deadline(std::in_place, quit);
    std::future<int> status;
    const auto hosted = local::hostLab(
        options, quit,
        [&](const ensemble::Ensemble& lab, const Sentence& failure) -> ensemble::Subscription {
            const std::string problem = failure ? failure.english() : prepareForCommand(arguments, lab);
            const ensemble::EnsembleView view = lab.view();
            const ForegroundCommand::Variables variables{
                {ensemble::kConnectVariable, view.connectString},
                {kLabVariable, view.directory.empty() ? options.directory : view.directory}};
            // The command has its own thread, because it may stop the lab with `viv ensemble down`.
            status = std::async(std::launch::async, [&, problem, variables] {
                const int result =
                    problem.empty() ? command.run(arguments.command, variables) : fail(problem);
                quit.request();
                return result;
            });
            return {};
        },
        memberFactoryOf(arguments));
    deadline.reset();
    return hosted ? status.get() : fail(hosted.error().message());
}

Result<void> defaultToEnclosingLab(CLI::App& program) {
    CLI::App& command = *program.get_subcommands().front();
    if (command.get_name() != "shell" && command.get_name() != "health") return {};
    const std::string directory = config::processVariable(kLabVariable);
    if (directory.empty() || command.count("--server") > 0) return {};
    const auto lab = local::attachLab(directory);
    if (!lab)
        return Error{lab.error().code,
                     Core::tr("The lab in %1, which %2 names, is not running. Specify --server, or unset %2.",
                              directory, kLabVariable)};
    const ensemble::EnsembleView view = (*lab)->view();
    const ensemble::LabUserFiles files = ensemble::userFiles(view);
    for (const auto& [name, value] :
         {std::pair("--server", view.connectString), std::pair("--jaas", files.jaas),
          std::pair("--trust", files.trustStore), std::pair("--cert", files.keyStore)}) {
        CLI::Option* const option = command.get_option(name);
        if (value.empty() || option->count() > 0) continue;
        option->add_result(value);
        option->run_callback();
    }
    return {};
}

} // namespace zk::viv
