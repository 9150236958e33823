// How a command selects its lab: with --lab or --dir, or else with VIV_LAB, or else through the vivarium.yaml
// of the project that contains the working directory.
#pragma once

#include "base/result.h"
#include "viv/ensemble/ensemble_arguments.h"

#include "local/command_lock.h"

#include <string>

namespace zk::viv {

// At most one of `name` and `directory` is set. If neither is, the choice is the default lab.
struct LabChoice {
    std::string name, directory;
    std::string project = {}; // The project's directory, if `name` is the lab of the current project.
};

// Interprets the value of --lab. See local::isLabDirectoryWord().
LabChoice labChoiceOf(const std::string& word);
// Returns the lab for a command without --lab: the one in VIV_LAB, or else the project's. Fails with
// invalid_argument if the variable is set but empty, or like project::labNameOf().
Result<LabChoice> implicitLabChoice();

// Adds --lab and --dir to a subcommand of viv ensemble.
void addLabOptions(CLI::App& command, EnsembleArguments& arguments);
// Sets the directory in `arguments.lab` after parsing, and leaves it empty for the default lab. Also sets
// `arguments.project`. If `isTemporary` is true, only an option can select an existing lab. Fails like
// implicitLabChoice(), or if the lab's name is invalid.
Result<void> resolveLab(EnsembleArguments& arguments, bool isTemporary);
// Selects the lab of `arguments.project` again, after it has been deleted.
Result<void> selectProjectLab(EnsembleArguments& arguments);
// Fails if the selected lab is a project's, and has not been created.
Result<void> checkProjectHasLab(const EnsembleArguments& arguments);
// Prints on standard error which lab or definition the project has supplied, if any.
void printProjectChoice(const EnsembleArguments& arguments);

// Waits for other commands that change the selected lab in several steps. See local::awaitCommandLock().
local::CommandLock awaitTurn(const EnsembleArguments& arguments);

} // namespace zk::viv
