// The messages for a command line that viv cannot parse.
#pragma once

#include <CLI/CLI.hpp>

#include <string>
#include <vector>

namespace zk::viv {

// Throws CLI::ValidationError, like the parser, if an option or argument of the parsed command is empty. An
// unset shell variable must not select a default lab, server, file or login. `words` are the parsed words.
// Only the arguments that hold another command line, COMMAND and WORD, may be empty.
void rejectEmptyValues(const CLI::App& command, const std::vector<std::string>& words);

// Returns the innermost subcommand that the parser has reached, or the program itself.
const CLI::App& innermostCommand(const CLI::App& program);
// Returns a line that quotes a word which the command does not accept, with the nearest name if there is one.
std::string unknownWordText(const CLI::App& command, const std::string& word);
// Returns the whole message for an error of the parser, which ends with a line break.
std::string usageErrorText(const CLI::App& program, const CLI::Error& error);

} // namespace zk::viv
