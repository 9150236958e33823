// The fault search: it runs a command without faults to record its requests, and then once for each request
// and fault. The functions block. The caller provides the labs.
#pragma once

#include "faultsearch/trial.h"

namespace zk::faultsearch {

// If a run that repeats a fault does not reach it, the search makes this many attempts in total.
inline constexpr int kAttemptsToReach = 3;

// A failure is repeated this many times, to distinguish it from that of an unreliable command.
inline constexpr int kRepetitions = 2;

// A run that exits with 0 is Unchecked if it sends no request after its fault, because it has then given up
// before checking the znodes. The exception is an expiry after the command's last request: the command has
// received every response, so that run is Passed.
enum class Verdict { NotRun, Passed, Failed, NotReached, Unchecked };

struct Outcome {
    Injection injection;
    Verdict verdict = Verdict::NotRun;
    Run run = {};       // Its output and history are kept only if it has failed.
    Ending ending = {}; // It is set only if the run has failed.
    int repetitions = 0, recurrences = 0;
    // True if the command passed, but the verdict is NotReached because the fault may have hit another
    // request.
    bool isAmbiguous = false;
};

// The runs that ended alike after similar faults. The first is the best example.
using FailureGroup = std::vector<const Outcome*>;
// The groups whose runs ended alike. The first has the best example.
using EndingGroup = std::vector<FailureGroup>;

struct Report {
    std::optional<Run> baseline; // The last run without faults. If it failed, there are no outcomes.
    int baselineRuns = 0;
    std::optional<Duration> timeout;
    std::vector<Outcome> outcomes;           // There is one for each planned fault.
    std::vector<std::string> unmatchedPaths; // The selected subtrees for which no fault was planned.
    std::optional<Error> error;              // The error of the trial that ended the search early.

    std::size_t count(Verdict verdict) const;
    // Returns true if the search was cancelled.
    bool wasInterrupted() const;
    // Groups the runs that have failed. The most important ending is first, and those of runs that did not
    // reach their fault are last. The pointers refer to `outcomes`.
    std::vector<EndingGroup> endings() const;
};

struct Progress {
    std::size_t done = 0, total = 0, failed = 0;
    Duration left{};          // This is an estimate.
    std::size_t toRepeat = 0; // After the last fault, this many failures are repeated.
};

struct Search {
    Selection selection;
    std::size_t maxRuns = SIZE_MAX; // Counts the faults, but not the runs that record or repeat.
    int jobs = 1;
    std::optional<Duration> timeout; // By default, it is derived from the runs without faults.

    // Runs a trial on a fresh lab. This function and the next are called on up to `jobs` threads at a time.
    std::function<Result<Run>(const Trial&)> run;
    std::function<bool()> isCancelled = [] { return false; };
    // Called when the faults have been planned, after each one, and before failures are repeated. The calls
    // do not overlap.
    std::function<void(const Report&, const Progress&)> progressed = [](const Report&, const Progress&) {};
};

// Performs the whole search. At its end, the failures of each group are repeated until one has recurred.
Report searchFaults(const Search& search);
// Runs only this fault. If no request follows an expiry, a run without faults shows whether one should.
Report repeatFault(const Search& search, const Injection& injection);

} // namespace zk::faultsearch
