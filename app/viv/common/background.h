// Background: how a server leaves the terminal and is found again, by the file that holds its process id.
#pragma once

#include "base/result.h"

#include <functional>
#include <string>

namespace zk::viv {

// Runs `work` in a process of its own that outlives this one and has no terminal. `work` is given a function
// to report with, once: an empty string when it runs, or the reason why it cannot. Gives the process's id,
// after that report. On Windows that process is this program on the same command line, which has to come to
// this call again. Errors: the reason.
using Report = std::function<void(const std::string& problem)>;
Result<long> runInBackground(const std::function<int(const Report&)>& work);

bool isRunning(long process);
// From now on nobody but this user can look into what this process makes.
void keepFilesPrivate();

} // namespace zk::viv
