// The subcommands of viv ensemble that start a lab: `up`, and `run`, which also runs a command with it.
#pragma once

#include "base/result.h"
#include "viv/common/background.h"
#include "viv/ensemble/ensemble_arguments.h"

#include "control/attached.h"
#include "local/command_lock.h"
#include "local/lab_member.h"

namespace zk::viv {

// Adds the options that describe a lab. Only `up` can detach.
void addUpOptions(CLI::App& command, EnsembleArguments& arguments, bool canDetach);
// These two run the subcommand that `parsed` represents, and return the exit status.
int labUp(EnsembleArguments arguments, const CLI::App& parsed);
int runWithLab(EnsembleArguments arguments, const CLI::App& parsed);
// Prints the state of each server of the lab. If `hasJustStarted` is true, it also prints the lab's notices
// and the settings of its clients. Returns the exit status.
int printLabStatus(const EnsembleArguments& arguments, bool hasJustStarted = false);

// Completes `arguments.definition` and `arguments.lab` from the options and the project's file, if any.
// Options override the file. Fails if the file is invalid, or if the options contradict each other.
Result<void> defineLab(EnsembleArguments& arguments, bool isTemporary);
// Chooses where the lab stores its data, and warns about the lab's files and about options that do not apply.
// Call it after defineLab(). Fails if the lab must not start.
Result<void> prepareLab(EnsembleArguments& arguments, const CLI::App& parsed);
// Prints on standard error how a lab that has just started differs from what the user may expect.
void printLabNotices(const EnsembleArguments& arguments, const ensemble::EnsembleView& view);
// Starts the lab in a new background process, and returns when that process has started the servers.
// `held` is the caller's command lock, if any. The new process releases the copy that it inherits.
Result<BackgroundProcess> startInBackground(EnsembleArguments arguments, local::CommandLock* held = nullptr);
// Returns the lab if another process hosts it, or else null. It waits for a process that is starting or
// stopping the lab.
std::shared_ptr<control::AttachedEnsemble> joinRunningLab(const EnsembleArguments& arguments);
// Fails if the process that hosts the lab will stop it by itself, because `up` promises a lab that runs until
// `down`.
Result<void> checkKeepsRunning(const EnsembleArguments& arguments);
// Fails if a server is still stopped afterwards.
Result<void> startStoppedServers(ensemble::Ensemble& lab);

// Returns the factory for the lab's servers.
local::MakeMember memberFactoryOf(const EnsembleArguments& arguments);
// Gives an in-memory lab the temporary directory through which the other subcommands reach it. If that cannot
// be created, as on a read-only system, the lab still runs. The directory is named after `command`.
ensemble::LabOptions withControlDirectory(ensemble::LabOptions options,
                                          const std::vector<std::string>& command = {});

} // namespace zk::viv
