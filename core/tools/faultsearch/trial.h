// A trial is one run of the user's command against a lab, with at most one fault.
#pragma once

#include "faultsearch/ending.h"
#include "faultsearch/recorder.h"
#include "launch/user_command.h"

namespace zk::faultsearch {

// A trial keeps at least this much of the end of the command's output.
inline constexpr std::size_t kOutputLimitBytes = std::size_t{16} << 20;

struct Trial {
    Selection selection;
    std::optional<Injection> injection;
    std::optional<Duration> timeout;
    std::function<bool()> isCancelled;
    bool isRepetition = false; // True if the trial only checks whether a failure recurs.
};

struct Run {
    std::optional<int> status; // It is empty if the command timed out. See launch/user_command.h.
    Duration took{};
    std::string output = {}; // The command's standard output and standard error. A search keeps only the end.
    Recording recording = {};
    // The owner of the lab sets these three.
    std::vector<std::string> warnings = {};
    std::string keptDirectory = {};
    std::string file = {};              // The file that has the whole output and history, if there is one.
    std::vector<OutputLine> lines = {}; // The search takes these from the whole output.

    bool hasFailed() const { return status != 0; }
};

// All callbacks must be set. They are called on the thread that runs the trial.
struct TrialEvents {
    // While the command is being started, a port that this process closes can remain in use. No other lab may
    // therefore start until this function is called or the trial has ended.
    std::function<void()> started;
    std::function<void(std::string_view)> printed; // Receives the command's output as it arrives.
    std::function<void(Duration)> running;         // Regularly receives the time that the command has taken.
};

// Runs the command and waits for it. The lab and its servers must run in this process. Fails with
// operation_canceled if the trial is cancelled, and with timed_out if a server does not respond. Several
// trials may run at the same time, on different labs.
Result<Run> runTrial(const Trial& trial, ensemble::Ensemble& lab, const launch::UserCommand& command,
                     TrialEvents events);

} // namespace zk::faultsearch
