// Background: how a server leaves the terminal and is found again, by the file that holds its process id.
#pragma once

#include "base/result.h"

#include <functional>
#include <string>

namespace zk::viv {

struct StartOutcome {
    std::string problem = {}; // Why the work cannot start. It is empty if the work has started.
    std::string warning = {}; // What the user should know about work that has started.
};
using Report = std::function<void(const StartOutcome& outcome)>;

struct BackgroundProcess {
    long id = 0;
    std::string warning; // See StartOutcome.
};

// Runs `work` in a process of its own that outlives this one and has no terminal. `work` must call its Report
// once, and this function returns after that call. On Windows, the process is this program with the same
// command line, which must reach this call again. Fails with the reported problem.
Result<BackgroundProcess> runInBackground(const std::function<int(const Report&)>& work);
// Returns true in such a process on Windows, before it has reached that call.
bool isBackgroundChild();

bool isRunning(long process);
// From now on nobody but this user can look into what this process makes.
void keepFilesPrivate();

} // namespace zk::viv
