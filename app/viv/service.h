// Services of Windows: this program, started with the machine and again after a failure, under the account
// LocalService, which may do little. On other systems each of these fails, and says what to use there.
#pragma once

#include "background.h"

#include <vector>

namespace zk::viv {

struct Service {
    std::string name, description;
    std::vector<std::string> arguments; // with which this program comes to runAsService()
    std::vector<std::string> reads;     // files that its account is let read
    std::vector<std::string> writes;    // folders, made where they are missing, that it is let write into
};

// Makes it and starts it, and returns when it runs. One that does not start is removed again.
// Errors: no administrator asks; the name is taken; operation_canceled where it has ended by itself.
Result<void> installService(const Service& service);
// Returns a warning for each file of an installed service that other users of the computer can read or
// modify.
std::vector<Sentence> accessWarnings(const Service& service);
// Stops it cleanly and removes it; its files stay. Errors: no administrator asks; there is none.
Result<void> removeService(const std::string& name);
// Runs `work` as runInBackground() does, but in this process, whose EndSignals tell when it is to stop.
// Gives its exit status. Errors: somebody else than the system has started this process.
Result<int> runAsService(const std::function<int(const Report&)>& work);

} // namespace zk::viv
