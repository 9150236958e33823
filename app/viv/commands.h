// The subcommands of viv. Each function adds one to the program and, where it is chosen, sets what main()
// then runs.
#pragma once

#include "base/error_message.h"
#include "base/result.h"
#include "ensemble/restrictable_dialer.h"
#include "local/ask_and_wait.h"

#include <CLI/CLI.hpp>

#include <functional>
#include <iostream>
#include <string>
#include <vector>

namespace zk::viv {

// Gives the exit status.
using Action = std::function<int()>;

// The heading in --help of the options for TLS and authentication.
inline constexpr const char* kSecurityOptions = "Security";

// Says why it was not done. Gives the exit status.
inline int fail(const std::string& sentence) {
    std::cerr << sentence << "\n";
    return 1;
}

// Prints a warning on standard error, unless it is empty.
inline void printWarning(const Sentence& warning) {
    if (warning) std::cerr << "Warning: " << warning << "\n";
}

// As net's, with the outcome in words for the terminal.
template <class Request>
std::string askAndWait(const Request& request) {
    return errorMessage(local::askAndWait(request)).english();
}

void addServerCommand(CLI::App& program, Action& chosen);
void addExplainCommand(CLI::App& program, Action& chosen);
void addInspectCommand(CLI::App& program, Action& chosen);
// These three read `mayDial` when they run. It must then hold the result of useSelectedLab().
void addShellCommand(CLI::App& program, Action& chosen, const ensemble::AddressFilter& mayDial);
void addHealthCommand(CLI::App& program, Action& chosen, const ensemble::AddressFilter& mayDial);
void addBenchCommand(CLI::App& program, Action& chosen, const ensemble::AddressFilter& mayDial);
// `words` are the program's arguments. The subcommand `run` takes its command from them unchanged.
void addEnsembleCommand(CLI::App& program, Action& chosen, const std::vector<std::string>& words);
void addSimulateCommand(CLI::App& program, Action& chosen);
void addLessonCommand(CLI::App& program, Action& chosen);

// Adds --lab to a command that already has --server.
void addLabNameOption(CLI::App& command);
// Makes a parsed shell, health or bench command without --server use the lab that --lab names, or else the
// one in VIV_LAB, or else the project's, with its credentials. Fails if the lab is not running. Returns the filter
// that accepts only the running servers of that lab, or a null filter if no lab is selected.
Result<ensemble::AddressFilter> useSelectedLab(CLI::App& program);

// Adds the second dash to -server and -client-configuration if the words are a viv health command.
std::vector<std::string> withLongHealthOptions(std::vector<std::string> words);

} // namespace zk::viv
