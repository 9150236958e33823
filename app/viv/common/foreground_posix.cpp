#include "viv/common/foreground.h"

#include "base/parse.h"

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <csignal>
#include <filesystem>
#include <iostream>

extern char** environ; // NOLINT(readability-redundant-declaration): macOS does not declare it.

namespace zk::viv {

namespace {

// A signal that arrives before the command has a process ID waits in `pendingSignal`.
std::atomic<pid_t> commandProcess = 0;
std::atomic<int> pendingSignal = 0;

void forwardSignal(int number, siginfo_t* info, void*) {
    const int savedError = errno;
    // The terminal sends Ctrl+C and Ctrl+\ to the whole process group, so the command already has those.
    const bool isFromTerminal = (number == SIGINT || number == SIGQUIT) && info->si_pid == 0;
    if (!isFromTerminal || commandProcess == 0) {
        pendingSignal = number;
        if (const pid_t process = commandProcess; process > 0 && pendingSignal.exchange(0) != 0)
            ::kill(process, number);
    }
    errno = savedError;
}

void forwardSignals() {
    for (const int number : {SIGHUP, SIGINT, SIGQUIT, SIGTERM, SIGUSR1, SIGUSR2}) {
        struct sigaction action{};
        ::sigaction(number, nullptr, &action);
        if (action.sa_handler == SIG_IGN) continue; // As under nohup. The command inherits that.
        action.sa_sigaction = forwardSignal;
        action.sa_flags = SA_SIGINFO | SA_RESTART;
        ::sigaction(number, &action, nullptr);
    }
}

// The list includes the descriptor with which the directory was read.
std::set<int> openDescriptors() {
    std::set<int> open;
    std::error_code error;
    for (std::filesystem::directory_iterator each("/dev/fd", error), end; !error && each != end;
         each.increment(error))
        if (const auto number = parseInteger<int>(each->path().filename().string())) open.insert(*number);
    return open;
}

std::vector<char*> nullTerminated(std::vector<std::string>& texts) {
    std::vector<char*> pointers;
    pointers.reserve(texts.size() + 1);
    for (std::string& text : texts)
        pointers.push_back(text.data());
    pointers.push_back(nullptr);
    return pointers;
}

} // namespace

ForegroundCommand::ForegroundCommand() : inherited_(openDescriptors()) {
    std::erase_if(inherited_, [](int descriptor) { return ::fcntl(descriptor, F_GETFD) < 0; });
}

int ForegroundCommand::run(const std::vector<std::string>& words, const Variables& variables) const {
    std::vector<std::string> arguments = words, environment;
    for (char** entry = environ; *entry != nullptr; ++entry)
        if (const std::string text = *entry; !variables.contains(text.substr(0, text.find('='))))
            environment.push_back(text);
    for (const auto& [name, value] : variables)
        environment.push_back(name + "=" + value);
    // If the command held the servers' connections open, a crashed server's peers would not notice the crash.
    for (const int descriptor : openDescriptors())
        if (descriptor > STDERR_FILENO && !inherited_.contains(descriptor))
            ::fcntl(descriptor, F_SETFD, FD_CLOEXEC);
    forwardSignals();
    pid_t process = 0;
    if (const int error =
            ::posix_spawnp(&process, words.front().c_str(), nullptr, nullptr,
                           nullTerminated(arguments).data(), nullTerminated(environment).data())) {
        std::cerr << "Cannot run " << words.front() << ": " << std::generic_category().message(error) << "\n";
        return error == ENOENT ? 127 : 126;
    }
    commandProcess = process;
    if (const int number = pendingSignal.exchange(0)) ::kill(process, number);
    int status = 0;
    while (::waitpid(process, &status, 0) < 0)
        if (errno != EINTR) return 1;
    commandProcess = -1;
    return WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status);
}

} // namespace zk::viv
