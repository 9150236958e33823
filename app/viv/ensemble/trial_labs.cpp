#include "viv/ensemble/trial_labs.h"

#include "viv/commands.h"
#include "viv/ensemble/command_lab.h"
#include "viv/ensemble/run_text.h"

#include "lab/files.h"
#include "lab/pass.h"
#include "lab/temporary.h"
#include "launch/program.h"

namespace zk::viv {

namespace {

// The first run has no timeout, so the user gets a notice after this time.
constexpr std::chrono::seconds kSlowFirstRun{20};

void discardLab(const std::string& directory) {
    if (!directory.empty()) (void)lab::removeLab(directory, nullptr);
}

} // namespace

Result<faultsearch::Run> TrialLabs::run(const faultsearch::Trial& trial) {
    const bool isSingle = !arguments_.search.injection.empty() && trial.injection;
    std::string output;
    const auto printed = [&](std::string_view bytes) {
        if (isSingle) std::cerr << bytes;
        launch::appendTail(output, bytes);
    };
    const auto running = [needsNotice = !isSingle && !trial.timeout](Duration took) mutable {
        if (took > kSlowFirstRun && std::exchange(needsNotice, false))
            std::cerr << "The first run has not ended yet. Ctrl+C shows its output, and --timeout limits the "
                         "wait.\n";
    };

    std::unique_lock starting(startMutex_);
    const faultsearch::TrialEvents events{[&starting] { starting.unlock(); }, printed, running};
    if (isSingle && hasStartedOne_) std::cerr << "The fault was not reached. Running the command again.\n";
    CommandLab lab(arguments_);
    const auto started = lab.start(std::exchange(hasStartedOne_, true));
    auto run =
        started ? faultsearch::runTrial(trial, lab.ensemble(), lab.command(), events) : started.error();
    std::vector<std::string> warnings = lab.stop();
    if (!started) std::cerr << evidenceText(warnings, {});
    if (!run && !trial.injection && !output.empty())
        std::cerr << "The output of the run without faults ended with:\n" << lastOutputLines(output);

    const bool isEvidence = run && !trial.isRepetition &&
                            (run->hasFailed() || (isSingle && run->recording.faultedStep() != nullptr));
    if (!isEvidence) {
        discardLab(lab.keptDirectory());
        return run;
    }

    run->warnings = std::move(warnings);
    run->keptDirectory = lab.keptDirectory();
    if (isSingle) return run;

    const std::lock_guard lock(mutex_);
    kept_.insert(lab.keptDirectory());
    if (const auto file = save(trial, *run))
        run->file = *file;
    else
        std::cerr << "Warning: The output of a failed run was not saved. " << file.error().message() << "\n";
    return run;
}

Result<std::string> TrialLabs::save(const faultsearch::Trial& trial, const faultsearch::Run& run) {
    const auto disk = storage::privateDisk();
    if (directory_.empty()) {
        const auto temporary = lab::temporaryFolder();
        if (!temporary) return temporary.error();
        directory_ = *temporary + "viv-faults-" + lab::newToken().substr(0, 12);
    }
    if (const auto made = disk->makeDirectories(directory_); !made) return made.error();

    const std::string text = "Fault: " + (trial.injection ? idOf(*trial.injection) : "none") +
                             "\n\nHistory:\n" + historyText(run.recording.history) + "\nOutput:\n" +
                             run.output;
    std::string path = directory_ + "/run-" + std::to_string(++files_) + ".txt";
    const auto file = disk->create(path);
    if (!file) return file.error();
    if (const auto written = (*file)->write(0, text); !written) return written.error();
    return path;
}

void TrialLabs::keepOnlyExamples(faultsearch::Report& report) {
    if (report.baseline) kept_.erase(report.baseline->keptDirectory);
    for (const faultsearch::EndingGroup& ending : report.endings())
        for (const faultsearch::FailureGroup& group : ending)
            kept_.erase(group.front()->run.keptDirectory);

    for (faultsearch::Outcome& outcome : report.outcomes)
        if (kept_.contains(outcome.run.keptDirectory)) outcome.run.keptDirectory.clear();
    std::ranges::for_each(kept_, discardLab);
}

} // namespace zk::viv
