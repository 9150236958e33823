// This process has several threads, so the code that runs after a fork() must not allocate memory or lock.
#include "launch/user_command.h"

#include "base/parse.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>
#ifndef __APPLE__
#include <sys/prctl.h>
#endif

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <filesystem>
#include <iostream>

extern char** environ; // NOLINT(readability-redundant-declaration): macOS does not declare it.

namespace zk::launch {

namespace {

constexpr int kCommandPollMs = 20, kCleanUpMs = 5000;
constexpr std::array kForwardedSignals{SIGHUP, SIGINT, SIGQUIT, SIGTERM, SIGUSR1, SIGUSR2};

// --- Starting a command ---

// This is read before main() raises the limit for the servers.
const rlimit kOriginalFileLimit = [] {
    rlimit limit{};
    ::getrlimit(RLIMIT_NOFILE, &limit);
    return limit;
}();

std::vector<char*> nullTerminated(std::vector<std::string>& texts) {
    std::vector<char*> pointers;
    pointers.reserve(texts.size() + 1);
    for (std::string& text : texts)
        pointers.push_back(text.data());
    pointers.push_back(nullptr);
    return pointers;
}

bool isSignalIgnored(int number) {
    struct sigaction action{};
    ::sigaction(number, nullptr, &action);
    return action.sa_handler == SIG_IGN;
}

// Works like fork(), but the child never runs this process's signal handlers.
pid_t forkWithoutHandlers() {
    sigset_t all, before;
    sigfillset(&all);
    ::pthread_sigmask(SIG_SETMASK, &all, &before);
    const pid_t process = ::fork();
    if (process == 0)
        for (const int number : kForwardedSignals)
            if (!isSignalIgnored(number)) std::signal(number, SIG_DFL);
    ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
    return process;
}

int shellStatus(int waitStatus) {
    return WIFSIGNALED(waitStatus) ? 128 + WTERMSIG(waitStatus) : WEXITSTATUS(waitStatus);
}

// Returns the status as waitpid() reports it.
int awaitChild(pid_t process) {
    int status = 0;
    while (::waitpid(process, &status, 0) < 0)
        if (errno != EINTR) return W_EXITCODE(1, 0);
    return status;
}

// Has everything that a child needs to become the command.
class PreparedCommand {
  public:
    explicit PreparedCommand(const UserCommand& command) : words_(command.words) {
        for (char** entry = environ; *entry != nullptr; ++entry)
            if (const std::string text = *entry; !command.variables.contains(text.substr(0, text.find('='))))
                variables_.push_back(text);
        for (const auto& [name, value] : command.variables)
            variables_.push_back(name + "=" + value);
        arguments_ = nullTerminated(words_);
        environment_ = nullTerminated(variables_);

        for (std::size_t error = 0; error < messages_.size(); ++error)
            messages_[error] = "Cannot run " + words_.front() + ": " +
                               std::generic_category().message(static_cast<int>(error)) + "\n";
        std::signal(SIGCHLD, SIG_DFL); // If it were ignored, the command's status would be lost.
    }

    const std::string& message(int error) const {
        return messages_[static_cast<std::size_t>(error < std::ssize(messages_) ? error : EINVAL)];
    }

    // Unlike posix_spawnp(), execvp() also runs a script that has no #! line.
    [[noreturn]] void execute() {
        ::setrlimit(RLIMIT_NOFILE, &kOriginalFileLimit);
        environ = environment_.data();
        ::execvp(arguments_.front(), arguments_.data());
        exitWithError(errno);
    }

    [[noreturn]] void exitWithError(int error) const {
        [[maybe_unused]] const auto written =
            ::write(STDERR_FILENO, message(error).data(), message(error).size());
        ::_exit(error == ENOENT ? 127 : 126);
    }

