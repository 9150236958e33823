// viv: Vivarium on the command line. Reads the arguments, runs the subcommand that they name, and exits with
// its status.
#include "viv/commands.h"

#include "viv/common/terminal.h"
#include "viv/completion/completion.h"
#include "viv/container/entry_point.h"
#include "viv/help/formatter.h"
#include "viv/help/topics.h"
#include "viv/help/usage_errors.h"
#include "viv/shell/shell_options.h"

#include "base/exit_status.h"
#include "launch/serve_for_parent.h"
#include "net/open_files.h"

#include <cstdio>
#include <exception>
#include <iostream>
#include <string>
#include <vector>

namespace {

constexpr const char* kFooter = R"(For the options of a command, run: viv help COMMAND

Exit status:
  0    success; the result is complete
  1    failure; the cause is printed on standard error
  2    invalid command line
  3    cannot connect to a server (viv shell and viv health only)
  4    a check found a problem (viv health, viv explain, viv inspect check and viv inspect diff)
  5    evidence is missing, so the result is incomplete; the message states how to supply it
  127  unknown shell command (viv shell only)
  130  the command was interrupted (viv shell only))";

// Handles "viv help ensemble up" and "viv ensemble help up". Returns nothing if the words are another
// command.
std::optional<int> printRequestedHelp(const CLI::App& program, const std::vector<std::string>& words) {
    const CLI::App* command = &program;
    bool isRequested = false;
    for (const std::string& word : words) {
        const bool hasSubcommands = !zk::viv::visibleSubcommands(*command).empty();
        if (const CLI::App* const next = zk::viv::subcommandNamed(*command, word)) {
            command = next;
        } else if (word == "help" && hasSubcommands) {
            isRequested = true;
        } else if (isRequested && hasSubcommands && !word.starts_with('-')) {
            std::cerr << zk::viv::unknownWordText(*command, word) << "\n";
            return zk::kStatusUsage;
        } else {
            break;
        }
    }

    if (!isRequested) return std::nullopt;
    std::cout << zk::viv::helpText(*command);
    return 0;
}

// Parses the words. Returns the exit status if no command is to run.
std::optional<int> parseWords(CLI::App& program, std::vector<std::string> words) {
    if (const auto status = printRequestedHelp(program, words)) return status;
    if (words == std::vector<std::string>{"version"}) words = {"--version"};

    try {
        words = zk::viv::withLongHealthOptions(zk::viv::withLongOptions(words));
        program.parse(std::vector<std::string>(words.rbegin(), words.rend()));
        zk::viv::rejectEmptyValues(program, words);
        return std::nullopt;
    } catch (const CLI::CallForHelp&) {
        std::cout << zk::viv::helpText(zk::viv::innermostCommand(program));
        return 0;
    } catch (const CLI::Success& request) {
        return program.exit(request);
    } catch (const CLI::ParseError& error) {
        const CLI::App& command = zk::viv::innermostCommand(program);
        if (command.get_require_subcommand_min() > 0 && program.remaining(true).empty())
            std::cout << zk::viv::helpText(command);
        else
            std::cerr << zk::viv::usageErrorText(program, error);
        return zk::kStatusUsage;
    }
}

int runCommandLine(int count, char** arguments) {
    if (count > 2 && arguments[1] == std::string_view("container-entry-point"))
        return zk::viv::container::runEntryPoint(arguments + 2);
    zk::net::raiseOpenFileLimit();
    if (const auto status = zk::launch::serveForParent(count, arguments)) return *status;
    zk::viv::printUtf8();
    CLI::App program("viv: ZooKeeper servers, ensembles and a shell, without a JVM", "viv");
    program.set_help_flag("-h,--help", "Print the help of any command");
    program.set_version_flag("--version", std::string("viv ") + VIV_VERSION, "Print the version");
    program.allow_windows_style_options(false); // what begins with "/" is a znode or a file
    program.require_subcommand(1);
    zk::viv::Action chosen;
    zk::ensemble::AddressFilter mayDial;
    zk::viv::addServerCommand(program, chosen);
    zk::viv::addShellCommand(program, chosen, mayDial);
    zk::viv::addHealthCommand(program, chosen, mayDial);
    zk::viv::addExplainCommand(program, chosen);
    zk::viv::addInspectCommand(program, chosen);
    zk::viv::addEnsembleCommand(program, chosen, {arguments + 1, arguments + count});
    zk::viv::addBenchCommand(program, chosen, mayDial);
    zk::viv::addSimulateCommand(program, chosen);
    zk::viv::addLessonCommand(program, chosen);
    zk::viv::addCompletionCommands(program, chosen);
    program.footer(kFooter); // Set last, so that the subcommands do not inherit it.
    zk::viv::groupByTopic(program);
    if (const auto status = parseWords(program, {arguments + 1, arguments + count})) return *status;

    try {
        const auto found = zk::viv::useSelectedLab(program);
        if (!found) {
            std::cerr << found.error().message() << "\n";
            const bool isUsageError = found.error().code == boost::system::errc::invalid_argument;
            return isUsageError ? zk::kStatusUsage : zk::kStatusNoConnection;
        }
        mayDial = *found;
        return chosen();
    } catch (const std::exception& error) {
        std::cerr << "viv: " << error.what() << "\n";
        return zk::kStatusFailed;
    }
}

// Returns false if any write to standard output has failed, including that of the text that is still
// buffered.
bool flushStandardOutput() {
    return std::cout.flush() && std::fflush(stdout) == 0 && std::ferror(stdout) == 0;
}

} // namespace

int main(int count, char** arguments) {
    const int status = runCommandLine(count, arguments);
    if (flushStandardOutput()) return status;

    std::cerr << "viv: The output is incomplete, because standard output could not be written. Check its "
                 "destination and the free disk space.\n";
    return status == zk::kStatusOk ? zk::kStatusFailed : status;
}
