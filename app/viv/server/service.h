// Runs viv as a Windows service, which starts at boot, restarts after a failure, and uses the low-privilege
// LocalService account. On other systems, these functions fail with a message that points to systemd.
#pragma once

#include "viv/common/background.h"

#include <vector>

namespace zk::viv {

struct Service {
    std::string name, description;
    std::vector<std::string> arguments; // The command line that makes viv call runAsService().
    std::vector<std::string> reads;     // Files that the service account may read.
    std::vector<std::string> writes;    // Folders that it may write to. They are created if necessary.
};

// Creates and starts the service, and returns once it is running. A service that fails to start is removed.
// Fails without administrator rights, if the name is in use, or with operation_canceled if the service exits.
Result<void> installService(const Service& service);
// Returns a warning for each file of an installed service that other users of the computer can read or
// modify.
std::vector<Sentence> accessWarnings(const Service& service);
// Stops and removes the service, keeping its files. Fails without administrator rights, or if it is missing.
Result<void> removeService(const std::string& name);
// Runs `work` like runInBackground(), but in this process. Stop requests arrive through EndSignals. Returns
// the exit status. Fails if this process was not started by the service manager.
Result<int> runAsService(const std::function<int(const Report&)>& work);

} // namespace zk::viv
