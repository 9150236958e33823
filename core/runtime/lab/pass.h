// Pass: how other processes reach a lab that one hosts: ensemble.json in its directory, with the process id,
// the control port and its token, readable by the owner only.
#pragma once

#include "storage/disk.h"

#include <optional>
#include <string>

namespace zk::lab {

struct Pass {
    int pid = 0;
    std::uint16_t port = 0;
    std::string token;
    std::string directory = {}; // It is set only in the registry of lab/running_labs.h.
    // True if the process hosts the lab only for its own work, as `viv ensemble run` does.
    bool endsWithCommand = false;
    bool hasProcesses = false; // True if each server has its own process.
    std::int32_t controlVersion = 1; // The host's control::kControlVersion. Version 1 does not record it.
    bool isInConsole = false; // True if the console hosts the lab. It writes no log file.
};

std::string passFile(const std::string& directory);
// Returns true if a file of that name exists, but was not written by a lab. A crash can leave a lab's own
// file empty or zeroed, because it is not synced.
bool isForeignPassFile(const std::string& directory);
// One that nobody guesses.
std::string newToken();
Result<void> writePass(storage::Disk& disk, const std::string& directory, const Pass& pass);
// Null where there is none, and while it is being written.
std::optional<Pass> readPass(storage::Disk& disk, const std::string& directory);

} // namespace zk::lab
