// The commands of viv ensemble that list a running lab's sessions, inject faults, and trace requests.
#pragma once

#include "viv/commands.h"

#include <CLI/CLI.hpp>

#include <functional>
#include <string>

namespace zk::viv {

// Adds a subcommand that has the options that select a lab. `work` returns its exit status.
using AddLabCommand = std::function<CLI::App*(const char* name, const char* what, std::function<int()> work)>;

// Runs a request as askAndWait() does, prints its error if it fails, and returns the exit status.
int waitFor(const auto& request) {
    const auto result = local::askAndWait(request);
    return result ? 0 : fail(result.error().message());
}

// Adds the subcommands. They keep a reference to `directory`, which must name the lab by the time they run.
void addFaultCommands(const AddLabCommand& add, const std::string& directory);

} // namespace zk::viv
