#include "viv/ensemble/lab_selection.h"

#include "viv/commands.h"
#include "viv/ensemble/lab_addresses.h"

#include "lab/saved_labs.h"
#include "local/lab.h"
#include "local/lab_names.h"
#include "net/sockets.h"

#include <cstdlib>

namespace zk::viv {

namespace {

void applyChoice(LabChoice choice, EnsembleArguments& arguments) {
    arguments.name = std::move(choice.name);
    arguments.lab.directory = std::move(choice.directory);
}

} // namespace

LabChoice labChoiceOf(const std::string& word) {
    return local::isLabDirectoryWord(word) ? LabChoice{{}, word} : LabChoice{word, {}};
}

Result<LabChoice> labChoiceOfEnvironment() {
    const char* const word = std::getenv(kLabVariable);
    if (word == nullptr) return LabChoice();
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
                "The lab's name, or a directory such as ./lab (default: $VIV_LAB, or lab)")
            ->type_name("NAME|DIR");
    command.add_option("--dir", arguments.lab.directory, "Use the lab in this directory")->excludes(either);
}

Result<void> resolveLab(EnsembleArguments& arguments, bool usesVariable) {
    if (usesVariable && arguments.name.empty() && arguments.lab.directory.empty()) {
        const auto choice = labChoiceOfEnvironment();
        if (!choice) return choice.error();
        applyChoice(*choice, arguments);
    }
    if (arguments.name.empty()) return {};

    const auto directory = lab::SavedLabs(net::portIsFree).directoryOf(arguments.name);
    if (!directory) return directory.error();
    arguments.lab.name = arguments.name;
    arguments.lab.directory = *directory;
    return {};
}

void addLabNameOption(CLI::App& command) {
    command.add_option("--lab", "Use this running lab and its credentials (default: $VIV_LAB)")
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
    const Result<LabChoice> choice =
        isNamed ? labChoiceOf(option->as<std::string>()) : labChoiceOfEnvironment();
    if (!choice) return choice.error();
    if (choice->name.empty() && choice->directory.empty()) return unrestricted;

    const auto directory = lab::SavedLabs(net::portIsFree).placeOf(choice->directory, choice->name);
    const auto lab = directory ? local::attachLab(*directory) : directory.error();
    if (!lab && isNamed) return lab.error();
    if (!lab)
        return makeError(Sentence::data(lab.error().message() + "\n" + kLabVariable +
                                        " selects this lab. To use other servers, specify --server."));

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
