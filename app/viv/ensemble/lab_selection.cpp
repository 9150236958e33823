#include "viv/ensemble/lab_selection.h"

#include "viv/commands.h"
#include "viv/ensemble/lab_addresses.h"

#include "base/bytes.h"
#include "lab/saved_labs.h"
#include "local/lab.h"
#include "local/lab_names.h"
#include "net/sockets.h"
#include "project/project_file.h"
#include "project/project_lab.h"
#include "shell/grammar.h"

#include <cstdlib>

namespace zk::viv {

namespace {

void applyChoice(LabChoice choice, EnsembleArguments& arguments) {
    arguments.name = std::move(choice.name);
    arguments.lab.directory = std::move(choice.directory);
    arguments.project = std::move(choice.project);
}

Result<void> locateNamedLab(EnsembleArguments& arguments) {
    if (arguments.name.empty()) return {};
    const auto directory = lab::SavedLabs(net::portIsFree).directoryOf(arguments.name);
    if (!directory) return directory.error();

    arguments.lab.name = arguments.name;
    arguments.lab.directory = *directory;
    return {};
}

Result<LabChoice> choiceOfProject(const std::string& directory) {
    const auto name = project::labNameOf(directory, lab::SavedLabs(net::portIsFree));
    if (!name) return name.error();
    return LabChoice{*name, {}, directory};
}

Error noProjectLabError(const std::string& directory) {
    return makeError(Sentence::data("The project in " + withoutControls(directory) +
                                    " has no lab yet. To create it, run: viv ensemble up"));
}

void printChosenLab(const std::string& name, const std::string& directory) {
    std::cerr << "Using lab \"" << name << "\" of the project in " << withoutControls(directory) << "\n";
}

// A script or an interactive shell may write at any time.
bool mayChangeLab(const CLI::App& command) {
    if (command.get_name() != "shell") return command.get_name() == "bench";
    if (command.remaining().empty()) return true;
    const auto parsed = shell::parseCommand(command.remaining());
    return parsed && shell::changesEnsemble(parsed->spec->verb);
}

// The shell prints its help, its version and a usage error without a server.
bool needsServer(const CLI::App& command) {
    if (command.get_name() != "shell" || command.remaining().empty()) return true;
    const auto parsed = shell::parseCommand(command.remaining());
    return parsed && parsed->spec->verb != shell::Verb::Help && parsed->spec->verb != shell::Verb::Version;
}

// Explains why a lab that no option has named cannot be used.
Error implicitLabError(const LabChoice& choice, const std::string& directory, const Error& cause) {
    const bool isProject = !choice.project.empty();
    const bool isAbsent = isProject && !local::hasLabFiles(directory);
    return makeError(Sentence::data((isAbsent ? noProjectLabError(choice.project) : cause).message() + "\n" +
                                    (isProject ? project::kProjectFile : kLabVariable) +
                                    " selects this lab. To use other servers, specify --server."));
}

} // namespace

LabChoice labChoiceOf(const std::string& word) {
    return local::isLabDirectoryWord(word) ? LabChoice{{}, word} : LabChoice{word, {}};
}

Result<LabChoice> implicitLabChoice() {
    const char* const word = std::getenv(kLabVariable);
    if (word == nullptr) {
        const auto directory = project::findProject();
        return directory ? choiceOfProject(*directory) : LabChoice();
    }

    if (*word == '\0')
        return Error{make_error_code(boost::system::errc::invalid_argument),
                     Sentence::data(std::string(kLabVariable) +
                                    " is set, but empty. Set it to a lab's name or directory, or unset it.")};
    return labChoiceOf(word);
}

void addLabOptions(CLI::App& command, EnsembleArguments& arguments) {
    CLI::Option* const either =
        command
            .add_option_function<std::string>(
                "--lab", [&arguments](const std::string& word) { applyChoice(labChoiceOf(word), arguments); },
                "The lab's name, or a directory such as ./lab (default: $VIV_LAB, the project's lab, or lab)")
            ->type_name("NAME|DIR");
    command.add_option("--dir", arguments.lab.directory, "Use the lab in this directory")->excludes(either);
}

Result<void> resolveLab(EnsembleArguments& arguments, bool isTemporary) {
    const bool isChosen = !arguments.name.empty() || !arguments.lab.directory.empty();
    if (isTemporary) {
        if (!isChosen) arguments.project = project::findProject().value_or("");
        return locateNamedLab(arguments);
    }

    if (!isChosen) {
        const auto choice = implicitLabChoice();
        if (!choice) return choice.error();
        applyChoice(*choice, arguments);
    }

    // Error messages suggest commands with --lab, and the file must apply to those too.
    if (!arguments.name.empty() && arguments.project.empty())
        if (const auto directory = project::findProject())
            if (project::findLabOf(*directory, lab::SavedLabs(net::portIsFree)) == arguments.name)
                arguments.project = *directory;
    return locateNamedLab(arguments);
}

Result<void> selectProjectLab(EnsembleArguments& arguments) {
    const auto choice = choiceOfProject(arguments.project);
    if (!choice) return choice.error();
    applyChoice(*choice, arguments);
    return locateNamedLab(arguments);
}

Result<void> checkProjectHasLab(const EnsembleArguments& arguments) {
    const std::string& directory = arguments.lab.directory;
    if (arguments.project.empty() || local::hasLabFiles(directory) || local::attachLab(directory)) return {};
    return noProjectLabError(arguments.project);
}

void printProjectChoice(const EnsembleArguments& arguments) {
    if (arguments.project.empty()) return;
    if (!arguments.name.empty()) return printChosenLab(arguments.name, arguments.project);
    std::cerr << "Using a temporary lab, as defined in " << withoutControls(arguments.project) << "/"
              << project::kProjectFile << "\n";
}

local::CommandLock awaitTurn(const EnsembleArguments& arguments) {
    if (!arguments.project.empty()) return local::awaitCommandLock(arguments.project);
    const auto directory = lab::SavedLabs(net::portIsFree).placeOf(arguments.lab.directory);
    return directory ? local::awaitCommandLock(*directory) : nullptr;
}

void addLabNameOption(CLI::App& command) {
    command
        .add_option("--lab",
                    "Use this running lab and its credentials (default: $VIV_LAB, or the project's lab)")
        ->type_name("NAME|DIR")
        ->excludes("--server");
}

Result<ensemble::AddressFilter> useSelectedLab(CLI::App& program) {
    ensemble::AddressFilter unrestricted;
    CLI::App& command = *program.get_subcommands().front();
    if (command.get_name() != "shell" && command.get_name() != "health" && command.get_name() != "bench")
        return unrestricted;

    // The subcommands of viv bench repeat some of its options.
    const CLI::App& inner = command.get_subcommands().empty() ? command : *command.get_subcommands().front();
    if (inner.get_option_no_throw("--server") == nullptr) return unrestricted;
    const auto isGiven = [&](const char* name) {
        return command.count(name) > 0 ||
               (inner.get_option_no_throw(name) != nullptr && inner.count(name) > 0);
    };

    const bool startsOwnServers =
        inner.get_option_no_throw("--steps") != nullptr && inner.count("--steps") > 0;
    if (isGiven("--server") || startsOwnServers) return unrestricted;

    const CLI::Option* const option = (inner.count("--lab") > 0 ? inner : command).get_option("--lab");
    const bool isNamed = option->count() > 0;
    if (!isNamed && !needsServer(command)) return unrestricted;
    const Result<LabChoice> choice = isNamed ? labChoiceOf(option->as<std::string>()) : implicitLabChoice();
    if (!choice) return choice.error();
    if (choice->name.empty() && choice->directory.empty()) return unrestricted;

    const auto directory = lab::SavedLabs(net::portIsFree).placeOf(choice->directory, choice->name);
    const auto lab = directory ? local::attachLab(*directory) : directory.error();
    if (!lab && isNamed) return lab.error();
    if (!lab) return implicitLabError(*choice, directory ? *directory : "", lab.error());
    if (!choice->project.empty() && mayChangeLab(command)) printChosenLab(choice->name, choice->project);

    const ensemble::EnsembleView view = (*lab)->view();
    const ensemble::LabUserFiles files = ensemble::userFiles(view);
    for (const auto& [flag, value] :
         {std::pair("--server", view.connectString), std::pair("--jaas", files.jaas),
          std::pair("--trust", files.trustStore), std::pair("--cert", files.keyStore)}) {
        CLI::Option* const setting = command.get_option(flag);
        if (value.empty() || isGiven(flag)) continue;
        setting->add_result(value);
        setting->run_callback();
    }
    return runningServersFilter(*lab, *directory);
}

} // namespace zk::viv
