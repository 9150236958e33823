// Formats the history and the output of one run of a fault search. The functions may be called on any thread.
#pragma once

#include "faultsearch/trial.h"

namespace zk::viv {

// A history pads its actions to at most this many characters.
inline constexpr std::size_t kWidestActionColumn = 48;

// Returns the lines of the text, each with the prefix.
std::string prefixedLines(std::string_view text, std::string_view prefix);

// These return what a client did in one step, and the result, which is empty unless the step is a request.
std::string stepAction(const faultsearch::Step& step);
std::string stepResult(const faultsearch::Step& step);
// Returns one line for each step, and marks the fault with ">". Identical steps in a row share a line.
std::string historyText(const faultsearch::History& history);
// Returns the last lines of a command's output, each after a vertical bar. Empty lines are omitted.
std::string lastOutputLines(std::string_view output);

} // namespace zk::viv
