// Ends a command whose result is a Verdict.
#pragma once

#include "base/bytes.h"
#include "base/exit_status.h"

#include <iostream>

namespace zk::viv {

// Returns exitStatus(). For kStatusCannotTell, it first prints on standard error which evidence is missing,
// and how to supply it.
inline int reportStatus(const Verdict& verdict, int ifFound) {
    const int status = exitStatus(verdict, ifFound);
    if (status != kStatusCannotTell) return status;

    std::cout.flush();
    std::cerr << "The result is incomplete.\n";
    for (const Verdict::Omission& omission : verdict.omissions()) {
        if (omission.effect != Verdict::Omission::Effect::Inconclusive) continue;
        std::cerr << "  " << withoutControls(omission.reason.english()) << "\n";
        if (omission.remedy) std::cerr << "    " << withoutControls(omission.remedy.english()) << "\n";
    }
    return status;
}

} // namespace zk::viv
