// TrialLabs gives each trial of a fault search a lab of its own, and keeps the evidence of those that fail.
#pragma once

#include "faultsearch/search.h"
#include "viv/ensemble/ensemble_arguments.h"

#include <mutex>

namespace zk::viv {

class TrialLabs {
  public:
    // `arguments` must have passed prepareLab(), and must outlive this object.
    explicit TrialLabs(const EnsembleArguments& arguments) : arguments_(arguments) {}

    // Runs a trial on a new lab. It may be called on several threads. Fails if the lab cannot start, or if
    // the trial is cancelled.
    Result<faultsearch::Run> run(const faultsearch::Trial& trial);
    // Deletes the files of the accepted runs, and the kept labs except for one example of each group of
    // failures. Call it after the last run.
    void keepOnlyExamples(faultsearch::Report& report);

  private:
    // Writes the whole history and output to a new file, and returns its path.
    Result<std::string> save(const faultsearch::Trial& trial, const faultsearch::Run& run);

    const EnsembleArguments& arguments_;
    std::mutex startMutex_; // It is held while a lab and its command start, and guards the next field.
    bool hasStartedOne_ = false;
    std::mutex mutex_; // Guards the fields below.
    std::set<std::string> kept_;
    std::string directory_; // It has the files of the failed runs, and is created for the first.
    int files_ = 0;
};

} // namespace zk::viv
