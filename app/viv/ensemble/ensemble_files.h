// The commands of viv ensemble that work on a lab's files: rm, reset, clone and logs. Like the console, they
// change files only through lab::SavedLabs or the lab's own servers.
#pragma once

#include "viv/ensemble/ensemble_arguments.h"
#include "viv/ensemble/ensemble_faults.h"

#include <memory>

namespace zk::viv {

// Adds the subcommands. `arguments` must select the lab by the time they run.
void addFileCommands(const AddLabCommand& add, const std::shared_ptr<EnsembleArguments>& arguments);

inline constexpr const char* kRestartClientsAdvice =
    "Restart any connected applications afterwards, because they may be unable to reconnect.\n";

// Prints what a command will delete. Returns true if the user has agreed.
bool confirmsDeletion(const std::string& preview, const char* question, const EnsembleArguments& arguments);
// These two do not ask. The first deletes the znodes, and restarts the servers of a running lab. The second
// stops the lab and deletes it, and succeeds if another command has just done that.
Result<void> wipeSelectedLab(const EnsembleArguments& arguments);
Result<void> deleteSelectedLab(const EnsembleArguments& arguments);

} // namespace zk::viv
