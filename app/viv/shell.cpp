// viv shell: a session from the command line. Knows the options, the files and the terminal; the shell itself
// is ShellLoop.
#include "commands.h"

#include "identities.h"
#include "shell_loop.h"
#include "tls_arguments.h"

#include "base/text_file.h"
#include "examine/ask.h"
#include "net/dialer.h"

#include <cstdlib>
#include <iostream>
#include <iterator>
#include <random>

namespace zk::viv {

namespace {

constexpr std::chrono::seconds kAskPatience{1};

struct ShellArguments {
    std::string servers = "127.0.0.1:2181";
    int timeoutMs = 30000;
    bool readOnly = false, json = false;
    std::vector<std::string> identities, identityFiles;
    TlsArguments tls;
};

std::string historyFile() {
    const char* const home = std::getenv("HOME");
    return home ? std::string(home) + "/.viv_history" : std::string();
}

Result<client::Options> toOptions(const ShellArguments& arguments) {
    client::Options options;
    auto connect = client::parseConnectString(arguments.servers);
    if (!connect) return connect.error();
    options.connect = std::move(*connect);
    options.sessionTimeout = std::chrono::milliseconds(arguments.timeoutMs);
    options.readOnly = options.acceptReadOnly = arguments.readOnly;
    options.seed = std::random_device()();
    auto tls = tlsOptions(arguments.tls);
    if (!tls) return tls.error();
    options.tls = std::move(*tls);
    for (const std::string& text : arguments.identities) {
        auto identity = parseIdentity(text, askSecretly);
        if (!identity) return identity.error();
        options.identities.push_back(std::move(*identity));
    }
    for (const std::string& file : arguments.identityFiles) {
        const auto text = readTextFile(file, kSmallFileLimit);
        if (!text) return Error{Errc::Malformed, Core::tr("--auth-file: %1", text.error())};
        auto identities = readIdentities(*text, file);
        if (!identities) return identities.error();
        for (const Sentence& warning : identityWarnings(*identities, file))
            std::cerr << "Warning: " << warning << "\n";
        std::move(identities->begin(), identities->end(), std::back_inserter(options.identities));
    }
    return options;
}

// What the first server that tells anything answers to another question.
Sentence whyNoServer(const client::ConnectString& connect, const std::optional<TlsOptions>& tls) {
    for (const client::Address& server : connect.servers) {
        const Sentence why = examine::whyNoSession(examine::ask(server, tls ? &*tls : nullptr, kAskPatience));
        if (why) return Core::tr("%1: %2", toString(server), why);
    }
    return {};
}

int runShell(const ShellArguments& arguments, const std::vector<std::string>& words) {
    const auto options = toOptions(arguments);
    if (!options) {
        std::cerr << options.error().message() << "\n";
        return shell::kStatusUsage;
    }
    if (const auto usable = checkTlsFiles(arguments.tls, options->tls); !usable) {
        std::cerr << usable.error().message() << "\n";
        return shell::kStatusNoConnection;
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
    const auto dialer = net::makeDialer();
    ShellLoop loop(
        *dialer, *options, arguments.json, printer, shell::kConnectPatience,
        [tls = options->tls](const client::ConnectString& connect) { return whyNoServer(connect, tls); });
    if (!words.empty()) return loop.runWords(words);
    const auto reader =
        makeTerminalReader([&loop](const std::string& line) { return loop.complete(line); }, historyFile());
    if (reader->isTerminal())
        printer.print("Connecting to " + arguments.servers + ". help lists the commands.\n");
    return loop.runLines(*reader);
}

} // namespace

void addShellCommand(CLI::App& program, Action& chosen) {
    const auto arguments = std::make_shared<ShellArguments>();
    CLI::App* const shell = program.add_subcommand(
        "shell",
        "A session with any ZooKeeper: interactive, or one COMMAND with its exit status for scripts");
    shell->add_option("--server", arguments->servers, "HOST:PORT,...[/chroot]; also written -server")
        ->capture_default_str();
    shell->add_option("--timeout", arguments->timeoutMs, "Session timeout in milliseconds")
        ->check(CLI::Range(1, 24 * 3600 * 1000))
        ->capture_default_str();
    shell
        ->add_option("--auth", arguments->identities,
                     "An identity to begin with, digest:user; its password is asked for. With "
                     "digest:user:password every user of this machine can read it while the shell runs")
        ->allow_extra_args(false);
    shell
        ->add_option("--auth-file", arguments->identityFiles,
                     "A file with identities to begin with, each a line like digest:user:password")
        ->allow_extra_args(false);
    shell->add_flag("-r,--read-only", arguments->readOnly,
                    "Refuse every command that would write; a server without a quorum will do, too");
    const std::string waits =
        "For scripts written for Apache's shell: every command waits for the connection here";
    shell->add_flag("--waitforconnection", waits);
    addTlsOptions(*shell, arguments->tls);
    shell->add_flag("--json", arguments->json, "Print each answer as one line of JSON");
    shell->footer(
        "COMMAND: viv shell help lists them. Without one, lines are read from the terminal or from standard "
        "input.\nExit status: 0 done; 1 the server refused; 2 not understood; 3 no server could be reached; "
        "127 no "
        "such command. Of lines: that of the last one that failed.");
    shell->prefix_command();
    shell->callback([arguments, shell, &chosen] {
        chosen = [arguments, words = shell->remaining()] { return runShell(*arguments, words); };
    });
}

} // namespace zk::viv
