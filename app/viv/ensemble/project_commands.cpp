#include "viv/ensemble/project_commands.h"

#include "viv/commands.h"
#include "viv/common/background.h"
#include "viv/ensemble/command_lab.h"
#include "viv/ensemble/ensemble_files.h"
#include "viv/ensemble/ensemble_up.h"
#include "viv/ensemble/fixtures.h"
#include "viv/ensemble/lab_selection.h"

#include "ensemble/project_record.h"
#include "local/lab.h"
#include "local/lab_names.h"
#include "project/file_format.h"
#include "project/project_file.h"
#include "project/project_lab.h"

#include <fmt/format.h>

#include <algorithm>
#include <iostream>

namespace zk::viv {

namespace {

constexpr std::chrono::seconds kJoinTimeout{5}; // After it, the status shows which servers are not serving.

using RunningLab = std::shared_ptr<control::AttachedEnsemble>;

std::string conflictLines(const project::Differences& differences) {
    std::string text;
    for (const Sentence& conflict : differences.conflicts)
        text += "  " + conflict.english() + "\n";
    return text;
}

Error conflictError(const project::Differences& differences) {
    return makeError(Sentence::data(fmt::format(
        "The lab cannot match {} without losing data, so nothing was changed.\n{}viv ensemble reset "
        "would delete the lab with all its znodes, create it as the file defines it, and import "
        "the seed.",
        project::kProjectFile, conflictLines(differences))));
}

void printLabChange(const ensemble::LabChange& change) {
    for (const auto& [key, value] : change.settings)
        std::cerr << (value.empty() ? "Restoring the default of " : "Setting ") << key << "\n";
    if (change.clientPort) std::cerr << "Moving the first client port to " << *change.clientPort << "\n";
}

// An existing lab receives only what differs, so that it keeps its ports unless they have to move.
Result<RunningLab> startProjectLab(EnsembleArguments arguments, const ensemble::LabChange& change,
                                   local::CommandLock* held) {
    if (local::hasLabFiles(arguments.lab.directory)) {
        arguments.lab.settings = change.settings;
        arguments.lab.clientPort = change.clientPort;
    }
    if (const auto process = startInBackground(arguments, held); !process) return process.error();
    return local::attachLab(arguments.lab.directory);
}

Result<RunningLab> updateProjectLab(RunningLab lab, const ensemble::LabChange& change) {
    const auto isOutdated = [](const ensemble::ServerView& server) { return !server.pendingKeys.empty(); };
    if (change != ensemble::LabChange() || std::ranges::any_of(lab->view().servers, isOutdated))
        if (const auto changed = local::askAndWait([&](const auto& done) { lab->configure(change, done); });
            !changed)
            return changed.error();

    if (const auto started = startStoppedServers(*lab); !started) return started.error();
    return lab;
}

// Returns the lab with its servers started, and with the ports, settings and processes of the definition.
Result<RunningLab> runProjectLab(const EnsembleArguments& arguments, const ensemble::LabChange& change,
                                 local::CommandLock& lock) {
    RunningLab running = joinRunningLab(arguments);
    if (!running) return startProjectLab(arguments, change, &lock);
    if (const auto lasts = checkKeepsRunning(arguments); !lasts) return lasts.error();
    if (passOf(arguments).value_or(lab::Pass()).hasProcesses == arguments.processes)
        return updateProjectLab(running, change);

    std::cerr << "Restarting the lab " << (arguments.processes ? "with" : "without")
              << " a process for each server\n";
    if (const auto stopped = local::shutDownLab(*running, arguments.lab.directory, kDownTimeout); !stopped)
        return stopped.error();
    running.reset(); // Its thread must end before this process forks.
    return startProjectLab(arguments, change, &lock);
}

Result<void> addMissingServers(ensemble::Ensemble& lab, const project::Differences& differences) {
    for (int added = 0; added < differences.missingServers + differences.missingObservers; ++added) {
        const bool isObserver = added >= differences.missingServers;
        std::cerr << (isObserver ? "Adding an observer\n" : "Adding a voting server\n");
        const auto add = [&](const auto& done) {
            lab.act(ensemble::Verb::AddServer, isObserver ? 1 : 0, done);
        };
        if (auto done = local::askAndWait(add); !done) return done;
        if (auto ready = awaitQuorum(lab, kJoinTimeout); !ready) return ready;
    }
    return {};
}

Result<void> importSeed(const EnsembleArguments& arguments, ensemble::Ensemble& lab) {
    const std::string& directory = arguments.lab.directory;
    const auto digest = project::seedDigest(arguments.definition.imports);
    if (!digest) return digest.error();
    const auto state = project::seedStateOf(lab, ensemble::readProjectRecord(directory).seed, *digest);
    if (!state) return state.error();

    using enum project::SeedState;
    if (*state == Changed)
        std::cerr << "Warning: The seed has changed since it was imported, and the lab keeps its znodes. viv "
                     "ensemble reset would delete them all, and import the current seed.\n";
    if (*state == Changed || *state == Current) return {};

    if (auto begun = ensemble::writeProjectRecord(directory, {arguments.project, {}}); !begun) return begun;
    if (auto imported = importFixtures(lab, arguments, *state == Needed || arguments.overwrite, std::cerr);
        !imported)
        return imported;
    return ensemble::writeProjectRecord(directory, {arguments.project, *digest});
}

Result<void> matchDefinition(EnsembleArguments& arguments, local::CommandLock& lock) {
    const std::string& directory = arguments.lab.directory;
    const auto differences = project::compareLab(arguments.lab);
    if (!differences) return differences.error();
    if (!differences->conflicts.empty()) return conflictError(*differences);

    arguments.expectsUsualPorts = !arguments.lab.clientPort && !local::hasLabFiles(directory);
    printLabChange(differences->change);
    const auto lab = runProjectLab(arguments, differences->change, lock);
    if (!lab) return lab.error();
    if (ensemble::readProjectRecord(directory).project.empty())
        if (auto linked = ensemble::writeProjectRecord(directory, {arguments.project, {}}); !linked)
            return linked;

    if (auto ready = awaitQuorum(**lab, kJoinTimeout); !ready) return ready;
    if (auto added = addMissingServers(**lab, *differences); !added) return added;
    return importSeed(arguments, **lab);
}

// Continues in the process that startInBackground() has started on Windows, and does not return then.
void resumeIfBackgroundChild(const EnsembleArguments& arguments) {
    if (!isBackgroundChild()) return;
    const auto differences = project::compareLab(arguments.lab);
    (void)startProjectLab(arguments, differences ? differences->change : ensemble::LabChange(), nullptr);
}

// Imports the seed into a temporary lab of the same definition, so that a mistake in it costs no data.
Result<void> trySeed(const EnsembleArguments& arguments) {
    if (arguments.definition.imports.empty()) return {};

    EnsembleArguments trial;
    trial.project = arguments.project;
    trial.definition = project::withoutPorts(arguments.definition);
    project::applyDefinition(trial.definition, trial.lab);
    trial.lab.data = ensemble::LabOptions::Data::Temporary;
    trial.lab.clientPort = 0;

    CommandLab lab(trial);
    const auto imported = lab.start(true);
    lab.stop();
    return imported;
}

// Deletes the znodes, or the whole lab if it cannot be changed to match the definition.
Result<void> clearProjectLab(EnsembleArguments& arguments, bool deletesLab) {
    if (!deletesLab) return wipeSelectedLab(arguments);
    if (auto deleted = deleteSelectedLab(arguments); !deleted) return deleted;
    return selectProjectLab(arguments); // A new lab gets the name that the file has now.
}

Result<void> stopProjectLab(const std::string& directory) {
    const auto running = local::attachLab(directory);
    return running ? local::shutDownLab(**running, directory, kDownTimeout) : running.error();
}

} // namespace

int initProject(bool printsSchema) {
    if (printsSchema) {
        std::cout << project::projectSchema();
        return 0;
    }

    const auto file = project::createProjectFile(".");
    if (!file) return fail(file.error().message());
    std::cout << "Created " << *file << ". To start the lab, run: viv ensemble up\n";
    return 0;
}

int projectUp(EnsembleArguments arguments) {
    resumeIfBackgroundChild(arguments);
    auto lock = awaitTurn(arguments);
    printConfigWarnings(arguments.lab.directory);
    if (const auto matched = matchDefinition(arguments, lock); !matched)
        return fail(matched.error().message());
    return printLabStatus(arguments, true);
}

int resetProject(EnsembleArguments arguments) {
    resumeIfBackgroundChild(arguments);
    const auto differences = project::compareLab(arguments.lab);
    if (!differences) return fail(differences.error().message());

    if (const auto valid = trySeed(arguments); !valid)
        return fail(valid.error().message() + "\nThe lab was not reset, and keeps its znodes.");

    const bool deletesLab = !differences->conflicts.empty();
    const std::string preview =
        deletesLab
            ? fmt::format("The lab does not match {}:\n{}This deletes the lab with its znodes, settings, "
                          "credentials and logs, creates it again, and imports the seed.\n",
                          project::kProjectFile, conflictLines(*differences))
            : fmt::format("This deletes all znodes of the lab, makes it match {}, and imports the seed.\n",
                          project::kProjectFile);
    if (!confirmsDeletion(preview + kRestartClientsAdvice, "Delete all znodes?", arguments)) return 1;

    auto lock = awaitTurn(arguments);
    const bool wasRunning = local::attachLab(arguments.lab.directory).has_value();
    if (wasRunning)
        if (const auto lasts = checkKeepsRunning(arguments); !lasts) return fail(lasts.error().message());

    arguments.overwrite = true; // A client that reconnects may create znodes of the seed before the import.
    Result<void> result = clearProjectLab(arguments, deletesLab);
    if (result) result = matchDefinition(arguments, lock);
    if (result && !wasRunning) result = stopProjectLab(arguments.lab.directory);
    if (!result)
        return fail(result.error().message() +
                    "\nIf clients are using the lab, stop them, and run viv ensemble reset again.");

    std::cout << "Reset lab \"" << arguments.name << "\" in " << arguments.lab.directory << "\n";
    return wasRunning ? printLabStatus(arguments) : 0;
}

} // namespace zk::viv
