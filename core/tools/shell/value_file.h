// The option -file of create, set and get, which transfers one value byte for byte. Call the functions on the
// client's thread, except for checkOutputFile().
#pragma once

#include "base/result.h"
#include "shell/task.h"

namespace zk::shell {

// Reads the file into the command's data argument, and then runs `write`. On failure it ends the task.
void runWithValueFile(const Task& task, void (Task::*write)() const);
// Writes the value to the file, or prints it if the file is "-", and ends the task.
void saveValueFile(const Task& task, const client::Data& value);

// Fails if a command must not write this file. `replaces` is true if -f was given.
// This function blocks.
Result<void> checkOutputFile(const std::string& file, bool replaces);

} // namespace zk::shell
