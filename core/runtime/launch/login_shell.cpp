#include "launch/login_shell.h"

#include "base/parse.h"
#include "launch/program.h"

#include <cstdlib>

namespace zk::launch {

std::map<std::string, std::string> readLoginVariables(const std::string& shell) {
    // The shell's start-up files may print anything before this mark.
    const std::string mark = "VIV_LOGIN_VARIABLES";
    const auto output =
        runProgram(shell, {"-l", "-i", "-c", "echo " + mark + "; /usr/bin/env"}, std::chrono::seconds(10));
    const std::size_t start = output ? output->out.find(mark + "\n") : std::string::npos;
    std::map<std::string, std::string> variables;
    if (start == std::string::npos) return variables;
    for (std::string_view line : listItems(std::string_view(output->out).substr(start), '\n'))
        if (const std::string_view name = takeUntil(line, '='); name == "PATH" || name == "KUBECONFIG")
            variables.emplace(name, line);
    return variables;
}

const std::map<std::string, std::string>& loginVariables() {
    static const auto variables = [] {
        const char* const shell = std::getenv("SHELL");
        const bool isFromLaunchd =
            std::getenv("XPC_SERVICE_NAME") != nullptr && std::getenv("TERM") == nullptr;
        if (shell == nullptr || !isFromLaunchd) return std::map<std::string, std::string>();
        auto read = readLoginVariables(shell);
        if (std::getenv("KUBECONFIG") != nullptr) read.erase("KUBECONFIG"); // It selects the cluster.
        return read;
    }();
    return variables;
}

} // namespace zk::launch
