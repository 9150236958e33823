// viv shell: a session from the command line. Knows the options, the files and the terminal; the shell itself
// is ShellLoop.
#include "viv/commands.h"
#include "viv/help/formatter.h"
#include "viv/help/usage_errors.h"

#include "viv/common/auth_arguments.h"
#include "viv/common/tls_arguments.h"
#include "viv/shell/shell_loop.h"

#include "base/characters.h"
#include "base/parse.h"
#include "examine/queries.h"
#include "launch/containers.h"
#include "launch/value_decoder.h"
#include "monitor/service.h"
#include "net/dialer.h"

#include <cstdio>
#include <cstdlib>
#include <iostream>
#include <random>

namespace zk::viv {

namespace {

constexpr std::chrono::seconds kAskPatience{1};

struct ShellArguments {
    std::string servers = "127.0.0.1:2181";
    int timeoutMs = 30000;
    bool readOnly = false, json = false, keepGoing = false;
    AuthArguments auth;
    TlsArguments tls;
};

std::string historyFile() {
    const char* const home = std::getenv("HOME");
    return home ? std::string(home) + "/.viv_history" : std::string();
}

Result<client::Options> toOptions(const ShellArguments& arguments) {
    client::Options options;
    auto connect = client::parseServers(arguments.servers, true);
    if (!connect) return connect.error();
    options.connect = std::move(*connect);
    options.sessionTimeout = std::chrono::milliseconds(arguments.timeoutMs);
    options.readOnly = options.acceptReadOnly = arguments.readOnly;
    options.seed = std::random_device()();
    auto settings = clientSettingsOf(arguments.tls, arguments.auth.jaasFile);
    if (!settings) return settings.error();
    options.tls = std::move(settings->tls);
    options.sasl = std::move(settings->sasl);
    auto identities = identitiesOf(arguments.auth);
    if (!identities) return identities.error();
    options.identities = std::move(*identities);
    return options;
}

// Applies a filter to the servers with which the shell has started, but not to others that `connect` names.
class ShellDialer : public ensemble::Dialer {
  public:
    ShellDialer(std::vector<client::Address> servers, ensemble::AddressFilter mayDial)
        : servers_(std::move(servers)), mayDial_(std::move(mayDial)) {}

    ensemble::AddressFilter filterFor(const client::ConnectString& connect) const {
        return connect.servers == servers_ ? mayDial_ : nullptr;
    }

    std::shared_ptr<Connection> dial(client::Options options,
                                     std::function<void(const client::Status&)> onStatus) override {
        auto mayDial = filterFor(options.connect);
        return dynamic_cast<ensemble::RestrictableDialer&>(*next_).dialOnly(
            std::move(mayDial), std::move(options), std::move(onStatus));
    }

