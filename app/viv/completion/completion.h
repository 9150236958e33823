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

struct Completions {
    std::vector<Candidate> candidates;
    bool acceptsFile = true; // If true and there are no candidates, the shell completes file names.
};

// Returns the completions for the last of `words`, which are the arguments after the program name. The last
// word may be empty.
Completions completionsOf(const CLI::App& program, const std::vector<std::string>& words);

// Adds `viv completion SHELL`, which prints a script, and the hidden subcommand that the scripts call:
// `viv complete -- WORD...` prints "candidate<TAB>description" lines, and exits with 3 if no file name fits.
void addCompletionCommands(CLI::App& program, std::function<int()>& chosen);

} // namespace zk::viv
