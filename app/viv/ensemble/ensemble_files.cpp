#include "viv/ensemble/ensemble_files.h"

#include "viv/common/terminal.h"
#include "viv/ensemble/ensemble_up.h"
#include "viv/ensemble/lab_log_output.h"
#include "viv/ensemble/lab_selection.h"
#include "viv/ensemble/project_commands.h"

#include "base/path.h"
#include "ensemble/reset.h"
#include "lab/layout.h"
#include "lab/saved_labs.h"
#include "local/lab.h"
#include "local/lab_names.h"
#include "net/sockets.h"
#include "storage/disk.h"

#include <fmt/format.h>

#include <filesystem>

namespace zk::viv {

namespace {

// The lab that a command has selected.
struct SelectedLab {
    ensemble::SavedLab files; // Its name is the directory if the lab is not saved by name.
    std::shared_ptr<control::AttachedEnsemble> running; // It is null if no process runs the lab.
    bool isSaved = false;

    std::string title() const {
        return isSaved ? fmt::format("lab \"{}\" in {}", files.name, files.directory)
                       : "the lab in " + files.directory;
    }
};

// A directory that the user has named counts as a lab only if it has servers and has been opened as one,
// which leaves a lock file. A saved lab may be damaged.
Result<SelectedLab> selectLab(const EnsembleArguments& arguments) {
    const lab::SavedLabs saved(net::portIsFree);
    const auto directory = saved.placeOf(arguments.lab.directory);
    if (!directory) return directory.error();

    SelectedLab selected;
    selected.isSaved = !arguments.name.empty() || arguments.lab.directory.empty();
    const std::string name = selected.isSaved ? pathOf(*directory).filename().string() : *directory;
    selected.files = saved.look(name, *directory);
    const auto attached = local::attachLab(*directory);
    if (!attached && local::isOtherVersion(attached.error())) return attached.error();
    if (attached) selected.running = *attached;

    std::error_code ignored;
    const bool isDamaged =
        selected.files.problem && std::filesystem::is_directory(pathOf(*directory), ignored);
    const bool isOwn =
        selected.isSaved || std::filesystem::exists(pathOf(*directory + "/vivarium.lock"), ignored);
    if (selected.running || (isOwn && selected.files.servers > 0) || (selected.isSaved && isDamaged))
        return selected;
    if (isOwn && isDamaged) return makeError(selected.files.problem);
    if (selected.files.servers == 0) return local::notRunningError(arguments.lab.directory);
    return makeError(Sentence::data(
        fmt::format("There is no lab in {}. To list the labs, run: viv ensemble list --all", *directory)));
}

bool isAbsent(const Result<SelectedLab>& selected, const EnsembleArguments& arguments) {
    return !selected && selected.error().code == storage::Errc::Missing &&
           !local::hasLabFiles(arguments.lab.directory);
}

int removeWholeLab(const EnsembleArguments& arguments) {
    auto lock = awaitTurn(arguments);
    const auto selected = selectLab(arguments);
    if (isAbsent(selected, arguments) && arguments.ifNeeded) {
        std::cerr << "Lab \"" << local::labWord(arguments.lab.directory) << "\" does not exist.\n";
        return 0;
    }

    if (!selected) return fail(selected.error().message());
    if (selected->running && selected->running->refusesShutDown())
        return fail("Cannot delete " + selected->title() +
                    " while the console runs it. Close it there first.");
    const ensemble::SavedLab& files = selected->files;

    std::string preview = "This deletes " + selected->title() + ", with its znodes, settings and logs.\n";
    if (selected->running) preview += "The lab is running, and will be stopped first.\n";
    for (const std::string& path : files.foreign)
        preview += "This is not one of the lab's own files, and is kept: " + withoutControls(path) + "\n";
    lock.reset(); // Other commands must not wait for the user.
    if (!confirmsDeletion(preview, "Delete the lab?", arguments)) return 1;

    lock = awaitTurn(arguments);
    if (const auto deleted = deleteSelectedLab(arguments); !deleted) return fail(deleted.error().message());
    std::cout << "Deleted " << selected->title() << "\n";
    return 0;
}

// The lab's process keeps running, so this also works for a lab in the console or in memory.
Result<void> resetRunningLab(ensemble::Ensemble& lab) {
    for (const ensemble::ResetStep& step : ensemble::resetSteps())
        if (auto result = local::askAndWait([&](const auto& done) { step(lab, done); }); !result)
            return result;
    return awaitServing(lab, kServingTimeout);
}

int resetLab(EnsembleArguments arguments) {
    if (!arguments.project.empty()) {
        const auto defined = defineLab(arguments, false);
        return defined ? resetProject(std::move(arguments)) : fail(defined.error().message());
    }

    const auto selected = selectLab(arguments);
    if (!selected) return fail(selected.error().message());
    if (selected->files.problem) return fail(selected->files.problem.english());

    std::string preview =
        "This deletes all znodes of " + selected->title() + ". The servers keep their ports and settings.\n";
    if (selected->running) preview += "The servers are running, and will be restarted.\n";
    preview += kRestartClientsAdvice;
    if (!confirmsDeletion(preview, "Delete all znodes?", arguments)) return 1;

    const auto lock = awaitTurn(arguments);
    if (const auto wiped = wipeSelectedLab(arguments); !wiped) return fail(wiped.error().message());
    std::cout << "Reset " << selected->title() << "\n";
    return 0;
}

int cloneLab(const EnsembleArguments& arguments) {
    const auto selected = selectLab(arguments);
    if (!selected) return fail(selected.error().message());
    if (selected->running)
        return fail("Cannot clone " + selected->title() +
                    " while it is running. Close it in the console, or run: viv ensemble down" +
                    labSelector(arguments));

    const lab::SavedLabs saved(net::portIsFree);
    const ensemble::SavedLab& files = selected->files;
    ensemble::LabOptions copy;
    copy.name = arguments.copyName;
    copy.clientPort = arguments.lab.clientPort;
    if (!copy.clientPort)
        copy.clientPort = saved.findClientPorts(lab::kClientPort, files.servers + files.observers);
    if (const auto cloned = saved.clone(files.name, copy, files.directory); !cloned)
        return fail(cloned.error().message());

    std::cout << fmt::format("Created lab \"{}\". To start it, run: viv ensemble up --detach --lab {}\n",
                             copy.name, ensemble::commandWord(copy.name));
    return 0;
}

int printLog(const EnsembleArguments& arguments) {
    const auto selected = selectLab(arguments);
    if (!selected) return fail(selected.error().message());

    const std::string& directory = selected->files.directory;
    if (arguments.follow && selected->running) {
        followLabLog(directory, *selected->running, arguments.tail);
        return 0;
    }
    const auto printed = printLabLog(directory, selected->running.get(), arguments.tail);
    return printed ? 0 : fail(printed.error().message());
}

} // namespace

bool confirmsDeletion(const std::string& preview, const char* question, const EnsembleArguments& arguments) {
    std::cerr << preview << "This cannot be undone.\n";
    if (arguments.yes) return true;
    if (canAskUser() && askYesOrNo(question)) return true;

    std::cerr << (canAskUser() ? "Nothing was deleted.\n" : "Nothing was deleted. To confirm, add --yes.\n");
    return false;
}

Result<void> wipeSelectedLab(const EnsembleArguments& arguments) {
    const auto selected = selectLab(arguments);
    if (!selected) return selected.error();
    if (selected->files.problem) return makeError(selected->files.problem);
    if (selected->running) return resetRunningLab(*selected->running);
    return lab::SavedLabs(net::portIsFree).wipe(selected->files.name, selected->files.directory);
}

Result<void> deleteSelectedLab(const EnsembleArguments& arguments) {
    const auto selected = selectLab(arguments);
    if (isAbsent(selected, arguments)) return {};
    if (!selected) return selected.error();

    const ensemble::SavedLab& files = selected->files;
    if (selected->running)
        if (auto stopped = local::shutDownLab(*selected->running, files.directory, kDownTimeout); !stopped)
            return stopped;
    std::error_code ignored;
    if (!std::filesystem::exists(pathOf(files.directory), ignored))
        return {}; // A temporary lab deletes itself.
    return lab::SavedLabs(net::portIsFree).remove(files.name, files.directory);
}

void addFileCommands(const AddLabCommand& add, const std::shared_ptr<EnsembleArguments>& arguments) {
    CLI::App* const reset =
        add("reset", "Delete all znodes of a lab; in a project, also apply its file and import its seed",
            [arguments] { return resetLab(*arguments); });
    CLI::App* const remove = add("rm", "Stop a lab and delete it; files that are not its own are kept",
                                 [arguments] { return removeWholeLab(*arguments); });
    for (CLI::App* const command : {reset, remove})
        command->add_flag("-y,--yes", arguments->yes,
                          "Do not ask for confirmation; required outside a terminal");
    remove->add_flag("--if-needed", arguments->ifNeeded, "Succeed if the lab does not exist");

    CLI::App* const clone = add("clone", "Copy a stopped lab with its data and settings to a new saved lab",
                                [arguments] { return cloneLab(*arguments); });
    clone->add_option("NEW", arguments->copyName, "Name of the copy")->required();
    clone->add_option(
        "--client-port", arguments->lab.clientPort,
        "Client port of the copy's first server; 0 picks free ports. By default, the copy gets ports "
        "that no saved lab has");

    CLI::App* const logs =
        add("logs", "Print the log of a lab's servers", [arguments] { return printLog(*arguments); });
    logs->add_flag("-f,--follow", arguments->follow,
                   "Also print new lines, until Ctrl+C or until the lab stops");
    logs->add_option("--tail", arguments->tail, "Print only the last N of the existing lines")
        ->check(CLI::Range(0, INT32_MAX));
}

} // namespace zk::viv
