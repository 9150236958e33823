// The commands of viv ensemble that list a running lab's sessions, inject faults, and trace requests.
#pragma once

#include <CLI/CLI.hpp>

#include <functional>
#include <string>

namespace zk::viv {

// Adds a subcommand that has the options --dir and --name. `work` returns its exit status.
using AddLabCommand = std::function<CLI::App*(const char* name, const char* what, std::function<int()> work)>;

// Adds the commands. When one of them runs, `directory` must be that of the chosen lab.
void addFaultCommands(const AddLabCommand& add, const std::string& directory);

} // namespace zk::viv
