// The layout of --help, which is the same for all commands and for every version of CLI11.
#pragma once

#include <CLI/CLI.hpp>

#include <string>
#include <vector>

namespace zk::viv {

// Returns the words that invoke a command, such as "viv ensemble up".
std::string fullNameOf(const CLI::App& command);
// Returns the subcommands that --help lists.
std::vector<const CLI::App*> visibleSubcommands(const CLI::App& command);
// Returns the subcommand that has this name or alias, or null.
const CLI::App* subcommandNamed(const CLI::App& command, const std::string& name);
// Returns the values of an option that accepts only a few, or nothing.
std::vector<std::string> choicesOf(const CLI::Option& option);

// Returns the width at which help is wrapped: $COLUMNS, or else the terminal's width.
std::size_t helpWidth();
// Returns a command's help, wrapped at that width.
std::string helpText(const CLI::App& command);

} // namespace zk::viv
