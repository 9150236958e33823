// Tab completion for viv, derived from its options and subcommands. The scripts in
// installers/linux/completion call viv on each press of Tab, so they need no list of their own.
#pragma once

#include <CLI/CLI.hpp>

#include <string>
#include <vector>

namespace zk::viv {

struct Candidate {
    std::string word, meaning;
    bool operator==(const Candidate&) const = default;
};

// Returns the completions for the last of `words`, which are the arguments after the program name. The last
// word may be empty. Returns no candidates if the shell should complete file names instead.
std::vector<Candidate> candidates(const CLI::App& program, const std::vector<std::string>& words);

// Adds the hidden subcommand `viv complete -- WORD...`, which prints "candidate<TAB>description" lines.
void addCompleteCommand(CLI::App& program, std::function<int()>& chosen);

} // namespace zk::viv
