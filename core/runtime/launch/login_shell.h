// macOS starts a program from the Finder or the Dock without the variables of the user's shell. kubectl then
// finds neither its login plug-ins nor its configuration, so those variables are read from the shell.
#pragma once

#include <map>
#include <string>

namespace zk::launch {

// Runs `shell` as an interactive login shell, and returns its PATH and KUBECONFIG if they are set. The result
// is empty if the shell fails or takes more than ten seconds. The function blocks, and may be called on any
// thread.
std::map<std::string, std::string> readLoginVariables(const std::string& shell);
// Returns the variables of the user's shell if launchd has started this process without a terminal, or else
// nothing. Only the first call runs the shell. The function may be called on any thread.
const std::map<std::string, std::string>& loginVariables();

} // namespace zk::launch
