// A signal handler may call very few functions, so it only passes the signal's number to a thread.
#include "host/host_signals.h"

#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <map>
#include <thread>
#include <utility>

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

namespace zk::host {

namespace {

const std::map<int, std::string>& fatalSignals() {
    static const std::map<int, std::string> names{
        {SIGABRT, "SIGABRT"}, {SIGALRM, "SIGALRM"}, {SIGBUS, "SIGBUS"},   {SIGFPE, "SIGFPE"},
        {SIGHUP, "SIGHUP"},   {SIGILL, "SIGILL"},   {SIGSEGV, "SIGSEGV"}, {SIGUSR1, "SIGUSR1"},
        {SIGUSR2, "SIGUSR2"}, {SIGXCPU, "SIGXCPU"}};
    return names;
}

std::atomic<int> signalPipeInput = -1;
std::atomic<bool> isEndLogged = false;

void passToThread(int number) {
    const int savedError = errno;
    const auto byte = static_cast<unsigned char>(number);
    [[maybe_unused]] const auto written = ::write(signalPipeInput, &byte, 1);
    errno = savedError;
}

void logAndRaise(int number) {
    passToThread(number);
    for (int waitedMs = 0; waitedMs < 1000 && !isEndLogged; waitedMs += 10)
        ::poll(nullptr, 0, 10);

    std::signal(number, SIG_DFL);
    std::raise(number);
}

using SignalHandler = void (*)(int);

SignalHandler handlerOf(int number) {
    struct sigaction action{};
    ::sigaction(number, nullptr, &action);
    return action.sa_handler;
}

} // namespace

// Unlike SIG_IGN, a handler does not survive exec().
void surviveFailedWrites() {
    for (const int number : {SIGPIPE, SIGXFSZ})
        if (handlerOf(number) == SIG_DFL) std::signal(number, [](int) {});
}

struct HostSignals::Impl {
    std::array<int, 2> pipe{-1, -1};
    std::map<int, SignalHandler> replaced;
    std::thread thread;
};

HostSignals::HostSignals(std::function<void()> reportState, std::function<void(const std::string&)> ending)
    : impl_(std::make_unique<Impl>()) {
    if (::pipe(impl_->pipe.data()) != 0) return;
    for (const int end : impl_->pipe)
        ::fcntl(end, F_SETFD, FD_CLOEXEC);
    ::fcntl(impl_->pipe[1], F_SETFL, O_NONBLOCK);
    signalPipeInput = impl_->pipe[1];

    impl_->thread =
        std::thread([from = impl_->pipe[0], report = std::move(reportState), end = std::move(ending)] {
            for (;;) {
                unsigned char number = 0;
                if (::read(from, &number, 1) < 0 && errno == EINTR) continue;
                if (number == 0) return;

                if (number == SIGQUIT) {
                    report();
                } else {
                    end(fatalSignals().at(number));
                    isEndLogged = true;
                }
            }
        });

    // A shell starts background commands with SIGQUIT ignored, which must not disable the report.
    if (const SignalHandler quit = handlerOf(SIGQUIT); quit == SIG_DFL || quit == SIG_IGN)
        impl_->replaced[SIGQUIT] = std::signal(SIGQUIT, passToThread);
    for (const auto& [number, name] : fatalSignals())
        if (handlerOf(number) == SIG_DFL) impl_->replaced[number] = std::signal(number, logAndRaise);
}

HostSignals::~HostSignals() {
    if (!impl_->thread.joinable()) return;
    for (const auto& [number, handler] : impl_->replaced)
        std::signal(number, handler);

    passToThread(0);
    impl_->thread.join();
    signalPipeInput = -1;
    for (const int end : impl_->pipe)
        ::close(end);
}

} // namespace zk::host
