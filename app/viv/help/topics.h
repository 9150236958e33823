// The table that gives each command its topic and its example in --help.
#pragma once

#include <CLI/CLI.hpp>

#include <string_view>

namespace zk::viv {

// Puts each subcommand of the program into the group of its topic. Call it after all have been added.
void groupByTopic(CLI::App& program);
// Returns the position of a command in the table, which is also its position in --help.
std::size_t topicPosition(const CLI::App& command);
// Returns the lines of a command's example. They are empty if the table lacks the command.
std::string_view exampleOf(const CLI::App& command);

} // namespace zk::viv
