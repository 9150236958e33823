// How a command selects its lab: with --lab or --dir, or else with VIV_LAB.
#pragma once

#include "base/result.h"
#include "viv/ensemble/ensemble_arguments.h"

#include <string>

namespace zk::viv {

// At most one field is set. If neither is, the choice is the default lab.
struct LabChoice {
    std::string name, directory;
};

// Interprets the value of --lab. See local::isLabDirectoryWord().
LabChoice labChoiceOf(const std::string& word);
// Interprets VIV_LAB in the same way. Fails with invalid_argument if the variable is set but empty.
Result<LabChoice> labChoiceOfEnvironment();

// Adds --lab and --dir to a subcommand of viv ensemble.
void addLabOptions(CLI::App& command, EnsembleArguments& arguments);
// Sets the directory in `arguments.lab` after parsing, and leaves it empty for the default lab. If no option
// has selected a lab, and `usesVariable` is true, VIV_LAB does. Fails if the variable or the lab's name is
// invalid.
Result<void> resolveLab(EnsembleArguments& arguments, bool usesVariable);

} // namespace zk::viv