  private:
    const std::vector<client::Address> servers_;
    const ensemble::AddressFilter mayDial_;
    const std::unique_ptr<ensemble::Dialer> next_ = net::makeDialer(launch::makeContainerTunnels());
};

// What the first server that tells anything answers to another question.
Sentence whyNoServer(const client::ConnectString& connect, const std::optional<TlsOptions>& tls,
                     const ensemble::AddressFilter& mayDial) {
    if (client::targetOf(connect.servers)) return {};
    for (const client::Address& server : connect.servers) {
        if (mayDial && !mayDial(server)) continue;
        const Sentence why =
            examine::whyNoSession(examine::queryServer(server, tls ? &*tls : nullptr, kAskPatience));
        if (why) return connect.servers.size() == 1 ? why : Core::tr("%1: %2", toString(server), why);
    }
    return {};
}

OnFailure onFailureOf(const ShellArguments& arguments) {
    if (arguments.keepGoing) return OnFailure::KeepGoing;
    return std::getenv("VIV_AS_ZKCLI") != nullptr ? OnFailure::AsZkCli : OnFailure::Stop;
}

int runShell(const ShellArguments& arguments, const std::vector<std::string>& words,
             const ensemble::AddressFilter& mayDial) {
    auto options = toOptions(arguments);
    if (!options) {
        std::cerr << options.error().message() << "\n";
        return kStatusUsage;
    }
    if (const auto usable = checkTlsFiles(arguments.tls, options->tls); !usable) {
        std::cerr << usable.error().message() << "\n";
        return kStatusNoConnection;
    }
    // Not even tried with a command that cannot be understood.
    if (!words.empty()) {
        if (const auto command = shell::parseCommand(words); !command) {
            const shell::Outcome outcome = shell::misunderstood(command.error(), arguments.json);
            std::cout << outcome.out;
            std::cerr << outcome.err;
            return outcome.status;
        }
    }
    Printer printer(std::cout, std::cerr, terminals());
    const auto lookupStart = std::chrono::steady_clock::now();
    if (const auto found = launch::completeTarget(options->connect, *launch::makeFinder()); !found) {
        const auto outcome = shell::notConnected(options->connect, found.error().sentence(), arguments.json);
        printer.print(outcome.out, outcome.err);
        return outcome.status;
    }
    const auto lookupTime = std::chrono::steady_clock::now() - lookupStart;
    ShellDialer dialer(options->connect.servers, mayDial);
    // The session runs kubectl twice, and each run may start a login plug-in that is as slow as before.
    const auto patience = shell::kConnectPatience + 3 * std::chrono::floor<std::chrono::seconds>(lookupTime);
    ShellLoop loop(dialer, *options, arguments.json, printer, patience,
                   [&, tls = options->tls](const client::ConnectString& connect, const Sentence& lastError) {
                       const Sentence cause = whyNoServer(connect, tls, dialer.filterFor(connect));
                       return withTlsOptionNames(cause ? cause : lastError, arguments.tls);
                   });
    loop.setMonitors([] { return monitor::makeService(launch::makeContainerTunnels()); });
    loop.setMonitorFilter([&dialer](const auto& connect) { return dialer.filterFor(connect); });
    loop.setRewording([&arguments](const Sentence& problem) { return withTlsOptionNames(problem, arguments.tls); });
    loop.setPinTarget([](const auto& target) { return launch::makeFinder()->pinned(target, {}); });
    loop.setCodecs(launch::consoleDecoder(), launch::consoleEncoder());
    if (terminals().out) loop.setHelpWidth(helpWidth());
    if (canAskUser() && (words.empty() || wasStartedByHand())) loop.setConfirm(askYesOrNo);
    if (!words.empty()) return loop.runWords(words);
    const auto reader =
        makeTerminalReader([&loop](const std::string& line) { return loop.complete(line); }, historyFile());
    if (reader->isTerminal())
        printer.print("Connecting to " + arguments.servers + ". Type \"help\" to list the commands.\n");
    return loop.runLines(*reader, onFailureOf(arguments));
}

} // namespace

void addShellCommand(CLI::App& program, Action& chosen, const ensemble::AddressFilter& mayDial) {
    const auto arguments = std::make_shared<ShellArguments>();
    CLI::App* const shell =
        program.add_subcommand("shell", "Open an interactive ZooKeeper shell, or run a single shell command");
    shell
        ->add_option(
            "--server", arguments->servers,
            "Servers to connect to, as HOST:PORT,...[/chroot], kubernetes:NAME[.NAMESPACE][@CONTEXT], "
            "docker:NAME or podman:NAME; -server is also accepted")
        ->capture_default_str();
    addLabNameOption(*shell);
    shell
        ->add_option("--timeout", arguments->timeoutMs,
                     "Session timeout, in milliseconds; -timeout is also accepted")
        ->check(CLI::Range(1, 24 * 3600 * 1000))
        ->capture_default_str();
    addAuthOptions(*shell, arguments->auth);
    shell->add_flag("-r,--read-only", arguments->readOnly,
                    "Reject write commands, and allow connections to a server that is in read-only mode");
    shell->add_flag(
        "--keep-going", arguments->keepGoing,
        "Run the rest of a script after a command has failed, and exit with the status of the last "
        "failure");
    const std::string waits =
        "Accepted for compatibility with zkCli.sh; commands always wait for the connection";
    shell->add_flag("--waitforconnection", waits);
    addTlsOptions(*shell, arguments->tls);
    shell->add_flag("--json", arguments->json, "Print each result as one line of JSON");
    shell->footer(
        "To run a single command, add it after the options. Without a command, the "
        "shell reads commands from the terminal or standard input. To list the commands, run: viv shell "
        "help\n\nA script stops at the first command whose status is not 0, and exits with that status.\n\n"
        "Exit status:\n  0    success\n  1    "
        "the server rejected the command, the login failed, or the connection was lost\n  2    invalid "
        "options or arguments\n  "
        "3    cannot connect to a server\n  5    the result is incomplete, because some data could not be "
        "examined\n  127  unknown command\n  130  the command was interrupted\n"
        "diff exits with 0 if the subtrees are equal, 1 if they differ, and 2 if it fails.\n"
        "export, find, diff, du and summary exit with 5 if they could not read everything.");
    shell->prefix_command();
    shell->callback([arguments, shell, &chosen, &mayDial] {
        // The shell reports a mistyped option as an unknown command.
        if (const auto words = shell->remaining();
            !words.empty() && words[0].size() > 2 && words[0].starts_with("--"))
            std::cerr << unknownWordText(*shell, words[0]) << "\n";
        chosen = [arguments, &mayDial, words = shell->remaining()] {
            return runShell(*arguments, words, mayDial);
        };
    });
}

} // namespace zk::viv