  private:
    std::vector<std::string> words_, variables_;
    std::vector<char*> arguments_, environment_;
    std::array<std::string, 100> messages_; // The index is a value of errno.
};

// --- A command in the foreground ---

// A signal that arrives before the command has a process ID waits in `pendingSignal`.
std::atomic<pid_t> commandProcess = 0;
std::atomic<int> pendingSignal = 0;
std::atomic<bool> hasReceivedInterrupt = false;

// The terminal sends Ctrl+C and Ctrl+\ to the whole process group, so the command already has those.
bool isFromTerminal(const siginfo_t& info) {
    if (info.si_signo != SIGINT && info.si_signo != SIGQUIT) return false;
#ifdef __APPLE__
    // macOS does not identify the sender, so the terminal is assumed if it could have sent the signal.
    const int terminal = ::open("/dev/tty", O_RDONLY | O_CLOEXEC);
    if (terminal < 0) return false;
    const bool isInForeground = ::tcgetpgrp(terminal) == ::getpgrp();
    ::close(terminal);
    return isInForeground;
#else
    return info.si_code == SI_KERNEL;
#endif
}

void forwardSignal(int number, siginfo_t* info, void*) {
    const int savedError = errno;
    if (number == SIGINT) hasReceivedInterrupt = true;
    if (!isFromTerminal(*info) || commandProcess == 0) {
        pendingSignal = number;
        if (const pid_t process = commandProcess; process > 0 && pendingSignal.exchange(0) != 0)
            ::kill(process, number);
    }
    errno = savedError;
}

void forwardSignals() {
    for (const int number : kForwardedSignals) {
        if (isSignalIgnored(number)) continue; // As under nohup. The command inherits that.
        struct sigaction action{};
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

// --- An unattended command ---
//
// Its parent is a supervisor: a forked copy of this process that adopts the command's orphans. The supervisor
// kills them all when the command exits, or when its standard input, a pipe from this process, is closed.

void closeAllButStandardStreams() {
#ifdef CLOSE_RANGE_CLOEXEC
    if (::close_range(3, ~0U, 0) == 0) return;
#endif
    const int limit = std::min(::getdtablesize(), 1 << 20);
    for (int descriptor = 3; descriptor < limit; ++descriptor)
        ::close(descriptor);
}

// Kills the supervisor's children, whose own children it then adopts. Returns false if it could kill none.
bool killAdoptedChildren() {
    const int file = ::open("/proc/thread-self/children", O_RDONLY);
    if (file < 0) return false;
    std::array<char, 4096> bytes;
    const ssize_t size = ::read(file, bytes.data(), bytes.size());
    ::close(file);

    bool hasKilled = false;
    std::string_view list(bytes.data(), static_cast<std::size_t>(std::max<ssize_t>(size, 0)));
    while (list.find(' ') != std::string_view::npos) {
        const auto child = parseInteger<pid_t>(takeUntil(list, ' '));
        // /proc may belong to another PID namespace, so waitpid() must confirm that this is a child.
        const pid_t ended = child ? ::waitpid(*child, nullptr, WNOHANG) : -1;
        if (ended < 0 || (ended == 0 && ::kill(child.value(), SIGKILL) != 0)) continue;
        awaitChild(child.value());
        hasKilled = true;
    }
    return hasKilled;
}

// Lets the command's process group clean up, as after Ctrl+C. Python then also prints where it was waiting.
void interruptGroup(pid_t command) {
    ::kill(-command, SIGINT);
    const auto until = std::chrono::steady_clock::now() + std::chrono::milliseconds(kCleanUpMs);
    while (::kill(-command, 0) == 0 && std::chrono::steady_clock::now() < until)
        if (::waitpid(-1, nullptr, WNOHANG) <= 0) ::poll(nullptr, 0, kCommandPollMs);
}

// Returns the command's status. If the supervisor's input is closed first, it interrupts the command and
// returns 1.
int awaitSupervised(pid_t command) {
    std::signal(SIGCHLD, [](int) {}); // It interrupts poll().
    pollfd lifeline{STDIN_FILENO, POLLIN, 0};
    do {
        int status = 0;
        for (pid_t ended = 0; (ended = ::waitpid(-1, &status, WNOHANG)) > 0;)
            if (ended == command) return shellStatus(status);
    } while (::poll(&lifeline, 1, kCommandPollMs) <= 0);

    interruptGroup(command);
    return 1;
}

[[noreturn]] void supervise(PreparedCommand& command, int lifeline, int output) {
    ::setsid();
    ::dup2(lifeline, STDIN_FILENO);
    ::dup2(output, STDOUT_FILENO);
    ::dup2(output, STDERR_FILENO);
    closeAllButStandardStreams();
    if (::write(STDOUT_FILENO, "", 1) != 1) ::_exit(1); // runUnattended() waits for this byte.
#ifndef __APPLE__
    ::prctl(PR_SET_CHILD_SUBREAPER, 1);
#endif

    const pid_t process = ::fork();
    if (process < 0) command.exitWithError(errno);
    ::setpgid(process, 0); // Both processes do this, because either may run first.
    if (process == 0) {
        ::dup2(::open("/dev/null", O_RDONLY | O_CLOEXEC), STDIN_FILENO);
        std::signal(SIGINT, SIG_DFL); // A background job of a script ignores it.
        command.execute();
    }
    for (const int number : kForwardedSignals) // A signal for all processes of this program must not end it.
        std::signal(number, SIG_IGN);

    const int status = awaitSupervised(process);
    ::kill(-process, SIGKILL);
    while (killAdoptedChildren()) {
    }
    ::_exit(status);
}

// Passes on the next piece of output, if it arrives in time. Returns false if there was none.
bool relayOutput(int pipe, int timeoutMs, const std::function<void(std::string_view)>& print) {
    pollfd readable{pipe, POLLIN, 0};
    if (::poll(&readable, 1, timeoutMs) <= 0) return false;

    std::array<char, 65536> bytes;
    const ssize_t size = ::read(pipe, bytes.data(), bytes.size());
    if (size > 0)
        print({bytes.data(), static_cast<std::size_t>(size)});
    else
        ::poll(nullptr, 0, std::min(timeoutMs, 1)); // The supervisor is exiting.
    return size > 0;
}

} // namespace

Foreground::Foreground() : inherited_(openDescriptors()) {
    std::erase_if(inherited_, [](int descriptor) { return ::fcntl(descriptor, F_GETFD) < 0; });
}

Foreground::End Foreground::run(const UserCommand& command) const {
    PreparedCommand prepared(command);
    // If the command held the servers' connections open, a crashed server's peers would not notice the crash.
    for (const int descriptor : openDescriptors())
        if (descriptor > STDERR_FILENO && !inherited_.contains(descriptor))
            ::fcntl(descriptor, F_SETFD, FD_CLOEXEC);

    forwardSignals();
    const pid_t process = forkWithoutHandlers();
    if (process == 0) prepared.execute();
    if (process < 0) {
        std::cerr << prepared.message(errno);
        return {126};
    }

    commandProcess = process;
    if (const int number = pendingSignal.exchange(0)) ::kill(process, number);
    int status = awaitChild(process);
    commandProcess = -1;
    return {shellStatus(status), WIFSIGNALED(status) && WTERMSIG(status) == SIGINT};
}

bool Foreground::wasInterrupted() {
    return hasReceivedInterrupt;
}

std::optional<int> runUnattended(const UserCommand& command,
                                 const std::function<void(std::string_view)>& print,
                                 const std::function<bool()>& proceed) {
    PreparedCommand prepared(command);
    int lifeline[2] = {-1, -1}, output[2] = {-1, -1};
    const pid_t supervisor = ::pipe(lifeline) == 0 && ::pipe(output) == 0 ? forkWithoutHandlers() : -1;
    if (supervisor == 0) supervise(prepared, lifeline[0], output[1]);

    std::optional<int> status;
    if (supervisor < 0) {
        print(prepared.message(errno));
        status = 126;
    }
    ::close(lifeline[0]);
    ::close(output[1]);
    for (char ready = 0; ::read(output[0], &ready, 1) < 0 && errno == EINTR;) {
    }

    while (!status && proceed()) {
        relayOutput(output[0], kCommandPollMs, print);
        if (int ended = 0; ::waitpid(supervisor, &ended, WNOHANG) > 0) status = shellStatus(ended);
    }
    ::close(lifeline[1]);
    while (!status && ::waitpid(supervisor, nullptr, WNOHANG) == 0)
        relayOutput(output[0], kCommandPollMs, print);

    constexpr int kLastPieces = 16; // A process that could not be killed may still be writing.
    for (int piece = 0; piece < kLastPieces && relayOutput(output[0], 0, print); ++piece) {
    }
    ::close(output[0]);
    return status;
}

int endWithSignal(int number) {
    std::cout.flush();
    std::signal(number, SIG_DFL);
    std::raise(number);
    return 128 + number; // The first process of a container cannot be ended in this way.
}

} // namespace zk::launch
