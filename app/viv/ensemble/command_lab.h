// CommandLab is the lab of one command of viv ensemble run. Its servers run in this process or in children
// that exit with it, unless another process already runs the lab. Use each object on one thread.
#pragma once

#include "viv/ensemble/ensemble_arguments.h"
#include "viv/ensemble/lab_log.h"

#include "lab/pass.h"
#include "launch/user_command.h"
#include "local/lab.h"

namespace zk::viv {

class CommandLab {
  public:
    // `arguments` must have passed prepareLab(), and must outlive this object.
    explicit CommandLab(const EnsembleArguments& arguments) : arguments_(arguments) {}

    // Starts the lab or attaches to it, waits until it serves clients, and imports the fixtures. If `isQuiet`
    // is true, it prints no notices. See local::openLab() for `onShutDown`.
    Result<void> start(bool isQuiet, const std::function<void()>& onShutDown = {});
    // Stops the lab, unless another process runs it. Returns the servers' latest warnings.
    std::vector<std::string> stop();

    // These three require a lab that has started. See local::Hosting for the first.
    bool closeIfUnused() { return lab_.hosting == nullptr || lab_.hosting->closeIfUnused(); }
    ensemble::Ensemble& ensemble() const { return *lab_.ensemble; }
    launch::UserCommand command() const;
    // Returns the directory that has the lab's log and data because of --keep, or an empty text.
    const std::string& keptDirectory() const { return keptDirectory_; }

  private:
    Result<void> open(const std::function<void()>& onShutDown);

    const EnsembleArguments& arguments_;
    std::string directory_, keptDirectory_;
    local::OpenedLab lab_;
    std::shared_ptr<LabLog> log_;
};

// Returns what the process that hosts the selected lab has written to its ensemble.json, if it can be read.
std::optional<lab::Pass> passOf(const EnsembleArguments& arguments);

// Fails if the options request settings, ports or processes that a running lab does not have. Others may be
// using that lab, so its servers are not restarted to apply an option.
Result<void> checkOptionsInEffect(const EnsembleArguments& arguments, const ensemble::EnsembleView& view);

// Returns the lines that report the servers' warnings and a kept directory. Either may be empty.
std::string evidenceText(const std::vector<std::string>& warnings, const std::string& keptDirectory);

} // namespace zk::viv
