// The exit statuses of viv and of the shell's commands. Status 0 means that the result is complete and
// correct.
#pragma once

#include "base/verdict.h"

#include <algorithm>

namespace zk {

inline constexpr int kStatusOk = 0;
inline constexpr int kStatusFailed = 1;       // The command failed, or was refused.
inline constexpr int kStatusUsage = 2;        // The command line is invalid.
inline constexpr int kStatusNoConnection = 3; // No server could be reached.
inline constexpr int kStatusProblem = 4;      // A check found a problem.
inline constexpr int kStatusCannotTell = 5;   // The command lacks evidence for a complete result.
inline constexpr int kStatusUnknownCommand = 127;
inline constexpr int kStatusInterrupted = 130;

// Returns the status of a command that ended with `verdict`. `ifFound` is the status for what the command
// looks for: kStatusProblem for a check, kStatusFailed for the failures of a write, and kStatusOk for a list
// of matches. The result is never kStatusOk if an omitted part could change the answer.
inline int exitStatus(const Verdict& verdict, int ifFound) {
    if (verdict.outcome() == Verdict::Outcome::Found && ifFound != kStatusOk) return ifFound;

    const bool lacksEvidence = std::ranges::any_of(verdict.omissions(), [](const Verdict::Omission& part) {
        return part.effect == Verdict::Omission::Effect::Inconclusive;
    });
    return lacksEvidence || verdict.outcome() == Verdict::Outcome::CannotTell ? kStatusCannotTell : kStatusOk;
}

} // namespace zk
