// The shell's help as a terminal displays it. Scripts get the layout of help() in shell/run.h, which has one
// line per command. The functions may be called on any thread.
#pragma once

#include "shell/grammar.h"

#include <string>

namespace zk::shell {

// Lists all commands, each with the first sentence of its description, in lines of at most `width` columns.
std::string wrappedCommandList(std::size_t width);
// Returns a command's usage and its whole description, wrapped in the same way.
std::string wrappedCommandHelp(const Spec& spec, std::size_t width);

} // namespace zk::shell
