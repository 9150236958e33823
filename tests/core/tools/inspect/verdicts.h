// Abbreviates the predictions of a check. Each server has two letters, for standalone mode and as a member:
// S if it starts, I if it lacks data, R if it rejoins, and F if it fails.
#pragma once

#include "inspect/check.h"

#include <string>

namespace zk::inspect {

// Returns the letters of one server.
inline std::string verdictsFor(const CheckReport& report, StartPrediction::Server server) {
    std::string letters;
    for (const StartPrediction& prediction : report.predictions)
        if (prediction.server == server) letters += "SIRF"[static_cast<int>(prediction.outcome)];
    return letters;
}

// Returns the letters of all servers in the report, separated by spaces. Vivarium is last.
inline std::string verdictsByServer(const CheckReport& report) {
    std::string letters;
    for (const StartPrediction& prediction : report.predictions)
        if (!prediction.member)
            letters += (letters.empty() ? "" : " ") + verdictsFor(report, prediction.server);
    return letters;
}

} // namespace zk::inspect
